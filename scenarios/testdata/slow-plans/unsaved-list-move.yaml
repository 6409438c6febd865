# convergence: a move that the disk refused is checked as the last write of its item.
lgos-sim-plan: 1
seed: 42735898115041
nodes: 4
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 4
  duration: 3m40s
  sample: 55s
  network:
    kind: regions
    jitter: 0.18
    loss: 0.02
    bandwidth: true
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
  work:
    - kind: collisions
      groups:
        - owners
        - people
      apps:
        - hub
        - messenger
      operations: 102
    - kind: history
      groups:
        - owners
        - people
      type: register
      operations: 38
      keys: 3
    - kind: outline
      groups:
        - owners
        - people
      operations: 82
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - ingest
      operations: 51
      agents: true
      trash: 0.22
      curates: 0.15
      tokens: true
    - kind: races
      groups:
        - owners
        - people
      operations: 33
  faults:
    - kind: offline
      groups:
        - owners
      begin: 11.648s
      end: 13.834s
    - kind: full-disk
      groups:
        - people
      begin: 0s
      end: 3m40s
      room: 37506
      reported: true
    - kind: offline
      groups:
        - people
      begin: 2m43.5s
      end: 2m46s
    - kind: tab-crash
      groups:
        - people
      begin: 2m43.6s
      end: 2m44.5s
      restart:
        least: 100ms
  node:
    kernel: 6
    page: 16
    limits:
      journal_waiting: 2
      broadcast_announcements: 4
      broadcast_leaders: 1
      replica_debts: 1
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
      retention: 10m0s
plan: |
  calm 3m40s
  end 5m10.38968s
  sample 55s
  sample 1m50s
  sample 2m45s
  sample 3m40s
  sample 4m35s
  script 4 collisions identity=39d14adf51eefd90140d75906d905433e072d7285346b2086ef5cc0adbfb9de0 space=e67249ca534a1b9785fb60bf811d783d94b0f06064659b46e0207f16e78b1c8f apps="hub messenger" users="d2d5b03ace31324e7184cc50670cb1af5c7e02ad4b88651a6bb107238acc9ab4 2083084383c9f16a603805181d9afdd349a2c9d85ef5a427af4fe93bd3d503db 95412345c8a03dac3864748e401a2bab10bb1431f267997e9e426db08ff3acaf 9ab6b793643b979856dbc2e5c451ddb2da7a22859f623a910c881b08b3f9604d" common=12595540363195259441 together="36.148s 41.222s 1m7.537s 1m12.165s 3m1.912s 3m14.069s" times="3.834s 6.729s 27.803s 36.148s 41.222s 43.956s 46.903s 1m2.189s 1m7.537s 1m8.616s 1m12.165s 1m22.432s 1m29.538s 1m58.848s 2m13.848s 2m14.999s 2m23.812s 2m27.025s 2m34.485s 2m34.834s 3m1.912s 3m14.069s 3m39.323s" release=6
  script 1 collisions identity=a6689ed8121f801a423e1dda9feda9440382a540e83f9fd58d3cae86466ab806 space=e67249ca534a1b9785fb60bf811d783d94b0f06064659b46e0207f16e78b1c8f apps="hub messenger" users="d2d5b03ace31324e7184cc50670cb1af5c7e02ad4b88651a6bb107238acc9ab4 2083084383c9f16a603805181d9afdd349a2c9d85ef5a427af4fe93bd3d503db 95412345c8a03dac3864748e401a2bab10bb1431f267997e9e426db08ff3acaf 9ab6b793643b979856dbc2e5c451ddb2da7a22859f623a910c881b08b3f9604d" common=12595540363195259441 together="36.148s 41.222s 1m7.537s 1m12.165s 3m1.912s 3m14.069s" times="3.352s 9.356s 12.389s 21.686s 23.754s 24.769s 36.148s 41.222s 56.402s 1m2.764s 1m7.537s 1m12.165s 1m20.948s 1m28.48s 1m34.293s 1m39.04s 1m50.305s 1m54.921s 2m10.485s 2m12.219s 2m16.157s 2m28.956s 2m54.54s 3m1.853s 3m1.912s 3m10.071s 3m14.069s 3m35.268s" release=6
  script 2 collisions identity=72e6f29551f42dfb27c5c5e069dc856e9ae5034210bd2c871c455c7db20e485f space=e67249ca534a1b9785fb60bf811d783d94b0f06064659b46e0207f16e78b1c8f apps="hub messenger" users="d2d5b03ace31324e7184cc50670cb1af5c7e02ad4b88651a6bb107238acc9ab4 2083084383c9f16a603805181d9afdd349a2c9d85ef5a427af4fe93bd3d503db 95412345c8a03dac3864748e401a2bab10bb1431f267997e9e426db08ff3acaf 9ab6b793643b979856dbc2e5c451ddb2da7a22859f623a910c881b08b3f9604d" common=12595540363195259441 together="36.148s 41.222s 1m7.537s 1m12.165s 3m1.912s 3m14.069s" times="21.39s 36.148s 41.222s 44.966s 52.044s 1m7.537s 1m12.165s 1m14.751s 1m20.334s 1m20.366s 1m34.451s 1m57.634s 2m2.58s 2m5.6s 2m5.763s 2m6.783s 2m7.541s 2m13.221s 3m1.912s 3m4.117s 3m14.069s 3m20.547s 3m24.08s 3m24.617s 3m29.398s 3m31.893s" release=6
  script 3 collisions identity=cae19044aec62ea69040a42ae2b73878a249b6c785b1262db2ba7c6fc033adca space=e67249ca534a1b9785fb60bf811d783d94b0f06064659b46e0207f16e78b1c8f apps="hub messenger" users="d2d5b03ace31324e7184cc50670cb1af5c7e02ad4b88651a6bb107238acc9ab4 2083084383c9f16a603805181d9afdd349a2c9d85ef5a427af4fe93bd3d503db 95412345c8a03dac3864748e401a2bab10bb1431f267997e9e426db08ff3acaf 9ab6b793643b979856dbc2e5c451ddb2da7a22859f623a910c881b08b3f9604d" common=12595540363195259441 together="36.148s 41.222s 1m7.537s 1m12.165s 3m1.912s 3m14.069s" times="4.618s 7.739s 13.161s 25.851s 36.148s 41.222s 53.955s 56.778s 1m7.513s 1m7.537s 1m12.165s 1m21.587s 1m34.516s 1m39.441s 2m9.286s 2m15.047s 2m24.347s 2m30.853s 2m38.242s 2m57.514s 2m59.416s 3m1.912s 3m11.204s 3m14.069s" release=6
  script 4 history identity=39d14adf51eefd90140d75906d905433e072d7285346b2086ef5cc0adbfb9de0 space=e67249ca534a1b9785fb60bf811d783d94b0f06064659b46e0207f16e78b1c8f type=register keys=3 reads=0.5 first=1 times="12.252s 47.242s 2m31.247s 2m40.908s 3m2.694s" creates=yes
  script 1 history identity=a6689ed8121f801a423e1dda9feda9440382a540e83f9fd58d3cae86466ab806 space=e67249ca534a1b9785fb60bf811d783d94b0f06064659b46e0207f16e78b1c8f type=register keys=3 reads=0.5 first=6 times="16.48s 45.024s 45.036s 1m1.113s 1m11.205s 1m28.65s 1m33.918s 1m51.041s 2m48.904s 3m24.678s 3m25.436s 3m39.645s"
  script 2 history identity=72e6f29551f42dfb27c5c5e069dc856e9ae5034210bd2c871c455c7db20e485f space=e67249ca534a1b9785fb60bf811d783d94b0f06064659b46e0207f16e78b1c8f type=register keys=3 reads=0.5 first=18 times="31.023s 57.224s 1m7.632s 1m32.808s 2m18.292s 2m30.857s 2m41.637s 2m51.646s 3m5.083s 3m12.544s 3m22.945s"
  script 3 history identity=cae19044aec62ea69040a42ae2b73878a249b6c785b1262db2ba7c6fc033adca space=e67249ca534a1b9785fb60bf811d783d94b0f06064659b46e0207f16e78b1c8f type=register keys=3 reads=0.5 first=29 times="8.887s 46.923s 49.768s 1m1.07s 1m12.254s 1m28.649s 2m3.499s 2m16.172s 3m11.1s 3m22.993s"
  script 4 outline identity=39d14adf51eefd90140d75906d905433e072d7285346b2086ef5cc0adbfb9de0 space=e67249ca534a1b9785fb60bf811d783d94b0f06064659b46e0207f16e78b1c8f times="5.857s 6.407s 18.381s 50.912s 57.597s 1m11.669s 1m15.972s 1m23.353s 1m26.666s 1m40.297s 1m43.779s 2m3.973s 2m10.637s 2m12.594s 2m20.587s 2m27.915s 2m30.996s 2m37.425s 3m10.429s 3m19.834s 3m37.86s"
  script 1 outline identity=a6689ed8121f801a423e1dda9feda9440382a540e83f9fd58d3cae86466ab806 space=e67249ca534a1b9785fb60bf811d783d94b0f06064659b46e0207f16e78b1c8f times="8.456s 15.915s 27.737s 48.492s 1m16.695s 1m36.271s 1m44.514s 1m55.168s 2m0.713s 2m41.173s 3m19.206s 3m19.722s"
  script 2 outline identity=72e6f29551f42dfb27c5c5e069dc856e9ae5034210bd2c871c455c7db20e485f space=e67249ca534a1b9785fb60bf811d783d94b0f06064659b46e0207f16e78b1c8f times="6.573s 12.601s 28.538s 47.529s 1m7.453s 1m13.174s 1m18.172s 1m18.53s 1m20.273s 1m23.283s 1m45.747s 1m49.391s 1m54.743s 1m59.58s 2m9.843s 2m36.738s 2m48.977s 3m0.279s 3m5.576s 3m6.09s 3m17.816s 3m34.838s 3m36.292s"
  script 3 outline identity=cae19044aec62ea69040a42ae2b73878a249b6c785b1262db2ba7c6fc033adca space=e67249ca534a1b9785fb60bf811d783d94b0f06064659b46e0207f16e78b1c8f times="27.092s 37.295s 44.849s 53.352s 54.397s 56.453s 57.897s 1m18.741s 1m27.324s 1m27.691s 1m30.191s 1m31.489s 1m38.04s 1m49.317s 1m55.005s 1m58.402s 2m16.643s 2m29.305s 2m40.192s 2m42.917s 2m43.796s 2m56.466s 2m58.091s 3m13.906s 3m26.572s 3m32.897s"
  script 4 apps identity=39d14adf51eefd90140d75906d905433e072d7285346b2086ef5cc0adbfb9de0 space=e67249ca534a1b9785fb60bf811d783d94b0f06064659b46e0207f16e78b1c8f apps=ingest role=owner others="2083084383c9f16a603805181d9afdd349a2c9d85ef5a427af4fe93bd3d503db 95412345c8a03dac3864748e401a2bab10bb1431f267997e9e426db08ff3acaf 9ab6b793643b979856dbc2e5c451ddb2da7a22859f623a910c881b08b3f9604d" first=true agents=true byzantine=false canaries=no times="11.774s 18.38s 50.903s 59.977s 1m22.898s 1m22.979s 1m55.892s 2m53.552s 2m54.315s 2m59.624s 3m36.708s" trash=0.22 curates=0.15 tokens=yes
  script 1 apps identity=a6689ed8121f801a423e1dda9feda9440382a540e83f9fd58d3cae86466ab806 space=e67249ca534a1b9785fb60bf811d783d94b0f06064659b46e0207f16e78b1c8f apps=ingest role=member others="95412345c8a03dac3864748e401a2bab10bb1431f267997e9e426db08ff3acaf 9ab6b793643b979856dbc2e5c451ddb2da7a22859f623a910c881b08b3f9604d d2d5b03ace31324e7184cc50670cb1af5c7e02ad4b88651a6bb107238acc9ab4" first=false agents=true byzantine=false canaries=no times="6.823s 7.731s 25.385s 45.474s 49.668s 1m0.727s 1m1.507s 1m6.527s 1m35.19s 1m39.232s 1m39.46s 2m3.191s 2m33.372s 2m39.463s 2m57.19s 3m22.169s 3m31.519s" trash=0.22 curates=0.15 tokens=yes
  script 2 apps identity=72e6f29551f42dfb27c5c5e069dc856e9ae5034210bd2c871c455c7db20e485f space=e67249ca534a1b9785fb60bf811d783d94b0f06064659b46e0207f16e78b1c8f apps=ingest role=member others="9ab6b793643b979856dbc2e5c451ddb2da7a22859f623a910c881b08b3f9604d d2d5b03ace31324e7184cc50670cb1af5c7e02ad4b88651a6bb107238acc9ab4 2083084383c9f16a603805181d9afdd349a2c9d85ef5a427af4fe93bd3d503db" first=false agents=true byzantine=false canaries=no times="10.02s 12.148s 21.291s 26.694s 1m6.644s 1m15.896s 1m40.526s 2m36.247s 2m44.516s 2m54.368s 3m19.398s 3m23.585s" trash=0.22 curates=0.15 tokens=yes
  script 3 apps identity=cae19044aec62ea69040a42ae2b73878a249b6c785b1262db2ba7c6fc033adca space=e67249ca534a1b9785fb60bf811d783d94b0f06064659b46e0207f16e78b1c8f apps=ingest role=member others="d2d5b03ace31324e7184cc50670cb1af5c7e02ad4b88651a6bb107238acc9ab4 2083084383c9f16a603805181d9afdd349a2c9d85ef5a427af4fe93bd3d503db 95412345c8a03dac3864748e401a2bab10bb1431f267997e9e426db08ff3acaf" first=false agents=true byzantine=false canaries=no times="16.497s 41.51s 1m19.676s 1m32.981s 1m48.302s 2m34.772s 2m43.965s 2m51.845s 2m56.234s 2m58.061s 3m19.711s" trash=0.22 curates=0.15 tokens=yes
  script 4 races identity=39d14adf51eefd90140d75906d905433e072d7285346b2086ef5cc0adbfb9de0 space=e67249ca534a1b9785fb60bf811d783d94b0f06064659b46e0207f16e78b1c8f release=6 within=5ms spare=2m56s peers="1 2 3" devices="" times="14.537s 41.798s 59.726s 1m39.362s 1m43.448s 2m13.65s 2m34.236s 2m40.974s 3m26.113s"
  script 1 races identity=a6689ed8121f801a423e1dda9feda9440382a540e83f9fd58d3cae86466ab806 space=e67249ca534a1b9785fb60bf811d783d94b0f06064659b46e0207f16e78b1c8f release=6 within=5ms spare=2m56s peers="2 3 4" devices="" times="33.625s 36.13s 1m1.628s 1m26.824s 1m27.667s 1m38.528s 2m3.644s 2m8.981s 2m13.27s 2m20.96s 3m9.517s 3m17.296s"
  script 2 races identity=72e6f29551f42dfb27c5c5e069dc856e9ae5034210bd2c871c455c7db20e485f space=e67249ca534a1b9785fb60bf811d783d94b0f06064659b46e0207f16e78b1c8f release=6 within=5ms spare=2m56s peers="3 4 1" devices="" times="56.655s 1m49.47s 2m7.121s 2m29.665s 3m17.304s"
  script 3 races identity=cae19044aec62ea69040a42ae2b73878a249b6c785b1262db2ba7c6fc033adca space=e67249ca534a1b9785fb60bf811d783d94b0f06064659b46e0207f16e78b1c8f release=6 within=5ms spare=2m56s peers="4 1 2" devices="" times="2.609s 26.576s 49.721s 1m6.061s 2m26.966s 2m34.393s 3m33.434s"
  fault offline 11.648s 13.834s from=4 to=1-4
  fault full-disk 0s 3m40s hosts=1-3 room=37506 reported=true
  fault offline 2m43.5s 2m46s from=1-3 to=1-4
  fault tab-crash 2m43.889226992s 2m43.989226992s hosts=1
  fault tab-crash 2m43.996649001s 2m44.096649001s hosts=2
  fault tab-crash 2m43.888539121s 2m43.988539121s hosts=3
