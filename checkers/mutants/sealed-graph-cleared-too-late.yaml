about: A node panics when another user signs in while a sealed space is watched.
file: node/keys.go
find: |-
  n.keys.Identity() != previous && k.HoldsPlaintext() {
replace: |-
  n.keys.Identity() != previous && false {
scenario: late-sign-in
nodes: 30
caught_by: panic
silent: [compute]
