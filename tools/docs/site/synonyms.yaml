# The search also finds a section by the words on the right, if its heading has a word that begins with the text on the left.
# They are the words that users of other tools type for the same thing.
adopt: import existing take over
after a push: webhook receiver
application: app
attach: add mount second
autoscaler: hpa
back up: backup
backup: back up
build the images: private registry air gapped
change the password: rotate
changes and drift: cloud detect refresh
charts and oci: private helm repository credentials
create the database: user grant
delet: destroy remove
delete a resource: keep disk server
disk: volume storage
elasticip: static public floating ip address
exclud: disable ignore skip
existing objects: already exists
firewall: port security group
for each: applicationset resourceset generator
grow: increase expand resize size
hangs: finalizer stuck
hook failed: helmrelease error
how a server is replaced: create before destroy
ignor: disable exclude skip
is not ready: failed error debug
jobs and database: run before deployment
keep a resource: retain state rm
keep objects: disable skip prevent prune pruned pruning retain orphan
larger volumes: pvc
log in: ssh login
notification: alert
object: resource
pinning: branch tag commit semver specific
power: stop start shut down
preview: plan
preview a pull request: see before merge
prun: garbage collection
re-create: recreate immutable force replace
readiness: health check wait
reboot: restart
rebuild: taint force recreate replace reinstall
reconcil: sync trigger manually
remov: delete destroy uninstall
rename: move moved
resize: change instance type flavor size
retry: retries remediation exhausted
roll back: rollback revert undo helm release
roll back automatically: rollback failure remediation
scale and upgrade: kubernetes version add node pool
schedule: automatic cron nightly
secret values: sensitive password
server: instance vm machine
spec.missingnamespacespolicy: create automatically
spec.namespace: target
spec.path: exclude ignore files sourceignore
spec.requeueinterval: reconcile sync frequency
spec.timeout: increase
split: move between kustomizations
stuck in terminating: not deleted
tenan: account
tree: list inventory managed resources
values: override
vault: multiple accounts
volume: disk storage
wait for a commit: deployment rollout
