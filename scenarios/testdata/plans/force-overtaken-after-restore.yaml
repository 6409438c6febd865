# A certificate from before a restore overtakes a force. The restored voters have forgotten that term, and must abstain.
lgos-sim-plan: 1
seed: 4397450732945026
nodes: 11
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with finality/progress: no checkpoint covered operation f55c7d37c229 (graph.edit) of 3.862s, which takes 3 of the voters; the last has height 1 (and 8 more)"
  nodes: 11
  duration: 25s
  sample: 6.25s
  network:
    kind: lognormal
    jitter: 0.03
    loss: 0.01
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
      index: true
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: movers
      count: 2
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      beacon: true
      liar:
        kind: double-voter
    - name: beacons
      count: 3
      all: true
      role: member
      beacon: true
      service: true
  node:
    kernel: 6
    fanout: 2
    strategy: gossipsub
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes finality fail
    - checker: linearizability
      why: shrunk to what makes finality fail
    - checker: finality
      why: shrunk to what makes finality fail
    - checker: kept
      why: shrunk to what makes finality fail
    - checker: gone
      why: shrunk to what makes finality fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
        - liars
      beacons: 4
  charters:
    - space: project
      retention: 15s
plan: |
  calm 25s
  end 2m18.076601074s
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
  script 7 finality identity=85e1d020e6e2d6b3186d756e0045716c371301d318a4d7439d72cfee14bff33d space=4cb2c8cf2f3ba29c3d0d1329c10cf3f7ec6aa30aeb432d8868ad44decdb2501f times="3.862s 11.937s" searchable=yes
  script 1 finality identity=0ef979575aa600c6884bf9d9a811246fba5c7454fcca5a705d2fed1b217c9776 space=4cb2c8cf2f3ba29c3d0d1329c10cf3f7ec6aa30aeb432d8868ad44decdb2501f times="3.204s 13.551s 17.767s 24.678s" searchable=yes
  script 6 finality identity=d0f70df1443c6ef6ab68058c888452c724a79f91d98a25baf5e31c84a4245563 space=4cb2c8cf2f3ba29c3d0d1329c10cf3f7ec6aa30aeb432d8868ad44decdb2501f times="12.309s 15.396s 18.841s" searchable=yes
  script 7 finality identity=85e1d020e6e2d6b3186d756e0045716c371301d318a4d7439d72cfee14bff33d space=4cb2c8cf2f3ba29c3d0d1329c10cf3f7ec6aa30aeb432d8868ad44decdb2501f times="3s 5s 7s 9s 11s 13s 15s 17s 19s 21s 23s 25s" force=yes searchable=yes
  fault restored-disk 4.58993045s 4.78993045s hosts=2,8,10 backup=2s
# lgos-sim may replace this file unless you edit or rename it. Checksum: 266d63b206dc
