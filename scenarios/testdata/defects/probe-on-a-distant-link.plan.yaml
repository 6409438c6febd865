# Two hosts of v0.6 are 3 s apart. The answer to a probe of their quiet link takes 6 s, so they drop each other (overlay/connectivity).
lgos-sim-plan: 1
seed: 446498716099629
nodes: 2
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with overlay/connectivity: no path through honest hosts led from host 2 to host 1 in space 806824310110 after 1m31.588211728s without faults (want 2 hosts connected, got 1)"
  nodes: 2
  duration: 14.118s
  sample: 7.059s
  network:
    kind: lognormal
    loss: 0.01
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      all: true
      role: owner
      device: laptop
      build: v0.6
    - name: people
      count: 1
      all: true
      role: member
      device: laptop
      build: v0.6
      index: true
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
  searchable: true
plan: |
  calm 3s
  end 3m42.190424883s
  sample 2m35.298s
