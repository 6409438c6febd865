# A voter prevotes for the lock that the other voters have made in its round.
lgos-sim-plan: 1
seed: 237954438035405
nodes: 10
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 10
  duration: 20s
  sample: 5s
  network:
    kind: regions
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
    - name: movers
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
        kind: rule-breaker
        app: subscription
    - name: beacons
      count: 2
      all: true
      beacon: true
    - name: outside-beacon
      count: 1
      all: true
      beacon: true
    - name: outsider
      count: 1
      all: true
      role: member
      device: laptop
  work:
    - kind: apps
      groups:
        - owners
        - people
        - liars
        - outsider
      apps:
        - subscription
        - hub
      operations: 116
      trash: 0.24
      erases: 0.15
      closes: 0.2
      tokens: true
      final: 1.0
    - kind: collisions
      groups:
        - owners
        - people
        - liars
        - outsider
      apps:
        - chat
        - remote
        - subscription
      operations: 100
      final: 0.5
    - kind: turnover
      groups:
        - owners
        - people
        - outsider
      of:
        - movers
      operations: 120
      final: 0.1
    - kind: finality
      groups:
        - owners
        - people
        - liars
        - outsider
      operations: 20
  faults:
    - kind: frozen-tab
      groups:
        - beacons
      begin: 7.765s
      end: 9.893s
      least: 1.9152s
    - kind: partition
      share: 0.4
      begin: 6.045s
      end: 11.376s
    - kind: bad-disk
      groups:
        - beacons
      begin: 13.406s
      end: 18.539s
      records: 0.56
      are: vanished
      restart:
        least: 50ms
        most: 189ms
    - kind: partial-partition
      groups:
        - outside-beacon
      begin: 6.187s
      end: 20s
      lasting: true
      to:
        - people
    - kind: power-loss
      groups:
        - outsider
      begin: 7.002s
      end: 20s
      lasting: true
      restart:
        least: 12.998s
  node:
    kernel: 6
    gone: 1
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
        - outside-beacon
        - beacons
      beacons: 3
  charters:
    - space: project
      retention: 1m0s
plan: |
  calm 20s
  end 4m20s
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
  sample 2m58.17s
  sample 3m3.17s
  sample 3m13.17s
  sample 3m33.17s
  sample 4m13.17s
  script 2 core-probe identity=1364d645925bdc86ac51d80bbd08fc56be361e0a90ce53b81b185980101cc1de space=dee923e549bae54337325b80a942312939486b9f5747da0b1b704a0306777d8b attach=true quorum=true
  script 5 core-probe identity=5d8cff69d0bf0d36cbf6cff82a571279bdb2cfd148c0fc9d7be4866b65ed4326 space=dee923e549bae54337325b80a942312939486b9f5747da0b1b704a0306777d8b attach=true quorum=true
  script 8 core-probe identity=1b47f429cfea90d18bf5aaf9bf522e7082a14b1e2e11e6076cc319750c49181c space=dee923e549bae54337325b80a942312939486b9f5747da0b1b704a0306777d8b attach=true quorum=true
  script 9 apps identity=cc808de8f906e63b6d03a047b2599b412c6af03ff85ac1ac0db082ca0719693d space=dee923e549bae54337325b80a942312939486b9f5747da0b1b704a0306777d8b apps="subscription hub" role=owner others="5de00a94c5ca80f6d6c50c80e33dde1011fc2cda44c784311631ea21d4a14c28 966b86bd1f16df1004aff9da3abb49c58163fde818fd1cc684d24bf98a51d284 0a5f07dd8de8b5a2bb59048b430a315be7fe0a866a642b225c2a52a5cb7f4eb2 2fb300dcd5f882b67a37e22279714ef3b01af7edfb43c5ae6588f658b1716acc" first=true agents=false byzantine=false canaries=no times="2.711s 2.744s 5.564s 5.74s 6.087s 6.217s 6.53s 6.618s 7.293s 8.118s 8.792s 9.559s 9.728s 9.765s 10.997s 11.841s 13.098s 13.435s 14.404s 17.809s 17.968s 19.179s 19.249s" final=1 trash=0.24 erases=0.15 closes=0.2 tokens=yes
  script 5 apps identity=5d8cff69d0bf0d36cbf6cff82a571279bdb2cfd148c0fc9d7be4866b65ed4326 space=dee923e549bae54337325b80a942312939486b9f5747da0b1b704a0306777d8b apps="subscription hub" role=member others="966b86bd1f16df1004aff9da3abb49c58163fde818fd1cc684d24bf98a51d284 0a5f07dd8de8b5a2bb59048b430a315be7fe0a866a642b225c2a52a5cb7f4eb2 2fb300dcd5f882b67a37e22279714ef3b01af7edfb43c5ae6588f658b1716acc d05fa8dfa0a50d3d7faaf0648543d308ce141db1279443c6475252e2c379bf2b" first=false agents=false byzantine=false canaries=no times="2.483s 3.542s 3.778s 3.828s 5.293s 6.929s 7.047s 8.104s 8.974s 9.028s 10.553s 11.631s 12.004s 13.987s 14.297s 14.365s 15.382s 15.476s 15.733s 16.248s 16.318s 17.264s 17.654s 17.704s 17.906s 19.311s" final=1 trash=0.24 erases=0.15 closes=0.2 tokens=yes
  script 8 apps identity=1b47f429cfea90d18bf5aaf9bf522e7082a14b1e2e11e6076cc319750c49181c space=dee923e549bae54337325b80a942312939486b9f5747da0b1b704a0306777d8b apps="subscription hub" role=member others="0a5f07dd8de8b5a2bb59048b430a315be7fe0a866a642b225c2a52a5cb7f4eb2 2fb300dcd5f882b67a37e22279714ef3b01af7edfb43c5ae6588f658b1716acc d05fa8dfa0a50d3d7faaf0648543d308ce141db1279443c6475252e2c379bf2b 5de00a94c5ca80f6d6c50c80e33dde1011fc2cda44c784311631ea21d4a14c28" first=false agents=false byzantine=false canaries=no times="4.825s 4.887s 5.349s 5.803s 7.017s 7.122s 7.7s 7.739s 8.677s 8.824s 10.363s 10.787s 12.085s 13.757s 17.266s 17.478s 18.641s 19.278s 19.424s" final=1 trash=0.24 erases=0.15 closes=0.2 tokens=yes
  script 1 apps identity=5cfe953b22731e1dc7a2553a33804cff1f3da951565e01eaef6c3da76ef9c905 space=dee923e549bae54337325b80a942312939486b9f5747da0b1b704a0306777d8b apps="subscription hub" role=member others="2fb300dcd5f882b67a37e22279714ef3b01af7edfb43c5ae6588f658b1716acc d05fa8dfa0a50d3d7faaf0648543d308ce141db1279443c6475252e2c379bf2b 5de00a94c5ca80f6d6c50c80e33dde1011fc2cda44c784311631ea21d4a14c28 966b86bd1f16df1004aff9da3abb49c58163fde818fd1cc684d24bf98a51d284" first=false agents=false byzantine=true canaries=no times="3.284s 3.437s 5.626s 6.255s 7.383s 8.451s 8.599s 9.277s 10.281s 10.578s 11.21s 12.439s 12.579s 12.61s 13.008s 13.572s 13.889s 14.128s 14.375s 16.355s 16.674s 17.209s 17.531s 19.489s" final=1 trash=0.24 erases=0.15 closes=0.2 tokens=yes
  script 3 apps identity=c408d696ad778070015a55ace88a643e38accc5640fb60e0d8285e24588fb374 space=dee923e549bae54337325b80a942312939486b9f5747da0b1b704a0306777d8b apps="subscription hub" role=member others="d05fa8dfa0a50d3d7faaf0648543d308ce141db1279443c6475252e2c379bf2b 5de00a94c5ca80f6d6c50c80e33dde1011fc2cda44c784311631ea21d4a14c28 966b86bd1f16df1004aff9da3abb49c58163fde818fd1cc684d24bf98a51d284 0a5f07dd8de8b5a2bb59048b430a315be7fe0a866a642b225c2a52a5cb7f4eb2" first=false agents=false byzantine=false canaries=no times="2.764s 3.648s 4.311s 4.697s 5.855s 6.641s 7.643s 8.346s 8.49s 8.81s 9.982s 10.036s 10.686s 11.216s 11.845s 12.157s 12.907s 15.065s 16.97s 17.61s 17.936s 19.121s 19.257s 19.749s" final=1 trash=0.24 erases=0.15 closes=0.2 tokens=yes
  script 9 collisions identity=cc808de8f906e63b6d03a047b2599b412c6af03ff85ac1ac0db082ca0719693d space=dee923e549bae54337325b80a942312939486b9f5747da0b1b704a0306777d8b apps="chat remote subscription" users="d05fa8dfa0a50d3d7faaf0648543d308ce141db1279443c6475252e2c379bf2b 5de00a94c5ca80f6d6c50c80e33dde1011fc2cda44c784311631ea21d4a14c28 966b86bd1f16df1004aff9da3abb49c58163fde818fd1cc684d24bf98a51d284 0a5f07dd8de8b5a2bb59048b430a315be7fe0a866a642b225c2a52a5cb7f4eb2 2fb300dcd5f882b67a37e22279714ef3b01af7edfb43c5ae6588f658b1716acc" common=2601133572012793683 together="5.512s 7.293s 9.617s 15.781s 19.509s" times="2.491s 5.512s 6.523s 7.241s 7.293s 8.07s 9.617s 14.322s 14.568s 15.781s 17.818s 18.289s 19.281s 19.509s" release=6 final=0.5
  script 5 collisions identity=5d8cff69d0bf0d36cbf6cff82a571279bdb2cfd148c0fc9d7be4866b65ed4326 space=dee923e549bae54337325b80a942312939486b9f5747da0b1b704a0306777d8b apps="chat remote subscription" users="d05fa8dfa0a50d3d7faaf0648543d308ce141db1279443c6475252e2c379bf2b 5de00a94c5ca80f6d6c50c80e33dde1011fc2cda44c784311631ea21d4a14c28 966b86bd1f16df1004aff9da3abb49c58163fde818fd1cc684d24bf98a51d284 0a5f07dd8de8b5a2bb59048b430a315be7fe0a866a642b225c2a52a5cb7f4eb2 2fb300dcd5f882b67a37e22279714ef3b01af7edfb43c5ae6588f658b1716acc" common=2601133572012793683 together="5.512s 7.293s 9.617s 15.781s 19.509s" times="2.481s 5.199s 5.391s 5.512s 6.843s 7.293s 7.33s 7.642s 8.702s 9.617s 9.743s 10.128s 11.47s 12.2s 15.781s 15.907s 17.823s 19.509s 19.679s" release=6 final=0.5
  script 8 collisions identity=1b47f429cfea90d18bf5aaf9bf522e7082a14b1e2e11e6076cc319750c49181c space=dee923e549bae54337325b80a942312939486b9f5747da0b1b704a0306777d8b apps="chat remote subscription" users="d05fa8dfa0a50d3d7faaf0648543d308ce141db1279443c6475252e2c379bf2b 5de00a94c5ca80f6d6c50c80e33dde1011fc2cda44c784311631ea21d4a14c28 966b86bd1f16df1004aff9da3abb49c58163fde818fd1cc684d24bf98a51d284 0a5f07dd8de8b5a2bb59048b430a315be7fe0a866a642b225c2a52a5cb7f4eb2 2fb300dcd5f882b67a37e22279714ef3b01af7edfb43c5ae6588f658b1716acc" common=2601133572012793683 together="5.512s 7.293s 9.617s 15.781s 19.509s" times="2.605s 4.616s 5.512s 6.585s 7.293s 8.208s 8.241s 8.389s 8.594s 9.304s 9.617s 10.488s 11.102s 11.16s 15.781s 16.429s 16.478s 17.342s 18.582s 18.622s 18.842s 19.509s" release=6 final=0.5
  script 1 collisions identity=5cfe953b22731e1dc7a2553a33804cff1f3da951565e01eaef6c3da76ef9c905 space=dee923e549bae54337325b80a942312939486b9f5747da0b1b704a0306777d8b apps="chat remote subscription" users="d05fa8dfa0a50d3d7faaf0648543d308ce141db1279443c6475252e2c379bf2b 5de00a94c5ca80f6d6c50c80e33dde1011fc2cda44c784311631ea21d4a14c28 966b86bd1f16df1004aff9da3abb49c58163fde818fd1cc684d24bf98a51d284 0a5f07dd8de8b5a2bb59048b430a315be7fe0a866a642b225c2a52a5cb7f4eb2 2fb300dcd5f882b67a37e22279714ef3b01af7edfb43c5ae6588f658b1716acc" common=2601133572012793683 together="5.512s 7.293s 9.617s 15.781s 19.509s" times="2.409s 2.607s 2.967s 2.98s 3.449s 3.55s 3.701s 4.315s 5.074s 5.278s 5.512s 5.693s 7.293s 8.099s 9.617s 14.151s 15.781s 16.464s 17.804s 18.376s 19.027s 19.036s 19.509s 19.82s" release=6 final=0.5
  script 3 collisions identity=c408d696ad778070015a55ace88a643e38accc5640fb60e0d8285e24588fb374 space=dee923e549bae54337325b80a942312939486b9f5747da0b1b704a0306777d8b apps="chat remote subscription" users="d05fa8dfa0a50d3d7faaf0648543d308ce141db1279443c6475252e2c379bf2b 5de00a94c5ca80f6d6c50c80e33dde1011fc2cda44c784311631ea21d4a14c28 966b86bd1f16df1004aff9da3abb49c58163fde818fd1cc684d24bf98a51d284 0a5f07dd8de8b5a2bb59048b430a315be7fe0a866a642b225c2a52a5cb7f4eb2 2fb300dcd5f882b67a37e22279714ef3b01af7edfb43c5ae6588f658b1716acc" common=2601133572012793683 together="5.512s 7.293s 9.617s 15.781s 19.509s" times="2.207s 3.049s 3.293s 4.581s 5.005s 5.237s 5.358s 5.512s 6.178s 7.03s 7.293s 7.32s 7.984s 9.617s 12.876s 14.28s 15.781s 18.867s 19.064s 19.236s 19.509s" release=6 final=0.5
  script 9 turnover identity=cc808de8f906e63b6d03a047b2599b412c6af03ff85ac1ac0db082ca0719693d space=dee923e549bae54337325b80a942312939486b9f5747da0b1b704a0306777d8b role=owner others="5de00a94c5ca80f6d6c50c80e33dde1011fc2cda44c784311631ea21d4a14c28 966b86bd1f16df1004aff9da3abb49c58163fde818fd1cc684d24bf98a51d284 2fb300dcd5f882b67a37e22279714ef3b01af7edfb43c5ae6588f658b1716acc 11bff3ff1db126db1cbd550d2155ab3d9da2d0cef1e6b8ad199ac49ef53a2f06 e1d562f9e4fbe1bff9f0a430b12ea5044ad91e3f0f3ed60622ce2142f17be3a2" moving="11bff3ff1db126db1cbd550d2155ab3d9da2d0cef1e6b8ad199ac49ef53a2f06 e1d562f9e4fbe1bff9f0a430b12ea5044ad91e3f0f3ed60622ce2142f17be3a2" links="" device=false agents=false tokens=yes times="2.088s 4.289s 5.393s 6.117s 7.267s 7.731s 8.979s 10.132s 10.533s 11.975s 12.974s 13.387s 14.926s 15.088s 18.163s 18.658s 19.357s 19.41s 19.453s" final=0.1
  script 5 turnover identity=5d8cff69d0bf0d36cbf6cff82a571279bdb2cfd148c0fc9d7be4866b65ed4326 space=dee923e549bae54337325b80a942312939486b9f5747da0b1b704a0306777d8b role=member others="d05fa8dfa0a50d3d7faaf0648543d308ce141db1279443c6475252e2c379bf2b 966b86bd1f16df1004aff9da3abb49c58163fde818fd1cc684d24bf98a51d284 2fb300dcd5f882b67a37e22279714ef3b01af7edfb43c5ae6588f658b1716acc 11bff3ff1db126db1cbd550d2155ab3d9da2d0cef1e6b8ad199ac49ef53a2f06 e1d562f9e4fbe1bff9f0a430b12ea5044ad91e3f0f3ed60622ce2142f17be3a2" moving="11bff3ff1db126db1cbd550d2155ab3d9da2d0cef1e6b8ad199ac49ef53a2f06 e1d562f9e4fbe1bff9f0a430b12ea5044ad91e3f0f3ed60622ce2142f17be3a2" links="" device=false agents=false tokens=yes times="2.627s 6.38s 6.395s 7.66s 8.24s 8.469s 9.291s 9.989s 11.553s 11.699s 12.39s 15.414s 15.652s 16.527s 16.695s 16.731s 17.961s 19.115s 19.287s" final=0.1
  script 8 turnover identity=1b47f429cfea90d18bf5aaf9bf522e7082a14b1e2e11e6076cc319750c49181c space=dee923e549bae54337325b80a942312939486b9f5747da0b1b704a0306777d8b role=member others="d05fa8dfa0a50d3d7faaf0648543d308ce141db1279443c6475252e2c379bf2b 5de00a94c5ca80f6d6c50c80e33dde1011fc2cda44c784311631ea21d4a14c28 2fb300dcd5f882b67a37e22279714ef3b01af7edfb43c5ae6588f658b1716acc 11bff3ff1db126db1cbd550d2155ab3d9da2d0cef1e6b8ad199ac49ef53a2f06 e1d562f9e4fbe1bff9f0a430b12ea5044ad91e3f0f3ed60622ce2142f17be3a2" moving="11bff3ff1db126db1cbd550d2155ab3d9da2d0cef1e6b8ad199ac49ef53a2f06 e1d562f9e4fbe1bff9f0a430b12ea5044ad91e3f0f3ed60622ce2142f17be3a2" links="" device=false agents=false tokens=yes times="5.622s 6.013s 6.819s 6.913s 7.015s 7.176s 7.484s 8.888s 10.248s 10.646s 11.183s 12.649s 17.838s 18.966s 18.989s 19.103s 19.34s 19.843s" final=0.1
  script 3 turnover identity=c408d696ad778070015a55ace88a643e38accc5640fb60e0d8285e24588fb374 space=dee923e549bae54337325b80a942312939486b9f5747da0b1b704a0306777d8b role=member others="d05fa8dfa0a50d3d7faaf0648543d308ce141db1279443c6475252e2c379bf2b 5de00a94c5ca80f6d6c50c80e33dde1011fc2cda44c784311631ea21d4a14c28 966b86bd1f16df1004aff9da3abb49c58163fde818fd1cc684d24bf98a51d284 11bff3ff1db126db1cbd550d2155ab3d9da2d0cef1e6b8ad199ac49ef53a2f06 e1d562f9e4fbe1bff9f0a430b12ea5044ad91e3f0f3ed60622ce2142f17be3a2" moving="11bff3ff1db126db1cbd550d2155ab3d9da2d0cef1e6b8ad199ac49ef53a2f06 e1d562f9e4fbe1bff9f0a430b12ea5044ad91e3f0f3ed60622ce2142f17be3a2" links="" device=false agents=false tokens=yes times="2.238s 2.446s 3.707s 4.06s 6.75s 6.898s 7.295s 8.49s 8.675s 10.785s 11.141s 11.173s 11.232s 11.474s 11.727s 13.147s 13.281s 14.288s 17.09s 17.617s 18.93s 19.358s" final=0.1
  script 2 turnover identity=1364d645925bdc86ac51d80bbd08fc56be361e0a90ce53b81b185980101cc1de space=dee923e549bae54337325b80a942312939486b9f5747da0b1b704a0306777d8b role=member others="d05fa8dfa0a50d3d7faaf0648543d308ce141db1279443c6475252e2c379bf2b 5de00a94c5ca80f6d6c50c80e33dde1011fc2cda44c784311631ea21d4a14c28 966b86bd1f16df1004aff9da3abb49c58163fde818fd1cc684d24bf98a51d284 2fb300dcd5f882b67a37e22279714ef3b01af7edfb43c5ae6588f658b1716acc e1d562f9e4fbe1bff9f0a430b12ea5044ad91e3f0f3ed60622ce2142f17be3a2" moving="11bff3ff1db126db1cbd550d2155ab3d9da2d0cef1e6b8ad199ac49ef53a2f06 e1d562f9e4fbe1bff9f0a430b12ea5044ad91e3f0f3ed60622ce2142f17be3a2" links="" device=false agents=false tokens=yes times="3.282s 3.841s 4.015s 4.088s 4.251s 5.941s 7.442s 10.072s 11.002s 11.886s 12.035s 12.491s 14.109s 14.62s 15.036s 15.431s 15.945s 16.618s 17.063s 17.225s 18.622s" final=0.1
  script 10 turnover identity=f6f78d24264a486ca05473d4cf514de1db08eb792252386b9ac724735797f3c2 space=dee923e549bae54337325b80a942312939486b9f5747da0b1b704a0306777d8b role=member others="d05fa8dfa0a50d3d7faaf0648543d308ce141db1279443c6475252e2c379bf2b 5de00a94c5ca80f6d6c50c80e33dde1011fc2cda44c784311631ea21d4a14c28 966b86bd1f16df1004aff9da3abb49c58163fde818fd1cc684d24bf98a51d284 2fb300dcd5f882b67a37e22279714ef3b01af7edfb43c5ae6588f658b1716acc 11bff3ff1db126db1cbd550d2155ab3d9da2d0cef1e6b8ad199ac49ef53a2f06" moving="11bff3ff1db126db1cbd550d2155ab3d9da2d0cef1e6b8ad199ac49ef53a2f06 e1d562f9e4fbe1bff9f0a430b12ea5044ad91e3f0f3ed60622ce2142f17be3a2" links="" device=false agents=false tokens=yes times="2.4s 2.537s 3.024s 4.067s 5.243s 6.643s 8.743s 9.368s 9.495s 9.593s 9.603s 10.103s 10.142s 11.058s 13.646s 14.048s 14.592s 15.305s 18.596s 18.844s 19.039s" final=0.1
  script 9 finality identity=cc808de8f906e63b6d03a047b2599b412c6af03ff85ac1ac0db082ca0719693d space=dee923e549bae54337325b80a942312939486b9f5747da0b1b704a0306777d8b times="10.293s 11.704s"
  script 5 finality identity=5d8cff69d0bf0d36cbf6cff82a571279bdb2cfd148c0fc9d7be4866b65ed4326 space=dee923e549bae54337325b80a942312939486b9f5747da0b1b704a0306777d8b times="11.615s 12.576s 14.67s 17.715s 19.808s"
  script 8 finality identity=1b47f429cfea90d18bf5aaf9bf522e7082a14b1e2e11e6076cc319750c49181c space=dee923e549bae54337325b80a942312939486b9f5747da0b1b704a0306777d8b times="2.604s 2.623s 2.904s 3.422s 11.577s 17.762s"
  script 1 finality identity=5cfe953b22731e1dc7a2553a33804cff1f3da951565e01eaef6c3da76ef9c905 space=dee923e549bae54337325b80a942312939486b9f5747da0b1b704a0306777d8b times="6.415s 10.537s 13.504s 15.385s"
  script 3 finality identity=c408d696ad778070015a55ace88a643e38accc5640fb60e0d8285e24588fb374 space=dee923e549bae54337325b80a942312939486b9f5747da0b1b704a0306777d8b times="9.386s 12.152s 16.967s"
  fault frozen-tab 7.943321177s 9.858521177s hosts=6
  fault frozen-tab 7.792682157s 9.707882157s hosts=7
  fault partition 6.045s 11.376s from=1-2,7,10 to=3-6,8-9
  fault bad-disk 18.131670849s 18.186970466s hosts=6 records=0.56 are=vanished
  fault bad-disk 16.532339408s 16.705463681s hosts=7 records=0.56 are=vanished
  fault partial-partition 6.187s 20s from=4 to=5,8 lasting on=4
  fault power-loss 7.002s 20s hosts=3 lasting on=3
