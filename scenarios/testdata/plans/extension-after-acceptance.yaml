# compute: a worker must not run a task whose acceptance it applied before the extension that selects it.
lgos-sim-plan: 1
seed: 1
nodes: 5
hosts: 1,3-4
device: cpu
scenario:
  name: extension-after-acceptance
  about: A worker applies the acceptance of a task, and then a concurrent extension that selects it.
  enforce: [compute/no-work-after-acceptance]
  nodes: 5
  duration: 22s
  sample: 3.666666666s
  network:
    kind: fixed
    latency: 40ms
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
      device: laptop
    - name: rest
      count: 2
      role: member
  node:
    kernel: 4
  durable: 1e-12
  durable_why: the plan was shrunk for another failure
plan: |
  calm 14.5s
  end 1m25.538s
  script 3 broadcasts identity=b4850c62df9643d2d656528b692e5986b146b74236e78f58c1d181fa837d0cc6 space=c08789d12a92ce607e79ddfa012904efa109d52ccb9020da13a10a84e2fd2e01 times=2s bytes=2000
  script 4 step name=line-19 line=19 times=1s space=project do=consent with="{\"on\":true}" reply=any
  script 1 step name=line-20 line=20 times=1.8s space=project do=submit_task with="{\"input\":\"020000000100000007000000\",\"kernel\":\"histogram.u32\",\"quorum\":1,\"workers\":1}" reply=any
  script 3 step name=line-21 line=21 times=4s space=project do=consent with="{\"on\":true}" reply=any
  fault offline 1.7s 10s from=4 to=1,3-4
  fault full-disk 1.9s 9s hosts=1 room=1000
  fault partition 6s 13.5s from=1,4 to=3
  fault tab-crash 8.575185537s 9.575185537s hosts=1
