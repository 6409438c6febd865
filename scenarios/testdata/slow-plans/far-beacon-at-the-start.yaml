# A beacon is 1.4 s from the owner, so its first answer comes after the period of silence. Its replacement is valid
# (durability/valid-replacement).
lgos-sim-plan: 1
seed: 2604826505980009
nodes: 19
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: "Shrunk from a run that failed with durability/valid-replacement: host 7 replaced beacon 1 with host 12 before 6.166s of silence"
  nodes: 19
  duration: 40s
  sample: 10s
  network:
    kind: lognormal
    jitter: 0.2
    loss: 0.02
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      all: true
      role: owner
      device: laptop
    - name: people
      all: true
      role: member
      device: phone
    - name: unlucky
      count: 4
      all: true
      role: member
      device: laptop
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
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
    - name: operator
      count: 1
      all: true
      role: owner
    - name: refuge
      count: 1
      all: true
      beacon: true
  node:
    kernel: 6
    strategy: flood
    receipts: 1
    limits:
      broadcast_announcements: 1
      quorum_writes: 1
    membership:
      passive: 9
      cycle: 8.895s
  durable: 1e-12
  waive:
    - checker: durability
      why: shrunk to what makes durability fail
    - checker: linearizability
      why: shrunk to what makes durability fail
    - checker: kept
      why: shrunk to what makes durability fail
    - checker: gone
      why: shrunk to what makes durability fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
        - failing
      beacons: 4
      spares:
        - reserve
      silence: 6.166s
  charters:
    - space: project
      resolver: power
      delegation: true
      retention: 15s
plan: |
  calm 40s
  end 5m39.45521703s
  sample 10s
  sample 20s
  sample 30s
  sample 40s
  sample 50s
  sample 1m0s
  sample 1m10s
  sample 1m20s
  sample 1m30s
  sample 1m40s
  sample 1m50s
  sample 2m0s
  sample 2m10s
  sample 2m20s
  sample 2m30s
  sample 2m40s
  sample 2m50s
  sample 3m0s
  sample 3m10s
  sample 3m20s
  sample 3m30s
  sample 3m40s
  sample 3m50s
  sample 4m0s
  sample 4m10s
  sample 4m20s
  sample 4m30s
  sample 4m40s
  sample 4m50s
  sample 5m0s
  sample 5m10s
  sample 5m20s
  sample 5m30s
  script 8 tasks identity=70caabaf73300d296391dcd3690ac702888cefa35784261acc26e185a56b6ef9 space=e0029f8ff4e3f936f62f89eeb6b1e4eee14db774f2c3481cf3470573a002d68c role=worker validator=yes times=1.503s searchable=yes
  script 5 tasks identity=09c7509ad9a360edf665ec08d62d055bb7cd5449190f1fbcd3fc3013bcbcaad1 space=e0029f8ff4e3f936f62f89eeb6b1e4eee14db774f2c3481cf3470573a002d68c role=worker share=56 times=2.345s searchable=yes
  script 9 tasks identity=b903c88606d70abd3d98886f5ec3282946508e8a1dbf075a1805f016abc36dc3 space=e0029f8ff4e3f936f62f89eeb6b1e4eee14db774f2c3481cf3470573a002d68c role=worker share=56 times=2.488s searchable=yes
  script 17 tasks identity=351fcb3fef70e053120b1c42106191e487502f6e0dc838602deab6be89a1c87d space=e0029f8ff4e3f936f62f89eeb6b1e4eee14db774f2c3481cf3470573a002d68c role=worker share=56 times=2.36s searchable=yes
  script 2 tasks identity=181ea18c25a060df67d91eda1ef49eb33916c14de5cff428771973c9870d763a space=e0029f8ff4e3f936f62f89eeb6b1e4eee14db774f2c3481cf3470573a002d68c role=worker share=56 times=1.466s searchable=yes
  script 13 tasks identity=e397c209623be5190d1a2988a5f7ba7b9e83415d0fa3e60571f72b4a26957c3d space=e0029f8ff4e3f936f62f89eeb6b1e4eee14db774f2c3481cf3470573a002d68c role=worker share=56 times=1.124s searchable=yes
  script 16 tasks identity=717abcf8fe18feb8bf185ef91e86f75c2906b4a7b951626a11267e36ed2ce67e space=e0029f8ff4e3f936f62f89eeb6b1e4eee14db774f2c3481cf3470573a002d68c role=worker share=56 times=2.778s searchable=yes
  script 19 tasks identity=ccd97718d6325708526b2322dca189bd71e4d0f097581fb2a788bb6abac03829 space=e0029f8ff4e3f936f62f89eeb6b1e4eee14db774f2c3481cf3470573a002d68c role=worker share=56 times=2.294s searchable=yes
  script 7 tasks identity=99868c7c4dfa86c09fda9bc78bb089f188205c78eaf54d9460a440ce95941126 space=e0029f8ff4e3f936f62f89eeb6b1e4eee14db774f2c3481cf3470573a002d68c role=requester seed=5966b8b8436d185b kernels=pagerank.step size=48 verify="adaptive spot-check bisection" steps=8 priorities="0 9 4" deadline=60000 lease=4630 cancel=0.34 times="7.974s 9.062s 9.316s 9.644s 12.406s 12.85s 13.337s 13.572s 14.122s 14.592s 15.431s 16.696s 19.072s 20.271s 22.017s 22.036s 22.175s 23.367s 24.838s 26.16s 28.267s 28.44s 28.479s 28.683s 29.208s 29.85s 31.636s 34.159s 35.343s" searchable=yes
# lgos-sim may replace this file unless you edit or rename it. Checksum: ddbb1cf78b1f
