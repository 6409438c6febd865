# The manual's remedy for a stolen device, revoke and then grant, does not let Bob's linked phone back in.
duration: 50s
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: project, sealed: shared}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: phone, count: 1}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 4s, by: bob, do: delegate, with: {who: phone, role: member, device: true}}
  - {at: 7s, by: phone, do: accept_link, with: {user: bob}, reply: final}
  - {at: 15s, by: ann, do: revoke, with: {who: bob}, reply: final}
  - {at: 25s, by: ann, do: grant, with: {who: bob, role: member}, reply: final}
  - {at: 30s, by: ann, do: send_message, with: {channel: $hall, text: the new door code is 4711}}
  - {at: 40s, by: phone, do: send_message, with: {channel: $hall, text: from the thief}, reply: denied}
assert:
  - {name: unread, groups: [phone], view: view_channel, with: {channel: $hall}, lacks_text: door code}
