# An appointed owner does all that the founder did, who has left: it shares keys, moves the space, forces a checkpoint and has no quota.
# An admin's stale removal does not unseat it.
duration: 45s
spaces: [club]
placements: [{space: club, on: [old]}]
charters: [{space: club, sealed: shared, quota: 2000}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: eve, count: 1, role: admin}
  - {name: cat, count: 1}
  - {name: old, count: 3, beacon: true}
  - {name: new, count: 3, beacon: true, all: true}
steps:
  - {by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: revoke, with: {who: ann}, reply: denied}
  - {by: ann, do: grant, with: {who: cat, role: owner}, reply: denied}
  - {at: 4s, by: eve, do: cut}
  - {by: eve, do: revoke, with: {who: bob}}
  - {by: ann, do: grant, with: {who: bob, role: owner}, reply: final}
  - {by: ann, do: revoke, with: {who: ann}, reply: durable}
  - {do: heal}
  - {at: 20s, by: ann, do: begin_epoch, with: {epoch: 1}, reply: denied}
  - {by: bob, do: grant, with: {who: cat, role: admin}}
  - {by: bob, do: send_message, with: {channel: $hall, text: one}}
  - {by: bob, do: send_message, with: {channel: $hall, text: two}}
  - {by: bob, do: send_message, with: {channel: $hall, text: three}}
  - {by: bob, do: send_message, with: {channel: $hall, text: four}}
  - {by: bob, do: send_message, with: {channel: $hall, text: five}}
  - {by: bob, do: send_message, with: {channel: $hall, text: six}}
  - {by: bob, do: place_space, with: {beacons: [new], acks: 2}}
  - {at: 32s, by: bob, do: force_checkpoint}
  - {by: bob, do: send_message, with: {channel: $hall, text: seven}, reply: final}
  - {by: bob, do: demote, with: {who: bob, role: admin}, reply: denied}
assert:
  - {groups: [bob, cat], query: 'Message | count', equals: 7}
  - {groups: [bob], view: view_members, field: role, equals: owner}
  - {groups: [bob], view: view_members, field: member_count, equals: 3}
