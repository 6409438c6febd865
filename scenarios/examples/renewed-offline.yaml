# Bob's subscription is renewed in time, with no gap, while he is offline. Cat's is renewed only after its end. Both write in
# the first period.
about: A renewal without a gap keeps what a subscriber wrote offline, and a late one does not.
duration: 45s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1}
  - {name: cat, count: 1}
  - {name: keepers, count: 3, beacon: true}
spaces: [club]
charters: [{space: club, version: 2, timekeepers: [keepers]}]
faults:
  - {kind: offline, groups: [bob, cat], begin: 8s, end: 30s}
steps:
  - {by: ann, do: create_channel, with: {name: hall}, as: c}
  - {by: ann, do: grant, with: {who: [bob, cat], role: member, until: 20s}}
  - {at: 10s, by: bob, do: send_message, with: {channel: $c, text: written on the train}}
  - {at: 11s, by: cat, do: send_message, with: {channel: $c, text: written on the boat}}
  - {at: 15s, by: ann, do: grant, with: {who: bob, role: member, until: 1000s}}
  - {at: 25s, by: ann, do: grant, with: {who: cat, role: member, until: 1000s}}
assert:
  - {groups: [ann, bob, cat], query: Message, field: text, equals: written on the train}
  - {groups: [bob], view: view_invalidated, field: count, equals: 0}
  - {groups: [cat], view: view_invalidated, field: writes.0.reason, equals: expired}
  - {groups: [cat], view: view_invalidated, field: writes.0.changes, contains: {property: text, value: written on the boat}}
