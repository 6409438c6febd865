about: A lender who took her consent back and gave it again refuses all work after a boot.
file: node/word.go
find: if len(no)+len(yes) > 0 {
replace: if len(no) > 0 {
scenario: lenders-return
caught_by: compute
silent: [policy, convergence]
