# compute: a graph job must judge a room from before an upgrade as the node does.
lgos-sim-plan: 1
seed: 4057557702481233
nodes: 10
hosts: 3-4,10
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with compute/task-correct-result: host 3 accepted a wrong output of graph.query for task b1e3cb1d0694, which honest host 10 had computed: 53 and 53 bytes, the first difference at byte 8 (and 2 more; also violated: safety property compute/task-graph-answer)"
  nodes: 10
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
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
    - name: deployed
      count: 3
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
    gone: 2
    strategy: gossipsub
    limits:
      tasks_busy_workers: 2
    rollback_window: 2.786s
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes compute fail
    - checker: rollout
      why: shrunk to what makes compute fail
    - checker: gone
      why: shrunk to what makes compute fail
  durable_why: the plan was shrunk for another failure
  charters:
    - space: project
  rollout:
    groups:
      - deployed
    check: 1s
    publish:
      - at: 10.657s
        rollback: "3"
plan: |
  calm 11s
  end 1m24.398s
  script 4 tasks identity=3ee0a90116d0f346e8e518274788b86f1b107479326ead4a23614912ec9e80c8 space=a63287ef338b8772367afeb6f1ac5ad1130c7705f557fb4bbcb7250e6195fb61 role=worker times=2.082s
  script 10 tasks identity=39d171256cd0a28ae50abac6447f29ad24e56c9f0ec0d62dc050470fa3b62515 space=a63287ef338b8772367afeb6f1ac5ad1130c7705f557fb4bbcb7250e6195fb61 role=worker times=1.365s
  script 3 tasks identity=e1ab100a901242beaf3b80107633a9167cf9e42bced5947fb5baf62a53c6e5f9 space=a63287ef338b8772367afeb6f1ac5ad1130c7705f557fb4bbcb7250e6195fb61 role=requester seed=dcb0c5064895e39d kernels="graph.query graph.index graph.view" size=16 verify="quorum adaptive" priorities="0 4 9" deadline=60000 times="10.029s 10.03s"
  script 3 chat identity=e1ab100a901242beaf3b80107633a9167cf9e42bced5947fb5baf62a53c6e5f9 space=a63287ef338b8772367afeb6f1ac5ad1130c7705f557fb4bbcb7250e6195fb61 opens=1 reacts=true watch=yes times="" refile=0.15
  script 4 chat identity=3ee0a90116d0f346e8e518274788b86f1b107479326ead4a23614912ec9e80c8 space=a63287ef338b8772367afeb6f1ac5ad1130c7705f557fb4bbcb7250e6195fb61 opens=0 reacts=true watch=yes times="3.578s 10.074s" refile=0.15
  script 3 collisions identity=e1ab100a901242beaf3b80107633a9167cf9e42bced5947fb5baf62a53c6e5f9 space=a63287ef338b8772367afeb6f1ac5ad1130c7705f557fb4bbcb7250e6195fb61 apps="carets session messenger" users="3f814be4c9e532e5062b8531263bd7ddd431b55e89b59672eb1f4ccce0cfc4a4 2c5ee9a93db981ca508a91d77199907585f2a18bfa24daf34eb230b15b127e64 6bef5107080a5da9d9517bb0a191be6e153c4cd3908245d18362e3a5a08abdb8 d8eaf6d31bfc4652d844077ec7c91c090e0f905bbc25975cf560dfc179aecb0f dc127761ca9124489cf6f95c5d72af033f544b13a70509a40141c165168ec3c9" common=3743827782147184435 together="2.657s 3.864s 10.527s" times="2.099s 2.847s 3.864s 5.907s 7.445s 8.484s" release=6
  script 3 upgrade identity=e1ab100a901242beaf3b80107633a9167cf9e42bced5947fb5baf62a53c6e5f9 space=a63287ef338b8772367afeb6f1ac5ad1130c7705f557fb4bbcb7250e6195fb61 times=5.189s retention_ms=0
