# compute: a withdrawal of consent binds after a restart, even while it waits for its parents.
lgos-sim-plan: 1
seed: 1
nodes: 3
device: cpu
scenario:
  name: withdrawal-without-parents
  about: Bob's full disk takes his withdrawal of consent, but neither its parent nor the record of his refusal. After a crash he gets Ann's task before that parent, and must not run it.
  nodes: 3
  duration: 14s
  sample: 2.333333333s
  network:
    kind: regions
  spaces:
    - project
  groups:
    - name: ann
      count: 1
      role: owner
    - name: bob
      count: 1
      role: member
      device: laptop
    - name: cat
      count: 1
      role: member
  work:
    - kind: broadcasts
      groups:
        - cat
      operations: 1
      begin: 3s
      every: 200ms
      bytes: 4000
  faults:
    - kind: offline
      groups:
        - ann
      begin: 2.8s
      end: 6.5s
    - kind: offline
      groups:
        - cat
      begin: 4.5s
      end: 13s
    - kind: full-disk
      groups:
        - bob
      begin: 2.9s
      end: 6.5s
      room: 420
  node:
    kernel: 6
  steps:
    - {at: 1s, by: bob, do: consent, with: {"on": true}, line: 15}
    - {at: 5s, by: bob, do: consent, with: {"on": false}, line: 16}
    - {at: 6s, by: bob, do: crash, line: 17}
    - {at: 6.1s, by: ann, do: submit_task, with: {input: "020000000100000007000000", kernel: histogram.u32, quorum: 1, workers: 1}, reply: [any], line: 18}
    - {at: 7s, by: bob, do: restart, line: 19}
plan: |
  calm 14s
  end 1m27.209s
  sample 2.333333333s
  sample 4.666666666s
  sample 6.999999999s
  sample 9.333333332s
  sample 11.666666665s
  sample 13.999999998s
  sample 16.333333331s
  sample 18.666666664s
  sample 20.999999997s
  sample 23.33333333s
  sample 25.666666663s
  sample 27.999999996s
  sample 30.333333329s
  sample 32.666666662s
  sample 34.999999995s
  sample 37.333333328s
  sample 39.666666661s
  sample 41.999999994s
  sample 44.333333327s
  sample 46.66666666s
  sample 48.999999993s
  sample 51.333333326s
  sample 53.666666659s
  sample 55.999999992s
  sample 58.333333325s
  sample 1m0.666666658s
  sample 1m2.999999991s
  sample 1m5.333333324s
  sample 1m7.666666657s
  sample 1m9.99999999s
  sample 1m12.333333323s
  sample 1m14.666666656s
  sample 1m16.999999989s
  sample 1m19.333333322s
  sample 1m21.666666655s
  sample 1m23.999999988s
  sample 1m26.333333321s
  script 3 broadcasts identity=c38884e7a7ea1ac286fae3ea2af0cc90a095153c638d72aa57f63ae314b1e7e0 space=4e7c8a4e5438e753fececa9b0cef20b0e5ffcd52e924db8f11680bf1bac333df times=3s bytes=4000
  script 2 step name=line-15 line=15 times=1s space=project do=consent with="{\"on\":true}"
  script 2 step name=line-16 line=16 times=5s space=project do=consent with="{\"on\":false}"
  script 1 step name=line-18 line=18 times=6.1s space=project do=submit_task with="{\"input\":\"020000000100000007000000\",\"kernel\":\"histogram.u32\",\"quorum\":1,\"workers\":1}" reply=any
  fault offline 2.8s 6.5s from=1 to=1-3
  fault offline 4.5s 13s from=3 to=1-3
  fault full-disk 2.9s 6.5s hosts=2 room=420
  fault tab-crash 6s 7s hosts=2
