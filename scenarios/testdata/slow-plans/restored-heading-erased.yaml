# gone: the title of a restored heading is erased with its document.
lgos-sim-plan: 1
seed: 766551608468606
nodes: 8
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 8
  duration: 8s
  sample: 2s
  network:
    kind: fixed
    latency: 11ms
    jitter: 0.3
    loss: 0.02
    congestion: true
    transport: webrtc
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
    - name: liars
      count: 1
      all: true
      beacon: true
      liar:
        kind: double-voter
    - name: beacons
      count: 3
      all: true
      beacon: true
    - name: devices
      count: 1
      all: true
      role: member
      device: laptop
  work:
    - kind: finality
      groups:
        - owners
        - people
      operations: 5
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - learn
        - editor
      operations: 96
      trash: 0.33
      erases: 0.25
      tokens: true
      final: 0.5
    - kind: races
      groups:
        - owners
        - people
      operations: 22
      devices:
        - devices
  faults:
    - kind: partition
      groups:
        - owners
      begin: 2.657s
      end: 5.45s
    - kind: partial-partition
      share: 0.23
      begin: 4.261s
      end: 6.217s
      other: 0.41
    - kind: frozen-tab
      share: 0.52
      begin: 2.494s
      end: 4.086s
      least: 1.4328s
    - kind: slow
      groups:
        - people
      begin: 3.458s
      end: 7.998s
      factor: 5.0
      extra: 200ms
  node:
    kernel: 6
    limits:
      journal_refused: 1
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
  tail: 4m0s
  durable_why: in so small a run, one restart of an author can cost most of the replies
  placements:
    - space: project
      "on":
        - beacons
        - liars
      beacons: 4
  charters:
    - space: project
      retention: 15s
plan: |
  calm 8s
  end 4m8s
  sample 2s
  sample 4s
  sample 6s
  sample 8s
  sample 10s
  sample 12s
  sample 14s
  sample 16s
  sample 18s
  sample 20s
  sample 22s
  sample 24s
  sample 26s
  sample 28s
  sample 30s
  sample 32s
  sample 34s
  sample 36s
  sample 38s
  sample 40s
  sample 42s
  sample 44s
  sample 46s
  sample 48s
  sample 50s
  sample 52s
  sample 54s
  sample 56s
  sample 58s
  sample 1m0s
  sample 1m2s
  sample 1m4s
  sample 1m6s
  sample 1m8s
  sample 1m10s
  sample 1m12s
  sample 1m14s
  sample 1m16s
  sample 1m18s
  sample 1m20s
  sample 1m22s
  sample 1m24s
  sample 1m26s
  sample 1m28s
  sample 1m31.7555s
  sample 1m33.7555s
  sample 1m37.7555s
  sample 1m45.7555s
  sample 2m1.7555s
  sample 2m33.7555s
  sample 3m37.7555s
  script 8 finality identity=279325586aaf5c1461e89af65f78a542b87cae46fa7a6393aa7e6ac6960ac518 space=5bc2e8421f6a00202a776bab43028176c0afb4b287817a7ee0e0d4141fc70849 times=3.316s
  script 3 finality identity=53da53f570351abd952db058500758032ff32123fba5d2b9c933ea0400e67f9d space=5bc2e8421f6a00202a776bab43028176c0afb4b287817a7ee0e0d4141fc70849 times="3.041s 4.596s"
  script 6 finality identity=aed135ba02bf71cdea37b3b8d9dd5c5509d095f2bd5a837b48b373d8d0b21bf4 space=5bc2e8421f6a00202a776bab43028176c0afb4b287817a7ee0e0d4141fc70849 times="2.526s 3.291s"
  script 8 apps identity=279325586aaf5c1461e89af65f78a542b87cae46fa7a6393aa7e6ac6960ac518 space=5bc2e8421f6a00202a776bab43028176c0afb4b287817a7ee0e0d4141fc70849 apps="learn editor" role=owner others="7fe9f0aa4d6c38b29b3e02a62baca92a81eca53d0b9339543a354c2aab704566 ca56dcb5ad52b4237782bec6c0375f5a4e6532e5e5fd5d765f6a8698098d4b3b" first=true agents=false byzantine=false canaries=no times="2.009s 2.101s 2.147s 2.212s 2.256s 2.631s 2.646s 2.828s 2.902s 2.972s 3.002s 3.38s 3.574s 3.584s 3.613s 4.382s 4.47s 4.754s 5.167s 5.322s 5.415s 5.62s 5.894s 5.945s 6.264s 6.354s 6.689s 7.133s 7.213s 7.243s 7.261s 7.418s 7.873s" final=0.5 trash=0.33 erases=0.25 tokens=yes
  script 3 apps identity=53da53f570351abd952db058500758032ff32123fba5d2b9c933ea0400e67f9d space=5bc2e8421f6a00202a776bab43028176c0afb4b287817a7ee0e0d4141fc70849 apps="learn editor" role=member others="ca56dcb5ad52b4237782bec6c0375f5a4e6532e5e5fd5d765f6a8698098d4b3b f2906de68707c418b07b733571b39219f29354e70e1d2490ad1f84e071afcb86" first=false agents=false byzantine=false canaries=no times="2.82s 2.856s 2.935s 2.976s 3.174s 3.643s 3.81s 3.86s 4.618s 4.706s 4.878s 4.915s 4.924s 5.058s 5.077s 5.099s 5.247s 5.342s 5.549s 5.617s 5.677s 6.414s 6.568s 6.697s 6.874s 7.084s 7.168s 7.196s 7.488s 7.494s 7.714s" final=0.5 trash=0.33 erases=0.25 tokens=yes
  script 6 apps identity=aed135ba02bf71cdea37b3b8d9dd5c5509d095f2bd5a837b48b373d8d0b21bf4 space=5bc2e8421f6a00202a776bab43028176c0afb4b287817a7ee0e0d4141fc70849 apps="learn editor" role=member others="f2906de68707c418b07b733571b39219f29354e70e1d2490ad1f84e071afcb86 7fe9f0aa4d6c38b29b3e02a62baca92a81eca53d0b9339543a354c2aab704566" first=false agents=false byzantine=false canaries=no times="2.073s 2.238s 2.639s 2.743s 2.769s 3.073s 3.115s 3.411s 3.466s 3.614s 3.731s 3.787s 3.806s 3.874s 4.025s 4.453s 4.763s 5.12s 5.187s 5.401s 5.59s 5.637s 5.839s 6.161s 6.355s 6.382s 6.399s 7.045s 7.122s 7.297s 7.694s 7.791s" final=0.5 trash=0.33 erases=0.25 tokens=yes
  script 8 races identity=279325586aaf5c1461e89af65f78a542b87cae46fa7a6393aa7e6ac6960ac518 space=5bc2e8421f6a00202a776bab43028176c0afb4b287817a7ee0e0d4141fc70849 release=6 within=5ms spare=6.4s peers="3 6" devices=4 times="2.307s 2.928s 5.205s 6.118s 7.215s 7.866s 7.964s 7.998s"
  script 3 races identity=53da53f570351abd952db058500758032ff32123fba5d2b9c933ea0400e67f9d space=5bc2e8421f6a00202a776bab43028176c0afb4b287817a7ee0e0d4141fc70849 release=6 within=5ms spare=6.4s peers="6 8" devices=4 times="3.386s 3.943s 4.096s 4.559s 4.775s 6.696s"
  script 6 races identity=aed135ba02bf71cdea37b3b8d9dd5c5509d095f2bd5a837b48b373d8d0b21bf4 space=5bc2e8421f6a00202a776bab43028176c0afb4b287817a7ee0e0d4141fc70849 release=6 within=5ms spare=6.4s peers="8 3" devices=4 times="3.275s 4.488s 4.837s 5.322s 5.727s 6.656s 7.086s 7.729s"
  script 4 races identity=20c0cc45d1bbec5b0b4622d9c98d3946d2685945347d4dc454f2f9fd2e4605a7 space=5bc2e8421f6a00202a776bab43028176c0afb4b287817a7ee0e0d4141fc70849
  fault partition 2.657s 5.45s from=8 to=1-7
  fault partial-partition 4.261s 6.217s from=3,7 to=5,8
  fault frozen-tab 2.516586943s 3.949386943s hosts=2
  fault frozen-tab 2.585109179s 4.017909179s hosts=5
  fault frozen-tab 2.522124977s 3.954924977s hosts=6
  fault frozen-tab 2.645126893s 4.077926893s hosts=8
  fault slow 3.458s 7.998s hosts=3,6 factor=5 extra=200ms bandwidth=0
