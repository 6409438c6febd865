# A repeated assignment arrives on a link that its requester has given up.
lgos-sim-plan: 1
seed: 3362583778281273
nodes: 16
device: ""
builds:
  v0.1: c6f4ab3d158bdace9ab77b73c1c62594edf475701328103fbe06340740c7261b
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 16
  duration: 16s
  sample: 4s
  network:
    kind: lognormal
    jitter: 0.4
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
      device: phone
    - name: unlucky
      count: 4
      all: true
      role: member
      device: laptop
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: old
      count: 2
      build: v0.1
      later:
        - "6"
      all: true
      role: member
      device: laptop
    - name: deployed
      count: 3
      kernel: 4
      all: true
      role: member
      device: laptop
  work:
    - kind: tasks
      workers:
        - people
        - unlucky
      validators:
        - validators
      requesters:
        - owners
      tasks: 19
      size: 4
      kernels:
        - chat.classify
      verify:
        - quorum
        - adaptive
      priorities:
        - 4
        - 9
      deadline: 1m0s
    - kind: chat
      groups:
        - owners
        - people
        - old
        - deployed
      operations: 21
      channels: 2
      watch: true
      refile: 0.15
    - kind: upgrade
      groups:
        - owners
      at: 8.517s
    - kind: races
      groups:
        - owners
        - people
        - old
        - deployed
      operations: 31
  faults:
    - kind: tab-crash
      groups:
        - old
      begin: 4s
      end: 16s
      times: 1
      restart:
        least: 50ms
        most: 400ms
    - kind: tab-crash
      groups:
        - deployed
      begin: 4s
      end: 16s
      times: 1
      restart:
        least: 50ms
        most: 400ms
    - kind: offline
      groups:
        - validators
        - owners
      begin: 3.563s
      end: 12.758s
    - kind: slow
      share: 0.35
      begin: 11.776s
      end: 13.457s
      factor: 2.0
      extra: 41ms
      bandwidth: 2e+06
    - kind: full-disk
      groups:
        - deployed
      begin: 116ms
      end: 8.197s
    - kind: full-disk
      groups:
        - old
      begin: 1.011s
      end: 12.366s
  node:
    kernel: 6
    rollback_window: 1.195s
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
      - at: 2.429s
        release: "6"
        percent: 100
      - at: 6.447s
        withdraw: "6"
    offline_key: true
plan: |
  calm 16s
  end 2m12.55692141s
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
  script 1 tasks identity=a26cd210fdab8e6b0e64634b96b87568a3f2bb6f83fc9f86b919a4bca595be95 space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 role=worker validator=yes times=1.199s
  script 7 tasks identity=d4f25909b962b27ef67ac3412ecfa306dba26da56c6454ccedfbe85d318164d6 space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 role=worker times=1.869s
  script 12 tasks identity=07c2fa4039c46194157afbcb1c805b9db71c4bd9dd250fb4d41de586469fe5c2 space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 role=worker times=1.902s
  script 13 tasks identity=f3931d079226b90406f02a975b595155a7dcc200261462c0cfb60a6cc4a3c081 space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 role=worker times=2.81s
  script 15 tasks identity=95e128b2f53c8faaec26baea7c5eff8085af6bb2a5decf361f94a9aaddd895b5 space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 role=worker times=2.887s
  script 2 tasks identity=a35af2bc92fc072b7aafa8f20504234567e527887f5da4ec187fa4533e426fdf space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 role=worker times=2.749s
  script 6 tasks identity=7ceec6059f8e525b73b131e70e9fcc4b44cdff4064db313692753686d329f007 space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 role=worker times=2.966s
  script 8 tasks identity=ae17f79745eb371ada2c4ebfccdc108afddc45ce40061715e46e3b9713d2c0e8 space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 role=worker times=2.752s
  script 16 tasks identity=4b079b09e1a97bd3fe691956b89b760311bc9161b384ea3642944cbb864b6a6b space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 role=worker times=2.69s
  script 4 tasks identity=a7957b90c9be779be880c99fde03894c9c5a0128a496fd3a2ba94b679477f4ee space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 role=requester seed=4de923da0887a8e1 kernels=chat.classify size=4 verify="quorum adaptive" priorities="4 9" deadline=60000 times="6.195s 6.385s 6.591s 9.674s 10.023s 10.246s 10.302s 11.214s 11.614s"
  script 11 tasks identity=98f3bac2158f1293cfa76f7ce8a133c288724f48cf6b823c5e034572cfc30dde space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 role=requester seed=a8bbabb45901c645 kernels=chat.classify size=4 verify="quorum adaptive" priorities="4 9" deadline=60000 times="6.067s 6.194s 6.816s 8.656s 8.844s 11.289s 11.543s 11.553s 11.61s 11.747s"
  script 4 chat identity=a7957b90c9be779be880c99fde03894c9c5a0128a496fd3a2ba94b679477f4ee space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 opens=1 reacts=true watch=yes times="3.646s 5.389s 6.696s 9.861s" refile=0.15
  script 11 chat identity=98f3bac2158f1293cfa76f7ce8a133c288724f48cf6b823c5e034572cfc30dde space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 opens=1 reacts=true watch=yes times="" refile=0.15
  script 7 chat identity=d4f25909b962b27ef67ac3412ecfa306dba26da56c6454ccedfbe85d318164d6 space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 opens=0 reacts=true watch=yes times="" refile=0.15
  script 12 chat identity=07c2fa4039c46194157afbcb1c805b9db71c4bd9dd250fb4d41de586469fe5c2 space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 opens=0 reacts=true watch=yes times="" refile=0.15
  script 13 chat identity=f3931d079226b90406f02a975b595155a7dcc200261462c0cfb60a6cc4a3c081 space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 opens=0 reacts=true watch=yes times="" refile=0.15
  script 15 chat identity=95e128b2f53c8faaec26baea7c5eff8085af6bb2a5decf361f94a9aaddd895b5 space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 opens=0 reacts=true watch=yes times=2.973s refile=0.15
  script 5 chat identity=1fd5a1be2e17a82b4e76ca5a35cb7b380fe0802917f4441649cdc61ed35f6a4f space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 opens=0 reacts=true watch=yes times="8.885s 9.914s 10.827s 12.15s" refile=0.15
  script 14 chat identity=32e37bb98331a0d0201876dce9f124fa185814fd9ac5db4056cb1e46642d5632 space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 opens=0 reacts=true watch=yes times="2.549s 10.72s" refile=0.15
  script 3 chat identity=f933c9d8b86795127bc37f84862d08e86f86de4a57f6efcdbca5a60605c79413 space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 opens=0 reacts=true watch=yes times="2.908s 8.024s 12.458s 15.467s" refile=0.15
  script 9 chat identity=37c546b2c80289b48473a0e3721b193bd9c8ff0af6abaf07e7bce49782ca41f0 space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 opens=0 reacts=true watch=yes times="4.531s 7.985s 14.653s" refile=0.15
  script 10 chat identity=60f9d170832537b9f4e6ef8c1821d75e71b8d8028c7bd266ccdb51a3ebd5e074 space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 opens=0 reacts=true watch=yes times="3.762s 7.704s 12.652s" refile=0.15
  script 4 upgrade identity=a7957b90c9be779be880c99fde03894c9c5a0128a496fd3a2ba94b679477f4ee space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 times="8.517s 9.517s 10.517s 11.517s 12.517s 13.517s 14.517s 15.517s" retention_ms=0
  script 11 upgrade identity=98f3bac2158f1293cfa76f7ce8a133c288724f48cf6b823c5e034572cfc30dde space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 times="8.517s 9.517s 10.517s 11.517s 12.517s 13.517s 14.517s 15.517s" retention_ms=0
  script 4 races identity=a7957b90c9be779be880c99fde03894c9c5a0128a496fd3a2ba94b679477f4ee space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 release=6 within=5ms spare=12.8s peers="11 7 12 13 15 5 14 3" devices="" times="8.575s 11.358s 12.308s 15.344s"
  script 11 races identity=98f3bac2158f1293cfa76f7ce8a133c288724f48cf6b823c5e034572cfc30dde space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 release=6 within=5ms spare=12.8s peers="7 12 13 15 5 14 3 9" devices="" times="6.383s 12.626s"
  script 7 races identity=d4f25909b962b27ef67ac3412ecfa306dba26da56c6454ccedfbe85d318164d6 space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 release=6 within=5ms spare=12.8s peers="12 13 15 5 14 3 9 10" devices="" times=7.081s
  script 12 races identity=07c2fa4039c46194157afbcb1c805b9db71c4bd9dd250fb4d41de586469fe5c2 space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 release=6 within=5ms spare=12.8s peers="13 15 5 14 3 9 10 4" devices="" times="3.717s 10.502s 14.013s 14.094s"
  script 13 races identity=f3931d079226b90406f02a975b595155a7dcc200261462c0cfb60a6cc4a3c081 space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 release=6 within=5ms spare=12.8s peers="15 5 14 3 9 10 4 11" devices="" times=5.16s
  script 15 races identity=95e128b2f53c8faaec26baea7c5eff8085af6bb2a5decf361f94a9aaddd895b5 space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 release=6 within=5ms spare=12.8s peers="5 14 3 9 10 4 11 7" devices="" times="3.424s 12.058s"
  script 5 races identity=1fd5a1be2e17a82b4e76ca5a35cb7b380fe0802917f4441649cdc61ed35f6a4f space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 release=3 within=5ms spare=12.8s peers="14 3 9 10 4 11 7 12" devices="" times="2.321s 2.379s 11.34s"
  script 14 races identity=32e37bb98331a0d0201876dce9f124fa185814fd9ac5db4056cb1e46642d5632 space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 release=3 within=5ms spare=12.8s peers="3 9 10 4 11 7 12 13" devices="" times="3.218s 3.866s"
  script 3 races identity=f933c9d8b86795127bc37f84862d08e86f86de4a57f6efcdbca5a60605c79413 space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 release=4 within=5ms spare=12.8s peers="9 10 4 11 7 12 13 15" devices="" times="2.03s 7.243s 10.126s 11.935s 12.766s"
  script 9 races identity=37c546b2c80289b48473a0e3721b193bd9c8ff0af6abaf07e7bce49782ca41f0 space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 release=4 within=5ms spare=12.8s peers="10 4 11 7 12 13 15 5" devices="" times="4.617s 10.369s 12.528s"
  script 10 races identity=60f9d170832537b9f4e6ef8c1821d75e71b8d8028c7bd266ccdb51a3ebd5e074 space=6b866c783a360ed967acdd659cd6badcf5f0d0e2e10b0c91e85d83f0c72c6123 release=4 within=5ms spare=12.8s peers="4 11 7 12 13 15 5 14" devices="" times="2.558s 2.67s 6.106s 11.523s"
  fault tab-crash 6.776556881s 7.086397069s hosts=5
  fault tab-crash 13.882888189s 14.136421245s hosts=14
  fault tab-crash 7.53596121s 7.809720146s hosts=3
  fault tab-crash 5.141497661s 5.28626129s hosts=9
  fault tab-crash 4.180141403s 4.56108702s hosts=10
  fault offline 3.563s 12.758s from=1,4,11 to=1-16
  fault slow 11.776s 13.457s hosts=1,3,5-6,11,13 factor=2 extra=41ms bandwidth=2e+06
  fault full-disk 116ms 8.197s hosts=3,9-10
  fault full-disk 1.011s 12.366s hosts=5,14
