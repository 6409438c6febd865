# Shrunk from failing.yaml@1: compute: acceptance # by host #: the accepted output of # is wrong: #
# and # bytes, the first difference at byte #.
# It fails under each of 3 other lucks of the network too.
lgos-sim-plan: 1
seed: 1
nodes: 8
hosts: 3-5
device: cpu
scenario:
  name: stored-failure
  about: "Shrunk to what makes it fail: compute: acceptance # by host #: the accepted output of # is wrong: # and # bytes, the first difference at byte #"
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
    kernel: 3
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes compute fail
plan: |
  calm 3s
  end 1m16.398s
  script 3 compute identity=73d1930b4ccfbb334dfd86630598310b42867767413111cbbd76e6c38884e7a7 space=d7fff553ccf40175cf429e2cc6e1d13a95ff7477c8ea33c5d01c201d95da93cd most=1 times=1.512s
  script 4 compute identity=62df9643d2d656528b692e5986b146b74236e78f58c1d181fa837d0cc6e5720e space=d7fff553ccf40175cf429e2cc6e1d13a95ff7477c8ea33c5d01c201d95da93cd most=0 times=1.38s
  script 5 compute identity=46964d683b4c477f7986f8ab92f73c1387f80b650227a67352e79332a50deb36 space=d7fff553ccf40175cf429e2cc6e1d13a95ff7477c8ea33c5d01c201d95da93cd kernel=matmul.f32 input=01000000030000000300000042b486be193b893fa7c1e33f29f1f33f68aabe3c7e5e33bfeed99cbfd6cf923ed7c804beb7d094bfe1598f3f0f6c9d3e quorum=2 workers=3 times=2s
