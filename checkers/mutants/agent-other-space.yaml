about: An agent may name another space that its node replicates.
file: node/internal/agents/calls.go
find: "\tcase fields[\"space\"] != nil && string(fields[\"space\"]) != string(space):\n\t\treturn nil, step.DenyRights.Errorf(\"an agent may use only the space that it was started in\")"
replace: "\tcase fields[\"space\"] != nil:\n\t\treturn fields, nil"
scenario: hostile-agents
nodes: 18
caught_by: agents
property: agents/own-space
silent: [agreement, no-framing, delivery]
