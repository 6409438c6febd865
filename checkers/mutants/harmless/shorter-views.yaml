about: Views have shorter lists and titles, while the hosts of v0.2 keep theirs.
file: node/internal/limits/limits.go
find: "PageItems      = 50"
replace: "PageItems      = 10"
also:
  - file: node/internal/limits/limits.go
    find: "TitleLength    = 80"
    replace: "TitleLength    = 20"
  - file: node/internal/limits/limits.go
    find: "PreviewLength  = 80"
    replace: "PreviewLength  = 20"
  - file: node/internal/limits/limits.go
    find: "HubItems       = 20"
    replace: "HubItems       = 5"
  - file: node/internal/limits/limits.go
    find: "HubWindow      = 128"
    replace: "HubWindow      = 32"
  - file: node/internal/limits/limits.go
    find: "HubGroups      = 8"
    replace: "HubGroups      = 3"
against: v0.2
scenario: all-apps-old-hosts
caught_by: nothing
