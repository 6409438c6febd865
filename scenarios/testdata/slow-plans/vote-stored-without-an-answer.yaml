# A frozen beacon's disk stores a vote, which it finds after a power loss (finality/stored-votes).
lgos-sim-plan: 1
seed: 3696840874656625
nodes: 17
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 17
  duration: 50s
  sample: 12.5s
  network:
    kind: regions
    jitter: 0.3
    loss: 0.01
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    nat:
      full_cone: 0.2
      restricted: 0.2
      port_restricted: 0.3
      symmetric: 0.2
      udp_blocked: 0.1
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
    - name: admins
      count: 2
      all: true
      role: admin
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: rule-breaker
        app: messenger
    - name: beacons
      count: 3
      all: true
      beacon: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
  work:
    - kind: apps
      groups:
        - owners
        - people
        - admins
        - liars
      apps:
        - messenger
        - goals
        - ingest
      operations: 162
      agents: true
      canaries: true
      trash: 0.17
      erases: 0.2
      closes: 0.2
      assigns: 0.15
      tokens: true
      final: 0.5
    - kind: tasks
      workers:
        - people
        - unlucky
      validators:
        - validators
      requesters:
        - owners
      tasks: 64
      size: 48
      verify:
        - validator
        - spot-check
        - bisection
      quorum: 3
      steps: 8
      priorities:
        - 4
      deadline: 1m0s
      canaries: true
      share: 0.44
    - kind: collisions
      groups:
        - owners
        - people
        - admins
        - liars
      apps:
        - index-search
        - media
        - chat
      operations: 40
      final: 0.1
    - kind: duels
      among:
        - admins
    - kind: finality
      groups:
        - owners
        - people
        - admins
        - liars
      operations: 18
  faults:
    - kind: gpu-loss
      groups:
        - unlucky
      begin: 5.296s
      end: 46s
    - kind: stalled-disk
      groups:
        - relays
        - owners
      begin: 6.82s
      end: 18.822s
    - kind: partial-partition
      share: 0.18
      begin: 13.988s
      end: 17.541s
      other: 0.55
    - kind: sleep
      share: 0.23
      begin: 4s
      end: 40s
      least: 32.4s
    - kind: power-loss
      groups:
        - beacons
      begin: 8.749s
      end: 36.193s
      trigger:
        after: send
        nth: 1
      times: 1
      restart:
        least: 50ms
        most: 918ms
    - kind: tab-crash
      groups:
        - owners
      begin: 37.5s
      end: 50s
      times: 1
      restart:
        least: 50ms
        most: 400ms
    - kind: frozen-tab
      share: 0.53
      begin: 4s
      end: 50s
      least: 41.4s
  node:
    kernel: 6
    fanout: 2
    limits:
      journal_refused: 4
      broadcast_announcements: 2
      quorum_writes: 1
      tasks_kept: 1
      tasks_busy_workers: 2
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
      resolver: strong-removal
      delegation: true
      sealed: joined
      retention: 10m0s
plan: |
  calm 50s
  end 3m9.3946s
  sample 12.5s
  sample 25s
  sample 37.5s
  sample 50s
  sample 1m2.5s
  sample 1m15s
  sample 1m27.5s
  sample 1m40s
  sample 1m52.5s
  sample 2m5s
  sample 2m17.5s
  sample 2m30s
  sample 2m42.5s
  sample 2m55s
  sample 3m7.5s
  script 2 apps identity=e5ac95569e468391fa9dc8ad075ea8515d9573e0abf1af6afe3b532cd8c71325 space=bbdd21f4e2934ea4ee1249c7d182ddb7bb4554e4d73438b415f9f2aefa08e92d apps="messenger goals ingest" role=owner others="34058152a79184806d062d7656523cd8ddf83909094705b086c28a79bba40ff7 523c235ed8d90d3379d7c583bfcbedbafe35297174713427ace74b34d3db6fc7 700ef22e1908e632cfe25aa2a108be259cb5e668ee42d0d102f04142787c8708 7a66b7922b24599e00dbced78321082f80dfc7b6cbab0612191745b82fa6aefd 8ff193cdd317d7b5f64dc55b871532e589bd40c62bb50f916cc11b139aa808f7 4251dc03cb836069d0b879375274eacf5779dbf44274ba5ae5eecda8162282c1" first=true agents=true byzantine=false canaries=yes times="2.416s 3.545s 5.258s 6.427s 8.277s 8.365s 9.367s 9.884s 17.175s 21.732s 21.769s 27.505s 30.098s 33.906s 35.662s 35.697s 38.265s 43.776s 45.95s 45.966s 46.933s 47.155s 47.664s" final=0.5 trash=0.17 erases=0.2 closes=0.2 assigns=0.15 tokens=yes searchable=yes
  script 3 apps identity=4f46a0033fd253f9fe9f1b07d6d9775c22874e40fb40ea91f5224d236278dcf4 space=bbdd21f4e2934ea4ee1249c7d182ddb7bb4554e4d73438b415f9f2aefa08e92d apps="messenger goals ingest" role=member others="523c235ed8d90d3379d7c583bfcbedbafe35297174713427ace74b34d3db6fc7 700ef22e1908e632cfe25aa2a108be259cb5e668ee42d0d102f04142787c8708 7a66b7922b24599e00dbced78321082f80dfc7b6cbab0612191745b82fa6aefd 8ff193cdd317d7b5f64dc55b871532e589bd40c62bb50f916cc11b139aa808f7 4251dc03cb836069d0b879375274eacf5779dbf44274ba5ae5eecda8162282c1 061a6914afdc3c1be378bab70b2a07ae64b19e0f22672713d9c0070a2f8fc434" first=false agents=true byzantine=false canaries=yes times="4.502s 4.665s 4.975s 6.107s 8.868s 9.217s 10.509s 12.906s 13.981s 15.515s 25.277s 35.458s 35.744s 36.033s 41.425s 42.334s 46.507s 46.779s 49.96s" final=0.5 trash=0.17 erases=0.2 closes=0.2 assigns=0.15 tokens=yes searchable=yes
  script 5 apps identity=08e98913edb9707a548d8ae647de6983c51363b8385a9b07e5eaf6d30b7038a6 space=bbdd21f4e2934ea4ee1249c7d182ddb7bb4554e4d73438b415f9f2aefa08e92d apps="messenger goals ingest" role=member others="700ef22e1908e632cfe25aa2a108be259cb5e668ee42d0d102f04142787c8708 7a66b7922b24599e00dbced78321082f80dfc7b6cbab0612191745b82fa6aefd 8ff193cdd317d7b5f64dc55b871532e589bd40c62bb50f916cc11b139aa808f7 4251dc03cb836069d0b879375274eacf5779dbf44274ba5ae5eecda8162282c1 061a6914afdc3c1be378bab70b2a07ae64b19e0f22672713d9c0070a2f8fc434 34058152a79184806d062d7656523cd8ddf83909094705b086c28a79bba40ff7" first=false agents=true byzantine=false canaries=yes times="5.185s 7.818s 8.5s 17.179s 19.431s 21.407s 21.441s 24.171s 24.574s 26.35s 28.464s 32.091s 34.84s 39.068s 41.662s 46.036s 46.354s 49.738s" final=0.5 trash=0.17 erases=0.2 closes=0.2 assigns=0.15 tokens=yes searchable=yes
  script 7 apps identity=1364e622f7425b61bbb0db83fc090ac56dc52dcfee944b3cf79b430e4f5c4915 space=bbdd21f4e2934ea4ee1249c7d182ddb7bb4554e4d73438b415f9f2aefa08e92d apps="messenger goals ingest" role=member others="7a66b7922b24599e00dbced78321082f80dfc7b6cbab0612191745b82fa6aefd 8ff193cdd317d7b5f64dc55b871532e589bd40c62bb50f916cc11b139aa808f7 4251dc03cb836069d0b879375274eacf5779dbf44274ba5ae5eecda8162282c1 061a6914afdc3c1be378bab70b2a07ae64b19e0f22672713d9c0070a2f8fc434 34058152a79184806d062d7656523cd8ddf83909094705b086c28a79bba40ff7 523c235ed8d90d3379d7c583bfcbedbafe35297174713427ace74b34d3db6fc7" first=false agents=true byzantine=false canaries=yes times="2.384s 3.036s 3.88s 5.259s 5.327s 7.689s 10.203s 14.151s 14.401s 14.948s 16.454s 21.148s 23.53s 23.906s 24.026s 26.553s 29.028s 40.229s 46.781s 47.53s 48.145s" final=0.5 trash=0.17 erases=0.2 closes=0.2 assigns=0.15 tokens=yes searchable=yes
  script 8 apps identity=e6bd569c24f072139f294d69f2b108413ec2d3eb596060e0b1243b8a0ce9cf43 space=bbdd21f4e2934ea4ee1249c7d182ddb7bb4554e4d73438b415f9f2aefa08e92d apps="messenger goals ingest" role=admin others="8ff193cdd317d7b5f64dc55b871532e589bd40c62bb50f916cc11b139aa808f7 4251dc03cb836069d0b879375274eacf5779dbf44274ba5ae5eecda8162282c1 061a6914afdc3c1be378bab70b2a07ae64b19e0f22672713d9c0070a2f8fc434 34058152a79184806d062d7656523cd8ddf83909094705b086c28a79bba40ff7 523c235ed8d90d3379d7c583bfcbedbafe35297174713427ace74b34d3db6fc7 700ef22e1908e632cfe25aa2a108be259cb5e668ee42d0d102f04142787c8708" first=false agents=true byzantine=false canaries=yes times="3.603s 4.262s 4.506s 9.844s 10.64s 12.762s 13.421s 13.677s 14.917s 16.607s 19.068s 24.123s 26.711s 26.957s 28.181s 28.609s 29.331s 29.502s 30.215s 30.804s 33.448s 38.795s 40.304s 42.614s 42.717s 46.276s 48.021s 48.809s" final=0.5 trash=0.17 erases=0.2 closes=0.2 assigns=0.15 tokens=yes searchable=yes
  script 10 apps identity=d9cc63502e378aa5196bae09eeb750c9bbe5199a7d2b7d4e5d8c99715f43dc0d space=bbdd21f4e2934ea4ee1249c7d182ddb7bb4554e4d73438b415f9f2aefa08e92d apps="messenger goals ingest" role=admin others="4251dc03cb836069d0b879375274eacf5779dbf44274ba5ae5eecda8162282c1 061a6914afdc3c1be378bab70b2a07ae64b19e0f22672713d9c0070a2f8fc434 34058152a79184806d062d7656523cd8ddf83909094705b086c28a79bba40ff7 523c235ed8d90d3379d7c583bfcbedbafe35297174713427ace74b34d3db6fc7 700ef22e1908e632cfe25aa2a108be259cb5e668ee42d0d102f04142787c8708 7a66b7922b24599e00dbced78321082f80dfc7b6cbab0612191745b82fa6aefd" first=false agents=true byzantine=false canaries=yes times="8.049s 12.423s 13.576s 18.821s 23.084s 23.35s 25.779s 26.587s 26.594s 26.971s 29.985s 30.156s 32.054s 32.44s 33.371s 33.992s 35.51s 37.249s 38.889s 41.729s 42.798s 42.903s 43.125s 46.346s 46.998s" final=0.5 trash=0.17 erases=0.2 closes=0.2 assigns=0.15 tokens=yes searchable=yes
  script 4 apps identity=186667e4b853e409f63df6c0857302681e147882c7e7a4b5e4cf3d6cc0fde1b2 space=bbdd21f4e2934ea4ee1249c7d182ddb7bb4554e4d73438b415f9f2aefa08e92d apps="messenger goals ingest" role=member others="061a6914afdc3c1be378bab70b2a07ae64b19e0f22672713d9c0070a2f8fc434 34058152a79184806d062d7656523cd8ddf83909094705b086c28a79bba40ff7 523c235ed8d90d3379d7c583bfcbedbafe35297174713427ace74b34d3db6fc7 700ef22e1908e632cfe25aa2a108be259cb5e668ee42d0d102f04142787c8708 7a66b7922b24599e00dbced78321082f80dfc7b6cbab0612191745b82fa6aefd 8ff193cdd317d7b5f64dc55b871532e589bd40c62bb50f916cc11b139aa808f7" first=false agents=false byzantine=true canaries=yes times="3.42s 5.416s 7.279s 7.406s 11.201s 16.726s 17.169s 17.857s 21.086s 21.933s 27.634s 29.237s 29.725s 31.691s 32.403s 36.153s 36.305s 38.109s 38.416s 38.638s 39.309s 40.995s 42.74s 44.16s 44.247s 46.809s 47.355s 47.536s" final=0.5 trash=0.17 erases=0.2 closes=0.2 assigns=0.15 tokens=yes searchable=yes
  script 9 tasks identity=81b48fc4dedba441b396cbf677829e2b173e395b84cb196975acf08c9891d160 space=bbdd21f4e2934ea4ee1249c7d182ddb7bb4554e4d73438b415f9f2aefa08e92d role=worker validator=yes times=2.432s searchable=yes
  script 3 tasks identity=4f46a0033fd253f9fe9f1b07d6d9775c22874e40fb40ea91f5224d236278dcf4 space=bbdd21f4e2934ea4ee1249c7d182ddb7bb4554e4d73438b415f9f2aefa08e92d role=worker share=44 times=2.249s searchable=yes
  script 5 tasks identity=08e98913edb9707a548d8ae647de6983c51363b8385a9b07e5eaf6d30b7038a6 space=bbdd21f4e2934ea4ee1249c7d182ddb7bb4554e4d73438b415f9f2aefa08e92d role=worker share=44 times=2.296s searchable=yes
  script 7 tasks identity=1364e622f7425b61bbb0db83fc090ac56dc52dcfee944b3cf79b430e4f5c4915 space=bbdd21f4e2934ea4ee1249c7d182ddb7bb4554e4d73438b415f9f2aefa08e92d role=worker share=44 times=1.34s searchable=yes
  script 6 tasks identity=dd49fcf68863fc37017c7ff5bc9d9c5a3dfcbd6367da15f45acef9e7ab9a3c58 space=bbdd21f4e2934ea4ee1249c7d182ddb7bb4554e4d73438b415f9f2aefa08e92d role=worker share=44 times=2.756s searchable=yes
  script 11 tasks identity=511027215d394b7bd484597af16dee5274df8ee9dd0bf5fd802047c865d775df space=bbdd21f4e2934ea4ee1249c7d182ddb7bb4554e4d73438b415f9f2aefa08e92d role=worker share=44 times=2.852s searchable=yes
  script 13 tasks identity=5c94c6b9c7e1d6a7e7b4c7ccfcde1ba16f52342f05e193850525ad31e431bbf2 space=bbdd21f4e2934ea4ee1249c7d182ddb7bb4554e4d73438b415f9f2aefa08e92d role=worker share=44 times=1.927s searchable=yes
  script 16 tasks identity=0bab10f65d2aea33a5cd6c6518a8a598d7a4866447133267e86f3706e6463c12 space=bbdd21f4e2934ea4ee1249c7d182ddb7bb4554e4d73438b415f9f2aefa08e92d role=worker share=44 times=1.773s searchable=yes
  script 2 tasks identity=e5ac95569e468391fa9dc8ad075ea8515d9573e0abf1af6afe3b532cd8c71325 space=bbdd21f4e2934ea4ee1249c7d182ddb7bb4554e4d73438b415f9f2aefa08e92d role=requester seed=9a37a51a4893b603 kernels=pagerank.step size=48 verify="validator spot-check bisection" quorum=3 steps=8 priorities=4 deadline=60000 canaries=yes times="6.438s 6.738s 7.737s 7.776s 8.44s 11.521s 12.189s 12.929s 14.998s 15.407s 16.863s 17.257s 17.299s 17.85s 19.559s 19.648s 19.653s 20.117s 20.231s 20.377s 20.513s 20.851s 23.073s 24.142s 24.329s 24.616s 25.634s 25.854s 26.141s 27.098s 29.423s 29.624s 29.848s 30.403s 31.165s 31.567s 31.568s 31.573s 31.647s 31.956s 32.866s 32.892s 33.646s 33.687s 33.992s 34.231s 34.94s 35.056s 36.113s 36.83s 37.208s 37.355s 38.703s 39.767s 39.777s 41.093s 42.263s 42.745s 43.002s 43.224s 44.181s 44.853s 44.875s 45.693s" searchable=yes
  script 2 collisions identity=e5ac95569e468391fa9dc8ad075ea8515d9573e0abf1af6afe3b532cd8c71325 space=bbdd21f4e2934ea4ee1249c7d182ddb7bb4554e4d73438b415f9f2aefa08e92d apps="index-search media chat" users="061a6914afdc3c1be378bab70b2a07ae64b19e0f22672713d9c0070a2f8fc434 34058152a79184806d062d7656523cd8ddf83909094705b086c28a79bba40ff7 523c235ed8d90d3379d7c583bfcbedbafe35297174713427ace74b34d3db6fc7 700ef22e1908e632cfe25aa2a108be259cb5e668ee42d0d102f04142787c8708 7a66b7922b24599e00dbced78321082f80dfc7b6cbab0612191745b82fa6aefd 8ff193cdd317d7b5f64dc55b871532e589bd40c62bb50f916cc11b139aa808f7 4251dc03cb836069d0b879375274eacf5779dbf44274ba5ae5eecda8162282c1" common=1776440781772114765 together=12.434s times="6.798s 12.434s 43.973s" release=6 final=0.1 searchable=yes
  script 3 collisions identity=4f46a0033fd253f9fe9f1b07d6d9775c22874e40fb40ea91f5224d236278dcf4 space=bbdd21f4e2934ea4ee1249c7d182ddb7bb4554e4d73438b415f9f2aefa08e92d apps="index-search media chat" users="061a6914afdc3c1be378bab70b2a07ae64b19e0f22672713d9c0070a2f8fc434 34058152a79184806d062d7656523cd8ddf83909094705b086c28a79bba40ff7 523c235ed8d90d3379d7c583bfcbedbafe35297174713427ace74b34d3db6fc7 700ef22e1908e632cfe25aa2a108be259cb5e668ee42d0d102f04142787c8708 7a66b7922b24599e00dbced78321082f80dfc7b6cbab0612191745b82fa6aefd 8ff193cdd317d7b5f64dc55b871532e589bd40c62bb50f916cc11b139aa808f7 4251dc03cb836069d0b879375274eacf5779dbf44274ba5ae5eecda8162282c1" common=1776440781772114765 together=12.434s times="4.871s 12.434s 14.813s 43.057s" release=6 final=0.1 searchable=yes
  script 5 collisions identity=08e98913edb9707a548d8ae647de6983c51363b8385a9b07e5eaf6d30b7038a6 space=bbdd21f4e2934ea4ee1249c7d182ddb7bb4554e4d73438b415f9f2aefa08e92d apps="index-search media chat" users="061a6914afdc3c1be378bab70b2a07ae64b19e0f22672713d9c0070a2f8fc434 34058152a79184806d062d7656523cd8ddf83909094705b086c28a79bba40ff7 523c235ed8d90d3379d7c583bfcbedbafe35297174713427ace74b34d3db6fc7 700ef22e1908e632cfe25aa2a108be259cb5e668ee42d0d102f04142787c8708 7a66b7922b24599e00dbced78321082f80dfc7b6cbab0612191745b82fa6aefd 8ff193cdd317d7b5f64dc55b871532e589bd40c62bb50f916cc11b139aa808f7 4251dc03cb836069d0b879375274eacf5779dbf44274ba5ae5eecda8162282c1" common=1776440781772114765 together=12.434s times="2.071s 2.421s 12.434s 30.571s 34.487s" release=6 final=0.1 searchable=yes
  script 7 collisions identity=1364e622f7425b61bbb0db83fc090ac56dc52dcfee944b3cf79b430e4f5c4915 space=bbdd21f4e2934ea4ee1249c7d182ddb7bb4554e4d73438b415f9f2aefa08e92d apps="index-search media chat" users="061a6914afdc3c1be378bab70b2a07ae64b19e0f22672713d9c0070a2f8fc434 34058152a79184806d062d7656523cd8ddf83909094705b086c28a79bba40ff7 523c235ed8d90d3379d7c583bfcbedbafe35297174713427ace74b34d3db6fc7 700ef22e1908e632cfe25aa2a108be259cb5e668ee42d0d102f04142787c8708 7a66b7922b24599e00dbced78321082f80dfc7b6cbab0612191745b82fa6aefd 8ff193cdd317d7b5f64dc55b871532e589bd40c62bb50f916cc11b139aa808f7 4251dc03cb836069d0b879375274eacf5779dbf44274ba5ae5eecda8162282c1" common=1776440781772114765 together=12.434s times="12.319s 12.434s 15.25s 26.399s 27.424s 42.926s" release=6 final=0.1 searchable=yes
  script 8 collisions identity=e6bd569c24f072139f294d69f2b108413ec2d3eb596060e0b1243b8a0ce9cf43 space=bbdd21f4e2934ea4ee1249c7d182ddb7bb4554e4d73438b415f9f2aefa08e92d apps="index-search media chat" users="061a6914afdc3c1be378bab70b2a07ae64b19e0f22672713d9c0070a2f8fc434 34058152a79184806d062d7656523cd8ddf83909094705b086c28a79bba40ff7 523c235ed8d90d3379d7c583bfcbedbafe35297174713427ace74b34d3db6fc7 700ef22e1908e632cfe25aa2a108be259cb5e668ee42d0d102f04142787c8708 7a66b7922b24599e00dbced78321082f80dfc7b6cbab0612191745b82fa6aefd 8ff193cdd317d7b5f64dc55b871532e589bd40c62bb50f916cc11b139aa808f7 4251dc03cb836069d0b879375274eacf5779dbf44274ba5ae5eecda8162282c1" common=1776440781772114765 together=12.434s times="4.626s 12.434s 12.751s 22.767s 35.337s 42.427s" release=6 final=0.1 searchable=yes
  script 10 collisions identity=d9cc63502e378aa5196bae09eeb750c9bbe5199a7d2b7d4e5d8c99715f43dc0d space=bbdd21f4e2934ea4ee1249c7d182ddb7bb4554e4d73438b415f9f2aefa08e92d apps="index-search media chat" users="061a6914afdc3c1be378bab70b2a07ae64b19e0f22672713d9c0070a2f8fc434 34058152a79184806d062d7656523cd8ddf83909094705b086c28a79bba40ff7 523c235ed8d90d3379d7c583bfcbedbafe35297174713427ace74b34d3db6fc7 700ef22e1908e632cfe25aa2a108be259cb5e668ee42d0d102f04142787c8708 7a66b7922b24599e00dbced78321082f80dfc7b6cbab0612191745b82fa6aefd 8ff193cdd317d7b5f64dc55b871532e589bd40c62bb50f916cc11b139aa808f7 4251dc03cb836069d0b879375274eacf5779dbf44274ba5ae5eecda8162282c1" common=1776440781772114765 together=12.434s times="6.222s 7.664s 12.434s 27.08s 31.845s 31.889s 34.271s 34.303s" release=6 final=0.1 searchable=yes
  script 4 collisions identity=186667e4b853e409f63df6c0857302681e147882c7e7a4b5e4cf3d6cc0fde1b2 space=bbdd21f4e2934ea4ee1249c7d182ddb7bb4554e4d73438b415f9f2aefa08e92d apps="index-search media chat" users="061a6914afdc3c1be378bab70b2a07ae64b19e0f22672713d9c0070a2f8fc434 34058152a79184806d062d7656523cd8ddf83909094705b086c28a79bba40ff7 523c235ed8d90d3379d7c583bfcbedbafe35297174713427ace74b34d3db6fc7 700ef22e1908e632cfe25aa2a108be259cb5e668ee42d0d102f04142787c8708 7a66b7922b24599e00dbced78321082f80dfc7b6cbab0612191745b82fa6aefd 8ff193cdd317d7b5f64dc55b871532e589bd40c62bb50f916cc11b139aa808f7 4251dc03cb836069d0b879375274eacf5779dbf44274ba5ae5eecda8162282c1" common=1776440781772114765 together=12.434s times="12.434s 16.813s 17.807s 29.835s 35.684s" release=6 final=0.1 searchable=yes
  script 8 roles identity=e6bd569c24f072139f294d69f2b108413ec2d3eb596060e0b1243b8a0ce9cf43 space=bbdd21f4e2934ea4ee1249c7d182ddb7bb4554e4d73438b415f9f2aefa08e92d do=revoke whom=8ff193cdd317d7b5f64dc55b871532e589bd40c62bb50f916cc11b139aa808f7 was=admin times=40.573s beyond=yes searchable=yes
  script 10 roles identity=d9cc63502e378aa5196bae09eeb750c9bbe5199a7d2b7d4e5d8c99715f43dc0d space=bbdd21f4e2934ea4ee1249c7d182ddb7bb4554e4d73438b415f9f2aefa08e92d do=revoke whom=7a66b7922b24599e00dbced78321082f80dfc7b6cbab0612191745b82fa6aefd was=admin times=40.573s beyond=yes searchable=yes
  script 2 finality identity=e5ac95569e468391fa9dc8ad075ea8515d9573e0abf1af6afe3b532cd8c71325 space=bbdd21f4e2934ea4ee1249c7d182ddb7bb4554e4d73438b415f9f2aefa08e92d times="3.075s 8.049s 26.334s 35.684s" searchable=yes
  script 3 finality identity=4f46a0033fd253f9fe9f1b07d6d9775c22874e40fb40ea91f5224d236278dcf4 space=bbdd21f4e2934ea4ee1249c7d182ddb7bb4554e4d73438b415f9f2aefa08e92d times="19.648s 28.706s 30.537s 33.708s" searchable=yes
  script 5 finality identity=08e98913edb9707a548d8ae647de6983c51363b8385a9b07e5eaf6d30b7038a6 space=bbdd21f4e2934ea4ee1249c7d182ddb7bb4554e4d73438b415f9f2aefa08e92d times="9.943s 26.375s 37.407s 46.051s" searchable=yes
  script 7 finality identity=1364e622f7425b61bbb0db83fc090ac56dc52dcfee944b3cf79b430e4f5c4915 space=bbdd21f4e2934ea4ee1249c7d182ddb7bb4554e4d73438b415f9f2aefa08e92d times="7.822s 13.804s" searchable=yes
  script 4 finality identity=186667e4b853e409f63df6c0857302681e147882c7e7a4b5e4cf3d6cc0fde1b2 space=bbdd21f4e2934ea4ee1249c7d182ddb7bb4554e4d73438b415f9f2aefa08e92d times="19.16s 19.266s 19.488s 41.572s" searchable=yes
  fault gpu-loss 5.296s 46s hosts=6,11,13,16
  fault stalled-disk 6.82s 18.822s hosts=2,14
  fault partial-partition 13.988s 17.541s from=2-3,16 to=1,6,9-11,13-15
  fault sleep 5.811105963s 38.211105963s hosts=1
  fault sleep 4.057862544s 36.457862544s hosts=12
  fault sleep 7.5151617s 39.9151617s hosts=15
  fault sleep 7.261068379s 39.661068379s hosts=16
  fault power-loss 8.749s 36.193s hosts=12,15,17 after send nth=1 on=12,15,17 for=657.469357ms
  fault tab-crash 40.051863709s 40.202821072s hosts=2
  fault frozen-tab 6.91133778s 48.31133778s hosts=3
  fault frozen-tab 6.545276752s 47.945276752s hosts=5
  fault frozen-tab 4.446360745s 45.846360745s hosts=7
  fault frozen-tab 6.27080774s 47.67080774s hosts=8
  fault frozen-tab 5.545141842s 46.945141842s hosts=9
  fault frozen-tab 7.747208548s 49.147208548s hosts=11
  fault frozen-tab 7.94686758s 49.34686758s hosts=13
  fault frozen-tab 7.950550093s 49.350550093s hosts=14
  fault frozen-tab 4.082918404s 45.482918404s hosts=15
