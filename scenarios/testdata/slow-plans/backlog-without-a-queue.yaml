# A backlog of 520 kB waits for 1 Mbit/s and lossy paths. The windows keep the queue short, so its author stays in the mesh. It must not
# send each late write to further neighbours, which lack the ancestors (delivery/backlog-drains).
lgos-sim-plan: 1
seed: 3
nodes: 12
device: auto
scenario:
  name: backlog-in-the-mesh
  about: ""
  nodes: 12
  duration: 16s
  sample: 2.666666666s
  network:
    kind: regions
    jitter: 0.02
    loss: 0.01
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
    granularity: packets
  spaces:
    - project
  groups:
    - name: office
      count: 11
      role: owner
    - name: traveller
      count: 1
      role: member
      up: 1 Mbit/s
      down: 1 Mbit/s
  work:
    - kind: broadcasts
      groups:
        - traveller
      operations: 80
      begin: 5s
      every: 120ms
      bytes: 6200
  faults:
    - kind: offline
      groups:
        - traveller
      begin: 4s
      end: 15s
  node:
    kernel: 6
    fanout: 3
    strategy: gossipsub
plan: |
  calm 16s
  end 1m57.2342s
  sample 2.666666666s
  sample 5.333333332s
  sample 7.999999998s
  sample 10.666666664s
  sample 13.33333333s
  sample 15.999999996s
  sample 18.666666662s
  sample 21.333333328s
  sample 23.999999994s
  sample 26.66666666s
  sample 29.333333326s
  sample 31.999999992s
  sample 34.666666658s
  sample 37.333333324s
  sample 39.99999999s
  sample 42.666666656s
  sample 45.333333322s
  sample 47.999999988s
  sample 50.666666654s
  sample 53.33333332s
  sample 55.999999986s
  sample 58.666666652s
  sample 1m1.333333318s
  sample 1m3.999999984s
  sample 1m6.66666665s
  sample 1m9.333333316s
  sample 1m11.999999982s
  sample 1m14.666666648s
  sample 1m17.333333314s
  sample 1m19.99999998s
  sample 1m22.666666646s
  sample 1m25.333333312s
  sample 1m27.999999978s
  sample 1m30.666666644s
  sample 1m33.33333331s
  sample 1m35.999999976s
  sample 1m38.666666642s
  sample 1m41.333333308s
  sample 1m43.999999974s
  sample 1m46.66666664s
  sample 1m49.333333306s
  sample 1m51.999999972s
  sample 1m54.666666638s
  script 1 broadcasts identity=434b9bd2c477806ecf47ac470f128f56661bdd4c0b798a8b498345814290f494 space=f44dba4c3d7d715ed19b9077ca1055f21a8fceb5397c471e01d56251d670fec9 times="5s 5.12s 5.24s 5.36s 5.48s 5.6s 5.72s 5.84s 5.96s 6.08s 6.2s 6.32s 6.44s 6.56s 6.68s 6.8s 6.92s 7.04s 7.16s 7.28s 7.4s 7.52s 7.64s 7.76s 7.88s 8s 8.12s 8.24s 8.36s 8.48s 8.6s 8.72s 8.84s 8.96s 9.08s 9.2s 9.32s 9.44s 9.56s 9.68s 9.8s 9.92s 10.04s 10.16s 10.28s 10.4s 10.52s 10.64s 10.76s 10.88s 11s 11.12s 11.24s 11.36s 11.48s 11.6s 11.72s 11.84s 11.96s 12.08s 12.2s 12.32s 12.44s 12.56s 12.68s 12.8s 12.92s 13.04s 13.16s 13.28s 13.4s 13.52s 13.64s 13.76s 13.88s 14s 14.12s 14.24s 14.36s 14.48s" bytes=6200
  fault offline 4s 15s from=1 to=1-12
