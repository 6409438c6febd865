about: An edit of a version with several heads is drafted on what that shares with the version before it.
file: node/journal/ancestry.go
find: if l.walk(tops, old) < len(old) {
replace: if l.walk(tops, old) == 0 {
scenario: demoted
caught_by: convergence
silent: [policy, compute]
