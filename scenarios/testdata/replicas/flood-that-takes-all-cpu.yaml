# Right: each host needs 20 s to validate a flood. The writes that follow it are durable afterwards, and that is no violation.
duration: 15s
node: {validation: 18ms}
placements: [{space: project, on: [server], beacons: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: people, count: 3, role: member}
  - {name: liars, count: 1, role: member, liar: {kind: flooder, bursts: true}}
  - {name: server, count: 1, beacon: true}
work:
  - {kind: chat, groups: [ann, people], operations: 20}
