about: Two devices of a user, both with fast clocks, each create the profile. A name that is set before their checkpoint arrives must stay.
duration: 30s
spaces: [club]
placements: [{space: club, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
searchable: true
groups:
  - {name: ann, count: 1, role: owner}
  - {name: phone, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
faults:
  - {kind: clock-jump, groups: [ann], begin: 1s, end: 2s, least: 1h, most: 1h}
  - {kind: clock-jump, groups: [phone], begin: 1s, end: 2s, least: 16h, most: 16h}
  - {kind: offline, groups: [servers], begin: 3s, end: 20s}
steps:
  - {at: 2s, by: phone, do: sign_in, with: {seed: ann}}
  - {at: 4s, by: phone, do: cut}
  - {by: phone, do: set_profile, with: {name: A.}, reply: accepted}
  - {by: ann, do: create_channel, with: {name: hall}, reply: accepted}
  - {by: ann, do: set_profile, with: {name: Ann}, reply: accepted}
  - {do: heal}
  - {at: 15s, by: ann, do: set_profile, with: {name: Ann Lee}, reply: final}
assert:
  - {at: end, groups: [ann, phone], view: view_access, field: me.name, equals: Ann Lee}
