# A host with a distant peer holds several operations back. It has room for only one announcement, so the others show no sign of
# having been held (conservation/tree-cost).
lgos-sim-plan: 1
seed: 740644898735805
nodes: 8
hosts: 1-4
device: cpu
set:
  checks: invariants
scenario:
  name: generated
  about: "Shrunk from a run that failed with conservation/tree-cost: operation 55ee742a3a5a from host 4 did not cross each link of the spanning tree exactly once (want 4 hosts reached with 3 payloads, got 3 hosts reached with 2 payloads) [conformance: the node departs from today's protocol, which alone does not mean lost data] (and 9 more)"
  enforce: [none]
  nodes: 8
  duration: 3m40s
  sample: 55s
  network:
    kind: regions
    jitter: 0.24
    congestion: true
    transport: webrtc
    tab_timeout: 3s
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
      device: fused
      index: true
    - name: movers
      count: 1
      all: true
      role: member
      device: laptop
    - name: beacons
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
    - name: old-tab
      count: 1
      all: true
  node:
    kernel: 6
    limits:
      broadcast_announcements: 1
      replica_debts: 2
  disk:
    strict: 37ms
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes conservation fail
    - checker: linearizability
      why: shrunk to what makes conservation fail
    - checker: conservation
      why: shrunk to what makes conservation fail
    - checker: kept
      why: shrunk to what makes conservation fail
    - checker: gone
      why: shrunk to what makes conservation fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      sealed: joined
      quota: 15360
      retention: 15s
plan: |
  calm 3m40s
  end 4m59.919s
  sample 55s
  sample 1m50s
  sample 2m45s
  sample 3m40s
  sample 4m35s
  script 4 turnover identity=dc6a546d3117ee82487450a65fb6dc866f74448d9c4beb1db239b5deff56e084 space=d6f3e25d30b23f81f4d6d030a92ee67a27c3402c709f4e16e8b09fd0b03f52fe role=member others="b7759adfb5ff9b884c5521185ac35ae7fa4d8f00def4ec2e17226014356b52b7 e5d509585fda15a003910a1bec802a3c593c3667f819d9c101fb4dffb3d04bed e847ddf4367f05ba02fea6443aa24764db556ffd74a57fea6e3c0cd65b67451e" moving=954d9617ffcc8c5aa989eaea1e99a5663dd5dbdf608848008dba460eec1bb587 links="" device=false agents=false tokens=yes times="4.482s 15.528s 16.94s 29.7s 36.089s 43.647s 51.587s 59.123s 1m2.39s 1m7.886s 1m16.876s 1m16.892s 1m23.342s 1m24.704s 1m27.758s 1m29.129s 1m40.968s 2m10.405s 2m12.81s 2m17.972s 2m25.814s 2m30.324s 2m32.193s 2m36.183s 2m36.951s 2m43.26s 2m46.994s 2m56.12s 2m59.24s 3m2.383s 3m7.359s 3m20.833s 3m21.224s 3m22.799s 3m24.48s 3m38.495s" final=0.1 leave=final searchable=yes
  script 4 session
  fault offline 5.414s 8.583s from=4 to=1-8
  fault partition 6.318s 11.445s from=1-2 to=3-8
