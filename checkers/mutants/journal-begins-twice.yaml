# The journal lets what has no causes in without asking rights, so that only the true genesis may be such. Rights asserts that: it
# has one list of founders, and panics at a genesis with other arguments. Whatever has causes it has read and accepted before.
about: Whoever signs a genesis of his own in a space founds it again.
file: node/journal/journal.go
find: |-
  if o.ID != l.Genesis {
replace: |-
  if o.ID != l.Genesis && !o.IsRights() {
scenario: misfits
nodes: 24
caught_by: panic
silent: [compute, durability]
