about: An active view has the minimum size, whatever size is configured.
file: node/overlay/view.go
find: "most := max(protectedOutbound+1,"
replace: "most := min(protectedOutbound+1,"
scenario: flash-crowd
nodes: 60
caught_by: overlay
silent: [policy, compute]
