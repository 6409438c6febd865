# v0.3 denies a delegation with the field device, even if that is false.
lgos-sim-plan: 1
seed: 490367128855763
nodes: 6
device: ""
builds:
  v0.3: 8163ca4e5c90ba4a398a4f26cb7e0905572c55c88608c829f070870c72515196
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 6
  duration: 9s
  sample: 2.25s
  network:
    kind: regions
    jitter: 0.11
    loss: 0.01
    bandwidth: true
    congestion: true
    transport: webrtc
    tab_timeout: 3s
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
      spaces:
        - project
      all: true
      role: member
      device: phone
      index: true
    - name: visitors
      count: 2
      spaces:
        - lobby
      all: true
      role: member
      device: laptop
    - name: old
      count: 1
      build: v0.3
      later:
        - "6"
      spaces:
        - project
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
        - rights
        - files
        - remote
      operations: 70
    - kind: across
      groups:
        - visitors
      operations: 42
    - kind: graph
      groups:
        - owners
        - people
        - old
      operations: 41
    - kind: races
      groups:
        - owners
        - people
        - old
      operations: 37
  faults:
    - kind: tab-crash
      groups:
        - old
      begin: 4s
      end: 9s
      times: 1
      restart:
        least: 50ms
        most: 400ms
    - kind: bad-disk
      share: 0.33
      begin: 4.753s
      end: 8.238s
      records: 0.58
      are: vanished
      restart:
        least: 50ms
        most: 993ms
    - kind: slow
      groups:
        - old
      begin: 3.765s
      end: 6.991s
      factor: 6.0
      extra: 100ms
      bandwidth: 2e+06
    - kind: hidden-tab
      share: 0.54
      begin: 963ms
      end: 5.697s
      least: 4.2606s
    - kind: bad-disk
      groups:
        - old
      begin: 5.965s
      end: 8.971s
      records: 0.55
      restart:
        least: 50ms
        most: 420ms
  node:
    kernel: 6
    fanout: 2
    strategy: flood
    shelf: 1048576
    page: 16
    limits:
      journal_waiting: 8
      broadcast_announcements: 1
      replica_debts: 2
    rollback_window: 1.154s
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
      resolver: strong-removal
      delegation: true
    - space: lobby
      resolver: strong-removal
      delegation: true
plan: |
  calm 9s
  end 1m34.18136s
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
  sample 1m23.25s
  sample 1m25.5s
  sample 1m27.75s
  sample 1m30s
  sample 1m32.25s
  script 2 collisions identity=870808f7326d74c94e89fedebb6723917801202adb0cf0e8d188c080762641cd space=41f1be4c8800d155546fa4c33489e86f92b4b01c0728d34f5eef68297455e660 apps="rights files remote" users="0bb624b7ccc20ef3a84dc44d8258029957a7999d1291764ccd24b02e8354da23 732b3f4b6fc95abf4dd40755e31ba34ccabb814eae89da86e7bb9982ae96d961 ecca172881c0468911211cb1cd39d1c4c9c079d4bf1853cdb70adb96a58e4ac7 3c9b82daa79d204cf2d9917277f5b3ddc1e2019ce99e293c3322452a4bfd5bc4" common=17030275035872257920 together="3.654s 5.244s 7.497s 8.265s" times="2.522s 2.554s 2.662s 3.248s 3.654s 5.244s 5.673s 5.847s 5.983s 7.043s 7.293s 7.497s 8.261s 8.265s 8.642s 8.884s" release=6 searchable=yes
  script 5 collisions identity=66c3c7e9e600153eb7618380db1bbcb5a789f0cc21c682ddce42d51deef4d529 space=41f1be4c8800d155546fa4c33489e86f92b4b01c0728d34f5eef68297455e660 apps="rights files remote" users="0bb624b7ccc20ef3a84dc44d8258029957a7999d1291764ccd24b02e8354da23 732b3f4b6fc95abf4dd40755e31ba34ccabb814eae89da86e7bb9982ae96d961 ecca172881c0468911211cb1cd39d1c4c9c079d4bf1853cdb70adb96a58e4ac7 3c9b82daa79d204cf2d9917277f5b3ddc1e2019ce99e293c3322452a4bfd5bc4" common=17030275035872257920 together="3.654s 5.244s 7.497s 8.265s" times="2.273s 2.319s 2.436s 3.138s 3.571s 3.654s 4.247s 4.534s 4.636s 5.244s 5.264s 5.935s 6.076s 6.109s 6.365s 6.414s 7.182s 7.243s 7.497s 8.265s 8.594s" release=6 searchable=yes
  script 6 collisions identity=d31305c6bd054a65f52feac8e83da8db8f41eb9c85e45c888073cfd5eb296275 space=41f1be4c8800d155546fa4c33489e86f92b4b01c0728d34f5eef68297455e660 apps="rights files remote" users="0bb624b7ccc20ef3a84dc44d8258029957a7999d1291764ccd24b02e8354da23 732b3f4b6fc95abf4dd40755e31ba34ccabb814eae89da86e7bb9982ae96d961 ecca172881c0468911211cb1cd39d1c4c9c079d4bf1853cdb70adb96a58e4ac7 3c9b82daa79d204cf2d9917277f5b3ddc1e2019ce99e293c3322452a4bfd5bc4" common=17030275035872257920 together="3.654s 5.244s 7.497s 8.265s" times="2.073s 2.693s 2.712s 2.8s 3.216s 3.484s 3.654s 4.579s 5.244s 6.509s 6.65s 7.497s 8.179s 8.265s" release=6 searchable=yes
  script 3 collisions identity=e67bda37950bacdf2c32c5f2f2a391ecad2d16e322261e335e912e7e884e4c8c space=41f1be4c8800d155546fa4c33489e86f92b4b01c0728d34f5eef68297455e660 apps="rights files remote" users="0bb624b7ccc20ef3a84dc44d8258029957a7999d1291764ccd24b02e8354da23 732b3f4b6fc95abf4dd40755e31ba34ccabb814eae89da86e7bb9982ae96d961 ecca172881c0468911211cb1cd39d1c4c9c079d4bf1853cdb70adb96a58e4ac7 3c9b82daa79d204cf2d9917277f5b3ddc1e2019ce99e293c3322452a4bfd5bc4" common=17030275035872257920 together="3.654s 5.244s 7.497s 8.265s" times="2.073s 2.101s 2.334s 3.321s 3.654s 4.186s 4.83s 5.244s 5.507s 6.238s 6.748s 7.041s 7.142s 7.497s 7.761s 8.265s 8.635s 8.791s" searchable=yes
  script 1 across identity=001097173a34f33f9a9c50ac75c58ef64a47808a9521d64647728955778e34ad space=c5c421588bf56141e0c80b49b7b0568d3058904b1c9b3eec5e3e6f0c80a9487d times="2.112s 2.674s 3.331s 3.576s 3.905s 4.323s 4.6s 4.627s 4.776s 4.948s 4.995s 5.127s 5.427s 5.618s 5.955s 6.324s 7.326s 7.431s 7.435s 7.488s 7.541s 7.889s 8.082s 8.375s 8.685s" interest0=41f1be4c8800d155546fa4c33489e86f92b4b01c0728d34f5eef68297455e660 interest1=41f1be4c8800d155546fa4c33489e86f92b4b01c0728d34f5eef68297455e660 interest2=41f1be4c8800d155546fa4c33489e86f92b4b01c0728d34f5eef68297455e660 searchable=yes
  script 4 across identity=102facc7626933278f8cf6a6ed35964a0f41f1719f8a9a66928a4f547c64b16d space=c5c421588bf56141e0c80b49b7b0568d3058904b1c9b3eec5e3e6f0c80a9487d times="2.498s 2.914s 2.971s 4.052s 4.434s 4.701s 4.942s 4.952s 5.197s 5.689s 6.266s 6.68s 6.951s 8.182s 8.5s 8.809s 8.847s" interest0=41f1be4c8800d155546fa4c33489e86f92b4b01c0728d34f5eef68297455e660 interest1=41f1be4c8800d155546fa4c33489e86f92b4b01c0728d34f5eef68297455e660 interest2=41f1be4c8800d155546fa4c33489e86f92b4b01c0728d34f5eef68297455e660 searchable=yes
  script 2 graph identity=870808f7326d74c94e89fedebb6723917801202adb0cf0e8d188c080762641cd space=41f1be4c8800d155546fa4c33489e86f92b4b01c0728d34f5eef68297455e660 times="2.145s 2.525s 2.802s 3.12s 3.733s 4.12s 4.238s 5.007s 5.011s 6.178s 6.307s 8.354s 8.846s 8.96s 8.992s" searchable=yes
  script 5 graph identity=66c3c7e9e600153eb7618380db1bbcb5a789f0cc21c682ddce42d51deef4d529 space=41f1be4c8800d155546fa4c33489e86f92b4b01c0728d34f5eef68297455e660 times="2.365s 3.249s 3.472s 3.717s 4.355s 4.564s 4.607s 5.865s 6.09s 7.114s 8.653s" searchable=yes
  script 6 graph identity=d31305c6bd054a65f52feac8e83da8db8f41eb9c85e45c888073cfd5eb296275 space=41f1be4c8800d155546fa4c33489e86f92b4b01c0728d34f5eef68297455e660 times="2.079s 2.696s 2.862s 4.002s 5.689s 6.235s 6.485s 8.807s" searchable=yes
  script 3 graph identity=e67bda37950bacdf2c32c5f2f2a391ecad2d16e322261e335e912e7e884e4c8c space=41f1be4c8800d155546fa4c33489e86f92b4b01c0728d34f5eef68297455e660 times="2.962s 3.393s 5.583s 6.29s 6.789s 7.497s 8.154s" searchable=yes
  script 2 races identity=870808f7326d74c94e89fedebb6723917801202adb0cf0e8d188c080762641cd space=41f1be4c8800d155546fa4c33489e86f92b4b01c0728d34f5eef68297455e660 release=6 within=5ms spare=7.2s peers="5 6 3" devices="" times="2.375s 4.527s 4.935s 5.923s" searchable=yes
  script 2 races identity=870808f7326d74c94e89fedebb6723917801202adb0cf0e8d188c080762641cd space=c5c421588bf56141e0c80b49b7b0568d3058904b1c9b3eec5e3e6f0c80a9487d release=6 within=5ms spare=7.2s peers="" devices="" times="2.375s 4.527s 4.935s 5.923s" searchable=yes
  script 5 races identity=66c3c7e9e600153eb7618380db1bbcb5a789f0cc21c682ddce42d51deef4d529 space=41f1be4c8800d155546fa4c33489e86f92b4b01c0728d34f5eef68297455e660 release=6 within=5ms spare=7.2s peers="6 3 2" devices="" times="5.023s 5.173s 5.291s 6.716s 6.801s 7.48s 7.839s 8.29s" searchable=yes
  script 6 races identity=d31305c6bd054a65f52feac8e83da8db8f41eb9c85e45c888073cfd5eb296275 space=41f1be4c8800d155546fa4c33489e86f92b4b01c0728d34f5eef68297455e660 release=6 within=5ms spare=7.2s peers="3 2 5" devices="" times="2.133s 2.683s 3.081s 3.94s 4.221s 4.576s 5.583s 6.217s 6.41s 7.666s 7.8s 7.908s 8.555s" searchable=yes
  script 3 races identity=e67bda37950bacdf2c32c5f2f2a391ecad2d16e322261e335e912e7e884e4c8c space=41f1be4c8800d155546fa4c33489e86f92b4b01c0728d34f5eef68297455e660 release=5 within=5ms spare=7.2s peers="2 5 6" devices="" times="3.15s 3.304s 3.707s 3.709s 3.853s 3.855s 4.088s 4.447s 5.184s 8.22s 8.516s 8.962s" searchable=yes
  fault tab-crash 6.948126679s 7.067044365s hosts=3
  fault bad-disk 5.614243678s 6.070814598s hosts=4 records=0.58 are=vanished
  fault bad-disk 5.120559277s 6.06728337s hosts=5 records=0.58 are=vanished
  fault slow 3.765s 6.991s hosts=3 factor=6 extra=100ms bandwidth=2e+06
  fault hidden-tab 1.273263229s 5.533863229s hosts=2
  fault hidden-tab 1.027253355s 5.287853355s hosts=3
  fault hidden-tab 1.118945389s 5.379545389s hosts=4
  fault bad-disk 7.35777387s 7.642346405s hosts=3 records=0.55
