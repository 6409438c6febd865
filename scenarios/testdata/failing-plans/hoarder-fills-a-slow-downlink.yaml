# A Byzantine neighbour sends a phone 5 MB of operations without parents. The node keeps the connection, so its downlink of
# 64 kbit/s stays full and its own writes do not spread (convergence/equal-final-sets).
lgos-sim-plan: 1
seed: 1807163163325393
nodes: 12
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 12
  duration: 30s
  sample: 7.5s
  network:
    kind: regions
    jitter: 0.15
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
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 64 kbit/s
      down: 64 kbit/s
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: restorers
      count: 1
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: hoarder
        orphans: 90
        bytes: 61440
    - name: beacons
      count: 3
      all: true
      beacon: true
  work:
    - kind: tasks
      workers:
        - people
      validators:
        - validators
      requesters:
        - owners
        - people
      tasks: 19
      burst: 1
      kernels:
        - cosine.topk
      verify:
        - quorum
        - adaptive
        - spot-check
      priorities:
        - 9
        - 0
      deadline: 6.581s
      battery: 0.54
      once: true
    - kind: backups
      groups:
        - restorers
      operations: 17
      damage: true
    - kind: chat
      groups:
        - owners
        - people
        - travellers
      operations: 40
      channels: 2
      watch: true
      final: 0.1
    - kind: finality
      groups:
        - owners
        - people
        - travellers
      operations: 15
    - kind: races
      groups:
        - owners
        - people
        - travellers
      operations: 37
    - kind: broadcasts
      groups:
        - travellers
      operations: 46
      begin: 15.223s
      every: 274ms
      bytes: 2086
    - kind: apps
      groups:
        - owners
        - travellers
      apps:
        - chat
      operations: 19
      trash: 0.26
      erases: 0.06
      photos: 0.5
      tokens: true
      final: 0.1
  faults:
    - kind: offline
      groups:
        - restorers
      begin: 22.34s
      end: 30s
    - kind: lost-disk
      begin: 22.34s
      end: 23.34s
      groups:
        - restorers
      restart:
        least: 100ms
    - kind: tab-crash
      groups:
        - restorers
      begin: 24.34s
      end: 29s
      times: 2
      restart:
        least: 100ms
    - kind: tab-crash
      groups:
        - people
      begin: 265ms
      end: 14.664s
      times: 3
      restart:
        least: 50ms
        most: 2.061s
    - kind: full-disk
      groups:
        - beacons
      begin: 420ms
      end: 19.578s
      room: 542
    - kind: offline
      groups:
        - travellers
      begin: 15.223s
      end: 27.828s
  node:
    kernel: 6
    fanout: 3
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
      beacons: 3
  charters:
    - space: project
      retention: 15s
plan: |
  calm 30s
  end 5m14.443s
  sample 7.5s
  sample 15s
  sample 22.5s
  sample 30s
  sample 37.5s
  sample 45s
  sample 52.5s
  sample 1m0s
  sample 1m7.5s
  sample 1m15s
  sample 1m22.5s
  sample 1m30s
  sample 1m37.5s
  sample 1m45s
  sample 1m52.5s
  sample 2m0s
  sample 2m7.5s
  sample 2m15s
  sample 2m22.5s
  sample 2m30s
  sample 2m37.5s
  sample 2m45s
  sample 2m52.5s
  sample 3m0s
  sample 3m7.5s
  sample 3m15s
  sample 3m22.5s
  sample 3m30s
  sample 3m37.5s
  sample 3m45s
  sample 3m52.5s
  sample 4m0s
  sample 4m7.5s
  sample 4m15s
  sample 4m22.5s
  sample 4m30s
  sample 4m37.5s
  sample 4m45s
  sample 4m52.5s
  sample 5m0s
  sample 5m7.5s
  script 5 tasks identity=d7d2d161c8a3c6c7d905f41d86c0e7c297139418ef5b619f75a4423a2344d6e0 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db role=worker validator=yes once=yes times=1.224s searchable=yes
  script 2 tasks identity=87af1b231602b4539957fe919558112f22fe1934bee5e59131d5ed187793f548 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db role=worker battery=54 once=yes times=1.092s searchable=yes
  script 2 tasks identity=87af1b231602b4539957fe919558112f22fe1934bee5e59131d5ed187793f548 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db role=power times="4.884s 7.148s 11.635s 15.086s 18.105s 20.769s 22.7s 25.898s 29.424s" searchable=yes
  script 4 tasks identity=5286cd9ed614f0143b51a0b121d93bcd29fb81b52df7b1f6f13710cba035e243 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db role=worker battery=54 once=yes times=1.532s searchable=yes
  script 4 tasks identity=5286cd9ed614f0143b51a0b121d93bcd29fb81b52df7b1f6f13710cba035e243 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db role=power times="3.263s 5.402s 7.214s 11.571s 13.931s 18.124s 22.545s 26.336s" searchable=yes
  script 8 tasks identity=7f3d90cc89de2b72a21aa011e209ccf1eaf8745378704df083bae32f77b17d6b space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db role=worker battery=54 once=yes times=1.259s searchable=yes
  script 8 tasks identity=7f3d90cc89de2b72a21aa011e209ccf1eaf8745378704df083bae32f77b17d6b space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db role=power times="2.157s 6.536s 8.076s 9.706s 13.961s 15.576s 18.314s 21.223s 25.031s 29.07s" searchable=yes
  script 9 tasks identity=20ab6de90a090ed58d819edf5ede808cfc8ac204d929b794036f43d662091c70 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db role=worker battery=54 once=yes times=1.2s searchable=yes
  script 9 tasks identity=20ab6de90a090ed58d819edf5ede808cfc8ac204d929b794036f43d662091c70 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db role=power times="4.145s 6.098s 8.309s 10.408s 14.484s 17.959s 21.421s 25.74s 27.346s" searchable=yes
  script 10 tasks identity=44cf5a9fb6b3f642c5322381cbbb99601d5e843a373b1716cebadb8976851033 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db role=requester seed=af53ea73a7c97fce kernels=cosine.topk size=16 verify="quorum adaptive spot-check" priorities="9 0" deadline=6581 times="10.756s 13.519s 21.266s" searchable=yes
  script 2 tasks identity=87af1b231602b4539957fe919558112f22fe1934bee5e59131d5ed187793f548 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db role=requester seed=624a57e94f500528 kernels=cosine.topk size=16 verify="quorum adaptive spot-check" priorities="9 0" deadline=6581 times="7.23s 13.608s 16.462s 18.674s" searchable=yes
  script 4 tasks identity=5286cd9ed614f0143b51a0b121d93bcd29fb81b52df7b1f6f13710cba035e243 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db role=requester seed=a593539b878293e1 kernels=cosine.topk size=16 verify="quorum adaptive spot-check" priorities="9 0" deadline=6581 times="11.569s 20.317s" searchable=yes
  script 8 tasks identity=7f3d90cc89de2b72a21aa011e209ccf1eaf8745378704df083bae32f77b17d6b space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db role=requester seed=345171cb757ff298 kernels=cosine.topk size=16 verify="quorum adaptive spot-check" priorities="9 0" deadline=6581 times="6.129s 12.863s 23.065s 24.441s 25.574s" searchable=yes
  script 9 tasks identity=20ab6de90a090ed58d819edf5ede808cfc8ac204d929b794036f43d662091c70 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db role=requester seed=fe5b5ffa58cb4832 kernels=cosine.topk size=16 verify="quorum adaptive spot-check" priorities="9 0" deadline=6581 times="6.818s 7.639s 16.247s 18.33s 24.809s" searchable=yes
  script 3 backups identity=d5ce5b4206090006bcd5059dca844902a2f5273f77969786200f56611227b7e5 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db times="3.614s 4.633s 5.073s 6.843s 7.945s 9.217s 10.803s 13.171s 13.818s 14.379s 15.322s 16.177s 22.274s 23.353s 24.831s 27.845s 28.962s" damage=yes searchable=yes
  script 10 chat identity=44cf5a9fb6b3f642c5322381cbbb99601d5e843a373b1716cebadb8976851033 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db opens=1 reacts=true watch=yes times="9.065s 12.622s 13.264s 18.243s 24.466s 24.79s" final=0.1 searchable=yes
  script 2 chat identity=87af1b231602b4539957fe919558112f22fe1934bee5e59131d5ed187793f548 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db opens=1 reacts=true watch=yes times="3.109s 3.572s 4.972s 13.154s 16.522s 20.021s 21.941s 25.034s" final=0.1 searchable=yes
  script 4 chat identity=5286cd9ed614f0143b51a0b121d93bcd29fb81b52df7b1f6f13710cba035e243 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db opens=0 reacts=true watch=yes times="3.283s 6.512s 6.876s 7.547s 12.216s 17.682s" final=0.1 searchable=yes
  script 8 chat identity=7f3d90cc89de2b72a21aa011e209ccf1eaf8745378704df083bae32f77b17d6b space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db opens=0 reacts=true watch=yes times="10.795s 13.768s 20.373s" final=0.1 searchable=yes
  script 9 chat identity=20ab6de90a090ed58d819edf5ede808cfc8ac204d929b794036f43d662091c70 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db opens=0 reacts=true watch=yes times="5.106s 5.734s 5.857s 7.566s 13.754s 14.339s 17.139s 24.909s 25.543s 26.52s 28.631s" final=0.1 searchable=yes
  script 7 chat identity=c8f7719fc9557b16a066cbab58bd46fab3e412b3df5b27f0057b5c5cfed1f8b2 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db opens=0 reacts=true watch=yes times="6.48s 11.869s 12.132s 13.62s 16.804s 22.601s" final=0.1 searchable=yes
  script 10 finality identity=44cf5a9fb6b3f642c5322381cbbb99601d5e843a373b1716cebadb8976851033 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db times=16.816s searchable=yes
  script 2 finality identity=87af1b231602b4539957fe919558112f22fe1934bee5e59131d5ed187793f548 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db times="5.513s 10.128s 21.917s 22.45s 24.038s 24.208s" searchable=yes
  script 4 finality identity=5286cd9ed614f0143b51a0b121d93bcd29fb81b52df7b1f6f13710cba035e243 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db times="2.293s 7.848s" searchable=yes
  script 9 finality identity=20ab6de90a090ed58d819edf5ede808cfc8ac204d929b794036f43d662091c70 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db times="3.213s 5.57s 10.551s 12.128s" searchable=yes
  script 7 finality identity=c8f7719fc9557b16a066cbab58bd46fab3e412b3df5b27f0057b5c5cfed1f8b2 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db times="16.254s 25.701s" searchable=yes
  script 10 races identity=44cf5a9fb6b3f642c5322381cbbb99601d5e843a373b1716cebadb8976851033 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db release=6 within=5ms spare=24s peers="2 4 8 9 7" devices="" times="7.095s 15.857s 16.018s 19.649s" searchable=yes
  script 2 races identity=87af1b231602b4539957fe919558112f22fe1934bee5e59131d5ed187793f548 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db release=6 within=5ms spare=24s peers="4 8 9 7 10" devices="" times="6.037s 15.686s 25.927s 26.334s" searchable=yes
  script 4 races identity=5286cd9ed614f0143b51a0b121d93bcd29fb81b52df7b1f6f13710cba035e243 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db release=6 within=5ms spare=24s peers="8 9 7 10 2" devices="" times="2.072s 5.461s 6.615s 8.987s 14.729s 17.872s 18.052s 20.348s" searchable=yes
  script 8 races identity=7f3d90cc89de2b72a21aa011e209ccf1eaf8745378704df083bae32f77b17d6b space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db release=6 within=5ms spare=24s peers="9 7 10 2 4" devices="" times="7.525s 13.727s 18.253s 22.952s 27.3s 29.76s" searchable=yes
  script 9 races identity=20ab6de90a090ed58d819edf5ede808cfc8ac204d929b794036f43d662091c70 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db release=6 within=5ms spare=24s peers="7 10 2 4 8" devices="" times="7.225s 9.529s 13.811s 16.241s 18.661s 24.493s 26.415s 29.199s" searchable=yes
  script 7 races identity=c8f7719fc9557b16a066cbab58bd46fab3e412b3df5b27f0057b5c5cfed1f8b2 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db release=6 within=5ms spare=24s peers="10 2 4 8 9" devices="" times="2.611s 4.414s 11.119s 12.035s 21.306s 21.7s 25.926s" searchable=yes
  script 7 broadcasts identity=c8f7719fc9557b16a066cbab58bd46fab3e412b3df5b27f0057b5c5cfed1f8b2 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db times="15.223s 15.497s 15.771s 16.045s 16.319s 16.593s 16.867s 17.141s 17.415s 17.689s 17.963s 18.237s 18.511s 18.785s 19.059s 19.333s 19.607s 19.881s 20.155s 20.429s 20.703s 20.977s 21.251s 21.525s 21.799s 22.073s 22.347s 22.621s 22.895s 23.169s 23.443s 23.717s 23.991s 24.265s 24.539s 24.813s 25.087s 25.361s 25.635s 25.909s 26.183s 26.457s 26.731s 27.005s 27.279s 27.553s" bytes=2086 searchable=yes
  script 10 apps identity=44cf5a9fb6b3f642c5322381cbbb99601d5e843a373b1716cebadb8976851033 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db apps=chat role=owner others=923372acc1325ff36a57dc59fde23d6a8f8aeddaac52662827d5592285e27cc3 first=true agents=false byzantine=false canaries=no times="3.21s 5.645s 15.836s 21.549s 23.527s 23.666s" final=0.1 trash=0.26 erases=0.06 photos=0.5 tokens=yes searchable=yes
  script 7 apps identity=c8f7719fc9557b16a066cbab58bd46fab3e412b3df5b27f0057b5c5cfed1f8b2 space=07cbfb21a07d2cceba19582cd7af2271552bc9506f9d5d8c60e9c69751ea51db apps=chat role=member others=bb12ab161233c37bb1de66176a71802a6c74fe201b0ecbd81b703970b5b24eae first=false agents=false byzantine=false canaries=no times="2.286s 3.979s 4.918s 5.966s 6.138s 7.535s 8.384s 12.176s 13.347s 14.704s 17.103s 19.208s 28.314s" final=0.1 trash=0.26 erases=0.06 photos=0.5 tokens=yes searchable=yes
  fault offline 22.34s 30s from=3 to=1-12
  fault lost-disk 23.186205236s 23.286205236s hosts=3
  fault tab-crash 25.385449725s 25.485449725s hosts=3
  fault tab-crash 26.950577716s 27.050577716s hosts=3
  fault tab-crash 2.94335477s 4.73371342s hosts=2
  fault tab-crash 6.495466316s 7.791319719s hosts=2
  fault tab-crash 10.99501457s 11.206833385s hosts=2
  fault tab-crash 2.715960295s 3.735259396s hosts=4
  fault tab-crash 5.836589728s 7.25636845s hosts=4
  fault tab-crash 12.520428726s 12.987831916s hosts=4
  fault tab-crash 1.044789113s 2.356494368s hosts=8
  fault tab-crash 6.762510001s 7.4935636s hosts=8
  fault tab-crash 10.394905551s 12.395422417s hosts=8
  fault tab-crash 2.142948508s 2.452070547s hosts=9
  fault tab-crash 5.158091921s 6.531407846s hosts=9
  fault tab-crash 11.669825345s 13.346318988s hosts=9
  fault full-disk 420ms 19.578s hosts=1,11-12 room=542
  fault offline 15.223s 27.828s from=7 to=1-12
