# Right: a view across spaces is fresh once every holder has answered, although all are old.
duration: 30s
spaces: [project, other]
node: {shelf: 1000000}
charters: [{space: project, version: 2}]
groups:
  - {name: ann, count: 1, role: owner, kernel: 5, spaces: [project]}
  - {name: old, count: 3, role: member, kernel: 5, spaces: [project]}
  - {name: bob, count: 1, role: owner, spaces: [other]}
  - {name: rest, count: 2, role: member, spaces: [other]}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}}
  - {at: 10s, by: bob, do: view_across, with: {spaces: [project], view: query, query: Channel | count}, as: v}
assert:
  - {name: fresh, step: v, field: stale, equals: false}
