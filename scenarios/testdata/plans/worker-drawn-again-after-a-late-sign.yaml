# A worker is replaced while a one-way cut hides its answers, and shows life afterwards. The requester may then draw it again
# for the same task (compute/task-eligible-worker).
lgos-sim-plan: 1
seed: 2115680380695634
nodes: 5
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with compute/task-eligible-worker: host 1 gave task 8187d0942f80 to host 2, although its identity already had the task"
  nodes: 5
  duration: 16s
  sample: 8s
  network:
    kind: fixed
    latency: 165ms
    jitter: 0.09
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
      device: phone
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: staller
    - name: people-2
      count: 1
      all: true
      role: member
      device: phone
    - name: people-3
      count: 1
      all: true
      role: admin
      device: phone
  node:
    kernel: 6
    page: 64
  disk:
    strict: 17ms
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes compute fail
    - checker: kept
      why: shrunk to what makes compute fail
    - checker: gone
      why: shrunk to what makes compute fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      retention: 1m0s
plan: |
  calm 12.5s
  end 1m26.9484s
  script 4 tasks identity=5192543dc83350b37ad06f68a799e4461002307b799fcf32965ddf6deed1eeb0 space=42e43d936391bf0413f48d0264f1f414e15d514d666ba20aa0171563942a0a9a role=worker share=26 times=2.548s searchable=yes
  script 3 tasks identity=251ef07176420fcafcb4167dab30264e052d4ea510f2daad9d4d91152f923c28 space=42e43d936391bf0413f48d0264f1f414e15d514d666ba20aa0171563942a0a9a role=worker share=26 times=1.108s searchable=yes
  script 5 tasks identity=89515d56ae665b14a193ec2c08d475a6909482ac6a2995a6628c72df9a9d3b28 space=42e43d936391bf0413f48d0264f1f414e15d514d666ba20aa0171563942a0a9a role=worker share=26 times=1.359s searchable=yes
  script 2 tasks identity=74504dc825175c42f5bf23bc13a0d2ba28592bb146ee89cf6040693feda67d1c space=42e43d936391bf0413f48d0264f1f414e15d514d666ba20aa0171563942a0a9a role=worker share=26 times=1.078s searchable=yes
  script 1 tasks identity=3fdee4e0deba433986dc1660a3c5989bc1303019687578aced0252f090c07bf6 space=42e43d936391bf0413f48d0264f1f414e15d514d666ba20aa0171563942a0a9a role=requester seed=fbcbfa3321a31105 kernels=pagerank.step size=8 verify=quorum quorum=3 steps=19 priorities=0 deadline=60000 lease=5000 cancel=0.44 times="6.955s 8.898s 8.986s" searchable=yes
  script 1 focus identity=3fdee4e0deba433986dc1660a3c5989bc1303019687578aced0252f090c07bf6 space=42e43d936391bf0413f48d0264f1f414e15d514d666ba20aa0171563942a0a9a subjects=register users="179745843b44e893254ba4bb9c5b1c466527e7b03e9b2e39bf9b5b670ae66210 69aa58603de930240882818dfbebdec3b788d88efe0a274d3de0951e35827d9d c7032b2abb2ffe676a931b36d754794befce13ff0c683f0012dafdef3907d973 3ad6897c76acd4bdd0d900d64b12081dcdd04fea78b5f3170bd0eec7695846fb" taste=15780396615863394134 role=owner release=6 first=yes device=yes views=8.916s times="300ms 6.544s 6.544s 8.716s 9.767s" searchable=yes
  script 5 focus identity=89515d56ae665b14a193ec2c08d475a6909482ac6a2995a6628c72df9a9d3b28 space=42e43d936391bf0413f48d0264f1f414e15d514d666ba20aa0171563942a0a9a subjects=register users="179745843b44e893254ba4bb9c5b1c466527e7b03e9b2e39bf9b5b670ae66210 69aa58603de930240882818dfbebdec3b788d88efe0a274d3de0951e35827d9d c7032b2abb2ffe676a931b36d754794befce13ff0c683f0012dafdef3907d973 3ad6897c76acd4bdd0d900d64b12081dcdd04fea78b5f3170bd0eec7695846fb" taste=15780396615863394134 role=member release=6 device=yes views=8.252s times="3.819s 4.336s" searchable=yes
  script 2 focus identity=74504dc825175c42f5bf23bc13a0d2ba28592bb146ee89cf6040693feda67d1c space=42e43d936391bf0413f48d0264f1f414e15d514d666ba20aa0171563942a0a9a subjects=register users="179745843b44e893254ba4bb9c5b1c466527e7b03e9b2e39bf9b5b670ae66210 69aa58603de930240882818dfbebdec3b788d88efe0a274d3de0951e35827d9d c7032b2abb2ffe676a931b36d754794befce13ff0c683f0012dafdef3907d973 3ad6897c76acd4bdd0d900d64b12081dcdd04fea78b5f3170bd0eec7695846fb" taste=15780396615863394134 role=admin release=6 device=yes views=9.115s times="3.527s 6.541s 6.543s" searchable=yes
  script 1 races identity=3fdee4e0deba433986dc1660a3c5989bc1303019687578aced0252f090c07bf6 space=42e43d936391bf0413f48d0264f1f414e15d514d666ba20aa0171563942a0a9a release=6 within=5ms spare=12.8s peers="3 5 2" devices="" times="" same=yes searchable=yes
  script 5 races identity=89515d56ae665b14a193ec2c08d475a6909482ac6a2995a6628c72df9a9d3b28 space=42e43d936391bf0413f48d0264f1f414e15d514d666ba20aa0171563942a0a9a release=6 within=5ms spare=12.8s peers="2 1 3" devices="" times=3.329s same=yes searchable=yes
  script 2 races identity=74504dc825175c42f5bf23bc13a0d2ba28592bb146ee89cf6040693feda67d1c space=42e43d936391bf0413f48d0264f1f414e15d514d666ba20aa0171563942a0a9a release=6 within=5ms spare=12.8s peers="1 3 5" devices="" times=5.209s same=yes searchable=yes
  fault offline 4.865s 8.707s from=1,3,5 to=1-5
  fault one-way-cut 10.628s 11.5885s from=2,4-5 to=1,3
