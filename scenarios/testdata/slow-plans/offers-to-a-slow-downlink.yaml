# Offers that time out are relayed by every neighbour, until they fill a downlink of 64 kbit/s.
lgos-sim-plan: 1
seed: 2064939122378715
nodes: 16
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 16
  duration: 32s
  sample: 8s
  network:
    kind: regions
    jitter: 0.36
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
    nat:
      full_cone: 0.5
      restricted: 0.5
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
      up: 1 Mbit/s
      down: 64 kbit/s
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: absentees
      count: 1
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: later-release
    - name: beacons
      count: 3
      all: true
      beacon: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
    - name: devices
      count: 1
      all: true
      role: member
      device: laptop
  work:
    - kind: tasks
      workers:
        - people
      validators:
        - validators
      requesters:
        - owners
      tasks: 24
      burst: 1
      verify:
        - adaptive
        - validator
      priorities:
        - 0
        - 9
      deadline: 1m0s
      retries: 1
      canaries: true
    - kind: chat
      groups:
        - owners
        - people
        - travellers
        - absentees
      operations: 44
      channels: 1
      watch: true
      rename: 0.17
      refile: 0.06
      canaries: true
      final: 1.0
    - kind: finality
      groups:
        - owners
        - people
        - travellers
        - absentees
      operations: 12
    - kind: typing
      groups:
        - owners
        - people
        - travellers
        - absentees
      edits: 131
      canaries: true
    - kind: races
      groups:
        - owners
        - people
        - travellers
        - absentees
      operations: 35
      devices:
        - devices
    - kind: broadcasts
      groups:
        - people
      operations: 98
      begin: 19.231s
      every: 100ms
      bytes: 1387
  faults:
    - kind: offline
      groups:
        - signaling
        - owners
      begin: 10.699s
      end: 12.761s
    - kind: full-disk
      groups:
        - validators
        - owners
      begin: 5.5s
      end: 18.957s
      reclaim: 2.189s
    - kind: tab-crash
      share: 0.51
      begin: 12.8s
      end: 16.09s
      times: 2
      restart:
        least: 50ms
        most: 767ms
    - kind: tab-crash
      groups:
        - liars
        - owners
      begin: 18.88s
      end: 21.934s
      times: 1
      restart:
        least: 50ms
        most: 677ms
    - kind: power-loss
      groups:
        - beacons
      begin: 5.23s
      end: 16.66s
      trigger:
        before: send
        nth: 4
      times: 1
      restart:
        least: 50ms
        most: 2.771s
    - kind: offline
      groups:
        - absentees
      begin: 8.246s
      end: 20.44s
    - kind: offline
      groups:
        - people
      begin: 8.246s
      end: 12.402s
    - kind: power-loss
      groups:
        - owners
        - people
      begin: 14.08s
      end: 16.08s
      restart:
        least: 50ms
        most: 400ms
    - kind: offline
      groups:
        - travellers
      begin: 19.231s
      end: 29.042s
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
  placements:
    - space: project
      "on":
        - beacons
      beacons: 3
  charters:
    - space: project
      sealed: joined
      retention: 15s
plan: |
  calm 32s
  end 14m20.88392s
  sample 8s
  sample 16s
  sample 24s
  sample 32s
  sample 40s
  sample 48s
  sample 56s
  sample 1m4s
  sample 1m12s
  sample 1m20s
  sample 1m28s
  sample 1m36s
  sample 1m44s
  sample 1m52s
  sample 2m0s
  sample 2m8s
  sample 2m16s
  sample 2m24s
  sample 2m32s
  sample 2m40s
  sample 2m48s
  sample 2m56s
  sample 3m4s
  sample 3m12s
  sample 3m20s
  sample 3m28s
  sample 3m36s
  sample 3m44s
  sample 3m52s
  sample 4m0s
  sample 4m8s
  sample 4m16s
  sample 4m24s
  sample 4m32s
  sample 4m40s
  sample 4m48s
  sample 4m56s
  sample 5m4s
  sample 5m12s
  sample 5m20s
  sample 5m28s
  sample 5m36s
  sample 5m44s
  sample 5m52s
  sample 6m0s
  sample 6m8s
  sample 6m16s
  sample 6m24s
  sample 6m32s
  sample 6m40s
  sample 6m48s
  sample 6m56s
  sample 7m4s
  sample 7m12s
  sample 7m20s
  sample 7m28s
  sample 7m36s
  sample 7m44s
  sample 7m52s
  sample 8m0s
  sample 8m8s
  sample 8m16s
  sample 8m24s
  sample 8m32s
  sample 8m40s
  sample 8m48s
  sample 8m56s
  sample 9m4s
  sample 9m12s
  sample 9m20s
  sample 9m28s
  sample 9m36s
  sample 9m44s
  sample 9m52s
  sample 10m0s
  sample 10m8s
  sample 10m16s
  sample 10m24s
  sample 10m32s
  sample 10m40s
  sample 10m48s
  sample 10m56s
  sample 11m4s
  sample 11m12s
  sample 11m20s
  sample 11m28s
  sample 11m36s
  sample 11m44s
  sample 11m52s
  sample 12m0s
  sample 12m8s
  sample 12m16s
  sample 12m24s
  sample 12m32s
  sample 12m40s
  sample 12m48s
  sample 12m56s
  sample 13m4s
  sample 13m12s
  sample 13m20s
  sample 13m28s
  sample 13m36s
  sample 13m44s
  sample 13m52s
  sample 14m0s
  sample 14m8s
  sample 14m16s
  script 3 tasks identity=22a61bd9d2d5ef3490ec069075fe3a76d861bd84d2a2a93e65676bc106aa4ad5 space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 role=worker validator=yes times=2.223s searchable=yes
  script 1 tasks identity=b03bbd32759ac4d804a0da3158c68fc5a1579895d696fcedb4135e1ec9b187ef space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 role=worker times=2.716s searchable=yes
  script 6 tasks identity=3c346534aac471fb9b116713042c95692b6200cfcbf40afd556626ed1202b4fe space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 role=worker times=1.331s searchable=yes
  script 8 tasks identity=b9ceb5dc465605e3ef51f895809893c768ecf505e41d20971d59da9bf3314828 space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 role=worker times=2.295s searchable=yes
  script 15 tasks identity=c6048bdb99edce5e86c7694a2aee4e17f20f4711ccf122faf41eaf439929313a space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 role=worker times=2.667s searchable=yes
  script 11 tasks identity=73fe494eaeb9985009638d8d058762d4d3c5292a88a2ad1387758e9c1665fb74 space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 role=requester seed=aa8201cc2017395f kernels="matmul.f32 prefixsum.u32 histogram.u32 pagerank.u32 chat.classify cosine.topk matmul.i8 bfs.u32 components.u32 pagerank.step" size=16 verify="adaptive validator" priorities="0 9" deadline=60000 retries=1 canaries=yes times="7.114s 7.897s 8.503s 8.571s 9.403s 9.726s 15.545s 17.103s 17.883s 17.988s 18.987s 19.173s 19.882s 21.572s 22.559s 22.787s 23.109s 25.54s 26.438s 26.478s 26.633s 26.702s 26.907s 27.754s" searchable=yes
  script 11 chat identity=73fe494eaeb9985009638d8d058762d4d3c5292a88a2ad1387758e9c1665fb74 space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 opens=1 reacts=true watch=yes times="21.476s 24.2s 31.721s" rename=0.17 refile=0.06 canaries=yes final=1 searchable=yes
  script 1 chat identity=b03bbd32759ac4d804a0da3158c68fc5a1579895d696fcedb4135e1ec9b187ef space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 opens=0 reacts=true watch=yes times="3.431s 9.604s 11.148s 14.166s 20.287s 23.028s 26.256s" rename=0.17 refile=0.06 canaries=yes final=1 searchable=yes
  script 6 chat identity=3c346534aac471fb9b116713042c95692b6200cfcbf40afd556626ed1202b4fe space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 opens=0 reacts=true watch=yes times=3.243s rename=0.17 refile=0.06 canaries=yes final=1 searchable=yes
  script 8 chat identity=b9ceb5dc465605e3ef51f895809893c768ecf505e41d20971d59da9bf3314828 space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 opens=0 reacts=true watch=yes times="8.825s 13.075s 13.296s 17.046s 21.372s 22.985s 31.792s" rename=0.17 refile=0.06 canaries=yes final=1 searchable=yes
  script 15 chat identity=c6048bdb99edce5e86c7694a2aee4e17f20f4711ccf122faf41eaf439929313a space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 opens=0 reacts=true watch=yes times="5.688s 6.614s 9.474s 10.18s 14.012s 14.19s 16.397s 17.784s 26.342s 29.141s" rename=0.17 refile=0.06 canaries=yes final=1 searchable=yes
  script 10 chat identity=bc986695ac9bc0c2e45e470f0bf74d74294ecbaa47f7bfd5c79965d65da7ad54 space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 opens=0 reacts=true watch=yes times="5.107s 10.503s 11.562s 26.741s" rename=0.17 refile=0.06 canaries=yes final=1 searchable=yes
  script 12 chat identity=8096380449cafff533e6324dfab610406495581dff39e724a3f93a1aeea1d7c0 space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 opens=0 reacts=true watch=yes times="4.8s 4.857s 7.114s 9.535s 9.691s 14.036s 20.368s 26.516s 28.437s" rename=0.17 refile=0.06 canaries=yes final=1 searchable=yes
  script 2 chat identity=b4231ef09ff151fc38655f0b130270e7ade9c9ef7ecf9242fbcd7b433e35cd0b space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 opens=0 reacts=true watch=yes times="10.772s 12.659s 28.197s" rename=0.17 refile=0.06 canaries=yes final=1 searchable=yes
  script 11 finality identity=73fe494eaeb9985009638d8d058762d4d3c5292a88a2ad1387758e9c1665fb74 space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 times=22.826s searchable=yes
  script 10 finality identity=bc986695ac9bc0c2e45e470f0bf74d74294ecbaa47f7bfd5c79965d65da7ad54 space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 times="7.414s 14.571s" searchable=yes
  script 12 finality identity=8096380449cafff533e6324dfab610406495581dff39e724a3f93a1aeea1d7c0 space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 times="4.857s 8.74s 9.033s 9.043s" searchable=yes
  script 2 finality identity=b4231ef09ff151fc38655f0b130270e7ade9c9ef7ecf9242fbcd7b433e35cd0b space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 times="9.015s 12.272s 13.715s 20.9s 31.252s" searchable=yes
  script 11 typing identity=73fe494eaeb9985009638d8d058762d4d3c5292a88a2ad1387758e9c1665fb74 space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 opens=1 marks=true times="16.032s 16.275s 16.41s 17.743s 17.997s 18.2s 18.474s 18.576s 18.832s 18.938s 27.362s 27.473s 27.578s 27.73s 27.92s 28.07s 28.281s 29.211s 29.371s 29.616s" canaries=yes searchable=yes
  script 1 typing identity=b03bbd32759ac4d804a0da3158c68fc5a1579895d696fcedb4135e1ec9b187ef space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 opens=0 marks=true times="2.067s 2.355s 2.48s 2.765s 2.966s 3.265s 8.121s 8.232s 8.342s 8.638s 8.824s 21.902s 22.149s 22.43s 22.652s 22.796s" canaries=yes searchable=yes
  script 6 typing identity=3c346534aac471fb9b116713042c95692b6200cfcbf40afd556626ed1202b4fe space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 opens=0 marks=true times="13.802s 13.913s 14.087s 14.24s 14.534s 14.751s 14.936s 15.14s 15.324s 23.64s 23.799s 23.974s 24.23s 24.38s" canaries=yes searchable=yes
  script 8 typing identity=b9ceb5dc465605e3ef51f895809893c768ecf505e41d20971d59da9bf3314828 space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 opens=0 marks=true times="7.977s 8.163s 8.286s 8.559s 15.254s 15.268s 15.52s 15.621s 15.915s" canaries=yes searchable=yes
  script 15 typing identity=c6048bdb99edce5e86c7694a2aee4e17f20f4711ccf122faf41eaf439929313a space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 opens=0 marks=true times="3.954s 4.155s 4.211s 4.418s 4.443s 4.542s 4.686s 4.754s 4.94s 5.106s 5.331s 5.57s 5.847s 5.97s 6.089s 6.332s 6.536s 6.699s 6.977s 7.525s 7.818s 8.05s 8.208s 8.478s 8.747s 14.966s 15.092s 15.3s 15.587s" canaries=yes searchable=yes
  script 10 typing identity=bc986695ac9bc0c2e45e470f0bf74d74294ecbaa47f7bfd5c79965d65da7ad54 space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 opens=0 marks=true times="12.108s 12.11s 12.291s 12.518s 12.667s 12.783s 12.935s 13.157s 13.439s 20.764s 21.041s 21.245s 21.446s 25.582s 25.686s 25.934s 26.228s 28.642s 28.755s 28.855s" canaries=yes searchable=yes
  script 12 typing identity=8096380449cafff533e6324dfab610406495581dff39e724a3f93a1aeea1d7c0 space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 opens=0 marks=true times="4.092s 4.266s 4.374s 10.614s 10.895s 13.62s 13.836s 14.103s 14.399s 17.385s 17.669s 17.842s 18.108s" canaries=yes searchable=yes
  script 2 typing identity=b4231ef09ff151fc38655f0b130270e7ade9c9ef7ecf9242fbcd7b433e35cd0b space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 opens=0 marks=true times="9.779s 10.027s 10.18s 10.389s 10.677s 10.953s 11.083s 11.371s 31.084s 31.192s" canaries=yes searchable=yes
  script 11 races identity=73fe494eaeb9985009638d8d058762d4d3c5292a88a2ad1387758e9c1665fb74 space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 release=6 within=5ms spare=25.6s peers="1 6 8 15 10 12 2" devices=4 times="24.976s 26.118s" searchable=yes
  script 1 races identity=b03bbd32759ac4d804a0da3158c68fc5a1579895d696fcedb4135e1ec9b187ef space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 release=6 within=5ms spare=25.6s peers="6 8 15 10 12 2 11" devices=4 times="11.687s 15.076s 22.088s 24.527s" searchable=yes
  script 6 races identity=3c346534aac471fb9b116713042c95692b6200cfcbf40afd556626ed1202b4fe space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 release=6 within=5ms spare=25.6s peers="8 15 10 12 2 11 1" devices=4 times="8.987s 16.771s 24.316s 29.895s 30.253s 30.294s 30.796s" searchable=yes
  script 8 races identity=b9ceb5dc465605e3ef51f895809893c768ecf505e41d20971d59da9bf3314828 space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 release=6 within=5ms spare=25.6s peers="15 10 12 2 11 1 6" devices=4 times="9.472s 30.023s" searchable=yes
  script 15 races identity=c6048bdb99edce5e86c7694a2aee4e17f20f4711ccf122faf41eaf439929313a space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 release=6 within=5ms spare=25.6s peers="10 12 2 11 1 6 8" devices=4 times="3.352s 10.901s 11.363s 19.348s 24.363s 24.853s" searchable=yes
  script 10 races identity=bc986695ac9bc0c2e45e470f0bf74d74294ecbaa47f7bfd5c79965d65da7ad54 space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 release=6 within=5ms spare=25.6s peers="12 2 11 1 6 8 15" devices=4 times="7.761s 17.746s 21.012s 26.314s" searchable=yes
  script 12 races identity=8096380449cafff533e6324dfab610406495581dff39e724a3f93a1aeea1d7c0 space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 release=6 within=5ms spare=25.6s peers="2 11 1 6 8 15 10" devices=4 times="3.483s 9.694s 11.357s 14.191s 28.505s" searchable=yes
  script 2 races identity=b4231ef09ff151fc38655f0b130270e7ade9c9ef7ecf9242fbcd7b433e35cd0b space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 release=6 within=5ms spare=25.6s peers="11 1 6 8 15 10 12" devices=4 times="10.316s 10.567s 26.897s 28.093s 31.59s" searchable=yes
  script 4 races identity=4fa6fbc1dbcd6e3a04bbe523d152df969cd34dd9f1f46460f24831606fb7974f space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 searchable=yes
  script 1 broadcasts identity=b03bbd32759ac4d804a0da3158c68fc5a1579895d696fcedb4135e1ec9b187ef space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 times="19.231s 19.331s 19.631s 20.131s 20.431s 20.831s 21.231s 21.431s 22.331s 22.731s 22.831s 23.331s 23.631s 23.931s 24.331s 24.431s 24.631s 24.831s 25.031s 25.431s 25.931s 26.331s 26.831s 28.031s 28.131s 28.731s" bytes=1387 searchable=yes
  script 6 broadcasts identity=3c346534aac471fb9b116713042c95692b6200cfcbf40afd556626ed1202b4fe space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 times="19.531s 19.831s 21.131s 21.331s 21.831s 22.031s 23.031s 23.731s 24.731s 24.931s 25.231s 25.831s 26.131s 26.431s 26.731s 27.431s 27.831s 28.331s 28.431s 28.531s" bytes=1387 searchable=yes
  script 8 broadcasts identity=b9ceb5dc465605e3ef51f895809893c768ecf505e41d20971d59da9bf3314828 space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 times="19.731s 19.931s 20.031s 20.231s 20.331s 20.631s 20.931s 21.531s 21.631s 21.731s 23.131s 23.231s 23.431s 23.831s 24.031s 24.131s 25.131s 25.331s 25.531s 25.631s 25.731s 26.031s 27.131s 27.331s 27.531s 27.731s 28.231s 28.931s" bytes=1387 searchable=yes
  script 15 broadcasts identity=c6048bdb99edce5e86c7694a2aee4e17f20f4711ccf122faf41eaf439929313a space=29c8a3ba71a034ec30136cb4dd8d701780ba85e2a0b6095826785b5f9d56fad3 times="19.431s 20.531s 20.731s 21.031s 21.931s 22.131s 22.231s 22.431s 22.531s 22.631s 22.931s 23.531s 24.231s 24.531s 26.231s 26.531s 26.631s 26.931s 27.031s 27.231s 27.631s 27.931s 28.631s 28.831s" bytes=1387 searchable=yes
  fault offline 10.699s 12.761s from=7,11 to=1-16
  fault full-disk 5.5s 18.957s hosts=3,11 reclaim=2.189s
  fault tab-crash 13.230387938s 13.919929123s hosts=5
  fault tab-crash 14.817020199s 15.18302142s hosts=5
  fault tab-crash 13.456132268s 13.936032992s hosts=7
  fault tab-crash 15.125837264s 15.41156658s hosts=7
  fault tab-crash 13.101173618s 13.7071812s hosts=8
  fault tab-crash 15.099166536s 15.536516239s hosts=8
  fault tab-crash 13.004222484s 13.12518801s hosts=9
  fault tab-crash 14.928213535s 15.138785722s hosts=9
  fault tab-crash 13.449263988s 13.58823621s hosts=10
  fault tab-crash 14.449699016s 14.633702502s hosts=10
  fault tab-crash 13.117866355s 13.747877962s hosts=13
  fault tab-crash 14.681765448s 15.25539136s hosts=13
  fault tab-crash 13.211932378s 13.97433044s hosts=15
  fault tab-crash 15.28176038s 15.958068864s hosts=15
  fault tab-crash 13.672876408s 14.264956405s hosts=16
  fault tab-crash 14.775935141s 15.359735325s hosts=16
  fault tab-crash 19.149692032s 19.611376284s hosts=5
  fault tab-crash 20.301757511s 20.605296697s hosts=11
  fault power-loss 5.23s 16.66s hosts=9,14,16 before send nth=4 on=9,14,16 for=2.598619111s
  fault offline 8.246s 20.44s from=2 to=1-16
  fault offline 8.246s 12.402s from=1,6,8,15 to=1-16
  fault power-loss 14.577770037s 14.75695578s hosts=1,6,8,11,15
  fault offline 19.231s 29.042s from=10,12 to=1-16
