# confidentiality: a second user repeats a saved search of a room, and is then shown the same phrase.
lgos-sim-plan: 1
seed: 930688694747955
nodes: 11
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 11
  duration: 22s
  sample: 5.5s
  network:
    kind: regions
    jitter: 0.39
    loss: 0.02
    congestion: true
    transport: webrtc
    nat:
      full_cone: 0.2
      restricted: 0.2
      port_restricted: 0.3
      symmetric: 0.2
      udp_blocked: 0.1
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
      device: fused
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: liars
      count: 1
      liar:
        kind: divider
      signaling: true
    - name: beacons
      count: 1
      all: true
      beacon: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
    - name: devices
      count: 1
      all: true
      role: member
      device: laptop
  work:
    - kind: collisions
      groups:
        - owners
        - people
      apps:
        - finality
        - ingestion
        - media
      operations: 61
      final: 0.5
    - kind: tasks
      workers:
        - people
      validators:
        - validators
      requesters:
        - owners
      tasks: 23
      burst: 1
      kernels:
        - analyze_components
        - analyze_dependencies
        - analyze_reach
      verify:
        - adaptive
        - bisection
      priorities:
        - 4
        - 0
      deadline: 1m0s
      lease: 3s
      canaries: true
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - goals
        - messenger
        - hub
        - messenger
      operations: 168
      agents: true
      canaries: true
      tokens: true
      final: 1.0
    - kind: agents
      groups:
        - owners
        - people
      operations: 4
      messages: 3
      canaries: true
      deadline: 1m0s
    - kind: finality
      groups:
        - owners
        - people
      operations: 15
    - kind: races
      groups:
        - owners
        - people
      operations: 21
      devices:
        - devices
  faults:
    - kind: offline
      share: 0.42
      begin: 10.162s
      end: 13.681s
    - kind: clock-skew
      groups:
        - people
      begin: 4.582s
      end: 6.658s
      most: 1m0s
    - kind: reorder
      share: 0.35
      begin: 1.582s
      end: 11.757s
      reorder: 0.48
    - kind: tab-crash
      groups:
        - owners
      begin: 16.5s
      end: 22s
      times: 1
      restart:
        least: 50ms
        most: 400ms
  node:
    kernel: 6
    limits:
      journal_waiting: 4
      reconcile_wanted: 1
      replica_debts: 1
      quorum_writes: 2
      tasks_kept: 4
      tasks_assigned: 1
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
    - checker: migration
      why: a generated scenario need not give it anything to check
    - checker: history
      why: a generated scenario need not give it anything to check
  durable_why: in so small a run, one restart of an author can cost most of the replies
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      sealed: shared
      retention: 1m0s
    - space: lobby
      sealed: shared
      retention: 1m0s
plan: |
  calm 22s
  end 2m57.12944s
  sample 5.5s
  sample 11s
  sample 16.5s
  sample 22s
  sample 27.5s
  sample 33s
  sample 38.5s
  sample 44s
  sample 49.5s
  sample 55s
  sample 1m0.5s
  sample 1m6s
  sample 1m11.5s
  sample 1m17s
  sample 1m22.5s
  sample 1m28s
  sample 1m33.5s
  sample 1m39s
  sample 1m44.5s
  sample 1m50s
  sample 1m55.5s
  sample 2m1s
  sample 2m6.5s
  sample 2m12s
  sample 2m17.5s
  sample 2m23s
  sample 2m28.5s
  sample 2m34s
  sample 2m39.5s
  sample 2m45s
  sample 2m50.5s
  sample 2m56s
  script 4 collisions identity=7068f20f2592d1a1621a8efe6c05c74f4da6cb350d5739bd5791d10eab60f843 space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4 apps="finality ingestion media" users="48dcac996a91c566029af7097d5cbae447a8c119bddbe25a214c6995376b251b 4067e841470dc6929a2ad9ea92e6051352be0a1457ddf48dfd8984d00bcbcdc1 63dcd6f09372b58973d845b012f9edfd3de1bb16d24b7f3abf20bae42cdf5fd7 9812e975e660a8a54fbb53201aaee0ecd0d4a2b39c05a54e80a4fcb9f4548930 9a88aec08e8c18a959e4fa4e74ea082ccca2cd030b2d1331a860be57d21f383f" common=9976364499319467086 together="3.046s 16.452s 21.091s" times="3.046s 3.441s 16.452s 17.893s 18.67s 19.272s 21.091s 21.744s" release=6 final=0.5
  script 3 collisions identity=d4850f76a010cf7710678e1611cc1746828963b761f08c730cac8020de9ea00f space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4 apps="finality ingestion media" users="48dcac996a91c566029af7097d5cbae447a8c119bddbe25a214c6995376b251b 4067e841470dc6929a2ad9ea92e6051352be0a1457ddf48dfd8984d00bcbcdc1 63dcd6f09372b58973d845b012f9edfd3de1bb16d24b7f3abf20bae42cdf5fd7 9812e975e660a8a54fbb53201aaee0ecd0d4a2b39c05a54e80a4fcb9f4548930 9a88aec08e8c18a959e4fa4e74ea082ccca2cd030b2d1331a860be57d21f383f" common=9976364499319467086 together="3.046s 16.452s 21.091s" times="2.489s 3.046s 3.928s 8.672s 10.061s 10.281s 11.71s 12.169s 12.996s 16.365s 16.452s 17.965s 21.091s 21.288s" release=6 final=0.5
  script 6 collisions identity=aa43770c87e01978dfd52113501d691c44a1cff2a7894d1a04259361e975fbdc space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4 apps="finality ingestion media" users="48dcac996a91c566029af7097d5cbae447a8c119bddbe25a214c6995376b251b 4067e841470dc6929a2ad9ea92e6051352be0a1457ddf48dfd8984d00bcbcdc1 63dcd6f09372b58973d845b012f9edfd3de1bb16d24b7f3abf20bae42cdf5fd7 9812e975e660a8a54fbb53201aaee0ecd0d4a2b39c05a54e80a4fcb9f4548930 9a88aec08e8c18a959e4fa4e74ea082ccca2cd030b2d1331a860be57d21f383f" common=9976364499319467086 together="3.046s 16.452s 21.091s" times="3.046s 3.82s 4.795s 5.842s 5.968s 6.314s 10.212s 12.015s 14.018s 15.661s 16.057s 16.452s 21.091s 21.285s 21.301s 21.864s" release=6 final=0.5
  script 8 collisions identity=d4bd3af412f220e99a092a280c0a2dd8556f36260d2b1df131467a135104be62 space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4 apps="finality ingestion media" users="48dcac996a91c566029af7097d5cbae447a8c119bddbe25a214c6995376b251b 4067e841470dc6929a2ad9ea92e6051352be0a1457ddf48dfd8984d00bcbcdc1 63dcd6f09372b58973d845b012f9edfd3de1bb16d24b7f3abf20bae42cdf5fd7 9812e975e660a8a54fbb53201aaee0ecd0d4a2b39c05a54e80a4fcb9f4548930 9a88aec08e8c18a959e4fa4e74ea082ccca2cd030b2d1331a860be57d21f383f" common=9976364499319467086 together="3.046s 16.452s 21.091s" times="2.364s 3.046s 9.011s 13.046s 14.17s 16.452s 17.672s 18.447s 18.451s 19.817s 20.841s 21.091s" release=6 final=0.5
  script 9 collisions identity=66f869786190ac0f3fa2cd1f0be5d70af341b5e6cd95da8e72a7a6f06f721f32 space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4 apps="finality ingestion media" users="48dcac996a91c566029af7097d5cbae447a8c119bddbe25a214c6995376b251b 4067e841470dc6929a2ad9ea92e6051352be0a1457ddf48dfd8984d00bcbcdc1 63dcd6f09372b58973d845b012f9edfd3de1bb16d24b7f3abf20bae42cdf5fd7 9812e975e660a8a54fbb53201aaee0ecd0d4a2b39c05a54e80a4fcb9f4548930 9a88aec08e8c18a959e4fa4e74ea082ccca2cd030b2d1331a860be57d21f383f" common=9976364499319467086 together="3.046s 16.452s 21.091s" times="3.046s 3.273s 3.836s 6.514s 7.372s 11.436s 12.734s 15.431s 16.452s 19.457s 21.091s" release=6 final=0.5
  script 5 tasks identity=24980a19c15b62afad854ed368dfaf930d020e11fd255d1b0ac0d0cdef32cd12 space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4 role=worker validator=yes times=1.744s
  script 5 tasks identity=24980a19c15b62afad854ed368dfaf930d020e11fd255d1b0ac0d0cdef32cd12 space=cb91a5a6c74d1967a6d9dececd933497253211497bd97216d1c3302fa8d7cd53 role=worker validator=yes times=2.499s
  script 3 tasks identity=d4850f76a010cf7710678e1611cc1746828963b761f08c730cac8020de9ea00f space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4 role=worker times=2.346s
  script 3 tasks identity=d4850f76a010cf7710678e1611cc1746828963b761f08c730cac8020de9ea00f space=cb91a5a6c74d1967a6d9dececd933497253211497bd97216d1c3302fa8d7cd53 role=worker times=1.271s
  script 6 tasks identity=aa43770c87e01978dfd52113501d691c44a1cff2a7894d1a04259361e975fbdc space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4 role=worker times=1.978s
  script 6 tasks identity=aa43770c87e01978dfd52113501d691c44a1cff2a7894d1a04259361e975fbdc space=cb91a5a6c74d1967a6d9dececd933497253211497bd97216d1c3302fa8d7cd53 role=worker times=1.791s
  script 8 tasks identity=d4bd3af412f220e99a092a280c0a2dd8556f36260d2b1df131467a135104be62 space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4 role=worker times=2.902s
  script 8 tasks identity=d4bd3af412f220e99a092a280c0a2dd8556f36260d2b1df131467a135104be62 space=cb91a5a6c74d1967a6d9dececd933497253211497bd97216d1c3302fa8d7cd53 role=worker times=1.988s
  script 9 tasks identity=66f869786190ac0f3fa2cd1f0be5d70af341b5e6cd95da8e72a7a6f06f721f32 space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4 role=worker times=2.651s
  script 9 tasks identity=66f869786190ac0f3fa2cd1f0be5d70af341b5e6cd95da8e72a7a6f06f721f32 space=cb91a5a6c74d1967a6d9dececd933497253211497bd97216d1c3302fa8d7cd53 role=worker times=2.367s
  script 4 tasks identity=7068f20f2592d1a1621a8efe6c05c74f4da6cb350d5739bd5791d10eab60f843 space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4 role=requester seed=8f1c0e6930926d8 kernels="analyze_components analyze_dependencies analyze_reach" size=16 verify="adaptive bisection" priorities="4 0" deadline=60000 lease=3000 canaries=yes times="6.062s 6.551s 7.022s 8.941s 10.445s 10.69s 12.375s 13.427s 15.028s 15.213s 17.148s 17.261s 17.509s 17.577s"
  script 4 tasks identity=7068f20f2592d1a1621a8efe6c05c74f4da6cb350d5739bd5791d10eab60f843 space=cb91a5a6c74d1967a6d9dececd933497253211497bd97216d1c3302fa8d7cd53 role=requester seed=abe294adc3fe3e36 kernels="analyze_components analyze_dependencies analyze_reach" size=16 verify="adaptive bisection" priorities="4 0" deadline=60000 lease=3000 canaries=yes times="6.196s 10.137s 10.472s 11.894s 12.603s 14.218s 14.52s 17.726s 17.962s"
  script 4 apps identity=7068f20f2592d1a1621a8efe6c05c74f4da6cb350d5739bd5791d10eab60f843 space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4 apps="goals messenger hub messenger" role=owner others="4067e841470dc6929a2ad9ea92e6051352be0a1457ddf48dfd8984d00bcbcdc1 63dcd6f09372b58973d845b012f9edfd3de1bb16d24b7f3abf20bae42cdf5fd7 9812e975e660a8a54fbb53201aaee0ecd0d4a2b39c05a54e80a4fcb9f4548930 9a88aec08e8c18a959e4fa4e74ea082ccca2cd030b2d1331a860be57d21f383f" first=true agents=true byzantine=false canaries=yes times="2.305s 2.595s 3.048s 3.153s 3.394s 3.492s 3.883s 4.337s 5.334s 6.17s 6.878s 9.314s 10.161s 10.215s 12.368s 14.377s 14.583s 14.742s 14.764s 14.767s 15.023s 15.639s 16.451s 16.629s 16.836s 18.721s 19.204s 20.623s 20.804s 20.84s 21.169s 21.465s 21.807s" final=1 tokens=yes
  script 3 apps identity=d4850f76a010cf7710678e1611cc1746828963b761f08c730cac8020de9ea00f space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4 apps="goals messenger hub messenger" role=member others="63dcd6f09372b58973d845b012f9edfd3de1bb16d24b7f3abf20bae42cdf5fd7 9812e975e660a8a54fbb53201aaee0ecd0d4a2b39c05a54e80a4fcb9f4548930 9a88aec08e8c18a959e4fa4e74ea082ccca2cd030b2d1331a860be57d21f383f 48dcac996a91c566029af7097d5cbae447a8c119bddbe25a214c6995376b251b" first=false agents=true byzantine=false canaries=yes times="2.064s 2.075s 3.081s 3.572s 5.053s 5.053s 6.045s 8.083s 9.052s 9.291s 9.502s 9.57s 9.923s 10.901s 12.689s 13.384s 13.619s 14.393s 14.804s 15.704s 17.037s 17.364s 18.445s 18.737s 19.202s 20.908s" final=1 tokens=yes
  script 6 apps identity=aa43770c87e01978dfd52113501d691c44a1cff2a7894d1a04259361e975fbdc space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4 apps="goals messenger hub messenger" role=member others="9812e975e660a8a54fbb53201aaee0ecd0d4a2b39c05a54e80a4fcb9f4548930 9a88aec08e8c18a959e4fa4e74ea082ccca2cd030b2d1331a860be57d21f383f 48dcac996a91c566029af7097d5cbae447a8c119bddbe25a214c6995376b251b 4067e841470dc6929a2ad9ea92e6051352be0a1457ddf48dfd8984d00bcbcdc1" first=false agents=true byzantine=false canaries=yes times="2.458s 2.716s 2.737s 2.738s 3.006s 3.406s 3.537s 3.592s 3.63s 3.649s 3.651s 4.61s 5.196s 5.397s 5.849s 5.931s 6.238s 6.559s 6.952s 7.343s 8.077s 8.246s 8.276s 9.723s 10.117s 10.387s 10.948s 11.178s 12.008s 12.275s 12.306s 12.44s 12.549s 12.71s 13.258s 14.295s 15.327s 15.782s 15.972s 17.751s 18.163s 19.187s 20.183s 20.751s 21.27s" final=1 tokens=yes
  script 8 apps identity=d4bd3af412f220e99a092a280c0a2dd8556f36260d2b1df131467a135104be62 space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4 apps="goals messenger hub messenger" role=member others="9a88aec08e8c18a959e4fa4e74ea082ccca2cd030b2d1331a860be57d21f383f 48dcac996a91c566029af7097d5cbae447a8c119bddbe25a214c6995376b251b 4067e841470dc6929a2ad9ea92e6051352be0a1457ddf48dfd8984d00bcbcdc1 63dcd6f09372b58973d845b012f9edfd3de1bb16d24b7f3abf20bae42cdf5fd7" first=false agents=true byzantine=false canaries=yes times="2.884s 2.884s 2.938s 3.329s 3.345s 3.577s 4.864s 6.377s 7.678s 7.687s 7.844s 9.3s 9.599s 10.875s 12.014s 12.772s 13.734s 13.966s 15.877s 16.218s 16.548s 17.286s 17.629s 17.979s 18.018s 18.919s 19.158s 19.827s 20.669s" final=1 tokens=yes
  script 9 apps identity=66f869786190ac0f3fa2cd1f0be5d70af341b5e6cd95da8e72a7a6f06f721f32 space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4 apps="goals messenger hub messenger" role=member others="48dcac996a91c566029af7097d5cbae447a8c119bddbe25a214c6995376b251b 4067e841470dc6929a2ad9ea92e6051352be0a1457ddf48dfd8984d00bcbcdc1 63dcd6f09372b58973d845b012f9edfd3de1bb16d24b7f3abf20bae42cdf5fd7 9812e975e660a8a54fbb53201aaee0ecd0d4a2b39c05a54e80a4fcb9f4548930" first=false agents=true byzantine=false canaries=yes times="2.135s 2.154s 2.213s 2.552s 3.266s 4.042s 5.371s 6.34s 6.482s 6.985s 7.515s 8.085s 9.089s 10.378s 10.585s 10.815s 11.214s 12.237s 12.953s 12.954s 12.982s 13.605s 13.622s 14.565s 14.851s 14.982s 15.036s 15.042s 15.089s 15.216s 16.183s 17.764s 18.033s 18.509s 20.963s" final=1 tokens=yes
  script 4 agents identity=7068f20f2592d1a1621a8efe6c05c74f4da6cb350d5739bd5791d10eab60f843 space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4 messages=3 fuel=0 deadline=1m0s canaries=yes agent=summary turn=0 times=14.837s other-space=cb91a5a6c74d1967a6d9dececd933497253211497bd97216d1c3302fa8d7cd53
  script 3 agents identity=d4850f76a010cf7710678e1611cc1746828963b761f08c730cac8020de9ea00f space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4 messages=3 fuel=0 deadline=1m0s canaries=yes agent=summary turn=1 times=10.877s other-space=cb91a5a6c74d1967a6d9dececd933497253211497bd97216d1c3302fa8d7cd53
  script 9 agents identity=66f869786190ac0f3fa2cd1f0be5d70af341b5e6cd95da8e72a7a6f06f721f32 space=cb91a5a6c74d1967a6d9dececd933497253211497bd97216d1c3302fa8d7cd53 messages=3 fuel=0 deadline=1m0s canaries=yes agent=summary turn=2 times=13.613s other-space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4
  script 6 agents identity=aa43770c87e01978dfd52113501d691c44a1cff2a7894d1a04259361e975fbdc space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4 messages=3 fuel=0 deadline=1m0s canaries=yes agent=summary turn=3 times=13.372s other-space=cb91a5a6c74d1967a6d9dececd933497253211497bd97216d1c3302fa8d7cd53
  script 4 finality identity=7068f20f2592d1a1621a8efe6c05c74f4da6cb350d5739bd5791d10eab60f843 space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4 times="5.979s 10.906s"
  script 3 finality identity=d4850f76a010cf7710678e1611cc1746828963b761f08c730cac8020de9ea00f space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4 times="6.754s 12.583s 14.315s"
  script 6 finality identity=aa43770c87e01978dfd52113501d691c44a1cff2a7894d1a04259361e975fbdc space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4 times="15.3s 17.942s 19.913s 20.434s"
  script 8 finality identity=d4bd3af412f220e99a092a280c0a2dd8556f36260d2b1df131467a135104be62 space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4 times="10.362s 14.525s 15.19s 21.187s"
  script 9 finality identity=66f869786190ac0f3fa2cd1f0be5d70af341b5e6cd95da8e72a7a6f06f721f32 space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4 times="6.002s 14.189s"
  script 4 races identity=7068f20f2592d1a1621a8efe6c05c74f4da6cb350d5739bd5791d10eab60f843 space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4 release=6 within=5ms spare=17.6s peers="3 6 8 9" devices=10 times="7.318s 11.043s"
  script 4 races identity=7068f20f2592d1a1621a8efe6c05c74f4da6cb350d5739bd5791d10eab60f843 space=cb91a5a6c74d1967a6d9dececd933497253211497bd97216d1c3302fa8d7cd53 release=6 within=5ms spare=17.6s peers="3 6 8 9" devices=10 times="7.318s 11.043s"
  script 3 races identity=d4850f76a010cf7710678e1611cc1746828963b761f08c730cac8020de9ea00f space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4 release=6 within=5ms spare=17.6s peers="6 8 9 4" devices=10 times="5.09s 6.81s 8.716s 14.112s 19.26s"
  script 3 races identity=d4850f76a010cf7710678e1611cc1746828963b761f08c730cac8020de9ea00f space=cb91a5a6c74d1967a6d9dececd933497253211497bd97216d1c3302fa8d7cd53 release=6 within=5ms spare=17.6s peers="6 8 9 4" devices=10 times="5.09s 6.81s 8.716s 14.112s 19.26s"
  script 6 races identity=aa43770c87e01978dfd52113501d691c44a1cff2a7894d1a04259361e975fbdc space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4 release=6 within=5ms spare=17.6s peers="8 9 4 3" devices=10 times="6.61s 9.165s 10.758s 15.094s 20.553s 20.592s"
  script 6 races identity=aa43770c87e01978dfd52113501d691c44a1cff2a7894d1a04259361e975fbdc space=cb91a5a6c74d1967a6d9dececd933497253211497bd97216d1c3302fa8d7cd53 release=6 within=5ms spare=17.6s peers="8 9 4 3" devices=10 times="6.61s 9.165s 10.758s 15.094s 20.553s 20.592s"
  script 8 races identity=d4bd3af412f220e99a092a280c0a2dd8556f36260d2b1df131467a135104be62 space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4 release=6 within=5ms spare=17.6s peers="9 4 3 6" devices=10 times="2.393s 5.824s 6.066s 18.328s 19.55s"
  script 8 races identity=d4bd3af412f220e99a092a280c0a2dd8556f36260d2b1df131467a135104be62 space=cb91a5a6c74d1967a6d9dececd933497253211497bd97216d1c3302fa8d7cd53 release=6 within=5ms spare=17.6s peers="9 4 3 6" devices=10 times="2.393s 5.824s 6.066s 18.328s 19.55s"
  script 9 races identity=66f869786190ac0f3fa2cd1f0be5d70af341b5e6cd95da8e72a7a6f06f721f32 space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4 release=6 within=5ms spare=17.6s peers="4 3 6 8" devices=10 times="4.324s 9.276s 19.973s"
  script 9 races identity=66f869786190ac0f3fa2cd1f0be5d70af341b5e6cd95da8e72a7a6f06f721f32 space=cb91a5a6c74d1967a6d9dececd933497253211497bd97216d1c3302fa8d7cd53 release=6 within=5ms spare=17.6s peers="4 3 6 8" devices=10 times="4.324s 9.276s 19.973s"
  script 10 races identity=59c47514c53e27ee6fee463f964c909e1db6a2b0915c9966da6cf2e1c02479ab space=9c8f154697360d79f006468b441f731d90c221812cd9d8385d0e678552d266e4
  fault offline 10.162s 13.681s from=3-6,11 to=1-11
  fault clock-skew 4.582s 6.658s hosts=3 skew=-39.738516363s
  fault clock-skew 4.582s 6.658s hosts=6 skew=-43.964629368s
  fault clock-skew 4.582s 6.658s hosts=8 skew=43.961240101s
  fault clock-skew 4.582s 6.658s hosts=9 skew=-2.310570367s
  fault reorder 1.582s 11.757s hosts=1,4,9-10 reorder=0.48 hold=200ms
  fault tab-crash 19.216929716s 19.393783767s hosts=4
