# An edit repeats the text of a block, and a damaged disk strands it before it is durable. No replica can apply it, so the
# deletion of the document cannot erase it (gone/not-stored).
lgos-sim-plan: 1
seed: 4305573129330746
luck: 3699531126704005
nodes: 21
device: cpu
set:
  checks: invariants
scenario:
  name: generated
  about: "Shrunk from a run that failed with gone/not-stored: host 16 has \"𠧁𡐪𦃅\", the content of apply_block_op, in the record op2/a63ec600/0000000125-000001453abb3fb2 (encrypted, in apply_block_op 7a5803876da3), although delete_document deleted it at 8.07003616s (want gone by 23m19.043s, got there at 25m9.9832s)"
  nodes: 17
  duration: 24s
  sample: 6s
  network:
    kind: regions
    jitter: 0.05
    loss: 0.02
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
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
      count: 1
      all: true
      role: owner
      device: laptop
    - name: people
      all: true
      role: member
      device: fused
      index: true
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 256 kbit/s
      down: 64 kbit/s
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: absentees
      count: 2
      all: true
      role: member
      device: laptop
    - name: beacons
      count: 3
      all: true
      beacon: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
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
    strangers: true
    broadcast:
      timeout: 202ms
      batch: 348ms
    limits:
      journal_waiting: 1
      broadcast_announcements: 2
      broadcast_leaders: 1
      quorum_writes: 1
    membership:
      passive: 5
      cycle: 9.303s
  disk:
    strict: 8ms
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes gone fail
    - checker: linearizability
      why: shrunk to what makes gone fail
    - checker: gone
      why: shrunk to what makes gone fail
    - checker: steps
      why: shrunk to what makes gone fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 3
      acks: 3
  charters:
    - space: project
      sealed: shared
      retention: 2m0s
plan: |
  calm 24s
  end 25m9.9832s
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
  sample 8m6s
  sample 8m12s
  sample 8m18s
  sample 8m24s
  sample 8m30s
  sample 8m36s
  sample 8m42s
  sample 8m48s
  sample 8m54s
  sample 9m0s
  sample 9m6s
  sample 9m12s
  sample 9m18s
  sample 9m24s
  sample 9m30s
  sample 9m36s
  sample 9m42s
  sample 9m48s
  sample 9m54s
  sample 10m0s
  sample 10m6s
  sample 10m12s
  sample 10m18s
  sample 10m24s
  sample 10m30s
  sample 10m36s
  sample 10m42s
  sample 10m48s
  sample 10m54s
  sample 11m0s
  sample 11m6s
  sample 11m12s
  sample 11m18s
  sample 11m24s
  sample 11m30s
  sample 11m36s
  sample 11m42s
  sample 11m48s
  sample 11m54s
  sample 12m0s
  sample 12m6s
  sample 12m12s
  sample 12m18s
  sample 12m24s
  sample 12m30s
  sample 12m36s
  sample 12m42s
  sample 12m48s
  sample 12m54s
  sample 13m0s
  sample 13m6s
  sample 13m12s
  sample 13m18s
  sample 13m24s
  sample 13m30s
  sample 13m36s
  sample 13m42s
  sample 13m48s
  sample 13m54s
  sample 14m0s
  sample 14m6s
  sample 14m12s
  sample 14m18s
  sample 14m24s
  sample 14m30s
  sample 14m36s
  sample 14m42s
  sample 14m48s
  sample 14m54s
  sample 15m0s
  sample 15m6s
  sample 15m12s
  sample 15m18s
  sample 15m24s
  sample 15m30s
  sample 15m36s
  sample 15m42s
  sample 15m48s
  sample 15m54s
  sample 16m0s
  sample 16m6s
  sample 16m12s
  sample 16m18s
  sample 16m24s
  sample 16m30s
  sample 16m36s
  sample 16m42s
  sample 16m48s
  sample 16m54s
  sample 17m0s
  sample 17m6s
  sample 17m12s
  sample 17m18s
  sample 17m24s
  sample 17m30s
  sample 17m36s
  sample 17m42s
  sample 17m48s
  sample 17m54s
  sample 18m0s
  sample 18m6s
  sample 18m12s
  sample 18m18s
  sample 18m24s
  sample 18m30s
  sample 18m36s
  sample 18m42s
  sample 18m48s
  sample 18m54s
  sample 19m0s
  sample 19m6s
  sample 19m12s
  sample 19m18s
  sample 19m24s
  sample 19m30s
  sample 19m36s
  sample 19m42s
  sample 19m48s
  sample 19m54s
  sample 20m0s
  sample 20m6s
  sample 20m12s
  sample 20m18s
  sample 20m24s
  sample 20m30s
  sample 20m36s
  sample 20m42s
  sample 20m48s
  sample 20m54s
  sample 21m0s
  sample 21m6s
  sample 21m12s
  sample 21m18s
  sample 21m24s
  sample 21m30s
  sample 21m36s
  sample 21m42s
  sample 21m48s
  sample 21m54s
  sample 22m0s
  sample 22m6s
  sample 22m12s
  sample 22m18s
  sample 22m24s
  sample 22m30s
  sample 22m36s
  sample 22m42s
  sample 22m48s
  sample 22m54s
  sample 23m0s
  sample 23m6s
  sample 23m12s
  sample 23m18s
  sample 23m24s
  sample 23m30s
  sample 23m36s
  sample 23m42s
  sample 23m48s
  sample 23m54s
  sample 24m0s
  sample 24m6s
  sample 24m12s
  sample 24m18s
  sample 24m24s
  sample 24m30s
  sample 24m36s
  sample 24m42s
  sample 24m48s
  sample 24m54s
  sample 25m0s
  sample 25m6s
  script 10 collisions identity=2986a050bcb9c6c243b9cb1f21168e995f70f6cd0b1e791961ab116ee32ee536 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 apps="remote editor graph" users="43e78f1b77f5e6d598cdda74d0aa7202ae25f226ba32871588aecca2f7d97a4e 0e015c7f9740354ca2a04f7164d938d05572cc1922b3b4aa8da28a2ba72846e8 343e8dfb49a27f02162eceb50d6112aea2f135bd946ad3d75576f57c20a1a5b2 5972e8e544687c4e450e41d2a35174e46bf56ab4c438cf7c4890002eb32692d0 84bb4bd9a3aa4a40a4a73d9dc3487a378858c9a00f07639b6498982901b7d40b 9e87e6e3f0c079d11d99d33a034a97a45e5c056a2470384cb2cb40c8ab7da82b f14dcde0d25387af3cff168ded6147f944bdf4c67143a9968f9b47cdd76802f5 217e48faa8d6987875b50de3f5c11d97ca39e33470888f32e73661f221c65827" common=9668598296152060787 together=22.827s times="7.199s 8.062s 8.567s 9.183s 22.156s 22.827s" release=6 final=0.1 searchable=yes
  script 2 collisions identity=87c0573f6607ee0f4a8d7dac0e71358a3a146cbd932a65d92a82fc45ee507555 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 apps="remote editor graph" users="43e78f1b77f5e6d598cdda74d0aa7202ae25f226ba32871588aecca2f7d97a4e 0e015c7f9740354ca2a04f7164d938d05572cc1922b3b4aa8da28a2ba72846e8 343e8dfb49a27f02162eceb50d6112aea2f135bd946ad3d75576f57c20a1a5b2 5972e8e544687c4e450e41d2a35174e46bf56ab4c438cf7c4890002eb32692d0 84bb4bd9a3aa4a40a4a73d9dc3487a378858c9a00f07639b6498982901b7d40b 9e87e6e3f0c079d11d99d33a034a97a45e5c056a2470384cb2cb40c8ab7da82b f14dcde0d25387af3cff168ded6147f944bdf4c67143a9968f9b47cdd76802f5 217e48faa8d6987875b50de3f5c11d97ca39e33470888f32e73661f221c65827" common=9668598296152060787 together=22.827s times="11.441s 15.573s 16.175s 18.319s 22.827s 23.806s" release=6 final=0.1 searchable=yes
  script 7 collisions identity=a558883a83241ce222b8c9255c62231a4618892fdbe58e473dbe7c033c586c43 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 apps="remote editor graph" users="43e78f1b77f5e6d598cdda74d0aa7202ae25f226ba32871588aecca2f7d97a4e 0e015c7f9740354ca2a04f7164d938d05572cc1922b3b4aa8da28a2ba72846e8 343e8dfb49a27f02162eceb50d6112aea2f135bd946ad3d75576f57c20a1a5b2 5972e8e544687c4e450e41d2a35174e46bf56ab4c438cf7c4890002eb32692d0 84bb4bd9a3aa4a40a4a73d9dc3487a378858c9a00f07639b6498982901b7d40b 9e87e6e3f0c079d11d99d33a034a97a45e5c056a2470384cb2cb40c8ab7da82b f14dcde0d25387af3cff168ded6147f944bdf4c67143a9968f9b47cdd76802f5 217e48faa8d6987875b50de3f5c11d97ca39e33470888f32e73661f221c65827" common=9668598296152060787 together=22.827s times="8.49s 14.389s 22.827s" release=6 final=0.1 searchable=yes
  script 11 collisions identity=1b4decde6771f284e3d4878a5bbcaf697185e9be3f3da94d02e3c62f6ecbdc00 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 apps="remote editor graph" users="43e78f1b77f5e6d598cdda74d0aa7202ae25f226ba32871588aecca2f7d97a4e 0e015c7f9740354ca2a04f7164d938d05572cc1922b3b4aa8da28a2ba72846e8 343e8dfb49a27f02162eceb50d6112aea2f135bd946ad3d75576f57c20a1a5b2 5972e8e544687c4e450e41d2a35174e46bf56ab4c438cf7c4890002eb32692d0 84bb4bd9a3aa4a40a4a73d9dc3487a378858c9a00f07639b6498982901b7d40b 9e87e6e3f0c079d11d99d33a034a97a45e5c056a2470384cb2cb40c8ab7da82b f14dcde0d25387af3cff168ded6147f944bdf4c67143a9968f9b47cdd76802f5 217e48faa8d6987875b50de3f5c11d97ca39e33470888f32e73661f221c65827" common=9668598296152060787 together=22.827s times="3.092s 7.305s 9.684s 14.911s 18.114s 22.827s" release=6 final=0.1 searchable=yes
  script 14 collisions identity=d8bb552ed3a48331c62a77b3b4816063ff858a03391f1b237d4ac371118c8162 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 apps="remote editor graph" users="43e78f1b77f5e6d598cdda74d0aa7202ae25f226ba32871588aecca2f7d97a4e 0e015c7f9740354ca2a04f7164d938d05572cc1922b3b4aa8da28a2ba72846e8 343e8dfb49a27f02162eceb50d6112aea2f135bd946ad3d75576f57c20a1a5b2 5972e8e544687c4e450e41d2a35174e46bf56ab4c438cf7c4890002eb32692d0 84bb4bd9a3aa4a40a4a73d9dc3487a378858c9a00f07639b6498982901b7d40b 9e87e6e3f0c079d11d99d33a034a97a45e5c056a2470384cb2cb40c8ab7da82b f14dcde0d25387af3cff168ded6147f944bdf4c67143a9968f9b47cdd76802f5 217e48faa8d6987875b50de3f5c11d97ca39e33470888f32e73661f221c65827" common=9668598296152060787 together=22.827s times="7.777s 12.439s 22.827s" release=6 final=0.1 searchable=yes
  script 16 collisions identity=b5c774a2c202c10ae6b520bce51820e2e2a13ad97ec7fa13a7cb0882dccc280e space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 apps="remote editor graph" users="43e78f1b77f5e6d598cdda74d0aa7202ae25f226ba32871588aecca2f7d97a4e 0e015c7f9740354ca2a04f7164d938d05572cc1922b3b4aa8da28a2ba72846e8 343e8dfb49a27f02162eceb50d6112aea2f135bd946ad3d75576f57c20a1a5b2 5972e8e544687c4e450e41d2a35174e46bf56ab4c438cf7c4890002eb32692d0 84bb4bd9a3aa4a40a4a73d9dc3487a378858c9a00f07639b6498982901b7d40b 9e87e6e3f0c079d11d99d33a034a97a45e5c056a2470384cb2cb40c8ab7da82b f14dcde0d25387af3cff168ded6147f944bdf4c67143a9968f9b47cdd76802f5 217e48faa8d6987875b50de3f5c11d97ca39e33470888f32e73661f221c65827" common=9668598296152060787 together=22.827s times="11.238s 16.287s 18.301s 18.804s 22.827s" release=6 final=0.1 searchable=yes
  script 21 collisions identity=57618b945565754ef6de21a0b1ecce2618ea9fff03983aa35cb8cfeaabde1663 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 apps="remote editor graph" users="43e78f1b77f5e6d598cdda74d0aa7202ae25f226ba32871588aecca2f7d97a4e 0e015c7f9740354ca2a04f7164d938d05572cc1922b3b4aa8da28a2ba72846e8 343e8dfb49a27f02162eceb50d6112aea2f135bd946ad3d75576f57c20a1a5b2 5972e8e544687c4e450e41d2a35174e46bf56ab4c438cf7c4890002eb32692d0 84bb4bd9a3aa4a40a4a73d9dc3487a378858c9a00f07639b6498982901b7d40b 9e87e6e3f0c079d11d99d33a034a97a45e5c056a2470384cb2cb40c8ab7da82b f14dcde0d25387af3cff168ded6147f944bdf4c67143a9968f9b47cdd76802f5 217e48faa8d6987875b50de3f5c11d97ca39e33470888f32e73661f221c65827" common=9668598296152060787 together=22.827s times="2.839s 8.05s 13.751s 22.827s" release=6 final=0.1 searchable=yes
  script 6 collisions identity=e87d6839d53bfcc0060c40fcb04953e8ee784a8b7fa93504c598805657c3e761 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 apps="remote editor graph" users="43e78f1b77f5e6d598cdda74d0aa7202ae25f226ba32871588aecca2f7d97a4e 0e015c7f9740354ca2a04f7164d938d05572cc1922b3b4aa8da28a2ba72846e8 343e8dfb49a27f02162eceb50d6112aea2f135bd946ad3d75576f57c20a1a5b2 5972e8e544687c4e450e41d2a35174e46bf56ab4c438cf7c4890002eb32692d0 84bb4bd9a3aa4a40a4a73d9dc3487a378858c9a00f07639b6498982901b7d40b 9e87e6e3f0c079d11d99d33a034a97a45e5c056a2470384cb2cb40c8ab7da82b f14dcde0d25387af3cff168ded6147f944bdf4c67143a9968f9b47cdd76802f5 217e48faa8d6987875b50de3f5c11d97ca39e33470888f32e73661f221c65827" common=9668598296152060787 together=22.827s times="5.023s 10.455s 10.797s 15.847s 18.689s 22.827s" release=6 final=0.1 searchable=yes
  script 5 collisions identity=4476eb64afb87b0efbaa2504bee7b9a4d7e1aca99815c6fb259b63effb44db56 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 apps="remote editor graph" users="43e78f1b77f5e6d598cdda74d0aa7202ae25f226ba32871588aecca2f7d97a4e 0e015c7f9740354ca2a04f7164d938d05572cc1922b3b4aa8da28a2ba72846e8 343e8dfb49a27f02162eceb50d6112aea2f135bd946ad3d75576f57c20a1a5b2 5972e8e544687c4e450e41d2a35174e46bf56ab4c438cf7c4890002eb32692d0 84bb4bd9a3aa4a40a4a73d9dc3487a378858c9a00f07639b6498982901b7d40b 9e87e6e3f0c079d11d99d33a034a97a45e5c056a2470384cb2cb40c8ab7da82b f14dcde0d25387af3cff168ded6147f944bdf4c67143a9968f9b47cdd76802f5 217e48faa8d6987875b50de3f5c11d97ca39e33470888f32e73661f221c65827" common=9668598296152060787 together=22.827s times="6.39s 16.441s 20.364s 21.623s 22.827s" release=6 final=0.1 searchable=yes
  script 18 collisions identity=84802c046704c20740578dc5161e9fb2638877d3db3c19551ebf70d396d64aac space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 apps="remote editor graph" users="43e78f1b77f5e6d598cdda74d0aa7202ae25f226ba32871588aecca2f7d97a4e 0e015c7f9740354ca2a04f7164d938d05572cc1922b3b4aa8da28a2ba72846e8 343e8dfb49a27f02162eceb50d6112aea2f135bd946ad3d75576f57c20a1a5b2 5972e8e544687c4e450e41d2a35174e46bf56ab4c438cf7c4890002eb32692d0 84bb4bd9a3aa4a40a4a73d9dc3487a378858c9a00f07639b6498982901b7d40b 9e87e6e3f0c079d11d99d33a034a97a45e5c056a2470384cb2cb40c8ab7da82b f14dcde0d25387af3cff168ded6147f944bdf4c67143a9968f9b47cdd76802f5 217e48faa8d6987875b50de3f5c11d97ca39e33470888f32e73661f221c65827" common=9668598296152060787 together=22.827s times="20.219s 22.827s" release=6 final=0.1 searchable=yes
  script 3 collisions identity=57f59378d76cb559ea8c134e6a32f799dc3757bf649c8ecd84a573b645307cd3 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 apps="remote editor graph" users="43e78f1b77f5e6d598cdda74d0aa7202ae25f226ba32871588aecca2f7d97a4e 0e015c7f9740354ca2a04f7164d938d05572cc1922b3b4aa8da28a2ba72846e8 343e8dfb49a27f02162eceb50d6112aea2f135bd946ad3d75576f57c20a1a5b2 5972e8e544687c4e450e41d2a35174e46bf56ab4c438cf7c4890002eb32692d0 84bb4bd9a3aa4a40a4a73d9dc3487a378858c9a00f07639b6498982901b7d40b 9e87e6e3f0c079d11d99d33a034a97a45e5c056a2470384cb2cb40c8ab7da82b f14dcde0d25387af3cff168ded6147f944bdf4c67143a9968f9b47cdd76802f5 217e48faa8d6987875b50de3f5c11d97ca39e33470888f32e73661f221c65827" common=9668598296152060787 together=22.827s times="6.183s 22.612s 22.693s 22.827s" release=6 final=0.1 visitors="2986a050bcb9c6c243b9cb1f21168e995f70f6cd0b1e791961ab116ee32ee536 87c0573f6607ee0f4a8d7dac0e71358a3a146cbd932a65d92a82fc45ee507555 a558883a83241ce222b8c9255c62231a4618892fdbe58e473dbe7c033c586c43 1b4decde6771f284e3d4878a5bbcaf697185e9be3f3da94d02e3c62f6ecbdc00 d8bb552ed3a48331c62a77b3b4816063ff858a03391f1b237d4ac371118c8162 b5c774a2c202c10ae6b520bce51820e2e2a13ad97ec7fa13a7cb0882dccc280e 57618b945565754ef6de21a0b1ecce2618ea9fff03983aa35cb8cfeaabde1663 e87d6839d53bfcc0060c40fcb04953e8ee784a8b7fa93504c598805657c3e761" searchable=yes
  script 12 collisions identity=74b503b5484ad759860ff61895bdaa40d93c81dfef35fd7e0ba13dff726ea3ca space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 apps="remote editor graph" users="43e78f1b77f5e6d598cdda74d0aa7202ae25f226ba32871588aecca2f7d97a4e 0e015c7f9740354ca2a04f7164d938d05572cc1922b3b4aa8da28a2ba72846e8 343e8dfb49a27f02162eceb50d6112aea2f135bd946ad3d75576f57c20a1a5b2 5972e8e544687c4e450e41d2a35174e46bf56ab4c438cf7c4890002eb32692d0 84bb4bd9a3aa4a40a4a73d9dc3487a378858c9a00f07639b6498982901b7d40b 9e87e6e3f0c079d11d99d33a034a97a45e5c056a2470384cb2cb40c8ab7da82b f14dcde0d25387af3cff168ded6147f944bdf4c67143a9968f9b47cdd76802f5 217e48faa8d6987875b50de3f5c11d97ca39e33470888f32e73661f221c65827" common=9668598296152060787 together=22.827s times=22.827s release=6 final=0.1 visitors="2986a050bcb9c6c243b9cb1f21168e995f70f6cd0b1e791961ab116ee32ee536 87c0573f6607ee0f4a8d7dac0e71358a3a146cbd932a65d92a82fc45ee507555 a558883a83241ce222b8c9255c62231a4618892fdbe58e473dbe7c033c586c43 1b4decde6771f284e3d4878a5bbcaf697185e9be3f3da94d02e3c62f6ecbdc00 d8bb552ed3a48331c62a77b3b4816063ff858a03391f1b237d4ac371118c8162 b5c774a2c202c10ae6b520bce51820e2e2a13ad97ec7fa13a7cb0882dccc280e 57618b945565754ef6de21a0b1ecce2618ea9fff03983aa35cb8cfeaabde1663 e87d6839d53bfcc0060c40fcb04953e8ee784a8b7fa93504c598805657c3e761" searchable=yes
  script 10 chat identity=2986a050bcb9c6c243b9cb1f21168e995f70f6cd0b1e791961ab116ee32ee536 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 opens=1 reacts=true watch=no times="6.73s 12.256s 15.461s" refile=0.15 canaries=yes final=0.1 searchable=yes
  script 2 chat identity=87c0573f6607ee0f4a8d7dac0e71358a3a146cbd932a65d92a82fc45ee507555 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 opens=0 reacts=true watch=no times="6.411s 18.889s 22.053s 22.523s" refile=0.15 canaries=yes final=0.1 searchable=yes
  script 7 chat identity=a558883a83241ce222b8c9255c62231a4618892fdbe58e473dbe7c033c586c43 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 opens=0 reacts=true watch=no times="6.31s 6.436s 7.578s 16.729s 18.048s 23.034s" refile=0.15 canaries=yes final=0.1 searchable=yes
  script 11 chat identity=1b4decde6771f284e3d4878a5bbcaf697185e9be3f3da94d02e3c62f6ecbdc00 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 opens=0 reacts=true watch=no times="4.033s 7.949s 9.154s 17.395s" refile=0.15 canaries=yes final=0.1 searchable=yes
  script 14 chat identity=d8bb552ed3a48331c62a77b3b4816063ff858a03391f1b237d4ac371118c8162 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 opens=0 reacts=true watch=no times="4.225s 6.102s 9.779s 11.63s 18.076s 22.08s 23.81s" refile=0.15 canaries=yes final=0.1 searchable=yes
  script 16 chat identity=b5c774a2c202c10ae6b520bce51820e2e2a13ad97ec7fa13a7cb0882dccc280e space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 opens=0 reacts=true watch=no times="4.811s 5.197s 13.239s 16.107s 23.578s 23.63s" refile=0.15 canaries=yes final=0.1 searchable=yes
  script 21 chat identity=57618b945565754ef6de21a0b1ecce2618ea9fff03983aa35cb8cfeaabde1663 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 opens=0 reacts=true watch=no times="9.589s 11.829s 20.274s 21.78s" refile=0.15 canaries=yes final=0.1 searchable=yes
  script 6 chat identity=e87d6839d53bfcc0060c40fcb04953e8ee784a8b7fa93504c598805657c3e761 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 opens=0 reacts=true watch=no times="8.638s 17.104s 20.542s 22.848s 23.207s 23.635s 23.7s" refile=0.15 canaries=yes final=0.1 searchable=yes
  script 5 chat identity=4476eb64afb87b0efbaa2504bee7b9a4d7e1aca99815c6fb259b63effb44db56 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 opens=0 reacts=true watch=no times=4.378s refile=0.15 canaries=yes final=0.1 searchable=yes
  script 18 chat identity=84802c046704c20740578dc5161e9fb2638877d3db3c19551ebf70d396d64aac space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 opens=0 reacts=true watch=no times="2.672s 12.371s 18.431s 23.31s" refile=0.15 canaries=yes final=0.1 searchable=yes
  script 10 finality identity=2986a050bcb9c6c243b9cb1f21168e995f70f6cd0b1e791961ab116ee32ee536 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 times=7.518s searchable=yes
  script 2 finality identity=87c0573f6607ee0f4a8d7dac0e71358a3a146cbd932a65d92a82fc45ee507555 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 times="4.199s 12.427s 17.144s 21.07s" searchable=yes
  script 7 finality identity=a558883a83241ce222b8c9255c62231a4618892fdbe58e473dbe7c033c586c43 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 times="7.984s 9.603s 21.353s 21.796s" searchable=yes
  script 11 finality identity=1b4decde6771f284e3d4878a5bbcaf697185e9be3f3da94d02e3c62f6ecbdc00 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 times="4.51s 7.142s" searchable=yes
  script 14 finality identity=d8bb552ed3a48331c62a77b3b4816063ff858a03391f1b237d4ac371118c8162 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 times=18.756s searchable=yes
  script 16 finality identity=b5c774a2c202c10ae6b520bce51820e2e2a13ad97ec7fa13a7cb0882dccc280e space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 times=17.136s searchable=yes
  script 6 finality identity=e87d6839d53bfcc0060c40fcb04953e8ee784a8b7fa93504c598805657c3e761 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 times="5.195s 21.2s" searchable=yes
  script 18 finality identity=84802c046704c20740578dc5161e9fb2638877d3db3c19551ebf70d396d64aac space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 times="9.479s 19.799s" searchable=yes
  script 10 coediting identity=2986a050bcb9c6c243b9cb1f21168e995f70f6cd0b1e791961ab116ee32ee536 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 role=owner first=true byzantine=false canaries=no times="3.403s 3.514s 5.117s 7.843s 8.032s 8.467s 8.509s 9.425s 9.506s 9.598s 10.215s 11.926s 12.533s 13.191s 13.408s 13.421s 13.604s 14.077s 14.368s 17.212s 17.355s 20.131s 20.774s 21.587s 21.665s 21.703s 22.023s" moves="" searchable=yes
  script 2 coediting identity=87c0573f6607ee0f4a8d7dac0e71358a3a146cbd932a65d92a82fc45ee507555 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 role=member first=false byzantine=false canaries=no times="3.488s 3.552s 3.575s 4.004s 5.416s 6.118s 6.451s 6.486s 10.102s 13.147s 13.244s 13.369s 14.21s 14.624s 16.763s 16.901s 20.626s 21.864s 22.391s 23.622s" moves="" searchable=yes
  script 7 coediting identity=a558883a83241ce222b8c9255c62231a4618892fdbe58e473dbe7c033c586c43 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 role=member first=false byzantine=false canaries=no times="2.309s 2.376s 2.746s 3.61s 4.106s 4.28s 4.661s 4.811s 4.937s 6.035s 9.207s 11.735s 11.754s 11.908s 11.956s 12.208s 12.874s 17.765s 18.534s 18.701s 18.923s 20.762s 21.102s 23.049s 23.204s 23.537s" moves="" searchable=yes
  script 11 coediting identity=1b4decde6771f284e3d4878a5bbcaf697185e9be3f3da94d02e3c62f6ecbdc00 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 role=member first=false byzantine=false canaries=no times="3.549s 3.565s 3.751s 4.071s 7.352s 7.517s 10.08s 10.501s 11.101s 11.886s 12.257s 12.569s 12.573s 14.547s 15.897s 18.301s 19.398s 20.397s 23.314s" moves="" searchable=yes
  script 14 coediting identity=d8bb552ed3a48331c62a77b3b4816063ff858a03391f1b237d4ac371118c8162 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 role=member first=false byzantine=false canaries=no times="3.794s 4.295s 8.166s 9.091s 9.715s 9.803s 11.946s 12.19s 12.781s 12.971s 13.144s 14.388s 15.797s 16.024s 16.67s 17.608s 17.825s 18.494s 19.46s 22.286s 22.602s 23.057s" moves="" searchable=yes
  script 16 coediting identity=b5c774a2c202c10ae6b520bce51820e2e2a13ad97ec7fa13a7cb0882dccc280e space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 role=member first=false byzantine=false canaries=no times="2.165s 2.73s 3.228s 5.557s 7.493s 8.274s 10.153s 10.524s 10.706s 12.053s 13.078s 13.602s 16.407s 17.432s 18.75s 19.222s 19.556s 19.973s 20.012s 20.274s 22.511s 22.667s" moves="" searchable=yes
  script 21 coediting identity=57618b945565754ef6de21a0b1ecce2618ea9fff03983aa35cb8cfeaabde1663 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 role=member first=false byzantine=false canaries=no times="2.025s 4.598s 5.694s 7.574s 9.53s 10.66s 11.029s 11.09s 12.571s 12.867s 13.091s 13.39s 13.496s 14.078s 15.298s 15.367s 19.875s 20.005s 20.313s 20.977s 21.438s 21.531s 21.717s 22.472s 22.516s" moves="" searchable=yes
  script 6 coediting identity=e87d6839d53bfcc0060c40fcb04953e8ee784a8b7fa93504c598805657c3e761 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 role=member first=false byzantine=false canaries=no times="2.822s 2.915s 2.999s 5.134s 5.433s 5.537s 5.724s 8.51s 9.113s 10.269s 12.195s 12.677s 16.944s 18.58s 18.954s 21.405s 22.127s 22.388s 22.613s 22.858s" moves="" searchable=yes
  script 5 coediting identity=4476eb64afb87b0efbaa2504bee7b9a4d7e1aca99815c6fb259b63effb44db56 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 role=member first=false byzantine=false canaries=no times="2.299s 2.858s 3.348s 3.859s 5.148s 5.458s 7.396s 8.732s 9.504s 9.669s 9.788s 9.855s 10.493s 10.833s 11.545s 11.967s 12.286s 12.379s 13.23s 13.526s 13.859s 14.421s 16.163s 17.811s 17.832s 19.718s 20.071s 20.963s 21.487s 21.81s 23.018s 23.474s 23.764s" moves="" searchable=yes
  script 18 coediting identity=84802c046704c20740578dc5161e9fb2638877d3db3c19551ebf70d396d64aac space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 role=member first=false byzantine=false canaries=no times="6.069s 8.667s 9.379s 9.396s 11.486s 11.676s 16.252s 18.185s 18.668s 20.175s 20.821s 21.884s" moves="" searchable=yes
  script 6 broadcasts identity=e87d6839d53bfcc0060c40fcb04953e8ee784a8b7fa93504c598805657c3e761 space=a63ec600911f75c6119dca6b2ccbcbf3ef301691c8e5deece65d45ffe29ce3b2 times="16.101s 16.21s 16.319s 16.428s 16.537s 16.646s 16.755s 16.864s 16.973s 17.082s 17.191s 17.3s 17.409s 17.518s 17.627s 17.736s 17.845s 17.954s 18.063s 18.172s 18.281s 18.39s 18.499s 18.608s 18.717s 18.826s 18.935s 19.044s 19.153s 19.262s 19.371s 19.48s 19.589s 19.698s 19.807s 19.916s 20.025s 20.134s 20.243s 20.352s 20.461s 20.57s 20.679s 20.788s 20.897s 21.006s 21.115s 21.224s 21.333s 21.442s 21.551s 21.66s 21.769s 21.878s 21.987s 22.096s 22.205s 22.314s 22.423s 22.532s 22.641s 22.75s 22.859s 22.968s 23.077s 23.186s 23.295s" bytes=4776 searchable=yes
  script 2 session
  script 3 session
  script 5 session
  script 6 session
  script 7 session
  script 10 session
  script 11 session
  script 12 session
  script 14 session
  script 16 session
  script 18 session
  script 19 session
  script 21 session
  script 19 step name=number-1 times=7.807s space=project do=place_space with="{\"acks\":2,\"beacons\":[\"refuge\"]}" reply=any
  script 19 step name=number-2 times=10.513s space=project do=force_checkpoint with="{\"beacons\":[\"beacons\"]}" reply=any
  fault bad-disk 10.554334673s 10.867261276s hosts=2 records=0.24 are=vanished
  fault bad-disk 14.102936458s 16.108641973s hosts=7 records=0.24 are=vanished
  fault bad-disk 10.176748569s 11.318020377s hosts=11 records=0.24 are=vanished
  fault bad-disk 13.222710607s 13.345084958s hosts=14 records=0.24 are=vanished
  fault bad-disk 14.991132913s 16.81990797s hosts=16 records=0.24 are=vanished
  fault bad-disk 14.112640991s 14.404944386s hosts=21 records=0.24 are=vanished
  fault bad-disk 16.207935961s 18.318877186s hosts=10 records=0.6
  fault bad-disk 16.195062787s 18.050174255s hosts=15 records=0.6
  fault reorder 4.161s 18.392s hosts=2-3,11-12,14 reorder=0.3 hold=680ms
  fault offline 9.48s 22.307s from=5,18 to=1-21
  fault offline 9.48s 13.163s from=2,7,11,14,16,21 to=1-21
  fault offline 16.101s 23.411s from=6 to=1-21
# lgos-sim may replace this file unless you edit or rename it. Checksum: da7876e6f8a1
