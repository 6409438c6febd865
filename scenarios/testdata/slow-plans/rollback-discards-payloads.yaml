# After a rollback, v0.3 deletes operations with payloads from its disk, which is a known defect.
lgos-sim-plan: 1
seed: 1628447064504586
nodes: 9
device: ""
builds:
  v0.3: 8163ca4e5c90ba4a398a4f26cb7e0905572c55c88608c829f070870c72515196
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 9
  duration: 10s
  sample: 2.5s
  network:
    kind: regions
    jitter: 0.2
    bandwidth: true
    congestion: true
    transport: webrtc
    tab_timeout: 3s
  spaces:
    - project
  groups:
    - name: owners
      count: 2
      all: true
      role: owner
      device: laptop
    - name: people
      all: true
      role: member
      device: fused
      index: true
    - name: beacons
      count: 3
      all: true
      role: member
      beacon: true
      service: true
    - name: old
      count: 2
      build: v0.3
      later:
        - "6"
        - v0.3
        - "6"
      all: true
      role: member
      device: laptop
  work:
    - kind: quorum
      groups:
        - owners
        - people
      operations: 56
      reads: 0.6
    - kind: apps
      groups:
        - owners
        - people
        - old
      apps:
        - subscription
        - links
      operations: 92
      tokens: true
    - kind: upgrade
      groups:
        - owners
      at: 3.68s
    - kind: races
      groups:
        - owners
        - people
        - old
      operations: 27
  faults:
    - kind: tab-crash
      groups:
        - old
      begin: 4s
      end: 10s
      times: 3
      restart:
        least: 50ms
        most: 400ms
    - kind: restored-disk
      share: 0.51
      begin: 6.187s
      end: 9.58s
      backup: 2.725s
      at_once: 1
      restart:
        least: 50ms
        most: 329ms
    - kind: torn-step
      groups:
        - beacons
      begin: 3.062s
      end: 8.884s
      restart:
        least: 50ms
        most: 157ms
    - kind: tab-crash
      groups:
        - people
      begin: 6.666666666s
      end: 10s
      times: 2
      restart:
        least: 50ms
        most: 400ms
  node:
    kernel: 6
    fanout: 2
    limits:
      snapshot_threshold: 16
      compaction_threshold: 2
    rollback_window: 2.95s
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
  placements:
    - space: project
      "on":
        - beacons
      beacons: 3
  charters:
    - space: project
plan: |
  calm 10s
  end 1m36.218s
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
  script 5 quorum identity=7e0e94e7766e0f6ab1bdd38e437bfd888e32ea0185e59ec6af2c29c50fa5d4b9 space=7e300c494e79602428859129b6ef9bd1400f5cf175f2c9fbc4bfafaac7597c39 times="2.368s 3.062s 3.169s 3.292s 3.299s 3.36s 3.361s 4.377s 5.136s 6.044s 6.18s 7.125s 8.181s 8.201s 9.098s 9.175s 9.288s" reads=0.6 searchable=yes
  script 9 quorum identity=9274adfb8fc880274afa9b089f0c8cbc36b15dd90823551d6f10acffafaf9bba space=7e300c494e79602428859129b6ef9bd1400f5cf175f2c9fbc4bfafaac7597c39 times="2.139s 2.241s 2.355s 3.13s 3.339s 5.005s 5.044s 5.052s 5.054s 6.361s 7.139s 7.311s 7.344s 7.376s 9.261s 9.292s 9.316s 9.335s" reads=0.6 searchable=yes
  script 2 quorum identity=b9cd3737b3fce486aa815f8c04bb5e9118c7323029cb25fff2683d489c308d5d space=7e300c494e79602428859129b6ef9bd1400f5cf175f2c9fbc4bfafaac7597c39 times="2.125s 3.185s 3.359s 4.231s 7.281s 8.106s 9.049s" reads=0.6 searchable=yes
  script 4 quorum identity=4b7e47d408956921ac41f736c580082ccedcb5d947c6962250933fbbd8c958f2 space=7e300c494e79602428859129b6ef9bd1400f5cf175f2c9fbc4bfafaac7597c39 times="2.36s 3.101s 3.309s 3.384s 3.398s 4.317s 5.128s 5.229s 6.036s 7.043s 8.174s 8.213s 8.255s 8.385s" reads=0.6 searchable=yes
  script 5 apps identity=7e0e94e7766e0f6ab1bdd38e437bfd888e32ea0185e59ec6af2c29c50fa5d4b9 space=7e300c494e79602428859129b6ef9bd1400f5cf175f2c9fbc4bfafaac7597c39 apps="subscription links" role=owner others="fb5953b96868176b196e42a8b40e960aedba2f561f736c0df968a4159fc8c8ac 881d717e141ad36e05d2032a6cff2d235e75cb4d4538e6451fed0e355d3f429e 902671e6cffc580c361edae1d0d52250728450a4ee872030fd8331a60686613b a024561e02b5f649e1606f69b8a76fc504b5f75983e75a93304af1a0d81bd4f5 a326c4ba1e80d386f23efb96401cdfb278b6db40f107c32f6213abe491fd5ec0" first=true agents=false byzantine=false canaries=no times="2.118s 2.204s 2.415s 2.437s 2.698s 2.728s 3.02s 3.985s 4.314s 4.43s 5.035s 5.849s 6.553s 7.218s 7.755s 8.454s 9.461s 9.649s 9.84s" tokens=yes searchable=yes
  script 9 apps identity=9274adfb8fc880274afa9b089f0c8cbc36b15dd90823551d6f10acffafaf9bba space=7e300c494e79602428859129b6ef9bd1400f5cf175f2c9fbc4bfafaac7597c39 apps="subscription links" role=owner others="881d717e141ad36e05d2032a6cff2d235e75cb4d4538e6451fed0e355d3f429e 902671e6cffc580c361edae1d0d52250728450a4ee872030fd8331a60686613b a024561e02b5f649e1606f69b8a76fc504b5f75983e75a93304af1a0d81bd4f5 a326c4ba1e80d386f23efb96401cdfb278b6db40f107c32f6213abe491fd5ec0 9834053db6810baa2989e790cf3b03d88858866206303f9e5e719f4c11692b94" first=false agents=false byzantine=false canaries=no times="2.779s 4.181s 4.8s 4.922s 5.965s 6.61s 8.29s 9.082s 9.893s" tokens=yes searchable=yes
  script 2 apps identity=b9cd3737b3fce486aa815f8c04bb5e9118c7323029cb25fff2683d489c308d5d space=7e300c494e79602428859129b6ef9bd1400f5cf175f2c9fbc4bfafaac7597c39 apps="subscription links" role=member others="902671e6cffc580c361edae1d0d52250728450a4ee872030fd8331a60686613b a024561e02b5f649e1606f69b8a76fc504b5f75983e75a93304af1a0d81bd4f5 a326c4ba1e80d386f23efb96401cdfb278b6db40f107c32f6213abe491fd5ec0 9834053db6810baa2989e790cf3b03d88858866206303f9e5e719f4c11692b94 fb5953b96868176b196e42a8b40e960aedba2f561f736c0df968a4159fc8c8ac" first=false agents=false byzantine=false canaries=no times="2.081s 2.361s 2.509s 3.069s 3.39s 4.308s 4.351s 4.867s 5.344s 5.536s 6.072s 7.093s 7.134s 7.368s 7.976s 8.059s 9.004s 9.799s" tokens=yes searchable=yes
  script 4 apps identity=4b7e47d408956921ac41f736c580082ccedcb5d947c6962250933fbbd8c958f2 space=7e300c494e79602428859129b6ef9bd1400f5cf175f2c9fbc4bfafaac7597c39 apps="subscription links" role=member others="a024561e02b5f649e1606f69b8a76fc504b5f75983e75a93304af1a0d81bd4f5 a326c4ba1e80d386f23efb96401cdfb278b6db40f107c32f6213abe491fd5ec0 9834053db6810baa2989e790cf3b03d88858866206303f9e5e719f4c11692b94 fb5953b96868176b196e42a8b40e960aedba2f561f736c0df968a4159fc8c8ac 881d717e141ad36e05d2032a6cff2d235e75cb4d4538e6451fed0e355d3f429e" first=false agents=false byzantine=false canaries=no times="2.203s 2.4s 4.085s 4.218s 5.002s 5.007s 5.064s 5.883s 6.063s 6.205s 6.775s 7.035s 7.041s 8.242s 9.264s 9.485s" tokens=yes searchable=yes
  script 6 apps identity=c5ee97f88ec4aa26db9d155b4d9bb44e883f35702ab8346864dc2c678912b125 space=7e300c494e79602428859129b6ef9bd1400f5cf175f2c9fbc4bfafaac7597c39 apps="subscription links" role=member others="a326c4ba1e80d386f23efb96401cdfb278b6db40f107c32f6213abe491fd5ec0 9834053db6810baa2989e790cf3b03d88858866206303f9e5e719f4c11692b94 fb5953b96868176b196e42a8b40e960aedba2f561f736c0df968a4159fc8c8ac 881d717e141ad36e05d2032a6cff2d235e75cb4d4538e6451fed0e355d3f429e 902671e6cffc580c361edae1d0d52250728450a4ee872030fd8331a60686613b" first=false agents=false byzantine=false canaries=no times="2.004s 2.023s 2.511s 4.216s 4.93s 5.006s 5.391s 5.751s 6.002s 6.705s 8.248s 8.536s 8.772s 8.806s 9.266s" tokens=yes searchable=yes
  script 7 apps identity=f96f6e8cfaf2b3b22dca00c57f62bbde004836fc9cd58327d41bcdf446b092a9 space=7e300c494e79602428859129b6ef9bd1400f5cf175f2c9fbc4bfafaac7597c39 apps="subscription links" role=member others="9834053db6810baa2989e790cf3b03d88858866206303f9e5e719f4c11692b94 fb5953b96868176b196e42a8b40e960aedba2f561f736c0df968a4159fc8c8ac 881d717e141ad36e05d2032a6cff2d235e75cb4d4538e6451fed0e355d3f429e 902671e6cffc580c361edae1d0d52250728450a4ee872030fd8331a60686613b a024561e02b5f649e1606f69b8a76fc504b5f75983e75a93304af1a0d81bd4f5" first=false agents=false byzantine=false canaries=no times="2.271s 2.359s 2.414s 2.813s 2.819s 3.262s 4.626s 4.671s 4.708s 4.897s 5.633s 5.863s 6.191s 6.471s 8.005s" tokens=yes searchable=yes
  script 5 upgrade identity=7e0e94e7766e0f6ab1bdd38e437bfd888e32ea0185e59ec6af2c29c50fa5d4b9 space=7e300c494e79602428859129b6ef9bd1400f5cf175f2c9fbc4bfafaac7597c39 times="3.68s 4.68s 5.68s 6.68s 7.68s 8.68s 9.68s" retention_ms=0 searchable=yes
  script 9 upgrade identity=9274adfb8fc880274afa9b089f0c8cbc36b15dd90823551d6f10acffafaf9bba space=7e300c494e79602428859129b6ef9bd1400f5cf175f2c9fbc4bfafaac7597c39 times="3.68s 4.68s 5.68s 6.68s 7.68s 8.68s 9.68s" retention_ms=0 searchable=yes
  script 5 races identity=7e0e94e7766e0f6ab1bdd38e437bfd888e32ea0185e59ec6af2c29c50fa5d4b9 space=7e300c494e79602428859129b6ef9bd1400f5cf175f2c9fbc4bfafaac7597c39 release=6 within=5ms spare=8s peers="9 2 4 6 7" devices="" times="3.133s 8.538s 8.657s 8.686s" searchable=yes
  script 9 races identity=9274adfb8fc880274afa9b089f0c8cbc36b15dd90823551d6f10acffafaf9bba space=7e300c494e79602428859129b6ef9bd1400f5cf175f2c9fbc4bfafaac7597c39 release=6 within=5ms spare=8s peers="2 4 6 7 5" devices="" times="3.899s 4.151s 5.883s 6.731s 7.802s 8.574s 9.015s" searchable=yes
  script 2 races identity=b9cd3737b3fce486aa815f8c04bb5e9118c7323029cb25fff2683d489c308d5d space=7e300c494e79602428859129b6ef9bd1400f5cf175f2c9fbc4bfafaac7597c39 release=6 within=5ms spare=8s peers="4 6 7 5 9" devices="" times="4.684s 5.418s 5.78s 5.947s 7.012s 8.083s 9.556s" searchable=yes
  script 4 races identity=4b7e47d408956921ac41f736c580082ccedcb5d947c6962250933fbbd8c958f2 space=7e300c494e79602428859129b6ef9bd1400f5cf175f2c9fbc4bfafaac7597c39 release=6 within=5ms spare=8s peers="6 7 5 9 2" devices="" times=9.467s searchable=yes
  script 6 races identity=c5ee97f88ec4aa26db9d155b4d9bb44e883f35702ab8346864dc2c678912b125 space=7e300c494e79602428859129b6ef9bd1400f5cf175f2c9fbc4bfafaac7597c39 release=5 within=5ms spare=8s peers="7 5 9 2 4" devices="" times="9.079s 9.35s 9.51s" searchable=yes
  script 7 races identity=f96f6e8cfaf2b3b22dca00c57f62bbde004836fc9cd58327d41bcdf446b092a9 space=7e300c494e79602428859129b6ef9bd1400f5cf175f2c9fbc4bfafaac7597c39 release=5 within=5ms spare=8s peers="5 9 2 4 6" devices="" times="2.347s 3.045s 3.066s 4.807s 6.929s" searchable=yes
  fault tab-crash 4.402727594s 4.53822175s hosts=6
  fault tab-crash 6.854102662s 7.177755065s hosts=6
  fault tab-crash 8.423947829s 8.740077361s hosts=6
  fault tab-crash 5.093832364s 5.175782754s hosts=7
  fault tab-crash 6.6737104s 6.778904814s hosts=7
  fault tab-crash 9.386668701s 9.528326027s hosts=7
  fault restored-disk 7.929400337s 8.157253057s hosts=1 backup=2.725s
  fault torn-step 3.613926932s 6.524926932s hosts=1 restart=109.585752ms
  fault torn-step 4.703967573s 7.614967573s hosts=3 restart=136.742565ms
  fault torn-step 5.835067443s 8.746067443s hosts=8 restart=61.907846ms
  fault tab-crash 7.643970812s 7.893163731s hosts=2
  fault tab-crash 9.523574354s 9.681461531s hosts=2
  fault tab-crash 6.842774014s 7.116500929s hosts=4
  fault tab-crash 8.49082177s 8.770022225s hosts=4
