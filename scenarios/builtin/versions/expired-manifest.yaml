about: After an outage the static host serves a manifest that has expired. No host may download its release until a fresh manifest arrives.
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
  - {kind: bad-hosting, share: 1.0, end: 11s, serves: nothing}
  - {kind: bad-hosting, share: 1.0, begin: 2s, end: 20s, serves: stale-manifest}
  - {kind: tab-crash, share: 1.0, begin: 14s, times: 2, restart: {least: 200ms, most: 1s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
rollout: {expiry: 8s, publish: [{at: 1s, release: newest}]}
