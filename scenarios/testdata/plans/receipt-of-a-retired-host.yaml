# durability: a host keeps the promises that it gave while an upgrade left it behind.
lgos-sim-plan: 1
seed: 4351239969841315
nodes: 12
hosts: 1-5,11
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with durability/room-for-own-writes: host 1 denied request 8589934602 (graph_set) because its disk was full, but could have evicted operation 12af34c64787 (and 1 more)"
  nodes: 12
  duration: 22s
  sample: 5.5s
  network:
    kind: regions
    jitter: 0.01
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
      all: true
      role: member
      device: phone
    - name: shared
      count: 2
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
    - name: deployed
      count: 3
      kernel: 4
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
    page: 16
    rollback_window: 1.549s
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes durability fail
    - checker: durability
      why: shrunk to what makes durability fail
    - checker: kept
      why: shrunk to what makes durability fail
    - checker: gone
      why: shrunk to what makes durability fail
  durable_why: the plan was shrunk for another failure
  charters:
    - space: project
    - space: lobby
  rollout:
    groups:
      - deployed
    check: 1s
    expiry: 4.363s
    publish:
      - at: 1s
        rotate_key: true
      - at: 2.344s
        release: "6"
        percent: 100
    offline_key: true
plan: |
  calm 22s
  end 2m5.09816s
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
  script 2 graph identity=6a701d23e5a8ab998494f8e4e8e189ef24c8e0c9ba8ecd8aad6fea5632d30954 space=56ef4f9b035ae24591a743687ae026ce4530b97b41b7b7deefd015ffbdfc603f times="4.16s 13.543s 14.113s 14.566s 21.039s"
  script 1 graph identity=8186e01a8022b5322e9d5c317cfd641eed109a150089f50a70bbdbe2c30b530b space=e32bcdfb4d68736830a8c816e396f2ffb884781bb7310727f88a67226ab5c804 times="2.98s 6.246s 9.113s 11.089s 14.184s"
  script 2 upgrade identity=6a701d23e5a8ab998494f8e4e8e189ef24c8e0c9ba8ecd8aad6fea5632d30954 space=e32bcdfb4d68736830a8c816e396f2ffb884781bb7310727f88a67226ab5c804 times="3.727s 4.727s 5.727s 6.727s 7.727s 8.727s 9.727s 10.727s 11.727s 12.727s 13.727s 14.727s 15.727s 16.727s 17.727s 18.727s 19.727s 20.727s 21.727s" retention_ms=0
  fault tab-crash 9.247743285s 9.513324077s hosts=1
  fault full-disk 5.903s 17.206s hosts=1,9,12
