# A host with a full disk has given receipts for writes behind a Byzantine operation that no sample has shown yet. It must keep their
# ancestors (durability/room-for-own-writes).
lgos-sim-plan: 1
seed: 4445976503975012
nodes: 10
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 10
  duration: 3m50s
  sample: 57.5s
  network:
    kind: regions
    jitter: 0.07
    loss: 0.01
    bandwidth: true
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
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
      device: laptop
      index: true
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: absentees
      count: 1
      kernel: 5
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: rule-breaker
        app: goals
    - name: old
      count: 1
      kernel: 5
      later:
        - "6"
      all: true
      role: member
      device: laptop
  work:
    - kind: apps
      groups:
        - owners
        - people
        - absentees
        - liars
        - old
      apps:
        - goals
        - ingest
      operations: 138
      agents: true
      assigns: 0.15
      tokens: true
    - kind: collisions
      groups:
        - owners
        - people
        - absentees
        - liars
        - old
      apps:
        - learn
        - graph
      operations: 81
    - kind: broadcasts
      groups:
        - owners
        - people
        - absentees
        - liars
        - old
      operations: 5
      begin: 1m12.623s
      every: 2.889745098s
      bytes: 2048
    - kind: tasks
      workers:
        - people
      validators:
        - validators
      requesters:
        - owners
      tasks: 58
      burst: 8
      size: 48
      verify:
        - spot-check
        - validator
        - bisection
      quorum: 3
      steps: 8
      priorities:
        - 0
        - 4
        - 9
      deadline: 1m0s
      lease: 3.713s
      retries: 2
      cancel: 0.5
      once: true
    - kind: typing
      groups:
        - owners
        - people
        - absentees
        - liars
        - old
      edits: 127
      watch: true
    - kind: races
      groups:
        - owners
        - people
        - absentees
        - liars
        - old
      operations: 15
      within: 80ms
  faults:
    - kind: tab-crash
      groups:
        - old
      begin: 2m21.653s
      end: 3m50s
      times: 1
      restart:
        least: 50ms
        most: 400ms
    - kind: partial-partition
      share: 0.35
      begin: 7.96s
      end: 10.771s
      other: 0.4
    - kind: partition
      groups:
        - validators
        - owners
      begin: 7.57s
      end: 11.514s
      count: 2
      length: 1.57s
    - kind: tab-crash
      groups:
        - old
      begin: 3.47s
      end: 14.464s
      times: 1
      restart:
        least: 50ms
        most: 729ms
    - kind: tab-crash
      share: 0.56
      begin: 6.463s
      end: 13.226s
      times: 1
      restart:
        least: 50ms
        most: 940ms
    - kind: full-disk
      groups:
        - old
      begin: 48.663s
      end: 3m4.111s
      room: 914
    - kind: offline
      groups:
        - absentees
      begin: 1m11.41s
      end: 1m56.013s
    - kind: offline
      groups:
        - people
      begin: 1m11.41s
      end: 1m15.168s
    - kind: tab-crash
      groups:
        - owners
        - people
      begin: 1m16.787s
      end: 1m18.787s
      restart:
        least: 50ms
        most: 400ms
    - kind: tab-crash
      groups:
        - people
      begin: 1m22.148s
      end: 3m50s
      times: 2
      restart:
        least: 50ms
        most: 400ms
  node:
    kernel: 6
    page: 16
    limits:
      snapshot_threshold: 1
      compaction_threshold: 4
    rollback_window: 885ms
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
  enforce:
    - none
  searchable: true
  charters:
    - space: project
plan: |
  calm 3m50s
  end 5m20.73775s
  sample 57.5s
  sample 1m55s
  sample 2m52.5s
  sample 3m50s
  sample 4m47.5s
  script 6 apps identity=dd76e6d8ce89f730ceb7fa5dd6a862b93d2cb6b85ed0a79cbb8f156266b9c863 space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba apps="goals ingest" role=owner others="af07f0b29bd255681c9750dec0b68674b82fc8cfaa3356f7c91edc302d83e8c5 05d16bdf5138419ce03c94028c5c40e8e91425fc8a26b2be1e3a294ba7e32e3f 2ad1ce5fa43fb5e125365858eb67398d5e9bb723bfad566a9c6ca9727d008f70 5b3b6bf83791aa009f96f6e541d3f55028bb6ff7686d48d6a8f4d7c97458c77b 9cead549f4517f4a9aeac0bd8ae788b4ec8a9d8f7d236d86772920273b1f0462 94b016e851ebb53e9e613428907ec91389e3c9fe71f972cc9d8cb32b5a0ed082 aa6b157ec8f3e6c6709abafc2e4f967b149be7ab3a0ba031913776692c7c0b83 f81f6db167303c9cc13b867b37dac572ad4cb843dce216356d29c68b525e3e98" first=true agents=true byzantine=false canaries=no times="30.767s 43.938s 54.23s 1m0.438s 1m9.522s 1m16.963s 1m20.829s 1m48.482s 1m57.315s 2m8.076s 2m52.221s 3m3.137s 3m9.773s 3m18.731s 3m34.562s 3m45.949s" assigns=0.15 tokens=yes searchable=yes
  script 9 apps identity=491ded7ac6949f315b63e38f878c3067a319d80b8e23e82908cc72c822ca08b1 space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba apps="goals ingest" role=owner others="05d16bdf5138419ce03c94028c5c40e8e91425fc8a26b2be1e3a294ba7e32e3f 2ad1ce5fa43fb5e125365858eb67398d5e9bb723bfad566a9c6ca9727d008f70 5b3b6bf83791aa009f96f6e541d3f55028bb6ff7686d48d6a8f4d7c97458c77b 9cead549f4517f4a9aeac0bd8ae788b4ec8a9d8f7d236d86772920273b1f0462 94b016e851ebb53e9e613428907ec91389e3c9fe71f972cc9d8cb32b5a0ed082 aa6b157ec8f3e6c6709abafc2e4f967b149be7ab3a0ba031913776692c7c0b83 f81f6db167303c9cc13b867b37dac572ad4cb843dce216356d29c68b525e3e98 a7e24c66b6a724f8a1dbdf6384d05110774a3466411abdf016ca65e76eef35bb" first=false agents=true byzantine=false canaries=no times="3.885s 36.232s 54.12s 1m23.241s 1m32.341s 1m56.138s 2m10.356s 2m20.26s 3m2.582s 3m13.832s 3m19.076s" assigns=0.15 tokens=yes searchable=yes
  script 1 apps identity=594d2536f9ff32e43d00404b09949670e696c75e014addb7c871b747bc6ec1ab space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba apps="goals ingest" role=member others="2ad1ce5fa43fb5e125365858eb67398d5e9bb723bfad566a9c6ca9727d008f70 5b3b6bf83791aa009f96f6e541d3f55028bb6ff7686d48d6a8f4d7c97458c77b 9cead549f4517f4a9aeac0bd8ae788b4ec8a9d8f7d236d86772920273b1f0462 94b016e851ebb53e9e613428907ec91389e3c9fe71f972cc9d8cb32b5a0ed082 aa6b157ec8f3e6c6709abafc2e4f967b149be7ab3a0ba031913776692c7c0b83 f81f6db167303c9cc13b867b37dac572ad4cb843dce216356d29c68b525e3e98 a7e24c66b6a724f8a1dbdf6384d05110774a3466411abdf016ca65e76eef35bb af07f0b29bd255681c9750dec0b68674b82fc8cfaa3356f7c91edc302d83e8c5" first=false agents=true byzantine=false canaries=no times="6.12s 46.845s 1m5.692s 1m41.178s 1m41.571s 1m49.104s 1m51.206s 2m6.173s 2m51.064s 2m57.437s 3m13.165s 3m13.641s 3m15.973s 3m45.185s" assigns=0.15 tokens=yes searchable=yes
  script 2 apps identity=bd62204c707e5a6c08a5bdc840ca9ff45cab1f584857b5d2ee5938995379774b space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba apps="goals ingest" role=member others="5b3b6bf83791aa009f96f6e541d3f55028bb6ff7686d48d6a8f4d7c97458c77b 9cead549f4517f4a9aeac0bd8ae788b4ec8a9d8f7d236d86772920273b1f0462 94b016e851ebb53e9e613428907ec91389e3c9fe71f972cc9d8cb32b5a0ed082 aa6b157ec8f3e6c6709abafc2e4f967b149be7ab3a0ba031913776692c7c0b83 f81f6db167303c9cc13b867b37dac572ad4cb843dce216356d29c68b525e3e98 a7e24c66b6a724f8a1dbdf6384d05110774a3466411abdf016ca65e76eef35bb af07f0b29bd255681c9750dec0b68674b82fc8cfaa3356f7c91edc302d83e8c5 05d16bdf5138419ce03c94028c5c40e8e91425fc8a26b2be1e3a294ba7e32e3f" first=false agents=true byzantine=false canaries=no times="2.576s 18.332s 26.261s 31.086s 35.912s 37.307s 44.837s 50.233s 1m7.112s 1m21.444s 1m35.99s 2m7.974s 2m43.932s 3m3.689s 3m18.156s 3m30.434s" assigns=0.15 tokens=yes searchable=yes
  script 3 apps identity=9b99ccc39a3de9bc3825fc24f36199657615989181a191e5e8486141157be8a3 space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba apps="goals ingest" role=member others="9cead549f4517f4a9aeac0bd8ae788b4ec8a9d8f7d236d86772920273b1f0462 94b016e851ebb53e9e613428907ec91389e3c9fe71f972cc9d8cb32b5a0ed082 aa6b157ec8f3e6c6709abafc2e4f967b149be7ab3a0ba031913776692c7c0b83 f81f6db167303c9cc13b867b37dac572ad4cb843dce216356d29c68b525e3e98 a7e24c66b6a724f8a1dbdf6384d05110774a3466411abdf016ca65e76eef35bb af07f0b29bd255681c9750dec0b68674b82fc8cfaa3356f7c91edc302d83e8c5 05d16bdf5138419ce03c94028c5c40e8e91425fc8a26b2be1e3a294ba7e32e3f 2ad1ce5fa43fb5e125365858eb67398d5e9bb723bfad566a9c6ca9727d008f70" first=false agents=true byzantine=false canaries=no times="26.277s 39.813s 56.874s 1m2.063s 1m18.632s 1m46.726s 2m2.126s 2m3.818s 2m6.997s 2m20.38s 2m30.725s 2m33.901s 2m37.985s 2m39.352s 2m54.588s 3m40.252s" assigns=0.15 tokens=yes searchable=yes
  script 5 apps identity=adec7cdc00a43ad0f3536e8f90096965f08ab5d9f91a07b2c7366d7bc872b3ab space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba apps="goals ingest" role=member others="94b016e851ebb53e9e613428907ec91389e3c9fe71f972cc9d8cb32b5a0ed082 aa6b157ec8f3e6c6709abafc2e4f967b149be7ab3a0ba031913776692c7c0b83 f81f6db167303c9cc13b867b37dac572ad4cb843dce216356d29c68b525e3e98 a7e24c66b6a724f8a1dbdf6384d05110774a3466411abdf016ca65e76eef35bb af07f0b29bd255681c9750dec0b68674b82fc8cfaa3356f7c91edc302d83e8c5 05d16bdf5138419ce03c94028c5c40e8e91425fc8a26b2be1e3a294ba7e32e3f 2ad1ce5fa43fb5e125365858eb67398d5e9bb723bfad566a9c6ca9727d008f70 5b3b6bf83791aa009f96f6e541d3f55028bb6ff7686d48d6a8f4d7c97458c77b" first=false agents=true byzantine=false canaries=no times="31.784s 53.129s 54.782s 56.286s 1m10.437s 1m21.979s 1m26.082s 1m33.282s 1m39.45s 2m6.643s 2m10.477s 2m19.632s 2m34.581s 2m36.959s 2m58.794s 2m59.518s 3m16.684s 3m19.153s 3m29.617s" assigns=0.15 tokens=yes searchable=yes
  script 4 apps identity=0a921ddc5ac1c10741a4d5c3e5fe6840d732f32b550a421eb03035a16bddef1b space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba apps="goals ingest" role=member others="aa6b157ec8f3e6c6709abafc2e4f967b149be7ab3a0ba031913776692c7c0b83 f81f6db167303c9cc13b867b37dac572ad4cb843dce216356d29c68b525e3e98 a7e24c66b6a724f8a1dbdf6384d05110774a3466411abdf016ca65e76eef35bb af07f0b29bd255681c9750dec0b68674b82fc8cfaa3356f7c91edc302d83e8c5 05d16bdf5138419ce03c94028c5c40e8e91425fc8a26b2be1e3a294ba7e32e3f 2ad1ce5fa43fb5e125365858eb67398d5e9bb723bfad566a9c6ca9727d008f70 5b3b6bf83791aa009f96f6e541d3f55028bb6ff7686d48d6a8f4d7c97458c77b 9cead549f4517f4a9aeac0bd8ae788b4ec8a9d8f7d236d86772920273b1f0462" first=false agents=true byzantine=false canaries=no times="10.353s 32.25s 44.784s 51.398s 1m22.399s 1m23.202s 1m38.09s 2m11.482s 2m14.588s 2m22.084s 2m34.354s 2m42.83s 2m49.731s 3m7.229s 3m18.288s" tokens=yes searchable=yes
  script 7 apps identity=0bc03ceeb765f390ea282f78bc1dd760bf1f93f498147b48792e5e795ec049cf space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba apps="goals ingest" role=member others="f81f6db167303c9cc13b867b37dac572ad4cb843dce216356d29c68b525e3e98 a7e24c66b6a724f8a1dbdf6384d05110774a3466411abdf016ca65e76eef35bb af07f0b29bd255681c9750dec0b68674b82fc8cfaa3356f7c91edc302d83e8c5 05d16bdf5138419ce03c94028c5c40e8e91425fc8a26b2be1e3a294ba7e32e3f 2ad1ce5fa43fb5e125365858eb67398d5e9bb723bfad566a9c6ca9727d008f70 5b3b6bf83791aa009f96f6e541d3f55028bb6ff7686d48d6a8f4d7c97458c77b 9cead549f4517f4a9aeac0bd8ae788b4ec8a9d8f7d236d86772920273b1f0462 94b016e851ebb53e9e613428907ec91389e3c9fe71f972cc9d8cb32b5a0ed082" first=false agents=false byzantine=true canaries=no times="28.717s 1m3.137s 1m27.617s 2m1.778s 2m51.91s 3m3.546s 3m13.101s 3m13.488s 3m19.807s 3m26.835s 3m34.361s 3m40.02s 3m45.468s 3m46.959s" assigns=0.15 tokens=yes searchable=yes
  script 10 apps identity=a5fc1ae982f9fe045e4d769038d473a0126751a5e976acc688805be789b953f2 space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba apps="goals ingest" role=member others="a7e24c66b6a724f8a1dbdf6384d05110774a3466411abdf016ca65e76eef35bb af07f0b29bd255681c9750dec0b68674b82fc8cfaa3356f7c91edc302d83e8c5 05d16bdf5138419ce03c94028c5c40e8e91425fc8a26b2be1e3a294ba7e32e3f 2ad1ce5fa43fb5e125365858eb67398d5e9bb723bfad566a9c6ca9727d008f70 5b3b6bf83791aa009f96f6e541d3f55028bb6ff7686d48d6a8f4d7c97458c77b 9cead549f4517f4a9aeac0bd8ae788b4ec8a9d8f7d236d86772920273b1f0462 94b016e851ebb53e9e613428907ec91389e3c9fe71f972cc9d8cb32b5a0ed082 aa6b157ec8f3e6c6709abafc2e4f967b149be7ab3a0ba031913776692c7c0b83" first=false agents=true byzantine=false canaries=no times="11.002s 29.032s 40.669s 57.146s 1m1.443s 1m14.226s 1m18.615s 1m36.921s 1m40.397s 1m50.9s 1m52.857s 1m53.861s 1m58.027s 2m2.077s 2m5.813s 2m12.124s 2m43.76s" tokens=yes searchable=yes
  script 6 collisions identity=dd76e6d8ce89f730ceb7fa5dd6a862b93d2cb6b85ed0a79cbb8f156266b9c863 space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba apps="learn graph" users="a7e24c66b6a724f8a1dbdf6384d05110774a3466411abdf016ca65e76eef35bb af07f0b29bd255681c9750dec0b68674b82fc8cfaa3356f7c91edc302d83e8c5 05d16bdf5138419ce03c94028c5c40e8e91425fc8a26b2be1e3a294ba7e32e3f 2ad1ce5fa43fb5e125365858eb67398d5e9bb723bfad566a9c6ca9727d008f70 5b3b6bf83791aa009f96f6e541d3f55028bb6ff7686d48d6a8f4d7c97458c77b 9cead549f4517f4a9aeac0bd8ae788b4ec8a9d8f7d236d86772920273b1f0462 94b016e851ebb53e9e613428907ec91389e3c9fe71f972cc9d8cb32b5a0ed082 aa6b157ec8f3e6c6709abafc2e4f967b149be7ab3a0ba031913776692c7c0b83" common=1650732147727381842 together="33.582s 2m20.301s" times="24.209s 33.582s 56.041s 2m12.157s 2m15.82s 2m20.301s 2m45.18s" release=6 searchable=yes
  script 9 collisions identity=491ded7ac6949f315b63e38f878c3067a319d80b8e23e82908cc72c822ca08b1 space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba apps="learn graph" users="a7e24c66b6a724f8a1dbdf6384d05110774a3466411abdf016ca65e76eef35bb af07f0b29bd255681c9750dec0b68674b82fc8cfaa3356f7c91edc302d83e8c5 05d16bdf5138419ce03c94028c5c40e8e91425fc8a26b2be1e3a294ba7e32e3f 2ad1ce5fa43fb5e125365858eb67398d5e9bb723bfad566a9c6ca9727d008f70 5b3b6bf83791aa009f96f6e541d3f55028bb6ff7686d48d6a8f4d7c97458c77b 9cead549f4517f4a9aeac0bd8ae788b4ec8a9d8f7d236d86772920273b1f0462 94b016e851ebb53e9e613428907ec91389e3c9fe71f972cc9d8cb32b5a0ed082 aa6b157ec8f3e6c6709abafc2e4f967b149be7ab3a0ba031913776692c7c0b83" common=1650732147727381842 together="33.582s 2m20.301s" times="16.279s 24.178s 33.582s 37.389s 45.218s 1m3.868s 2m5.914s 2m10.331s 2m20.301s 3m24.553s 3m37.171s" release=6 searchable=yes
  script 1 collisions identity=594d2536f9ff32e43d00404b09949670e696c75e014addb7c871b747bc6ec1ab space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba apps="learn graph" users="a7e24c66b6a724f8a1dbdf6384d05110774a3466411abdf016ca65e76eef35bb af07f0b29bd255681c9750dec0b68674b82fc8cfaa3356f7c91edc302d83e8c5 05d16bdf5138419ce03c94028c5c40e8e91425fc8a26b2be1e3a294ba7e32e3f 2ad1ce5fa43fb5e125365858eb67398d5e9bb723bfad566a9c6ca9727d008f70 5b3b6bf83791aa009f96f6e541d3f55028bb6ff7686d48d6a8f4d7c97458c77b 9cead549f4517f4a9aeac0bd8ae788b4ec8a9d8f7d236d86772920273b1f0462 94b016e851ebb53e9e613428907ec91389e3c9fe71f972cc9d8cb32b5a0ed082 aa6b157ec8f3e6c6709abafc2e4f967b149be7ab3a0ba031913776692c7c0b83" common=1650732147727381842 together="33.582s 2m20.301s" times="16.71s 20.822s 24.128s 26.039s 33.582s 2m20.301s 3m0.202s 3m1.833s 3m28.282s" release=6 searchable=yes
  script 2 collisions identity=bd62204c707e5a6c08a5bdc840ca9ff45cab1f584857b5d2ee5938995379774b space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba apps="learn graph" users="a7e24c66b6a724f8a1dbdf6384d05110774a3466411abdf016ca65e76eef35bb af07f0b29bd255681c9750dec0b68674b82fc8cfaa3356f7c91edc302d83e8c5 05d16bdf5138419ce03c94028c5c40e8e91425fc8a26b2be1e3a294ba7e32e3f 2ad1ce5fa43fb5e125365858eb67398d5e9bb723bfad566a9c6ca9727d008f70 5b3b6bf83791aa009f96f6e541d3f55028bb6ff7686d48d6a8f4d7c97458c77b 9cead549f4517f4a9aeac0bd8ae788b4ec8a9d8f7d236d86772920273b1f0462 94b016e851ebb53e9e613428907ec91389e3c9fe71f972cc9d8cb32b5a0ed082 aa6b157ec8f3e6c6709abafc2e4f967b149be7ab3a0ba031913776692c7c0b83" common=1650732147727381842 together="33.582s 2m20.301s" times="13.505s 33.582s 43.288s 1m0.078s 2m20.301s 3m4.547s 3m13.269s" release=6 searchable=yes
  script 3 collisions identity=9b99ccc39a3de9bc3825fc24f36199657615989181a191e5e8486141157be8a3 space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba apps="learn graph" users="a7e24c66b6a724f8a1dbdf6384d05110774a3466411abdf016ca65e76eef35bb af07f0b29bd255681c9750dec0b68674b82fc8cfaa3356f7c91edc302d83e8c5 05d16bdf5138419ce03c94028c5c40e8e91425fc8a26b2be1e3a294ba7e32e3f 2ad1ce5fa43fb5e125365858eb67398d5e9bb723bfad566a9c6ca9727d008f70 5b3b6bf83791aa009f96f6e541d3f55028bb6ff7686d48d6a8f4d7c97458c77b 9cead549f4517f4a9aeac0bd8ae788b4ec8a9d8f7d236d86772920273b1f0462 94b016e851ebb53e9e613428907ec91389e3c9fe71f972cc9d8cb32b5a0ed082 aa6b157ec8f3e6c6709abafc2e4f967b149be7ab3a0ba031913776692c7c0b83" common=1650732147727381842 together="33.582s 2m20.301s" times="33.582s 46.959s 1m4.594s 1m37.213s 2m20.301s 2m39.685s 2m55.387s 3m17.886s 3m18.448s 3m40.135s" release=6 searchable=yes
  script 5 collisions identity=adec7cdc00a43ad0f3536e8f90096965f08ab5d9f91a07b2c7366d7bc872b3ab space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba apps="learn graph" users="a7e24c66b6a724f8a1dbdf6384d05110774a3466411abdf016ca65e76eef35bb af07f0b29bd255681c9750dec0b68674b82fc8cfaa3356f7c91edc302d83e8c5 05d16bdf5138419ce03c94028c5c40e8e91425fc8a26b2be1e3a294ba7e32e3f 2ad1ce5fa43fb5e125365858eb67398d5e9bb723bfad566a9c6ca9727d008f70 5b3b6bf83791aa009f96f6e541d3f55028bb6ff7686d48d6a8f4d7c97458c77b 9cead549f4517f4a9aeac0bd8ae788b4ec8a9d8f7d236d86772920273b1f0462 94b016e851ebb53e9e613428907ec91389e3c9fe71f972cc9d8cb32b5a0ed082 aa6b157ec8f3e6c6709abafc2e4f967b149be7ab3a0ba031913776692c7c0b83" common=1650732147727381842 together="33.582s 2m20.301s" times="33.582s 40.593s 42.5s 1m17.687s 1m56.95s 2m20.301s 2m22.073s 2m29.476s 2m33.524s" release=6 searchable=yes
  script 4 collisions identity=0a921ddc5ac1c10741a4d5c3e5fe6840d732f32b550a421eb03035a16bddef1b space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba apps="learn graph" users="a7e24c66b6a724f8a1dbdf6384d05110774a3466411abdf016ca65e76eef35bb af07f0b29bd255681c9750dec0b68674b82fc8cfaa3356f7c91edc302d83e8c5 05d16bdf5138419ce03c94028c5c40e8e91425fc8a26b2be1e3a294ba7e32e3f 2ad1ce5fa43fb5e125365858eb67398d5e9bb723bfad566a9c6ca9727d008f70 5b3b6bf83791aa009f96f6e541d3f55028bb6ff7686d48d6a8f4d7c97458c77b 9cead549f4517f4a9aeac0bd8ae788b4ec8a9d8f7d236d86772920273b1f0462 94b016e851ebb53e9e613428907ec91389e3c9fe71f972cc9d8cb32b5a0ed082 aa6b157ec8f3e6c6709abafc2e4f967b149be7ab3a0ba031913776692c7c0b83" common=1650732147727381842 together="33.582s 2m20.301s" times="9.635s 33.582s 1m46.403s 2m20.301s 2m30.839s 2m46.72s 3m13.973s 3m24.163s" searchable=yes
  script 7 collisions identity=0bc03ceeb765f390ea282f78bc1dd760bf1f93f498147b48792e5e795ec049cf space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba apps="learn graph" users="a7e24c66b6a724f8a1dbdf6384d05110774a3466411abdf016ca65e76eef35bb af07f0b29bd255681c9750dec0b68674b82fc8cfaa3356f7c91edc302d83e8c5 05d16bdf5138419ce03c94028c5c40e8e91425fc8a26b2be1e3a294ba7e32e3f 2ad1ce5fa43fb5e125365858eb67398d5e9bb723bfad566a9c6ca9727d008f70 5b3b6bf83791aa009f96f6e541d3f55028bb6ff7686d48d6a8f4d7c97458c77b 9cead549f4517f4a9aeac0bd8ae788b4ec8a9d8f7d236d86772920273b1f0462 94b016e851ebb53e9e613428907ec91389e3c9fe71f972cc9d8cb32b5a0ed082 aa6b157ec8f3e6c6709abafc2e4f967b149be7ab3a0ba031913776692c7c0b83" common=1650732147727381842 together="33.582s 2m20.301s" times="9.295s 11.254s 24.346s 33.582s 46.088s 2m5.859s 2m20.301s 2m40.865s 3m26.325s" release=6 searchable=yes
  script 10 collisions identity=a5fc1ae982f9fe045e4d769038d473a0126751a5e976acc688805be789b953f2 space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba apps="learn graph" users="a7e24c66b6a724f8a1dbdf6384d05110774a3466411abdf016ca65e76eef35bb af07f0b29bd255681c9750dec0b68674b82fc8cfaa3356f7c91edc302d83e8c5 05d16bdf5138419ce03c94028c5c40e8e91425fc8a26b2be1e3a294ba7e32e3f 2ad1ce5fa43fb5e125365858eb67398d5e9bb723bfad566a9c6ca9727d008f70 5b3b6bf83791aa009f96f6e541d3f55028bb6ff7686d48d6a8f4d7c97458c77b 9cead549f4517f4a9aeac0bd8ae788b4ec8a9d8f7d236d86772920273b1f0462 94b016e851ebb53e9e613428907ec91389e3c9fe71f972cc9d8cb32b5a0ed082 aa6b157ec8f3e6c6709abafc2e4f967b149be7ab3a0ba031913776692c7c0b83" common=1650732147727381842 together="33.582s 2m20.301s" times="3.097s 33.582s 56.055s 57.262s 1m36.895s 1m42.046s 2m17.37s 2m20.301s 2m45.22s" searchable=yes
  script 6 broadcasts identity=dd76e6d8ce89f730ceb7fa5dd6a862b93d2cb6b85ed0a79cbb8f156266b9c863 space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba times="1m18.402s 1m21.292s" bytes=2048 searchable=yes
  script 1 broadcasts identity=594d2536f9ff32e43d00404b09949670e696c75e014addb7c871b747bc6ec1ab space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba times=1m12.623s bytes=2048 searchable=yes
  script 5 broadcasts identity=adec7cdc00a43ad0f3536e8f90096965f08ab5d9f91a07b2c7366d7bc872b3ab space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba times=1m15.513s bytes=2048 searchable=yes
  script 7 broadcasts identity=0bc03ceeb765f390ea282f78bc1dd760bf1f93f498147b48792e5e795ec049cf space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba times=1m24.182s bytes=2048 searchable=yes
  script 8 tasks identity=99290d7059784b797e0638c9eae67a6ab70d15c55866eac2645129e5d5c1ff01 space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba role=worker validator=yes once=yes times=1.746s searchable=yes
  script 1 tasks identity=594d2536f9ff32e43d00404b09949670e696c75e014addb7c871b747bc6ec1ab space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba role=worker once=yes times=2.179s searchable=yes
  script 2 tasks identity=bd62204c707e5a6c08a5bdc840ca9ff45cab1f584857b5d2ee5938995379774b space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba role=worker once=yes times=1.298s searchable=yes
  script 3 tasks identity=9b99ccc39a3de9bc3825fc24f36199657615989181a191e5e8486141157be8a3 space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba role=worker once=yes times=2.131s searchable=yes
  script 5 tasks identity=adec7cdc00a43ad0f3536e8f90096965f08ab5d9f91a07b2c7366d7bc872b3ab space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba role=worker once=yes times=1.261s searchable=yes
  script 6 tasks identity=dd76e6d8ce89f730ceb7fa5dd6a862b93d2cb6b85ed0a79cbb8f156266b9c863 space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba role=requester seed=5242c4e44b311f31 kernels=pagerank.step size=48 verify="spot-check validator bisection" quorum=3 steps=8 priorities="0 4 9" deadline=60000 lease=3713 retries=2 cancel=0.5 times="1m17.429s 1m17.43s 1m17.431s 1m17.432s 1m17.433s 1m17.434s 1m17.435s 1m17.436s 3m2.233s 3m2.234s 3m18.559s 3m18.56s 3m18.561s 3m18.562s 3m18.563s 3m18.564s 3m18.565s 3m18.566s 3m32.109s 3m32.11s 3m32.111s 3m32.112s 3m32.113s 3m32.114s 3m32.115s 3m32.116s" searchable=yes
  script 9 tasks identity=491ded7ac6949f315b63e38f878c3067a319d80b8e23e82908cc72c822ca08b1 space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba role=requester seed=b0558a59bc1b199 kernels=pagerank.step size=48 verify="spot-check validator bisection" quorum=3 steps=8 priorities="0 4 9" deadline=60000 lease=3713 retries=2 cancel=0.5 times="1m25.7s 1m25.701s 1m25.702s 1m25.703s 1m25.704s 1m25.705s 1m25.706s 1m25.707s 1m57.48s 1m57.481s 1m57.482s 1m57.483s 1m57.484s 1m57.485s 1m57.486s 1m57.487s 2m5.557s 2m5.558s 2m5.559s 2m5.56s 2m5.561s 2m5.562s 2m5.563s 2m5.564s 3m37.397s 3m37.398s 3m37.399s 3m37.4s 3m37.401s 3m37.402s 3m37.403s 3m37.404s" searchable=yes
  script 6 typing identity=dd76e6d8ce89f730ceb7fa5dd6a862b93d2cb6b85ed0a79cbb8f156266b9c863 space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba opens=0 marks=true times="1m19.946s 3m19.471s 3m19.736s" watch=true searchable=yes
  script 9 typing identity=491ded7ac6949f315b63e38f878c3067a319d80b8e23e82908cc72c822ca08b1 space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba opens=1 marks=true times="30.884s 31.078s 31.294s 31.435s 31.591s 31.831s 44.607s 44.841s 44.942s 45.166s 3m13.724s 3m13.837s 3m14.082s 3m14.347s 3m14.621s 3m14.892s 3m15.141s 3m15.391s 3m20.407s 3m20.544s 3m20.682s 3m27.125s 3m27.265s 3m27.467s 3m27.663s" watch=true searchable=yes
  script 1 typing identity=594d2536f9ff32e43d00404b09949670e696c75e014addb7c871b747bc6ec1ab space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba opens=0 marks=true times="1m47.559s 1m47.666s 1m47.86s 1m48.07s 2m31.112s 2m31.355s 2m31.474s 2m31.587s 2m31.723s 2m36.604s 2m36.823s 2m37.095s 2m37.228s" watch=true searchable=yes
  script 2 typing identity=bd62204c707e5a6c08a5bdc840ca9ff45cab1f584857b5d2ee5938995379774b space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba opens=0 marks=true times="37.422s 38.251s 38.504s 1m23.061s 1m23.293s 1m23.42s 1m23.677s 1m23.929s 1m24.198s 1m24.482s 1m24.675s 2m14.17s 2m14.294s 2m14.415s 2m51.198s 2m51.443s 2m51.577s 2m51.7s 2m51.946s 2m52.119s" watch=true searchable=yes
  script 3 typing identity=9b99ccc39a3de9bc3825fc24f36199657615989181a191e5e8486141157be8a3 space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba opens=0 marks=true times="19.868s 52.408s 52.691s 52.814s 52.982s 3m19.831s 3m20.02s 3m20.3s" watch=true searchable=yes
  script 5 typing identity=adec7cdc00a43ad0f3536e8f90096965f08ab5d9f91a07b2c7366d7bc872b3ab space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba opens=0 marks=true times="1m23.398s 1m23.607s 1m23.849s 1m24.114s 1m49.537s 1m49.686s 2m43.957s 2m44.067s 2m44.321s 2m44.449s 2m44.689s 2m44.951s 2m51.085s 2m51.37s 2m51.529s 2m51.791s 2m52.019s 2m52.306s 2m52.477s 2m52.615s" watch=true searchable=yes
  script 4 typing identity=0a921ddc5ac1c10741a4d5c3e5fe6840d732f32b550a421eb03035a16bddef1b space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba opens=0 marks=true times="6.115s 6.243s 1m50.874s 2m8.844s 2m9.044s 2m9.294s 2m9.424s 2m9.549s" watch=true searchable=yes
  script 7 typing identity=0bc03ceeb765f390ea282f78bc1dd760bf1f93f498147b48792e5e795ec049cf space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba opens=0 marks=true times="2m19.729s 2m29.089s 2m29.284s 2m29.426s 3m21.865s 3m33.297s 3m33.425s 3m33.526s 3m33.719s 3m33.921s 3m34.188s 3m34.414s" watch=true searchable=yes
  script 10 typing identity=a5fc1ae982f9fe045e4d769038d473a0126751a5e976acc688805be789b953f2 space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba opens=0 marks=true times="39.049s 39.307s 51.997s 56.305s 56.409s 56.558s 56.817s 57.096s 57.359s 57.591s 57.716s 1m36.698s 1m36.928s 2m59.212s 2m59.455s 2m59.678s 3m13.126s 3m13.417s" watch=true searchable=yes
  script 6 races identity=dd76e6d8ce89f730ceb7fa5dd6a862b93d2cb6b85ed0a79cbb8f156266b9c863 space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba release=6 within=80ms spare=3m4s peers="9 1 2 3 5 4 10" devices="" times="1m5.736s 1m52.705s 2m28.327s 2m48.321s 3m1.771s" searchable=yes
  script 9 races identity=491ded7ac6949f315b63e38f878c3067a319d80b8e23e82908cc72c822ca08b1 space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba release=6 within=80ms spare=3m4s peers="1 2 3 5 4 10 6" devices="" times="" searchable=yes
  script 1 races identity=594d2536f9ff32e43d00404b09949670e696c75e014addb7c871b747bc6ec1ab space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba release=6 within=80ms spare=3m4s peers="2 3 5 4 10 6 9" devices="" times="" searchable=yes
  script 2 races identity=bd62204c707e5a6c08a5bdc840ca9ff45cab1f584857b5d2ee5938995379774b space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba release=6 within=80ms spare=3m4s peers="3 5 4 10 6 9 1" devices="" times=2m28.761s searchable=yes
  script 3 races identity=9b99ccc39a3de9bc3825fc24f36199657615989181a191e5e8486141157be8a3 space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba release=6 within=80ms spare=3m4s peers="5 4 10 6 9 1 2" devices="" times="10.461s 3m11.359s" searchable=yes
  script 5 races identity=adec7cdc00a43ad0f3536e8f90096965f08ab5d9f91a07b2c7366d7bc872b3ab space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba release=6 within=80ms spare=3m4s peers="4 10 6 9 1 2 3" devices="" times="1m55.628s 2m27.687s" searchable=yes
  script 4 races identity=0a921ddc5ac1c10741a4d5c3e5fe6840d732f32b550a421eb03035a16bddef1b space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba release=5 within=80ms spare=3m4s peers="10 6 9 1 2 3 5" devices="" times="1m52.803s 2m32.683s" searchable=yes
  script 10 races identity=a5fc1ae982f9fe045e4d769038d473a0126751a5e976acc688805be789b953f2 space=057898b806730f1f4763986a576c5a4665a1c3af59f9770393a30f2dc3499fba release=5 within=80ms spare=3m4s peers="6 9 1 2 3 5 4" devices="" times="11.545s 1m39.264s 2m1.417s" searchable=yes
  fault tab-crash 3m40.006830111s 3m40.121851033s hosts=10
  fault partial-partition 7.96s 10.771s from=1,6-8 to=4,10
  fault partition 7.620418911s 9.190418911s from=6,8-9 to=1-5,7,10
  fault partition 9.647119127s 11.217119127s from=6,8-9 to=1-5,7,10
  fault tab-crash 9.251242116s 9.545891916s hosts=10
  fault tab-crash 10.968527804s 11.133713088s hosts=1
  fault tab-crash 11.551493353s 11.982743675s hosts=4
  fault tab-crash 6.837599637s 7.261725818s hosts=6
  fault tab-crash 8.773786181s 9.074495663s hosts=7
  fault tab-crash 9.937337017s 10.416739483s hosts=9
  fault tab-crash 11.687222803s 12.225554311s hosts=10
  fault full-disk 48.663s 3m4.111s hosts=10 room=914
  fault offline 1m11.41s 1m56.013s from=4 to=1-10
  fault offline 1m11.41s 1m15.168s from=1-3,5 to=1-10
  fault tab-crash 1m18.028875252s 1m18.132521328s hosts=1
  fault tab-crash 1m16.883609315s 1m17.086515695s hosts=2
  fault tab-crash 1m17.004155049s 1m17.251393656s hosts=3
  fault tab-crash 1m16.902758164s 1m17.188137753s hosts=5
  fault tab-crash 1m17.145643105s 1m17.38586391s hosts=6
  fault tab-crash 1m17.66935535s 1m17.953765106s hosts=9
  fault tab-crash 2m3.22957715s 2m3.333648898s hosts=1
  fault tab-crash 3m4.15513993s 3m4.540062597s hosts=1
  fault tab-crash 2m31.097181418s 2m31.247206981s hosts=2
  fault tab-crash 3m8.314071337s 3m8.448904702s hosts=2
  fault tab-crash 1m35.470474011s 1m35.797806578s hosts=3
  fault tab-crash 2m52.485216316s 2m52.754262518s hosts=3
  fault tab-crash 1m40.600351364s 1m40.65787756s hosts=5
  fault tab-crash 3m1.871027328s 3m2.2645156s hosts=5
