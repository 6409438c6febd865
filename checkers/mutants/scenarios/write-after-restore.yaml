about: Bob's disk is put back to before his first message, and he writes another before he has fetched that one again.
duration: 12s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: rest, count: 2, role: member}
faults:
  - {kind: restored-disk, groups: [bob], backup: 4s, begin: 7s, end: 8s, restart: 1s}
  - {kind: partition, groups: [bob], begin: 7s, end: 11s}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: talk}, as: channel}
  - {at: 5s, by: bob, do: send_message, with: {channel: $channel, text: before}, reply: durable}
  - {at: 10s, by: bob, do: send_message, with: {channel: $channel, text: after}, reply: durable}
assert:
  - {at: 9s, groups: [bob], query: 'Message | count', equals: 0}
  - {query: 'Message | count', equals: 2}
