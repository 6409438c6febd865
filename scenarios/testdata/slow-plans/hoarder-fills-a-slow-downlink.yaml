# A Byzantine neighbour sends a phone 5 MB of operations without parents. The phone must disconnect it, or its downlink stays
# full and its own writes do not spread (convergence/equal-final-sets).
lgos-sim-plan: 1
seed: 1807163163325393
nodes: 12
hosts: 5-8
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with convergence/equal-final-sets: at the end host 5 lacks 4 of 175 operations of space 07cbfb21a07d, first 03f1dc088878 (graph.edit, authored at 26.731s by host 7) (and 1 more)"
  nodes: 12
  duration: 30s
  sample: 7.5s
  network:
    kind: regions
    jitter: 0.15
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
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
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 64 kbit/s
      down: 64 kbit/s
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: restorers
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
        kind: hoarder
        orphans: 90
        bytes: 61440
    - name: beacons
      count: 3
      all: true
      beacon: true
  node:
    kernel: 6
    fanout: 3
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: delivery
      why: shrunk to what makes convergence fail
    - checker: durability
      why: shrunk to what makes convergence fail
    - checker: linearizability
      why: shrunk to what makes convergence fail
    - checker: kept
      why: shrunk to what makes convergence fail
    - checker: gone
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 3
  charters:
    - space: project
      retention: 15s
plan: |
  calm 30s
  end 5m14.443s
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
  sample 2m45s
  sample 2m52.5s
  sample 3m0s
  sample 3m7.5s
  sample 3m15s
  sample 3m22.5s
  sample 3m30s
  sample 3m37.5s
  sample 3m45s
  sample 3m52.5s
  sample 4m0s
  sample 4m7.5s
  sample 4m15s
  sample 4m22.5s
  sample 4m30s
  sample 4m37.5s
  sample 4m45s
  sample 4m52.5s
  sample 5m0s
  sample 5m7.5s
  script 8 tasks identity=7f3d90cc89de2b72a21aa011e209ccf1eaf8745378704df083bae32f77b17d6b space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db role=requester seed=345171cb757ff298 kernels=cosine.topk size=16 verify="quorum adaptive spot-check" priorities="9 0" deadline=6581 times="6.129s 12.863s 23.065s 24.441s 25.574s" searchable=yes
  script 7 broadcasts identity=c8f7719fc9557b16a066cbab58bd46fab3e412b3df5b27f0057b5c5cfed1f8b2 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db times="15.223s 15.497s 15.771s 16.045s 16.319s 16.593s 16.867s 17.141s 17.415s 17.689s 17.963s 18.237s 18.511s 18.785s 19.059s 19.333s 19.607s 19.881s 20.155s 20.429s 20.703s 20.977s 21.251s 21.525s 21.799s 22.073s 22.347s 22.621s 22.895s 23.169s 23.443s 23.717s 23.991s 24.265s 24.539s 24.813s 25.087s 25.361s 25.635s 25.909s 26.183s 26.457s 26.731s 27.005s 27.279s 27.553s" bytes=2086 searchable=yes
# lgos-sim may replace this file unless you edit or rename it. Checksum: 08a652a581a0
