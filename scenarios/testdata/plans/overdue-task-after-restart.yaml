# compute: a task that is overdue when its requester restarts gets no workers.
lgos-sim-plan: 1
seed: 1
nodes: 2
device: cpu
scenario:
  name: overdue-task
  about: Ann's tab is closed until after her task's deadline. When it is back, it must give out no work for that task.
  nodes: 2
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
  node:
    kernel: 6
  steps:
    - {at: 1s, by: bob, do: consent, with: {"on": true}, line: 8}
    - {at: 2s, by: bob, do: set_terms, line: 9}
    - {at: 2s, by: ann, do: create_channel, with: {name: hall}, line: 10}
    - {at: 4s, by: bob, do: crash, line: 11}
    - {at: 5s, by: ann, do: run_task, with: {deadline: 2s, input: [hello], name: chat.classify, quorum: 1}, reply: [accepted], line: 12}
    - {at: 6s, by: ann, do: crash, line: 13}
    - {at: 7s, by: bob, do: restart, line: 14}
    - {at: 11s, by: ann, do: restart, line: 15}
  charters:
    - space: project
      sealed: shared
      version: 2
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
  script 1 session
  script 2 session
  script 1 step name=line-8 line=8 times=1s space=project do=consent with="{\"on\":true}"
  script 1 step name=line-9 line=9 times=2s space=project do=set_terms
  script 2 step name=line-10 line=10 times=2s space=project do=create_channel with="{\"name\":\"hall\"}"
  script 2 step name=line-12 line=12 times=5s space=project do=run_task with="{\"deadline\":\"2s\",\"input\":[\"hello\"],\"name\":\"chat.classify\",\"quorum\":1}" reply=accepted
  fault tab-crash 4s 7s hosts=1
  fault tab-crash 6s 11s hosts=2
