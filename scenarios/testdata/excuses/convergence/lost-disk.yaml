# A write that has reached no other host exists only on its author's disk, and is lost with that.
duration: 12s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
faults:
  - {kind: offline, groups: [bob], begin: 3s, end: 10s}
  - {kind: lost-disk, groups: [bob], begin: 6s, end: 9s, times: 1}
steps:
  - {at: 1s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 4s, by: bob, do: send_message, with: {channel: $hall, text: hello}}
