# Right: a user's removal invalidates a concurrent delegation to that user, so a tab that is still saving one gives it no new key.
duration: 25s
charters: [{space: project, sealed: shared}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: carl, count: 1, role: member}
faults: [{kind: stalled-disk, groups: [bob], begin: 4s, end: 20s}]
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 5s, by: bob, do: delegate, with: {who: carl, role: member}}
  - {at: 6s, by: ann, do: revoke, with: {who: carl}}
  - {at: 11s, by: bob, do: send_message, with: {channel: $hall, text: without Carl}}
