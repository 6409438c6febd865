about: A lender who took her consent back and gave it again refuses all work after a boot.
file: node/internal/consent/consent.go
find: if len(puts)+len(deletes) > 0 {
replace: if len(puts) > 0 {
scenario: lenders-return
caught_by: compute
silent: [policy, convergence]
