# All hosts are leaves by choice, on fast links. An author knows only one peer, so it must ask the leaves that connect to it for its
# second receipt (durability/durable-latency).
lgos-sim-plan: 1
seed: 3433564429705180
nodes: 4
hosts: 1-4
device: ""
scenario:
  name: generated
  about: A shrunk run of a sweep.
  nodes: 4
  duration: 20s
  sample: 10s
  network:
    kind: fixed
    latency: 37ms
    jitter: 0.34
    loss: 0.01
    duplicate: 0.06
    reorder: 0.08
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    unreliable: shared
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
      leaf: true
    - name: movers
      count: 1
      all: true
      role: member
      device: laptop
      leaf: true
    - name: people-2
      count: 1
      all: true
      role: member
      device: laptop
      leaf: true
  node:
    kernel: 6
    gossip: 2.765s
    strategy: flood
    contacts: owners
  durable: 1.0
  waive:
    - checker: compute
      why: shrunk to what makes durability fail
    - checker: durability
      why: shrunk to what makes durability fail
    - checker: overlay
      why: shrunk to what makes durability fail
    - checker: conservation
      why: shrunk to what makes durability fail
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      version: 2
plan: |
  calm 20s
  end 1m43.56292s
  sample 10s
  sample 20s
  sample 30s
  sample 40s
  sample 50s
  sample 1m0s
  sample 1m10s
  sample 1m20s
  sample 1m30s
  sample 1m40s
  script 3 turnover identity=9a0750d0978094ffa8634131e287d94ab422f78fcd50f88eb5ca7bb4f33aaa72 space=c33cf3b0f784ba2495eda0a814a7dae6dcfc6d6168f8026494b7b8fd853a3ce7 role=member others="e07896f940ae8a824c8847254f6b9d237a7b8e60b9af97e3b6f3b1b835fcca64 173c617d514df0d61e1d1a798497c65016b0371e0cb2f833a230f4de2c9e163f 1a820caf9bc6ba45a54be5b41bca4599d3b22c80d078705465f369911a35bf40" moving=1a820caf9bc6ba45a54be5b41bca4599d3b22c80d078705465f369911a35bf40 links="" device=false agents=false tokens=yes times="2.074s 3.182s 4.763s 5.749s 7.582s 8.58s 9.073s 9.301s 9.655s 10.605s 13.253s 14.534s 15.377s 16.769s 17.131s 18.076s 18.371s 18.514s 19.611s" searchable=yes
  script 2 turnover identity=b07fc268bcf89a429311208c388d926e6cf887671eeff8620dc63b2533f431c3 space=c33cf3b0f784ba2495eda0a814a7dae6dcfc6d6168f8026494b7b8fd853a3ce7 role=member others="e07896f940ae8a824c8847254f6b9d237a7b8e60b9af97e3b6f3b1b835fcca64 173c617d514df0d61e1d1a798497c65016b0371e0cb2f833a230f4de2c9e163f 8220e0b8a0eb91ad1e5d439f6488527cca8e4625bcae11324c75634811a2c3a1" moving=1a820caf9bc6ba45a54be5b41bca4599d3b22c80d078705465f369911a35bf40 links="" device=false agents=false tokens=yes times="2.889s 4.152s 7.075s 7.876s 8.696s 10.605s 11.263s 12.535s 12.974s 13.198s 13.283s 13.881s 17.436s 19.619s" searchable=yes
