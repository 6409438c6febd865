about: A node gives a receipt for every operation of a push, however many.
file: node/receipts.go
find: "requested[:min(len(requested), maxReceiptsPerPush)]"
replace: "requested"
also:
  - file: node/receipts.go
    find: "ops[:min(len(ops), maxReceiptsPerPush)]"
    replace: "ops"
scenario: checkers/mutants/scenarios/bulk-receipts.yaml
seeds: 1
caught_by: bounds
property: bounds/receipts-per-push
silent: [no-framing]
