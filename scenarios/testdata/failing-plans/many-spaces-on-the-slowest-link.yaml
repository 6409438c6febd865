# A host in 32 spaces connects to 7 peers at 64 kbit/s. The first frames of all spaces queue for longer than a connection's keep-alive
# checks may wait, so for minutes each new connection ends again (delivery/timely-delivery).
lgos-sim-plan: 1
seed: 1
nodes: 8
device: ""
scenario:
  name: many-spaces
  about: The first frames of many spaces fill the slowest link.
  nodes: 8
  duration: 1m50s
  sample: 18.333333333s
  network:
    kind: fixed
    latency: 25ms
    up: 100 Mbit/s
    down: 100 Mbit/s
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
    granularity: packets
  spaces:
    - s1
    - s2
    - s3
    - s4
    - s5
    - s6
    - s7
    - s8
    - s9
    - s10
    - s11
    - s12
    - s13
    - s14
    - s15
    - s16
    - s17
    - s18
    - s19
    - s20
    - s21
    - s22
    - s23
    - s24
    - s25
    - s26
    - s27
    - s28
    - s29
    - s30
    - s31
    - s32
  groups:
    - name: ann
      count: 1
      all: true
      role: owner
    - name: bob
      count: 1
      all: true
      role: member
      up: 64 kbit/s
      down: 64 kbit/s
    - name: team
      count: 6
      all: true
      role: member
  work:
    - kind: broadcasts
      groups:
        - ann
      operations: 10
      begin: 1m0s
      every: 5s
  node:
    kernel: 6
plan: |
  calm 1m50s
  end 6m27.823s
  script 8 broadcasts identity=f54c04ab29d902afb9dab7f8e6ecc7cb75c68ead7e78a31322d08690ee9d2f50 space=d8caeaa964b4de4093f4d1333e73f97321458d9f162ea1c530f1947edb6d6526 times="1m0s 1m5s 1m10s 1m15s 1m20s 1m25s 1m30s 1m35s 1m40s 1m45s" bytes=0
