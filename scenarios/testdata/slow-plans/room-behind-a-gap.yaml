# A private room is created while a removal waits beyond a gap of the disk.
lgos-sim-plan: 1
seed: 3566148603708010
nodes: 7
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 7
  duration: 1m59.855s
  sample: 3.5s
  network:
    kind: lognormal
    jitter: 0.4
    loss: 0.01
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
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: rule-breaker
        app: learn
    - name: beacons
      count: 3
      all: true
      role: member
      beacon: true
      service: true
  work:
    - kind: apps
      groups:
        - owners
        - people
        - liars
      apps:
        - learn
        - subscription
        - messenger
      operations: 210
      trash: 0.33
      erases: 0.25
      tokens: true
      final: 1.0
    - kind: collisions
      groups:
        - owners
        - people
        - liars
      apps:
        - files
        - remote
        - graph
      operations: 43
      final: 0.1
    - kind: finality
      groups:
        - owners
        - people
        - liars
      operations: 20
  faults:
    - kind: tab-crash
      share: 0.57
      begin: 2.714s
      end: 7.478s
      times: 1
      restart:
        least: 50ms
        most: 807ms
    - kind: bad-disk
      share: 0.25
      begin: 7.162s
      end: 13.583s
      records: 0.39
      are: vanished
      restart:
        least: 50ms
        most: 347ms
    - kind: stalled-disk
      groups:
        - beacons
      begin: 3.5s
      end: 12.23s
    - kind: tab-crash
      groups:
        - owners
      begin: 7.287s
      end: 14s
      times: 1
      restart:
        least: 50ms
        most: 400ms
  node:
    kernel: 6
    limits:
      journal_waiting: 1
      broadcast_leaders: 2
      replica_debts: 1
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
      beacons: 3
  charters:
    - space: project
      retention: 15s
plan: |
  calm 1m59.855s
  end 5m59.855s
  sample 3.5s
  sample 7s
  sample 10.787s
  sample 14.287s
  sample 21.287s
  sample 35.287s
  sample 1m3.287s
  sample 1m53.142s
  sample 1m56.355s
  sample 1m59.855s
  sample 2m3.355s
  sample 2m6.855s
  sample 2m10.355s
  sample 2m13.855s
  sample 2m17.355s
  sample 2m20.855s
  sample 2m24.355s
  sample 2m27.855s
  sample 2m31.355s
  sample 2m34.855s
  sample 2m38.355s
  sample 2m41.855s
  sample 2m45.355s
  sample 2m48.855s
  sample 2m52.355s
  sample 2m55.855s
  sample 2m59.355s
  sample 3m2.855s
  sample 3m6.355s
  sample 3m9.855s
  sample 3m13.355s
  sample 3m16.855s
  sample 3m20.355s
  sample 3m23.855s
  sample 3m27.355s
  sample 3m30.855s
  sample 3m34.355s
  sample 3m37.855s
  sample 3m41.355s
  sample 3m44.855s
  sample 3m48.355s
  sample 3m51.855s
  sample 3m55.355s
  sample 3m58.855s
  sample 4m2.355s
  sample 4m5.855s
  sample 4m12.476538092s
  sample 4m15.976538092s
  sample 4m22.976538092s
  sample 4m36.976538092s
  sample 5m4.976538092s
  script 1 apps identity=b19eb419e3a640a505f2f485c247c5470c69becc2d9c8a8d35567b848894bd2a space=9f2db8eefe811b2f638ddeb84f87bf588ed23541bf8c7bcbbf46ff5f39cff2f3 apps="learn subscription messenger" role=owner others="b41ae33816a0082f639cb0146060391e9a73e4c7b96e5a05038f81350634c6cc d15021671605a3719750a90d97d6b5eebf721044db53c056d0fb830bfbab9729 7e58390d05d74af6ded39df0d6159325d257c6071d538804dd1ec8aff50a847c" first=true agents=false byzantine=false canaries=no times="2.354s 3.01s 3.553s 3.996s 4.366s 4.932s 4.989s 5.022s 6.161s 6.426s 6.439s 6.453s 6.671s 6.763s 6.828s 7.241s 1m53.513s 1m53.573s 1m53.586s 1m54.526s 1m54.535s 1m54.803s 1m55.001s 1m55.068s 1m55.569s 1m55.663s 1m55.857s 1m55.932s 1m56.035s 1m56.249s 1m56.337s 1m56.517s 1m56.667s 1m57.112s 1m57.184s 1m57.537s 1m57.596s 1m57.762s 1m58.507s 1m58.571s 1m58.603s 1m58.729s 1m58.944s 1m59.005s 1m59.087s 1m59.253s 1m59.623s 1m59.651s" final=1 trash=0.33 erases=0.25 tokens=yes
  script 5 apps identity=9fb0320a409a3fb8bfa362cc276687b75b1c59c6b7fbf7431705c289694bae39 space=9f2db8eefe811b2f638ddeb84f87bf588ed23541bf8c7bcbbf46ff5f39cff2f3 apps="learn subscription messenger" role=member others="d15021671605a3719750a90d97d6b5eebf721044db53c056d0fb830bfbab9729 7e58390d05d74af6ded39df0d6159325d257c6071d538804dd1ec8aff50a847c 1c9703527f3dd18707561ef912163f350ba19643865c08cd8a05c7200884080e" first=false agents=false byzantine=false canaries=no times="2.015s 2.073s 2.074s 2.076s 2.187s 2.242s 2.281s 3.224s 3.273s 3.82s 4.004s 4.267s 4.285s 4.418s 4.485s 5.031s 5.181s 5.786s 6.05s 6.264s 6.288s 6.353s 6.367s 6.402s 6.486s 6.789s 6.97s 1m53.437s 1m53.48s 1m53.548s 1m53.584s 1m53.719s 1m53.848s 1m53.928s 1m54.273s 1m54.322s 1m54.843s 1m54.902s 1m55.173s 1m55.185s 1m55.324s 1m55.58s 1m55.722s 1m55.77s 1m55.88s 1m56.017s 1m56.315s 1m56.437s 1m56.504s 1m57.107s 1m57.234s 1m57.38s 1m57.745s 1m57.876s 1m58.563s 1m58.885s 1m58.911s 1m58.97s 1m59.351s 1m59.465s 1m59.648s 1m59.665s" final=1 trash=0.33 erases=0.25 tokens=yes
  script 6 apps identity=9ae208ba8000d86676b0d3cae1e26acb2fb0e0fbbb06901179b4ddb530e1d8de space=9f2db8eefe811b2f638ddeb84f87bf588ed23541bf8c7bcbbf46ff5f39cff2f3 apps="learn subscription messenger" role=member others="7e58390d05d74af6ded39df0d6159325d257c6071d538804dd1ec8aff50a847c 1c9703527f3dd18707561ef912163f350ba19643865c08cd8a05c7200884080e b41ae33816a0082f639cb0146060391e9a73e4c7b96e5a05038f81350634c6cc" first=false agents=false byzantine=false canaries=no times="2.465s 2.901s 3.253s 3.672s 3.685s 3.815s 3.888s 3.958s 3.975s 4.008s 4.162s 4.249s 4.258s 4.332s 4.498s 4.513s 4.514s 4.554s 4.65s 5.249s 5.273s 5.731s 5.804s 5.821s 6.856s 6.978s 7.005s 1m53.22s 1m53.269s 1m53.325s 1m53.702s 1m54.189s 1m54.72s 1m54.945s 1m55.098s 1m55.368s 1m55.619s 1m55.672s 1m55.942s 1m55.966s 1m56.054s 1m56.254s 1m56.283s 1m56.387s 1m56.559s 1m57.073s 1m57.093s 1m57.54s 1m57.75s 1m57.802s 1m57.808s 1m58.058s 1m58.077s 1m58.098s 1m58.25s 1m58.671s 1m59.237s 1m59.245s 1m59.708s" final=1 trash=0.33 erases=0.25 tokens=yes
  script 4 apps identity=d1e375848c9493e11bce607c43a03a318a871530068941a21dbb7fa5af08bcb6 space=9f2db8eefe811b2f638ddeb84f87bf588ed23541bf8c7bcbbf46ff5f39cff2f3 apps="learn subscription messenger" role=member others="1c9703527f3dd18707561ef912163f350ba19643865c08cd8a05c7200884080e b41ae33816a0082f639cb0146060391e9a73e4c7b96e5a05038f81350634c6cc d15021671605a3719750a90d97d6b5eebf721044db53c056d0fb830bfbab9729" first=false agents=false byzantine=true canaries=no times="2.14s 2.214s 2.234s 3.336s 3.53s 3.574s 3.739s 3.75s 3.767s 3.785s 3.877s 3.998s 4.062s 4.462s 4.468s 5.055s 5.149s 5.309s 5.336s 5.464s 5.473s 6.07s 6.656s 6.989s 1m53.632s 1m54.213s 1m54.44s 1m54.798s 1m54.83s 1m54.835s 1m55.062s 1m55.581s 1m56.002s 1m56.272s 1m56.425s 1m56.591s 1m57.257s 1m57.987s 1m58.329s 1m58.867s 1m59.82s" final=1 trash=0.33 erases=0.25 tokens=yes
  script 1 collisions identity=b19eb419e3a640a505f2f485c247c5470c69becc2d9c8a8d35567b848894bd2a space=9f2db8eefe811b2f638ddeb84f87bf588ed23541bf8c7bcbbf46ff5f39cff2f3 apps="files remote graph" users="1c9703527f3dd18707561ef912163f350ba19643865c08cd8a05c7200884080e b41ae33816a0082f639cb0146060391e9a73e4c7b96e5a05038f81350634c6cc d15021671605a3719750a90d97d6b5eebf721044db53c056d0fb830bfbab9729 7e58390d05d74af6ded39df0d6159325d257c6071d538804dd1ec8aff50a847c" common=1399779690435929787 together="1m57.096s 1m58.932s" times="2.495s 3.539s 5.431s 6.686s 1m53.891s 1m54.145s 1m54.944s 1m55.672s 1m57.096s 1m58.932s" release=6 final=0.1
  script 5 collisions identity=9fb0320a409a3fb8bfa362cc276687b75b1c59c6b7fbf7431705c289694bae39 space=9f2db8eefe811b2f638ddeb84f87bf588ed23541bf8c7bcbbf46ff5f39cff2f3 apps="files remote graph" users="1c9703527f3dd18707561ef912163f350ba19643865c08cd8a05c7200884080e b41ae33816a0082f639cb0146060391e9a73e4c7b96e5a05038f81350634c6cc d15021671605a3719750a90d97d6b5eebf721044db53c056d0fb830bfbab9729 7e58390d05d74af6ded39df0d6159325d257c6071d538804dd1ec8aff50a847c" common=1399779690435929787 together="1m57.096s 1m58.932s" times="6.375s 1m53.278s 1m53.637s 1m54.893s 1m55.525s 1m56.344s 1m57.096s 1m57.637s 1m58.932s 1m59.701s 1m59.818s" release=6 final=0.1
  script 6 collisions identity=9ae208ba8000d86676b0d3cae1e26acb2fb0e0fbbb06901179b4ddb530e1d8de space=9f2db8eefe811b2f638ddeb84f87bf588ed23541bf8c7bcbbf46ff5f39cff2f3 apps="files remote graph" users="1c9703527f3dd18707561ef912163f350ba19643865c08cd8a05c7200884080e b41ae33816a0082f639cb0146060391e9a73e4c7b96e5a05038f81350634c6cc d15021671605a3719750a90d97d6b5eebf721044db53c056d0fb830bfbab9729 7e58390d05d74af6ded39df0d6159325d257c6071d538804dd1ec8aff50a847c" common=1399779690435929787 together="1m57.096s 1m58.932s" times="3.698s 4.96s 6.838s 1m53.863s 1m55.483s 1m56.196s 1m56.594s 1m56.755s 1m57.096s 1m58.107s 1m58.932s" release=6 final=0.1
  script 4 collisions identity=d1e375848c9493e11bce607c43a03a318a871530068941a21dbb7fa5af08bcb6 space=9f2db8eefe811b2f638ddeb84f87bf588ed23541bf8c7bcbbf46ff5f39cff2f3 apps="files remote graph" users="1c9703527f3dd18707561ef912163f350ba19643865c08cd8a05c7200884080e b41ae33816a0082f639cb0146060391e9a73e4c7b96e5a05038f81350634c6cc d15021671605a3719750a90d97d6b5eebf721044db53c056d0fb830bfbab9729 7e58390d05d74af6ded39df0d6159325d257c6071d538804dd1ec8aff50a847c" common=1399779690435929787 together="1m57.096s 1m58.932s" times="4.911s 6.861s 1m54.005s 1m55.914s 1m56.071s 1m56.876s 1m57.096s 1m58.476s 1m58.932s" release=6 final=0.1
  script 1 finality identity=b19eb419e3a640a505f2f485c247c5470c69becc2d9c8a8d35567b848894bd2a space=9f2db8eefe811b2f638ddeb84f87bf588ed23541bf8c7bcbbf46ff5f39cff2f3 times="4.014s 4.488s 1m54.048s 1m55.699s 1m56.627s 1m57.923s 1m58.27s"
  script 5 finality identity=9fb0320a409a3fb8bfa362cc276687b75b1c59c6b7fbf7431705c289694bae39 space=9f2db8eefe811b2f638ddeb84f87bf588ed23541bf8c7bcbbf46ff5f39cff2f3 times="4.558s 5.7s 1m53.911s 1m57.328s 1m57.59s"
  script 6 finality identity=9ae208ba8000d86676b0d3cae1e26acb2fb0e0fbbb06901179b4ddb530e1d8de space=9f2db8eefe811b2f638ddeb84f87bf588ed23541bf8c7bcbbf46ff5f39cff2f3 times="5.547s 1m54.38s 1m54.698s 1m55.666s 1m56.379s"
  script 4 finality identity=d1e375848c9493e11bce607c43a03a318a871530068941a21dbb7fa5af08bcb6 space=9f2db8eefe811b2f638ddeb84f87bf588ed23541bf8c7bcbbf46ff5f39cff2f3 times="1m56.08s 1m57.247s 1m57.473s"
  fault tab-crash 4.764448615s 4.878278896s hosts=3
  fault tab-crash 6.245040091s 6.503256959s hosts=4
  fault tab-crash 5.783334294s 6.131030071s hosts=6
  fault tab-crash 5.275262773s 5.551121391s hosts=7
  fault bad-disk 1m54.882678811s 1m55.07295918s hosts=6 records=0.39 are=vanished
  fault bad-disk 1m57.102608338s 1m57.355409656s hosts=7 records=0.39 are=vanished
  fault stalled-disk 3.5s 1m58.085s hosts=2-3,7
  fault tab-crash 1m53.728769053s 1m53.805446768s hosts=1
