# convergence: a key that has become a linked device is shown the trash of its user.
lgos-sim-plan: 1
seed: 1096506441214708
nodes: 6
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 6
  duration: 9s
  sample: 2.25s
  network:
    kind: lognormal
    jitter: 0.39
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
    - name: phones
      count: 1
      all: true
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: withholder
    - name: beacons
      count: 1
      all: true
      role: member
      beacon: true
      service: true
  work:
    - kind: apps
      groups:
        - owners
        - people
        - phones
      apps:
        - chat
        - editor
      operations: 110
      deletes: 0.22
      trash: 0.14
      erases: 0.16
      tokens: true
      final: 0.1
    - kind: membership
      users:
        - owners
        - people
      devices:
        - phones
      removed: 0.51
    - kind: races
      groups:
        - owners
        - people
        - phones
      operations: 28
    - kind: apps
      groups:
        - owners
      apps:
        - invitations
      operations: 15
      erases: 0.2
      final: 0.5
  faults:
    - kind: one-way-cut
      share: 0.3
      begin: 5.116s
      end: 7.86s
    - kind: closed-tab
      share: 0.6
      begin: 506ms
      end: 8.319s
      scale: 1s
      restart:
        least: 50ms
        most: 599ms
    - kind: hidden-tab
      share: 0.48
      begin: 2.158s
      end: 8.766s
      least: 5.9472s
    - kind: tab-crash
      share: 0.49
      begin: 1.699s
      end: 3.707s
      times: 1
      restart:
        least: 50ms
        most: 971ms
    - kind: stalled-disk
      groups:
        - beacons
      begin: 2.55s
      end: 8.724s
  node:
    kernel: 6
    fanout: 2
    page: 16
    limits:
      journal_waiting: 8
      journal_refused: 2
      replica_debts: 2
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
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      retention: 2m0s
plan: |
  calm 9s
  end 10m9s
  sample 2.25s
  sample 4.5s
  sample 6.75s
  sample 9s
  sample 11.25s
  sample 13.5s
  sample 15.75s
  sample 18s
  sample 20.25s
  sample 22.5s
  sample 24.75s
  sample 27s
  sample 29.25s
  sample 31.5s
  sample 33.75s
  sample 36s
  sample 38.25s
  sample 40.5s
  sample 42.75s
  sample 45s
  sample 47.25s
  sample 49.5s
  sample 51.75s
  sample 54s
  sample 56.25s
  sample 58.5s
  sample 1m0.75s
  sample 1m3s
  sample 1m5.25s
  sample 1m7.5s
  sample 1m9.75s
  sample 1m12s
  sample 1m14.25s
  sample 1m16.5s
  sample 1m18.75s
  sample 1m21s
  sample 1m23.25s
  sample 1m25.5s
  sample 1m27.75s
  sample 1m30s
  sample 1m32.25s
  sample 1m34.5s
  sample 1m36.75s
  sample 1m39s
  sample 1m41.25s
  sample 1m43.5s
  sample 1m45.75s
  sample 1m48s
  sample 1m50.25s
  sample 1m52.5s
  sample 1m54.75s
  sample 1m57s
  sample 1m59.25s
  sample 2m1.5s
  sample 2m3.75s
  sample 2m6s
  sample 2m9.46366684s
  sample 2m11.71366684s
  sample 2m16.21366684s
  sample 2m25.21366684s
  sample 2m43.21366684s
  sample 3m19.21366684s
  sample 4m31.21366684s
  sample 6m55.21366684s
  script 3 apps identity=6cbd92ddb3c84e7c53e1212866cf3eba71b377d847beaaf0441e2efa882770ab space=22ca5bb942f11663fa72436d2674a29453282d111d0e4f997f679fd23cc6b20d apps="chat editor" role=owner others="4c418b65fc85bc2c88ec2c1c6eee512f8b2cf03ee1990a4fb28557b70a969bf6 b21ef8479f267daf087bb43a8435be5a9fb1939eb845b2dbe590decccc7224b9 8f903747f2932f3241a822f8277280cc1442ac5e69eb3c9c284ee622a65c61d7" first=true agents=false byzantine=false canaries=no times="2.297s 2.413s 2.87s 2.91s 3.405s 3.529s 3.863s 3.916s 4.038s 4.05s 4.635s 5.181s 5.561s 5.769s 5.898s 6.208s 6.501s 6.622s 6.863s 7.138s 7.269s 7.274s 7.418s 8.189s 8.214s 8.236s 8.706s 8.734s 8.979s" deletes=0.22 final=0.1 trash=0.14 erases=0.16 tokens=yes
  script 2 apps identity=1fa5e97b139b2210ac54e932c33376604ededb6c67457995388f46cc57135498 space=22ca5bb942f11663fa72436d2674a29453282d111d0e4f997f679fd23cc6b20d apps="chat editor" role=member others="b21ef8479f267daf087bb43a8435be5a9fb1939eb845b2dbe590decccc7224b9 8f903747f2932f3241a822f8277280cc1442ac5e69eb3c9c284ee622a65c61d7 85a810befa66edab0007ce51f0901e34971fcb5bf5f774311d300325a2f928f1" first=false agents=false byzantine=false canaries=no times="2.092s 2.159s 2.248s 2.304s 2.766s 3.068s 3.303s 4.18s 4.245s 4.315s 4.75s 5s 5.175s 5.308s 5.943s 6.02s 6.545s 6.656s 7.52s 7.851s 8.607s 8.758s" deletes=0.22 final=0.1 trash=0.14 erases=0.16 tokens=yes
  script 5 apps identity=51949cf45ac95d3dc5e6e1cc60449f2ae3f5838846343820707c5e972a8b4152 space=22ca5bb942f11663fa72436d2674a29453282d111d0e4f997f679fd23cc6b20d apps="chat editor" role=member others="8f903747f2932f3241a822f8277280cc1442ac5e69eb3c9c284ee622a65c61d7 85a810befa66edab0007ce51f0901e34971fcb5bf5f774311d300325a2f928f1 4c418b65fc85bc2c88ec2c1c6eee512f8b2cf03ee1990a4fb28557b70a969bf6" first=false agents=false byzantine=false canaries=no times="2.071s 2.228s 2.259s 2.328s 3.356s 3.546s 3.732s 3.859s 4.044s 4.226s 4.623s 4.68s 4.902s 5.124s 5.182s 5.276s 5.657s 5.755s 5.815s 5.911s 6.138s 6.636s 6.742s 6.876s 6.89s 6.985s 7.376s 7.675s 8.239s 8.517s" deletes=0.22 final=0.1 trash=0.14 erases=0.16 tokens=yes
  script 4 apps identity=9828b91b71bcfdffe5061e54e0f5a559a1d9d0def676c7cf8560b267a86a0913 space=22ca5bb942f11663fa72436d2674a29453282d111d0e4f997f679fd23cc6b20d apps="chat editor" role="" others="85a810befa66edab0007ce51f0901e34971fcb5bf5f774311d300325a2f928f1 4c418b65fc85bc2c88ec2c1c6eee512f8b2cf03ee1990a4fb28557b70a969bf6 b21ef8479f267daf087bb43a8435be5a9fb1939eb845b2dbe590decccc7224b9" first=false agents=false byzantine=false canaries=no times="2.224s 2.412s 2.459s 2.478s 3.097s 3.114s 3.373s 3.703s 3.896s 3.91s 3.979s 4.139s 4.399s 4.51s 4.779s 4.848s 4.965s 5.073s 5.151s 5.568s 5.72s 6.032s 6.872s 6.991s 7.489s 8.048s 8.344s 8.559s 8.733s" deletes=0.22 final=0.1 trash=0.14 erases=0.16 tokens=yes
  script 2 membership identity=1fa5e97b139b2210ac54e932c33376604ededb6c67457995388f46cc57135498 space=22ca5bb942f11663fa72436d2674a29453282d111d0e4f997f679fd23cc6b20d do=offer whom=8f903747f2932f3241a822f8277280cc1442ac5e69eb3c9c284ee622a65c61d7 times="3.209s 3.909s 4.609s 5.309s 6.009s 6.709s"
  script 4 membership identity=9828b91b71bcfdffe5061e54e0f5a559a1d9d0def676c7cf8560b267a86a0913 space=22ca5bb942f11663fa72436d2674a29453282d111d0e4f997f679fd23cc6b20d do=accept whom=4c418b65fc85bc2c88ec2c1c6eee512f8b2cf03ee1990a4fb28557b70a969bf6 times="3.559s 4.259s 4.959s 5.659s 6.359s 7.059s"
  script 3 races identity=6cbd92ddb3c84e7c53e1212866cf3eba71b377d847beaaf0441e2efa882770ab space=22ca5bb942f11663fa72436d2674a29453282d111d0e4f997f679fd23cc6b20d release=6 within=5ms spare=7.2s peers="2 5 4" devices="" times="3.186s 3.958s 4.251s 6.713s 7.21s 7.73s"
  script 2 races identity=1fa5e97b139b2210ac54e932c33376604ededb6c67457995388f46cc57135498 space=22ca5bb942f11663fa72436d2674a29453282d111d0e4f997f679fd23cc6b20d release=6 within=5ms spare=7.2s peers="5 4 3" devices="" times="2.531s 3.24s 4.174s 4.511s 4.591s 6.429s 7.041s 7.124s 7.983s 8.148s 8.965s"
  script 5 races identity=51949cf45ac95d3dc5e6e1cc60449f2ae3f5838846343820707c5e972a8b4152 space=22ca5bb942f11663fa72436d2674a29453282d111d0e4f997f679fd23cc6b20d release=6 within=5ms spare=7.2s peers="4 3 2" devices="" times="4.723s 4.933s 5.234s"
  script 4 races identity=9828b91b71bcfdffe5061e54e0f5a559a1d9d0def676c7cf8560b267a86a0913 space=22ca5bb942f11663fa72436d2674a29453282d111d0e4f997f679fd23cc6b20d release=6 within=5ms spare=7.2s peers="3 2 5" devices="" times="2.036s 3.497s 3.693s 7.151s 7.398s 7.475s 7.742s 8.564s"
  script 3 apps identity=6cbd92ddb3c84e7c53e1212866cf3eba71b377d847beaaf0441e2efa882770ab space=22ca5bb942f11663fa72436d2674a29453282d111d0e4f997f679fd23cc6b20d apps=invitations role=owner others="" first=true agents=false byzantine=false canaries=no times="2.588s 2.717s 2.844s 3.294s 4.506s 4.724s 4.883s 5.335s 5.495s 5.51s 6.953s 7.665s 7.981s 7.996s 8.026s" final=0.5 erases=0.2
  fault one-way-cut 5.116s 7.86s from=1,6 to=2-5
  fault closed-tab 845.658238ms 1.332080434s hosts=1
  fault closed-tab 2.055717156s 2.271116214s hosts=1
  fault closed-tab 2.399743969s 2.48717727s hosts=1
  fault closed-tab 2.487304419s 3.052263924s hosts=1
  fault closed-tab 5.643577495s 5.903386408s hosts=1
  fault closed-tab 6.483301902s 6.554694396s hosts=1
  fault closed-tab 6.872202924s 7.450016451s hosts=1
  fault closed-tab 7.7614892s 8.129019619s hosts=1
  fault closed-tab 8.270889399s 8.319s hosts=1
  fault closed-tab 711.592914ms 1.089282438s hosts=2
  fault closed-tab 2.789031281s 3.355236559s hosts=2
  fault closed-tab 546.987832ms 1.136050458s hosts=3
  fault closed-tab 7.026352256s 7.114852113s hosts=3
  fault closed-tab 872.76063ms 958.389049ms hosts=6
  fault closed-tab 1.080942121s 1.271227597s hosts=6
  fault closed-tab 1.273024676s 1.346701313s hosts=6
  fault closed-tab 1.769161715s 2.279407439s hosts=6
  fault closed-tab 2.576912542s 3.103500767s hosts=6
  fault closed-tab 3.185867837s 3.542026351s hosts=6
  fault closed-tab 3.550187391s 4.131297142s hosts=6
  fault closed-tab 4.140005467s 4.728939674s hosts=6
  fault closed-tab 6.324631289s 6.734495058s hosts=6
  fault closed-tab 7.772592579s 8.319s hosts=6
  fault hidden-tab 2.423319616s 8.370519616s hosts=1
  fault hidden-tab 2.28993319s 8.23713319s hosts=4
  fault hidden-tab 2.381699265s 8.328899265s hosts=6
  fault tab-crash 2.026204971s 2.078487335s hosts=1
  fault tab-crash 2.489043732s 2.539573177s hosts=2
  fault tab-crash 1.762669575s 1.954131052s hosts=5
  fault stalled-disk 2.55s 8.724s hosts=1
