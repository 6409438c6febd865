about: A holder's word that nothing is new is believed while another is sending.
file: node/replica/copy.go
find: |-
  w.more >= since
replace: |-
  w.more >= since+patience
scenario: long-fetch
nodes: 30
caught_by: availability
silent: [policy, convergence]
