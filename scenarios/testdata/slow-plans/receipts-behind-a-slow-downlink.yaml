# A phone with a full downlink paces its requests for receipts, although its uplink is idle.
lgos-sim-plan: 1
seed: 2388398135189265
nodes: 12
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 12
  duration: 20s
  sample: 5s
  network:
    kind: regions
    jitter: 0.09
    loss: 0.02
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
  spaces:
    - project
    - lobby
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
      count: 2
      all: true
      role: member
      device: laptop
      up: 512 kbit/s
      down: 64 kbit/s
    - name: latecomers
      count: 1
      all: true
      role: member
      device: laptop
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
      count: 1
      all: true
      device: laptop
    - name: absentees
      count: 2
      all: true
      role: member
      device: laptop
  work:
    - kind: collisions
      groups:
        - owners
        - people
        - travellers
        - latecomers
        - absentees
      apps:
        - learn
        - chat
      operations: 45
      shared:
        - shared
    - kind: turnover
      groups:
        - owners
        - people
      of:
        - movers
      devices:
        - phones
      operations: 114
      leave_final: true
    - kind: chat
      groups:
        - owners
        - people
        - travellers
        - latecomers
        - absentees
      operations: 70
      channels: 2
      watch: true
      rename: 0.2
    - kind: typing
      groups:
        - owners
        - people
        - travellers
        - latecomers
        - absentees
      edits: 133
      blocks: true
    - kind: broadcasts
      groups:
        - travellers
      operations: 90
      begin: 13.087s
      every: 65ms
      bytes: 5555
    - kind: broadcasts
      groups:
        - people
      operations: 36
      begin: 13.087s
      every: 163ms
      bytes: 1555
  faults:
    - kind: late-tab
      groups:
        - latecomers
      begin: 14.379s
      end: 17.972s
    - kind: late-tab
      groups:
        - latecomers
      begin: 21ms
      end: 5.313s
    - kind: partition
      groups:
        - movers
      begin: 6.339s
      end: 11.78s
    - kind: offline
      groups:
        - absentees
      begin: 5.105s
      end: 19.766s
    - kind: offline
      groups:
        - people
      begin: 5.105s
      end: 8.727s
    - kind: tab-crash
      groups:
        - owners
        - people
      begin: 14.703s
      end: 16.703s
      restart:
        least: 50ms
        most: 400ms
    - kind: offline
      groups:
        - travellers
      begin: 13.087s
      end: 18.966s
    - kind: tab-crash
      groups:
        - people
      begin: 11.197s
      end: 20s
      times: 2
      restart:
        least: 50ms
        most: 400ms
  node:
    kernel: 6
    limits:
      snapshot_threshold: 1
      compaction_threshold: 4
    membership:
      passive: 5
      cycle: 7.598s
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
      resolver: power
      delegation: true
      retention: 1m0s
    - space: lobby
      resolver: power
      delegation: true
      retention: 1m0s
plan: |
  calm 20s
  end 5m9.577s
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
  script 2 collisions identity=1f81360745ca90e0d050d2d9f6ea6527e84819f9f6b4a0c1e244427afd65a64a space=bc0f21f4da41d57bcd3c48b310d72083ffe67f48d68bb74d2b295201ff4be4e0 apps="learn chat" users="0b820387bc04580ba73752c1f0bdb9543471e1cd475b5abbadbb95668be2648a 695f9707c097f764df658130e7c84a9ab845625ac319d2fa9638e51ef6a16b6f 72628b6d05b62082fdccf706b2abe5568ce8a4f956aac2a1af64ef090981d351 10f7cc9a6e1c3a4bdd4bee2816a188f82d76fa708f70ed41b1f3d8e2f4ec6591 588cacbbdea7c70d25673ac7194f19a594c30433de9ce8149c667bde23a387d5 d8bcdb310396ed0a17aa208a8c2161eb1b10b34b7b9635b366a6b5a6232f5dab 8e224fad5e8930f7390b6e3f2ef55d17cc938afd8d8ef27c5fbedd3d0a20de4d a70fbc4a74f4907f68659a997cd37b80cbae5902ee6722272382d9d0d0998684" common=1977445700733769573 together=13.081s times="9.699s 10.674s 13.081s 15.313s 17.491s" release=6 searchable=yes
  script 5 collisions identity=3a4ae99800afb8065aee5fad1da8888f6a937e10d6ee7c01a3f7015fc9eca18c space=bc0f21f4da41d57bcd3c48b310d72083ffe67f48d68bb74d2b295201ff4be4e0 apps="learn chat" users="0b820387bc04580ba73752c1f0bdb9543471e1cd475b5abbadbb95668be2648a 695f9707c097f764df658130e7c84a9ab845625ac319d2fa9638e51ef6a16b6f 72628b6d05b62082fdccf706b2abe5568ce8a4f956aac2a1af64ef090981d351 10f7cc9a6e1c3a4bdd4bee2816a188f82d76fa708f70ed41b1f3d8e2f4ec6591 588cacbbdea7c70d25673ac7194f19a594c30433de9ce8149c667bde23a387d5 d8bcdb310396ed0a17aa208a8c2161eb1b10b34b7b9635b366a6b5a6232f5dab 8e224fad5e8930f7390b6e3f2ef55d17cc938afd8d8ef27c5fbedd3d0a20de4d a70fbc4a74f4907f68659a997cd37b80cbae5902ee6722272382d9d0d0998684" common=1977445700733769573 together=13.081s times="5.125s 5.705s 11.059s 13.081s 17.808s" release=6 searchable=yes
  script 6 collisions identity=3d3ea4e7a0d9a66a23eb7e7c15775fd6e2e00c7c65fdfe8d004f680b906ff3fa space=bc0f21f4da41d57bcd3c48b310d72083ffe67f48d68bb74d2b295201ff4be4e0 apps="learn chat" users="0b820387bc04580ba73752c1f0bdb9543471e1cd475b5abbadbb95668be2648a 695f9707c097f764df658130e7c84a9ab845625ac319d2fa9638e51ef6a16b6f 72628b6d05b62082fdccf706b2abe5568ce8a4f956aac2a1af64ef090981d351 10f7cc9a6e1c3a4bdd4bee2816a188f82d76fa708f70ed41b1f3d8e2f4ec6591 588cacbbdea7c70d25673ac7194f19a594c30433de9ce8149c667bde23a387d5 d8bcdb310396ed0a17aa208a8c2161eb1b10b34b7b9635b366a6b5a6232f5dab 8e224fad5e8930f7390b6e3f2ef55d17cc938afd8d8ef27c5fbedd3d0a20de4d a70fbc4a74f4907f68659a997cd37b80cbae5902ee6722272382d9d0d0998684" common=1977445700733769573 together=13.081s times="2.246s 4.679s 13.081s 14.819s 17.259s 19.841s" release=6 searchable=yes
  script 3 collisions identity=7b22ef34f524b4fb307f337f7ed2a95ea63c944096c47db1881e832f74da9133 space=bc0f21f4da41d57bcd3c48b310d72083ffe67f48d68bb74d2b295201ff4be4e0 apps="learn chat" users="0b820387bc04580ba73752c1f0bdb9543471e1cd475b5abbadbb95668be2648a 695f9707c097f764df658130e7c84a9ab845625ac319d2fa9638e51ef6a16b6f 72628b6d05b62082fdccf706b2abe5568ce8a4f956aac2a1af64ef090981d351 10f7cc9a6e1c3a4bdd4bee2816a188f82d76fa708f70ed41b1f3d8e2f4ec6591 588cacbbdea7c70d25673ac7194f19a594c30433de9ce8149c667bde23a387d5 d8bcdb310396ed0a17aa208a8c2161eb1b10b34b7b9635b366a6b5a6232f5dab 8e224fad5e8930f7390b6e3f2ef55d17cc938afd8d8ef27c5fbedd3d0a20de4d a70fbc4a74f4907f68659a997cd37b80cbae5902ee6722272382d9d0d0998684" common=1977445700733769573 together=13.081s times="2.017s 9.566s 13.081s 14.635s 16.612s 19.888s" release=6 searchable=yes
  script 4 collisions identity=a00be6d0728a0ae449d5e3e3b2a63f37bba0141e5ca0dc463c09c2bfc928033c space=bc0f21f4da41d57bcd3c48b310d72083ffe67f48d68bb74d2b295201ff4be4e0 apps="learn chat" users="0b820387bc04580ba73752c1f0bdb9543471e1cd475b5abbadbb95668be2648a 695f9707c097f764df658130e7c84a9ab845625ac319d2fa9638e51ef6a16b6f 72628b6d05b62082fdccf706b2abe5568ce8a4f956aac2a1af64ef090981d351 10f7cc9a6e1c3a4bdd4bee2816a188f82d76fa708f70ed41b1f3d8e2f4ec6591 588cacbbdea7c70d25673ac7194f19a594c30433de9ce8149c667bde23a387d5 d8bcdb310396ed0a17aa208a8c2161eb1b10b34b7b9635b366a6b5a6232f5dab 8e224fad5e8930f7390b6e3f2ef55d17cc938afd8d8ef27c5fbedd3d0a20de4d a70fbc4a74f4907f68659a997cd37b80cbae5902ee6722272382d9d0d0998684" common=1977445700733769573 together=13.081s times="6.928s 13.081s 15.596s 16.624s" release=6 searchable=yes
  script 12 collisions identity=68b65b0b7b8f318d2fa8c8d9524b753bc3a46f3dc0143ef63550ad74d4aab2be space=bc0f21f4da41d57bcd3c48b310d72083ffe67f48d68bb74d2b295201ff4be4e0 apps="learn chat" users="0b820387bc04580ba73752c1f0bdb9543471e1cd475b5abbadbb95668be2648a 695f9707c097f764df658130e7c84a9ab845625ac319d2fa9638e51ef6a16b6f 72628b6d05b62082fdccf706b2abe5568ce8a4f956aac2a1af64ef090981d351 10f7cc9a6e1c3a4bdd4bee2816a188f82d76fa708f70ed41b1f3d8e2f4ec6591 588cacbbdea7c70d25673ac7194f19a594c30433de9ce8149c667bde23a387d5 d8bcdb310396ed0a17aa208a8c2161eb1b10b34b7b9635b366a6b5a6232f5dab 8e224fad5e8930f7390b6e3f2ef55d17cc938afd8d8ef27c5fbedd3d0a20de4d a70fbc4a74f4907f68659a997cd37b80cbae5902ee6722272382d9d0d0998684" common=1977445700733769573 together=13.081s times="5.757s 12.416s 13.081s" release=6 searchable=yes
  script 10 collisions identity=d5a42a668e364355d2af62fd4cd36119e567b7d0ffae8d6ec3a173847b1b71c5 space=bc0f21f4da41d57bcd3c48b310d72083ffe67f48d68bb74d2b295201ff4be4e0 apps="learn chat" users="0b820387bc04580ba73752c1f0bdb9543471e1cd475b5abbadbb95668be2648a 695f9707c097f764df658130e7c84a9ab845625ac319d2fa9638e51ef6a16b6f 72628b6d05b62082fdccf706b2abe5568ce8a4f956aac2a1af64ef090981d351 10f7cc9a6e1c3a4bdd4bee2816a188f82d76fa708f70ed41b1f3d8e2f4ec6591 588cacbbdea7c70d25673ac7194f19a594c30433de9ce8149c667bde23a387d5 d8bcdb310396ed0a17aa208a8c2161eb1b10b34b7b9635b366a6b5a6232f5dab 8e224fad5e8930f7390b6e3f2ef55d17cc938afd8d8ef27c5fbedd3d0a20de4d a70fbc4a74f4907f68659a997cd37b80cbae5902ee6722272382d9d0d0998684" common=1977445700733769573 together=13.081s times="7.335s 7.404s 8.582s 11.002s 13.081s 14.227s 15.094s 17.196s" release=6 searchable=yes
  script 11 collisions identity=be44e8a7d6b90cdaefd64b8c1ea2785ddff519db1d39573b469cd3a9727cb6ec space=bc0f21f4da41d57bcd3c48b310d72083ffe67f48d68bb74d2b295201ff4be4e0 apps="learn chat" users="0b820387bc04580ba73752c1f0bdb9543471e1cd475b5abbadbb95668be2648a 695f9707c097f764df658130e7c84a9ab845625ac319d2fa9638e51ef6a16b6f 72628b6d05b62082fdccf706b2abe5568ce8a4f956aac2a1af64ef090981d351 10f7cc9a6e1c3a4bdd4bee2816a188f82d76fa708f70ed41b1f3d8e2f4ec6591 588cacbbdea7c70d25673ac7194f19a594c30433de9ce8149c667bde23a387d5 d8bcdb310396ed0a17aa208a8c2161eb1b10b34b7b9635b366a6b5a6232f5dab 8e224fad5e8930f7390b6e3f2ef55d17cc938afd8d8ef27c5fbedd3d0a20de4d a70fbc4a74f4907f68659a997cd37b80cbae5902ee6722272382d9d0d0998684" common=1977445700733769573 together=13.081s times="9.344s 13.081s" release=6 searchable=yes
  script 7 collisions identity=4486e08beb1a9b22fb40bcc75945eefc755171842a4da382e677d71ea431f48f space=bc0f21f4da41d57bcd3c48b310d72083ffe67f48d68bb74d2b295201ff4be4e0 apps="learn chat" users="0b820387bc04580ba73752c1f0bdb9543471e1cd475b5abbadbb95668be2648a 695f9707c097f764df658130e7c84a9ab845625ac319d2fa9638e51ef6a16b6f 72628b6d05b62082fdccf706b2abe5568ce8a4f956aac2a1af64ef090981d351 10f7cc9a6e1c3a4bdd4bee2816a188f82d76fa708f70ed41b1f3d8e2f4ec6591 588cacbbdea7c70d25673ac7194f19a594c30433de9ce8149c667bde23a387d5 d8bcdb310396ed0a17aa208a8c2161eb1b10b34b7b9635b366a6b5a6232f5dab 8e224fad5e8930f7390b6e3f2ef55d17cc938afd8d8ef27c5fbedd3d0a20de4d a70fbc4a74f4907f68659a997cd37b80cbae5902ee6722272382d9d0d0998684" common=1977445700733769573 together=13.081s times="4.853s 10.223s 13.081s" release=6 visitors="1f81360745ca90e0d050d2d9f6ea6527e84819f9f6b4a0c1e244427afd65a64a 3a4ae99800afb8065aee5fad1da8888f6a937e10d6ee7c01a3f7015fc9eca18c 3d3ea4e7a0d9a66a23eb7e7c15775fd6e2e00c7c65fdfe8d004f680b906ff3fa 7b22ef34f524b4fb307f337f7ed2a95ea63c944096c47db1881e832f74da9133 a00be6d0728a0ae449d5e3e3b2a63f37bba0141e5ca0dc463c09c2bfc928033c 68b65b0b7b8f318d2fa8c8d9524b753bc3a46f3dc0143ef63550ad74d4aab2be d5a42a668e364355d2af62fd4cd36119e567b7d0ffae8d6ec3a173847b1b71c5 be44e8a7d6b90cdaefd64b8c1ea2785ddff519db1d39573b469cd3a9727cb6ec" searchable=yes
  script 9 collisions identity=89189a0dc82c697b1fd4e85a4f0f068b2620fc5bd87fe242a2f7155d6ef27b1b space=bc0f21f4da41d57bcd3c48b310d72083ffe67f48d68bb74d2b295201ff4be4e0 apps="learn chat" users="0b820387bc04580ba73752c1f0bdb9543471e1cd475b5abbadbb95668be2648a 695f9707c097f764df658130e7c84a9ab845625ac319d2fa9638e51ef6a16b6f 72628b6d05b62082fdccf706b2abe5568ce8a4f956aac2a1af64ef090981d351 10f7cc9a6e1c3a4bdd4bee2816a188f82d76fa708f70ed41b1f3d8e2f4ec6591 588cacbbdea7c70d25673ac7194f19a594c30433de9ce8149c667bde23a387d5 d8bcdb310396ed0a17aa208a8c2161eb1b10b34b7b9635b366a6b5a6232f5dab 8e224fad5e8930f7390b6e3f2ef55d17cc938afd8d8ef27c5fbedd3d0a20de4d a70fbc4a74f4907f68659a997cd37b80cbae5902ee6722272382d9d0d0998684" common=1977445700733769573 together=13.081s times="12.544s 13.081s" release=6 visitors="1f81360745ca90e0d050d2d9f6ea6527e84819f9f6b4a0c1e244427afd65a64a 3a4ae99800afb8065aee5fad1da8888f6a937e10d6ee7c01a3f7015fc9eca18c 3d3ea4e7a0d9a66a23eb7e7c15775fd6e2e00c7c65fdfe8d004f680b906ff3fa 7b22ef34f524b4fb307f337f7ed2a95ea63c944096c47db1881e832f74da9133 a00be6d0728a0ae449d5e3e3b2a63f37bba0141e5ca0dc463c09c2bfc928033c 68b65b0b7b8f318d2fa8c8d9524b753bc3a46f3dc0143ef63550ad74d4aab2be d5a42a668e364355d2af62fd4cd36119e567b7d0ffae8d6ec3a173847b1b71c5 be44e8a7d6b90cdaefd64b8c1ea2785ddff519db1d39573b469cd3a9727cb6ec" searchable=yes
  script 2 turnover identity=1f81360745ca90e0d050d2d9f6ea6527e84819f9f6b4a0c1e244427afd65a64a space=bc0f21f4da41d57bcd3c48b310d72083ffe67f48d68bb74d2b295201ff4be4e0 role=owner others="695f9707c097f764df658130e7c84a9ab845625ac319d2fa9638e51ef6a16b6f 72628b6d05b62082fdccf706b2abe5568ce8a4f956aac2a1af64ef090981d351 05c828e657e9906acd7c4075ba119a49b936482a68beea2209bc22e8a55148b9" moving=05c828e657e9906acd7c4075ba119a49b936482a68beea2209bc22e8a55148b9 links=8273e60f5b0f0440a32c251fd1c678d7470070af8f547b3d9565087ec9c3da61 device=false agents=false tokens=yes times="3.519s 3.908s 4.285s 4.467s 6.383s 6.537s 7.879s 8.43s 9.477s 12.917s 13.253s 13.672s 13.797s 14.822s 15.439s 15.636s 15.769s 19.474s" searchable=yes
  script 5 turnover identity=3a4ae99800afb8065aee5fad1da8888f6a937e10d6ee7c01a3f7015fc9eca18c space=bc0f21f4da41d57bcd3c48b310d72083ffe67f48d68bb74d2b295201ff4be4e0 role=member others="0b820387bc04580ba73752c1f0bdb9543471e1cd475b5abbadbb95668be2648a 72628b6d05b62082fdccf706b2abe5568ce8a4f956aac2a1af64ef090981d351 05c828e657e9906acd7c4075ba119a49b936482a68beea2209bc22e8a55148b9" moving=05c828e657e9906acd7c4075ba119a49b936482a68beea2209bc22e8a55148b9 links="" device=false agents=false tokens=yes times="3.293s 3.459s 3.642s 3.665s 4.942s 5.669s 5.861s 6.826s 9.026s 9.71s 10.026s 10.585s 11.65s 11.98s 12.349s 12.792s 14.065s 17.077s 17.298s 18.316s" searchable=yes
  script 6 turnover identity=3d3ea4e7a0d9a66a23eb7e7c15775fd6e2e00c7c65fdfe8d004f680b906ff3fa space=bc0f21f4da41d57bcd3c48b310d72083ffe67f48d68bb74d2b295201ff4be4e0 role=member others="0b820387bc04580ba73752c1f0bdb9543471e1cd475b5abbadbb95668be2648a 695f9707c097f764df658130e7c84a9ab845625ac319d2fa9638e51ef6a16b6f 05c828e657e9906acd7c4075ba119a49b936482a68beea2209bc22e8a55148b9" moving=05c828e657e9906acd7c4075ba119a49b936482a68beea2209bc22e8a55148b9 links="" device=false agents=false tokens=yes times="2.315s 2.67s 2.756s 3.444s 4.122s 4.198s 5.417s 5.522s 5.542s 5.838s 5.861s 6.406s 7.293s 8.661s 8.697s 9.339s 9.591s 10.188s 10.496s 11.213s 11.969s 12.878s 13.131s 13.285s 14.264s 15.115s 16.526s 18.296s 18.683s 18.802s 18.903s 19.281s" searchable=yes
  script 1 turnover identity=b2276a880815c530e40f7022fc46991065a4a43c0cd98f985165871c2f002986 space=bc0f21f4da41d57bcd3c48b310d72083ffe67f48d68bb74d2b295201ff4be4e0 role=member others="0b820387bc04580ba73752c1f0bdb9543471e1cd475b5abbadbb95668be2648a 695f9707c097f764df658130e7c84a9ab845625ac319d2fa9638e51ef6a16b6f 72628b6d05b62082fdccf706b2abe5568ce8a4f956aac2a1af64ef090981d351" moving=05c828e657e9906acd7c4075ba119a49b936482a68beea2209bc22e8a55148b9 links="" device=false agents=false tokens=yes times="2.924s 3.058s 4.275s 5.403s 5.543s 5.61s 5.857s 7.503s 8.403s 9.712s 12.807s 12.994s 13.085s 14.154s 14.796s 15.659s 16.112s 17.293s 18.043s 18.099s 18.183s 19.11s 19.131s 19.634s" searchable=yes
  script 8 turnover identity=7c084b51486afdc3eb0f40bdc3df2c588097ab3cd38e2e292665272c25ea19cf space=bc0f21f4da41d57bcd3c48b310d72083ffe67f48d68bb74d2b295201ff4be4e0 role="" others="0b820387bc04580ba73752c1f0bdb9543471e1cd475b5abbadbb95668be2648a 695f9707c097f764df658130e7c84a9ab845625ac319d2fa9638e51ef6a16b6f 72628b6d05b62082fdccf706b2abe5568ce8a4f956aac2a1af64ef090981d351 05c828e657e9906acd7c4075ba119a49b936482a68beea2209bc22e8a55148b9" moving=05c828e657e9906acd7c4075ba119a49b936482a68beea2209bc22e8a55148b9 links="" device=true agents=false tokens=yes times="3.235s 3.305s 5.314s 6.305s 6.661s 7.326s 7.946s 8.005s 9.993s 11.156s 11.231s 11.572s 11.719s 12.709s 14.476s 14.662s 16.313s 16.758s 17.879s 19.456s" searchable=yes
  script 2 chat identity=1f81360745ca90e0d050d2d9f6ea6527e84819f9f6b4a0c1e244427afd65a64a space=81d89b4fb52eb0ba17d3826c14162246c1c59da58d41667a522518edb98b024a opens=1 reacts=true watch=yes times="3.333s 7.975s 12.232s 13.817s 14.522s 17.615s" rename=0.2 searchable=yes
  script 5 chat identity=3a4ae99800afb8065aee5fad1da8888f6a937e10d6ee7c01a3f7015fc9eca18c space=bc0f21f4da41d57bcd3c48b310d72083ffe67f48d68bb74d2b295201ff4be4e0 opens=1 reacts=true watch=yes times="3.492s 4.291s 4.513s 6.14s 6.865s 7.371s 15.123s 15.623s 16.676s 19.166s" rename=0.2 searchable=yes
  script 6 chat identity=3d3ea4e7a0d9a66a23eb7e7c15775fd6e2e00c7c65fdfe8d004f680b906ff3fa space=bc0f21f4da41d57bcd3c48b310d72083ffe67f48d68bb74d2b295201ff4be4e0 opens=1 reacts=true watch=yes times="2.599s 2.88s 4.239s 5.327s 5.545s 10.556s 11.95s 13.756s 14.28s 14.602s 15.549s 17.108s" rename=0.2 searchable=yes
  script 3 chat identity=7b22ef34f524b4fb307f337f7ed2a95ea63c944096c47db1881e832f74da9133 space=bc0f21f4da41d57bcd3c48b310d72083ffe67f48d68bb74d2b295201ff4be4e0 opens=0 reacts=true watch=yes times="2.714s 5.002s 5.491s 7.123s 9.287s 9.351s 11.779s 17.625s 18.691s 19.022s" rename=0.2 searchable=yes
  script 4 chat identity=a00be6d0728a0ae449d5e3e3b2a63f37bba0141e5ca0dc463c09c2bfc928033c space=bc0f21f4da41d57bcd3c48b310d72083ffe67f48d68bb74d2b295201ff4be4e0 opens=0 reacts=true watch=yes times="2.644s 5.483s 7.124s 9.329s 10.05s 16.293s 16.41s" rename=0.2 searchable=yes
  script 12 chat identity=68b65b0b7b8f318d2fa8c8d9524b753bc3a46f3dc0143ef63550ad74d4aab2be space=bc0f21f4da41d57bcd3c48b310d72083ffe67f48d68bb74d2b295201ff4be4e0 opens=0 reacts=true watch=yes times="6.375s 9.754s 10.747s 10.946s 14.952s 15.005s 17.902s 18.052s" rename=0.2 searchable=yes
  script 10 chat identity=d5a42a668e364355d2af62fd4cd36119e567b7d0ffae8d6ec3a173847b1b71c5 space=bc0f21f4da41d57bcd3c48b310d72083ffe67f48d68bb74d2b295201ff4be4e0 opens=0 reacts=true watch=yes times="5.601s 5.751s 8.035s 9.462s 9.872s 10.179s 10.317s 11.286s 12.254s 13.873s 14.981s 19.146s" rename=0.2 searchable=yes
  script 11 chat identity=be44e8a7d6b90cdaefd64b8c1ea2785ddff519db1d39573b469cd3a9727cb6ec space=bc0f21f4da41d57bcd3c48b310d72083ffe67f48d68bb74d2b295201ff4be4e0 opens=0 reacts=true watch=yes times="3.232s 12.979s 18.747s 19.016s 19.392s" rename=0.2 searchable=yes
  script 2 typing identity=1f81360745ca90e0d050d2d9f6ea6527e84819f9f6b4a0c1e244427afd65a64a space=81d89b4fb52eb0ba17d3826c14162246c1c59da58d41667a522518edb98b024a opens=1 marks=true times="3.466s 3.697s 3.808s 3.982s 4.19s 4.409s 4.536s 4.677s 4.805s 4.99s 5.009s 5.267s 5.304s 5.494s 5.704s 7.656s 7.901s 8.157s 8.368s 8.642s 10.651s 10.869s 10.989s 11.263s 11.521s 11.667s 12.683s 17.972s" blocks=true searchable=yes
  script 6 typing identity=3d3ea4e7a0d9a66a23eb7e7c15775fd6e2e00c7c65fdfe8d004f680b906ff3fa space=81d89b4fb52eb0ba17d3826c14162246c1c59da58d41667a522518edb98b024a opens=0 marks=true times="7.652s 7.813s 8.059s 8.277s 8.508s" blocks=true searchable=yes
  script 3 typing identity=7b22ef34f524b4fb307f337f7ed2a95ea63c944096c47db1881e832f74da9133 space=bc0f21f4da41d57bcd3c48b310d72083ffe67f48d68bb74d2b295201ff4be4e0 opens=0 marks=true times="4.233s 4.406s 4.668s 4.808s 4.922s 5.101s 5.174s 5.214s 5.462s 5.742s 6.016s 6.28s 13.095s 13.221s 13.365s 13.609s 17.226s 17.449s 17.652s 17.855s 18s 18.197s" blocks=true searchable=yes
  script 4 typing identity=a00be6d0728a0ae449d5e3e3b2a63f37bba0141e5ca0dc463c09c2bfc928033c space=bc0f21f4da41d57bcd3c48b310d72083ffe67f48d68bb74d2b295201ff4be4e0 opens=0 marks=true times="3.237s 3.484s 7.269s 7.432s 7.581s 7.86s 8.149s 9.51s 9.773s 9.878s 11.914s 12.175s 14.993s 15.233s 15.457s 15.756s 16.044s 18.552s 18.742s 18.975s 19.204s 19.483s 19.672s 19.94s" blocks=true searchable=yes
  script 12 typing identity=68b65b0b7b8f318d2fa8c8d9524b753bc3a46f3dc0143ef63550ad74d4aab2be space=81d89b4fb52eb0ba17d3826c14162246c1c59da58d41667a522518edb98b024a opens=0 marks=true times="2.819s 2.963s 3.147s 3.274s 3.446s 3.523s 3.56s 3.774s 3.929s 4.175s 14.379s 15.797s 15.978s 16.155s" blocks=true searchable=yes
  script 10 typing identity=d5a42a668e364355d2af62fd4cd36119e567b7d0ffae8d6ec3a173847b1b71c5 space=bc0f21f4da41d57bcd3c48b310d72083ffe67f48d68bb74d2b295201ff4be4e0 opens=1 marks=true times="3.002s 3.259s 3.387s 3.661s 5.389s 5.67s 5.956s 6.165s" blocks=true searchable=yes
  script 11 typing identity=be44e8a7d6b90cdaefd64b8c1ea2785ddff519db1d39573b469cd3a9727cb6ec space=bc0f21f4da41d57bcd3c48b310d72083ffe67f48d68bb74d2b295201ff4be4e0 opens=0 marks=true times="5.164s 5.311s 5.463s 5.613s 5.897s 6.035s 6.301s 6.567s 7.075s 7.313s 7.588s 7.856s 8.071s 8.335s 8.621s 8.739s 8.924s 9.19s 9.482s 9.684s 9.948s 10.224s 13.295s 13.425s 13.644s 19.388s 19.532s 19.659s 19.762s 19.873s 20s 20s" blocks=true searchable=yes
  script 3 broadcasts identity=7b22ef34f524b4fb307f337f7ed2a95ea63c944096c47db1881e832f74da9133 space=81d89b4fb52eb0ba17d3826c14162246c1c59da58d41667a522518edb98b024a times="13.282s 13.412s 13.607s 13.997s 14.062s 14.127s 14.192s 14.452s 14.647s 14.712s 14.842s 15.102s 15.167s 15.232s 15.297s 15.362s 15.882s 15.947s 16.012s 16.142s 16.337s 16.402s 16.532s 16.662s 16.792s 16.922s 17.052s 17.182s 17.247s 17.377s 17.507s 17.572s 17.702s 17.767s 17.897s 18.092s 18.157s 18.222s 18.287s 18.352s 18.417s 18.547s 18.677s 18.742s 18.872s" bytes=5555 searchable=yes
  script 4 broadcasts identity=a00be6d0728a0ae449d5e3e3b2a63f37bba0141e5ca0dc463c09c2bfc928033c space=81d89b4fb52eb0ba17d3826c14162246c1c59da58d41667a522518edb98b024a times="13.087s 13.152s 13.217s 13.347s 13.477s 13.542s 13.672s 13.737s 13.802s 13.867s 13.932s 14.257s 14.322s 14.387s 14.517s 14.582s 14.777s 14.907s 14.972s 15.037s 15.427s 15.492s 15.557s 15.622s 15.687s 15.752s 15.817s 16.077s 16.207s 16.272s 16.467s 16.597s 16.727s 16.857s 16.987s 17.117s 17.312s 17.442s 17.637s 17.832s 17.962s 18.027s 18.482s 18.612s 18.807s" bytes=5555 searchable=yes
  script 5 broadcasts identity=3a4ae99800afb8065aee5fad1da8888f6a937e10d6ee7c01a3f7015fc9eca18c space=bc0f21f4da41d57bcd3c48b310d72083ffe67f48d68bb74d2b295201ff4be4e0 times="13.087s 13.25s 13.413s 13.902s 14.228s 14.554s 15.532s 16.021s 16.347s 16.51s 16.673s 17.162s 17.325s 17.814s 18.14s 18.629s" bytes=1555 searchable=yes
  script 6 broadcasts identity=3d3ea4e7a0d9a66a23eb7e7c15775fd6e2e00c7c65fdfe8d004f680b906ff3fa space=bc0f21f4da41d57bcd3c48b310d72083ffe67f48d68bb74d2b295201ff4be4e0 times="13.576s 13.739s 14.065s 14.391s 14.717s 14.88s 15.043s 15.206s 15.369s 15.695s 15.858s 16.184s 16.836s 16.999s 17.488s 17.651s 17.977s 18.303s 18.466s 18.792s" bytes=1555 searchable=yes
  fault late-tab 1ns 17.324557541s hosts=12
  fault late-tab 1ns 1.872682513s hosts=12
  fault partition 6.339s 11.78s from=1 to=2-12
  fault offline 5.105s 19.766s from=10-11 to=1-12
  fault offline 5.105s 8.727s from=5-6 to=1-12
  fault tab-crash 15.800960521s 16.034366752s hosts=2
  fault tab-crash 15.322086051s 15.511684001s hosts=5
  fault tab-crash 15.520992028s 15.700088494s hosts=6
  fault offline 13.087s 18.966s from=3-4 to=1-12
  fault tab-crash 13.334060006s 13.655531679s hosts=5
  fault tab-crash 19.311303988s 19.652590101s hosts=5
  fault tab-crash 14.413566514s 14.593626018s hosts=6
  fault tab-crash 17.504391925s 17.679771886s hosts=6
