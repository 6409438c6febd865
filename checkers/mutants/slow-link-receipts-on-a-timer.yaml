about: Receipts are requested again after a fixed period, although the connection still carries the first request.
file: node/replica/receipt_backlog.go
find: "case !s.IsCarried():"
replace: "case s.IsOpen():"
also:
  - file: node/replica/receipt_backlog.go
    find: "return isMeasured(l) && l.Serves(space)"
    replace: "return l.Version == 0 && l.Serves(space)"
  - file: node/replica/replica.go
    find: "now >= p.askedAt+r.cfg.Retry && r.mayWait(p, now)"
    replace: "now < 0"
  - file: node/replica/receipt_order.go
    find: "r.overlay.Pace().NoSpares && len(r.own) > typedWrites"
    replace: "len(r.own) < 0"
  - file: node/replica/receipt_backlog.go
    find: "return r.overlay.Uplink().Allows(r.classOf(p.urgency), now)"
    replace: "return true"
  - file: node/replica/receipt_backlog.go
    find: "max(r.cfg.Retry, r.overlay.Pace().Patience)"
    replace: "r.cfg.Retry"
scenario: scenarios/testdata/slow-links/backlog-to-neighbours.yaml
caught_by: assertions
says: bytes sent
silent: [policy]
