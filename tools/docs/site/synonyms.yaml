# The search also finds a section by the words on the right, if its heading has a word that begins with the text on the left.
# They are the words that users of other tools type for the same thing.
# A section with all words of a query ranks first anyway, so add a word that it has only if another section wins.
add an environment: multiple staging
adopt: import existing take over
attach: add mount second
autoscaler: hpa
back up: backup
backup: up
build the images: private air gapped
change the password: rotate
changes and drift: detect refresh
check a pull request: validate lint manifests before merge
connect an application: string
create a server: cloud
create the database: grant
delet: destroy remove
delete a resource: disk server
disk: volume
elasticip: static floating
exclud: disable ignore skip
existing objects: already
firewall: port group
for each: applicationset resourceset generator
get started: getting quick
grow: increase expand
hangs: stuck
hook failed: helmrelease error
hooks: helm
how a server is replaced: before destroy
install a chart: deploy helm
installing the commands: cli
is not ready: failed error debug
is unreachable: unable connect
jobs and database: before deployment
keep a resource: retain state rm after
keep everything: uninstall deleting resources
keep objects: prevent prune disable skip retain
log all requests: enable debug
notification: alert
object: resource
open a port: expose internet
patches: helm chart renderer
pinning: chart semver specific
power: stop start shut
preview a pull request: see before merge
prometheus: dashboard
prun: garbage collection
re-create: force replace
readiness: health check wait
reboot: restart
rebuild: taint force recreate reinstall
reconcil: sync trigger manually
remov: delete destroy
rename: move moved
resize: change instance type flavor size
retry: retries remediation exhausted
return to a snapshot: restore
roll back: rollback revert undo helm release
roll back automatically: failure remediation
rollout is stuck: application progressing
scale and upgrade: add pool
schedule: automatic cron nightly
secret values: sensitive
see the results: ssh login
server: instance vm machine
set the resources: oomkilled
spec.ignorefields: diff disable exclude skip differences
spec.missingnamespacespolicy: automatically
spec.namespace: target
spec.requeueinterval: sync frequency
spec.timeout: increase
split: move between kustomizations another resources
stuck in terminating: not deleted
tenan: account
tree: list inventory managed resources
values: override
volume: disk
wait for a commit: deployment
waves: sync
