about: Of each pack that a host is sent it takes in the first half.
file: node/packet.go
find: |2-
  		if f.Ops = loose; damaged > 0 {
replace: |2-
  		if len(loose) > len(f.Ops) {
  			loose = loose[:(len(loose)+1)/2]
  		}
  		if f.Ops = loose; damaged > 0 {
scenario: long-history
nodes: 20
caught_by: delivery
silent: [policy, compute]
