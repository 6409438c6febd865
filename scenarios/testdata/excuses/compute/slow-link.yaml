# Chunks wait for send credit on a slow link, so a transfer rests although nothing is in flight.
lgos-sim-plan: 1
seed: 3878387595077581
nodes: 12
device: ""
scenario:
  name: generated
  nodes: 12
  duration: 32s
  sample: 8s
  network:
    kind: regions
    jitter: 0.22
    loss: 0.01
    bandwidth: true
    congestion: true
    transport: webrtc
    tab_timeout: 3s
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
      device: fused
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: rival
      count: 1
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: cheater
        rate: 0.87
    - name: beacons
      count: 3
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
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes compute fail
    - checker: linearizability
      why: shrunk to what makes compute fail
    - checker: kept
      why: shrunk to what makes compute fail
    - checker: secret
      why: shrunk to what makes compute fail
    - checker: gone
      why: shrunk to what makes compute fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 3
  charters:
    - space: project
      sealed: shared
      retention: 1m0s
plan: |
  calm 32s
  end 3m3.66576s
  sample 8s
  sample 16s
  sample 24s
  sample 32s
  sample 40s
  sample 48s
  sample 56s
  sample 1m4s
  sample 1m12s
  sample 1m20s
  sample 1m28s
  sample 1m36s
  sample 1m44s
  sample 1m52s
  sample 2m0s
  sample 2m8s
  sample 2m16s
  sample 2m24s
  sample 2m32s
  sample 2m40s
  sample 2m48s
  sample 2m56s
  script 5 tasks identity=3c16a72dcd1d909a4053e37ca2897a434dac7c7d96f1b78e0c0794df67288fac space=94857996e8c9929c7615b97c2da68a8bc799150fae261949d2952af7eadd01a9 role=worker validator=yes times=1.722s searchable=yes
  script 4 tasks identity=5b44e7e06390391e861974b2c56addb0f22776b765857e58102c734d3152707d space=94857996e8c9929c7615b97c2da68a8bc799150fae261949d2952af7eadd01a9 role=worker times=2.962s searchable=yes
  script 8 tasks identity=3a6af0b8eb3ee558d8dcec348d7cf0583bcbe2390c8abc9683b213c4378f4d62 space=94857996e8c9929c7615b97c2da68a8bc799150fae261949d2952af7eadd01a9 role=worker times=2.696s searchable=yes
  script 9 tasks identity=7cf163d384879fe32f1fd43b1b8c3de42c6212d4ce8d2e0f766d04aa6a4dc34f space=94857996e8c9929c7615b97c2da68a8bc799150fae261949d2952af7eadd01a9 role=worker times=2.11s searchable=yes
  script 12 tasks identity=1ff162f70517e2d40f41f4068d06ce9641195962938724afb5516751ee792034 space=94857996e8c9929c7615b97c2da68a8bc799150fae261949d2952af7eadd01a9 role=worker times=1.81s searchable=yes
  script 11 tasks identity=7e989ece43ee341883c91de84e469ee0d950bc5a64f85db17206c4c27345ce60 space=94857996e8c9929c7615b97c2da68a8bc799150fae261949d2952af7eadd01a9 role=requester seed=a275502cb7b3e773 kernels=prefixsum.u32 size=5000 verify="spot-check quorum validator" priorities="0 4" deadline=60000 lease=3000 canaries=yes times="7.53s 7.59s 7.649s 8.186s 12.56s 13.441s 16.594s 16.825s 17.082s 18.935s 20.165s 20.704s 22.067s 22.286s 22.353s 23.683s 25.654s 27.693s" searchable=yes
  script 11 roles identity=7e989ece43ee341883c91de84e469ee0d950bc5a64f85db17206c4c27345ce60 space=94857996e8c9929c7615b97c2da68a8bc799150fae261949d2952af7eadd01a9 do=revoke whom=68205ec6c104651adb131e5e748addd5f495ec539e3c588157b21924c872ad1d was=member times=20.154s searchable=yes
  fault partition 17.804s 20.804s from=4,6,8-9 to=1-3,5,7,10-12
