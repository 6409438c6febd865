# Two phones relay a burst to their meshes before they have measured their uplinks of 64 kbit/s. Only the shared window limits it.
lgos-sim-plan: 1
seed: 4252933911734550
nodes: 22
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 22
  duration: 38s
  sample: 9.5s
  network:
    kind: regions
    jitter: 0.13
    loss: 0.01
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      all: true
      role: owner
      device: laptop
    - name: people
      all: true
      role: member
      device: phone
    - name: travellers
      count: 2
      all: true
      role: member
      device: laptop
      up: 64 kbit/s
      down: 512 kbit/s
    - name: unlucky
      count: 4
      all: true
      role: member
      device: laptop
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: spares
      count: 3
      all: true
      beacon: true
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: false-accuser
    - name: beacons
      count: 3
      all: true
      beacon: true
    - name: operator
      count: 1
      all: true
      role: owner
    - name: refuge
      count: 3
      all: true
      beacon: true
  work:
    - kind: tasks
      workers:
        - people
        - unlucky
      validators:
        - validators
      requesters:
        - owners
        - liars
      tasks: 26
      kernels:
        - analyze_task_groups
        - analyze_ranks
        - analyze_components
      verify:
        - validator
      quorum: 3
      priorities:
        - 4
        - 9
        - 0
      deadline: 1m0s
      lease: 2.148s
      linked: 0.63
    - kind: apps
      groups:
        - owners
        - people
        - travellers
      apps:
        - goals
        - messenger
        - goals
      operations: 159
      trash: 0.32
      erases: 0.23
      assigns: 0.15
      tokens: true
      final: 1.0
    - kind: move
      by:
        - owners
      to:
        - spares
      at: 12.035s
    - kind: upgrade
      groups:
        - owners
      at: 4.118s
      retention: 1m0s
    - kind: broadcasts
      groups:
        - travellers
      operations: 87
      begin: 32.23s
      every: 45ms
      bytes: 1195
    - kind: broadcasts
      groups:
        - people
      operations: 73
      begin: 32.23s
      every: 54ms
      bytes: 4383
  faults:
    - kind: gpu-loss
      groups:
        - unlucky
      begin: 5.19s
      end: 34s
    - kind: full-disk
      groups:
        - beacons
      begin: 5.833s
      end: 21.921s
      room: 932
      reclaim: 6.372s
      reported: true
    - kind: offline
      groups:
        - travellers
      begin: 32.23s
      end: 36.187s
    - kind: power-loss
      groups:
        - refuge
      begin: 6.762s
      end: 6.782s
      lasting: true
      restart:
        least: 20ms
  node:
    kernel: 6
    strategy: gossipsub
  durable: 1e-12
  waive:
    - checker: compatibility
      why: a generated scenario need not give it anything to check
    - checker: policy
      why: a generated scenario need not give it anything to check
    - checker: agreement
      why: a generated scenario need not give it anything to check
    - checker: no-framing
      why: a generated scenario need not give it anything to check
    - checker: evidence
      why: a generated scenario need not give it anything to check
    - checker: confidentiality
      why: a generated scenario need not give it anything to check
    - checker: compute
      why: a generated scenario need not give it anything to check
    - checker: linearizability
      why: a generated scenario need not give it anything to check
    - checker: availability
      why: a generated scenario need not give it anything to check
    - checker: finality
      why: a generated scenario need not give it anything to check
    - checker: overlay
      why: a generated scenario need not give it anything to check
    - checker: eclipse
      why: a generated scenario need not give it anything to check
    - checker: conservation
      why: a generated scenario need not give it anything to check
    - checker: reconciliation
      why: a generated scenario need not give it anything to check
    - checker: bounds
      why: a generated scenario need not give it anything to check
    - checker: signaling
      why: a generated scenario need not give it anything to check
    - checker: rollout
      why: a generated scenario need not give it anything to check
    - checker: agents
      why: a generated scenario need not give it anything to check
    - checker: intent
      why: a generated scenario need not give it anything to check
    - checker: kept
      why: a generated scenario need not give it anything to check
    - checker: secret
      why: a generated scenario need not give it anything to check
    - checker: gone
      why: a generated scenario need not give it anything to check
    - checker: migration
      why: a generated scenario need not give it anything to check
    - checker: upgrade
      why: a generated scenario need not give it anything to check
    - checker: history
      why: a generated scenario need not give it anything to check
  durable_why: in so small a run, one restart of an author can cost most of the replies
  searchable: true
  steps:
    - {at: 6.353s, by: operator, do: place_space, with: {acks: 2, beacons: [refuge]}, reply: [any]}
    - {at: 10.286s, by: operator, do: force_checkpoint, with: {beacons: [beacons]}, reply: [any]}
  placements:
    - space: project
      "on":
        - beacons
      beacons: 3
  charters:
    - space: project
      version: 2
plan: |
  calm 38s
  end 9m7.64202s
  sample 9.5s
  sample 19s
  sample 28.5s
  sample 38s
  sample 47.5s
  sample 57s
  sample 1m6.5s
  sample 1m16s
  sample 1m25.5s
  sample 1m35s
  sample 1m44.5s
  sample 1m54s
  sample 2m3.5s
  sample 2m13s
  sample 2m22.5s
  sample 2m32s
  sample 2m41.5s
  sample 2m51s
  sample 3m0.5s
  sample 3m10s
  sample 3m19.5s
  sample 3m29s
  sample 3m38.5s
  sample 3m48s
  sample 3m57.5s
  sample 4m7s
  sample 4m16.5s
  sample 4m26s
  sample 4m35.5s
  sample 4m45s
  sample 4m54.5s
  sample 5m4s
  sample 5m13.5s
  sample 5m23s
  sample 5m32.5s
  sample 5m42s
  sample 5m51.5s
  sample 6m1s
  sample 6m10.5s
  sample 6m20s
  sample 6m29.5s
  sample 6m39s
  sample 6m48.5s
  sample 6m58s
  sample 7m7.5s
  sample 7m17s
  sample 7m26.5s
  sample 7m36s
  sample 7m45.5s
  sample 7m55s
  sample 8m4.5s
  sample 8m14s
  sample 8m23.5s
  sample 8m33s
  sample 8m42.5s
  sample 8m52s
  sample 9m1.5s
  script 2 core-probe identity=852d4cc92b90597504c6f551cd251b0494a740dfe6428b950cc8a5970acd1eca space=4a7d8cb6af72451f77a5f4b41aa8113677209f4e3cda1f5906a649c3aa37938f attach=true quorum=true
  script 5 core-probe identity=9048e71345a5d9e621ce38df21f80d867d0034c952162105d55756b37b277cbd space=4a7d8cb6af72451f77a5f4b41aa8113677209f4e3cda1f5906a649c3aa37938f attach=true quorum=true
  script 6 core-probe identity=f960046c06c344b9d0ed67ec3983425ebd8d9c66c7eea09e1ed4ebd0bedebed2 space=4a7d8cb6af72451f77a5f4b41aa8113677209f4e3cda1f5906a649c3aa37938f attach=true quorum=true
  script 14 tasks identity=9e24440cba5003efd332ca484f65ab6749b9cc1344ac3d62ad859298753e45ad space=4a7d8cb6af72451f77a5f4b41aa8113677209f4e3cda1f5906a649c3aa37938f role=worker validator=yes times=2.95s searchable=yes
  script 10 tasks identity=2e766de569f953d145327d9bde2a3eba1651c10106a94490ee027912520350de space=4a7d8cb6af72451f77a5f4b41aa8113677209f4e3cda1f5906a649c3aa37938f role=worker times=2.002s searchable=yes
  script 16 tasks identity=14f842a01454a52100e40713f72bf6052e413e281844a5a1225bc0915d67898f space=4a7d8cb6af72451f77a5f4b41aa8113677209f4e3cda1f5906a649c3aa37938f role=worker times=2.369s searchable=yes
  script 18 tasks identity=c890666aaad3eeb665f0242376f12e9cb59a0ec28b7da45c914512b713beedba space=4a7d8cb6af72451f77a5f4b41aa8113677209f4e3cda1f5906a649c3aa37938f role=worker times=1.006s searchable=yes
  script 2 tasks identity=852d4cc92b90597504c6f551cd251b0494a740dfe6428b950cc8a5970acd1eca space=4a7d8cb6af72451f77a5f4b41aa8113677209f4e3cda1f5906a649c3aa37938f role=worker times=1.544s searchable=yes
  script 5 tasks identity=9048e71345a5d9e621ce38df21f80d867d0034c952162105d55756b37b277cbd space=4a7d8cb6af72451f77a5f4b41aa8113677209f4e3cda1f5906a649c3aa37938f role=worker times=2.813s searchable=yes
  script 15 tasks identity=c8fc0815dff7801864ab147108ddb324fb2fe2f7d6b471b22183df7f234fbade space=4a7d8cb6af72451f77a5f4b41aa8113677209f4e3cda1f5906a649c3aa37938f role=worker times=2.113s searchable=yes
  script 19 tasks identity=bd5226380ae00388bc5e3036ec57a6420b749f947c0ddc230e013aa2a98cfe2d space=4a7d8cb6af72451f77a5f4b41aa8113677209f4e3cda1f5906a649c3aa37938f role=worker times=2.43s searchable=yes
  script 6 tasks identity=f960046c06c344b9d0ed67ec3983425ebd8d9c66c7eea09e1ed4ebd0bedebed2 space=4a7d8cb6af72451f77a5f4b41aa8113677209f4e3cda1f5906a649c3aa37938f role=requester seed=d5a9972065a16919 kernels="analyze_task_groups analyze_ranks analyze_components" size=16 verify=validator quorum=3 priorities="4 9 0" deadline=60000 lease=2148 linked=0.63 times="10.68s 14.572s 16.66s 17.264s 18.66s 19.252s 20.421s 22.835s 23.252s 24.896s 25.05s 28.877s 29.568s 30.501s 30.73s 31.061s" searchable=yes
  script 22 tasks identity=130ce6b07c1987376c8a7c58e9f96670d2e30fd1d0230a5234e16369011e03d5 space=4a7d8cb6af72451f77a5f4b41aa8113677209f4e3cda1f5906a649c3aa37938f role=requester seed=b7ee95da110ac291 kernels="analyze_task_groups analyze_ranks analyze_components" size=16 verify=validator quorum=3 priorities="4 9 0" deadline=60000 lease=2148 linked=0.63 times="12.807s 13.308s 16.415s 19.267s 22.574s 23.2s 24.287s 25.005s 28.514s 28.684s" searchable=yes
  script 6 apps identity=f960046c06c344b9d0ed67ec3983425ebd8d9c66c7eea09e1ed4ebd0bedebed2 space=4a7d8cb6af72451f77a5f4b41aa8113677209f4e3cda1f5906a649c3aa37938f apps="goals messenger goals" role=owner others="7c83b7da7006895588ae010d53645a845ba51851aa51bda575efcce9ec43e398 bd50473f0939caf5c4c263acfe8bd76fbb8cd32f62c7be76357a611218680128 c756bafea94774fadf1a2dc68ce6c55973f4fdcc1c7f4580fbac171e0789b08a 76e0a945f026dc932e4fe6f563bc7645ecb04941f77466b286442ce12cf2aa53 7eb17ce1334a5688d5368cac9e01ff1dd581c5b5ba668740396229ed4a2f56ca" first=true agents=false byzantine=false canaries=no times="2.6s 3.401s 4.091s 7.858s 10.758s 11.703s 13.168s 14.381s 15.377s 16.099s 20.406s 20.568s 21.105s 21.221s 22.311s 23.261s 24.552s 24.7s 25.211s 25.343s 25.428s 25.573s 26.347s 27.203s 29.173s 29.498s 33.331s 33.769s 33.817s 34.23s 36.59s 37.363s" final=1 trash=0.32 erases=0.23 assigns=0.15 tokens=yes searchable=yes
  script 10 apps identity=2e766de569f953d145327d9bde2a3eba1651c10106a94490ee027912520350de space=4a7d8cb6af72451f77a5f4b41aa8113677209f4e3cda1f5906a649c3aa37938f apps="goals messenger goals" role=member others="bd50473f0939caf5c4c263acfe8bd76fbb8cd32f62c7be76357a611218680128 c756bafea94774fadf1a2dc68ce6c55973f4fdcc1c7f4580fbac171e0789b08a 76e0a945f026dc932e4fe6f563bc7645ecb04941f77466b286442ce12cf2aa53 7eb17ce1334a5688d5368cac9e01ff1dd581c5b5ba668740396229ed4a2f56ca 4628f866698c4c53db6a983a82f6f62658d4fdff605b2672178de1994e263eea" first=false agents=false byzantine=false canaries=no times="2.769s 3.265s 3.405s 6.299s 6.671s 8.821s 9.004s 9.891s 10.884s 11.742s 12.003s 14.907s 15.209s 19.194s 23.536s 26.124s 30.096s 30.098s 32.294s 33.235s 33.579s 36.563s 37.23s 37.572s" final=1 trash=0.32 erases=0.23 assigns=0.15 tokens=yes searchable=yes
  script 16 apps identity=14f842a01454a52100e40713f72bf6052e413e281844a5a1225bc0915d67898f space=4a7d8cb6af72451f77a5f4b41aa8113677209f4e3cda1f5906a649c3aa37938f apps="goals messenger goals" role=member others="c756bafea94774fadf1a2dc68ce6c55973f4fdcc1c7f4580fbac171e0789b08a 76e0a945f026dc932e4fe6f563bc7645ecb04941f77466b286442ce12cf2aa53 7eb17ce1334a5688d5368cac9e01ff1dd581c5b5ba668740396229ed4a2f56ca 4628f866698c4c53db6a983a82f6f62658d4fdff605b2672178de1994e263eea 7c83b7da7006895588ae010d53645a845ba51851aa51bda575efcce9ec43e398" first=false agents=false byzantine=false canaries=no times="2.799s 3.353s 7.927s 9.002s 11.91s 12.469s 14.505s 15.117s 15.223s 16.219s 17.712s 20.7s 21.336s 21.652s 22.229s 22.411s 23.852s 23.987s 24.266s 24.786s 27.318s 27.39s 27.426s 29.847s 30.186s 31.684s 32.629s 33.855s" final=1 trash=0.32 erases=0.23 assigns=0.15 tokens=yes searchable=yes
  script 18 apps identity=c890666aaad3eeb665f0242376f12e9cb59a0ec28b7da45c914512b713beedba space=4a7d8cb6af72451f77a5f4b41aa8113677209f4e3cda1f5906a649c3aa37938f apps="goals messenger goals" role=member others="76e0a945f026dc932e4fe6f563bc7645ecb04941f77466b286442ce12cf2aa53 7eb17ce1334a5688d5368cac9e01ff1dd581c5b5ba668740396229ed4a2f56ca 4628f866698c4c53db6a983a82f6f62658d4fdff605b2672178de1994e263eea 7c83b7da7006895588ae010d53645a845ba51851aa51bda575efcce9ec43e398 bd50473f0939caf5c4c263acfe8bd76fbb8cd32f62c7be76357a611218680128" first=false agents=false byzantine=false canaries=no times="2.336s 3.091s 4.585s 10.002s 12.126s 14.085s 14.236s 14.652s 17.449s 25.862s 26.342s 26.595s 27.714s 27.805s 27.923s 30.192s 30.331s 32.391s 34.555s 34.701s 35.379s 36.592s 37.259s" final=1 trash=0.32 erases=0.23 assigns=0.15 tokens=yes searchable=yes
  script 9 apps identity=ed34c78d1117646d89a84c0aeec0e4e6081b19194e5755b511ae3999778dd708 space=4a7d8cb6af72451f77a5f4b41aa8113677209f4e3cda1f5906a649c3aa37938f apps="goals messenger goals" role=member others="7eb17ce1334a5688d5368cac9e01ff1dd581c5b5ba668740396229ed4a2f56ca 4628f866698c4c53db6a983a82f6f62658d4fdff605b2672178de1994e263eea 7c83b7da7006895588ae010d53645a845ba51851aa51bda575efcce9ec43e398 bd50473f0939caf5c4c263acfe8bd76fbb8cd32f62c7be76357a611218680128 c756bafea94774fadf1a2dc68ce6c55973f4fdcc1c7f4580fbac171e0789b08a" first=false agents=false byzantine=false canaries=no times="2.004s 2.254s 6.841s 7.511s 9.183s 10.857s 12.255s 14.46s 15.605s 15.741s 16.915s 17.532s 17.843s 19.013s 19.24s 22.875s 24.271s 24.523s 27.195s 29.46s 31.864s 32.881s 34.992s 37.771s" final=1 trash=0.32 erases=0.23 assigns=0.15 tokens=yes searchable=yes
  script 11 apps identity=7a79c611bbf8616719988334bfffe22cc0f08b9afe9f151abde37cf42932f4e5 space=4a7d8cb6af72451f77a5f4b41aa8113677209f4e3cda1f5906a649c3aa37938f apps="goals messenger goals" role=member others="4628f866698c4c53db6a983a82f6f62658d4fdff605b2672178de1994e263eea 7c83b7da7006895588ae010d53645a845ba51851aa51bda575efcce9ec43e398 bd50473f0939caf5c4c263acfe8bd76fbb8cd32f62c7be76357a611218680128 c756bafea94774fadf1a2dc68ce6c55973f4fdcc1c7f4580fbac171e0789b08a 76e0a945f026dc932e4fe6f563bc7645ecb04941f77466b286442ce12cf2aa53" first=false agents=false byzantine=false canaries=no times="2.13s 2.483s 2.857s 4.983s 5.096s 5.374s 5.53s 12.636s 16.092s 16.751s 18.832s 19.308s 20.173s 22.514s 23.541s 23.582s 23.714s 23.791s 23.806s 25.615s 29.249s 29.4s 30.103s 30.726s 32.47s 33.402s 33.616s 35.821s" final=1 trash=0.32 erases=0.23 assigns=0.15 tokens=yes searchable=yes
  script 6 move identity=f960046c06c344b9d0ed67ec3983425ebd8d9c66c7eea09e1ed4ebd0bedebed2 space=4a7d8cb6af72451f77a5f4b41aa8113677209f4e3cda1f5906a649c3aa37938f times=12.035s to=1,7,13 acks=2 searchable=yes
  script 6 upgrade identity=f960046c06c344b9d0ed67ec3983425ebd8d9c66c7eea09e1ed4ebd0bedebed2 space=4a7d8cb6af72451f77a5f4b41aa8113677209f4e3cda1f5906a649c3aa37938f times="4.118s 5.118s 6.118s 7.118s 8.118s 9.118s 10.118s 11.118s 12.118s 13.118s 14.118s 15.118s 16.118s 17.118s 18.118s 19.118s 20.118s 21.118s 22.118s 23.118s 24.118s 25.118s 26.118s 27.118s 28.118s 29.118s 30.118s 31.118s 32.118s 33.118s 34.118s 35.118s 36.118s 37.118s" retention_ms=60000 searchable=yes
  script 9 broadcasts identity=ed34c78d1117646d89a84c0aeec0e4e6081b19194e5755b511ae3999778dd708 space=4a7d8cb6af72451f77a5f4b41aa8113677209f4e3cda1f5906a649c3aa37938f times="32.23s 32.275s 32.32s 32.365s 32.5s 32.545s 32.68s 32.86s 32.995s 33.13s 33.175s 33.22s 33.4s 33.625s 33.805s 33.85s 34.03s 34.075s 34.12s 34.21s 34.39s 34.48s 34.525s 34.57s 34.615s 34.795s 34.84s 34.93s 34.975s 35.065s 35.11s 35.155s 35.2s 35.245s 35.29s 35.425s 35.56s 35.605s 35.785s 35.875s 35.965s" bytes=1195 searchable=yes
  script 11 broadcasts identity=7a79c611bbf8616719988334bfffe22cc0f08b9afe9f151abde37cf42932f4e5 space=4a7d8cb6af72451f77a5f4b41aa8113677209f4e3cda1f5906a649c3aa37938f times="32.41s 32.455s 32.59s 32.635s 32.725s 32.77s 32.815s 32.905s 32.95s 33.04s 33.085s 33.265s 33.31s 33.355s 33.445s 33.49s 33.535s 33.58s 33.67s 33.715s 33.76s 33.895s 33.94s 33.985s 34.165s 34.255s 34.3s 34.345s 34.435s 34.66s 34.705s 34.75s 34.885s 35.02s 35.335s 35.38s 35.47s 35.515s 35.65s 35.695s 35.74s 35.83s 35.92s 36.01s 36.055s 36.1s" bytes=1195 searchable=yes
  script 10 broadcasts identity=2e766de569f953d145327d9bde2a3eba1651c10106a94490ee027912520350de space=4a7d8cb6af72451f77a5f4b41aa8113677209f4e3cda1f5906a649c3aa37938f times="32.23s 32.284s 32.392s 32.446s 32.662s 32.716s 32.824s 32.878s 33.04s 33.364s 33.472s 33.526s 33.688s 33.742s 33.796s 33.85s 34.012s 34.066s 34.552s 34.714s 34.876s 34.984s 35.038s 35.146s 35.2s 35.254s 35.308s 35.416s 35.524s 35.578s 35.74s 35.794s" bytes=4383 searchable=yes
  script 16 broadcasts identity=14f842a01454a52100e40713f72bf6052e413e281844a5a1225bc0915d67898f space=4a7d8cb6af72451f77a5f4b41aa8113677209f4e3cda1f5906a649c3aa37938f times="32.5s 32.554s 32.986s 33.094s 33.148s 33.202s 33.31s 33.418s 33.58s 33.634s 33.904s 33.958s 34.12s 34.174s 34.768s 34.93s 35.092s 35.47s 35.686s" bytes=4383 searchable=yes
  script 18 broadcasts identity=c890666aaad3eeb665f0242376f12e9cb59a0ec28b7da45c914512b713beedba space=4a7d8cb6af72451f77a5f4b41aa8113677209f4e3cda1f5906a649c3aa37938f times="32.338s 32.608s 32.77s 32.932s 33.256s 34.228s 34.282s 34.336s 34.39s 34.444s 34.498s 34.606s 34.66s 34.822s 35.362s 35.632s 35.848s 35.902s 35.956s 36.01s 36.064s 36.118s" bytes=4383 searchable=yes
  script 8 step name=number-1 times=6.353s space=project do=place_space with="{\"acks\":2,\"beacons\":[\"refuge\"]}" reply=any
  script 8 step name=number-2 times=10.286s space=project do=force_checkpoint with="{\"beacons\":[\"beacons\"]}" reply=any
  fault gpu-loss 5.19s 34s hosts=2,5,15,19
  fault full-disk 5.833s 21.921s hosts=3,17,20 room=932 reclaim=6.372s reported=true
  fault offline 32.23s 36.187s from=9,11 to=1-22
  fault power-loss 6.762s 6.782s hosts=4,12,21 lasting on=4,12,21
