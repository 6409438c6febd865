lgos-sim-plan: 1
seed: 1
luck: 5
nodes: 4
device: cpu
set:
  fanout: "2"
scenario:
  name: stored-run
  about: Four users chat through a partition and a crash.
  nodes: 4
  duration: 3s
  sample: 3s
  network:
    kind: regions
    jitter: 0.2
    loss: 0.01
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      role: owner
    - name: members
      role: member
  work:
    - kind: chat
      groups:
        - owners
        - members
      operations: 40
  faults:
    - kind: partition
      share: 0.5
      begin: 1s
      end: 2s
    - kind: tab-crash
      hosts: "3"
      begin: 2s
      end: 3s
      restart:
        least: 200ms
  node:
    kernel: 6
    fanout: 2
    gossip: 3s
    page: 16
  waive:
    - checker: compute
      why: nobody submits tasks
plan: |
  calm 3s
  end 1m32.5396s
  sample 3s
  sample 6s
  sample 9s
  sample 12s
  sample 15s
  sample 18s
  sample 21s
  sample 24s
  sample 27s
  sample 30s
  sample 33s
  sample 36s
  sample 39s
  sample 42s
  sample 45s
  sample 48s
  sample 51s
  sample 54s
  sample 57s
  sample 1m0s
  sample 1m3s
  sample 1m6s
  sample 1m9s
  sample 1m12s
  sample 1m15s
  sample 1m18s
  sample 1m21s
  sample 1m24s
  sample 1m27s
  sample 1m30s
  script 4 chat identity=8884e7a7ea1ac286fae3ea2af0cc90a095153c638d72aa57f63ae314b1e7e05f space=d085815bcf82b931342bf2fcd475e4adcadcad187254a838aef78029e607f93e opens=1 reacts=true watch=no times="2.01s 2.019s 2.118s 2.256s 2.373s 2.667s 2.868s 2.893s"
  script 1 chat identity=a50deb3673d1930b4ccfbb334dfd86630598310b42867767413111cbbd76e6c3 space=d085815bcf82b931342bf2fcd475e4adcadcad187254a838aef78029e607f93e opens=0 reacts=true watch=no times="2.016s 2.145s 2.154s 2.383s 2.547s 2.633s 2.711s 2.921s 2.968s"
  script 2 chat identity=3e2e9bf546964d683b4c477f7986f8ab92f73c1387f80b650227a67352e79332 space=d085815bcf82b931342bf2fcd475e4adcadcad187254a838aef78029e607f93e opens=0 reacts=true watch=no times="2.03s 2.061s 2.067s 2.098s 2.105s 2.283s 2.497s 2.575s 2.694s 2.864s 2.89s 2.915s"
  script 3 chat identity=ea82a39537227a0232ffd56b1a508e1b8c7b2e5b535e1083bf2e61436b248478 space=d085815bcf82b931342bf2fcd475e4adcadcad187254a838aef78029e607f93e opens=0 reacts=true watch=no times="2.106s 2.177s 2.19s 2.316s 2.332s 2.444s 2.604s 2.878s 2.898s 2.909s 2.934s"
  fault partition 1s 2s from=1,3 to=2,4
  fault tab-crash 2.717349974s 2.917349974s hosts=3
