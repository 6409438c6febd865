about: Who looks at a whole channel, and not at its latest messages alone, sees none.
file: node/app/chat/view.go
find: if cv.last > 0 {
replace: if cv.last >= 0 {
scenario: calm-day
caught_by: convergence
silent: [policy]
