# A tab saves its search index while a password is in it. The password is then deleted, and no later snapshot replaces that one.
duration: 20s
tail: 100s
spaces: [club]
placements: [{space: club, on: [servers]}]
charters: [{space: club, retention: 15s}]
groups:
  - {name: ann, count: 1, role: owner, index: true}
  - {name: rest, count: 2, role: member}
  - {name: servers, count: 3, beacon: true}
work: [{kind: chat, groups: [rest], operations: 340}]
steps:
  - {at: 1s, by: ann, do: create_channel, with: {name: hall}, as: c}
  - {by: ann, do: send_message, with: {channel: $c, text: "my password is #QWERTYUIOP"}, as: m}
  - {at: 19900ms, by: ann, do: delete_message, with: {message: $m}}
