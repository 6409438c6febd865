# A leaf repeats a request for a receipt that its bridge had no room for only after the longest silence. This was a false alarm
# (durability/durable-latency).
lgos-sim-plan: 1
seed: 3252392684357367
nodes: 4
hosts: 2-4
device: ""
scenario:
  name: generated
  about: A shrunk run of the generator.
  nodes: 4
  duration: 59.856s
  sample: 29.928s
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
      device: laptop
    - name: people-2
      count: 1
      all: true
      role: member
      device: laptop
    - name: people-3
      count: 1
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
    fanout: 6
    gossip: 2.424s
    page: 64
    limits:
      replica_debts: 1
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
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      retention: 2m0s
plan: |
  calm 3s
  end 1m18.31s
  script 3 focus identity=af8db09109c05e52126aac908b84917cb20814467264bd333ee1b4be8f605bf3 space=607a5fc7ed12f47324af0558dd8ebdb43873ef40c2b4e9e4226bc31c35fc36ea subjects=map users="911272830291f02b3427c9ca21701f0ca2894c233b011ef2823a52773ae35ad6 0263d599f375779d9ddd1046d8b13ec232a67a8ff611cbc8b929aaf118125bda 26eb37d6d31998ecb44c71d6a410422f75fbf7092f84cbf943091238ea309d8e 9cfe4b64d68cd795d1414b77ef97b994aa696c9762fcdfc2ae6ac04137e71563" taste=17183888441542218106 role=owner release=6 first=yes device=yes views=25.957s times="2s 2s" searchable=yes
