# simulator: a client whose release has none of its applications makes no move.
lgos-sim-plan: 1
seed: 3022265926961648
nodes: 15
device: ""
builds:
  v0.3: 8163ca4e5c90ba4a398a4f26cb7e0905572c55c88608c829f070870c72515196
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 15
  duration: 22s
  sample: 5.5s
  network:
    kind: regions
    jitter: 0.06
    loss: 0.02
    bandwidth: true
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
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: temps
      count: 2
      all: true
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: meddler
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
    - name: old
      count: 1
      build: v0.3
      later:
        - "6"
      all: true
      role: member
      device: laptop
    - name: devices
      count: 1
      all: true
      role: member
      device: laptop
  work:
    - kind: compute
      lenders:
        - people
      givers:
        - owners
      tasks: 12
      spoilt: 0.17
    - kind: collisions
      groups:
        - owners
        - people
        - temps
        - old
      apps:
        - erasure
        - finality
      operations: 66
      shared:
        - shared
    - kind: roles
      by:
        - owners
      of:
        - temps
      changes: 70
      revoke: 0.77
      watch: true
      return: 0.23
    - kind: chat
      groups:
        - owners
        - people
        - temps
        - old
      operations: 26
      channels: 1
    - kind: races
      groups:
        - owners
        - people
        - temps
        - old
      operations: 25
      devices:
        - devices
  faults:
    - kind: tab-crash
      groups:
        - old
      begin: 4s
      end: 22s
      times: 1
      restart:
        least: 50ms
        most: 400ms
    - kind: offline
      share: 0.32
      begin: 959ms
      end: 8.757s
    - kind: lost-disk
      begin: 10.067s
      end: 21.67s
      restart:
        least: 50ms
        most: 523ms
    - kind: offline
      groups:
        - temps
      begin: 12.996s
      end: 21.427s
    - kind: torn-step
      groups:
        - shared
        - owners
      begin: 1.289s
      end: 12.692s
      restart:
        least: 50ms
        most: 895ms
    - kind: full-disk
      groups:
        - old
      begin: 6.634s
      end: 18.3s
      reported: true
  node:
    kernel: 6
    strangers: true
    rollback_window: 224ms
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
plan: |
  calm 22s
  end 3m5.77976s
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
  script 3 compute identity=be5f78cb89122904f56aaa07c0e050a5ed68faf47e6dfccd9f28d055a138f5cf space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db most=0 times=2.641s
  script 4 compute identity=5c966c62e7ac5327987cefd5d47d1da5f86924e9af7975f5223c366cf8edb7a5 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db most=1 times=2.562s
  script 6 compute identity=4efb5676de7c4fbebc41cfe4f6d35a8e30d9840284baf57ae446af55a3291108 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db most=0 times=2.353s
  script 11 compute identity=c2795ad03d2674925cd454da1e2d482b7737df5d9b52255eb2c2c64d7cfaf360 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db most=1 times=2.901s
  script 5 compute identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db kernel=matmul.i8 input=03000000020000000100000016e61c7539f2a062 quorum=2 workers=3 times=16.788s
  script 9 compute identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db kernel=prefixsum.u32 input=10000000ac4d98a22b3b71a0472ecb179e3857fd1fe02ee1ff3493c027e62b70db95f4b5d63d374e0be9b174a685ee91810aae2563fc8e77c577c5fa9ce9c441d284025d quorum=2 workers=3 times=14.236s
  script 9 compute identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db kernel=histogram.u32 input=5b0c0000100000000d0000000000000010176200c2b3c400fd5f0000b5050000f70300000a0000007d8d020001000000e204161e01000000abbb0600370000000701000076070000 quorum=2 workers=3 times=18.074s
  script 5 compute identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db kernel=pagerank.u32 input=08000000080000000c00000005000000000000000500000001000000050000000300000001000000010000000200000001000000050000000000000000000000000000000200000000000000 quorum=2 workers=3 times=14.824s
  script 9 compute identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db kernel=pagerank.step input=02000000050000000000000011e85d0d6c1f1d1c01000000000000000000000000000000000000000100000000000000000000000000000000000000 quorum=2 workers=3 times=7.647s
  script 5 compute identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db kernel=components.u32 input=0800000008000000020000000200000000000000040000000200000001000000030000000100000003000000030000000200000000000000010000000100000001000000010000 quorum=2 workers=3 times=19.768s
  script 5 compute identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db kernel=matmul.i8 input=0200000003000000010000004839c206d58ff28d7c quorum=2 workers=3 times=12.432s
  script 9 compute identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db kernel=chat.classify input=1000000009000000ea18253294cc761a202b00000062726f6b656e20706c65617365203f20e697a5e69cac20212077063d2063616e207468616e6b73205965202600000068656c6c6f20c39c6ec3af636f64652077686572652055acd86012f8207765206275696c64204b00000063616e203f205bee19200b7965f520212024fdc92320acf0207265706f72742063616e207765207768657265202e3d0e4e21435156202120e8fdacdd206275696c64203f207768657265201c0000006275696c6420e6fe79202120e94e9f203f207265706f727420960b203800000068656c6c6f2069732073686970706564206275696c64202120c39c6ec3af636f64652073686970706564206275696c64204396f97793922033000000746865203f206275696c64202c207468616e6b7320e697a5e69cac20776520776865726520adb3f9a5172073686970706564200000000062000000706c6561736520c39c6ec3af636f64652077652074686520796f75206275696c6420796f752069732063616e2073686970706564204368c7be2068656c6c6f20e697a5e69cac207468616e6b73207765207468652062726f6b656e2048442f8a82200000000025000000a472a1e9c8ea51bd2063616e2069732062726f6b656e20796f75207765207468652077652076000000796f752087a4ad20d6ac686eebbed82062726f6b656e20697320796f752062726f6b656e2091c0d777e9a15820706c65617365206275696c642033f7fe6c72e64420736869707065642082463635d4f3200b03eb7f202120697320e697a5e69cac20a6945660838c2062726f6b656e207d8cbdccfc201d00000053dae2880e3b207468616e6b732068656c6c6f20601cfaaa32ac761e20030000006973205100000068656c6c6f207468616e6b7320706c656173652068656c6c6f20c39c6ec3af636f6465207265706f7274202c203a8164d92d20fe45737a2fcb20796f7520c39c6ec3af636f6465207468616e6b73203f207c000000706c6561736520776520706c65617365207265706f7274206973207768657265206275696c6420746865207768656e202c202c20706c65617365207468616e6b7320e697a5e69cac207768656e20796f7520e697a5e69cac20d630c9207768656e20e259c0f1a3c1207468616e6b7320e697a5e69cac2011005fe020 quorum=2 workers=3 times=17.497s
  script 5 compute identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db kernel=histogram.u32 input=5b03000010000000b6120000a3ee0200bf4400006df512084d02000001000000e320e548000000007f0b000073000000864a2a004e10a5018181c5005fdc0300e6740200ed200300 quorum=2 workers=3 times=9.073s
  script 5 compute identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db kernel=bfs.u32 input=0200000008000000010000000900000001000000000000000000000000000000010000000100000000000000000000000000000000000000000000000100000001000000010000000000000000000000 quorum=2 workers=3 times=11.91s
  script 5 compute identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db kernel=matmul.i8 input=0100000002000000010000009a8ba93d quorum=2 workers=3 times=21.518s
  script 5 compute identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db kernel=components.u32 input=0400000008000000010000000000000000000000000000000100000001000000010000000200000000000000000000000000000000000000000000000200000001000000020000 quorum=2 workers=3 times=7.834s
  script 5 collisions identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db apps="erasure finality" users="60d9aa28751d286c494ba1ac77d5bab68a83caaa5bcaa4fddaee9220ec95c943 cdfc5b36758bcb734d371abc576bd9b0fa4b0b49270b69f1d71795abe0d091d2 3590dfa4a72c0c53c098bdff8bcbcd47cede87928854b857f2e745c0a963431d 38cc2458ffd65d146d6e782969b47fabe385a2668db3c3eec62e490703914bb8 7824e79f51ce6e8eeeb334d8b5dd7c189f138ed5b4114471673f3be172466016 d4b9cd6e83d434d3650b5cab6d28acf7c50470b656bd2a1e36780b0d0f32149c 025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df" common=1812975746264737403 together=18.281s times="6.848s 10.7s 17.986s 18.281s 18.498s 19.825s" release=6
  script 9 collisions identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db apps="erasure finality" users="60d9aa28751d286c494ba1ac77d5bab68a83caaa5bcaa4fddaee9220ec95c943 cdfc5b36758bcb734d371abc576bd9b0fa4b0b49270b69f1d71795abe0d091d2 3590dfa4a72c0c53c098bdff8bcbcd47cede87928854b857f2e745c0a963431d 38cc2458ffd65d146d6e782969b47fabe385a2668db3c3eec62e490703914bb8 7824e79f51ce6e8eeeb334d8b5dd7c189f138ed5b4114471673f3be172466016 d4b9cd6e83d434d3650b5cab6d28acf7c50470b656bd2a1e36780b0d0f32149c 025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df" common=1812975746264737403 together=18.281s times="8.197s 11.081s 11.087s 18.281s 19.527s" release=6
  script 3 collisions identity=be5f78cb89122904f56aaa07c0e050a5ed68faf47e6dfccd9f28d055a138f5cf space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db apps="erasure finality" users="60d9aa28751d286c494ba1ac77d5bab68a83caaa5bcaa4fddaee9220ec95c943 cdfc5b36758bcb734d371abc576bd9b0fa4b0b49270b69f1d71795abe0d091d2 3590dfa4a72c0c53c098bdff8bcbcd47cede87928854b857f2e745c0a963431d 38cc2458ffd65d146d6e782969b47fabe385a2668db3c3eec62e490703914bb8 7824e79f51ce6e8eeeb334d8b5dd7c189f138ed5b4114471673f3be172466016 d4b9cd6e83d434d3650b5cab6d28acf7c50470b656bd2a1e36780b0d0f32149c 025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df" common=1812975746264737403 together=18.281s times="5.3s 5.903s 11.226s 12.229s 12.698s 18.281s" release=6
  script 4 collisions identity=5c966c62e7ac5327987cefd5d47d1da5f86924e9af7975f5223c366cf8edb7a5 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db apps="erasure finality" users="60d9aa28751d286c494ba1ac77d5bab68a83caaa5bcaa4fddaee9220ec95c943 cdfc5b36758bcb734d371abc576bd9b0fa4b0b49270b69f1d71795abe0d091d2 3590dfa4a72c0c53c098bdff8bcbcd47cede87928854b857f2e745c0a963431d 38cc2458ffd65d146d6e782969b47fabe385a2668db3c3eec62e490703914bb8 7824e79f51ce6e8eeeb334d8b5dd7c189f138ed5b4114471673f3be172466016 d4b9cd6e83d434d3650b5cab6d28acf7c50470b656bd2a1e36780b0d0f32149c 025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df" common=1812975746264737403 together=18.281s times="14.337s 17.617s 18.281s 18.579s 19.409s 19.524s 21.901s" release=6
  script 6 collisions identity=4efb5676de7c4fbebc41cfe4f6d35a8e30d9840284baf57ae446af55a3291108 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db apps="erasure finality" users="60d9aa28751d286c494ba1ac77d5bab68a83caaa5bcaa4fddaee9220ec95c943 cdfc5b36758bcb734d371abc576bd9b0fa4b0b49270b69f1d71795abe0d091d2 3590dfa4a72c0c53c098bdff8bcbcd47cede87928854b857f2e745c0a963431d 38cc2458ffd65d146d6e782969b47fabe385a2668db3c3eec62e490703914bb8 7824e79f51ce6e8eeeb334d8b5dd7c189f138ed5b4114471673f3be172466016 d4b9cd6e83d434d3650b5cab6d28acf7c50470b656bd2a1e36780b0d0f32149c 025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df" common=1812975746264737403 together=18.281s times="3.749s 13.123s 14.958s 15.664s 18.281s" release=6
  script 11 collisions identity=c2795ad03d2674925cd454da1e2d482b7737df5d9b52255eb2c2c64d7cfaf360 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db apps="erasure finality" users="60d9aa28751d286c494ba1ac77d5bab68a83caaa5bcaa4fddaee9220ec95c943 cdfc5b36758bcb734d371abc576bd9b0fa4b0b49270b69f1d71795abe0d091d2 3590dfa4a72c0c53c098bdff8bcbcd47cede87928854b857f2e745c0a963431d 38cc2458ffd65d146d6e782969b47fabe385a2668db3c3eec62e490703914bb8 7824e79f51ce6e8eeeb334d8b5dd7c189f138ed5b4114471673f3be172466016 d4b9cd6e83d434d3650b5cab6d28acf7c50470b656bd2a1e36780b0d0f32149c 025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df" common=1812975746264737403 together=18.281s times="5.666s 14.733s 18.281s 20.321s" release=6
  script 1 collisions identity=73c7a3c8323794d498cf65c97edc05976e2a6ca16b8ce5344dc645fb8a07f865 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db apps="erasure finality" users="60d9aa28751d286c494ba1ac77d5bab68a83caaa5bcaa4fddaee9220ec95c943 cdfc5b36758bcb734d371abc576bd9b0fa4b0b49270b69f1d71795abe0d091d2 3590dfa4a72c0c53c098bdff8bcbcd47cede87928854b857f2e745c0a963431d 38cc2458ffd65d146d6e782969b47fabe385a2668db3c3eec62e490703914bb8 7824e79f51ce6e8eeeb334d8b5dd7c189f138ed5b4114471673f3be172466016 d4b9cd6e83d434d3650b5cab6d28acf7c50470b656bd2a1e36780b0d0f32149c 025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df" common=1812975746264737403 together=18.281s times="18.281s 21.438s" release=6
  script 12 collisions identity=478693c890043536c61d56571560897eb577f90773369f3c221c417a33fdbef6 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db apps="erasure finality" users="60d9aa28751d286c494ba1ac77d5bab68a83caaa5bcaa4fddaee9220ec95c943 cdfc5b36758bcb734d371abc576bd9b0fa4b0b49270b69f1d71795abe0d091d2 3590dfa4a72c0c53c098bdff8bcbcd47cede87928854b857f2e745c0a963431d 38cc2458ffd65d146d6e782969b47fabe385a2668db3c3eec62e490703914bb8 7824e79f51ce6e8eeeb334d8b5dd7c189f138ed5b4114471673f3be172466016 d4b9cd6e83d434d3650b5cab6d28acf7c50470b656bd2a1e36780b0d0f32149c 025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df" common=1812975746264737403 together=18.281s times="5.161s 5.232s 6.938s 7.109s 8.028s 18.281s 18.869s 18.914s" release=6
  script 13 collisions identity=7cee6be52106942b38328e9e48b14e0d9f7bc7acf37ab19f3736eb70fbd38763 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db apps="erasure finality" users="60d9aa28751d286c494ba1ac77d5bab68a83caaa5bcaa4fddaee9220ec95c943 cdfc5b36758bcb734d371abc576bd9b0fa4b0b49270b69f1d71795abe0d091d2 3590dfa4a72c0c53c098bdff8bcbcd47cede87928854b857f2e745c0a963431d 38cc2458ffd65d146d6e782969b47fabe385a2668db3c3eec62e490703914bb8 7824e79f51ce6e8eeeb334d8b5dd7c189f138ed5b4114471673f3be172466016 d4b9cd6e83d434d3650b5cab6d28acf7c50470b656bd2a1e36780b0d0f32149c 025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df" common=1812975746264737403 together=18.281s times="8.229s 16.59s 17.553s 17.569s 18.281s"
  script 7 collisions identity=aa6b21f7ec8b7bde5ecd39c07c40c3414242573eeebe5b60e3998b4f2dbfcfd0 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db apps="erasure finality" users="60d9aa28751d286c494ba1ac77d5bab68a83caaa5bcaa4fddaee9220ec95c943 cdfc5b36758bcb734d371abc576bd9b0fa4b0b49270b69f1d71795abe0d091d2 3590dfa4a72c0c53c098bdff8bcbcd47cede87928854b857f2e745c0a963431d 38cc2458ffd65d146d6e782969b47fabe385a2668db3c3eec62e490703914bb8 7824e79f51ce6e8eeeb334d8b5dd7c189f138ed5b4114471673f3be172466016 d4b9cd6e83d434d3650b5cab6d28acf7c50470b656bd2a1e36780b0d0f32149c 025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df" common=1812975746264737403 together=18.281s times="3.624s 11.467s 15.38s 15.976s 16.143s 18.281s 19.417s" release=6 visitors="7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe be5f78cb89122904f56aaa07c0e050a5ed68faf47e6dfccd9f28d055a138f5cf 5c966c62e7ac5327987cefd5d47d1da5f86924e9af7975f5223c366cf8edb7a5 4efb5676de7c4fbebc41cfe4f6d35a8e30d9840284baf57ae446af55a3291108 c2795ad03d2674925cd454da1e2d482b7737df5d9b52255eb2c2c64d7cfaf360 73c7a3c8323794d498cf65c97edc05976e2a6ca16b8ce5344dc645fb8a07f865 478693c890043536c61d56571560897eb577f90773369f3c221c417a33fdbef6"
  script 14 collisions identity=baa44e72a405a8ad0b419fd83ec3591028e2b74c5a6473b7f3dca45a0f29d482 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db apps="erasure finality" users="60d9aa28751d286c494ba1ac77d5bab68a83caaa5bcaa4fddaee9220ec95c943 cdfc5b36758bcb734d371abc576bd9b0fa4b0b49270b69f1d71795abe0d091d2 3590dfa4a72c0c53c098bdff8bcbcd47cede87928854b857f2e745c0a963431d 38cc2458ffd65d146d6e782969b47fabe385a2668db3c3eec62e490703914bb8 7824e79f51ce6e8eeeb334d8b5dd7c189f138ed5b4114471673f3be172466016 d4b9cd6e83d434d3650b5cab6d28acf7c50470b656bd2a1e36780b0d0f32149c 025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df" common=1812975746264737403 together=18.281s times="2.512s 8.202s 15.249s 18.281s 19.085s 19.412s" release=6 visitors="7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe be5f78cb89122904f56aaa07c0e050a5ed68faf47e6dfccd9f28d055a138f5cf 5c966c62e7ac5327987cefd5d47d1da5f86924e9af7975f5223c366cf8edb7a5 4efb5676de7c4fbebc41cfe4f6d35a8e30d9840284baf57ae446af55a3291108 c2795ad03d2674925cd454da1e2d482b7737df5d9b52255eb2c2c64d7cfaf360 73c7a3c8323794d498cf65c97edc05976e2a6ca16b8ce5344dc645fb8a07f865 478693c890043536c61d56571560897eb577f90773369f3c221c417a33fdbef6"
  script 1 roles identity=73c7a3c8323794d498cf65c97edc05976e2a6ca16b8ce5344dc645fb8a07f865 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=view_invalidated whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=2s beyond=yes
  script 12 roles identity=478693c890043536c61d56571560897eb577f90773369f3c221c417a33fdbef6 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=view_invalidated whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=2s beyond=yes
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=20.65s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=20.743s back=1
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=17.557s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=2.794s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=11.667s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=13.716s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=15.984s back=1
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=8.259s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=10.099s back=1
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=10.459s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=8.997s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=15.911s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=17.921s back=1
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=19.35s
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=13.768s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=17.467s
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=21.694s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=6.496s
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=6.511s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=10.868s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=2.041s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=16.217s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=17.706s back=1
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=6.622s
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=11.511s
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=5.016s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=21.931s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=3.709s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=7.615s
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=9.414s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=5.725s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=19.796s
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=5.785s
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=19.732s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=13.349s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=6.08s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=17.462s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=18.404s back=1
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=19.263s
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=18.794s
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=13.821s
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=16.666s
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=17.937s
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=21.334s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=9.212s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=10.832s back=1
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=20.585s
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=5.688s
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=3.538s
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=20.725s
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=13.559s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=10.406s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=11.176s back=1
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=9.136s
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=10.752s back=1
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=7.669s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=4.869s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=20.557s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=20.744s back=1
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=13.101s
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=15.946s
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=16.822s
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=13.139s
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=15.237s back=1
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=2.887s
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=2.53s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=11.696s
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=7.083s
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=12.014s back=1
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=19.894s
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=17.369s
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=17.586s back=1
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=18.63s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=9.062s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=17.596s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=14.713s
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=6.512s
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=18.749s
  script 5 roles identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=19.712s back=1
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=3.018s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=14.571s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=7.246s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=16.871s
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=grant whom=e3874e52696fd02d45c0cdf2cbbe531ec05fec2558b74eeeb223846e8dbac1df was="" times=18.253s back=1
  script 9 roles identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db do=revoke whom=025fd8368b7dfaf948d355ca331fdd36c2eb08ffac2ec1ddae1f5ef08b6de534 was="" times=3.311s
  script 5 chat identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db opens=1 reacts=true watch=no times="7.306s 9.484s 16.599s 21.803s 21.822s"
  script 9 chat identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db opens=0 reacts=true watch=no times="4.929s 14.819s 16.993s"
  script 3 chat identity=be5f78cb89122904f56aaa07c0e050a5ed68faf47e6dfccd9f28d055a138f5cf space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db opens=0 reacts=true watch=no times="2.888s 3.448s 6.091s 17.374s"
  script 4 chat identity=5c966c62e7ac5327987cefd5d47d1da5f86924e9af7975f5223c366cf8edb7a5 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db opens=0 reacts=true watch=no times="4.924s 6.783s"
  script 6 chat identity=4efb5676de7c4fbebc41cfe4f6d35a8e30d9840284baf57ae446af55a3291108 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db opens=0 reacts=true watch=no times="5.005s 6.115s 11.47s"
  script 11 chat identity=c2795ad03d2674925cd454da1e2d482b7737df5d9b52255eb2c2c64d7cfaf360 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db opens=0 reacts=true watch=no times="4.319s 6.519s 12.945s 15.962s"
  script 1 chat identity=73c7a3c8323794d498cf65c97edc05976e2a6ca16b8ce5344dc645fb8a07f865 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db opens=0 reacts=true watch=no times="13.849s 17.916s 19.95s"
  script 12 chat identity=478693c890043536c61d56571560897eb577f90773369f3c221c417a33fdbef6 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db opens=0 reacts=true watch=no times=""
  script 13 chat identity=7cee6be52106942b38328e9e48b14e0d9f7bc7acf37ab19f3736eb70fbd38763 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db opens=0 reacts=true watch=no times="9.093s 18.714s"
  script 5 races identity=7c96baaa2632443e25b4ecae2d4136514d5197f2cb0e89bd1ba1481393ab3f60 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db release=6 within=5ms spare=17.6s peers="9 3 4 6 11 1 12 13" devices=15 times=""
  script 9 races identity=6ce689bd6b284fca678c8300377b4c872855221f37072ea4972693623474dcfe space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db release=6 within=5ms spare=17.6s peers="3 4 6 11 1 12 13 5" devices=15 times="4.447s 5.085s 6.342s 10.27s"
  script 3 races identity=be5f78cb89122904f56aaa07c0e050a5ed68faf47e6dfccd9f28d055a138f5cf space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db release=6 within=5ms spare=17.6s peers="4 6 11 1 12 13 5 9" devices=15 times="3.303s 17.903s"
  script 4 races identity=5c966c62e7ac5327987cefd5d47d1da5f86924e9af7975f5223c366cf8edb7a5 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db release=6 within=5ms spare=17.6s peers="6 11 1 12 13 5 9 3" devices=15 times="3.951s 10.587s 12.091s 13.551s"
  script 6 races identity=4efb5676de7c4fbebc41cfe4f6d35a8e30d9840284baf57ae446af55a3291108 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db release=6 within=5ms spare=17.6s peers="11 1 12 13 5 9 3 4" devices=15 times="2.508s 2.926s 5.919s 6.17s 7.464s 8.569s 11.315s"
  script 11 races identity=c2795ad03d2674925cd454da1e2d482b7737df5d9b52255eb2c2c64d7cfaf360 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db release=6 within=5ms spare=17.6s peers="1 12 13 5 9 3 4 6" devices=15 times="5.097s 5.337s 14.135s"
  script 1 races identity=73c7a3c8323794d498cf65c97edc05976e2a6ca16b8ce5344dc645fb8a07f865 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db release=6 within=5ms spare=17.6s peers="12 13 5 9 3 4 6 11" devices=15 times=9.865s
  script 12 races identity=478693c890043536c61d56571560897eb577f90773369f3c221c417a33fdbef6 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db release=6 within=5ms spare=17.6s peers="13 5 9 3 4 6 11 1" devices=15 times="3.612s 14.97s"
  script 13 races identity=7cee6be52106942b38328e9e48b14e0d9f7bc7acf37ab19f3736eb70fbd38763 space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db release=5 within=5ms spare=17.6s peers="5 9 3 4 6 11 1 12" devices=15 times="19.619s 20.655s"
  script 15 races identity=1976e569029e32c92b79de93c530306ea10e50fb4faaf2e38125b28b08ea7bed space=b7858b2e942175a8e432754d81ef115beac3173eabf6fb299fda6c2d690f93db
  fault tab-crash 16.322195573s 16.469819468s hosts=13
  fault offline 959ms 8.757s from=1-2,7,11,14 to=1-15
  fault lost-disk 13.924467687s 14.326318824s hosts=10
  fault offline 12.996s 21.427s from=1,12 to=1-15
  fault torn-step 2.323591711s 8.025091711s hosts=5 restart=588.973239ms
  fault torn-step 4.614712319s 10.316212319s hosts=7 restart=50.945081ms
  fault torn-step 1.687179095s 7.388679095s hosts=9 restart=704.101882ms
  fault torn-step 2.941294207s 8.642794207s hosts=14 restart=474.323146ms
  fault full-disk 6.634s 18.3s hosts=13 reported=true
