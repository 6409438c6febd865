about: "A passive view is given the size of the active one."
file: node/overlay/view.go
find: "< v.cfg.Membership.Passive"
replace: "< v.cfg.Membership.Active"
scenario: flash-crowd
nodes: 60
caught_by: overlay
silent: [policy, compute]
