# Known failures that are not fixed yet, for lgos-sim ci --known. An entry looks like this:
#
#   - scenario: slow-gossip      # a scenario, a regression plan's file name without .yaml, or drawn (the sweep)
#     seeds: all                 # or 7, or 1..50
#     checker: durability
#     reason: receipts are requested too late when neighbours are slow
#     expiry: 2027-01-31         # the last day (UTC) on which it is excused
[]
