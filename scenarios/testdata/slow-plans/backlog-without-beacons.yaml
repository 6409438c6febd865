# A backlog of 380 kB and some photos wait for an uplink of 128 kbit/s, in a space without beacons.
lgos-sim-plan: 1
seed: 1856026900504904
nodes: 6
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 6
  duration: 20s
  sample: 5s
  network:
    kind: fixed
    latency: 60ms
    jitter: 0.21
    loss: 0.02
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
      device: laptop
      index: true
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 128 kbit/s
      down: 512 kbit/s
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: squatter
        future: true
        focus: true
  work:
    - kind: collisions
      groups:
        - owners
        - people
        - travellers
      apps:
        - links
        - media
        - hub
      operations: 119
    - kind: apps
      groups:
        - owners
        - people
        - travellers
      apps:
        - links
        - chat
      operations: 84
      agents: true
      canaries: true
      closes: 0.2
      curates: 0.15
      tokens: true
    - kind: upgrade
      groups:
        - owners
      at: 3.567s
      retention: 2m0s
    - kind: broadcasts
      groups:
        - travellers
      operations: 95
      begin: 8.383s
      every: 108ms
      bytes: 2863
    - kind: apps
      groups:
        - owners
        - travellers
      apps:
        - chat
      operations: 21
      canaries: true
      trash: 0.15
      photos: 0.5
      tokens: true
  faults:
    - kind: torn-step
      groups:
        - owners
      begin: 2.283s
      end: 19.912s
      restart:
        least: 50ms
        most: 383ms
    - kind: restored-disk
      share: 0.23
      begin: 10.889s
      end: 16.134s
      backup: 9.902s
      at_once: 1
      restart:
        least: 50ms
        most: 382ms
    - kind: offline
      groups:
        - travellers
      begin: 8.383s
      end: 18.649s
    - kind: tab-crash
      groups:
        - people
      begin: 12.386s
      end: 20s
      times: 2
      restart:
        least: 50ms
        most: 400ms
  node:
    kernel: 6
    gossip: 577ms
    strategy: flood
    limits:
      journal_waiting: 2
      journal_refused: 2
      broadcast_announcements: 1
      replica_debts: 1
      snapshot_threshold: 1
      compaction_threshold: 2
  disk:
    strict: 32ms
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
  charters:
    - space: project
      sealed: joined
      version: 2
plan: |
  calm 20s
  end 3m17.9994s
  sample 5s
  sample 10s
  sample 15s
  sample 20s
  sample 25s
  sample 30s
  sample 35s
  sample 40s
  sample 45s
  sample 50s
  sample 55s
  sample 1m0s
  sample 1m5s
  sample 1m10s
  sample 1m15s
  sample 1m20s
  sample 1m25s
  sample 1m30s
  sample 1m35s
  sample 1m40s
  sample 1m45s
  sample 1m50s
  sample 1m55s
  sample 2m0s
  sample 2m5s
  sample 2m10s
  sample 2m15s
  sample 2m20s
  sample 2m25s
  sample 2m30s
  sample 2m35s
  sample 2m40s
  sample 2m45s
  sample 2m50s
  sample 2m55s
  sample 3m0s
  sample 3m5s
  sample 3m10s
  sample 3m15s
  script 4 collisions identity=64a0a50af25c6c38f72012027566e2cd9b36b8c59ddf2c06f7ebe4d551f31f2b space=128e346cf2aa63d708214f5fb29ebb88b691cd966c4cfe3bbb65c58e7e1b2bf7 apps="links media hub" users="c9322db44b8d3cd2a3005516b4179544cd5c8abde9340d59d08c7bf2a9396c06 0de5bcff0a6b31d1f193fe226af0f824054822e501eb06d3a6e245100da32807 6e6465640ec9a97de42267549aa1eef0d97fd8c49dc5efda691bd330a457381a e14551b329418ec5328427b6634536b7da073989ffd668c8112a76968da055f6 974f63a45333d65d1b971efb2b85eccd3fa600ada390045eb000724ef7192f8c" common=809867735708655746 together="4.965s 8.75s 12.019s 17.082s 17.504s" times="2.077s 2.737s 3.07s 3.905s 4.033s 4.965s 5.762s 5.809s 7.517s 7.796s 8.522s 8.75s 10.785s 11.806s 12.019s 12.114s 12.776s 12.9s 13.371s 14.151s 17.082s 17.504s 18.092s" release=6 searchable=yes
  script 1 collisions identity=eb13a1f9316a5a99e12d5ddb6c0c6cbc529a2ca7d52e97dfcce4d5890ce3302f space=128e346cf2aa63d708214f5fb29ebb88b691cd966c4cfe3bbb65c58e7e1b2bf7 apps="links media hub" users="c9322db44b8d3cd2a3005516b4179544cd5c8abde9340d59d08c7bf2a9396c06 0de5bcff0a6b31d1f193fe226af0f824054822e501eb06d3a6e245100da32807 6e6465640ec9a97de42267549aa1eef0d97fd8c49dc5efda691bd330a457381a e14551b329418ec5328427b6634536b7da073989ffd668c8112a76968da055f6 974f63a45333d65d1b971efb2b85eccd3fa600ada390045eb000724ef7192f8c" common=809867735708655746 together="4.965s 8.75s 12.019s 17.082s 17.504s" times="2.295s 2.665s 2.671s 3.137s 3.286s 3.35s 3.708s 3.941s 4.285s 4.626s 4.965s 6.232s 7.424s 8.693s 8.75s 8.933s 8.973s 9.111s 11.379s 12.019s 12.921s 15.336s 15.633s 17.082s 17.504s" release=6 searchable=yes
  script 2 collisions identity=7bc13885d6d317b9c6c4fa470ad103f5f361654e4e123c6683cf62241654d775 space=128e346cf2aa63d708214f5fb29ebb88b691cd966c4cfe3bbb65c58e7e1b2bf7 apps="links media hub" users="c9322db44b8d3cd2a3005516b4179544cd5c8abde9340d59d08c7bf2a9396c06 0de5bcff0a6b31d1f193fe226af0f824054822e501eb06d3a6e245100da32807 6e6465640ec9a97de42267549aa1eef0d97fd8c49dc5efda691bd330a457381a e14551b329418ec5328427b6634536b7da073989ffd668c8112a76968da055f6 974f63a45333d65d1b971efb2b85eccd3fa600ada390045eb000724ef7192f8c" common=809867735708655746 together="4.965s 8.75s 12.019s 17.082s 17.504s" times="3.427s 4.215s 4.682s 4.794s 4.965s 5.921s 7.575s 8.75s 10.109s 10.77s 11.303s 12.019s 12.025s 13.425s 14.932s 15.634s 16.695s 16.872s 17.082s 17.504s 17.788s 18.21s 19.327s" release=6 searchable=yes
  script 6 collisions identity=f7fd9d9961da9d77c801094f6ecb9c3ec60e8b4d2204826e4812d20328c6b39f space=128e346cf2aa63d708214f5fb29ebb88b691cd966c4cfe3bbb65c58e7e1b2bf7 apps="links media hub" users="c9322db44b8d3cd2a3005516b4179544cd5c8abde9340d59d08c7bf2a9396c06 0de5bcff0a6b31d1f193fe226af0f824054822e501eb06d3a6e245100da32807 6e6465640ec9a97de42267549aa1eef0d97fd8c49dc5efda691bd330a457381a e14551b329418ec5328427b6634536b7da073989ffd668c8112a76968da055f6 974f63a45333d65d1b971efb2b85eccd3fa600ada390045eb000724ef7192f8c" common=809867735708655746 together="4.965s 8.75s 12.019s 17.082s 17.504s" times="2.556s 4.965s 5.27s 6.961s 7.108s 7.664s 7.737s 8.75s 12.019s 12.471s 13.687s 13.92s 13.928s 14.414s 16.027s 16.132s 16.832s 17.082s 17.504s 17.656s 19.312s" release=6 searchable=yes
  script 3 collisions identity=c9e1a6c79b036065435f0617a85136a7ed36d5c99b98f5f8b5835552029cc4b5 space=128e346cf2aa63d708214f5fb29ebb88b691cd966c4cfe3bbb65c58e7e1b2bf7 apps="links media hub" users="c9322db44b8d3cd2a3005516b4179544cd5c8abde9340d59d08c7bf2a9396c06 0de5bcff0a6b31d1f193fe226af0f824054822e501eb06d3a6e245100da32807 6e6465640ec9a97de42267549aa1eef0d97fd8c49dc5efda691bd330a457381a e14551b329418ec5328427b6634536b7da073989ffd668c8112a76968da055f6 974f63a45333d65d1b971efb2b85eccd3fa600ada390045eb000724ef7192f8c" common=809867735708655746 together="4.965s 8.75s 12.019s 17.082s 17.504s" times="2.388s 4.472s 4.965s 6.402s 8.196s 8.2s 8.75s 9.887s 10.889s 12.019s 13.159s 13.179s 14.601s 14.692s 14.889s 15.275s 16.435s 16.461s 17.082s 17.237s 17.443s 17.504s 19.5s" release=6 searchable=yes
  script 4 apps identity=64a0a50af25c6c38f72012027566e2cd9b36b8c59ddf2c06f7ebe4d551f31f2b space=128e346cf2aa63d708214f5fb29ebb88b691cd966c4cfe3bbb65c58e7e1b2bf7 apps="links chat" role=owner others="0de5bcff0a6b31d1f193fe226af0f824054822e501eb06d3a6e245100da32807 6e6465640ec9a97de42267549aa1eef0d97fd8c49dc5efda691bd330a457381a e14551b329418ec5328427b6634536b7da073989ffd668c8112a76968da055f6 974f63a45333d65d1b971efb2b85eccd3fa600ada390045eb000724ef7192f8c" first=true agents=true byzantine=false canaries=yes times="3.33s 4.039s 4.282s 6.078s 6.39s 7.767s 7.926s 8.723s 9.098s 10.203s 10.591s 11.345s 11.445s 12.464s 12.936s 13.22s 14.244s 14.925s 15.117s 17.078s 18.098s 18.479s 19.99s" closes=0.2 curates=0.15 tokens=yes searchable=yes
  script 1 apps identity=eb13a1f9316a5a99e12d5ddb6c0c6cbc529a2ca7d52e97dfcce4d5890ce3302f space=128e346cf2aa63d708214f5fb29ebb88b691cd966c4cfe3bbb65c58e7e1b2bf7 apps="links chat" role=member others="6e6465640ec9a97de42267549aa1eef0d97fd8c49dc5efda691bd330a457381a e14551b329418ec5328427b6634536b7da073989ffd668c8112a76968da055f6 974f63a45333d65d1b971efb2b85eccd3fa600ada390045eb000724ef7192f8c c9322db44b8d3cd2a3005516b4179544cd5c8abde9340d59d08c7bf2a9396c06" first=false agents=true byzantine=false canaries=yes times="2.404s 4.742s 5.048s 5.326s 6.889s 9.381s 9.536s 9.733s 17.036s 17.926s 19.079s" closes=0.2 curates=0.15 tokens=yes searchable=yes
  script 2 apps identity=7bc13885d6d317b9c6c4fa470ad103f5f361654e4e123c6683cf62241654d775 space=128e346cf2aa63d708214f5fb29ebb88b691cd966c4cfe3bbb65c58e7e1b2bf7 apps="links chat" role=member others="e14551b329418ec5328427b6634536b7da073989ffd668c8112a76968da055f6 974f63a45333d65d1b971efb2b85eccd3fa600ada390045eb000724ef7192f8c c9322db44b8d3cd2a3005516b4179544cd5c8abde9340d59d08c7bf2a9396c06 0de5bcff0a6b31d1f193fe226af0f824054822e501eb06d3a6e245100da32807" first=false agents=true byzantine=false canaries=yes times="2.068s 2.272s 3.839s 3.861s 3.912s 3.965s 4.835s 7.003s 8.982s 9.992s 10.607s 12.427s 13.882s 15.429s 15.785s 15.823s 16.557s 16.996s 18.851s" closes=0.2 curates=0.15 tokens=yes searchable=yes
  script 6 apps identity=f7fd9d9961da9d77c801094f6ecb9c3ec60e8b4d2204826e4812d20328c6b39f space=128e346cf2aa63d708214f5fb29ebb88b691cd966c4cfe3bbb65c58e7e1b2bf7 apps="links chat" role=member others="974f63a45333d65d1b971efb2b85eccd3fa600ada390045eb000724ef7192f8c c9322db44b8d3cd2a3005516b4179544cd5c8abde9340d59d08c7bf2a9396c06 0de5bcff0a6b31d1f193fe226af0f824054822e501eb06d3a6e245100da32807 6e6465640ec9a97de42267549aa1eef0d97fd8c49dc5efda691bd330a457381a" first=false agents=true byzantine=false canaries=yes times="2.28s 3.585s 4.862s 5.385s 9.211s 9.9s 10.005s 13.115s 13.238s 14.855s 15.194s 15.827s 15.91s 16.594s 19.631s 19.872s" closes=0.2 curates=0.15 tokens=yes searchable=yes
  script 3 apps identity=c9e1a6c79b036065435f0617a85136a7ed36d5c99b98f5f8b5835552029cc4b5 space=128e346cf2aa63d708214f5fb29ebb88b691cd966c4cfe3bbb65c58e7e1b2bf7 apps="links chat" role=member others="c9322db44b8d3cd2a3005516b4179544cd5c8abde9340d59d08c7bf2a9396c06 0de5bcff0a6b31d1f193fe226af0f824054822e501eb06d3a6e245100da32807 6e6465640ec9a97de42267549aa1eef0d97fd8c49dc5efda691bd330a457381a e14551b329418ec5328427b6634536b7da073989ffd668c8112a76968da055f6" first=false agents=true byzantine=false canaries=yes times="2.726s 2.747s 3.006s 6.005s 7.321s 9.946s 12.221s 12.384s 13.941s 14.183s 15.056s 15.082s 16.919s 17.527s 19.833s" closes=0.2 curates=0.15 tokens=yes searchable=yes
  script 4 upgrade identity=64a0a50af25c6c38f72012027566e2cd9b36b8c59ddf2c06f7ebe4d551f31f2b space=128e346cf2aa63d708214f5fb29ebb88b691cd966c4cfe3bbb65c58e7e1b2bf7 times="3.567s 4.567s 5.567s 6.567s 7.567s 8.567s 9.567s 10.567s 11.567s 12.567s 13.567s 14.567s 15.567s 16.567s 17.567s 18.567s 19.567s" retention_ms=120000 searchable=yes
  script 3 broadcasts identity=c9e1a6c79b036065435f0617a85136a7ed36d5c99b98f5f8b5835552029cc4b5 space=128e346cf2aa63d708214f5fb29ebb88b691cd966c4cfe3bbb65c58e7e1b2bf7 times="8.383s 8.491s 8.599s 8.707s 8.815s 8.923s 9.031s 9.139s 9.247s 9.355s 9.463s 9.571s 9.679s 9.787s 9.895s 10.003s 10.111s 10.219s 10.327s 10.435s 10.543s 10.651s 10.759s 10.867s 10.975s 11.083s 11.191s 11.299s 11.407s 11.515s 11.623s 11.731s 11.839s 11.947s 12.055s 12.163s 12.271s 12.379s 12.487s 12.595s 12.703s 12.811s 12.919s 13.027s 13.135s 13.243s 13.351s 13.459s 13.567s 13.675s 13.783s 13.891s 13.999s 14.107s 14.215s 14.323s 14.431s 14.539s 14.647s 14.755s 14.863s 14.971s 15.079s 15.187s 15.295s 15.403s 15.511s 15.619s 15.727s 15.835s 15.943s 16.051s 16.159s 16.267s 16.375s 16.483s 16.591s 16.699s 16.807s 16.915s 17.023s 17.131s 17.239s 17.347s 17.455s 17.563s 17.671s 17.779s 17.887s 17.995s 18.103s 18.211s 18.319s 18.427s 18.535s" bytes=2863 searchable=yes
  script 4 apps identity=64a0a50af25c6c38f72012027566e2cd9b36b8c59ddf2c06f7ebe4d551f31f2b space=128e346cf2aa63d708214f5fb29ebb88b691cd966c4cfe3bbb65c58e7e1b2bf7 apps=chat role=owner others=974f63a45333d65d1b971efb2b85eccd3fa600ada390045eb000724ef7192f8c first=true agents=false byzantine=false canaries=yes times="6.24s 6.942s 7.493s 7.596s 8.367s 8.513s 10.89s 11.39s 12.291s 13.861s 14.418s 16.182s 19.478s 19.891s" trash=0.15 photos=0.5 tokens=yes searchable=yes
  script 3 apps identity=c9e1a6c79b036065435f0617a85136a7ed36d5c99b98f5f8b5835552029cc4b5 space=128e346cf2aa63d708214f5fb29ebb88b691cd966c4cfe3bbb65c58e7e1b2bf7 apps=chat role=member others=c9322db44b8d3cd2a3005516b4179544cd5c8abde9340d59d08c7bf2a9396c06 first=false agents=false byzantine=false canaries=yes times="2.768s 3.546s 4.429s 11.268s 13.345s 14.619s 18.854s" trash=0.15 photos=0.5 tokens=yes searchable=yes
  fault torn-step 6.595757867s 15.410257867s hosts=4 restart=332.09612ms
  fault restored-disk 13.276224972s 13.545717562s hosts=1 backup=9.902s
  fault offline 8.383s 18.649s from=3 to=1-6
  fault tab-crash 14.423227113s 14.601003012s hosts=1
  fault tab-crash 16.793627415s 17.043534194s hosts=1
  fault tab-crash 14.531289314s 14.694214036s hosts=2
  fault tab-crash 18.903159092s 19.049313431s hosts=2
  fault tab-crash 12.930625538s 13.087656918s hosts=6
  fault tab-crash 16.666248513s 16.908775891s hosts=6
