about: The keys of channels, documents and plans are not passed on to a later member.
file: node/rights/secrets/rotation.go
find: return k.secrecy() != op.JoinedHistory || key.lasting()
replace: return k.secrecy() != op.JoinedHistory
scenario: checkers/mutants/scenarios/newcomer.yaml
seeds: 1
caught_by: confidentiality
property: confidentiality/newcomers-take-part
silent: [policy, agreement, delivery, durability]
