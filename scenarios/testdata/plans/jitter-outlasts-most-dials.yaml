# The only two hosts have a round trip of just under 10 s, and jitter makes nearly every dial time out. No node could make them
# converge (convergence/equal-final-sets).
lgos-sim-plan: 1
seed: 2384954556989114
nodes: 2
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with convergence/equal-final-sets: at the end host 1 lacks 1 of 2 operations of space f604ab308de1, first 5b190d460fd0 (create_document, authored at 2s by host 2)"
  nodes: 2
  duration: 12.415s
  sample: 6.2075s
  network:
    kind: lognormal
    jitter: 0.14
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
      index: true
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
    - checker: durability
      why: shrunk to what makes convergence fail
    - checker: overlay
      why: shrunk to what makes convergence fail
    - checker: conservation
      why: shrunk to what makes convergence fail
    - checker: reconciliation
      why: shrunk to what makes convergence fail
    - checker: kept
      why: shrunk to what makes convergence fail
    - checker: gone
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      retention: 1m0s
plan: |
  calm 3s
  end 3m18.805666711s
  script 2 focus identity=176833cc923b6b351fb6980bbe9151e3ba0bc5e8ce844c663068e1d887ab6b46 space=f604ab308de197cf0c0de6bf87e7c574443e881df44bd41dab320bf775460239 subjects=coediting users="7f995d2ebe73924eda82810d06f73c937fa2757492c8dbc4c2fd92778b5231f8 16389691a1015ec272305bae2973649d17811b8bba8186adac1d93b8c5958429" taste=14848866425783506915 role=owner release=6 first=yes device=yes views=5.083s times=2s searchable=yes
