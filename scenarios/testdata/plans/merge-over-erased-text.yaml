# convergence: a merged branch stays merged when the text that it replaced is erased.
lgos-sim-plan: 1
seed: 298568995448346
nodes: 4
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with convergence/editor-views: host 4 showed view_documents.documents[0].words for request 4294967298, which does not follow from its 22 operations (want 9, got 8) (and 8 more)"
  nodes: 4
  duration: 16s
  sample: 4s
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
      all: true
      role: member
      device: phone
    - name: beacons
      count: 1
      all: true
      beacon: true
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: linearizability
      why: shrunk to what makes convergence fail
    - checker: gone
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      version: 2
plan: |
  calm 16s
  end 1m27.038s
  sample 4s
  sample 8s
  sample 12s
  sample 16s
  sample 20s
  sample 24s
  sample 28s
  sample 32s
  sample 36s
  sample 40s
  sample 44s
  sample 48s
  sample 52s
  sample 56s
  sample 1m0s
  sample 1m4s
  sample 1m8s
  sample 1m12s
  sample 1m16s
  sample 1m20s
  sample 1m24s
  script 4 coediting identity=91a3e5577215eb8784417889cfeb1a32d18f85a1665c5cc88f48eb3db0cc9a55 space=834af7df61a35407a6172dff580298512aef627bae7564e8d0e15b38785af9e6 role=owner first=true byzantine=false canaries=no times="6.503s 6.838s 7.445s 8.69s" moves="accept branch column delete delete-column indent insert merge move replace restore retype row same split suggest type undo wrap rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches"
  script 1 coediting identity=7cc9daea05d0babdca8049ba26eab8b18c56f734cbed3672f72709ec4db89459 space=834af7df61a35407a6172dff580298512aef627bae7564e8d0e15b38785af9e6 role=member first=false byzantine=false canaries=no times="7.541s 8.055s 13.711s 14.183s 14.223s" moves="accept branch column delete delete-column indent insert merge move replace restore retype row same split suggest type undo wrap rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches"
  script 4 upgrade identity=91a3e5577215eb8784417889cfeb1a32d18f85a1665c5cc88f48eb3db0cc9a55 space=834af7df61a35407a6172dff580298512aef627bae7564e8d0e15b38785af9e6 times=6.362s retention_ms=15000
  fault reorder 1.465s 4.258s hosts=3 reorder=0.63 hold=200ms
