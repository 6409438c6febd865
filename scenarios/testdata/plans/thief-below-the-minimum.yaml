# A host has missed a rotation and runs what the thief of the retired key signed. It then learns of a minimum release. The thief's
# code need not deny requests (rollout/minimum-denies).
lgos-sim-plan: 1
seed: 858001117875924
nodes: 14
hosts: 1-2,13
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with rollout/minimum-denies: host 13 runs an unpublished artefact, which is not supported, and did not deny a request with that reason"
  nodes: 14
  duration: 30s
  sample: 7.5s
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
      index: true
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
      liar:
        kind: forger
        every: 3
    - name: deployed
      count: 3
      kernel: 4
      all: true
      role: member
      device: laptop
    - name: outsider
      count: 1
      all: true
      role: member
      device: phone
      index: true
  node:
    kernel: 6
    gone: 2
    strategy: flood
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes rollout fail
    - checker: durability
      why: shrunk to what makes rollout fail
    - checker: conservation
      why: shrunk to what makes rollout fail
    - checker: rollout
      why: shrunk to what makes rollout fail
    - checker: kept
      why: shrunk to what makes rollout fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  charters:
    - space: project
      quota: 15360
  rollout:
    groups:
      - deployed
    check: 813ms
    publish:
      - at: 3.292s
        release: "6"
        percent: 100
      - at: 3.744s
        rotate_key: true
      - at: 8.339s
        minimum: 6
        grace: 3.052s
      - at: 24.532s
        rotate_key: true
plan: |
  calm 30s
  end 1m43.398s
  sample 7.5s
  sample 15s
  sample 22.5s
  sample 30s
  sample 37.5s
  sample 45s
  sample 52.5s
  sample 1m0s
  sample 1m7.5s
  sample 1m15s
  sample 1m22.5s
  sample 1m30s
  sample 1m37.5s
  script 13 collisions identity=21460bed3e378f95fe4cd0ca8c0dafa05cd193a3b5f9d6e6d1423fb884c1969f space=a80e1a40b1bc56bb6ffb1a101d4d9ad970b394a807cee3c12bb84ff39652bc10 apps="remote files chat" users="c1276342e0fef8a8486436b54a1a8edc81485b30434ee4644cac5d843eee8c1b 45daef5a14aabd7b3a4a5289a0daf198f82de5b1922e91a1b0f6b844d088dc83 4a61f45a4ce0108ae35737f73a8b95e7c087c6a0e4baede250dce6460f824fa8 73b0397cbc7fb1d151837b308578ba19564941c576960fe2551c6cd613590c15 f744d430ffe5c403866a7de3249722fb4b412cd1b2ca800a4123830a7b3b254c 48c85ccfcf5662be2ef73845f9389cad5df88c05097c4f2ea279060c3b50970b cf26d95cf474614571a6d57688a53f74833e505687bebe49d614fe3da6e6de16 dd3b74327f06c5153762ac88c53abd1e181abbc61101004a11386ba92fec4d54" common=6481243480565618539 together=20.431s times=29.682s searchable=yes
  fault bad-hosting 2.376s 7.781s hosts=5,12-13 serves=retired-key
  fault torn-step 7.821310443s 15.885310443s hosts=13 restart=276.585045ms
# lgos-sim may replace this file unless you edit or rename it. Checksum: b857d0d26b0e
