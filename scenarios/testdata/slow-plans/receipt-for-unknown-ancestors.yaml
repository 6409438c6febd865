# A host that has evicted operations declines a receipt, while the checker cannot resolve the operation yet.
lgos-sim-plan: 1
seed: 3931685464738270
nodes: 12
device: ""
builds:
  v0.1: c6f4ab3d158bdace9ab77b73c1c62594edf475701328103fbe06340740c7261b
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 12
  duration: 38s
  sample: 9.5s
  network:
    kind: regions
    jitter: 0.19
    loss: 0.02
    duplicate: 0.02
    congestion: true
    transport: webrtc
    tab_timeout: 3s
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
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: false-accuser
    - name: old
      count: 1
      build: v0.1
      later:
        - "6"
        - v0.1
      all: true
      role: member
      device: laptop
    - name: deployed
      count: 3
      kernel: 5
      all: true
      role: member
      device: laptop
  work:
    - kind: tasks
      workers:
        - people
      validators:
        - validators
      requesters:
        - owners
        - liars
      tasks: 30
      size: 48
      verify:
        - validator
      quorum: 3
      steps: 8
      priorities:
        - 9
        - 0
      deadline: 1m0s
      lease: 2.904s
      share: 0.49
    - kind: collisions
      groups:
        - owners
        - people
        - old
        - deployed
      apps:
        - media
        - subscription
        - goals
      operations: 51
    - kind: chat
      groups:
        - owners
        - people
        - old
        - deployed
      operations: 26
      channels: 2
      watch: true
      twice: 0.16
  faults:
    - kind: tab-crash
      groups:
        - old
      begin: 21.48s
      end: 38s
      times: 2
      restart:
        least: 50ms
        most: 400ms
    - kind: bad-hosting
      groups:
        - deployed
      begin: 2.587s
      end: 6.866s
      serves: retired-key
    - kind: tab-crash
      groups:
        - deployed
      begin: 3.538s
      end: 38s
      times: 1
      restart:
        least: 50ms
        most: 400ms
    - kind: partition
      groups:
        - deployed
      begin: 24.024s
      end: 25.766s
    - kind: full-disk
      groups:
        - deployed
      begin: 6.527s
      end: 21.948s
      room: 715
      reclaim: 4.073s
      reported: true
  node:
    kernel: 6
    fanout: 6
    strategy: gossipsub
    rollback_window: 964ms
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
  rollout:
    groups:
      - deployed
    check: 1.885s
    size: 147456
    publish:
      - at: 3.574s
        rotate_key: true
      - at: 10.442s
        release: "6"
        percent: 100
      - at: 20.008s
        withdraw: "6"
plan: |
  calm 38s
  end 2m6.967s
  sample 9.5s
  sample 19s
  sample 28.5s
  sample 38s
  sample 47.5s
  sample 57s
  sample 1m6.5s
  sample 1m16s
  sample 1m25.5s
  sample 1m35s
  sample 1m44.5s
  sample 1m54s
  sample 2m3.5s
  script 5 tasks identity=567b3651a8e3a3098704492146757e86b27ee1767f196aa09d4fed621a6a36ba space=db773c0f7cd5c8dfd88847bf9c13f4f1e04c8cce2fd9d3eef88d7c34567b27f8 role=worker validator=yes times=2.226s searchable=yes
  script 1 tasks identity=8bbf35c16d2f56d416310bbb0bb0a9881e48c5e5eddbdd4db42e63a169dc96c6 space=db773c0f7cd5c8dfd88847bf9c13f4f1e04c8cce2fd9d3eef88d7c34567b27f8 role=worker share=49 times=2.945s searchable=yes
  script 6 tasks identity=9f5f33eb72e17c44d7add478f64c494589a3652f307e2fb4ad95abe75c6d2511 space=db773c0f7cd5c8dfd88847bf9c13f4f1e04c8cce2fd9d3eef88d7c34567b27f8 role=worker share=49 times=1.102s searchable=yes
  script 9 tasks identity=eda9673948a852872a57fa2b15218a95d08b3f48d7c90b6c4e7df7f5e8f0b0b5 space=db773c0f7cd5c8dfd88847bf9c13f4f1e04c8cce2fd9d3eef88d7c34567b27f8 role=worker share=49 times=1.654s searchable=yes
  script 11 tasks identity=1cf0315320c070cd3ea0e1a86337d83002e3a9d2731da611018913b8bb34dd30 space=db773c0f7cd5c8dfd88847bf9c13f4f1e04c8cce2fd9d3eef88d7c34567b27f8 role=worker share=49 times=1.177s searchable=yes
  script 2 tasks identity=505e319c83683f241d8f18eb5069413473ca55d0cf6621024ff197f0d7a14a93 space=db773c0f7cd5c8dfd88847bf9c13f4f1e04c8cce2fd9d3eef88d7c34567b27f8 role=requester seed=c4f6c2a6aa2efc15 kernels=pagerank.step size=48 verify=validator quorum=3 steps=8 priorities="9 0" deadline=60000 lease=2904 times="13.929s 14.186s 15.488s 16.45s 22.57s 24.93s 25.139s 26.248s 27.331s 31.674s 32.137s" searchable=yes
  script 4 tasks identity=5b0eb7c776027048953e58c7982a0746f8f035bdfcf97fcff92bdf3fcb3c3425 space=db773c0f7cd5c8dfd88847bf9c13f4f1e04c8cce2fd9d3eef88d7c34567b27f8 role=requester seed=c366b207cb7428c8 kernels=pagerank.step size=48 verify=validator quorum=3 steps=8 priorities="9 0" deadline=60000 lease=2904 times="13.578s 15.388s 26.736s 29.806s 30.483s 31.316s 32.978s" searchable=yes
  script 12 tasks identity=893f3ec63afb87df8d51eaa1109f91687703fa43ea443d0e7108d2c014c97855 space=db773c0f7cd5c8dfd88847bf9c13f4f1e04c8cce2fd9d3eef88d7c34567b27f8 role=requester seed=48a169425d20659d kernels=pagerank.step size=48 verify=validator quorum=3 steps=8 priorities="9 0" deadline=60000 lease=2904 times="8.835s 9.055s 10.285s 11.426s 11.606s 15.611s 18.509s 23.434s 25.088s 26.588s 26.64s 26.657s" searchable=yes
  script 2 collisions identity=505e319c83683f241d8f18eb5069413473ca55d0cf6621024ff197f0d7a14a93 space=db773c0f7cd5c8dfd88847bf9c13f4f1e04c8cce2fd9d3eef88d7c34567b27f8 apps="media subscription goals" users="1ce9d4491ba6cd923b45dd88177633b0d17b1c5791562fec418cb7c98b5a7e64 4fc33b82029bef032afd47063ff7ab1c800ec0695b1f335f04d00187a114db6b 010d7bfd6923bceb3ccbbdc97b176a089a08bbab57ef0d174789f285702440dd 790f88dbe84bf9acbb919c0468f3bfcb8d46327878bf614968c6ef08a198feed a4061195e0c85384be32a14693981eb69760830a3dde287c5df777a52be23401 ee2294b78433776ae06d7414ae383b4ed74d6b1cfad6e9ab373d738c48d8b766 3e68f6d2d6cf3e0b6da64a121b11ce1d6679171da0d9fc81f7361a28eff2f5d4 98c7edf270bce185bfd2626f3b42fb11f1f536c00b8e64c0e21da487c909c584" common=1921273283976496706 together=27.07s times="20.997s 24.33s 27.07s 34.897s" release=6 searchable=yes
  script 4 collisions identity=5b0eb7c776027048953e58c7982a0746f8f035bdfcf97fcff92bdf3fcb3c3425 space=db773c0f7cd5c8dfd88847bf9c13f4f1e04c8cce2fd9d3eef88d7c34567b27f8 apps="media subscription goals" users="1ce9d4491ba6cd923b45dd88177633b0d17b1c5791562fec418cb7c98b5a7e64 4fc33b82029bef032afd47063ff7ab1c800ec0695b1f335f04d00187a114db6b 010d7bfd6923bceb3ccbbdc97b176a089a08bbab57ef0d174789f285702440dd 790f88dbe84bf9acbb919c0468f3bfcb8d46327878bf614968c6ef08a198feed a4061195e0c85384be32a14693981eb69760830a3dde287c5df777a52be23401 ee2294b78433776ae06d7414ae383b4ed74d6b1cfad6e9ab373d738c48d8b766 3e68f6d2d6cf3e0b6da64a121b11ce1d6679171da0d9fc81f7361a28eff2f5d4 98c7edf270bce185bfd2626f3b42fb11f1f536c00b8e64c0e21da487c909c584" common=1921273283976496706 together=27.07s times="17.999s 18.163s 27.07s" release=6 searchable=yes
  script 1 collisions identity=8bbf35c16d2f56d416310bbb0bb0a9881e48c5e5eddbdd4db42e63a169dc96c6 space=db773c0f7cd5c8dfd88847bf9c13f4f1e04c8cce2fd9d3eef88d7c34567b27f8 apps="media subscription goals" users="1ce9d4491ba6cd923b45dd88177633b0d17b1c5791562fec418cb7c98b5a7e64 4fc33b82029bef032afd47063ff7ab1c800ec0695b1f335f04d00187a114db6b 010d7bfd6923bceb3ccbbdc97b176a089a08bbab57ef0d174789f285702440dd 790f88dbe84bf9acbb919c0468f3bfcb8d46327878bf614968c6ef08a198feed a4061195e0c85384be32a14693981eb69760830a3dde287c5df777a52be23401 ee2294b78433776ae06d7414ae383b4ed74d6b1cfad6e9ab373d738c48d8b766 3e68f6d2d6cf3e0b6da64a121b11ce1d6679171da0d9fc81f7361a28eff2f5d4 98c7edf270bce185bfd2626f3b42fb11f1f536c00b8e64c0e21da487c909c584" common=1921273283976496706 together=27.07s times="7.968s 27.07s 28.987s" release=6 searchable=yes
  script 6 collisions identity=9f5f33eb72e17c44d7add478f64c494589a3652f307e2fb4ad95abe75c6d2511 space=db773c0f7cd5c8dfd88847bf9c13f4f1e04c8cce2fd9d3eef88d7c34567b27f8 apps="media subscription goals" users="1ce9d4491ba6cd923b45dd88177633b0d17b1c5791562fec418cb7c98b5a7e64 4fc33b82029bef032afd47063ff7ab1c800ec0695b1f335f04d00187a114db6b 010d7bfd6923bceb3ccbbdc97b176a089a08bbab57ef0d174789f285702440dd 790f88dbe84bf9acbb919c0468f3bfcb8d46327878bf614968c6ef08a198feed a4061195e0c85384be32a14693981eb69760830a3dde287c5df777a52be23401 ee2294b78433776ae06d7414ae383b4ed74d6b1cfad6e9ab373d738c48d8b766 3e68f6d2d6cf3e0b6da64a121b11ce1d6679171da0d9fc81f7361a28eff2f5d4 98c7edf270bce185bfd2626f3b42fb11f1f536c00b8e64c0e21da487c909c584" common=1921273283976496706 together=27.07s times="4.337s 6.244s 11.636s 13.687s 27.07s 29.921s 32.23s" release=6 searchable=yes
  script 9 collisions identity=eda9673948a852872a57fa2b15218a95d08b3f48d7c90b6c4e7df7f5e8f0b0b5 space=db773c0f7cd5c8dfd88847bf9c13f4f1e04c8cce2fd9d3eef88d7c34567b27f8 apps="media subscription goals" users="1ce9d4491ba6cd923b45dd88177633b0d17b1c5791562fec418cb7c98b5a7e64 4fc33b82029bef032afd47063ff7ab1c800ec0695b1f335f04d00187a114db6b 010d7bfd6923bceb3ccbbdc97b176a089a08bbab57ef0d174789f285702440dd 790f88dbe84bf9acbb919c0468f3bfcb8d46327878bf614968c6ef08a198feed a4061195e0c85384be32a14693981eb69760830a3dde287c5df777a52be23401 ee2294b78433776ae06d7414ae383b4ed74d6b1cfad6e9ab373d738c48d8b766 3e68f6d2d6cf3e0b6da64a121b11ce1d6679171da0d9fc81f7361a28eff2f5d4 98c7edf270bce185bfd2626f3b42fb11f1f536c00b8e64c0e21da487c909c584" common=1921273283976496706 together=27.07s times="27.07s 29.181s 33.455s 35.174s" release=6 searchable=yes
  script 11 collisions identity=1cf0315320c070cd3ea0e1a86337d83002e3a9d2731da611018913b8bb34dd30 space=db773c0f7cd5c8dfd88847bf9c13f4f1e04c8cce2fd9d3eef88d7c34567b27f8 apps="media subscription goals" users="1ce9d4491ba6cd923b45dd88177633b0d17b1c5791562fec418cb7c98b5a7e64 4fc33b82029bef032afd47063ff7ab1c800ec0695b1f335f04d00187a114db6b 010d7bfd6923bceb3ccbbdc97b176a089a08bbab57ef0d174789f285702440dd 790f88dbe84bf9acbb919c0468f3bfcb8d46327878bf614968c6ef08a198feed a4061195e0c85384be32a14693981eb69760830a3dde287c5df777a52be23401 ee2294b78433776ae06d7414ae383b4ed74d6b1cfad6e9ab373d738c48d8b766 3e68f6d2d6cf3e0b6da64a121b11ce1d6679171da0d9fc81f7361a28eff2f5d4 98c7edf270bce185bfd2626f3b42fb11f1f536c00b8e64c0e21da487c909c584" common=1921273283976496706 together=27.07s times="4.77s 12.699s 13.659s 14.526s 26.048s 27.07s 29.18s 32.789s" release=6 searchable=yes
  script 3 collisions identity=a189ad4462b65db13fd6e68392fdfb2128678fc4636e66819761cd436fd7bf0b space=db773c0f7cd5c8dfd88847bf9c13f4f1e04c8cce2fd9d3eef88d7c34567b27f8 apps="media subscription goals" users="1ce9d4491ba6cd923b45dd88177633b0d17b1c5791562fec418cb7c98b5a7e64 4fc33b82029bef032afd47063ff7ab1c800ec0695b1f335f04d00187a114db6b 010d7bfd6923bceb3ccbbdc97b176a089a08bbab57ef0d174789f285702440dd 790f88dbe84bf9acbb919c0468f3bfcb8d46327878bf614968c6ef08a198feed a4061195e0c85384be32a14693981eb69760830a3dde287c5df777a52be23401 ee2294b78433776ae06d7414ae383b4ed74d6b1cfad6e9ab373d738c48d8b766 3e68f6d2d6cf3e0b6da64a121b11ce1d6679171da0d9fc81f7361a28eff2f5d4 98c7edf270bce185bfd2626f3b42fb11f1f536c00b8e64c0e21da487c909c584" common=1921273283976496706 together=27.07s times="3.455s 8.693s 11.811s 25.472s 27.07s" searchable=yes
  script 8 collisions identity=096c9837af4db3877b5a4ca446a5ca52ea1ec1e24a9faab443bbc077e635b64e space=db773c0f7cd5c8dfd88847bf9c13f4f1e04c8cce2fd9d3eef88d7c34567b27f8 apps="media subscription goals" users="1ce9d4491ba6cd923b45dd88177633b0d17b1c5791562fec418cb7c98b5a7e64 4fc33b82029bef032afd47063ff7ab1c800ec0695b1f335f04d00187a114db6b 010d7bfd6923bceb3ccbbdc97b176a089a08bbab57ef0d174789f285702440dd 790f88dbe84bf9acbb919c0468f3bfcb8d46327878bf614968c6ef08a198feed a4061195e0c85384be32a14693981eb69760830a3dde287c5df777a52be23401 ee2294b78433776ae06d7414ae383b4ed74d6b1cfad6e9ab373d738c48d8b766 3e68f6d2d6cf3e0b6da64a121b11ce1d6679171da0d9fc81f7361a28eff2f5d4 98c7edf270bce185bfd2626f3b42fb11f1f536c00b8e64c0e21da487c909c584" common=1921273283976496706 together=27.07s times="8.241s 10.553s 13.651s 21.951s 27.07s 34.783s" searchable=yes
  script 10 collisions identity=3e7c3d01bde1f24dcd4dddacae5ff6cf27d2250b4e41d2ff392a20acfcb9d40d space=db773c0f7cd5c8dfd88847bf9c13f4f1e04c8cce2fd9d3eef88d7c34567b27f8 apps="media subscription goals" users="1ce9d4491ba6cd923b45dd88177633b0d17b1c5791562fec418cb7c98b5a7e64 4fc33b82029bef032afd47063ff7ab1c800ec0695b1f335f04d00187a114db6b 010d7bfd6923bceb3ccbbdc97b176a089a08bbab57ef0d174789f285702440dd 790f88dbe84bf9acbb919c0468f3bfcb8d46327878bf614968c6ef08a198feed a4061195e0c85384be32a14693981eb69760830a3dde287c5df777a52be23401 ee2294b78433776ae06d7414ae383b4ed74d6b1cfad6e9ab373d738c48d8b766 3e68f6d2d6cf3e0b6da64a121b11ce1d6679171da0d9fc81f7361a28eff2f5d4 98c7edf270bce185bfd2626f3b42fb11f1f536c00b8e64c0e21da487c909c584" common=1921273283976496706 together=27.07s times="5.652s 14.609s 15.757s 23.069s 25.033s 27.07s 30.042s 34.377s" searchable=yes
  script 2 chat identity=505e319c83683f241d8f18eb5069413473ca55d0cf6621024ff197f0d7a14a93 space=db773c0f7cd5c8dfd88847bf9c13f4f1e04c8cce2fd9d3eef88d7c34567b27f8 opens=1 reacts=true watch=yes times="2.942s 5.068s 5.92s 28.479s 35.216s" twice=0.16 searchable=yes
  script 4 chat identity=5b0eb7c776027048953e58c7982a0746f8f035bdfcf97fcff92bdf3fcb3c3425 space=db773c0f7cd5c8dfd88847bf9c13f4f1e04c8cce2fd9d3eef88d7c34567b27f8 opens=1 reacts=true watch=yes times="4.433s 10.039s 14.573s 21.413s 33.994s 35.302s" twice=0.16 searchable=yes
  script 1 chat identity=8bbf35c16d2f56d416310bbb0bb0a9881e48c5e5eddbdd4db42e63a169dc96c6 space=db773c0f7cd5c8dfd88847bf9c13f4f1e04c8cce2fd9d3eef88d7c34567b27f8 opens=0 reacts=true watch=yes times="" twice=0.16 searchable=yes
  script 6 chat identity=9f5f33eb72e17c44d7add478f64c494589a3652f307e2fb4ad95abe75c6d2511 space=db773c0f7cd5c8dfd88847bf9c13f4f1e04c8cce2fd9d3eef88d7c34567b27f8 opens=0 reacts=true watch=yes times="" twice=0.16 searchable=yes
  script 9 chat identity=eda9673948a852872a57fa2b15218a95d08b3f48d7c90b6c4e7df7f5e8f0b0b5 space=db773c0f7cd5c8dfd88847bf9c13f4f1e04c8cce2fd9d3eef88d7c34567b27f8 opens=0 reacts=true watch=yes times=10.161s twice=0.16 searchable=yes
  script 11 chat identity=1cf0315320c070cd3ea0e1a86337d83002e3a9d2731da611018913b8bb34dd30 space=db773c0f7cd5c8dfd88847bf9c13f4f1e04c8cce2fd9d3eef88d7c34567b27f8 opens=0 reacts=true watch=yes times=23.466s twice=0.16 searchable=yes
  script 7 chat identity=a97eee9ddd277a23b60855f0cd95c421c6d12160bb5175be766d665ed0670586 space=db773c0f7cd5c8dfd88847bf9c13f4f1e04c8cce2fd9d3eef88d7c34567b27f8 opens=0 reacts=true watch=yes times="10.606s 18.05s" twice=0.16 searchable=yes
  script 3 chat identity=a189ad4462b65db13fd6e68392fdfb2128678fc4636e66819761cd436fd7bf0b space=db773c0f7cd5c8dfd88847bf9c13f4f1e04c8cce2fd9d3eef88d7c34567b27f8 opens=0 reacts=true watch=yes times="16.247s 22.352s 34.887s 35.89s" twice=0.16 searchable=yes
  script 8 chat identity=096c9837af4db3877b5a4ca446a5ca52ea1ec1e24a9faab443bbc077e635b64e space=db773c0f7cd5c8dfd88847bf9c13f4f1e04c8cce2fd9d3eef88d7c34567b27f8 opens=0 reacts=true watch=yes times="3.385s 5.741s 13.981s 15.139s 20.544s 33.636s" twice=0.16 searchable=yes
  script 10 chat identity=3e7c3d01bde1f24dcd4dddacae5ff6cf27d2250b4e41d2ff392a20acfcb9d40d space=db773c0f7cd5c8dfd88847bf9c13f4f1e04c8cce2fd9d3eef88d7c34567b27f8 opens=0 reacts=true watch=yes times=7.233s twice=0.16 searchable=yes
  fault tab-crash 26.565121136s 26.721811572s hosts=7
  fault tab-crash 32.128269697s 32.351156849s hosts=7
  fault bad-hosting 2.587s 6.866s hosts=3,8,10 serves=retired-key
  fault tab-crash 23.049309846s 23.27086793s hosts=3
  fault tab-crash 36.026143972s 36.224324292s hosts=8
  fault tab-crash 18.584028651s 18.675674992s hosts=10
  fault partition 24.024s 25.766s from=3,8,10 to=1-2,4-7,9,11-12
  fault full-disk 6.527s 21.948s hosts=3,8,10 room=715 reclaim=4.073s reported=true
