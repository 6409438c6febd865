# Nine in ten of 60 hosts lose power for two minutes. The six survivors run v0.6, fill their views with each other, and take none of
# the returning hosts as a neighbour (overlay/connectivity).
lgos-sim-plan: 1
seed: 1
nodes: 60
device: ""
scenario:
  name: clique
  about: The survivors of a mass failure fill their views with each other.
  nodes: 1000
  duration: 3m40s
  sample: 3m40s
  network:
    kind: fixed
    latency: 4ms
    jitter: 0.2
  spaces:
    - project
  groups:
    - name: owners
      count: 2
      all: true
      role: owner
      build: v0.6
    - name: people
      role: member
      build: v0.6
    - name: doomed
      share: 0.9
  work:
    - kind: broadcasts
      groups:
        - people
      operations: 100
      begin: 2m40s
      every: 500ms
  faults:
    - kind: power-loss
      groups:
        - doomed
      begin: 1m40s
      end: 3m40s
      restart:
        least: 2m0s
        most: 2m0s
  node:
    kernel: 6
    gossip: 5s
    strategy: flood
    broadcast:
      timeout: 200ms
      unbatched: true
    contacts: doomed
    membership:
      cycle: 2s
  waive:
    - checker: compute
      why: the scenario submits no compute tasks
plan: |
  calm 3m40s
  end 4m47.7676s
  sample 3m40s
  script 3 broadcasts identity=9e3d34f33e7bdfef438fdfe45e945b91254d00174f6920ab03a9325e0e7264a4 space=545ecf2ea57e61e5a77227d3c9364e258207c7c1a661b9200f4a464af05c8850 times="2m40s 2m43s 2m46.5s 2m49s 2m52s 2m52.5s 2m57s 3m2s 3m7s 3m7.5s 3m8.5s 3m13s 3m17.5s 3m22s 3m25.5s 3m27s 3m27.5s 3m29.5s" bytes=0
  script 26 broadcasts identity=16532ece2d6695413837d4ca9b7fa902374448929eeee072ec9374c202d16877 space=545ecf2ea57e61e5a77227d3c9364e258207c7c1a661b9200f4a464af05c8850 times="2m44.5s 2m45s 2m47.5s 2m48.5s 2m50s 2m51.5s 2m53s 2m55.5s 2m57.5s 2m58s 2m59.5s 3m0s 3m0.5s 3m1.5s 3m5s 3m8s 3m10.5s 3m11.5s 3m12s 3m15s 3m15.5s 3m16.5s 3m21.5s 3m23.5s 3m24s 3m24.5s 3m26.5s 3m28.5s" bytes=0
  script 29 broadcasts identity=4d9605a5c1d2665cb8e75bbd731833aed1609ca57f9711c81d5608928ebfac21 space=545ecf2ea57e61e5a77227d3c9364e258207c7c1a661b9200f4a464af05c8850 times="2m40.5s 2m41.5s 2m42.5s 2m48s 2m49.5s 2m51s 2m53.5s 2m55s 2m56s 2m56.5s 2m59s 3m2.5s 3m5.5s 3m6s 3m6.5s 3m9s 3m9.5s 3m10s 3m11s 3m13.5s 3m14.5s 3m16s 3m17s 3m18s 3m18.5s 3m20s 3m21s 3m22.5s 3m25s 3m28s 3m29s" bytes=0
  script 37 broadcasts identity=ac9e7648dec26850453fb34282bc3c6c0ba4e93d446ecbc6aff2fe9fdf63ce09 space=545ecf2ea57e61e5a77227d3c9364e258207c7c1a661b9200f4a464af05c8850 times="2m41s 2m42s 2m43.5s 2m44s 2m45.5s 2m46s 2m47s 2m50.5s 2m54s 2m54.5s 2m58.5s 3m1s 3m3s 3m3.5s 3m4s 3m4.5s 3m12.5s 3m14s 3m19s 3m19.5s 3m20.5s 3m23s 3m26s" bytes=0
  fault power-loss 1m40s 3m40s hosts=1-2,4-25,27-28,30-36,38-47,49-54,56-60
