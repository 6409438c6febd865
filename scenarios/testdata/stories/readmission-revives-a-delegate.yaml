# Right: a grant gives the user's earlier delegate its role back, so a write that follows it at once is sealed for that one too.
duration: 20s
charters: [{space: project, sealed: joined}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: helper, count: 1}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: bob, do: delegate, with: {who: helper, role: member}}
  - {at: 6s, by: ann, do: revoke, with: {who: bob}}
  - {at: 10s, by: ann, do: grant, with: {who: bob, role: member}}
  - {at: 10.001s, by: ann, do: send_message, with: {channel: $hall, text: welcome back}}
