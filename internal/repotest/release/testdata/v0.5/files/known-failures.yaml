- scenario: slow-gossip
  seeds: all
  checker: durability
  reason: receipts are requested too late when neighbours are slow
  expiry: 2027-01-31
- scenario: drawn
  seeds: 1..50
  checker: convergence
  reason: >
    a reason that takes
    two lines
  expiry: 2099-12-31
- {scenario: calm-day, seeds: 7, checker: panic, reason: "quoted: with a colon", expiry: 2020-02-29}
