about: Any number of announcements wait for one neighbour.
file: node/gossip/outbox.go
find: |-
  t.node.limits.Allows(limits.AnnouncementsLimit, len(p.haves)+1)
replace: |-
  true
scenario: checkers/mutants/scenarios/operation-bursts.yaml
caught_by: bounds
property: bounds/queue-lengths
silent: [policy]
