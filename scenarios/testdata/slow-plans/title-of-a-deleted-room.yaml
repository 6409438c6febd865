# The owner deletes a private room whose only member has left the space. The owner cannot read its title, so nobody may ask to erase
# it, and gone/not-stored must not expect that.
lgos-sim-plan: 1
seed: 1761031539471706
nodes: 11
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 11
  duration: 2m9.569s
  sample: 7.5s
  network:
    kind: lognormal
    jitter: 0.39
    loss: 0.02
    duplicate: 0.05
    reorder: 0.01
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
      device: phone
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 1 Mbit/s
      down: 1 Mbit/s
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: spares
      count: 1
      all: true
      beacon: true
    - name: beacons
      count: 3
      all: true
      role: member
      beacon: true
      service: true
  work:
    - kind: collisions
      groups:
        - owners
        - people
        - travellers
      apps:
        - index-search
        - messenger
        - rights
      operations: 109
      shared:
        - shared
      final: 1.0
    - kind: apps
      groups:
        - owners
        - people
        - travellers
      apps:
        - messenger
        - goals
      operations: 98
      agents: true
      canaries: true
      trash: 0.32
      erases: 0.18
      closes: 0.2
      assigns: 0.15
      tokens: true
      final: 0.5
    - kind: move
      by:
        - owners
      to:
        - spares
      at: 7.652s
    - kind: broadcasts
      groups:
        - people
      operations: 82
      begin: 13.259s
      every: 170ms
      bytes: 6097
    - kind: apps
      groups:
        - owners
        - travellers
      apps:
        - chat
      operations: 30
      canaries: true
      trash: 0.26
      erases: 0.21
      photos: 0.5
      tokens: true
      final: 1.0
  faults:
    - kind: torn-step
      groups:
        - beacons
      begin: 4.823s
      end: 18.681s
      restart:
        least: 50ms
        most: 2.181s
    - kind: offline
      groups:
        - travellers
      begin: 13.259s
      end: 27.259s
  node:
    kernel: 6
    limits:
      journal_waiting: 2
      reconcile_wanted: 1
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
  tail: 4m0s
  durable_why: in so small a run, one restart of an author can cost most of the replies
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 3
  charters:
    - space: project
      sealed: shared
      retention: 15s
plan: |
  calm 2m9.569s
  end 6m9.569s
  sample 7.5s
  sample 15s
  sample 28.353s
  sample 35.853s
  sample 50.853s
  sample 1m20.853s
  sample 2m0.422s
  sample 2m2.069s
  sample 2m9.569s
  sample 2m17.069s
  sample 2m24.569s
  sample 2m32.069s
  sample 2m39.569s
  sample 2m47.069s
  sample 2m54.569s
  sample 3m2.069s
  sample 3m9.569s
  sample 3m17.069s
  sample 3m24.569s
  sample 3m32.069s
  sample 3m39.569s
  sample 3m47.069s
  sample 3m54.569s
  sample 4m2.069s
  sample 4m9.569s
  sample 4m17.069s
  sample 4m24.569s
  sample 4m32.069s
  sample 4m39.569s
  sample 4m47.069s
  sample 4m54.569s
  sample 5m2.069s
  sample 5m12.580865853s
  sample 5m20.080865853s
  sample 5m35.080865853s
  sample 6m5.080865853s
  script 3 collisions identity=80552459d49314c3c1ad5263b3b6a8f2017f94baf6d374b27ba85a0cce033d32 space=25838e6a85ee5d2fdfd89fdbac806b9ad627d5dc923aac1e63a6c33922709008 apps="index-search messenger rights" users="1e9dd25f3add0177ded61868f18fab7e2260db1ec0b5bb541440b63cacc8f910 13ac31ea90ddfccaa244190ce9a0b8f0ffc23e1717724e47c069ccba0a41f03e 840a7601efb52cb568b00c4405dde696e44ffa423c9322b6f99a4a61014fc100 c9fb24d385f7dc1a875d6b5d12c67d6ff3c21a853a2004c484348065999e504b 862186864f604876185ca6a49710937eace62a157ff3e63d336c4831e2827d49 2a143995cf2ab0780fb2cc78a726b7138dcd21221ce7ef87f00316f3bd4a5239 ae80ab5f1505371de53e49d7ffa0cc5efcb8838c3250dcfde7a49a9d09ac8ec4" common=8908943087639778815 together="16.91s 20.237s 2m8.185s" times="2.196s 15.604s 16.91s 20.237s 2m3.778s 2m5.5s 2m6.152s 2m6.716s 2m8.185s" release=6 final=1 searchable=yes
  script 1 collisions identity=9647e869d2819afd332ce4b4169e6c5b96cbbd043135030f32e97ecacc1684a3 space=25838e6a85ee5d2fdfd89fdbac806b9ad627d5dc923aac1e63a6c33922709008 apps="index-search messenger rights" users="1e9dd25f3add0177ded61868f18fab7e2260db1ec0b5bb541440b63cacc8f910 13ac31ea90ddfccaa244190ce9a0b8f0ffc23e1717724e47c069ccba0a41f03e 840a7601efb52cb568b00c4405dde696e44ffa423c9322b6f99a4a61014fc100 c9fb24d385f7dc1a875d6b5d12c67d6ff3c21a853a2004c484348065999e504b 862186864f604876185ca6a49710937eace62a157ff3e63d336c4831e2827d49 2a143995cf2ab0780fb2cc78a726b7138dcd21221ce7ef87f00316f3bd4a5239 ae80ab5f1505371de53e49d7ffa0cc5efcb8838c3250dcfde7a49a9d09ac8ec4" common=8908943087639778815 together="16.91s 20.237s 2m8.185s" times="2.866s 3.258s 5.782s 6.666s 8.594s 13.068s 13.741s 15.701s 15.997s 16.91s 18.137s 20.237s 20.593s 2m0.486s 2m2.509s 2m4.088s 2m7.391s 2m8.185s 2m9.257s" release=6 final=1 searchable=yes
  script 8 collisions identity=f4893e25cbd880fa5c319a4f92ff84a9a669e3e4e0436d533630930fdefeb33a space=25838e6a85ee5d2fdfd89fdbac806b9ad627d5dc923aac1e63a6c33922709008 apps="index-search messenger rights" users="1e9dd25f3add0177ded61868f18fab7e2260db1ec0b5bb541440b63cacc8f910 13ac31ea90ddfccaa244190ce9a0b8f0ffc23e1717724e47c069ccba0a41f03e 840a7601efb52cb568b00c4405dde696e44ffa423c9322b6f99a4a61014fc100 c9fb24d385f7dc1a875d6b5d12c67d6ff3c21a853a2004c484348065999e504b 862186864f604876185ca6a49710937eace62a157ff3e63d336c4831e2827d49 2a143995cf2ab0780fb2cc78a726b7138dcd21221ce7ef87f00316f3bd4a5239 ae80ab5f1505371de53e49d7ffa0cc5efcb8838c3250dcfde7a49a9d09ac8ec4" common=8908943087639778815 together="16.91s 20.237s 2m8.185s" times="6.402s 7.779s 8.651s 16.91s 18.381s 20.018s 20.237s 2m1.158s 2m3.062s 2m3.679s 2m7.181s 2m8.185s 2m8.708s 2m8.788s" release=6 final=1 searchable=yes
  script 11 collisions identity=90640a089ddc032336d8d04fd85d97017d668af639d1b7b9a8a4e9087b527c17 space=25838e6a85ee5d2fdfd89fdbac806b9ad627d5dc923aac1e63a6c33922709008 apps="index-search messenger rights" users="1e9dd25f3add0177ded61868f18fab7e2260db1ec0b5bb541440b63cacc8f910 13ac31ea90ddfccaa244190ce9a0b8f0ffc23e1717724e47c069ccba0a41f03e 840a7601efb52cb568b00c4405dde696e44ffa423c9322b6f99a4a61014fc100 c9fb24d385f7dc1a875d6b5d12c67d6ff3c21a853a2004c484348065999e504b 862186864f604876185ca6a49710937eace62a157ff3e63d336c4831e2827d49 2a143995cf2ab0780fb2cc78a726b7138dcd21221ce7ef87f00316f3bd4a5239 ae80ab5f1505371de53e49d7ffa0cc5efcb8838c3250dcfde7a49a9d09ac8ec4" common=8908943087639778815 together="16.91s 20.237s 2m8.185s" times="2.963s 3.667s 6.483s 11.635s 13.629s 16.91s 18.215s 18.437s 20.237s 2m2.328s 2m2.585s 2m8.185s 2m8.617s" release=6 final=1 searchable=yes
  script 9 collisions identity=b66b17f100b14b0b0462bfbe9a79c3c242cf8047c7c3122288cb421c91272175 space=25838e6a85ee5d2fdfd89fdbac806b9ad627d5dc923aac1e63a6c33922709008 apps="index-search messenger rights" users="1e9dd25f3add0177ded61868f18fab7e2260db1ec0b5bb541440b63cacc8f910 13ac31ea90ddfccaa244190ce9a0b8f0ffc23e1717724e47c069ccba0a41f03e 840a7601efb52cb568b00c4405dde696e44ffa423c9322b6f99a4a61014fc100 c9fb24d385f7dc1a875d6b5d12c67d6ff3c21a853a2004c484348065999e504b 862186864f604876185ca6a49710937eace62a157ff3e63d336c4831e2827d49 2a143995cf2ab0780fb2cc78a726b7138dcd21221ce7ef87f00316f3bd4a5239 ae80ab5f1505371de53e49d7ffa0cc5efcb8838c3250dcfde7a49a9d09ac8ec4" common=8908943087639778815 together="16.91s 20.237s 2m8.185s" times="3.841s 9.139s 9.458s 12.3s 14.752s 16.91s 18.232s 19.829s 20.237s 2m1.632s 2m2.457s 2m3.189s 2m5.599s 2m7.752s 2m8.185s 2m9.277s" release=6 final=1 searchable=yes
  script 4 collisions identity=7b8567b8be34441dfd21b7788f88c96e817fc0d2e2090351b4cbebbd3cf8d0c0 space=25838e6a85ee5d2fdfd89fdbac806b9ad627d5dc923aac1e63a6c33922709008 apps="index-search messenger rights" users="1e9dd25f3add0177ded61868f18fab7e2260db1ec0b5bb541440b63cacc8f910 13ac31ea90ddfccaa244190ce9a0b8f0ffc23e1717724e47c069ccba0a41f03e 840a7601efb52cb568b00c4405dde696e44ffa423c9322b6f99a4a61014fc100 c9fb24d385f7dc1a875d6b5d12c67d6ff3c21a853a2004c484348065999e504b 862186864f604876185ca6a49710937eace62a157ff3e63d336c4831e2827d49 2a143995cf2ab0780fb2cc78a726b7138dcd21221ce7ef87f00316f3bd4a5239 ae80ab5f1505371de53e49d7ffa0cc5efcb8838c3250dcfde7a49a9d09ac8ec4" common=8908943087639778815 together="16.91s 20.237s 2m8.185s" times="8.243s 8.767s 11.672s 12.906s 16.398s 16.91s 17.382s 17.751s 20.237s 2m1.046s 2m1.305s 2m1.534s 2m5.251s 2m8.185s" release=6 final=1 visitors="80552459d49314c3c1ad5263b3b6a8f2017f94baf6d374b27ba85a0cce033d32 9647e869d2819afd332ce4b4169e6c5b96cbbd043135030f32e97ecacc1684a3 f4893e25cbd880fa5c319a4f92ff84a9a669e3e4e0436d533630930fdefeb33a 90640a089ddc032336d8d04fd85d97017d668af639d1b7b9a8a4e9087b527c17 b66b17f100b14b0b0462bfbe9a79c3c242cf8047c7c3122288cb421c91272175" searchable=yes
  script 10 collisions identity=8b02f7d9bc298639caed0e85073acbc37206307044b0fc664441cbe980a1b440 space=25838e6a85ee5d2fdfd89fdbac806b9ad627d5dc923aac1e63a6c33922709008 apps="index-search messenger rights" users="1e9dd25f3add0177ded61868f18fab7e2260db1ec0b5bb541440b63cacc8f910 13ac31ea90ddfccaa244190ce9a0b8f0ffc23e1717724e47c069ccba0a41f03e 840a7601efb52cb568b00c4405dde696e44ffa423c9322b6f99a4a61014fc100 c9fb24d385f7dc1a875d6b5d12c67d6ff3c21a853a2004c484348065999e504b 862186864f604876185ca6a49710937eace62a157ff3e63d336c4831e2827d49 2a143995cf2ab0780fb2cc78a726b7138dcd21221ce7ef87f00316f3bd4a5239 ae80ab5f1505371de53e49d7ffa0cc5efcb8838c3250dcfde7a49a9d09ac8ec4" common=8908943087639778815 together="16.91s 20.237s 2m8.185s" times="3.519s 6.487s 7.781s 7.826s 8.759s 9.235s 12.58s 16.513s 16.91s 18.185s 20.237s 2m1.096s 2m1.491s 2m4.361s 2m6.048s 2m6.971s 2m8.185s 2m8.505s" release=6 final=1 visitors="80552459d49314c3c1ad5263b3b6a8f2017f94baf6d374b27ba85a0cce033d32 9647e869d2819afd332ce4b4169e6c5b96cbbd043135030f32e97ecacc1684a3 f4893e25cbd880fa5c319a4f92ff84a9a669e3e4e0436d533630930fdefeb33a 90640a089ddc032336d8d04fd85d97017d668af639d1b7b9a8a4e9087b527c17 b66b17f100b14b0b0462bfbe9a79c3c242cf8047c7c3122288cb421c91272175" searchable=yes
  script 3 apps identity=80552459d49314c3c1ad5263b3b6a8f2017f94baf6d374b27ba85a0cce033d32 space=25838e6a85ee5d2fdfd89fdbac806b9ad627d5dc923aac1e63a6c33922709008 apps="messenger goals" role=owner others="13ac31ea90ddfccaa244190ce9a0b8f0ffc23e1717724e47c069ccba0a41f03e 840a7601efb52cb568b00c4405dde696e44ffa423c9322b6f99a4a61014fc100 c9fb24d385f7dc1a875d6b5d12c67d6ff3c21a853a2004c484348065999e504b 862186864f604876185ca6a49710937eace62a157ff3e63d336c4831e2827d49" first=true agents=true byzantine=false canaries=yes times="2.133s 2.471s 3.317s 6.331s 8.919s 9.554s 10.142s 11.251s 12.181s 14.072s 14.87s 16.365s 17.384s 17.791s 20.784s 2m1.237s 2m1.659s 2m1.762s 2m2.097s 2m5.2s 2m7.287s 2m7.613s 2m8.126s 2m8.511s 2m9.466s" final=0.5 trash=0.32 erases=0.18 closes=0.2 assigns=0.15 tokens=yes searchable=yes
  script 1 apps identity=9647e869d2819afd332ce4b4169e6c5b96cbbd043135030f32e97ecacc1684a3 space=25838e6a85ee5d2fdfd89fdbac806b9ad627d5dc923aac1e63a6c33922709008 apps="messenger goals" role=member others="840a7601efb52cb568b00c4405dde696e44ffa423c9322b6f99a4a61014fc100 c9fb24d385f7dc1a875d6b5d12c67d6ff3c21a853a2004c484348065999e504b 862186864f604876185ca6a49710937eace62a157ff3e63d336c4831e2827d49 1e9dd25f3add0177ded61868f18fab7e2260db1ec0b5bb541440b63cacc8f910" first=false agents=true byzantine=false canaries=yes times="5.822s 11.861s 13.136s 14.844s 16.202s 17.708s 19.507s 20.726s 2m2.475s 2m2.959s 2m3.85s 2m4.485s 2m5.26s 2m7.972s 2m8.753s 2m9.485s" final=0.5 trash=0.32 erases=0.18 closes=0.2 assigns=0.15 tokens=yes searchable=yes
  script 8 apps identity=f4893e25cbd880fa5c319a4f92ff84a9a669e3e4e0436d533630930fdefeb33a space=25838e6a85ee5d2fdfd89fdbac806b9ad627d5dc923aac1e63a6c33922709008 apps="messenger goals" role=member others="c9fb24d385f7dc1a875d6b5d12c67d6ff3c21a853a2004c484348065999e504b 862186864f604876185ca6a49710937eace62a157ff3e63d336c4831e2827d49 1e9dd25f3add0177ded61868f18fab7e2260db1ec0b5bb541440b63cacc8f910 13ac31ea90ddfccaa244190ce9a0b8f0ffc23e1717724e47c069ccba0a41f03e" first=false agents=true byzantine=false canaries=yes times="2.985s 8.689s 15.258s 15.408s 16.792s 17.862s 19.599s 19.769s 19.977s 2m5.131s 2m7.394s 2m8.278s 2m9.39s" final=0.5 trash=0.32 erases=0.18 closes=0.2 assigns=0.15 tokens=yes searchable=yes
  script 11 apps identity=90640a089ddc032336d8d04fd85d97017d668af639d1b7b9a8a4e9087b527c17 space=25838e6a85ee5d2fdfd89fdbac806b9ad627d5dc923aac1e63a6c33922709008 apps="messenger goals" role=member others="862186864f604876185ca6a49710937eace62a157ff3e63d336c4831e2827d49 1e9dd25f3add0177ded61868f18fab7e2260db1ec0b5bb541440b63cacc8f910 13ac31ea90ddfccaa244190ce9a0b8f0ffc23e1717724e47c069ccba0a41f03e 840a7601efb52cb568b00c4405dde696e44ffa423c9322b6f99a4a61014fc100" first=false agents=true byzantine=false canaries=yes times="3.487s 5.075s 5.616s 7.98s 8.284s 10.246s 12.194s 12.543s 17.583s 17.972s 18.138s 18.887s 2m1.291s 2m1.548s 2m2.072s 2m2.472s 2m4.554s 2m7.365s 2m9.384s 2m9.451s" final=0.5 trash=0.32 erases=0.18 closes=0.2 assigns=0.15 tokens=yes searchable=yes
  script 9 apps identity=b66b17f100b14b0b0462bfbe9a79c3c242cf8047c7c3122288cb421c91272175 space=25838e6a85ee5d2fdfd89fdbac806b9ad627d5dc923aac1e63a6c33922709008 apps="messenger goals" role=member others="1e9dd25f3add0177ded61868f18fab7e2260db1ec0b5bb541440b63cacc8f910 13ac31ea90ddfccaa244190ce9a0b8f0ffc23e1717724e47c069ccba0a41f03e 840a7601efb52cb568b00c4405dde696e44ffa423c9322b6f99a4a61014fc100 c9fb24d385f7dc1a875d6b5d12c67d6ff3c21a853a2004c484348065999e504b" first=false agents=true byzantine=false canaries=yes times="2.062s 3.571s 4.594s 5.503s 5.907s 6.117s 6.478s 6.602s 6.706s 8.712s 9.975s 10.403s 10.836s 11.313s 12.252s 14.165s 15.232s 15.612s 16.837s 18.554s 19.702s 19.999s 2m3.343s 2m4.655s" final=0.5 trash=0.32 erases=0.18 closes=0.2 assigns=0.15 tokens=yes searchable=yes
  script 3 move identity=80552459d49314c3c1ad5263b3b6a8f2017f94baf6d374b27ba85a0cce033d32 space=25838e6a85ee5d2fdfd89fdbac806b9ad627d5dc923aac1e63a6c33922709008 times=7.652s to=7 acks=1 searchable=yes
  script 1 broadcasts identity=9647e869d2819afd332ce4b4169e6c5b96cbbd043135030f32e97ecacc1684a3 space=25838e6a85ee5d2fdfd89fdbac806b9ad627d5dc923aac1e63a6c33922709008 times="14.279s 15.129s 15.299s 15.809s 15.979s 16.149s 16.319s 16.659s 16.999s 17.849s 18.189s 18.359s 18.529s 18.699s 19.039s 20.569s 20.739s 2m0.478s 2m0.648s 2m2.008s 2m2.688s 2m3.878s 2m4.218s 2m4.388s 2m5.408s 2m6.258s 2m6.428s" bytes=6097 searchable=yes
  script 8 broadcasts identity=f4893e25cbd880fa5c319a4f92ff84a9a669e3e4e0436d533630930fdefeb33a space=25838e6a85ee5d2fdfd89fdbac806b9ad627d5dc923aac1e63a6c33922709008 times="13.259s 13.429s 13.939s 14.449s 14.959s 15.469s 16.829s 17.169s 17.509s 17.679s 18.869s 19.719s 20.229s 2m0.818s 2m0.988s 2m1.158s 2m1.328s 2m2.178s 2m2.348s 2m3.028s 2m3.708s 2m4.048s 2m4.898s 2m5.068s 2m5.578s 2m5.748s 2m6.088s" bytes=6097 searchable=yes
  script 11 broadcasts identity=90640a089ddc032336d8d04fd85d97017d668af639d1b7b9a8a4e9087b527c17 space=25838e6a85ee5d2fdfd89fdbac806b9ad627d5dc923aac1e63a6c33922709008 times="13.599s 13.769s 14.109s 14.619s 14.789s 15.639s 16.489s 17.339s 18.019s 19.209s 19.379s 19.549s 19.889s 20.059s 20.399s 2m1.498s 2m1.668s 2m1.838s 2m2.518s 2m2.858s 2m3.198s 2m3.368s 2m3.538s 2m4.558s 2m4.728s 2m5.238s 2m5.918s 2m6.598s" bytes=6097 searchable=yes
  script 3 apps identity=80552459d49314c3c1ad5263b3b6a8f2017f94baf6d374b27ba85a0cce033d32 space=25838e6a85ee5d2fdfd89fdbac806b9ad627d5dc923aac1e63a6c33922709008 apps=chat role=owner others=862186864f604876185ca6a49710937eace62a157ff3e63d336c4831e2827d49 first=true agents=false byzantine=false canaries=yes times="4.31s 4.535s 8.706s 10.139s 11.823s 2m1.066s 2m2.564s 2m4.834s 2m8.488s" final=1 trash=0.26 erases=0.21 photos=0.5 tokens=yes searchable=yes
  script 9 apps identity=b66b17f100b14b0b0462bfbe9a79c3c242cf8047c7c3122288cb421c91272175 space=25838e6a85ee5d2fdfd89fdbac806b9ad627d5dc923aac1e63a6c33922709008 apps=chat role=member others=1e9dd25f3add0177ded61868f18fab7e2260db1ec0b5bb541440b63cacc8f910 first=false agents=false byzantine=false canaries=yes times="2.649s 2.837s 3.186s 3.556s 4.266s 5.415s 6.658s 6.843s 8.655s 9.665s 10.516s 10.647s 13.694s 14.234s 14.933s 15.528s 17.795s 2m5.882s 2m6.218s 2m8.428s 2m8.765s" final=1 trash=0.26 erases=0.21 photos=0.5 tokens=yes searchable=yes
  fault torn-step 11.385413295s 18.314413295s hosts=2 restart=258.205259ms
  fault torn-step 6.887376563s 13.816376563s hosts=5 restart=1.565122904s
  fault torn-step 8.03540225s 14.96440225s hosts=6 restart=244.705674ms
  fault offline 13.259s 2m6.828s from=9 to=1-11
