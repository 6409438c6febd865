# durability: a beacon's launcher has no release left to start. No fault is open, but the owner cannot count on that beacon.
lgos-sim-plan: 1
seed: 3
nodes: 14
hosts: 7,9-12
device: cpu
scenario:
  name: b-beacon-replacement
  about: "Shrunk from a run that failed with durability/beacon-repair: host 7 kept space project on the beacons [11 10 12] despite its spares, and too few were up with all that was durable at 1m14s (want 3, got 2)"
  nodes: 14
  duration: 30s
  sample: 5s
  network:
    kind: fixed
    latency: 40ms
  spaces:
    - project
  groups:
    - name: anna
      count: 1
      role: owner
    - name: boris
      count: 1
      role: owner
    - name: people
      role: member
    - name: first
      count: 1
      all: true
      beacon: true
    - name: second
      count: 1
      all: true
      beacon: true
    - name: third
      count: 1
      all: true
      beacon: true
    - name: spare
      count: 1
      all: true
      beacon: true
    - name: reserve
      count: 1
      all: true
      beacon: true
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes durability fail
    - checker: durability
      why: shrunk to what makes durability fail
    - checker: linearizability
      why: shrunk to what makes durability fail
    - checker: availability
      why: shrunk to what makes durability fail
    - checker: conservation
      why: shrunk to what makes durability fail
    - checker: kept
      why: shrunk to what makes durability fail
  durable_why: the plan was shrunk for another failure
  placements:
    - space: project
      "on":
        - first
        - second
        - third
      spares:
        - spare
        - reserve
  rollout:
    check: 1s
    publish:
      - at: 14s
        withdraw: "6"
plan: |
  calm 30s
  end 1m43.398s
  sample 1m40s
  script 7 chat identity=b036dda585de7a15ac9e82476f17e19887a68f6e8afc999648aa49e67c0022c5 space=c20862443267537af0018bcf5de6d649542827988b014a006f311954ee60d615 opens=1 reacts=true watch=no times=""
  fault tab-crash 20.92679445s 21.428407942s hosts=9
  fault tab-crash 18.685011129s 19.568714603s hosts=12
