# compute: a frozen worker is replaced, and is drawn again when it wakes. It then answers its first attempt, which has ended, and
# declines the second as busy. A third attempt is no second copy of the task.
lgos-sim-plan: 1
seed: 2990048763913109
nodes: 6
hosts: 1-3,5-6
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: "Shrunk from a run that failed with compute/task-eligible-worker: host 5 gave task fd9cb5a1be23 to host 1, although its identity already had the task"
  nodes: 6
  duration: 26.857s
  sample: 13.4285s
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
      device: hidden
      index: true
    - name: liars
      count: 2
      all: true
      role: member
      device: laptop
    - name: people-2
      count: 1
      all: true
      role: member
      device: hidden
      index: true
    - name: people-3
      count: 1
      all: true
      role: admin
      device: hidden
      index: true
  node:
    kernel: 6
    gossip: 951ms
    gone: 1
    limits:
      tasks_assigned: 2
  durable: 1e-12
  waive:
    - checker: confidentiality
      why: shrunk to what makes compute fail
    - checker: compute
      why: shrunk to what makes compute fail
    - checker: kept
      why: shrunk to what makes compute fail
    - checker: secret
      why: shrunk to what makes compute fail
    - checker: gone
      why: shrunk to what makes compute fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  charters:
    - space: project
      sealed: joined
      retention: 10m0s
plan: |
  calm 15.5s
  end 1m26.391s
  script 6 tasks identity=86dda666941dc53e1e12d0ca0f6553629c1adf0f73c09797657260572d24b1b6 space=0bea369bc1e65685338c2a0c51f26ec1a3c5e1fb41b788d84640d2c01ddce746 role=worker share=66 times=2.265s searchable=yes
  script 1 tasks identity=a14b68f2875696a2c8475c8f8d26b1bf2b8db1f73be18a2c89d1fbfe28bc05b3 space=0bea369bc1e65685338c2a0c51f26ec1a3c5e1fb41b788d84640d2c01ddce746 role=worker share=66 times=1.466s searchable=yes
  script 5 tasks identity=3452e678b1a6684308d06d8f7b52f252c561afa5968eb249ed7a2ed85e437e78 space=0bea369bc1e65685338c2a0c51f26ec1a3c5e1fb41b788d84640d2c01ddce746 role=requester seed=b372eba6007cf0a kernels=cosine.topk size=16 verify=quorum quorum=3 priorities="0 9" deadline=60000 times="6.44s 6.833s" searchable=yes
  fault frozen-tab 2.458s 14.9599s hosts=1
  fault frozen-tab 1.890902627s 14.392802627s hosts=6
