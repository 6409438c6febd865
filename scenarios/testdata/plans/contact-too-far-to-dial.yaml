# A beacon's only contact is so far away that every dial times out. The beacon stayed out of the overlay, although it had links to the
# other beacons (overlay/connectivity).
lgos-sim-plan: 1
seed: 237899523016294
nodes: 5
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: A shrunk run of a sweep.
  nodes: 5
  duration: 2m43.221s
  sample: 7.0035s
  network:
    kind: lognormal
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
    - name: beacons
      count: 3
      all: true
      role: member
      beacon: true
      service: true
  node:
    kernel: 6
    strategy: gossipsub
    broadcast:
      timeout: 369ms
      batch: 311ms
      no_idontwant: true
      no_flood_publish: true
      heartbeat: 645ms
      mesh: 3
      mesh_low: 3
      mesh_high: 4
      mesh_lazy: 2
    contacts: owners
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes overlay fail
    - checker: delivery
      why: shrunk to what makes overlay fail
    - checker: durability
      why: shrunk to what makes overlay fail
    - checker: linearizability
      why: shrunk to what makes overlay fail
    - checker: availability
      why: shrunk to what makes overlay fail
    - checker: overlay
      why: shrunk to what makes overlay fail
    - checker: conservation
      why: shrunk to what makes overlay fail
    - checker: kept
      why: shrunk to what makes overlay fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 3
  charters:
    - space: project
      version: 2
plan: |
  calm 3s
  end 3m24.444086256s
