# compute: a result counts for the user who signed the terms, whoever uses the device later.
lgos-sim-plan: 1
seed: 1897396878739279
nodes: 10
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 10
  duration: 16s
  sample: 4s
  network:
    kind: lognormal
    jitter: 0.17
    loss: 0.02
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
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: cheater
    - name: beacons
      count: 1
      all: true
      role: member
      beacon: true
      service: true
    - name: devices
      count: 1
      all: true
      role: member
      device: laptop
  work:
    - kind: tasks
      workers:
        - people
        - liars
      validators:
        - validators
      requesters:
        - owners
      tasks: 29
      size: 48
      verify:
        - validator
        - adaptive
        - spot-check
        - bisection
      quorum: 3
      steps: 8
      priorities:
        - 4
        - 9
      deadline: 1m0s
      lease: 3s
    - kind: collisions
      groups:
        - owners
        - people
      apps:
        - tasks
        - analyses
        - compute
      operations: 51
      shared:
        - shared
      final: 0.1
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - links
        - chat
      operations: 102
      agents: true
      erases: 0.15
      tokens: true
      final: 0.5
    - kind: finality
      groups:
        - owners
        - people
      operations: 7
    - kind: races
      groups:
        - owners
        - people
      operations: 20
      devices:
        - devices
  faults:
    - kind: partition
      groups:
        - liars
        - owners
      begin: 4.864s
      end: 7.177s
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
  tail: 4m0s
  durable_why: in so small a run, one restart of an author can cost most of the replies
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      retention: 15s
plan: |
  calm 16s
  end 4m16s
  sample 4s
  sample 8s
  sample 12s
  sample 16s
  sample 20s
  sample 24s
  sample 28s
  sample 32s
  sample 36s
  sample 40s
  sample 44s
  sample 48s
  sample 52s
  sample 56s
  sample 1m0s
  sample 1m4s
  sample 1m8s
  sample 1m12s
  sample 1m16s
  sample 1m20s
  sample 1m24s
  sample 1m28s
  sample 1m32s
  sample 1m36s
  sample 1m40s
  sample 1m44s
  sample 1m48s
  sample 1m52s
  sample 1m56s
  sample 2m0s
  sample 2m4s
  sample 2m8s
  sample 2m12s
  sample 2m16s
  sample 2m20s
  sample 2m24s
  sample 2m28s
  sample 2m32s
  sample 2m36s
  sample 2m40s
  sample 2m44s
  sample 2m51.761334149s
  sample 2m55.761334149s
  sample 3m3.761334149s
  sample 3m19.761334149s
  sample 3m51.761334149s
  script 8 tasks identity=5e9097d7da724e7e99554def90b85bad8f04d2e5af4941382f7dbbe32dde9f04 space=0d7f08468ed5c0d820ee75cebd58962ddfecd36d9457286ae74caee8e5c5b8ad role=worker validator=yes times=2.651s
  script 1 tasks identity=5dd293ffa1022d21bce5e2edd69a7e4ca7bf5b1662003c6b26d29f8088993faa space=0d7f08468ed5c0d820ee75cebd58962ddfecd36d9457286ae74caee8e5c5b8ad role=worker times=1.344s
  script 3 tasks identity=b3e9eef8b1c5a570825ac481ed82cd1da00eb8e944e499658eea16325c4ab9bb space=0d7f08468ed5c0d820ee75cebd58962ddfecd36d9457286ae74caee8e5c5b8ad role=worker times=1.387s
  script 10 tasks identity=d8b99fa03bbe9735f33bda6cb675417ce0c01c34bb41106278129f126ee0c280 space=0d7f08468ed5c0d820ee75cebd58962ddfecd36d9457286ae74caee8e5c5b8ad role=worker times=1.096s
  script 4 tasks identity=7fa13c68b73eb08d70d0b067a2782084fd823902805a97846572b20d1bb0043d space=0d7f08468ed5c0d820ee75cebd58962ddfecd36d9457286ae74caee8e5c5b8ad role=worker times=1.152s
  script 9 tasks identity=168929086db894cd52fb270f97b87fd51c8d7f903d3fdb33b061fca2e2e3bc0b space=0d7f08468ed5c0d820ee75cebd58962ddfecd36d9457286ae74caee8e5c5b8ad role=requester seed=7276f99df0adf0d3 kernels=pagerank.step size=48 verify="validator adaptive spot-check bisection" quorum=3 steps=8 priorities="4 9" deadline=60000 lease=3000 times="6.247s 6.513s 6.876s 7.089s 7.261s 7.591s 8.13s 8.245s 8.261s 8.476s 8.643s 8.65s 8.691s 9.119s 9.337s 9.807s 9.966s 10.302s 10.388s 10.468s 10.693s 10.864s 10.967s 11.182s 11.297s 11.372s 11.488s 11.554s 11.809s"
  script 9 collisions identity=168929086db894cd52fb270f97b87fd51c8d7f903d3fdb33b061fca2e2e3bc0b space=0d7f08468ed5c0d820ee75cebd58962ddfecd36d9457286ae74caee8e5c5b8ad apps="tasks analyses compute" users="e1811fcdd5eb9a5370545f398cbc2c686ef208d02b6b9665fb92438cc207835f 050b5eb27f13f1f9c93f9f76bd126f3634823056c60609fac0740651ea6ab4ae 5f2748d6490873ac26f77055cfa03d2f9fb9e864e35b8084bdb902e22b17f653 f6db36759c010b1cf2879a04a9fb09a38b2872d2a069f412e591628c31c1e2cd 8b5a0da7c3d9af0a3a9aa3a360453cba6072a24a1e06c5636d9fd55a445fc767 b42bf1cc8bb00e00f18912f9777aed6a3eeec650027eb18edda30a6b3b122c0c" common=17187327063991479366 together="3.525s 10.845s" times="2.238s 3.525s 3.684s 3.799s 3.938s 7.822s 8.228s 9.469s 10.239s 10.845s 14.291s 15.064s 15.065s" release=6 final=0.1
  script 1 collisions identity=5dd293ffa1022d21bce5e2edd69a7e4ca7bf5b1662003c6b26d29f8088993faa space=0d7f08468ed5c0d820ee75cebd58962ddfecd36d9457286ae74caee8e5c5b8ad apps="tasks analyses compute" users="e1811fcdd5eb9a5370545f398cbc2c686ef208d02b6b9665fb92438cc207835f 050b5eb27f13f1f9c93f9f76bd126f3634823056c60609fac0740651ea6ab4ae 5f2748d6490873ac26f77055cfa03d2f9fb9e864e35b8084bdb902e22b17f653 f6db36759c010b1cf2879a04a9fb09a38b2872d2a069f412e591628c31c1e2cd 8b5a0da7c3d9af0a3a9aa3a360453cba6072a24a1e06c5636d9fd55a445fc767 b42bf1cc8bb00e00f18912f9777aed6a3eeec650027eb18edda30a6b3b122c0c" common=17187327063991479366 together="3.525s 10.845s" times="3.525s 4.049s 4.677s 8.136s 10.845s 11.216s 14.142s 15.205s" release=6 final=0.1
  script 3 collisions identity=b3e9eef8b1c5a570825ac481ed82cd1da00eb8e944e499658eea16325c4ab9bb space=0d7f08468ed5c0d820ee75cebd58962ddfecd36d9457286ae74caee8e5c5b8ad apps="tasks analyses compute" users="e1811fcdd5eb9a5370545f398cbc2c686ef208d02b6b9665fb92438cc207835f 050b5eb27f13f1f9c93f9f76bd126f3634823056c60609fac0740651ea6ab4ae 5f2748d6490873ac26f77055cfa03d2f9fb9e864e35b8084bdb902e22b17f653 f6db36759c010b1cf2879a04a9fb09a38b2872d2a069f412e591628c31c1e2cd 8b5a0da7c3d9af0a3a9aa3a360453cba6072a24a1e06c5636d9fd55a445fc767 b42bf1cc8bb00e00f18912f9777aed6a3eeec650027eb18edda30a6b3b122c0c" common=17187327063991479366 together="3.525s 10.845s" times="3.525s 4.654s 6.876s 6.998s 10.011s 10.845s 12.33s 12.648s 15.791s" release=6 final=0.1
  script 10 collisions identity=d8b99fa03bbe9735f33bda6cb675417ce0c01c34bb41106278129f126ee0c280 space=0d7f08468ed5c0d820ee75cebd58962ddfecd36d9457286ae74caee8e5c5b8ad apps="tasks analyses compute" users="e1811fcdd5eb9a5370545f398cbc2c686ef208d02b6b9665fb92438cc207835f 050b5eb27f13f1f9c93f9f76bd126f3634823056c60609fac0740651ea6ab4ae 5f2748d6490873ac26f77055cfa03d2f9fb9e864e35b8084bdb902e22b17f653 f6db36759c010b1cf2879a04a9fb09a38b2872d2a069f412e591628c31c1e2cd 8b5a0da7c3d9af0a3a9aa3a360453cba6072a24a1e06c5636d9fd55a445fc767 b42bf1cc8bb00e00f18912f9777aed6a3eeec650027eb18edda30a6b3b122c0c" common=17187327063991479366 together="3.525s 10.845s" times="2.886s 3.525s 6.289s 6.921s 10.397s 10.845s" release=6 final=0.1
  script 5 collisions identity=7e72dbc0a00634655a64b49ab431e82a550abe82991d6fa4806b0ad22b8cefa9 space=0d7f08468ed5c0d820ee75cebd58962ddfecd36d9457286ae74caee8e5c5b8ad apps="tasks analyses compute" users="e1811fcdd5eb9a5370545f398cbc2c686ef208d02b6b9665fb92438cc207835f 050b5eb27f13f1f9c93f9f76bd126f3634823056c60609fac0740651ea6ab4ae 5f2748d6490873ac26f77055cfa03d2f9fb9e864e35b8084bdb902e22b17f653 f6db36759c010b1cf2879a04a9fb09a38b2872d2a069f412e591628c31c1e2cd 8b5a0da7c3d9af0a3a9aa3a360453cba6072a24a1e06c5636d9fd55a445fc767 b42bf1cc8bb00e00f18912f9777aed6a3eeec650027eb18edda30a6b3b122c0c" common=17187327063991479366 together="3.525s 10.845s" times="3.264s 3.525s 6.706s 10.687s 10.845s 13.658s 15.267s" release=6 final=0.1 visitors="168929086db894cd52fb270f97b87fd51c8d7f903d3fdb33b061fca2e2e3bc0b 5dd293ffa1022d21bce5e2edd69a7e4ca7bf5b1662003c6b26d29f8088993faa b3e9eef8b1c5a570825ac481ed82cd1da00eb8e944e499658eea16325c4ab9bb d8b99fa03bbe9735f33bda6cb675417ce0c01c34bb41106278129f126ee0c280"
  script 6 collisions identity=b797c7ff43ee52ab9f1a623983bf7a6853d3ebfdbe4115929fe802cfbdbc94c0 space=0d7f08468ed5c0d820ee75cebd58962ddfecd36d9457286ae74caee8e5c5b8ad apps="tasks analyses compute" users="e1811fcdd5eb9a5370545f398cbc2c686ef208d02b6b9665fb92438cc207835f 050b5eb27f13f1f9c93f9f76bd126f3634823056c60609fac0740651ea6ab4ae 5f2748d6490873ac26f77055cfa03d2f9fb9e864e35b8084bdb902e22b17f653 f6db36759c010b1cf2879a04a9fb09a38b2872d2a069f412e591628c31c1e2cd 8b5a0da7c3d9af0a3a9aa3a360453cba6072a24a1e06c5636d9fd55a445fc767 b42bf1cc8bb00e00f18912f9777aed6a3eeec650027eb18edda30a6b3b122c0c" common=17187327063991479366 together="3.525s 10.845s" times="2.271s 3.391s 3.525s 6.647s 7.462s 9.207s 10.845s 14.307s" release=6 final=0.1 visitors="168929086db894cd52fb270f97b87fd51c8d7f903d3fdb33b061fca2e2e3bc0b 5dd293ffa1022d21bce5e2edd69a7e4ca7bf5b1662003c6b26d29f8088993faa b3e9eef8b1c5a570825ac481ed82cd1da00eb8e944e499658eea16325c4ab9bb d8b99fa03bbe9735f33bda6cb675417ce0c01c34bb41106278129f126ee0c280"
  script 9 apps identity=168929086db894cd52fb270f97b87fd51c8d7f903d3fdb33b061fca2e2e3bc0b space=0d7f08468ed5c0d820ee75cebd58962ddfecd36d9457286ae74caee8e5c5b8ad apps="links chat" role=owner others="050b5eb27f13f1f9c93f9f76bd126f3634823056c60609fac0740651ea6ab4ae 5f2748d6490873ac26f77055cfa03d2f9fb9e864e35b8084bdb902e22b17f653 f6db36759c010b1cf2879a04a9fb09a38b2872d2a069f412e591628c31c1e2cd" first=true agents=true byzantine=false canaries=no times="2.612s 3.833s 4.341s 5.181s 5.47s 5.488s 6.728s 6.821s 7.374s 7.688s 8.405s 9.084s 9.209s 9.566s 10.507s 10.682s 11.722s 13.206s 13.945s 14.125s 14.327s 14.662s 14.977s 15.203s 15.54s 15.756s" final=0.5 erases=0.15 tokens=yes
  script 1 apps identity=5dd293ffa1022d21bce5e2edd69a7e4ca7bf5b1662003c6b26d29f8088993faa space=0d7f08468ed5c0d820ee75cebd58962ddfecd36d9457286ae74caee8e5c5b8ad apps="links chat" role=member others="5f2748d6490873ac26f77055cfa03d2f9fb9e864e35b8084bdb902e22b17f653 f6db36759c010b1cf2879a04a9fb09a38b2872d2a069f412e591628c31c1e2cd e1811fcdd5eb9a5370545f398cbc2c686ef208d02b6b9665fb92438cc207835f" first=false agents=true byzantine=false canaries=no times="3.16s 3.21s 4.048s 4.062s 4.941s 5.125s 5.752s 6.843s 7.405s 7.571s 7.799s 8.604s 11.264s 11.336s 11.35s 11.391s 12.128s 13.373s 13.388s 13.975s 13.985s 13.988s 15.788s" final=0.5 erases=0.15 tokens=yes
  script 3 apps identity=b3e9eef8b1c5a570825ac481ed82cd1da00eb8e944e499658eea16325c4ab9bb space=0d7f08468ed5c0d820ee75cebd58962ddfecd36d9457286ae74caee8e5c5b8ad apps="links chat" role=member others="f6db36759c010b1cf2879a04a9fb09a38b2872d2a069f412e591628c31c1e2cd e1811fcdd5eb9a5370545f398cbc2c686ef208d02b6b9665fb92438cc207835f 050b5eb27f13f1f9c93f9f76bd126f3634823056c60609fac0740651ea6ab4ae" first=false agents=true byzantine=false canaries=no times="2.271s 2.605s 3.714s 3.777s 4.257s 5.016s 6.265s 6.525s 6.758s 6.794s 7.179s 7.806s 8.038s 8.797s 8.845s 9.156s 9.409s 10.127s 10.916s 11.867s 12.973s 13.889s 14.88s 14.88s 15.151s 15.279s 15.287s 15.559s" final=0.5 erases=0.15 tokens=yes
  script 10 apps identity=d8b99fa03bbe9735f33bda6cb675417ce0c01c34bb41106278129f126ee0c280 space=0d7f08468ed5c0d820ee75cebd58962ddfecd36d9457286ae74caee8e5c5b8ad apps="links chat" role=member others="e1811fcdd5eb9a5370545f398cbc2c686ef208d02b6b9665fb92438cc207835f 050b5eb27f13f1f9c93f9f76bd126f3634823056c60609fac0740651ea6ab4ae 5f2748d6490873ac26f77055cfa03d2f9fb9e864e35b8084bdb902e22b17f653" first=false agents=true byzantine=false canaries=no times="2.183s 2.589s 2.771s 3.438s 3.568s 4.855s 5.184s 5.189s 5.195s 5.358s 5.557s 5.621s 6.631s 6.738s 7.069s 9.748s 11.846s 12.273s 12.489s 12.815s 12.92s 13.403s 13.829s 15.419s 15.96s" final=0.5 erases=0.15 tokens=yes
  script 9 finality identity=168929086db894cd52fb270f97b87fd51c8d7f903d3fdb33b061fca2e2e3bc0b space=0d7f08468ed5c0d820ee75cebd58962ddfecd36d9457286ae74caee8e5c5b8ad times=10.629s
  script 1 finality identity=5dd293ffa1022d21bce5e2edd69a7e4ca7bf5b1662003c6b26d29f8088993faa space=0d7f08468ed5c0d820ee75cebd58962ddfecd36d9457286ae74caee8e5c5b8ad times="5.392s 12.011s 12.188s"
  script 3 finality identity=b3e9eef8b1c5a570825ac481ed82cd1da00eb8e944e499658eea16325c4ab9bb space=0d7f08468ed5c0d820ee75cebd58962ddfecd36d9457286ae74caee8e5c5b8ad times="5.852s 12.983s"
  script 10 finality identity=d8b99fa03bbe9735f33bda6cb675417ce0c01c34bb41106278129f126ee0c280 space=0d7f08468ed5c0d820ee75cebd58962ddfecd36d9457286ae74caee8e5c5b8ad times=12.376s
  script 9 races identity=168929086db894cd52fb270f97b87fd51c8d7f903d3fdb33b061fca2e2e3bc0b space=0d7f08468ed5c0d820ee75cebd58962ddfecd36d9457286ae74caee8e5c5b8ad release=6 within=5ms spare=12.8s peers="1 3 10" devices=7 times="2.593s 3.582s 5.754s 6.19s 14.552s"
  script 1 races identity=5dd293ffa1022d21bce5e2edd69a7e4ca7bf5b1662003c6b26d29f8088993faa space=0d7f08468ed5c0d820ee75cebd58962ddfecd36d9457286ae74caee8e5c5b8ad release=6 within=5ms spare=12.8s peers="3 10 9" devices=7 times="4.412s 6.755s 8.602s 8.693s 15.156s"
  script 3 races identity=b3e9eef8b1c5a570825ac481ed82cd1da00eb8e944e499658eea16325c4ab9bb space=0d7f08468ed5c0d820ee75cebd58962ddfecd36d9457286ae74caee8e5c5b8ad release=6 within=5ms spare=12.8s peers="10 9 1" devices=7 times="4.746s 5.63s 11.221s 11.399s 11.952s 14.085s 14.164s"
  script 10 races identity=d8b99fa03bbe9735f33bda6cb675417ce0c01c34bb41106278129f126ee0c280 space=0d7f08468ed5c0d820ee75cebd58962ddfecd36d9457286ae74caee8e5c5b8ad release=6 within=5ms spare=12.8s peers="9 1 3" devices=7 times="8.578s 11.95s 12.98s"
  script 7 races identity=c05668b54992bce66b8df61ec9e67f8aed5369575cde95f1d4be60a201d82e71 space=0d7f08468ed5c0d820ee75cebd58962ddfecd36d9457286ae74caee8e5c5b8ad
  fault partition 4.864s 7.177s from=4,9 to=1-3,5-8,10
