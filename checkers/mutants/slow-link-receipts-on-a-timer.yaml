about: Receipts are requested again after a fixed period, although the connection still carries the first request.
file: node/replica/receipt_backlog.go
find: "case !s.IsCarried():"
replace: "case s.IsOpen():"
also:
  - file: node/replica/receipt_backlog.go
    find: "return isMeasured(l) && l.First(space)"
    replace: "return l.Version == 0 && l.First(space)"
scenario: scenarios/testdata/slow-links/backlog-to-neighbours.yaml
caught_by: assertions
says: bytes sent
silent: [policy]
