# convergence: the updates of a text stay in causal order when the key of an earlier edit comes late.
lgos-sim-plan: 1
seed: 1684436679404861
nodes: 6
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 6
  duration: 12s
  sample: 3s
  network:
    kind: regions
    jitter: 0.04
    bandwidth: true
    congestion: true
    transport: webrtc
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
    - name: holders
      count: 2
      all: true
      device: laptop
    - name: beacons
      count: 1
      all: true
      beacon: true
  work:
    - kind: passes
      by:
        - owners
      to:
        - holders
      policies: true
      timed: 1.0
    - kind: graph
      groups:
        - owners
        - people
        - holders
      operations: 89
      drafts: 0.47
      canaries: true
    - kind: races
      groups:
        - owners
        - people
        - holders
      operations: 25
  faults:
    - kind: offline
      groups:
        - beacons
        - owners
      begin: 4.048s
      end: 6.043s
  node:
    kernel: 6
    fanout: 2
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
  charters:
    - space: project
      resolver: seniority
      delegation: true
      sealed: shared
      retention: 10m0s
      timekeepers:
        - beacons
    - space: lobby
      resolver: seniority
      delegation: true
      sealed: shared
      retention: 10m0s
      timekeepers:
        - beacons
plan: |
  calm 12s
  end 1m32.79352s
  sample 3s
  sample 6s
  sample 9s
  sample 12s
  sample 15s
  sample 18s
  sample 21s
  sample 24s
  sample 27s
  sample 30s
  sample 33s
  sample 36s
  sample 39s
  sample 42s
  sample 45s
  sample 48s
  sample 51s
  sample 54s
  sample 57s
  sample 1m0s
  sample 1m3s
  sample 1m6s
  sample 1m9s
  sample 1m12s
  sample 1m15s
  sample 1m18s
  sample 1m21s
  sample 1m24s
  sample 1m27s
  sample 1m30s
  script 6 passes identity=74eff7355b9b53ec8f8b28dcd2c2db6fa1079f608b8743752332375fbae325e2 space=da7cab6e4c776793509252a8f16acfaa3e35036667f4c2434c77d522de422b54 do=grant whom=aeb5e5917ea5a1eb352c69d87ec5802e3909ce956ff879d0fedcf0df025d8469 was="" times=5.634s policy=chat for=3s
  script 6 passes identity=74eff7355b9b53ec8f8b28dcd2c2db6fa1079f608b8743752332375fbae325e2 space=da7cab6e4c776793509252a8f16acfaa3e35036667f4c2434c77d522de422b54 do=grant whom=aeb5e5917ea5a1eb352c69d87ec5802e3909ce956ff879d0fedcf0df025d8469 was="" times=2.414s policy=chat for=3s
  script 6 passes identity=74eff7355b9b53ec8f8b28dcd2c2db6fa1079f608b8743752332375fbae325e2 space=ca54ffe4c30e4f6d3b79afa268de41d042cfeda38bbd9b48989c8dc1b3799160 do=grant whom=aeb5e5917ea5a1eb352c69d87ec5802e3909ce956ff879d0fedcf0df025d8469 was="" times=2.536s policy=chat for=3s
  script 6 passes identity=74eff7355b9b53ec8f8b28dcd2c2db6fa1079f608b8743752332375fbae325e2 space=da7cab6e4c776793509252a8f16acfaa3e35036667f4c2434c77d522de422b54 do=grant whom=d1bf6b4216fca4d1abb442183ea077e2998a19f3ee43b4de26e5301ac8b056d1 was="" times=7.803s policy=fields for=3s
  script 6 passes identity=74eff7355b9b53ec8f8b28dcd2c2db6fa1079f608b8743752332375fbae325e2 space=da7cab6e4c776793509252a8f16acfaa3e35036667f4c2434c77d522de422b54 do=grant whom=d1bf6b4216fca4d1abb442183ea077e2998a19f3ee43b4de26e5301ac8b056d1 was="" times=3.693s policy=fields for=3s
  script 6 passes identity=74eff7355b9b53ec8f8b28dcd2c2db6fa1079f608b8743752332375fbae325e2 space=ca54ffe4c30e4f6d3b79afa268de41d042cfeda38bbd9b48989c8dc1b3799160 do=grant whom=d1bf6b4216fca4d1abb442183ea077e2998a19f3ee43b4de26e5301ac8b056d1 was="" times=6.312s policy=fields for=3s
  script 6 passes identity=74eff7355b9b53ec8f8b28dcd2c2db6fa1079f608b8743752332375fbae325e2 space=ca54ffe4c30e4f6d3b79afa268de41d042cfeda38bbd9b48989c8dc1b3799160 do=grant whom=d1bf6b4216fca4d1abb442183ea077e2998a19f3ee43b4de26e5301ac8b056d1 was="" times=2.462s policy=fields for=3s
  script 6 graph identity=74eff7355b9b53ec8f8b28dcd2c2db6fa1079f608b8743752332375fbae325e2 space=da7cab6e4c776793509252a8f16acfaa3e35036667f4c2434c77d522de422b54 times="2.32s 3.638s 3.998s 4.784s 5.853s 8.167s 8.552s 9.191s 9.499s 9.635s 9.787s 9.92s 11.745s 11.917s" drafts=0.47 canaries=yes
  script 2 graph identity=c8d4f318d7b41dd77c3d96808142f252619b53fe9a4cb8ae03136407e8ed6766 space=ca54ffe4c30e4f6d3b79afa268de41d042cfeda38bbd9b48989c8dc1b3799160 times="3.973s 4.087s 4.903s 4.984s 5.853s 6.39s 6.741s 6.868s 6.985s 7.604s 7.825s 9.143s 10.512s 11.066s 11.628s" drafts=0.47 canaries=yes
  script 4 graph identity=e9e482c38f572e0c3c5a13b964e281edad9594dc57eb8b4f8c824b602fb74cdb space=ca54ffe4c30e4f6d3b79afa268de41d042cfeda38bbd9b48989c8dc1b3799160 times="2.308s 2.49s 4.187s 4.922s 4.931s 5.354s 5.666s 7.713s 7.929s 9.198s 9.913s 10.472s 10.519s 10.737s 11.379s 11.819s" drafts=0.47 canaries=yes
  script 3 graph identity=c9e3bf3bea7540feb16e4a09f5b9e485187a5911ef805f63fdb65b0531af8e19 space=ca54ffe4c30e4f6d3b79afa268de41d042cfeda38bbd9b48989c8dc1b3799160 times="2.07s 2.285s 3.076s 3.342s 5.056s 5.432s 5.626s 5.654s 6.002s 6.522s 7.456s 7.695s 8.665s 9.278s 9.826s 9.847s 10.651s 10.997s 11.492s 11.993s" drafts=0.47 canaries=yes
  script 5 graph identity=4cbc8b3a685f0924edcdec3b20eec62142e7cdc0c9420199423db77eafcc23bb space=ca54ffe4c30e4f6d3b79afa268de41d042cfeda38bbd9b48989c8dc1b3799160 times="2.026s 2.91s 3.2s 3.367s 3.534s 3.657s 4.006s 4.72s 5.727s 5.759s 5.778s 6.449s 6.971s 7.879s 8.264s 8.386s 9.274s 9.426s 9.738s 10.102s 10.526s 10.662s 10.805s 11.931s" drafts=0.47 canaries=yes
  script 6 races identity=74eff7355b9b53ec8f8b28dcd2c2db6fa1079f608b8743752332375fbae325e2 space=da7cab6e4c776793509252a8f16acfaa3e35036667f4c2434c77d522de422b54 release=6 within=5ms spare=9.6s peers="2 4 3 5" devices="" times="2.323s 4.574s 5.282s 7.032s 7.779s 7.981s 11.803s"
  script 6 races identity=74eff7355b9b53ec8f8b28dcd2c2db6fa1079f608b8743752332375fbae325e2 space=ca54ffe4c30e4f6d3b79afa268de41d042cfeda38bbd9b48989c8dc1b3799160 release=6 within=5ms spare=9.6s peers="2 4 3 5" devices="" times="2.323s 4.574s 5.282s 7.032s 7.779s 7.981s 11.803s"
  script 2 races identity=c8d4f318d7b41dd77c3d96808142f252619b53fe9a4cb8ae03136407e8ed6766 space=da7cab6e4c776793509252a8f16acfaa3e35036667f4c2434c77d522de422b54 release=6 within=5ms spare=9.6s peers="4 3 5 6" devices="" times="2.073s 6.999s 8.832s 11.743s"
  script 2 races identity=c8d4f318d7b41dd77c3d96808142f252619b53fe9a4cb8ae03136407e8ed6766 space=ca54ffe4c30e4f6d3b79afa268de41d042cfeda38bbd9b48989c8dc1b3799160 release=6 within=5ms spare=9.6s peers="4 3 5 6" devices="" times="2.073s 6.999s 8.832s 11.743s"
  script 4 races identity=e9e482c38f572e0c3c5a13b964e281edad9594dc57eb8b4f8c824b602fb74cdb space=da7cab6e4c776793509252a8f16acfaa3e35036667f4c2434c77d522de422b54 release=6 within=5ms spare=9.6s peers="3 5 6 2" devices="" times="2.324s 2.461s 10.36s 11.156s"
  script 4 races identity=e9e482c38f572e0c3c5a13b964e281edad9594dc57eb8b4f8c824b602fb74cdb space=ca54ffe4c30e4f6d3b79afa268de41d042cfeda38bbd9b48989c8dc1b3799160 release=6 within=5ms spare=9.6s peers="3 5 6 2" devices="" times="2.324s 2.461s 10.36s 11.156s"
  script 3 races identity=c9e3bf3bea7540feb16e4a09f5b9e485187a5911ef805f63fdb65b0531af8e19 space=da7cab6e4c776793509252a8f16acfaa3e35036667f4c2434c77d522de422b54 release=6 within=5ms spare=9.6s peers="5 6 2 4" devices="" times="2.684s 3.03s 4.341s 5.89s 10.796s"
  script 3 races identity=c9e3bf3bea7540feb16e4a09f5b9e485187a5911ef805f63fdb65b0531af8e19 space=ca54ffe4c30e4f6d3b79afa268de41d042cfeda38bbd9b48989c8dc1b3799160 release=6 within=5ms spare=9.6s peers="5 6 2 4" devices="" times="2.684s 3.03s 4.341s 5.89s 10.796s"
  script 5 races identity=4cbc8b3a685f0924edcdec3b20eec62142e7cdc0c9420199423db77eafcc23bb space=da7cab6e4c776793509252a8f16acfaa3e35036667f4c2434c77d522de422b54 release=6 within=5ms spare=9.6s peers="6 2 4 3" devices="" times="2.028s 3.013s 4.129s 5.256s 9.674s"
  script 5 races identity=4cbc8b3a685f0924edcdec3b20eec62142e7cdc0c9420199423db77eafcc23bb space=ca54ffe4c30e4f6d3b79afa268de41d042cfeda38bbd9b48989c8dc1b3799160 release=6 within=5ms spare=9.6s peers="6 2 4 3" devices="" times="2.028s 3.013s 4.129s 5.256s 9.674s"
  fault offline 4.048s 6.043s from=1,6 to=1-6
