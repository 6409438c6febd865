# Right: a subscription to a deleted channel no longer says so once a user signs in who cannot read the space.
duration: 15s
charters: [{space: project, sealed: shared}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 2, role: member}
  - {name: stranger, count: 1}
steps:
  - {by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: view_chat, with: {channel: $hall, subscribe: true}}
  - {by: ann, do: graph_delete, with: {element: $hall}, reply: durable}
  - {at: 8s, by: ann, do: sign_in, with: {seed: stranger}}
