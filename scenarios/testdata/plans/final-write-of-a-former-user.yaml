# A private write awaits its verdict while another user is signed in. It needs the excuse finality/other-user.
lgos-sim-plan: 1
seed: 2572959665902115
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
    jitter: 0.25
    bandwidth: true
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
  work:
    - kind: collisions
      groups:
        - owners
        - people
      apps:
        - links
        - messenger
        - graph
      operations: 43
      shared:
        - shared
      final: 0.1
    - kind: turnover
      groups:
        - owners
        - people
      of:
        - movers
      devices:
        - phones
      operations: 121
      final: 0.5
      leave_final: true
    - kind: graph
      groups:
        - owners
        - people
      operations: 69
      drafts: 0.53
      canaries: true
    - kind: apps
      groups:
        - owners
      apps:
        - invitations
      operations: 21
      deletes: 0.23
      trash: 0.4
      erases: 0.2
      final: 0.1
  faults:
    - kind: clock-jump
      groups:
        - phones
        - owners
      begin: 16.528s
      end: 21.803s
      most: 1s
      back: 0.5
    - kind: partition
      groups:
        - beacons
      begin: 5.419s
      end: 18.647s
    - kind: offline
      groups:
        - movers
      begin: 7.016s
      end: 12.697s
    - kind: bad-disk
      groups:
        - beacons
      begin: 18.833s
      end: 21.96s
      records: 0.23
      are: torn
      restart:
        least: 50ms
        most: 233ms
  node:
    kernel: 6
    fanout: 2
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
  tail: 10m0s
  durable_why: in so small a run, one restart of an author can cost most of the replies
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
  calm 22s
  end 10m22s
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
  sample 2m41.763s
  sample 2m47.263s
  sample 2m58.263s
  sample 3m20.263s
  sample 4m4.263s
  sample 5m32.263s
  sample 8m28.263s
  script 6 collisions identity=a2dfcc492aad74ae01e8e171e67e1e31bd8a122caf4e35b2f427dd42b96659dd space=616161fbc3ce8ea9fe4683cbe3aca77ac18aabc0b5efb13a1dacf2fe350d3c4a apps="links messenger graph" users="bef868d47143ef3ccf5b3e9aad04c895293c5f9814ed78886e59d8204e947c10 584bdce75734f82a1ab0bcf050c69d69cf197b5cad038400def28000997bc2c4 e4b8c19ee5bc82b07f17d600da438fc93a6225b541462505f315d82120885e84 18f0beebccaefe82423ff7a2e661783b526ed8b94e24085109c43494cd19a8ad 6ba0785e20db08b0d41ed451dfb48cf7f69b95a0b4654612d1847d0cf2a41276" common=15819507878487711496 together="12.42s 19.846s" times="3.236s 6.053s 6.117s 7.165s 10.068s 12.42s 13.313s 14.062s 16.547s 19.846s" release=6 final=0.1 searchable=yes
  script 3 collisions identity=b19a2d3d0f89f9ff2733989b286722bd6da2073501d27cf93aca48638d41da0d space=616161fbc3ce8ea9fe4683cbe3aca77ac18aabc0b5efb13a1dacf2fe350d3c4a apps="links messenger graph" users="bef868d47143ef3ccf5b3e9aad04c895293c5f9814ed78886e59d8204e947c10 584bdce75734f82a1ab0bcf050c69d69cf197b5cad038400def28000997bc2c4 e4b8c19ee5bc82b07f17d600da438fc93a6225b541462505f315d82120885e84 18f0beebccaefe82423ff7a2e661783b526ed8b94e24085109c43494cd19a8ad 6ba0785e20db08b0d41ed451dfb48cf7f69b95a0b4654612d1847d0cf2a41276" common=15819507878487711496 together="12.42s 19.846s" times="11.59s 12.42s 12.753s 13.554s 15.715s 19.846s" release=6 final=0.1 searchable=yes
  script 8 collisions identity=1f87b481518ffae84588fab048767ee38207e33d9b1f7128ce16aeed7ee70f7d space=616161fbc3ce8ea9fe4683cbe3aca77ac18aabc0b5efb13a1dacf2fe350d3c4a apps="links messenger graph" users="bef868d47143ef3ccf5b3e9aad04c895293c5f9814ed78886e59d8204e947c10 584bdce75734f82a1ab0bcf050c69d69cf197b5cad038400def28000997bc2c4 e4b8c19ee5bc82b07f17d600da438fc93a6225b541462505f315d82120885e84 18f0beebccaefe82423ff7a2e661783b526ed8b94e24085109c43494cd19a8ad 6ba0785e20db08b0d41ed451dfb48cf7f69b95a0b4654612d1847d0cf2a41276" common=15819507878487711496 together="12.42s 19.846s" times="5.027s 6.708s 11.823s 12.42s 13.22s 17.725s 19.54s 19.846s 21.641s" release=6 final=0.1 searchable=yes
  script 1 collisions identity=0b357a808720075fb902c3be4df07cb4d690a34692bd49c04b62469521264275 space=616161fbc3ce8ea9fe4683cbe3aca77ac18aabc0b5efb13a1dacf2fe350d3c4a apps="links messenger graph" users="bef868d47143ef3ccf5b3e9aad04c895293c5f9814ed78886e59d8204e947c10 584bdce75734f82a1ab0bcf050c69d69cf197b5cad038400def28000997bc2c4 e4b8c19ee5bc82b07f17d600da438fc93a6225b541462505f315d82120885e84 18f0beebccaefe82423ff7a2e661783b526ed8b94e24085109c43494cd19a8ad 6ba0785e20db08b0d41ed451dfb48cf7f69b95a0b4654612d1847d0cf2a41276" common=15819507878487711496 together="12.42s 19.846s" times="4.648s 4.66s 7.12s 7.576s 9.908s 12.42s 15.982s 19.846s 20.879s 21.108s" release=6 final=0.1 visitors="a2dfcc492aad74ae01e8e171e67e1e31bd8a122caf4e35b2f427dd42b96659dd b19a2d3d0f89f9ff2733989b286722bd6da2073501d27cf93aca48638d41da0d 1f87b481518ffae84588fab048767ee38207e33d9b1f7128ce16aeed7ee70f7d" searchable=yes
  script 4 collisions identity=b44c3bdb3924aa57d325a0ee2c875a080688fc4fa8da5d344805ed66441f966c space=616161fbc3ce8ea9fe4683cbe3aca77ac18aabc0b5efb13a1dacf2fe350d3c4a apps="links messenger graph" users="bef868d47143ef3ccf5b3e9aad04c895293c5f9814ed78886e59d8204e947c10 584bdce75734f82a1ab0bcf050c69d69cf197b5cad038400def28000997bc2c4 e4b8c19ee5bc82b07f17d600da438fc93a6225b541462505f315d82120885e84 18f0beebccaefe82423ff7a2e661783b526ed8b94e24085109c43494cd19a8ad 6ba0785e20db08b0d41ed451dfb48cf7f69b95a0b4654612d1847d0cf2a41276" common=15819507878487711496 together="12.42s 19.846s" times="4.573s 7.018s 7.435s 10.401s 12.42s 15.042s 17.391s 19.846s" release=6 final=0.1 visitors="a2dfcc492aad74ae01e8e171e67e1e31bd8a122caf4e35b2f427dd42b96659dd b19a2d3d0f89f9ff2733989b286722bd6da2073501d27cf93aca48638d41da0d 1f87b481518ffae84588fab048767ee38207e33d9b1f7128ce16aeed7ee70f7d" searchable=yes
  script 6 turnover identity=a2dfcc492aad74ae01e8e171e67e1e31bd8a122caf4e35b2f427dd42b96659dd space=616161fbc3ce8ea9fe4683cbe3aca77ac18aabc0b5efb13a1dacf2fe350d3c4a role=owner others="584bdce75734f82a1ab0bcf050c69d69cf197b5cad038400def28000997bc2c4 e4b8c19ee5bc82b07f17d600da438fc93a6225b541462505f315d82120885e84 e3ec58c0d40c005f2572d6b1bcced440c87c2f43cc0dfc85ce62879344608bda" moving=e3ec58c0d40c005f2572d6b1bcced440c87c2f43cc0dfc85ce62879344608bda links="" device=false agents=false tokens=yes times="2.397s 3.617s 3.772s 4.106s 5.341s 8.706s 8.783s 9.073s 10.176s 11.101s 11.437s 11.75s 13.763s 15.466s 17.473s 18.982s 19.804s 21.574s 21.605s" final=0.5 leave=final searchable=yes
  script 3 turnover identity=b19a2d3d0f89f9ff2733989b286722bd6da2073501d27cf93aca48638d41da0d space=616161fbc3ce8ea9fe4683cbe3aca77ac18aabc0b5efb13a1dacf2fe350d3c4a role=member others="bef868d47143ef3ccf5b3e9aad04c895293c5f9814ed78886e59d8204e947c10 e4b8c19ee5bc82b07f17d600da438fc93a6225b541462505f315d82120885e84 e3ec58c0d40c005f2572d6b1bcced440c87c2f43cc0dfc85ce62879344608bda" moving=e3ec58c0d40c005f2572d6b1bcced440c87c2f43cc0dfc85ce62879344608bda links="" device=false agents=false tokens=yes times="3.004s 3.325s 3.55s 4.199s 4.67s 5.44s 5.903s 6.004s 7.951s 8.47s 8.836s 9.06s 10.979s 11.997s 13.233s 14.348s 15.527s 16.008s 16.862s 16.893s 17.776s 18.161s 19.423s 20.17s 20.388s" final=0.5 leave=final searchable=yes
  script 8 turnover identity=1f87b481518ffae84588fab048767ee38207e33d9b1f7128ce16aeed7ee70f7d space=616161fbc3ce8ea9fe4683cbe3aca77ac18aabc0b5efb13a1dacf2fe350d3c4a role=member others="bef868d47143ef3ccf5b3e9aad04c895293c5f9814ed78886e59d8204e947c10 584bdce75734f82a1ab0bcf050c69d69cf197b5cad038400def28000997bc2c4 e3ec58c0d40c005f2572d6b1bcced440c87c2f43cc0dfc85ce62879344608bda" moving=e3ec58c0d40c005f2572d6b1bcced440c87c2f43cc0dfc85ce62879344608bda links=835347b8d7c3b5ec42cb56325535065e461d08b1c235b50c39aeb7ba67c578cf device=false agents=false tokens=yes times="2.122s 2.219s 5.64s 5.887s 5.994s 6.126s 7.241s 8.132s 8.936s 9.083s 11.567s 11.795s 11.946s 12.289s 12.716s 13.582s 13.629s 13.98s 14.792s 14.946s 14.946s 16.147s 16.734s 16.81s 16.963s 17.581s 18.72s 18.853s 19.618s 19.739s 20.974s 21.338s" final=0.5 leave=final searchable=yes
  script 7 turnover identity=c81a2b9dec2fd3f49f4f3fe88c2ea8ea56b5b20dee4210d2dd9865a8c27d41cc space=616161fbc3ce8ea9fe4683cbe3aca77ac18aabc0b5efb13a1dacf2fe350d3c4a role=member others="bef868d47143ef3ccf5b3e9aad04c895293c5f9814ed78886e59d8204e947c10 584bdce75734f82a1ab0bcf050c69d69cf197b5cad038400def28000997bc2c4 e4b8c19ee5bc82b07f17d600da438fc93a6225b541462505f315d82120885e84" moving=e3ec58c0d40c005f2572d6b1bcced440c87c2f43cc0dfc85ce62879344608bda links="" device=false agents=false tokens=yes times="5.032s 5.287s 6.033s 6.623s 7.107s 7.609s 8.053s 9.671s 11.313s 12.582s 13.983s 15.817s 16.938s 17.46s 17.563s 17.631s 19.44s 19.609s 20.102s 20.848s" final=0.5 leave=final searchable=yes
  script 5 turnover identity=ba53f2486caa4fb652249d497d8f7e340254960805edcb8c132db1d7eafad86f space=616161fbc3ce8ea9fe4683cbe3aca77ac18aabc0b5efb13a1dacf2fe350d3c4a role="" others="bef868d47143ef3ccf5b3e9aad04c895293c5f9814ed78886e59d8204e947c10 584bdce75734f82a1ab0bcf050c69d69cf197b5cad038400def28000997bc2c4 e4b8c19ee5bc82b07f17d600da438fc93a6225b541462505f315d82120885e84 e3ec58c0d40c005f2572d6b1bcced440c87c2f43cc0dfc85ce62879344608bda" moving=e3ec58c0d40c005f2572d6b1bcced440c87c2f43cc0dfc85ce62879344608bda links="" device=true agents=false tokens=yes times="2.481s 3.1s 4.156s 4.316s 4.641s 5.263s 5.542s 6.414s 6.615s 8.537s 8.822s 9.367s 9.758s 10.147s 10.579s 11.413s 13.304s 14.208s 17.605s 19.683s 20.166s 20.216s 20.329s 21.119s 21.732s" final=0.5 leave=final searchable=yes
  script 6 graph identity=a2dfcc492aad74ae01e8e171e67e1e31bd8a122caf4e35b2f427dd42b96659dd space=616161fbc3ce8ea9fe4683cbe3aca77ac18aabc0b5efb13a1dacf2fe350d3c4a times="2.466s 3.111s 3.18s 3.197s 3.734s 3.93s 5.004s 7.06s 9.829s 11.183s 12.79s 15.223s 15.296s 15.308s 16.831s 16.832s 19.643s 20.017s 20.086s 20.308s 20.355s 20.617s 21.5s" drafts=0.53 canaries=yes searchable=yes
  script 3 graph identity=b19a2d3d0f89f9ff2733989b286722bd6da2073501d27cf93aca48638d41da0d space=616161fbc3ce8ea9fe4683cbe3aca77ac18aabc0b5efb13a1dacf2fe350d3c4a times="2.124s 2.466s 2.658s 3.093s 4.036s 4.18s 6.713s 7.509s 8.334s 9.038s 9.791s 11.27s 11.321s 11.844s 12.237s 12.681s 13.809s 14.018s 14.483s 14.625s 14.765s 15.08s 15.71s 16.285s 17.948s 18.053s 19.791s 20.383s 20.814s 21.65s" drafts=0.53 canaries=yes searchable=yes
  script 8 graph identity=1f87b481518ffae84588fab048767ee38207e33d9b1f7128ce16aeed7ee70f7d space=616161fbc3ce8ea9fe4683cbe3aca77ac18aabc0b5efb13a1dacf2fe350d3c4a times="2.087s 2.592s 7.145s 7.818s 7.955s 10.547s 11.665s 12.382s 13.571s 15.992s 18.044s 19.765s 19.824s 20.904s 21.797s 21.987s" drafts=0.53 canaries=yes searchable=yes
  script 6 apps identity=a2dfcc492aad74ae01e8e171e67e1e31bd8a122caf4e35b2f427dd42b96659dd space=616161fbc3ce8ea9fe4683cbe3aca77ac18aabc0b5efb13a1dacf2fe350d3c4a apps=invitations role=owner others="" first=true agents=false byzantine=false canaries=no times="3.804s 7.816s 8.998s 10.68s 11.535s 12.081s 13.498s 13.609s 15.115s 15.333s 15.677s 16.103s 16.43s 16.874s 16.892s 17.373s 19.185s 20.091s 20.319s 20.493s 21.819s" deletes=0.23 final=0.1 trash=0.4 erases=0.2 searchable=yes
  fault clock-jump 17.751352169s 17.751352169s hosts=5 jump=704.415702ms
  fault clock-jump 16.67120688s 16.67120688s hosts=6 jump=543.09628ms
  fault partition 5.419s 18.647s from=9 to=1-8,10
  fault offline 7.016s 12.697s from=7 to=1-10
  fault bad-disk 20.705756821s 20.925738234s hosts=9 records=0.23 are=torn
