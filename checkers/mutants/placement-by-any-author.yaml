about: Nodes follow a placement whose author is no owner.
file: node/replica/placement.go
find: |-
   && h.signedByOwner(p.log, e)
replace: |-
   && h != nil
scenario: placement-hijack
nodes: 20
caught_by: availability
property: availability/quorum-serves
silent: [policy]
