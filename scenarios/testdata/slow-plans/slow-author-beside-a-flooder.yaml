# A host with 256 kbit/s up and 128 kbit/s down writes a backlog, while it receives a Byzantine host's very large operations. The
# acknowledgements for its writes wait behind those, so their deadline must allow for that time. It may have only one round of writes
# open, whose copies to three beacons must overlap (delivery/timely-delivery).
lgos-sim-plan: 1
seed: 87376541277199
luck: 39
nodes: 14
hosts: 5-6,9-10,13
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with delivery/timely-delivery: operation a313dce28603 (graph.edit), authored at 28.124s by host 13, reached host 9 late (want by 2m11.3810475s, got 2m12.558655809s) (and 9 more)"
  nodes: 14
  duration: 30s
  sample: 7.5s
  network:
    kind: regions
    jitter: 0.36
    loss: 0.01
    reorder: 0.05
    bandwidth: true
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
    granularity: packets
  spaces:
    - project
  groups:
    - name: owners
      count: 2
      all: true
      role: owner
      device: laptop
    - name: people
      all: true
      role: member
      device: laptop
      index: true
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 256 kbit/s
      down: 128 kbit/s
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: rival
      count: 1
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: flooder
    - name: beacons
      count: 3
      all: true
      beacon: true
    - name: reserve
      count: 1
      all: true
      beacon: true
    - name: failing
      count: 1
      all: true
      beacon: true
  node:
    kernel: 6
    strategy: flood
    limits:
      broadcast_announcements: 2
      replica_debts: 1
      quorum_writes: 1
    membership:
      passive: 5
      cycle: 9.346s
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes delivery fail
    - checker: delivery
      why: shrunk to what makes delivery fail
    - checker: linearizability
      why: shrunk to what makes delivery fail
    - checker: kept
      why: shrunk to what makes delivery fail
    - checker: secret
      why: shrunk to what makes delivery fail
    - checker: gone
      why: shrunk to what makes delivery fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
        - failing
      beacons: 4
      spares:
        - reserve
      silence: 8.007s
  charters:
    - space: project
      resolver: strong-removal
      delegation: true
      sealed: shared
      retention: 1m0s
plan: |
  calm 30s
  end 3m40.422s
  sample 7.5s
  sample 15s
  sample 22.5s
  sample 30s
  sample 37.5s
  sample 45s
  sample 52.5s
  sample 1m0s
  sample 1m7.5s
  sample 1m15s
  sample 1m22.5s
  sample 1m30s
  sample 1m37.5s
  sample 1m45s
  sample 1m52.5s
  sample 2m0s
  sample 2m7.5s
  sample 2m15s
  sample 2m22.5s
  sample 2m30s
  sample 2m37.5s
  sample 2m45s
  sample 2m52.5s
  sample 3m0s
  sample 3m7.5s
  sample 3m15s
  sample 3m22.5s
  sample 3m30s
  sample 3m37.5s
  script 13 broadcasts identity=ec5ce2aeb3f5c923cd0de2441bd9ca6c51f2513df0a5c133b8b9ebc63a783d0e space=064cc4fbfcbe22256fb6c5c8de3a4e619d20086e9d41b5da398dba8ce124c251 times="22.712s 22.844s 22.976s 23.108s 23.504s 23.636s 23.768s 23.9s 24.032s 24.428s 24.56s 24.692s 24.824s 24.956s 25.352s 25.484s 25.616s 25.748s 25.88s 26.012s 26.144s 26.276s 26.408s 26.54s 26.672s 26.804s 26.936s 27.068s 27.2s 27.332s 27.464s 27.596s 27.728s 27.86s 27.992s 28.124s 28.256s 28.52s 28.652s 28.784s" bytes=4102 searchable=yes
