# policy: an owner who resigns while forcing a checkpoint is told so.
lgos-sim-plan: 1
seed: 2481499897285764
nodes: 8
hosts: 2-3,5
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with policy/justified-denial: host 5 denied request 4294967299 (force_checkpoint) of 4d8f36ed5f82, which all 3 sets of rights operations that it may have had allow: rights: this node would refuse its own operation"
  nodes: 8
  duration: 25s
  sample: 6.25s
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
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
    - name: beacons
      count: 2
      all: true
      beacon: true
    - name: outside-beacon
      count: 1
      all: true
      beacon: true
    - name: outsider
      count: 1
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: policy
      why: shrunk to what makes policy fail
    - checker: compute
      why: shrunk to what makes policy fail
    - checker: durability
      why: shrunk to what makes policy fail
    - checker: linearizability
      why: shrunk to what makes policy fail
    - checker: kept
      why: shrunk to what makes policy fail
    - checker: gone
      why: shrunk to what makes policy fail
  durable_why: the plan was shrunk for another failure
  placements:
    - space: project
      "on":
        - beacons
        - outside-beacon
      beacons: 3
  charters:
    - space: project
      retention: 10m0s
plan: |
  calm 23s
  end 1m36.398s
  script 5 finality identity=3502a98b6df2a1bc3ed793a4bb7d1125571f2445203f7632c30e07461e1ae8cb space=c2ed8af3b31a9ab5bfee05b77bc3c9456fc588bc1ac2e75db375247a6f0821b9 times=19s force=yes
  script 5 membership identity=3502a98b6df2a1bc3ed793a4bb7d1125571f2445203f7632c30e07461e1ae8cb space=c2ed8af3b31a9ab5bfee05b77bc3c9456fc588bc1ac2e75db375247a6f0821b9 do=appoint whom=8dd9a6853f69f558091c2f59bf1dea32c321d79f9a09e965bb4e1ab6da9050fb times=3.92s
  script 5 membership identity=3502a98b6df2a1bc3ed793a4bb7d1125571f2445203f7632c30e07461e1ae8cb space=c2ed8af3b31a9ab5bfee05b77bc3c9456fc588bc1ac2e75db375247a6f0821b9 do=resign whom=4d8f36ed5f8285174c9dbeb02fc8650894181c64a0fb2a278d33b862053a2595 times=22.382s
  fault restored-disk 3.403307758s 3.603307758s hosts=2 backup=2s
