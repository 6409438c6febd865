# Two hosts have an idle link with a round trip of 4.6 s. A lost packet holds up the reliable channel for longer than a probe may take, so
# only heartbeats keep them from dropping each other (overlay/connectivity).
lgos-sim-plan: 1
seed: 3307599032174485
nodes: 2
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with overlay/connectivity: no path through honest hosts led from host 2 to host 1 in space 2821621ab7c6 after 1m29.86399452s without faults (want 2 hosts connected, got 1)"
  nodes: 2
  duration: 16.417s
  sample: 8.2085s
  network:
    kind: lognormal
    loss: 0.02
    duplicate: 0.06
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
  node:
    kernel: 6
    gone: 1
    strategy: gossipsub
    receipts: 1
    page: 23
    membership:
      passive: 13
      cycle: 2.722s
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
    - checker: gone
      why: shrunk to what makes overlay fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      retention: 1m0s
plan: |
  calm 3s
  end 3m25.820783834s
  sample 2m52.3785s
# lgos-sim may replace this file unless you edit or rename it. Checksum: df2a72a89895
