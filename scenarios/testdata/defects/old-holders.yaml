# A node of v0.4 does not mark a view as stale that only old nodes answer, and that misses all since the upgrade.
duration: 50s
spaces: [project, other]
node: {shelf: 1000000}
charters: [{space: project, version: 2}]
groups:
  - {name: ann, count: 1, role: owner, spaces: [project]}
  - {name: new, count: 2, role: member, spaces: [project]}
  - {name: old, count: 3, role: member, kernel: 5, spaces: [project]}
  - {name: bob, count: 1, role: owner, build: v0.4, spaces: [other]}
  - {name: rest, count: 2, role: member, spaces: [other]}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}}
  - {at: 5s, by: ann, do: upgrade_space}
  - {at: 8s, by: ann, do: create_channel, with: {name: yard}}
  - {at: 15s, by: ann, do: crash}
  - {at: 15s, by: new, do: crash}
  - {at: 25s, by: bob, do: view_across, with: {spaces: [project], view: query, query: Channel | count}}
