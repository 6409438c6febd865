# compute: a Byzantine worker's terms name the address of an honest worker. The requester draws both, and so seems to give one
# identity the same task twice. It depends on this network seed.
lgos-sim-plan: 1
seed: 23
nodes: 20
hosts: 4,6-7,20
device: cpu
scenario:
  name: tamperers
  about: "Shrunk from a run that failed with compute/task-eligible-worker: host 20 gave task 254da78963ef to host 6, although its identity already had the task (and 1 more)"
  nodes: 20
  duration: 20s
  sample: 5s
  network:
    kind: regions
  spaces:
    - project
  groups:
    - name: owners
      count: 2
      all: true
      role: owner
    - name: people
      role: member
    - name: first
      count: 1
      all: true
      site: EU
      beacon: true
    - name: second
      count: 1
      all: true
      site: NA
      beacon: true
    - name: third
      count: 1
      all: true
      site: AP
      beacon: true
    - name: fourth
      count: 1
      all: true
      beacon: true
    - name: requesters
      count: 2
      role: member
      device: laptop
    - name: workers
      count: 4
      role: member
      device: laptop
    - name: validators
      count: 1
      role: admin
      device: desktop
    - name: tamperers
      count: 3
      role: member
      device: laptop
      liar:
        kind: tamperer
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes compute fail
    - checker: durability
      why: shrunk to what makes compute fail
    - checker: linearizability
      why: shrunk to what makes compute fail
    - checker: kept
      why: shrunk to what makes compute fail
  durable_why: the plan was shrunk for another failure
  placements:
    - space: project
      "on":
        - first
        - second
        - third
        - fourth
      beacons: 4
plan: |
  calm 3s
  end 1m24.27s
  script 7 compute identity=e03a191d5845c9724a1daf30a998d38de472446a173d568efa35b9a82a089302 space=7dcce8a6a4d5de4869413c0c412f62c30750a772eefbc569a868e7a4b697aa06 most=0 times=1.735s
  script 4 tasks identity=a2ec700c57fa26ea2a8ca3e2a76e5c770e084aac33ccad28b158c6d0455ae260 space=7dcce8a6a4d5de4869413c0c412f62c30750a772eefbc569a868e7a4b697aa06 role=worker times=1.443s
  script 6 tasks identity=f6cffe17250111cc93341e88dcdffd470ee45d2a17baf2f977db74a571a3dbda space=7dcce8a6a4d5de4869413c0c412f62c30750a772eefbc569a868e7a4b697aa06 role=worker times=1.406s
  script 7 tasks identity=e03a191d5845c9724a1daf30a998d38de472446a173d568efa35b9a82a089302 space=7dcce8a6a4d5de4869413c0c412f62c30750a772eefbc569a868e7a4b697aa06 role=worker times=1.738s
  script 20 tasks identity=77953085086fc1299566513912fdd056f6b95e52a27c06bd87c8f63bfdd23fdd space=7dcce8a6a4d5de4869413c0c412f62c30750a772eefbc569a868e7a4b697aa06 role=requester seed=d6d5e235038996f1 kernels=pagerank.step size=16 verify=bisection steps=4 deadline=60000 lease=2000 times="2s 2s 2s"
