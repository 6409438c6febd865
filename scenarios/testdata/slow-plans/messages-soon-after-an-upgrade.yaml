# convergence: messages are ordered by time from the upgrade on, not from the next sample.
lgos-sim-plan: 1
seed: 2974431608194169
nodes: 5
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 5
  duration: 15s
  sample: 3.75s
  network:
    kind: regions
    jitter: 0.19
    congestion: true
    transport: webrtc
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
    - name: liars
      count: 1
      all: true
      role: admin
      device: laptop
      liar:
        kind: misfit
        gap: 268ms
    - name: beacons
      count: 1
      all: true
      beacon: true
  work:
    - kind: collisions
      groups:
        - owners
        - people
      apps:
        - chat
        - storage
        - compute
      operations: 73
      final: 1.0
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - links
        - chat
      operations: 112
      trash: 0.39
      erases: 0.25
      curates: 0.15
      tokens: true
      final: 1.0
    - kind: upgrade
      groups:
        - owners
      at: 8.714s
      retention: 10m0s
  faults:
    - kind: reorder
      share: 0.57
      begin: 572ms
      end: 12.084s
      reorder: 0.58
    - kind: bad-disk
      groups:
        - beacons
      begin: 9.365s
      end: 14.42s
      records: 0.58
      are: vanished
      restart:
        least: 50ms
        most: 758ms
  node:
    kernel: 6
    fanout: 2
    strategy: flood
    limits:
      journal_refused: 2
      replica_debts: 2
      quorum_writes: 1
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
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      version: 2
plan: |
  calm 15s
  end 1m28.61944s
  sample 3.75s
  sample 7.5s
  sample 11.25s
  sample 15s
  sample 18.75s
  sample 22.5s
  sample 26.25s
  sample 30s
  sample 33.75s
  sample 37.5s
  sample 41.25s
  sample 45s
  sample 48.75s
  sample 52.5s
  sample 56.25s
  sample 1m0s
  sample 1m3.75s
  sample 1m7.5s
  sample 1m11.25s
  sample 1m15s
  sample 1m18.75s
  sample 1m22.5s
  sample 1m26.25s
  script 5 collisions identity=638c90b1a187c780ff7b6eea44a1aea7241287ec2579c2b315d72f4feebbdca0 space=885f2894b32b74212dad08d292e9a77e9bffa3c460668ca4ed56b5efea2be164 apps="chat storage compute" users="f735367f54bd4768f2528dc601e59053246703de98ecc89f9bc0cec3d88eae3d 4fdb5a1e0034b4603cc8613b13fbba4f738f1b46cbd1a9ac7b1a1b32061fb308 7cbf70aca069c828428e064fb3d2872e1115860c9a281be8a67a364337206390" common=6379891673907834123 together="7.179s 8.453s 9.078s 10.027s 12.391s 14.088s" times="2.566s 2.822s 3.047s 4.04s 4.089s 4.636s 6.115s 6.141s 6.518s 7.179s 7.488s 8.195s 8.31s 8.314s 8.453s 8.899s 9.078s 9.218s 9.721s 9.758s 9.978s 10.027s 11.198s 12.391s 12.991s 14.088s" release=6 final=1
  script 1 collisions identity=fb4a4447262fdcdb0c99d37abb01a8f56859c17aa2a3afd4bee58d8c303a4b31 space=885f2894b32b74212dad08d292e9a77e9bffa3c460668ca4ed56b5efea2be164 apps="chat storage compute" users="f735367f54bd4768f2528dc601e59053246703de98ecc89f9bc0cec3d88eae3d 4fdb5a1e0034b4603cc8613b13fbba4f738f1b46cbd1a9ac7b1a1b32061fb308 7cbf70aca069c828428e064fb3d2872e1115860c9a281be8a67a364337206390" common=6379891673907834123 together="7.179s 8.453s 9.078s 10.027s 12.391s 14.088s" times="2.721s 3.907s 4.613s 5.42s 5.819s 6.043s 6.375s 6.718s 7.179s 7.985s 8.32s 8.453s 9.078s 9.356s 9.485s 10.027s 11.254s 11.317s 11.869s 12.074s 12.106s 12.111s 12.312s 12.391s 13.242s 13.543s 14.088s" release=6 final=1
  script 2 collisions identity=248565b44cd03fbc46f463042273039f3aa9012de95eaecae7122f68ed44f99c space=885f2894b32b74212dad08d292e9a77e9bffa3c460668ca4ed56b5efea2be164 apps="chat storage compute" users="f735367f54bd4768f2528dc601e59053246703de98ecc89f9bc0cec3d88eae3d 4fdb5a1e0034b4603cc8613b13fbba4f738f1b46cbd1a9ac7b1a1b32061fb308 7cbf70aca069c828428e064fb3d2872e1115860c9a281be8a67a364337206390" common=6379891673907834123 together="7.179s 8.453s 9.078s 10.027s 12.391s 14.088s" times="3.378s 4.314s 5.074s 7.179s 8.038s 8.121s 8.414s 8.453s 8.769s 9.078s 9.243s 10.027s 10.864s 11.122s 12.391s 12.508s 13.149s 14.088s 14.638s 14.994s" release=6 final=1
  script 5 apps identity=638c90b1a187c780ff7b6eea44a1aea7241287ec2579c2b315d72f4feebbdca0 space=885f2894b32b74212dad08d292e9a77e9bffa3c460668ca4ed56b5efea2be164 apps="links chat" role=owner others="4fdb5a1e0034b4603cc8613b13fbba4f738f1b46cbd1a9ac7b1a1b32061fb308 7cbf70aca069c828428e064fb3d2872e1115860c9a281be8a67a364337206390" first=true agents=false byzantine=false canaries=no times="2.869s 3.424s 3.432s 3.476s 3.922s 4.437s 4.72s 4.869s 4.914s 4.98s 5.39s 5.571s 5.844s 6.278s 6.42s 6.472s 6.785s 7.126s 7.291s 7.847s 8.525s 8.611s 8.709s 9.644s 10.012s 10.069s 10.317s 10.467s 10.716s 11.076s 11.35s 11.424s 11.563s 12.105s 12.394s 12.455s 13.259s 13.833s 14.162s" final=1 trash=0.39 erases=0.25 curates=0.15 tokens=yes
  script 1 apps identity=fb4a4447262fdcdb0c99d37abb01a8f56859c17aa2a3afd4bee58d8c303a4b31 space=885f2894b32b74212dad08d292e9a77e9bffa3c460668ca4ed56b5efea2be164 apps="links chat" role=member others="7cbf70aca069c828428e064fb3d2872e1115860c9a281be8a67a364337206390 f735367f54bd4768f2528dc601e59053246703de98ecc89f9bc0cec3d88eae3d" first=false agents=false byzantine=false canaries=no times="2.229s 2.356s 2.677s 4.185s 4.227s 4.456s 4.529s 5.349s 6.071s 6.636s 7.486s 7.507s 7.526s 7.654s 7.997s 8.018s 8.484s 8.556s 9.629s 9.937s 10.32s 11.045s 11.049s 11.467s 11.744s 12.093s 12.352s 12.842s 13.704s 13.773s 14.465s" final=1 trash=0.39 erases=0.25 curates=0.15 tokens=yes
  script 2 apps identity=248565b44cd03fbc46f463042273039f3aa9012de95eaecae7122f68ed44f99c space=885f2894b32b74212dad08d292e9a77e9bffa3c460668ca4ed56b5efea2be164 apps="links chat" role=member others="f735367f54bd4768f2528dc601e59053246703de98ecc89f9bc0cec3d88eae3d 4fdb5a1e0034b4603cc8613b13fbba4f738f1b46cbd1a9ac7b1a1b32061fb308" first=false agents=false byzantine=false canaries=no times="2.082s 2.386s 2.447s 2.512s 2.785s 3.312s 3.463s 4.813s 5.067s 5.215s 5.331s 5.535s 5.591s 5.64s 6.275s 6.577s 6.906s 6.909s 7.227s 7.835s 8.144s 8.319s 8.472s 8.552s 9.083s 9.147s 9.382s 10.444s 10.663s 10.944s 10.994s 11.411s 11.602s 11.895s 12.385s 12.669s 13.744s 13.906s 14.486s 14.627s 14.757s 14.765s" final=1 trash=0.39 erases=0.25 curates=0.15 tokens=yes
  script 5 upgrade identity=638c90b1a187c780ff7b6eea44a1aea7241287ec2579c2b315d72f4feebbdca0 space=885f2894b32b74212dad08d292e9a77e9bffa3c460668ca4ed56b5efea2be164 times="8.714s 9.714s 10.714s 11.714s 12.714s 13.714s 14.714s" retention_ms=600000
  fault reorder 572ms 12.084s hosts=3-5 reorder=0.58 hold=200ms
  fault bad-disk 11.157447877s 11.34153482s hosts=4 records=0.58 are=vanished
