# Two neighbours of an idle host on a fast link take seconds to answer. The host must not take that for a queue of its own and drop
# most of its neighbours (overlay/active-views-fill).
lgos-sim-plan: 1
seed: 4386954569308228
nodes: 14
device: cpu
scenario:
  name: generated
  about: "Shrunk from a run that failed with overlay/active-views-fill: the active views of 14 hosts in space 3ea330b3af22 settled with too few neighbours (want at least 154 of 168 slots filled, got 150) [conformance: the node departs from today's protocol, which alone does not mean lost data]"
  enforce: [overlay/active-views-fill]
  nodes: 14
  duration: 5m21.932s
  sample: 4s
  network:
    kind: lognormal
    jitter: 0.21
    loss: 0.01
    reorder: 0.07
  spaces:
    - project
    - lobby
  groups:
    - name: owners
      count: 2
      kernel: 4
      all: true
      role: owner
      device: laptop
    - name: people
      all: true
      role: member
      device: phone
    - name: deployed
      count: 3
      kernel: 4
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
    gossip: 981ms
    strategy: gossipsub
    page: 23
    limits:
      journal_waiting: 2
      replica_debts: 2
    rollback_window: 1.046s
  disk:
    strict: 2ms
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes overlay fail
    - checker: overlay
      why: shrunk to what makes overlay fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  charters:
    - space: project
    - space: lobby
  rollout:
    groups:
      - deployed
      - owners
    check: 1.693s
    expiry: 1m16.019s
    publish:
      - at: 1m26.008s
        rotate_key: true
      - at: 1m29.032s
        release: "6"
        percent: 100
      - at: 5m18.895s
        withdraw: "6"
    offline_key: true
plan: |
  calm 5m21.932s
  end 8m15.891483098s
  sample 7.482s
  sample 11.482s
  sample 19.482s
  sample 35.482s
  sample 1m7.482s
  sample 1m25.637s
  sample 1m26.155s
  sample 1m30.155s
  sample 1m36.715s
  sample 1m40.715s
  sample 1m48.715s
  sample 2m4.715s
  sample 2m36.715s
  sample 3m40.715s
  sample 5m16.492s
  sample 5m17.932s
  sample 5m21.932s
  sample 5m25.932s
  sample 5m29.932s
  sample 5m33.932s
  sample 5m37.932s
  sample 5m41.932s
  sample 5m45.932s
  sample 5m49.932s
  sample 5m53.932s
  sample 5m57.932s
  sample 6m1.932s
  sample 6m5.932s
  sample 6m9.932s
  sample 6m13.932s
  sample 6m17.932s
  sample 6m21.932s
  sample 6m25.932s
  sample 6m29.932s
  sample 6m33.932s
  sample 6m37.932s
  sample 6m41.932s
  sample 6m45.932s
  sample 6m49.932s
  sample 6m53.932s
  sample 6m57.932s
  sample 7m1.932s
  sample 7m5.932s
  sample 7m9.932s
  sample 7m13.932s
  sample 7m17.932s
  sample 7m21.932s
  sample 7m25.932s
  sample 7m29.932s
  sample 7m33.932s
  sample 7m37.932s
  sample 7m41.932s
  sample 7m45.932s
  sample 7m49.932s
  sample 7m53.932s
  sample 7m57.932s
  sample 8m1.932s
  sample 8m5.932s
  sample 8m9.932s
  sample 8m13.932s
  script 3 chat identity=8e7365f52f1df0fdef944d21a369a9c1791087b3dbb37c3bf74ef2a14ba4d58c space=3ea330b3af22fdc3437e4eada5fc31f18064bdeb1b733f6a09bd7005f15c300c opens=1 reacts=true watch=no times=2.968s rename=0.12 twice=0.19 searchable=yes
  script 9 chat identity=5cf67419f5e4f3e870c7fc091534a92b113f12db14c57bafb710b3ef25c28adf space=089f7d65ba3f8267ad782f3f6a051d2c85373a616572dea12e284c0785461b18 opens=1 reacts=true watch=no times="2.87s 1m28.526s 5m17.291s 5m17.444s 5m18.579s" rename=0.12 twice=0.19 searchable=yes
  script 1 chat identity=30b6feb47da9336a7fefd5f42190c3ea03f27213aa0ebbfeb3e5db2944731782 space=089f7d65ba3f8267ad782f3f6a051d2c85373a616572dea12e284c0785461b18 opens=0 reacts=true watch=no times=1m28.061s rename=0.12 twice=0.19 searchable=yes
  script 2 chat identity=75980a95957bf616deb055801748d7d3e5112d276de67bfdc97b7a9f91a33c2e space=089f7d65ba3f8267ad782f3f6a051d2c85373a616572dea12e284c0785461b18 opens=0 reacts=true watch=no times="1m26.378s 5m21.09s" rename=0.12 twice=0.19 searchable=yes
  script 5 chat identity=510456af4806c0394717e8bf5c9cd2ed82afbb30adfd9e1ab8cab48b9d96b66e space=3ea330b3af22fdc3437e4eada5fc31f18064bdeb1b733f6a09bd7005f15c300c opens=0 reacts=true watch=no times=1m31.572s rename=0.12 twice=0.19 searchable=yes
  script 6 chat identity=49912cb233ac428677791007a694fe36b1bf63b7a3c139374c3d2512593782d5 space=089f7d65ba3f8267ad782f3f6a051d2c85373a616572dea12e284c0785461b18 opens=0 reacts=true watch=no times="" rename=0.12 twice=0.19 searchable=yes
  script 8 chat identity=60e31c6a0afd17ad88268600e1c857e91f4aa545ed92e03500b748db25809a67 space=3ea330b3af22fdc3437e4eada5fc31f18064bdeb1b733f6a09bd7005f15c300c opens=0 reacts=true watch=no times=1m28.652s rename=0.12 twice=0.19 searchable=yes
  script 10 chat identity=148a3dd3daac388141656c700a7729cdf6200e5e46d68459177d6b2cbc559f7a space=3ea330b3af22fdc3437e4eada5fc31f18064bdeb1b733f6a09bd7005f15c300c opens=0 reacts=true watch=no times="2.085s 2.714s 1m25.953s 1m26.81s 1m29.905s 5m16.63s 5m20.666s" rename=0.12 twice=0.19 searchable=yes
  script 11 chat identity=1037fa648e59f5d8c2673b0fb29a3d0483a7da3711b177f571be8ece5e9ff539 space=089f7d65ba3f8267ad782f3f6a051d2c85373a616572dea12e284c0785461b18 opens=0 reacts=true watch=no times="" rename=0.12 twice=0.19 searchable=yes
  script 13 chat identity=bfea650a493d69b96df97f4b616c2ae5e654ccb785e3744aadb00e0ab9125a8e space=089f7d65ba3f8267ad782f3f6a051d2c85373a616572dea12e284c0785461b18 opens=0 reacts=true watch=no times=5m20.113s rename=0.12 twice=0.19 searchable=yes
  script 14 chat identity=8ebc21d9871ff6d8ab2a4ce75444cad4b9c870d22c2d972cc6d08cbf5955a353 space=3ea330b3af22fdc3437e4eada5fc31f18064bdeb1b733f6a09bd7005f15c300c opens=0 reacts=true watch=no times="1m30.841s 5m18.431s" rename=0.12 twice=0.19 searchable=yes
  script 4 chat identity=aef3c4214b9bf00476a5f2f45018c4bfd893ea3842a51845b1f8291465f07209 space=3ea330b3af22fdc3437e4eada5fc31f18064bdeb1b733f6a09bd7005f15c300c opens=0 reacts=true watch=no times="1m31.764s 1m31.899s" rename=0.12 twice=0.19 searchable=yes
  script 7 chat identity=a0aec5f4275510e2e9340bf27b8402842bfa434bc331d5d483d2f0df9c22f012 space=089f7d65ba3f8267ad782f3f6a051d2c85373a616572dea12e284c0785461b18 opens=0 reacts=true watch=no times="1m31.779s 5m21.343s" rename=0.12 twice=0.19 searchable=yes
  script 12 chat identity=855fcdb63e79fdc0b6e740c60f200547da123c3bfa9e38e9a68bc0416266d8de space=089f7d65ba3f8267ad782f3f6a051d2c85373a616572dea12e284c0785461b18 opens=0 reacts=true watch=no times="1m32.205s 1m32.282s" rename=0.12 twice=0.19 searchable=yes
  fault tab-crash 3.02238001s 3.256295316s hosts=4
  fault tab-crash 1m30.096688122s 1m30.466792474s hosts=4
  fault tab-crash 5m18.277605101s 5m18.648664732s hosts=4
  fault tab-crash 1m25.725218377s 1m25.827184954s hosts=7
  fault tab-crash 1m30.52026008s 1m30.580537344s hosts=7
  fault tab-crash 5m19.351052181s 5m19.50164208s hosts=7
  fault tab-crash 1m27.398228034s 1m27.511806488s hosts=12
  fault tab-crash 1m31.786487898s 1m32.030049363s hosts=12
  fault tab-crash 5m20.145296676s 5m20.250410312s hosts=12
  fault restored-disk 1m29.061754552s 1m29.149914453s hosts=12 backup=1m27.393s
  fault bad-hosting 0s 5m18.234s hosts=4,7,12 serves=forged-rotation
  fault tab-crash 1m27.334873798s 1m27.796015716s hosts=2
  fault tab-crash 1m28.678459309s 1m28.963892275s hosts=2
  fault tab-crash 1m30.643157779s 1m30.737477606s hosts=2
  fault tab-crash 1m27.279250509s 1m27.431876694s hosts=4
  fault tab-crash 1m28.89538436s 1m29.147989605s hosts=4
  fault tab-crash 1m30.55868181s 1m30.827553514s hosts=4
  fault tab-crash 1m27.533800976s 1m27.940685344s hosts=5
  fault tab-crash 1m29.20914326s 1m29.64922299s hosts=5
  fault tab-crash 1m30.294200847s 1m30.447188385s hosts=5
  fault tab-crash 1m27.536767118s 1m28.012997475s hosts=6
  fault tab-crash 1m29.20291111s 1m29.381734275s hosts=6
  fault tab-crash 1m30.191120429s 1m30.683268069s hosts=6
  fault tab-crash 1m27.263215386s 1m27.323874362s hosts=8
  fault tab-crash 1m29.001430764s 1m29.16742731s hosts=8
  fault tab-crash 1m30.580226213s 1m30.711229582s hosts=8
  fault tab-crash 1m27.539216905s 1m28.039448201s hosts=9
  fault tab-crash 1m28.830087144s 1m28.963090551s hosts=9
  fault tab-crash 1m30.442041876s 1m30.664449963s hosts=9
  fault tab-crash 1m27.499822851s 1m27.656002771s hosts=11
  fault tab-crash 1m29.050581021s 1m29.232127796s hosts=11
  fault tab-crash 1m30.643213712s 1m30.912993059s hosts=11
  fault tab-crash 1m27.371952118s 1m27.569330365s hosts=12
  fault tab-crash 1m28.621669224s 1m28.777108303s hosts=12
  fault tab-crash 1m30.438435487s 1m30.514007435s hosts=12
  fault power-loss 1.016s 5m20.899s hosts=1-2,5-6,8,10-11,13-14 after send nth=2 on=1-2,5-6,8,10-11,13-14 for=265.569614ms
  fault full-disk 2.699s 5m16.708s hosts=4,7,12 room=967 reported=true
  fault tab-crash 1m32.373575442s 1m32.486531541s hosts=3
  fault tab-crash 5m18.766712453s 5m19.122421689s hosts=9
# lgos-sim may replace this file unless you edit or rename it. Checksum: f694b27853c4
