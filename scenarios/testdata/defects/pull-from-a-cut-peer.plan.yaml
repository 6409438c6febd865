# A leaf of v0.7 pulls from a peer that is then cut off (availability/quorum-serves).
lgos-sim-plan: 1
seed: 1265153630803497
nodes: 6
device: ""
scenario:
  name: generated
  about: A shrunk run of the generator.
  nodes: 6
  duration: 1m51.404s
  sample: 6.882s
  network:
    kind: regions
    jitter: 0.25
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
      count: 1
      all: true
      role: member
      device: laptop
      leaf: true
      build: v0.7
    - name: liars
      count: 1
      all: true
      beacon: true
    - name: beacons
      count: 3
      all: true
      beacon: true
  node:
    kernel: 6
    strategy: gossipsub
    broadcast:
      heartbeat: 1.179s
      mesh: 3
      mesh_low: 2
      mesh_high: 4
      mesh_lazy: 1
    receipts: 1
    page: 16
  disk:
    strict: 40ms
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes availability fail
    - checker: availability
      why: shrunk to what makes availability fail
    - checker: kept
      why: shrunk to what makes availability fail
    - checker: gone
      why: shrunk to what makes availability fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
        - liars
      beacons: 4
  charters:
    - space: project
      retention: 2m0s
plan: |
  calm 21.5s
  end 1m35.49s
  script 1 focus identity=5e03a5d1c8f5b0ef293a2e201bc556ce857389b4ebad38eba8c0aa657cf5e46b space=9a5afa6b5d1a0da2a921be9eb8fde88306dfc13872119ad22669121afe0b3ec1 subjects="text quorum" users="17d5f3cd9b4eb2d13b886e1ce3e8117bcd3e5821352fa57fa98cdbe91c977e92 9198a61485ba25969e49efa2b74bb6d7b2ae810c21400c65ecf4b7e506b6c204" taste=7346279257654812218 role=owner release=6 first=yes device=yes final=1 views=5.534s times="300ms 2.856s 4.359s 8.908s" searchable=yes
  script 4 focus identity=9a08e0359d32bbf0730e5c51c3fb498d6c23f3a4ae6d20e9412b6f2acf5935df space=9a5afa6b5d1a0da2a921be9eb8fde88306dfc13872119ad22669121afe0b3ec1 subjects="text quorum" users="17d5f3cd9b4eb2d13b886e1ce3e8117bcd3e5821352fa57fa98cdbe91c977e92 9198a61485ba25969e49efa2b74bb6d7b2ae810c21400c65ecf4b7e506b6c204" taste=7346279257654812218 role=member release=6 device=yes final=1 views=6.47s times="3.487s 6.46s 10.226s" searchable=yes
  fault partial-partition 7.601s 20.9375s from=1 to=4
