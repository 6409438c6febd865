# Right: a demotion invalidates the grant that an admin is still saving, so the newcomer gets no further key.
duration: 25s
charters: [{space: project, sealed: shared}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: admin}
  - {name: newcomer, count: 1}
faults: [{kind: stalled-disk, groups: [bob], begin: 4s, end: 20s}]
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 5s, by: bob, do: grant, with: {who: newcomer, role: member}}
  - {at: 6s, by: ann, do: demote, with: {who: bob, role: member}}
  - {at: 11s, by: ann, do: send_message, with: {channel: $hall, text: among ourselves}}
