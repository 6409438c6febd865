# A subscription to view_invalidated outlives its user's session.
lgos-sim-plan: 1
seed: 4410879200451660
nodes: 7
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 7
  duration: 20s
  sample: 5s
  network:
    kind: fixed
    latency: 131ms
    jitter: 0.39
    loss: 0.01
    congestion: true
    transport: webrtc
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
      device: laptop
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: movers
      count: 1
      all: true
      role: member
      device: laptop
    - name: phones
      count: 1
      all: true
      device: laptop
  work:
    - kind: collisions
      groups:
        - owners
        - people
      apps:
        - rights
        - ingestion
        - subscription
      operations: 91
      shared:
        - shared
    - kind: turnover
      groups:
        - owners
        - people
      of:
        - movers
      devices:
        - phones
      operations: 158
    - kind: coediting
      groups:
        - owners
        - people
      operations: 36
      moves:
        - accept
        - branch
        - column
        - delete
        - delete-column
        - indent
        - insert
        - merge
        - move
        - replace
        - restore
        - retype
        - row
        - same
        - split
        - suggest
        - type
        - undo
        - wrap
        - rival-branches
        - rival-branches
        - rival-branches
        - rival-branches
        - rival-branches
        - rival-branches
        - rival-branches
        - rival-branches
        - rival-branches
        - rival-branches
    - kind: chat
      groups:
        - owners
        - people
      operations: 42
      channels: 2
      watch: true
      twice: 0.19
      refile: 0.09
    - kind: races
      groups:
        - owners
        - people
      operations: 30
  faults:
    - kind: partition
      groups:
        - movers
      begin: 5.038s
      end: 9.426s
  node:
    kernel: 6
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
      retention: 10m0s
    - space: lobby
      retention: 10m0s
plan: |
  calm 20s
  end 1m41.44816s
  sample 5s
  sample 10s
  sample 15s
  sample 20s
  sample 25s
  sample 30s
  sample 35s
  sample 40s
  sample 45s
  sample 50s
  sample 55s
  sample 1m0s
  sample 1m5s
  sample 1m10s
  sample 1m15s
  sample 1m20s
  sample 1m25s
  sample 1m30s
  sample 1m35s
  sample 1m40s
  script 7 collisions identity=882b38943c83cb98117b4f55fb3cc553814a30b4d622de51a87df45d03612200 space=59530be4778e63d4db08e6956faebacedd43a37d9ec2dd5b39a51169841571ef apps="rights ingestion subscription" users="ef2a30907082c15febc61f7174bd3d7c42befb9bf291ca8ae9700fc2ad22fd10 04dd9e96738a5e74f24b85fe443a8020f485c3e30b3a481494396307462fbd16 57fd0022d11c5263d3954807871c863e063675b0b1146b3ff1fb9b3a1ebe1fe1 452f8f3c0eeb9ecfde58344e8c2f743d848a831d1f9d8e39c9c897f8230b64e3 877683e7f42bc5cc64eb1e0b55780f213764d330820900209c87cfd4d0e4ccb1" common=7742583518919631427 together="14.271s 15.086s 15.22s 19.503s" times="4.345s 4.932s 5.107s 5.301s 5.649s 5.834s 8.512s 10.372s 14.271s 15.086s 15.22s 15.269s 17.08s 17.893s 19.503s 19.778s" release=6
  script 1 collisions identity=ac87bc7af3df9045dceb35e167ab4eb4ce1aa1de03c1e7602b9c874cc8b23bd0 space=59530be4778e63d4db08e6956faebacedd43a37d9ec2dd5b39a51169841571ef apps="rights ingestion subscription" users="ef2a30907082c15febc61f7174bd3d7c42befb9bf291ca8ae9700fc2ad22fd10 04dd9e96738a5e74f24b85fe443a8020f485c3e30b3a481494396307462fbd16 57fd0022d11c5263d3954807871c863e063675b0b1146b3ff1fb9b3a1ebe1fe1 452f8f3c0eeb9ecfde58344e8c2f743d848a831d1f9d8e39c9c897f8230b64e3 877683e7f42bc5cc64eb1e0b55780f213764d330820900209c87cfd4d0e4ccb1" common=7742583518919631427 together="14.271s 15.086s 15.22s 19.503s" times="9.326s 10.468s 12.449s 12.504s 13.464s 13.478s 14.271s 15.086s 15.22s 16.289s 17.656s 18.824s 19.361s 19.503s" release=6
  script 3 collisions identity=fb769798e340e3223cd4f7bb297baafb7dfbe01285c1233fe2b78c45bc0b8d2a space=59530be4778e63d4db08e6956faebacedd43a37d9ec2dd5b39a51169841571ef apps="rights ingestion subscription" users="ef2a30907082c15febc61f7174bd3d7c42befb9bf291ca8ae9700fc2ad22fd10 04dd9e96738a5e74f24b85fe443a8020f485c3e30b3a481494396307462fbd16 57fd0022d11c5263d3954807871c863e063675b0b1146b3ff1fb9b3a1ebe1fe1 452f8f3c0eeb9ecfde58344e8c2f743d848a831d1f9d8e39c9c897f8230b64e3 877683e7f42bc5cc64eb1e0b55780f213764d330820900209c87cfd4d0e4ccb1" common=7742583518919631427 together="14.271s 15.086s 15.22s 19.503s" times="4.516s 5.335s 5.863s 6.128s 6.634s 8.193s 9.425s 9.713s 9.959s 10.484s 14.271s 15.086s 15.22s 16.102s 16.245s 16.416s 18.264s 18.425s 18.682s 19.503s" release=6
  script 2 collisions identity=072f6079f0aadb24a62e5cfdcb58cecf587597ccd90d7e6086a4371b78c68a8b space=59530be4778e63d4db08e6956faebacedd43a37d9ec2dd5b39a51169841571ef apps="rights ingestion subscription" users="ef2a30907082c15febc61f7174bd3d7c42befb9bf291ca8ae9700fc2ad22fd10 04dd9e96738a5e74f24b85fe443a8020f485c3e30b3a481494396307462fbd16 57fd0022d11c5263d3954807871c863e063675b0b1146b3ff1fb9b3a1ebe1fe1 452f8f3c0eeb9ecfde58344e8c2f743d848a831d1f9d8e39c9c897f8230b64e3 877683e7f42bc5cc64eb1e0b55780f213764d330820900209c87cfd4d0e4ccb1" common=7742583518919631427 together="14.271s 15.086s 15.22s 19.503s" times="3.593s 11.386s 12.324s 14.271s 14.524s 14.799s 15.086s 15.22s 15.953s 15.985s 16.727s 16.999s 18.638s 18.909s 19.2s 19.292s 19.503s 19.846s" release=6 visitors="882b38943c83cb98117b4f55fb3cc553814a30b4d622de51a87df45d03612200 ac87bc7af3df9045dceb35e167ab4eb4ce1aa1de03c1e7602b9c874cc8b23bd0 fb769798e340e3223cd4f7bb297baafb7dfbe01285c1233fe2b78c45bc0b8d2a"
  script 6 collisions identity=9d49fc10987efb8e27cd686de2636751a186175e58f21d48e322e7f0b57988fa space=59530be4778e63d4db08e6956faebacedd43a37d9ec2dd5b39a51169841571ef apps="rights ingestion subscription" users="ef2a30907082c15febc61f7174bd3d7c42befb9bf291ca8ae9700fc2ad22fd10 04dd9e96738a5e74f24b85fe443a8020f485c3e30b3a481494396307462fbd16 57fd0022d11c5263d3954807871c863e063675b0b1146b3ff1fb9b3a1ebe1fe1 452f8f3c0eeb9ecfde58344e8c2f743d848a831d1f9d8e39c9c897f8230b64e3 877683e7f42bc5cc64eb1e0b55780f213764d330820900209c87cfd4d0e4ccb1" common=7742583518919631427 together="14.271s 15.086s 15.22s 19.503s" times="4.764s 4.852s 7.399s 7.566s 9.585s 9.962s 10.479s 10.938s 12.144s 13.877s 14.271s 14.918s 15.086s 15.102s 15.22s 15.469s 15.509s 16.226s 16.614s 17s 19.503s" release=6 visitors="882b38943c83cb98117b4f55fb3cc553814a30b4d622de51a87df45d03612200 ac87bc7af3df9045dceb35e167ab4eb4ce1aa1de03c1e7602b9c874cc8b23bd0 fb769798e340e3223cd4f7bb297baafb7dfbe01285c1233fe2b78c45bc0b8d2a"
  script 7 turnover identity=882b38943c83cb98117b4f55fb3cc553814a30b4d622de51a87df45d03612200 space=59530be4778e63d4db08e6956faebacedd43a37d9ec2dd5b39a51169841571ef role=owner others="04dd9e96738a5e74f24b85fe443a8020f485c3e30b3a481494396307462fbd16 57fd0022d11c5263d3954807871c863e063675b0b1146b3ff1fb9b3a1ebe1fe1 7bc09554a06445158d7e2762b1d7b35ad18af39a25a4681c799f61d663985746" moving=7bc09554a06445158d7e2762b1d7b35ad18af39a25a4681c799f61d663985746 links="" device=false agents=false tokens=yes times="2.617s 3.038s 3.464s 3.518s 3.995s 4.13s 4.44s 4.661s 6.411s 6.457s 6.774s 8.482s 9.618s 11.162s 11.74s 13.255s 13.922s 14.137s 14.461s 15.438s 15.654s 16.582s 17.162s 18.623s 18.756s 18.823s 19.018s 19.408s 19.413s 19.689s"
  script 1 turnover identity=ac87bc7af3df9045dceb35e167ab4eb4ce1aa1de03c1e7602b9c874cc8b23bd0 space=59530be4778e63d4db08e6956faebacedd43a37d9ec2dd5b39a51169841571ef role=member others="ef2a30907082c15febc61f7174bd3d7c42befb9bf291ca8ae9700fc2ad22fd10 57fd0022d11c5263d3954807871c863e063675b0b1146b3ff1fb9b3a1ebe1fe1 7bc09554a06445158d7e2762b1d7b35ad18af39a25a4681c799f61d663985746" moving=7bc09554a06445158d7e2762b1d7b35ad18af39a25a4681c799f61d663985746 links="" device=false agents=false tokens=yes times="2.249s 3.281s 3.471s 3.823s 4.39s 4.526s 5.088s 5.655s 5.887s 6.592s 7.52s 7.528s 7.668s 7.851s 7.991s 9.136s 10.151s 10.453s 10.827s 10.905s 12.599s 16.502s 16.51s 17.559s 17.825s 17.98s 19.511s"
  script 3 turnover identity=fb769798e340e3223cd4f7bb297baafb7dfbe01285c1233fe2b78c45bc0b8d2a space=59530be4778e63d4db08e6956faebacedd43a37d9ec2dd5b39a51169841571ef role=member others="ef2a30907082c15febc61f7174bd3d7c42befb9bf291ca8ae9700fc2ad22fd10 04dd9e96738a5e74f24b85fe443a8020f485c3e30b3a481494396307462fbd16 7bc09554a06445158d7e2762b1d7b35ad18af39a25a4681c799f61d663985746" moving=7bc09554a06445158d7e2762b1d7b35ad18af39a25a4681c799f61d663985746 links=70f67e0b3138f326f5a5a7439b9639e39905119b6d8b7a51db28404104cfd1a5 device=false agents=false tokens=yes times="2.018s 2.174s 2.246s 2.581s 2.693s 3.556s 5.903s 6.292s 6.454s 6.932s 6.946s 7.696s 9.856s 10.265s 10.328s 10.546s 10.623s 10.816s 11.255s 11.773s 12.261s 12.724s 12.993s 13.286s 14.476s 14.619s 14.95s 15.172s 15.195s 16.135s 16.589s 17.203s 17.363s 17.806s 17.951s 19.95s"
  script 5 turnover identity=f97c4b74a0ba1f537284c69b2cc5c124ef5a4b622ee77f9abd72e625ef3f730b space=59530be4778e63d4db08e6956faebacedd43a37d9ec2dd5b39a51169841571ef role=member others="ef2a30907082c15febc61f7174bd3d7c42befb9bf291ca8ae9700fc2ad22fd10 04dd9e96738a5e74f24b85fe443a8020f485c3e30b3a481494396307462fbd16 57fd0022d11c5263d3954807871c863e063675b0b1146b3ff1fb9b3a1ebe1fe1" moving=7bc09554a06445158d7e2762b1d7b35ad18af39a25a4681c799f61d663985746 links="" device=false agents=false tokens=yes times="2.069s 2.137s 2.614s 4.227s 4.513s 4.645s 4.814s 5.24s 5.512s 6.628s 7.651s 8.376s 8.805s 9.861s 10.819s 11.152s 12.314s 12.539s 13.38s 13.636s 13.773s 14.333s 16.036s 16.946s 17.692s 18.991s 19.029s 19.364s 19.597s 19.792s"
  script 4 turnover identity=8d1595888825e289763145ca7e705492e915a6affa921f8e646e4a665c96011b space=59530be4778e63d4db08e6956faebacedd43a37d9ec2dd5b39a51169841571ef role="" others="ef2a30907082c15febc61f7174bd3d7c42befb9bf291ca8ae9700fc2ad22fd10 04dd9e96738a5e74f24b85fe443a8020f485c3e30b3a481494396307462fbd16 57fd0022d11c5263d3954807871c863e063675b0b1146b3ff1fb9b3a1ebe1fe1 7bc09554a06445158d7e2762b1d7b35ad18af39a25a4681c799f61d663985746" moving=7bc09554a06445158d7e2762b1d7b35ad18af39a25a4681c799f61d663985746 links=57fd0022d11c5263d3954807871c863e063675b0b1146b3ff1fb9b3a1ebe1fe1 device=true agents=false tokens=yes times="2.74s 2.906s 3.741s 3.816s 4.969s 5.874s 5.965s 6.163s 6.334s 6.447s 6.456s 6.55s 6.594s 9.225s 9.264s 9.334s 9.345s 9.429s 10.915s 11.25s 12.045s 12.367s 12.584s 12.678s 12.949s 13.032s 13.601s 14.052s 14.826s 15.755s 15.787s 17.89s 18.31s 18.616s 18.647s"
  script 7 coediting identity=882b38943c83cb98117b4f55fb3cc553814a30b4d622de51a87df45d03612200 space=59530be4778e63d4db08e6956faebacedd43a37d9ec2dd5b39a51169841571ef role=owner first=true byzantine=false canaries=no times="2.574s 3.645s 4.612s 7.629s 8.216s 9.976s 12.263s 13.729s 14.334s 15.382s 15.88s 17.181s 17.803s" moves="accept branch column delete delete-column indent insert merge move replace restore retype row same split suggest type undo wrap rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches"
  script 1 coediting identity=ac87bc7af3df9045dceb35e167ab4eb4ce1aa1de03c1e7602b9c874cc8b23bd0 space=59530be4778e63d4db08e6956faebacedd43a37d9ec2dd5b39a51169841571ef role=member first=false byzantine=false canaries=no times="5.441s 9.155s 10.625s 10.902s 11.124s 11.294s 16.028s 16.056s 16.145s 16.95s 18.815s" moves="accept branch column delete delete-column indent insert merge move replace restore retype row same split suggest type undo wrap rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches"
  script 3 coediting identity=fb769798e340e3223cd4f7bb297baafb7dfbe01285c1233fe2b78c45bc0b8d2a space=59530be4778e63d4db08e6956faebacedd43a37d9ec2dd5b39a51169841571ef role=member first=false byzantine=false canaries=no times="5.209s 6.262s 8.356s 9.202s 9.315s 10.293s 12.529s 14.795s 15.49s 16.534s 17.419s 19.738s" moves="accept branch column delete delete-column indent insert merge move replace restore retype row same split suggest type undo wrap rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches"
  script 7 chat identity=882b38943c83cb98117b4f55fb3cc553814a30b4d622de51a87df45d03612200 space=97d5572558da918ae4214daf458f53cb169d584f34d355c5326abe93ef5bb97b opens=1 reacts=true watch=yes times="2.934s 3.061s 3.935s 4.253s 9.093s 12.666s 15.693s 17.597s" twice=0.19 refile=0.09
  script 1 chat identity=ac87bc7af3df9045dceb35e167ab4eb4ce1aa1de03c1e7602b9c874cc8b23bd0 space=59530be4778e63d4db08e6956faebacedd43a37d9ec2dd5b39a51169841571ef opens=1 reacts=true watch=yes times="2.588s 2.788s 3.675s 4.325s 4.963s 6.52s 7.611s 8.407s 9.699s 9.989s 12.008s 12.605s 13.269s 15.802s 16.311s 16.438s 16.441s 17.74s 19.248s 19.403s 19.676s" twice=0.19 refile=0.09
  script 3 chat identity=fb769798e340e3223cd4f7bb297baafb7dfbe01285c1233fe2b78c45bc0b8d2a space=97d5572558da918ae4214daf458f53cb169d584f34d355c5326abe93ef5bb97b opens=1 reacts=true watch=yes times="2.889s 3.697s 4.469s 6.933s 7.814s 8.922s 9.357s 13.144s 14.73s 15.077s 15.568s 15.757s 18.356s" twice=0.19 refile=0.09
  script 7 races identity=882b38943c83cb98117b4f55fb3cc553814a30b4d622de51a87df45d03612200 space=59530be4778e63d4db08e6956faebacedd43a37d9ec2dd5b39a51169841571ef release=6 within=5ms spare=16s peers="1 3" devices="" times="4.623s 5.604s 5.65s 6.808s 8.237s 8.605s 9.611s 10.367s 10.961s 12.878s 18.541s"
  script 7 races identity=882b38943c83cb98117b4f55fb3cc553814a30b4d622de51a87df45d03612200 space=97d5572558da918ae4214daf458f53cb169d584f34d355c5326abe93ef5bb97b release=6 within=5ms spare=16s peers="1 3" devices="" times="4.623s 5.604s 5.65s 6.808s 8.237s 8.605s 9.611s 10.367s 10.961s 12.878s 18.541s"
  script 1 races identity=ac87bc7af3df9045dceb35e167ab4eb4ce1aa1de03c1e7602b9c874cc8b23bd0 space=59530be4778e63d4db08e6956faebacedd43a37d9ec2dd5b39a51169841571ef release=6 within=5ms spare=16s peers="3 7" devices="" times="2.532s 3.858s 3.958s 4.701s 8.35s 10.794s 12.474s 15.983s"
  script 1 races identity=ac87bc7af3df9045dceb35e167ab4eb4ce1aa1de03c1e7602b9c874cc8b23bd0 space=97d5572558da918ae4214daf458f53cb169d584f34d355c5326abe93ef5bb97b release=6 within=5ms spare=16s peers="3 7" devices="" times="2.532s 3.858s 3.958s 4.701s 8.35s 10.794s 12.474s 15.983s"
  script 3 races identity=fb769798e340e3223cd4f7bb297baafb7dfbe01285c1233fe2b78c45bc0b8d2a space=59530be4778e63d4db08e6956faebacedd43a37d9ec2dd5b39a51169841571ef release=6 within=5ms spare=16s peers="7 1" devices="" times="3.168s 3.749s 8.59s 9.066s 13.316s 13.979s 15.526s 16.947s 17.315s 17.923s 19.05s"
  script 3 races identity=fb769798e340e3223cd4f7bb297baafb7dfbe01285c1233fe2b78c45bc0b8d2a space=97d5572558da918ae4214daf458f53cb169d584f34d355c5326abe93ef5bb97b release=6 within=5ms spare=16s peers="7 1" devices="" times="3.168s 3.749s 8.59s 9.066s 13.316s 13.979s 15.526s 16.947s 17.315s 17.923s 19.05s"
  fault partition 5.038s 9.426s from=5 to=1-4,6-7
