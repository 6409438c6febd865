lgos-sim-plan: 1
seed: 717988020194742
nodes: 7
device: ""
builds:
  v0.1: c6f4ab3d158bdace9ab77b73c1c62594edf475701328103fbe06340740c7261b
scenario:
  name: generated
  about: A racing request reaches a host whose release does not have it.
  nodes: 7
  duration: 16s
  sample: 4s
  network:
    kind: fixed
    latency: 148ms
    jitter: 0.07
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
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: old
      count: 1
      build: v0.1
      later:
        - "5"
        - v0.1
        - "5"
      all: true
      role: member
      device: laptop
  work:
    - kind: collisions
      groups:
        - owners
        - people
        - old
      apps:
        - session
        - learn
      operations: 42
    - kind: tasks
      workers:
        - people
      validators:
        - validators
      requesters:
        - owners
      tasks: 22
      burst: 1
      size: 48
      verify:
        - validator
        - adaptive
        - bisection
      quorum: 3
      steps: 8
      priorities:
        - 0
      deadline: 1m0s
    - kind: apps
      groups:
        - owners
        - people
        - old
      apps:
        - editor
      operations: 45
    - kind: races
      groups:
        - owners
        - people
        - old
      operations: 31
  faults:
    - kind: tab-crash
      groups:
        - old
      begin: 4s
      end: 16s
      times: 3
      restart:
        least: 50ms
        most: 400ms
    - kind: tab-crash
      groups:
        - people
      begin: 2.399s
      end: 6.154s
      times: 2
      restart:
        least: 50ms
        most: 316ms
  node:
    kernel: 5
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
    - checker: migration
      why: a generated scenario need not give it anything to check
    - checker: history
      why: a generated scenario need not give it anything to check
  durable_why: in so small a run, one restart of an author can cost most of the replies
  charters:
    - space: project
plan: |
  calm 16s
  end 1m29.87864s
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
  script 6 collisions identity=a2950ad06becd0c57ba8f8680f23eee2daf6101ce7ba1b13f11075f624efb3bd space=a66f2c5988083974a67c0fef0e27f1bffaa3b885946a470ff72481d46f3ec836 apps="session learn" users="91d794d204d95d787ce2d8e2dc1d0b63c489b50cce2d5a2b09dee013d640b184 1001fad62236b6f7f41acc11685b994b06181168227497ada0fef355a03d831b 28bbe58c5f432dad5c0b1a29a05b78f5b252e1e2b6da37669543416bd263c84d 7e1581de1b97160476c953b74396f87bb95f6509d1a9d37a3656a7695e880182 8cc38205529e387b8b7d077752bfbd5d404623f379468bc752b043f82928d111" common=10171549678124674192 together="3.708s 5.015s" times="2.158s 3.708s 5.015s 9.87s 12.337s 12.387s 14.309s 14.781s 14.788s"
  script 1 collisions identity=c1e0b02ecd3a1dc8b8fac6bd2824c1c15b992e122f6a6650616c27b05aaa72c7 space=a66f2c5988083974a67c0fef0e27f1bffaa3b885946a470ff72481d46f3ec836 apps="session learn" users="91d794d204d95d787ce2d8e2dc1d0b63c489b50cce2d5a2b09dee013d640b184 1001fad62236b6f7f41acc11685b994b06181168227497ada0fef355a03d831b 28bbe58c5f432dad5c0b1a29a05b78f5b252e1e2b6da37669543416bd263c84d 7e1581de1b97160476c953b74396f87bb95f6509d1a9d37a3656a7695e880182 8cc38205529e387b8b7d077752bfbd5d404623f379468bc752b043f82928d111" common=10171549678124674192 together="3.708s 5.015s" times="2.138s 3.335s 3.496s 3.708s 5.015s 5.124s 6.819s 8.066s 9.058s 9.214s 9.882s 11.492s 12.476s 13.531s 15.054s"
  script 3 collisions identity=59cf6a4aa6d86bcfb08dd92eacc0794401958593b00bddcb18b26f0da71eb915 space=a66f2c5988083974a67c0fef0e27f1bffaa3b885946a470ff72481d46f3ec836 apps="session learn" users="91d794d204d95d787ce2d8e2dc1d0b63c489b50cce2d5a2b09dee013d640b184 1001fad62236b6f7f41acc11685b994b06181168227497ada0fef355a03d831b 28bbe58c5f432dad5c0b1a29a05b78f5b252e1e2b6da37669543416bd263c84d 7e1581de1b97160476c953b74396f87bb95f6509d1a9d37a3656a7695e880182 8cc38205529e387b8b7d077752bfbd5d404623f379468bc752b043f82928d111" common=10171549678124674192 together="3.708s 5.015s" times="3.708s 5.015s 6.332s 6.725s 9.904s 11.388s"
  script 4 collisions identity=f19ac0dc74c2c42833176b532379c87ed00693b2a86544fb9ba2869ba665419d space=a66f2c5988083974a67c0fef0e27f1bffaa3b885946a470ff72481d46f3ec836 apps="session learn" users="91d794d204d95d787ce2d8e2dc1d0b63c489b50cce2d5a2b09dee013d640b184 1001fad62236b6f7f41acc11685b994b06181168227497ada0fef355a03d831b 28bbe58c5f432dad5c0b1a29a05b78f5b252e1e2b6da37669543416bd263c84d 7e1581de1b97160476c953b74396f87bb95f6509d1a9d37a3656a7695e880182 8cc38205529e387b8b7d077752bfbd5d404623f379468bc752b043f82928d111" common=10171549678124674192 together="3.708s 5.015s" times="2.175s 3.007s 3.708s 5.015s 5.478s 5.973s 6.549s 9.332s 9.669s"
  script 5 collisions identity=01ab987c37d3c2b1f17e7b18d95453e8d19a27dcb82cfc93e9ff04a9f89cc23d space=a66f2c5988083974a67c0fef0e27f1bffaa3b885946a470ff72481d46f3ec836 apps="session learn" users="91d794d204d95d787ce2d8e2dc1d0b63c489b50cce2d5a2b09dee013d640b184 1001fad62236b6f7f41acc11685b994b06181168227497ada0fef355a03d831b 28bbe58c5f432dad5c0b1a29a05b78f5b252e1e2b6da37669543416bd263c84d 7e1581de1b97160476c953b74396f87bb95f6509d1a9d37a3656a7695e880182 8cc38205529e387b8b7d077752bfbd5d404623f379468bc752b043f82928d111" common=10171549678124674192 together="3.708s 5.015s" times="3.708s 5.015s 5.761s"
  script 7 tasks identity=da965f0ed37504123a49dc9c65f64b3fa1a1be601f1535d2e5fabad7fae7496b space=a66f2c5988083974a67c0fef0e27f1bffaa3b885946a470ff72481d46f3ec836 role=worker validator=yes times=2.262s
  script 1 tasks identity=c1e0b02ecd3a1dc8b8fac6bd2824c1c15b992e122f6a6650616c27b05aaa72c7 space=a66f2c5988083974a67c0fef0e27f1bffaa3b885946a470ff72481d46f3ec836 role=worker times=2.766s
  script 3 tasks identity=59cf6a4aa6d86bcfb08dd92eacc0794401958593b00bddcb18b26f0da71eb915 space=a66f2c5988083974a67c0fef0e27f1bffaa3b885946a470ff72481d46f3ec836 role=worker times=2.799s
  script 4 tasks identity=f19ac0dc74c2c42833176b532379c87ed00693b2a86544fb9ba2869ba665419d space=a66f2c5988083974a67c0fef0e27f1bffaa3b885946a470ff72481d46f3ec836 role=worker times=1.466s
  script 5 tasks identity=01ab987c37d3c2b1f17e7b18d95453e8d19a27dcb82cfc93e9ff04a9f89cc23d space=a66f2c5988083974a67c0fef0e27f1bffaa3b885946a470ff72481d46f3ec836 role=worker times=2.84s
  script 6 tasks identity=a2950ad06becd0c57ba8f8680f23eee2daf6101ce7ba1b13f11075f624efb3bd space=a66f2c5988083974a67c0fef0e27f1bffaa3b885946a470ff72481d46f3ec836 role=requester seed=53363e329b920803 kernels=pagerank.step size=48 verify="validator adaptive bisection" quorum=3 steps=8 priorities=0 deadline=60000 times="6.29s 6.388s 6.562s 6.666s 7.569s 7.873s 7.955s 8.174s 8.511s 8.553s 8.707s 8.734s 8.84s 9.002s 9.275s 9.39s 9.466s 9.919s 9.992s 10.097s 10.806s 10.876s"
  script 6 apps identity=a2950ad06becd0c57ba8f8680f23eee2daf6101ce7ba1b13f11075f624efb3bd space=a66f2c5988083974a67c0fef0e27f1bffaa3b885946a470ff72481d46f3ec836 apps=editor role=owner others="1001fad62236b6f7f41acc11685b994b06181168227497ada0fef355a03d831b 28bbe58c5f432dad5c0b1a29a05b78f5b252e1e2b6da37669543416bd263c84d 7e1581de1b97160476c953b74396f87bb95f6509d1a9d37a3656a7695e880182 8cc38205529e387b8b7d077752bfbd5d404623f379468bc752b043f82928d111" first=true agents=false byzantine=false canaries=no times="2.992s 3.413s 3.966s 5.086s 7.063s 10.317s 10.977s 11.976s 12.713s 13.087s 13.124s 13.836s 13.975s"
  script 1 apps identity=c1e0b02ecd3a1dc8b8fac6bd2824c1c15b992e122f6a6650616c27b05aaa72c7 space=a66f2c5988083974a67c0fef0e27f1bffaa3b885946a470ff72481d46f3ec836 apps=editor role=member others="28bbe58c5f432dad5c0b1a29a05b78f5b252e1e2b6da37669543416bd263c84d 7e1581de1b97160476c953b74396f87bb95f6509d1a9d37a3656a7695e880182 8cc38205529e387b8b7d077752bfbd5d404623f379468bc752b043f82928d111 91d794d204d95d787ce2d8e2dc1d0b63c489b50cce2d5a2b09dee013d640b184" first=false agents=false byzantine=false canaries=no times="3.853s 9.361s 11.035s 11.062s 11.254s 12.194s 14.548s 14.98s"
  script 3 apps identity=59cf6a4aa6d86bcfb08dd92eacc0794401958593b00bddcb18b26f0da71eb915 space=a66f2c5988083974a67c0fef0e27f1bffaa3b885946a470ff72481d46f3ec836 apps=editor role=member others="7e1581de1b97160476c953b74396f87bb95f6509d1a9d37a3656a7695e880182 8cc38205529e387b8b7d077752bfbd5d404623f379468bc752b043f82928d111 91d794d204d95d787ce2d8e2dc1d0b63c489b50cce2d5a2b09dee013d640b184 1001fad62236b6f7f41acc11685b994b06181168227497ada0fef355a03d831b" first=false agents=false byzantine=false canaries=no times="2.648s 3.248s 4.265s 5.338s 6.836s 8.97s 9.647s"
  script 4 apps identity=f19ac0dc74c2c42833176b532379c87ed00693b2a86544fb9ba2869ba665419d space=a66f2c5988083974a67c0fef0e27f1bffaa3b885946a470ff72481d46f3ec836 apps=editor role=member others="8cc38205529e387b8b7d077752bfbd5d404623f379468bc752b043f82928d111 91d794d204d95d787ce2d8e2dc1d0b63c489b50cce2d5a2b09dee013d640b184 1001fad62236b6f7f41acc11685b994b06181168227497ada0fef355a03d831b 28bbe58c5f432dad5c0b1a29a05b78f5b252e1e2b6da37669543416bd263c84d" first=false agents=false byzantine=false canaries=no times="2.782s 4.963s 5.178s 5.345s 6.79s 6.877s 9.674s 11.93s"
  script 5 apps identity=01ab987c37d3c2b1f17e7b18d95453e8d19a27dcb82cfc93e9ff04a9f89cc23d space=a66f2c5988083974a67c0fef0e27f1bffaa3b885946a470ff72481d46f3ec836 apps=editor role=member others="91d794d204d95d787ce2d8e2dc1d0b63c489b50cce2d5a2b09dee013d640b184 1001fad62236b6f7f41acc11685b994b06181168227497ada0fef355a03d831b 28bbe58c5f432dad5c0b1a29a05b78f5b252e1e2b6da37669543416bd263c84d 7e1581de1b97160476c953b74396f87bb95f6509d1a9d37a3656a7695e880182" first=false agents=false byzantine=false canaries=no times="2.939s 3.093s 3.771s 3.972s 10.776s 11.135s 12.2s 13.425s 14.051s"
  script 6 races identity=a2950ad06becd0c57ba8f8680f23eee2daf6101ce7ba1b13f11075f624efb3bd space=a66f2c5988083974a67c0fef0e27f1bffaa3b885946a470ff72481d46f3ec836 release=5 within=5ms spare=12.8s peers="1 3 4 5 2" devices="" times="2.036s 5.26s 5.545s 7.714s 8.655s 9.23s 11.204s 12.793s 14.512s"
  script 1 races identity=c1e0b02ecd3a1dc8b8fac6bd2824c1c15b992e122f6a6650616c27b05aaa72c7 space=a66f2c5988083974a67c0fef0e27f1bffaa3b885946a470ff72481d46f3ec836 release=5 within=5ms spare=12.8s peers="3 4 5 2 6" devices="" times="2.545s 4.535s 5.158s 6.787s 8.716s 11.457s 12.475s"
  script 3 races identity=59cf6a4aa6d86bcfb08dd92eacc0794401958593b00bddcb18b26f0da71eb915 space=a66f2c5988083974a67c0fef0e27f1bffaa3b885946a470ff72481d46f3ec836 release=5 within=5ms spare=12.8s peers="4 5 2 6 1" devices="" times="3.672s 4.33s 6.625s 10.897s 15.302s"
  script 4 races identity=f19ac0dc74c2c42833176b532379c87ed00693b2a86544fb9ba2869ba665419d space=a66f2c5988083974a67c0fef0e27f1bffaa3b885946a470ff72481d46f3ec836 release=5 within=5ms spare=12.8s peers="5 2 6 1 3" devices="" times="2.826s 3.425s 3.579s 7.941s 8.015s"
  script 5 races identity=01ab987c37d3c2b1f17e7b18d95453e8d19a27dcb82cfc93e9ff04a9f89cc23d space=a66f2c5988083974a67c0fef0e27f1bffaa3b885946a470ff72481d46f3ec836 release=5 within=5ms spare=12.8s peers="2 6 1 3 4" devices="" times="3.302s 4.084s 12.518s"
  script 2 races identity=5cbe98507c5d4fbe7d24ede810aa7e47000e784c73d928761422340775311ee0 space=a66f2c5988083974a67c0fef0e27f1bffaa3b885946a470ff72481d46f3ec836 release=3 within=5ms spare=12.8s peers="6 1 3 4 5" devices="" times="14.848s 15.794s"
  fault tab-crash 4.438781369s 4.749663853s hosts=2
  fault tab-crash 11.026848632s 11.407166537s hosts=2
  fault tab-crash 13.87927001s 14.246808682s hosts=2
  fault tab-crash 3.347405505s 3.646966356s hosts=1
  fault tab-crash 5.524041208s 5.752943686s hosts=1
  fault tab-crash 3.840346018s 3.896143611s hosts=3
  fault tab-crash 4.944494981s 5.175431551s hosts=3
  fault tab-crash 2.673924989s 2.764347948s hosts=4
  fault tab-crash 4.572475604s 4.718351693s hosts=4
  fault tab-crash 3.853475993s 4.108751304s hosts=5
  fault tab-crash 5.290348049s 5.598455744s hosts=5
