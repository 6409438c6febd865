# kept: a private room stays closed although its request was denied when the disk refused its title.
lgos-sim-plan: 1
seed: 3005514434551808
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
    jitter: 0.4
    loss: 0.01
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
    - kind: collisions
      groups:
        - owners
        - people
      apps:
        - storage
        - graph
      operations: 59
      shared:
        - shared
      final: 1.0
    - kind: turnover
      groups:
        - owners
        - people
      of:
        - movers
      operations: 160
      final: 0.5
    - kind: chat
      groups:
        - owners
        - people
      operations: 18
      channels: 1
      twice: 0.08
      canaries: true
      final: 0.5
  faults:
    - kind: full-disk
      groups:
        - signaling
        - owners
      begin: 5.5s
      end: 18.023s
    - kind: partition
      groups:
        - movers
      begin: 6.42s
      end: 12.842s
    - kind: full-disk
      groups:
        - beacons
      begin: 1.2s
      end: 19.923s
      room: 322
      reclaim: 1.322s
      reported: true
  node:
    kernel: 6
    fanout: 2
    strategy: flood
    page: 16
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
      beacons: 3
  charters:
    - space: project
      sealed: shared
      retention: 2m0s
plan: |
  calm 22s
  end 2m27.1604s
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
  script 7 collisions identity=b5872d41b53059d57afdb56fd11ab38cf68c27b8146f4546df06d53bd542ff9b space=e6d5f81069797ab0d9b188f42de8e2cfb3b03c015a761802330044ce3dd421c0 apps="storage graph" users="ce0eec1f59405b7bfe31a1f8d643119709429a35ef6a8b8d7b95b7a8a5a6b36f 3279e9cac366a72ef9d07d0fda12310e2e55f2d53757d9baf7d844b99b42761b f1e2463cf81543a2a1ee6a4c1cd2c06388bdb77c2bafffda34850dd95b28dc7e e3682ff63116743406ce6ddc32d33f78c4f9b88bfb2bc187fefc5a33aadce54a e8d8926cef34f981e14e0a8530c87811ed3c4c077408720f8878d25de6d345f6" common=8378244187260310739 together="7.616s 13.178s" times="6.393s 7.616s 7.651s 9.591s 12.326s 13.178s 13.731s 15.039s" release=6 final=1
  script 1 collisions identity=fbddafa25b8376c12463b9c539d4a578cd7b9ca55c68cfd047c1f210996be4cc space=e6d5f81069797ab0d9b188f42de8e2cfb3b03c015a761802330044ce3dd421c0 apps="storage graph" users="ce0eec1f59405b7bfe31a1f8d643119709429a35ef6a8b8d7b95b7a8a5a6b36f 3279e9cac366a72ef9d07d0fda12310e2e55f2d53757d9baf7d844b99b42761b f1e2463cf81543a2a1ee6a4c1cd2c06388bdb77c2bafffda34850dd95b28dc7e e3682ff63116743406ce6ddc32d33f78c4f9b88bfb2bc187fefc5a33aadce54a e8d8926cef34f981e14e0a8530c87811ed3c4c077408720f8878d25de6d345f6" common=8378244187260310739 together="7.616s 13.178s" times="2.162s 4.361s 7.076s 7.616s 12.463s 13.178s 14.98s 16.368s" release=6 final=1
  script 11 collisions identity=5c597eeda0fb4352859087eab7d78c3ae60eaafaa6e8998d73dc034a684dcc85 space=e6d5f81069797ab0d9b188f42de8e2cfb3b03c015a761802330044ce3dd421c0 apps="storage graph" users="ce0eec1f59405b7bfe31a1f8d643119709429a35ef6a8b8d7b95b7a8a5a6b36f 3279e9cac366a72ef9d07d0fda12310e2e55f2d53757d9baf7d844b99b42761b f1e2463cf81543a2a1ee6a4c1cd2c06388bdb77c2bafffda34850dd95b28dc7e e3682ff63116743406ce6ddc32d33f78c4f9b88bfb2bc187fefc5a33aadce54a e8d8926cef34f981e14e0a8530c87811ed3c4c077408720f8878d25de6d345f6" common=8378244187260310739 together="7.616s 13.178s" times="2.454s 2.511s 3.348s 4.637s 5.37s 7.616s 13.178s 15.385s 17.261s" release=6 final=1
  script 9 collisions identity=0465a93166e505b2b1f5370faf8cbf0ea1c5f6479135211fd5863c9c7a809fa1 space=e6d5f81069797ab0d9b188f42de8e2cfb3b03c015a761802330044ce3dd421c0 apps="storage graph" users="ce0eec1f59405b7bfe31a1f8d643119709429a35ef6a8b8d7b95b7a8a5a6b36f 3279e9cac366a72ef9d07d0fda12310e2e55f2d53757d9baf7d844b99b42761b f1e2463cf81543a2a1ee6a4c1cd2c06388bdb77c2bafffda34850dd95b28dc7e e3682ff63116743406ce6ddc32d33f78c4f9b88bfb2bc187fefc5a33aadce54a e8d8926cef34f981e14e0a8530c87811ed3c4c077408720f8878d25de6d345f6" common=8378244187260310739 together="7.616s 13.178s" times="4.414s 4.939s 6.456s 7.616s 8.308s 9.685s 9.745s 10.308s 10.855s 12.262s 12.494s 12.779s 13.178s 15.408s 17.776s 21.257s 21.669s" release=6 final=1 visitors="b5872d41b53059d57afdb56fd11ab38cf68c27b8146f4546df06d53bd542ff9b fbddafa25b8376c12463b9c539d4a578cd7b9ca55c68cfd047c1f210996be4cc 5c597eeda0fb4352859087eab7d78c3ae60eaafaa6e8998d73dc034a684dcc85"
  script 10 collisions identity=588282d998f69e725e4bed73feabf0402d6f5e5d8172f9201278f43885b412db space=e6d5f81069797ab0d9b188f42de8e2cfb3b03c015a761802330044ce3dd421c0 apps="storage graph" users="ce0eec1f59405b7bfe31a1f8d643119709429a35ef6a8b8d7b95b7a8a5a6b36f 3279e9cac366a72ef9d07d0fda12310e2e55f2d53757d9baf7d844b99b42761b f1e2463cf81543a2a1ee6a4c1cd2c06388bdb77c2bafffda34850dd95b28dc7e e3682ff63116743406ce6ddc32d33f78c4f9b88bfb2bc187fefc5a33aadce54a e8d8926cef34f981e14e0a8530c87811ed3c4c077408720f8878d25de6d345f6" common=8378244187260310739 together="7.616s 13.178s" times="2.378s 2.438s 3.814s 4.516s 5.502s 7.616s 8.019s 10.408s 11.662s 13.178s 14.1s 14.513s 19.879s" release=6 final=1 visitors="b5872d41b53059d57afdb56fd11ab38cf68c27b8146f4546df06d53bd542ff9b fbddafa25b8376c12463b9c539d4a578cd7b9ca55c68cfd047c1f210996be4cc 5c597eeda0fb4352859087eab7d78c3ae60eaafaa6e8998d73dc034a684dcc85"
  script 7 turnover identity=b5872d41b53059d57afdb56fd11ab38cf68c27b8146f4546df06d53bd542ff9b space=e6d5f81069797ab0d9b188f42de8e2cfb3b03c015a761802330044ce3dd421c0 role=owner others="3279e9cac366a72ef9d07d0fda12310e2e55f2d53757d9baf7d844b99b42761b f1e2463cf81543a2a1ee6a4c1cd2c06388bdb77c2bafffda34850dd95b28dc7e 5a333ab65e91e7a6b96d2cff391ca5fa9d4a64e5e302357e4d8e94573370a766" moving=5a333ab65e91e7a6b96d2cff391ca5fa9d4a64e5e302357e4d8e94573370a766 links="" device=false agents=false tokens=yes times="2.05s 2.723s 2.895s 3.109s 4.204s 4.409s 4.617s 4.914s 6.137s 7.109s 7.212s 7.832s 8.025s 8.962s 9.585s 10.155s 10.961s 11.748s 11.797s 12.046s 12.731s 14.618s 14.684s 15.391s 15.665s 16.206s 16.793s 17.749s 18.147s 19.181s 19.355s 19.65s 20.129s 21.424s" final=0.5
  script 1 turnover identity=fbddafa25b8376c12463b9c539d4a578cd7b9ca55c68cfd047c1f210996be4cc space=e6d5f81069797ab0d9b188f42de8e2cfb3b03c015a761802330044ce3dd421c0 role=member others="ce0eec1f59405b7bfe31a1f8d643119709429a35ef6a8b8d7b95b7a8a5a6b36f f1e2463cf81543a2a1ee6a4c1cd2c06388bdb77c2bafffda34850dd95b28dc7e 5a333ab65e91e7a6b96d2cff391ca5fa9d4a64e5e302357e4d8e94573370a766" moving=5a333ab65e91e7a6b96d2cff391ca5fa9d4a64e5e302357e4d8e94573370a766 links="" device=false agents=false tokens=yes times="2.278s 2.324s 2.778s 3.422s 4.089s 4.412s 4.527s 4.528s 4.79s 6.177s 6.703s 6.819s 8.046s 8.466s 9.609s 10.009s 10.119s 10.414s 10.445s 11.649s 11.69s 12.068s 12.444s 12.802s 12.926s 12.936s 12.959s 13.474s 13.836s 13.839s 13.974s 14.325s 15.424s 15.995s 16.78s 16.976s 16.986s 17.062s 17.314s 18.788s 20.025s 20.075s 20.171s 20.43s 20.904s 20.935s 20.979s 21.568s 21.579s 21.789s" final=0.5
  script 11 turnover identity=5c597eeda0fb4352859087eab7d78c3ae60eaafaa6e8998d73dc034a684dcc85 space=e6d5f81069797ab0d9b188f42de8e2cfb3b03c015a761802330044ce3dd421c0 role=member others="ce0eec1f59405b7bfe31a1f8d643119709429a35ef6a8b8d7b95b7a8a5a6b36f 3279e9cac366a72ef9d07d0fda12310e2e55f2d53757d9baf7d844b99b42761b 5a333ab65e91e7a6b96d2cff391ca5fa9d4a64e5e302357e4d8e94573370a766" moving=5a333ab65e91e7a6b96d2cff391ca5fa9d4a64e5e302357e4d8e94573370a766 links="" device=false agents=false tokens=yes times="2.198s 2.395s 2.663s 2.723s 2.974s 5.679s 6.16s 7.17s 7.705s 7.965s 8.105s 8.183s 8.626s 9.511s 10.018s 10.344s 10.58s 10.905s 11.349s 11.835s 12.107s 13.89s 14.46s 15.569s 17.816s 18.031s 18.188s 18.573s 18.877s 19.612s 19.631s 19.662s 19.915s 19.97s 20.548s 21.356s 21.563s" final=0.5
  script 4 turnover identity=90cd5e19f14f32e72ae5a592404be826deb7ca0a062959aa88ecdaf428325a8a space=e6d5f81069797ab0d9b188f42de8e2cfb3b03c015a761802330044ce3dd421c0 role=member others="ce0eec1f59405b7bfe31a1f8d643119709429a35ef6a8b8d7b95b7a8a5a6b36f 3279e9cac366a72ef9d07d0fda12310e2e55f2d53757d9baf7d844b99b42761b f1e2463cf81543a2a1ee6a4c1cd2c06388bdb77c2bafffda34850dd95b28dc7e" moving=5a333ab65e91e7a6b96d2cff391ca5fa9d4a64e5e302357e4d8e94573370a766 links="" device=false agents=false tokens=yes times="3.132s 3.658s 3.825s 5.603s 6.127s 6.616s 7.481s 7.736s 9.933s 10.494s 12.235s 12.427s 13.311s 13.497s 13.545s 14.021s 14.222s 14.3s 14.674s 14.698s 15.107s 15.187s 15.235s 15.462s 15.497s 16.686s 17.185s 18.091s 18.174s 18.447s 18.465s 19.122s 19.196s 20.027s 20.561s 20.665s 20.92s 21.219s 21.566s" final=0.5
  script 7 chat identity=b5872d41b53059d57afdb56fd11ab38cf68c27b8146f4546df06d53bd542ff9b space=e6d5f81069797ab0d9b188f42de8e2cfb3b03c015a761802330044ce3dd421c0 opens=1 reacts=true watch=no times="3.657s 3.81s 5.79s 9.749s 10.726s 12.203s 12.579s 15.716s 19.974s" twice=0.08 canaries=yes final=0.5
  script 1 chat identity=fbddafa25b8376c12463b9c539d4a578cd7b9ca55c68cfd047c1f210996be4cc space=e6d5f81069797ab0d9b188f42de8e2cfb3b03c015a761802330044ce3dd421c0 opens=0 reacts=true watch=no times="3.8s 5.926s 13.223s 16.883s 18.287s 21.053s 21.711s" twice=0.08 canaries=yes final=0.5
  script 11 chat identity=5c597eeda0fb4352859087eab7d78c3ae60eaafaa6e8998d73dc034a684dcc85 space=e6d5f81069797ab0d9b188f42de8e2cfb3b03c015a761802330044ce3dd421c0 opens=0 reacts=true watch=no times="10.787s 18.6s" twice=0.08 canaries=yes final=0.5
  fault full-disk 5.5s 18.023s hosts=5,7
  fault partition 6.42s 12.842s from=4 to=1-3,5-11
  fault full-disk 1.2s 19.923s hosts=2-3,6 room=322 reclaim=1.322s reported=true
