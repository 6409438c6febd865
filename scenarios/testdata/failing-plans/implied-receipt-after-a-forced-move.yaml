# After a forced move, a leaf counts a new beacon for writes that it has not sent there (durability/genuine-receipts). The beacon
# may vouch for them as ancestors, so it is not known yet whether the node or the checker is wrong.
lgos-sim-plan: 1
seed: 1140111360075975
nodes: 19
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 19
  duration: 34s
  sample: 8.5s
  network:
    kind: regions
    jitter: 0.23
    loss: 0.02
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
    granularity: packets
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
      device: laptop
      index: true
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 256 kbit/s
      down: 128 kbit/s
    - name: spares
      count: 3
      all: true
      beacon: true
    - name: phones
      count: 2
      all: true
      device: laptop
    - name: leavers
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
        kind: thief
    - name: beacons
      count: 1
      all: true
      role: member
      beacon: true
      service: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
    - name: operator
      count: 1
      all: true
      role: owner
    - name: refuge
      count: 3
      all: true
      beacon: true
    - name: old-tab
      count: 1
      all: true
  work:
    - kind: roles
      by:
        - owners
      of:
        - liars
      changes: 3
      revoke: 1.0
    - kind: typing
      groups:
        - owners
        - people
        - travellers
        - phones
        - leavers
      edits: 82
      watch: true
      canaries: true
      boundaries: true
    - kind: move
      by:
        - owners
      to:
        - spares
      at: 9.362s
    - kind: chat
      groups:
        - owners
        - people
        - travellers
        - phones
        - leavers
      operations: 37
      channels: 1
      watch: true
      twice: 0.17
      ahead: true
      canaries: true
      final: 0.5
    - kind: membership
      users:
        - owners
        - people
      devices:
        - phones
      leavers:
        - leavers
      owners:
        - owners
      heirs:
        - people
      resign: true
    - kind: races
      groups:
        - owners
        - people
        - travellers
        - phones
        - leavers
      operations: 25
    - kind: apps
      groups:
        - owners
        - leavers
      apps:
        - invitations
      operations: 18
      trash: 0.37
      erases: 0.25
      final: 0.1
    - kind: broadcasts
      groups:
        - people
      operations: 45
      begin: 24.215s
      every: 205ms
      bytes: 5688
  faults:
    - kind: full-disk
      groups:
        - beacons
      begin: 3.248s
      end: 20.884s
      room: 353
    - kind: offline
      groups:
        - travellers
      begin: 24.215s
      end: 33.474s
    - kind: partition
      groups:
        - old-tab
        - refuge
      begin: 6.126s
      end: 14.771s
    - kind: clock-jump
      groups:
        - beacons
      begin: 5.764s
      end: 6.764s
      least: 1000h0m0s
      most: 10000h0m0s
      back: 0.5
  node:
    kernel: 6
    strangers: true
    strategy: gossipsub
    membership:
      passive: 29
      cycle: 6.745s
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
  steps:
    - {at: 6.126s, by: old-tab, do: sign_in, with: {seed: operator}, reply: [any]}
    - {at: 7.041s, by: operator, do: demote, with: {role: admin, who: operator}, reply: [any]}
    - {at: 9.563s, by: old-tab, do: begin_epoch, with: {epoch: 1}, reply: [any]}
    - {at: 10.51s, by: old-tab, do: force_checkpoint, with: {acks: 2, beacons: [refuge]}, reply: [any]}
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      resolver: strong-removal
      delegation: true
      sealed: joined
      retention: 15s
plan: |
  calm 34s
  end 9m0.47732s
  sample 8.5s
  sample 17s
  sample 25.5s
  sample 34s
  sample 42.5s
  sample 51s
  sample 59.5s
  sample 1m8s
  sample 1m16.5s
  sample 1m25s
  sample 1m33.5s
  sample 1m42s
  sample 1m50.5s
  sample 1m59s
  sample 2m7.5s
  sample 2m16s
  sample 2m24.5s
  sample 2m33s
  sample 2m41.5s
  sample 2m50s
  sample 2m58.5s
  sample 3m7s
  sample 3m15.5s
  sample 3m24s
  sample 3m32.5s
  sample 3m41s
  sample 3m49.5s
  sample 3m58s
  sample 4m6.5s
  sample 4m15s
  sample 4m23.5s
  sample 4m32s
  sample 4m40.5s
  sample 4m49s
  sample 4m57.5s
  sample 5m6s
  sample 5m14.5s
  sample 5m23s
  sample 5m31.5s
  sample 5m40s
  sample 5m48.5s
  sample 5m57s
  sample 6m5.5s
  sample 6m14s
  sample 6m22.5s
  sample 6m31s
  sample 6m39.5s
  sample 6m48s
  sample 6m56.5s
  sample 7m5s
  sample 7m13.5s
  sample 7m22s
  sample 7m30.5s
  sample 7m39s
  sample 7m47.5s
  sample 7m56s
  sample 8m4.5s
  sample 8m13s
  sample 8m21.5s
  sample 8m30s
  sample 8m38.5s
  sample 8m47s
  sample 8m55.5s
  script 13 roles identity=41fd1c1eb220d70ecb8027a83b528ba0a7bb0a20e0e0a05899ef6ff102b46c22 space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc do=revoke whom=09fc40f4caf1a3f6e51bc3f5610083b5cf6ad598eedb296c8be60fd608d3af6a was=member times=33.328s searchable=yes
  script 13 roles identity=41fd1c1eb220d70ecb8027a83b528ba0a7bb0a20e0e0a05899ef6ff102b46c22 space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc do=revoke whom=09fc40f4caf1a3f6e51bc3f5610083b5cf6ad598eedb296c8be60fd608d3af6a was=member times=10.373s searchable=yes
  script 13 roles identity=41fd1c1eb220d70ecb8027a83b528ba0a7bb0a20e0e0a05899ef6ff102b46c22 space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc do=revoke whom=09fc40f4caf1a3f6e51bc3f5610083b5cf6ad598eedb296c8be60fd608d3af6a was=member times=31.78s searchable=yes
  script 13 typing identity=41fd1c1eb220d70ecb8027a83b528ba0a7bb0a20e0e0a05899ef6ff102b46c22 space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc opens=1 marks=true times="5.957s 6.144s 6.28s 6.523s 6.757s 6.965s 7.066s 7.335s 13.13s 13.311s 13.476s 23.978s 24.097s 29.921s 30.111s 30.404s 30.604s 30.706s 30.991s 31.151s" boundaries=true watch=true canaries=yes searchable=yes
  script 6 typing identity=a9c2f54c12638f9b82f2ba448e36194fc081662a78be556bb3b145c331f8cf2c space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc opens=0 marks=true times="11.378s 11.618s 11.64s 11.815s 11.845s 11.949s 12.058s 12.065s 12.178s 12.19s 12.34s 12.449s 12.475s 12.682s 12.714s 17.2s 17.415s 17.63s 17.918s 18.051s 18.161s 18.382s 18.511s 22.59s 22.786s 23.055s 29.07s 29.244s 29.424s 29.591s 29.759s" boundaries=true watch=true canaries=yes searchable=yes
  script 15 typing identity=8f87bb938ca52cfe1d5dc8ce200712dee1f593252ab0072b1f3cb4217128bd44 space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc opens=0 marks=true times="6.721s 6.824s 22.348s 22.489s 22.671s 22.785s" boundaries=true watch=true canaries=yes searchable=yes
  script 16 typing identity=d13cbe8115635f7a0628a4e150a33a08cf7ba94f3fabd50ddca4a25dae7b9bdc space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc opens=0 marks=true times="9.333s 9.54s 9.64s 10.102s 10.367s 10.551s 20.989s 21.103s 21.306s 28.399s 28.561s" boundaries=true watch=true canaries=yes searchable=yes
  script 19 typing identity=628f2d84c42f0f7e3ab4073601568f3f07f8759a7784455ae95dd9e6b25cb090 space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc opens=0 marks=true times="9.007s 9.191s 9.332s 9.489s 9.744s 21.445s 21.644s 24.147s 24.391s 24.647s 24.804s" boundaries=true watch=true canaries=yes searchable=yes
  script 8 typing identity=32d4127681cb87ba0ff67ea0de6871ae3cc988c259d177a6086f797c8fcce102 space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc opens=0 marks=true times="21.887s 22.057s 22.348s" boundaries=true watch=true canaries=yes searchable=yes
  script 13 move identity=41fd1c1eb220d70ecb8027a83b528ba0a7bb0a20e0e0a05899ef6ff102b46c22 space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc times=9.362s to=7,10,18 acks=2 searchable=yes
  script 13 chat identity=41fd1c1eb220d70ecb8027a83b528ba0a7bb0a20e0e0a05899ef6ff102b46c22 space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc opens=1 reacts=true watch=yes times="3.426s 7.468s 9.781s 13.243s 17.73s 23.366s 27.615s 28.31s" twice=0.17 canaries=yes final=0.5 searchable=yes
  script 6 chat identity=a9c2f54c12638f9b82f2ba448e36194fc081662a78be556bb3b145c331f8cf2c space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc opens=0 reacts=true watch=yes times="9.729s 16.298s 26.407s" twice=0.17 canaries=yes final=0.5 searchable=yes
  script 11 chat identity=c8472ed7480672313416c528548d031193416812713d915b93cd2a0c9034399a space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc opens=0 reacts=true watch=yes times="2.987s 3.077s 5.252s 5.538s 7.992s 14.345s 18.645s 21.405s 29.051s" twice=0.17 canaries=yes final=0.5 searchable=yes
  script 15 chat identity=8f87bb938ca52cfe1d5dc8ce200712dee1f593252ab0072b1f3cb4217128bd44 space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc opens=0 reacts=true watch=yes times="3.237s 8.026s 23.696s 26.391s 27.123s 31.122s" twice=0.17 canaries=yes final=0.5 searchable=yes
  script 16 chat identity=d13cbe8115635f7a0628a4e150a33a08cf7ba94f3fabd50ddca4a25dae7b9bdc space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc opens=0 reacts=true watch=yes times="5.173s 29.414s" twice=0.17 canaries=yes final=0.5 searchable=yes
  script 19 chat identity=628f2d84c42f0f7e3ab4073601568f3f07f8759a7784455ae95dd9e6b25cb090 space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc opens=0 reacts=true watch=yes times="9.644s 27.119s 30.811s" twice=0.17 canaries=yes final=0.5 searchable=yes
  script 8 chat identity=32d4127681cb87ba0ff67ea0de6871ae3cc988c259d177a6086f797c8fcce102 space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc opens=0 reacts=true watch=yes times="6.255s 10.53s 18.614s 21.248s 28.667s 33.381s" twice=0.17 canaries=yes final=0.5 searchable=yes
  script 6 membership identity=a9c2f54c12638f9b82f2ba448e36194fc081662a78be556bb3b145c331f8cf2c space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc do=offer whom=c2be0770fce4d94022e55ba2594a6d7bcd8049dcc224aebdf63a976745bd4ba2 times="6.831s 7.531s 8.231s 8.931s 9.631s 10.331s" searchable=yes
  script 16 membership identity=d13cbe8115635f7a0628a4e150a33a08cf7ba94f3fabd50ddca4a25dae7b9bdc space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc do=accept whom=610fa211a7c8511c4b21d5f70b22dc5d68fdb8609a2e9a711009f491ff49a5ce times="7.181s 7.881s 8.581s 9.281s 9.981s 10.681s" searchable=yes
  script 13 membership identity=41fd1c1eb220d70ecb8027a83b528ba0a7bb0a20e0e0a05899ef6ff102b46c22 space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc do=offer whom=f2c582c2a27b0d0e6749b60d22678280cb84a098fe5bebeff248b9ccb7295728 times="5.267s 5.967s 6.667s 7.367s 8.067s 8.767s" searchable=yes
  script 19 membership identity=628f2d84c42f0f7e3ab4073601568f3f07f8759a7784455ae95dd9e6b25cb090 space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc do=accept whom=b87c744db42f89a81f3d52ddabc8d31f1bdb7121228a9df461f00b2a6cdab57d times="5.617s 6.317s 7.017s 7.717s 8.417s 9.117s" searchable=yes
  script 8 membership identity=32d4127681cb87ba0ff67ea0de6871ae3cc988c259d177a6086f797c8fcce102 space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc do=leave whom=6d80e62c78014c111800ca2c18d5a46194703e61ba2903dd2862e280a7aeca2c times="19.918s 20.618s 21.318s 22.018s 22.718s 23.418s" searchable=yes
  script 13 membership identity=41fd1c1eb220d70ecb8027a83b528ba0a7bb0a20e0e0a05899ef6ff102b46c22 space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc do=appoint whom=610fa211a7c8511c4b21d5f70b22dc5d68fdb8609a2e9a711009f491ff49a5ce times="4.655s 5.355s 6.055s 6.755s 7.455s 8.155s" searchable=yes
  script 13 membership identity=41fd1c1eb220d70ecb8027a83b528ba0a7bb0a20e0e0a05899ef6ff102b46c22 space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc do=appoint whom=92da1ab635afa7e244d7a485d2be43a9fcd0429a2158e8277d6f857030a84446 times="10.661s 11.361s 12.061s 12.761s 13.461s 14.161s" searchable=yes
  script 13 membership identity=41fd1c1eb220d70ecb8027a83b528ba0a7bb0a20e0e0a05899ef6ff102b46c22 space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc do=resign whom=b87c744db42f89a81f3d52ddabc8d31f1bdb7121228a9df461f00b2a6cdab57d times="26.039s 26.739s 27.439s 28.139s 28.839s 29.539s" searchable=yes
  script 13 races identity=41fd1c1eb220d70ecb8027a83b528ba0a7bb0a20e0e0a05899ef6ff102b46c22 space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc release=6 within=5ms spare=27.2s peers="6 11 15 16 19 8" devices="" times="14.257s 28.068s" searchable=yes
  script 6 races identity=a9c2f54c12638f9b82f2ba448e36194fc081662a78be556bb3b145c331f8cf2c space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc release=6 within=5ms spare=27.2s peers="11 15 16 19 8 13" devices="" times="3.189s 9.925s 11.007s 20.513s 30.814s 32.203s" searchable=yes
  script 11 races identity=c8472ed7480672313416c528548d031193416812713d915b93cd2a0c9034399a space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc release=6 within=5ms spare=27.2s peers="15 16 19 8 13 6" devices="" times=12.851s searchable=yes
  script 15 races identity=8f87bb938ca52cfe1d5dc8ce200712dee1f593252ab0072b1f3cb4217128bd44 space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc release=6 within=5ms spare=27.2s peers="16 19 8 13 6 11" devices="" times="2.548s 7.628s 8.964s 33.619s" searchable=yes
  script 16 races identity=d13cbe8115635f7a0628a4e150a33a08cf7ba94f3fabd50ddca4a25dae7b9bdc space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc release=6 within=5ms spare=27.2s peers="19 8 13 6 11 15" devices="" times="9.174s 10.922s 11.911s 19.851s 21.554s 24.83s" searchable=yes
  script 19 races identity=628f2d84c42f0f7e3ab4073601568f3f07f8759a7784455ae95dd9e6b25cb090 space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc release=6 within=5ms spare=27.2s peers="8 13 6 11 15 16" devices="" times="3.661s 5.52s" searchable=yes
  script 8 races identity=32d4127681cb87ba0ff67ea0de6871ae3cc988c259d177a6086f797c8fcce102 space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc release=6 within=5ms spare=27.2s peers="13 6 11 15 16 19" devices="" times="17.2s 22.708s 25.864s 31.935s" searchable=yes
  script 13 apps identity=41fd1c1eb220d70ecb8027a83b528ba0a7bb0a20e0e0a05899ef6ff102b46c22 space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc apps=invitations role=owner others=6d80e62c78014c111800ca2c18d5a46194703e61ba2903dd2862e280a7aeca2c first=true agents=false byzantine=false canaries=no times="4.002s 4.361s 11.567s 17.165s 17.366s 27.006s 30.238s" final=0.1 trash=0.37 erases=0.25 searchable=yes
  script 8 apps identity=32d4127681cb87ba0ff67ea0de6871ae3cc988c259d177a6086f797c8fcce102 space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc apps=invitations role=admin others=b87c744db42f89a81f3d52ddabc8d31f1bdb7121228a9df461f00b2a6cdab57d first=false agents=false byzantine=false canaries=no times="3.828s 6.86s 10.463s 15.238s 17.817s 17.993s 18.176s 24.456s 28.384s 31.559s 32.42s" final=0.1 trash=0.37 erases=0.25 searchable=yes
  script 6 broadcasts identity=a9c2f54c12638f9b82f2ba448e36194fc081662a78be556bb3b145c331f8cf2c space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc times="24.215s 24.625s 25.24s 25.445s 25.65s 26.06s 26.88s 27.085s 28.11s 28.52s 29.135s 29.545s 30.365s 30.57s 31.185s 31.8s 32.005s 32.21s 32.415s 32.825s 33.03s" bytes=5688 searchable=yes
  script 11 broadcasts identity=c8472ed7480672313416c528548d031193416812713d915b93cd2a0c9034399a space=e6b4e4a6e4e4b9774751dae7b7cd842e5752377b4f6ad8bd8ebe44dadedd48bc times="24.42s 24.83s 25.035s 25.855s 26.265s 26.47s 26.675s 27.29s 27.495s 27.7s 27.905s 28.315s 28.725s 28.93s 29.34s 29.75s 29.955s 30.16s 30.775s 30.98s 31.39s 31.595s 32.62s 33.235s" bytes=5688 searchable=yes
  script 2 session
  script 6 session
  script 8 session
  script 11 session
  script 12 session
  script 13 session
  script 15 session
  script 1 step name=number-1 times=6.126s space=project do=sign_in with="{\"seed\":\"operator\"}" reply=any
  script 2 step name=number-2 times=7.041s space=project do=demote with="{\"role\":\"admin\",\"who\":\"operator\"}" reply=any
  script 1 step name=number-3 times=9.563s space=project do=begin_epoch with="{\"epoch\":1}" reply=any
  script 1 step name=number-4 times=10.51s space=project do=force_checkpoint with="{\"acks\":2,\"beacons\":[\"refuge\"]}" reply=any
  fault full-disk 3.248s 20.884s hosts=12 room=353
  fault offline 24.215s 33.474s from=15 to=1-19
  fault partition 6.126s 14.771s from=1,5,14,17 to=2-4,6-13,15-16,18-19
  fault clock-jump 5.811457551s 5.811457551s hosts=12 jump=-2087h39m3.007119423s
