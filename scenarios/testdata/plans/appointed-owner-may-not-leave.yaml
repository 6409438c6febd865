# An admin of the genesis is appointed owner, and the founder resigns. The heir is now the last owner, so its request to leave is
# rightly denied (policy/justified-denial).
lgos-sim-plan: 1
seed: 642278506043891
nodes: 13
hosts: 5-6,11-13
device: ""
scenario:
  name: generated
  about: An heir is the last owner.
  nodes: 13
  duration: 22s
  sample: 5.5s
  network:
    kind: regions
    jitter: 0.19
    loss: 0.02
    duplicate: 0.06
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    nat:
      full_cone: 0.5
      restricted: 0.5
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
      index: true
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: phones
      count: 2
      all: true
      device: laptop
    - name: leavers
      count: 1
      all: true
      role: member
      device: laptop
    - name: heirs
      count: 1
      all: true
      role: admin
      device: laptop
    - name: beacons
      count: 1
      all: true
      beacon: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
    - name: devices
      count: 1
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
    fanout: 2
    strangers: true
    strategy: flood
  durable: 1e-12
  waive:
    - checker: policy
      why: shrunk to what makes policy fail
    - checker: compute
      why: shrunk to what makes policy fail
    - checker: durability
      why: shrunk to what makes policy fail
    - checker: linearizability
      why: shrunk to what makes policy fail
    - checker: kept
      why: shrunk to what makes policy fail
    - checker: gone
      why: shrunk to what makes policy fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      resolver: power
      delegation: true
      sealed: shared
      retention: 1m0s
plan: |
  calm 22s
  end 2m43.95992s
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
  sample 2m39.5s
  script 11 collisions identity=a96c972bcb98676992f793fd824007a2a0c4f2670c7a07d673364bbfecc5961d space=a7abbba4ff191cf98b0675b32d9c93fad03de9c832e338ce9726462d119894da apps="goals analyses editor" users="6d6acfa2b8943e45ec79cf4728e7b53f435ec72b7a4c772989fbaf22a5c4a1a4 86d0ecb1db1e92d35d28e021b3244259dfe56f473bf82197c5094651fe26033b e1ed5121acfd21ee1aefcdeba052e81fa25208c7caf3f2b3d0c602fd78bbc028 1643f064d3ede2ebf572024cb4ee10752e9d933cb6569709178dc7c072ee8e2a b60cccac085ad62cce9afc8a003d30673f80bda3884b479d18026347f546fca9 621ec7170eab00bba197b3c5f830eac5927bc37e5581c69356c06c696a1cf512 c8f86691c21b6c4b5773a8e6f40007b56433c0afa679db0656fd262ff7e4de1e 514d0beb64af73d91a6f70c4e9c5177bab37acac6c17bdf3bf5ee0c0f7053f60" common=1088225418662855867 together=9.594s times="2.592s 5.523s 9.594s 16.25s 16.309s 18.84s" release=6 final=1 searchable=yes
  script 5 membership identity=a921377a2f9797576f8c527572b89533a3b7f81847eceed536b891c20f6fde9f space=a7abbba4ff191cf98b0675b32d9c93fad03de9c832e338ce9726462d119894da do=appoint whom=c8f86691c21b6c4b5773a8e6f40007b56433c0afa679db0656fd262ff7e4de1e times="5.951s 6.651s 7.351s 8.051s 8.751s 9.451s" searchable=yes
  script 5 membership identity=a921377a2f9797576f8c527572b89533a3b7f81847eceed536b891c20f6fde9f space=a7abbba4ff191cf98b0675b32d9c93fad03de9c832e338ce9726462d119894da do=resign whom=6d6acfa2b8943e45ec79cf4728e7b53f435ec72b7a4c772989fbaf22a5c4a1a4 times="17.934s 18.634s 19.334s 20.034s 20.734s 21.434s" searchable=yes
  script 11 membership identity=a96c972bcb98676992f793fd824007a2a0c4f2670c7a07d673364bbfecc5961d space=a7abbba4ff191cf98b0675b32d9c93fad03de9c832e338ce9726462d119894da do=resign whom=c8f86691c21b6c4b5773a8e6f40007b56433c0afa679db0656fd262ff7e4de1e times="17.934s 18.634s 19.334s 20.034s 20.734s 21.434s" searchable=yes
  script 11 races identity=a96c972bcb98676992f793fd824007a2a0c4f2670c7a07d673364bbfecc5961d space=a7abbba4ff191cf98b0675b32d9c93fad03de9c832e338ce9726462d119894da release=6 within=5ms spare=17.6s peers="5 7 13 1 10 4" devices=3 times="8.54s 19.546s" searchable=yes
  fault newer-disk 11.11s 14.635s hosts=11
  fault tab-crash 5.317s 19.058s hosts=5 after commit nth=2 on=5 for=850.877705ms
