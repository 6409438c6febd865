about: Keys go to everyone who ever had a subscription.
file: node/rights/key_rotation.go
find: "\tc := b.claimNow()\n\tc.endsPending"
replace: "\tc := b.claimNow()\n\tc.all = nil\n\tc.endsPending"
scenario: paywall
nodes: 30
caught_by: confidentiality
silent: [policy, agreement]
