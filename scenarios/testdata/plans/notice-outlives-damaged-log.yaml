# A beacon boots with a deletion's notice, but gets the deletion itself again only later.
lgos-sim-plan: 1
seed: 3307623857146494
nodes: 7
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 7
  duration: 22s
  sample: 5.5s
  network:
    kind: regions
    jitter: 0.14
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
      device: laptop
      index: true
    - name: rival
      count: 1
      all: true
      role: member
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
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - ingest
        - chat
      operations: 100
      agents: true
      canaries: true
      trash: 0.38
      erases: 0.09
      closes: 0.2
      curates: 0.15
      tokens: true
      final: 0.1
    - kind: finality
      groups:
        - owners
        - people
      operations: 6
    - kind: contests
      groups:
        - owners
        - people
      of:
        - rival
      by:
        - owners
      at: 17.215s
    - kind: races
      groups:
        - owners
        - people
      operations: 37
  faults:
    - kind: reorder
      groups:
        - people
      begin: 4.323s
      end: 18.045s
      reorder: 0.51
    - kind: bad-disk
      groups:
        - beacons
      begin: 11.119s
      end: 21.834s
      records: 0.43
      restart:
        least: 50ms
        most: 823ms
    - kind: partition
      groups:
        - people
        - rival
      begin: 17.215s
      end: 20.215s
  node:
    kernel: 6
    strategy: flood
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
  charters:
    - space: project
      sealed: joined
      retention: 15s
plan: |
  calm 22s
  end 4m22s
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
  sample 2m19.91276s
  sample 2m25.41276s
  sample 2m36.41276s
  sample 2m58.41276s
  sample 3m42.41276s
  script 1 apps identity=06b7b222ce2b401e65b55e4a45318971b65689c387513fb857fe24219c71e5c3 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b apps="ingest chat" role=owner others="5527a76741618c9158f00eacd2b73c50fe7a3690f1d407f9425191a7c108930b e3520c816ddc81804ed7c708f06f67a276af623a8ef584d9bd8d7fde8c5463c6" first=true agents=true byzantine=false canaries=yes times="2.785s 3.523s 5.299s 5.486s 5.944s 5.969s 6.141s 7.356s 7.75s 8.478s 8.762s 9.017s 9.574s 9.761s 12.614s 13.555s 14.562s 15.336s 15.789s 16.637s 19.831s 20.101s 20.253s 20.388s 20.592s 20.842s 21.589s 21.79s" final=0.1 trash=0.38 erases=0.09 closes=0.2 curates=0.15 tokens=yes searchable=yes
  script 5 apps identity=ea8d775672a77cd5266ed84c77b6802a47d71644291031d889419d59d07644d9 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b apps="ingest chat" role=member others="e3520c816ddc81804ed7c708f06f67a276af623a8ef584d9bd8d7fde8c5463c6 0d61f55fdbb312e8caefa07710d3cd4663a1457783e1ccb0726aef5e56d7c418" first=false agents=true byzantine=false canaries=yes times="2.2s 2.259s 2.468s 3.004s 3.017s 3.634s 3.828s 4.096s 5.5s 5.511s 5.816s 5.836s 7.067s 7.165s 8.082s 8.429s 9.205s 9.63s 9.829s 11.212s 11.866s 12.17s 12.259s 12.279s 12.54s 12.561s 13.115s 13.406s 13.568s 14.161s 15.249s 15.28s 15.667s 17.363s 17.488s 19.229s 19.393s 20.337s 20.536s 21.31s" final=0.1 trash=0.38 erases=0.09 closes=0.2 curates=0.15 tokens=yes searchable=yes
  script 7 apps identity=3e3014e02b21d9f16826949692f0978541824d46926f1f7d3359d3d94f20ddea space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b apps="ingest chat" role=member others="0d61f55fdbb312e8caefa07710d3cd4663a1457783e1ccb0726aef5e56d7c418 5527a76741618c9158f00eacd2b73c50fe7a3690f1d407f9425191a7c108930b" first=false agents=true byzantine=false canaries=yes times="2.056s 2.365s 2.441s 2.608s 3.344s 5.734s 5.792s 5.799s 7.774s 8.112s 8.143s 8.826s 9.274s 9.617s 10.383s 11.338s 11.502s 11.811s 12.609s 13.45s 13.649s 13.754s 14.179s 15.23s 16.185s 17.556s 17.714s 17.739s 18.84s 19.777s 20.34s 21.847s" final=0.1 trash=0.38 erases=0.09 closes=0.2 curates=0.15 tokens=yes searchable=yes
  script 1 finality identity=06b7b222ce2b401e65b55e4a45318971b65689c387513fb857fe24219c71e5c3 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b times="5.069s 5.709s" searchable=yes
  script 5 finality identity=ea8d775672a77cd5266ed84c77b6802a47d71644291031d889419d59d07644d9 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b times=7.626s searchable=yes
  script 7 finality identity=3e3014e02b21d9f16826949692f0978541824d46926f1f7d3359d3d94f20ddea space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b times="8.208s 14.857s 21.765s" searchable=yes
  script 1 contests identity=06b7b222ce2b401e65b55e4a45318971b65689c387513fb857fe24219c71e5c3 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=setup times="5.738s 11.477s" searchable=yes
  script 1 contests identity=06b7b222ce2b401e65b55e4a45318971b65689c387513fb857fe24219c71e5c3 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=register times=18.218s searchable=yes
  script 5 contests identity=ea8d775672a77cd5266ed84c77b6802a47d71644291031d889419d59d07644d9 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=register times=18.218s searchable=yes
  script 7 contests identity=3e3014e02b21d9f16826949692f0978541824d46926f1f7d3359d3d94f20ddea space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=register times=18.216s searchable=yes
  script 6 contests identity=03c9a26e45e6bb02e4455c041be4621d7e99ae99f2bfb4be5762e9b479fe96c4 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=register times=18.215s searchable=yes
  script 1 contests identity=06b7b222ce2b401e65b55e4a45318971b65689c387513fb857fe24219c71e5c3 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=values times=18.366s searchable=yes
  script 5 contests identity=ea8d775672a77cd5266ed84c77b6802a47d71644291031d889419d59d07644d9 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=values times=18.368s searchable=yes
  script 7 contests identity=3e3014e02b21d9f16826949692f0978541824d46926f1f7d3359d3d94f20ddea space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=values times=18.366s searchable=yes
  script 6 contests identity=03c9a26e45e6bb02e4455c041be4621d7e99ae99f2bfb4be5762e9b479fe96c4 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=values times=17.365s searchable=yes
  script 1 contests identity=06b7b222ce2b401e65b55e4a45318971b65689c387513fb857fe24219c71e5c3 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=counter times=18.517s searchable=yes
  script 5 contests identity=ea8d775672a77cd5266ed84c77b6802a47d71644291031d889419d59d07644d9 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=counter times=18.518s searchable=yes
  script 7 contests identity=3e3014e02b21d9f16826949692f0978541824d46926f1f7d3359d3d94f20ddea space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=counter times=18.518s searchable=yes
  script 6 contests identity=03c9a26e45e6bb02e4455c041be4621d7e99ae99f2bfb4be5762e9b479fe96c4 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=counter times=18.519s searchable=yes
  script 1 contests identity=06b7b222ce2b401e65b55e4a45318971b65689c387513fb857fe24219c71e5c3 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=set times=18.667s searchable=yes
  script 5 contests identity=ea8d775672a77cd5266ed84c77b6802a47d71644291031d889419d59d07644d9 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=set times=18.666s searchable=yes
  script 7 contests identity=3e3014e02b21d9f16826949692f0978541824d46926f1f7d3359d3d94f20ddea space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=set times=18.667s searchable=yes
  script 6 contests identity=03c9a26e45e6bb02e4455c041be4621d7e99ae99f2bfb4be5762e9b479fe96c4 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=set times=17.665s searchable=yes
  script 1 contests identity=06b7b222ce2b401e65b55e4a45318971b65689c387513fb857fe24219c71e5c3 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=map times=18.816s searchable=yes
  script 5 contests identity=ea8d775672a77cd5266ed84c77b6802a47d71644291031d889419d59d07644d9 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=map times=18.817s searchable=yes
  script 7 contests identity=3e3014e02b21d9f16826949692f0978541824d46926f1f7d3359d3d94f20ddea space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=map times=18.817s searchable=yes
  script 6 contests identity=03c9a26e45e6bb02e4455c041be4621d7e99ae99f2bfb4be5762e9b479fe96c4 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=map times=17.815s searchable=yes
  script 1 contests identity=06b7b222ce2b401e65b55e4a45318971b65689c387513fb857fe24219c71e5c3 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=text times=18.968s searchable=yes
  script 5 contests identity=ea8d775672a77cd5266ed84c77b6802a47d71644291031d889419d59d07644d9 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=text times=18.966s searchable=yes
  script 7 contests identity=3e3014e02b21d9f16826949692f0978541824d46926f1f7d3359d3d94f20ddea space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=text times=18.968s searchable=yes
  script 6 contests identity=03c9a26e45e6bb02e4455c041be4621d7e99ae99f2bfb4be5762e9b479fe96c4 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=text times=17.965s searchable=yes
  script 1 contests identity=06b7b222ce2b401e65b55e4a45318971b65689c387513fb857fe24219c71e5c3 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=tree times=19.117s searchable=yes
  script 5 contests identity=ea8d775672a77cd5266ed84c77b6802a47d71644291031d889419d59d07644d9 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=tree times=19.117s searchable=yes
  script 7 contests identity=3e3014e02b21d9f16826949692f0978541824d46926f1f7d3359d3d94f20ddea space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=tree times=19.118s searchable=yes
  script 6 contests identity=03c9a26e45e6bb02e4455c041be4621d7e99ae99f2bfb4be5762e9b479fe96c4 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=tree times=19.119s searchable=yes
  script 1 contests identity=06b7b222ce2b401e65b55e4a45318971b65689c387513fb857fe24219c71e5c3 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=list times=19.268s searchable=yes
  script 5 contests identity=ea8d775672a77cd5266ed84c77b6802a47d71644291031d889419d59d07644d9 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=list times=19.267s searchable=yes
  script 7 contests identity=3e3014e02b21d9f16826949692f0978541824d46926f1f7d3359d3d94f20ddea space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=list times=19.268s searchable=yes
  script 6 contests identity=03c9a26e45e6bb02e4455c041be4621d7e99ae99f2bfb4be5762e9b479fe96c4 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b value=list times=19.265s searchable=yes
  script 1 roles identity=06b7b222ce2b401e65b55e4a45318971b65689c387513fb857fe24219c71e5c3 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b do=revoke whom=b1faa2c0e2f6227511e54a1543309333880d46ced17d7279fa02edc4d4011c97 was=member times=19.565s searchable=yes
  script 1 races identity=06b7b222ce2b401e65b55e4a45318971b65689c387513fb857fe24219c71e5c3 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b release=6 within=5ms spare=17.6s peers="5 7" devices="" times="2.646s 6.965s 8.771s 9.719s 9.946s 11.143s 11.553s 12.309s 12.361s 12.903s 13.868s 14.282s 15.109s 20.27s 20.351s 21.253s 21.525s 21.663s" searchable=yes
  script 5 races identity=ea8d775672a77cd5266ed84c77b6802a47d71644291031d889419d59d07644d9 space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b release=6 within=5ms spare=17.6s peers="7 1" devices="" times="2.42s 2.569s 4.277s 4.88s 8.588s 8.91s 10.881s 12.229s 16.241s 16.813s 18.045s" searchable=yes
  script 7 races identity=3e3014e02b21d9f16826949692f0978541824d46926f1f7d3359d3d94f20ddea space=accf548e6467b6c28451a5907b72af578554c3a18696213edbabf4897c7df37b release=6 within=5ms spare=17.6s peers="1 5" devices="" times="3.173s 4.541s 9.538s 10.114s 10.447s 14.607s 15.005s 20.528s" searchable=yes
  fault reorder 4.323s 18.045s hosts=5,7 reorder=0.51 hold=200ms
  fault bad-disk 19.208784662s 19.808211267s hosts=3 records=0.43
  fault partition 17.215s 20.215s from=5-7 to=1-4
