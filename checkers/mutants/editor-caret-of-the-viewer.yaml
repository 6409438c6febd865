about: Another user's caret is shown as the viewer's own.
file: node/internal/apps/carets/carets.go
find: "shownCaret{r.user, doc,"
replace: "shownCaret{s.Me, doc,"
scenario: editor-day
caught_by: convergence
property: convergence/carets-as-shared
silent: [policy, agreement, delivery, durability]
