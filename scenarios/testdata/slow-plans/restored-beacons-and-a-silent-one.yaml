# availability: restored beacons cannot recover without an intact majority or answers from all.
lgos-sim-plan: 1
seed: 1004782718609102
nodes: 11
hosts: 1,3-4,9-11
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with availability/quorum-serves: host 9 did not serve request 4294967301 (graph_create), made at 1m20.548s in space project, by 1m28.548s although 3 of the beacons [4 10 11 5] were reachable"
  nodes: 11
  duration: 4m12.803s
  sample: 6.25s
  network:
    kind: fixed
    latency: 40ms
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
      device: laptop
    - name: liars
      count: 1
      all: true
      beacon: true
    - name: beacons
      count: 3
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
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes availability fail
    - checker: durability
      why: shrunk to what makes availability fail
    - checker: linearizability
      why: shrunk to what makes availability fail
    - checker: availability
      why: shrunk to what makes availability fail
    - checker: kept
      why: shrunk to what makes availability fail
    - checker: gone
      why: shrunk to what makes availability fail
  durable_why: the plan was shrunk for another failure
  placements:
    - space: project
      "on":
        - beacons
        - liars
      beacons: 4
  charters:
    - space: project
      retention: 10m0s
plan: |
  calm 1m21.208s
  end 2m57.146s
  script 9 quorum identity=0442ad42369a110b1ba497061cb4379a9147e85a21eb4ce969c0abb5721f852f space=e654df11461df35de260860662cd1980439db228c004dc17e0eacec174cae7f2 times="1m20.219s 1m20.384s 1m20.548s" reads=0.6
  fault restored-disk 3.109521894s 3.309521894s hosts=4,10-11 backup=2s
