# A host refuses new neighbours while its slow link is saturated. When it accepts them again, the others swap neighbours for a few
# seconds (overlay/stable-views).
lgos-sim-plan: 1
seed: 3565876970341977
nodes: 8
device: ""
scenario:
  name: generated
  about: A host accepts neighbours again.
  nodes: 8
  duration: 20s
  sample: 5s
  network:
    kind: fixed
    latency: 29ms
    jitter: 0.35
    loss: 0.02
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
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
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 128 kbit/s
      down: 256 kbit/s
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: devices
      count: 1
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
    fanout: 2
    page: 16
  disk:
    strict: 39ms
  durable: 1e-12
  waive:
    - checker: overlay
      why: shrunk to what makes overlay fail
    - checker: gone
      why: shrunk to what makes overlay fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  charters:
    - space: project
      retention: 1m0s
plan: |
  calm 20s
  end 3m24.96275s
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
  sample 1m50s
  sample 1m55s
  sample 2m0s
  sample 2m5s
  sample 2m10s
  sample 2m15s
  sample 2m20s
  sample 2m25s
  sample 2m30s
  sample 2m35s
  sample 2m40s
  sample 2m45s
  sample 2m50s
  sample 2m55s
  sample 3m0s
  sample 3m5s
  sample 3m10s
  sample 3m15s
  sample 3m20s
  script 1 collisions identity=b69802f3d209994318b9c848bb76da9f46cc51605ea08c798d2b2e1e9854ee14 space=c6e4f7b49d17cd3ed6faa055d22f5ab6328b94241ba250879006876c5acdffa5 apps="links compute" users="122eb4e0549c0c2faff3e4b606fb8913a45304a627d743201076e2a66562e713 c3841db1b885867bdfb0eb892c0935dc95f59b93e03874b24980a4bdc781af5e 95e01e230947a13d25c6537ca938a23fc8c644ec96d32fbe64fbc16280456805 e34d9ddb7af803b01bf57183053c45486fe15c38550be0f0de5ed3b7b2dcda49 a476147fd1af773cf0a6277c28733e2adfe69ded8c4a504ec804b2114a7a2a18 8d39aaa09b5d06878b9d37ea0e4cdfae905aa6006d8f9fa108e6a6f6379198d2 e82df05aaf6a300b7952e3b0d8d959bdc2c080924683237a98f4d50fce9ff0b1" common=5296873899719218676 together="2.591s 14.237s 17.908s" times="2.084s 2.591s 5.851s 7.253s 9.847s 10.59s 11.032s 11.499s 12.684s 13.508s 14.237s 15.589s 16.273s 17.908s 18.837s" release=6 searchable=yes
  script 5 collisions identity=73daac128b2786d7cc8f428ccb2b28da6f2af2fa51d2c7760c7b988a5a3c603d space=c6e4f7b49d17cd3ed6faa055d22f5ab6328b94241ba250879006876c5acdffa5 apps="links compute" users="122eb4e0549c0c2faff3e4b606fb8913a45304a627d743201076e2a66562e713 c3841db1b885867bdfb0eb892c0935dc95f59b93e03874b24980a4bdc781af5e 95e01e230947a13d25c6537ca938a23fc8c644ec96d32fbe64fbc16280456805 e34d9ddb7af803b01bf57183053c45486fe15c38550be0f0de5ed3b7b2dcda49 a476147fd1af773cf0a6277c28733e2adfe69ded8c4a504ec804b2114a7a2a18 8d39aaa09b5d06878b9d37ea0e4cdfae905aa6006d8f9fa108e6a6f6379198d2 e82df05aaf6a300b7952e3b0d8d959bdc2c080924683237a98f4d50fce9ff0b1" common=5296873899719218676 together="2.591s 14.237s 17.908s" times="2.591s 12.164s 14.237s 15.848s 17.908s" release=6 searchable=yes
  script 3 collisions identity=6693dc40a8c903300b1d5b77b406d4f083a00a1e6f8ffc29a20515a658a93794 space=c6e4f7b49d17cd3ed6faa055d22f5ab6328b94241ba250879006876c5acdffa5 apps="links compute" users="122eb4e0549c0c2faff3e4b606fb8913a45304a627d743201076e2a66562e713 c3841db1b885867bdfb0eb892c0935dc95f59b93e03874b24980a4bdc781af5e 95e01e230947a13d25c6537ca938a23fc8c644ec96d32fbe64fbc16280456805 e34d9ddb7af803b01bf57183053c45486fe15c38550be0f0de5ed3b7b2dcda49 a476147fd1af773cf0a6277c28733e2adfe69ded8c4a504ec804b2114a7a2a18 8d39aaa09b5d06878b9d37ea0e4cdfae905aa6006d8f9fa108e6a6f6379198d2 e82df05aaf6a300b7952e3b0d8d959bdc2c080924683237a98f4d50fce9ff0b1" common=5296873899719218676 together="2.591s 14.237s 17.908s" times="2.179s 2.591s 5.92s 6.018s 6.554s 7.392s 7.687s 8.076s 11.131s 14.237s 17.908s" release=6 searchable=yes
  script 3 apps identity=6693dc40a8c903300b1d5b77b406d4f083a00a1e6f8ffc29a20515a658a93794 space=c6e4f7b49d17cd3ed6faa055d22f5ab6328b94241ba250879006876c5acdffa5 apps=learn role=member others="e34d9ddb7af803b01bf57183053c45486fe15c38550be0f0de5ed3b7b2dcda49 a476147fd1af773cf0a6277c28733e2adfe69ded8c4a504ec804b2114a7a2a18 122eb4e0549c0c2faff3e4b606fb8913a45304a627d743201076e2a66562e713 c3841db1b885867bdfb0eb892c0935dc95f59b93e03874b24980a4bdc781af5e" first=false agents=false byzantine=false canaries=no times="2.733s 4.742s 5.97s 12.924s 13.65s 15.657s 16.217s 17.663s 18.11s 18.141s 18.331s 19.23s" deletes=0.16 trash=0.39 closes=0.2 tokens=yes searchable=yes
  script 6 apps identity=1bb80669355fa5ce9205f8e791d10be3e2706ef01a577613690acfb255369e95 space=c6e4f7b49d17cd3ed6faa055d22f5ab6328b94241ba250879006876c5acdffa5 apps=learn role=member others="a476147fd1af773cf0a6277c28733e2adfe69ded8c4a504ec804b2114a7a2a18 122eb4e0549c0c2faff3e4b606fb8913a45304a627d743201076e2a66562e713 c3841db1b885867bdfb0eb892c0935dc95f59b93e03874b24980a4bdc781af5e 95e01e230947a13d25c6537ca938a23fc8c644ec96d32fbe64fbc16280456805" first=false agents=false byzantine=false canaries=no times="2.815s 11.504s 12.148s 12.218s 12.49s 14.047s 15.229s 15.571s 15.723s 16.245s 18.756s 18.851s" deletes=0.16 trash=0.39 closes=0.2 tokens=yes searchable=yes
  script 4 apps identity=f79c6dfb7c470acf8134d874c8f809d99e84213877030d0b82e0b88885a7552e space=c6e4f7b49d17cd3ed6faa055d22f5ab6328b94241ba250879006876c5acdffa5 apps=learn role=member others="122eb4e0549c0c2faff3e4b606fb8913a45304a627d743201076e2a66562e713 c3841db1b885867bdfb0eb892c0935dc95f59b93e03874b24980a4bdc781af5e 95e01e230947a13d25c6537ca938a23fc8c644ec96d32fbe64fbc16280456805 e34d9ddb7af803b01bf57183053c45486fe15c38550be0f0de5ed3b7b2dcda49" first=false agents=false byzantine=false canaries=no times="4.166s 4.216s 4.604s 5.343s 8.086s 8.215s 8.734s 14.263s 14.836s 14.997s 19.403s" deletes=0.16 trash=0.39 closes=0.2 tokens=yes searchable=yes
  script 1 races identity=b69802f3d209994318b9c848bb76da9f46cc51605ea08c798d2b2e1e9854ee14 space=c6e4f7b49d17cd3ed6faa055d22f5ab6328b94241ba250879006876c5acdffa5 release=6 within=5ms spare=16s peers="5 3 6 4" devices=8 times="2.306s 2.543s 4.154s 8.108s 11.181s 13.35s" searchable=yes
  script 5 races identity=73daac128b2786d7cc8f428ccb2b28da6f2af2fa51d2c7760c7b988a5a3c603d space=c6e4f7b49d17cd3ed6faa055d22f5ab6328b94241ba250879006876c5acdffa5 release=6 within=5ms spare=16s peers="3 6 4 1" devices=8 times="2.195s 5.299s 5.783s 13.34s 17.787s 19.633s" searchable=yes
  script 3 races identity=6693dc40a8c903300b1d5b77b406d4f083a00a1e6f8ffc29a20515a658a93794 space=c6e4f7b49d17cd3ed6faa055d22f5ab6328b94241ba250879006876c5acdffa5 release=6 within=5ms spare=16s peers="6 4 1 5" devices=8 times="2.376s 4.264s 5.871s 6.127s 11.912s 14.635s 16.898s 16.997s 19.389s" searchable=yes
  script 4 broadcasts identity=f79c6dfb7c470acf8134d874c8f809d99e84213877030d0b82e0b88885a7552e space=c6e4f7b49d17cd3ed6faa055d22f5ab6328b94241ba250879006876c5acdffa5 times="14.994s 15.041s 15.088s 15.135s 15.182s 15.229s 15.276s 15.323s 15.37s 15.417s 15.464s 15.511s 15.558s 15.605s 15.652s 15.699s 15.746s 15.793s 15.84s 15.887s 15.934s 15.981s 16.028s 16.075s 16.122s 16.169s 16.216s 16.263s 16.31s 16.357s 16.404s 16.451s 16.498s 16.545s 16.592s 16.639s 16.686s 16.733s 16.78s 16.827s 16.874s 16.921s 16.968s 17.015s 17.062s 17.109s 17.156s 17.203s 17.25s 17.297s 17.344s 17.391s 17.438s 17.485s 17.532s 17.579s 17.626s 17.673s 17.72s 17.767s 17.814s 17.861s 17.908s 17.955s 18.002s 18.049s 18.096s 18.143s 18.19s 18.237s 18.284s 18.331s 18.378s 18.425s 18.472s 18.519s 18.566s 18.613s 18.66s 18.707s 18.754s 18.801s 18.848s 18.895s 18.942s 18.989s 19.036s 19.083s 19.13s 19.177s 19.224s 19.271s 19.318s" bytes=1032 searchable=yes
  script 1 apps identity=b69802f3d209994318b9c848bb76da9f46cc51605ea08c798d2b2e1e9854ee14 space=c6e4f7b49d17cd3ed6faa055d22f5ab6328b94241ba250879006876c5acdffa5 apps=chat role=owner others="c3841db1b885867bdfb0eb892c0935dc95f59b93e03874b24980a4bdc781af5e a476147fd1af773cf0a6277c28733e2adfe69ded8c4a504ec804b2114a7a2a18" first=true agents=false byzantine=false canaries=no times="4.399s 5.557s 6.286s 6.342s 8.994s 9.383s 9.628s 14.547s 14.756s" photos=0.5 tokens=yes searchable=yes
  script 5 apps identity=73daac128b2786d7cc8f428ccb2b28da6f2af2fa51d2c7760c7b988a5a3c603d space=c6e4f7b49d17cd3ed6faa055d22f5ab6328b94241ba250879006876c5acdffa5 apps=chat role=owner others="a476147fd1af773cf0a6277c28733e2adfe69ded8c4a504ec804b2114a7a2a18 122eb4e0549c0c2faff3e4b606fb8913a45304a627d743201076e2a66562e713" first=false agents=false byzantine=false canaries=no times="2.366s 5.571s 7.386s 10.828s 11.595s 12.313s 14.653s 16.635s 17.229s 18.235s" photos=0.5 tokens=yes searchable=yes
  script 4 apps identity=f79c6dfb7c470acf8134d874c8f809d99e84213877030d0b82e0b88885a7552e space=c6e4f7b49d17cd3ed6faa055d22f5ab6328b94241ba250879006876c5acdffa5 apps=chat role=member others="122eb4e0549c0c2faff3e4b606fb8913a45304a627d743201076e2a66562e713 c3841db1b885867bdfb0eb892c0935dc95f59b93e03874b24980a4bdc781af5e" first=false agents=false byzantine=false canaries=no times="2.68s 6.081s 8.084s 11.033s 18.983s 19.032s 19.133s" photos=0.5 tokens=yes searchable=yes
  fault tab-crash 2.46s 14.85s hosts=4 after committed nth=4 on=4 for=483.264984ms
  fault offline 14.994s 19.424s from=4 to=1-8
