# gone: nothing is erased while the only beacon abstains, since it crashed before it stored its votes.
lgos-sim-plan: 1
seed: 2913632204915125
nodes: 10
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 10
  duration: 12s
  sample: 3s
  network:
    kind: regions
    jitter: 0.37
    loss: 0.01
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
      index: true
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
    - name: admins
      count: 3
      all: true
      role: admin
      device: laptop
    - name: beacons
      count: 1
      all: true
      beacon: true
  work:
    - kind: collisions
      groups:
        - owners
        - people
        - latecomers
        - admins
      apps:
        - erasure
        - finality
        - media
      operations: 119
      shared:
        - shared
      final: 0.5
    - kind: apps
      groups:
        - owners
        - people
        - latecomers
        - admins
      apps:
        - chat
        - subscription
      operations: 86
      deletes: 0.29
      trash: 0.35
      erases: 0.1
      tokens: true
      final: 0.5
    - kind: duels
      among:
        - admins
    - kind: races
      groups:
        - owners
        - people
        - latecomers
        - admins
      operations: 21
  faults:
    - kind: lossy
      share: 0.35
      begin: 4.326s
      end: 10.576s
      loss: 0.29
    - kind: late-tab
      groups:
        - latecomers
      begin: 1.541s
      end: 8.297s
    - kind: late-tab
      share: 0.37
      begin: 4.529s
      end: 5.854s
    - kind: full-disk
      groups:
        - beacons
      begin: 3.509s
      end: 11.347s
      room: 691
      reclaim: 5.758s
      reported: true
  node:
    kernel: 6
    page: 16
    limits:
      broadcast_leaders: 1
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
  tail: 10m0s
  durable_why: in so small a run, one restart of an author can cost most of the replies
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      resolver: strong-removal
      delegation: true
      retention: 15s
plan: |
  calm 12s
  end 10m12s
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
  sample 1m33s
  sample 1m36s
  sample 1m39s
  sample 1m42.51525s
  sample 1m45.51525s
  sample 1m51.51525s
  sample 2m3.51525s
  sample 2m27.51525s
  sample 3m15.51525s
  sample 4m51.51525s
  sample 8m3.51525s
  script 10 collisions identity=0eb9c3c758f6bd95c21465855cfd824097dcbfb6919a76004996e85685db0a3e space=9081233b2fc5bef7a96cfd59490463d25f02f83f964e86343e2d674acacf0497 apps="erasure finality media" users="ddf80db7f4300524b0124802330896b7391196ee686a8852f72388c1d2dbeb13 37e1051d5f0487ad61e139e056d5b4fb6e1719bf241aac312cb8f807e8106ce4 6d270eaff5ddabf39580d9237dca3ba9416793df7cf2df43edd735e300549b16 180b807b6cc85a87f7c997fa73b829113477ffc6e688294fd2a513a1b7d76450 54bf227f5755269238eadc78b3267d4cebc37693d1e442bee9f5564d6ea8c769 6b0fc6d470fb86cedfa6ecd8ab2ad06fb7e5875346f27e23a333444c8e2cd64d 724c775fb47f1101b13a3c2b16f774fbee2d227e3c318acd43ec5d09647f1484 4fd465fdeff7c61e73ee96be74275515b4d17cc0a0dc35fef6c0095e1c00515b" common=14020637976200459102 together="5.465s 10.64s 10.805s" times="2.8s 3.511s 3.659s 4.684s 4.913s 5.465s 5.662s 6.094s 6.258s 6.296s 7.557s 10.421s 10.521s 10.577s 10.64s 10.805s 10.813s 11.014s 11.22s 11.625s" release=6 final=0.5
  script 2 collisions identity=b0b24a6d7c88520dada3f41499c17db453955daba634522f756f28886ee418fe space=9081233b2fc5bef7a96cfd59490463d25f02f83f964e86343e2d674acacf0497 apps="erasure finality media" users="ddf80db7f4300524b0124802330896b7391196ee686a8852f72388c1d2dbeb13 37e1051d5f0487ad61e139e056d5b4fb6e1719bf241aac312cb8f807e8106ce4 6d270eaff5ddabf39580d9237dca3ba9416793df7cf2df43edd735e300549b16 180b807b6cc85a87f7c997fa73b829113477ffc6e688294fd2a513a1b7d76450 54bf227f5755269238eadc78b3267d4cebc37693d1e442bee9f5564d6ea8c769 6b0fc6d470fb86cedfa6ecd8ab2ad06fb7e5875346f27e23a333444c8e2cd64d 724c775fb47f1101b13a3c2b16f774fbee2d227e3c318acd43ec5d09647f1484 4fd465fdeff7c61e73ee96be74275515b4d17cc0a0dc35fef6c0095e1c00515b" common=14020637976200459102 together="5.465s 10.64s 10.805s" times="5.465s 6.256s 8.506s 8.75s 8.969s 9.043s 9.084s 9.161s 9.408s 9.654s 10.483s 10.64s 10.805s 11.083s" release=6 final=0.5
  script 7 collisions identity=9b059b158535a023e6f967926ac730551373b57d475610019b1bcb016f29cb4e space=9081233b2fc5bef7a96cfd59490463d25f02f83f964e86343e2d674acacf0497 apps="erasure finality media" users="ddf80db7f4300524b0124802330896b7391196ee686a8852f72388c1d2dbeb13 37e1051d5f0487ad61e139e056d5b4fb6e1719bf241aac312cb8f807e8106ce4 6d270eaff5ddabf39580d9237dca3ba9416793df7cf2df43edd735e300549b16 180b807b6cc85a87f7c997fa73b829113477ffc6e688294fd2a513a1b7d76450 54bf227f5755269238eadc78b3267d4cebc37693d1e442bee9f5564d6ea8c769 6b0fc6d470fb86cedfa6ecd8ab2ad06fb7e5875346f27e23a333444c8e2cd64d 724c775fb47f1101b13a3c2b16f774fbee2d227e3c318acd43ec5d09647f1484 4fd465fdeff7c61e73ee96be74275515b4d17cc0a0dc35fef6c0095e1c00515b" common=14020637976200459102 together="5.465s 10.64s 10.805s" times="2.343s 2.511s 2.604s 4.778s 5.329s 5.465s 5.485s 5.772s 8.131s 9.325s 10.236s 10.64s 10.805s 11.683s 11.903s" release=6 final=0.5
  script 1 collisions identity=566d41d42c1c90e344e4b8785376861e9f1ce957646621b693c640b2abb80c41 space=9081233b2fc5bef7a96cfd59490463d25f02f83f964e86343e2d674acacf0497 apps="erasure finality media" users="ddf80db7f4300524b0124802330896b7391196ee686a8852f72388c1d2dbeb13 37e1051d5f0487ad61e139e056d5b4fb6e1719bf241aac312cb8f807e8106ce4 6d270eaff5ddabf39580d9237dca3ba9416793df7cf2df43edd735e300549b16 180b807b6cc85a87f7c997fa73b829113477ffc6e688294fd2a513a1b7d76450 54bf227f5755269238eadc78b3267d4cebc37693d1e442bee9f5564d6ea8c769 6b0fc6d470fb86cedfa6ecd8ab2ad06fb7e5875346f27e23a333444c8e2cd64d 724c775fb47f1101b13a3c2b16f774fbee2d227e3c318acd43ec5d09647f1484 4fd465fdeff7c61e73ee96be74275515b4d17cc0a0dc35fef6c0095e1c00515b" common=14020637976200459102 together="5.465s 10.64s 10.805s" times="2.423s 5.465s 7.375s 7.888s 10.64s 10.72s 10.805s 11.532s" release=6 final=0.5
  script 5 collisions identity=d530fa634c125f65ef57672cd40bb0178e560040900347c1d11aace99ba623ec space=9081233b2fc5bef7a96cfd59490463d25f02f83f964e86343e2d674acacf0497 apps="erasure finality media" users="ddf80db7f4300524b0124802330896b7391196ee686a8852f72388c1d2dbeb13 37e1051d5f0487ad61e139e056d5b4fb6e1719bf241aac312cb8f807e8106ce4 6d270eaff5ddabf39580d9237dca3ba9416793df7cf2df43edd735e300549b16 180b807b6cc85a87f7c997fa73b829113477ffc6e688294fd2a513a1b7d76450 54bf227f5755269238eadc78b3267d4cebc37693d1e442bee9f5564d6ea8c769 6b0fc6d470fb86cedfa6ecd8ab2ad06fb7e5875346f27e23a333444c8e2cd64d 724c775fb47f1101b13a3c2b16f774fbee2d227e3c318acd43ec5d09647f1484 4fd465fdeff7c61e73ee96be74275515b4d17cc0a0dc35fef6c0095e1c00515b" common=14020637976200459102 together="5.465s 10.64s 10.805s" times="2.8s 2.877s 3.173s 4.265s 4.607s 5.325s 5.465s 7.398s 7.886s 8.39s 10.64s 10.805s 11.407s" release=6 final=0.5
  script 6 collisions identity=523b5087483ad743939c9c42e9c08d2ad34eae5625980f23853a20bed3a80884 space=9081233b2fc5bef7a96cfd59490463d25f02f83f964e86343e2d674acacf0497 apps="erasure finality media" users="ddf80db7f4300524b0124802330896b7391196ee686a8852f72388c1d2dbeb13 37e1051d5f0487ad61e139e056d5b4fb6e1719bf241aac312cb8f807e8106ce4 6d270eaff5ddabf39580d9237dca3ba9416793df7cf2df43edd735e300549b16 180b807b6cc85a87f7c997fa73b829113477ffc6e688294fd2a513a1b7d76450 54bf227f5755269238eadc78b3267d4cebc37693d1e442bee9f5564d6ea8c769 6b0fc6d470fb86cedfa6ecd8ab2ad06fb7e5875346f27e23a333444c8e2cd64d 724c775fb47f1101b13a3c2b16f774fbee2d227e3c318acd43ec5d09647f1484 4fd465fdeff7c61e73ee96be74275515b4d17cc0a0dc35fef6c0095e1c00515b" common=14020637976200459102 together="5.465s 10.64s 10.805s" times="3.833s 4.562s 5.465s 6.691s 7.806s 8.067s 10.64s 10.785s 10.805s 11.906s" release=6 final=0.5
  script 8 collisions identity=26269c61e69d361a3d1677dc8c56f3df9b7463f9fafc12fa07ef6ae8717a220a space=9081233b2fc5bef7a96cfd59490463d25f02f83f964e86343e2d674acacf0497 apps="erasure finality media" users="ddf80db7f4300524b0124802330896b7391196ee686a8852f72388c1d2dbeb13 37e1051d5f0487ad61e139e056d5b4fb6e1719bf241aac312cb8f807e8106ce4 6d270eaff5ddabf39580d9237dca3ba9416793df7cf2df43edd735e300549b16 180b807b6cc85a87f7c997fa73b829113477ffc6e688294fd2a513a1b7d76450 54bf227f5755269238eadc78b3267d4cebc37693d1e442bee9f5564d6ea8c769 6b0fc6d470fb86cedfa6ecd8ab2ad06fb7e5875346f27e23a333444c8e2cd64d 724c775fb47f1101b13a3c2b16f774fbee2d227e3c318acd43ec5d09647f1484 4fd465fdeff7c61e73ee96be74275515b4d17cc0a0dc35fef6c0095e1c00515b" common=14020637976200459102 together="5.465s 10.64s 10.805s" times="2.148s 2.38s 3.51s 4.584s 5.133s 5.465s 6.631s 8.741s 10.64s 10.728s 10.805s 10.832s 11.925s" release=6 final=0.5
  script 4 collisions identity=6c17cc8c3f3aa41294305db3133b35a81c848969c390592868cceb1621879e3f space=9081233b2fc5bef7a96cfd59490463d25f02f83f964e86343e2d674acacf0497 apps="erasure finality media" users="ddf80db7f4300524b0124802330896b7391196ee686a8852f72388c1d2dbeb13 37e1051d5f0487ad61e139e056d5b4fb6e1719bf241aac312cb8f807e8106ce4 6d270eaff5ddabf39580d9237dca3ba9416793df7cf2df43edd735e300549b16 180b807b6cc85a87f7c997fa73b829113477ffc6e688294fd2a513a1b7d76450 54bf227f5755269238eadc78b3267d4cebc37693d1e442bee9f5564d6ea8c769 6b0fc6d470fb86cedfa6ecd8ab2ad06fb7e5875346f27e23a333444c8e2cd64d 724c775fb47f1101b13a3c2b16f774fbee2d227e3c318acd43ec5d09647f1484 4fd465fdeff7c61e73ee96be74275515b4d17cc0a0dc35fef6c0095e1c00515b" common=14020637976200459102 together="5.465s 10.64s 10.805s" times="2.724s 2.789s 3.31s 4.605s 5.465s 5.729s 6.051s 7.28s 9.325s 9.523s 9.62s 10.64s 10.805s" release=6 final=0.5 visitors="0eb9c3c758f6bd95c21465855cfd824097dcbfb6919a76004996e85685db0a3e b0b24a6d7c88520dada3f41499c17db453955daba634522f756f28886ee418fe 9b059b158535a023e6f967926ac730551373b57d475610019b1bcb016f29cb4e 566d41d42c1c90e344e4b8785376861e9f1ce957646621b693c640b2abb80c41 d530fa634c125f65ef57672cd40bb0178e560040900347c1d11aace99ba623ec 523b5087483ad743939c9c42e9c08d2ad34eae5625980f23853a20bed3a80884 26269c61e69d361a3d1677dc8c56f3df9b7463f9fafc12fa07ef6ae8717a220a"
  script 9 collisions identity=92e6272bbb47c9de6f9a28d58039b51a5b62ebf4cb4e4d0b203363d6cd616b65 space=9081233b2fc5bef7a96cfd59490463d25f02f83f964e86343e2d674acacf0497 apps="erasure finality media" users="ddf80db7f4300524b0124802330896b7391196ee686a8852f72388c1d2dbeb13 37e1051d5f0487ad61e139e056d5b4fb6e1719bf241aac312cb8f807e8106ce4 6d270eaff5ddabf39580d9237dca3ba9416793df7cf2df43edd735e300549b16 180b807b6cc85a87f7c997fa73b829113477ffc6e688294fd2a513a1b7d76450 54bf227f5755269238eadc78b3267d4cebc37693d1e442bee9f5564d6ea8c769 6b0fc6d470fb86cedfa6ecd8ab2ad06fb7e5875346f27e23a333444c8e2cd64d 724c775fb47f1101b13a3c2b16f774fbee2d227e3c318acd43ec5d09647f1484 4fd465fdeff7c61e73ee96be74275515b4d17cc0a0dc35fef6c0095e1c00515b" common=14020637976200459102 together="5.465s 10.64s 10.805s" times="5.126s 5.465s 6.656s 6.734s 7.643s 10.092s 10.155s 10.64s 10.805s 11.137s 11.138s" release=6 final=0.5 visitors="0eb9c3c758f6bd95c21465855cfd824097dcbfb6919a76004996e85685db0a3e b0b24a6d7c88520dada3f41499c17db453955daba634522f756f28886ee418fe 9b059b158535a023e6f967926ac730551373b57d475610019b1bcb016f29cb4e 566d41d42c1c90e344e4b8785376861e9f1ce957646621b693c640b2abb80c41 d530fa634c125f65ef57672cd40bb0178e560040900347c1d11aace99ba623ec 523b5087483ad743939c9c42e9c08d2ad34eae5625980f23853a20bed3a80884 26269c61e69d361a3d1677dc8c56f3df9b7463f9fafc12fa07ef6ae8717a220a"
  script 10 apps identity=0eb9c3c758f6bd95c21465855cfd824097dcbfb6919a76004996e85685db0a3e space=9081233b2fc5bef7a96cfd59490463d25f02f83f964e86343e2d674acacf0497 apps="chat subscription" role=owner others="37e1051d5f0487ad61e139e056d5b4fb6e1719bf241aac312cb8f807e8106ce4 6d270eaff5ddabf39580d9237dca3ba9416793df7cf2df43edd735e300549b16 180b807b6cc85a87f7c997fa73b829113477ffc6e688294fd2a513a1b7d76450 54bf227f5755269238eadc78b3267d4cebc37693d1e442bee9f5564d6ea8c769 6b0fc6d470fb86cedfa6ecd8ab2ad06fb7e5875346f27e23a333444c8e2cd64d 724c775fb47f1101b13a3c2b16f774fbee2d227e3c318acd43ec5d09647f1484" first=true agents=false byzantine=false canaries=no times="2.811s 2.861s 3.691s 4.23s 4.806s 4.949s 5.575s 6.692s 8.711s 10.729s" deletes=0.29 final=0.5 trash=0.35 erases=0.1 tokens=yes
  script 2 apps identity=b0b24a6d7c88520dada3f41499c17db453955daba634522f756f28886ee418fe space=9081233b2fc5bef7a96cfd59490463d25f02f83f964e86343e2d674acacf0497 apps="chat subscription" role=member others="6d270eaff5ddabf39580d9237dca3ba9416793df7cf2df43edd735e300549b16 180b807b6cc85a87f7c997fa73b829113477ffc6e688294fd2a513a1b7d76450 54bf227f5755269238eadc78b3267d4cebc37693d1e442bee9f5564d6ea8c769 6b0fc6d470fb86cedfa6ecd8ab2ad06fb7e5875346f27e23a333444c8e2cd64d 724c775fb47f1101b13a3c2b16f774fbee2d227e3c318acd43ec5d09647f1484 ddf80db7f4300524b0124802330896b7391196ee686a8852f72388c1d2dbeb13" first=false agents=false byzantine=false canaries=no times="2.148s 4.358s 4.416s 5.338s 8.013s 8.814s 8.814s 9.686s 10.924s 10.998s 11.399s 11.801s" deletes=0.29 final=0.5 trash=0.35 erases=0.1 tokens=yes
  script 7 apps identity=9b059b158535a023e6f967926ac730551373b57d475610019b1bcb016f29cb4e space=9081233b2fc5bef7a96cfd59490463d25f02f83f964e86343e2d674acacf0497 apps="chat subscription" role=member others="180b807b6cc85a87f7c997fa73b829113477ffc6e688294fd2a513a1b7d76450 54bf227f5755269238eadc78b3267d4cebc37693d1e442bee9f5564d6ea8c769 6b0fc6d470fb86cedfa6ecd8ab2ad06fb7e5875346f27e23a333444c8e2cd64d 724c775fb47f1101b13a3c2b16f774fbee2d227e3c318acd43ec5d09647f1484 ddf80db7f4300524b0124802330896b7391196ee686a8852f72388c1d2dbeb13 37e1051d5f0487ad61e139e056d5b4fb6e1719bf241aac312cb8f807e8106ce4" first=false agents=false byzantine=false canaries=no times="2.211s 3.06s 5.541s 6.949s 7.868s 8.692s 10.554s 10.996s 11.536s" deletes=0.29 final=0.5 trash=0.35 erases=0.1 tokens=yes
  script 1 apps identity=566d41d42c1c90e344e4b8785376861e9f1ce957646621b693c640b2abb80c41 space=9081233b2fc5bef7a96cfd59490463d25f02f83f964e86343e2d674acacf0497 apps="chat subscription" role=member others="54bf227f5755269238eadc78b3267d4cebc37693d1e442bee9f5564d6ea8c769 6b0fc6d470fb86cedfa6ecd8ab2ad06fb7e5875346f27e23a333444c8e2cd64d 724c775fb47f1101b13a3c2b16f774fbee2d227e3c318acd43ec5d09647f1484 ddf80db7f4300524b0124802330896b7391196ee686a8852f72388c1d2dbeb13 37e1051d5f0487ad61e139e056d5b4fb6e1719bf241aac312cb8f807e8106ce4 6d270eaff5ddabf39580d9237dca3ba9416793df7cf2df43edd735e300549b16" first=false agents=false byzantine=false canaries=no times="3.074s 3.836s 4.165s 4.369s 4.825s 4.851s 4.92s 6.049s 6.169s 6.412s 6.882s 8.67s 10.04s 10.863s" deletes=0.29 final=0.5 trash=0.35 erases=0.1 tokens=yes
  script 5 apps identity=d530fa634c125f65ef57672cd40bb0178e560040900347c1d11aace99ba623ec space=9081233b2fc5bef7a96cfd59490463d25f02f83f964e86343e2d674acacf0497 apps="chat subscription" role=admin others="6b0fc6d470fb86cedfa6ecd8ab2ad06fb7e5875346f27e23a333444c8e2cd64d 724c775fb47f1101b13a3c2b16f774fbee2d227e3c318acd43ec5d09647f1484 ddf80db7f4300524b0124802330896b7391196ee686a8852f72388c1d2dbeb13 37e1051d5f0487ad61e139e056d5b4fb6e1719bf241aac312cb8f807e8106ce4 6d270eaff5ddabf39580d9237dca3ba9416793df7cf2df43edd735e300549b16 180b807b6cc85a87f7c997fa73b829113477ffc6e688294fd2a513a1b7d76450" first=false agents=false byzantine=false canaries=no times="2.295s 3.122s 3.374s 3.45s 5.59s 6.41s 6.703s 7.428s 9.451s 10.052s 10.148s 10.195s 10.915s" deletes=0.29 final=0.5 trash=0.35 erases=0.1 tokens=yes
  script 6 apps identity=523b5087483ad743939c9c42e9c08d2ad34eae5625980f23853a20bed3a80884 space=9081233b2fc5bef7a96cfd59490463d25f02f83f964e86343e2d674acacf0497 apps="chat subscription" role=admin others="724c775fb47f1101b13a3c2b16f774fbee2d227e3c318acd43ec5d09647f1484 ddf80db7f4300524b0124802330896b7391196ee686a8852f72388c1d2dbeb13 37e1051d5f0487ad61e139e056d5b4fb6e1719bf241aac312cb8f807e8106ce4 6d270eaff5ddabf39580d9237dca3ba9416793df7cf2df43edd735e300549b16 180b807b6cc85a87f7c997fa73b829113477ffc6e688294fd2a513a1b7d76450 54bf227f5755269238eadc78b3267d4cebc37693d1e442bee9f5564d6ea8c769" first=false agents=false byzantine=false canaries=no times="2.321s 2.704s 4.382s 4.526s 6.039s 7.766s 7.969s 11.301s 11.473s 11.714s" deletes=0.29 final=0.5 trash=0.35 erases=0.1 tokens=yes
  script 8 apps identity=26269c61e69d361a3d1677dc8c56f3df9b7463f9fafc12fa07ef6ae8717a220a space=9081233b2fc5bef7a96cfd59490463d25f02f83f964e86343e2d674acacf0497 apps="chat subscription" role=admin others="ddf80db7f4300524b0124802330896b7391196ee686a8852f72388c1d2dbeb13 37e1051d5f0487ad61e139e056d5b4fb6e1719bf241aac312cb8f807e8106ce4 6d270eaff5ddabf39580d9237dca3ba9416793df7cf2df43edd735e300549b16 180b807b6cc85a87f7c997fa73b829113477ffc6e688294fd2a513a1b7d76450 54bf227f5755269238eadc78b3267d4cebc37693d1e442bee9f5564d6ea8c769 6b0fc6d470fb86cedfa6ecd8ab2ad06fb7e5875346f27e23a333444c8e2cd64d" first=false agents=false byzantine=false canaries=no times="2.245s 3.388s 4.385s 4.759s 5.653s 5.865s 6.162s 6.651s 7.056s 8.596s 8.608s 8.722s 9.532s 9.672s 9.768s 10.049s 11.473s 11.73s" deletes=0.29 final=0.5 trash=0.35 erases=0.1 tokens=yes
  script 8 roles identity=26269c61e69d361a3d1677dc8c56f3df9b7463f9fafc12fa07ef6ae8717a220a space=9081233b2fc5bef7a96cfd59490463d25f02f83f964e86343e2d674acacf0497 do=revoke whom=6b0fc6d470fb86cedfa6ecd8ab2ad06fb7e5875346f27e23a333444c8e2cd64d was=admin times=5.264s beyond=yes
  script 6 roles identity=523b5087483ad743939c9c42e9c08d2ad34eae5625980f23853a20bed3a80884 space=9081233b2fc5bef7a96cfd59490463d25f02f83f964e86343e2d674acacf0497 do=revoke whom=54bf227f5755269238eadc78b3267d4cebc37693d1e442bee9f5564d6ea8c769 was=admin times=5.264s beyond=yes
  script 5 roles identity=d530fa634c125f65ef57672cd40bb0178e560040900347c1d11aace99ba623ec space=9081233b2fc5bef7a96cfd59490463d25f02f83f964e86343e2d674acacf0497 do=revoke whom=724c775fb47f1101b13a3c2b16f774fbee2d227e3c318acd43ec5d09647f1484 was=admin times=5.264s beyond=yes
  script 10 races identity=0eb9c3c758f6bd95c21465855cfd824097dcbfb6919a76004996e85685db0a3e space=9081233b2fc5bef7a96cfd59490463d25f02f83f964e86343e2d674acacf0497 release=6 within=5ms spare=9.6s peers="2 7 1 5 6 8" devices="" times="5.116s 11.835s"
  script 2 races identity=b0b24a6d7c88520dada3f41499c17db453955daba634522f756f28886ee418fe space=9081233b2fc5bef7a96cfd59490463d25f02f83f964e86343e2d674acacf0497 release=6 within=5ms spare=9.6s peers="7 1 5 6 8 10" devices="" times="7.468s 7.979s 8.619s 9.91s 10.082s"
  script 7 races identity=9b059b158535a023e6f967926ac730551373b57d475610019b1bcb016f29cb4e space=9081233b2fc5bef7a96cfd59490463d25f02f83f964e86343e2d674acacf0497 release=6 within=5ms spare=9.6s peers="1 5 6 8 10 2" devices="" times="7.809s 9.768s"
  script 1 races identity=566d41d42c1c90e344e4b8785376861e9f1ce957646621b693c640b2abb80c41 space=9081233b2fc5bef7a96cfd59490463d25f02f83f964e86343e2d674acacf0497 release=6 within=5ms spare=9.6s peers="5 6 8 10 2 7" devices="" times="6.012s 10.702s"
  script 5 races identity=d530fa634c125f65ef57672cd40bb0178e560040900347c1d11aace99ba623ec space=9081233b2fc5bef7a96cfd59490463d25f02f83f964e86343e2d674acacf0497 release=6 within=5ms spare=9.6s peers="6 8 10 2 7 1" devices="" times=5.714s
  script 6 races identity=523b5087483ad743939c9c42e9c08d2ad34eae5625980f23853a20bed3a80884 space=9081233b2fc5bef7a96cfd59490463d25f02f83f964e86343e2d674acacf0497 release=6 within=5ms spare=9.6s peers="8 10 2 7 1 5" devices="" times=7.495s
  script 8 races identity=26269c61e69d361a3d1677dc8c56f3df9b7463f9fafc12fa07ef6ae8717a220a space=9081233b2fc5bef7a96cfd59490463d25f02f83f964e86343e2d674acacf0497 release=6 within=5ms spare=9.6s peers="10 2 7 1 5 6" devices="" times="2.157s 2.299s 3.803s 4.395s 5.254s 7.389s 7.525s 8.28s"
  fault lossy 4.326s 10.576s hosts=2-3,5-6 loss=0.29
  fault late-tab 1ns 1.849987986s hosts=1
  fault late-tab 1ns 5.616077492s hosts=1
  fault late-tab 1ns 5.793715069s hosts=3
  fault late-tab 1ns 5.390224209s hosts=4
  fault late-tab 1ns 4.827242622s hosts=9
  fault full-disk 3.509s 11.347s hosts=3 room=691 reclaim=5.758s reported=true
