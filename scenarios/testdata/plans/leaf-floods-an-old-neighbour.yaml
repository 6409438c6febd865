# A leaf has a backlog of writes, and its best neighbour runs a release before 5. It must not send them again whenever the link's
# credit returns. With unlimited bandwidth that never ends, and the run uses up its memory.
lgos-sim-plan: 1
seed: 302189627838740
nodes: 7
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 7
  duration: 14s
  sample: 3.5s
  network:
    kind: lognormal
    jitter: 0.04
    duplicate: 0.1
  spaces:
    - project
  groups:
    - name: owners
      count: 1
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
      kernel: 3
      all: true
      role: member
      device: laptop
  work:
    - kind: broadcasts
      groups:
        - owners
        - people
        - deployed
      operations: 29
      begin: 6.748s
      every: 83.356321ms
      bytes: 24576
    - kind: edits
      groups:
        - owners
        - people
      operations: 39
    - kind: apps
      groups:
        - owners
        - people
        - deployed
      apps:
        - chat
        - editor
      operations: 126
      canaries: true
      photos: 0.1
      tokens: true
    - kind: races
      groups:
        - owners
        - people
        - deployed
      operations: 19
  faults:
    - kind: tab-crash
      groups:
        - deployed
      begin: 2.201s
      end: 14s
      times: 2
      restart:
        least: 50ms
        most: 400ms
    - kind: corrupt
      share: 0.44
      begin: 3.364s
      end: 13.33s
      corrupt: 0.13
    - kind: full-disk
      groups:
        - deployed
      begin: 182ms
      end: 10.882s
      reclaim: 2.428s
    - kind: tab-crash
      groups:
        - people
      begin: 4.707s
      end: 14s
      times: 2
      restart:
        least: 50ms
        most: 400ms
  node:
    kernel: 6
    page: 23
    limits:
      snapshot_threshold: 1
      compaction_threshold: 4
  disk:
    strict: 37ms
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
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      sealed: joined
  rollout:
    groups:
      - deployed
    check: 1.754s
    publish:
      - at: 3.177s
        release: "6"
        percent: 100
      - at: 7.119s
        rollback: "3"
plan: |
  calm 14s
  end 1m57.580941936s
  sample 3.5s
  sample 7s
  sample 10.5s
  sample 14s
  sample 17.5s
  sample 21s
  sample 24.5s
  sample 28s
  sample 31.5s
  sample 35s
  sample 38.5s
  sample 42s
  sample 45.5s
  sample 49s
  sample 52.5s
  sample 56s
  sample 59.5s
  sample 1m3s
  sample 1m6.5s
  sample 1m10s
  sample 1m13.5s
  sample 1m17s
  sample 1m20.5s
  sample 1m24s
  sample 1m27.5s
  sample 1m31s
  sample 1m34.5s
  sample 1m38s
  sample 1m41.5s
  sample 1m45s
  sample 1m48.5s
  sample 1m52s
  sample 1m55.5s
  script 4 broadcasts identity=f48f2eaf48904782b5be8023e396efb82ff4f860493484a41895780de4d9e2e2 space=388fc81bf53df2e0e7ae1a04dbef1a785cb197690389617fee036c9758bbb754 times="6.998s 7.915s 7.998s 8.165s 8.248s 8.332s 8.498s 8.582s 8.749s 8.999s" bytes=24576 searchable=yes
  script 2 broadcasts identity=1fc940f0991d9a8bad5e6df3a298e8978ea739fd664fee2677a44e733358fe2f space=388fc81bf53df2e0e7ae1a04dbef1a785cb197690389617fee036c9758bbb754 times="6.831s 7.165s 7.331s 7.665s 7.748s 7.832s 8.915s" bytes=24576 searchable=yes
  script 6 broadcasts identity=f088f2bf9a531d959ed2374da3b6a44cc2d8c56adf0040242710b1f8e37fbccb space=388fc81bf53df2e0e7ae1a04dbef1a785cb197690389617fee036c9758bbb754 times="6.748s 8.415s 8.665s" bytes=24576 searchable=yes
  script 7 broadcasts identity=f5f3d9fa4609cbf7d214f6f62e17548dfc556cccfbd62c29657cd97ff07d4230 space=388fc81bf53df2e0e7ae1a04dbef1a785cb197690389617fee036c9758bbb754 times="7.498s 9.082s" bytes=24576 searchable=yes
  script 1 broadcasts identity=9e403e9ce782b94d5fe43d611fadddade9813c15b283eead392a6dbd07fc6745 space=388fc81bf53df2e0e7ae1a04dbef1a785cb197690389617fee036c9758bbb754 times="7.415s 7.582s" bytes=24576 searchable=yes
  script 5 broadcasts identity=f42eac0d1aebdc0ab981184d8de70e1a3a290fae18a633a67050612b866c18c9 space=388fc81bf53df2e0e7ae1a04dbef1a785cb197690389617fee036c9758bbb754 times="6.915s 7.081s 7.248s 8.082s 8.832s" bytes=24576 searchable=yes
  script 4 edits identity=f48f2eaf48904782b5be8023e396efb82ff4f860493484a41895780de4d9e2e2 space=388fc81bf53df2e0e7ae1a04dbef1a785cb197690389617fee036c9758bbb754 opens=true moderates=true times="2.84s 2.84s 5.737s 10.545s 10.545s 10.776s" searchable=yes
  script 2 edits identity=1fc940f0991d9a8bad5e6df3a298e8978ea739fd664fee2677a44e733358fe2f space=388fc81bf53df2e0e7ae1a04dbef1a785cb197690389617fee036c9758bbb754 opens=false moderates=false times="3.306s 5.737s 8.222s 9.075s 9.075s 10.68s 10.776s 10.776s 11.532s 11.532s" searchable=yes
  script 6 edits identity=f088f2bf9a531d959ed2374da3b6a44cc2d8c56adf0040242710b1f8e37fbccb space=388fc81bf53df2e0e7ae1a04dbef1a785cb197690389617fee036c9758bbb754 opens=false moderates=false times="2.84s 2.84s 3.306s 5.737s 8.222s 8.222s 9.075s 9.075s 10.545s 10.545s 10.68s 10.776s 11.532s" searchable=yes
  script 7 edits identity=f5f3d9fa4609cbf7d214f6f62e17548dfc556cccfbd62c29657cd97ff07d4230 space=388fc81bf53df2e0e7ae1a04dbef1a785cb197690389617fee036c9758bbb754 opens=false moderates=false times="3.306s 3.306s 5.737s 8.222s 9.322s 9.322s 9.322s 9.322s 10.68s 10.68s" searchable=yes
  script 4 apps identity=f48f2eaf48904782b5be8023e396efb82ff4f860493484a41895780de4d9e2e2 space=388fc81bf53df2e0e7ae1a04dbef1a785cb197690389617fee036c9758bbb754 apps="chat editor" role=owner others="152025e8a4171e716a4d088e2e98130617f7d0326d60d785bb1822184ca51dfb 986e593eb272b36b7284a3f00d1e37ec49629c6397e1aec2a08bec765bd47e2c d457738eacf2f94f8721576247259d1ee75e118cfc1910bd3e092cff48e2688a" first=true agents=false byzantine=false canaries=yes times="2.585s 2.644s 2.76s 2.776s 2.885s 3.119s 3.524s 3.701s 4.157s 4.894s 4.927s 5.395s 5.421s 5.579s 5.998s 6.144s 7.19s 7.574s 7.633s 7.753s 8.249s 8.339s 8.441s 8.624s 8.864s 9.361s 9.523s 9.604s 9.649s 9.7s 10.114s 10.12s 10.125s 10.596s 10.734s 11.009s 11.391s 11.45s 11.687s 12.267s 13.053s 13.755s" tokens=yes searchable=yes
  script 2 apps identity=1fc940f0991d9a8bad5e6df3a298e8978ea739fd664fee2677a44e733358fe2f space=388fc81bf53df2e0e7ae1a04dbef1a785cb197690389617fee036c9758bbb754 apps="chat editor" role=member others="986e593eb272b36b7284a3f00d1e37ec49629c6397e1aec2a08bec765bd47e2c d457738eacf2f94f8721576247259d1ee75e118cfc1910bd3e092cff48e2688a 715b0fcfe7829f042402c3ac9aa5afc8e2975591472aa9e27ec7e6447b1d1ec4" first=false agents=false byzantine=false canaries=yes times="2.068s 2.563s 3.902s 4.064s 4.386s 5.041s 5.217s 5.823s 6.06s 6.907s 7.155s 7.319s 7.509s 7.823s 8.594s 8.596s 8.612s 8.707s 8.84s 9.271s 9.951s 10.301s 10.339s 10.364s 10.384s 10.902s 11.812s 11.943s 12.543s 12.583s 12.872s 13.076s 13.556s 13.646s" photos=0.1 tokens=yes searchable=yes
  script 6 apps identity=f088f2bf9a531d959ed2374da3b6a44cc2d8c56adf0040242710b1f8e37fbccb space=388fc81bf53df2e0e7ae1a04dbef1a785cb197690389617fee036c9758bbb754 apps="chat editor" role=member others="d457738eacf2f94f8721576247259d1ee75e118cfc1910bd3e092cff48e2688a 715b0fcfe7829f042402c3ac9aa5afc8e2975591472aa9e27ec7e6447b1d1ec4 152025e8a4171e716a4d088e2e98130617f7d0326d60d785bb1822184ca51dfb" first=false agents=false byzantine=false canaries=yes times="2.211s 2.317s 4.603s 5.019s 5.142s 5.346s 5.686s 6.67s 6.774s 7.138s 7.524s 7.635s 7.648s 8.218s 8.366s 8.735s 9.065s 9.887s 10.193s 10.229s 10.239s 11.253s 11.977s 12.637s 12.967s 13.039s 13.865s 13.903s" photos=0.1 tokens=yes searchable=yes
  script 7 apps identity=f5f3d9fa4609cbf7d214f6f62e17548dfc556cccfbd62c29657cd97ff07d4230 space=388fc81bf53df2e0e7ae1a04dbef1a785cb197690389617fee036c9758bbb754 apps="chat editor" role=member others="715b0fcfe7829f042402c3ac9aa5afc8e2975591472aa9e27ec7e6447b1d1ec4 152025e8a4171e716a4d088e2e98130617f7d0326d60d785bb1822184ca51dfb 986e593eb272b36b7284a3f00d1e37ec49629c6397e1aec2a08bec765bd47e2c" first=false agents=false byzantine=false canaries=yes times="2.218s 3.27s 3.761s 4.493s 5.931s 6.209s 6.366s 6.657s 6.932s 6.971s 7.742s 7.895s 8.069s 8.315s 9.177s 10.492s 11.103s 11.728s 13.026s 13.247s 13.866s 14s" photos=0.1 tokens=yes searchable=yes
  script 4 races identity=f48f2eaf48904782b5be8023e396efb82ff4f860493484a41895780de4d9e2e2 space=388fc81bf53df2e0e7ae1a04dbef1a785cb197690389617fee036c9758bbb754 release=4 within=5ms spare=11.2s peers="2 6 7 1 3 5" devices="" times="3.679s 11.616s 13.046s" searchable=yes
  script 2 races identity=1fc940f0991d9a8bad5e6df3a298e8978ea739fd664fee2677a44e733358fe2f space=388fc81bf53df2e0e7ae1a04dbef1a785cb197690389617fee036c9758bbb754 release=6 within=5ms spare=11.2s peers="6 7 1 3 5 4" devices="" times="3.027s 6.059s 8.958s" searchable=yes
  script 6 races identity=f088f2bf9a531d959ed2374da3b6a44cc2d8c56adf0040242710b1f8e37fbccb space=388fc81bf53df2e0e7ae1a04dbef1a785cb197690389617fee036c9758bbb754 release=6 within=5ms spare=11.2s peers="7 1 3 5 4 2" devices="" times="5.976s 13.45s" searchable=yes
  script 7 races identity=f5f3d9fa4609cbf7d214f6f62e17548dfc556cccfbd62c29657cd97ff07d4230 space=388fc81bf53df2e0e7ae1a04dbef1a785cb197690389617fee036c9758bbb754 release=6 within=5ms spare=11.2s peers="1 3 5 4 2 6" devices="" times="3.056s 6.459s" searchable=yes
  script 1 races identity=9e403e9ce782b94d5fe43d611fadddade9813c15b283eead392a6dbd07fc6745 space=388fc81bf53df2e0e7ae1a04dbef1a785cb197690389617fee036c9758bbb754 release=3 within=5ms spare=11.2s peers="3 5 4 2 6 7" devices="" times="9.142s 9.698s 12.957s" searchable=yes
  script 3 races identity=a37a6cb4af7f6fcedf4cf24e90a7b9c91bc1dc24b6786c774c7b7c4f4b335dc9 space=388fc81bf53df2e0e7ae1a04dbef1a785cb197690389617fee036c9758bbb754 release=3 within=5ms spare=11.2s peers="5 4 2 6 7 1" devices="" times="6.038s 6.789s 8.548s 12.921s 13.429s 13.461s" searchable=yes
  script 5 races identity=f42eac0d1aebdc0ab981184d8de70e1a3a290fae18a633a67050612b866c18c9 space=388fc81bf53df2e0e7ae1a04dbef1a785cb197690389617fee036c9758bbb754 release=3 within=5ms spare=11.2s peers="4 2 6 7 1 3" devices="" times="" searchable=yes
  fault tab-crash 2.412419355s 2.811885416s hosts=1
  fault tab-crash 8.717362478s 8.865264903s hosts=1
  fault tab-crash 4.1642514s 4.28142711s hosts=3
  fault tab-crash 12.494770348s 12.570102273s hosts=3
  fault tab-crash 2.301616107s 2.560444605s hosts=5
  fault tab-crash 9.531775806s 9.603807495s hosts=5
  fault corrupt 3.364s 13.33s hosts=1,4,6 corrupt=0.13
  fault full-disk 182ms 10.882s hosts=1,3,5 reclaim=2.428s
  fault tab-crash 6.811366313s 7.144226069s hosts=2
  fault tab-crash 13.343061765s 13.419595464s hosts=2
  fault tab-crash 7.523186271s 7.658161698s hosts=6
  fault tab-crash 13.062119073s 13.174750865s hosts=6
  fault tab-crash 5.319105641s 5.382317471s hosts=7
  fault tab-crash 10.079648131s 10.197587814s hosts=7
