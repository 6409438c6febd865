# Right: a write that waits is judged by the state at the end of its wait, which has a later request of the user's other tab.
duration: 20s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: tab, count: 1, role: member}
  - {name: bob, count: 1, role: member}
faults: [{kind: stalled-disk, groups: [ann], begin: 5s, end: 12s}]
steps:
  - {at: 1s, by: tab, do: sign_in, with: {seed: ann}}
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 3s, by: ann, do: send_message, with: {channel: $hall, text: hello}, as: hello}
  - {at: 6s, by: ann, do: revoke, with: {who: bob}} # all writes wait for it
  - {at: 7s, by: ann, do: add_reaction, with: {message: $hello, emoji: b}, reply: denied}
  - {at: 8s, by: tab, do: add_reaction, with: {message: $hello, emoji: b}}
