about: What an agent posts names no sources, and so outlasts them.
file: node/agent_sources.go
find: "d.Args = op.SourcesArgs(sources)"
replace: "d.Args = nil"
scenario: scenarios/testdata/derived/deleted-text-in-summary.yaml
seeds: 1
caught_by: agents
property: agents/names-sources
silent: [delivery, durability]
