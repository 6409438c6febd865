# Release 2 pushes operations on an unreliable channel, where a flipped bit can make them malformed.
duration: 10s
node: {kernel: 2}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: members, count: 4, role: member}
work: [{kind: chat, groups: [members], operations: 40}]
faults: [{kind: corrupt, groups: [members], begin: 2s, corrupt: 0.5}]
