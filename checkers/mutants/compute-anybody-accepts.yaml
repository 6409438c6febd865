about: An acceptance from any device ends a task, and its output is shown as the result.
file: node/compute/compute.go
find: 'l.Entries[t.entry].Op.Device == o.Device && '
replace: ''
scenario: meddlers
opens_to: meddler
caught_by: compute
silent: [policy]
