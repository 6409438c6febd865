# Right: a removal invalidates the delegation that its user is still saving, so the delegate gets no key after a readmission.
duration: 25s
charters: [{space: project, sealed: shared}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: helper, count: 1}
faults: [{kind: stalled-disk, groups: [bob], begin: 4s, end: 20s}]
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 5s, by: bob, do: delegate, with: {who: helper, role: member}}
  - {at: 6s, by: ann, do: revoke, with: {who: bob}}
  - {at: 10s, by: ann, do: grant, with: {who: bob, role: member}}
  - {at: 11s, by: ann, do: send_message, with: {channel: $hall, text: welcome back}}
