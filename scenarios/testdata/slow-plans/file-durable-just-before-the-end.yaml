# Photos cross a slow uplink for minutes, and the last becomes durable just before the end. The third beacon cannot have fetched it yet
# (convergence/file-copies).
lgos-sim-plan: 1
seed: 1
nodes: 4
device: auto
scenario:
  name: late-upload
  about: An author on the slowest link sends photos to three beacons.
  nodes: 4
  duration: 20s
  sample: 3.333333333s
  network:
    kind: regions
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      all: true
      role: owner
      device: laptop
      up: 64 kbit/s
      down: 64 kbit/s
    - name: beacons
      count: 2
      all: true
      beacon: true
    - name: behind
      count: 1
      all: true
      beacon: true
      down: 64 kbit/s
  work:
    - kind: apps
      groups:
        - owners
      apps:
        - chat
      operations: 40
      photos: 1.0
  node:
    kernel: 6
  tail: 7m3.287s
  placements:
    - space: project
      "on":
        - beacons
        - behind
      beacons: 3
      acks: 2
plan: |
  calm 20s
  end 7m23.287s
  sample 3.333333333s
  sample 6.666666666s
  sample 9.999999999s
  sample 13.333333332s
  sample 16.666666665s
  sample 19.999999998s
  sample 23.333333331s
  sample 26.666666664s
  sample 29.999999997s
  sample 33.33333333s
  sample 36.666666663s
  sample 39.999999996s
  sample 43.333333329s
  sample 46.666666662s
  sample 49.999999995s
  sample 53.333333328s
  sample 56.666666661s
  sample 59.999999994s
  sample 1m3.333333327s
  sample 1m6.66666666s
  sample 1m9.999999993s
  sample 1m13.333333326s
  sample 1m16.666666659s
  sample 1m19.999999992s
  sample 1m23.333333325s
  sample 1m26.666666658s
  sample 1m29.999999991s
  sample 1m33.333333324s
  sample 1m36.666666657s
  sample 1m39.99999999s
  sample 1m43.333333323s
  sample 1m46.666666656s
  sample 1m49.999999989s
  sample 1m53.333333322s
  sample 1m56.666666655s
  sample 1m59.999999988s
  sample 2m3.333333321s
  sample 2m6.666666654s
  sample 2m9.999999987s
  sample 2m13.33333332s
  sample 2m16.666666653s
  sample 2m19.999999986s
  sample 2m23.333333319s
  sample 2m26.666666652s
  sample 2m29.999999985s
  sample 2m33.333333318s
  sample 2m36.666666651s
  sample 2m39.999999984s
  sample 2m43.333333317s
  sample 2m46.66666665s
  sample 2m49.999999983s
  sample 2m53.333333316s
  sample 2m56.666666649s
  sample 2m59.999999982s
  sample 3m3.333333315s
  sample 3m6.666666648s
  sample 3m9.999999981s
  sample 3m13.333333314s
  sample 3m16.666666647s
  sample 3m19.99999998s
  sample 3m23.333333313s
  sample 3m26.666666646s
  sample 3m29.999999979s
  sample 3m33.333333312s
  sample 3m36.666666645s
  sample 3m39.999999978s
  sample 3m43.333333311s
  sample 3m46.666666644s
  sample 3m49.999999977s
  sample 3m53.33333331s
  sample 3m56.666666643s
  sample 3m59.999999976s
  sample 4m3.333333309s
  sample 4m6.666666642s
  sample 4m9.999999975s
  sample 4m13.333333308s
  sample 4m16.666666641s
  sample 4m19.999999974s
  sample 4m23.333333307s
  sample 4m26.66666664s
  sample 4m29.999999973s
  sample 4m33.333333306s
  sample 4m36.666666639s
  sample 4m39.999999972s
  sample 4m43.333333305s
  sample 4m46.666666638s
  sample 4m49.999999971s
  sample 4m55.707333333s
  sample 4m59.040666666s
  sample 5m5.707333332s
  sample 5m19.040666664s
  sample 5m45.707333328s
  sample 6m39.040666656s
  script 4 apps identity=8884e7a7ea1ac286fae3ea2af0cc90a095153c638d72aa57f63ae314b1e7e05f space=904200250b9e8624777361d557f05d05a7d52da36aa5b6f2fd9775b348c06fc5 apps=chat role=owner others="" first=true agents=false byzantine=false canaries=no times="2.18s 2.288s 2.343s 2.539s 3.09s 3.21s 3.763s 3.892s 3.903s 4.132s 4.606s 4.77s 5.192s 5.423s 6.605s 7.1s 7.686s 7.973s 8.718s 8.896s 10s 10.94s 11.843s 12.354s 12.874s 13.386s 13.999s 14.493s 14.792s 17.559s 17.621s 17.811s 18.025s 18.074s 18.163s 18.365s 18.465s 18.575s 18.812s 19.424s" photos=1
