about: Members of a room do not pass its earlier keys on to a new member.
file: node/rights/secrets/keyring.go
find: if !s.Scope.IsZero() && s.For(k.self) != nil {
replace: if !s.Scope.IsZero() && s.For(k.self) == nil && false {
scenario: checkers/mutants/scenarios/private-room.yaml
seeds: 1
caught_by: confidentiality
property: confidentiality/room-history
silent: [policy, agreement, delivery, durability]
