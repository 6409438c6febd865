# policy: a pending leaving denies the next write, even if the disk then refuses it.
lgos-sim-plan: 1
seed: 753278930342765
nodes: 9
hosts: 2,4-9
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with policy/justified-denial: host 4 denied request 4294967376 (edit_message) of 5085d739dc39, which has been member since the genesis: rights: you have no right to edit_message in this space"
  nodes: 9
  duration: 25s
  sample: 6.25s
  network:
    kind: regions
    jitter: 0.12
    congestion: true
    transport: webrtc
    nat:
      full_cone: 0.2
      restricted: 0.2
      port_restricted: 0.3
      symmetric: 0.2
      udp_blocked: 0.1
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
      count: 1
      all: true
      beacon: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
  node:
    kernel: 6
    strategy: flood
  durable: 1e-12
  waive:
    - checker: policy
      why: shrunk to what makes policy fail
    - checker: compute
      why: shrunk to what makes policy fail
    - checker: linearizability
      why: shrunk to what makes policy fail
    - checker: agents
      why: shrunk to what makes policy fail
  durable_why: the plan was shrunk for another failure
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      sealed: shared
      retention: 15s
plan: |
  calm 25s
  end 2m25.23752s
  sample 6.25s
  sample 12.5s
  sample 18.75s
  sample 25s
  sample 31.25s
  sample 37.5s
  sample 43.75s
  sample 50s
  sample 56.25s
  sample 1m2.5s
  sample 1m8.75s
  sample 1m15s
  sample 1m21.25s
  sample 1m27.5s
  sample 1m33.75s
  sample 1m40s
  sample 1m46.25s
  sample 1m52.5s
  sample 1m58.75s
  sample 2m5s
  sample 2m11.25s
  sample 2m17.5s
  sample 2m23.75s
  script 4 collisions identity=8921057c7d13fb0a7eb711d6cb1f43b3fecd073ec38d810e72f834a35bfa17b3 space=40c85472d907351d0cfb36eaf3ae0bc5af71d593ef3f0c9c13f26aeb03ea9bd8 apps="agents rights chat" users="29b6cb32c69a09e54340d21a380a114ad7e9d3476e5c651d2f1323cbcc2a0952 5085d739dc39dd56afe08758268af134cf51e0fa4aab30daf32b7b75afe90db3 c2ae4e21b27929e6d5baa5c9ff46345fb6f9b8c074625fc505766dd8db987ffb 2a919ef5051a55880285fb6e7967ba9c84c9bb768a4dcac0a7e03ea4f5ed9677 e83ec6a5fa15f8c1df72cc3db9b4f7279fdaa489bc3e7f8451af5e70ed1147ce" common=6945278073031972288 together="5.45s 7.511s 7.962s 11.158s" times="4.432s 5.45s 6.304s 6.708s 7.004s 7.476s 7.511s 8.626s 8.705s 10.307s 11.158s 12.413s 13.1s 13.163s 14.353s 14.737s 18.49s 21.023s" release=6 final=0.1
  script 4 turnover identity=8921057c7d13fb0a7eb711d6cb1f43b3fecd073ec38d810e72f834a35bfa17b3 space=40c85472d907351d0cfb36eaf3ae0bc5af71d593ef3f0c9c13f26aeb03ea9bd8 role=member others="29b6cb32c69a09e54340d21a380a114ad7e9d3476e5c651d2f1323cbcc2a0952 c2ae4e21b27929e6d5baa5c9ff46345fb6f9b8c074625fc505766dd8db987ffb 046b311f1df1bca61e235abb1fa3a2cbea13efacbf5c0caae2ec60dd84e1566b" moving=046b311f1df1bca61e235abb1fa3a2cbea13efacbf5c0caae2ec60dd84e1566b links="" device=false agents=false tokens=yes times="" final=1
  script 5 turnover identity=131d6fc1a5f65e3742666cb1e3ecdf2f6ab53d4d7465a3b33397333d9485d144 space=40c85472d907351d0cfb36eaf3ae0bc5af71d593ef3f0c9c13f26aeb03ea9bd8 role=member others="29b6cb32c69a09e54340d21a380a114ad7e9d3476e5c651d2f1323cbcc2a0952 5085d739dc39dd56afe08758268af134cf51e0fa4aab30daf32b7b75afe90db3 046b311f1df1bca61e235abb1fa3a2cbea13efacbf5c0caae2ec60dd84e1566b" moving=046b311f1df1bca61e235abb1fa3a2cbea13efacbf5c0caae2ec60dd84e1566b links="" device=false agents=false tokens=yes times="" final=1
  script 2 clumsy identity=2d3909fd4c8cbbc7d52a470e6247e295fd31bcd5740284f8297afebd7af7b549 space=40c85472d907351d0cfb36eaf3ae0bc5af71d593ef3f0c9c13f26aeb03ea9bd8 watches=257 times=""
  script 4 clumsy identity=8921057c7d13fb0a7eb711d6cb1f43b3fecd073ec38d810e72f834a35bfa17b3 space=40c85472d907351d0cfb36eaf3ae0bc5af71d593ef3f0c9c13f26aeb03ea9bd8 watches=0 times=""
  script 5 clumsy identity=131d6fc1a5f65e3742666cb1e3ecdf2f6ab53d4d7465a3b33397333d9485d144 space=40c85472d907351d0cfb36eaf3ae0bc5af71d593ef3f0c9c13f26aeb03ea9bd8 watches=0 times="4.619s 22.544s"
  script 4 apps identity=8921057c7d13fb0a7eb711d6cb1f43b3fecd073ec38d810e72f834a35bfa17b3 space=40c85472d907351d0cfb36eaf3ae0bc5af71d593ef3f0c9c13f26aeb03ea9bd8 apps=learn role=member others="c2ae4e21b27929e6d5baa5c9ff46345fb6f9b8c074625fc505766dd8db987ffb 29b6cb32c69a09e54340d21a380a114ad7e9d3476e5c651d2f1323cbcc2a0952" first=false agents=false byzantine=false canaries=yes times="2.24s 3.45s 3.946s" final=1 trash=0.2 erases=0.16 closes=0.2 tokens=yes
  script 2 finality identity=2d3909fd4c8cbbc7d52a470e6247e295fd31bcd5740284f8297afebd7af7b549 space=40c85472d907351d0cfb36eaf3ae0bc5af71d593ef3f0c9c13f26aeb03ea9bd8 times=8.416s
  fault full-disk 0s 25s hosts=4-5 room=30771 reported=true
  fault tab-crash 17.709285821s 17.809285821s hosts=4
