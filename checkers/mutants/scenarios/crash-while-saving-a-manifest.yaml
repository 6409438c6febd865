about: A tab crashes at the first commit that follows a new manifest. Its launcher must find that manifest or the one before.
duration: 12s
network: {latency: 20ms}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, kernel: 4}
  - {name: cat, count: 1, role: member}
rollout: {groups: [bob], size: 1024, publish: [{at: 1s, release: 5, percent: 50}, {at: 6s, percent: 100}]}
faults:
  - {kind: tab-crash, groups: [bob], begin: 6s, trigger: {after: committed, of: strict}}
steps:
  - {at: 2s, by: bob, do: create_channel, with: {name: hall}}
