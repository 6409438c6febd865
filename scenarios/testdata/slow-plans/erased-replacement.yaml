# kept: a grade stays replaced after the feedback of the newer one is erased.
lgos-sim-plan: 1
seed: 1681918384571917
nodes: 14
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 14
  duration: 20s
  sample: 5s
  network:
    kind: lognormal
    jitter: 0.36
    loss: 0.02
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
    - name: movers
      count: 1
      all: true
      role: member
      device: laptop
    - name: beacons
      count: 3
      all: true
      beacon: true
    - name: devices
      count: 1
      all: true
      role: member
      device: laptop
  work:
    - kind: tasks
      workers:
        - people
        - unlucky
      validators:
        - validators
      requesters:
        - owners
      tasks: 30
      size: 48
      verify:
        - adaptive
        - spot-check
        - bisection
      quorum: 3
      steps: 64
      priorities:
        - 0
        - 9
      deadline: 1m0s
      lease: 3s
    - kind: turnover
      groups:
        - owners
        - people
      of:
        - movers
      operations: 158
      final: 0.1
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - links
        - chat
      operations: 136
      trash: 0.38
      erases: 0.23
      curates: 0.15
      tokens: true
      final: 0.1
    - kind: races
      groups:
        - owners
        - people
      operations: 28
      devices:
        - devices
  faults:
    - kind: gpu-loss
      groups:
        - unlucky
      begin: 5.087s
      end: 16s
    - kind: offline
      share: 0.3
      begin: 11.013s
      end: 13.395s
    - kind: partition
      groups:
        - movers
      begin: 5.86s
      end: 10.047s
    - kind: power-loss
      groups:
        - beacons
      begin: 11.059s
      end: 15.618s
      times: 2
      restart:
        least: 50ms
        most: 759ms
  node:
    kernel: 6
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
      beacons: 3
  charters:
    - space: project
      retention: 10m0s
plan: |
  calm 20s
  end 2m53.829991185s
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
  script 4 tasks identity=a461280d0366397d973d7d0c39781c3ff47b72a967170d2479ad58e51f6b21eb space=8db75da0ba9ddd304d4987cc4b6d5240422bcbae64a42787c805e311c38aa7d1 role=worker validator=yes times=1.771s
  script 7 tasks identity=144a077cbb9af5fa483ea89c5bffaca5f9fd8d1106f5bfb293c1cc6d849e09a4 space=8db75da0ba9ddd304d4987cc4b6d5240422bcbae64a42787c805e311c38aa7d1 role=worker times=1.4s
  script 13 tasks identity=8ffa7675828b0f9094bfb8f4b165847063db67f7d2899e416333d7aeb82e58d0 space=8db75da0ba9ddd304d4987cc4b6d5240422bcbae64a42787c805e311c38aa7d1 role=worker times=2.572s
  script 14 tasks identity=b06c23721d6550f45804987243a7e85ec8f9ef1d524622501e7a14751b7e6e56 space=8db75da0ba9ddd304d4987cc4b6d5240422bcbae64a42787c805e311c38aa7d1 role=worker times=2.843s
  script 1 tasks identity=c587d7ff78bf95d5873089af2c62b6c1d19dce54d09667e65aaa7d3c60805e3f space=8db75da0ba9ddd304d4987cc4b6d5240422bcbae64a42787c805e311c38aa7d1 role=worker times=1.507s
  script 2 tasks identity=752ba62fd84323f89dffa5b9cbfff414200701481da6656ebea5605d810b08fc space=8db75da0ba9ddd304d4987cc4b6d5240422bcbae64a42787c805e311c38aa7d1 role=worker times=2.426s
  script 9 tasks identity=d5a522b4ab0b80920d25a2259a857150f5e393faa730232ae191e26bd0bd0e3a space=8db75da0ba9ddd304d4987cc4b6d5240422bcbae64a42787c805e311c38aa7d1 role=worker times=1.509s
  script 10 tasks identity=b37e3038ba45f47c2f7f114d87df7eee48709942a0091a0388c09e93dfad80d1 space=8db75da0ba9ddd304d4987cc4b6d5240422bcbae64a42787c805e311c38aa7d1 role=worker times=1.601s
  script 12 tasks identity=fedc9bac5eb707f96d8582a54545e8738070618259153f21034b0d7ba4d2db60 space=8db75da0ba9ddd304d4987cc4b6d5240422bcbae64a42787c805e311c38aa7d1 role=requester seed=80aff2c791b77f8b kernels=pagerank.step size=48 verify="adaptive spot-check bisection" quorum=3 steps=64 priorities="0 9" deadline=60000 lease=3000 times="6.025s 6.032s 6.083s 6.36s 6.59s 6.887s 7.051s 7.287s 7.851s 7.943s 8.266s 8.39s 8.499s 8.875s 9.936s 10.018s 10.551s 10.608s 11.412s 11.792s 12.358s 12.61s 13.502s 13.558s 13.601s 13.683s 13.708s 14.924s 15.021s 15.766s"
  script 12 turnover identity=fedc9bac5eb707f96d8582a54545e8738070618259153f21034b0d7ba4d2db60 space=8db75da0ba9ddd304d4987cc4b6d5240422bcbae64a42787c805e311c38aa7d1 role=owner others="9333d3521f036bcbdbbdfde28f3f27244fe8feb5ee5f1a88e0637a126a667426 f20a693ad27e652348e68b7a172c67cd6865e08a4d3b955e950f5564b769f8a2 fa3dec534ad46d1da5e554f1b24ce7dcd08cb9fbc2e0902d2d4c6978d38e780c 53c8e2e5e4e2759760bb0de05964d20bbab2cc0296fd2f6317ef4162f7ac91b5" moving=53c8e2e5e4e2759760bb0de05964d20bbab2cc0296fd2f6317ef4162f7ac91b5 links="" device=false agents=false tokens=yes times="4.162s 5.193s 5.378s 7.167s 7.718s 8.895s 10.328s 11.046s 13.909s 13.988s 14.027s 14.441s 15.163s 15.455s 16.151s 16.494s 17.043s 18.013s 19.002s 19.125s 19.479s" final=0.1
  script 7 turnover identity=144a077cbb9af5fa483ea89c5bffaca5f9fd8d1106f5bfb293c1cc6d849e09a4 space=8db75da0ba9ddd304d4987cc4b6d5240422bcbae64a42787c805e311c38aa7d1 role=member others="df6a95e6ad08f75361ad84109a9c14156f48304ed6b8e312528e7dc753387f40 f20a693ad27e652348e68b7a172c67cd6865e08a4d3b955e950f5564b769f8a2 fa3dec534ad46d1da5e554f1b24ce7dcd08cb9fbc2e0902d2d4c6978d38e780c 53c8e2e5e4e2759760bb0de05964d20bbab2cc0296fd2f6317ef4162f7ac91b5" moving=53c8e2e5e4e2759760bb0de05964d20bbab2cc0296fd2f6317ef4162f7ac91b5 links="" device=false agents=false tokens=yes times="2.151s 2.435s 3.287s 3.956s 4.07s 4.224s 4.229s 5.383s 5.513s 6.5s 6.891s 7.774s 8.6s 10.107s 10.236s 10.572s 10.902s 10.989s 11.131s 11.219s 11.219s 11.333s 12.558s 12.876s 13.082s 13.537s 14.69s 15.565s 15.606s 15.829s 15.943s 16.927s 17.08s 17.464s 18.456s 18.835s 19.441s 19.935s" final=0.1
  script 13 turnover identity=8ffa7675828b0f9094bfb8f4b165847063db67f7d2899e416333d7aeb82e58d0 space=8db75da0ba9ddd304d4987cc4b6d5240422bcbae64a42787c805e311c38aa7d1 role=member others="df6a95e6ad08f75361ad84109a9c14156f48304ed6b8e312528e7dc753387f40 9333d3521f036bcbdbbdfde28f3f27244fe8feb5ee5f1a88e0637a126a667426 fa3dec534ad46d1da5e554f1b24ce7dcd08cb9fbc2e0902d2d4c6978d38e780c 53c8e2e5e4e2759760bb0de05964d20bbab2cc0296fd2f6317ef4162f7ac91b5" moving=53c8e2e5e4e2759760bb0de05964d20bbab2cc0296fd2f6317ef4162f7ac91b5 links="" device=false agents=false tokens=yes times="2.194s 2.425s 2.426s 3.501s 3.642s 3.81s 4.093s 4.433s 4.751s 5.251s 5.659s 5.938s 6.293s 6.696s 7.684s 11.54s 11.974s 11.993s 12.05s 13.53s 14.287s 14.924s 17.304s 17.672s 17.973s 18.633s 19.194s" final=0.1
  script 14 turnover identity=b06c23721d6550f45804987243a7e85ec8f9ef1d524622501e7a14751b7e6e56 space=8db75da0ba9ddd304d4987cc4b6d5240422bcbae64a42787c805e311c38aa7d1 role=member others="df6a95e6ad08f75361ad84109a9c14156f48304ed6b8e312528e7dc753387f40 9333d3521f036bcbdbbdfde28f3f27244fe8feb5ee5f1a88e0637a126a667426 f20a693ad27e652348e68b7a172c67cd6865e08a4d3b955e950f5564b769f8a2 53c8e2e5e4e2759760bb0de05964d20bbab2cc0296fd2f6317ef4162f7ac91b5" moving=53c8e2e5e4e2759760bb0de05964d20bbab2cc0296fd2f6317ef4162f7ac91b5 links="" device=false agents=false tokens=yes times="2.21s 2.4s 3.164s 3.277s 3.363s 3.377s 3.831s 5.317s 5.461s 6.271s 6.282s 6.747s 6.997s 7.205s 8.202s 8.78s 8.92s 9.488s 9.763s 9.962s 10.069s 10.28s 10.302s 10.373s 10.46s 11.123s 11.255s 12.969s 13.574s 13.961s 14.185s 16.749s 16.967s 17.265s 18.198s 18.276s 18.607s 18.656s 18.715s 18.891s 19.594s 19.869s" final=0.1
  script 3 turnover identity=d9eef3bf2a6e832bf768e02794c50d7dd06e2a05686be0a14ac608d883ef94b4 space=8db75da0ba9ddd304d4987cc4b6d5240422bcbae64a42787c805e311c38aa7d1 role=member others="df6a95e6ad08f75361ad84109a9c14156f48304ed6b8e312528e7dc753387f40 9333d3521f036bcbdbbdfde28f3f27244fe8feb5ee5f1a88e0637a126a667426 f20a693ad27e652348e68b7a172c67cd6865e08a4d3b955e950f5564b769f8a2 fa3dec534ad46d1da5e554f1b24ce7dcd08cb9fbc2e0902d2d4c6978d38e780c" moving=53c8e2e5e4e2759760bb0de05964d20bbab2cc0296fd2f6317ef4162f7ac91b5 links="" device=false agents=false tokens=yes times="3.033s 3.043s 3.199s 3.355s 3.454s 4.427s 4.75s 5.753s 6.013s 6.085s 6.506s 7.9s 7.973s 8.877s 11.427s 12.318s 13.571s 13.846s 14.491s 15.306s 15.468s 15.75s 15.828s 16.088s 16.178s 17.173s 18.624s 19.241s 19.668s 19.993s" final=0.1
  script 12 apps identity=fedc9bac5eb707f96d8582a54545e8738070618259153f21034b0d7ba4d2db60 space=8db75da0ba9ddd304d4987cc4b6d5240422bcbae64a42787c805e311c38aa7d1 apps="links chat" role=owner others="9333d3521f036bcbdbbdfde28f3f27244fe8feb5ee5f1a88e0637a126a667426 f20a693ad27e652348e68b7a172c67cd6865e08a4d3b955e950f5564b769f8a2 fa3dec534ad46d1da5e554f1b24ce7dcd08cb9fbc2e0902d2d4c6978d38e780c" first=true agents=false byzantine=false canaries=no times="2.094s 2.302s 2.609s 2.869s 4.016s 4.086s 5.028s 5.895s 6.542s 6.55s 6.794s 7.675s 7.723s 8.28s 9.256s 9.837s 10.493s 11.004s 11.256s 11.816s 12.01s 12.087s 12.563s 12.635s 14.027s 14.316s 14.658s 15.041s 15.1s 15.394s 15.484s 16.113s 16.369s 16.629s 19.139s 19.29s" final=0.1 trash=0.38 erases=0.23 curates=0.15 tokens=yes
  script 7 apps identity=144a077cbb9af5fa483ea89c5bffaca5f9fd8d1106f5bfb293c1cc6d849e09a4 space=8db75da0ba9ddd304d4987cc4b6d5240422bcbae64a42787c805e311c38aa7d1 apps="links chat" role=member others="f20a693ad27e652348e68b7a172c67cd6865e08a4d3b955e950f5564b769f8a2 fa3dec534ad46d1da5e554f1b24ce7dcd08cb9fbc2e0902d2d4c6978d38e780c df6a95e6ad08f75361ad84109a9c14156f48304ed6b8e312528e7dc753387f40" first=false agents=false byzantine=false canaries=no times="2.64s 2.858s 2.938s 3.721s 4.257s 4.318s 4.737s 7.505s 7.846s 9.367s 9.654s 9.86s 11.228s 11.72s 12.437s 12.438s 13.062s 13.105s 13.147s 14.416s 15.115s 16.006s 16.146s 16.387s 16.415s 18.778s 19.704s" final=0.1 trash=0.38 erases=0.23 curates=0.15 tokens=yes
  script 13 apps identity=8ffa7675828b0f9094bfb8f4b165847063db67f7d2899e416333d7aeb82e58d0 space=8db75da0ba9ddd304d4987cc4b6d5240422bcbae64a42787c805e311c38aa7d1 apps="links chat" role=member others="fa3dec534ad46d1da5e554f1b24ce7dcd08cb9fbc2e0902d2d4c6978d38e780c df6a95e6ad08f75361ad84109a9c14156f48304ed6b8e312528e7dc753387f40 9333d3521f036bcbdbbdfde28f3f27244fe8feb5ee5f1a88e0637a126a667426" first=false agents=false byzantine=false canaries=no times="2.189s 3.185s 3.556s 4.234s 4.664s 5.796s 5.94s 6.235s 6.45s 6.462s 6.513s 6.669s 6.963s 9.413s 10.125s 10.641s 11.014s 11.168s 11.743s 11.836s 12.216s 13.196s 13.264s 13.284s 13.979s 14.039s 16.274s 16.651s 17.534s 17.83s 17.942s 18.446s 19.663s" final=0.1 trash=0.38 erases=0.23 curates=0.15 tokens=yes
  script 14 apps identity=b06c23721d6550f45804987243a7e85ec8f9ef1d524622501e7a14751b7e6e56 space=8db75da0ba9ddd304d4987cc4b6d5240422bcbae64a42787c805e311c38aa7d1 apps="links chat" role=member others="df6a95e6ad08f75361ad84109a9c14156f48304ed6b8e312528e7dc753387f40 9333d3521f036bcbdbbdfde28f3f27244fe8feb5ee5f1a88e0637a126a667426 f20a693ad27e652348e68b7a172c67cd6865e08a4d3b955e950f5564b769f8a2" first=false agents=false byzantine=false canaries=no times="2.139s 2.883s 4.885s 5.057s 6.12s 6.57s 6.649s 7.388s 8.466s 8.707s 8.755s 8.882s 9.027s 9.967s 10.682s 10.739s 10.846s 11.121s 11.366s 12.36s 12.669s 12.7s 12.938s 13.045s 13.048s 13.569s 14.273s 14.342s 14.345s 14.526s 14.973s 15.617s 16.107s 16.688s 17.238s 17.64s 18.254s 18.551s 18.885s 18.973s" final=0.1 trash=0.38 erases=0.23 curates=0.15 tokens=yes
  script 12 races identity=fedc9bac5eb707f96d8582a54545e8738070618259153f21034b0d7ba4d2db60 space=8db75da0ba9ddd304d4987cc4b6d5240422bcbae64a42787c805e311c38aa7d1 release=6 within=5ms spare=16s peers="7 13 14" devices=6 times="2.389s 4.1s 6.942s 8.186s 14.969s 18.342s"
  script 7 races identity=144a077cbb9af5fa483ea89c5bffaca5f9fd8d1106f5bfb293c1cc6d849e09a4 space=8db75da0ba9ddd304d4987cc4b6d5240422bcbae64a42787c805e311c38aa7d1 release=6 within=5ms spare=16s peers="13 14 12" devices=6 times="7.547s 9.576s 9.92s 12.886s 19.063s"
  script 13 races identity=8ffa7675828b0f9094bfb8f4b165847063db67f7d2899e416333d7aeb82e58d0 space=8db75da0ba9ddd304d4987cc4b6d5240422bcbae64a42787c805e311c38aa7d1 release=6 within=5ms spare=16s peers="14 12 7" devices=6 times="2.192s 2.64s 3.601s 8.281s 8.618s 12.25s 12.948s 13.47s 13.574s 14.836s 17.758s"
  script 14 races identity=b06c23721d6550f45804987243a7e85ec8f9ef1d524622501e7a14751b7e6e56 space=8db75da0ba9ddd304d4987cc4b6d5240422bcbae64a42787c805e311c38aa7d1 release=6 within=5ms spare=16s peers="12 7 13" devices=6 times="3.49s 6.498s 16.073s 16.469s 17.937s 19.785s"
  script 6 races identity=3e2f1c75c8b79bce17094bf72e7d858ed5c9e11a8ba8aa4a546d4847a9c84f24 space=8db75da0ba9ddd304d4987cc4b6d5240422bcbae64a42787c805e311c38aa7d1
  fault gpu-loss 5.087s 16s hosts=1-2,9-10
  fault offline 11.013s 13.395s from=2,10-11,14 to=1-14
  fault partition 5.86s 10.047s from=3 to=1-2,4-14
  fault power-loss 11.085557599s 11.140606334s hosts=5,8,11
  fault power-loss 11.707191626s 11.79670574s hosts=5,8,11
