# reconciliation: a pull may wait while its link carries the pull of another space.
lgos-sim-plan: 1
seed: 3746543548015801
nodes: 10
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 10
  duration: 16s
  sample: 4s
  network:
    kind: regions
    jitter: 0.37
    loss: 0.02
    bandwidth: true
    congestion: true
    transport: webrtc
  spaces:
    - project
    - lobby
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
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: flooder
  work:
    - kind: collisions
      groups:
        - owners
        - people
      apps:
        - editor
        - ingestion
        - graph
      operations: 41
      shared:
        - shared
    - kind: coediting
      groups:
        - owners
        - people
      operations: 35
    - kind: tasks
      workers:
        - people
      validators:
        - validators
      requesters:
        - owners
      tasks: 26
      burst: 1
      kernels:
        - analyze_priorities
        - analyze_reach
        - analyze_components
      verify:
        - quorum
        - bisection
      quorum: 3
      priorities:
        - 0
        - 4
      deadline: 1m0s
      lease: 3s
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - goals
        - messenger
        - ingest
      operations: 141
      agents: true
      trash: 0.38
      closes: 0.2
      assigns: 0.15
      tokens: true
    - kind: races
      groups:
        - owners
        - people
      operations: 37
  faults:
    - kind: offline
      groups:
        - shared
        - owners
      begin: 8.211s
      end: 9.951s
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
  durable_why: in so small a run, one restart of an author can cost most of the replies
  charters:
    - space: project
      retention: 1m0s
    - space: lobby
      retention: 1m0s
plan: |
  calm 16s
  end 1m54.0515s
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
  script 2 collisions identity=3e031368405586e4338c6cf2be88af5dc3f9036caa8920846c05a1a1c527478d space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c apps="editor ingestion graph" users="300d936cc51eaf8f14571bc0998662094af868235b37965908779a079e4aec48 9ff254cf8be277c37577e22d8c6438217154ae7aa43b2a024a06c53af7228db6 7f57cce72d8926cf8938bc3893cf22df8951385a2577c32f3b70c1bc8404d82d 7fb8513304e7961df3bd3c76fa745e091a7a02420e59ddb037cdf9838a419b74 8a6babacd82764fae0e05f98ad016cbbdada6bccbb4af81024379f6faedc5e45 fe6028119915b017454e4aa2e6f753231db3cdca73121999e844d56db4ee77a4 3d1f8d1d72a4d2f48a254b1e4080a46d59a24bd766fc68ee09554a51d9d9153a d99dea54faa041ea28b1f9b24cb3a4cdd62e398dc85b2071d14953434163c37c" common=18362353184661522312 together=7.713s times="7.578s 7.713s 8.074s 8.901s 9.38s 13.255s" release=6
  script 7 collisions identity=b836d5ea72e2edde1b04e53f159fdb370d444a4cf1cc872548806c5e1b7ef5cf space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c apps="editor ingestion graph" users="300d936cc51eaf8f14571bc0998662094af868235b37965908779a079e4aec48 9ff254cf8be277c37577e22d8c6438217154ae7aa43b2a024a06c53af7228db6 7f57cce72d8926cf8938bc3893cf22df8951385a2577c32f3b70c1bc8404d82d 7fb8513304e7961df3bd3c76fa745e091a7a02420e59ddb037cdf9838a419b74 8a6babacd82764fae0e05f98ad016cbbdada6bccbb4af81024379f6faedc5e45 fe6028119915b017454e4aa2e6f753231db3cdca73121999e844d56db4ee77a4 3d1f8d1d72a4d2f48a254b1e4080a46d59a24bd766fc68ee09554a51d9d9153a d99dea54faa041ea28b1f9b24cb3a4cdd62e398dc85b2071d14953434163c37c" common=18362353184661522312 together=7.713s times="3.386s 7.255s 7.713s 9.878s" release=6
  script 4 collisions identity=ac422b16859594f1007e854084a6779402b1465d592d3bc2493fd317adc8bda9 space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c apps="editor ingestion graph" users="300d936cc51eaf8f14571bc0998662094af868235b37965908779a079e4aec48 9ff254cf8be277c37577e22d8c6438217154ae7aa43b2a024a06c53af7228db6 7f57cce72d8926cf8938bc3893cf22df8951385a2577c32f3b70c1bc8404d82d 7fb8513304e7961df3bd3c76fa745e091a7a02420e59ddb037cdf9838a419b74 8a6babacd82764fae0e05f98ad016cbbdada6bccbb4af81024379f6faedc5e45 fe6028119915b017454e4aa2e6f753231db3cdca73121999e844d56db4ee77a4 3d1f8d1d72a4d2f48a254b1e4080a46d59a24bd766fc68ee09554a51d9d9153a d99dea54faa041ea28b1f9b24cb3a4cdd62e398dc85b2071d14953434163c37c" common=18362353184661522312 together=7.713s times="3.694s 3.934s 7.713s 7.949s 10.441s 13.312s 13.742s" release=6
  script 5 collisions identity=d945146cd12a48ab10dbad77aee88647d62e3692998b70af802fadefc95b7161 space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c apps="editor ingestion graph" users="300d936cc51eaf8f14571bc0998662094af868235b37965908779a079e4aec48 9ff254cf8be277c37577e22d8c6438217154ae7aa43b2a024a06c53af7228db6 7f57cce72d8926cf8938bc3893cf22df8951385a2577c32f3b70c1bc8404d82d 7fb8513304e7961df3bd3c76fa745e091a7a02420e59ddb037cdf9838a419b74 8a6babacd82764fae0e05f98ad016cbbdada6bccbb4af81024379f6faedc5e45 fe6028119915b017454e4aa2e6f753231db3cdca73121999e844d56db4ee77a4 3d1f8d1d72a4d2f48a254b1e4080a46d59a24bd766fc68ee09554a51d9d9153a d99dea54faa041ea28b1f9b24cb3a4cdd62e398dc85b2071d14953434163c37c" common=18362353184661522312 together=7.713s times="6.544s 7.537s 7.713s 10.589s 13.88s 14.599s" release=6
  script 6 collisions identity=6aa0d402691ffaf496e24ac1adea5dc26c1585b3440a2a9a6a16d4dac10a9958 space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c apps="editor ingestion graph" users="300d936cc51eaf8f14571bc0998662094af868235b37965908779a079e4aec48 9ff254cf8be277c37577e22d8c6438217154ae7aa43b2a024a06c53af7228db6 7f57cce72d8926cf8938bc3893cf22df8951385a2577c32f3b70c1bc8404d82d 7fb8513304e7961df3bd3c76fa745e091a7a02420e59ddb037cdf9838a419b74 8a6babacd82764fae0e05f98ad016cbbdada6bccbb4af81024379f6faedc5e45 fe6028119915b017454e4aa2e6f753231db3cdca73121999e844d56db4ee77a4 3d1f8d1d72a4d2f48a254b1e4080a46d59a24bd766fc68ee09554a51d9d9153a d99dea54faa041ea28b1f9b24cb3a4cdd62e398dc85b2071d14953434163c37c" common=18362353184661522312 together=7.713s times="7.058s 7.713s 13.181s" release=6
  script 10 collisions identity=bf845286487fac2e5354770c1f77be14da113dab0de942e1050dfac80109aaf4 space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c apps="editor ingestion graph" users="300d936cc51eaf8f14571bc0998662094af868235b37965908779a079e4aec48 9ff254cf8be277c37577e22d8c6438217154ae7aa43b2a024a06c53af7228db6 7f57cce72d8926cf8938bc3893cf22df8951385a2577c32f3b70c1bc8404d82d 7fb8513304e7961df3bd3c76fa745e091a7a02420e59ddb037cdf9838a419b74 8a6babacd82764fae0e05f98ad016cbbdada6bccbb4af81024379f6faedc5e45 fe6028119915b017454e4aa2e6f753231db3cdca73121999e844d56db4ee77a4 3d1f8d1d72a4d2f48a254b1e4080a46d59a24bd766fc68ee09554a51d9d9153a d99dea54faa041ea28b1f9b24cb3a4cdd62e398dc85b2071d14953434163c37c" common=18362353184661522312 together=7.713s times="5.674s 7.618s 7.713s 8.695s" release=6
  script 3 collisions identity=f8eb9bb8df94743a7f89e3ed656a14fc7c50bac7cc28c10de46da942ec3bd048 space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c apps="editor ingestion graph" users="300d936cc51eaf8f14571bc0998662094af868235b37965908779a079e4aec48 9ff254cf8be277c37577e22d8c6438217154ae7aa43b2a024a06c53af7228db6 7f57cce72d8926cf8938bc3893cf22df8951385a2577c32f3b70c1bc8404d82d 7fb8513304e7961df3bd3c76fa745e091a7a02420e59ddb037cdf9838a419b74 8a6babacd82764fae0e05f98ad016cbbdada6bccbb4af81024379f6faedc5e45 fe6028119915b017454e4aa2e6f753231db3cdca73121999e844d56db4ee77a4 3d1f8d1d72a4d2f48a254b1e4080a46d59a24bd766fc68ee09554a51d9d9153a d99dea54faa041ea28b1f9b24cb3a4cdd62e398dc85b2071d14953434163c37c" common=18362353184661522312 together=7.713s times="5.484s 7.288s 7.713s 8.614s 8.867s" release=6 visitors="3e031368405586e4338c6cf2be88af5dc3f9036caa8920846c05a1a1c527478d b836d5ea72e2edde1b04e53f159fdb370d444a4cf1cc872548806c5e1b7ef5cf ac422b16859594f1007e854084a6779402b1465d592d3bc2493fd317adc8bda9 d945146cd12a48ab10dbad77aee88647d62e3692998b70af802fadefc95b7161 6aa0d402691ffaf496e24ac1adea5dc26c1585b3440a2a9a6a16d4dac10a9958 bf845286487fac2e5354770c1f77be14da113dab0de942e1050dfac80109aaf4"
  script 9 collisions identity=bc96b4435621d29c830eae3c3178ac3c2bbc713e26ea786e95f09c86a1594ea3 space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c apps="editor ingestion graph" users="300d936cc51eaf8f14571bc0998662094af868235b37965908779a079e4aec48 9ff254cf8be277c37577e22d8c6438217154ae7aa43b2a024a06c53af7228db6 7f57cce72d8926cf8938bc3893cf22df8951385a2577c32f3b70c1bc8404d82d 7fb8513304e7961df3bd3c76fa745e091a7a02420e59ddb037cdf9838a419b74 8a6babacd82764fae0e05f98ad016cbbdada6bccbb4af81024379f6faedc5e45 fe6028119915b017454e4aa2e6f753231db3cdca73121999e844d56db4ee77a4 3d1f8d1d72a4d2f48a254b1e4080a46d59a24bd766fc68ee09554a51d9d9153a d99dea54faa041ea28b1f9b24cb3a4cdd62e398dc85b2071d14953434163c37c" common=18362353184661522312 together=7.713s times="3.379s 7.343s 7.445s 7.713s" release=6 visitors="3e031368405586e4338c6cf2be88af5dc3f9036caa8920846c05a1a1c527478d b836d5ea72e2edde1b04e53f159fdb370d444a4cf1cc872548806c5e1b7ef5cf ac422b16859594f1007e854084a6779402b1465d592d3bc2493fd317adc8bda9 d945146cd12a48ab10dbad77aee88647d62e3692998b70af802fadefc95b7161 6aa0d402691ffaf496e24ac1adea5dc26c1585b3440a2a9a6a16d4dac10a9958 bf845286487fac2e5354770c1f77be14da113dab0de942e1050dfac80109aaf4"
  script 2 coediting identity=3e031368405586e4338c6cf2be88af5dc3f9036caa8920846c05a1a1c527478d space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c role=owner first=true byzantine=false canaries=no times="2.783s 3.251s 3.517s 3.845s 5.69s 9.063s 10.264s 11.955s 12.176s 12.577s" moves=""
  script 7 coediting identity=b836d5ea72e2edde1b04e53f159fdb370d444a4cf1cc872548806c5e1b7ef5cf space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c role=owner first=false byzantine=false canaries=no times="5.741s 5.802s 6.465s" moves=""
  script 4 coediting identity=ac422b16859594f1007e854084a6779402b1465d592d3bc2493fd317adc8bda9 space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c role=member first=false byzantine=false canaries=no times="3.434s 8.996s 10.57s 13.703s 15.849s 15.974s" moves=""
  script 5 coediting identity=d945146cd12a48ab10dbad77aee88647d62e3692998b70af802fadefc95b7161 space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c role=member first=false byzantine=false canaries=no times="2.145s 2.44s 5.057s 9.445s 10.799s 11.341s 12.864s" moves=""
  script 6 coediting identity=6aa0d402691ffaf496e24ac1adea5dc26c1585b3440a2a9a6a16d4dac10a9958 space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c role=member first=false byzantine=false canaries=no times="4.723s 12.754s 13.445s" moves=""
  script 10 coediting identity=bf845286487fac2e5354770c1f77be14da113dab0de942e1050dfac80109aaf4 space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c role=member first=false byzantine=false canaries=no times="5.102s 5.364s 6.361s 7.855s 10.291s 11.714s" moves=""
  script 1 tasks identity=4210d24cf9c48699cc1e15211cc849f3e5e15b14035a0269cbd48e0bfdaca5d4 space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c role=worker validator=yes times=2.958s
  script 1 tasks identity=4210d24cf9c48699cc1e15211cc849f3e5e15b14035a0269cbd48e0bfdaca5d4 space=9633081fff8535e2e78eeeedae3127dcfdd61983b0831ccc3b88cb39b190ada3 role=worker validator=yes times=1.777s
  script 4 tasks identity=ac422b16859594f1007e854084a6779402b1465d592d3bc2493fd317adc8bda9 space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c role=worker times=1.689s
  script 4 tasks identity=ac422b16859594f1007e854084a6779402b1465d592d3bc2493fd317adc8bda9 space=9633081fff8535e2e78eeeedae3127dcfdd61983b0831ccc3b88cb39b190ada3 role=worker times=2.992s
  script 5 tasks identity=d945146cd12a48ab10dbad77aee88647d62e3692998b70af802fadefc95b7161 space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c role=worker times=2.024s
  script 5 tasks identity=d945146cd12a48ab10dbad77aee88647d62e3692998b70af802fadefc95b7161 space=9633081fff8535e2e78eeeedae3127dcfdd61983b0831ccc3b88cb39b190ada3 role=worker times=1.347s
  script 6 tasks identity=6aa0d402691ffaf496e24ac1adea5dc26c1585b3440a2a9a6a16d4dac10a9958 space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c role=worker times=2.801s
  script 6 tasks identity=6aa0d402691ffaf496e24ac1adea5dc26c1585b3440a2a9a6a16d4dac10a9958 space=9633081fff8535e2e78eeeedae3127dcfdd61983b0831ccc3b88cb39b190ada3 role=worker times=2.354s
  script 10 tasks identity=bf845286487fac2e5354770c1f77be14da113dab0de942e1050dfac80109aaf4 space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c role=worker times=2.65s
  script 10 tasks identity=bf845286487fac2e5354770c1f77be14da113dab0de942e1050dfac80109aaf4 space=9633081fff8535e2e78eeeedae3127dcfdd61983b0831ccc3b88cb39b190ada3 role=worker times=1.665s
  script 2 tasks identity=3e031368405586e4338c6cf2be88af5dc3f9036caa8920846c05a1a1c527478d space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c role=requester seed=e3a9220dac54526c kernels="analyze_priorities analyze_reach analyze_components" size=16 verify="quorum bisection" quorum=3 priorities="0 4" deadline=60000 lease=3000 times="6.238s 7.074s 7.634s 9.319s 9.535s 10.282s"
  script 2 tasks identity=3e031368405586e4338c6cf2be88af5dc3f9036caa8920846c05a1a1c527478d space=9633081fff8535e2e78eeeedae3127dcfdd61983b0831ccc3b88cb39b190ada3 role=requester seed=d62fda8ae7402468 kernels="analyze_priorities analyze_reach analyze_components" size=16 verify="quorum bisection" quorum=3 priorities="0 4" deadline=60000 lease=3000 times=8.844s
  script 7 tasks identity=b836d5ea72e2edde1b04e53f159fdb370d444a4cf1cc872548806c5e1b7ef5cf space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c role=requester seed=902d149fc3a45309 kernels="analyze_priorities analyze_reach analyze_components" size=16 verify="quorum bisection" quorum=3 priorities="0 4" deadline=60000 lease=3000 times="7.948s 8.041s 8.089s 8.395s 8.99s 9.601s 9.849s 10.626s 11.183s 11.242s"
  script 7 tasks identity=b836d5ea72e2edde1b04e53f159fdb370d444a4cf1cc872548806c5e1b7ef5cf space=9633081fff8535e2e78eeeedae3127dcfdd61983b0831ccc3b88cb39b190ada3 role=requester seed=407f9ea5bbed55f kernels="analyze_priorities analyze_reach analyze_components" size=16 verify="quorum bisection" quorum=3 priorities="0 4" deadline=60000 lease=3000 times="6.245s 7.834s 8.308s 8.392s 8.869s 9.957s 10.669s 10.804s 11.682s"
  script 2 apps identity=3e031368405586e4338c6cf2be88af5dc3f9036caa8920846c05a1a1c527478d space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c apps="goals messenger ingest" role=owner others="9ff254cf8be277c37577e22d8c6438217154ae7aa43b2a024a06c53af7228db6 7f57cce72d8926cf8938bc3893cf22df8951385a2577c32f3b70c1bc8404d82d 7fb8513304e7961df3bd3c76fa745e091a7a02420e59ddb037cdf9838a419b74 8a6babacd82764fae0e05f98ad016cbbdada6bccbb4af81024379f6faedc5e45 fe6028119915b017454e4aa2e6f753231db3cdca73121999e844d56db4ee77a4" first=true agents=true byzantine=false canaries=no times="2.228s 2.321s 3.125s 3.488s 3.592s 3.881s 4.183s 4.634s 5.587s 6.303s 8.618s 8.659s 8.808s 9.451s 10.319s 11.131s 11.381s 11.396s 13.225s 13.608s 13.908s 13.998s 14.074s 14.32s 14.407s 15.076s 15.387s 15.579s 15.659s 15.717s" trash=0.38 closes=0.2 assigns=0.15 tokens=yes
  script 7 apps identity=b836d5ea72e2edde1b04e53f159fdb370d444a4cf1cc872548806c5e1b7ef5cf space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c apps="goals messenger ingest" role=owner others="7f57cce72d8926cf8938bc3893cf22df8951385a2577c32f3b70c1bc8404d82d 7fb8513304e7961df3bd3c76fa745e091a7a02420e59ddb037cdf9838a419b74 8a6babacd82764fae0e05f98ad016cbbdada6bccbb4af81024379f6faedc5e45 fe6028119915b017454e4aa2e6f753231db3cdca73121999e844d56db4ee77a4 300d936cc51eaf8f14571bc0998662094af868235b37965908779a079e4aec48" first=false agents=true byzantine=false canaries=no times="2.116s 2.648s 2.722s 2.899s 2.919s 3.569s 3.658s 3.729s 4.181s 5.102s 5.799s 5.872s 6.079s 6.523s 7.045s 7.527s 8.577s 9.004s 9.235s 9.273s 9.282s 10.352s 11.517s 11.91s 13.447s 14.266s 14.91s 14.992s 15.322s 15.588s 15.603s" trash=0.38 closes=0.2 assigns=0.15 tokens=yes
  script 4 apps identity=ac422b16859594f1007e854084a6779402b1465d592d3bc2493fd317adc8bda9 space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c apps="goals messenger ingest" role=member others="7fb8513304e7961df3bd3c76fa745e091a7a02420e59ddb037cdf9838a419b74 8a6babacd82764fae0e05f98ad016cbbdada6bccbb4af81024379f6faedc5e45 fe6028119915b017454e4aa2e6f753231db3cdca73121999e844d56db4ee77a4 300d936cc51eaf8f14571bc0998662094af868235b37965908779a079e4aec48 9ff254cf8be277c37577e22d8c6438217154ae7aa43b2a024a06c53af7228db6" first=false agents=true byzantine=false canaries=no times="2.558s 2.574s 2.862s 3.204s 3.337s 4.287s 5.232s 6.52s 6.793s 8.638s 10.184s 10.191s 10.729s 11.302s 11.669s 11.817s 11.943s 13.629s 14.223s 15.257s 15.943s" trash=0.38 closes=0.2 assigns=0.15 tokens=yes
  script 5 apps identity=d945146cd12a48ab10dbad77aee88647d62e3692998b70af802fadefc95b7161 space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c apps="goals messenger ingest" role=member others="8a6babacd82764fae0e05f98ad016cbbdada6bccbb4af81024379f6faedc5e45 fe6028119915b017454e4aa2e6f753231db3cdca73121999e844d56db4ee77a4 300d936cc51eaf8f14571bc0998662094af868235b37965908779a079e4aec48 9ff254cf8be277c37577e22d8c6438217154ae7aa43b2a024a06c53af7228db6 7f57cce72d8926cf8938bc3893cf22df8951385a2577c32f3b70c1bc8404d82d" first=false agents=true byzantine=false canaries=no times="2.749s 2.836s 3.413s 4.297s 4.8s 5.071s 6.051s 6.134s 7.037s 7.282s 7.943s 9.628s 9.652s 10.15s 10.218s 12.251s 12.716s 12.744s 14.27s 14.508s 15.959s" trash=0.38 closes=0.2 assigns=0.15 tokens=yes
  script 6 apps identity=6aa0d402691ffaf496e24ac1adea5dc26c1585b3440a2a9a6a16d4dac10a9958 space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c apps="goals messenger ingest" role=member others="fe6028119915b017454e4aa2e6f753231db3cdca73121999e844d56db4ee77a4 300d936cc51eaf8f14571bc0998662094af868235b37965908779a079e4aec48 9ff254cf8be277c37577e22d8c6438217154ae7aa43b2a024a06c53af7228db6 7f57cce72d8926cf8938bc3893cf22df8951385a2577c32f3b70c1bc8404d82d 7fb8513304e7961df3bd3c76fa745e091a7a02420e59ddb037cdf9838a419b74" first=false agents=true byzantine=false canaries=no times="2.009s 2.418s 2.991s 3.969s 5.395s 5.815s 6.823s 6.869s 7.479s 8.351s 10.912s 11.441s 11.861s 12.815s 13.111s 13.406s 14.178s 15.458s" trash=0.38 closes=0.2 assigns=0.15 tokens=yes
  script 10 apps identity=bf845286487fac2e5354770c1f77be14da113dab0de942e1050dfac80109aaf4 space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c apps="goals messenger ingest" role=member others="300d936cc51eaf8f14571bc0998662094af868235b37965908779a079e4aec48 9ff254cf8be277c37577e22d8c6438217154ae7aa43b2a024a06c53af7228db6 7f57cce72d8926cf8938bc3893cf22df8951385a2577c32f3b70c1bc8404d82d 7fb8513304e7961df3bd3c76fa745e091a7a02420e59ddb037cdf9838a419b74 8a6babacd82764fae0e05f98ad016cbbdada6bccbb4af81024379f6faedc5e45" first=false agents=true byzantine=false canaries=no times="2.058s 2.252s 2.454s 3.161s 3.263s 5.151s 6.069s 6.916s 7.097s 7.208s 7.799s 8.068s 8.649s 9.795s 11.296s 13.855s 14.218s 14.826s 15.48s 15.509s" trash=0.38 closes=0.2 assigns=0.15 tokens=yes
  script 2 races identity=3e031368405586e4338c6cf2be88af5dc3f9036caa8920846c05a1a1c527478d space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c release=6 within=5ms spare=12.8s peers="7 4 5 6 10" devices="" times="4.617s 8.86s 9.023s"
  script 2 races identity=3e031368405586e4338c6cf2be88af5dc3f9036caa8920846c05a1a1c527478d space=9633081fff8535e2e78eeeedae3127dcfdd61983b0831ccc3b88cb39b190ada3 release=6 within=5ms spare=12.8s peers="7 4 5 6 10" devices="" times="4.617s 8.86s 9.023s"
  script 7 races identity=b836d5ea72e2edde1b04e53f159fdb370d444a4cf1cc872548806c5e1b7ef5cf space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c release=6 within=5ms spare=12.8s peers="4 5 6 10 2" devices="" times="4.781s 7.675s 8.738s 11.167s 14.227s 15.285s"
  script 7 races identity=b836d5ea72e2edde1b04e53f159fdb370d444a4cf1cc872548806c5e1b7ef5cf space=9633081fff8535e2e78eeeedae3127dcfdd61983b0831ccc3b88cb39b190ada3 release=6 within=5ms spare=12.8s peers="4 5 6 10 2" devices="" times="4.781s 7.675s 8.738s 11.167s 14.227s 15.285s"
  script 4 races identity=ac422b16859594f1007e854084a6779402b1465d592d3bc2493fd317adc8bda9 space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c release=6 within=5ms spare=12.8s peers="5 6 10 2 7" devices="" times="2.187s 4.1s 5.23s 9.692s 14.396s"
  script 4 races identity=ac422b16859594f1007e854084a6779402b1465d592d3bc2493fd317adc8bda9 space=9633081fff8535e2e78eeeedae3127dcfdd61983b0831ccc3b88cb39b190ada3 release=6 within=5ms spare=12.8s peers="5 6 10 2 7" devices="" times="2.187s 4.1s 5.23s 9.692s 14.396s"
  script 5 races identity=d945146cd12a48ab10dbad77aee88647d62e3692998b70af802fadefc95b7161 space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c release=6 within=5ms spare=12.8s peers="6 10 2 7 4" devices="" times="7.87s 9.061s 12.041s 12.694s 13.528s 13.919s 15.324s"
  script 5 races identity=d945146cd12a48ab10dbad77aee88647d62e3692998b70af802fadefc95b7161 space=9633081fff8535e2e78eeeedae3127dcfdd61983b0831ccc3b88cb39b190ada3 release=6 within=5ms spare=12.8s peers="6 10 2 7 4" devices="" times="7.87s 9.061s 12.041s 12.694s 13.528s 13.919s 15.324s"
  script 6 races identity=6aa0d402691ffaf496e24ac1adea5dc26c1585b3440a2a9a6a16d4dac10a9958 space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c release=6 within=5ms spare=12.8s peers="10 2 7 4 5" devices="" times="2.841s 3.334s 3.883s 4.47s 4.48s 7.013s 8.05s 8.665s 8.767s 9.566s"
  script 6 races identity=6aa0d402691ffaf496e24ac1adea5dc26c1585b3440a2a9a6a16d4dac10a9958 space=9633081fff8535e2e78eeeedae3127dcfdd61983b0831ccc3b88cb39b190ada3 release=6 within=5ms spare=12.8s peers="10 2 7 4 5" devices="" times="2.841s 3.334s 3.883s 4.47s 4.48s 7.013s 8.05s 8.665s 8.767s 9.566s"
  script 10 races identity=bf845286487fac2e5354770c1f77be14da113dab0de942e1050dfac80109aaf4 space=9da78ce9e5f8d2fe124e740888a57d5c83fef8e13aec89d5fc42f2181b19932c release=6 within=5ms spare=12.8s peers="2 7 4 5 6" devices="" times="3.749s 4.551s 6.133s 13.111s 14.122s 15.902s"
  script 10 races identity=bf845286487fac2e5354770c1f77be14da113dab0de942e1050dfac80109aaf4 space=9633081fff8535e2e78eeeedae3127dcfdd61983b0831ccc3b88cb39b190ada3 release=6 within=5ms spare=12.8s peers="2 7 4 5 6" devices="" times="3.749s 4.551s 6.133s 13.111s 14.122s 15.902s"
  fault offline 8.211s 9.951s from=2-3,7,9 to=1-10
