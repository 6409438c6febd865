about: The running time of a boot counts twice towards the rollback window.
file: node/journal/internal/layout/migration.go
find: "s.elapsed >= s.window-now"
replace: "s.elapsed >= s.window-2*now"
scenario: window-closes
caught_by: migration
property: migration/whole-for-rollback
silent: [no-framing]
