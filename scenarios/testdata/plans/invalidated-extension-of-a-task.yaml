# compute: a requester extends an encrypted task concurrently with its own demotion. The new worker already knows of that, and must
# ignore the extension.
lgos-sim-plan: 1
seed: 266568336856541
nodes: 4
hosts: 1-3
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: "Shrunk from a run that failed with compute/worker-responds: task 56f3f73e733c of host 3 got no result from selected device 1929650bb742 of host 2, which had consent and was idle"
  nodes: 4
  duration: 39.516s
  sample: 19.758s
  network:
    kind: fixed
    latency: 160ms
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
      device: laptop
    - name: people-2
      count: 1
      all: true
      role: admin
      device: laptop
    - name: people-3
      count: 1
      all: true
      role: admin
      device: laptop
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes compute fail
    - checker: kept
      why: shrunk to what makes compute fail
    - checker: secret
      why: shrunk to what makes compute fail
    - checker: gone
      why: shrunk to what makes compute fail
    - checker: steps
      why: shrunk to what makes compute fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  charters:
    - space: project
      sealed: shared
      retention: 10m0s
plan: |
  calm 34.5s
  end 1m48.418s
  script 3 compute identity=bc3c1b5f9a74826ca2db8b2c84dd3a26f67afe154c2e41160524324ab33aa9ce space=0b0d5b91081a728a0b8f0c5d7b35426ea1dd1065640176f3f7ecc5ccffe9f75f most=0 times=1.146s searchable=yes
  script 2 compute identity=9d5dcf7d526a9671cac9f83ffe115f03040eb53617948534f3e10cc136f44bc7 space=0b0d5b91081a728a0b8f0c5d7b35426ea1dd1065640176f3f7ecc5ccffe9f75f most=1 times=31.44s searchable=yes
  script 3 compute identity=bc3c1b5f9a74826ca2db8b2c84dd3a26f67afe154c2e41160524324ab33aa9ce space=0b0d5b91081a728a0b8f0c5d7b35426ea1dd1065640176f3f7ecc5ccffe9f75f kernel=prefixsum.u32 input=100000008bda5e68f2a16ff6f584b0ba6f8ad666af7008c05e82d9204244d7ba43088e2f1fd77d8722a2f41d60b90d49a216c47ea2fcba81b28cf229c2aadfa1fcad40cc quorum=2 workers=3 times=22.992s searchable=yes
  script 1 step name=number-1 times=32.248s space=project do=demote with="{\"role\":\"guest\",\"who\":\"people\"}" reply=any
  script 1 step name=number-2 times=33.495s space=project do=grant with="{\"role\":\"member\",\"who\":\"people\"}" reply=any
  fault partition 25.604s 33.726s from=2-3 to=1
