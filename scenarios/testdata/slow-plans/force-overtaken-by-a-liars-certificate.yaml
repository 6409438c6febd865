# The voters overtake a forced checkpoint, and a Byzantine one publishes their certificate. The checkers
# must see that writes need the lost beacons again (convergence/file-becomes-durable).
lgos-sim-plan: 1
seed: 2307507303348882
nodes: 15
hosts: 1-11,14-15
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: A Byzantine voter's certificate overtakes a force.
  nodes: 15
  duration: 24s
  sample: 6s
  network:
    kind: lognormal
    jitter: 0.33
    loss: 0.01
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
      index: true
    - name: recalled
      count: 1
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      beacon: true
      liar:
        kind: double-voter
    - name: beacons
      count: 3
      all: true
      beacon: true
    - name: devices
      count: 1
      all: true
      role: member
      device: laptop
    - name: operator
      count: 1
      all: true
      role: owner
    - name: refuge
      count: 3
      all: true
      beacon: true
  node:
    kernel: 6
    page: 23
    limits:
      journal_waiting: 4
      journal_refused: 1
      broadcast_announcements: 2
      broadcast_leaders: 1
      reconcile_wanted: 1
      quorum_writes: 1
    membership:
      passive: 27
      cycle: 5.193s
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: linearizability
      why: shrunk to what makes convergence fail
    - checker: availability
      why: shrunk to what makes convergence fail
    - checker: gone
      why: shrunk to what makes convergence fail
    - checker: steps
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
        - liars
      beacons: 4
  charters:
    - space: project
      retention: 15s
plan: |
  calm 24s
  end 8m0.393543744s
  sample 6s
  sample 12s
  sample 18s
  sample 24s
  sample 30s
  sample 36s
  sample 42s
  sample 48s
  sample 54s
  sample 1m0s
  sample 1m6s
  sample 1m12s
  sample 1m18s
  sample 1m24s
  sample 1m30s
  sample 1m36s
  sample 1m42s
  sample 1m48s
  sample 1m54s
  sample 2m0s
  sample 2m6s
  sample 2m12s
  sample 2m18s
  sample 2m24s
  sample 2m30s
  sample 2m36s
  sample 2m42s
  sample 2m48s
  sample 2m54s
  sample 3m0s
  sample 3m6s
  sample 3m12s
  sample 3m18s
  sample 3m24s
  sample 3m30s
  sample 3m36s
  sample 3m42s
  sample 3m48s
  sample 3m54s
  sample 4m0s
  sample 4m6s
  sample 4m12s
  sample 4m18s
  sample 4m24s
  sample 4m30s
  sample 4m36s
  sample 4m42s
  sample 4m48s
  sample 4m54s
  sample 5m0s
  sample 5m6s
  sample 5m12s
  sample 5m18s
  sample 5m24s
  sample 5m30s
  sample 5m36s
  sample 5m42s
  sample 5m48s
  sample 5m54s
  sample 6m0s
  sample 6m6s
  sample 6m12s
  sample 6m18s
  sample 6m24s
  sample 6m30s
  sample 6m36s
  sample 6m42s
  sample 6m48s
  sample 6m54s
  sample 7m0s
  sample 7m6s
  sample 7m12s
  sample 7m18s
  sample 7m24s
  sample 7m30s
  sample 7m36s
  sample 7m42s
  sample 7m48s
  sample 7m54s
  sample 8m0s
  script 2 core-probe identity=14de2c37b00526924469e1b01ca835bf3574eacc860928cba6ba0343c7b9f8d5 space=2d592e81be9a1054e413556c6751c50c146f9a35e44cf42b9e90f6878119dcf7 attach=true quorum=true
  script 3 core-probe identity=70018e239ecb0ed8fd9ae874239106b2340f629367803c9f9e8a2f8339897009 space=2d592e81be9a1054e413556c6751c50c146f9a35e44cf42b9e90f6878119dcf7 attach=true quorum=true
  script 5 core-probe identity=bb04872a3e9ef99d50453753e49c490a9f1b910f79629bbe44733858c547f2af space=2d592e81be9a1054e413556c6751c50c146f9a35e44cf42b9e90f6878119dcf7 attach=true quorum=true
  script 6 apps identity=f583650838bb53f2888bdcae36caf2c42215f87d42b354e1e00ac4f945623ce1 space=2d592e81be9a1054e413556c6751c50c146f9a35e44cf42b9e90f6878119dcf7 apps=invitations role=owner others="044a869c6bdc53f1b97e23cd7c7f6a1c284cf1ad542fc525320353bdb415dcd2 3356c03cc8265c433b4ef0f475892ae4412444725dcef02accc10235d98cdb95 8433a50edda77ce82248fc89b5234ad9a63fec57830bfa00f14b77682e6acdc8 88b9f5e78a5de0cee442aa3be19d3a9b6d0add43d7723a150cda9e7e939483c0 66fe9fb3453ee671c9ea02e7edddc1cbee3a615e4cc091939645dbeec8827b36" first=true agents=false byzantine=false canaries=no times="3.86s 4.924s 6.025s 11.109s 14.272s 16.114s 17.09s 19.873s 20.22s 23.473s 23.81s" final=1 trash=0.19 erases=0.08 closes=0.2 tokens=yes searchable=yes
  script 5 apps identity=bb04872a3e9ef99d50453753e49c490a9f1b910f79629bbe44733858c547f2af space=2d592e81be9a1054e413556c6751c50c146f9a35e44cf42b9e90f6878119dcf7 apps=invitations role=member others="8015aa64c6c307eb836f6810582c546aff73bbca0869050ce20e314e4ea4ef33 044a869c6bdc53f1b97e23cd7c7f6a1c284cf1ad542fc525320353bdb415dcd2 3356c03cc8265c433b4ef0f475892ae4412444725dcef02accc10235d98cdb95 8433a50edda77ce82248fc89b5234ad9a63fec57830bfa00f14b77682e6acdc8 88b9f5e78a5de0cee442aa3be19d3a9b6d0add43d7723a150cda9e7e939483c0" first=false agents=false byzantine=false canaries=no times="8.284s 8.968s 9.176s 9.522s 10.065s 10.833s 12.239s 13.867s 14.768s 15.067s 20.965s 21.225s" final=1 trash=0.19 erases=0.08 closes=0.2 tokens=yes searchable=yes
  script 2 compute identity=14de2c37b00526924469e1b01ca835bf3574eacc860928cba6ba0343c7b9f8d5 space=2d592e81be9a1054e413556c6751c50c146f9a35e44cf42b9e90f6878119dcf7 most=0 times=1.18s late=1.398s searchable=yes
  script 3 compute identity=70018e239ecb0ed8fd9ae874239106b2340f629367803c9f9e8a2f8339897009 space=2d592e81be9a1054e413556c6751c50c146f9a35e44cf42b9e90f6878119dcf7 most=1 times=1.702s late=1.398s searchable=yes
  script 7 compute identity=2a50b6be6b0404ea8ae142d0e8d03845200de70a6bb612207a09b81f6278a939 space=2d592e81be9a1054e413556c6751c50c146f9a35e44cf42b9e90f6878119dcf7 most=0 times=2.755s late=1.398s searchable=yes
  script 9 compute identity=9c7511668d61ecd5666b1a68f20ca5b5b172ff953c320327cf5ff3faa42170f5 space=2d592e81be9a1054e413556c6751c50c146f9a35e44cf42b9e90f6878119dcf7 most=1 times=2.499s late=1.398s searchable=yes
  script 3 compute identity=70018e239ecb0ed8fd9ae874239106b2340f629367803c9f9e8a2f8339897009 space=2d592e81be9a1054e413556c6751c50c146f9a35e44cf42b9e90f6878119dcf7 kernel=chat.classify input=100000002900000074686520796f75207765207765208b905893252063616e20ad872073686970706564206275696c64202e000000746865207768656e2062726f6b656e20c39c6ec3af636f6465207768656e20ab98fca820796f7520b9c6e20948203d00000068656c6c6f203f207468616e6b73207265706f7274207768656e2077686572652077652068656c6c6f2068656c6c6f203f20746865207265706f72742000000000650000007468616e6b732063616e206275696c642053203f207265706f72742062726f6b656e20659e0554018efb1f20697320746865206275696c64206973207768656e202c2062726f6b656e20bb1c206275696c642063616e207ec2116a0fbdf0207765209223204b0000003f2074686520746865202120b7c7e8ac70743720c39c6ec3af636f6465202c203f205ad976a58f3c4b203f20e82e54d7203a202120c39c6ec3af636f646520e75e51aee2203f96277c612028000000d39650dd12eec865207468616e6b7320e4864eef2063616e2077652068656c6c6f207768657265203b0000003f20776520c258d9e6cf207765207468616e6b732014279f284f68206275696c6420776865726520697320776520706c656173652068656c6c6f20650000006973207368697070656420796f7520796f75207765207768656e20706c656173652062726f6b656e20796f75205adc363c3d2045be9d7020796f752054cddb1a20706c656173652074686520706c656173652068656c6c6f20e697a5e69cac20008852b32031000000776520776865726520c39c6ec3af636f6465207468652063616e20776865726520776865726520253120797420746865207a00000063616e207265706f72742063616e2062726f6b656e20796f7520c7197bdb008c14203f20f7174a752021202c2021200d4a62fd8ebf2003ee20736869707065642073686970706564208bd8953862a7e6ce20796f75204ace26b550207768657265207768657265207768656e2089b37bb8209279fe33f6ab37204d0000003e20796f75206275696c642021202c20e697a5e69cac202c207765202c2068656c6c6f2062726f6b656e20226d7e2fc29285d820c39c6ec3af636f6465206ecd45c8baee84207468616e6b73205c0000002c20c39c6ec3af636f6465207368697070656420a52fba9120eedc514520f049bd150a96206275696c642063616e20706c6561736520796f7520a12204e2cd20e697a5e69cac202120c261b80b2968db5f20b796a6bf4062b820cc2046000000746865206275696c6420706c65617365203f205489ab20706c6561736520e697a5e69cac2073686970706564208c26e74bc82021206d576fbe2b2074686520d962e00b20212065000000d04c7549362074686520706c65617365207768656e206275696c64202120efb56e3ae720c1e6d6207768656e2077652021207265706f7274206275696c64207768657265206ed01720f62021206275696c64202c2021207468616e6b7320706347a4206f204200000069732063616e2067f9041727207768656e20736869707065642053b92063616e2092b7c2207468616e6b73207468652077207468616e6b73203f2065732909492020 quorum=2 workers=3 times=20.092s searchable=yes
  script 6 compute identity=f583650838bb53f2888bdcae36caf2c42215f87d42b354e1e00ac4f945623ce1 space=2d592e81be9a1054e413556c6751c50c146f9a35e44cf42b9e90f6878119dcf7 kernel=components.u32 input=080000000800000003000000030000000300000000000000030000000300000000000000060000000100000000000000050000000300000001000000000000000100000004000000 quorum=2 workers=3 times=14.409s searchable=yes
  script 6 compute identity=f583650838bb53f2888bdcae36caf2c42215f87d42b354e1e00ac4f945623ce1 space=2d592e81be9a1054e413556c6751c50c146f9a35e44cf42b9e90f6878119dcf7 kernel=matmul.i8 input=02000000030000000200000049606448c8281f19dc5c7a21 quorum=2 workers=3 times=13.06s searchable=yes
  script 6 compute identity=f583650838bb53f2888bdcae36caf2c42215f87d42b354e1e00ac4f945623ce1 space=2d592e81be9a1054e413556c6751c50c146f9a35e44cf42b9e90f6878119dcf7 kernel=cosine.topk input=0100000007000000010000002c3dd2befe0e39bfa00615bf28cc13bff090d9bddca8433fd6083c3f2c3dd2befe0e39bfa00615bf28cc13bff090d9bddca8433fd6083c3f quorum=2 workers=3 times=13.06s searchable=yes
  script 11 step name=number-1 times=6.236s space=project do=place_space with="{\"acks\":2,\"beacons\":[\"refuge\"]}" reply=any
  script 11 step name=number-2 times=11.93s space=project do=force_checkpoint with="{\"beacons\":[\"beacons\",\"liars\"]}" reply=any
  fault offline 742ms 9.457s from=4,7,12 to=1-15
  fault newer-disk 5.6s 9.419s hosts=5
  fault power-loss 6.995s 7.015s hosts=1,10,12 lasting on=1,10,12
