about: Of each pack that a host is sent it takes in the first half.
file: node/receive.go
find: |2-
  		if f.Ops = unpacked; damaged > 0 {
replace: |2-
  		if len(unpacked) > len(f.Ops) {
  			unpacked = unpacked[:(len(unpacked)+1)/2]
  		}
  		if f.Ops = unpacked; damaged > 0 {
scenario: long-history
nodes: 20
caught_by: delivery
silent: [policy, compute]
