# Operations reserve a link that seems slow. Files must still get a share of it, or their downloads give up.
lgos-sim-plan: 1
seed: 4133807855912039
nodes: 12
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 12
  duration: 38s
  sample: 9.5s
  network:
    kind: regions
    jitter: 0.01
    loss: 0.02
    bandwidth: true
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
      device: laptop
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: false-accuser
    - name: beacons
      count: 5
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
      validators:
        - validators
      requesters:
        - owners
        - liars
      tasks: 21
      size: 5000
      kernels:
        - prefixsum.u32
      verify:
        - validator
      priorities:
        - 4
      deadline: 1m0s
    - kind: queries
      groups:
        - owners
        - people
      operations: 28
    - kind: chat
      groups:
        - owners
        - people
      operations: 46
      channels: 1
      twice: 0.11
      final: 0.1
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - chat
      operations: 55
      trash: 0.19
      erases: 0.19
      closes: 0.2
      photos: 0.1
      tokens: true
      final: 0.1
    - kind: upgrade
      groups:
        - owners
      at: 9.027s
      retention: 10m0s
    - kind: races
      groups:
        - owners
        - people
      operations: 15
      devices:
        - devices
  faults:
    - kind: offline
      groups:
        - beacons
      begin: 2.251s
      end: 13.974s
    - kind: bad-disk
      groups:
        - beacons
      begin: 11.659s
      end: 26.477s
      records: 0.52
      restart:
        least: 50ms
        most: 583ms
  node:
    kernel: 6
    gossip: 1.594s
    receipts: 1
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
      beacons: 5
  charters:
    - space: project
      version: 1
plan: |
  calm 38s
  end 2m12.615s
  sample 9.5s
  sample 19s
  sample 28.5s
  sample 38s
  sample 47.5s
  sample 57s
  sample 1m6.5s
  sample 1m16s
  sample 1m25.5s
  sample 1m35s
  sample 1m44.5s
  sample 1m54s
  sample 2m3.5s
  script 5 tasks identity=674e7b7152cd7329be3264286d6b44bce10afe188edad850b6b82f260fe0df7d space=4a98228f2c409b2964d5b88a9a929ab1459f6aff7ff6cabb21fdfdbc901611de role=worker validator=yes times=1.182s searchable=yes
  script 2 tasks identity=67658c60a2f1fbe3d6059fd5e2e9607e91e86d7291773a0c8d1a17f6cc7ad8ab space=4a98228f2c409b2964d5b88a9a929ab1459f6aff7ff6cabb21fdfdbc901611de role=worker times=2.479s searchable=yes
  script 10 tasks identity=5202df5dacad43cde34ff15353020b6c2da17c945cf025c1352960d0750eb746 space=4a98228f2c409b2964d5b88a9a929ab1459f6aff7ff6cabb21fdfdbc901611de role=worker times=2.876s searchable=yes
  script 12 tasks identity=94939e47d5b438acca19a1b69c58708159ce99a021fc62cd47050d028b03cd26 space=4a98228f2c409b2964d5b88a9a929ab1459f6aff7ff6cabb21fdfdbc901611de role=worker times=1.727s searchable=yes
  script 4 tasks identity=a0eee32789617b36c82228732bcaa439cf28a37f2367dbee32983da2366ec691 space=4a98228f2c409b2964d5b88a9a929ab1459f6aff7ff6cabb21fdfdbc901611de role=requester seed=f6d816ac4dcd04de kernels=prefixsum.u32 size=5000 verify=validator priorities=4 deadline=60000 times="8.108s 12.117s 16.787s 21.095s 23.823s 30.368s 31.817s 33.889s" searchable=yes
  script 1 tasks identity=a30d0f71dca9efa88290fcabd5bb0b50b887886f8edbdbee91bd7ab06e5a53e7 space=4a98228f2c409b2964d5b88a9a929ab1459f6aff7ff6cabb21fdfdbc901611de role=requester seed=cc00704b0f353900 kernels=prefixsum.u32 size=5000 verify=validator priorities=4 deadline=60000 times="7.412s 10.077s 11.648s 13.38s 18.169s 18.79s 20.039s 20.094s 26.291s 27.391s 27.696s 29.322s 29.844s" searchable=yes
  script 4 queries identity=a0eee32789617b36c82228732bcaa439cf28a37f2367dbee32983da2366ec691 space=4a98228f2c409b2964d5b88a9a929ab1459f6aff7ff6cabb21fdfdbc901611de times="5.347s 9.451s 9.583s 11.862s 19.047s 20.105s 23.626s 32.515s 32.726s 36.943s" searchable=yes
  script 2 queries identity=67658c60a2f1fbe3d6059fd5e2e9607e91e86d7291773a0c8d1a17f6cc7ad8ab space=4a98228f2c409b2964d5b88a9a929ab1459f6aff7ff6cabb21fdfdbc901611de times="5.661s 10.443s 20.025s 33.445s" searchable=yes
  script 10 queries identity=5202df5dacad43cde34ff15353020b6c2da17c945cf025c1352960d0750eb746 space=4a98228f2c409b2964d5b88a9a929ab1459f6aff7ff6cabb21fdfdbc901611de times="5.023s 9.019s 9.736s 24.22s 33.752s 37.761s" searchable=yes
  script 12 queries identity=94939e47d5b438acca19a1b69c58708159ce99a021fc62cd47050d028b03cd26 space=4a98228f2c409b2964d5b88a9a929ab1459f6aff7ff6cabb21fdfdbc901611de times="6.78s 9.74s 12.774s 13.907s 14.509s 18.028s 24.906s 28.739s" searchable=yes
  script 4 chat identity=a0eee32789617b36c82228732bcaa439cf28a37f2367dbee32983da2366ec691 space=4a98228f2c409b2964d5b88a9a929ab1459f6aff7ff6cabb21fdfdbc901611de opens=1 reacts=true watch=no times="11.51s 11.593s 14.824s 15.908s 16.839s 20.122s 22.688s 23.269s 27.7s 29.661s 32.145s 32.709s" twice=0.11 final=0.1 searchable=yes
  script 2 chat identity=67658c60a2f1fbe3d6059fd5e2e9607e91e86d7291773a0c8d1a17f6cc7ad8ab space=4a98228f2c409b2964d5b88a9a929ab1459f6aff7ff6cabb21fdfdbc901611de opens=0 reacts=true watch=no times="5.167s 10.463s 12.49s 14.237s 15.195s 16.206s 18.993s 26.923s 26.953s" twice=0.11 final=0.1 searchable=yes
  script 10 chat identity=5202df5dacad43cde34ff15353020b6c2da17c945cf025c1352960d0750eb746 space=4a98228f2c409b2964d5b88a9a929ab1459f6aff7ff6cabb21fdfdbc901611de opens=0 reacts=true watch=no times="3.933s 4.823s 9.776s 10.502s 15.302s 24.232s 30.608s 35.371s" twice=0.11 final=0.1 searchable=yes
  script 12 chat identity=94939e47d5b438acca19a1b69c58708159ce99a021fc62cd47050d028b03cd26 space=4a98228f2c409b2964d5b88a9a929ab1459f6aff7ff6cabb21fdfdbc901611de opens=0 reacts=true watch=no times="10.168s 10.497s 10.924s 11.581s 11.627s 13.665s 14.63s 16.79s 19.677s 20.93s 23.743s 24.451s 27.646s 30.471s 32.734s 34.264s 34.279s" twice=0.11 final=0.1 searchable=yes
  script 4 apps identity=a0eee32789617b36c82228732bcaa439cf28a37f2367dbee32983da2366ec691 space=4a98228f2c409b2964d5b88a9a929ab1459f6aff7ff6cabb21fdfdbc901611de apps=chat role=owner others="3d6df7552315ff3adeda9ed043d8ab79f8f926c5704f6d6f17839ce47a800aaf a7df8841120d70e2548b095627f05addf3f86a53f85ab25bc1f2ccbe6cb49fe7 f8dcf30ab08a344ef42d09099609a85b96068e93b17a206c9c0deea2752c034c" first=true agents=false byzantine=false canaries=no times="8.748s 11.947s 12.379s 21.204s 23.561s 25.42s 25.868s" final=0.1 trash=0.19 erases=0.19 closes=0.2 photos=0.1 tokens=yes searchable=yes
  script 2 apps identity=67658c60a2f1fbe3d6059fd5e2e9607e91e86d7291773a0c8d1a17f6cc7ad8ab space=4a98228f2c409b2964d5b88a9a929ab1459f6aff7ff6cabb21fdfdbc901611de apps=chat role=member others="a7df8841120d70e2548b095627f05addf3f86a53f85ab25bc1f2ccbe6cb49fe7 f8dcf30ab08a344ef42d09099609a85b96068e93b17a206c9c0deea2752c034c 594a40a82a88b465de3511b69f7fd2fb5077d6d614778652c046bec2eafeaa6d" first=false agents=false byzantine=false canaries=no times="6.262s 7.891s 9.483s 11.602s 15.559s 17.932s 19.088s 20.339s 23.701s 23.763s 24.186s 25.874s 28.119s 30.306s 35.832s" final=0.1 trash=0.19 erases=0.19 closes=0.2 photos=0.1 tokens=yes searchable=yes
  script 10 apps identity=5202df5dacad43cde34ff15353020b6c2da17c945cf025c1352960d0750eb746 space=4a98228f2c409b2964d5b88a9a929ab1459f6aff7ff6cabb21fdfdbc901611de apps=chat role=member others="f8dcf30ab08a344ef42d09099609a85b96068e93b17a206c9c0deea2752c034c 594a40a82a88b465de3511b69f7fd2fb5077d6d614778652c046bec2eafeaa6d 3d6df7552315ff3adeda9ed043d8ab79f8f926c5704f6d6f17839ce47a800aaf" first=false agents=false byzantine=false canaries=no times="2.683s 4.534s 8.421s 9.169s 15.855s 16.747s 16.813s 17.179s 23.456s 23.565s 28.157s 28.896s 30.436s 30.788s 30.959s 32.679s" final=0.1 trash=0.19 erases=0.19 closes=0.2 photos=0.1 tokens=yes searchable=yes
  script 12 apps identity=94939e47d5b438acca19a1b69c58708159ce99a021fc62cd47050d028b03cd26 space=4a98228f2c409b2964d5b88a9a929ab1459f6aff7ff6cabb21fdfdbc901611de apps=chat role=member others="594a40a82a88b465de3511b69f7fd2fb5077d6d614778652c046bec2eafeaa6d 3d6df7552315ff3adeda9ed043d8ab79f8f926c5704f6d6f17839ce47a800aaf a7df8841120d70e2548b095627f05addf3f86a53f85ab25bc1f2ccbe6cb49fe7" first=false agents=false byzantine=false canaries=no times="3.593s 4.538s 4.558s 4.992s 6.504s 12.005s 13.194s 14.809s 17.579s 19.165s 19.403s 19.864s 22.489s 23.078s 27.8s 28.347s 35.011s" final=0.1 trash=0.19 erases=0.19 closes=0.2 photos=0.1 tokens=yes searchable=yes
  script 4 upgrade identity=a0eee32789617b36c82228732bcaa439cf28a37f2367dbee32983da2366ec691 space=4a98228f2c409b2964d5b88a9a929ab1459f6aff7ff6cabb21fdfdbc901611de times="9.027s 10.027s 11.027s 12.027s 13.027s 14.027s 15.027s 16.027s 17.027s 18.027s 19.027s 20.027s 21.027s 22.027s 23.027s 24.027s 25.027s 26.027s 27.027s 28.027s 29.027s 30.027s 31.027s 32.027s 33.027s 34.027s 35.027s 36.027s 37.027s" retention_ms=600000 searchable=yes
  script 4 races identity=a0eee32789617b36c82228732bcaa439cf28a37f2367dbee32983da2366ec691 space=4a98228f2c409b2964d5b88a9a929ab1459f6aff7ff6cabb21fdfdbc901611de release=6 within=5ms spare=30.4s peers="2 10 12" devices=11 times="16.962s 30.962s 35.308s" searchable=yes
  script 2 races identity=67658c60a2f1fbe3d6059fd5e2e9607e91e86d7291773a0c8d1a17f6cc7ad8ab space=4a98228f2c409b2964d5b88a9a929ab1459f6aff7ff6cabb21fdfdbc901611de release=6 within=5ms spare=30.4s peers="10 12 4" devices=11 times="16.939s 18.71s" searchable=yes
  script 10 races identity=5202df5dacad43cde34ff15353020b6c2da17c945cf025c1352960d0750eb746 space=4a98228f2c409b2964d5b88a9a929ab1459f6aff7ff6cabb21fdfdbc901611de release=6 within=5ms spare=30.4s peers="12 4 2" devices=11 times="12.968s 13.869s 26.598s" searchable=yes
  script 12 races identity=94939e47d5b438acca19a1b69c58708159ce99a021fc62cd47050d028b03cd26 space=4a98228f2c409b2964d5b88a9a929ab1459f6aff7ff6cabb21fdfdbc901611de release=6 within=5ms spare=30.4s peers="4 2 10" devices=11 times="16.329s 19.688s 20.815s 21.082s 29.091s 30.617s 31.499s" searchable=yes
  script 11 races identity=e9408662ced4d88aa4b1b11d3f2cd59e1c14166c831610c744adbf4458b323f1 space=4a98228f2c409b2964d5b88a9a929ab1459f6aff7ff6cabb21fdfdbc901611de searchable=yes
  fault offline 2.251s 13.974s from=3,6-9 to=1-12
  fault bad-disk 24.595125306s 24.759945167s hosts=3 records=0.52
  fault bad-disk 18.120668196s 18.488511918s hosts=6 records=0.52
  fault bad-disk 13.797964579s 13.895873647s hosts=7 records=0.52
  fault bad-disk 24.864373183s 25.338881611s hosts=8 records=0.52
  fault bad-disk 19.340262416s 19.856395449s hosts=9 records=0.52
