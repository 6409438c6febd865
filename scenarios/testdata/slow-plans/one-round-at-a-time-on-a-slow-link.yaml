# After the disks of the beacons have stalled, a host takes its link for a slow one. It may have one write round at a time, and each
# waited 3 s for beacons that had nothing to fetch (availability/quorum-serves).
lgos-sim-plan: 1
seed: 3722374313702374
nodes: 13
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: "Shrunk from a run that failed with availability/quorum-serves: host 10 did not serve request 4294967344 (assign_task), made at 21.521s in space project, by 29.521s although it was not cut off from 2 of the beacons [3 6 11] (and 1 more)"
  nodes: 13
  duration: 24s
  sample: 6s
  network:
    kind: regions
    jitter: 0.19
    duplicate: 0.09
    reorder: 0.08
    bandwidth: true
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
      device: phone
      index: true
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: beacons
      count: 3
      all: true
      beacon: true
    - name: devices
      count: 1
      all: true
      role: member
      device: laptop
    - name: operator
      count: 1
      all: true
      role: owner
    - name: refuge
      count: 3
      all: true
      beacon: true
  node:
    kernel: 6
    fanout: 2
    gossip: 1.165s
    strategy: flood
    page: 16
    limits:
      journal_waiting: 8
      replica_debts: 2
      quorum_writes: 1
      snapshot_threshold: 4
      compaction_threshold: 2
    membership:
      passive: 11
      cycle: 9.591s
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes availability fail
    - checker: linearizability
      why: shrunk to what makes availability fail
    - checker: availability
      why: shrunk to what makes availability fail
    - checker: gone
      why: shrunk to what makes availability fail
    - checker: steps
      why: shrunk to what makes availability fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 3
      acks: 3
  charters:
    - space: project
      resolver: seniority
      delegation: true
      retention: 15s
plan: |
  calm 24s
  end 1m50.6395s
  sample 6s
  sample 12s
  sample 18s
  sample 24s
  sample 30s
  sample 36s
  sample 42s
  sample 48s
  sample 54s
  sample 1m0s
  sample 1m6s
  sample 1m12s
  sample 1m18s
  sample 1m24s
  sample 1m30s
  sample 1m36s
  sample 1m42s
  sample 1m48s
  script 10 collisions identity=c9e5789f7139d9e4aeca92767bb33cb82a7c6058d6a6b5a2181b9b5805f2a36d space=ec5163072eca14dad006c26a685e54a52104b82260cf3cd59f5680bf279c2e4e apps="tasks goals" users="daf918cc74907bf1b8acd06a05e9ed4f6f50e454f91d294c6b696bf8cf4a7b55 c9c2b5eb5e37cc7b3ddc3f1aff5521644f22cdd2ee104403853c8a73950e6d8a e9b2df66cd43c2fc3eb8e9e647dcceef61f0615dc0a2406153ac044c28aa4f09 01320336e4ed2b595f870f51265642a9795914d08741305664ddbd661bc79ca3 0d0aabdae8ea4cb50fed6b8752762a7b2ec9471aba0148fc105efe6179c9843e" common=8633160368487637545 together="5.169s 21.521s" times="4.53s 5.169s 6.086s 6.895s 9.364s 11.233s 14.451s 18.55s 18.817s 21.521s" release=6 final=0.1 searchable=yes
  script 8 collisions identity=4b9a9c445ca0dd586214b432526ed30982439d484c819c14bf93df76cc215fd7 space=ec5163072eca14dad006c26a685e54a52104b82260cf3cd59f5680bf279c2e4e apps="tasks goals" users="daf918cc74907bf1b8acd06a05e9ed4f6f50e454f91d294c6b696bf8cf4a7b55 c9c2b5eb5e37cc7b3ddc3f1aff5521644f22cdd2ee104403853c8a73950e6d8a e9b2df66cd43c2fc3eb8e9e647dcceef61f0615dc0a2406153ac044c28aa4f09 01320336e4ed2b595f870f51265642a9795914d08741305664ddbd661bc79ca3 0d0aabdae8ea4cb50fed6b8752762a7b2ec9471aba0148fc105efe6179c9843e" common=8633160368487637545 together="5.169s 21.521s" times="2.753s 2.985s 4.294s 5.169s 13.324s 14.04s 14.658s 20.554s 21.521s" release=6 final=0.1 searchable=yes
  script 12 collisions identity=be6112e90896a57d482576b414bad634ca48d49ed5865085344311a47fd5a2fd space=ec5163072eca14dad006c26a685e54a52104b82260cf3cd59f5680bf279c2e4e apps="tasks goals" users="daf918cc74907bf1b8acd06a05e9ed4f6f50e454f91d294c6b696bf8cf4a7b55 c9c2b5eb5e37cc7b3ddc3f1aff5521644f22cdd2ee104403853c8a73950e6d8a e9b2df66cd43c2fc3eb8e9e647dcceef61f0615dc0a2406153ac044c28aa4f09 01320336e4ed2b595f870f51265642a9795914d08741305664ddbd661bc79ca3 0d0aabdae8ea4cb50fed6b8752762a7b2ec9471aba0148fc105efe6179c9843e" common=8633160368487637545 together="5.169s 21.521s" times="4.332s 5.169s 8.363s 13.579s 15.764s 16.626s 21.521s 23.163s" release=6 final=0.1 searchable=yes
  script 1 collisions identity=8ab7477eb93ba41806f7a2cdd389178f8bc7eacb2ebd4441cc5fae54c81b8ee6 space=ec5163072eca14dad006c26a685e54a52104b82260cf3cd59f5680bf279c2e4e apps="tasks goals" users="daf918cc74907bf1b8acd06a05e9ed4f6f50e454f91d294c6b696bf8cf4a7b55 c9c2b5eb5e37cc7b3ddc3f1aff5521644f22cdd2ee104403853c8a73950e6d8a e9b2df66cd43c2fc3eb8e9e647dcceef61f0615dc0a2406153ac044c28aa4f09 01320336e4ed2b595f870f51265642a9795914d08741305664ddbd661bc79ca3 0d0aabdae8ea4cb50fed6b8752762a7b2ec9471aba0148fc105efe6179c9843e" common=8633160368487637545 together="5.169s 21.521s" times="3.351s 5.169s 6.256s 6.95s 8.473s 10.733s 13.108s 17.619s 17.75s 21.521s 22.987s" release=6 final=0.1 visitors="c9e5789f7139d9e4aeca92767bb33cb82a7c6058d6a6b5a2181b9b5805f2a36d 4b9a9c445ca0dd586214b432526ed30982439d484c819c14bf93df76cc215fd7 be6112e90896a57d482576b414bad634ca48d49ed5865085344311a47fd5a2fd" searchable=yes
  script 4 collisions identity=079b098006895f4072fdba374092c9ba6dc64a379c28125ff1414d161a73ecd9 space=ec5163072eca14dad006c26a685e54a52104b82260cf3cd59f5680bf279c2e4e apps="tasks goals" users="daf918cc74907bf1b8acd06a05e9ed4f6f50e454f91d294c6b696bf8cf4a7b55 c9c2b5eb5e37cc7b3ddc3f1aff5521644f22cdd2ee104403853c8a73950e6d8a e9b2df66cd43c2fc3eb8e9e647dcceef61f0615dc0a2406153ac044c28aa4f09 01320336e4ed2b595f870f51265642a9795914d08741305664ddbd661bc79ca3 0d0aabdae8ea4cb50fed6b8752762a7b2ec9471aba0148fc105efe6179c9843e" common=8633160368487637545 together="5.169s 21.521s" times="2.537s 5.169s 7.69s 7.764s 9.384s 11.565s 21.521s 21.99s" release=6 final=0.1 visitors="c9e5789f7139d9e4aeca92767bb33cb82a7c6058d6a6b5a2181b9b5805f2a36d 4b9a9c445ca0dd586214b432526ed30982439d484c819c14bf93df76cc215fd7 be6112e90896a57d482576b414bad634ca48d49ed5865085344311a47fd5a2fd" searchable=yes
  script 10 apps identity=c9e5789f7139d9e4aeca92767bb33cb82a7c6058d6a6b5a2181b9b5805f2a36d space=ec5163072eca14dad006c26a685e54a52104b82260cf3cd59f5680bf279c2e4e apps="subscription learn" role=owner others="c9c2b5eb5e37cc7b3ddc3f1aff5521644f22cdd2ee104403853c8a73950e6d8a e9b2df66cd43c2fc3eb8e9e647dcceef61f0615dc0a2406153ac044c28aa4f09" first=true agents=false byzantine=false canaries=no times="2.458s 3.545s 3.721s 3.737s 4.301s 4.578s 4.733s 5.305s 7.797s 8.069s 8.712s 8.892s 9.185s 11.745s 12.451s 13.551s 14.352s 14.532s 14.817s 15.942s 17.096s 17.108s 17.325s 17.523s 18.449s 19.048s 19.095s 20.313s 20.426s 20.584s 21.544s 21.58s 22.248s 23.924s" final=0.5 trash=0.13 erases=0.06 closes=0.2 tokens=yes searchable=yes
  script 8 apps identity=4b9a9c445ca0dd586214b432526ed30982439d484c819c14bf93df76cc215fd7 space=ec5163072eca14dad006c26a685e54a52104b82260cf3cd59f5680bf279c2e4e apps="subscription learn" role=member others="e9b2df66cd43c2fc3eb8e9e647dcceef61f0615dc0a2406153ac044c28aa4f09 daf918cc74907bf1b8acd06a05e9ed4f6f50e454f91d294c6b696bf8cf4a7b55" first=false agents=false byzantine=false canaries=no times="3.901s 4.321s 4.342s 5.361s 6.236s 6.927s 7.354s 7.442s 8.623s 8.984s 11.194s 11.421s 11.909s 11.94s 12.56s 13.216s 13.728s 14.048s 14.205s 16.249s 18.212s 18.576s 18.65s 18.843s 19.74s 20.205s 20.421s 22.186s 22.323s 22.352s 22.882s 23.434s" final=0.5 trash=0.13 erases=0.06 closes=0.2 tokens=yes searchable=yes
  script 12 apps identity=be6112e90896a57d482576b414bad634ca48d49ed5865085344311a47fd5a2fd space=ec5163072eca14dad006c26a685e54a52104b82260cf3cd59f5680bf279c2e4e apps="subscription learn" role=member others="daf918cc74907bf1b8acd06a05e9ed4f6f50e454f91d294c6b696bf8cf4a7b55 c9c2b5eb5e37cc7b3ddc3f1aff5521644f22cdd2ee104403853c8a73950e6d8a" first=false agents=false byzantine=false canaries=no times="2.741s 2.963s 3.111s 4.184s 5.148s 5.247s 6.633s 6.731s 7.634s 8.378s 8.387s 8.917s 10.962s 11.435s 11.739s 13.839s 14.729s 15.989s 16.218s 16.572s 17.55s 17.711s 17.927s 19.307s 19.444s 19.71s 21.844s 22.296s 22.313s 22.913s" final=0.5 trash=0.13 erases=0.06 closes=0.2 tokens=yes searchable=yes
  script 10 races identity=c9e5789f7139d9e4aeca92767bb33cb82a7c6058d6a6b5a2181b9b5805f2a36d space=ec5163072eca14dad006c26a685e54a52104b82260cf3cd59f5680bf279c2e4e release=6 within=5ms spare=19.2s peers="8 12" devices=5 times="4.606s 4.836s 5.222s 7.844s 8.251s 9.567s 9.798s 14.279s 18.549s" searchable=yes
  script 8 races identity=4b9a9c445ca0dd586214b432526ed30982439d484c819c14bf93df76cc215fd7 space=ec5163072eca14dad006c26a685e54a52104b82260cf3cd59f5680bf279c2e4e release=6 within=5ms spare=19.2s peers="12 10" devices=5 times="6.161s 6.734s 8.327s 8.77s 9.633s 10.862s 16.869s 17.052s 17.708s 19.05s" searchable=yes
  script 12 races identity=be6112e90896a57d482576b414bad634ca48d49ed5865085344311a47fd5a2fd space=ec5163072eca14dad006c26a685e54a52104b82260cf3cd59f5680bf279c2e4e release=6 within=5ms spare=19.2s peers="10 8" devices=5 times="4.017s 6.672s 15.558s 16.299s 18.042s 18.15s 21.46s 22.924s" searchable=yes
  script 5 races identity=6a17f0575b28675391b5b829dd0e8688e8b26254b89cee07448d8114a1eb6144 space=ec5163072eca14dad006c26a685e54a52104b82260cf3cd59f5680bf279c2e4e searchable=yes
  script 13 step name=number-1 times=6.247s space=project do=force_checkpoint with="{\"acks\":2,\"beacons\":[\"refuge\"]}" reply=any
  fault offline 2.052s 7.099s from=1,4,10 to=1-13
  fault stalled-disk 6s 19.749s hosts=2,7,9
  fault tab-crash 9.553729445s 9.638438914s hosts=8
  fault tab-crash 21.372639732s 21.572667238s hosts=8
  fault tab-crash 10.454302384s 10.756520748s hosts=12
  fault tab-crash 17.592564052s 17.703262313s hosts=12
  fault stalled-disk 5.278s 7.646s hosts=13
# lgos-sim may replace this file unless you edit or rename it. Checksum: 4288a55d962a
