# Right: a cache may have valid operations of a Byzantine member that no sample has found at an honest replica yet.
duration: 40s
sample: 20s
spaces: [project, other]
node: {shelf: 1000000}
groups:
  - {name: ann, count: 1, role: owner, spaces: [project]}
  - {name: members, count: 2, role: member, spaces: [project]}
  - {name: mallory, count: 1, role: member, spaces: [project], liar: {kind: rule-breaker}}
  - {name: bob, count: 1, role: owner, spaces: [other]}
  - {name: rest, count: 2, role: member, spaces: [other]}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 3s, by: ann, do: send_message, with: {channel: $hall, text: hello}}
  - {at: 15s, by: bob, do: view_across, with: {spaces: [project], view: query, query: Channel | count}}
  - {at: 18s, by: ann, do: crash}
  - {at: 18s, by: members, do: crash}
  - {at: 22s, by: ann, do: restart}
  - {at: 22s, by: members, do: restart}
