# A phone at 64 kbit/s has a backlog with operations of 24 kB, in a sealed space whose quorum has three beacons. One beacon is Byzantine.
lgos-sim-plan: 1
seed: 1621134313405370
nodes: 13
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 13
  duration: 20s
  sample: 5s
  network:
    kind: regions
    jitter: 0.09
    loss: 0.01
    duplicate: 0.04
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
      count: 1
      all: true
      role: member
      device: laptop
      up: 64 kbit/s
      down: 64 kbit/s
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: rival
      count: 1
      all: true
      role: member
      device: laptop
    - name: absentees
      count: 2
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      beacon: true
      liar:
        kind: amnesiac
    - name: beacons
      count: 3
      all: true
      role: member
      beacon: true
      service: true
  work:
    - kind: collisions
      groups:
        - owners
        - people
        - travellers
        - absentees
      apps:
        - links
        - analyses
        - graph
      operations: 119
      shared:
        - shared
      final: 1.0
    - kind: apps
      groups:
        - owners
        - people
        - travellers
        - absentees
      apps:
        - messenger
      operations: 70
      canaries: true
      erases: 0.16
      tokens: true
      final: 0.5
    - kind: broadcasts
      groups:
        - owners
        - people
        - travellers
        - absentees
      operations: 21
      begin: 9.364s
      every: 120.863636ms
      bytes: 24576
    - kind: contests
      groups:
        - owners
        - people
      of:
        - rival
      by:
        - owners
      at: 12.209s
    - kind: typing
      groups:
        - owners
        - people
        - travellers
        - absentees
      edits: 149
      canaries: true
    - kind: broadcasts
      groups:
        - travellers
      operations: 74
      begin: 9.215s
      every: 127ms
      bytes: 2162
    - kind: broadcasts
      groups:
        - people
      operations: 62
      begin: 9.215s
      every: 151ms
      bytes: 1806
  faults:
    - kind: torn-step
      groups:
        - beacons
      begin: 686ms
      end: 11.549s
      restart:
        least: 50ms
        most: 631ms
    - kind: partition
      groups:
        - people
        - rival
      begin: 12.209s
      end: 15.209s
    - kind: offline
      groups:
        - absentees
      begin: 6.615s
      end: 19.031s
    - kind: offline
      groups:
        - people
      begin: 6.615s
      end: 10.576s
    - kind: tab-crash
      groups:
        - owners
        - people
      begin: 13.172s
      end: 15.172s
      restart:
        least: 50ms
        most: 400ms
    - kind: offline
      groups:
        - travellers
      begin: 9.215s
      end: 18.625s
  node:
    kernel: 6
    page: 64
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
        - liars
      beacons: 4
  charters:
    - space: project
      sealed: shared
      retention: 15s
plan: |
  calm 20s
  end 5m11.121s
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
  sample 3m20s
  sample 3m25s
  sample 3m30s
  sample 3m35s
  sample 3m40s
  sample 3m45s
  sample 3m50s
  sample 3m55s
  sample 4m0s
  sample 4m5s
  sample 4m10s
  sample 4m15s
  sample 4m20s
  sample 4m25s
  sample 4m30s
  sample 4m35s
  sample 4m40s
  sample 4m45s
  sample 4m50s
  sample 4m55s
  sample 5m0s
  sample 5m5s
  sample 5m10s
  script 10 collisions identity=8ea24a3de500bdf7ee9ad66978b27095160b5e284f1400cd646fe05cf1acdf11 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d apps="links analyses graph" users="d5e138915143e388eb7ca5cd139f16de5de8733f55b82a8cbef87767c13122a1 3270fd33bbd72ea6143edbe39a798400b5ee25089a414ecf3fa0ec953062de62 9ee4a52d17d4ddf6ed0d308f41662c4401688f84536bc30096da89e603b02653 dd2f5ecc00a2c3a31c656caf5a0bcbf7332bc19f763f11ace654067249ac7341 ead9e469d3622eb8c669f728ac6045e1b6743abfd52b3337482f0decdb86bd2a efa1bc307427ae680b6fd701b1438b01d0957036c3f5f8bce8e0e972f93c2a79 8bcfcdcc0143df7c3313d323ae7405d6000279e556963e7d7e07b4fd2b463194 ce471b0b616de863791aac307c5e244740e0a836b5bd6f4a26a81b9497373c41" common=8018225330607445 together="5.849s 8.062s 18.809s" times="4.384s 5.849s 6.867s 6.946s 7.7s 8.062s 8.252s 9.224s 12.899s 15.502s 15.748s 18.78s 18.809s" release=6 final=1 searchable=yes
  script 3 collisions identity=444bc97c0caed57af71fec1ddb1ff81da15afe020c7afae88fd169269c101e4c space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d apps="links analyses graph" users="d5e138915143e388eb7ca5cd139f16de5de8733f55b82a8cbef87767c13122a1 3270fd33bbd72ea6143edbe39a798400b5ee25089a414ecf3fa0ec953062de62 9ee4a52d17d4ddf6ed0d308f41662c4401688f84536bc30096da89e603b02653 dd2f5ecc00a2c3a31c656caf5a0bcbf7332bc19f763f11ace654067249ac7341 ead9e469d3622eb8c669f728ac6045e1b6743abfd52b3337482f0decdb86bd2a efa1bc307427ae680b6fd701b1438b01d0957036c3f5f8bce8e0e972f93c2a79 8bcfcdcc0143df7c3313d323ae7405d6000279e556963e7d7e07b4fd2b463194 ce471b0b616de863791aac307c5e244740e0a836b5bd6f4a26a81b9497373c41" common=8018225330607445 together="5.849s 8.062s 18.809s" times="2.138s 3.99s 5.849s 6.143s 8.062s 12.804s 16.628s 17.499s 17.548s 17.794s 18.809s 19.084s 19.229s 19.885s" release=6 final=1 searchable=yes
  script 7 collisions identity=6279c24e6b6132910e4d9b6f6fa66fd1695b2075cfc7f684ebaa3038fc779016 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d apps="links analyses graph" users="d5e138915143e388eb7ca5cd139f16de5de8733f55b82a8cbef87767c13122a1 3270fd33bbd72ea6143edbe39a798400b5ee25089a414ecf3fa0ec953062de62 9ee4a52d17d4ddf6ed0d308f41662c4401688f84536bc30096da89e603b02653 dd2f5ecc00a2c3a31c656caf5a0bcbf7332bc19f763f11ace654067249ac7341 ead9e469d3622eb8c669f728ac6045e1b6743abfd52b3337482f0decdb86bd2a efa1bc307427ae680b6fd701b1438b01d0957036c3f5f8bce8e0e972f93c2a79 8bcfcdcc0143df7c3313d323ae7405d6000279e556963e7d7e07b4fd2b463194 ce471b0b616de863791aac307c5e244740e0a836b5bd6f4a26a81b9497373c41" common=8018225330607445 together="5.849s 8.062s 18.809s" times="4.907s 5.849s 6.142s 6.54s 8.062s 8.395s 9.69s 13.726s 14.609s 18.809s" release=6 final=1 searchable=yes
  script 11 collisions identity=7dd11518e884fd35d98ca4bade290004994d1432acf2725d19b46160dace2c11 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d apps="links analyses graph" users="d5e138915143e388eb7ca5cd139f16de5de8733f55b82a8cbef87767c13122a1 3270fd33bbd72ea6143edbe39a798400b5ee25089a414ecf3fa0ec953062de62 9ee4a52d17d4ddf6ed0d308f41662c4401688f84536bc30096da89e603b02653 dd2f5ecc00a2c3a31c656caf5a0bcbf7332bc19f763f11ace654067249ac7341 ead9e469d3622eb8c669f728ac6045e1b6743abfd52b3337482f0decdb86bd2a efa1bc307427ae680b6fd701b1438b01d0957036c3f5f8bce8e0e972f93c2a79 8bcfcdcc0143df7c3313d323ae7405d6000279e556963e7d7e07b4fd2b463194 ce471b0b616de863791aac307c5e244740e0a836b5bd6f4a26a81b9497373c41" common=8018225330607445 together="5.849s 8.062s 18.809s" times="2.376s 3.584s 3.871s 5.849s 6.197s 6.402s 8.062s 8.916s 9.892s 16.011s 18.333s 18.404s 18.715s 18.809s" release=6 final=1 searchable=yes
  script 12 collisions identity=02f738b45171343f5564bf2d4793413c6d46ce05bb1f4a7d4b303e25b7d34b06 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d apps="links analyses graph" users="d5e138915143e388eb7ca5cd139f16de5de8733f55b82a8cbef87767c13122a1 3270fd33bbd72ea6143edbe39a798400b5ee25089a414ecf3fa0ec953062de62 9ee4a52d17d4ddf6ed0d308f41662c4401688f84536bc30096da89e603b02653 dd2f5ecc00a2c3a31c656caf5a0bcbf7332bc19f763f11ace654067249ac7341 ead9e469d3622eb8c669f728ac6045e1b6743abfd52b3337482f0decdb86bd2a efa1bc307427ae680b6fd701b1438b01d0957036c3f5f8bce8e0e972f93c2a79 8bcfcdcc0143df7c3313d323ae7405d6000279e556963e7d7e07b4fd2b463194 ce471b0b616de863791aac307c5e244740e0a836b5bd6f4a26a81b9497373c41" common=8018225330607445 together="5.849s 8.062s 18.809s" times="2.472s 2.926s 3.642s 4.042s 5.593s 5.849s 6.818s 7.269s 8.062s 8.792s 9.824s 11.095s 11.594s 11.776s 12.442s 13.559s 18.809s" release=6 final=1 searchable=yes
  script 13 collisions identity=3af61fb07e82129f278f42e495d77f742c81ee451d3c099e49561753d5f2331f space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d apps="links analyses graph" users="d5e138915143e388eb7ca5cd139f16de5de8733f55b82a8cbef87767c13122a1 3270fd33bbd72ea6143edbe39a798400b5ee25089a414ecf3fa0ec953062de62 9ee4a52d17d4ddf6ed0d308f41662c4401688f84536bc30096da89e603b02653 dd2f5ecc00a2c3a31c656caf5a0bcbf7332bc19f763f11ace654067249ac7341 ead9e469d3622eb8c669f728ac6045e1b6743abfd52b3337482f0decdb86bd2a efa1bc307427ae680b6fd701b1438b01d0957036c3f5f8bce8e0e972f93c2a79 8bcfcdcc0143df7c3313d323ae7405d6000279e556963e7d7e07b4fd2b463194 ce471b0b616de863791aac307c5e244740e0a836b5bd6f4a26a81b9497373c41" common=8018225330607445 together="5.849s 8.062s 18.809s" times="2.462s 2.534s 2.709s 2.936s 5.15s 5.77s 5.849s 6.338s 7.646s 8.062s 10.91s 11.375s 13.258s 18.137s 18.809s 19.696s" release=6 final=1 searchable=yes
  script 6 collisions identity=afa08c7488154f59f2088fd408cc4d0638b4fda0c510be72b86862d7b53aa609 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d apps="links analyses graph" users="d5e138915143e388eb7ca5cd139f16de5de8733f55b82a8cbef87767c13122a1 3270fd33bbd72ea6143edbe39a798400b5ee25089a414ecf3fa0ec953062de62 9ee4a52d17d4ddf6ed0d308f41662c4401688f84536bc30096da89e603b02653 dd2f5ecc00a2c3a31c656caf5a0bcbf7332bc19f763f11ace654067249ac7341 ead9e469d3622eb8c669f728ac6045e1b6743abfd52b3337482f0decdb86bd2a efa1bc307427ae680b6fd701b1438b01d0957036c3f5f8bce8e0e972f93c2a79 8bcfcdcc0143df7c3313d323ae7405d6000279e556963e7d7e07b4fd2b463194 ce471b0b616de863791aac307c5e244740e0a836b5bd6f4a26a81b9497373c41" common=8018225330607445 together="5.849s 8.062s 18.809s" times="4.914s 5.431s 5.843s 5.849s 8.062s 8.389s 13.88s 14.434s 14.733s 15.241s 15.68s 16.517s 18.809s 19.353s 19.669s" release=6 final=1 visitors="8ea24a3de500bdf7ee9ad66978b27095160b5e284f1400cd646fe05cf1acdf11 444bc97c0caed57af71fec1ddb1ff81da15afe020c7afae88fd169269c101e4c 6279c24e6b6132910e4d9b6f6fa66fd1695b2075cfc7f684ebaa3038fc779016 7dd11518e884fd35d98ca4bade290004994d1432acf2725d19b46160dace2c11 02f738b45171343f5564bf2d4793413c6d46ce05bb1f4a7d4b303e25b7d34b06 3af61fb07e82129f278f42e495d77f742c81ee451d3c099e49561753d5f2331f" searchable=yes
  script 9 collisions identity=21fc136bed62bcaaf80f8b170b1e6f618d7861a930acc35b70b31e72f49836f6 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d apps="links analyses graph" users="d5e138915143e388eb7ca5cd139f16de5de8733f55b82a8cbef87767c13122a1 3270fd33bbd72ea6143edbe39a798400b5ee25089a414ecf3fa0ec953062de62 9ee4a52d17d4ddf6ed0d308f41662c4401688f84536bc30096da89e603b02653 dd2f5ecc00a2c3a31c656caf5a0bcbf7332bc19f763f11ace654067249ac7341 ead9e469d3622eb8c669f728ac6045e1b6743abfd52b3337482f0decdb86bd2a efa1bc307427ae680b6fd701b1438b01d0957036c3f5f8bce8e0e972f93c2a79 8bcfcdcc0143df7c3313d323ae7405d6000279e556963e7d7e07b4fd2b463194 ce471b0b616de863791aac307c5e244740e0a836b5bd6f4a26a81b9497373c41" common=8018225330607445 together="5.849s 8.062s 18.809s" times="2.316s 3.363s 3.54s 3.912s 4.455s 5.136s 5.849s 6.579s 7.659s 7.681s 8.062s 10.492s 14.246s 16.179s 18.809s" release=6 final=1 visitors="8ea24a3de500bdf7ee9ad66978b27095160b5e284f1400cd646fe05cf1acdf11 444bc97c0caed57af71fec1ddb1ff81da15afe020c7afae88fd169269c101e4c 6279c24e6b6132910e4d9b6f6fa66fd1695b2075cfc7f684ebaa3038fc779016 7dd11518e884fd35d98ca4bade290004994d1432acf2725d19b46160dace2c11 02f738b45171343f5564bf2d4793413c6d46ce05bb1f4a7d4b303e25b7d34b06 3af61fb07e82129f278f42e495d77f742c81ee451d3c099e49561753d5f2331f" searchable=yes
  script 10 apps identity=8ea24a3de500bdf7ee9ad66978b27095160b5e284f1400cd646fe05cf1acdf11 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d apps=messenger role=owner others="3270fd33bbd72ea6143edbe39a798400b5ee25089a414ecf3fa0ec953062de62 9ee4a52d17d4ddf6ed0d308f41662c4401688f84536bc30096da89e603b02653 dd2f5ecc00a2c3a31c656caf5a0bcbf7332bc19f763f11ace654067249ac7341 ead9e469d3622eb8c669f728ac6045e1b6743abfd52b3337482f0decdb86bd2a efa1bc307427ae680b6fd701b1438b01d0957036c3f5f8bce8e0e972f93c2a79" first=true agents=false byzantine=false canaries=yes times="2.626s 3.102s 3.323s 3.958s 6.167s 11.474s 12.012s 12.981s 13.645s 15.638s 16.383s 16.394s 18.392s" final=0.5 erases=0.16 tokens=yes searchable=yes
  script 3 apps identity=444bc97c0caed57af71fec1ddb1ff81da15afe020c7afae88fd169269c101e4c space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d apps=messenger role=member others="9ee4a52d17d4ddf6ed0d308f41662c4401688f84536bc30096da89e603b02653 dd2f5ecc00a2c3a31c656caf5a0bcbf7332bc19f763f11ace654067249ac7341 ead9e469d3622eb8c669f728ac6045e1b6743abfd52b3337482f0decdb86bd2a efa1bc307427ae680b6fd701b1438b01d0957036c3f5f8bce8e0e972f93c2a79 d5e138915143e388eb7ca5cd139f16de5de8733f55b82a8cbef87767c13122a1" first=false agents=false byzantine=false canaries=yes times="5.446s 6.275s 6.753s 7.219s 7.969s 10.337s 10.574s 17.017s 18.165s 18.731s" final=0.5 erases=0.16 tokens=yes searchable=yes
  script 7 apps identity=6279c24e6b6132910e4d9b6f6fa66fd1695b2075cfc7f684ebaa3038fc779016 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d apps=messenger role=member others="dd2f5ecc00a2c3a31c656caf5a0bcbf7332bc19f763f11ace654067249ac7341 ead9e469d3622eb8c669f728ac6045e1b6743abfd52b3337482f0decdb86bd2a efa1bc307427ae680b6fd701b1438b01d0957036c3f5f8bce8e0e972f93c2a79 d5e138915143e388eb7ca5cd139f16de5de8733f55b82a8cbef87767c13122a1 3270fd33bbd72ea6143edbe39a798400b5ee25089a414ecf3fa0ec953062de62" first=false agents=false byzantine=false canaries=yes times="3.293s 3.471s 4s 4.445s 4.531s 6.715s 10.702s 12.241s 12.328s 14.831s 16.644s 18.907s" final=0.5 erases=0.16 tokens=yes searchable=yes
  script 11 apps identity=7dd11518e884fd35d98ca4bade290004994d1432acf2725d19b46160dace2c11 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d apps=messenger role=member others="ead9e469d3622eb8c669f728ac6045e1b6743abfd52b3337482f0decdb86bd2a efa1bc307427ae680b6fd701b1438b01d0957036c3f5f8bce8e0e972f93c2a79 d5e138915143e388eb7ca5cd139f16de5de8733f55b82a8cbef87767c13122a1 3270fd33bbd72ea6143edbe39a798400b5ee25089a414ecf3fa0ec953062de62 9ee4a52d17d4ddf6ed0d308f41662c4401688f84536bc30096da89e603b02653" first=false agents=false byzantine=false canaries=yes times="2.486s 2.881s 3.044s 4.424s 4.561s 7.963s 9.777s 10.058s 12.539s 17.17s 18.867s" final=0.5 erases=0.16 tokens=yes searchable=yes
  script 12 apps identity=02f738b45171343f5564bf2d4793413c6d46ce05bb1f4a7d4b303e25b7d34b06 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d apps=messenger role=member others="efa1bc307427ae680b6fd701b1438b01d0957036c3f5f8bce8e0e972f93c2a79 d5e138915143e388eb7ca5cd139f16de5de8733f55b82a8cbef87767c13122a1 3270fd33bbd72ea6143edbe39a798400b5ee25089a414ecf3fa0ec953062de62 9ee4a52d17d4ddf6ed0d308f41662c4401688f84536bc30096da89e603b02653 dd2f5ecc00a2c3a31c656caf5a0bcbf7332bc19f763f11ace654067249ac7341" first=false agents=false byzantine=false canaries=yes times="2.182s 3.332s 7.344s 7.911s 8.693s 9.609s 10.01s 14.871s 16.455s 17.82s 18.337s 18.886s" final=0.5 erases=0.16 tokens=yes searchable=yes
  script 13 apps identity=3af61fb07e82129f278f42e495d77f742c81ee451d3c099e49561753d5f2331f space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d apps=messenger role=member others="d5e138915143e388eb7ca5cd139f16de5de8733f55b82a8cbef87767c13122a1 3270fd33bbd72ea6143edbe39a798400b5ee25089a414ecf3fa0ec953062de62 9ee4a52d17d4ddf6ed0d308f41662c4401688f84536bc30096da89e603b02653 dd2f5ecc00a2c3a31c656caf5a0bcbf7332bc19f763f11ace654067249ac7341 ead9e469d3622eb8c669f728ac6045e1b6743abfd52b3337482f0decdb86bd2a" first=false agents=false byzantine=false canaries=yes times="2.63s 2.75s 2.836s 4.359s 6.405s 8.184s 11.629s 12.423s 12.732s 13.595s 15.068s 17.239s" final=0.5 erases=0.16 tokens=yes searchable=yes
  script 10 broadcasts identity=8ea24a3de500bdf7ee9ad66978b27095160b5e284f1400cd646fe05cf1acdf11 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d times=9.364s bytes=24576 searchable=yes
  script 3 broadcasts identity=444bc97c0caed57af71fec1ddb1ff81da15afe020c7afae88fd169269c101e4c space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d times="9.606s 9.968s 10.452s 11.781s" bytes=24576 searchable=yes
  script 7 broadcasts identity=6279c24e6b6132910e4d9b6f6fa66fd1695b2075cfc7f684ebaa3038fc779016 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d times="9.485s 11.177s 11.419s" bytes=24576 searchable=yes
  script 11 broadcasts identity=7dd11518e884fd35d98ca4bade290004994d1432acf2725d19b46160dace2c11 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d times="9.727s 9.847s 10.21s 10.693s 11.298s" bytes=24576 searchable=yes
  script 12 broadcasts identity=02f738b45171343f5564bf2d4793413c6d46ce05bb1f4a7d4b303e25b7d34b06 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d times="10.089s 10.331s 10.573s 10.814s 10.935s 11.056s 11.66s" bytes=24576 searchable=yes
  script 13 broadcasts identity=3af61fb07e82129f278f42e495d77f742c81ee451d3c099e49561753d5f2331f space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d times=11.54s bytes=24576 searchable=yes
  script 10 contests identity=8ea24a3de500bdf7ee9ad66978b27095160b5e284f1400cd646fe05cf1acdf11 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=setup times="4.07s 8.139s" searchable=yes
  script 10 contests identity=8ea24a3de500bdf7ee9ad66978b27095160b5e284f1400cd646fe05cf1acdf11 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=register times=13.211s searchable=yes
  script 3 contests identity=444bc97c0caed57af71fec1ddb1ff81da15afe020c7afae88fd169269c101e4c space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=register times=13.211s searchable=yes
  script 7 contests identity=6279c24e6b6132910e4d9b6f6fa66fd1695b2075cfc7f684ebaa3038fc779016 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=register times=13.21s searchable=yes
  script 1 contests identity=f4057831c9624bf357efdd64b336b11e7fe02536bf28ccba8d7354104bbb4ac4 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=register times=12.209s searchable=yes
  script 10 contests identity=8ea24a3de500bdf7ee9ad66978b27095160b5e284f1400cd646fe05cf1acdf11 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=values times=13.362s searchable=yes
  script 3 contests identity=444bc97c0caed57af71fec1ddb1ff81da15afe020c7afae88fd169269c101e4c space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=values times=13.36s searchable=yes
  script 7 contests identity=6279c24e6b6132910e4d9b6f6fa66fd1695b2075cfc7f684ebaa3038fc779016 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=values times=13.361s searchable=yes
  script 1 contests identity=f4057831c9624bf357efdd64b336b11e7fe02536bf28ccba8d7354104bbb4ac4 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=values times=13.363s searchable=yes
  script 10 contests identity=8ea24a3de500bdf7ee9ad66978b27095160b5e284f1400cd646fe05cf1acdf11 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=counter times=13.51s searchable=yes
  script 3 contests identity=444bc97c0caed57af71fec1ddb1ff81da15afe020c7afae88fd169269c101e4c space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=counter times=13.511s searchable=yes
  script 7 contests identity=6279c24e6b6132910e4d9b6f6fa66fd1695b2075cfc7f684ebaa3038fc779016 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=counter times=13.51s searchable=yes
  script 1 contests identity=f4057831c9624bf357efdd64b336b11e7fe02536bf28ccba8d7354104bbb4ac4 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=counter times=12.509s searchable=yes
  script 10 contests identity=8ea24a3de500bdf7ee9ad66978b27095160b5e284f1400cd646fe05cf1acdf11 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=set times=13.661s searchable=yes
  script 3 contests identity=444bc97c0caed57af71fec1ddb1ff81da15afe020c7afae88fd169269c101e4c space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=set times=13.662s searchable=yes
  script 7 contests identity=6279c24e6b6132910e4d9b6f6fa66fd1695b2075cfc7f684ebaa3038fc779016 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=set times=13.66s searchable=yes
  script 1 contests identity=f4057831c9624bf357efdd64b336b11e7fe02536bf28ccba8d7354104bbb4ac4 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=set times=13.663s searchable=yes
  script 10 contests identity=8ea24a3de500bdf7ee9ad66978b27095160b5e284f1400cd646fe05cf1acdf11 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=map times=13.811s searchable=yes
  script 3 contests identity=444bc97c0caed57af71fec1ddb1ff81da15afe020c7afae88fd169269c101e4c space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=map times=13.812s searchable=yes
  script 7 contests identity=6279c24e6b6132910e4d9b6f6fa66fd1695b2075cfc7f684ebaa3038fc779016 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=map times=13.812s searchable=yes
  script 1 contests identity=f4057831c9624bf357efdd64b336b11e7fe02536bf28ccba8d7354104bbb4ac4 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=map times=13.813s searchable=yes
  script 10 contests identity=8ea24a3de500bdf7ee9ad66978b27095160b5e284f1400cd646fe05cf1acdf11 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=text times=13.961s searchable=yes
  script 3 contests identity=444bc97c0caed57af71fec1ddb1ff81da15afe020c7afae88fd169269c101e4c space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=text times=13.961s searchable=yes
  script 7 contests identity=6279c24e6b6132910e4d9b6f6fa66fd1695b2075cfc7f684ebaa3038fc779016 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=text times=13.962s searchable=yes
  script 1 contests identity=f4057831c9624bf357efdd64b336b11e7fe02536bf28ccba8d7354104bbb4ac4 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=text times=12.959s searchable=yes
  script 10 contests identity=8ea24a3de500bdf7ee9ad66978b27095160b5e284f1400cd646fe05cf1acdf11 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=tree times=14.111s searchable=yes
  script 3 contests identity=444bc97c0caed57af71fec1ddb1ff81da15afe020c7afae88fd169269c101e4c space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=tree times=14.11s searchable=yes
  script 7 contests identity=6279c24e6b6132910e4d9b6f6fa66fd1695b2075cfc7f684ebaa3038fc779016 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=tree times=14.112s searchable=yes
  script 1 contests identity=f4057831c9624bf357efdd64b336b11e7fe02536bf28ccba8d7354104bbb4ac4 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=tree times=14.109s searchable=yes
  script 10 contests identity=8ea24a3de500bdf7ee9ad66978b27095160b5e284f1400cd646fe05cf1acdf11 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=list times=14.262s searchable=yes
  script 3 contests identity=444bc97c0caed57af71fec1ddb1ff81da15afe020c7afae88fd169269c101e4c space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=list times=14.261s searchable=yes
  script 7 contests identity=6279c24e6b6132910e4d9b6f6fa66fd1695b2075cfc7f684ebaa3038fc779016 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=list times=14.26s searchable=yes
  script 1 contests identity=f4057831c9624bf357efdd64b336b11e7fe02536bf28ccba8d7354104bbb4ac4 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d value=list times=14.263s searchable=yes
  script 10 roles identity=8ea24a3de500bdf7ee9ad66978b27095160b5e284f1400cd646fe05cf1acdf11 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d do=revoke whom=0e27ab7ae94f060970fd07aacd9a5373048186869091a840ee4e06f4673f692c was=member times=14.559s searchable=yes
  script 10 typing identity=8ea24a3de500bdf7ee9ad66978b27095160b5e284f1400cd646fe05cf1acdf11 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d opens=1 marks=true times="8.725s 8.844s 9.088s 10.475s 10.685s 10.972s 11.114s 11.123s 11.236s 11.356s 11.47s 11.516s 11.753s 12.041s 12.21s 12.355s 12.551s" canaries=yes searchable=yes
  script 3 typing identity=444bc97c0caed57af71fec1ddb1ff81da15afe020c7afae88fd169269c101e4c space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d opens=0 marks=true times="2.246s 2.36s 9.258s 9.367s 9.498s 9.62s" canaries=yes searchable=yes
  script 7 typing identity=6279c24e6b6132910e4d9b6f6fa66fd1695b2075cfc7f684ebaa3038fc779016 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d opens=0 marks=true times="2.477s 6.019s 6.14s 6.336s 6.518s 6.687s 6.908s 7.17s 7.457s 8.743s 8.915s 9.156s 14.705s 16.518s 16.814s 16.979s 17.105s 17.149s 17.173s 17.378s 17.448s 17.585s 17.706s 17.732s 17.813s 17.969s 18.075s 18.282s 18.491s" canaries=yes searchable=yes
  script 11 typing identity=7dd11518e884fd35d98ca4bade290004994d1432acf2725d19b46160dace2c11 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d opens=0 marks=true times="6.577s 6.824s 6.958s 10.086s 10.363s 10.6s 10.797s 11.087s 11.267s 11.4s 11.551s" canaries=yes searchable=yes
  script 12 typing identity=02f738b45171343f5564bf2d4793413c6d46ce05bb1f4a7d4b303e25b7d34b06 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d opens=0 marks=true times="2.37s 2.59s 2.762s 2.931s 3.149s 3.386s 4.195s 4.461s 4.712s 4.882s 5.371s 5.417s 5.645s 5.692s 5.757s 5.852s 6.009s 6.132s 6.145s 6.375s 11.233s 11.41s 11.617s 11.657s 11.762s 12.015s 12.191s 15.86s 16.017s 16.303s 17.313s 17.572s 17.848s 17.929s 18.162s 18.427s 19.904s 20s" canaries=yes searchable=yes
  script 13 typing identity=3af61fb07e82129f278f42e495d77f742c81ee451d3c099e49561753d5f2331f space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d opens=0 marks=true times="4.127s 4.331s 4.545s 4.838s 5.051s 5.186s 5.403s 5.583s 5.636s 5.788s 5.839s 6.041s 6.092s 6.268s 6.274s 6.465s 6.551s 6.744s 7.017s 10.933s 10.981s 11.08s 11.1s 11.25s 11.279s 11.384s 11.515s 11.543s 11.603s 11.773s 11.789s 11.79s 11.911s 11.963s 12.079s 12.223s 14.234s 15.613s 15.831s 17.07s 17.177s 17.476s 17.614s 19.753s 19.973s 20s 20s 20s" canaries=yes searchable=yes
  script 11 broadcasts identity=7dd11518e884fd35d98ca4bade290004994d1432acf2725d19b46160dace2c11 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d times="9.215s 9.342s 9.469s 9.596s 9.723s 9.85s 9.977s 10.104s 10.231s 10.358s 10.485s 10.612s 10.739s 10.866s 10.993s 11.12s 11.247s 11.374s 11.501s 11.628s 11.755s 11.882s 12.009s 12.136s 12.263s 12.39s 12.517s 12.644s 12.771s 12.898s 13.025s 13.152s 13.279s 13.406s 13.533s 13.66s 13.787s 13.914s 14.041s 14.168s 14.295s 14.422s 14.549s 14.676s 14.803s 14.93s 15.057s 15.184s 15.311s 15.438s 15.565s 15.692s 15.819s 15.946s 16.073s 16.2s 16.327s 16.454s 16.581s 16.708s 16.835s 16.962s 17.089s 17.216s 17.343s 17.47s 17.597s 17.724s 17.851s 17.978s 18.105s 18.232s 18.359s 18.486s" bytes=2162 searchable=yes
  script 3 broadcasts identity=444bc97c0caed57af71fec1ddb1ff81da15afe020c7afae88fd169269c101e4c space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d times="9.215s 9.366s 9.517s 9.97s 10.272s 10.423s 10.574s 11.48s 11.631s 11.782s 11.933s 12.084s 12.386s 12.688s 12.99s 13.443s 14.349s 14.5s 14.651s 14.802s 14.953s 15.255s 15.406s 15.557s 15.708s 16.01s 16.161s 16.312s 16.463s 16.916s 17.067s 17.369s 17.973s 18.124s 18.275s 18.426s" bytes=1806 searchable=yes
  script 7 broadcasts identity=6279c24e6b6132910e4d9b6f6fa66fd1695b2075cfc7f684ebaa3038fc779016 space=2213cc9a57dd6196dfffb066fc23714d8bff61cf189b2fcf07dd35fd2e4d508d times="9.668s 9.819s 10.121s 10.725s 10.876s 11.027s 11.178s 11.329s 12.235s 12.537s 12.839s 13.141s 13.292s 13.594s 13.745s 13.896s 14.047s 14.198s 15.104s 15.859s 16.614s 16.765s 17.218s 17.52s 17.671s 17.822s" bytes=1806 searchable=yes
  fault torn-step 4.205165642s 9.636665642s hosts=2 restart=389.304014ms
  fault torn-step 4.378408011s 9.809908011s hosts=4 restart=127.881006ms
  fault torn-step 5.369387816s 10.800887816s hosts=5 restart=442.199853ms
  fault partition 12.209s 15.209s from=1,3,7 to=2,4-6,8-13
  fault offline 6.615s 19.031s from=12-13 to=1-13
  fault offline 6.615s 10.576s from=3,7 to=1-13
  fault tab-crash 13.936309088s 14.197446454s hosts=3
  fault tab-crash 13.509886241s 13.770076036s hosts=7
  fault tab-crash 14.290404174s 14.508939944s hosts=10
  fault offline 9.215s 18.625s from=11 to=1-13
