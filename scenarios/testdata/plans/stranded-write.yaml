# convergence: a write that was never durable may wait forever for an ancestor that a full disk left out and another disk lost.
lgos-sim-plan: 1
seed: 3342925231344336
luck: 2209846116973567
nodes: 20
hosts: 1-3,8,10,14,16,18,20
device: ""
scenario:
  name: stranded-write
  about: A write is accepted on a full disk. Its author restarts, and its parent is lost with a damaged disk.
  nodes: 16
  duration: 17s
  sample: 5s
  network:
    kind: regions
    jitter: 0.21
  spaces:
    - project
  groups:
    - name: owners
      count: 2
      all: true
      role: owner
    - name: people
      all: true
      role: member
      device: laptop
    - name: old
      share: 0.13
      kernel: 1
      all: true
      role: member
    - name: liars-3
      share: 0.12
      role: admin
      device: laptop
      liar:
        kind: backdater
  node:
    kernel: 2
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: delivery
      why: shrunk to what makes convergence fail
    - checker: durability
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
plan: |
  calm 17s
  end 1m16.5628s
  sample 5s
  sample 10s
  sample 15s
  sample 20s
  sample 25s
  sample 30s
  sample 35s
  sample 40s
  sample 45s
  sample 50s
  sample 55s
  sample 1m0s
  sample 1m5s
  sample 1m10s
  sample 1m15s
  script 18 chat identity=d440acf06fef1e1086ced47d68725b0d8c3ce8b31f35171473b5d25a4e03ac69 space=2c9d0b5e9edeee0334c1e6c44b84080afab1e00da73a86d968332150165ba24c opens=1 reacts=true watch=no times=""
  script 10 chat identity=29c342ef305d27d3e33c5918be3f663efd94575d2c96de77e65e2d20b969956d space=2c9d0b5e9edeee0334c1e6c44b84080afab1e00da73a86d968332150165ba24c opens=0 reacts=true watch=no times=2.109s
  script 20 chat identity=820c1fb6958224cd6c2322f0359dde7ee113d6d090cb0dc37dc31795ae1c7d18 space=2c9d0b5e9edeee0334c1e6c44b84080afab1e00da73a86d968332150165ba24c opens=0 reacts=true watch=no times=5.551s
  script 3 typing identity=db57e9a7d6b0bcd4841fb32185d7e98a945eba01cc225a816d330fc920a4d323 space=2c9d0b5e9edeee0334c1e6c44b84080afab1e00da73a86d968332150165ba24c opens=1 marks=true times="2.833s 2.944s 3.189s 3.434s 5.054s 5.064s 5.235s 5.296s"
  fault full-disk 4s 12s hosts=3,6,8,10,13,20 room=1462
  fault partition 3s 14s from=3-4,11-12,15,20 to=1-2,5-10,13-14,16-19
  fault tab-crash 5.787727437s 6.846580651s hosts=3
  fault tab-crash 7.342207194s 8.590074472s hosts=20
  fault bad-disk 8.917457378s 9.27173267s hosts=3 records=0.16
