about: The Hub keeps the notifications and priorities of the user who was signed in before.
file: node/internal/apps/hub/index.go
find: if reset || x.user != user {
replace: if reset {
scenario: checkers/mutants/scenarios/hub-on-shared-devices.yaml
caught_by: convergence
silent: [policy, delivery, durability]
