# durability: the only neighbour is 1.5 s away, and drops a request for a receipt at a lowered limit. The author must wait for several
# round trips before it asks again. It depends on this network seed.
lgos-sim-plan: 1
seed: 1970758558490029
nodes: 2
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: "Shrunk from a run that failed with durability/durable-latency: request 4294967308 (edit_text), which host 2 accepted at 6.9170352s, did not become durable in time (want within 16.708s, got 16.783s)"
  nodes: 2
  duration: 14.286s
  sample: 7.143s
  network:
    kind: lognormal
    jitter: 0.35
    loss: 0.01
    reorder: 0.08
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
      device: phone
  node:
    kernel: 6
    broadcast:
      timeout: 355ms
      batch: 391ms
      threshold: 1
    receipts: 1
    limits:
      replica_debts: 2
  durable: 1.0
  waive:
    - checker: compute
      why: shrunk to what makes durability fail
    - checker: durability
      why: shrunk to what makes durability fail
    - checker: conservation
      why: shrunk to what makes durability fail
    - checker: kept
      why: shrunk to what makes durability fail
    - checker: gone
      why: shrunk to what makes durability fail
  searchable: true
  charters:
    - space: project
      retention: 2m0s
plan: |
  calm 7.5s
  end 2m16.165325998s
  script 2 focus identity=76733fd94cc5ecf456eb9ce2079a3ffbc380bda1e8d6c264cef925959fd0c56f space=475948574df4e31f1d56931c2b71af1af583b679fce4db0f7fbaf214d522ff17 subjects=text users="d6a9845d7437b2ffeecd183e89b1cefb2a282601e6cad253249a02371bf538f6 79f0e3d73e228d3fbcd27f7f18059613587bfa92a5f1dade18fd75b49c1a5bd3" taste=15938337067334109686 role=owner release=6 first=yes device=yes views=6.894s times="4.032s 5.916s 6.909s" searchable=yes
