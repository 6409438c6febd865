about: >-
  A thief has the signing key and the static host, and hides the key's rotation. No host may follow his own rotation, and the offline root
  key must displace him on all.
# No group runs a real release, which is cheaper where its code does not matter.
nodes: 12
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, kernel: 3, all: true, role: owner}
  - {name: deployed, count: 4, kernel: 3, role: member}
  - {name: people, kernel: 3, role: member}
work:
  - {kind: chat, operations: 80, channels: 2}
faults:
  - {kind: bad-hosting, share: 1.0, begin: 2s, end: 10s, serves: hijacked-rotation}
  - {kind: bad-hosting, share: 1.0, begin: 9s, end: 15s, serves: retired-key}
  - {kind: tab-crash, share: 1.0, begin: 22s, times: 1, restart: {least: 200ms, most: 1s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
rollout: {publish: [{at: 3s, rotate_key: true}, {at: 4s, release: newest}], offline_key: true}
