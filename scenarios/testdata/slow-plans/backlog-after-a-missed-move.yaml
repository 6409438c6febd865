# A traveller with a slow uplink comes back after its space has moved to another beacon. It must not send its backlog again and again
# until it has heard of the move (delivery/backlog-drains).
lgos-sim-plan: 1
seed: 3916977925989780
nodes: 12
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: "Shrunk from a run that failed with delivery/backlog-drains: host 6 took too long to make durable the 25690 bytes that it had written by 23.385s, over an uplink of 256 kbit/s, which carried 668009 bytes for them (want within 13.211s, got 20.875s)"
  nodes: 12
  duration: 24s
  sample: 6s
  network:
    kind: regions
    jitter: 0.29
    loss: 0.01
    reorder: 0.09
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
      down: 512 kbit/s
    - name: phones
      count: 2
      all: true
      device: laptop
    - name: leavers
      count: 1
      all: true
      role: admin
      device: laptop
    - name: beacons
      count: 1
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
      count: 1
      all: true
      beacon: true
  node:
    kernel: 6
    strangers: true
    strategy: gossipsub
    page: 64
  disk:
    strict: 24ms
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes delivery fail
    - checker: delivery
      why: shrunk to what makes delivery fail
    - checker: linearizability
      why: shrunk to what makes delivery fail
    - checker: gone
      why: shrunk to what makes delivery fail
    - checker: steps
      why: shrunk to what makes delivery fail
  tail: 4m0s
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      sealed: joined
      retention: 15s
plan: |
  calm 24s
  end 5m32.38732s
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
  script 2 apps identity=99edc704efcb9e8aaa8764f9b21546c8a55e273bb00548eb336e7885a26bac49 space=c5f1ef265d92a5a9b9f71d8c1f5bfbeef463ae206d61712ba316c264701a6e32 apps="goals ingest" role=owner others="5747c6f2b7232f7743e4f02426685a606686c20b9606b98a79e76cdeb6aa8fe0 cee3f1ea1dbd393ded2f3ccf8e607a13f2d155364e33ca78c8904427d15c4bd4 638fee8686295e707fe88371700d684c80bd6092ae9e68d035adca9878e0315a 0aba0ecbec804f79c5be74de4078ee8fc0c4a66cee2264ddb57f2758e65d55c6 e1c24e577a9818cfa0f4da43201e7b7a91443e6f07592448c497571e1360c189 cbd597e2e0c5af538d18806731edc32379e158b297b23be42962f64acc7dda49" first=true agents=true byzantine=false canaries=yes times="2.51s 3.155s 4.321s 5.491s 5.655s 5.813s 5.873s 7.461s 9.412s 11.515s 15.309s 16.324s 18.886s 18.952s 19.873s 20.577s 20.677s 21.659s 22.293s" final=0.1 trash=0.24 erases=0.14 assigns=0.15 tokens=yes searchable=yes
  script 4 apps identity=e67fb5f677c94834c1395e58149063a3450244843d9267d95a67a4d7290b6627 space=c5f1ef265d92a5a9b9f71d8c1f5bfbeef463ae206d61712ba316c264701a6e32 apps="goals ingest" role=member others="cee3f1ea1dbd393ded2f3ccf8e607a13f2d155364e33ca78c8904427d15c4bd4 638fee8686295e707fe88371700d684c80bd6092ae9e68d035adca9878e0315a 0aba0ecbec804f79c5be74de4078ee8fc0c4a66cee2264ddb57f2758e65d55c6 e1c24e577a9818cfa0f4da43201e7b7a91443e6f07592448c497571e1360c189 cbd597e2e0c5af538d18806731edc32379e158b297b23be42962f64acc7dda49 377d80b9d32076a8abbf0a08a1aab142aa71d4dade859b2f081a68beccae081a" first=false agents=true byzantine=false canaries=yes times="2.073s 7.213s 9.277s 10.114s 10.345s 12.047s 12.12s 15.463s 17.19s 17.927s 20.18s 20.417s 21.979s" final=0.1 trash=0.24 erases=0.14 assigns=0.15 tokens=yes searchable=yes
  script 10 apps identity=49d32a9b8403a474d985734a24e6ed4a766044a9e1e0a3ac5ad937d8a1c097a0 space=c5f1ef265d92a5a9b9f71d8c1f5bfbeef463ae206d61712ba316c264701a6e32 apps="goals ingest" role=member others="638fee8686295e707fe88371700d684c80bd6092ae9e68d035adca9878e0315a 0aba0ecbec804f79c5be74de4078ee8fc0c4a66cee2264ddb57f2758e65d55c6 e1c24e577a9818cfa0f4da43201e7b7a91443e6f07592448c497571e1360c189 cbd597e2e0c5af538d18806731edc32379e158b297b23be42962f64acc7dda49 377d80b9d32076a8abbf0a08a1aab142aa71d4dade859b2f081a68beccae081a 5747c6f2b7232f7743e4f02426685a606686c20b9606b98a79e76cdeb6aa8fe0" first=false agents=true byzantine=false canaries=yes times="2.505s 6.348s 6.853s 8.999s 13.073s 13.372s 15.036s 16.138s 17.016s 18.044s 18.756s 21.063s 23.047s" final=0.1 trash=0.24 erases=0.14 assigns=0.15 tokens=yes searchable=yes
  script 6 apps identity=4d6a6fb1d9f6960911a1106c8d0aff394a060ad4443b604cf45b746c6a004ada space=c5f1ef265d92a5a9b9f71d8c1f5bfbeef463ae206d61712ba316c264701a6e32 apps="goals ingest" role=member others="0aba0ecbec804f79c5be74de4078ee8fc0c4a66cee2264ddb57f2758e65d55c6 e1c24e577a9818cfa0f4da43201e7b7a91443e6f07592448c497571e1360c189 cbd597e2e0c5af538d18806731edc32379e158b297b23be42962f64acc7dda49 377d80b9d32076a8abbf0a08a1aab142aa71d4dade859b2f081a68beccae081a 5747c6f2b7232f7743e4f02426685a606686c20b9606b98a79e76cdeb6aa8fe0 cee3f1ea1dbd393ded2f3ccf8e607a13f2d155364e33ca78c8904427d15c4bd4" first=false agents=true byzantine=false canaries=yes times="2.703s 3.544s 4.88s 6.532s 8.674s 10.998s 15.449s 19.081s 20.028s 22.211s 23.323s" final=0.1 trash=0.24 erases=0.14 assigns=0.15 tokens=yes searchable=yes
  script 1 apps identity=cd1a70d7dd04a16c25289cec286c2186538fb5a6051196e4fc535b5641450fc2 space=c5f1ef265d92a5a9b9f71d8c1f5bfbeef463ae206d61712ba316c264701a6e32 apps="goals ingest" role="" others="e1c24e577a9818cfa0f4da43201e7b7a91443e6f07592448c497571e1360c189 cbd597e2e0c5af538d18806731edc32379e158b297b23be42962f64acc7dda49 377d80b9d32076a8abbf0a08a1aab142aa71d4dade859b2f081a68beccae081a 5747c6f2b7232f7743e4f02426685a606686c20b9606b98a79e76cdeb6aa8fe0 cee3f1ea1dbd393ded2f3ccf8e607a13f2d155364e33ca78c8904427d15c4bd4 638fee8686295e707fe88371700d684c80bd6092ae9e68d035adca9878e0315a" first=false agents=true byzantine=false canaries=yes times="3.035s 6.769s 13.031s 15.726s 16.718s 16.753s 16.835s 18.522s 19.58s 22.145s 22.954s" final=0.1 trash=0.24 erases=0.14 assigns=0.15 tokens=yes searchable=yes
  script 12 apps identity=053fe3453e296d71ad91eef4ea99ad12346a85d340416cdfa3051be4737f0c01 space=c5f1ef265d92a5a9b9f71d8c1f5bfbeef463ae206d61712ba316c264701a6e32 apps="goals ingest" role="" others="cbd597e2e0c5af538d18806731edc32379e158b297b23be42962f64acc7dda49 377d80b9d32076a8abbf0a08a1aab142aa71d4dade859b2f081a68beccae081a 5747c6f2b7232f7743e4f02426685a606686c20b9606b98a79e76cdeb6aa8fe0 cee3f1ea1dbd393ded2f3ccf8e607a13f2d155364e33ca78c8904427d15c4bd4 638fee8686295e707fe88371700d684c80bd6092ae9e68d035adca9878e0315a 0aba0ecbec804f79c5be74de4078ee8fc0c4a66cee2264ddb57f2758e65d55c6" first=false agents=true byzantine=false canaries=yes times="3.608s 4.89s 8.644s 9.341s 10.297s 12.93s 14.046s 15.304s 15.44s 17.069s 17.123s 18.866s 19.761s 20.036s 20.523s 20.85s 21.325s 22.098s 22.539s 22.603s 22.841s 23.436s 23.916s" final=0.1 trash=0.24 erases=0.14 assigns=0.15 tokens=yes searchable=yes
  script 9 apps identity=7908cacf347fcc8f12d76813ed25446c5e815fac588ba984c8d8edfe13b0b2ac space=c5f1ef265d92a5a9b9f71d8c1f5bfbeef463ae206d61712ba316c264701a6e32 apps="goals ingest" role=admin others="377d80b9d32076a8abbf0a08a1aab142aa71d4dade859b2f081a68beccae081a 5747c6f2b7232f7743e4f02426685a606686c20b9606b98a79e76cdeb6aa8fe0 cee3f1ea1dbd393ded2f3ccf8e607a13f2d155364e33ca78c8904427d15c4bd4 638fee8686295e707fe88371700d684c80bd6092ae9e68d035adca9878e0315a 0aba0ecbec804f79c5be74de4078ee8fc0c4a66cee2264ddb57f2758e65d55c6 e1c24e577a9818cfa0f4da43201e7b7a91443e6f07592448c497571e1360c189" first=false agents=true byzantine=false canaries=yes times="3.827s 4.389s 4.92s 7.125s 7.832s 9.178s 9.747s 11.276s 14.312s 14.909s 15.031s 15.267s 16.315s 16.506s 19.12s 19.835s 20.499s 21.705s 22.3s 23.944s" final=0.1 trash=0.24 erases=0.14 assigns=0.15 tokens=yes searchable=yes
  script 2 finality identity=99edc704efcb9e8aaa8764f9b21546c8a55e273bb00548eb336e7885a26bac49 space=c5f1ef265d92a5a9b9f71d8c1f5bfbeef463ae206d61712ba316c264701a6e32 times="10.118s 15.853s" searchable=yes
  script 4 finality identity=e67fb5f677c94834c1395e58149063a3450244843d9267d95a67a4d7290b6627 space=c5f1ef265d92a5a9b9f71d8c1f5bfbeef463ae206d61712ba316c264701a6e32 times="4.139s 9.32s 9.815s 22.004s" searchable=yes
  script 10 finality identity=49d32a9b8403a474d985734a24e6ed4a766044a9e1e0a3ac5ad937d8a1c097a0 space=c5f1ef265d92a5a9b9f71d8c1f5bfbeef463ae206d61712ba316c264701a6e32 times="5.652s 5.772s 12.961s 22.911s 23.113s" searchable=yes
  script 6 finality identity=4d6a6fb1d9f6960911a1106c8d0aff394a060ad4443b604cf45b746c6a004ada space=c5f1ef265d92a5a9b9f71d8c1f5bfbeef463ae206d61712ba316c264701a6e32 times="2.691s 22.824s" searchable=yes
  script 1 finality identity=cd1a70d7dd04a16c25289cec286c2186538fb5a6051196e4fc535b5641450fc2 space=c5f1ef265d92a5a9b9f71d8c1f5bfbeef463ae206d61712ba316c264701a6e32 times=6.27s searchable=yes
  script 12 finality identity=053fe3453e296d71ad91eef4ea99ad12346a85d340416cdfa3051be4737f0c01 space=c5f1ef265d92a5a9b9f71d8c1f5bfbeef463ae206d61712ba316c264701a6e32 times="2.658s 8.237s 9.447s" searchable=yes
  script 9 finality identity=7908cacf347fcc8f12d76813ed25446c5e815fac588ba984c8d8edfe13b0b2ac space=c5f1ef265d92a5a9b9f71d8c1f5bfbeef463ae206d61712ba316c264701a6e32 times=3.408s searchable=yes
  script 9 membership identity=7908cacf347fcc8f12d76813ed25446c5e815fac588ba984c8d8edfe13b0b2ac space=c5f1ef265d92a5a9b9f71d8c1f5bfbeef463ae206d61712ba316c264701a6e32 do=offer whom=0aba0ecbec804f79c5be74de4078ee8fc0c4a66cee2264ddb57f2758e65d55c6 times="4.005s 4.705s 5.405s 6.105s 6.805s 7.505s" searchable=yes
  script 1 membership identity=cd1a70d7dd04a16c25289cec286c2186538fb5a6051196e4fc535b5641450fc2 space=c5f1ef265d92a5a9b9f71d8c1f5bfbeef463ae206d61712ba316c264701a6e32 do=accept whom=cbd597e2e0c5af538d18806731edc32379e158b297b23be42962f64acc7dda49 times="4.355s 5.055s 5.755s 6.455s 7.155s 7.855s" searchable=yes
  script 9 membership identity=7908cacf347fcc8f12d76813ed25446c5e815fac588ba984c8d8edfe13b0b2ac space=c5f1ef265d92a5a9b9f71d8c1f5bfbeef463ae206d61712ba316c264701a6e32 do=remove whom=0aba0ecbec804f79c5be74de4078ee8fc0c4a66cee2264ddb57f2758e65d55c6 times="16.893s 17.593s 18.293s 18.993s 19.693s 20.393s" searchable=yes
  script 9 membership identity=7908cacf347fcc8f12d76813ed25446c5e815fac588ba984c8d8edfe13b0b2ac space=c5f1ef265d92a5a9b9f71d8c1f5bfbeef463ae206d61712ba316c264701a6e32 do=offer whom=e1c24e577a9818cfa0f4da43201e7b7a91443e6f07592448c497571e1360c189 times="5.398s 6.098s 6.798s 7.498s 8.198s 8.898s" searchable=yes
  script 12 membership identity=053fe3453e296d71ad91eef4ea99ad12346a85d340416cdfa3051be4737f0c01 space=c5f1ef265d92a5a9b9f71d8c1f5bfbeef463ae206d61712ba316c264701a6e32 do=accept whom=cbd597e2e0c5af538d18806731edc32379e158b297b23be42962f64acc7dda49 times="5.748s 6.448s 7.148s 7.848s 8.548s 9.248s" searchable=yes
  script 9 membership identity=7908cacf347fcc8f12d76813ed25446c5e815fac588ba984c8d8edfe13b0b2ac space=c5f1ef265d92a5a9b9f71d8c1f5bfbeef463ae206d61712ba316c264701a6e32 do=remove whom=e1c24e577a9818cfa0f4da43201e7b7a91443e6f07592448c497571e1360c189 times="17.173s 17.873s 18.573s 19.273s 19.973s 20.673s" searchable=yes
  script 9 membership identity=7908cacf347fcc8f12d76813ed25446c5e815fac588ba984c8d8edfe13b0b2ac space=c5f1ef265d92a5a9b9f71d8c1f5bfbeef463ae206d61712ba316c264701a6e32 do=leave-final whom=cbd597e2e0c5af538d18806731edc32379e158b297b23be42962f64acc7dda49 times="14.855s 15.555s 16.255s 16.955s 17.655s 18.355s" searchable=yes
  script 2 membership identity=99edc704efcb9e8aaa8764f9b21546c8a55e273bb00548eb336e7885a26bac49 space=c5f1ef265d92a5a9b9f71d8c1f5bfbeef463ae206d61712ba316c264701a6e32 do=appoint whom=5747c6f2b7232f7743e4f02426685a606686c20b9606b98a79e76cdeb6aa8fe0 times="3.401s 4.101s 4.801s 5.501s 6.201s 6.901s" searchable=yes
  script 2 membership identity=99edc704efcb9e8aaa8764f9b21546c8a55e273bb00548eb336e7885a26bac49 space=c5f1ef265d92a5a9b9f71d8c1f5bfbeef463ae206d61712ba316c264701a6e32 do=appoint whom=cee3f1ea1dbd393ded2f3ccf8e607a13f2d155364e33ca78c8904427d15c4bd4 times="4.596s 5.296s 5.996s 6.696s 7.396s 8.096s" searchable=yes
  script 2 membership identity=99edc704efcb9e8aaa8764f9b21546c8a55e273bb00548eb336e7885a26bac49 space=c5f1ef265d92a5a9b9f71d8c1f5bfbeef463ae206d61712ba316c264701a6e32 do=resign whom=377d80b9d32076a8abbf0a08a1aab142aa71d4dade859b2f081a68beccae081a times="18.757s 19.457s 20.157s 20.857s 21.557s 22.257s" searchable=yes
  script 4 membership identity=e67fb5f677c94834c1395e58149063a3450244843d9267d95a67a4d7290b6627 space=c5f1ef265d92a5a9b9f71d8c1f5bfbeef463ae206d61712ba316c264701a6e32 do=resign whom=5747c6f2b7232f7743e4f02426685a606686c20b9606b98a79e76cdeb6aa8fe0 times="18.757s 19.457s 20.157s 20.857s 21.557s 22.257s" searchable=yes
  script 10 membership identity=49d32a9b8403a474d985734a24e6ed4a766044a9e1e0a3ac5ad937d8a1c097a0 space=c5f1ef265d92a5a9b9f71d8c1f5bfbeef463ae206d61712ba316c264701a6e32 do=resign whom=cee3f1ea1dbd393ded2f3ccf8e607a13f2d155364e33ca78c8904427d15c4bd4 times="18.757s 19.457s 20.157s 20.857s 21.557s 22.257s" searchable=yes
  script 4 broadcasts identity=e67fb5f677c94834c1395e58149063a3450244843d9267d95a67a4d7290b6627 space=c5f1ef265d92a5a9b9f71d8c1f5bfbeef463ae206d61712ba316c264701a6e32 times="13.656s 13.77s 13.884s 13.998s 14.226s 14.91s 15.594s 16.05s 16.278s 16.62s 16.734s 16.848s 16.962s 17.19s 17.418s 17.646s 17.988s 18.102s 18.216s 18.33s 18.444s 18.558s 18.672s 18.9s 19.356s 19.47s 19.584s 19.926s 20.154s 20.382s 20.952s 21.408s 21.522s 21.75s 21.978s 22.206s 22.776s 23.004s" bytes=5882 searchable=yes
  script 10 broadcasts identity=49d32a9b8403a474d985734a24e6ed4a766044a9e1e0a3ac5ad937d8a1c097a0 space=c5f1ef265d92a5a9b9f71d8c1f5bfbeef463ae206d61712ba316c264701a6e32 times="14.112s 14.34s 14.454s 14.568s 14.682s 14.796s 15.024s 15.138s 15.252s 15.366s 15.48s 15.708s 15.822s 15.936s 16.164s 16.392s 16.506s 17.076s 17.304s 17.532s 17.76s 17.874s 18.786s 19.014s 19.128s 19.242s 19.698s 19.812s 20.04s 20.268s 20.496s 20.61s 20.724s 20.838s 21.066s 21.18s 21.294s 21.636s 21.864s 22.092s 22.32s 22.434s 22.548s 22.662s 22.89s 23.118s 23.232s" bytes=5882 searchable=yes
  script 2 session
  script 4 session
  script 5 session
  script 6 session
  script 9 session
  script 10 session
  script 5 step name=number-1 times=4.786s space=project do=place_space with="{\"acks\":1,\"beacons\":[\"refuge\"]}" reply=any
  script 5 step name=number-2 times=7.061s space=project do=force_checkpoint reply=any
  fault corrupt 2.026s 14.46s hosts=1,5,7-11 corrupt=0.26
  fault offline 13.656s 23.385s from=6 to=1-12
# lgos-sim may replace this file unless you edit or rename it. Checksum: f8a633e7e3b6
