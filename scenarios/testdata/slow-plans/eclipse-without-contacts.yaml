# Seven of fourteen replicas surround an owner whose invitation names no contact, so it must sample its anchors.
lgos-sim-plan: 1
seed: 350140539851440
nodes: 16
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 16
  duration: 22s
  sample: 5.5s
  network:
    kind: regions
    jitter: 0.34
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
      index: true
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: movers
      count: 1
      all: true
      role: member
      device: laptop
    - name: liars
      count: 7
      all: true
      device: laptop
      liar:
        kind: eclipser
        of: owners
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
        - goals
        - subscription
      operations: 81
      shared:
        - shared
    - kind: turnover
      groups:
        - owners
        - people
      of:
        - movers
      operations: 133
      leave_final: true
    - kind: history
      groups:
        - owners
        - people
      type: register
      operations: 93
      keys: 2
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - chat
      operations: 58
      agents: true
      trash: 0.27
      closes: 0.2
      tokens: true
    - kind: races
      groups:
        - owners
        - people
      operations: 39
      devices:
        - devices
  faults:
    - kind: partial-partition
      share: 0.21
      begin: 4.533s
      end: 8.326s
      other: 0.41
    - kind: nat-rebinding
      share: 0.73
      begin: 3s
      end: 13s
    - kind: tab-crash
      share: 0.49
      begin: 8.107s
      end: 9.808s
      times: 1
      restart:
        least: 50ms
        most: 627ms
    - kind: tab-crash
      groups:
        - people
      begin: 14.666666666s
      end: 22s
      times: 2
      restart:
        least: 50ms
        most: 400ms
  node:
    kernel: 6
    strangers: true
    page: 16
    limits:
      journal_waiting: 1
      journal_refused: 2
      reconcile_wanted: 1
      replica_debts: 2
      snapshot_threshold: 1
      compaction_threshold: 4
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
  charters:
    - space: project
      retention: 1m0s
plan: |
  calm 22s
  end 2m54.94656s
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
  script 2 collisions identity=c52fe6d06ea840f6f179eb7759bda4dcbc5d5b1c321e734b69b73e99d8df821f space=319512a386f8cb629f641e500e84930aeaffa53f35d56505fd77973af3864da9 apps="goals subscription" users="0940137a370de65c011b3830bbb10d6d93ca83d6820bfaab7803333818b14683 291e8ea3298b2b7453e51004a4d575e7b2ec382671567a687cea60a291ed1aa2 bb3e936dd4b9b28bd99a6e2afe095ed36d08b281bffd5cbffb6701f3c9bc4332 28e947c96616e7a4dadccebdd2f354fb54bc67978bcf2457453c4d1a38ada6b3 4c2159cf844502dbac04530abbc2cbc299eeb4ad7aeaca22f75c11aeb6469c7c" common=3785086377092267065 together="6.485s 9.998s 10.294s 19.397s" times="6.12s 6.22s 6.485s 7.671s 8.515s 9.129s 9.46s 9.998s 10.294s 16.044s 19.397s 19.78s 21.201s" release=6 searchable=yes
  script 4 collisions identity=792b6e54fee3462393b83e6c4c1c8d41589639eea7858052fc1aa2765c32f0ca space=319512a386f8cb629f641e500e84930aeaffa53f35d56505fd77973af3864da9 apps="goals subscription" users="0940137a370de65c011b3830bbb10d6d93ca83d6820bfaab7803333818b14683 291e8ea3298b2b7453e51004a4d575e7b2ec382671567a687cea60a291ed1aa2 bb3e936dd4b9b28bd99a6e2afe095ed36d08b281bffd5cbffb6701f3c9bc4332 28e947c96616e7a4dadccebdd2f354fb54bc67978bcf2457453c4d1a38ada6b3 4c2159cf844502dbac04530abbc2cbc299eeb4ad7aeaca22f75c11aeb6469c7c" common=3785086377092267065 together="6.485s 9.998s 10.294s 19.397s" times="3.637s 4.169s 6.485s 7.796s 9.789s 9.998s 10.294s 10.705s 12.64s 15.78s 15.928s 16.027s 18.384s 19.397s 19.948s 20.49s 21.37s 21.807s" release=6 searchable=yes
  script 10 collisions identity=772c0ad74686a27caeddbb86132e041f748dc5df7d36ccb7999f57eff1640607 space=319512a386f8cb629f641e500e84930aeaffa53f35d56505fd77973af3864da9 apps="goals subscription" users="0940137a370de65c011b3830bbb10d6d93ca83d6820bfaab7803333818b14683 291e8ea3298b2b7453e51004a4d575e7b2ec382671567a687cea60a291ed1aa2 bb3e936dd4b9b28bd99a6e2afe095ed36d08b281bffd5cbffb6701f3c9bc4332 28e947c96616e7a4dadccebdd2f354fb54bc67978bcf2457453c4d1a38ada6b3 4c2159cf844502dbac04530abbc2cbc299eeb4ad7aeaca22f75c11aeb6469c7c" common=3785086377092267065 together="6.485s 9.998s 10.294s 19.397s" times="2.113s 4.797s 6.37s 6.485s 7.859s 8.217s 9.458s 9.998s 10.029s 10.294s 10.865s 11.112s 12.32s 13.08s 14.802s 15.595s 18.037s 18.702s 19.397s 20.017s" release=6 searchable=yes
  script 3 collisions identity=467cfd8a0d9d002c777d3a8cb54ea858c6a39a0b3b407ac5ed79ccddd926e3c6 space=319512a386f8cb629f641e500e84930aeaffa53f35d56505fd77973af3864da9 apps="goals subscription" users="0940137a370de65c011b3830bbb10d6d93ca83d6820bfaab7803333818b14683 291e8ea3298b2b7453e51004a4d575e7b2ec382671567a687cea60a291ed1aa2 bb3e936dd4b9b28bd99a6e2afe095ed36d08b281bffd5cbffb6701f3c9bc4332 28e947c96616e7a4dadccebdd2f354fb54bc67978bcf2457453c4d1a38ada6b3 4c2159cf844502dbac04530abbc2cbc299eeb4ad7aeaca22f75c11aeb6469c7c" common=3785086377092267065 together="6.485s 9.998s 10.294s 19.397s" times="2.458s 2.487s 6.219s 6.485s 9.998s 10.294s 10.529s 12.668s 14.649s 15.768s 17.203s 17.283s 18.246s 18.387s 18.775s 19.397s 19.521s 21.404s" release=6 visitors="c52fe6d06ea840f6f179eb7759bda4dcbc5d5b1c321e734b69b73e99d8df821f 792b6e54fee3462393b83e6c4c1c8d41589639eea7858052fc1aa2765c32f0ca 772c0ad74686a27caeddbb86132e041f748dc5df7d36ccb7999f57eff1640607" searchable=yes
  script 7 collisions identity=ef4974b6026127dc2571735bc1e4c928db7844898b9ab79422a78054a7fc330e space=319512a386f8cb629f641e500e84930aeaffa53f35d56505fd77973af3864da9 apps="goals subscription" users="0940137a370de65c011b3830bbb10d6d93ca83d6820bfaab7803333818b14683 291e8ea3298b2b7453e51004a4d575e7b2ec382671567a687cea60a291ed1aa2 bb3e936dd4b9b28bd99a6e2afe095ed36d08b281bffd5cbffb6701f3c9bc4332 28e947c96616e7a4dadccebdd2f354fb54bc67978bcf2457453c4d1a38ada6b3 4c2159cf844502dbac04530abbc2cbc299eeb4ad7aeaca22f75c11aeb6469c7c" common=3785086377092267065 together="6.485s 9.998s 10.294s 19.397s" times="4.825s 6.485s 9.171s 9.982s 9.998s 10.294s 12.513s 12.777s 14.328s 15.828s 18.534s 19.397s" release=6 visitors="c52fe6d06ea840f6f179eb7759bda4dcbc5d5b1c321e734b69b73e99d8df821f 792b6e54fee3462393b83e6c4c1c8d41589639eea7858052fc1aa2765c32f0ca 772c0ad74686a27caeddbb86132e041f748dc5df7d36ccb7999f57eff1640607" searchable=yes
  script 2 turnover identity=c52fe6d06ea840f6f179eb7759bda4dcbc5d5b1c321e734b69b73e99d8df821f space=319512a386f8cb629f641e500e84930aeaffa53f35d56505fd77973af3864da9 role=owner others="291e8ea3298b2b7453e51004a4d575e7b2ec382671567a687cea60a291ed1aa2 bb3e936dd4b9b28bd99a6e2afe095ed36d08b281bffd5cbffb6701f3c9bc4332 94eec70c0702d1fc7b31e5d45e3dcf1e72ba18468595098ec344c615a4caa30e" moving=94eec70c0702d1fc7b31e5d45e3dcf1e72ba18468595098ec344c615a4caa30e links="" device=false agents=false tokens=yes times="2.07s 2.58s 2.849s 2.965s 3.273s 3.665s 4.386s 4.942s 5.178s 6.228s 7.221s 7.417s 7.765s 8.851s 9.484s 10.077s 10.3s 12.491s 13.664s 13.809s 14.37s 15.008s 15.402s 15.778s 16.187s 17.094s 17.369s 17.624s 17.89s 18.503s 19.377s 20.53s 20.672s 21.997s" searchable=yes
  script 4 turnover identity=792b6e54fee3462393b83e6c4c1c8d41589639eea7858052fc1aa2765c32f0ca space=319512a386f8cb629f641e500e84930aeaffa53f35d56505fd77973af3864da9 role=member others="0940137a370de65c011b3830bbb10d6d93ca83d6820bfaab7803333818b14683 bb3e936dd4b9b28bd99a6e2afe095ed36d08b281bffd5cbffb6701f3c9bc4332 94eec70c0702d1fc7b31e5d45e3dcf1e72ba18468595098ec344c615a4caa30e" moving=94eec70c0702d1fc7b31e5d45e3dcf1e72ba18468595098ec344c615a4caa30e links="" device=false agents=false tokens=yes times="2.646s 2.919s 3.404s 4.441s 5.527s 5.937s 5.978s 6.209s 6.782s 8.291s 8.759s 8.813s 9.404s 9.472s 9.974s 10.607s 10.873s 12.893s 14.435s 14.738s 14.826s 14.881s 15.007s 15.442s 15.573s 15.815s 17.191s 17.97s 17.975s 17.981s 18.39s 18.593s 20.505s 20.911s 21.368s" searchable=yes
  script 10 turnover identity=772c0ad74686a27caeddbb86132e041f748dc5df7d36ccb7999f57eff1640607 space=319512a386f8cb629f641e500e84930aeaffa53f35d56505fd77973af3864da9 role=member others="0940137a370de65c011b3830bbb10d6d93ca83d6820bfaab7803333818b14683 291e8ea3298b2b7453e51004a4d575e7b2ec382671567a687cea60a291ed1aa2 94eec70c0702d1fc7b31e5d45e3dcf1e72ba18468595098ec344c615a4caa30e" moving=94eec70c0702d1fc7b31e5d45e3dcf1e72ba18468595098ec344c615a4caa30e links="" device=false agents=false tokens=yes times="3.281s 4s 4.222s 4.578s 6.079s 6.878s 7.672s 7.958s 8.207s 8.22s 8.618s 11.22s 11.288s 13.031s 14.751s 14.829s 14.851s 15.677s 16.8s 16.963s 17.611s 17.718s 18.077s 18.471s 18.777s 19.758s 19.879s 20.459s 20.611s 20.844s 20.986s 21.815s" searchable=yes
  script 9 turnover identity=956d5f2ee5f0d75278d204509301910370c928b2a0ec04906b8aa4a5264ae40b space=319512a386f8cb629f641e500e84930aeaffa53f35d56505fd77973af3864da9 role=member others="0940137a370de65c011b3830bbb10d6d93ca83d6820bfaab7803333818b14683 291e8ea3298b2b7453e51004a4d575e7b2ec382671567a687cea60a291ed1aa2 bb3e936dd4b9b28bd99a6e2afe095ed36d08b281bffd5cbffb6701f3c9bc4332" moving=94eec70c0702d1fc7b31e5d45e3dcf1e72ba18468595098ec344c615a4caa30e links="" device=false agents=false tokens=yes times="2.584s 2.608s 2.684s 2.761s 3.264s 5.093s 5.794s 5.847s 10.414s 10.796s 11.774s 11.943s 12.18s 12.319s 12.726s 13.039s 13.355s 13.615s 13.867s 14.774s 14.857s 15.119s 15.139s 15.358s 15.955s 16.36s 16.994s 17.159s 17.689s 18.226s 18.761s 19.869s" searchable=yes
  script 2 history identity=c52fe6d06ea840f6f179eb7759bda4dcbc5d5b1c321e734b69b73e99d8df821f space=319512a386f8cb629f641e500e84930aeaffa53f35d56505fd77973af3864da9 type=register keys=2 reads=0.5 first=1 times="3.374s 4.058s 4.477s 4.646s 6.212s 6.228s 8.864s 9.338s 10.976s 11.598s 13.636s 13.692s 14.963s 15.379s 15.933s 16.155s 16.593s 16.662s 16.662s 16.922s 17.222s 17.954s 18.555s 19.057s 19.571s 19.602s 20.14s 20.95s 21.539s" creates=yes searchable=yes
  script 4 history identity=792b6e54fee3462393b83e6c4c1c8d41589639eea7858052fc1aa2765c32f0ca space=319512a386f8cb629f641e500e84930aeaffa53f35d56505fd77973af3864da9 type=register keys=2 reads=0.5 first=30 times="3.151s 3.891s 4.41s 4.964s 5.719s 7.704s 8.122s 8.53s 9.399s 9.62s 9.942s 10.223s 10.685s 11.213s 11.683s 12.807s 13.779s 14.783s 15.382s 16.075s 16.259s 17.036s 17.237s 17.737s 17.745s 18.309s 18.437s 19.186s 19.751s 19.783s 19.868s 19.938s 20.573s 21.06s 21.066s 21.177s 21.527s" searchable=yes
  script 10 history identity=772c0ad74686a27caeddbb86132e041f748dc5df7d36ccb7999f57eff1640607 space=319512a386f8cb629f641e500e84930aeaffa53f35d56505fd77973af3864da9 type=register keys=2 reads=0.5 first=67 times="2.441s 3.203s 4.82s 5.301s 5.766s 6.145s 7.183s 8.652s 8.798s 9.207s 9.359s 9.947s 10.944s 11.605s 12.295s 13.493s 14.11s 14.25s 17.833s 18.333s 18.337s 19.192s 19.927s 20.134s 20.494s 21.738s 21.873s" searchable=yes
  script 2 apps identity=c52fe6d06ea840f6f179eb7759bda4dcbc5d5b1c321e734b69b73e99d8df821f space=319512a386f8cb629f641e500e84930aeaffa53f35d56505fd77973af3864da9 apps=chat role=owner others="291e8ea3298b2b7453e51004a4d575e7b2ec382671567a687cea60a291ed1aa2 bb3e936dd4b9b28bd99a6e2afe095ed36d08b281bffd5cbffb6701f3c9bc4332" first=true agents=true byzantine=false canaries=no times="7.074s 7.709s 9.856s 10.146s 13.364s 13.857s 14.44s 17.49s 17.527s 18.43s 21.418s" trash=0.27 closes=0.2 tokens=yes searchable=yes
  script 4 apps identity=792b6e54fee3462393b83e6c4c1c8d41589639eea7858052fc1aa2765c32f0ca space=319512a386f8cb629f641e500e84930aeaffa53f35d56505fd77973af3864da9 apps=chat role=member others="bb3e936dd4b9b28bd99a6e2afe095ed36d08b281bffd5cbffb6701f3c9bc4332 0940137a370de65c011b3830bbb10d6d93ca83d6820bfaab7803333818b14683" first=false agents=true byzantine=false canaries=no times="2.557s 2.618s 3.989s 4.41s 4.795s 5.209s 6.092s 6.101s 7.554s 7.717s 7.973s 9.857s 12.044s 12.581s 12.636s 13.789s 14.241s 14.593s 15.116s 15.661s 16.59s 17.678s 20.827s 20.847s" trash=0.27 closes=0.2 tokens=yes searchable=yes
  script 10 apps identity=772c0ad74686a27caeddbb86132e041f748dc5df7d36ccb7999f57eff1640607 space=319512a386f8cb629f641e500e84930aeaffa53f35d56505fd77973af3864da9 apps=chat role=member others="0940137a370de65c011b3830bbb10d6d93ca83d6820bfaab7803333818b14683 291e8ea3298b2b7453e51004a4d575e7b2ec382671567a687cea60a291ed1aa2" first=false agents=true byzantine=false canaries=no times="4.148s 4.737s 7.888s 8.488s 9.295s 9.524s 9.62s 9.625s 11.081s 11.949s 12.591s 14.963s 16.588s 16.662s 17.873s 18.946s 19.138s 19.375s 20.595s 21.26s 21.709s 21.73s 21.764s" trash=0.27 closes=0.2 tokens=yes searchable=yes
  script 2 races identity=c52fe6d06ea840f6f179eb7759bda4dcbc5d5b1c321e734b69b73e99d8df821f space=319512a386f8cb629f641e500e84930aeaffa53f35d56505fd77973af3864da9 release=6 within=5ms spare=17.6s peers="4 10" devices=16 times="3.728s 4.2s 5.838s 6.835s 9.317s 10.766s 15.274s 19.31s 20.213s 21.898s" searchable=yes
  script 4 races identity=792b6e54fee3462393b83e6c4c1c8d41589639eea7858052fc1aa2765c32f0ca space=319512a386f8cb629f641e500e84930aeaffa53f35d56505fd77973af3864da9 release=6 within=5ms spare=17.6s peers="10 2" devices=16 times="2.477s 2.492s 3.093s 3.206s 4.671s 4.716s 8.733s 9.585s 11.249s 11.968s 12.678s 13.085s 13.438s 13.497s 13.537s 16.713s 17.203s 17.738s 19.947s" searchable=yes
  script 10 races identity=772c0ad74686a27caeddbb86132e041f748dc5df7d36ccb7999f57eff1640607 space=319512a386f8cb629f641e500e84930aeaffa53f35d56505fd77973af3864da9 release=6 within=5ms spare=17.6s peers="2 4" devices=16 times="2.234s 5.686s 8.943s 11.931s 14.834s 17.028s 19.558s 20.44s 21.388s 21.52s" searchable=yes
  script 16 races identity=d77e486172ee3765821cca1c76a8d621d3b3c8711fb36450d159b004b4d53485 space=319512a386f8cb629f641e500e84930aeaffa53f35d56505fd77973af3864da9 searchable=yes
  fault partial-partition 4.533s 8.326s from=8,10,13 to=3-4,7,12,16
  fault nat-rebinding 5.351735054s 10.351735054s hosts=1
  fault nat-rebinding 5.046779003s 10.046779003s hosts=2
  fault nat-rebinding 3.661896124s 8.661896124s hosts=4
  fault nat-rebinding 6.574250115s 11.574250115s hosts=5
  fault nat-rebinding 6.237867652s 11.237867652s hosts=6
  fault nat-rebinding 5.048881876s 10.048881876s hosts=7
  fault nat-rebinding 3.177000922s 8.177000922s hosts=9
  fault nat-rebinding 4.401806283s 9.401806283s hosts=11
  fault nat-rebinding 5.32369999s 10.32369999s hosts=12
  fault nat-rebinding 7.498121424s 12.498121424s hosts=13
  fault nat-rebinding 6.677002031s 11.677002031s hosts=14
  fault nat-rebinding 3.670940725s 8.670940725s hosts=16
  fault tab-crash 8.127032313s 8.289313555s hosts=1
  fault tab-crash 9.041638499s 9.145958177s hosts=2
  fault tab-crash 8.476939449s 8.566421695s hosts=3
  fault tab-crash 8.179703134s 8.25786727s hosts=4
  fault tab-crash 8.756123541s 9.170723263s hosts=11
  fault tab-crash 8.61351402s 8.89959939s hosts=13
  fault tab-crash 8.107838282s 8.525256778s hosts=15
  fault tab-crash 9.164016568s 9.455776399s hosts=16
  fault tab-crash 16.066936574s 16.407257041s hosts=4
  fault tab-crash 20.016265786s 20.113794318s hosts=4
  fault tab-crash 16.291401053s 16.343011191s hosts=10
  fault tab-crash 21.077754401s 21.289961048s hosts=10
