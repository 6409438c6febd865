# convergence: a mention in a comment ends when its link is removed, not when the label is erased.
lgos-sim-plan: 1
seed: 403708185273595
nodes: 10
hosts: 3-10
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with convergence/hub-mentions: host 5 showed unread mentions in the messages [], not in [769da49c27b1] (request 25769803908, view_hub) (and 9 more; also violated: safety property convergence/hub-views, safety property convergence/invalid-requests-denied)"
  nodes: 10
  duration: 30s
  sample: 7.5s
  network:
    kind: fixed
    latency: 56ms
    jitter: 0.29
    loss: 0.01
    congestion: true
    transport: webrtc
  spaces:
    - project
  groups:
    - name: owners
      count: 2
      all: true
      role: owner
      device: laptop
    - name: people
      all: true
      role: member
      device: laptop
    - name: beacons
      count: 3
      all: true
      beacon: true
    - name: reserve
      count: 1
      all: true
      beacon: true
    - name: failing
      count: 1
      all: true
      beacon: true
  node:
    kernel: 6
    fanout: 2
    strategy: flood
    page: 16
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: linearizability
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  placements:
    - space: project
      "on":
        - beacons
        - failing
      beacons: 4
      spares:
        - reserve
      silence: 9.362s
  charters:
    - space: project
      resolver: seniority
      delegation: true
      retention: 15s
plan: |
  calm 30s
  end 1m51.203999975s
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
  script 8 collisions identity=a236cf62e0c410a7cb182b0ff0cf050cf5fd83e854e7e3f31c20b36d61d6a226 space=5beb984e848c2f18954b4779cb70038e364eb0d26e06d186a65e0380d37bc298 apps="links subscription" users="e2e62192a39e503612c79d84e8649454708cf7c32e52314d4bf2d3e4dd27ca11 e73af4e0c3bb65a89c5d7d48cd01526c91c2feffb3d021ced6a357c00377b348 2a0decc72e53b5c7caf308e6a645862aa11c2c794a9a784a6c2cd1a5eda2e89b 2ea2338c910a2716b627c04ec027f1cb99e8dd52499a15b483fdb2cc01d2d6ad a52103cb1bf7e38a2cd96717b5b5ed8ef805cd6de66e9b19af90af858d7b3645" common=15391515305038991982 together="9.089s 19.717s 29.316s" times="2.087s 4.403s 8.803s 9.089s 9.944s 11.403s 15.693s 18.755s 18.927s 19.274s 19.717s 19.868s 20.454s 22.196s 23.343s 25.433s 27.156s 28.604s 28.834s 29.316s 29.922s" release=6 final=0.5
  script 9 collisions identity=968daeb451b242cce05e36d92dd28b3fd5845a47a22de0891a88e49832ee62f7 space=5beb984e848c2f18954b4779cb70038e364eb0d26e06d186a65e0380d37bc298 apps="links subscription" users="e2e62192a39e503612c79d84e8649454708cf7c32e52314d4bf2d3e4dd27ca11 e73af4e0c3bb65a89c5d7d48cd01526c91c2feffb3d021ced6a357c00377b348 2a0decc72e53b5c7caf308e6a645862aa11c2c794a9a784a6c2cd1a5eda2e89b 2ea2338c910a2716b627c04ec027f1cb99e8dd52499a15b483fdb2cc01d2d6ad a52103cb1bf7e38a2cd96717b5b5ed8ef805cd6de66e9b19af90af858d7b3645" common=15391515305038991982 together="9.089s 19.717s 29.316s" times="2.507s 3.028s 9.089s 11.023s 11.638s 12.946s 14.289s 16.422s 16.731s 19.717s 20.047s 29.316s" release=6 final=0.5
  script 5 collisions identity=b624e1f0e2534a34f4ac538a640cecd23bbb564c5bd2abc239c834b86de515ec space=5beb984e848c2f18954b4779cb70038e364eb0d26e06d186a65e0380d37bc298 apps="links subscription" users="e2e62192a39e503612c79d84e8649454708cf7c32e52314d4bf2d3e4dd27ca11 e73af4e0c3bb65a89c5d7d48cd01526c91c2feffb3d021ced6a357c00377b348 2a0decc72e53b5c7caf308e6a645862aa11c2c794a9a784a6c2cd1a5eda2e89b 2ea2338c910a2716b627c04ec027f1cb99e8dd52499a15b483fdb2cc01d2d6ad a52103cb1bf7e38a2cd96717b5b5ed8ef805cd6de66e9b19af90af858d7b3645" common=15391515305038991982 together="9.089s 19.717s 29.316s" times="4.103s 5.439s 6.614s 8.431s 8.705s 9.089s 12.479s 14.867s 19.006s 19.717s 19.833s 24.014s 25.339s 25.787s 29.316s" release=6 final=0.5
  script 8 apps identity=a236cf62e0c410a7cb182b0ff0cf050cf5fd83e854e7e3f31c20b36d61d6a226 space=5beb984e848c2f18954b4779cb70038e364eb0d26e06d186a65e0380d37bc298 apps="editor subscription" role=owner others="e73af4e0c3bb65a89c5d7d48cd01526c91c2feffb3d021ced6a357c00377b348 2a0decc72e53b5c7caf308e6a645862aa11c2c794a9a784a6c2cd1a5eda2e89b 2ea2338c910a2716b627c04ec027f1cb99e8dd52499a15b483fdb2cc01d2d6ad a52103cb1bf7e38a2cd96717b5b5ed8ef805cd6de66e9b19af90af858d7b3645" first=true agents=false byzantine=false canaries=no times="2.178s 3.891s 5.563s 6.447s 8.385s 10.193s 12.527s 13.712s 14.724s 15.427s 18.092s 19.095s 19.857s 20.391s 24.858s" final=1 trash=0.32 erases=0.07 closes=0.2 curates=0.15 tokens=yes
  script 9 apps identity=968daeb451b242cce05e36d92dd28b3fd5845a47a22de0891a88e49832ee62f7 space=5beb984e848c2f18954b4779cb70038e364eb0d26e06d186a65e0380d37bc298 apps="editor subscription" role=owner others="2a0decc72e53b5c7caf308e6a645862aa11c2c794a9a784a6c2cd1a5eda2e89b 2ea2338c910a2716b627c04ec027f1cb99e8dd52499a15b483fdb2cc01d2d6ad a52103cb1bf7e38a2cd96717b5b5ed8ef805cd6de66e9b19af90af858d7b3645 e2e62192a39e503612c79d84e8649454708cf7c32e52314d4bf2d3e4dd27ca11" first=false agents=false byzantine=false canaries=no times="3.982s 4.933s 8.009s 9.313s 10.725s 11.911s 12.128s 16.654s 16.857s 17.825s 19.289s 21.437s 22.439s 22.52s 22.617s 22.672s 23.1s 25.245s 25.908s 28.026s 28.581s 29.158s" final=1 trash=0.32 erases=0.07 closes=0.2 curates=0.15 tokens=yes
  script 5 apps identity=b624e1f0e2534a34f4ac538a640cecd23bbb564c5bd2abc239c834b86de515ec space=5beb984e848c2f18954b4779cb70038e364eb0d26e06d186a65e0380d37bc298 apps="editor subscription" role=member others="e2e62192a39e503612c79d84e8649454708cf7c32e52314d4bf2d3e4dd27ca11 e73af4e0c3bb65a89c5d7d48cd01526c91c2feffb3d021ced6a357c00377b348 2a0decc72e53b5c7caf308e6a645862aa11c2c794a9a784a6c2cd1a5eda2e89b 2ea2338c910a2716b627c04ec027f1cb99e8dd52499a15b483fdb2cc01d2d6ad" first=false agents=false byzantine=false canaries=no times="2.05s 3.325s 3.363s 4.282s 5.201s 5.791s 5.871s 6.001s 6.485s 7.322s 9.274s 14.277s 15.364s 17.339s 17.363s 18.13s 19.302s 19.685s 20.354s 20.972s 21.675s 21.997s 23.549s 24.465s 24.497s 26.519s 26.891s 28.129s 28.151s 28.286s 28.829s 29.176s" final=1 trash=0.32 erases=0.07 closes=0.2 curates=0.15 tokens=yes
