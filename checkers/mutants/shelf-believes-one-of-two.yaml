about: One holder's claim that nothing is new is trusted while another is still sending.
file: node/replica/remote_copy.go
find: |-
  w.moreAt >= since
replace: |-
  w.moreAt >= since+roundTimeout
scenario: long-fetch
nodes: 30
caught_by: availability
silent: [policy, convergence]
