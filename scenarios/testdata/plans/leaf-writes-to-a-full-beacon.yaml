# The disk of a leaf's first beacon fills up. It still answers probes, but the leaf must turn to the third beacon
# (availability/quorum-serves).
lgos-sim-plan: 1
seed: 1
nodes: 5
device: auto
scenario:
  name: full-beacon
  about: ""
  nodes: 5
  duration: 20s
  sample: 3.333333333s
  network:
    kind: fixed
    latency: 5ms
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
  spaces:
    - project
  groups:
    - name: full
      count: 1
      all: true
      role: member
      beacon: true
      service: true
    - name: beacons
      count: 2
      all: true
      role: member
      beacon: true
      service: true
    - name: owner
      count: 1
      all: true
      role: owner
    - name: phone
      count: 1
      all: true
      role: member
      up: 1 Mbit/s
      down: 1 Mbit/s
      leaf: true
  work:
    - kind: broadcasts
      groups:
        - phone
      operations: 40
      begin: 3s
      every: 400ms
      bytes: 4000
  faults:
    - kind: full-disk
      groups:
        - full
      begin: 10s
      end: 20s
      lasting: true
  node:
    kernel: 6
  placements:
    - space: project
      "on":
        - full
        - beacons
      beacons: 3
plan: |
  calm 20s
  end 2m51.162944s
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
  sample 1m33.333333324s
  sample 1m36.666666657s
  sample 1m39.99999999s
  sample 1m43.333333323s
  sample 1m46.666666656s
  sample 1m49.999999989s
  sample 1m53.333333322s
  sample 1m56.666666655s
  sample 1m59.999999988s
  sample 2m3.333333321s
  sample 2m6.666666654s
  sample 2m9.999999987s
  sample 2m13.33333332s
  sample 2m16.666666653s
  sample 2m19.999999986s
  sample 2m23.333333319s
  sample 2m26.666666652s
  sample 2m29.999999985s
  sample 2m33.333333318s
  sample 2m36.666666651s
  sample 2m39.999999984s
  sample 2m43.333333317s
  sample 2m46.66666665s
  sample 2m49.999999983s
  script 2 core-probe identity=2e9bf546964d683b4c477f7986f8ab92f73c1387f80b650227a67352e79332a5 space=4997bf59d8aefe6b99698ffea9f9141f62839a601480a7323883b65c98957cdd attach=true quorum=true
  script 5 core-probe identity=82a39537227a0232ffd56b1a508e1b8c7b2e5b535e1083bf2e61436b24847897 space=4997bf59d8aefe6b99698ffea9f9141f62839a601480a7323883b65c98957cdd attach=true quorum=true
  script 5 broadcasts identity=82a39537227a0232ffd56b1a508e1b8c7b2e5b535e1083bf2e61436b24847897 space=4997bf59d8aefe6b99698ffea9f9141f62839a601480a7323883b65c98957cdd times="3s 3.4s 3.8s 4.2s 4.6s 5s 5.4s 5.8s 6.2s 6.6s 7s 7.4s 7.8s 8.2s 8.6s 9s 9.4s 9.8s 10.2s 10.6s 11s 11.4s 11.8s 12.2s 12.6s 13s 13.4s 13.8s 14.2s 14.6s 15s 15.4s 15.8s 16.2s 16.6s 17s 17.4s 17.8s 18.2s 18.6s" bytes=4000
  fault full-disk 10s 20s hosts=1 lasting on=1
