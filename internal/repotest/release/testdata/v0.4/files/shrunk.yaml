# Shrunk from failing.yaml@1: compute/correct-result: acceptance b0f5a0d3ad3a by host 5 had a wrong
# output of kernel components.u32: 16 and 16 bytes, the first difference at byte 13.
# It also fails with each of 3 other network seeds.
lgos-sim-plan: 1
seed: 1
nodes: 8
hosts: 3-5
device: cpu
scenario:
  name: stored-failure
  about: "Shrunk from a run that failed with compute/correct-result: acceptance b0f5a0d3ad3a by host 5 had a wrong output of kernel components.u32: 16 and 16 bytes, the first difference at byte 13"
  nodes: 8
  duration: 6s
  sample: 3s
  network:
    kind: fixed
    latency: 40ms
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      role: owner
    - name: members
      role: member
    - name: workers
      count: 4
      role: member
      device: laptop
      liar:
        kind: colluder
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes compute fail
    - checker: kept
      why: shrunk to what makes compute fail
  durable_why: the plan was shrunk for another failure
plan: |
  calm 3s
  end 1m16.398s
  script 3 compute identity=73d1930b4ccfbb334dfd86630598310b42867767413111cbbd76e6c38884e7a7 space=aa6b56f84d1beae5ffc1969b4d1459fd3c1310b57868d99150a69108226b8ceb most=1 times=1.512s
  script 4 compute identity=62df9643d2d656528b692e5986b146b74236e78f58c1d181fa837d0cc6e5720e space=aa6b56f84d1beae5ffc1969b4d1459fd3c1310b57868d99150a69108226b8ceb most=0 times=1.38s
  script 5 compute identity=46964d683b4c477f7986f8ab92f73c1387f80b650227a67352e79332a50deb36 space=aa6b56f84d1beae5ffc1969b4d1459fd3c1310b57868d99150a69108226b8ceb kernel=components.u32 input=040000000800000000000000020000000000000002000000010000000200000001000000010000000000000001000000030000000100000000000000020000000000000000000000 quorum=2 workers=3 times=2s
