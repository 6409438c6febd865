# The first probe of a link takes 1.7 s without any queue, and its sender announces meanwhile what it would have pushed.
lgos-sim-plan: 1
seed: 1
nodes: 8
device: auto
set:
  bandwidth: 20Mbit:50Mbit
  fanout: "7"
  loss: "0"
  strategy: flood
scenario:
  name: steady-gossip
  about: Random nodes broadcast ten operations a second; used by bench gossip. Latencies are those of personal devices, and about a dozen broadcasts are in flight at any time.
  nodes: 60
  duration: 50s
  sample: 25s
  network:
    kind: lognormal
    jitter: 0.2
    up: 20 Mbit/s
    down: 50 Mbit/s
  spaces:
    - project
  groups:
    - name: owners
      count: 2
      all: true
      role: owner
    - name: people
      role: member
  work:
    - kind: broadcasts
      groups:
        - people
      operations: 300
      begin: 20s
      every: 100ms
  node:
    kernel: 6
    fanout: 7
    strategy: flood
  waive:
    - checker: compute
      why: the scenario submits no compute tasks
plan: |
  calm 50s
  end 2m29.736954375s
  sample 25s
  sample 50s
  sample 1m15s
  sample 1m40s
  sample 2m5s
  script 1 broadcasts identity=51e4d8596218a61ada37104c05c42cee018674641c8d6ec2898643159e7daa56 space=93555d8151340686fd00ade6642c82ca3ec3276138b3142a8f8569c4d8678d91 times="20.7s 20.8s 21.2s 21.5s 21.9s 22.1s 22.6s 22.7s 23.1s 23.3s 24.5s 25.1s 25.3s 25.8s 25.9s 26.4s 27.3s 28.1s 28.4s 28.5s 29.6s 30.7s 31.4s 31.6s 31.8s 31.9s 32.2s 32.3s 32.7s 33.2s 33.5s 33.6s 36.9s 37s 38.2s 38.7s 39.6s 39.7s 39.8s 40.4s 42.5s 42.6s 42.9s 43.7s 43.8s 45.2s 45.4s 45.6s 45.9s 46s 47.6s 47.8s 48s 48.2s 48.3s 48.6s 49.2s 49.9s" bytes=0
  script 3 broadcasts identity=73d1930b4ccfbb334dfd86630598310b42867767413111cbbd76e6c38884e7a7 space=93555d8151340686fd00ade6642c82ca3ec3276138b3142a8f8569c4d8678d91 times="20.1s 20.2s 21.4s 21.6s 22.4s 22.8s 22.9s 23s 23.6s 23.9s 24.3s 24.4s 24.9s 25s 25.2s 26s 27.9s 28.3s 29.2s 29.9s 30s 32s 33.4s 33.8s 33.9s 34.3s 34.6s 34.8s 35.1s 35.6s 37.2s 37.3s 38.6s 39s 40s 40.3s 41s 41.5s 41.9s 42.1s 42.4s 43.1s 43.4s 43.5s 45.3s 45.7s 49.3s 49.6s 49.8s" bytes=0
  script 4 broadcasts identity=62df9643d2d656528b692e5986b146b74236e78f58c1d181fa837d0cc6e5720e space=93555d8151340686fd00ade6642c82ca3ec3276138b3142a8f8569c4d8678d91 times="20.4s 20.6s 21.7s 23.7s 23.8s 24.6s 24.7s 25.5s 25.6s 27s 27.4s 28s 28.6s 29.7s 30.6s 30.9s 31.5s 32.9s 34.1s 35.9s 37.1s 37.7s 37.8s 38.3s 40.6s 43s 43.2s 44.1s 44.5s 44.7s 44.8s 44.9s 45.1s 45.5s 45.8s 46.1s 46.2s 46.5s 46.8s 46.9s 48.1s 48.4s" bytes=0
  script 5 broadcasts identity=46964d683b4c477f7986f8ab92f73c1387f80b650227a67352e79332a50deb36 space=93555d8151340686fd00ade6642c82ca3ec3276138b3142a8f8569c4d8678d91 times="20s 20.5s 22s 22.3s 24.1s 24.2s 26.5s 26.7s 26.8s 27.2s 27.6s 28.2s 29s 29.1s 29.5s 30.2s 30.3s 30.5s 30.8s 31.1s 35s 35.3s 36.3s 36.7s 36.8s 37.5s 37.9s 38s 38.1s 38.4s 38.9s 39.4s 39.9s 40.1s 40.2s 40.5s 41.1s 41.2s 41.3s 41.4s 41.8s 42.8s 43.3s 43.6s 43.9s 44.2s 44.4s 44.6s 47.2s 47.4s 47.5s 47.7s 47.9s 48.5s 48.8s 49.1s 49.4s" bytes=0
  script 6 broadcasts identity=96046475fe3d0536c20f39ad85d328e9a3dd6a5fd0de60fb60e1b69ed9b0ccb3 space=93555d8151340686fd00ade6642c82ca3ec3276138b3142a8f8569c4d8678d91 times="23.2s 24s 24.8s 25.4s 26.1s 26.6s 27.1s 29.4s 30.4s 31s 31.2s 31.3s 31.7s 32.8s 33s 33.3s 33.7s 34s 34.4s 34.9s 35.4s 35.8s 36s 36.6s 37.4s 38.5s 38.8s 39.2s 39.5s 40.9s 41.7s 42.3s 42.7s 44s 46.3s 46.6s 46.7s 47.1s 47.3s 49.7s" bytes=0
  script 7 broadcasts identity=ea1ac286fae3ea2af0cc90a095153c638d72aa57f63ae314b1e7e05fea82a395 space=93555d8151340686fd00ade6642c82ca3ec3276138b3142a8f8569c4d8678d91 times="20.3s 20.9s 21s 21.1s 21.3s 21.8s 22.2s 22.5s 23.4s 23.5s 25.7s 26.2s 26.3s 26.9s 27.5s 27.7s 27.8s 28.7s 28.8s 28.9s 29.3s 29.8s 30.1s 32.1s 32.4s 32.5s 32.6s 33.1s 34.2s 34.5s 34.7s 35.2s 35.5s 35.7s 36.1s 36.2s 36.4s 36.5s 37.6s 39.1s 39.3s 40.7s 40.8s 41.6s 42s 42.2s 44.3s 45s 46.4s 47s 48.7s 48.9s 49s 49.5s" bytes=0
