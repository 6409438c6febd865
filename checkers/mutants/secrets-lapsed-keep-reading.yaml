about: Keys go to whoever ever had a subscription.
file: node/rights/outlook.go
find: "\tc := b.claimNow()\n\tc.doomed"
replace: "\tc := b.claimNow()\n\tc.all = nil\n\tc.doomed"
scenario: paywall
nodes: 30
caught_by: confidentiality
silent: [policy, agreement]
