lgos-sim-plan: 1
seed: 1
nodes: 4
device: cpu
scenario:
  name: stored-zeros
  about: A group, a workload and a fault are switched off.
  nodes: 4
  duration: 3s
  sample: 500ms
  network:
    kind: regions
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      role: owner
    - name: members
      role: member
    - name: cheaters
      role: member
      liar:
        kind: cheater
      count: 0
  work:
    - kind: chat
      groups:
        - owners
        - members
      operations: 10
    - kind: graph
      groups:
        - owners
        - members
      operations: 0
  faults:
    - kind: lossy
      share: 0.3
      begin: 0s
      end: 3s
      loss: 0.0
    - kind: offline
      begin: 0s
      end: 3s
      groups: []
  node:
    kernel: 6
  disk:
    strict: 1ns
zeros:
  - groups[2].count
  - work[1].operations
  - faults[0].loss
  - faults[1].groups
plan: |
  calm 3s
  end 1m18.718000006s
  sample 500ms
  sample 1s
  sample 1.5s
  sample 2s
  sample 2.5s
  sample 3s
  sample 3.5s
  sample 4s
  sample 4.5s
  sample 5s
  sample 5.5s
  sample 6s
  sample 6.5s
  sample 7s
  sample 7.5s
  sample 8s
  sample 8.5s
  sample 9s
  sample 9.5s
  sample 10s
  sample 10.5s
  sample 11s
  sample 11.5s
  sample 12s
  sample 12.5s
  sample 13s
  sample 13.5s
  sample 14s
  sample 14.5s
  sample 15s
  sample 15.5s
  sample 16s
  sample 16.5s
  sample 17s
  sample 17.5s
  sample 18s
  sample 18.5s
  sample 19s
  sample 19.5s
  sample 20s
  sample 20.5s
  sample 21s
  sample 21.5s
  sample 22s
  sample 22.5s
  sample 23s
  sample 23.5s
  sample 24s
  sample 24.5s
  sample 25s
  sample 25.5s
  sample 26s
  sample 26.5s
  sample 27s
  sample 27.5s
  sample 28s
  sample 28.5s
  sample 29s
  sample 29.5s
  sample 30s
  sample 30.5s
  sample 31s
  sample 31.5s
  sample 32s
  sample 32.5s
  sample 33s
  sample 33.5s
  sample 34s
  sample 34.5s
  sample 35s
  sample 35.5s
  sample 36s
  sample 36.5s
  sample 37s
  sample 37.5s
  sample 38s
  sample 38.5s
  sample 39s
  sample 39.5s
  sample 40s
  sample 40.5s
  sample 41s
  sample 41.5s
  sample 42s
  sample 42.5s
  sample 43s
  sample 43.5s
  sample 44s
  sample 44.5s
  sample 45s
  sample 45.5s
  sample 46s
  sample 46.5s
  sample 47s
  sample 47.5s
  sample 48s
  sample 48.5s
  sample 49s
  sample 49.5s
  sample 50s
  sample 50.5s
  sample 51s
  sample 51.5s
  sample 52s
  sample 52.5s
  sample 53s
  sample 53.5s
  sample 54s
  sample 54.5s
  sample 55s
  sample 55.5s
  sample 56s
  sample 56.5s
  sample 57s
  sample 57.5s
  sample 58s
  sample 58.5s
  sample 59s
  sample 59.5s
  sample 1m0s
  sample 1m0.5s
  sample 1m1s
  sample 1m1.5s
  sample 1m2s
  sample 1m2.5s
  sample 1m3s
  sample 1m3.5s
  sample 1m4s
  sample 1m4.5s
  sample 1m5s
  sample 1m5.5s
  sample 1m6s
  sample 1m6.5s
  sample 1m7s
  sample 1m7.5s
  sample 1m8s
  sample 1m8.5s
  sample 1m9s
  sample 1m9.5s
  sample 1m10s
  sample 1m10.5s
  sample 1m11s
  sample 1m11.5s
  sample 1m12s
  sample 1m12.5s
  sample 1m13s
  sample 1m13.5s
  sample 1m14s
  sample 1m14.5s
  sample 1m15s
  sample 1m15.5s
  sample 1m16s
  sample 1m16.5s
  sample 1m17s
  sample 1m17.5s
  sample 1m18s
  sample 1m18.5s
  script 4 chat identity=8884e7a7ea1ac286fae3ea2af0cc90a095153c638d72aa57f63ae314b1e7e05f space=d085815bcf82b931342bf2fcd475e4adcadcad187254a838aef78029e607f93e opens=1 reacts=true watch=no times="2.01s 2.118s 2.256s"
  script 1 chat identity=a50deb3673d1930b4ccfbb334dfd86630598310b42867767413111cbbd76e6c3 space=d085815bcf82b931342bf2fcd475e4adcadcad187254a838aef78029e607f93e opens=0 reacts=true watch=no times=2.968s
  script 2 chat identity=3e2e9bf546964d683b4c477f7986f8ab92f73c1387f80b650227a67352e79332 space=d085815bcf82b931342bf2fcd475e4adcadcad187254a838aef78029e607f93e opens=0 reacts=true watch=no times=2.497s
  script 3 chat identity=ea82a39537227a0232ffd56b1a508e1b8c7b2e5b535e1083bf2e61436b248478 space=d085815bcf82b931342bf2fcd475e4adcadcad187254a838aef78029e607f93e opens=0 reacts=true watch=no times="2.106s 2.604s 2.878s 2.898s 2.909s"
