# Without congestion control, a hoarder queues 11 MB on a downlink of 64 kbit/s before its first orphan has arrived. No node can get
# anything else for 20 minutes, so the host is outside the core (convergence/equal-final-sets).
lgos-sim-plan: 1
seed: 2625091037366155
nodes: 10
hosts: 2,8,10
device: ""
scenario:
  name: generated
  about: A hoarder fills a slow downlink for good.
  nodes: 10
  duration: 20s
  sample: 5s
  network:
    kind: fixed
    latency: 40ms
  spaces:
    - project
  groups:
    - name: owners
      count: 2
      all: true
      role: owner
      device: laptop
    - name: people
      all: true
      role: member
      device: phone
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 1 Mbit/s
      down: 64 kbit/s
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: rival
      count: 1
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: hoarder
        orphans: 90
        bytes: 61440
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: delivery
      why: shrunk to what makes convergence fail
    - checker: overlay
      why: shrunk to what makes convergence fail
    - checker: kept
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  charters:
    - space: project
      quota: 24576
      version: 2
plan: |
  calm 3s
  end 4m41.198s
  script 8 tasks identity=119bfcf52e68694736eb7fd008ddfb232a5a38bee0d8b2107bdf7dc08c940c0c space=2333a37613bd2611a6e3bbbfd6b35b2ea480b974ba1ed3a34aae803af6366ac3 role=worker times="2.148s 2.199s" searchable=yes
