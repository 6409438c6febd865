# After a partition, a job reaches its worker on a new link, and then on the old one, which closes. The worker must answer on the new
# link, although its requester is of release 4 (compute/task-worker-serves).
lgos-sim-plan: 1
seed: 2089395719314176
nodes: 6
hosts: 1-4
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: "Shrunk from a run that failed with compute/task-worker-serves: host 1 had a whole job of task df09654dddd8 of host 3 and nothing else to do, and neither ran it, answered nor declined (want at once, got not in 2.17693785s)"
  nodes: 6
  duration: 1m0.943s
  sample: 30.4715s
  network:
    kind: fixed
    latency: 40ms
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      kernel: 4
      all: true
      role: owner
      device: laptop
    - name: people
      count: 1
      build: v0.6
      all: true
      role: member
      device: hidden
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
    - name: old
      count: 1
      kernel: 1
      all: true
      role: admin
      device: laptop
    - name: people-2
      count: 1
      all: true
      role: admin
      device: hidden
    - name: people-3
      count: 1
      build: v0.6
      all: true
      role: member
      device: hidden
  node:
    kernel: 6
    gossip: 2.339s
    broadcast:
      timeout: 359ms
      unbatched: true
      threshold: 3
    page: 64
    rollback_window: 2.647s
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes compute fail
    - checker: kept
      why: shrunk to what makes compute fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  charters:
    - space: project
plan: |
  calm 16.5s
  end 1m17.427s
  script 1 tasks identity=2598007ef421faace925efe21e140b004ed56ebae5713383d211dd6fa73ac8bf space=2e9f350f0fb1e6e598f1abfd44c97aa15a0cf701ec30405dc4acacbec296074b role=worker times=2.515s searchable=yes
  script 3 tasks identity=df56d9868f868de7f25a176655e14b9bcc6024f5ed963bcb9a7e1e62d86548b7 space=2e9f350f0fb1e6e598f1abfd44c97aa15a0cf701ec30405dc4acacbec296074b role=requester seed=8c83f9c4eb188428 kernels=pagerank.step size=8 verify=quorum steps=2 priorities=0 deadline=60000 lease=4177 cancel=0.37 times=13.825s searchable=yes
  script 1 focus identity=2598007ef421faace925efe21e140b004ed56ebae5713383d211dd6fa73ac8bf space=2e9f350f0fb1e6e598f1abfd44c97aa15a0cf701ec30405dc4acacbec296074b subjects=register users="af4803942168bb712f45df53f3faba2d2aab862828fc5430fd67e135e82462b8 e0554b1175a41b7088717d9e51ae260c3c8ea31343fca0246b4c549c3acef42d efbc2f9ba10ccf9c1fd4b5e88e1b57ebe26516eafac0bdec4337b7ba1b56b252 a592ffa564dc8ce27e2e72f221ecb1b38ccbb9e46b1e3ba4b021e95f04a72f94 4472667573e59fe87af9719d581fa45888ba913140f6f0ccdf364a02976a1ded" taste=8445512577056873026 role=member release=5 device=yes views=31.63s times="3.012s 5.795s" searchable=yes
  fault partition 8.306s 15.574s from=1-2,4 to=3
