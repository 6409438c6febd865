about: A node answers any number of offers of one peer.
file: node/overlay/signaling_answers.go
find: |-
  len(answered[charged]) == maxAnswersPerPeer
replace: |-
  false
scenario: checkers/mutants/scenarios/offer-flood.yaml
caught_by: bounds
property: bounds/queue-lengths
silent: [policy]
