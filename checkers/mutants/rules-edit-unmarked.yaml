about: An edit of a message need not mark it as edited.
file: node/internal/apps/chat/rules.go
find: ", With: \"edited\"}"
replace: "}"
scenario: rule-breakers
nodes: 14
caught_by: policy
property: policy/permitted-change
silent: [agreement, no-framing]
