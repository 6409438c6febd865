# bounds: peers negotiate with the release that a retired host runs now.
lgos-sim-plan: 1
seed: 1
nodes: 16
device: auto
scenario:
  name: m2
  about: Mixed.
  nodes: 16
  duration: 20s
  sample: 3.333333333s
  network:
    kind: regions
    loss: 0.02
    congestion: true
    transport: webrtc
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      role: owner
    - name: people
      count: 4
      role: member
    - name: old
      count: 5
      kernel: 4
      role: member
    - name: ancient
      count: 3
      kernel: 5
      role: member
    - name: updating
      count: 2
      kernel: 4
      later:
        - "5"
        - "3"
        - "6"
      role: member
    - name: signaling
      count: 1
      signaling: true
  work:
    - kind: graph
      groups:
        - owners
        - people
        - old
        - ancient
        - updating
      operations: 50
    - kind: upgrade
      groups:
        - owners
      at: 4s
  faults:
    - kind: tab-crash
      groups:
        - updating
        - people
        - old
      begin: 6s
      end: 20s
      times: 1
      restart:
        least: 1s
    - kind: partition
      share: 0.3
      begin: 5s
      end: 15s
    - kind: full-disk
      groups:
        - updating
      begin: 7s
      end: 19s
    - kind: lost-disk
      begin: 5s
      end: 9s
      groups:
        - updating
        - old
      restart:
        least: 1s
    - kind: power-loss
      groups:
        - updating
        - old
      begin: 5s
      end: 19s
      restart:
        least: 1s
  node:
    kernel: 6
  durable: 0.01
  durable_why: restarts
  charters:
    - space: project
plan: |
  calm 20s
  end 2m21.548s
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
  script 16 graph identity=6e3b5bdc1cd79902cbfc4108e4d83b50ccaefe28616acd9d7c19917b66ef2aad space=796ef4be9083fd70e1e5a0f482e65b37d751a9fd301fca07f5e37d6ee6793ba2 times=3.763s
  script 1 graph identity=e93342bc706d56e1c97aec0eede7c90908dbe8cb6d22c15a76ae07c1bd5b405c space=796ef4be9083fd70e1e5a0f482e65b37d751a9fd301fca07f5e37d6ee6793ba2 times="3.336s 10.801s 13.386s 17.811s"
  script 2 graph identity=ad50d8ef7e9d5736c8a652cfcf742faf20b70086b393fc66ca0feb1abe071e96 space=796ef4be9083fd70e1e5a0f482e65b37d751a9fd301fca07f5e37d6ee6793ba2 times="4.77s 10.94s 18.163s 18.365s 19.185s"
  script 6 graph identity=7986f8ab92f73c1387f80b650227a67352e79332a50deb3673d1930b4ccfbb33 space=796ef4be9083fd70e1e5a0f482e65b37d751a9fd301fca07f5e37d6ee6793ba2 times="2.343s 3.903s 4.606s 7.973s 8.896s"
  script 8 graph identity=8b692e5986b146b74236e78f58c1d181fa837d0cc6e5720e96046475fe3d0536 space=796ef4be9083fd70e1e5a0f482e65b37d751a9fd301fca07f5e37d6ee6793ba2 times="2.539s 3.09s 14.493s 18.074s"
  script 4 graph identity=f0cc90a095153c638d72aa57f63ae314b1e7e05fea82a39537227a0232ffd56b space=796ef4be9083fd70e1e5a0f482e65b37d751a9fd301fca07f5e37d6ee6793ba2 times=2.298s
  script 9 graph identity=7f9711c81d5608928ebfac21021f44f597c00cee201ba52286119057fa935ad2 space=796ef4be9083fd70e1e5a0f482e65b37d751a9fd301fca07f5e37d6ee6793ba2 times="4.132s 7.1s 10s 14.792s 18.575s 19.732s"
  script 12 graph identity=1a508e1b8c7b2e5b535e1083bf2e61436b24847897b4850c62df9643d2d65652 space=796ef4be9083fd70e1e5a0f482e65b37d751a9fd301fca07f5e37d6ee6793ba2 times="12.874s 18.025s 18.465s"
  script 13 graph identity=4dfd86630598310b42867767413111cbbd76e6c38884e7a7ea1ac286fae3ea2a space=796ef4be9083fd70e1e5a0f482e65b37d751a9fd301fca07f5e37d6ee6793ba2 times="3.21s 5.491s 6.605s 18.812s"
  script 15 graph identity=034a707ecafab7f422424e424d9605a5c1d2665cb8e75bbd731833aed1609ca5 space=796ef4be9083fd70e1e5a0f482e65b37d751a9fd301fca07f5e37d6ee6793ba2 times="2.288s 7.686s 11.638s"
  script 3 graph identity=da37104c05c42cee018674641c8d6ec2898643159e7daa564ed7917dd328929a space=796ef4be9083fd70e1e5a0f482e65b37d751a9fd301fca07f5e37d6ee6793ba2 times="5.423s 8.718s 11.843s"
  script 5 graph identity=c20f39ad85d328e9a3dd6a5fd0de60fb60e1b69ed9b0ccb3f54c04ab29d902af space=796ef4be9083fd70e1e5a0f482e65b37d751a9fd301fca07f5e37d6ee6793ba2 times="11.101s 13.999s"
  script 14 graph identity=6483abe7c222d117dde44b559438296aaf1216ba9ab119b662d66d724c190071 space=796ef4be9083fd70e1e5a0f482e65b37d751a9fd301fca07f5e37d6ee6793ba2 times="2.18s 3.892s 12.354s 17.253s"
  script 7 graph identity=b9dab7f8e6ecc7cb75c68ead7e78a31322d08690ee9d2f5051e4d8596218a61a space=796ef4be9083fd70e1e5a0f482e65b37d751a9fd301fca07f5e37d6ee6793ba2 times="17.559s 17.621s 19.424s"
  script 10 graph identity=4f6920ab03a9325e0e7264a4fc2d56268fa5e628ef7ee0cf765d8906b3f8eeac space=796ef4be9083fd70e1e5a0f482e65b37d751a9fd301fca07f5e37d6ee6793ba2 times="5.192s 7.693s"
  script 16 upgrade identity=6e3b5bdc1cd79902cbfc4108e4d83b50ccaefe28616acd9d7c19917b66ef2aad space=796ef4be9083fd70e1e5a0f482e65b37d751a9fd301fca07f5e37d6ee6793ba2 times="4s 5s 6s 7s 8s 9s 10s 11s 12s 13s 14s 15s 16s 17s 18s 19s" retention_ms=0
  fault tab-crash 17.192358582s 18.192358582s hosts=1
  fault tab-crash 11.364384311s 12.364384311s hosts=2
  fault tab-crash 16.992364835s 17.992364835s hosts=4
  fault tab-crash 7.690002182s 8.690002182s hosts=6
  fault tab-crash 9.338076646s 10.338076646s hosts=7
  fault tab-crash 13.450360333s 14.450360333s hosts=8
  fault tab-crash 14.673723705s 15.673723705s hosts=9
  fault tab-crash 17.021957367s 18.021957367s hosts=10
  fault tab-crash 13.097049755s 14.097049755s hosts=12
  fault tab-crash 10.120648155s 11.120648155s hosts=13
  fault tab-crash 6.968453959s 7.968453959s hosts=15
  fault partition 5s 15s from=2,4,7,9,13 to=1,3,5-6,8,10-12,14-16
  fault full-disk 7s 19s hosts=7,10
  fault lost-disk 7.255566107s 8.255566107s hosts=10
  fault power-loss 12.833871534s 13.833871534s hosts=4,7,9-10,12-13,15
