lgos-sim-plan: 1
seed: 2279317716747535
nodes: 8
device: ""
against:
  build: v0.4
  hosts: 5,7-8
builds:
  v0.4: 604e0fce0f46dc13d22a72bb00dd516d0c3c9e0b1099fc655f9a2dc244b3f182
scenario:
  name: generated
  about: A copier answers before it is selected, so its result counts only from the extension that selects it.
  nodes: 8
  duration: 11s
  sample: 2.75s
  network:
    kind: regions
    jitter: 0.3
    loss: 0.01
    bandwidth: true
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
      device: hidden
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: copier
    - name: old
      count: 1
      kernel: 3
      all: true
      role: member
      device: laptop
  work:
    - kind: compute
      lenders:
        - people
        - liars
      givers:
        - owners
      tasks: 14
      workers: 4
    - kind: chat
      groups:
        - owners
        - people
        - old
      operations: 51
      channels: 1
      ahead: true
    - kind: races
      groups:
        - owners
        - people
        - old
      operations: 33
  faults:
    - kind: lost-disk
      begin: 7.451s
      end: 10.921s
      restart:
        least: 50ms
        most: 124ms
    - kind: stalled-disk
      groups:
        - liars
        - owners
      begin: 3.405s
      end: 9.637s
    - kind: stalled-disk
      groups:
        - old
      begin: 2.75s
      end: 7.868s
      count: 3
      length: 1.2795s
  node:
    kernel: 6
    fanout: 2
    limits:
      journal_waiting: 2
      broadcast_announcements: 4
      broadcast_leaders: 1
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
plan: |
  calm 11s
  end 1m43.1005s
  sample 2.75s
  sample 5.5s
  sample 8.25s
  sample 11s
  sample 13.75s
  sample 16.5s
  sample 19.25s
  sample 22s
  sample 24.75s
  sample 27.5s
  sample 30.25s
  sample 33s
  sample 35.75s
  sample 38.5s
  sample 41.25s
  sample 44s
  sample 46.75s
  sample 49.5s
  sample 52.25s
  sample 55s
  sample 57.75s
  sample 1m0.5s
  sample 1m3.25s
  sample 1m6s
  sample 1m8.75s
  sample 1m11.5s
  sample 1m14.25s
  sample 1m17s
  sample 1m19.75s
  sample 1m22.5s
  sample 1m25.25s
  sample 1m28s
  sample 1m30.75s
  sample 1m33.5s
  sample 1m36.25s
  sample 1m39s
  sample 1m41.75s
  script 2 compute identity=10c0b05f7003f00c3d703494d6cef6555876c3e55e013435bf7ae3177d38e05b space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 most=0 times=2.69s searchable=yes
  script 4 compute identity=89e652ab928c85ea0d91acc8700940db5da3ef81cc38e843cf489025bc12b65a space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 most=1 times=2.531s searchable=yes
  script 7 compute identity=27a70dd7dab2a857dfbdc6f2c846e2a29ef6624ecb1d548cbb937680e2f4a690 space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 most=0 times=1.217s searchable=yes
  script 8 compute identity=4298794b1fa6117f41578ccdca16f3125e9fa943ade0cedf6e0d2ea904ee93b7 space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 most=1 times=2.743s searchable=yes
  script 6 compute identity=6d855df119c813992945268ba02ccbe97d7e202019f04d7fd5981d0859ddaa10 space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 most=0 times=2.501s searchable=yes
  script 3 compute identity=008a5a060e749d4a3e455932130560641ba09bb1f9b1a515c0ff89614bdc01bc space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 kernel=prefixsum.u32 input=100000009fe7f7b7e20c01deffd123e24d1b675a5b86336ac1519dfc4354d335f9bf577594d0d157e0e3902467d734c6f3b55862c818080114dbfa95861df1da8aa0771f quorum=2 workers=4 times=10.675s searchable=yes
  script 5 compute identity=c2e25230d4f9e00628f86f1d62bc302ccc453126ae0847b00e094a0bc05de864 space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 kernel=pagerank.step input=010000000500000000000000acef081a00000000000000000000000000000000000000000000000000000000000000000000000000000000 quorum=2 workers=4 times=10.783s searchable=yes
  script 5 compute identity=c2e25230d4f9e00628f86f1d62bc302ccc453126ae0847b00e094a0bc05de864 space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 kernel=histogram.u32 input=610500001000000045c4f50007000000cfa0e5005a000000d8733900ce000000f0070000f6cf0c00850c000016cc000003000000d654016cc981020008b905006f02000064c20400 quorum=2 workers=4 times=10.783s searchable=yes
  script 3 compute identity=008a5a060e749d4a3e455932130560641ba09bb1f9b1a515c0ff89614bdc01bc space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 kernel=pagerank.step input=020000000500000000000000cc292a0495d1ae0000000000000000000000000000000000000000000100000000000000010000000000000000000000 quorum=2 workers=4 times=9.155s searchable=yes
  script 3 compute identity=008a5a060e749d4a3e455932130560641ba09bb1f9b1a515c0ff89614bdc01bc space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 kernel=matmul.f32 input=010000000300000003000000b5fde23f4ff49d3f62e48e3e3517d33ff11cd43f3f04823f0cff9d3facaaf03fb727c63f6e5fc1bed9b3453f31fe8cbf quorum=2 workers=4 times=10.039s searchable=yes
  script 3 compute identity=008a5a060e749d4a3e455932130560641ba09bb1f9b1a515c0ff89614bdc01bc space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 kernel=bfs.u32 input=0200000008000000000000000c00000000000000000000000000000000000000010000000000000001000000000000000100000000000000010000000000000001000000000000000000000000000000 quorum=2 workers=4 times=10.039s searchable=yes
  script 3 compute identity=008a5a060e749d4a3e455932130560641ba09bb1f9b1a515c0ff89614bdc01bc space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 kernel=histogram.u32 input=710a0000100000008900000029000000f7421d012673020004000000fa1b00000000000000000000050000003b6c000001000000c9fe02007a07000004000000675900006f000000 quorum=2 workers=4 times=10.039s searchable=yes
  script 3 compute identity=008a5a060e749d4a3e455932130560641ba09bb1f9b1a515c0ff89614bdc01bc space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 kernel=components.u32 input=040000000800000000000000000000000100000000000000030000000000000001000000000000000100000000000000000000000200000000000000010000000000000000000000 quorum=2 workers=4 times=6.212s searchable=yes
  script 3 compute identity=008a5a060e749d4a3e455932130560641ba09bb1f9b1a515c0ff89614bdc01bc space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 kernel=pagerank.u32 input=02000000080000000b00000000000000000000000000000000000000000000000100000000000000010000000000000001000000010000000000000000000000010000000000000001000000 quorum=2 workers=4 times=7.558s searchable=yes
  script 3 compute identity=008a5a060e749d4a3e455932130560641ba09bb1f9b1a515c0ff89614bdc01bc space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 kernel=matmul.f32 input=02000000020000000300000055bd893f001f89bf496e953f65096bbfdab5203f08f7ed3fa9f173bfb1ece83fe587ce3f29a563be quorum=2 workers=4 times=8.297s searchable=yes
  script 3 compute identity=008a5a060e749d4a3e455932130560641ba09bb1f9b1a515c0ff89614bdc01bc space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 kernel=pagerank.u32 input=02000000080000001100000000000000000000000000000000000000000000000100000000000000010000000000000001000000010000000000000000000000000000000100000000000000 quorum=2 workers=4 times=8.453s searchable=yes
  script 5 compute identity=c2e25230d4f9e00628f86f1d62bc302ccc453126ae0847b00e094a0bc05de864 space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 kernel=matmul.f32 input=010000000200000003000000d3393e3d6a0dccbea3f8debd5696bf3f6318a6be6e62ac3b3f64a53f5a31993f quorum=2 workers=4 times=9.461s searchable=yes
  script 5 compute identity=c2e25230d4f9e00628f86f1d62bc302ccc453126ae0847b00e094a0bc05de864 space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 kernel=chat.classify input=100000002d00000077686572652068656c6c6f20c39c6ec3af636f6465207468616e6b732062726f6b656e20fa13b5217d1aae8a202b0000007768657265207768656e2061735620c24085b3ec3005f42062726f6b656e20796f752068656c6c6f203f20120000002c204c313056338dc021207468616e6b73205d000000b5ea15af2062726f6b656e202c20347bad20c8045e932f2063616e20ec0ec92023c368fa202c202c207468616e6b732062726f6b656e20ad207768656e2063616e204997240620e697a5e69cac206275696c64205416ef995a16ef7a20110000007468652063616e20c93df2f5206aace12069000000776520776520746865207368697070656420212021207765202c20c39c6ec3af636f64652069732069732074686520c39c6ec3af636f6465202c20776865726520c39c6ec3af636f646520e697a5e69cac207db9ca207368697070656420b1342068656c6c6f202c20530000007768656e2053d628766210e22077652021207768656e207768656e207265706f7274206275696c64202c20f300173e722390202c207768656e2074686520706c6561736520c39c6ec3af636f646520746865205a0000006973203f20c620212062726f6b656e20776520776520697320c39c6ec3af636f6465202120c39c6ec3af636f6465206275696c64207768657265202120697320706c6561736520e697a5e69cac206275696c64206275696c6420200000007768657265206973202120ad414a206275696c6420ac1662c34a96be50203f2002000000372027000000bbb0b7c316f8206275696c6420c39c6ec3af636f6465200fab20237592207768656e20796f752041000000442062726f6b656e2063616e207768657265207768656e202010734ccc09d2207265706f727420e8c8546505ae6ed82063616e20cc50afabcd0cc0202c20776520000000000d0000002120697320405d8a018786072040000000697320e697a5e69cac20212063616e2063616e20776865726520697320c39c6ec3af636f64652062726f6b656e20b900d1022551206275696c64207768656e2070000000776520796f75202c20e697a5e69cac20e014319c8792344b20ebc3bf9aef3f712068656c6c6f2097bd1420697320412a207768656e20212073686970706564202c2069732062726f6b656e202a60ea204ad7341501963be120b8e65786c320dbd8ecf520a8a7e39f20796f75203ab520 quorum=2 workers=4 times=8.478s searchable=yes
  script 5 compute identity=c2e25230d4f9e00628f86f1d62bc302ccc453126ae0847b00e094a0bc05de864 space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 kernel=prefixsum.u32 input=10000000ef1f03b471d764a476cc5c052710b5d5effc1c492d5f9171bd95eda37c1f44d0645661fe799fb11666095c4f13d40ad92a15ba795d61899c652fac027547b9e0 quorum=2 workers=4 times=7.332s searchable=yes
  script 3 chat identity=008a5a060e749d4a3e455932130560641ba09bb1f9b1a515c0ff89614bdc01bc space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 opens=1 reacts=true watch=no times="2.795s 6.007s 6.542s 7.045s 8.411s 9.425s 9.734s" searchable=yes
  script 5 chat identity=c2e25230d4f9e00628f86f1d62bc302ccc453126ae0847b00e094a0bc05de864 space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 opens=0 reacts=true watch=no times="2.696s 5.856s 7.231s 7.632s 9.435s 9.504s 9.959s 10.297s" searchable=yes
  script 2 chat identity=10c0b05f7003f00c3d703494d6cef6555876c3e55e013435bf7ae3177d38e05b space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 opens=0 reacts=true watch=no times="2.042s 3.925s 4.21s 4.579s 5.294s 7.053s 9.95s 10.07s" searchable=yes
  script 4 chat identity=89e652ab928c85ea0d91acc8700940db5da3ef81cc38e843cf489025bc12b65a space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 opens=0 reacts=true watch=no times="8.166s 8.387s 9.713s 10.257s" searchable=yes
  script 7 chat identity=27a70dd7dab2a857dfbdc6f2c846e2a29ef6624ecb1d548cbb937680e2f4a690 space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 opens=0 reacts=true watch=no times="2.115s 2.743s 5.359s 7.419s 8.304s 8.346s 9.25s 9.593s" searchable=yes
  script 8 chat identity=4298794b1fa6117f41578ccdca16f3125e9fa943ade0cedf6e0d2ea904ee93b7 space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 opens=0 reacts=true watch=no times="4.328s 6.562s 6.841s 7.36s 7.588s 8.953s" searchable=yes
  script 1 chat identity=15e463b6996a91038b45cbf84a5ffddfeaa8906948fe6b77bc05fa15f3f80253 space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 opens=0 reacts=true watch=no times="2.009s 2.298s 4.462s 4.873s 4.891s 6.252s 8.341s 9.224s 9.35s 10.913s" searchable=yes
  script 3 races identity=008a5a060e749d4a3e455932130560641ba09bb1f9b1a515c0ff89614bdc01bc space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 release=6 within=5ms spare=8.8s peers="5 2 4 7 8 1" devices="" times="4.966s 7.865s 8.463s 8.732s 8.91s 10.437s" searchable=yes
  script 5 races identity=c2e25230d4f9e00628f86f1d62bc302ccc453126ae0847b00e094a0bc05de864 space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 release=6 within=5ms spare=8.8s peers="2 4 7 8 1 3" devices="" times="4.175s 4.483s 7.489s 10.606s" searchable=yes
  script 2 races identity=10c0b05f7003f00c3d703494d6cef6555876c3e55e013435bf7ae3177d38e05b space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 release=6 within=5ms spare=8.8s peers="4 7 8 1 3 5" devices="" times="4.615s 5.449s" searchable=yes
  script 4 races identity=89e652ab928c85ea0d91acc8700940db5da3ef81cc38e843cf489025bc12b65a space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 release=6 within=5ms spare=8.8s peers="7 8 1 3 5 2" devices="" times="2.616s 4.036s 4.171s 4.257s 5.766s 5.857s 7.214s 9.636s" searchable=yes
  script 7 races identity=27a70dd7dab2a857dfbdc6f2c846e2a29ef6624ecb1d548cbb937680e2f4a690 space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 release=6 within=5ms spare=8.8s peers="8 1 3 5 2 4" devices="" times="4.907s 6.218s 7.421s 9.967s 10.358s 10.889s" searchable=yes
  script 8 races identity=4298794b1fa6117f41578ccdca16f3125e9fa943ade0cedf6e0d2ea904ee93b7 space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 release=6 within=5ms spare=8.8s peers="1 3 5 2 4 7" devices="" times="8.109s 9.032s 10.616s" searchable=yes
  script 1 races identity=15e463b6996a91038b45cbf84a5ffddfeaa8906948fe6b77bc05fa15f3f80253 space=c50af0caec860b2f7cd3439cef5aad57a0ed89e1fd7248f3ad4539ae0ec41665 release=3 within=5ms spare=8.8s peers="3 5 2 4 7 8" devices="" times="3.917s 4.087s 9.391s 10.527s" searchable=yes
  fault lost-disk 10.433048015s 10.548262949s hosts=6
  fault stalled-disk 3.405s 9.637s hosts=3,5-6
  fault stalled-disk 2.849220034s 4.128720034s hosts=1
  fault stalled-disk 4.803059273s 6.082559273s hosts=1
  fault stalled-disk 6.35645999s 7.63595999s hosts=1
