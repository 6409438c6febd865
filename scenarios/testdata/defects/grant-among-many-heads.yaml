about: A user with a new grant writes when more than 64 newer heads have arrived, of which none follows the grant.
duration: 34s
network: {latency: 20ms}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1}
  - {name: crowd, count: 70, role: member}
faults: [{kind: offline, groups: [crowd], begin: 1s, end: 10s}]
work: [{kind: broadcasts, groups: [crowd], begin: 3s, every: 20ms, operations: 280}]
steps:
  - {at: 2s, by: ann, do: grant, with: {role: member, who: bob}, reply: accepted}
  - {at: 3s, by: ann, do: sign_in, with: {seed: bob}}
  - {at: 32s, by: ann, do: graph_create, with: {type: page}, reply: any}
