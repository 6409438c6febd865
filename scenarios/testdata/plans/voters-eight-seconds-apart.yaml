# A beacon loses its disk. The other two have a round trip of eight seconds, with loss, so their rounds of votes must soon grow long
# enough for that (finality/progress).
lgos-sim-plan: 1
seed: 2499531092643645
nodes: 5
hosts: 2-5
device: ""
scenario:
  name: generated
  about: A shrunk run of a sweep.
  nodes: 5
  duration: 14.793s
  sample: 7.3965s
  network:
    kind: lognormal
    jitter: 0.38
    loss: 0.02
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
    - name: beacons
      count: 1
      all: true
      role: member
      beacon: true
      service: true
    - name: beacon-2
      count: 1
      all: true
      role: member
      beacon: true
      service: true
    - name: beacon-3
      count: 1
      all: true
      role: member
      beacon: true
      service: true
  node:
    kernel: 6
    validation: 1ms
    receipts: 1
    page: 64
    limits:
      quorum_writes: 1
  disk:
    strict: 40ms
  durable: 1e-12
  waive:
    - checker: confidentiality
      why: shrunk to what makes finality fail
    - checker: compute
      why: shrunk to what makes finality fail
    - checker: linearizability
      why: shrunk to what makes finality fail
    - checker: finality
      why: shrunk to what makes finality fail
    - checker: secret
      why: shrunk to what makes finality fail
    - checker: gone
      why: shrunk to what makes finality fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  placements:
    - space: project
      "on":
        - beacon-2
        - beacon-3
        - beacons
      beacons: 3
  charters:
    - space: project
      retention: 10m0s
plan: |
  calm 11s
  end 5m15.746319696s
  script 4 focus identity=677379fac2533b44bbb9aca0e311fe8dab9e031a29c20e476ecfd7ea58c5c50d space=80662baf5aafd4f02ad4cba880885ce72328b86ed57dcb1aa7b548563e428d88 subjects=own-files users="c1f16a8fab4d68f5c79cf0f089a2238283aafd17ae9358c0707c8e24adf746e2 0ac8583defaa292ebcac9e9aa6b4fa4cc146aea948e1cd7bb1ccdf0041fb1592" taste=9402797594550275100 role=owner release=6 first=yes device=yes final=1 views=7.154s times="3.668s 3.872s 4.359s 4.483s" searchable=yes
  fault lost-disk 10.109341312s 10.20349787s hosts=2
