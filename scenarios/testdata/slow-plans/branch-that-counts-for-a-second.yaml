# Between two samples a host follows a certified branch, and then a forced one again (policy/authorized-acceptance).
lgos-sim-plan: 1
seed: 339180218110191
nodes: 16
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 16
  duration: 34s
  sample: 8.5s
  network:
    kind: regions
    jitter: 0.15
    loss: 0.02
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    nat:
      full_cone: 0.2
      restricted: 0.2
      port_restricted: 0.3
      symmetric: 0.2
      udp_blocked: 0.1
  spaces:
    - project
    - lobby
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
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: beacons
      count: 2
      all: true
      role: member
      beacon: true
      service: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
    - name: outside-beacon
      count: 1
      all: true
      role: member
      beacon: true
      service: true
    - name: operator
      count: 1
      all: true
      role: owner
    - name: refuge
      count: 3
      all: true
      beacon: true
    - name: old-tab
      count: 1
      all: true
  work:
    - kind: tasks
      workers:
        - people
      validators:
        - validators
      requesters:
        - owners
      tasks: 25
      burst: 1
      size: 48
      verify:
        - spot-check
        - adaptive
        - bisection
      steps: 64
      priorities:
        - 0
        - 9
      deadline: 1m0s
      lease: 3s
      cancel: 0.38
      canaries: true
      battery: 0.53
      once: true
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - ingest
        - learn
      operations: 84
      agents: true
      canaries: true
      trash: 0.39
      erases: 0.18
      tokens: true
      final: 1.0
    - kind: finality
      groups:
        - owners
        - people
      operations: 9
    - kind: races
      groups:
        - owners
        - people
      operations: 23
    - kind: apps
      groups:
        - owners
        - validators
      apps:
        - invitations
      operations: 30
      trash: 0.16
      erases: 0.21
      final: 0.1
  faults:
    - kind: power-loss
      share: 0.37
      begin: 3.387s
      end: 21.009s
      trigger:
        after: committed
        nth: 5
      times: 1
      restart:
        least: 50ms
        most: 956ms
    - kind: offline
      share: 0.6
      begin: 16.041s
      end: 21.254s
    - kind: offline
      groups:
        - validators
        - owners
      begin: 15.221s
      end: 19.977s
    - kind: bad-disk
      groups:
        - validators
        - owners
      begin: 11.552s
      end: 17.827s
      records: 0.45
      are: torn
      restart:
        least: 50ms
        most: 745ms
    - kind: torn-step
      groups:
        - beacons
      begin: 3.221s
      end: 19.116s
      restart:
        least: 50ms
        most: 285ms
    - kind: power-loss
      groups:
        - outside-beacon
      begin: 32.078s
      end: 34s
      lasting: true
      restart:
        least: 1.922s
    - kind: partition
      groups:
        - old-tab
        - refuge
      begin: 7.425s
      end: 13.134s
    - kind: clock-skew
      groups:
        - beacons
      begin: 4.762s
      end: 16.095333333s
      most: 10000h0m0s
  node:
    kernel: 6
    fanout: 2
    strangers: true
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
  searchable: true
  steps:
    - {at: 7.425s, by: old-tab, do: sign_in, with: {seed: operator}, reply: [any]}
    - {at: 7.825s, by: operator, do: revoke, with: {who: operator}, reply: [any]}
    - {at: 8.764s, by: old-tab, do: begin_epoch, with: {epoch: 2}, reply: [any]}
    - {at: 8.764s, by: old-tab, do: revoke, with: {who: people}, reply: [any]}
    - {at: 9.042s, by: old-tab, do: force_checkpoint, with: {acks: 2, beacons: [refuge]}, reply: [any]}
  placements:
    - space: project
      "on":
        - outside-beacon
        - beacons
      beacons: 3
  charters:
    - space: project
      sealed: shared
      retention: 15s
    - space: lobby
      sealed: shared
      retention: 15s
plan: |
  calm 34s
  end 5m4.1176s
  sample 8.5s
  sample 17s
  sample 25.5s
  sample 34s
  sample 42.5s
  sample 51s
  sample 59.5s
  sample 1m8s
  sample 1m16.5s
  sample 1m25s
  sample 1m33.5s
  sample 1m42s
  sample 1m50.5s
  sample 1m59s
  sample 2m7.5s
  sample 2m16s
  sample 2m24.5s
  sample 2m33s
  sample 2m41.5s
  sample 2m50s
  sample 2m58.5s
  sample 3m7s
  sample 3m15.5s
  sample 3m24s
  sample 3m32.5s
  sample 3m41s
  sample 3m49.5s
  sample 3m58s
  sample 4m6.5s
  sample 4m15s
  sample 4m23.5s
  sample 4m32s
  sample 4m40.5s
  sample 4m49s
  sample 4m57.5s
  script 1 core-probe identity=e6883c2026abba2b15545e8877334aa9e9ccbb375d6b8456ad53f9fe414aa5ea space=367617dd6a6d2ec570f52d01f22f97b374f1cb32b1c3b90a081fa9c314c8dff6 attach=true quorum=false
  script 2 core-probe identity=ff01e24fbc1217d84b71be8adc552888e0743feff0ad914d595960ddd45301d5 space=367617dd6a6d2ec570f52d01f22f97b374f1cb32b1c3b90a081fa9c314c8dff6 attach=true quorum=false
  script 4 core-probe identity=1e83902e75c363c5e6013b0ed1e0ba1a7d823c5956be72681741b7bd601a0b31 space=367617dd6a6d2ec570f52d01f22f97b374f1cb32b1c3b90a081fa9c314c8dff6 attach=true quorum=false
  script 1 core-probe identity=e6883c2026abba2b15545e8877334aa9e9ccbb375d6b8456ad53f9fe414aa5ea space=b9b7635d60cb54f6dd2b06ee6be8fc28ac8d422d003a9308b7642448cc8095ee attach=true quorum=false
  script 2 core-probe identity=ff01e24fbc1217d84b71be8adc552888e0743feff0ad914d595960ddd45301d5 space=b9b7635d60cb54f6dd2b06ee6be8fc28ac8d422d003a9308b7642448cc8095ee attach=true quorum=false
  script 4 core-probe identity=1e83902e75c363c5e6013b0ed1e0ba1a7d823c5956be72681741b7bd601a0b31 space=b9b7635d60cb54f6dd2b06ee6be8fc28ac8d422d003a9308b7642448cc8095ee attach=true quorum=false
  script 2 tasks identity=ff01e24fbc1217d84b71be8adc552888e0743feff0ad914d595960ddd45301d5 space=367617dd6a6d2ec570f52d01f22f97b374f1cb32b1c3b90a081fa9c314c8dff6 role=worker validator=yes once=yes times=2.364s searchable=yes
  script 2 tasks identity=ff01e24fbc1217d84b71be8adc552888e0743feff0ad914d595960ddd45301d5 space=b9b7635d60cb54f6dd2b06ee6be8fc28ac8d422d003a9308b7642448cc8095ee role=worker validator=yes once=yes times=2.276s searchable=yes
  script 1 tasks identity=e6883c2026abba2b15545e8877334aa9e9ccbb375d6b8456ad53f9fe414aa5ea space=367617dd6a6d2ec570f52d01f22f97b374f1cb32b1c3b90a081fa9c314c8dff6 role=worker battery=53 once=yes times=2.845s searchable=yes
  script 1 tasks identity=e6883c2026abba2b15545e8877334aa9e9ccbb375d6b8456ad53f9fe414aa5ea space=b9b7635d60cb54f6dd2b06ee6be8fc28ac8d422d003a9308b7642448cc8095ee role=worker battery=53 once=yes times=2.961s searchable=yes
  script 1 tasks identity=e6883c2026abba2b15545e8877334aa9e9ccbb375d6b8456ad53f9fe414aa5ea space=367617dd6a6d2ec570f52d01f22f97b374f1cb32b1c3b90a081fa9c314c8dff6 role=power times="3.092s 7.074s 10.45s 12.342s 16.766s 21.009s 23.232s 25.193s 29.357s 33.149s" searchable=yes
  script 5 tasks identity=270fa85c5a4a0f1e5a579dc065222d0440b95f126d5f916755a90283ecbe61da space=367617dd6a6d2ec570f52d01f22f97b374f1cb32b1c3b90a081fa9c314c8dff6 role=worker battery=53 once=yes times=1.979s searchable=yes
  script 5 tasks identity=270fa85c5a4a0f1e5a579dc065222d0440b95f126d5f916755a90283ecbe61da space=b9b7635d60cb54f6dd2b06ee6be8fc28ac8d422d003a9308b7642448cc8095ee role=worker battery=53 once=yes times=1.821s searchable=yes
  script 5 tasks identity=270fa85c5a4a0f1e5a579dc065222d0440b95f126d5f916755a90283ecbe61da space=367617dd6a6d2ec570f52d01f22f97b374f1cb32b1c3b90a081fa9c314c8dff6 role=power times="3.996s 6.709s 8.287s 11.6s 14.248s 16.258s 18.371s 20.057s 22.562s 27.015s 30.679s 32.867s" searchable=yes
  script 13 tasks identity=cdfc314bf53edcebecb8581ad2e1d379915c7ece8dc9250be3682d3ec9c09084 space=367617dd6a6d2ec570f52d01f22f97b374f1cb32b1c3b90a081fa9c314c8dff6 role=worker battery=53 once=yes times=2.39s searchable=yes
  script 13 tasks identity=cdfc314bf53edcebecb8581ad2e1d379915c7ece8dc9250be3682d3ec9c09084 space=b9b7635d60cb54f6dd2b06ee6be8fc28ac8d422d003a9308b7642448cc8095ee role=worker battery=53 once=yes times=2.123s searchable=yes
  script 13 tasks identity=cdfc314bf53edcebecb8581ad2e1d379915c7ece8dc9250be3682d3ec9c09084 space=367617dd6a6d2ec570f52d01f22f97b374f1cb32b1c3b90a081fa9c314c8dff6 role=power times="3.212s 7.413s 11.619s 13.343s 14.99s 18.516s 21.074s 23.688s 28.118s 30.098s" searchable=yes
  script 15 tasks identity=56a4424c85a131aa96fc97a84eb5133b6ddb6f6bc2b00274ac02f11172629c59 space=367617dd6a6d2ec570f52d01f22f97b374f1cb32b1c3b90a081fa9c314c8dff6 role=worker battery=53 once=yes times=2.337s searchable=yes
  script 15 tasks identity=56a4424c85a131aa96fc97a84eb5133b6ddb6f6bc2b00274ac02f11172629c59 space=b9b7635d60cb54f6dd2b06ee6be8fc28ac8d422d003a9308b7642448cc8095ee role=worker battery=53 once=yes times=1.22s searchable=yes
  script 15 tasks identity=56a4424c85a131aa96fc97a84eb5133b6ddb6f6bc2b00274ac02f11172629c59 space=367617dd6a6d2ec570f52d01f22f97b374f1cb32b1c3b90a081fa9c314c8dff6 role=power times="4.079s 7.87s 11.919s 15.162s 18.502s 20.141s 22.225s 25.946s 27.819s 29.508s 32.352s" searchable=yes
  script 10 tasks identity=9888b20bd126253af7924c299b5cf376544f67dbd90e4e58c6764af88ff99dbe space=367617dd6a6d2ec570f52d01f22f97b374f1cb32b1c3b90a081fa9c314c8dff6 role=requester seed=48693734f995b5fa kernels=pagerank.step size=48 verify="spot-check adaptive bisection" steps=64 priorities="0 9" deadline=60000 lease=3000 cancel=0.38 canaries=yes times="8.02s 13.405s 13.448s 13.893s 16.438s 16.507s 16.57s 22.174s 23.039s 24.718s 29.417s" searchable=yes
  script 10 tasks identity=9888b20bd126253af7924c299b5cf376544f67dbd90e4e58c6764af88ff99dbe space=b9b7635d60cb54f6dd2b06ee6be8fc28ac8d422d003a9308b7642448cc8095ee role=requester seed=9aec072294cfe2a3 kernels=pagerank.step size=48 verify="spot-check adaptive bisection" steps=64 priorities="0 9" deadline=60000 lease=3000 cancel=0.38 canaries=yes times="8.83s 8.846s 9.53s 13.713s 14.253s 15.7s 22.924s 23.235s 23.343s 24.009s 25.312s 27.02s 28.154s 29.498s" searchable=yes
  script 10 apps identity=9888b20bd126253af7924c299b5cf376544f67dbd90e4e58c6764af88ff99dbe space=367617dd6a6d2ec570f52d01f22f97b374f1cb32b1c3b90a081fa9c314c8dff6 apps="ingest learn" role=owner others="0d5fea1eda2976ce83c92915d65bec7a6085b8e7f1155486f7be4f7fbe99370b 39b4d1e06db82b90bd20327a8b2ab1309fc2e9c4a88f82ae534aa2802e94e94b d1d141e98e90e685474b15aca48a4f5cf5daeb24cb665f84c29fbe77499ce73d f0ec0b03cc73a38c46b207fb83228ce561ae53e41d82b009b03c83f714a4813f" first=true agents=true byzantine=false canaries=yes times="4.378s 6.306s 8.828s 10.845s 12.269s 19.361s 20.241s 24.721s 26.433s 26.798s 27.047s 27.441s 28.223s 29.709s 31.038s" final=1 trash=0.39 erases=0.18 tokens=yes searchable=yes
  script 1 apps identity=e6883c2026abba2b15545e8877334aa9e9ccbb375d6b8456ad53f9fe414aa5ea space=367617dd6a6d2ec570f52d01f22f97b374f1cb32b1c3b90a081fa9c314c8dff6 apps="ingest learn" role=member others="39b4d1e06db82b90bd20327a8b2ab1309fc2e9c4a88f82ae534aa2802e94e94b d1d141e98e90e685474b15aca48a4f5cf5daeb24cb665f84c29fbe77499ce73d f0ec0b03cc73a38c46b207fb83228ce561ae53e41d82b009b03c83f714a4813f b6138632d9a09e9a31dec86f0bd9e1856934d30c6d01acaf6034b090172a3f1f" first=false agents=true byzantine=false canaries=yes times="2.015s 3.696s 4.086s 7.603s 9.247s 13.202s 13.385s 14.511s 14.829s 16.525s 16.979s 17.846s 18.429s 18.801s 20.115s 20.989s 22.48s 24.726s 26.214s 26.702s 29.595s 30.286s" final=1 trash=0.39 erases=0.18 tokens=yes searchable=yes
  script 5 apps identity=270fa85c5a4a0f1e5a579dc065222d0440b95f126d5f916755a90283ecbe61da space=367617dd6a6d2ec570f52d01f22f97b374f1cb32b1c3b90a081fa9c314c8dff6 apps="ingest learn" role=member others="d1d141e98e90e685474b15aca48a4f5cf5daeb24cb665f84c29fbe77499ce73d f0ec0b03cc73a38c46b207fb83228ce561ae53e41d82b009b03c83f714a4813f b6138632d9a09e9a31dec86f0bd9e1856934d30c6d01acaf6034b090172a3f1f 0d5fea1eda2976ce83c92915d65bec7a6085b8e7f1155486f7be4f7fbe99370b" first=false agents=true byzantine=false canaries=yes times="4.869s 8.26s 14.977s 16.006s 17.969s 19.138s 19.139s 21.909s 22.267s 24.343s 24.59s 28.064s 29.848s 31.634s 31.653s" final=1 trash=0.39 erases=0.18 tokens=yes searchable=yes
  script 13 apps identity=cdfc314bf53edcebecb8581ad2e1d379915c7ece8dc9250be3682d3ec9c09084 space=367617dd6a6d2ec570f52d01f22f97b374f1cb32b1c3b90a081fa9c314c8dff6 apps="ingest learn" role=member others="f0ec0b03cc73a38c46b207fb83228ce561ae53e41d82b009b03c83f714a4813f b6138632d9a09e9a31dec86f0bd9e1856934d30c6d01acaf6034b090172a3f1f 0d5fea1eda2976ce83c92915d65bec7a6085b8e7f1155486f7be4f7fbe99370b 39b4d1e06db82b90bd20327a8b2ab1309fc2e9c4a88f82ae534aa2802e94e94b" first=false agents=true byzantine=false canaries=yes times="3.162s 4.075s 6.549s 6.969s 10.374s 12.245s 23.324s 23.413s 24.959s 28.454s 31.946s 32.938s 33.454s" final=1 trash=0.39 erases=0.18 tokens=yes searchable=yes
  script 15 apps identity=56a4424c85a131aa96fc97a84eb5133b6ddb6f6bc2b00274ac02f11172629c59 space=367617dd6a6d2ec570f52d01f22f97b374f1cb32b1c3b90a081fa9c314c8dff6 apps="ingest learn" role=member others="b6138632d9a09e9a31dec86f0bd9e1856934d30c6d01acaf6034b090172a3f1f 0d5fea1eda2976ce83c92915d65bec7a6085b8e7f1155486f7be4f7fbe99370b 39b4d1e06db82b90bd20327a8b2ab1309fc2e9c4a88f82ae534aa2802e94e94b d1d141e98e90e685474b15aca48a4f5cf5daeb24cb665f84c29fbe77499ce73d" first=false agents=true byzantine=false canaries=yes times="2.05s 2.086s 2.276s 4.184s 5.674s 6.744s 10.421s 13.249s 13.538s 15.78s 18.888s 19.177s 24.678s 26.93s 28.626s 31.206s 31.32s 33.822s 33.964s" final=1 trash=0.39 erases=0.18 tokens=yes searchable=yes
  script 10 finality identity=9888b20bd126253af7924c299b5cf376544f67dbd90e4e58c6764af88ff99dbe space=367617dd6a6d2ec570f52d01f22f97b374f1cb32b1c3b90a081fa9c314c8dff6 times="20.636s 21.571s 26.268s" searchable=yes
  script 1 finality identity=e6883c2026abba2b15545e8877334aa9e9ccbb375d6b8456ad53f9fe414aa5ea space=367617dd6a6d2ec570f52d01f22f97b374f1cb32b1c3b90a081fa9c314c8dff6 times="13.102s 22.851s 23.468s" searchable=yes
  script 5 finality identity=270fa85c5a4a0f1e5a579dc065222d0440b95f126d5f916755a90283ecbe61da space=367617dd6a6d2ec570f52d01f22f97b374f1cb32b1c3b90a081fa9c314c8dff6 times=32.286s searchable=yes
  script 13 finality identity=cdfc314bf53edcebecb8581ad2e1d379915c7ece8dc9250be3682d3ec9c09084 space=367617dd6a6d2ec570f52d01f22f97b374f1cb32b1c3b90a081fa9c314c8dff6 times=4.883s searchable=yes
  script 15 finality identity=56a4424c85a131aa96fc97a84eb5133b6ddb6f6bc2b00274ac02f11172629c59 space=367617dd6a6d2ec570f52d01f22f97b374f1cb32b1c3b90a081fa9c314c8dff6 times=31.522s searchable=yes
  script 10 races identity=9888b20bd126253af7924c299b5cf376544f67dbd90e4e58c6764af88ff99dbe space=367617dd6a6d2ec570f52d01f22f97b374f1cb32b1c3b90a081fa9c314c8dff6 release=6 within=5ms spare=27.2s peers="1 5 13 15" devices="" times="9.496s 9.745s 25.198s" searchable=yes
  script 10 races identity=9888b20bd126253af7924c299b5cf376544f67dbd90e4e58c6764af88ff99dbe space=b9b7635d60cb54f6dd2b06ee6be8fc28ac8d422d003a9308b7642448cc8095ee release=6 within=5ms spare=27.2s peers="1 5 13 15" devices="" times="9.496s 9.745s 25.198s" searchable=yes
  script 1 races identity=e6883c2026abba2b15545e8877334aa9e9ccbb375d6b8456ad53f9fe414aa5ea space=367617dd6a6d2ec570f52d01f22f97b374f1cb32b1c3b90a081fa9c314c8dff6 release=6 within=5ms spare=27.2s peers="5 13 15 10" devices="" times="7.02s 19.803s 20.074s" searchable=yes
  script 1 races identity=e6883c2026abba2b15545e8877334aa9e9ccbb375d6b8456ad53f9fe414aa5ea space=b9b7635d60cb54f6dd2b06ee6be8fc28ac8d422d003a9308b7642448cc8095ee release=6 within=5ms spare=27.2s peers="5 13 15 10" devices="" times="7.02s 19.803s 20.074s" searchable=yes
  script 5 races identity=270fa85c5a4a0f1e5a579dc065222d0440b95f126d5f916755a90283ecbe61da space=367617dd6a6d2ec570f52d01f22f97b374f1cb32b1c3b90a081fa9c314c8dff6 release=6 within=5ms spare=27.2s peers="13 15 10 1" devices="" times="3.564s 6.985s 8.382s 13.955s 18.515s 24.047s 32.069s" searchable=yes
  script 5 races identity=270fa85c5a4a0f1e5a579dc065222d0440b95f126d5f916755a90283ecbe61da space=b9b7635d60cb54f6dd2b06ee6be8fc28ac8d422d003a9308b7642448cc8095ee release=6 within=5ms spare=27.2s peers="13 15 10 1" devices="" times="3.564s 6.985s 8.382s 13.955s 18.515s 24.047s 32.069s" searchable=yes
  script 13 races identity=cdfc314bf53edcebecb8581ad2e1d379915c7ece8dc9250be3682d3ec9c09084 space=367617dd6a6d2ec570f52d01f22f97b374f1cb32b1c3b90a081fa9c314c8dff6 release=6 within=5ms spare=27.2s peers="15 10 1 5" devices="" times="3.093s 10.66s 25.604s 26.869s 29.236s 33.363s" searchable=yes
  script 13 races identity=cdfc314bf53edcebecb8581ad2e1d379915c7ece8dc9250be3682d3ec9c09084 space=b9b7635d60cb54f6dd2b06ee6be8fc28ac8d422d003a9308b7642448cc8095ee release=6 within=5ms spare=27.2s peers="15 10 1 5" devices="" times="3.093s 10.66s 25.604s 26.869s 29.236s 33.363s" searchable=yes
  script 15 races identity=56a4424c85a131aa96fc97a84eb5133b6ddb6f6bc2b00274ac02f11172629c59 space=367617dd6a6d2ec570f52d01f22f97b374f1cb32b1c3b90a081fa9c314c8dff6 release=6 within=5ms spare=27.2s peers="10 1 5 13" devices="" times="5.778s 12.193s 12.306s 30.529s" searchable=yes
  script 15 races identity=56a4424c85a131aa96fc97a84eb5133b6ddb6f6bc2b00274ac02f11172629c59 space=b9b7635d60cb54f6dd2b06ee6be8fc28ac8d422d003a9308b7642448cc8095ee release=6 within=5ms spare=27.2s peers="10 1 5 13" devices="" times="5.778s 12.193s 12.306s 30.529s" searchable=yes
  script 10 apps identity=9888b20bd126253af7924c299b5cf376544f67dbd90e4e58c6764af88ff99dbe space=367617dd6a6d2ec570f52d01f22f97b374f1cb32b1c3b90a081fa9c314c8dff6 apps=invitations role=owner others=0deab73674a3a546f1705039f19437cb2c96a5f76231910262212954419f342d first=true agents=false byzantine=false canaries=no times="2.81s 4.534s 4.695s 6.966s 11.107s 17.447s 20.611s 21.857s 26.044s 27.021s 28.116s 28.481s 31.498s" final=0.1 trash=0.16 erases=0.21 searchable=yes
  script 2 apps identity=ff01e24fbc1217d84b71be8adc552888e0743feff0ad914d595960ddd45301d5 space=367617dd6a6d2ec570f52d01f22f97b374f1cb32b1c3b90a081fa9c314c8dff6 apps=invitations role=admin others=b6138632d9a09e9a31dec86f0bd9e1856934d30c6d01acaf6034b090172a3f1f first=false agents=false byzantine=false canaries=no times="3.297s 3.332s 6.792s 9.739s 10.17s 11.476s 12.337s 12.854s 13.932s 15.927s 24.278s 25.581s 25.738s 27.306s 27.419s 28.727s 33.179s" final=0.1 trash=0.16 erases=0.21 searchable=yes
  script 1 session
  script 2 session
  script 4 session
  script 5 session
  script 8 session
  script 9 session
  script 10 session
  script 13 session
  script 15 session
  script 16 session
  script 6 step name=number-1 times=7.425s space=project do=sign_in with="{\"seed\":\"operator\"}" reply=any
  script 4 step name=number-2 times=7.825s space=project do=revoke with="{\"who\":\"operator\"}" reply=any
  script 6 step name=number-3 times=8.764s space=project do=begin_epoch with="{\"epoch\":2}" reply=any
  script 6 step name=number-4 times=8.764s space=project do=revoke with="{\"who\":\"people\"}" reply=any
  script 6 step name=number-5 times=9.042s space=project do=force_checkpoint with="{\"acks\":2,\"beacons\":[\"refuge\"]}" reply=any
  fault power-loss 3.387s 21.009s hosts=3-4,8-11 after committed nth=5 on=3-4,8-11 for=813.077586ms
  fault offline 16.041s 21.254s from=3-4,6-8,11-13,15-16 to=1-16
  fault offline 15.221s 19.977s from=2,10 to=1-16
  fault bad-disk 14.810203224s 14.91318914s hosts=2 records=0.45 are=torn
  fault bad-disk 15.460708303s 16.033927395s hosts=10 records=0.45 are=torn
  fault torn-step 4.727730184s 12.675230184s hosts=8 restart=164.128984ms
  fault torn-step 9.023180888s 16.970680888s hosts=9 restart=142.884706ms
  fault power-loss 32.078s 34s hosts=16 lasting on=16
  fault partition 7.425s 13.134s from=3,6-7,12 to=1-2,4-5,8-11,13-16
  fault clock-skew 4.762s 16.095333333s hosts=8 skew=-7423h21m34.985680271s
  fault clock-skew 4.762s 16.095333333s hosts=9 skew=6717h4m54.443945913s
