# convergence: v0.2 takes a delegation to a device for a plain one.
lgos-sim-plan: 1
seed: 4379310312552732
nodes: 9
device: ""
builds:
  v0.2: 0b3cb0e7f955b20542617ad1fbf2501cf192bc331ecd254e609e44520c276adb
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 9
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
  groups:
    - name: owners
      count: 2
      all: true
      role: owner
      device: laptop
    - name: people
      all: true
      role: member
      device: phone
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
    - name: old
      count: 2
      build: v0.2
      all: true
      role: member
      device: laptop
  work:
    - kind: collisions
      groups:
        - owners
        - people
        - old
      apps:
        - chat
        - rights
        - learn
      operations: 55
    - kind: chat
      groups:
        - owners
        - people
        - old
      operations: 31
      channels: 1
      watch: true
      refile: 0.09
      canaries: true
    - kind: upgrade
      groups:
        - owners
      at: 5.07s
    - kind: races
      groups:
        - owners
        - people
        - old
      operations: 25
  faults:
    - kind: nat-rebinding
      share: 0.67
      begin: 3s
      end: 13s
    - kind: bad-disk
      share: 0.22
      begin: 7.65s
      end: 11.474s
      records: 0.54
      are: vanished
      restart:
        least: 50ms
        most: 671ms
  node:
    kernel: 6
    rollback_window: 2.236s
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
      resolver: strong-removal
      delegation: true
      sealed: shared
plan: |
  calm 22s
  end 3m3.725s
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
  sample 3m1.5s
  script 1 collisions identity=98e15e1b009937e554b7ae8b5915171521672f89a53073cc2610b3649e2c8797 space=7a671fd76dc82316ae5fab946daf01733c345c5b53849fd271ff34b35562c451 apps="chat rights learn" users="204a697d3e8a3672a3c9161617018bfa46ed6d30e9c7a5f5813ee22f927d93c6 c2f8dbb1c541ab93efc3244cb1d0df8ae8eaceb52a78624335e58d60a675ba66 28fd19a6ed4850bc3652e43ac01f753ba20ab71df839294f869f182bd4e423d0 30eeea40b24899c81fffd791dcf21d97f1deaebd65a948196889186057cbbd76 9f9bd982cea64f5b70fc67b604ad05f850995456261bbe8823107c7bf7da269f 23d680030a91c310c68bd6875627182a4bce01943e2f8c80e8fd9e784bbc8815 7031600e7ca34f1248e4d8da0c40fd5078393fe5c96d559b0bd37156b8f05daf" common=8792371189301248183 together=14.899s times="7.557s 14.342s 14.899s" release=6
  script 8 collisions identity=49be6be929d2b5f9609209099ebed74b3d8224c7e810a3d1063781ddede54562 space=7a671fd76dc82316ae5fab946daf01733c345c5b53849fd271ff34b35562c451 apps="chat rights learn" users="204a697d3e8a3672a3c9161617018bfa46ed6d30e9c7a5f5813ee22f927d93c6 c2f8dbb1c541ab93efc3244cb1d0df8ae8eaceb52a78624335e58d60a675ba66 28fd19a6ed4850bc3652e43ac01f753ba20ab71df839294f869f182bd4e423d0 30eeea40b24899c81fffd791dcf21d97f1deaebd65a948196889186057cbbd76 9f9bd982cea64f5b70fc67b604ad05f850995456261bbe8823107c7bf7da269f 23d680030a91c310c68bd6875627182a4bce01943e2f8c80e8fd9e784bbc8815 7031600e7ca34f1248e4d8da0c40fd5078393fe5c96d559b0bd37156b8f05daf" common=8792371189301248183 together=14.899s times="2.129s 2.584s 3.319s 5.168s 9.768s 10.087s 13.169s 14.899s 15.829s 17.377s 17.866s" release=6
  script 3 collisions identity=a5524887e414675b31db2f5dfdd6c81eac9b3f4f066df61cda6e425ff0a7d8f1 space=7a671fd76dc82316ae5fab946daf01733c345c5b53849fd271ff34b35562c451 apps="chat rights learn" users="204a697d3e8a3672a3c9161617018bfa46ed6d30e9c7a5f5813ee22f927d93c6 c2f8dbb1c541ab93efc3244cb1d0df8ae8eaceb52a78624335e58d60a675ba66 28fd19a6ed4850bc3652e43ac01f753ba20ab71df839294f869f182bd4e423d0 30eeea40b24899c81fffd791dcf21d97f1deaebd65a948196889186057cbbd76 9f9bd982cea64f5b70fc67b604ad05f850995456261bbe8823107c7bf7da269f 23d680030a91c310c68bd6875627182a4bce01943e2f8c80e8fd9e784bbc8815 7031600e7ca34f1248e4d8da0c40fd5078393fe5c96d559b0bd37156b8f05daf" common=8792371189301248183 together=14.899s times="8.621s 9.738s 13.772s 14.899s" release=6
  script 4 collisions identity=1665ec93383d00425035901daef195aa39698fe645f336a08ae7f12949add8fc space=7a671fd76dc82316ae5fab946daf01733c345c5b53849fd271ff34b35562c451 apps="chat rights learn" users="204a697d3e8a3672a3c9161617018bfa46ed6d30e9c7a5f5813ee22f927d93c6 c2f8dbb1c541ab93efc3244cb1d0df8ae8eaceb52a78624335e58d60a675ba66 28fd19a6ed4850bc3652e43ac01f753ba20ab71df839294f869f182bd4e423d0 30eeea40b24899c81fffd791dcf21d97f1deaebd65a948196889186057cbbd76 9f9bd982cea64f5b70fc67b604ad05f850995456261bbe8823107c7bf7da269f 23d680030a91c310c68bd6875627182a4bce01943e2f8c80e8fd9e784bbc8815 7031600e7ca34f1248e4d8da0c40fd5078393fe5c96d559b0bd37156b8f05daf" common=8792371189301248183 together=14.899s times="4.608s 5.459s 9.089s 11.059s 13.144s 14.899s 19.437s" release=6
  script 7 collisions identity=6bdf9024af997c7cbb5ecec155cd8ebc8716c1cd53d08221ea618ea4c465f159 space=7a671fd76dc82316ae5fab946daf01733c345c5b53849fd271ff34b35562c451 apps="chat rights learn" users="204a697d3e8a3672a3c9161617018bfa46ed6d30e9c7a5f5813ee22f927d93c6 c2f8dbb1c541ab93efc3244cb1d0df8ae8eaceb52a78624335e58d60a675ba66 28fd19a6ed4850bc3652e43ac01f753ba20ab71df839294f869f182bd4e423d0 30eeea40b24899c81fffd791dcf21d97f1deaebd65a948196889186057cbbd76 9f9bd982cea64f5b70fc67b604ad05f850995456261bbe8823107c7bf7da269f 23d680030a91c310c68bd6875627182a4bce01943e2f8c80e8fd9e784bbc8815 7031600e7ca34f1248e4d8da0c40fd5078393fe5c96d559b0bd37156b8f05daf" common=8792371189301248183 together=14.899s times="3.37s 5.502s 6.441s 9.833s 14.899s 17.533s 20.483s 21.318s 21.556s" release=6
  script 2 collisions identity=1501cb92c9e82391287e50abb693daf86b6a7968e8604e9008e4dc2ea07269bb space=7a671fd76dc82316ae5fab946daf01733c345c5b53849fd271ff34b35562c451 apps="chat rights learn" users="204a697d3e8a3672a3c9161617018bfa46ed6d30e9c7a5f5813ee22f927d93c6 c2f8dbb1c541ab93efc3244cb1d0df8ae8eaceb52a78624335e58d60a675ba66 28fd19a6ed4850bc3652e43ac01f753ba20ab71df839294f869f182bd4e423d0 30eeea40b24899c81fffd791dcf21d97f1deaebd65a948196889186057cbbd76 9f9bd982cea64f5b70fc67b604ad05f850995456261bbe8823107c7bf7da269f 23d680030a91c310c68bd6875627182a4bce01943e2f8c80e8fd9e784bbc8815 7031600e7ca34f1248e4d8da0c40fd5078393fe5c96d559b0bd37156b8f05daf" common=8792371189301248183 together=14.899s times="3.158s 5.163s 6.697s 7.639s 11.934s 13.013s 14.899s 17.737s 20.471s"
  script 5 collisions identity=52e29a8f6661e2ea373a4c81c740e428fab646ead0375348561a39dfd538691e space=7a671fd76dc82316ae5fab946daf01733c345c5b53849fd271ff34b35562c451 apps="chat rights learn" users="204a697d3e8a3672a3c9161617018bfa46ed6d30e9c7a5f5813ee22f927d93c6 c2f8dbb1c541ab93efc3244cb1d0df8ae8eaceb52a78624335e58d60a675ba66 28fd19a6ed4850bc3652e43ac01f753ba20ab71df839294f869f182bd4e423d0 30eeea40b24899c81fffd791dcf21d97f1deaebd65a948196889186057cbbd76 9f9bd982cea64f5b70fc67b604ad05f850995456261bbe8823107c7bf7da269f 23d680030a91c310c68bd6875627182a4bce01943e2f8c80e8fd9e784bbc8815 7031600e7ca34f1248e4d8da0c40fd5078393fe5c96d559b0bd37156b8f05daf" common=8792371189301248183 together=14.899s times="2.755s 5.418s 14.899s 15.902s 19.911s 20.65s"
  script 1 chat identity=98e15e1b009937e554b7ae8b5915171521672f89a53073cc2610b3649e2c8797 space=7a671fd76dc82316ae5fab946daf01733c345c5b53849fd271ff34b35562c451 opens=1 reacts=true watch=yes times="3.156s 4.353s 17.118s 18.225s" refile=0.09 canaries=yes
  script 8 chat identity=49be6be929d2b5f9609209099ebed74b3d8224c7e810a3d1063781ddede54562 space=7a671fd76dc82316ae5fab946daf01733c345c5b53849fd271ff34b35562c451 opens=0 reacts=true watch=yes times="4.224s 14.945s" refile=0.09 canaries=yes
  script 3 chat identity=a5524887e414675b31db2f5dfdd6c81eac9b3f4f066df61cda6e425ff0a7d8f1 space=7a671fd76dc82316ae5fab946daf01733c345c5b53849fd271ff34b35562c451 opens=0 reacts=true watch=yes times="3.43s 4.949s 11.914s 13.076s 13.093s 18.971s" refile=0.09 canaries=yes
  script 4 chat identity=1665ec93383d00425035901daef195aa39698fe645f336a08ae7f12949add8fc space=7a671fd76dc82316ae5fab946daf01733c345c5b53849fd271ff34b35562c451 opens=0 reacts=true watch=yes times="9.783s 10.88s" refile=0.09 canaries=yes
  script 7 chat identity=6bdf9024af997c7cbb5ecec155cd8ebc8716c1cd53d08221ea618ea4c465f159 space=7a671fd76dc82316ae5fab946daf01733c345c5b53849fd271ff34b35562c451 opens=0 reacts=true watch=yes times="4.539s 10.876s 10.935s 11.282s 11.638s 14.838s 16.721s 17.805s" refile=0.09 canaries=yes
  script 2 chat identity=1501cb92c9e82391287e50abb693daf86b6a7968e8604e9008e4dc2ea07269bb space=7a671fd76dc82316ae5fab946daf01733c345c5b53849fd271ff34b35562c451 opens=0 reacts=true watch=yes times="3.382s 9.857s 11.403s 12.057s 17.759s" refile=0.09 canaries=yes
  script 5 chat identity=52e29a8f6661e2ea373a4c81c740e428fab646ead0375348561a39dfd538691e space=7a671fd76dc82316ae5fab946daf01733c345c5b53849fd271ff34b35562c451 opens=0 reacts=true watch=yes times="2.161s 2.653s 20.4s 21.378s" refile=0.09 canaries=yes
  script 1 upgrade identity=98e15e1b009937e554b7ae8b5915171521672f89a53073cc2610b3649e2c8797 space=7a671fd76dc82316ae5fab946daf01733c345c5b53849fd271ff34b35562c451 times="5.07s 6.07s 7.07s 8.07s 9.07s 10.07s 11.07s 12.07s 13.07s 14.07s 15.07s 16.07s 17.07s 18.07s 19.07s 20.07s 21.07s" retention_ms=0
  script 8 upgrade identity=49be6be929d2b5f9609209099ebed74b3d8224c7e810a3d1063781ddede54562 space=7a671fd76dc82316ae5fab946daf01733c345c5b53849fd271ff34b35562c451 times="5.07s 6.07s 7.07s 8.07s 9.07s 10.07s 11.07s 12.07s 13.07s 14.07s 15.07s 16.07s 17.07s 18.07s 19.07s 20.07s 21.07s" retention_ms=0
  script 1 races identity=98e15e1b009937e554b7ae8b5915171521672f89a53073cc2610b3649e2c8797 space=7a671fd76dc82316ae5fab946daf01733c345c5b53849fd271ff34b35562c451 release=6 within=5ms spare=17.6s peers="8 3 4 7 2 5" devices="" times="5.395s 7.755s 14.2s 14.457s 18.07s 21.804s"
  script 8 races identity=49be6be929d2b5f9609209099ebed74b3d8224c7e810a3d1063781ddede54562 space=7a671fd76dc82316ae5fab946daf01733c345c5b53849fd271ff34b35562c451 release=6 within=5ms spare=17.6s peers="3 4 7 2 5 1" devices="" times="15.766s 16.867s"
  script 3 races identity=a5524887e414675b31db2f5dfdd6c81eac9b3f4f066df61cda6e425ff0a7d8f1 space=7a671fd76dc82316ae5fab946daf01733c345c5b53849fd271ff34b35562c451 release=6 within=5ms spare=17.6s peers="4 7 2 5 1 8" devices="" times="9.471s 15.75s"
  script 4 races identity=1665ec93383d00425035901daef195aa39698fe645f336a08ae7f12949add8fc space=7a671fd76dc82316ae5fab946daf01733c345c5b53849fd271ff34b35562c451 release=6 within=5ms spare=17.6s peers="7 2 5 1 8 3" devices="" times="4.392s 7.31s 8.427s 16.143s 16.641s"
  script 7 races identity=6bdf9024af997c7cbb5ecec155cd8ebc8716c1cd53d08221ea618ea4c465f159 space=7a671fd76dc82316ae5fab946daf01733c345c5b53849fd271ff34b35562c451 release=6 within=5ms spare=17.6s peers="2 5 1 8 3 4" devices="" times="4.167s 4.913s 13.639s 14.888s 20.181s"
  script 2 races identity=1501cb92c9e82391287e50abb693daf86b6a7968e8604e9008e4dc2ea07269bb space=7a671fd76dc82316ae5fab946daf01733c345c5b53849fd271ff34b35562c451 release=4 within=5ms spare=17.6s peers="5 1 8 3 4 7" devices="" times="5.09s 13.991s 18.605s"
  script 5 races identity=52e29a8f6661e2ea373a4c81c740e428fab646ead0375348561a39dfd538691e space=7a671fd76dc82316ae5fab946daf01733c345c5b53849fd271ff34b35562c451 release=4 within=5ms spare=17.6s peers="1 8 3 4 7 2" devices="" times="3.044s 7.583s"
  fault nat-rebinding 7.894574954s 12.894574954s hosts=1
  fault nat-rebinding 4.915493845s 9.915493845s hosts=2
  fault nat-rebinding 5.461874744s 10.461874744s hosts=4
  fault nat-rebinding 4.012438818s 9.012438818s hosts=5
  fault nat-rebinding 7.420934316s 12.420934316s hosts=7
  fault nat-rebinding 4.958960341s 9.958960341s hosts=9
  fault bad-disk 9.447434977s 9.826797572s hosts=3 records=0.54 are=vanished
  fault bad-disk 8.73574653s 9.07355491s hosts=4 records=0.54 are=vanished
