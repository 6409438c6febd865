# durability: two beacons of three start late, and so must recover from a majority, but the third is cut off for good.
lgos-sim-plan: 1
seed: 3246209149333983
nodes: 8
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 8
  duration: 10s
  sample: 2.5s
  network:
    kind: fixed
    latency: 150ms
    jitter: 0.27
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
      device: fused
      index: true
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: beacons
      count: 2
      all: true
      beacon: true
    - name: outside-beacon
      count: 1
      all: true
      beacon: true
  work:
    - kind: collisions
      groups:
        - owners
        - people
      apps:
        - trash
        - subscription
      operations: 57
      shared:
        - shared
      final: 1.0
    - kind: clumsy
      groups:
        - owners
        - people
      operations: 26
    - kind: chat
      groups:
        - owners
        - people
      operations: 62
      channels: 1
      rename: 0.16
      twice: 0.17
      final: 1.0
  faults:
    - kind: late-tab
      share: 0.48
      begin: 3.467s
      end: 4.9435s
    - kind: tab-crash
      groups:
        - people
      begin: 265ms
      end: 6.82s
      trigger:
        after: send
        nth: 6
      times: 1
      restart:
        least: 50ms
        most: 519ms
    - kind: full-disk
      groups:
        - beacons
      begin: 890ms
      end: 7.067s
      reclaim: 1.639s
      reported: true
    - kind: one-way-cut
      groups:
        - outside-beacon
      begin: 3.452s
      end: 10s
      lasting: true
  node:
    kernel: 6
    page: 16
    limits:
      broadcast_leaders: 2
      replica_debts: 2
      quorum_writes: 1
  durable: 1e-12
  waive:
    - checker: durability
      why: no quorum of beacons is ever intact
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
    - checker: migration
      why: a generated scenario need not give it anything to check
    - checker: history
      why: a generated scenario need not give it anything to check
  durable_why: in so small a run, one restart of an author can cost most of the replies
  placements:
    - space: project
      "on":
        - beacons
        - outside-beacon
      beacons: 3
  charters:
    - space: project
      resolver: power
      delegation: true
      retention: 2m0s
plan: |
  calm 10s
  end 2m33.31s
  sample 2.5s
  sample 5s
  sample 7.5s
  sample 10s
  sample 12.5s
  sample 15s
  sample 17.5s
  sample 20s
  sample 22.5s
  sample 25s
  sample 27.5s
  sample 30s
  sample 32.5s
  sample 35s
  sample 37.5s
  sample 40s
  sample 42.5s
  sample 45s
  sample 47.5s
  sample 50s
  sample 52.5s
  sample 55s
  sample 57.5s
  sample 1m0s
  sample 1m2.5s
  sample 1m5s
  sample 1m7.5s
  sample 1m10s
  sample 1m12.5s
  sample 1m15s
  sample 1m17.5s
  sample 1m20s
  sample 1m22.5s
  sample 1m25s
  sample 1m27.5s
  sample 1m30s
  sample 1m32.5s
  sample 1m35s
  sample 1m37.5s
  sample 1m40s
  sample 1m42.5s
  sample 1m45s
  sample 1m47.5s
  sample 1m50s
  sample 1m52.5s
  sample 1m55s
  sample 1m57.5s
  sample 2m0s
  sample 2m2.5s
  sample 2m5s
  sample 2m7.5s
  sample 2m10s
  sample 2m12.5s
  sample 2m15s
  sample 2m17.5s
  sample 2m20s
  sample 2m22.5s
  sample 2m25s
  sample 2m27.5s
  sample 2m30s
  sample 2m32.5s
  script 1 core-probe identity=b8dd6a8172b5a866f26693bb761e7d04c0bf54c30039b435afa1f4e4719512ff space=cf32f165862500fee3fb9b84ae4945f2775bc0599d1ec142ea55ec5f985d94f1 attach=true quorum=true
  script 2 core-probe identity=ab49878a739b8993a6f7af603aed9db0db011597bd383cf8c86ad58bec9519e6 space=cf32f165862500fee3fb9b84ae4945f2775bc0599d1ec142ea55ec5f985d94f1 attach=true quorum=true
  script 4 core-probe identity=3245b8cb2db4c8ed0b74a3ac029c3a2c390915e7c0be2832c746f116aeb2aecc space=cf32f165862500fee3fb9b84ae4945f2775bc0599d1ec142ea55ec5f985d94f1 attach=true quorum=true
  script 7 collisions identity=d4c807ae68f117ed455c5eb8f30464ca9bec7c4ec373b887cee708d54315aac4 space=cf32f165862500fee3fb9b84ae4945f2775bc0599d1ec142ea55ec5f985d94f1 apps="trash subscription" users="e87250b3c5fa3ee2796154fabff608119c9a2c71f7f0f82315315798e808fd05 0aca66d9cd40f6617f27e593e72c7a960003437f8fb25b1104ad139153023033 29218c86f9658c7d1b6a5b37b91fe9d22723c75670ce905e707c6588f7b21b52 9d1e6894ee610ef4331452b6f2e403761775e2eda4ad65bfb21bcf1ccf2f0ef6 a94563cb2b74b365a127fe947572a481d7fb7762191e0d46ecf16010a833a830" common=7797506139680183515 together="8.338s 8.866s" times="3.502s 4.418s 4.478s 5.413s 6.97s 6.972s 8.338s 8.866s" release=6 final=1
  script 1 collisions identity=b8dd6a8172b5a866f26693bb761e7d04c0bf54c30039b435afa1f4e4719512ff space=cf32f165862500fee3fb9b84ae4945f2775bc0599d1ec142ea55ec5f985d94f1 apps="trash subscription" users="e87250b3c5fa3ee2796154fabff608119c9a2c71f7f0f82315315798e808fd05 0aca66d9cd40f6617f27e593e72c7a960003437f8fb25b1104ad139153023033 29218c86f9658c7d1b6a5b37b91fe9d22723c75670ce905e707c6588f7b21b52 9d1e6894ee610ef4331452b6f2e403761775e2eda4ad65bfb21bcf1ccf2f0ef6 a94563cb2b74b365a127fe947572a481d7fb7762191e0d46ecf16010a833a830" common=7797506139680183515 together="8.338s 8.866s" times="2.289s 2.842s 3.022s 3.902s 4.146s 6.096s 6.637s 7.375s 8.338s 8.432s 8.866s 9.181s 9.76s" release=6 final=1
  script 2 collisions identity=ab49878a739b8993a6f7af603aed9db0db011597bd383cf8c86ad58bec9519e6 space=cf32f165862500fee3fb9b84ae4945f2775bc0599d1ec142ea55ec5f985d94f1 apps="trash subscription" users="e87250b3c5fa3ee2796154fabff608119c9a2c71f7f0f82315315798e808fd05 0aca66d9cd40f6617f27e593e72c7a960003437f8fb25b1104ad139153023033 29218c86f9658c7d1b6a5b37b91fe9d22723c75670ce905e707c6588f7b21b52 9d1e6894ee610ef4331452b6f2e403761775e2eda4ad65bfb21bcf1ccf2f0ef6 a94563cb2b74b365a127fe947572a481d7fb7762191e0d46ecf16010a833a830" common=7797506139680183515 together="8.338s 8.866s" times="3.897s 4.09s 4.569s 4.755s 4.958s 5.111s 6.168s 8.338s 8.351s 8.866s" release=6 final=1
  script 4 collisions identity=3245b8cb2db4c8ed0b74a3ac029c3a2c390915e7c0be2832c746f116aeb2aecc space=cf32f165862500fee3fb9b84ae4945f2775bc0599d1ec142ea55ec5f985d94f1 apps="trash subscription" users="e87250b3c5fa3ee2796154fabff608119c9a2c71f7f0f82315315798e808fd05 0aca66d9cd40f6617f27e593e72c7a960003437f8fb25b1104ad139153023033 29218c86f9658c7d1b6a5b37b91fe9d22723c75670ce905e707c6588f7b21b52 9d1e6894ee610ef4331452b6f2e403761775e2eda4ad65bfb21bcf1ccf2f0ef6 a94563cb2b74b365a127fe947572a481d7fb7762191e0d46ecf16010a833a830" common=7797506139680183515 together="8.338s 8.866s" times="2.988s 3.311s 3.88s 4.827s 7.807s 8.338s 8.866s 9.243s 9.385s 9.405s 9.512s 9.843s" release=6 final=1 visitors="d4c807ae68f117ed455c5eb8f30464ca9bec7c4ec373b887cee708d54315aac4 b8dd6a8172b5a866f26693bb761e7d04c0bf54c30039b435afa1f4e4719512ff ab49878a739b8993a6f7af603aed9db0db011597bd383cf8c86ad58bec9519e6"
  script 5 collisions identity=93f880b3a6af470c2abd78d89384d013eb7a9238778d315b680ff9040ec666a5 space=cf32f165862500fee3fb9b84ae4945f2775bc0599d1ec142ea55ec5f985d94f1 apps="trash subscription" users="e87250b3c5fa3ee2796154fabff608119c9a2c71f7f0f82315315798e808fd05 0aca66d9cd40f6617f27e593e72c7a960003437f8fb25b1104ad139153023033 29218c86f9658c7d1b6a5b37b91fe9d22723c75670ce905e707c6588f7b21b52 9d1e6894ee610ef4331452b6f2e403761775e2eda4ad65bfb21bcf1ccf2f0ef6 a94563cb2b74b365a127fe947572a481d7fb7762191e0d46ecf16010a833a830" common=7797506139680183515 together="8.338s 8.866s" times="2.114s 3.948s 4.633s 4.816s 6.673s 6.939s 8.116s 8.338s 8.866s 9.636s" release=6 final=1 visitors="d4c807ae68f117ed455c5eb8f30464ca9bec7c4ec373b887cee708d54315aac4 b8dd6a8172b5a866f26693bb761e7d04c0bf54c30039b435afa1f4e4719512ff ab49878a739b8993a6f7af603aed9db0db011597bd383cf8c86ad58bec9519e6"
  script 7 clumsy identity=d4c807ae68f117ed455c5eb8f30464ca9bec7c4ec373b887cee708d54315aac4 space=cf32f165862500fee3fb9b84ae4945f2775bc0599d1ec142ea55ec5f985d94f1 watches=257 times="2.302s 2.441s 2.781s 3.166s 3.308s 3.363s 4.783s 5.382s 5.9s 7.322s"
  script 1 clumsy identity=b8dd6a8172b5a866f26693bb761e7d04c0bf54c30039b435afa1f4e4719512ff space=cf32f165862500fee3fb9b84ae4945f2775bc0599d1ec142ea55ec5f985d94f1 watches=0 times="2.656s 2.953s 3.09s 3.756s 4.906s 5.677s 5.959s 8.726s"
  script 2 clumsy identity=ab49878a739b8993a6f7af603aed9db0db011597bd383cf8c86ad58bec9519e6 space=cf32f165862500fee3fb9b84ae4945f2775bc0599d1ec142ea55ec5f985d94f1 watches=0 times="2.907s 3.612s 5.593s 6.33s 6.335s 6.811s 9.149s 9.965s"
  script 7 chat identity=d4c807ae68f117ed455c5eb8f30464ca9bec7c4ec373b887cee708d54315aac4 space=cf32f165862500fee3fb9b84ae4945f2775bc0599d1ec142ea55ec5f985d94f1 opens=1 reacts=true watch=no times="2.202s 3.035s 3.281s 3.518s 4.579s 5.172s 5.64s 5.724s 5.778s 6.199s 6.553s 6.57s 6.921s 7.677s 8.013s 8.053s 8.802s 9.007s 9.204s 9.269s 9.312s 9.35s" rename=0.16 twice=0.17 final=1
  script 1 chat identity=b8dd6a8172b5a866f26693bb761e7d04c0bf54c30039b435afa1f4e4719512ff space=cf32f165862500fee3fb9b84ae4945f2775bc0599d1ec142ea55ec5f985d94f1 opens=0 reacts=true watch=no times="2.925s 3.465s 3.527s 3.551s 3.552s 3.683s 3.917s 5.654s 5.659s 6.246s 6.801s 7.131s 7.579s 7.763s 8.4s 9.05s 9.221s 9.586s 9.627s" rename=0.16 twice=0.17 final=1
  script 2 chat identity=ab49878a739b8993a6f7af603aed9db0db011597bd383cf8c86ad58bec9519e6 space=cf32f165862500fee3fb9b84ae4945f2775bc0599d1ec142ea55ec5f985d94f1 opens=0 reacts=true watch=no times="2.701s 3.219s 3.221s 3.61s 3.708s 3.746s 3.878s 3.881s 4.149s 4.84s 5.489s 5.59s 5.612s 5.777s 5.903s 6.252s 6.681s 6.837s 8.069s 8.752s 9.302s" rename=0.16 twice=0.17 final=1
  fault late-tab 1ns 3.479089579s hosts=1
  fault late-tab 1ns 4.4480573s hosts=3
  fault late-tab 1ns 4.698045104s hosts=7
  fault late-tab 1ns 4.09044293s hosts=8
  fault tab-crash 265ms 6.82s hosts=1 after send nth=6 on=1 for=242.748638ms
  fault tab-crash 265ms 6.82s hosts=2 after send nth=6 on=2 for=460.246347ms
  fault full-disk 890ms 7.067s hosts=3,8 reclaim=1.639s reported=true
  fault one-way-cut 3.452s 10s from=6 to=1-5,7-8 lasting on=6
