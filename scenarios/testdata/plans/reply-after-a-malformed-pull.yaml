# reconciliation: a Byzantine peer sends a truncated pull while the reply to its last pull waits for credit. That pull stays open.
lgos-sim-plan: 1
seed: 1287572393164459
nodes: 4
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: "Shrunk from a run that failed with reconciliation/solicited-replies: host 2 replied to a pull that host 4 did not have open [conformance: the node departs from today's protocol, which alone does not mean lost data]"
  enforce: [none]
  nodes: 4
  duration: 44.136s
  sample: 22.068s
  network:
    kind: fixed
    latency: 110ms
    jitter: 0.11
    loss: 0.01
    congestion: true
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
    - name: liars
      count: 1
      all: true
      role: admin
      device: laptop
      liar:
        kind: misfit
        gap: 137ms
        frames: true
    - name: people-2
      count: 1
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes reconciliation fail
    - checker: conservation
      why: shrunk to what makes reconciliation fail
    - checker: reconciliation
      why: shrunk to what makes reconciliation fail
    - checker: gone
      why: shrunk to what makes reconciliation fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  charters:
    - space: project
      retention: 2m0s
plan: |
  calm 3s
  end 1m23.0084s
  script 2 clumsy identity=d4578fc758b3954ae11042d44dd292f6cbf3fe46b510bdebdf4bcb9b66731985 space=62a3b84d6928fb1e79135978406ad584de57e4f21042e6dacf5808a1c2e881dc watches=257 times="" searchable=yes
