# The bridges of two leaves are all Byzantine until their turns end. This was a false alarm (overlay/connectivity).
lgos-sim-plan: 1
seed: 2426644145990405
nodes: 6
hosts: 1-3,5-6
device: ""
scenario:
  name: generated
  about: A shrunk run of the generator.
  nodes: 6
  duration: 17.647s
  sample: 8.8235s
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
      leaf: true
    - name: people
      count: 1
      all: true
      role: member
      device: phone
      index: true
      leaf: true
    - name: liars
      count: 4
      all: true
      device: laptop
      liar:
        kind: sybil
        of: people
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: confidentiality
      why: shrunk to what makes overlay fail
    - checker: compute
      why: shrunk to what makes overlay fail
    - checker: delivery
      why: shrunk to what makes overlay fail
    - checker: durability
      why: shrunk to what makes overlay fail
    - checker: overlay
      why: shrunk to what makes overlay fail
    - checker: conservation
      why: shrunk to what makes overlay fail
    - checker: kept
      why: shrunk to what makes overlay fail
    - checker: secret
      why: shrunk to what makes overlay fail
    - checker: gone
      why: shrunk to what makes overlay fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      sealed: joined
      retention: 1m0s
plan: |
  calm 3s
  end 1m14.038s
  sample 52.941s
