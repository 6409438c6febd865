# Right: a reaction stays its user's, so a device that was unlinked and became a member has none to remove.
duration: 15s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: phone, count: 1}
steps:
  - {by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: send_message, with: {channel: $hall, text: Hello}, as: hello}
  - {by: bob, do: delegate, with: {who: phone, role: member, device: true}}
  - {by: phone, do: accept_link, with: {user: bob}}
  - {by: phone, do: add_reaction, with: {message: $hello, emoji: "👍"}}
  - {at: 7s, by: bob, do: recall, with: {who: phone}}
  - {at: 9s, by: ann, do: grant, with: {who: phone, role: member}}
  - {at: 12s, by: phone, do: remove_reaction, with: {message: $hello, emoji: "👍"}, reply: [denied]}
