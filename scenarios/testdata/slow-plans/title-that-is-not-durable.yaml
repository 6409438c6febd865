# durability: the reply to create_room also waits for its title.
lgos-sim-plan: 1
seed: 4006942642995200
nodes: 9
hosts: 4,7-8
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with durability/durable-share: host 4 accepted request 4294967300 (create_room) at 3.39424571s, stayed up and never answered it as durable"
  nodes: 9
  duration: 25s
  sample: 6.25s
  network:
    kind: lognormal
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
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: movers
      count: 1
      all: true
      role: member
      device: laptop
    - name: beacons
      count: 2
      all: true
      role: member
      beacon: true
      service: true
    - name: outside-beacon
      count: 1
      all: true
      role: member
      beacon: true
      service: true
  node:
    kernel: 6
    page: 16
    limits:
      quorum_writes: 2
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes durability fail
    - checker: durability
      why: shrunk to what makes durability fail
    - checker: linearizability
      why: shrunk to what makes durability fail
    - checker: gone
      why: shrunk to what makes durability fail
  durable_why: in so small a run, one restart of an author can cost most of the replies
  placements:
    - space: project
      "on":
        - beacons
        - outside-beacon
      beacons: 3
  charters:
    - space: project
      retention: 2m0s
plan: |
  calm 5s
  end 1m35.406840475s
  script 4 turnover identity=293d59eb64400448d440bc482492dc488d8e6244021b56c907f25a61fe9718fc space=3e126f90b4a8b3ff30a30b3b828612a568cf6c2e6443174b25c2051414665ab1 role=member others="627e669b4b5e83b0535bfca67530f6ce883bd45ab66e0cbf4c14784c09f50d4e 50be8314266ff10f3ddab2c5fe371eb49b19522fb7b2c240033db704afe9e41c 8cdb6346cbfe87fd4452b07857b93f7c0a27f9e5b6ae35698dc6bf1795e367c6" moving=8cdb6346cbfe87fd4452b07857b93f7c0a27f9e5b6ae35698dc6bf1795e367c6 links="" device=false agents=false tokens=yes times=3.362s final=0.1
  fault restored-disk 4.200657185s 4.400657185s hosts=8 backup=2s
