# Another user signs in at a requester before its task is settled.
lgos-sim-plan: 1
seed: 2343127946096687
nodes: 12
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 12
  duration: 9s
  sample: 2.25s
  network:
    kind: regions
    jitter: 0.25
    loss: 0.02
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
      index: true
    - name: readers
      count: 1
      all: true
      role: member
      device: laptop
    - name: strangers
      count: 1
      all: true
      device: laptop
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: meddler
    - name: old
      count: 1
      kernel: 1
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
    - kind: collisions
      groups:
        - owners
        - people
        - strangers
        - old
      apps:
        - remote
        - goals
      operations: 61
    - kind: readers
      groups:
        - readers
      operations: 25
      late: 663ms
      visitors:
        - strangers
    - kind: chat
      groups:
        - owners
        - people
        - strangers
        - old
      operations: 64
      channels: 2
      refile: 0.16
    - kind: visits
      groups:
        - shared
      operations: 36
    - kind: races
      groups:
        - owners
        - people
        - strangers
        - old
      operations: 38
      devices:
        - devices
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
    - kind: partition
      groups:
        - strangers
      begin: 1.135s
      end: 3.176s
    - kind: bad-disk
      groups:
        - old
      begin: 5.816s
      end: 8.96s
      records: 0.46
      restart:
        least: 50ms
        most: 782ms
    - kind: tab-crash
      share: 0.27
      begin: 6.543s
      end: 8.459s
      times: 1
      restart:
        least: 50ms
        most: 634ms
    - kind: power-loss
      groups:
        - owners
      begin: 1.711s
      end: 4.785s
      times: 2
      restart:
        least: 50ms
        most: 103ms
    - kind: full-disk
      groups:
        - old
      begin: 475ms
      end: 7.657s
      room: 974
      reclaim: 7.168s
      reported: true
  node:
    kernel: 6
    gone: 2
    rollback_window: 278ms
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
  calm 9s
  end 1m38.345s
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
  sample 1m34.5s
  sample 1m36.75s
  script 2 compute identity=fe53f260947f2b3ab60da2b7b0451f0b01b3d54a3670353f7a691a7fc218cf1c space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d most=0 times=1.482s
  script 11 compute identity=a39fb081397bd59e2225a5aa8e211e8a9801d1ecf919744bf1e59b53f177559e space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d most=1 times=2.084s
  script 12 compute identity=cb24f3f5d6f0b385dbca9bb4da2de6ed90d97bee017f105ced77cb40e0c4b9e6 space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d most=0 times=1.645s
  script 1 compute identity=7a09f74e557e42425cbd1f0b32d563940301d9db59605262eed50e2d84b5e385 space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d kernel=pagerank.step input=010000000500000000000000a245511100000000000000000000000000000000000000000000000000000000000000000000000000000000 quorum=2 workers=3 times=6.624s
  script 1 compute identity=7a09f74e557e42425cbd1f0b32d563940301d9db59605262eed50e2d84b5e385 space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d kernel=pagerank.u32 input=08000000080000001000000005000000020000000000000004000000050000000100000000000000050000000000000001000000010000000300000003000000000000000500000002000000 quorum=2 workers=3 times=7.215s
  script 1 compute identity=7a09f74e557e42425cbd1f0b32d563940301d9db59605262eed50e2d84b5e385 space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d kernel=matmul.i8 input=010000000100000002000000985058 quorum=2 workers=3 times=8.741s
  script 1 compute identity=7a09f74e557e42425cbd1f0b32d563940301d9db59605262eed50e2d84b5e385 space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d kernel=prefixsum.u32 input=1000000035cf9c57fcdc55673cae970c3fdfffe8821a19da0edf71a3ec4776b96269873d7e919d6d82f20c4bde0bbeb779138025b0d2c84480649e99839d6faaba2546c6 quorum=2 workers=3 times=8.741s
  script 1 compute identity=7a09f74e557e42425cbd1f0b32d563940301d9db59605262eed50e2d84b5e385 space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d kernel=components.u32 input=080000000800000000000000000000000300000002000000020000000200000006000000020000000200000003000000030000000000000000000000040000000000000001000000 quorum=2 workers=3 times=8.773s
  script 1 compute identity=7a09f74e557e42425cbd1f0b32d563940301d9db59605262eed50e2d84b5e385 space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d kernel=matmul.i8 input=030000000100000002000000471b38e014 quorum=2 workers=3 times=8.773s
  script 1 compute identity=7a09f74e557e42425cbd1f0b32d563940301d9db59605262eed50e2d84b5e385 space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d kernel=histogram.u32 input=d10b000010000000a92a0000022f00003f030000bc0300000eb64977a51933000e00000055e2693ce2965807da9b2f03370000007956c5148700000009000000c640850101000000 quorum=2 workers=3 times=8.773s
  script 10 compute identity=c01dde3a88786fc9b96936868bb4f14b3a99203c55574cc974efa544762c3bfc space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d kernel=bfs.u32 input=0400000008000000000000000700000000000000010000000300000000000000000000000000000001000000010000000200000000000000000000000000000000000000000000000000000000000000 quorum=2 workers=3 times=7.495s
  script 10 compute identity=c01dde3a88786fc9b96936868bb4f14b3a99203c55574cc974efa544762c3bfc space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d kernel=components.u32 input=080000000800000005000000030000000600000000000000010000000100000004000000020000000000000001000000050000000400000000000000000000000300000000000000 quorum=2 workers=3 times=7.098s
  script 10 compute identity=c01dde3a88786fc9b96936868bb4f14b3a99203c55574cc974efa544762c3bfc space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d kernel=histogram.u32 input=da0a00001000000065b438843b91441777610000060000004e010000952efa07040000001a00000024030000d7350000bf4bf50046260000a60100004f8b0700ef0200003e000000 quorum=2 workers=3 times=6.412s
  script 1 compute identity=7a09f74e557e42425cbd1f0b32d563940301d9db59605262eed50e2d84b5e385 space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d kernel=matmul.i8 input=0100000002000000010000003e1f93c4 quorum=2 workers=3 times=6.977s
  script 10 compute identity=c01dde3a88786fc9b96936868bb4f14b3a99203c55574cc974efa544762c3bfc space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d kernel=cosine.topk input=0100000008000000010000001432da3ed8ee6ebfd0213bbfb2bf313fd69e33bf7c1404bf10cc963e420d4fbf36a65cbf7840063f68d8333f68809bbe38ad5b3fd03227bee220063fa4e4bc3e quorum=2 workers=3 times=7.99s
  script 1 collisions identity=7a09f74e557e42425cbd1f0b32d563940301d9db59605262eed50e2d84b5e385 space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d apps="remote goals" users="4014c3e362ad5a9ee8a53ce043006d2acc4f174c30188d2388734dbb5909e7d6 cf60230d518d433a799086afc51bcfae9ca95131f4e817f2ae2f3691e62bfe5d 4cf7b74d6debbc71c2e05a8273f56050ac50f456822c693840c1e7a8a7d6ab51 d804a96da2ab66ef697a1479aca8c9f3adb0a1ebeaac88cce580505e3f63eff3 f6e938dea581f69f963dd2e071f2da713e3b96961fc60ae50ef67ec6e346c7f2 9f378830b0dd8f4a562408da34554f0c8663474c2a97c28e195b195dac2c305f" common=2973391310212928315 together="7.538s 8.781s" times="2.009s 3.201s 7.064s 7.538s 7.584s 7.953s 8.781s" release=6
  script 10 collisions identity=c01dde3a88786fc9b96936868bb4f14b3a99203c55574cc974efa544762c3bfc space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d apps="remote goals" users="4014c3e362ad5a9ee8a53ce043006d2acc4f174c30188d2388734dbb5909e7d6 cf60230d518d433a799086afc51bcfae9ca95131f4e817f2ae2f3691e62bfe5d 4cf7b74d6debbc71c2e05a8273f56050ac50f456822c693840c1e7a8a7d6ab51 d804a96da2ab66ef697a1479aca8c9f3adb0a1ebeaac88cce580505e3f63eff3 f6e938dea581f69f963dd2e071f2da713e3b96961fc60ae50ef67ec6e346c7f2 9f378830b0dd8f4a562408da34554f0c8663474c2a97c28e195b195dac2c305f" common=2973391310212928315 together="7.538s 8.781s" times="4.405s 6.251s 7.538s 7.578s 8.434s 8.781s" release=6
  script 2 collisions identity=fe53f260947f2b3ab60da2b7b0451f0b01b3d54a3670353f7a691a7fc218cf1c space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d apps="remote goals" users="4014c3e362ad5a9ee8a53ce043006d2acc4f174c30188d2388734dbb5909e7d6 cf60230d518d433a799086afc51bcfae9ca95131f4e817f2ae2f3691e62bfe5d 4cf7b74d6debbc71c2e05a8273f56050ac50f456822c693840c1e7a8a7d6ab51 d804a96da2ab66ef697a1479aca8c9f3adb0a1ebeaac88cce580505e3f63eff3 f6e938dea581f69f963dd2e071f2da713e3b96961fc60ae50ef67ec6e346c7f2 9f378830b0dd8f4a562408da34554f0c8663474c2a97c28e195b195dac2c305f" common=2973391310212928315 together="7.538s 8.781s" times="2.047s 2.685s 3.132s 4.789s 5.445s 5.588s 6.359s 6.464s 7.086s 7.538s 8.627s 8.781s" release=6
  script 11 collisions identity=a39fb081397bd59e2225a5aa8e211e8a9801d1ecf919744bf1e59b53f177559e space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d apps="remote goals" users="4014c3e362ad5a9ee8a53ce043006d2acc4f174c30188d2388734dbb5909e7d6 cf60230d518d433a799086afc51bcfae9ca95131f4e817f2ae2f3691e62bfe5d 4cf7b74d6debbc71c2e05a8273f56050ac50f456822c693840c1e7a8a7d6ab51 d804a96da2ab66ef697a1479aca8c9f3adb0a1ebeaac88cce580505e3f63eff3 f6e938dea581f69f963dd2e071f2da713e3b96961fc60ae50ef67ec6e346c7f2 9f378830b0dd8f4a562408da34554f0c8663474c2a97c28e195b195dac2c305f" common=2973391310212928315 together="7.538s 8.781s" times="3.857s 4.961s 5.095s 7.108s 7.538s 8.781s 8.892s" release=6
  script 12 collisions identity=cb24f3f5d6f0b385dbca9bb4da2de6ed90d97bee017f105ced77cb40e0c4b9e6 space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d apps="remote goals" users="4014c3e362ad5a9ee8a53ce043006d2acc4f174c30188d2388734dbb5909e7d6 cf60230d518d433a799086afc51bcfae9ca95131f4e817f2ae2f3691e62bfe5d 4cf7b74d6debbc71c2e05a8273f56050ac50f456822c693840c1e7a8a7d6ab51 d804a96da2ab66ef697a1479aca8c9f3adb0a1ebeaac88cce580505e3f63eff3 f6e938dea581f69f963dd2e071f2da713e3b96961fc60ae50ef67ec6e346c7f2 9f378830b0dd8f4a562408da34554f0c8663474c2a97c28e195b195dac2c305f" common=2973391310212928315 together="7.538s 8.781s" times="2.091s 3.426s 3.581s 3.691s 3.789s 4.15s 7.037s 7.043s 7.538s 7.945s 8.246s 8.329s 8.781s" release=6
  script 6 collisions identity=7a984d98dd900cf16e7bd09540cbe463b6d0bf2b2b4f107e1440c16776588696 space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d apps="remote goals" users="4014c3e362ad5a9ee8a53ce043006d2acc4f174c30188d2388734dbb5909e7d6 cf60230d518d433a799086afc51bcfae9ca95131f4e817f2ae2f3691e62bfe5d 4cf7b74d6debbc71c2e05a8273f56050ac50f456822c693840c1e7a8a7d6ab51 d804a96da2ab66ef697a1479aca8c9f3adb0a1ebeaac88cce580505e3f63eff3 f6e938dea581f69f963dd2e071f2da713e3b96961fc60ae50ef67ec6e346c7f2 9f378830b0dd8f4a562408da34554f0c8663474c2a97c28e195b195dac2c305f" common=2973391310212928315 together="7.538s 8.781s" times="2.064s 2.116s 3.481s 3.677s 3.729s 3.882s 4.512s 5.081s 6.858s 7.14s 7.253s 7.538s 8.781s" release=6
  script 9 readers identity=2b03a64f7a6c6d06a394d10e544c5d6e668d2f77069318f11d7f20abd3bb4e44 space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d visitor=7a984d98dd900cf16e7bd09540cbe463b6d0bf2b2b4f107e1440c16776588696 times="2.149s 2.196s 2.318s 2.956s 3.297s 4.258s 4.348s 4.637s 4.973s 5.169s 5.599s 5.62s 5.699s 5.993s 6.08s 6.336s 6.344s 6.371s 6.433s 7.024s 7.308s 7.72s 8.06s 8.319s 8.393s" late=663ms
  script 1 chat identity=7a09f74e557e42425cbd1f0b32d563940301d9db59605262eed50e2d84b5e385 space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d opens=1 reacts=true watch=no times="2.136s 2.63s 2.812s 3.309s 3.448s 4.397s 5.275s 6.365s 7.83s 8.457s 8.647s" refile=0.16
  script 10 chat identity=c01dde3a88786fc9b96936868bb4f14b3a99203c55574cc974efa544762c3bfc space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d opens=1 reacts=true watch=no times="2.738s 3.871s 3.966s 6.771s 7.566s 8.116s 8.708s" refile=0.16
  script 2 chat identity=fe53f260947f2b3ab60da2b7b0451f0b01b3d54a3670353f7a691a7fc218cf1c space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d opens=0 reacts=true watch=no times="2.407s 2.726s 3.052s 3.139s 3.276s 5.38s 5.987s 6.78s 7.59s 8.572s 8.646s 8.96s" refile=0.16
  script 11 chat identity=a39fb081397bd59e2225a5aa8e211e8a9801d1ecf919744bf1e59b53f177559e space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d opens=0 reacts=true watch=no times="2.584s 2.964s 3.907s 4.952s 5.107s 5.165s 5.323s 5.83s 5.933s 6.726s 6.846s 7.452s 7.599s 7.622s 8.084s 8.185s 8.819s 8.999s" refile=0.16
  script 12 chat identity=cb24f3f5d6f0b385dbca9bb4da2de6ed90d97bee017f105ced77cb40e0c4b9e6 space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d opens=0 reacts=true watch=no times="3.594s 5.88s 7.127s" refile=0.16
  script 6 chat identity=7a984d98dd900cf16e7bd09540cbe463b6d0bf2b2b4f107e1440c16776588696 space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d opens=0 reacts=true watch=no times="2.282s 2.979s 6.197s 8.911s" refile=0.16
  script 5 chat identity=6042353d759cd824cc7661c11838f9fe7d2ee93144cec416c98cc329893ac100 space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d opens=0 reacts=false watch=no times="2.779s 3.226s 5.296s 5.517s 6.014s 6.301s 6.968s 8.082s 8.458s" refile=0.16
  script 3 visits identity=2a44fa1a97cf1f43d15b6ddb21d31bd4ff94dafe582b88df13d7ce0825f8ec2c space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d visitor=caeeda72215c52f65485ff412a99a1f4360fea4aaade11f43566c044a36bb6bc times="2.641s 3.373s 3.42s 3.484s 3.789s 4.155s 4.964s 5.224s 5.326s 5.34s 5.38s 5.584s 5.945s 6.248s 6.782s 6.988s 7.065s 7.912s 7.925s 8.02s 8.194s 8.533s 8.659s 8.774s"
  script 7 visits identity=caeeda72215c52f65485ff412a99a1f4360fea4aaade11f43566c044a36bb6bc space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d visitor=2a44fa1a97cf1f43d15b6ddb21d31bd4ff94dafe582b88df13d7ce0825f8ec2c times="3.431s 4.485s 5.069s 5.685s 7.494s 7.818s 8.036s 8.228s 8.269s 8.315s 8.684s 8.789s"
  script 1 races identity=7a09f74e557e42425cbd1f0b32d563940301d9db59605262eed50e2d84b5e385 space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d release=6 within=5ms spare=7.2s peers="10 2 11 12 6 5" devices=8 times="5.718s 7.002s 8.34s"
  script 10 races identity=c01dde3a88786fc9b96936868bb4f14b3a99203c55574cc974efa544762c3bfc space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d release=6 within=5ms spare=7.2s peers="2 11 12 6 5 1" devices=8 times="2.654s 3.407s 6.343s 6.867s"
  script 2 races identity=fe53f260947f2b3ab60da2b7b0451f0b01b3d54a3670353f7a691a7fc218cf1c space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d release=6 within=5ms spare=7.2s peers="11 12 6 5 1 10" devices=8 times="2.439s 3.844s 5.519s 6.022s 6.65s 7.605s 7.875s 8.098s 8.291s 8.356s"
  script 11 races identity=a39fb081397bd59e2225a5aa8e211e8a9801d1ecf919744bf1e59b53f177559e space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d release=6 within=5ms spare=7.2s peers="12 6 5 1 10 2" devices=8 times="2.001s 5.168s 5.671s 5.818s 6.228s 7.161s 8.191s"
  script 12 races identity=cb24f3f5d6f0b385dbca9bb4da2de6ed90d97bee017f105ced77cb40e0c4b9e6 space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d release=6 within=5ms spare=7.2s peers="6 5 1 10 2 11" devices=8 times="2.698s 3.825s 5.289s"
  script 6 races identity=7a984d98dd900cf16e7bd09540cbe463b6d0bf2b2b4f107e1440c16776588696 space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d release=6 within=5ms spare=7.2s peers="5 1 10 2 11 12" devices=8 times="2.816s 3.618s 5.827s 7.978s 8.408s"
  script 5 races identity=6042353d759cd824cc7661c11838f9fe7d2ee93144cec416c98cc329893ac100 space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d release=1 within=5ms spare=7.2s peers="1 10 2 11 12 6" devices=8 times="4.571s 4.811s 4.844s 7.183s 7.288s 8.275s"
  script 8 races identity=bce9593389bba8f593f322e415fe8af87b643e2eb79e2f92d96ec21a9abdd5a4 space=99136a96e93c7121d2acfc67ccd0613655e54b7889096dc5cf236b783438053d
  fault tab-crash 4.089035847s 4.304192026s hosts=5
  fault partition 1.135s 3.176s from=6 to=1-5,7-12
  fault bad-disk 6.209453322s 6.818500916s hosts=5 records=0.46
  fault tab-crash 7.717808296s 8.208758711s hosts=2
  fault tab-crash 6.578950164s 7.024111533s hosts=9
  fault tab-crash 7.132881891s 7.299153623s hosts=12
  fault power-loss 2.585793614s 2.642211721s hosts=1,10
  fault power-loss 3.272211244s 3.360591488s hosts=1,10
  fault full-disk 475ms 7.657s hosts=5 room=974 reclaim=7.168s reported=true
