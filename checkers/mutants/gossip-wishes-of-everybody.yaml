about: Missing parents are requested from all neighbours at once, and all of them respond.
file: node/gossip/gossip.go
find: |-
  l := links[t.repair%len(links)]
  			g.overlay.Send(l, step.Reliable, &wire.Want{Space: log.ID, IDs: wire.IDsOf(ids[:min(len(ids), wire.MaxIDs)]...)}, out)
replace: |-
  for _, l := range links {
  				g.overlay.Send(l, step.Reliable, &wire.Want{Space: log.ID, IDs: wire.IDsOf(ids[:min(len(ids), wire.MaxIDs)]...)}, out)
  			}
scenario: long-offline
set: {kernel: 2}
caught_by: delivery
silent: [policy, convergence, durability]
