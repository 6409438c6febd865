# An edit of an earlier version is sealed without a revoked user's device, although its causal past lacks the revocation.
lgos-sim-plan: 1
seed: 2499310201105571
nodes: 19
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 19
  duration: 40s
  sample: 10s
  network:
    kind: regions
    jitter: 0.05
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
      device: laptop
      index: true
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
    - name: phones
      count: 1
      all: true
      device: laptop
    - name: leavers
      count: 1
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      liar:
        kind: interceptor
      signaling: true
    - name: beacons
      count: 3
      all: true
      role: member
      beacon: true
      service: true
    - name: reserve
      count: 1
      all: true
      beacon: true
    - name: failing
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
    - kind: tasks
      workers:
        - people
        - unlucky
      validators:
        - validators
      requesters:
        - owners
      tasks: 27
      size: 4
      kernels:
        - chat.classify
      verify:
        - quorum
        - adaptive
      quorum: 3
      priorities:
        - 9
        - 0
        - 4
      deadline: 1m0s
      lease: 3s
      canaries: true
      share: 0.66
    - kind: queries
      groups:
        - owners
        - people
        - phones
        - leavers
      operations: 52
    - kind: graph
      groups:
        - owners
        - people
        - phones
        - leavers
      operations: 54
      drafts: 0.51
      canaries: true
    - kind: membership
      users:
        - leavers
      devices:
        - phones
      strays: true
      owners:
        - owners
      stolen: 1.0
  faults:
    - kind: power-loss
      groups:
        - failing
      begin: 11.371s
      end: 40s
      restart:
        least: 28.629s
    - kind: nat-rebinding
      share: 0.88
      begin: 3s
      end: 30s
    - kind: bad-disk
      share: 0.37
      begin: 22.07s
      end: 29.162s
      records: 0.48
      are: torn
      restart:
        least: 50ms
        most: 929ms
    - kind: offline
      share: 0.36
      begin: 26.35s
      end: 29.069s
    - kind: poisoned-model
      groups:
        - unlucky
      begin: 0s
      end: 36s
    - kind: full-disk
      groups:
        - beacons
      begin: 2.469s
      end: 21.203s
  node:
    kernel: 6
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
        - failing
      beacons: 4
      spares:
        - reserve
      silence: 6.765s
  charters:
    - space: project
      sealed: joined
      retention: 1m0s
plan: |
  calm 40s
  end 3m2.6142s
  sample 10s
  sample 20s
  sample 30s
  sample 40s
  sample 50s
  sample 1m0s
  sample 1m10s
  sample 1m20s
  sample 1m30s
  sample 1m40s
  sample 1m50s
  sample 2m0s
  sample 2m10s
  sample 2m20s
  sample 2m30s
  sample 2m40s
  sample 2m50s
  sample 3m0s
  script 12 tasks identity=182b58208d7138e1c577f43df3c10fee05e4cc79bd034c0b22c2579ee2be4fe0 space=5d5bc2273f4464b225e32fd646fa02ae1925417ce24be4e32b4f0d0488a1013e role=worker validator=yes times=1.728s searchable=yes
  script 2 tasks identity=d72031bc09933e48da0d51dc9d396e875c6bc26723825ef40cc57579419a61d8 space=5d5bc2273f4464b225e32fd646fa02ae1925417ce24be4e32b4f0d0488a1013e role=worker share=66 times=2.235s searchable=yes
  script 7 tasks identity=3684bba1144ff5c361bddd3cf6fe24e62dde007b94c619ab98f5ecfba6261024 space=5d5bc2273f4464b225e32fd646fa02ae1925417ce24be4e32b4f0d0488a1013e role=worker share=66 times=1.824s searchable=yes
  script 8 tasks identity=c7262dfd25df09e690fac2dd2a986b92a75e18ca210e03615eb571f4b4b82a12 space=5d5bc2273f4464b225e32fd646fa02ae1925417ce24be4e32b4f0d0488a1013e role=worker share=66 times=1.839s searchable=yes
  script 6 tasks identity=e20689f3d4989846979dd8645567c0dff1606379b8a54148d7911a4c72798657 space=5d5bc2273f4464b225e32fd646fa02ae1925417ce24be4e32b4f0d0488a1013e role=worker share=66 times=2.26s searchable=yes
  script 13 tasks identity=92e078e447fef1a3cded46cc9ae5fcebbd2d9b2f5b662ff1be34e04f0e23f33f space=5d5bc2273f4464b225e32fd646fa02ae1925417ce24be4e32b4f0d0488a1013e role=worker share=66 times=2.658s searchable=yes
  script 14 tasks identity=0e371ab190cb9c6f9fea50daf0ec8b80db0ec6b7cd869ef3205ff6dd01921461 space=5d5bc2273f4464b225e32fd646fa02ae1925417ce24be4e32b4f0d0488a1013e role=worker share=66 times=2.537s searchable=yes
  script 16 tasks identity=9b29f0a27109ff36233961dba9055ec5755e5c97edcc173e934f07577f68917d space=5d5bc2273f4464b225e32fd646fa02ae1925417ce24be4e32b4f0d0488a1013e role=worker share=66 times=2.532s searchable=yes
  script 3 tasks identity=43cd0daebad25af4197c42b3b7d6a4f8303610029a501fa4cbdb846ed7860309 space=5d5bc2273f4464b225e32fd646fa02ae1925417ce24be4e32b4f0d0488a1013e role=requester seed=6945ae4bb49e9851 kernels=chat.classify size=4 verify="quorum adaptive" quorum=3 priorities="9 0 4" deadline=60000 lease=3000 canaries=yes times="7.215s 7.954s 7.998s 8.12s 10.709s 13.104s 13.621s 14.187s 14.787s 15.147s 16.813s 17.703s 22.474s 22.606s 22.955s 24.314s 27.653s 27.773s 28.182s 31.892s 32.276s 32.582s 32.99s 35.165s 35.675s 35.74s 35.824s" searchable=yes
  script 3 queries identity=43cd0daebad25af4197c42b3b7d6a4f8303610029a501fa4cbdb846ed7860309 space=5d5bc2273f4464b225e32fd646fa02ae1925417ce24be4e32b4f0d0488a1013e times="4.366s 15.085s 22.144s 25.147s 26.832s 27.536s 31.325s 37.545s" searchable=yes
  script 2 queries identity=d72031bc09933e48da0d51dc9d396e875c6bc26723825ef40cc57579419a61d8 space=5d5bc2273f4464b225e32fd646fa02ae1925417ce24be4e32b4f0d0488a1013e times="7.649s 14.884s 16.025s 29.629s 38.357s 39.01s" searchable=yes
  script 7 queries identity=3684bba1144ff5c361bddd3cf6fe24e62dde007b94c619ab98f5ecfba6261024 space=5d5bc2273f4464b225e32fd646fa02ae1925417ce24be4e32b4f0d0488a1013e times="5.493s 6.502s 8.337s 9.797s 11.374s 14.74s 17.333s 20.664s 24.315s" searchable=yes
  script 8 queries identity=c7262dfd25df09e690fac2dd2a986b92a75e18ca210e03615eb571f4b4b82a12 space=5d5bc2273f4464b225e32fd646fa02ae1925417ce24be4e32b4f0d0488a1013e times="9.481s 11.136s 14.261s 14.409s 14.821s 19.552s 23.686s 32.417s 38.655s" searchable=yes
  script 9 queries identity=c07ca452cde665afcffc73f9a7cb132322ac7993b0ee8282582b641559efe5d4 space=5d5bc2273f4464b225e32fd646fa02ae1925417ce24be4e32b4f0d0488a1013e times="10.861s 11.511s 13.437s 21.814s 23.006s 32.707s 34.705s 34.794s 37.148s 37.494s 38.761s 39.893s 39.977s" searchable=yes
  script 11 queries identity=7cd02bdc329355ad24ddd4c62c854ccdd5731466fd6c8a3b190c09107ad3abf1 space=5d5bc2273f4464b225e32fd646fa02ae1925417ce24be4e32b4f0d0488a1013e times="3.76s 19.13s 25.17s 31.057s 31.423s 32.139s 34.775s" searchable=yes
  script 3 graph identity=43cd0daebad25af4197c42b3b7d6a4f8303610029a501fa4cbdb846ed7860309 space=5d5bc2273f4464b225e32fd646fa02ae1925417ce24be4e32b4f0d0488a1013e times="5.713s 16.746s 17.454s 20.573s 20.7s 27.094s 31.448s" drafts=0.51 canaries=yes searchable=yes
  script 2 graph identity=d72031bc09933e48da0d51dc9d396e875c6bc26723825ef40cc57579419a61d8 space=5d5bc2273f4464b225e32fd646fa02ae1925417ce24be4e32b4f0d0488a1013e times="2.763s 3.099s 5.135s 5.843s 10.692s 20.748s 22.02s 23.643s 25.975s 26.338s 27.291s 28.521s 31.743s 33.361s 35.582s" drafts=0.51 canaries=yes searchable=yes
  script 7 graph identity=3684bba1144ff5c361bddd3cf6fe24e62dde007b94c619ab98f5ecfba6261024 space=5d5bc2273f4464b225e32fd646fa02ae1925417ce24be4e32b4f0d0488a1013e times="2.484s 3.79s 6.702s 7.826s 10.851s 12.244s 12.782s 14.428s" drafts=0.51 canaries=yes searchable=yes
  script 8 graph identity=c7262dfd25df09e690fac2dd2a986b92a75e18ca210e03615eb571f4b4b82a12 space=5d5bc2273f4464b225e32fd646fa02ae1925417ce24be4e32b4f0d0488a1013e times="13.3s 14.247s 16.897s 26.509s 31.788s 35.589s" drafts=0.51 canaries=yes searchable=yes
  script 9 graph identity=c07ca452cde665afcffc73f9a7cb132322ac7993b0ee8282582b641559efe5d4 space=5d5bc2273f4464b225e32fd646fa02ae1925417ce24be4e32b4f0d0488a1013e times="10.78s 10.904s 18.158s 25.016s 28.284s 28.376s 31.684s 35.469s 35.963s" drafts=0.51 canaries=yes searchable=yes
  script 11 graph identity=7cd02bdc329355ad24ddd4c62c854ccdd5731466fd6c8a3b190c09107ad3abf1 space=5d5bc2273f4464b225e32fd646fa02ae1925417ce24be4e32b4f0d0488a1013e times="3.086s 3.924s 6.526s 13.32s 17.852s 26.727s 27.295s 33.943s 34.714s" drafts=0.51 canaries=yes searchable=yes
  script 11 membership identity=7cd02bdc329355ad24ddd4c62c854ccdd5731466fd6c8a3b190c09107ad3abf1 space=5d5bc2273f4464b225e32fd646fa02ae1925417ce24be4e32b4f0d0488a1013e do=offer whom=7318363c9398e3a12cbd734dfbee2cde5380eb952e0c48ed290ad811aa54b936 times="3.515s 4.215s 4.915s 5.615s 6.315s 7.015s" searchable=yes
  script 9 membership identity=c07ca452cde665afcffc73f9a7cb132322ac7993b0ee8282582b641559efe5d4 space=5d5bc2273f4464b225e32fd646fa02ae1925417ce24be4e32b4f0d0488a1013e do=accept whom=928c99bd990ccc451f2107383d5adf37e1efa9148e5b36899c0b52b1aba0cb25 times="3.865s 4.565s 5.265s 5.965s 6.665s 7.365s" searchable=yes
  script 3 membership identity=43cd0daebad25af4197c42b3b7d6a4f8303610029a501fa4cbdb846ed7860309 space=5d5bc2273f4464b225e32fd646fa02ae1925417ce24be4e32b4f0d0488a1013e do=revoke whom=928c99bd990ccc451f2107383d5adf37e1efa9148e5b36899c0b52b1aba0cb25 times="25.962s 26.662s 27.362s 28.062s 28.762s 29.462s" searchable=yes
  script 3 membership identity=43cd0daebad25af4197c42b3b7d6a4f8303610029a501fa4cbdb846ed7860309 space=5d5bc2273f4464b225e32fd646fa02ae1925417ce24be4e32b4f0d0488a1013e do=readmit whom=928c99bd990ccc451f2107383d5adf37e1efa9148e5b36899c0b52b1aba0cb25 times="30.602s 31.302s 32.002s 32.702s 33.402s 34.102s" searchable=yes
  fault power-loss 11.371s 40s hosts=18
  fault nat-rebinding 15.986595866s 20.986595866s hosts=1
  fault nat-rebinding 16.303446943s 21.303446943s hosts=3
  fault nat-rebinding 11.520321868s 16.520321868s hosts=4
  fault nat-rebinding 6.71421169s 11.71421169s hosts=5
  fault nat-rebinding 19.802119034s 24.802119034s hosts=6
  fault nat-rebinding 8.490176641s 13.490176641s hosts=7
  fault nat-rebinding 12.750468584s 17.750468584s hosts=8
  fault nat-rebinding 14.575029808s 19.575029808s hosts=9
  fault nat-rebinding 10.659554305s 15.659554305s hosts=10
  fault nat-rebinding 9.34497612s 14.34497612s hosts=11
  fault nat-rebinding 3.704320366s 8.704320366s hosts=12
  fault nat-rebinding 9.146982621s 14.146982621s hosts=13
  fault nat-rebinding 22.707505561s 27.707505561s hosts=14
  fault nat-rebinding 11.359143721s 16.359143721s hosts=15
  fault nat-rebinding 7.041174189s 12.041174189s hosts=16
  fault nat-rebinding 21.060142142s 26.060142142s hosts=17
  fault nat-rebinding 11.340172706s 16.340172706s hosts=19
  fault bad-disk 23.974307015s 24.613890611s hosts=1 records=0.48 are=torn
  fault bad-disk 23.637992197s 24.537360406s hosts=3 records=0.48 are=torn
  fault bad-disk 27.463501331s 27.557844154s hosts=5 records=0.48 are=torn
  fault bad-disk 25.477236512s 26.251321854s hosts=7 records=0.48 are=torn
  fault bad-disk 26.678710143s 27.333684199s hosts=8 records=0.48 are=torn
  fault bad-disk 24.796738112s 25.027806733s hosts=13 records=0.48 are=torn
  fault bad-disk 28.163219422s 28.323934337s hosts=15 records=0.48 are=torn
  fault offline 26.35s 29.069s from=4,7,11-12,15-16,18 to=1-19
  fault poisoned-model 0s 36s hosts=6,13-14,16
  fault full-disk 2.469s 21.203s hosts=1,5,10
