# durability: a launcher's artefact counts against the storage budget after a boot.
lgos-sim-plan: 1
seed: 3255036249019377
nodes: 23
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 23
  duration: 30s
  sample: 7.5s
  network:
    kind: lognormal
    jitter: 0.31
  spaces:
    - project
    - lobby
  groups:
    - name: owners
      count: 2
      all: true
      role: owner
      device: laptop
    - name: people
      all: true
      role: member
      device: fused
    - name: beacons
      count: 3
      all: true
      beacon: true
    - name: reserve
      count: 1
      all: true
      beacon: true
    - name: failing
      count: 1
      all: true
      beacon: true
    - name: deployed
      count: 3
      kernel: 3
      all: true
      role: member
      device: laptop
  work:
    - kind: edits
      groups:
        - owners
        - people
      operations: 40
    - kind: chat
      groups:
        - owners
        - people
        - deployed
      operations: 57
      channels: 1
      rename: 0.18
      twice: 0.19
    - kind: upgrade
      groups:
        - owners
      at: 6.032s
  faults:
    - kind: power-loss
      groups:
        - failing
      begin: 6.268s
      end: 30s
      restart:
        least: 23.732s
    - kind: tab-crash
      groups:
        - deployed
      begin: 4s
      end: 30s
      times: 3
      restart:
        least: 50ms
        most: 400ms
    - kind: offline
      groups:
        - owners
      begin: 14.442s
      end: 26.853s
    - kind: partition
      groups:
        - reserve
        - owners
      begin: 17.098s
      end: 24.855s
    - kind: full-disk
      groups:
        - owners
      begin: 7.5s
      end: 29.891s
    - kind: full-disk
      groups:
        - deployed
      begin: 6.27s
      end: 26.605s
      room: 937
      reclaim: 3.559s
      reported: true
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: compatibility
      why: a generated scenario need not give it anything to check
    - checker: policy
      why: a generated scenario need not give it anything to check
    - checker: agreement
      why: a generated scenario need not give it anything to check
    - checker: no-framing
      why: a generated scenario need not give it anything to check
    - checker: evidence
      why: a generated scenario need not give it anything to check
    - checker: confidentiality
      why: a generated scenario need not give it anything to check
    - checker: compute
      why: a generated scenario need not give it anything to check
    - checker: linearizability
      why: a generated scenario need not give it anything to check
    - checker: availability
      why: a generated scenario need not give it anything to check
    - checker: finality
      why: a generated scenario need not give it anything to check
    - checker: overlay
      why: a generated scenario need not give it anything to check
    - checker: eclipse
      why: a generated scenario need not give it anything to check
    - checker: conservation
      why: a generated scenario need not give it anything to check
    - checker: reconciliation
      why: a generated scenario need not give it anything to check
    - checker: bounds
      why: a generated scenario need not give it anything to check
    - checker: signaling
      why: a generated scenario need not give it anything to check
    - checker: rollout
      why: a generated scenario need not give it anything to check
    - checker: agents
      why: a generated scenario need not give it anything to check
    - checker: intent
      why: a generated scenario need not give it anything to check
    - checker: kept
      why: a generated scenario need not give it anything to check
    - checker: secret
      why: a generated scenario need not give it anything to check
    - checker: gone
      why: a generated scenario need not give it anything to check
    - checker: migration
      why: a generated scenario need not give it anything to check
    - checker: upgrade
      why: a generated scenario need not give it anything to check
    - checker: history
      why: a generated scenario need not give it anything to check
  durable_why: in so small a run, one restart of an author can cost most of the replies
  placements:
    - space: project
      "on":
        - beacons
        - failing
      beacons: 4
      spares:
        - reserve
      silence: 8.851s
  charters:
    - space: project
    - space: lobby
  rollout:
    size: 12000
    groups:
      - deployed
    check: 1s
    expiry: 5.88s
    publish:
      - at: 2.353s
        release: "6"
        percent: 100
      - at: 22.915s
        rollback: "3"
plan: |
  calm 30s
  end 2m42.689291924s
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
  sample 1m45s
  sample 1m52.5s
  sample 2m0s
  sample 2m7.5s
  sample 2m15s
  sample 2m22.5s
  sample 2m30s
  sample 2m37.5s
  script 8 edits identity=ffcfd7c3d5bb508e203007fd9589e4f71b43cb986a3ffc58d41c5aeb11a0fa2b space=a0e60a193ff3fb17f8d68b203ea2598b27dad55b4a502d9dc8ee25e2aa91f766 opens=true moderates=true times="3.341s 9.981s 12.365s 15.184s 20.574s"
  script 18 edits identity=5c950c383843b7fa160398013dddae5c8631a09961ce5bf7f1b81df2979a0808 space=a0e60a193ff3fb17f8d68b203ea2598b27dad55b4a502d9dc8ee25e2aa91f766 opens=false moderates=true times=5.704s
  script 1 edits identity=48b78fa5150d3509aa47a55da020b9559ebb37daee3be029f13b79dfaf2f9eee space=a0e60a193ff3fb17f8d68b203ea2598b27dad55b4a502d9dc8ee25e2aa91f766 opens=false moderates=false times=3.341s
  script 2 edits identity=dcdc47412a22bd3159e432bba325003fe1b04a82a4760cb45225f0e9a386b5c8 space=a0e60a193ff3fb17f8d68b203ea2598b27dad55b4a502d9dc8ee25e2aa91f766 opens=false moderates=false times="9.981s 19.087s 20.574s 20.823s"
  script 4 edits identity=747d1b2e1dad657bcdfc9a4dff65ab3334615495bf53e2ceeaf67a238423eb5d space=a0e60a193ff3fb17f8d68b203ea2598b27dad55b4a502d9dc8ee25e2aa91f766 opens=false moderates=false times="8.15s 9.973s 9.973s 19.087s"
  script 5 edits identity=946d33a3a22e817c949befa62d8fd323d4b32580d50b56f4130d30034a806c3d space=a0e60a193ff3fb17f8d68b203ea2598b27dad55b4a502d9dc8ee25e2aa91f766 opens=false moderates=false times=""
  script 6 edits identity=d9b26ca979e3939f8070dce74dbe9ba021bef8c62007687c81e06fc2f03fba6b space=a0e60a193ff3fb17f8d68b203ea2598b27dad55b4a502d9dc8ee25e2aa91f766 opens=false moderates=false times="3.341s 8.15s 9.973s 19.087s"
  script 9 edits identity=edb4dfd02dbb9a6d3e6dec10e8e35fada62d81e81019a33d3e5faeed338b16e3 space=a0e60a193ff3fb17f8d68b203ea2598b27dad55b4a502d9dc8ee25e2aa91f766 opens=false moderates=false times="15.184s 20.574s 20.823s"
  script 10 edits identity=fb2211e9c010b7e1391290c4dd764f8262f9e667c3b89128b9836f296a6f7c13 space=a0e60a193ff3fb17f8d68b203ea2598b27dad55b4a502d9dc8ee25e2aa91f766 opens=false moderates=false times="8.15s 20.823s"
  script 14 edits identity=d6ddad6acde0d31d9fc70806d60b03b348248944a8addef7200ddb01a78a16d2 space=a0e60a193ff3fb17f8d68b203ea2598b27dad55b4a502d9dc8ee25e2aa91f766 opens=false moderates=false times="5.704s 12.365s 15.184s 20.823s"
  script 16 edits identity=4f8bc7c089e61648c93575c3d235016275120c9a5bf820034d38e8d2f4d58e72 space=a0e60a193ff3fb17f8d68b203ea2598b27dad55b4a502d9dc8ee25e2aa91f766 opens=false moderates=false times="5.704s 20.574s"
  script 17 edits identity=8ba03ad0dc1290c4b52758b6d6b98e2f7d152ba83b244d450134044571bd41fc space=a0e60a193ff3fb17f8d68b203ea2598b27dad55b4a502d9dc8ee25e2aa91f766 opens=false moderates=false times="3.341s 19.087s"
  script 20 edits identity=4b0eb64d040395fe42e2f9da3ce20fa0289f101d6519f3ef9f1b4db1c03f6b50 space=a0e60a193ff3fb17f8d68b203ea2598b27dad55b4a502d9dc8ee25e2aa91f766 opens=false moderates=false times=15.184s
  script 21 edits identity=459c1284f069f32ffdf9927fd954f608e2e831ec0614ca0f3adc68160be3b539 space=a0e60a193ff3fb17f8d68b203ea2598b27dad55b4a502d9dc8ee25e2aa91f766 opens=false moderates=false times="9.973s 9.981s"
  script 22 edits identity=6d645c874b2b322f66c2081ad9614136ed294bf35bd0722c371b4066555382cb space=a0e60a193ff3fb17f8d68b203ea2598b27dad55b4a502d9dc8ee25e2aa91f766 opens=false moderates=false times="5.704s 8.15s 9.981s 12.365s 12.365s"
  script 8 chat identity=ffcfd7c3d5bb508e203007fd9589e4f71b43cb986a3ffc58d41c5aeb11a0fa2b space=a0e60a193ff3fb17f8d68b203ea2598b27dad55b4a502d9dc8ee25e2aa91f766 opens=1 reacts=true watch=no times="6.668s 17.891s 18.596s 28.004s" rename=0.18 twice=0.19
  script 18 chat identity=5c950c383843b7fa160398013dddae5c8631a09961ce5bf7f1b81df2979a0808 space=a0e60a193ff3fb17f8d68b203ea2598b27dad55b4a502d9dc8ee25e2aa91f766 opens=0 reacts=true watch=no times=12.392s rename=0.18 twice=0.19
  script 1 chat identity=48b78fa5150d3509aa47a55da020b9559ebb37daee3be029f13b79dfaf2f9eee space=a0e60a193ff3fb17f8d68b203ea2598b27dad55b4a502d9dc8ee25e2aa91f766 opens=0 reacts=true watch=no times="3.171s 13.481s 28.621s" rename=0.18 twice=0.19
  script 2 chat identity=dcdc47412a22bd3159e432bba325003fe1b04a82a4760cb45225f0e9a386b5c8 space=c6fef3a250b3cdd3b1435af79752ef967b1733d972482fbac04ef43b8201e7a3 opens=1 reacts=true watch=no times="18.313s 19.247s 19.503s 29.263s" rename=0.18 twice=0.19
  script 4 chat identity=747d1b2e1dad657bcdfc9a4dff65ab3334615495bf53e2ceeaf67a238423eb5d space=c6fef3a250b3cdd3b1435af79752ef967b1733d972482fbac04ef43b8201e7a3 opens=0 reacts=true watch=no times="3.066s 17.568s" rename=0.18 twice=0.19
  script 5 chat identity=946d33a3a22e817c949befa62d8fd323d4b32580d50b56f4130d30034a806c3d space=c6fef3a250b3cdd3b1435af79752ef967b1733d972482fbac04ef43b8201e7a3 opens=0 reacts=true watch=no times=24.503s rename=0.18 twice=0.19
  script 6 chat identity=d9b26ca979e3939f8070dce74dbe9ba021bef8c62007687c81e06fc2f03fba6b space=a0e60a193ff3fb17f8d68b203ea2598b27dad55b4a502d9dc8ee25e2aa91f766 opens=0 reacts=true watch=no times=28.141s rename=0.18 twice=0.19
  script 9 chat identity=edb4dfd02dbb9a6d3e6dec10e8e35fada62d81e81019a33d3e5faeed338b16e3 space=a0e60a193ff3fb17f8d68b203ea2598b27dad55b4a502d9dc8ee25e2aa91f766 opens=0 reacts=true watch=no times="3.823s 9.743s 13.496s 28.738s 29.517s" rename=0.18 twice=0.19
  script 10 chat identity=fb2211e9c010b7e1391290c4dd764f8262f9e667c3b89128b9836f296a6f7c13 space=c6fef3a250b3cdd3b1435af79752ef967b1733d972482fbac04ef43b8201e7a3 opens=0 reacts=true watch=no times=29.491s rename=0.18 twice=0.19
  script 14 chat identity=d6ddad6acde0d31d9fc70806d60b03b348248944a8addef7200ddb01a78a16d2 space=a0e60a193ff3fb17f8d68b203ea2598b27dad55b4a502d9dc8ee25e2aa91f766 opens=0 reacts=true watch=no times="3.193s 8.597s 14.198s 16.802s" rename=0.18 twice=0.19
  script 16 chat identity=4f8bc7c089e61648c93575c3d235016275120c9a5bf820034d38e8d2f4d58e72 space=c6fef3a250b3cdd3b1435af79752ef967b1733d972482fbac04ef43b8201e7a3 opens=0 reacts=true watch=no times="" rename=0.18 twice=0.19
  script 17 chat identity=8ba03ad0dc1290c4b52758b6d6b98e2f7d152ba83b244d450134044571bd41fc space=a0e60a193ff3fb17f8d68b203ea2598b27dad55b4a502d9dc8ee25e2aa91f766 opens=0 reacts=true watch=no times=9.784s rename=0.18 twice=0.19
  script 20 chat identity=4b0eb64d040395fe42e2f9da3ce20fa0289f101d6519f3ef9f1b4db1c03f6b50 space=c6fef3a250b3cdd3b1435af79752ef967b1733d972482fbac04ef43b8201e7a3 opens=0 reacts=true watch=no times="13.143s 25.667s" rename=0.18 twice=0.19
  script 21 chat identity=459c1284f069f32ffdf9927fd954f608e2e831ec0614ca0f3adc68160be3b539 space=c6fef3a250b3cdd3b1435af79752ef967b1733d972482fbac04ef43b8201e7a3 opens=0 reacts=true watch=no times="8.333s 20.7s 20.801s 20.932s 21.976s 22.121s 28.666s" rename=0.18 twice=0.19
  script 22 chat identity=6d645c874b2b322f66c2081ad9614136ed294bf35bd0722c371b4066555382cb space=c6fef3a250b3cdd3b1435af79752ef967b1733d972482fbac04ef43b8201e7a3 opens=0 reacts=true watch=no times="10.458s 19.126s 29.501s" rename=0.18 twice=0.19
  script 12 chat identity=f58f94a8c867097a7a80cc82a1e8ccc9b279ca235bff7d3fd4ed2b99e2cc0113 space=a0e60a193ff3fb17f8d68b203ea2598b27dad55b4a502d9dc8ee25e2aa91f766 opens=0 reacts=true watch=no times="3.995s 6.497s 17.642s 18.679s 19.226s 21.053s" rename=0.18 twice=0.19
  script 13 chat identity=5b6d04a5e4bd31df68f6fdc3372bc6fdd421c340d6ed0e69b5773ab97ea7605a space=c6fef3a250b3cdd3b1435af79752ef967b1733d972482fbac04ef43b8201e7a3 opens=0 reacts=true watch=no times="6.303s 16.216s 20.642s 26.186s" rename=0.18 twice=0.19
  script 15 chat identity=6377cc660477c936b5d3df8e9dce8754b6d3d927768bcac88f450feace9fa3df space=c6fef3a250b3cdd3b1435af79752ef967b1733d972482fbac04ef43b8201e7a3 opens=0 reacts=true watch=no times="4.851s 10.078s 12.1s 21.432s 23.155s 24.523s 25.271s 26.137s" rename=0.18 twice=0.19
  script 8 upgrade identity=ffcfd7c3d5bb508e203007fd9589e4f71b43cb986a3ffc58d41c5aeb11a0fa2b space=a0e60a193ff3fb17f8d68b203ea2598b27dad55b4a502d9dc8ee25e2aa91f766 times="6.032s 7.032s 8.032s 9.032s 10.032s 11.032s 12.032s 13.032s 14.032s 15.032s 16.032s 17.032s 18.032s 19.032s 20.032s 21.032s 22.032s 23.032s 24.032s 25.032s 26.032s 27.032s 28.032s 29.032s" retention_ms=0
  script 18 upgrade identity=5c950c383843b7fa160398013dddae5c8631a09961ce5bf7f1b81df2979a0808 space=a0e60a193ff3fb17f8d68b203ea2598b27dad55b4a502d9dc8ee25e2aa91f766 times="6.032s 7.032s 8.032s 9.032s 10.032s 11.032s 12.032s 13.032s 14.032s 15.032s 16.032s 17.032s 18.032s 19.032s 20.032s 21.032s 22.032s 23.032s 24.032s 25.032s 26.032s 27.032s 28.032s 29.032s" retention_ms=0
  fault power-loss 6.268s 30s hosts=3
  fault tab-crash 11.162195606s 11.433623697s hosts=12
  fault tab-crash 15.984603956s 16.252092237s hosts=12
  fault tab-crash 23.502769648s 23.618253269s hosts=12
  fault tab-crash 7.142468981s 7.436918848s hosts=13
  fault tab-crash 13.793806519s 14.141126584s hosts=13
  fault tab-crash 22.54568803s 22.804718424s hosts=13
  fault tab-crash 8.92034674s 9.081329378s hosts=15
  fault tab-crash 18.819222249s 18.936638731s hosts=15
  fault tab-crash 26.991149641s 27.168641522s hosts=15
  fault offline 14.442s 26.853s from=8,18 to=1-23
  fault partition 17.098s 24.855s from=8,18,23 to=1-7,9-17,19-22
  fault full-disk 7.5s 29.891s hosts=8,18
  fault full-disk 6.27s 26.605s hosts=12-13,15 room=937 reclaim=3.559s reported=true
