# An edit of an earlier version omits the recall of a delegate, who is later delegated to again. Its key rightly excludes that delegate.
lgos-sim-plan: 1
seed: 2572959665902115
nodes: 10
device: cpu
scenario:
  name: generated
  about: "Shrunk from a run that failed with confidentiality/key-delivery: 835347b8d7c3 (member) at host 5 never got the key of epoch b7903faf85e4, under which operation 0c7d17f6cc4a (text.edit) is sealed"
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
  node:
    kernel: 6
    fanout: 2
  durable: 1e-12
  waive:
    - checker: confidentiality
      why: shrunk to what makes confidentiality fail
    - checker: compute
      why: shrunk to what makes confidentiality fail
    - checker: linearizability
      why: shrunk to what makes confidentiality fail
    - checker: gone
      why: shrunk to what makes confidentiality fail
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
  calm 22s
  end 2m36.263s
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
  script 6 collisions identity=a2dfcc492aad74ae01e8e171e67e1e31bd8a122caf4e35b2f427dd42b96659dd space=616161fbc3ce8ea9fe4683cbe3aca77ac18aabc0b5efb13a1dacf2fe350d3c4a apps="links messenger graph" users="bef868d47143ef3ccf5b3e9aad04c895293c5f9814ed78886e59d8204e947c10 584bdce75734f82a1ab0bcf050c69d69cf197b5cad038400def28000997bc2c4 e4b8c19ee5bc82b07f17d600da438fc93a6225b541462505f315d82120885e84 18f0beebccaefe82423ff7a2e661783b526ed8b94e24085109c43494cd19a8ad 6ba0785e20db08b0d41ed451dfb48cf7f69b95a0b4654612d1847d0cf2a41276" common=15819507878487711496 together="12.42s 19.846s" times="" release=6 final=0.1 searchable=yes
  script 3 collisions identity=b19a2d3d0f89f9ff2733989b286722bd6da2073501d27cf93aca48638d41da0d space=616161fbc3ce8ea9fe4683cbe3aca77ac18aabc0b5efb13a1dacf2fe350d3c4a apps="links messenger graph" users="bef868d47143ef3ccf5b3e9aad04c895293c5f9814ed78886e59d8204e947c10 584bdce75734f82a1ab0bcf050c69d69cf197b5cad038400def28000997bc2c4 e4b8c19ee5bc82b07f17d600da438fc93a6225b541462505f315d82120885e84 18f0beebccaefe82423ff7a2e661783b526ed8b94e24085109c43494cd19a8ad 6ba0785e20db08b0d41ed451dfb48cf7f69b95a0b4654612d1847d0cf2a41276" common=15819507878487711496 together="12.42s 19.846s" times="" release=6 final=0.1 searchable=yes
  script 6 turnover identity=a2dfcc492aad74ae01e8e171e67e1e31bd8a122caf4e35b2f427dd42b96659dd space=616161fbc3ce8ea9fe4683cbe3aca77ac18aabc0b5efb13a1dacf2fe350d3c4a role=owner others="584bdce75734f82a1ab0bcf050c69d69cf197b5cad038400def28000997bc2c4 e4b8c19ee5bc82b07f17d600da438fc93a6225b541462505f315d82120885e84 e3ec58c0d40c005f2572d6b1bcced440c87c2f43cc0dfc85ce62879344608bda" moving=e3ec58c0d40c005f2572d6b1bcced440c87c2f43cc0dfc85ce62879344608bda links="" device=false agents=false tokens=yes times="" final=0.5 leave=final searchable=yes
  script 3 turnover identity=b19a2d3d0f89f9ff2733989b286722bd6da2073501d27cf93aca48638d41da0d space=616161fbc3ce8ea9fe4683cbe3aca77ac18aabc0b5efb13a1dacf2fe350d3c4a role=member others="bef868d47143ef3ccf5b3e9aad04c895293c5f9814ed78886e59d8204e947c10 e4b8c19ee5bc82b07f17d600da438fc93a6225b541462505f315d82120885e84 e3ec58c0d40c005f2572d6b1bcced440c87c2f43cc0dfc85ce62879344608bda" moving=e3ec58c0d40c005f2572d6b1bcced440c87c2f43cc0dfc85ce62879344608bda links="" device=false agents=false tokens=yes times="" final=0.5 leave=final searchable=yes
  script 8 turnover identity=1f87b481518ffae84588fab048767ee38207e33d9b1f7128ce16aeed7ee70f7d space=616161fbc3ce8ea9fe4683cbe3aca77ac18aabc0b5efb13a1dacf2fe350d3c4a role=member others="bef868d47143ef3ccf5b3e9aad04c895293c5f9814ed78886e59d8204e947c10 584bdce75734f82a1ab0bcf050c69d69cf197b5cad038400def28000997bc2c4 e3ec58c0d40c005f2572d6b1bcced440c87c2f43cc0dfc85ce62879344608bda" moving=e3ec58c0d40c005f2572d6b1bcced440c87c2f43cc0dfc85ce62879344608bda links=835347b8d7c3b5ec42cb56325535065e461d08b1c235b50c39aeb7ba67c578cf device=false agents=false tokens=yes times="2.122s 2.219s 5.64s 21.338s" final=0.5 leave=final searchable=yes
  script 7 turnover identity=c81a2b9dec2fd3f49f4f3fe88c2ea8ea56b5b20dee4210d2dd9865a8c27d41cc space=616161fbc3ce8ea9fe4683cbe3aca77ac18aabc0b5efb13a1dacf2fe350d3c4a role=member others="bef868d47143ef3ccf5b3e9aad04c895293c5f9814ed78886e59d8204e947c10 584bdce75734f82a1ab0bcf050c69d69cf197b5cad038400def28000997bc2c4 e4b8c19ee5bc82b07f17d600da438fc93a6225b541462505f315d82120885e84" moving=e3ec58c0d40c005f2572d6b1bcced440c87c2f43cc0dfc85ce62879344608bda links="" device=false agents=false tokens=yes times=5.032s final=0.5 leave=final searchable=yes
  script 5 turnover identity=ba53f2486caa4fb652249d497d8f7e340254960805edcb8c132db1d7eafad86f space=616161fbc3ce8ea9fe4683cbe3aca77ac18aabc0b5efb13a1dacf2fe350d3c4a role="" others="bef868d47143ef3ccf5b3e9aad04c895293c5f9814ed78886e59d8204e947c10 584bdce75734f82a1ab0bcf050c69d69cf197b5cad038400def28000997bc2c4 e4b8c19ee5bc82b07f17d600da438fc93a6225b541462505f315d82120885e84 e3ec58c0d40c005f2572d6b1bcced440c87c2f43cc0dfc85ce62879344608bda" moving=e3ec58c0d40c005f2572d6b1bcced440c87c2f43cc0dfc85ce62879344608bda links="" device=true agents=false tokens=yes times="" final=0.5 leave=final searchable=yes
  script 6 graph identity=a2dfcc492aad74ae01e8e171e67e1e31bd8a122caf4e35b2f427dd42b96659dd space=616161fbc3ce8ea9fe4683cbe3aca77ac18aabc0b5efb13a1dacf2fe350d3c4a times="2.466s 3.111s 3.18s 3.197s 3.734s 3.93s 5.004s" drafts=0.53 canaries=yes searchable=yes
  script 3 graph identity=b19a2d3d0f89f9ff2733989b286722bd6da2073501d27cf93aca48638d41da0d space=616161fbc3ce8ea9fe4683cbe3aca77ac18aabc0b5efb13a1dacf2fe350d3c4a times="2.124s 9.038s 9.791s 11.27s" drafts=0.53 canaries=yes searchable=yes
  script 8 graph identity=1f87b481518ffae84588fab048767ee38207e33d9b1f7128ce16aeed7ee70f7d space=616161fbc3ce8ea9fe4683cbe3aca77ac18aabc0b5efb13a1dacf2fe350d3c4a times="2.087s 2.592s" drafts=0.53 canaries=yes searchable=yes
  script 6 apps identity=a2dfcc492aad74ae01e8e171e67e1e31bd8a122caf4e35b2f427dd42b96659dd space=616161fbc3ce8ea9fe4683cbe3aca77ac18aabc0b5efb13a1dacf2fe350d3c4a apps=invitations role=owner others="" first=true agents=false byzantine=false canaries=no times="3.804s 7.816s" deletes=0.23 final=0.1 trash=0.4 erases=0.2 searchable=yes
  fault partition 5.419s 18.647s from=9 to=1-8,10
  fault offline 7.016s 12.697s from=7 to=1-10
  fault power-loss 13.22808742s 15.22808742s hosts=8 after send nth=2 on=8 for=1s
  fault tab-crash 13.22808742s 15.22808742s hosts=8 after send nth=3 on=8 for=1s
