about: A lender whose disk lost that she took her consent back runs tasks again after a boot.
file: node/boot.go
find: "\tn.consent.Restore(in.Disk, n.journal, n.compute, n.out)"
replace: ""
scenario: lenders-leave
caught_by: compute
silent: [policy, convergence]
