# After a rollback, v0.2 refuses Bob's write, and marks it as durable.
duration: 40s
charters: [{space: project, version: 1}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, kernel: 6, later: [v0.2, "6"], all: true}
  - {name: rest, count: 3, role: member}
faults: [{kind: partition, groups: [bob], begin: 7s, end: 10s}]
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 4s, by: ann, do: upgrade_space}
  - {at: 8s, by: bob, do: send_message, with: {channel: $hall, text: before the rollback}}
  - {at: 9s, by: bob, do: crash}
  - {at: 11s, by: bob, do: restart}
  - {at: 13s, by: bob, do: send_message, with: {channel: $hall, text: during it}}
  - {at: 20s, by: bob, do: send_message, with: {channel: $hall, text: still during it}}
  - {at: 25s, by: bob, do: crash}
  - {at: 26s, by: bob, do: restart}
