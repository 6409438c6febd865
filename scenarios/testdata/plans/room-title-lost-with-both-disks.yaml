# One disk is lost and the other torn. A private room's creation survives, but not the second operation, which has its title. The checker
# looked only for the first (kept/durable-text-recoverable).
lgos-sim-plan: 1
seed: 3734205088149125
nodes: 2
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: A shrunk run of a sweep.
  nodes: 2
  duration: 16.794s
  sample: 8.397s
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
      count: 1
      all: true
      role: member
      device: laptop
      index: true
  node:
    kernel: 6
    strategy: flood
    receipts: 1
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes kept fail
    - checker: intent
      why: shrunk to what makes kept fail
    - checker: kept
      why: shrunk to what makes kept fail
    - checker: gone
      why: shrunk to what makes kept fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      sealed: shared
      retention: 10m0s
plan: |
  calm 14s
  end 1m22.678s
  script 1 focus identity=295918129ba7a448b603d40ffa90e3363a95a3102b466880e3d424c89cb342f6 space=f9324fe75ee36fb191b9e480dfaf60ffc889fd9fa25ae659f935568ac64a364c subjects=files users="050407389ae8818fe4b43932d64a76147f20cf4b53603c17183d2121074ef99f 8538779ac4502162f4f95571177baa03c28377ceb6765a9b61cfda4664fae2c7" taste=4706918939101278533 role=owner release=6 first=yes device=yes canaries=yes views=8.371s times=300ms searchable=yes
  fault bad-disk 12.625148013s 13.156282264s hosts=2 records=0.55 are=torn
  fault partial-partition 6.686s 10.4755s from=1 to=2
  fault lost-disk 6.820465152s 7.014428564s hosts=1
