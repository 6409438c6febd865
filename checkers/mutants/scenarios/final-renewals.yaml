# Ann renews two grants in time: Bob's while she is online, and Cat's offline. A checkpoint covers Cat's write without that renewal.
duration: 45s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1}
  - {name: cat, count: 1}
  - {name: keepers, count: 3, beacon: true}
spaces: [club]
placements: [{space: club, on: [keepers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: club, timekeepers: [keepers]}]
faults:
  - {kind: offline, groups: [bob, cat], begin: 8s, end: 25s}
  - {kind: offline, groups: [ann], begin: 14s, end: 42s}
steps:
  - {by: ann, do: create_channel, with: {name: hall}, as: c}
  - {by: ann, do: grant, with: {who: [bob, cat], role: member, until: 20s}}
  - {at: 10s, by: bob, do: send_message, with: {channel: $c, text: written on the train}, reply: final}
  - {by: cat, do: send_message, with: {channel: $c, text: written on the bus}, reply: invalidated}
  - {at: 12s, by: ann, do: grant, with: {who: bob, role: member, until: 1000s}}
  - {at: 15s, by: ann, do: grant, with: {who: cat, role: member, until: 1000s}}
