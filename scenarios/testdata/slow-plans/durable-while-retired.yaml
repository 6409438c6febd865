# durability: an author may report an earlier write as durable while it is retired.
lgos-sim-plan: 1
seed: 3293699259104193
nodes: 9
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 9
  duration: 3m59.67s
  sample: 4s
  network:
    kind: regions
    jitter: 0.13
    loss: 0.02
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
      device: laptop
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: deployed
      count: 3
      kernel: 4
      all: true
      role: member
      device: laptop
    - name: devices
      count: 1
      all: true
      role: member
      device: laptop
  work:
    - kind: collisions
      groups:
        - owners
        - people
        - deployed
      apps:
        - compute
        - media
        - graph
      operations: 83
      shared:
        - shared
    - kind: graph
      groups:
        - owners
        - people
        - deployed
      operations: 37
      drafts: 0.49
    - kind: upgrade
      groups:
        - owners
      at: 5.061s
    - kind: races
      groups:
        - owners
        - people
        - deployed
      operations: 20
      devices:
        - devices
  faults:
    - kind: tab-crash
      groups:
        - deployed
      begin: 4s
      end: 16s
      times: 2
      restart:
        least: 50ms
        most: 400ms
    - kind: bad-hosting
      groups:
        - deployed
      begin: 2s
      end: 7.798s
      serves: hijacked-rotation
    - kind: power-loss
      groups:
        - deployed
      begin: 5.018s
      end: 15.04s
      trigger:
        after: committed
        nth: 4
      times: 1
      restart:
        least: 50ms
        most: 251ms
  node:
    kernel: 6
    rollback_window: 3m6.912s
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
  rollout:
    groups:
      - deployed
    check: 1s
    publish:
      - at: 1s
        rotate_key: true
      - at: 2.978s
        release: "6"
        percent: 50
      - at: 8.45s
        minimum: 6
        grace: 5.858s
plan: |
  calm 3m59.67s
  end 5m37.94925s
  sample 4s
  sample 8s
  sample 12s
  sample 17.248s
  sample 21.248s
  sample 29.248s
  sample 45.248s
  sample 1m17.248s
  sample 2m21.248s
  sample 3m56.918s
  sample 3m59.67s
  sample 4m3.67s
  sample 4m7.67s
  sample 4m11.67s
  sample 4m15.67s
  sample 4m19.67s
  sample 4m23.67s
  sample 4m27.67s
  sample 4m31.67s
  sample 4m35.67s
  sample 4m39.67s
  sample 4m43.67s
  sample 4m47.67s
  sample 4m51.67s
  sample 4m55.67s
  sample 4m59.67s
  sample 5m3.67s
  sample 5m7.67s
  sample 5m11.67s
  sample 5m15.67s
  sample 5m19.67s
  sample 5m23.67s
  sample 5m27.67s
  sample 5m31.67s
  sample 5m35.67s
  script 8 collisions identity=905ffc7abd08d4f25b7f26d6ba1d115a9e2877edf5a52ab7e3e7c150df3659fa space=bf2ce6579534a35b6ea4d9cd478d31f8dc08c5872a844f649a7b3df5ed5669f4 apps="compute media graph" users="b6d9bba5396a78e0fa88406c2c1d6ee8982c9d3238e0fb2397f544ecb0d1484e 068bcb30fd60a11fc173e3c0a3bf8d366fc0c0ed210be8e69e51acb8d9635e47 3f5322719f59c4950f4ce6b86c1e4dbc0ce7c00d19acdbd0b2fa4d5ce3ea9438 3b6f696309a5d2a770a8935086b125b5937320f1de9a5496f406efc0c5e7ebc9 810dd7ef0ea9f8e045e93eb334e95c8e251fd6eb68f4aca182d4702d4658aebf d372aa711a5b531515cb92007ae3de3253fa7787e59c06648ef64341b0b985d6 4ff1017f3d9c7c7e93b1bdfc6234c5a8a1905b464abdd89a1233b695b0a83ef5 75a13ddaaca7b10068262a4d8c4506e8564dc17ea567cde156a2a83d62dec542" common=17676784889567229844 together="3.735s 4.171s" times="2.476s 2.64s 3.735s 3.773s 4.171s 5.44s 8.766s 3m58.309s 3m58.694s" release=6
  script 1 collisions identity=f6f04ed1d1ec15b8cb01c6e530e8ba9c9744313550c9cd5361b20e3a87d36549 space=bf2ce6579534a35b6ea4d9cd478d31f8dc08c5872a844f649a7b3df5ed5669f4 apps="compute media graph" users="b6d9bba5396a78e0fa88406c2c1d6ee8982c9d3238e0fb2397f544ecb0d1484e 068bcb30fd60a11fc173e3c0a3bf8d366fc0c0ed210be8e69e51acb8d9635e47 3f5322719f59c4950f4ce6b86c1e4dbc0ce7c00d19acdbd0b2fa4d5ce3ea9438 3b6f696309a5d2a770a8935086b125b5937320f1de9a5496f406efc0c5e7ebc9 810dd7ef0ea9f8e045e93eb334e95c8e251fd6eb68f4aca182d4702d4658aebf d372aa711a5b531515cb92007ae3de3253fa7787e59c06648ef64341b0b985d6 4ff1017f3d9c7c7e93b1bdfc6234c5a8a1905b464abdd89a1233b695b0a83ef5 75a13ddaaca7b10068262a4d8c4506e8564dc17ea567cde156a2a83d62dec542" common=17676784889567229844 together="3.735s 4.171s" times="2.78s 3.065s 3.14s 3.735s 3.785s 4.171s 5.357s 11.544s 3m57.805s 3m57.849s 3m58.204s" release=6
  script 4 collisions identity=37f8af2279668cb95709574e2d17f4045730b593a69aa4c82e3e47898a9c83fd space=bf2ce6579534a35b6ea4d9cd478d31f8dc08c5872a844f649a7b3df5ed5669f4 apps="compute media graph" users="b6d9bba5396a78e0fa88406c2c1d6ee8982c9d3238e0fb2397f544ecb0d1484e 068bcb30fd60a11fc173e3c0a3bf8d366fc0c0ed210be8e69e51acb8d9635e47 3f5322719f59c4950f4ce6b86c1e4dbc0ce7c00d19acdbd0b2fa4d5ce3ea9438 3b6f696309a5d2a770a8935086b125b5937320f1de9a5496f406efc0c5e7ebc9 810dd7ef0ea9f8e045e93eb334e95c8e251fd6eb68f4aca182d4702d4658aebf d372aa711a5b531515cb92007ae3de3253fa7787e59c06648ef64341b0b985d6 4ff1017f3d9c7c7e93b1bdfc6234c5a8a1905b464abdd89a1233b695b0a83ef5 75a13ddaaca7b10068262a4d8c4506e8564dc17ea567cde156a2a83d62dec542" common=17676784889567229844 together="3.735s 4.171s" times="3.735s 4.171s 4.557s 6.056s 9.783s 11.478s 11.575s 3m57.987s" release=6
  script 3 collisions identity=70f02db3e5f4c6db9f1d19106f12ad4335638f2ed372a4d0ef70fb0f53411f02 space=bf2ce6579534a35b6ea4d9cd478d31f8dc08c5872a844f649a7b3df5ed5669f4 apps="compute media graph" users="b6d9bba5396a78e0fa88406c2c1d6ee8982c9d3238e0fb2397f544ecb0d1484e 068bcb30fd60a11fc173e3c0a3bf8d366fc0c0ed210be8e69e51acb8d9635e47 3f5322719f59c4950f4ce6b86c1e4dbc0ce7c00d19acdbd0b2fa4d5ce3ea9438 3b6f696309a5d2a770a8935086b125b5937320f1de9a5496f406efc0c5e7ebc9 810dd7ef0ea9f8e045e93eb334e95c8e251fd6eb68f4aca182d4702d4658aebf d372aa711a5b531515cb92007ae3de3253fa7787e59c06648ef64341b0b985d6 4ff1017f3d9c7c7e93b1bdfc6234c5a8a1905b464abdd89a1233b695b0a83ef5 75a13ddaaca7b10068262a4d8c4506e8564dc17ea567cde156a2a83d62dec542" common=17676784889567229844 together="3.735s 4.171s" times="3.735s 4.171s 4.628s 5.632s 5.651s 6.898s 6.973s 7.22s 7.964s 11.107s 12.713s"
  script 7 collisions identity=4f90a045328b340a9aa97445ebbb124f5c2fbc58d231eaa25dc65ce139c6c274 space=bf2ce6579534a35b6ea4d9cd478d31f8dc08c5872a844f649a7b3df5ed5669f4 apps="compute media graph" users="b6d9bba5396a78e0fa88406c2c1d6ee8982c9d3238e0fb2397f544ecb0d1484e 068bcb30fd60a11fc173e3c0a3bf8d366fc0c0ed210be8e69e51acb8d9635e47 3f5322719f59c4950f4ce6b86c1e4dbc0ce7c00d19acdbd0b2fa4d5ce3ea9438 3b6f696309a5d2a770a8935086b125b5937320f1de9a5496f406efc0c5e7ebc9 810dd7ef0ea9f8e045e93eb334e95c8e251fd6eb68f4aca182d4702d4658aebf d372aa711a5b531515cb92007ae3de3253fa7787e59c06648ef64341b0b985d6 4ff1017f3d9c7c7e93b1bdfc6234c5a8a1905b464abdd89a1233b695b0a83ef5 75a13ddaaca7b10068262a4d8c4506e8564dc17ea567cde156a2a83d62dec542" common=17676784889567229844 together="3.735s 4.171s" times="2.861s 3.735s 4.171s 4.581s 5.976s 6.034s 6.093s 8.048s 8.573s 9.165s 13.179s 3m57.491s"
  script 9 collisions identity=e58e9559abe31f1563c7e199305ca5a6387fab0c2b1890f8ece967aa45e283c2 space=bf2ce6579534a35b6ea4d9cd478d31f8dc08c5872a844f649a7b3df5ed5669f4 apps="compute media graph" users="b6d9bba5396a78e0fa88406c2c1d6ee8982c9d3238e0fb2397f544ecb0d1484e 068bcb30fd60a11fc173e3c0a3bf8d366fc0c0ed210be8e69e51acb8d9635e47 3f5322719f59c4950f4ce6b86c1e4dbc0ce7c00d19acdbd0b2fa4d5ce3ea9438 3b6f696309a5d2a770a8935086b125b5937320f1de9a5496f406efc0c5e7ebc9 810dd7ef0ea9f8e045e93eb334e95c8e251fd6eb68f4aca182d4702d4658aebf d372aa711a5b531515cb92007ae3de3253fa7787e59c06648ef64341b0b985d6 4ff1017f3d9c7c7e93b1bdfc6234c5a8a1905b464abdd89a1233b695b0a83ef5 75a13ddaaca7b10068262a4d8c4506e8564dc17ea567cde156a2a83d62dec542" common=17676784889567229844 together="3.735s 4.171s" times="2.129s 3.735s 4.171s 8.844s 3m57.897s"
  script 5 collisions identity=10f147d72aec9425ae1b04ff159b133fb2ce7b4fd2a708e79366b20b16e03998 space=bf2ce6579534a35b6ea4d9cd478d31f8dc08c5872a844f649a7b3df5ed5669f4 apps="compute media graph" users="b6d9bba5396a78e0fa88406c2c1d6ee8982c9d3238e0fb2397f544ecb0d1484e 068bcb30fd60a11fc173e3c0a3bf8d366fc0c0ed210be8e69e51acb8d9635e47 3f5322719f59c4950f4ce6b86c1e4dbc0ce7c00d19acdbd0b2fa4d5ce3ea9438 3b6f696309a5d2a770a8935086b125b5937320f1de9a5496f406efc0c5e7ebc9 810dd7ef0ea9f8e045e93eb334e95c8e251fd6eb68f4aca182d4702d4658aebf d372aa711a5b531515cb92007ae3de3253fa7787e59c06648ef64341b0b985d6 4ff1017f3d9c7c7e93b1bdfc6234c5a8a1905b464abdd89a1233b695b0a83ef5 75a13ddaaca7b10068262a4d8c4506e8564dc17ea567cde156a2a83d62dec542" common=17676784889567229844 together="3.735s 4.171s" times="2.65s 2.853s 3.735s 4.171s 5.666s 8.914s 8.987s 9.497s 12.922s 3m56.924s 3m58.853s" release=6 visitors="905ffc7abd08d4f25b7f26d6ba1d115a9e2877edf5a52ab7e3e7c150df3659fa f6f04ed1d1ec15b8cb01c6e530e8ba9c9744313550c9cd5361b20e3a87d36549 37f8af2279668cb95709574e2d17f4045730b593a69aa4c82e3e47898a9c83fd 70f02db3e5f4c6db9f1d19106f12ad4335638f2ed372a4d0ef70fb0f53411f02 4f90a045328b340a9aa97445ebbb124f5c2fbc58d231eaa25dc65ce139c6c274 e58e9559abe31f1563c7e199305ca5a6387fab0c2b1890f8ece967aa45e283c2"
  script 6 collisions identity=405db5f9299c58fec6e3d46cdbbdec0b065300f3955d038f59532788f5621ec6 space=bf2ce6579534a35b6ea4d9cd478d31f8dc08c5872a844f649a7b3df5ed5669f4 apps="compute media graph" users="b6d9bba5396a78e0fa88406c2c1d6ee8982c9d3238e0fb2397f544ecb0d1484e 068bcb30fd60a11fc173e3c0a3bf8d366fc0c0ed210be8e69e51acb8d9635e47 3f5322719f59c4950f4ce6b86c1e4dbc0ce7c00d19acdbd0b2fa4d5ce3ea9438 3b6f696309a5d2a770a8935086b125b5937320f1de9a5496f406efc0c5e7ebc9 810dd7ef0ea9f8e045e93eb334e95c8e251fd6eb68f4aca182d4702d4658aebf d372aa711a5b531515cb92007ae3de3253fa7787e59c06648ef64341b0b985d6 4ff1017f3d9c7c7e93b1bdfc6234c5a8a1905b464abdd89a1233b695b0a83ef5 75a13ddaaca7b10068262a4d8c4506e8564dc17ea567cde156a2a83d62dec542" common=17676784889567229844 together="3.735s 4.171s" times="2.512s 3.735s 3.979s 4.171s 6.271s 7.762s 10.673s 11.04s 12.299s 12.582s 3m59.031s 3m59.12s" release=6 visitors="905ffc7abd08d4f25b7f26d6ba1d115a9e2877edf5a52ab7e3e7c150df3659fa f6f04ed1d1ec15b8cb01c6e530e8ba9c9744313550c9cd5361b20e3a87d36549 37f8af2279668cb95709574e2d17f4045730b593a69aa4c82e3e47898a9c83fd 70f02db3e5f4c6db9f1d19106f12ad4335638f2ed372a4d0ef70fb0f53411f02 4f90a045328b340a9aa97445ebbb124f5c2fbc58d231eaa25dc65ce139c6c274 e58e9559abe31f1563c7e199305ca5a6387fab0c2b1890f8ece967aa45e283c2"
  script 8 graph identity=905ffc7abd08d4f25b7f26d6ba1d115a9e2877edf5a52ab7e3e7c150df3659fa space=bf2ce6579534a35b6ea4d9cd478d31f8dc08c5872a844f649a7b3df5ed5669f4 times="3.501s 5.783s 9.24s 10.216s 12.962s 3m57.079s 3m58.905s" drafts=0.49
  script 1 graph identity=f6f04ed1d1ec15b8cb01c6e530e8ba9c9744313550c9cd5361b20e3a87d36549 space=bf2ce6579534a35b6ea4d9cd478d31f8dc08c5872a844f649a7b3df5ed5669f4 times="6.398s 7.78s 11.34s 12.196s 12.715s 3m57.392s" drafts=0.49
  script 4 graph identity=37f8af2279668cb95709574e2d17f4045730b593a69aa4c82e3e47898a9c83fd space=bf2ce6579534a35b6ea4d9cd478d31f8dc08c5872a844f649a7b3df5ed5669f4 times="4.354s 6.157s 9.057s 10.352s 12.253s 3m57.073s 3m57.5s 3m58.085s" drafts=0.49
  script 3 graph identity=70f02db3e5f4c6db9f1d19106f12ad4335638f2ed372a4d0ef70fb0f53411f02 space=bf2ce6579534a35b6ea4d9cd478d31f8dc08c5872a844f649a7b3df5ed5669f4 times="3.328s 10.358s 11.153s 11.647s" drafts=0.49
  script 7 graph identity=4f90a045328b340a9aa97445ebbb124f5c2fbc58d231eaa25dc65ce139c6c274 space=bf2ce6579534a35b6ea4d9cd478d31f8dc08c5872a844f649a7b3df5ed5669f4 times="9.059s 9.941s 10.264s" drafts=0.49
  script 9 graph identity=e58e9559abe31f1563c7e199305ca5a6387fab0c2b1890f8ece967aa45e283c2 space=bf2ce6579534a35b6ea4d9cd478d31f8dc08c5872a844f649a7b3df5ed5669f4 times="2.112s 2.308s 7.048s 8.865s 9.186s 10.618s 3m57.966s 3m58.547s 3m59.036s" drafts=0.49
  script 8 upgrade identity=905ffc7abd08d4f25b7f26d6ba1d115a9e2877edf5a52ab7e3e7c150df3659fa space=bf2ce6579534a35b6ea4d9cd478d31f8dc08c5872a844f649a7b3df5ed5669f4 times="5.061s 6.061s 7.061s 8.061s 9.061s 10.061s 11.061s 12.061s 13.061s 3m57.731s 3m58.731s" retention_ms=0
  script 8 races identity=905ffc7abd08d4f25b7f26d6ba1d115a9e2877edf5a52ab7e3e7c150df3659fa space=bf2ce6579534a35b6ea4d9cd478d31f8dc08c5872a844f649a7b3df5ed5669f4 release=6 within=5ms spare=12.8s peers="1 4 3 7 9" devices=2 times="4.393s 10.147s"
  script 1 races identity=f6f04ed1d1ec15b8cb01c6e530e8ba9c9744313550c9cd5361b20e3a87d36549 space=bf2ce6579534a35b6ea4d9cd478d31f8dc08c5872a844f649a7b3df5ed5669f4 release=6 within=5ms spare=12.8s peers="4 3 7 9 8" devices=2 times="2.685s 3.022s 8.412s 9.835s 3m57.475s"
  script 4 races identity=37f8af2279668cb95709574e2d17f4045730b593a69aa4c82e3e47898a9c83fd space=bf2ce6579534a35b6ea4d9cd478d31f8dc08c5872a844f649a7b3df5ed5669f4 release=6 within=5ms spare=12.8s peers="3 7 9 8 1" devices=2 times="2.908s 4.942s 7.791s"
  script 3 races identity=70f02db3e5f4c6db9f1d19106f12ad4335638f2ed372a4d0ef70fb0f53411f02 space=bf2ce6579534a35b6ea4d9cd478d31f8dc08c5872a844f649a7b3df5ed5669f4 release=4 within=5ms spare=12.8s peers="7 9 8 1 4" devices=2 times="8.633s 11.642s 3m57.496s"
  script 7 races identity=4f90a045328b340a9aa97445ebbb124f5c2fbc58d231eaa25dc65ce139c6c274 space=bf2ce6579534a35b6ea4d9cd478d31f8dc08c5872a844f649a7b3df5ed5669f4 release=4 within=5ms spare=12.8s peers="9 8 1 4 3" devices=2 times="2.492s 3.415s 5.953s 6.543s 8.314s"
  script 9 races identity=e58e9559abe31f1563c7e199305ca5a6387fab0c2b1890f8ece967aa45e283c2 space=bf2ce6579534a35b6ea4d9cd478d31f8dc08c5872a844f649a7b3df5ed5669f4 release=4 within=5ms spare=12.8s peers="8 1 4 3 7" devices=2 times="11.225s 3m57.941s"
  script 2 races identity=bd7a25eec65c0bc091ea321c725bed49a793a303452d8fafb74e8f0876caff67 space=bf2ce6579534a35b6ea4d9cd478d31f8dc08c5872a844f649a7b3df5ed5669f4
  fault tab-crash 5.133511304s 5.426378911s hosts=3
  fault tab-crash 11.520042312s 11.90162689s hosts=3
  fault tab-crash 4.398729664s 4.468331363s hosts=7
  fault tab-crash 3m59.193877336s 3m59.328309099s hosts=7
  fault tab-crash 4.147519486s 4.353934649s hosts=9
  fault tab-crash 11.817424157s 12.168772757s hosts=9
  fault bad-hosting 2s 7.798s hosts=3,7,9 serves=hijacked-rotation
  fault power-loss 5.018s 3m58.71s hosts=3,7,9 after committed nth=4 on=3,7,9 for=90.32734ms
