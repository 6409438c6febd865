# A replay meets a room's title before the room's concurrent creation.
lgos-sim-plan: 1
seed: 3847757529000987
nodes: 13
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 13
  duration: 1m17.584s
  sample: 7.5s
  network:
    kind: fixed
    latency: 77ms
    jitter: 0.31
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
        kind: rule-breaker
        app: messenger
    - name: beacons
      count: 3
      all: true
      role: member
      beacon: true
      service: true
    - name: reserve
      count: 1
      all: true
      beacon: true
    - name: failing
      count: 1
      all: true
      beacon: true
  work:
    - kind: apps
      groups:
        - owners
        - people
        - liars
      apps:
        - messenger
        - goals
        - links
      operations: 123
      deletes: 0.12
      trash: 0.36
      erases: 0.17
      closes: 0.2
      assigns: 0.15
      tokens: true
      final: 0.5
    - kind: collisions
      groups:
        - owners
        - people
        - liars
      apps:
        - finality
        - chat
      operations: 52
      shared:
        - shared
      final: 0.5
    - kind: agents
      groups:
        - owners
        - people
      operations: 4
      messages: 2
      deadline: 1m0s
    - kind: typing
      groups:
        - owners
        - people
        - liars
      edits: 69
    - kind: races
      groups:
        - owners
        - people
        - liars
      operations: 25
    - kind: apps
      groups:
        - owners
      apps:
        - invitations
      operations: 18
      trash: 0.23
      erases: 0.07
      final: 0.1
  faults:
    - kind: power-loss
      groups:
        - failing
      begin: 3.521s
      end: 30s
      restart:
        least: 26.479s
    - kind: full-disk
      groups:
        - beacons
      begin: 9.038s
      end: 28.462s
      reclaim: 4.183s
    - kind: tab-crash
      groups:
        - people
      begin: 26.12s
      end: 30s
      times: 1
      restart:
        least: 50ms
        most: 400ms
  node:
    kernel: 6
    fanout: 2
    gone: 2
    strategy: gossipsub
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
        - failing
      beacons: 4
      spares:
        - reserve
      silence: 11.334s
  charters:
    - space: project
      retention: 15s
plan: |
  calm 1m17.584s
  end 11m17.584s
  sample 7.5s
  sample 15s
  sample 22.5s
  sample 33.62s
  sample 41.12s
  sample 56.12s
  sample 1m13.704s
  sample 1m17.584s
  sample 1m25.084s
  sample 1m32.584s
  sample 1m40.084s
  sample 1m47.584s
  sample 1m55.084s
  sample 2m2.584s
  sample 2m10.084s
  sample 2m17.584s
  sample 2m25.084s
  sample 2m40.00375s
  sample 2m47.50375s
  sample 3m2.50375s
  sample 3m32.50375s
  sample 4m32.50375s
  sample 6m32.50375s
  sample 10m32.50375s
  script 1 apps identity=463cb2f4bab0351e5ac6440938d04f87bb2868a9343389ec9e270ad4ea68bb22 space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63 apps="messenger goals links" role=owner others="41b81d18accc5283bad33d78ce8ef8df190d80c09ceec44925cbf39b174bd879 4bb29f81dd75005edeabe8359723aae7809f43ae15e8b30df154822a3c53e25e adb85039cf1d0fb333dcfb43748285cfe58dd05fb078dd62f4a6d2de12ec692d f99d175ee2a8bb0d5cc9bc3700092e6ac672589c227962a2530eb6f4fcaf64bc c5bc3d190a8bc2f0f72efc664c9b4f5596e9b0cec36d9026429da3d4700c79bf" first=true agents=false byzantine=false canaries=no times="2.389s 2.908s 4.846s 7.908s 8.019s 8.161s 9.079s 14.895s 15.724s 19.89s 20.021s 20.628s 21.592s 24.486s 25.533s 1m14.355s" deletes=0.12 final=0.5 trash=0.36 erases=0.17 closes=0.2 assigns=0.15 tokens=yes
  script 3 apps identity=d2c20dbf8b5ab34c28171d68fcfb0cb6b78bd1bbf8e7e153d57c64b767af322d space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63 apps="messenger goals links" role=member others="4bb29f81dd75005edeabe8359723aae7809f43ae15e8b30df154822a3c53e25e adb85039cf1d0fb333dcfb43748285cfe58dd05fb078dd62f4a6d2de12ec692d f99d175ee2a8bb0d5cc9bc3700092e6ac672589c227962a2530eb6f4fcaf64bc c5bc3d190a8bc2f0f72efc664c9b4f5596e9b0cec36d9026429da3d4700c79bf 36e0bdda4f26760edb91a0d9895a5b68a1ed6d9b71ffb57226f2afddf4080243" first=false agents=false byzantine=false canaries=no times="3.649s 8.043s 10.742s 11.607s 12.03s 12.445s 13.137s 19.867s 20.001s 21.23s 21.247s 21.715s 22.814s 23.193s 1m15.498s 1m15.76s 1m16.729s" deletes=0.12 final=0.5 trash=0.36 erases=0.17 closes=0.2 assigns=0.15 tokens=yes
  script 5 apps identity=ac4bd9121383332f1cc21bb569d99720b8067c02c36463fd631698a99d159e5b space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63 apps="messenger goals links" role=member others="adb85039cf1d0fb333dcfb43748285cfe58dd05fb078dd62f4a6d2de12ec692d f99d175ee2a8bb0d5cc9bc3700092e6ac672589c227962a2530eb6f4fcaf64bc c5bc3d190a8bc2f0f72efc664c9b4f5596e9b0cec36d9026429da3d4700c79bf 36e0bdda4f26760edb91a0d9895a5b68a1ed6d9b71ffb57226f2afddf4080243 41b81d18accc5283bad33d78ce8ef8df190d80c09ceec44925cbf39b174bd879" first=false agents=false byzantine=false canaries=no times="2.742s 3.07s 3.176s 9.149s 11.47s 12.454s 14.204s 14.652s 15.064s 18.293s 18.423s 18.918s 19.038s 19.645s 24.657s 25.841s 1m14.318s 1m15.476s 1m17.163s" deletes=0.12 final=0.5 trash=0.36 erases=0.17 closes=0.2 assigns=0.15 tokens=yes
  script 8 apps identity=0402773fddb1124608fc6e11bfa730ff9ac2e702a356cc0d65a1d3089d11d1de space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63 apps="messenger goals links" role=member others="f99d175ee2a8bb0d5cc9bc3700092e6ac672589c227962a2530eb6f4fcaf64bc c5bc3d190a8bc2f0f72efc664c9b4f5596e9b0cec36d9026429da3d4700c79bf 36e0bdda4f26760edb91a0d9895a5b68a1ed6d9b71ffb57226f2afddf4080243 41b81d18accc5283bad33d78ce8ef8df190d80c09ceec44925cbf39b174bd879 4bb29f81dd75005edeabe8359723aae7809f43ae15e8b30df154822a3c53e25e" first=false agents=false byzantine=false canaries=no times="5.524s 8.949s 10.321s 11.476s 12.563s 13.09s 16.206s 17.641s 18.629s 20.611s 24.858s 25.576s 25.666s 25.958s 26.017s" deletes=0.12 final=0.5 trash=0.36 erases=0.17 closes=0.2 assigns=0.15 tokens=yes
  script 13 apps identity=559f7e70de3efc159d7ea4c2156111c8cb8bfd77cfa48a9396916681924af221 space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63 apps="messenger goals links" role=member others="c5bc3d190a8bc2f0f72efc664c9b4f5596e9b0cec36d9026429da3d4700c79bf 36e0bdda4f26760edb91a0d9895a5b68a1ed6d9b71ffb57226f2afddf4080243 41b81d18accc5283bad33d78ce8ef8df190d80c09ceec44925cbf39b174bd879 4bb29f81dd75005edeabe8359723aae7809f43ae15e8b30df154822a3c53e25e adb85039cf1d0fb333dcfb43748285cfe58dd05fb078dd62f4a6d2de12ec692d" first=false agents=false byzantine=false canaries=no times="2.112s 2.428s 2.756s 5.873s 6.11s 6.28s 6.693s 7.178s 10.991s 11.192s 11.922s 12.027s 14.347s 14.389s 14.68s 14.959s 15.5s 17.046s 19.07s 22.211s 22.567s 25.649s 25.702s 1m14.884s 1m15.516s 1m16.034s 1m16.582s 1m17.419s" deletes=0.12 final=0.5 trash=0.36 erases=0.17 closes=0.2 assigns=0.15 tokens=yes
  script 10 apps identity=e91eeb2a17740f28d99f4dc43368f7660e8d04f3cb99fc0ed91e074e3129f8b0 space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63 apps="messenger goals links" role=member others="36e0bdda4f26760edb91a0d9895a5b68a1ed6d9b71ffb57226f2afddf4080243 41b81d18accc5283bad33d78ce8ef8df190d80c09ceec44925cbf39b174bd879 4bb29f81dd75005edeabe8359723aae7809f43ae15e8b30df154822a3c53e25e adb85039cf1d0fb333dcfb43748285cfe58dd05fb078dd62f4a6d2de12ec692d f99d175ee2a8bb0d5cc9bc3700092e6ac672589c227962a2530eb6f4fcaf64bc" first=false agents=false byzantine=true canaries=no times="3.433s 3.761s 4.047s 8.756s 10.452s 12.657s 14.705s 16.244s 16.485s 17.507s 17.719s 18.081s 18.376s 20.115s 20.461s 21.671s 21.765s 21.955s 22.842s 23.088s 24.406s 24.543s 25.321s 1m13.933s 1m14.06s 1m15.849s 1m16.696s 1m16.813s" deletes=0.12 final=0.5 trash=0.36 erases=0.17 closes=0.2 assigns=0.15 tokens=yes
  script 1 collisions identity=463cb2f4bab0351e5ac6440938d04f87bb2868a9343389ec9e270ad4ea68bb22 space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63 apps="finality chat" users="36e0bdda4f26760edb91a0d9895a5b68a1ed6d9b71ffb57226f2afddf4080243 41b81d18accc5283bad33d78ce8ef8df190d80c09ceec44925cbf39b174bd879 4bb29f81dd75005edeabe8359723aae7809f43ae15e8b30df154822a3c53e25e adb85039cf1d0fb333dcfb43748285cfe58dd05fb078dd62f4a6d2de12ec692d f99d175ee2a8bb0d5cc9bc3700092e6ac672589c227962a2530eb6f4fcaf64bc c5bc3d190a8bc2f0f72efc664c9b4f5596e9b0cec36d9026429da3d4700c79bf b7c83d0dd60f9ef379606d6612db70136e5251eb40eb79aebf2bfcd4505657ef e65f45a3d4b3f665181071f09ef6391d2d4b54aa46b0002798937a7d0207d58b" common=17325362792614468368 together=1m13.935s times="11.675s 16.401s 18.836s 23.421s 1m13.935s 1m16.167s" release=6 final=0.5
  script 3 collisions identity=d2c20dbf8b5ab34c28171d68fcfb0cb6b78bd1bbf8e7e153d57c64b767af322d space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63 apps="finality chat" users="36e0bdda4f26760edb91a0d9895a5b68a1ed6d9b71ffb57226f2afddf4080243 41b81d18accc5283bad33d78ce8ef8df190d80c09ceec44925cbf39b174bd879 4bb29f81dd75005edeabe8359723aae7809f43ae15e8b30df154822a3c53e25e adb85039cf1d0fb333dcfb43748285cfe58dd05fb078dd62f4a6d2de12ec692d f99d175ee2a8bb0d5cc9bc3700092e6ac672589c227962a2530eb6f4fcaf64bc c5bc3d190a8bc2f0f72efc664c9b4f5596e9b0cec36d9026429da3d4700c79bf b7c83d0dd60f9ef379606d6612db70136e5251eb40eb79aebf2bfcd4505657ef e65f45a3d4b3f665181071f09ef6391d2d4b54aa46b0002798937a7d0207d58b" common=17325362792614468368 together=1m13.935s times="5.566s 20.979s 23.126s 23.458s 1m13.935s" release=6 final=0.5
  script 5 collisions identity=ac4bd9121383332f1cc21bb569d99720b8067c02c36463fd631698a99d159e5b space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63 apps="finality chat" users="36e0bdda4f26760edb91a0d9895a5b68a1ed6d9b71ffb57226f2afddf4080243 41b81d18accc5283bad33d78ce8ef8df190d80c09ceec44925cbf39b174bd879 4bb29f81dd75005edeabe8359723aae7809f43ae15e8b30df154822a3c53e25e adb85039cf1d0fb333dcfb43748285cfe58dd05fb078dd62f4a6d2de12ec692d f99d175ee2a8bb0d5cc9bc3700092e6ac672589c227962a2530eb6f4fcaf64bc c5bc3d190a8bc2f0f72efc664c9b4f5596e9b0cec36d9026429da3d4700c79bf b7c83d0dd60f9ef379606d6612db70136e5251eb40eb79aebf2bfcd4505657ef e65f45a3d4b3f665181071f09ef6391d2d4b54aa46b0002798937a7d0207d58b" common=17325362792614468368 together=1m13.935s times="25.362s 1m13.935s" release=6 final=0.5
  script 8 collisions identity=0402773fddb1124608fc6e11bfa730ff9ac2e702a356cc0d65a1d3089d11d1de space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63 apps="finality chat" users="36e0bdda4f26760edb91a0d9895a5b68a1ed6d9b71ffb57226f2afddf4080243 41b81d18accc5283bad33d78ce8ef8df190d80c09ceec44925cbf39b174bd879 4bb29f81dd75005edeabe8359723aae7809f43ae15e8b30df154822a3c53e25e adb85039cf1d0fb333dcfb43748285cfe58dd05fb078dd62f4a6d2de12ec692d f99d175ee2a8bb0d5cc9bc3700092e6ac672589c227962a2530eb6f4fcaf64bc c5bc3d190a8bc2f0f72efc664c9b4f5596e9b0cec36d9026429da3d4700c79bf b7c83d0dd60f9ef379606d6612db70136e5251eb40eb79aebf2bfcd4505657ef e65f45a3d4b3f665181071f09ef6391d2d4b54aa46b0002798937a7d0207d58b" common=17325362792614468368 together=1m13.935s times="2.211s 2.662s 11.516s 11.562s 12.945s 13.292s 26.036s 1m13.935s" release=6 final=0.5
  script 13 collisions identity=559f7e70de3efc159d7ea4c2156111c8cb8bfd77cfa48a9396916681924af221 space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63 apps="finality chat" users="36e0bdda4f26760edb91a0d9895a5b68a1ed6d9b71ffb57226f2afddf4080243 41b81d18accc5283bad33d78ce8ef8df190d80c09ceec44925cbf39b174bd879 4bb29f81dd75005edeabe8359723aae7809f43ae15e8b30df154822a3c53e25e adb85039cf1d0fb333dcfb43748285cfe58dd05fb078dd62f4a6d2de12ec692d f99d175ee2a8bb0d5cc9bc3700092e6ac672589c227962a2530eb6f4fcaf64bc c5bc3d190a8bc2f0f72efc664c9b4f5596e9b0cec36d9026429da3d4700c79bf b7c83d0dd60f9ef379606d6612db70136e5251eb40eb79aebf2bfcd4505657ef e65f45a3d4b3f665181071f09ef6391d2d4b54aa46b0002798937a7d0207d58b" common=17325362792614468368 together=1m13.935s times="7.08s 7.337s 9.467s 14.549s 19.609s 1m13.935s" release=6 final=0.5
  script 10 collisions identity=e91eeb2a17740f28d99f4dc43368f7660e8d04f3cb99fc0ed91e074e3129f8b0 space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63 apps="finality chat" users="36e0bdda4f26760edb91a0d9895a5b68a1ed6d9b71ffb57226f2afddf4080243 41b81d18accc5283bad33d78ce8ef8df190d80c09ceec44925cbf39b174bd879 4bb29f81dd75005edeabe8359723aae7809f43ae15e8b30df154822a3c53e25e adb85039cf1d0fb333dcfb43748285cfe58dd05fb078dd62f4a6d2de12ec692d f99d175ee2a8bb0d5cc9bc3700092e6ac672589c227962a2530eb6f4fcaf64bc c5bc3d190a8bc2f0f72efc664c9b4f5596e9b0cec36d9026429da3d4700c79bf b7c83d0dd60f9ef379606d6612db70136e5251eb40eb79aebf2bfcd4505657ef e65f45a3d4b3f665181071f09ef6391d2d4b54aa46b0002798937a7d0207d58b" common=17325362792614468368 together=1m13.935s times="5.189s 10.216s 13.444s 15.718s 18.185s 19.594s 23.733s 23.884s 1m13.935s" release=6 final=0.5
  script 9 collisions identity=b1d7478dd46aac59bc6a139e6243d858ab916e5e2750ceb09fdc21fac0d68a57 space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63 apps="finality chat" users="36e0bdda4f26760edb91a0d9895a5b68a1ed6d9b71ffb57226f2afddf4080243 41b81d18accc5283bad33d78ce8ef8df190d80c09ceec44925cbf39b174bd879 4bb29f81dd75005edeabe8359723aae7809f43ae15e8b30df154822a3c53e25e adb85039cf1d0fb333dcfb43748285cfe58dd05fb078dd62f4a6d2de12ec692d f99d175ee2a8bb0d5cc9bc3700092e6ac672589c227962a2530eb6f4fcaf64bc c5bc3d190a8bc2f0f72efc664c9b4f5596e9b0cec36d9026429da3d4700c79bf b7c83d0dd60f9ef379606d6612db70136e5251eb40eb79aebf2bfcd4505657ef e65f45a3d4b3f665181071f09ef6391d2d4b54aa46b0002798937a7d0207d58b" common=17325362792614468368 together=1m13.935s times="7.225s 11.41s 13.146s 25.353s 1m13.935s 1m15.205s" release=6 final=0.5 visitors="463cb2f4bab0351e5ac6440938d04f87bb2868a9343389ec9e270ad4ea68bb22 d2c20dbf8b5ab34c28171d68fcfb0cb6b78bd1bbf8e7e153d57c64b767af322d ac4bd9121383332f1cc21bb569d99720b8067c02c36463fd631698a99d159e5b 0402773fddb1124608fc6e11bfa730ff9ac2e702a356cc0d65a1d3089d11d1de 559f7e70de3efc159d7ea4c2156111c8cb8bfd77cfa48a9396916681924af221"
  script 11 collisions identity=943d874cf3311320d2f64089764cd0baf8a939a00b99bf08de7ca564113ae417 space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63 apps="finality chat" users="36e0bdda4f26760edb91a0d9895a5b68a1ed6d9b71ffb57226f2afddf4080243 41b81d18accc5283bad33d78ce8ef8df190d80c09ceec44925cbf39b174bd879 4bb29f81dd75005edeabe8359723aae7809f43ae15e8b30df154822a3c53e25e adb85039cf1d0fb333dcfb43748285cfe58dd05fb078dd62f4a6d2de12ec692d f99d175ee2a8bb0d5cc9bc3700092e6ac672589c227962a2530eb6f4fcaf64bc c5bc3d190a8bc2f0f72efc664c9b4f5596e9b0cec36d9026429da3d4700c79bf b7c83d0dd60f9ef379606d6612db70136e5251eb40eb79aebf2bfcd4505657ef e65f45a3d4b3f665181071f09ef6391d2d4b54aa46b0002798937a7d0207d58b" common=17325362792614468368 together=1m13.935s times="7.195s 8.443s 18.532s 20.168s 1m13.935s" release=6 final=0.5 visitors="463cb2f4bab0351e5ac6440938d04f87bb2868a9343389ec9e270ad4ea68bb22 d2c20dbf8b5ab34c28171d68fcfb0cb6b78bd1bbf8e7e153d57c64b767af322d ac4bd9121383332f1cc21bb569d99720b8067c02c36463fd631698a99d159e5b 0402773fddb1124608fc6e11bfa730ff9ac2e702a356cc0d65a1d3089d11d1de 559f7e70de3efc159d7ea4c2156111c8cb8bfd77cfa48a9396916681924af221"
  script 5 agents identity=ac4bd9121383332f1cc21bb569d99720b8067c02c36463fd631698a99d159e5b space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63 messages=2 fuel=0 deadline=1m0s agent=summary turn=0 times=20.218s other-space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63
  script 5 agents identity=ac4bd9121383332f1cc21bb569d99720b8067c02c36463fd631698a99d159e5b space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63 messages=2 fuel=0 deadline=1m0s agent=summary turn=1 times=19.251s other-space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63
  script 8 agents identity=0402773fddb1124608fc6e11bfa730ff9ac2e702a356cc0d65a1d3089d11d1de space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63 messages=2 fuel=0 deadline=1m0s agent=summary turn=2 times=21.992s other-space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63
  script 1 agents identity=463cb2f4bab0351e5ac6440938d04f87bb2868a9343389ec9e270ad4ea68bb22 space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63 messages=2 fuel=0 deadline=1m0s agent=summary turn=3 times=16.989s other-space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63
  script 1 typing identity=463cb2f4bab0351e5ac6440938d04f87bb2868a9343389ec9e270ad4ea68bb22 space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63 opens=1 marks=true times="10.527s 15.223s"
  script 3 typing identity=d2c20dbf8b5ab34c28171d68fcfb0cb6b78bd1bbf8e7e153d57c64b767af322d space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63 opens=0 marks=true times="16.044s 16.227s 16.333s 16.46s 24.237s 24.496s 24.599s"
  script 5 typing identity=ac4bd9121383332f1cc21bb569d99720b8067c02c36463fd631698a99d159e5b space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63 opens=0 marks=true times="7.748s 8.02s 13.55s 13.727s 13.954s 14.077s 14.336s 14.589s 14.814s 14.934s 15.123s 15.239s 15.433s 15.72s 16.005s 24.326s 24.571s 24.822s 24.988s 25.234s 25.42s 25.604s"
  script 8 typing identity=0402773fddb1124608fc6e11bfa730ff9ac2e702a356cc0d65a1d3089d11d1de space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63 opens=0 marks=true times="8.909s 1m17.507s 1m17.584s 1m17.584s 1m17.584s"
  script 13 typing identity=559f7e70de3efc159d7ea4c2156111c8cb8bfd77cfa48a9396916681924af221 space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63 opens=0 marks=true times="8.422s 8.626s 8.851s 9.143s 9.414s 9.674s 17.144s 17.278s 17.386s"
  script 10 typing identity=e91eeb2a17740f28d99f4dc43368f7660e8d04f3cb99fc0ed91e074e3129f8b0 space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63 opens=0 marks=true times="2.743s 2.975s 7.462s 7.692s 7.926s 8.2s 8.434s 8.55s 8.778s 9.223s 9.425s 9.556s 9.809s 9.928s 10.089s 21.607s 21.775s 21.988s 22.114s 23.301s 23.49s 23.703s 23.906s 1m16.158s"
  script 1 races identity=463cb2f4bab0351e5ac6440938d04f87bb2868a9343389ec9e270ad4ea68bb22 space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63 release=6 within=5ms spare=24s peers="3 5 8 13" devices="" times="14.491s 17.835s 18.684s 19.499s 24.204s 25.82s 1m15.974s"
  script 3 races identity=d2c20dbf8b5ab34c28171d68fcfb0cb6b78bd1bbf8e7e153d57c64b767af322d space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63 release=6 within=5ms spare=24s peers="5 8 13 1" devices="" times="8.058s 19.357s"
  script 5 races identity=ac4bd9121383332f1cc21bb569d99720b8067c02c36463fd631698a99d159e5b space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63 release=6 within=5ms spare=24s peers="8 13 1 3" devices="" times="2.816s 4.781s 14.5s 16.789s 22.831s"
  script 8 races identity=0402773fddb1124608fc6e11bfa730ff9ac2e702a356cc0d65a1d3089d11d1de space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63 release=6 within=5ms spare=24s peers="13 1 3 5" devices="" times="19.784s 1m16.002s"
  script 13 races identity=559f7e70de3efc159d7ea4c2156111c8cb8bfd77cfa48a9396916681924af221 space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63 release=6 within=5ms spare=24s peers="1 3 5 8" devices="" times="6.117s 6.67s 6.976s 12.498s 16.414s 17.806s 25.4s 1m15.211s 1m16.83s"
  script 1 apps identity=463cb2f4bab0351e5ac6440938d04f87bb2868a9343389ec9e270ad4ea68bb22 space=7e26a3ecd359f6e5e3250236a655e2c9f3f21ef6ba67253e5a63cc6a98832f63 apps=invitations role=owner others="" first=true agents=false byzantine=false canaries=no times="4.273s 7.343s 8.372s 8.877s 12.132s 13.702s 17.068s 17.26s 17.523s 17.965s 18.749s 19.037s 19.391s 20.302s 21.505s 21.686s 24.048s 24.094s" final=0.1 trash=0.23 erases=0.07
  fault power-loss 3.521s 1m17.584s hosts=6
  fault full-disk 9.038s 1m16.046s hosts=2,4,12 reclaim=4.183s
  fault tab-crash 1m13.716817709s 1m14.112092458s hosts=3
  fault tab-crash 1m15.24634288s 1m15.541108091s hosts=5
  fault tab-crash 1m13.879385491s 1m13.932412412s hosts=8
  fault tab-crash 1m14.637880523s 1m14.925344282s hosts=13
