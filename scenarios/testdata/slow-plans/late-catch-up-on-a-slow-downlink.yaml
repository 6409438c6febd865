# A host with 64 kbit/s returns with a thousand operations to fetch. Its downlink must not go to sketches, or to pulls that it has given up.
lgos-sim-plan: 1
seed: 1196768989327748
luck: 3
nodes: 10
device: ""
scenario:
  name: generated
  about: A host catches up over a slow downlink.
  nodes: 10
  duration: 20s
  sample: 5s
  network:
    kind: fixed
    latency: 143ms
    jitter: 0.32
    loss: 0.02
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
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
      up: 64 kbit/s
      down: 64 kbit/s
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
    - name: rival
      count: 1
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      role: admin
      device: laptop
      liar:
        kind: misfit
        gap: 139ms
    - name: beacons
      count: 1
      all: true
      beacon: true
  work:
    - kind: collisions
      groups:
        - owners
        - people
        - travellers
      apps:
        - files
        - media
        - messenger
      operations: 119
      shared:
        - shared
      final: 0.5
    - kind: turnover
      groups:
        - owners
        - people
      of:
        - movers
      operations: 150
      agents: true
      final: 1.0
      leave_final: true
    - kind: apps
      groups:
        - owners
        - people
        - travellers
      apps:
        - chat
        - messenger
      operations: 126
      canaries: true
      trash: 0.27
      erases: 0.24
      photos: 0.1
      tokens: true
      final: 0.5
    - kind: contests
      groups:
        - owners
        - people
      of:
        - rival
      by:
        - owners
      at: 14.862s
    - kind: races
      groups:
        - owners
        - people
        - travellers
      operations: 38
    - kind: broadcasts
      groups:
        - travellers
      operations: 43
      begin: 7.94s
      every: 234ms
      bytes: 930
    - kind: apps
      groups:
        - owners
        - travellers
      apps:
        - chat
      operations: 13
      canaries: true
      erases: 0.05
      photos: 0.5
      tokens: true
      final: 0.5
  faults:
    - kind: power-loss
      share: 0.4
      begin: 6.652s
      end: 18.224s
      trigger:
        before: send
        nth: 11
      times: 1
      restart:
        least: 50ms
        most: 1.356s
    - kind: partition
      groups:
        - movers
      begin: 6.296s
      end: 9.442s
    - kind: partition
      groups:
        - people
        - rival
      begin: 14.862s
      end: 17.862s
    - kind: offline
      groups:
        - travellers
      begin: 7.94s
      end: 18.011s
  node:
    kernel: 6
    gossip: 2.957s
    strategy: flood
    broadcast:
      timeout: 1.107s
      unbatched: true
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
  tail: 4m0s
  durable_why: in so small a run, one restart of an author can cost most of the replies
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
      acks: 1
  charters:
    - space: project
      sealed: joined
      retention: 15s
plan: |
  calm 20s
  end 5m7.551s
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
  sample 1m45s
  sample 1m50s
  sample 1m55s
  sample 2m0s
  sample 2m5s
  sample 2m10s
  sample 2m15s
  sample 2m20s
  sample 2m25s
  sample 2m30s
  sample 2m35s
  sample 2m40s
  sample 2m45s
  sample 2m50s
  sample 2m55s
  sample 3m0s
  sample 3m5s
  sample 3m10s
  sample 3m15s
  sample 3m20s
  sample 3m25s
  sample 3m30s
  sample 3m35s
  sample 3m40s
  sample 3m45s
  sample 3m50s
  sample 3m55s
  sample 4m0s
  sample 4m5s
  sample 4m10s
  sample 4m15s
  sample 4m20s
  sample 4m25s
  sample 4m30s
  sample 4m35s
  sample 4m40s
  sample 4m45s
  sample 4m50s
  sample 4m55s
  sample 5m0s
  sample 5m5s
  script 6 collisions identity=d3f2cf964e7e3f04dbefaa8dfd1fcbbfa7630b79a1a89e9f8014c275a5b650ca space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 apps="files media messenger" users="a05d59af8eec16576f055f9d8bc757c05962dfd2f8429129eea8ab117df686e6 46deb43ac54fae170bc17ab892543c01e095c313aaec4816cf57aa1c2f4f8523 9b733c96ec69e142eae818661e7fe9a538976d82346dc5044f2c0c67e2837f36 65c51ff3c39aecb89028e2ed9b4a6bf4ce834f2a2384dc5ab09ed73742a08cc0 58617699396162d6bf4e49167adae1d17793b261eb23185d1e0c2e9655b3be4c f63716329fed84579945f81359473e65bb415b7498533ccb7ee7ae30a35ada83" common=2990119041392087265 together="3.067s 4.801s 9.5s 14.998s" times="3.067s 3.799s 3.878s 4.655s 4.801s 4.958s 5.779s 7.172s 7.696s 9.419s 9.5s 9.596s 10.12s 14.998s 15.352s 15.772s 16.392s 19.279s" release=6 final=0.5 searchable=yes
  script 1 collisions identity=9ee3f03d1bc91989290e3ae1db3eab238028daa97cc1a8636247a7605e014fb4 space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 apps="files media messenger" users="a05d59af8eec16576f055f9d8bc757c05962dfd2f8429129eea8ab117df686e6 46deb43ac54fae170bc17ab892543c01e095c313aaec4816cf57aa1c2f4f8523 9b733c96ec69e142eae818661e7fe9a538976d82346dc5044f2c0c67e2837f36 65c51ff3c39aecb89028e2ed9b4a6bf4ce834f2a2384dc5ab09ed73742a08cc0 58617699396162d6bf4e49167adae1d17793b261eb23185d1e0c2e9655b3be4c f63716329fed84579945f81359473e65bb415b7498533ccb7ee7ae30a35ada83" common=2990119041392087265 together="3.067s 4.801s 9.5s 14.998s" times="2.073s 2.11s 2.111s 3.067s 3.837s 4.801s 6.804s 9.5s 9.758s 10.003s 14.998s 16.339s 16.53s 16.646s 16.979s 17.434s 18.331s" release=6 final=0.5 searchable=yes
  script 5 collisions identity=ed07abb523d01f5d19cd1128d6211662164e5fa28c38f74d640b77ee4334e629 space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 apps="files media messenger" users="a05d59af8eec16576f055f9d8bc757c05962dfd2f8429129eea8ab117df686e6 46deb43ac54fae170bc17ab892543c01e095c313aaec4816cf57aa1c2f4f8523 9b733c96ec69e142eae818661e7fe9a538976d82346dc5044f2c0c67e2837f36 65c51ff3c39aecb89028e2ed9b4a6bf4ce834f2a2384dc5ab09ed73742a08cc0 58617699396162d6bf4e49167adae1d17793b261eb23185d1e0c2e9655b3be4c f63716329fed84579945f81359473e65bb415b7498533ccb7ee7ae30a35ada83" common=2990119041392087265 together="3.067s 4.801s 9.5s 14.998s" times="3.067s 3.498s 4.801s 5.783s 5.846s 8.12s 9.412s 9.465s 9.5s 10.426s 10.902s 11.093s 11.372s 11.498s 12.094s 12.67s 14.496s 14.998s 15.043s 15.168s 16.568s 17.234s 18.04s 18.065s 19.214s 19.341s 19.551s" release=6 final=0.5 searchable=yes
  script 4 collisions identity=42fb7e4f7afaa712d3dc867a7b16c65b0a8e6ffc551d3eba5f6c7dbbe7eb9c6d space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 apps="files media messenger" users="a05d59af8eec16576f055f9d8bc757c05962dfd2f8429129eea8ab117df686e6 46deb43ac54fae170bc17ab892543c01e095c313aaec4816cf57aa1c2f4f8523 9b733c96ec69e142eae818661e7fe9a538976d82346dc5044f2c0c67e2837f36 65c51ff3c39aecb89028e2ed9b4a6bf4ce834f2a2384dc5ab09ed73742a08cc0 58617699396162d6bf4e49167adae1d17793b261eb23185d1e0c2e9655b3be4c f63716329fed84579945f81359473e65bb415b7498533ccb7ee7ae30a35ada83" common=2990119041392087265 together="3.067s 4.801s 9.5s 14.998s" times="2.569s 3.067s 4.801s 4.985s 5.106s 9.5s 10.583s 11.222s 11.399s 14.366s 14.998s 15.485s 19.878s" release=6 final=0.5 searchable=yes
  script 3 collisions identity=a671ff200f129e6b7bfcc156ccc696b5abe63d85dbb650d1a13093e9c51fd157 space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 apps="files media messenger" users="a05d59af8eec16576f055f9d8bc757c05962dfd2f8429129eea8ab117df686e6 46deb43ac54fae170bc17ab892543c01e095c313aaec4816cf57aa1c2f4f8523 9b733c96ec69e142eae818661e7fe9a538976d82346dc5044f2c0c67e2837f36 65c51ff3c39aecb89028e2ed9b4a6bf4ce834f2a2384dc5ab09ed73742a08cc0 58617699396162d6bf4e49167adae1d17793b261eb23185d1e0c2e9655b3be4c f63716329fed84579945f81359473e65bb415b7498533ccb7ee7ae30a35ada83" common=2990119041392087265 together="3.067s 4.801s 9.5s 14.998s" times="2.965s 3.067s 4.263s 4.736s 4.801s 6.15s 8.397s 9.123s 9.5s 10.681s 10.852s 11.753s 14.229s 14.998s 15.736s 17.068s 17.197s 17.244s 17.674s 19.834s" release=6 final=0.5 visitors="d3f2cf964e7e3f04dbefaa8dfd1fcbbfa7630b79a1a89e9f8014c275a5b650ca 9ee3f03d1bc91989290e3ae1db3eab238028daa97cc1a8636247a7605e014fb4 ed07abb523d01f5d19cd1128d6211662164e5fa28c38f74d640b77ee4334e629 42fb7e4f7afaa712d3dc867a7b16c65b0a8e6ffc551d3eba5f6c7dbbe7eb9c6d" searchable=yes
  script 10 collisions identity=43da81491f57c97ff4b14f18bbbe005740e88fdcc508f037a8e9394273cdded3 space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 apps="files media messenger" users="a05d59af8eec16576f055f9d8bc757c05962dfd2f8429129eea8ab117df686e6 46deb43ac54fae170bc17ab892543c01e095c313aaec4816cf57aa1c2f4f8523 9b733c96ec69e142eae818661e7fe9a538976d82346dc5044f2c0c67e2837f36 65c51ff3c39aecb89028e2ed9b4a6bf4ce834f2a2384dc5ab09ed73742a08cc0 58617699396162d6bf4e49167adae1d17793b261eb23185d1e0c2e9655b3be4c f63716329fed84579945f81359473e65bb415b7498533ccb7ee7ae30a35ada83" common=2990119041392087265 together="3.067s 4.801s 9.5s 14.998s" times="2.122s 3.067s 3.751s 4.782s 4.801s 4.935s 5.625s 6.978s 7.94s 9.5s 10.398s 14.998s 15.423s 16.919s 17.282s 17.538s 17.692s 17.869s 19.491s" release=6 final=0.5 visitors="d3f2cf964e7e3f04dbefaa8dfd1fcbbfa7630b79a1a89e9f8014c275a5b650ca 9ee3f03d1bc91989290e3ae1db3eab238028daa97cc1a8636247a7605e014fb4 ed07abb523d01f5d19cd1128d6211662164e5fa28c38f74d640b77ee4334e629 42fb7e4f7afaa712d3dc867a7b16c65b0a8e6ffc551d3eba5f6c7dbbe7eb9c6d" searchable=yes
  script 6 turnover identity=d3f2cf964e7e3f04dbefaa8dfd1fcbbfa7630b79a1a89e9f8014c275a5b650ca space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 role=owner others="46deb43ac54fae170bc17ab892543c01e095c313aaec4816cf57aa1c2f4f8523 9b733c96ec69e142eae818661e7fe9a538976d82346dc5044f2c0c67e2837f36 ce0a91c789c0bab0639ac3efc36464128cdce54ae9e97c64dde200f84459811e" moving=ce0a91c789c0bab0639ac3efc36464128cdce54ae9e97c64dde200f84459811e links="" device=false agents=true tokens=yes times="2.104s 2.123s 2.591s 2.702s 3.127s 3.809s 4.169s 4.285s 4.367s 4.438s 5.066s 5.249s 5.278s 7.053s 7.538s 7.851s 7.978s 8.433s 8.634s 9.391s 11.095s 11.121s 11.387s 11.388s 11.428s 11.697s 12.232s 12.457s 12.575s 12.65s 13.176s 13.978s 14.697s 14.798s 14.814s 14.832s 15.422s 15.998s 17.075s 18.284s 18.543s 18.645s 18.656s 19.145s 19.922s" final=1 leave=final searchable=yes
  script 1 turnover identity=9ee3f03d1bc91989290e3ae1db3eab238028daa97cc1a8636247a7605e014fb4 space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 role=member others="a05d59af8eec16576f055f9d8bc757c05962dfd2f8429129eea8ab117df686e6 9b733c96ec69e142eae818661e7fe9a538976d82346dc5044f2c0c67e2837f36 ce0a91c789c0bab0639ac3efc36464128cdce54ae9e97c64dde200f84459811e" moving=ce0a91c789c0bab0639ac3efc36464128cdce54ae9e97c64dde200f84459811e links="" device=false agents=true tokens=yes times="2.769s 3.812s 3.915s 4.229s 5.452s 5.612s 6.137s 6.635s 6.927s 7.144s 8.046s 8.76s 10.169s 10.845s 11.864s 12.437s 13.17s 13.203s 13.7s 13.833s 14.124s 15.044s 15.287s 15.658s 15.686s 15.965s 16.372s 16.957s 17.454s 19.302s 19.342s 19.849s" final=1 leave=final searchable=yes
  script 5 turnover identity=ed07abb523d01f5d19cd1128d6211662164e5fa28c38f74d640b77ee4334e629 space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 role=member others="a05d59af8eec16576f055f9d8bc757c05962dfd2f8429129eea8ab117df686e6 46deb43ac54fae170bc17ab892543c01e095c313aaec4816cf57aa1c2f4f8523 ce0a91c789c0bab0639ac3efc36464128cdce54ae9e97c64dde200f84459811e" moving=ce0a91c789c0bab0639ac3efc36464128cdce54ae9e97c64dde200f84459811e links="" device=false agents=true tokens=yes times="2.353s 2.945s 3.216s 3.256s 3.556s 3.782s 3.856s 3.975s 6.031s 8.209s 8.386s 9.283s 9.781s 9.906s 11.199s 11.397s 11.628s 11.695s 11.768s 11.773s 12.209s 12.303s 12.827s 13.443s 13.733s 14.05s 15.16s 16.241s 16.35s 17.053s 17.835s 18.208s 18.225s 18.498s 19.654s 19.769s" final=1 leave=final searchable=yes
  script 8 turnover identity=100df9a4177721ecf92967d435ba2436470d43a53306d675c1b43071a1a1ccc1 space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 role=member others="a05d59af8eec16576f055f9d8bc757c05962dfd2f8429129eea8ab117df686e6 46deb43ac54fae170bc17ab892543c01e095c313aaec4816cf57aa1c2f4f8523 9b733c96ec69e142eae818661e7fe9a538976d82346dc5044f2c0c67e2837f36" moving=ce0a91c789c0bab0639ac3efc36464128cdce54ae9e97c64dde200f84459811e links="" device=false agents=true tokens=yes times="2.848s 3.021s 3.535s 4.868s 5.009s 5.115s 5.205s 6.051s 6.582s 6.754s 6.819s 7.678s 7.934s 8.684s 9.981s 10.123s 10.381s 10.932s 11.024s 11.092s 12.174s 12.669s 14.576s 15.253s 15.489s 16.04s 16.344s 16.804s 17.027s 17.305s 18.246s 18.785s 18.893s 19.086s 19.21s 19.549s 19.55s" final=1 leave=final searchable=yes
  script 6 apps identity=d3f2cf964e7e3f04dbefaa8dfd1fcbbfa7630b79a1a89e9f8014c275a5b650ca space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 apps="chat messenger" role=owner others="46deb43ac54fae170bc17ab892543c01e095c313aaec4816cf57aa1c2f4f8523 9b733c96ec69e142eae818661e7fe9a538976d82346dc5044f2c0c67e2837f36 65c51ff3c39aecb89028e2ed9b4a6bf4ce834f2a2384dc5ab09ed73742a08cc0" first=true agents=false byzantine=false canaries=yes times="2.94s 2.972s 3.184s 3.273s 3.734s 5.063s 5.233s 7.091s 7.132s 7.689s 7.801s 8.186s 8.372s 9.675s 9.722s 9.981s 10.276s 10.631s 10.731s 11.081s 11.315s 12.231s 12.782s 12.855s 13.743s 14.305s 14.728s 15.148s 15.692s 18.021s 18.031s 18.081s 18.334s 18.732s 19.441s 19.683s 19.737s" final=0.5 trash=0.27 erases=0.24 photos=0.1 tokens=yes searchable=yes
  script 1 apps identity=9ee3f03d1bc91989290e3ae1db3eab238028daa97cc1a8636247a7605e014fb4 space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 apps="chat messenger" role=member others="9b733c96ec69e142eae818661e7fe9a538976d82346dc5044f2c0c67e2837f36 65c51ff3c39aecb89028e2ed9b4a6bf4ce834f2a2384dc5ab09ed73742a08cc0 a05d59af8eec16576f055f9d8bc757c05962dfd2f8429129eea8ab117df686e6" first=false agents=false byzantine=false canaries=yes times="2.557s 2.773s 4.08s 4.269s 6.825s 6.888s 6.922s 8.304s 8.719s 10.276s 10.969s 12.182s 12.371s 12.4s 13.44s 13.972s 15.142s 15.797s 16.106s 16.248s 16.335s 18.103s 18.111s 18.308s 18.977s 19.597s" final=0.5 trash=0.27 erases=0.24 photos=0.1 tokens=yes searchable=yes
  script 5 apps identity=ed07abb523d01f5d19cd1128d6211662164e5fa28c38f74d640b77ee4334e629 space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 apps="chat messenger" role=member others="65c51ff3c39aecb89028e2ed9b4a6bf4ce834f2a2384dc5ab09ed73742a08cc0 a05d59af8eec16576f055f9d8bc757c05962dfd2f8429129eea8ab117df686e6 46deb43ac54fae170bc17ab892543c01e095c313aaec4816cf57aa1c2f4f8523" first=false agents=false byzantine=false canaries=yes times="2.313s 2.442s 2.541s 2.703s 3.375s 4.558s 5.044s 5.741s 6.081s 6.469s 7.71s 8.916s 9.972s 10.485s 10.914s 12.376s 13.74s 14.138s 15.199s 16.172s 16.663s 16.724s 16.84s 16.922s 17.351s 18.103s 18.488s 19.156s 19.366s 19.755s 19.759s" final=0.5 trash=0.27 erases=0.24 photos=0.1 tokens=yes searchable=yes
  script 4 apps identity=42fb7e4f7afaa712d3dc867a7b16c65b0a8e6ffc551d3eba5f6c7dbbe7eb9c6d space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 apps="chat messenger" role=member others="a05d59af8eec16576f055f9d8bc757c05962dfd2f8429129eea8ab117df686e6 46deb43ac54fae170bc17ab892543c01e095c313aaec4816cf57aa1c2f4f8523 9b733c96ec69e142eae818661e7fe9a538976d82346dc5044f2c0c67e2837f36" first=false agents=false byzantine=false canaries=yes times="2.581s 2.629s 2.825s 4.403s 5.71s 6.088s 6.503s 6.752s 8.915s 9.555s 9.777s 11.272s 12.329s 12.344s 12.577s 12.709s 12.786s 13.755s 14.577s 14.695s 14.944s 15.151s 16.211s 16.437s 16.94s 17.959s 18.013s 18.452s 18.993s 19.303s 19.46s 19.489s" final=0.5 trash=0.27 erases=0.24 photos=0.1 tokens=yes searchable=yes
  script 6 contests identity=d3f2cf964e7e3f04dbefaa8dfd1fcbbfa7630b79a1a89e9f8014c275a5b650ca space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=setup times="4.954s 9.908s" searchable=yes
  script 6 contests identity=d3f2cf964e7e3f04dbefaa8dfd1fcbbfa7630b79a1a89e9f8014c275a5b650ca space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=register times=15.863s searchable=yes
  script 1 contests identity=9ee3f03d1bc91989290e3ae1db3eab238028daa97cc1a8636247a7605e014fb4 space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=register times=15.863s searchable=yes
  script 5 contests identity=ed07abb523d01f5d19cd1128d6211662164e5fa28c38f74d640b77ee4334e629 space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=register times=15.864s searchable=yes
  script 2 contests identity=806e2b3f9ff4c9c3f72dc06b04884302e35f0fb107fd2e671d6a3562e049749c space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=register times=14.862s searchable=yes
  script 6 contests identity=d3f2cf964e7e3f04dbefaa8dfd1fcbbfa7630b79a1a89e9f8014c275a5b650ca space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=values times=16.014s searchable=yes
  script 1 contests identity=9ee3f03d1bc91989290e3ae1db3eab238028daa97cc1a8636247a7605e014fb4 space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=values times=16.015s searchable=yes
  script 5 contests identity=ed07abb523d01f5d19cd1128d6211662164e5fa28c38f74d640b77ee4334e629 space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=values times=16.013s searchable=yes
  script 2 contests identity=806e2b3f9ff4c9c3f72dc06b04884302e35f0fb107fd2e671d6a3562e049749c space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=values times=16.012s searchable=yes
  script 6 contests identity=d3f2cf964e7e3f04dbefaa8dfd1fcbbfa7630b79a1a89e9f8014c275a5b650ca space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=counter times=16.163s searchable=yes
  script 1 contests identity=9ee3f03d1bc91989290e3ae1db3eab238028daa97cc1a8636247a7605e014fb4 space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=counter times=16.164s searchable=yes
  script 5 contests identity=ed07abb523d01f5d19cd1128d6211662164e5fa28c38f74d640b77ee4334e629 space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=counter times=16.165s searchable=yes
  script 2 contests identity=806e2b3f9ff4c9c3f72dc06b04884302e35f0fb107fd2e671d6a3562e049749c space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=counter times=16.166s searchable=yes
  script 6 contests identity=d3f2cf964e7e3f04dbefaa8dfd1fcbbfa7630b79a1a89e9f8014c275a5b650ca space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=set times=16.313s searchable=yes
  script 1 contests identity=9ee3f03d1bc91989290e3ae1db3eab238028daa97cc1a8636247a7605e014fb4 space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=set times=16.314s searchable=yes
  script 5 contests identity=ed07abb523d01f5d19cd1128d6211662164e5fa28c38f74d640b77ee4334e629 space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=set times=16.315s searchable=yes
  script 2 contests identity=806e2b3f9ff4c9c3f72dc06b04884302e35f0fb107fd2e671d6a3562e049749c space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=set times=16.312s searchable=yes
  script 6 contests identity=d3f2cf964e7e3f04dbefaa8dfd1fcbbfa7630b79a1a89e9f8014c275a5b650ca space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=map times=16.463s searchable=yes
  script 1 contests identity=9ee3f03d1bc91989290e3ae1db3eab238028daa97cc1a8636247a7605e014fb4 space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=map times=16.464s searchable=yes
  script 5 contests identity=ed07abb523d01f5d19cd1128d6211662164e5fa28c38f74d640b77ee4334e629 space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=map times=16.464s searchable=yes
  script 2 contests identity=806e2b3f9ff4c9c3f72dc06b04884302e35f0fb107fd2e671d6a3562e049749c space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=map times=15.462s searchable=yes
  script 6 contests identity=d3f2cf964e7e3f04dbefaa8dfd1fcbbfa7630b79a1a89e9f8014c275a5b650ca space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=text times=16.615s searchable=yes
  script 1 contests identity=9ee3f03d1bc91989290e3ae1db3eab238028daa97cc1a8636247a7605e014fb4 space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=text times=16.613s searchable=yes
  script 5 contests identity=ed07abb523d01f5d19cd1128d6211662164e5fa28c38f74d640b77ee4334e629 space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=text times=16.614s searchable=yes
  script 2 contests identity=806e2b3f9ff4c9c3f72dc06b04884302e35f0fb107fd2e671d6a3562e049749c space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=text times=15.612s searchable=yes
  script 6 contests identity=d3f2cf964e7e3f04dbefaa8dfd1fcbbfa7630b79a1a89e9f8014c275a5b650ca space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=tree times=16.765s searchable=yes
  script 1 contests identity=9ee3f03d1bc91989290e3ae1db3eab238028daa97cc1a8636247a7605e014fb4 space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=tree times=16.765s searchable=yes
  script 5 contests identity=ed07abb523d01f5d19cd1128d6211662164e5fa28c38f74d640b77ee4334e629 space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=tree times=16.764s searchable=yes
  script 2 contests identity=806e2b3f9ff4c9c3f72dc06b04884302e35f0fb107fd2e671d6a3562e049749c space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=tree times=16.766s searchable=yes
  script 6 contests identity=d3f2cf964e7e3f04dbefaa8dfd1fcbbfa7630b79a1a89e9f8014c275a5b650ca space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=list times=16.914s searchable=yes
  script 1 contests identity=9ee3f03d1bc91989290e3ae1db3eab238028daa97cc1a8636247a7605e014fb4 space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=list times=16.914s searchable=yes
  script 5 contests identity=ed07abb523d01f5d19cd1128d6211662164e5fa28c38f74d640b77ee4334e629 space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=list times=16.913s searchable=yes
  script 2 contests identity=806e2b3f9ff4c9c3f72dc06b04884302e35f0fb107fd2e671d6a3562e049749c space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 value=list times=16.912s searchable=yes
  script 6 roles identity=d3f2cf964e7e3f04dbefaa8dfd1fcbbfa7630b79a1a89e9f8014c275a5b650ca space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 do=revoke whom=496fabf556298c048a3aee3e270f0c772e904244041d5440bde0139660c5152e was=member times=17.212s searchable=yes
  script 6 races identity=d3f2cf964e7e3f04dbefaa8dfd1fcbbfa7630b79a1a89e9f8014c275a5b650ca space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 release=6 within=5ms spare=16s peers="1 5 4" devices="" times="3.159s 5.791s 6.18s 7.589s 11.66s 19.387s" searchable=yes
  script 1 races identity=9ee3f03d1bc91989290e3ae1db3eab238028daa97cc1a8636247a7605e014fb4 space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 release=6 within=5ms spare=16s peers="5 4 6" devices="" times="5.275s 7.616s 7.81s 7.894s 8.085s 9.985s 10.225s 14.341s 16.595s" searchable=yes
  script 5 races identity=ed07abb523d01f5d19cd1128d6211662164e5fa28c38f74d640b77ee4334e629 space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 release=6 within=5ms spare=16s peers="4 6 1" devices="" times="2.282s 5.693s 6.537s 8.628s 8.691s 9.248s 12.259s 15.489s 16.283s 17.825s 19.147s" searchable=yes
  script 4 races identity=42fb7e4f7afaa712d3dc867a7b16c65b0a8e6ffc551d3eba5f6c7dbbe7eb9c6d space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 release=6 within=5ms spare=16s peers="6 1 5" devices="" times="2.262s 2.383s 3.547s 4.18s 4.656s 6.548s 7.4s 10.853s 12.127s 13.078s 13.102s 15.478s" searchable=yes
  script 4 broadcasts identity=42fb7e4f7afaa712d3dc867a7b16c65b0a8e6ffc551d3eba5f6c7dbbe7eb9c6d space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 times="7.94s 8.174s 8.408s 8.642s 8.876s 9.11s 9.344s 9.578s 9.812s 10.046s 10.28s 10.514s 10.748s 10.982s 11.216s 11.45s 11.684s 11.918s 12.152s 12.386s 12.62s 12.854s 13.088s 13.322s 13.556s 13.79s 14.024s 14.258s 14.492s 14.726s 14.96s 15.194s 15.428s 15.662s 15.896s 16.13s 16.364s 16.598s 16.832s 17.066s 17.3s 17.534s 17.768s" bytes=930 searchable=yes
  script 6 apps identity=d3f2cf964e7e3f04dbefaa8dfd1fcbbfa7630b79a1a89e9f8014c275a5b650ca space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 apps=chat role=owner others=65c51ff3c39aecb89028e2ed9b4a6bf4ce834f2a2384dc5ab09ed73742a08cc0 first=true agents=false byzantine=false canaries=yes times="8.225s 10.336s 12.028s 14.924s 15.145s 15.167s 18.038s" final=0.5 erases=0.05 photos=0.5 tokens=yes searchable=yes
  script 4 apps identity=42fb7e4f7afaa712d3dc867a7b16c65b0a8e6ffc551d3eba5f6c7dbbe7eb9c6d space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 apps=chat role=member others=a05d59af8eec16576f055f9d8bc757c05962dfd2f8429129eea8ab117df686e6 first=false agents=false byzantine=false canaries=yes times="6.902s 9.204s 9.331s 12.413s 15.731s 19.73s" final=0.5 erases=0.05 photos=0.5 tokens=yes searchable=yes
  fault power-loss 6.652s 18.224s hosts=1,4,6,10 before send nth=11 on=1,4,6,10 for=741.174105ms
  fault partition 6.296s 9.442s from=8 to=1-7,9-10
  fault partition 14.862s 17.862s from=1-2,5 to=3-4,6-10
  fault offline 7.94s 18.011s from=4 to=1-10
