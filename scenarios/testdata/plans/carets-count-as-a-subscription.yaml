# A subscription to carets takes one of the places that watch_text shares (convergence/no-spurious-denial).
lgos-sim-plan: 1
seed: 4208088644540591
nodes: 10
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 10
  duration: 22s
  sample: 5.5s
  network:
    kind: regions
    jitter: 0.11
    loss: 0.01
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    nat:
      full_cone: 0.2
      restricted: 0.2
      port_restricted: 0.3
      symmetric: 0.2
      udp_blocked: 0.1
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
      device: phone
    - name: rival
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
      role: member
      beacon: true
      service: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
  work:
    - kind: finality
      groups:
        - owners
        - people
      operations: 14
    - kind: collisions
      groups:
        - owners
        - people
      apps:
        - carets
        - learn
      operations: 56
      final: 0.5
    - kind: clumsy
      groups:
        - owners
        - people
      operations: 57
    - kind: chat
      groups:
        - owners
        - people
      operations: 67
      channels: 1
      twice: 0.14
      canaries: true
      final: 0.1
    - kind: contests
      groups:
        - owners
        - people
      of:
        - rival
      by:
        - owners
      at: 14.565s
  faults:
    - kind: restored-disk
      groups:
        - owners
      begin: 17.642s
      end: 21.879s
      backup: 17.109s
      at_once: 1
      restart:
        least: 50ms
        most: 578ms
    - kind: partition
      groups:
        - people
        - rival
      begin: 14.565s
      end: 17.565s
  node:
    kernel: 6
    page: 16
    limits:
      broadcast_announcements: 1
      reconcile_wanted: 2
      replica_debts: 1
      quorum_writes: 1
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
  placements:
    - space: project
      "on":
        - beacons
        - liars
      beacons: 4
  charters:
    - space: project
      resolver: strong-removal
      delegation: true
      sealed: shared
      retention: 2m0s
    - space: lobby
      resolver: strong-removal
      delegation: true
      sealed: shared
      retention: 2m0s
plan: |
  calm 22s
  end 2m36.21848s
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
  script 9 finality identity=7f32455ae6e50698d8d162cab76ac726cfdae96f2269802a1bf0e54afc801fa7 space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 times="10.563s 11.653s 12.855s 16.786s 18.552s 20.058s" searchable=yes
  script 5 finality identity=dfd0a12325514b73b14f79b96065e81d0ad1ff5f1f08b0a2f84407a623f17e0f space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 times="6.512s 9.485s 13.248s" searchable=yes
  script 10 finality identity=616b8badd1db47c271daa854c50b80862788752ada60c5a26e5e60b3e829a73a space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 times="10.104s 11.058s 12.083s 14.891s 17.263s" searchable=yes
  script 9 collisions identity=7f32455ae6e50698d8d162cab76ac726cfdae96f2269802a1bf0e54afc801fa7 space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 apps="carets learn" users="f10883a5eb02494998e4d40078883ade8065772614891a0eee71ab686886751b aebde4c24ef344a5fdc88d609bda01483da00fa0126b0cb89468860b78048d94 f133f4145d0bbf46344ecec85f32a3d4a24f826616504951c27cb055a7e80bc5" common=9297519805874021639 together="4.053s 8.221s 14.286s 16.046s" times="4.053s 4.615s 5.13s 5.297s 6.917s 8.221s 8.455s 8.902s 9.328s 9.995s 12.364s 13.735s 14.286s 14.298s 16.046s 16.747s 17.151s 19.337s 20.102s 20.287s 21.45s" release=6 final=0.5 searchable=yes
  script 5 collisions identity=dfd0a12325514b73b14f79b96065e81d0ad1ff5f1f08b0a2f84407a623f17e0f space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 apps="carets learn" users="f10883a5eb02494998e4d40078883ade8065772614891a0eee71ab686886751b aebde4c24ef344a5fdc88d609bda01483da00fa0126b0cb89468860b78048d94 f133f4145d0bbf46344ecec85f32a3d4a24f826616504951c27cb055a7e80bc5" common=9297519805874021639 together="4.053s 8.221s 14.286s 16.046s" times="3.951s 4.053s 5.701s 6.062s 8.221s 9.782s 10.371s 11.144s 13.828s 14.286s 15.383s 15.7s 16.046s 16.888s 18.509s 18.521s 21.172s" release=6 final=0.5 searchable=yes
  script 10 collisions identity=616b8badd1db47c271daa854c50b80862788752ada60c5a26e5e60b3e829a73a space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 apps="carets learn" users="f10883a5eb02494998e4d40078883ade8065772614891a0eee71ab686886751b aebde4c24ef344a5fdc88d609bda01483da00fa0126b0cb89468860b78048d94 f133f4145d0bbf46344ecec85f32a3d4a24f826616504951c27cb055a7e80bc5" common=9297519805874021639 together="4.053s 8.221s 14.286s 16.046s" times="4.053s 4.112s 4.749s 7.458s 8.128s 8.221s 10.796s 11.905s 13.829s 14.286s 14.694s 15.637s 16.046s 17.26s 19.153s 20.08s" release=6 final=0.5 searchable=yes
  script 9 clumsy identity=7f32455ae6e50698d8d162cab76ac726cfdae96f2269802a1bf0e54afc801fa7 space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 watches=257 times="2.301s 4.683s 4.971s 6.686s 8.465s 8.759s 9.328s 9.699s 10.713s 10.827s 11.011s 11.938s 12.085s 12.305s 12.333s 13.437s 16.299s 16.606s 16.806s 17.111s 18.361s 19.365s 20.137s 20.717s" searchable=yes
  script 5 clumsy identity=dfd0a12325514b73b14f79b96065e81d0ad1ff5f1f08b0a2f84407a623f17e0f space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 watches=0 times="2.939s 3.124s 3.208s 3.376s 5.557s 6.231s 7.544s 7.927s 9.781s 12.755s 13.077s 14.187s 14.963s 16.214s 16.882s 18.468s 19.483s 19.609s 21.091s 21.269s" searchable=yes
  script 10 clumsy identity=616b8badd1db47c271daa854c50b80862788752ada60c5a26e5e60b3e829a73a space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 watches=0 times="6.384s 7.925s 8.974s 12.027s 13.317s 14.238s 15.218s 15.826s 16.62s 17.503s 19.858s 20.361s 21.131s" searchable=yes
  script 9 chat identity=7f32455ae6e50698d8d162cab76ac726cfdae96f2269802a1bf0e54afc801fa7 space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 opens=1 reacts=true watch=no times="3.771s 3.821s 3.851s 4.349s 4.407s 6.715s 8.243s 9.049s 9.227s 11.188s 11.325s 11.489s 11.637s 14.712s 14.965s 15.653s 17.791s 17.813s 17.934s 19.87s 20.43s" twice=0.14 canaries=yes final=0.1 searchable=yes
  script 5 chat identity=dfd0a12325514b73b14f79b96065e81d0ad1ff5f1f08b0a2f84407a623f17e0f space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 opens=0 reacts=true watch=no times="4.764s 5.743s 6.447s 6.593s 8.581s 9.29s 12.397s 12.594s 13.138s 13.197s 13.281s 13.587s 14.053s 14.928s 16.426s 16.843s 17.892s 18.848s 18.924s 19.387s" twice=0.14 canaries=yes final=0.1 searchable=yes
  script 10 chat identity=616b8badd1db47c271daa854c50b80862788752ada60c5a26e5e60b3e829a73a space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 opens=0 reacts=true watch=no times="3.209s 3.481s 3.623s 3.836s 3.875s 4.649s 4.763s 4.961s 5.714s 5.945s 6.399s 7.641s 8.02s 8.76s 9.141s 10.508s 12.62s 14.071s 14.254s 14.557s 16.176s 19.893s 20.947s 21.154s 21.704s 21.81s" twice=0.14 canaries=yes final=0.1 searchable=yes
  script 9 contests identity=7f32455ae6e50698d8d162cab76ac726cfdae96f2269802a1bf0e54afc801fa7 space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=setup times="4.855s 9.71s" searchable=yes
  script 9 contests identity=7f32455ae6e50698d8d162cab76ac726cfdae96f2269802a1bf0e54afc801fa7 space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=register times=15.566s searchable=yes
  script 5 contests identity=dfd0a12325514b73b14f79b96065e81d0ad1ff5f1f08b0a2f84407a623f17e0f space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=register times=15.566s searchable=yes
  script 10 contests identity=616b8badd1db47c271daa854c50b80862788752ada60c5a26e5e60b3e829a73a space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=register times=15.568s searchable=yes
  script 8 contests identity=1bf1ba9defb664a69cb7ee7e1e6f701842b6652b9d7a6e5eebc4af3f258a720b space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=register times=14.565s searchable=yes
  script 9 contests identity=7f32455ae6e50698d8d162cab76ac726cfdae96f2269802a1bf0e54afc801fa7 space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=values times=15.716s searchable=yes
  script 5 contests identity=dfd0a12325514b73b14f79b96065e81d0ad1ff5f1f08b0a2f84407a623f17e0f space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=values times=15.716s searchable=yes
  script 10 contests identity=616b8badd1db47c271daa854c50b80862788752ada60c5a26e5e60b3e829a73a space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=values times=15.716s searchable=yes
  script 8 contests identity=1bf1ba9defb664a69cb7ee7e1e6f701842b6652b9d7a6e5eebc4af3f258a720b space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=values times=15.719s searchable=yes
  script 9 contests identity=7f32455ae6e50698d8d162cab76ac726cfdae96f2269802a1bf0e54afc801fa7 space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=counter times=15.866s searchable=yes
  script 5 contests identity=dfd0a12325514b73b14f79b96065e81d0ad1ff5f1f08b0a2f84407a623f17e0f space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=counter times=15.868s searchable=yes
  script 10 contests identity=616b8badd1db47c271daa854c50b80862788752ada60c5a26e5e60b3e829a73a space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=counter times=15.867s searchable=yes
  script 8 contests identity=1bf1ba9defb664a69cb7ee7e1e6f701842b6652b9d7a6e5eebc4af3f258a720b space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=counter times=15.869s searchable=yes
  script 9 contests identity=7f32455ae6e50698d8d162cab76ac726cfdae96f2269802a1bf0e54afc801fa7 space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=set times=16.017s searchable=yes
  script 5 contests identity=dfd0a12325514b73b14f79b96065e81d0ad1ff5f1f08b0a2f84407a623f17e0f space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=set times=16.016s searchable=yes
  script 10 contests identity=616b8badd1db47c271daa854c50b80862788752ada60c5a26e5e60b3e829a73a space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=set times=16.018s searchable=yes
  script 8 contests identity=1bf1ba9defb664a69cb7ee7e1e6f701842b6652b9d7a6e5eebc4af3f258a720b space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=set times=15.015s searchable=yes
  script 9 contests identity=7f32455ae6e50698d8d162cab76ac726cfdae96f2269802a1bf0e54afc801fa7 space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=map times=16.168s searchable=yes
  script 5 contests identity=dfd0a12325514b73b14f79b96065e81d0ad1ff5f1f08b0a2f84407a623f17e0f space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=map times=16.166s searchable=yes
  script 10 contests identity=616b8badd1db47c271daa854c50b80862788752ada60c5a26e5e60b3e829a73a space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=map times=16.167s searchable=yes
  script 8 contests identity=1bf1ba9defb664a69cb7ee7e1e6f701842b6652b9d7a6e5eebc4af3f258a720b space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=map times=16.165s searchable=yes
  script 9 contests identity=7f32455ae6e50698d8d162cab76ac726cfdae96f2269802a1bf0e54afc801fa7 space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=text times=16.316s searchable=yes
  script 5 contests identity=dfd0a12325514b73b14f79b96065e81d0ad1ff5f1f08b0a2f84407a623f17e0f space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=text times=16.317s searchable=yes
  script 10 contests identity=616b8badd1db47c271daa854c50b80862788752ada60c5a26e5e60b3e829a73a space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=text times=16.318s searchable=yes
  script 8 contests identity=1bf1ba9defb664a69cb7ee7e1e6f701842b6652b9d7a6e5eebc4af3f258a720b space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=text times=16.319s searchable=yes
  script 9 contests identity=7f32455ae6e50698d8d162cab76ac726cfdae96f2269802a1bf0e54afc801fa7 space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=tree times=16.467s searchable=yes
  script 5 contests identity=dfd0a12325514b73b14f79b96065e81d0ad1ff5f1f08b0a2f84407a623f17e0f space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=tree times=16.466s searchable=yes
  script 10 contests identity=616b8badd1db47c271daa854c50b80862788752ada60c5a26e5e60b3e829a73a space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=tree times=16.466s searchable=yes
  script 8 contests identity=1bf1ba9defb664a69cb7ee7e1e6f701842b6652b9d7a6e5eebc4af3f258a720b space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=tree times=15.465s searchable=yes
  script 9 contests identity=7f32455ae6e50698d8d162cab76ac726cfdae96f2269802a1bf0e54afc801fa7 space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=list times=16.617s searchable=yes
  script 5 contests identity=dfd0a12325514b73b14f79b96065e81d0ad1ff5f1f08b0a2f84407a623f17e0f space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=list times=16.616s searchable=yes
  script 10 contests identity=616b8badd1db47c271daa854c50b80862788752ada60c5a26e5e60b3e829a73a space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=list times=16.616s searchable=yes
  script 8 contests identity=1bf1ba9defb664a69cb7ee7e1e6f701842b6652b9d7a6e5eebc4af3f258a720b space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 value=list times=16.615s searchable=yes
  script 9 roles identity=7f32455ae6e50698d8d162cab76ac726cfdae96f2269802a1bf0e54afc801fa7 space=6cd58786f22e398900522787abb620957dddaa8315a77d19003f7d61e8a20a87 do=revoke whom=ecb2a82ae62af8b5694e016ebd8fcf9678ff01a804fd46ed664322d89f40dd69 was=member times=16.915s searchable=yes
  fault restored-disk 19.683900609s 19.92518749s hosts=9 backup=17.109s
  fault partition 14.565s 17.565s from=5,8,10 to=1-4,6-7,9
