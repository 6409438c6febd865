# Right: tasks that share slow links wait for send credit, and do not fill a connection's buffer.
lgos-sim-plan: 1
seed: 2804691195097335
nodes: 10
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 10
  duration: 16s
  sample: 4s
  network:
    kind: regions
    jitter: 0.03
    loss: 0.02
    congestion: true
    transport: webrtc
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
    - name: phones
      count: 2
      all: true
      device: laptop
  work:
    - kind: collisions
      groups:
        - owners
        - people
        - phones
      apps:
        - messenger
        - learn
      operations: 107
      shared:
        - shared
    - kind: tasks
      workers:
        - people
      validators:
        - validators
      requesters:
        - owners
      tasks: 48
      burst: 8
      size: 30000
      kernels:
        - prefixsum.u32
      verify:
        - quorum
      quorum: 3
      priorities:
        - 0
        - 4
        - 9
      deadline: 3m0s
    - kind: chat
      groups:
        - owners
        - people
        - phones
      operations: 43
      channels: 1
      twice: 0.12
    - kind: membership
      users:
        - owners
        - people
      devices:
        - phones
      strays: true
  faults:
    - kind: offline
      share: 0.34
      begin: 6.794s
      end: 9.373s
    - kind: bad-disk
      share: 0.59
      begin: 4.121s
      end: 7.375s
      records: 0.35
      restart:
        least: 50ms
        most: 934ms
  node:
    kernel: 6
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
  charters:
    - space: project
      retention: 1m0s
    - space: lobby
      retention: 1m0s
plan: |
  calm 16s
  end 3m43.50075s
  sample 4s
  sample 8s
  sample 12s
  sample 16s
  sample 20s
  sample 24s
  sample 28s
  sample 32s
  sample 36s
  sample 40s
  sample 44s
  sample 48s
  sample 52s
  sample 56s
  sample 1m0s
  sample 1m4s
  sample 1m8s
  sample 1m12s
  sample 1m16s
  sample 1m20s
  sample 1m24s
  sample 1m28s
  sample 1m32s
  sample 1m36s
  sample 1m40s
  script 1 collisions identity=cca4dd01c1f096244ea0db1cbbd74642fab5dbb89f63192d33c94d185d223647 space=f881fa4d2e544e999130a82be3ab604a65de455f5d5dfd2bbf2ce192c08ac4a1 apps="messenger learn" users="2a1093323891b34387e0014c6130ace22e7b66bc5b55511b52fa9a3ee6a334d2 60a74da6d7c4056d9ad7f3515fa688b4315d95478b9b0acc6ad7d66859cc7de0 7dd7d797a936bc09181210b1e1851ce15f40b8b501592cc01015ce6f1bedbdad d4acf3ae459c3a09bef3f3e072297a2a47d49bdd5bcd67ec48eb07ae7c07b175 f280e9befae4e23fff1eb164c095ad751cb0c093f38ac2ed8e50ae58a292c16f 67be3b640f8bcd8238bd19fe6d37e9e16ab9499944c18457f707f7e4667194b3 9f964c285e2c4b6767ceb49c34a0da2386eba66793d19bc45d0751d8a16097a7 a29654c025cb6617e26c8c2a9d5d940950b8fe8a2c1af32d98ac33d6f27e0a27" common=1772756891351289914 together="3.427s 11.759s" times="2.256s 3.427s 4.087s 6.228s 11.142s 11.656s 11.759s 13.915s 14.523s" release=6
  script 2 collisions identity=270b5fea9c893d63707f6928f38c095a45674af11e475cb1022d7a62f8ffee7e space=f881fa4d2e544e999130a82be3ab604a65de455f5d5dfd2bbf2ce192c08ac4a1 apps="messenger learn" users="2a1093323891b34387e0014c6130ace22e7b66bc5b55511b52fa9a3ee6a334d2 60a74da6d7c4056d9ad7f3515fa688b4315d95478b9b0acc6ad7d66859cc7de0 7dd7d797a936bc09181210b1e1851ce15f40b8b501592cc01015ce6f1bedbdad d4acf3ae459c3a09bef3f3e072297a2a47d49bdd5bcd67ec48eb07ae7c07b175 f280e9befae4e23fff1eb164c095ad751cb0c093f38ac2ed8e50ae58a292c16f 67be3b640f8bcd8238bd19fe6d37e9e16ab9499944c18457f707f7e4667194b3 9f964c285e2c4b6767ceb49c34a0da2386eba66793d19bc45d0751d8a16097a7 a29654c025cb6617e26c8c2a9d5d940950b8fe8a2c1af32d98ac33d6f27e0a27" common=1772756891351289914 together="3.427s 11.759s" times="2.946s 3.427s 3.787s 7.825s 8.947s 9.244s 9.399s 9.735s 10.277s 11.759s 11.944s 12.756s 12.995s 14.813s" release=6
  script 4 collisions identity=2e0eca107c2c333b636e08a80ecb5b2af7864045816653323bdf374f854a8c19 space=f881fa4d2e544e999130a82be3ab604a65de455f5d5dfd2bbf2ce192c08ac4a1 apps="messenger learn" users="2a1093323891b34387e0014c6130ace22e7b66bc5b55511b52fa9a3ee6a334d2 60a74da6d7c4056d9ad7f3515fa688b4315d95478b9b0acc6ad7d66859cc7de0 7dd7d797a936bc09181210b1e1851ce15f40b8b501592cc01015ce6f1bedbdad d4acf3ae459c3a09bef3f3e072297a2a47d49bdd5bcd67ec48eb07ae7c07b175 f280e9befae4e23fff1eb164c095ad751cb0c093f38ac2ed8e50ae58a292c16f 67be3b640f8bcd8238bd19fe6d37e9e16ab9499944c18457f707f7e4667194b3 9f964c285e2c4b6767ceb49c34a0da2386eba66793d19bc45d0751d8a16097a7 a29654c025cb6617e26c8c2a9d5d940950b8fe8a2c1af32d98ac33d6f27e0a27" common=1772756891351289914 together="3.427s 11.759s" times="2.086s 3.427s 4.153s 4.928s 6.19s 9.564s 11.759s 13.52s 14.164s 14.538s 14.77s 15.621s" release=6
  script 9 collisions identity=910f951095d72b836850eb16f22f02d4e6e4cadcca16a310a0e49396489032c4 space=f881fa4d2e544e999130a82be3ab604a65de455f5d5dfd2bbf2ce192c08ac4a1 apps="messenger learn" users="2a1093323891b34387e0014c6130ace22e7b66bc5b55511b52fa9a3ee6a334d2 60a74da6d7c4056d9ad7f3515fa688b4315d95478b9b0acc6ad7d66859cc7de0 7dd7d797a936bc09181210b1e1851ce15f40b8b501592cc01015ce6f1bedbdad d4acf3ae459c3a09bef3f3e072297a2a47d49bdd5bcd67ec48eb07ae7c07b175 f280e9befae4e23fff1eb164c095ad751cb0c093f38ac2ed8e50ae58a292c16f 67be3b640f8bcd8238bd19fe6d37e9e16ab9499944c18457f707f7e4667194b3 9f964c285e2c4b6767ceb49c34a0da2386eba66793d19bc45d0751d8a16097a7 a29654c025cb6617e26c8c2a9d5d940950b8fe8a2c1af32d98ac33d6f27e0a27" common=1772756891351289914 together="3.427s 11.759s" times="2.057s 3.427s 5.926s 6.239s 6.47s 6.472s 8.728s 8.923s 9.398s 10.46s 10.492s 11.759s 11.808s 14.678s" release=6
  script 10 collisions identity=a7bc93004fc1fb17212d3ed9736187bdc1197c727c58b64a325e6a3103b718c3 space=f881fa4d2e544e999130a82be3ab604a65de455f5d5dfd2bbf2ce192c08ac4a1 apps="messenger learn" users="2a1093323891b34387e0014c6130ace22e7b66bc5b55511b52fa9a3ee6a334d2 60a74da6d7c4056d9ad7f3515fa688b4315d95478b9b0acc6ad7d66859cc7de0 7dd7d797a936bc09181210b1e1851ce15f40b8b501592cc01015ce6f1bedbdad d4acf3ae459c3a09bef3f3e072297a2a47d49bdd5bcd67ec48eb07ae7c07b175 f280e9befae4e23fff1eb164c095ad751cb0c093f38ac2ed8e50ae58a292c16f 67be3b640f8bcd8238bd19fe6d37e9e16ab9499944c18457f707f7e4667194b3 9f964c285e2c4b6767ceb49c34a0da2386eba66793d19bc45d0751d8a16097a7 a29654c025cb6617e26c8c2a9d5d940950b8fe8a2c1af32d98ac33d6f27e0a27" common=1772756891351289914 together="3.427s 11.759s" times="3.427s 3.777s 6.879s 7.837s 8.079s 10.324s 11.759s 12.822s 15.651s" release=6
  script 3 collisions identity=440899cc0e6c498dd8f153eaeb53165684249a14f4f67eaeb572624798567313 space=f881fa4d2e544e999130a82be3ab604a65de455f5d5dfd2bbf2ce192c08ac4a1 apps="messenger learn" users="2a1093323891b34387e0014c6130ace22e7b66bc5b55511b52fa9a3ee6a334d2 60a74da6d7c4056d9ad7f3515fa688b4315d95478b9b0acc6ad7d66859cc7de0 7dd7d797a936bc09181210b1e1851ce15f40b8b501592cc01015ce6f1bedbdad d4acf3ae459c3a09bef3f3e072297a2a47d49bdd5bcd67ec48eb07ae7c07b175 f280e9befae4e23fff1eb164c095ad751cb0c093f38ac2ed8e50ae58a292c16f 67be3b640f8bcd8238bd19fe6d37e9e16ab9499944c18457f707f7e4667194b3 9f964c285e2c4b6767ceb49c34a0da2386eba66793d19bc45d0751d8a16097a7 a29654c025cb6617e26c8c2a9d5d940950b8fe8a2c1af32d98ac33d6f27e0a27" common=1772756891351289914 together="3.427s 11.759s" times="2.661s 2.845s 3.427s 3.465s 8.401s 8.762s 8.832s 10.509s 11.759s 12.481s 12.509s 14.636s" release=6
  script 6 collisions identity=e0d678c552e2d4e0e6b39f54442b7a806f0271ad1c9fd10eca4999c1f13f8d83 space=f881fa4d2e544e999130a82be3ab604a65de455f5d5dfd2bbf2ce192c08ac4a1 apps="messenger learn" users="2a1093323891b34387e0014c6130ace22e7b66bc5b55511b52fa9a3ee6a334d2 60a74da6d7c4056d9ad7f3515fa688b4315d95478b9b0acc6ad7d66859cc7de0 7dd7d797a936bc09181210b1e1851ce15f40b8b501592cc01015ce6f1bedbdad d4acf3ae459c3a09bef3f3e072297a2a47d49bdd5bcd67ec48eb07ae7c07b175 f280e9befae4e23fff1eb164c095ad751cb0c093f38ac2ed8e50ae58a292c16f 67be3b640f8bcd8238bd19fe6d37e9e16ab9499944c18457f707f7e4667194b3 9f964c285e2c4b6767ceb49c34a0da2386eba66793d19bc45d0751d8a16097a7 a29654c025cb6617e26c8c2a9d5d940950b8fe8a2c1af32d98ac33d6f27e0a27" common=1772756891351289914 together="3.427s 11.759s" times="2.001s 3.427s 5.1s 5.195s 6.349s 9.009s 11.759s 15.175s" release=6
  script 7 collisions identity=d17b354d156fb1542bf261e3efb67099786770d3bb1beb1b36a28a3867e046dd space=f881fa4d2e544e999130a82be3ab604a65de455f5d5dfd2bbf2ce192c08ac4a1 apps="messenger learn" users="2a1093323891b34387e0014c6130ace22e7b66bc5b55511b52fa9a3ee6a334d2 60a74da6d7c4056d9ad7f3515fa688b4315d95478b9b0acc6ad7d66859cc7de0 7dd7d797a936bc09181210b1e1851ce15f40b8b501592cc01015ce6f1bedbdad d4acf3ae459c3a09bef3f3e072297a2a47d49bdd5bcd67ec48eb07ae7c07b175 f280e9befae4e23fff1eb164c095ad751cb0c093f38ac2ed8e50ae58a292c16f 67be3b640f8bcd8238bd19fe6d37e9e16ab9499944c18457f707f7e4667194b3 9f964c285e2c4b6767ceb49c34a0da2386eba66793d19bc45d0751d8a16097a7 a29654c025cb6617e26c8c2a9d5d940950b8fe8a2c1af32d98ac33d6f27e0a27" common=1772756891351289914 together="3.427s 11.759s" times="3.043s 3.427s 3.621s 3.878s 4.265s 6.972s 10.41s 11.142s 11.759s 12.167s 12.393s 13.331s 13.331s 15.737s" release=6 visitors="cca4dd01c1f096244ea0db1cbbd74642fab5dbb89f63192d33c94d185d223647 270b5fea9c893d63707f6928f38c095a45674af11e475cb1022d7a62f8ffee7e 2e0eca107c2c333b636e08a80ecb5b2af7864045816653323bdf374f854a8c19 910f951095d72b836850eb16f22f02d4e6e4cadcca16a310a0e49396489032c4 a7bc93004fc1fb17212d3ed9736187bdc1197c727c58b64a325e6a3103b718c3 440899cc0e6c498dd8f153eaeb53165684249a14f4f67eaeb572624798567313 e0d678c552e2d4e0e6b39f54442b7a806f0271ad1c9fd10eca4999c1f13f8d83"
  script 8 collisions identity=a623f6111febef0bd764bcaab6b66e18c70ed7d9f2afb2fdda0cd92651bc4840 space=f881fa4d2e544e999130a82be3ab604a65de455f5d5dfd2bbf2ce192c08ac4a1 apps="messenger learn" users="2a1093323891b34387e0014c6130ace22e7b66bc5b55511b52fa9a3ee6a334d2 60a74da6d7c4056d9ad7f3515fa688b4315d95478b9b0acc6ad7d66859cc7de0 7dd7d797a936bc09181210b1e1851ce15f40b8b501592cc01015ce6f1bedbdad d4acf3ae459c3a09bef3f3e072297a2a47d49bdd5bcd67ec48eb07ae7c07b175 f280e9befae4e23fff1eb164c095ad751cb0c093f38ac2ed8e50ae58a292c16f 67be3b640f8bcd8238bd19fe6d37e9e16ab9499944c18457f707f7e4667194b3 9f964c285e2c4b6767ceb49c34a0da2386eba66793d19bc45d0751d8a16097a7 a29654c025cb6617e26c8c2a9d5d940950b8fe8a2c1af32d98ac33d6f27e0a27" common=1772756891351289914 together="3.427s 11.759s" times="3.427s 4.85s 9.675s 10.254s 11.759s 12.02s 15.785s" release=6 visitors="cca4dd01c1f096244ea0db1cbbd74642fab5dbb89f63192d33c94d185d223647 270b5fea9c893d63707f6928f38c095a45674af11e475cb1022d7a62f8ffee7e 2e0eca107c2c333b636e08a80ecb5b2af7864045816653323bdf374f854a8c19 910f951095d72b836850eb16f22f02d4e6e4cadcca16a310a0e49396489032c4 a7bc93004fc1fb17212d3ed9736187bdc1197c727c58b64a325e6a3103b718c3 440899cc0e6c498dd8f153eaeb53165684249a14f4f67eaeb572624798567313 e0d678c552e2d4e0e6b39f54442b7a806f0271ad1c9fd10eca4999c1f13f8d83"
  script 5 tasks identity=10f8b43dc4efd9ceab06435478d691d36083da9f3887a643e827111ed84c62c7 space=f881fa4d2e544e999130a82be3ab604a65de455f5d5dfd2bbf2ce192c08ac4a1 role=worker validator=yes times=2.864s
  script 5 tasks identity=10f8b43dc4efd9ceab06435478d691d36083da9f3887a643e827111ed84c62c7 space=7eaafedd309728b4af8c325bb7d7b58b8e462927ff6eb5b8145c3562bbadcd08 role=worker validator=yes times=1.803s
  script 2 tasks identity=270b5fea9c893d63707f6928f38c095a45674af11e475cb1022d7a62f8ffee7e space=f881fa4d2e544e999130a82be3ab604a65de455f5d5dfd2bbf2ce192c08ac4a1 role=worker times=1.253s
  script 2 tasks identity=270b5fea9c893d63707f6928f38c095a45674af11e475cb1022d7a62f8ffee7e space=7eaafedd309728b4af8c325bb7d7b58b8e462927ff6eb5b8145c3562bbadcd08 role=worker times=1.853s
  script 4 tasks identity=2e0eca107c2c333b636e08a80ecb5b2af7864045816653323bdf374f854a8c19 space=f881fa4d2e544e999130a82be3ab604a65de455f5d5dfd2bbf2ce192c08ac4a1 role=worker times=2.969s
  script 4 tasks identity=2e0eca107c2c333b636e08a80ecb5b2af7864045816653323bdf374f854a8c19 space=7eaafedd309728b4af8c325bb7d7b58b8e462927ff6eb5b8145c3562bbadcd08 role=worker times=1.465s
  script 9 tasks identity=910f951095d72b836850eb16f22f02d4e6e4cadcca16a310a0e49396489032c4 space=f881fa4d2e544e999130a82be3ab604a65de455f5d5dfd2bbf2ce192c08ac4a1 role=worker times=1.019s
  script 9 tasks identity=910f951095d72b836850eb16f22f02d4e6e4cadcca16a310a0e49396489032c4 space=7eaafedd309728b4af8c325bb7d7b58b8e462927ff6eb5b8145c3562bbadcd08 role=worker times=1.647s
  script 10 tasks identity=a7bc93004fc1fb17212d3ed9736187bdc1197c727c58b64a325e6a3103b718c3 space=f881fa4d2e544e999130a82be3ab604a65de455f5d5dfd2bbf2ce192c08ac4a1 role=worker times=1.291s
  script 10 tasks identity=a7bc93004fc1fb17212d3ed9736187bdc1197c727c58b64a325e6a3103b718c3 space=7eaafedd309728b4af8c325bb7d7b58b8e462927ff6eb5b8145c3562bbadcd08 role=worker times=1.772s
  script 1 tasks identity=cca4dd01c1f096244ea0db1cbbd74642fab5dbb89f63192d33c94d185d223647 space=f881fa4d2e544e999130a82be3ab604a65de455f5d5dfd2bbf2ce192c08ac4a1 role=requester seed=1fce2559136f7e9e kernels=prefixsum.u32 size=30000 verify=quorum quorum=3 priorities="0 4 9" deadline=180000 times="6.236s 6.237s 6.238s 6.239s 6.24s 6.241s 6.242s 6.243s 7.059s 7.06s 7.061s 7.062s 7.063s 7.064s 7.065s 7.066s 7.565s 7.566s 7.567s 7.568s 7.569s 7.57s 7.571s 7.572s"
  script 1 tasks identity=cca4dd01c1f096244ea0db1cbbd74642fab5dbb89f63192d33c94d185d223647 space=7eaafedd309728b4af8c325bb7d7b58b8e462927ff6eb5b8145c3562bbadcd08 role=requester seed=3ec0ca8361ed33df kernels=prefixsum.u32 size=30000 verify=quorum quorum=3 priorities="0 4 9" deadline=180000 times="6.101s 6.102s 6.103s 6.104s 6.105s 6.106s 6.107s 6.108s 9.696s 9.697s 9.698s 9.699s 9.7s 9.701s 9.702s 9.703s 11.12s 11.121s 11.122s 11.123s 11.124s 11.125s 11.126s 11.127s"
  script 1 chat identity=cca4dd01c1f096244ea0db1cbbd74642fab5dbb89f63192d33c94d185d223647 space=f881fa4d2e544e999130a82be3ab604a65de455f5d5dfd2bbf2ce192c08ac4a1 opens=1 reacts=true watch=no times="2.314s 3.53s 4.596s 5.083s 6.643s 8.846s 10.06s 15.954s" twice=0.12
  script 2 chat identity=270b5fea9c893d63707f6928f38c095a45674af11e475cb1022d7a62f8ffee7e space=7eaafedd309728b4af8c325bb7d7b58b8e462927ff6eb5b8145c3562bbadcd08 opens=1 reacts=true watch=no times="3.915s 8.464s 10.572s 12.236s 15.301s" twice=0.12
  script 4 chat identity=2e0eca107c2c333b636e08a80ecb5b2af7864045816653323bdf374f854a8c19 space=7eaafedd309728b4af8c325bb7d7b58b8e462927ff6eb5b8145c3562bbadcd08 opens=0 reacts=true watch=no times="2.662s 13.502s 14.302s" twice=0.12
  script 9 chat identity=910f951095d72b836850eb16f22f02d4e6e4cadcca16a310a0e49396489032c4 space=7eaafedd309728b4af8c325bb7d7b58b8e462927ff6eb5b8145c3562bbadcd08 opens=0 reacts=true watch=no times="8.708s 10.866s 11.514s 11.825s 14.349s 15.636s" twice=0.12
  script 10 chat identity=a7bc93004fc1fb17212d3ed9736187bdc1197c727c58b64a325e6a3103b718c3 space=7eaafedd309728b4af8c325bb7d7b58b8e462927ff6eb5b8145c3562bbadcd08 opens=0 reacts=true watch=no times="4.058s 4.377s 6.159s 14.172s 14.716s 15.92s" twice=0.12
  script 3 chat identity=440899cc0e6c498dd8f153eaeb53165684249a14f4f67eaeb572624798567313 space=7eaafedd309728b4af8c325bb7d7b58b8e462927ff6eb5b8145c3562bbadcd08 opens=0 reacts=true watch=no times="3.025s 3.328s 7.342s 9.758s 10.383s 11.267s 12.746s 14.723s 15.806s" twice=0.12
  script 6 chat identity=e0d678c552e2d4e0e6b39f54442b7a806f0271ad1c9fd10eca4999c1f13f8d83 space=7eaafedd309728b4af8c325bb7d7b58b8e462927ff6eb5b8145c3562bbadcd08 opens=0 reacts=true watch=no times="4.073s 4.727s 4.952s 5.431s 5.754s 12.501s" twice=0.12
  script 10 membership identity=a7bc93004fc1fb17212d3ed9736187bdc1197c727c58b64a325e6a3103b718c3 space=f881fa4d2e544e999130a82be3ab604a65de455f5d5dfd2bbf2ce192c08ac4a1 do=offer whom=67be3b640f8bcd8238bd19fe6d37e9e16ab9499944c18457f707f7e4667194b3 times="3.007s 3.707s 4.407s 5.107s 5.807s 6.507s"
  script 3 membership identity=440899cc0e6c498dd8f153eaeb53165684249a14f4f67eaeb572624798567313 space=f881fa4d2e544e999130a82be3ab604a65de455f5d5dfd2bbf2ce192c08ac4a1 do=accept whom=f280e9befae4e23fff1eb164c095ad751cb0c093f38ac2ed8e50ae58a292c16f times="3.357s 4.057s 4.757s 5.457s 6.157s 6.857s"
  script 2 membership identity=270b5fea9c893d63707f6928f38c095a45674af11e475cb1022d7a62f8ffee7e space=f881fa4d2e544e999130a82be3ab604a65de455f5d5dfd2bbf2ce192c08ac4a1 do=offer whom=67be3b640f8bcd8238bd19fe6d37e9e16ab9499944c18457f707f7e4667194b3 times="5.037s 5.737s 6.437s 7.137s 7.837s 8.537s"
  script 2 membership identity=270b5fea9c893d63707f6928f38c095a45674af11e475cb1022d7a62f8ffee7e space=f881fa4d2e544e999130a82be3ab604a65de455f5d5dfd2bbf2ce192c08ac4a1 do=offer whom=f280e9befae4e23fff1eb164c095ad751cb0c093f38ac2ed8e50ae58a292c16f times="4.14s 4.84s 5.54s 6.24s 6.94s 7.64s"
  script 2 membership identity=270b5fea9c893d63707f6928f38c095a45674af11e475cb1022d7a62f8ffee7e space=f881fa4d2e544e999130a82be3ab604a65de455f5d5dfd2bbf2ce192c08ac4a1 do=offer whom=9f964c285e2c4b6767ceb49c34a0da2386eba66793d19bc45d0751d8a16097a7 times="2.264s 2.964s 3.664s 4.364s 5.064s 5.764s"
  script 6 membership identity=e0d678c552e2d4e0e6b39f54442b7a806f0271ad1c9fd10eca4999c1f13f8d83 space=f881fa4d2e544e999130a82be3ab604a65de455f5d5dfd2bbf2ce192c08ac4a1 do=accept whom=60a74da6d7c4056d9ad7f3515fa688b4315d95478b9b0acc6ad7d66859cc7de0 times="2.614s 3.314s 4.014s 4.714s 5.414s 6.114s"
  script 10 membership identity=a7bc93004fc1fb17212d3ed9736187bdc1197c727c58b64a325e6a3103b718c3 space=f881fa4d2e544e999130a82be3ab604a65de455f5d5dfd2bbf2ce192c08ac4a1 do=offer whom=9f964c285e2c4b6767ceb49c34a0da2386eba66793d19bc45d0751d8a16097a7 times="6.369s 7.069s 7.769s 8.469s 9.169s 9.869s"
  script 10 membership identity=a7bc93004fc1fb17212d3ed9736187bdc1197c727c58b64a325e6a3103b718c3 space=f881fa4d2e544e999130a82be3ab604a65de455f5d5dfd2bbf2ce192c08ac4a1 do=offer whom=60a74da6d7c4056d9ad7f3515fa688b4315d95478b9b0acc6ad7d66859cc7de0 times="5.826s 6.526s 7.226s 7.926s 8.626s 9.326s"
  fault offline 6.794s 9.373s from=3,5,7 to=1-10
  fault bad-disk 5.130958606s 5.649770583s hosts=1 records=0.35
  fault bad-disk 5.860568331s 6.435732622s hosts=3 records=0.35
  fault bad-disk 4.472256389s 4.980304285s hosts=4 records=0.35
  fault bad-disk 4.765678718s 5.299983043s hosts=5 records=0.35
  fault bad-disk 5.758178494s 6.586948809s hosts=8 records=0.35
  fault bad-disk 6.34093096s 6.680185063s hosts=10 records=0.35
