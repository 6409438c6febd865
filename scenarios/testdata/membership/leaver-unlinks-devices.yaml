# Right: Bob's devices stay out when he leaves and returns, until he links one again.
duration: 40s
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: project, sealed: shared}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: phone, count: 1}
  - {name: tablet, count: 1}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 1s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 3s, by: bob, do: delegate, with: {who: [phone, tablet], role: member, device: true}}
  - {at: 6s, by: phone, do: accept_link, with: {user: bob}, reply: final}
  - {by: tablet, do: accept_link, with: {user: bob}, reply: final}
  - {at: 12s, by: phone, do: send_message, with: {channel: $hall, text: my last day}, reply: durable}
  - {by: bob, do: revoke, with: {who: bob}, reply: final}
  - {at: 20s, by: ann, do: grant, with: {who: bob, role: member}, reply: final}
  - {at: 25s, by: ann, do: send_message, with: {channel: $hall, text: the new door code}}
  - {at: 28s, by: phone, do: send_message, with: {channel: $hall, text: from the finder}, reply: denied}
  - {by: tablet, do: send_message, with: {channel: $hall, text: too early}, reply: denied}
  - {by: bob, do: delegate, with: {who: tablet, role: member, device: true}}
  - {at: 35s, by: tablet, do: send_message, with: {channel: $hall, text: back again}}
assert:
  - {groups: [phone], view: view_channel, with: {channel: $hall}, lacks_text: door code}
  - {groups: [ann], view: view_channel, with: {channel: $hall}, contains_text: [my last day, back again]}
