# kept: who joined a room after a message is not shown its later edits and attachments.
lgos-sim-plan: 1
seed: 2357605633352388
nodes: 6
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 6
  duration: 20s
  sample: 5s
  network:
    kind: regions
    jitter: 0.34
    loss: 0.01
    bandwidth: true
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
      index: true
    - name: movers
      count: 1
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
        kind: replayer
  work:
    - kind: turnover
      groups:
        - owners
        - people
      of:
        - movers
      devices:
        - phones
      operations: 161
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - learn
        - chat
      operations: 134
      canaries: true
      trash: 0.24
      closes: 0.2
      tokens: true
  faults:
    - kind: tab-crash
      share: 0.39
      begin: 3.572s
      end: 10.464s
      times: 3
      restart:
        least: 50ms
        most: 279ms
    - kind: bad-disk
      groups:
        - movers
        - owners
      begin: 8.498s
      end: 12.201s
      records: 0.27
      are: vanished
      restart:
        least: 50ms
        most: 931ms
    - kind: hidden-tab
      share: 0.56
      begin: 1.744s
      end: 9.248s
      least: 6.7536s
    - kind: tab-crash
      groups:
        - movers
        - owners
      begin: 4.62s
      end: 11.213s
      times: 1
      restart:
        least: 50ms
        most: 534ms
    - kind: partition
      groups:
        - movers
      begin: 6.06s
      end: 12.978s
  node:
    kernel: 6
    page: 16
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
      sealed: joined
      retention: 2m0s
plan: |
  calm 20s
  end 1m49.17832s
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
  script 3 turnover identity=e9106231a27059aaf77643fc38db502ec40aa748d024153e851e62bdfa801e4c space=8d3fa938d34b2ebc4546ea48d482d3374d471e7ff845f9798661a1a68f4033a6 role=owner others="20c2427753a27e8d0fb814722247de2e8ba7bfd9ceb263001090341ac0be9ce0 94654ba04596db43c245062b44d2e0fcc8b0793966061e6c11b49f09c3637e9a 2ac1cfb50f703750a54b58358f355c25276c9888b38d78c94b74fa910e2b1c41" moving=2ac1cfb50f703750a54b58358f355c25276c9888b38d78c94b74fa910e2b1c41 links="" device=false agents=false tokens=yes times="2.234s 3.598s 4.493s 4.726s 5.242s 5.426s 5.641s 5.822s 5.829s 6.057s 6.171s 6.94s 8.643s 9.37s 9.77s 9.99s 10.506s 10.709s 12.195s 13.551s 14.118s 14.254s 15.706s 15.779s 15.824s 16.191s 16.333s 16.531s 16.905s 18.175s 19.857s"
  script 1 turnover identity=43ba4c84a0dd9360fc2af258ce98f04a88a144d37fe7a8a4fd45708b9becac9b space=8d3fa938d34b2ebc4546ea48d482d3374d471e7ff845f9798661a1a68f4033a6 role=member others="4dd94feca1e471d412817816929f7853739092ae39effa4a19f33d7f19346185 94654ba04596db43c245062b44d2e0fcc8b0793966061e6c11b49f09c3637e9a 2ac1cfb50f703750a54b58358f355c25276c9888b38d78c94b74fa910e2b1c41" moving=2ac1cfb50f703750a54b58358f355c25276c9888b38d78c94b74fa910e2b1c41 links="" device=false agents=false tokens=yes times="2.601s 2.846s 4.717s 5.554s 5.68s 6.094s 6.442s 7.603s 9.046s 9.07s 9.242s 9.978s 12.22s 12.256s 13.234s 13.268s 13.489s 14.051s 14.197s 14.503s 15.076s 15.426s 15.453s 15.752s 15.804s 15.811s 16.102s 16.787s 17.663s 18.209s 18.633s 18.723s 18.931s 19.027s 19.695s"
  script 5 turnover identity=3d73b9cf2051709037d67c973264236ce2a0353249e75d5b0f9663f087f91a41 space=8d3fa938d34b2ebc4546ea48d482d3374d471e7ff845f9798661a1a68f4033a6 role=member others="4dd94feca1e471d412817816929f7853739092ae39effa4a19f33d7f19346185 20c2427753a27e8d0fb814722247de2e8ba7bfd9ceb263001090341ac0be9ce0 2ac1cfb50f703750a54b58358f355c25276c9888b38d78c94b74fa910e2b1c41" moving=2ac1cfb50f703750a54b58358f355c25276c9888b38d78c94b74fa910e2b1c41 links=aa74416c958799dc76c1a9aa2c7b233f764dd3c5e3606872647f60e61f53cdb7 device=false agents=false tokens=yes times="2.264s 3.037s 5.536s 6.732s 7.433s 7.552s 7.641s 9.315s 9.438s 9.598s 10.408s 10.591s 10.649s 12.238s 12.943s 12.97s 13.853s 14.165s 14.218s 14.424s 14.78s 14.87s 16.163s 16.354s 18.249s 18.484s 19.682s"
  script 2 turnover identity=b4601090eb284a09b9503c47fe8700f4c00e2360e84435c60fd8c0d678a5f352 space=8d3fa938d34b2ebc4546ea48d482d3374d471e7ff845f9798661a1a68f4033a6 role=member others="4dd94feca1e471d412817816929f7853739092ae39effa4a19f33d7f19346185 20c2427753a27e8d0fb814722247de2e8ba7bfd9ceb263001090341ac0be9ce0 94654ba04596db43c245062b44d2e0fcc8b0793966061e6c11b49f09c3637e9a" moving=2ac1cfb50f703750a54b58358f355c25276c9888b38d78c94b74fa910e2b1c41 links="" device=false agents=false tokens=yes times="2.116s 2.348s 2.788s 3.579s 4.465s 4.714s 4.733s 4.945s 5.123s 6.286s 6.566s 6.75s 7.33s 8.471s 8.544s 8.683s 8.837s 9.2s 9.818s 10.012s 10.207s 10.362s 10.608s 11.149s 11.733s 11.767s 11.953s 12.147s 12.616s 12.634s 12.868s 13.411s 16.21s 16.863s 17.781s 19.025s 19.69s"
  script 6 turnover identity=7f482015704a7f605707d50b5a64506879051d811e27fe48a8819e9010f48207 space=8d3fa938d34b2ebc4546ea48d482d3374d471e7ff845f9798661a1a68f4033a6 role="" others="4dd94feca1e471d412817816929f7853739092ae39effa4a19f33d7f19346185 20c2427753a27e8d0fb814722247de2e8ba7bfd9ceb263001090341ac0be9ce0 94654ba04596db43c245062b44d2e0fcc8b0793966061e6c11b49f09c3637e9a 2ac1cfb50f703750a54b58358f355c25276c9888b38d78c94b74fa910e2b1c41" moving=2ac1cfb50f703750a54b58358f355c25276c9888b38d78c94b74fa910e2b1c41 links=94654ba04596db43c245062b44d2e0fcc8b0793966061e6c11b49f09c3637e9a device=true agents=false tokens=yes times="2.07s 2.11s 2.271s 2.527s 3.36s 3.415s 3.722s 3.797s 4.756s 4.774s 4.814s 5.658s 5.966s 6.742s 7.633s 8.791s 10.497s 10.618s 11.167s 11.652s 11.736s 12.105s 12.106s 13.102s 13.538s 15.664s 15.978s 16.484s 17.531s 17.818s 19.5s"
  script 3 apps identity=e9106231a27059aaf77643fc38db502ec40aa748d024153e851e62bdfa801e4c space=8d3fa938d34b2ebc4546ea48d482d3374d471e7ff845f9798661a1a68f4033a6 apps="learn chat" role=owner others="20c2427753a27e8d0fb814722247de2e8ba7bfd9ceb263001090341ac0be9ce0 94654ba04596db43c245062b44d2e0fcc8b0793966061e6c11b49f09c3637e9a" first=true agents=false byzantine=false canaries=yes times="2.058s 3.001s 3.302s 3.573s 3.653s 3.937s 3.947s 4.862s 4.983s 5.188s 5.196s 5.453s 6.141s 6.22s 6.434s 8.772s 8.865s 9.018s 9.508s 9.933s 10.022s 10.142s 10.505s 10.726s 10.769s 11.649s 11.736s 11.968s 12.806s 12.988s 13.769s 14.193s 14.431s 14.774s 14.81s 15.931s 16.033s 16.486s 16.556s 16.569s 17.361s 17.614s 17.651s 18.123s 19.356s 19.434s 19.495s 19.74s" trash=0.24 closes=0.2 tokens=yes
  script 1 apps identity=43ba4c84a0dd9360fc2af258ce98f04a88a144d37fe7a8a4fd45708b9becac9b space=8d3fa938d34b2ebc4546ea48d482d3374d471e7ff845f9798661a1a68f4033a6 apps="learn chat" role=member others="94654ba04596db43c245062b44d2e0fcc8b0793966061e6c11b49f09c3637e9a 4dd94feca1e471d412817816929f7853739092ae39effa4a19f33d7f19346185" first=false agents=false byzantine=false canaries=yes times="2.313s 4.083s 4.125s 4.322s 4.658s 4.735s 5.231s 5.944s 6.27s 6.797s 7.865s 8.195s 8.326s 8.333s 8.433s 9.193s 9.377s 9.691s 10.046s 11.216s 12.113s 12.564s 12.574s 12.929s 12.994s 15.137s 15.355s 15.634s 16.051s 16.478s 16.758s 17.29s 17.47s 17.866s 17.947s 18.651s 18.975s 19.301s 19.611s 19.778s 19.963s" trash=0.24 closes=0.2 tokens=yes
  script 5 apps identity=3d73b9cf2051709037d67c973264236ce2a0353249e75d5b0f9663f087f91a41 space=8d3fa938d34b2ebc4546ea48d482d3374d471e7ff845f9798661a1a68f4033a6 apps="learn chat" role=member others="4dd94feca1e471d412817816929f7853739092ae39effa4a19f33d7f19346185 20c2427753a27e8d0fb814722247de2e8ba7bfd9ceb263001090341ac0be9ce0" first=false agents=false byzantine=false canaries=yes times="2.545s 2.969s 2.97s 3.107s 3.285s 3.782s 3.95s 3.963s 3.975s 4.205s 4.207s 4.208s 4.212s 4.851s 5.072s 5.158s 5.696s 5.951s 6.536s 7.185s 7.378s 7.952s 8.46s 8.596s 10.62s 10.78s 11.459s 12.17s 12.493s 12.495s 13.503s 13.627s 14.161s 15.256s 15.421s 15.794s 15.811s 15.981s 16.077s 16.332s 16.782s 17.033s 17.724s 18.568s 19.073s" trash=0.24 closes=0.2 tokens=yes
  fault tab-crash 3.60707371s 3.785358402s hosts=1
  fault tab-crash 7.09991132s 7.376679868s hosts=1
  fault tab-crash 8.627447784s 8.784315779s hosts=1
  fault tab-crash 5.383468479s 5.566626784s hosts=4
  fault tab-crash 7.117292543s 7.243935634s hosts=4
  fault tab-crash 9.897683911s 10.163542883s hosts=4
  fault bad-disk 8.721039388s 8.863848784s hosts=2 records=0.27 are=vanished
  fault bad-disk 10.158138302s 10.284540822s hosts=3 records=0.27 are=vanished
  fault hidden-tab 1.769055343s 8.522655343s hosts=1
  fault hidden-tab 2.398142833s 9.151742833s hosts=2
  fault hidden-tab 1.759199332s 8.512799332s hosts=5
  fault tab-crash 6.831988256s 7.323537797s hosts=2
  fault tab-crash 5.364828199s 5.559154237s hosts=3
  fault partition 6.06s 12.978s from=2 to=1,3-6
