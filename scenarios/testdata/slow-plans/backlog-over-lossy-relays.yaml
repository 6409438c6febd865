# A host with 512 kbit/s has a backlog of 480 kB, and each of its long, lossy paths carries a tenth of that rate.
lgos-sim-plan: 1
seed: 736068709250758
nodes: 12
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 12
  duration: 7m1.496s
  sample: 5.5s
  network:
    kind: regions
    jitter: 0.37
    loss: 0.02
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
    nat:
      port_restricted: 0.4
      symmetric: 0.4
      udp_blocked: 0.2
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
      index: true
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 512 kbit/s
      down: 512 kbit/s
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: movers
      count: 1
      all: true
      role: member
      device: laptop
    - name: phones
      count: 2
      all: true
      device: laptop
    - name: beacons
      count: 1
      all: true
      beacon: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
  work:
    - kind: collisions
      groups:
        - owners
        - people
        - travellers
      apps:
        - graph
        - finality
        - hub
      operations: 101
      shared:
        - shared
      final: 0.5
    - kind: turnover
      groups:
        - owners
        - people
      of:
        - movers
      devices:
        - phones
      operations: 119
      final: 0.1
    - kind: clumsy
      groups:
        - owners
        - people
      operations: 21
    - kind: graph
      groups:
        - owners
        - people
        - travellers
      operations: 39
      canaries: true
    - kind: finality
      groups:
        - owners
        - people
        - travellers
      operations: 14
    - kind: broadcasts
      groups:
        - travellers
      operations: 54
      begin: 8.108s
      every: 225ms
      bytes: 8296
    - kind: apps
      groups:
        - owners
        - travellers
      apps:
        - chat
      operations: 24
      canaries: true
      erases: 0.22
      photos: 0.5
      tokens: true
      final: 1.0
  faults:
    - kind: offline
      groups:
        - owners
      begin: 20.321s
      end: 21.85s
    - kind: hidden-tab
      groups:
        - travellers
      begin: 5.898s
      end: 19.153s
      least: 11.9295s
    - kind: partition
      share: 0.4
      begin: 6.473s
      end: 9.877s
    - kind: bad-disk
      groups:
        - beacons
      begin: 18.632s
      end: 21.882s
      records: 0.51
      are: torn
      restart:
        least: 50ms
        most: 709ms
    - kind: offline
      groups:
        - travellers
      begin: 8.108s
      end: 20.267s
    - kind: tab-crash
      groups:
        - people
      begin: 13.573s
      end: 22s
      times: 2
      restart:
        least: 50ms
        most: 400ms
    - kind: tab-crash
      groups:
        - people
      begin: 5.35s
      end: 22s
      times: 1
      restart:
        least: 50ms
        most: 400ms
  node:
    kernel: 6
    receipts: 1
    limits:
      snapshot_threshold: 16
      compaction_threshold: 4
    membership:
      passive: 10
      cycle: 6.494s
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
  tail: 4m0s
  durable_why: in so small a run, one restart of an author can cost most of the replies
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      sealed: shared
      retention: 1m0s
plan: |
  calm 7m1.496s
  end 11m2.14752s
  sample 10.85s
  sample 16.35s
  sample 27.35s
  sample 49.35s
  sample 1m33.35s
  sample 3m1.35s
  sample 5m57.35s
  sample 6m44.846s
  sample 6m44.996s
  sample 6m50.496s
  sample 6m55.996s
  sample 7m1.496s
  sample 7m6.996s
  sample 7m12.496s
  sample 7m17.996s
  sample 7m23.496s
  sample 7m28.996s
  sample 7m34.496s
  sample 7m39.996s
  sample 7m45.496s
  sample 7m50.996s
  sample 7m56.496s
  sample 8m1.996s
  sample 8m7.496s
  sample 8m12.996s
  sample 8m18.496s
  sample 8m23.996s
  sample 8m29.496s
  sample 8m34.996s
  sample 8m40.496s
  sample 8m45.996s
  sample 8m51.496s
  sample 8m56.996s
  sample 9m2.496s
  sample 9m7.996s
  sample 9m13.496s
  sample 9m18.996s
  sample 9m24.496s
  sample 9m29.996s
  sample 9m35.496s
  sample 9m40.996s
  sample 9m46.496s
  sample 9m51.996s
  sample 9m57.496s
  sample 10m2.996s
  sample 10m8.496s
  sample 10m13.996s
  sample 10m19.496s
  sample 10m24.996s
  sample 10m30.496s
  sample 10m35.996s
  sample 10m41.496s
  sample 10m46.996s
  sample 10m52.496s
  sample 10m57.996s
  script 1 collisions identity=bbab87ce7618ed29162af21d7d342a2f7f770f610523a6ecc4baa1bd9dc19059 space=766561566b5de73c84d1b1ca9032cb8f197319476c6cb04d83a9eb0e00e2c2b6 apps="graph finality hub" users="2b58d4b9cfc30bf7e45fa47b2c9f5cbcbdad9dfdfb871140d8e40094bb1399af 3606af05b27f3391f664bf969f13b86e98f3d0d29f2bde3dfd516d400433f038 eb347c9cfaf165fb14ef4764d8e4292fe6a92dfa797ef4fa64b0b54ac57d103a bc781c887f061fb252e31ddb6c3f51a36c730c87888ae6349454de759c857b36 63f3b366ab1a9d141359d86e17c250bfcce8b574419b1e8ec0598b4659ad664a fd2bdb6681a2495373f1967bb511930ffd71c45bc1483f897f2c14997b3bc85b" common=6683870502128529597 together="6m48.016s 6m48.217s 6m55.704s 6m57.93s" times="2.914s 6m46.097s 6m46.33s 6m46.854s 6m47.552s 6m47.595s 6m48.016s 6m48.217s 6m49.443s 6m52.476s 6m52.505s 6m53.596s 6m54.157s 6m55.704s 6m57.244s 6m57.444s 6m57.93s 7m0.925s 7m1.081s" release=6 final=0.5 searchable=yes
  script 3 collisions identity=1424a67eb5423fb885fda341d0178f64dfbd62f637501d1d577f7dead5762b79 space=766561566b5de73c84d1b1ca9032cb8f197319476c6cb04d83a9eb0e00e2c2b6 apps="graph finality hub" users="2b58d4b9cfc30bf7e45fa47b2c9f5cbcbdad9dfdfb871140d8e40094bb1399af 3606af05b27f3391f664bf969f13b86e98f3d0d29f2bde3dfd516d400433f038 eb347c9cfaf165fb14ef4764d8e4292fe6a92dfa797ef4fa64b0b54ac57d103a bc781c887f061fb252e31ddb6c3f51a36c730c87888ae6349454de759c857b36 63f3b366ab1a9d141359d86e17c250bfcce8b574419b1e8ec0598b4659ad664a fd2bdb6681a2495373f1967bb511930ffd71c45bc1483f897f2c14997b3bc85b" common=6683870502128529597 together="6m48.016s 6m48.217s 6m55.704s 6m57.93s" times="2.055s 6m47.022s 6m48.016s 6m48.217s 6m50.757s 6m51.484s 6m51.84s 6m53.575s 6m55.296s 6m55.704s 6m57.93s 7m1.161s" release=6 final=0.5 searchable=yes
  script 11 collisions identity=4b4ff03506f46059d40bacbe00cd4ab5b3884d62fe79e84130bd2c713f888286 space=766561566b5de73c84d1b1ca9032cb8f197319476c6cb04d83a9eb0e00e2c2b6 apps="graph finality hub" users="2b58d4b9cfc30bf7e45fa47b2c9f5cbcbdad9dfdfb871140d8e40094bb1399af 3606af05b27f3391f664bf969f13b86e98f3d0d29f2bde3dfd516d400433f038 eb347c9cfaf165fb14ef4764d8e4292fe6a92dfa797ef4fa64b0b54ac57d103a bc781c887f061fb252e31ddb6c3f51a36c730c87888ae6349454de759c857b36 63f3b366ab1a9d141359d86e17c250bfcce8b574419b1e8ec0598b4659ad664a fd2bdb6681a2495373f1967bb511930ffd71c45bc1483f897f2c14997b3bc85b" common=6683870502128529597 together="6m48.016s 6m48.217s 6m55.704s 6m57.93s" times="3.446s 5.171s 5.208s 6m48.016s 6m48.217s 6m50.195s 6m53.989s 6m54.911s 6m55.478s 6m55.704s 6m56.701s 6m56.726s 6m57.583s 6m57.93s 6m58.794s 6m59.655s 6m59.97s 7m1.064s 7m1.169s" release=6 final=0.5 searchable=yes
  script 9 collisions identity=2e922150bcf6100f2c81f247775906f4e0b1807e125ba33c3ca6bdbfee215d94 space=766561566b5de73c84d1b1ca9032cb8f197319476c6cb04d83a9eb0e00e2c2b6 apps="graph finality hub" users="2b58d4b9cfc30bf7e45fa47b2c9f5cbcbdad9dfdfb871140d8e40094bb1399af 3606af05b27f3391f664bf969f13b86e98f3d0d29f2bde3dfd516d400433f038 eb347c9cfaf165fb14ef4764d8e4292fe6a92dfa797ef4fa64b0b54ac57d103a bc781c887f061fb252e31ddb6c3f51a36c730c87888ae6349454de759c857b36 63f3b366ab1a9d141359d86e17c250bfcce8b574419b1e8ec0598b4659ad664a fd2bdb6681a2495373f1967bb511930ffd71c45bc1483f897f2c14997b3bc85b" common=6683870502128529597 together="6m48.016s 6m48.217s 6m55.704s 6m57.93s" times="2.027s 3.038s 3.715s 6m46.438s 6m48.016s 6m48.217s 6m51.025s 6m51.669s 6m52.381s 6m55.187s 6m55.704s 6m55.828s 6m57.238s 6m57.3s 6m57.93s 6m58.03s 7m0.098s 7m0.371s 7m0.468s" release=6 final=0.5 searchable=yes
  script 6 collisions identity=134a0f09d2281743706f974c809290ee0e9565c05dbc68e8348e5d01611eac31 space=766561566b5de73c84d1b1ca9032cb8f197319476c6cb04d83a9eb0e00e2c2b6 apps="graph finality hub" users="2b58d4b9cfc30bf7e45fa47b2c9f5cbcbdad9dfdfb871140d8e40094bb1399af 3606af05b27f3391f664bf969f13b86e98f3d0d29f2bde3dfd516d400433f038 eb347c9cfaf165fb14ef4764d8e4292fe6a92dfa797ef4fa64b0b54ac57d103a bc781c887f061fb252e31ddb6c3f51a36c730c87888ae6349454de759c857b36 63f3b366ab1a9d141359d86e17c250bfcce8b574419b1e8ec0598b4659ad664a fd2bdb6681a2495373f1967bb511930ffd71c45bc1483f897f2c14997b3bc85b" common=6683870502128529597 together="6m48.016s 6m48.217s 6m55.704s 6m57.93s" times="2.723s 3.478s 6m46.409s 6m48.016s 6m48.217s 6m48.685s 6m49.821s 6m52.56s 6m53.764s 6m53.879s 6m55.602s 6m55.704s 6m57.93s 7m0.804s" release=6 final=0.5 visitors="bbab87ce7618ed29162af21d7d342a2f7f770f610523a6ecc4baa1bd9dc19059 1424a67eb5423fb885fda341d0178f64dfbd62f637501d1d577f7dead5762b79 4b4ff03506f46059d40bacbe00cd4ab5b3884d62fe79e84130bd2c713f888286 2e922150bcf6100f2c81f247775906f4e0b1807e125ba33c3ca6bdbfee215d94" searchable=yes
  script 12 collisions identity=9b89ca2e8069200be50b72ea3642743cc2c5868f33fd9e1307838807873e5bbf space=766561566b5de73c84d1b1ca9032cb8f197319476c6cb04d83a9eb0e00e2c2b6 apps="graph finality hub" users="2b58d4b9cfc30bf7e45fa47b2c9f5cbcbdad9dfdfb871140d8e40094bb1399af 3606af05b27f3391f664bf969f13b86e98f3d0d29f2bde3dfd516d400433f038 eb347c9cfaf165fb14ef4764d8e4292fe6a92dfa797ef4fa64b0b54ac57d103a bc781c887f061fb252e31ddb6c3f51a36c730c87888ae6349454de759c857b36 63f3b366ab1a9d141359d86e17c250bfcce8b574419b1e8ec0598b4659ad664a fd2bdb6681a2495373f1967bb511930ffd71c45bc1483f897f2c14997b3bc85b" common=6683870502128529597 together="6m48.016s 6m48.217s 6m55.704s 6m57.93s" times="2.662s 3.502s 6m46.589s 6m48.016s 6m48.217s 6m48.568s 6m52.403s 6m53.058s 6m53.101s 6m55.704s 6m55.996s 6m56.022s 6m56.699s 6m57.93s 6m58.252s 7m0.43s 7m1.484s" release=6 final=0.5 visitors="bbab87ce7618ed29162af21d7d342a2f7f770f610523a6ecc4baa1bd9dc19059 1424a67eb5423fb885fda341d0178f64dfbd62f637501d1d577f7dead5762b79 4b4ff03506f46059d40bacbe00cd4ab5b3884d62fe79e84130bd2c713f888286 2e922150bcf6100f2c81f247775906f4e0b1807e125ba33c3ca6bdbfee215d94" searchable=yes
  script 1 turnover identity=bbab87ce7618ed29162af21d7d342a2f7f770f610523a6ecc4baa1bd9dc19059 space=766561566b5de73c84d1b1ca9032cb8f197319476c6cb04d83a9eb0e00e2c2b6 role=owner others="3606af05b27f3391f664bf969f13b86e98f3d0d29f2bde3dfd516d400433f038 eb347c9cfaf165fb14ef4764d8e4292fe6a92dfa797ef4fa64b0b54ac57d103a 9334fe267ba6586ec6ade265e40458124c203332b42968efbf81ffe4afac660e" moving=9334fe267ba6586ec6ade265e40458124c203332b42968efbf81ffe4afac660e links=42edaa374655feb1881ccfc201e3191aec80df4cd9a20a864b340d9895fb8a83 device=false agents=false tokens=yes times="2.089s 3.458s 4.751s 6m45.993s 6m46.765s 6m48.697s 6m49.048s 6m51.265s 6m53.992s 6m54.179s 6m54.288s 6m54.738s 6m55.092s 6m56.915s 6m57.021s 6m58.643s 6m59.72s 6m59.874s 7m0.072s 7m1.032s 7m1.385s 7m1.417s" final=0.1 searchable=yes
  script 3 turnover identity=1424a67eb5423fb885fda341d0178f64dfbd62f637501d1d577f7dead5762b79 space=766561566b5de73c84d1b1ca9032cb8f197319476c6cb04d83a9eb0e00e2c2b6 role=member others="2b58d4b9cfc30bf7e45fa47b2c9f5cbcbdad9dfdfb871140d8e40094bb1399af eb347c9cfaf165fb14ef4764d8e4292fe6a92dfa797ef4fa64b0b54ac57d103a 9334fe267ba6586ec6ade265e40458124c203332b42968efbf81ffe4afac660e" moving=9334fe267ba6586ec6ade265e40458124c203332b42968efbf81ffe4afac660e links="" device=false agents=false tokens=yes times="3.089s 4.017s 4.292s 6m45.484s 6m46.184s 6m48.312s 6m48.671s 6m49.017s 6m52.044s 6m53.773s 6m53.786s 6m53.937s 6m55.09s 6m56.333s 6m56.395s 6m56.816s 6m57.372s 6m58.868s 6m59.084s 6m59.665s 7m0.368s 7m0.415s 7m0.506s" final=0.1 searchable=yes
  script 11 turnover identity=4b4ff03506f46059d40bacbe00cd4ab5b3884d62fe79e84130bd2c713f888286 space=766561566b5de73c84d1b1ca9032cb8f197319476c6cb04d83a9eb0e00e2c2b6 role=member others="2b58d4b9cfc30bf7e45fa47b2c9f5cbcbdad9dfdfb871140d8e40094bb1399af 3606af05b27f3391f664bf969f13b86e98f3d0d29f2bde3dfd516d400433f038 9334fe267ba6586ec6ade265e40458124c203332b42968efbf81ffe4afac660e" moving=9334fe267ba6586ec6ade265e40458124c203332b42968efbf81ffe4afac660e links=34609bd6982834d5c4fcfce3bc27dcdde6c2848b164d94fee66b08c7195f4806 device=false agents=false tokens=yes times="3.034s 3.248s 4.832s 5.148s 6m45.548s 6m45.791s 6m47.417s 6m48.313s 6m49.62s 6m49.687s 6m51.079s 6m51.688s 6m52.367s 6m53.968s 6m54.796s 6m55.112s 6m57.922s 6m58.689s 7m0.105s 7m0.123s" final=0.1 searchable=yes
  script 8 turnover identity=93ed6ee25daabaff236f3f18e3e85e8de018dbc6fd75040f68660702e0d7dad1 space=766561566b5de73c84d1b1ca9032cb8f197319476c6cb04d83a9eb0e00e2c2b6 role=member others="2b58d4b9cfc30bf7e45fa47b2c9f5cbcbdad9dfdfb871140d8e40094bb1399af 3606af05b27f3391f664bf969f13b86e98f3d0d29f2bde3dfd516d400433f038 eb347c9cfaf165fb14ef4764d8e4292fe6a92dfa797ef4fa64b0b54ac57d103a" moving=9334fe267ba6586ec6ade265e40458124c203332b42968efbf81ffe4afac660e links="" device=false agents=false tokens=yes times="2.178s 2.267s 6m46.009s 6m46.022s 6m46.894s 6m46.92s 6m47.266s 6m47.949s 6m48.417s 6m48.915s 6m49.299s 6m50.464s 6m51.561s 6m55.164s 6m55.238s 6m55.392s 6m55.415s 6m57.415s" final=0.1 searchable=yes
  script 2 turnover identity=a8537b76c388b43c4807299edf6ea4c3a2478e620efc5961490870c3644a44ed space=766561566b5de73c84d1b1ca9032cb8f197319476c6cb04d83a9eb0e00e2c2b6 role="" others="2b58d4b9cfc30bf7e45fa47b2c9f5cbcbdad9dfdfb871140d8e40094bb1399af 3606af05b27f3391f664bf969f13b86e98f3d0d29f2bde3dfd516d400433f038 eb347c9cfaf165fb14ef4764d8e4292fe6a92dfa797ef4fa64b0b54ac57d103a 9334fe267ba6586ec6ade265e40458124c203332b42968efbf81ffe4afac660e" moving=9334fe267ba6586ec6ade265e40458124c203332b42968efbf81ffe4afac660e links="" device=true agents=false tokens=yes times="3.595s 3.73s 4.693s 6m46.677s 6m47.311s 6m49.088s 6m49.205s 6m50.016s 6m51.531s 6m51.579s 6m53.074s 6m53.769s 6m54.586s 6m55.763s 6m57.242s 6m57.502s 6m57.6s 6m58.405s 6m59.242s" final=0.1 searchable=yes
  script 5 turnover identity=130febaea4e2132c350cdccf2efba5a4a9b3b1389d19d338d28cee3b737a5bc0 space=766561566b5de73c84d1b1ca9032cb8f197319476c6cb04d83a9eb0e00e2c2b6 role="" others="2b58d4b9cfc30bf7e45fa47b2c9f5cbcbdad9dfdfb871140d8e40094bb1399af 3606af05b27f3391f664bf969f13b86e98f3d0d29f2bde3dfd516d400433f038 eb347c9cfaf165fb14ef4764d8e4292fe6a92dfa797ef4fa64b0b54ac57d103a 9334fe267ba6586ec6ade265e40458124c203332b42968efbf81ffe4afac660e" moving=9334fe267ba6586ec6ade265e40458124c203332b42968efbf81ffe4afac660e links=2b58d4b9cfc30bf7e45fa47b2c9f5cbcbdad9dfdfb871140d8e40094bb1399af device=true agents=false tokens=yes times="2.202s 2.843s 3.698s 4.746s 6m44.885s 6m47.812s 6m48.353s 6m49.332s 6m49.358s 6m53.846s 6m56.055s 6m56.37s 6m57.888s 6m57.986s 6m58.509s 6m58.856s 7m0.814s" final=0.1 searchable=yes
  script 1 clumsy identity=bbab87ce7618ed29162af21d7d342a2f7f770f610523a6ecc4baa1bd9dc19059 space=766561566b5de73c84d1b1ca9032cb8f197319476c6cb04d83a9eb0e00e2c2b6 watches=257 times="2.206s 6m54.973s 6m55.529s 7m0.601s" searchable=yes
  script 3 clumsy identity=1424a67eb5423fb885fda341d0178f64dfbd62f637501d1d577f7dead5762b79 space=766561566b5de73c84d1b1ca9032cb8f197319476c6cb04d83a9eb0e00e2c2b6 watches=0 times="6m46.33s 6m48.555s 6m48.947s 6m51.192s 6m51.59s 6m59.058s" searchable=yes
  script 11 clumsy identity=4b4ff03506f46059d40bacbe00cd4ab5b3884d62fe79e84130bd2c713f888286 space=766561566b5de73c84d1b1ca9032cb8f197319476c6cb04d83a9eb0e00e2c2b6 watches=0 times="2.847s 2.983s 6m45.916s 6m47.477s 6m49.246s 6m49.763s 6m50.216s 6m51.211s 6m51.939s 6m53.05s 6m58.02s" searchable=yes
  script 1 graph identity=bbab87ce7618ed29162af21d7d342a2f7f770f610523a6ecc4baa1bd9dc19059 space=766561566b5de73c84d1b1ca9032cb8f197319476c6cb04d83a9eb0e00e2c2b6 times="6m46.981s 6m47.925s 6m48.921s 6m55.97s 6m57.352s 6m58.402s" canaries=yes searchable=yes
  script 3 graph identity=1424a67eb5423fb885fda341d0178f64dfbd62f637501d1d577f7dead5762b79 space=766561566b5de73c84d1b1ca9032cb8f197319476c6cb04d83a9eb0e00e2c2b6 times="2.774s 4.087s 6m49.091s 6m49.186s 6m49.405s 6m50.661s 6m53.528s 6m56.1s 6m59.828s 7m0.196s 7m0.326s" canaries=yes searchable=yes
  script 11 graph identity=4b4ff03506f46059d40bacbe00cd4ab5b3884d62fe79e84130bd2c713f888286 space=766561566b5de73c84d1b1ca9032cb8f197319476c6cb04d83a9eb0e00e2c2b6 times="3.311s 4.11s 6m46.629s 6m47.117s 6m47.748s 6m51.855s 6m54.333s 6m55.126s 6m56.408s 6m57.455s 6m59.581s" canaries=yes searchable=yes
  script 9 graph identity=2e922150bcf6100f2c81f247775906f4e0b1807e125ba33c3ca6bdbfee215d94 space=766561566b5de73c84d1b1ca9032cb8f197319476c6cb04d83a9eb0e00e2c2b6 times="3.471s 6m45.298s 6m46.492s 6m51.132s 6m51.64s 6m53.768s 6m55.452s 6m55.675s 6m56.54s 6m56.686s 7m1.254s" canaries=yes searchable=yes
  script 1 finality identity=bbab87ce7618ed29162af21d7d342a2f7f770f610523a6ecc4baa1bd9dc19059 space=766561566b5de73c84d1b1ca9032cb8f197319476c6cb04d83a9eb0e00e2c2b6 times=6m49.509s searchable=yes
  script 3 finality identity=1424a67eb5423fb885fda341d0178f64dfbd62f637501d1d577f7dead5762b79 space=766561566b5de73c84d1b1ca9032cb8f197319476c6cb04d83a9eb0e00e2c2b6 times="6m46.361s 6m46.93s 6m57.714s" searchable=yes
  script 11 finality identity=4b4ff03506f46059d40bacbe00cd4ab5b3884d62fe79e84130bd2c713f888286 space=766561566b5de73c84d1b1ca9032cb8f197319476c6cb04d83a9eb0e00e2c2b6 times="3s 4.303s 5.337s 6m49.677s 6m50.172s" searchable=yes
  script 9 finality identity=2e922150bcf6100f2c81f247775906f4e0b1807e125ba33c3ca6bdbfee215d94 space=766561566b5de73c84d1b1ca9032cb8f197319476c6cb04d83a9eb0e00e2c2b6 times="2.829s 6m49.373s 6m50.475s 6m56.074s 6m58.296s" searchable=yes
  script 9 broadcasts identity=2e922150bcf6100f2c81f247775906f4e0b1807e125ba33c3ca6bdbfee215d94 space=766561566b5de73c84d1b1ca9032cb8f197319476c6cb04d83a9eb0e00e2c2b6 times="6m47.604s 6m47.829s 6m48.054s 6m48.279s 6m48.504s 6m48.729s 6m48.954s 6m49.179s 6m49.404s 6m49.629s 6m49.854s 6m50.079s 6m50.304s 6m50.529s 6m50.754s 6m50.979s 6m51.204s 6m51.429s 6m51.654s 6m51.879s 6m52.104s 6m52.329s 6m52.554s 6m52.779s 6m53.004s 6m53.229s 6m53.454s 6m53.679s 6m53.904s 6m54.129s 6m54.354s 6m54.579s 6m54.804s 6m55.029s 6m55.254s 6m55.479s 6m55.704s 6m55.929s 6m56.154s 6m56.379s 6m56.604s 6m56.829s 6m57.054s 6m57.279s 6m57.504s 6m57.729s 6m57.954s 6m58.179s 6m58.404s 6m58.629s 6m58.854s 6m59.079s 6m59.304s 6m59.529s" bytes=8296 searchable=yes
  script 1 apps identity=bbab87ce7618ed29162af21d7d342a2f7f770f610523a6ecc4baa1bd9dc19059 space=766561566b5de73c84d1b1ca9032cb8f197319476c6cb04d83a9eb0e00e2c2b6 apps=chat role=owner others=bc781c887f061fb252e31ddb6c3f51a36c730c87888ae6349454de759c857b36 first=true agents=false byzantine=false canaries=yes times="6m45.378s 6m46.333s 6m47.778s 6m48.616s 6m49.063s 6m51.48s 6m51.599s 6m52.855s 6m55.175s 6m56.975s 7m0.987s 7m0.993s" final=1 erases=0.22 photos=0.5 tokens=yes searchable=yes
  script 9 apps identity=2e922150bcf6100f2c81f247775906f4e0b1807e125ba33c3ca6bdbfee215d94 space=766561566b5de73c84d1b1ca9032cb8f197319476c6cb04d83a9eb0e00e2c2b6 apps=chat role=member others=2b58d4b9cfc30bf7e45fa47b2c9f5cbcbdad9dfdfb871140d8e40094bb1399af first=false agents=false byzantine=false canaries=yes times="2.052s 2.072s 2.089s 3.066s 6m45.309s 6m47.026s 6m47.56s 6m50.131s 6m50.544s 6m52.207s 6m53.856s 7m1.461s" final=1 erases=0.22 photos=0.5 tokens=yes searchable=yes
  fault offline 6m59.817s 7m1.346s from=1 to=1-12
  fault hidden-tab 6m46.153374788s 6m58.082874788s hosts=9
  fault partition 6m45.969s 6m49.373s from=1,4,7,9-10 to=2-3,5-6,8,11-12
  fault bad-disk 6m58.463112424s 6m58.559317892s hosts=4 records=0.51 are=torn
  fault offline 6m47.604s 6m59.763s from=9 to=1-12
  fault tab-crash 6m53.206290979s 6m53.558924785s hosts=3
  fault tab-crash 6m59.193803309s 6m59.299567877s hosts=3
  fault tab-crash 6m56.83571106s 6m57.172644383s hosts=11
  fault tab-crash 7m0.737884123s 7m0.98473966s hosts=11
  fault tab-crash 6m58.761481906s 6m59.064599338s hosts=3
  fault tab-crash 6m46.018834595s 6m46.239312266s hosts=11
