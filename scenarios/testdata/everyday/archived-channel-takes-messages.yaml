# A node that knows a channel as archived denies a message to it.
duration: 15s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: archive_channel, with: {channel: $hall, archived: true}}
  - {at: 8s, by: bob, do: send_message, with: {channel: $hall, text: anybody here}, reply: denied}
  - {by: bob, do: create_thread, with: {channel: $hall, title: Hello}, reply: denied}
  - {at: 10s, by: ann, do: archive_channel, with: {channel: $hall, archived: false}}
  - {at: 10.001s, by: ann, do: send_message, with: {channel: $hall, text: open again}}
