# A requester cannot reach two of its three workers, and replaces them. It then chooses them last, so the third rightly wins nearly
# all draws (compute/task-fair-lottery).
lgos-sim-plan: 1
seed: 1439755804296014
nodes: 12
hosts: 1-9,11-12
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with compute/task-fair-lottery: identity 801255320343 of host 9 won more draws than chance explains (want at most about 9.2 of 27, got 25)"
  nodes: 12
  duration: 35s
  sample: 8.75s
  network:
    kind: lognormal
    jitter: 0.29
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
      device: fused
      index: true
    - name: movers
      count: 1
      all: true
      role: member
      device: laptop
    - name: phones
      count: 1
      all: true
      device: laptop
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: leavers
      count: 1
      all: true
      role: member
      device: laptop
    - name: beacons
      count: 3
      all: true
      beacon: true
  node:
    kernel: 6
    gossip: 1.154s
    strategy: flood
    page: 64
    membership:
      passive: 12
      cycle: 9.381s
  durable: 1e-12
  waive:
    - checker: confidentiality
      why: shrunk to what makes compute fail
    - checker: compute
      why: shrunk to what makes compute fail
    - checker: linearizability
      why: shrunk to what makes compute fail
    - checker: agents
      why: shrunk to what makes compute fail
    - checker: secret
      why: shrunk to what makes compute fail
    - checker: gone
      why: shrunk to what makes compute fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 3
  charters:
    - space: project
      retention: 15s
plan: |
  calm 35s
  end 4m40.25968475s
  sample 8.75s
  sample 17.5s
  sample 26.25s
  sample 35s
  sample 43.75s
  sample 52.5s
  sample 1m1.25s
  sample 1m10s
  sample 1m18.75s
  sample 1m27.5s
  sample 1m36.25s
  sample 1m45s
  sample 1m53.75s
  sample 2m2.5s
  sample 2m11.25s
  sample 2m20s
  sample 2m28.75s
  sample 2m37.5s
  sample 2m46.25s
  sample 2m55s
  sample 3m3.75s
  sample 3m12.5s
  sample 3m21.25s
  sample 3m30s
  sample 3m38.75s
  sample 3m47.5s
  sample 3m56.25s
  sample 4m5s
  sample 4m13.75s
  sample 4m22.5s
  sample 4m31.25s
  sample 4m40s
  script 8 turnover identity=73227e96a945fa23e4629738f2779fd06fcbc0409009f08ccd6b299c5c412902 space=47152efc84c213e4c1d26c03ead12229e72b3464c57f50411da3b502b0bc49ee role=member others="39602c06f8b6219f82220084da7551817460844af50c1167635b6f6d04a56eb7 2a0b3c84c3eb39796aa7da7538ef49fc912bf789859fddf47d82f381f4d07735 4a936bb197116d001b0042b2311b3a77d7b81835fca779a845b22678440621c3 8012553203437aa506e9484a0f5059b79cc2c985fa6542642976091167fe0135 8ad0b44dca5adbc1f9a9587208d47052ce34c0ec81baea8440a6a124d9ef5ed4" moving=5200df56faa8db6d8a2431846dacb1a440040972d3d248301e6c6a6937b3e041 links="" device=false agents=true tokens=yes times="" final=0.1 leave=final searchable=yes
  script 1 tasks identity=032050b14d4e8a2674a9c819a43c0059f16bdfe81fceffa9393532558f07a788 space=47152efc84c213e4c1d26c03ead12229e72b3464c57f50411da3b502b0bc49ee role=worker validator=yes times=2.043s searchable=yes
  script 4 tasks identity=64df80b6e2d2d7eae7e1442f6fa35dc6601d8c7d17f53eb330c8ade8ae2462f2 space=47152efc84c213e4c1d26c03ead12229e72b3464c57f50411da3b502b0bc49ee role=worker share=30 times=2.797s searchable=yes
  script 7 tasks identity=a89bbfc44ef3b7c4e01260c73340a470a8bbf4196afedb2516e1d33022c8637d space=47152efc84c213e4c1d26c03ead12229e72b3464c57f50411da3b502b0bc49ee role=worker share=30 times=1.569s searchable=yes
  script 9 tasks identity=41ef9fe380272624beca10e649c46babf673faf757104c241384b72cbd83d104 space=47152efc84c213e4c1d26c03ead12229e72b3464c57f50411da3b502b0bc49ee role=worker share=30 times=2.573s searchable=yes
  script 6 tasks identity=5fed836dca21e5d2dec5ba2127bac6cfadd1437aae58ec2ba4ccd1e105045ea0 space=47152efc84c213e4c1d26c03ead12229e72b3464c57f50411da3b502b0bc49ee role=requester seed=f22ff02d3b6d1736 kernels=cosine.topk size=16 verify="spot-check validator" quorum=3 audit=670 priorities="0 4 9" deadline=60000 times="8.895s 18.623s 18.624s 18.625s 18.626s 18.627s 18.628s 18.629s 18.63s 22.837s 22.838s 22.839s 22.84s 22.841s 22.842s 22.843s 22.844s 24.561s 26.989s 26.99s 26.991s 26.992s 26.993s 26.994s 26.995s 26.996s" searchable=yes
  script 6 chat identity=5fed836dca21e5d2dec5ba2127bac6cfadd1437aae58ec2ba4ccd1e105045ea0 space=47152efc84c213e4c1d26c03ead12229e72b3464c57f50411da3b502b0bc49ee opens=1 reacts=true watch=no times="" final=1 searchable=yes
  fault bad-disk 10.042779491s 10.102856252s hosts=4 records=0.55 are=vanished
  fault lossy 7.703s 9.352s hosts=5-6,9,11 loss=1
