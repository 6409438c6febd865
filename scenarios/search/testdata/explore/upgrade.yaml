about: Two owners upgrade a space on a beacon at once, and one tries again. Its data must stay, and checkpoints begin.
duration: 12s
network: {latency: 20ms}
charters: [{space: project, version: 2}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bea, count: 1, role: owner}
  - {name: server, count: 1, beacon: true}
placements: [{space: project, kind: personal, on: [server]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
work: [{kind: upgrade, groups: [ann, bea], at: 3s}]
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 2.5s, by: bea, do: send_message, with: {channel: $hall, text: before}}
  - {at: 11s, by: bea, do: create_channel, with: {name: yard}, reply: any}
assert:
  - {groups: [ann, bea], query: Message, field: text, equals: [before]}
  - {view: view_charter, field: version, equals: 3}
  - {view: view_finality, field: height, at_least: 2}
