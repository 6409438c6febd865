about: A watched message is edited twice, and its view keeps its length.
duration: 10s
node: {kernel: 2}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: rest, count: 2, role: member}
steps:
  - {by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: send_message, with: {channel: $hall, text: at ten}, as: message}
  - {by: bob, do: view_chat, with: {channel: $hall, subscribe: true}}
  - {by: ann, do: edit_message, with: {message: $message, text: at six}}
  - {by: ann, do: edit_message, with: {message: $message, text: at two}}
