about: Pulls run concurrently from all neighbours that are not suspected.
file: node/gossip/reconcile_schedule.go
find: "s.turnHolder.suspect && !p.suspect"
replace: "!p.suspect"
also:
  - file: node/gossip/reconcile_schedule.go
    find: "len(s.claimants) > 0 && slices.ContainsFunc(s.partners, s.isAwaited)"
    replace: "len(s.claimants) < 0"
scenario: boasters
nodes: 30
caught_by: reconciliation
silent: [policy]
