# Right: two tabs of one user exceed its quota together, which invalidates writes that each has acknowledged.
duration: 20s
charters: [{space: project, quota: 4096}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: tab, count: 1, role: member}
faults: [{kind: partition, groups: [tab], begin: 3s, end: 18s}]
work: [{kind: history, groups: [ann, bob], type: set, operations: 30, keys: 1}]
steps:
  - {at: 1s, by: tab, do: sign_in, with: {seed: bob}}
  - {at: 4s, by: tab, do: create_channel, with: {name: channel-4}}
  - {at: 5s, by: tab, do: create_channel, with: {name: channel-5}}
  - {at: 6s, by: tab, do: create_channel, with: {name: channel-6}}
  - {at: 7s, by: tab, do: create_channel, with: {name: channel-7}}
  - {at: 8s, by: tab, do: create_channel, with: {name: channel-8}}
  - {at: 9s, by: tab, do: create_channel, with: {name: channel-9}}
  - {at: 10s, by: tab, do: create_channel, with: {name: channel-10}}
  - {at: 11s, by: tab, do: create_channel, with: {name: channel-11}}
