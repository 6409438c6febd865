about: A leaf is attached to its innermost container alone, which loses the containers around that.
file: node/internal/apps/document/arrange.go
find: "slices.Reverse(path)"
replace: "path = path[:min(len(path), 1)]"
scenario: editor-day
caught_by: convergence
property: convergence/editor-no-orphans
silent: [policy]
