# A requester forgets a task because a checkpoint erases text, and then loses that checkpoint with the power. The checkers looked only at
# the last checkpoint that its boot applied, and found no reason to forget (compute/task-outcome-shown).
lgos-sim-plan: 1
seed: 2551761755742609
nodes: 5
hosts: 1,3-5
device: ""
scenario:
  name: generated
  about: A shrunk run of a sweep.
  nodes: 5
  duration: 24s
  sample: 12s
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
      device: fused
    - name: beacons
      count: 1
      all: true
      beacon: true
    - name: people-2
      count: 1
      all: true
      role: admin
      device: fused
    - name: people-3
      count: 1
      all: true
      role: admin
      device: fused
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes compute fail
    - checker: linearizability
      why: shrunk to what makes compute fail
    - checker: kept
      why: shrunk to what makes compute fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      retention: 15s
plan: |
  calm 23.5s
  end 1m34.538s
  script 4 tasks identity=40d8097bfc73602280d4011de2c8b49594af3af5e79c482c150764d011760069 space=f61902638479bfbc0c247a5f1ddda3cf75d10164c785fa4160426ee409d2e3fc role=worker times=2.821s searchable=yes
  script 1 tasks identity=5d87830861762ca61a5fe41e038d81d75ecc4d2dfb6bc322cf3d4b915e0903ca space=f61902638479bfbc0c247a5f1ddda3cf75d10164c785fa4160426ee409d2e3fc role=worker times=2.406s searchable=yes
  script 5 tasks identity=0e4cd41df70a0d9089da413752f418c23f54c08836a0bdc720eaa74e9d19b917 space=f61902638479bfbc0c247a5f1ddda3cf75d10164c785fa4160426ee409d2e3fc role=requester seed=626f8f4ec60b5012 kernels="graph.query graph.index graph.view" size=16 verify="quorum adaptive" priorities="0 4" deadline=60000 times=8.826s searchable=yes
  script 4 focus identity=40d8097bfc73602280d4011de2c8b49594af3af5e79c482c150764d011760069 space=f61902638479bfbc0c247a5f1ddda3cf75d10164c785fa4160426ee409d2e3fc subjects="register messages trash trash" users="f77a5a985250b4bb384d9689709c441798b0deeba0e56e430998591e1608a382 65111e819463840153aae847a23f3149716517e88460bd138c82ccf9a6cb5821 db87f6ff9fcbeeea3f5791c3591e82630318c296e8061e374b68408d7f07f5d0 12a6fdeb9e827a2c043aa646edc0f1a31eb89ce91d0bf87e060b7595b615f825" taste=12897655674648625188 role=admin release=6 device=yes final=1 views=12.429s times="10.327s 15.257s 17.659s" searchable=yes
  fault power-loss 22.373007735s 22.652911564s hosts=4-5
