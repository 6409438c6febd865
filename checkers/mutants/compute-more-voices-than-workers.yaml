about: A task whose quorum exceeds its number of workers is signed instead of denied.
file: node/compute/request.go
find: t.Quorum < 1 || t.Workers < t.Quorum || t.Workers > MaxWorkers
replace: t.Quorum < 1 || t.Workers < 1 || t.Workers > MaxWorkers
scenario: clumsy
caught_by: convergence
silent: [policy]
