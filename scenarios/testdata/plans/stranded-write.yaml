# convergence: a write that was never durable may wait forever for an ancestor that a full disk left out and another disk lost.
lgos-sim-plan: 1
seed: 1
nodes: 3
device: auto
scenario:
  name: stranded-write
  about: A write is accepted on a full disk. Its author restarts, and its parent is lost with another disk.
  nodes: 3
  duration: 20s
  sample: 3.333333333s
  network:
    kind: regions
  spaces:
    - project
  groups:
    - name: owner
      count: 1
      all: true
      role: owner
    - name: ann
      count: 1
      all: true
      role: member
    - name: bob
      count: 1
      all: true
      role: member
  faults:
    - kind: offline
      groups:
        - owner
      begin: 4s
      end: 16s
    - kind: full-disk
      groups:
        - bob
      begin: 4s
      end: 16s
      room: 700
    - kind: offline
      groups:
        - ann
      begin: 7s
      end: 16s
    - kind: tab-crash
      groups:
        - bob
      begin: 10s
      end: 12s
      times: 1
      restart:
        least: 1s
    - kind: lost-disk
      begin: 10s
      end: 12s
      groups:
        - ann
      times: 1
      restart:
        least: 1s
  node:
    kernel: 6
  durable: 1e-12
  steps:
    - {at: 2s, by: owner, do: create_channel, with: {name: hall}, as: hall, line: 16}
    - {at: 5s, by: ann, do: send_message, with: {channel: $hall, text: "long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long"}, line: 17}
    - {at: 8s, by: bob, do: send_message, with: {channel: $hall, text: agreed}, line: 18}
plan: |
  calm 20s
  end 1m33.209s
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
  script 1 step name=line-16 line=16 times=2s space=project do=create_channel with="{\"name\":\"hall\"}" as=hall
  script 2 step name=line-17 line=17 times=5s space=project do=send_message with="{\"channel\":\"$hall\",\"text\":\"long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long long\"}"
  script 3 step name=line-18 line=18 times=8s space=project do=send_message with="{\"channel\":\"$hall\",\"text\":\"agreed\"}"
  fault offline 4s 16s from=1 to=1-3
  fault full-disk 4s 16s hosts=3 room=700
  fault offline 7s 16s from=2 to=1-3
  fault tab-crash 10.751855369s 11.751855369s hosts=3
  fault lost-disk 10.602605503s 11.602605503s hosts=2
