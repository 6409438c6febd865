# compute: an erasure between the answers to a graph job convicts nobody.
lgos-sim-plan: 1
seed: 2117165145717262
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
    jitter: 0.25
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
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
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
  work:
    - kind: collisions
      groups:
        - owners
        - people
      apps:
        - learn
        - tasks
        - analyses
      operations: 54
      shared:
        - shared
      final: 0.1
    - kind: agents
      groups:
        - owners
        - people
      operations: 3
      messages: 3
      canaries: true
      deadline: 1m0s
    - kind: tasks
      workers:
        - people
      validators:
        - validators
      requesters:
        - owners
      tasks: 27
      burst: 1
      kernels:
        - graph.query
        - graph.index
        - graph.view
      verify:
        - adaptive
      priorities:
        - 9
      deadline: 1m0s
      canaries: true
      share: 0.55
      battery: 0.62
      once: true
    - kind: chat
      groups:
        - owners
        - people
      operations: 32
      channels: 1
      refile: 0.19
      canaries: true
      final: 1.0
    - kind: races
      groups:
        - owners
        - people
      operations: 35
  faults:
    - kind: nat-rebinding
      share: 0.63
      begin: 3s
      end: 14s
    - kind: full-disk
      groups:
        - beacons
      begin: 3.281s
      end: 15.169s
  node:
    kernel: 6
    fanout: 2
    strategy: gossipsub
    page: 16
    limits:
      reconcile_wanted: 1
      quorum_writes: 1
      tasks_kept: 4
      tasks_busy_workers: 1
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
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      resolver: seniority
      delegation: true
      sealed: shared
      retention: 15s
plan: |
  calm 22s
  end 2m31.598s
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
  script 9 collisions identity=9af43c2b0432509a562356ef790d2d62ffe75cbe97a3903a70aa50a9c64b4fab space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1 apps="learn tasks analyses" users="9a1f73fc1482dac571c2a5643cfd9cb621ffcbe3b9645e09426a88188264d26b 126445e5eb0742be39e4bee44ff2676bc99967d433838893b5a23743c88f8f08 3bb52e36ccee66a1528f1a110589ee2f29c7660d1c12a861cc624a264a6c9f67 c3cc3793119112a95483ce5f91dfd22dafd5b1322adf634dcfc05f65daa819d4 fb0858c1a36512fcc846cf0ad976058f6d9676626cf7598ff816b0e0b5496951 730aaa26e40d2e21e5c103c1bcb6faa9fd7d990e1ba4ce21b36cef8be677b6cf 7ccda47bef65f23d88057e3bb38ee816059b1996ac428f71f0882946b28b81b6" common=12943931761104026888 together=6.23s times="6.23s 11.034s 11.54s 15.677s 17.254s 18.22s 18.883s" release=6 final=0.1
  script 3 collisions identity=2d69d42a5b023629b3416af8d9f77b93974701daf66870e635558060e117d0a3 space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1 apps="learn tasks analyses" users="9a1f73fc1482dac571c2a5643cfd9cb621ffcbe3b9645e09426a88188264d26b 126445e5eb0742be39e4bee44ff2676bc99967d433838893b5a23743c88f8f08 3bb52e36ccee66a1528f1a110589ee2f29c7660d1c12a861cc624a264a6c9f67 c3cc3793119112a95483ce5f91dfd22dafd5b1322adf634dcfc05f65daa819d4 fb0858c1a36512fcc846cf0ad976058f6d9676626cf7598ff816b0e0b5496951 730aaa26e40d2e21e5c103c1bcb6faa9fd7d990e1ba4ce21b36cef8be677b6cf 7ccda47bef65f23d88057e3bb38ee816059b1996ac428f71f0882946b28b81b6" common=12943931761104026888 together=6.23s times="5.157s 5.466s 6.23s 6.979s 8.405s 8.502s 13.677s 20.23s" release=6 final=0.1
  script 4 collisions identity=4bcbc840e09ecfcf9bfe7b89675aeac5b7b48347c04d6ef11888645be390f451 space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1 apps="learn tasks analyses" users="9a1f73fc1482dac571c2a5643cfd9cb621ffcbe3b9645e09426a88188264d26b 126445e5eb0742be39e4bee44ff2676bc99967d433838893b5a23743c88f8f08 3bb52e36ccee66a1528f1a110589ee2f29c7660d1c12a861cc624a264a6c9f67 c3cc3793119112a95483ce5f91dfd22dafd5b1322adf634dcfc05f65daa819d4 fb0858c1a36512fcc846cf0ad976058f6d9676626cf7598ff816b0e0b5496951 730aaa26e40d2e21e5c103c1bcb6faa9fd7d990e1ba4ce21b36cef8be677b6cf 7ccda47bef65f23d88057e3bb38ee816059b1996ac428f71f0882946b28b81b6" common=12943931761104026888 together=6.23s times="5.383s 6.102s 6.23s 7.744s 18.378s 20.431s" release=6 final=0.1
  script 10 collisions identity=6742780d88597a6e5aa1a8757098009e7062264ebe49b8378d704bc488eef721 space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1 apps="learn tasks analyses" users="9a1f73fc1482dac571c2a5643cfd9cb621ffcbe3b9645e09426a88188264d26b 126445e5eb0742be39e4bee44ff2676bc99967d433838893b5a23743c88f8f08 3bb52e36ccee66a1528f1a110589ee2f29c7660d1c12a861cc624a264a6c9f67 c3cc3793119112a95483ce5f91dfd22dafd5b1322adf634dcfc05f65daa819d4 fb0858c1a36512fcc846cf0ad976058f6d9676626cf7598ff816b0e0b5496951 730aaa26e40d2e21e5c103c1bcb6faa9fd7d990e1ba4ce21b36cef8be677b6cf 7ccda47bef65f23d88057e3bb38ee816059b1996ac428f71f0882946b28b81b6" common=12943931761104026888 together=6.23s times="5.149s 6.23s 6.788s 8.162s 9.716s 10.962s 13.678s 15.663s 17.134s" release=6 final=0.1
  script 11 collisions identity=4cc9e10b1f3ea781dbfe0fa2fddb958a58ae9b8f735567c12118606ec80429df space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1 apps="learn tasks analyses" users="9a1f73fc1482dac571c2a5643cfd9cb621ffcbe3b9645e09426a88188264d26b 126445e5eb0742be39e4bee44ff2676bc99967d433838893b5a23743c88f8f08 3bb52e36ccee66a1528f1a110589ee2f29c7660d1c12a861cc624a264a6c9f67 c3cc3793119112a95483ce5f91dfd22dafd5b1322adf634dcfc05f65daa819d4 fb0858c1a36512fcc846cf0ad976058f6d9676626cf7598ff816b0e0b5496951 730aaa26e40d2e21e5c103c1bcb6faa9fd7d990e1ba4ce21b36cef8be677b6cf 7ccda47bef65f23d88057e3bb38ee816059b1996ac428f71f0882946b28b81b6" common=12943931761104026888 together=6.23s times="4.482s 6.23s 6.515s 14.172s 19.412s 20.861s" release=6 final=0.1
  script 7 collisions identity=11fd98a5ebfe4a630bcf6445714a99f58d5deb1aeb142c69bf685ac5062d1230 space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1 apps="learn tasks analyses" users="9a1f73fc1482dac571c2a5643cfd9cb621ffcbe3b9645e09426a88188264d26b 126445e5eb0742be39e4bee44ff2676bc99967d433838893b5a23743c88f8f08 3bb52e36ccee66a1528f1a110589ee2f29c7660d1c12a861cc624a264a6c9f67 c3cc3793119112a95483ce5f91dfd22dafd5b1322adf634dcfc05f65daa819d4 fb0858c1a36512fcc846cf0ad976058f6d9676626cf7598ff816b0e0b5496951 730aaa26e40d2e21e5c103c1bcb6faa9fd7d990e1ba4ce21b36cef8be677b6cf 7ccda47bef65f23d88057e3bb38ee816059b1996ac428f71f0882946b28b81b6" common=12943931761104026888 together=6.23s times="2.532s 5.851s 6.23s 8.116s 14.238s 17.721s 18.318s 18.332s" release=6 final=0.1 visitors="9af43c2b0432509a562356ef790d2d62ffe75cbe97a3903a70aa50a9c64b4fab 2d69d42a5b023629b3416af8d9f77b93974701daf66870e635558060e117d0a3 4bcbc840e09ecfcf9bfe7b89675aeac5b7b48347c04d6ef11888645be390f451 6742780d88597a6e5aa1a8757098009e7062264ebe49b8378d704bc488eef721 4cc9e10b1f3ea781dbfe0fa2fddb958a58ae9b8f735567c12118606ec80429df"
  script 8 collisions identity=ab4818cc0899f445cdab6b3c718696a7be0f42134553af7b268d5bae5e8efb50 space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1 apps="learn tasks analyses" users="9a1f73fc1482dac571c2a5643cfd9cb621ffcbe3b9645e09426a88188264d26b 126445e5eb0742be39e4bee44ff2676bc99967d433838893b5a23743c88f8f08 3bb52e36ccee66a1528f1a110589ee2f29c7660d1c12a861cc624a264a6c9f67 c3cc3793119112a95483ce5f91dfd22dafd5b1322adf634dcfc05f65daa819d4 fb0858c1a36512fcc846cf0ad976058f6d9676626cf7598ff816b0e0b5496951 730aaa26e40d2e21e5c103c1bcb6faa9fd7d990e1ba4ce21b36cef8be677b6cf 7ccda47bef65f23d88057e3bb38ee816059b1996ac428f71f0882946b28b81b6" common=12943931761104026888 together=6.23s times="6.23s 10.42s 13.239s 15.288s" release=6 final=0.1 visitors="9af43c2b0432509a562356ef790d2d62ffe75cbe97a3903a70aa50a9c64b4fab 2d69d42a5b023629b3416af8d9f77b93974701daf66870e635558060e117d0a3 4bcbc840e09ecfcf9bfe7b89675aeac5b7b48347c04d6ef11888645be390f451 6742780d88597a6e5aa1a8757098009e7062264ebe49b8378d704bc488eef721 4cc9e10b1f3ea781dbfe0fa2fddb958a58ae9b8f735567c12118606ec80429df"
  script 4 agents identity=4bcbc840e09ecfcf9bfe7b89675aeac5b7b48347c04d6ef11888645be390f451 space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1 messages=3 fuel=0 deadline=1m0s canaries=yes agent=summary turn=0 times=10.82s other-space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1
  script 3 agents identity=2d69d42a5b023629b3416af8d9f77b93974701daf66870e635558060e117d0a3 space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1 messages=3 fuel=0 deadline=1m0s canaries=yes agent=summary turn=1 times=10.391s other-space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1
  script 3 agents identity=2d69d42a5b023629b3416af8d9f77b93974701daf66870e635558060e117d0a3 space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1 messages=3 fuel=0 deadline=1m0s canaries=yes agent=summary turn=2 times=17.276s other-space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1
  script 5 tasks identity=79f21a5bdf20e48b91728abcce1bedc19b172daeacb584edadd4f51418ad29ef space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1 role=worker validator=yes once=yes times=2.852s
  script 3 tasks identity=2d69d42a5b023629b3416af8d9f77b93974701daf66870e635558060e117d0a3 space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1 role=worker share=55 battery=62 once=yes times=2.29s
  script 3 tasks identity=2d69d42a5b023629b3416af8d9f77b93974701daf66870e635558060e117d0a3 space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1 role=power times="2.24s 5.535s 8.226s 10.224s 11.881s 14.049s 17.958s 19.49s 21.988s"
  script 4 tasks identity=4bcbc840e09ecfcf9bfe7b89675aeac5b7b48347c04d6ef11888645be390f451 space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1 role=worker share=55 battery=62 once=yes times=1.151s
  script 4 tasks identity=4bcbc840e09ecfcf9bfe7b89675aeac5b7b48347c04d6ef11888645be390f451 space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1 role=power times="4.794s 7.834s 9.476s 11.764s 14.072s 16.768s 20.26s"
  script 10 tasks identity=6742780d88597a6e5aa1a8757098009e7062264ebe49b8378d704bc488eef721 space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1 role=worker share=55 battery=62 once=yes times=1.832s
  script 10 tasks identity=6742780d88597a6e5aa1a8757098009e7062264ebe49b8378d704bc488eef721 space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1 role=power times="2.767s 6.31s 9.489s 12.548s 15.487s 19.346s"
  script 11 tasks identity=4cc9e10b1f3ea781dbfe0fa2fddb958a58ae9b8f735567c12118606ec80429df space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1 role=worker share=55 battery=62 once=yes times=2.603s
  script 11 tasks identity=4cc9e10b1f3ea781dbfe0fa2fddb958a58ae9b8f735567c12118606ec80429df space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1 role=power times="3.484s 5.437s 9.917s 12.288s 14.352s 18.507s 20.314s"
  script 9 tasks identity=9af43c2b0432509a562356ef790d2d62ffe75cbe97a3903a70aa50a9c64b4fab space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1 role=requester seed=b9ed6aa45609a0e4 kernels="graph.query graph.index graph.view" size=16 verify=adaptive priorities=9 deadline=60000 canaries=yes times="8.275s 8.624s 8.743s 9.098s 9.233s 9.367s 9.381s 9.474s 10.02s 10.166s 11.76s 12.143s 12.584s 12.651s 12.663s 12.902s 13.246s 13.376s 13.378s 15.903s 16.515s 16.669s 16.815s 17.102s 17.21s 17.468s 17.863s"
  script 9 chat identity=9af43c2b0432509a562356ef790d2d62ffe75cbe97a3903a70aa50a9c64b4fab space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1 opens=1 reacts=true watch=no times="3.472s 8.564s 8.984s 16.37s 16.574s 17.812s" refile=0.19 canaries=yes final=1
  script 3 chat identity=2d69d42a5b023629b3416af8d9f77b93974701daf66870e635558060e117d0a3 space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1 opens=0 reacts=true watch=no times="2.666s 3.269s 5.77s 16.573s" refile=0.19 canaries=yes final=1
  script 4 chat identity=4bcbc840e09ecfcf9bfe7b89675aeac5b7b48347c04d6ef11888645be390f451 space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1 opens=0 reacts=true watch=no times="12.629s 13.033s 13.349s 16.343s 19.102s" refile=0.19 canaries=yes final=1
  script 10 chat identity=6742780d88597a6e5aa1a8757098009e7062264ebe49b8378d704bc488eef721 space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1 opens=0 reacts=true watch=no times="3.227s 7.776s 8.058s 11.061s 12.491s 13.151s 13.738s 13.922s 18.332s" refile=0.19 canaries=yes final=1
  script 11 chat identity=4cc9e10b1f3ea781dbfe0fa2fddb958a58ae9b8f735567c12118606ec80429df space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1 opens=0 reacts=true watch=no times="4.111s 4.922s 5.785s 8.316s 11.072s 13.286s 13.388s 15.207s" refile=0.19 canaries=yes final=1
  script 9 races identity=9af43c2b0432509a562356ef790d2d62ffe75cbe97a3903a70aa50a9c64b4fab space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1 release=6 within=5ms spare=17.6s peers="3 4 10 11" devices="" times="2.198s 5.402s 5.512s 6.493s 7.609s 12.672s 14.604s 14.9s 14.972s 17.133s 17.908s 18.323s 21.441s"
  script 3 races identity=2d69d42a5b023629b3416af8d9f77b93974701daf66870e635558060e117d0a3 space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1 release=6 within=5ms spare=17.6s peers="4 10 11 9" devices="" times="5.992s 8.641s 8.984s 14.182s 17.878s 19.503s"
  script 4 races identity=4bcbc840e09ecfcf9bfe7b89675aeac5b7b48347c04d6ef11888645be390f451 space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1 release=6 within=5ms spare=17.6s peers="10 11 9 3" devices="" times="5.468s 7.421s 9.494s 11.852s 18.047s 21.17s"
  script 10 races identity=6742780d88597a6e5aa1a8757098009e7062264ebe49b8378d704bc488eef721 space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1 release=6 within=5ms spare=17.6s peers="11 9 3 4" devices="" times="2.797s 10.888s 11.289s 16.561s 16.586s 17.229s"
  script 11 races identity=4cc9e10b1f3ea781dbfe0fa2fddb958a58ae9b8f735567c12118606ec80429df space=3f08f3c83bbca51f98bfb89dc1802c2aed9c6ea872573351dacfcc92fb012de1 release=6 within=5ms spare=17.6s peers="9 3 4 10" devices="" times="10.89s 18.654s 21.689s 21.89s"
  fault nat-rebinding 7.31427084s 12.31427084s hosts=1
  fault nat-rebinding 4.038496652s 9.038496652s hosts=3
  fault nat-rebinding 6.984405767s 11.984405767s hosts=4
  fault nat-rebinding 4.590490699s 9.590490699s hosts=5
  fault nat-rebinding 8.679376843s 13.679376843s hosts=7
  fault nat-rebinding 7.335848134s 12.335848134s hosts=9
  fault nat-rebinding 4.517056637s 9.517056637s hosts=10
  fault full-disk 3.281s 15.169s hosts=1
