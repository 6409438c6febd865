# Two phones with downlinks of 64 kbit/s must fetch each other's backlog, although all their neighbours flood it.
lgos-sim-plan: 1
seed: 2085724562900145
nodes: 11
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 11
  duration: 20s
  sample: 5s
  network:
    kind: fixed
    latency: 33ms
    jitter: 0.16
    loss: 0.02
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
    - name: travellers
      count: 2
      all: true
      role: member
      device: laptop
      up: 1 Mbit/s
      down: 64 kbit/s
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
    - name: beacons
      count: 3
      all: true
      beacon: true
  work:
    - kind: collisions
      groups:
        - owners
        - people
        - travellers
      apps:
        - session
        - compute
        - messenger
      operations: 53
      shared:
        - shared
      final: 0.1
    - kind: turnover
      groups:
        - owners
        - people
      of:
        - movers
      operations: 102
      final: 0.1
    - kind: graph
      groups:
        - owners
        - people
        - travellers
      operations: 49
      drafts: 0.41
      canaries: true
    - kind: finality
      groups:
        - owners
        - people
        - travellers
      operations: 20
    - kind: races
      groups:
        - owners
        - people
        - travellers
      operations: 22
    - kind: broadcasts
      groups:
        - travellers
      operations: 61
      begin: 12.93s
      every: 83ms
      bytes: 8196
  faults:
    - kind: full-disk
      groups:
        - people
      begin: 5.179s
      end: 16.271s
      room: 610
    - kind: hidden-tab
      share: 0.24
      begin: 151ms
      end: 16.804s
      least: 14.9877s
    - kind: partition
      groups:
        - movers
      begin: 5.697s
      end: 12.679s
    - kind: bad-disk
      groups:
        - beacons
      begin: 11.675s
      end: 15.117s
      records: 0.38
      are: vanished
      restart:
        least: 50ms
        most: 259ms
    - kind: offline
      groups:
        - travellers
      begin: 12.93s
      end: 18.003s
  node:
    kernel: 6
    gone: 1
    strategy: flood
    limits:
      reconcile_wanted: 1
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
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 3
  charters:
    - space: project
      resolver: power
      delegation: true
      sealed: joined
      retention: 1m0s
plan: |
  calm 20s
  end 5m7.155s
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
  sample 2m55s
  sample 3m0s
  sample 3m5s
  sample 3m10s
  sample 3m15s
  sample 3m20s
  sample 3m25s
  sample 3m30s
  sample 3m35s
  sample 3m40s
  sample 3m45s
  sample 3m50s
  sample 3m55s
  sample 4m0s
  sample 4m5s
  sample 4m10s
  sample 4m15s
  sample 4m20s
  sample 4m25s
  sample 4m30s
  sample 4m35s
  sample 4m40s
  sample 4m45s
  sample 4m50s
  sample 4m55s
  sample 5m0s
  sample 5m5s
  script 3 collisions identity=386be4957820364c9bca0646ce4743fc824420e8817ae2cb90b3f9ae2623e6f1 space=13da1ca427df7ed2aabe75cbd265b7580e0636017f3c3ad71f1ececc521dbee3 apps="session compute messenger" users="520abc93d375fc434d3bae2011e43efe74d0573b1219c9b8ac4af7c008157048 03e6e88ee703c49f4642b84c478bc72a5d1ea331ded76d968a1f5e67de9c6ad4 803b6c4bbdd9e577341ab9235c9b541fedd14a86569aaed1a07519763189a5e1 473f9285136830430b2d3a5bce652e17addad479de4d1d3cdb648042e35e2fce a93ae26e645e6e77ad76bc42843bf43502ea17a79257b2c0ba9c506fb1bbb349 ada25591bcbfea96836eeb5e2b743a14ff569431e124b1fffc55e10259120c25 ff32e70b3150819f431d798eeed6f562b5c80a37658fd52ba6bd9cdd0aeef854" common=9935432412194044776 together=2.712s times="2.712s 4.633s 12.739s" release=6 final=0.1 searchable=yes
  script 1 collisions identity=0c6b635ec319d24ad701de3393a56be5ed48031dcdb94a8ecf734d5c2042c779 space=13da1ca427df7ed2aabe75cbd265b7580e0636017f3c3ad71f1ececc521dbee3 apps="session compute messenger" users="520abc93d375fc434d3bae2011e43efe74d0573b1219c9b8ac4af7c008157048 03e6e88ee703c49f4642b84c478bc72a5d1ea331ded76d968a1f5e67de9c6ad4 803b6c4bbdd9e577341ab9235c9b541fedd14a86569aaed1a07519763189a5e1 473f9285136830430b2d3a5bce652e17addad479de4d1d3cdb648042e35e2fce a93ae26e645e6e77ad76bc42843bf43502ea17a79257b2c0ba9c506fb1bbb349 ada25591bcbfea96836eeb5e2b743a14ff569431e124b1fffc55e10259120c25 ff32e70b3150819f431d798eeed6f562b5c80a37658fd52ba6bd9cdd0aeef854" common=9935432412194044776 together=2.712s times="2.053s 2.712s 5.548s 5.931s 9.065s 9.177s 9.278s 9.727s 11.034s 14.504s 14.861s 15.108s 16.063s 17.406s 17.617s 18.645s 19.388s" release=6 final=0.1 searchable=yes
  script 4 collisions identity=b49ea45caa1f8b2d60b9100693e231ec06cf4f69bdb3a3f258afc28d2f8e38c1 space=13da1ca427df7ed2aabe75cbd265b7580e0636017f3c3ad71f1ececc521dbee3 apps="session compute messenger" users="520abc93d375fc434d3bae2011e43efe74d0573b1219c9b8ac4af7c008157048 03e6e88ee703c49f4642b84c478bc72a5d1ea331ded76d968a1f5e67de9c6ad4 803b6c4bbdd9e577341ab9235c9b541fedd14a86569aaed1a07519763189a5e1 473f9285136830430b2d3a5bce652e17addad479de4d1d3cdb648042e35e2fce a93ae26e645e6e77ad76bc42843bf43502ea17a79257b2c0ba9c506fb1bbb349 ada25591bcbfea96836eeb5e2b743a14ff569431e124b1fffc55e10259120c25 ff32e70b3150819f431d798eeed6f562b5c80a37658fd52ba6bd9cdd0aeef854" common=9935432412194044776 together=2.712s times="2.712s 6.071s 7.032s 9.958s 10.23s 17.032s 19.764s" release=6 final=0.1 searchable=yes
  script 2 collisions identity=5a91ca1f024ba1cf29ecc0fc65f900d277f10cf7c9cdd62bdde61198d6313801 space=13da1ca427df7ed2aabe75cbd265b7580e0636017f3c3ad71f1ececc521dbee3 apps="session compute messenger" users="520abc93d375fc434d3bae2011e43efe74d0573b1219c9b8ac4af7c008157048 03e6e88ee703c49f4642b84c478bc72a5d1ea331ded76d968a1f5e67de9c6ad4 803b6c4bbdd9e577341ab9235c9b541fedd14a86569aaed1a07519763189a5e1 473f9285136830430b2d3a5bce652e17addad479de4d1d3cdb648042e35e2fce a93ae26e645e6e77ad76bc42843bf43502ea17a79257b2c0ba9c506fb1bbb349 ada25591bcbfea96836eeb5e2b743a14ff569431e124b1fffc55e10259120c25 ff32e70b3150819f431d798eeed6f562b5c80a37658fd52ba6bd9cdd0aeef854" common=9935432412194044776 together=2.712s times="2.712s 3.096s 4.848s 17.965s" release=6 final=0.1 searchable=yes
  script 8 collisions identity=baeb7e787076967910af5a35472cd834a5d19406c809c875a7c405177e5bfdcd space=13da1ca427df7ed2aabe75cbd265b7580e0636017f3c3ad71f1ececc521dbee3 apps="session compute messenger" users="520abc93d375fc434d3bae2011e43efe74d0573b1219c9b8ac4af7c008157048 03e6e88ee703c49f4642b84c478bc72a5d1ea331ded76d968a1f5e67de9c6ad4 803b6c4bbdd9e577341ab9235c9b541fedd14a86569aaed1a07519763189a5e1 473f9285136830430b2d3a5bce652e17addad479de4d1d3cdb648042e35e2fce a93ae26e645e6e77ad76bc42843bf43502ea17a79257b2c0ba9c506fb1bbb349 ada25591bcbfea96836eeb5e2b743a14ff569431e124b1fffc55e10259120c25 ff32e70b3150819f431d798eeed6f562b5c80a37658fd52ba6bd9cdd0aeef854" common=9935432412194044776 together=2.712s times="2.712s 18.026s" release=6 final=0.1 searchable=yes
  script 9 collisions identity=dc15a279f366c117ed57c0484f4cdca7a6b82694efb3b222d6e6a89d5290f707 space=13da1ca427df7ed2aabe75cbd265b7580e0636017f3c3ad71f1ececc521dbee3 apps="session compute messenger" users="520abc93d375fc434d3bae2011e43efe74d0573b1219c9b8ac4af7c008157048 03e6e88ee703c49f4642b84c478bc72a5d1ea331ded76d968a1f5e67de9c6ad4 803b6c4bbdd9e577341ab9235c9b541fedd14a86569aaed1a07519763189a5e1 473f9285136830430b2d3a5bce652e17addad479de4d1d3cdb648042e35e2fce a93ae26e645e6e77ad76bc42843bf43502ea17a79257b2c0ba9c506fb1bbb349 ada25591bcbfea96836eeb5e2b743a14ff569431e124b1fffc55e10259120c25 ff32e70b3150819f431d798eeed6f562b5c80a37658fd52ba6bd9cdd0aeef854" common=9935432412194044776 together=2.712s times="2.712s 2.98s 5.224s 8.312s 15.538s" release=6 final=0.1 visitors="386be4957820364c9bca0646ce4743fc824420e8817ae2cb90b3f9ae2623e6f1 0c6b635ec319d24ad701de3393a56be5ed48031dcdb94a8ecf734d5c2042c779 b49ea45caa1f8b2d60b9100693e231ec06cf4f69bdb3a3f258afc28d2f8e38c1 5a91ca1f024ba1cf29ecc0fc65f900d277f10cf7c9cdd62bdde61198d6313801 baeb7e787076967910af5a35472cd834a5d19406c809c875a7c405177e5bfdcd" searchable=yes
  script 11 collisions identity=3c71f2735d1c34649b103be0c166ec0a6732d5c281f2b9b95c11ffbfe6a41250 space=13da1ca427df7ed2aabe75cbd265b7580e0636017f3c3ad71f1ececc521dbee3 apps="session compute messenger" users="520abc93d375fc434d3bae2011e43efe74d0573b1219c9b8ac4af7c008157048 03e6e88ee703c49f4642b84c478bc72a5d1ea331ded76d968a1f5e67de9c6ad4 803b6c4bbdd9e577341ab9235c9b541fedd14a86569aaed1a07519763189a5e1 473f9285136830430b2d3a5bce652e17addad479de4d1d3cdb648042e35e2fce a93ae26e645e6e77ad76bc42843bf43502ea17a79257b2c0ba9c506fb1bbb349 ada25591bcbfea96836eeb5e2b743a14ff569431e124b1fffc55e10259120c25 ff32e70b3150819f431d798eeed6f562b5c80a37658fd52ba6bd9cdd0aeef854" common=9935432412194044776 together=2.712s times="2.712s 5.889s 6.831s 8.142s 8.196s 10.537s 11.307s 13.69s 16.397s" release=6 final=0.1 visitors="386be4957820364c9bca0646ce4743fc824420e8817ae2cb90b3f9ae2623e6f1 0c6b635ec319d24ad701de3393a56be5ed48031dcdb94a8ecf734d5c2042c779 b49ea45caa1f8b2d60b9100693e231ec06cf4f69bdb3a3f258afc28d2f8e38c1 5a91ca1f024ba1cf29ecc0fc65f900d277f10cf7c9cdd62bdde61198d6313801 baeb7e787076967910af5a35472cd834a5d19406c809c875a7c405177e5bfdcd" searchable=yes
  script 3 turnover identity=386be4957820364c9bca0646ce4743fc824420e8817ae2cb90b3f9ae2623e6f1 space=13da1ca427df7ed2aabe75cbd265b7580e0636017f3c3ad71f1ececc521dbee3 role=owner others="03e6e88ee703c49f4642b84c478bc72a5d1ea331ded76d968a1f5e67de9c6ad4 803b6c4bbdd9e577341ab9235c9b541fedd14a86569aaed1a07519763189a5e1 a859cd8ee3be9a0ddd538de9b417e798910f016c5fd74668e3a39c7e8ee56a62" moving=a859cd8ee3be9a0ddd538de9b417e798910f016c5fd74668e3a39c7e8ee56a62 links="" device=false agents=false tokens=yes times="2.98s 3.341s 4.05s 4.203s 4.361s 4.821s 6.167s 6.999s 8.577s 10.091s 10.586s 10.734s 12.115s 12.743s 12.752s 13.867s 15.681s 15.819s 16.734s 17.148s 18.698s 19.016s" final=0.1 searchable=yes
  script 1 turnover identity=0c6b635ec319d24ad701de3393a56be5ed48031dcdb94a8ecf734d5c2042c779 space=13da1ca427df7ed2aabe75cbd265b7580e0636017f3c3ad71f1ececc521dbee3 role=member others="520abc93d375fc434d3bae2011e43efe74d0573b1219c9b8ac4af7c008157048 803b6c4bbdd9e577341ab9235c9b541fedd14a86569aaed1a07519763189a5e1 a859cd8ee3be9a0ddd538de9b417e798910f016c5fd74668e3a39c7e8ee56a62" moving=a859cd8ee3be9a0ddd538de9b417e798910f016c5fd74668e3a39c7e8ee56a62 links="" device=false agents=false tokens=yes times="3.065s 3.091s 3.171s 3.825s 4.628s 5.594s 5.725s 5.789s 5.948s 6.062s 7.188s 7.631s 7.74s 7.949s 9.925s 10.272s 11.574s 12.687s 13.282s 14.727s 14.801s 14.895s 16.007s 16.047s 16.538s 16.694s 16.696s 18.773s 19.848s" final=0.1 searchable=yes
  script 4 turnover identity=b49ea45caa1f8b2d60b9100693e231ec06cf4f69bdb3a3f258afc28d2f8e38c1 space=13da1ca427df7ed2aabe75cbd265b7580e0636017f3c3ad71f1ececc521dbee3 role=member others="520abc93d375fc434d3bae2011e43efe74d0573b1219c9b8ac4af7c008157048 03e6e88ee703c49f4642b84c478bc72a5d1ea331ded76d968a1f5e67de9c6ad4 a859cd8ee3be9a0ddd538de9b417e798910f016c5fd74668e3a39c7e8ee56a62" moving=a859cd8ee3be9a0ddd538de9b417e798910f016c5fd74668e3a39c7e8ee56a62 links="" device=false agents=false tokens=yes times="2.002s 2.583s 2.819s 3.255s 5.001s 5.872s 5.915s 6.565s 6.742s 7.732s 8.414s 10.744s 11.006s 11.098s 11.926s 12.095s 14.629s 15.125s 15.358s 16.573s 17.7s 18.752s 19.355s" final=0.1 searchable=yes
  script 7 turnover identity=2f93eaa51b237be76046c61c4fb82039050c292f4bb960d77c1a04ed617e6ae6 space=13da1ca427df7ed2aabe75cbd265b7580e0636017f3c3ad71f1ececc521dbee3 role=member others="520abc93d375fc434d3bae2011e43efe74d0573b1219c9b8ac4af7c008157048 03e6e88ee703c49f4642b84c478bc72a5d1ea331ded76d968a1f5e67de9c6ad4 803b6c4bbdd9e577341ab9235c9b541fedd14a86569aaed1a07519763189a5e1" moving=a859cd8ee3be9a0ddd538de9b417e798910f016c5fd74668e3a39c7e8ee56a62 links="" device=false agents=false tokens=yes times="2.008s 2.353s 4.352s 4.556s 5.681s 5.89s 8.495s 8.573s 8.985s 9.002s 9.288s 10.244s 11.416s 11.751s 11.926s 12.477s 12.984s 13.075s 13.191s 13.615s 13.762s 14.298s 14.464s 14.757s 16.905s 18.997s 19.045s 19.499s" final=0.1 searchable=yes
  script 3 graph identity=386be4957820364c9bca0646ce4743fc824420e8817ae2cb90b3f9ae2623e6f1 space=13da1ca427df7ed2aabe75cbd265b7580e0636017f3c3ad71f1ececc521dbee3 times="5.232s 8.88s 10.067s 10.734s 12.424s 13.186s 13.317s 16.222s 16.735s 16.786s" drafts=0.41 canaries=yes searchable=yes
  script 1 graph identity=0c6b635ec319d24ad701de3393a56be5ed48031dcdb94a8ecf734d5c2042c779 space=13da1ca427df7ed2aabe75cbd265b7580e0636017f3c3ad71f1ececc521dbee3 times="5.292s 5.384s 5.931s 9.505s 9.837s 10.018s 11.819s 12.491s 13.537s 18.787s" drafts=0.41 canaries=yes searchable=yes
  script 4 graph identity=b49ea45caa1f8b2d60b9100693e231ec06cf4f69bdb3a3f258afc28d2f8e38c1 space=13da1ca427df7ed2aabe75cbd265b7580e0636017f3c3ad71f1ececc521dbee3 times="2.48s 4.034s 5.279s 6.457s 14.008s 14.935s 17.005s 18.086s" drafts=0.41 canaries=yes searchable=yes
  script 2 graph identity=5a91ca1f024ba1cf29ecc0fc65f900d277f10cf7c9cdd62bdde61198d6313801 space=13da1ca427df7ed2aabe75cbd265b7580e0636017f3c3ad71f1ececc521dbee3 times="4.096s 7.998s 8.219s 10.108s 10.374s 13.719s 16.209s 16.99s 17.275s 19.086s 19.497s" drafts=0.41 canaries=yes searchable=yes
  script 8 graph identity=baeb7e787076967910af5a35472cd834a5d19406c809c875a7c405177e5bfdcd space=13da1ca427df7ed2aabe75cbd265b7580e0636017f3c3ad71f1ececc521dbee3 times="2.736s 2.751s 3.146s 10.25s 10.614s 10.942s 12.992s 17.794s 18.377s 18.454s" drafts=0.41 canaries=yes searchable=yes
  script 3 finality identity=386be4957820364c9bca0646ce4743fc824420e8817ae2cb90b3f9ae2623e6f1 space=13da1ca427df7ed2aabe75cbd265b7580e0636017f3c3ad71f1ececc521dbee3 times="3.632s 11.795s 14.312s 14.545s 19.238s 19.618s" searchable=yes
  script 1 finality identity=0c6b635ec319d24ad701de3393a56be5ed48031dcdb94a8ecf734d5c2042c779 space=13da1ca427df7ed2aabe75cbd265b7580e0636017f3c3ad71f1ececc521dbee3 times="7.817s 9.338s 11.138s 16.285s 16.515s 18.959s" searchable=yes
  script 4 finality identity=b49ea45caa1f8b2d60b9100693e231ec06cf4f69bdb3a3f258afc28d2f8e38c1 space=13da1ca427df7ed2aabe75cbd265b7580e0636017f3c3ad71f1ececc521dbee3 times="8.711s 15.378s" searchable=yes
  script 2 finality identity=5a91ca1f024ba1cf29ecc0fc65f900d277f10cf7c9cdd62bdde61198d6313801 space=13da1ca427df7ed2aabe75cbd265b7580e0636017f3c3ad71f1ececc521dbee3 times="3.358s 9.348s" searchable=yes
  script 8 finality identity=baeb7e787076967910af5a35472cd834a5d19406c809c875a7c405177e5bfdcd space=13da1ca427df7ed2aabe75cbd265b7580e0636017f3c3ad71f1ececc521dbee3 times="3.046s 6.476s 7.319s 12.02s" searchable=yes
  script 3 races identity=386be4957820364c9bca0646ce4743fc824420e8817ae2cb90b3f9ae2623e6f1 space=13da1ca427df7ed2aabe75cbd265b7580e0636017f3c3ad71f1ececc521dbee3 release=6 within=5ms spare=16s peers="1 4 2 8" devices="" times="3.516s 4.634s 4.849s 9.334s" searchable=yes
  script 1 races identity=0c6b635ec319d24ad701de3393a56be5ed48031dcdb94a8ecf734d5c2042c779 space=13da1ca427df7ed2aabe75cbd265b7580e0636017f3c3ad71f1ececc521dbee3 release=6 within=5ms spare=16s peers="4 2 8 3" devices="" times="2.313s 2.933s 9.247s 17.598s" searchable=yes
  script 4 races identity=b49ea45caa1f8b2d60b9100693e231ec06cf4f69bdb3a3f258afc28d2f8e38c1 space=13da1ca427df7ed2aabe75cbd265b7580e0636017f3c3ad71f1ececc521dbee3 release=6 within=5ms spare=16s peers="2 8 3 1" devices="" times="5.336s 9.296s 12.283s 14.638s" searchable=yes
  script 2 races identity=5a91ca1f024ba1cf29ecc0fc65f900d277f10cf7c9cdd62bdde61198d6313801 space=13da1ca427df7ed2aabe75cbd265b7580e0636017f3c3ad71f1ececc521dbee3 release=6 within=5ms spare=16s peers="8 3 1 4" devices="" times="3.841s 7.921s 10.527s 11.258s 14.751s 16.376s 17.641s" searchable=yes
  script 8 races identity=baeb7e787076967910af5a35472cd834a5d19406c809c875a7c405177e5bfdcd space=13da1ca427df7ed2aabe75cbd265b7580e0636017f3c3ad71f1ececc521dbee3 release=6 within=5ms spare=16s peers="3 1 4 2" devices="" times="2.405s 6.951s 15.749s" searchable=yes
  script 2 broadcasts identity=5a91ca1f024ba1cf29ecc0fc65f900d277f10cf7c9cdd62bdde61198d6313801 space=13da1ca427df7ed2aabe75cbd265b7580e0636017f3c3ad71f1ececc521dbee3 times="13.013s 13.096s 13.179s 13.262s 13.345s 13.428s 13.594s 13.677s 13.843s 14.092s 14.258s 14.341s 14.507s 14.59s 14.839s 14.922s 15.005s 15.088s 15.171s 15.42s 16.001s 16.25s 16.416s 16.582s 17.08s 17.163s 17.329s 17.495s 17.578s 17.827s 17.91s" bytes=8196 searchable=yes
  script 8 broadcasts identity=baeb7e787076967910af5a35472cd834a5d19406c809c875a7c405177e5bfdcd space=13da1ca427df7ed2aabe75cbd265b7580e0636017f3c3ad71f1ececc521dbee3 times="12.93s 13.511s 13.76s 13.926s 14.009s 14.175s 14.424s 14.673s 14.756s 15.254s 15.337s 15.503s 15.586s 15.669s 15.752s 15.835s 15.918s 16.084s 16.167s 16.333s 16.499s 16.665s 16.748s 16.831s 16.914s 16.997s 17.246s 17.412s 17.661s 17.744s" bytes=8196 searchable=yes
  fault full-disk 5.179s 16.271s hosts=1,4 room=610
  fault hidden-tab 1.012455667s 16.000155667s hosts=2
  fault hidden-tab 1.231233766s 16.218933766s hosts=5
  fault hidden-tab 1.100661735s 16.088361735s hosts=7
  fault partition 5.697s 12.679s from=7 to=1-6,8-11
  fault bad-disk 13.208704782s 13.281759236s hosts=5 records=0.38 are=vanished
  fault bad-disk 12.029013111s 12.083232112s hosts=6 records=0.38 are=vanished
  fault bad-disk 14.48958097s 14.706644701s hosts=10 records=0.38 are=vanished
  fault offline 12.93s 18.003s from=2,8 to=1-11
