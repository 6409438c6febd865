about: A supplier sends whole packs to every neighbour that pulls, however slow its uplink is, and pulls follow a fixed timeout.
file: node/gossip/reconcile_supply.go
find: "isTurnedAway := s.g.overlay.IsStoring()"
replace: "isTurnedAway := false"
also:
  - file: node/gossip/reconcile_supply.go
    find: "x.unanswered == 0 || !x.awaitsResume(s.now) && s.hasRoomForPack(p)"
    replace: "x.unanswered < 4"
  - file: node/gossip/reconcile_supply.go
    find: "min(x.packLimit, path.FrameBytes(s.now))"
    replace: "x.packLimit"
  - file: node/gossip/reconcile_serve.go
    find: "s.turnsAway(p)"
    replace: "p.link == nil"
  - file: node/gossip/reconcile_schedule.go
    find: "len(s.claimants) > 0 && slices.ContainsFunc(s.partners, s.isAwaited)"
    replace: "len(s.claimants) < 0"
  - file: node/gossip/reconcile_pull.go
    find: "return min(x.wait.Deadline(), x.until)"
    replace: "return x.since + syncTimeout"
scenario: scenarios/testdata/slow-links/catch-up.yaml
caught_by: assertions
says: time to converge
silent: [policy]
