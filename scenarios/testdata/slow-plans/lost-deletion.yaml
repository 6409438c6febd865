lgos-sim-plan: 1
seed: 3807357838123138
nodes: 10
device: ""
scenario:
  name: generated
  about: A damaged disk loses the only copy of a deletion, so that no host can release the file.
  nodes: 10
  duration: 9s
  sample: 2.25s
  network:
    kind: fixed
    latency: 7ms
    jitter: 0.15
    congestion: true
    transport: webrtc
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
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      beacon: true
      liar:
        kind: amnesiac
    - name: beacons
      count: 3
      all: true
      beacon: true
  work:
    - kind: collisions
      groups:
        - owners
        - people
      apps:
        - media
        - goals
        - subscription
      operations: 47
      shared:
        - shared
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - hub
        - chat
      operations: 106
      deletes: 0.21
  faults:
    - kind: offline
      groups:
        - liars
        - owners
      begin: 4.683s
      end: 7.332s
    - kind: offline
      share: 0.57
      begin: 1.889s
      end: 6.986s
    - kind: bad-disk
      share: 0.32
      begin: 4.178s
      end: 8.367s
      records: 0.32
      restart:
        least: 50ms
        most: 462ms
  node:
    kernel: 5
    strategy: gossipsub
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
    - checker: migration
      why: a generated scenario need not give it anything to check
    - checker: history
      why: a generated scenario need not give it anything to check
  tail: 10m0s
  durable_why: in so small a run, one restart of an author can cost most of the replies
  placements:
    - space: project
      "on":
        - beacons
        - liars
      beacons: 4
  charters:
    - space: project
plan: |
  calm 9s
  end 10m9s
  sample 2.25s
  sample 4.5s
  sample 6.75s
  sample 9s
  sample 11.25s
  sample 13.5s
  sample 15.75s
  sample 18s
  sample 20.25s
  sample 22.5s
  sample 24.75s
  sample 27s
  sample 29.25s
  sample 31.5s
  sample 33.75s
  sample 36s
  sample 38.25s
  sample 40.5s
  sample 42.75s
  sample 45s
  sample 47.25s
  sample 49.5s
  sample 51.75s
  sample 54s
  sample 56.25s
  sample 58.5s
  sample 1m0.75s
  sample 1m3s
  sample 1m5.25s
  sample 1m7.5s
  sample 1m9.75s
  sample 1m12s
  sample 1m14.25s
  sample 1m16.5s
  sample 1m18.75s
  sample 1m21s
  sample 1m23.84925s
  sample 1m26.09925s
  sample 1m30.59925s
  sample 1m39.59925s
  sample 1m57.59925s
  sample 2m33.59925s
  sample 3m45.59925s
  sample 6m9.59925s
  script 4 collisions identity=d45cc04749f782b079c35d45c9499ef0203bff83cfb3909909a00b1d931d5900 space=df749c5e67dafef5d92f0f5ea44edf9c7e45854a8f783523afe105c6c01b9405 apps="media goals subscription" users="6f309d2608360df9d2f4e34a9b317aaacdf6d605e75c7bd9f61a6d582fbbdb51 7db7661dc53144ae37d5015d6300977e619159137e13e92ceee314925a721873 6239e88d8068719d0355971a2e2024dd15b977fc275b90cfec2976b0191c4909 a7b69124837f3596ea276a3ad6ecc28864a1ac09a756321231a13ec295baa35d 81318a8eecb0c6ef8e2f54386954da6b0c4c9b9f60456e7a164011f2305ff42e 9d90239b010825e23d0d008d65e83a17b02922a120aa1f7a34cf9d88ad6a00c1" common=5355966352682691936 together=3.411s times="3.411s 5.612s 7.84s 8.247s 8.304s"
  script 6 collisions identity=1e39f8c016d232936e5fdb23bc0cca0b800ca7b960663c5fb695221cbc9d7924 space=df749c5e67dafef5d92f0f5ea44edf9c7e45854a8f783523afe105c6c01b9405 apps="media goals subscription" users="6f309d2608360df9d2f4e34a9b317aaacdf6d605e75c7bd9f61a6d582fbbdb51 7db7661dc53144ae37d5015d6300977e619159137e13e92ceee314925a721873 6239e88d8068719d0355971a2e2024dd15b977fc275b90cfec2976b0191c4909 a7b69124837f3596ea276a3ad6ecc28864a1ac09a756321231a13ec295baa35d 81318a8eecb0c6ef8e2f54386954da6b0c4c9b9f60456e7a164011f2305ff42e 9d90239b010825e23d0d008d65e83a17b02922a120aa1f7a34cf9d88ad6a00c1" common=5355966352682691936 together=3.411s times="2.302s 3.039s 3.411s 3.71s 3.988s 5.123s 5.986s 6.923s 7.18s 7.296s 8.861s"
  script 3 collisions identity=42f776ebaabf2feecf674fd6543de952123fbc91718b8cd3c690c6a08cf305c8 space=df749c5e67dafef5d92f0f5ea44edf9c7e45854a8f783523afe105c6c01b9405 apps="media goals subscription" users="6f309d2608360df9d2f4e34a9b317aaacdf6d605e75c7bd9f61a6d582fbbdb51 7db7661dc53144ae37d5015d6300977e619159137e13e92ceee314925a721873 6239e88d8068719d0355971a2e2024dd15b977fc275b90cfec2976b0191c4909 a7b69124837f3596ea276a3ad6ecc28864a1ac09a756321231a13ec295baa35d 81318a8eecb0c6ef8e2f54386954da6b0c4c9b9f60456e7a164011f2305ff42e 9d90239b010825e23d0d008d65e83a17b02922a120aa1f7a34cf9d88ad6a00c1" common=5355966352682691936 together=3.411s times="2.81s 2.861s 3.152s 3.411s 4.243s 4.427s 6.489s"
  script 9 collisions identity=2811319fda04e717fab028a3d2cc907adeb2e3e9e7a5d3dd1a0518bf3d36cb3b space=df749c5e67dafef5d92f0f5ea44edf9c7e45854a8f783523afe105c6c01b9405 apps="media goals subscription" users="6f309d2608360df9d2f4e34a9b317aaacdf6d605e75c7bd9f61a6d582fbbdb51 7db7661dc53144ae37d5015d6300977e619159137e13e92ceee314925a721873 6239e88d8068719d0355971a2e2024dd15b977fc275b90cfec2976b0191c4909 a7b69124837f3596ea276a3ad6ecc28864a1ac09a756321231a13ec295baa35d 81318a8eecb0c6ef8e2f54386954da6b0c4c9b9f60456e7a164011f2305ff42e 9d90239b010825e23d0d008d65e83a17b02922a120aa1f7a34cf9d88ad6a00c1" common=5355966352682691936 together=3.411s times="3.411s 4.787s"
  script 7 collisions identity=8081d0319567ae99a99721105b1670c2209114fea75c7a613ce9431065365626 space=df749c5e67dafef5d92f0f5ea44edf9c7e45854a8f783523afe105c6c01b9405 apps="media goals subscription" users="6f309d2608360df9d2f4e34a9b317aaacdf6d605e75c7bd9f61a6d582fbbdb51 7db7661dc53144ae37d5015d6300977e619159137e13e92ceee314925a721873 6239e88d8068719d0355971a2e2024dd15b977fc275b90cfec2976b0191c4909 a7b69124837f3596ea276a3ad6ecc28864a1ac09a756321231a13ec295baa35d 81318a8eecb0c6ef8e2f54386954da6b0c4c9b9f60456e7a164011f2305ff42e 9d90239b010825e23d0d008d65e83a17b02922a120aa1f7a34cf9d88ad6a00c1" common=5355966352682691936 together=3.411s times="3.411s 4.353s 4.847s 5.793s 5.897s 6.164s 7.992s" visitors="d45cc04749f782b079c35d45c9499ef0203bff83cfb3909909a00b1d931d5900 1e39f8c016d232936e5fdb23bc0cca0b800ca7b960663c5fb695221cbc9d7924 42f776ebaabf2feecf674fd6543de952123fbc91718b8cd3c690c6a08cf305c8 2811319fda04e717fab028a3d2cc907adeb2e3e9e7a5d3dd1a0518bf3d36cb3b"
  script 8 collisions identity=0f2f22c8496d640678aa2238a4244e366f668c3ac48641510737b427377383e4 space=df749c5e67dafef5d92f0f5ea44edf9c7e45854a8f783523afe105c6c01b9405 apps="media goals subscription" users="6f309d2608360df9d2f4e34a9b317aaacdf6d605e75c7bd9f61a6d582fbbdb51 7db7661dc53144ae37d5015d6300977e619159137e13e92ceee314925a721873 6239e88d8068719d0355971a2e2024dd15b977fc275b90cfec2976b0191c4909 a7b69124837f3596ea276a3ad6ecc28864a1ac09a756321231a13ec295baa35d 81318a8eecb0c6ef8e2f54386954da6b0c4c9b9f60456e7a164011f2305ff42e 9d90239b010825e23d0d008d65e83a17b02922a120aa1f7a34cf9d88ad6a00c1" common=5355966352682691936 together=3.411s times="2.662s 3.411s 3.483s 4.097s 4.595s 5.772s 6.043s 6.37s 7.789s 7.817s" visitors="d45cc04749f782b079c35d45c9499ef0203bff83cfb3909909a00b1d931d5900 1e39f8c016d232936e5fdb23bc0cca0b800ca7b960663c5fb695221cbc9d7924 42f776ebaabf2feecf674fd6543de952123fbc91718b8cd3c690c6a08cf305c8 2811319fda04e717fab028a3d2cc907adeb2e3e9e7a5d3dd1a0518bf3d36cb3b"
  script 4 apps identity=d45cc04749f782b079c35d45c9499ef0203bff83cfb3909909a00b1d931d5900 space=df749c5e67dafef5d92f0f5ea44edf9c7e45854a8f783523afe105c6c01b9405 apps="hub chat" role=owner others="7db7661dc53144ae37d5015d6300977e619159137e13e92ceee314925a721873 6239e88d8068719d0355971a2e2024dd15b977fc275b90cfec2976b0191c4909 a7b69124837f3596ea276a3ad6ecc28864a1ac09a756321231a13ec295baa35d" first=true agents=false byzantine=false canaries=no times="2.021s 3.085s 3.29s 3.65s 3.954s 4.099s 4.1s 4.339s 4.583s 4.92s 5.434s 5.593s 5.653s 5.929s 6.174s 6.834s 7.179s 7.604s 8.038s 8.133s 8.485s 8.764s 8.911s" deletes=0.21
  script 6 apps identity=1e39f8c016d232936e5fdb23bc0cca0b800ca7b960663c5fb695221cbc9d7924 space=df749c5e67dafef5d92f0f5ea44edf9c7e45854a8f783523afe105c6c01b9405 apps="hub chat" role=owner others="6239e88d8068719d0355971a2e2024dd15b977fc275b90cfec2976b0191c4909 a7b69124837f3596ea276a3ad6ecc28864a1ac09a756321231a13ec295baa35d 6f309d2608360df9d2f4e34a9b317aaacdf6d605e75c7bd9f61a6d582fbbdb51" first=false agents=false byzantine=false canaries=no times="2.011s 2.294s 2.459s 2.73s 2.735s 2.748s 2.782s 2.888s 4.211s 5.052s 5.152s 5.168s 5.466s 5.637s 6.105s 6.236s 6.444s 6.514s 6.514s 6.63s 7.122s 7.302s 7.548s 8.042s 8.148s 8.276s 8.37s 8.422s 8.558s" deletes=0.21
  script 3 apps identity=42f776ebaabf2feecf674fd6543de952123fbc91718b8cd3c690c6a08cf305c8 space=df749c5e67dafef5d92f0f5ea44edf9c7e45854a8f783523afe105c6c01b9405 apps="hub chat" role=member others="a7b69124837f3596ea276a3ad6ecc28864a1ac09a756321231a13ec295baa35d 6f309d2608360df9d2f4e34a9b317aaacdf6d605e75c7bd9f61a6d582fbbdb51 7db7661dc53144ae37d5015d6300977e619159137e13e92ceee314925a721873" first=false agents=false byzantine=false canaries=no times="2.05s 2.208s 2.731s 2.764s 3.423s 3.874s 3.888s 3.989s 4.074s 4.341s 4.528s 5.317s 5.365s 5.75s 6.451s 6.638s 6.747s 6.838s 7.102s 7.336s 7.457s 7.683s 7.706s 7.755s 7.858s 7.934s 8.586s 8.593s 8.838s 8.967s" deletes=0.21
  script 9 apps identity=2811319fda04e717fab028a3d2cc907adeb2e3e9e7a5d3dd1a0518bf3d36cb3b space=df749c5e67dafef5d92f0f5ea44edf9c7e45854a8f783523afe105c6c01b9405 apps="hub chat" role=member others="6f309d2608360df9d2f4e34a9b317aaacdf6d605e75c7bd9f61a6d582fbbdb51 7db7661dc53144ae37d5015d6300977e619159137e13e92ceee314925a721873 6239e88d8068719d0355971a2e2024dd15b977fc275b90cfec2976b0191c4909" first=false agents=false byzantine=false canaries=no times="2.329s 2.665s 2.795s 3.178s 4.478s 4.481s 5.134s 5.29s 5.335s 5.41s 5.688s 6.35s 6.494s 6.959s 7.226s 7.24s 7.586s 7.774s 7.883s 7.907s 8.154s 8.384s 8.554s 8.596s" deletes=0.21
  fault offline 4.683s 7.332s from=4,6,10 to=1-10
  fault offline 1.889s 6.986s from=4-8,10 to=1-10
  fault bad-disk 6.426590342s 6.855210024s hosts=3 records=0.32
  fault bad-disk 6.097452353s 6.481350095s hosts=6 records=0.32
  fault bad-disk 7.563558829s 7.85539621s hosts=8 records=0.32
