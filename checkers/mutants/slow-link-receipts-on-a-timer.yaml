about: Receipts are requested again after a fixed period, although the connection still carries the first request.
file: node/replica/receipt_backlog.go
find: "case !s.IsCarried():"
replace: "case s.IsOpen():"
also:
  - file: node/replica/receipt_backlog.go
    find: "return isMeasured(l) && l.First(space)"
    replace: "return l.Version == 0 && l.First(space)"
  - file: node/replica/replica.go
    find: "now >= p.askedAt+r.cfg.Retry && r.mayWait(p, now)"
    replace: "now < 0"
  - file: node/replica/receipt_order.go
    find: "len(r.own) >= minBacklog && uplink.HasBeenSlow(now) && isInUse"
    replace: "len(r.own) < 0 && isInUse"
  - file: node/replica/receipt_backlog.go
    find: "if l.Upload().IsBackedUp(now) && (!isPaced(l, p.space) || !l.Upload().IsIdle()) {"
    replace: "if l.Version == 0 {"
scenario: scenarios/testdata/slow-links/backlog-to-neighbours.yaml
caught_by: assertions
says: bytes sent
silent: [policy]
