# A relay ends its connections after two minutes, just before a sample. This was a false alarm (overlay/connectivity).
lgos-sim-plan: 1
seed: 3730748443422069
nodes: 6
hosts: 1-3,5-6
device: ""
scenario:
  name: generated
  about: A shrunk run of the generator.
  nodes: 6
  duration: 22s
  sample: 11s
  network:
    kind: regions
    transport: webrtc
    tab_timeout: 3s
    nat:
      full_cone: 0.2
      restricted: 0.2
      port_restricted: 0.3
      symmetric: 0.2
      udp_blocked: 0.1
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
      index: true
    - name: liars
      count: 2
      all: true
      device: laptop
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay:
        circuits: 56
        time: 1m58.039s
        bytes: 1048576
  node:
    kernel: 6
  durable: 1e-12
  waive:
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
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      version: 2
plan: |
  calm 22s
  end 2m11.692s
  sample 2m1s
