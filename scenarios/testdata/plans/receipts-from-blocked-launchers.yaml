# durability: a release is withdrawn after the rollback window has closed, so two launchers start no node. The author is left with
# one replica for two receipts.
lgos-sim-plan: 1
seed: 790012222632213
nodes: 4
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with durability/eventual-durability: operation b00aad09e4dc (graph.edit), which host 4 saved at 12.83603475s, never became durable; the deadline was 1m23.473108622s, after all faults (and 1 more; also violated: liveness property durability/durable-share)"
  nodes: 4
  duration: 14s
  sample: 7s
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
      kernel: 3
      all: true
      role: member
      device: laptop
    - name: deployed
      count: 1
      kernel: 3
      all: true
      role: member
      device: laptop
    - name: people-2
      count: 1
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
    rollback_window: 1.865s
  disk:
    strict: 23ms
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes durability fail
    - checker: durability
      why: shrunk to what makes durability fail
    - checker: kept
      why: shrunk to what makes durability fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  charters:
    - space: project
  rollout:
    groups:
      - deployed
      - people
    check: 1.642s
    publish:
      - at: 2.968s
        release: "6"
        percent: 100
      - at: 8.213s
        withdraw: "6"
plan: |
  calm 13.5s
  end 1m24.628s
  script 4 focus identity=d8c4d4e5a1036816d8d6b404b6a45945e6123174beeee9e321aef950479951ca space=364478790b9167d5bfe8eb347b8c787d6d8d941af2af1a894b5e2fce0fff6df9 subjects=set users="6cf9f98ab922923451bb36b4093c64c03e517cfd1b42da6c25a3f17e0c555be4 3d6ce0e201e378d8aec662c8658fa2d0a06ae6485f7e6fde0a4975553ee4bb4a 27dd0495336eb37847257fd80fb5db3be03f332d7018dce3779b46c8e0091678 da0633ed995c5a757f7c22ca78a77cf871e3c969a42ce32c2e0f03efb6c2f0b3" taste=15730720563167874954 role=member release=6 device=yes views=8.244s times="10.911s 12.813s" searchable=yes
  fault tab-crash 7.102299279s 7.275267406s hosts=1
  fault bad-disk 11.418401812s 12.345108622s hosts=1 records=1 prefix=update/artefact/ are=vanished
  fault tab-crash 8.476204856s 8.543773085s hosts=2
  fault tab-crash 11.202789368s 11.447959268s hosts=2
