about: A former member of a room schedules a message again whose restoration it cannot read.
file: node/internal/apps/trash/sight.go
find: "return !isInDoubt"
replace: "return isInDoubt || p.isReadable()"
scenario: checkers/mutants/scenarios/restored-unseen.yaml
seeds: 1
caught_by: kept
silent: [policy, delivery]
