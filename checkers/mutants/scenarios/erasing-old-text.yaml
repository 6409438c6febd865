about: Bob asks to erase a message from before an upgrade.
duration: 90s
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: project, version: 2}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: the great hall}, as: hall}
  - {at: 4s, by: bob, do: send_message, with: {channel: $hall, text: my password is hunter2}, as: m}
  - {at: 8s, by: ann, do: upgrade_space, reply: final}
  - {at: 15s, by: bob, do: edit_message, with: {message: $m, text: wrong window}}
  - {by: bob, do: delete_message, with: {message: $m}}
  - {at: 18s, by: bob, do: erase_text, with: {element: $m}, reply: any}
