about: A subscribed view is never shown again, although a new request for it gives the right answer.
file: node/subscriptions.go
find: "n.show(s.request, view)"
replace: "_ = view"
scenario: checkers/mutants/scenarios/open-inbox.yaml
caught_by: assertions
silent: [policy, delivery]
