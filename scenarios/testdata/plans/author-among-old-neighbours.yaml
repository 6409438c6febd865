# durability: after an upgrade, an author whose neighbours are old gets its receipts from other peers.
lgos-sim-plan: 1
seed: 3015234092224934
nodes: 12
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with durability/eventual-durability: operation 145c3a8c5de5 (rights.checkpoint), which host 3 saved at 7.93604083s, never became durable; the deadline was 2m16.486s, after all faults (and 1 more; also violated: liveness property durability/durable-share)"
  nodes: 12
  duration: 22s
  sample: 5.5s
  network:
    kind: regions
    loss: 0.02
    congestion: true
    transport: webrtc
    nat:
      full_cone: 0.2
      restricted: 0.2
      port_restricted: 0.3
      symmetric: 0.2
      udp_blocked: 0.1
  spaces:
    - project
    - lobby
  groups:
    - name: owners
      count: 1
      all: true
      role: owner
      device: laptop
    - name: people
      spaces:
        - project
      all: true
      role: member
      device: fused
      index: true
    - name: visitors
      count: 2
      spaces:
        - lobby
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      liar:
        kind: divider
      signaling: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
    - name: old
      count: 1
      kernel: 5
      spaces:
        - project
      all: true
      role: member
      device: laptop
    - name: deployed
      count: 3
      kernel: 3
      spaces:
        - project
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
    fanout: 2
    strangers: true
    strategy: flood
    shelf: 1048576
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes durability fail
    - checker: durability
      why: shrunk to what makes durability fail
    - checker: availability
      why: shrunk to what makes durability fail
    - checker: kept
      why: shrunk to what makes durability fail
    - checker: gone
      why: shrunk to what makes durability fail
  durable_why: the plan was shrunk for another failure
  charters:
    - space: project
      quota: 13312
    - space: lobby
      quota: 13312
  rollout:
    groups:
      - deployed
    check: 1s
    publish:
      - at: 1s
        rotate_key: true
      - at: 2.42s
        release: "6"
        percent: 100
      - at: 19.069s
        rollback: "3"
plan: |
  calm 22s
  end 2m38.486s
  sample 5.5s
  sample 11s
  sample 16.5s
  sample 22s
  sample 27.5s
  sample 33s
  sample 38.5s
  sample 44s
  sample 49.5s
  sample 55s
  sample 1m0.5s
  sample 1m6s
  sample 1m11.5s
  sample 1m17s
  sample 1m22.5s
  sample 1m28s
  sample 1m33.5s
  sample 1m39s
  sample 1m44.5s
  sample 1m50s
  sample 1m55.5s
  sample 2m1s
  sample 2m6.5s
  sample 2m12s
  sample 2m17.5s
  sample 2m23s
  sample 2m28.5s
  sample 2m34s
  script 3 upgrade identity=a2a0551d97e38fd0e3f1bc2b59e8460caf579b594fe243b99d3c2e63f560db2a space=e0292f610bd5c7227fe975a84f8b9f19f2c3b8d24ae1b4749d03a08e4f49c08a times="7.928s 8.928s 9.928s 10.928s 11.928s 12.928s 13.928s 14.928s 15.928s 16.928s 17.928s 18.928s 19.928s 20.928s 21.928s" retention_ms=0
