about: Two admins with fast clocks each create the space's settings. A title that is set before their checkpoint arrives must stay.
duration: 30s
spaces: [club]
placements: [{space: club, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
searchable: true
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: admin}
  - {name: servers, count: 3, beacon: true}
faults:
  - {kind: clock-jump, groups: [ann], begin: 1s, end: 2s, least: 1h, most: 1h}
  - {kind: clock-jump, groups: [bob], begin: 1s, end: 2s, least: 16h, most: 16h}
  - {kind: offline, groups: [servers], begin: 3s, end: 20s}
steps:
  - {at: 4s, by: bob, do: cut}
  - {by: bob, do: configure_space, with: {title: Chess club, description: We meet on Mondays}, reply: accepted}
  - {by: ann, do: create_channel, with: {name: hall}, reply: accepted}
  - {by: ann, do: configure_space, with: {title: Go club}, reply: accepted}
  - {do: heal}
  - {at: 15s, by: ann, do: configure_space, with: {title: Games club}, reply: final}
assert:
  - {at: end, groups: [ann, bob], view: view_access, field: space.title, equals: Games club}
  - {at: end, groups: [ann, bob], view: view_access, field: space.description, equals: We meet on Mondays}
