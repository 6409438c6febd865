# A sample falls between the step that drops a payload and its note.
lgos-sim-plan: 1
seed: 575136347252033
nodes: 7
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 7
  duration: 14s
  sample: 3.5s
  network:
    kind: fixed
    latency: 196ms
    jitter: 0.01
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
    - name: beacons
      count: 2
      all: true
      role: member
      beacon: true
      service: true
    - name: outside-beacon
      count: 1
      all: true
      role: member
      beacon: true
      service: true
    - name: outsider
      count: 1
      all: true
      role: member
      device: laptop
  work:
    - kind: collisions
      groups:
        - owners
        - people
        - outsider
      apps:
        - editor
        - ingestion
        - chat
      operations: 119
      final: 1.0
    - kind: history
      groups:
        - owners
        - people
        - outsider
      type: register
      operations: 53
      keys: 3
    - kind: apps
      groups:
        - owners
        - people
        - outsider
      apps:
        - subscription
        - invitations
      operations: 88
      trash: 0.25
      erases: 0.23
      tokens: true
      final: 1.0
    - kind: races
      groups:
        - owners
        - people
        - outsider
      operations: 22
  faults:
    - kind: full-disk
      groups:
        - beacons
      begin: 3.599s
      end: 11.76s
    - kind: tab-crash
      groups:
        - people
      begin: 760ms
      end: 9.344s
      trigger:
        after: send
        nth: 5
      times: 1
      restart:
        least: 50ms
        most: 937ms
    - kind: full-disk
      groups:
        - beacons
      begin: 255ms
      end: 9.499s
      reported: true
    - kind: full-disk
      groups:
        - outside-beacon
      begin: 4.611s
      end: 14s
      lasting: true
    - kind: power-loss
      groups:
        - outsider
      begin: 12.264s
      end: 14s
      lasting: true
      restart:
        least: 1.736s
  node:
    kernel: 6
    strategy: flood
    limits:
      journal_waiting: 2
      reconcile_wanted: 2
      replica_debts: 1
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
  tail: 4m0s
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
      retention: 15s
plan: |
  calm 14s
  end 4m14s
  sample 3.5s
  sample 7s
  sample 10.5s
  sample 14s
  sample 17.5s
  sample 21s
  sample 24.5s
  sample 28s
  sample 31.5s
  sample 35s
  sample 38.5s
  sample 42s
  sample 45.5s
  sample 49s
  sample 52.5s
  sample 56s
  sample 59.5s
  sample 1m3s
  sample 1m6.5s
  sample 1m10s
  sample 1m13.5s
  sample 1m17s
  sample 1m20.5s
  sample 1m24s
  sample 1m27.5s
  sample 1m31s
  sample 1m34.5s
  sample 1m38s
  sample 1m41.5s
  sample 1m45s
  sample 1m48.5s
  sample 1m52s
  sample 1m55.5s
  sample 1m59s
  sample 2m2.5s
  sample 2m6s
  sample 2m9.5s
  sample 2m13s
  sample 2m16.5s
  sample 2m20s
  sample 2m23.5s
  sample 2m27s
  sample 2m30.5s
  sample 2m34s
  sample 2m37.5s
  sample 2m41s
  sample 2m44.5s
  sample 2m48s
  sample 2m53.07248s
  sample 2m56.57248s
  sample 3m3.57248s
  sample 3m17.57248s
  sample 3m45.57248s
  script 1 core-probe identity=5fab29e04aecd6a23cbd31e332bd385dd3922e7757aed6edbce4c43b932ba659 space=fce8a6180f965785811d1a34dde1dc8cf0d43c453ee7a4c163eb097501280ba1 attach=true quorum=true
  script 5 core-probe identity=078815b657aa1bcd99523d6a0c862c8654a21e25ff3ce9bdeac5c501cc455d30 space=fce8a6180f965785811d1a34dde1dc8cf0d43c453ee7a4c163eb097501280ba1 attach=true quorum=true
  script 6 core-probe identity=418fcc156f7d2fe5f3c32e56f9d58dc2dba54d994574b4a119138930ff5c53d9 space=fce8a6180f965785811d1a34dde1dc8cf0d43c453ee7a4c163eb097501280ba1 attach=true quorum=true
  script 1 collisions identity=5fab29e04aecd6a23cbd31e332bd385dd3922e7757aed6edbce4c43b932ba659 space=fce8a6180f965785811d1a34dde1dc8cf0d43c453ee7a4c163eb097501280ba1 apps="editor ingestion chat" users="02249897812e9ba3e316c55ef7655e2bf395dd585f8440fc67271dac06ecd5c9 5157026b26f7ba8b05a8951e268ffe4bc0636b672bad24fcc70300a1b594aa57 7fcc527e5a3d383f571c76d52c03c49917b8faf116d56862ca38d2da5a419397 3132d9eae6b24fe90a0a36aba8a47e6fe59b4e9d86de996849900bae9a8ddda7" common=7756830009092526476 together="3.642s 7.288s 8.265s 8.423s 8.508s 11.429s 12.088s" times="2.747s 3.301s 3.447s 3.642s 3.844s 4.631s 5.104s 5.618s 5.906s 6.201s 6.84s 7.288s 7.547s 8.079s 8.265s 8.362s 8.423s 8.508s 9.161s 9.981s 10.234s 10.498s 11.246s 11.271s 11.429s 12.088s 12.308s 13.172s 13.642s 13.991s" release=6 final=1
  script 5 collisions identity=078815b657aa1bcd99523d6a0c862c8654a21e25ff3ce9bdeac5c501cc455d30 space=fce8a6180f965785811d1a34dde1dc8cf0d43c453ee7a4c163eb097501280ba1 apps="editor ingestion chat" users="02249897812e9ba3e316c55ef7655e2bf395dd585f8440fc67271dac06ecd5c9 5157026b26f7ba8b05a8951e268ffe4bc0636b672bad24fcc70300a1b594aa57 7fcc527e5a3d383f571c76d52c03c49917b8faf116d56862ca38d2da5a419397 3132d9eae6b24fe90a0a36aba8a47e6fe59b4e9d86de996849900bae9a8ddda7" common=7756830009092526476 together="3.642s 7.288s 8.265s 8.423s 8.508s 11.429s 12.088s" times="2.378s 2.641s 2.716s 3.544s 3.602s 3.642s 5.139s 5.17s 7.288s 7.401s 7.787s 7.843s 7.989s 8.265s 8.409s 8.423s 8.508s 8.829s 9s 9.182s 9.952s 10.77s 10.821s 11.429s 11.7s 12.088s 12.28s 12.79s 12.901s 13.305s 13.45s 13.671s" release=6 final=1
  script 6 collisions identity=418fcc156f7d2fe5f3c32e56f9d58dc2dba54d994574b4a119138930ff5c53d9 space=fce8a6180f965785811d1a34dde1dc8cf0d43c453ee7a4c163eb097501280ba1 apps="editor ingestion chat" users="02249897812e9ba3e316c55ef7655e2bf395dd585f8440fc67271dac06ecd5c9 5157026b26f7ba8b05a8951e268ffe4bc0636b672bad24fcc70300a1b594aa57 7fcc527e5a3d383f571c76d52c03c49917b8faf116d56862ca38d2da5a419397 3132d9eae6b24fe90a0a36aba8a47e6fe59b4e9d86de996849900bae9a8ddda7" common=7756830009092526476 together="3.642s 7.288s 8.265s 8.423s 8.508s 11.429s 12.088s" times="2.066s 3.642s 3.659s 4.403s 5.071s 6.361s 6.417s 7.288s 7.933s 8.265s 8.324s 8.39s 8.423s 8.508s 8.975s 9.011s 9.13s 9.653s 11.311s 11.429s 11.451s 11.704s 12.088s 12.215s 12.474s 12.524s 13.146s 13.845s 13.895s" release=6 final=1
  script 4 collisions identity=080c01a43cab78fa404b88c02b786e0293b9f0357e4c7d8c24f2ccadf5bb65f7 space=fce8a6180f965785811d1a34dde1dc8cf0d43c453ee7a4c163eb097501280ba1 apps="editor ingestion chat" users="02249897812e9ba3e316c55ef7655e2bf395dd585f8440fc67271dac06ecd5c9 5157026b26f7ba8b05a8951e268ffe4bc0636b672bad24fcc70300a1b594aa57 7fcc527e5a3d383f571c76d52c03c49917b8faf116d56862ca38d2da5a419397 3132d9eae6b24fe90a0a36aba8a47e6fe59b4e9d86de996849900bae9a8ddda7" common=7756830009092526476 together="3.642s 7.288s 8.265s 8.423s 8.508s 11.429s 12.088s" times="2.489s 3.607s 3.642s 3.743s 4.78s 6.885s 7.288s 7.488s 8.106s 8.265s 8.423s 8.508s 9.018s 9.385s 9.776s 10.588s 10.596s 11.429s 11.547s 11.566s 12.088s 12.712s 12.79s 13.442s 13.451s 13.576s 13.618s" release=6 final=1
  script 1 history identity=5fab29e04aecd6a23cbd31e332bd385dd3922e7757aed6edbce4c43b932ba659 space=fce8a6180f965785811d1a34dde1dc8cf0d43c453ee7a4c163eb097501280ba1 type=register keys=3 reads=0.5 first=1 times="2.127s 2.218s 3.016s 3.933s 5.023s 5.281s 5.395s 6.199s 7.173s 8.305s 9.4s 9.626s 10.497s 12.156s 12.625s 12.755s" creates=yes
  script 5 history identity=078815b657aa1bcd99523d6a0c862c8654a21e25ff3ce9bdeac5c501cc455d30 space=fce8a6180f965785811d1a34dde1dc8cf0d43c453ee7a4c163eb097501280ba1 type=register keys=3 reads=0.5 first=17 times="3.054s 4.207s 6.289s 6.694s 7.64s 9.437s 9.918s 10.992s 13.86s"
  script 6 history identity=418fcc156f7d2fe5f3c32e56f9d58dc2dba54d994574b4a119138930ff5c53d9 space=fce8a6180f965785811d1a34dde1dc8cf0d43c453ee7a4c163eb097501280ba1 type=register keys=3 reads=0.5 first=26 times="2.021s 2.106s 6.245s 8.893s 8.943s 9.811s 11.037s 12.6s 13.272s 13.296s 13.804s"
  script 4 history identity=080c01a43cab78fa404b88c02b786e0293b9f0357e4c7d8c24f2ccadf5bb65f7 space=fce8a6180f965785811d1a34dde1dc8cf0d43c453ee7a4c163eb097501280ba1 type=register keys=3 reads=0.5 first=37 times="2.565s 2.878s 3.34s 5.112s 5.143s 6.077s 6.155s 6.361s 7.333s 9.827s 10.384s 10.772s 11.227s 12.823s 12.945s 13.551s 13.947s"
  script 1 apps identity=5fab29e04aecd6a23cbd31e332bd385dd3922e7757aed6edbce4c43b932ba659 space=fce8a6180f965785811d1a34dde1dc8cf0d43c453ee7a4c163eb097501280ba1 apps="subscription invitations" role=owner others="5157026b26f7ba8b05a8951e268ffe4bc0636b672bad24fcc70300a1b594aa57 7fcc527e5a3d383f571c76d52c03c49917b8faf116d56862ca38d2da5a419397 3132d9eae6b24fe90a0a36aba8a47e6fe59b4e9d86de996849900bae9a8ddda7" first=true agents=false byzantine=false canaries=no times="2.024s 2.773s 4.302s 4.63s 5.702s 6.555s 7.576s 8.047s 9.585s 9.84s 10.885s 11.31s 12.197s 12.221s 12.397s 12.612s 13.073s 13.282s" final=1 trash=0.25 erases=0.23 tokens=yes
  script 5 apps identity=078815b657aa1bcd99523d6a0c862c8654a21e25ff3ce9bdeac5c501cc455d30 space=fce8a6180f965785811d1a34dde1dc8cf0d43c453ee7a4c163eb097501280ba1 apps="subscription invitations" role=member others="7fcc527e5a3d383f571c76d52c03c49917b8faf116d56862ca38d2da5a419397 3132d9eae6b24fe90a0a36aba8a47e6fe59b4e9d86de996849900bae9a8ddda7 02249897812e9ba3e316c55ef7655e2bf395dd585f8440fc67271dac06ecd5c9" first=false agents=false byzantine=false canaries=no times="2.019s 2.15s 2.721s 3.013s 3.109s 3.365s 3.672s 3.679s 3.732s 4.586s 5.542s 6.409s 6.61s 6.895s 7.184s 7.871s 8.452s 9.521s 9.562s 10.021s 10.026s 10.15s 12.311s 13.834s" final=1 trash=0.25 erases=0.23 tokens=yes
  script 6 apps identity=418fcc156f7d2fe5f3c32e56f9d58dc2dba54d994574b4a119138930ff5c53d9 space=fce8a6180f965785811d1a34dde1dc8cf0d43c453ee7a4c163eb097501280ba1 apps="subscription invitations" role=member others="3132d9eae6b24fe90a0a36aba8a47e6fe59b4e9d86de996849900bae9a8ddda7 02249897812e9ba3e316c55ef7655e2bf395dd585f8440fc67271dac06ecd5c9 5157026b26f7ba8b05a8951e268ffe4bc0636b672bad24fcc70300a1b594aa57" first=false agents=false byzantine=false canaries=no times="2.723s 2.863s 2.973s 3.485s 3.83s 4.439s 4.509s 4.639s 5.073s 5.136s 5.22s 5.311s 5.393s 5.966s 7.428s 7.639s 7.992s 9.062s 9.551s 9.598s 10.474s 10.522s 10.888s 10.996s 11.59s 11.84s 12.805s 12.866s 13.157s" final=1 trash=0.25 erases=0.23 tokens=yes
  script 4 apps identity=080c01a43cab78fa404b88c02b786e0293b9f0357e4c7d8c24f2ccadf5bb65f7 space=fce8a6180f965785811d1a34dde1dc8cf0d43c453ee7a4c163eb097501280ba1 apps="subscription invitations" role=member others="02249897812e9ba3e316c55ef7655e2bf395dd585f8440fc67271dac06ecd5c9 5157026b26f7ba8b05a8951e268ffe4bc0636b672bad24fcc70300a1b594aa57 7fcc527e5a3d383f571c76d52c03c49917b8faf116d56862ca38d2da5a419397" first=false agents=false byzantine=false canaries=no times="2.136s 2.611s 2.634s 3.641s 3.853s 3.973s 6.258s 6.829s 7.505s 7.745s 7.8s 8.418s 8.42s 8.603s 8.846s 9.761s 12.252s" final=1 trash=0.25 erases=0.23 tokens=yes
  script 1 races identity=5fab29e04aecd6a23cbd31e332bd385dd3922e7757aed6edbce4c43b932ba659 space=fce8a6180f965785811d1a34dde1dc8cf0d43c453ee7a4c163eb097501280ba1 release=6 within=5ms spare=11.2s peers="5 6 4" devices="" times="2.222s 4.165s 6.655s 10.334s 11.628s 11.817s 11.866s 13.77s"
  script 5 races identity=078815b657aa1bcd99523d6a0c862c8654a21e25ff3ce9bdeac5c501cc455d30 space=fce8a6180f965785811d1a34dde1dc8cf0d43c453ee7a4c163eb097501280ba1 release=6 within=5ms spare=11.2s peers="6 4 1" devices="" times="3.939s 9.067s"
  script 6 races identity=418fcc156f7d2fe5f3c32e56f9d58dc2dba54d994574b4a119138930ff5c53d9 space=fce8a6180f965785811d1a34dde1dc8cf0d43c453ee7a4c163eb097501280ba1 release=6 within=5ms spare=11.2s peers="4 1 5" devices="" times="4.461s 5.179s 7.577s 8.33s 8.537s 9.94s"
  script 4 races identity=080c01a43cab78fa404b88c02b786e0293b9f0357e4c7d8c24f2ccadf5bb65f7 space=fce8a6180f965785811d1a34dde1dc8cf0d43c453ee7a4c163eb097501280ba1 release=6 within=5ms spare=11.2s peers="1 5 6" devices="" times="2.593s 4.809s 5.345s 7.755s 8.764s 10.028s"
  fault full-disk 3.599s 11.76s hosts=3,7
  fault tab-crash 760ms 9.344s hosts=5 after send nth=5 on=5 for=372.582431ms
  fault tab-crash 760ms 9.344s hosts=6 after send nth=5 on=6 for=548.991994ms
  fault full-disk 255ms 9.499s hosts=3,7 reported=true
  fault full-disk 4.611s 14s hosts=2 lasting on=2
  fault power-loss 12.264s 14s hosts=4 lasting on=4
