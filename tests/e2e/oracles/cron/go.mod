// Prints the times of cron expressions, with the library and the parser of Kubernetes' CronJob.
module cron

go 1.26.0

require github.com/robfig/cron/v3 v3.0.1
