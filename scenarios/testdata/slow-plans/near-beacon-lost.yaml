# A lasting partition takes a beacon from a host that is too far from another.
lgos-sim-plan: 1
seed: 3646895319607731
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
    jitter: 0.23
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
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: beacons
      count: 2
      all: true
      beacon: true
    - name: outside-beacon
      count: 1
      all: true
      beacon: true
  work:
    - kind: collisions
      groups:
        - owners
        - people
      apps:
        - carets
        - trash
      operations: 116
      shared:
        - shared
      final: 0.5
    - kind: agents
      groups:
        - owners
        - people
      operations: 2
      messages: 2
      deadline: 1m0s
    - kind: outline
      groups:
        - owners
        - people
      operations: 107
      moves: true
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - links
        - hub
      operations: 106
      agents: true
      deletes: 0.28
      trash: 0.22
      erases: 0.15
      tokens: true
      final: 0.1
  faults:
    - kind: partition
      share: 0.41
      begin: 7.294s
      end: 9.558s
    - kind: tab-crash
      groups:
        - beacons
      begin: 514ms
      end: 7.117s
      trigger:
        after: committed
        nth: 2
      times: 1
      restart:
        least: 50ms
        most: 473ms
    - kind: full-disk
      groups:
        - beacons
      begin: 1.567s
      end: 12.06s
      reclaim: 1.453s
      reported: true
    - kind: partition
      groups:
        - outside-beacon
      begin: 4.304s
      end: 16s
      lasting: true
  node:
    kernel: 6
    strategy: flood
    page: 16
    limits:
      journal_waiting: 2
      broadcast_announcements: 4
      quorum_writes: 2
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
        - outside-beacon
      beacons: 3
  charters:
    - space: project
      retention: 15s
plan: |
  calm 16s
  end 13m3.644778912s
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
  sample 2m48s
  sample 2m52s
  sample 2m56s
  sample 3m0s
  sample 3m4s
  sample 3m8s
  sample 3m12s
  sample 3m16s
  sample 3m20s
  sample 3m24s
  sample 3m28s
  sample 3m32s
  sample 3m36s
  sample 3m40s
  sample 3m44s
  sample 3m48s
  sample 3m52s
  sample 3m56s
  sample 4m0s
  sample 4m4s
  sample 4m8s
  sample 4m12s
  sample 4m16s
  sample 4m20s
  sample 4m24s
  sample 4m28s
  sample 4m32s
  sample 4m36s
  sample 4m40s
  sample 4m44s
  sample 4m48s
  sample 4m52s
  sample 4m56s
  sample 5m0s
  sample 5m4s
  sample 5m8s
  sample 5m12s
  sample 5m16s
  sample 5m20s
  sample 5m24s
  sample 5m28s
  sample 5m32s
  sample 5m36s
  sample 5m40s
  sample 5m44s
  sample 5m48s
  sample 5m52s
  sample 5m56s
  sample 6m0s
  sample 6m4s
  sample 6m8s
  sample 6m12s
  sample 6m16s
  sample 6m20s
  sample 6m24s
  sample 6m28s
  sample 6m32s
  sample 6m36s
  sample 6m40s
  sample 6m44s
  sample 6m48s
  sample 6m52s
  sample 6m56s
  sample 7m0s
  sample 7m4s
  sample 7m8s
  sample 7m12s
  sample 7m16s
  sample 7m20s
  sample 7m24s
  sample 7m28s
  sample 7m32s
  sample 7m36s
  sample 7m40s
  sample 7m44s
  sample 7m48s
  sample 7m52s
  sample 7m56s
  sample 8m0s
  sample 8m4s
  sample 8m8s
  sample 8m12s
  sample 8m16s
  sample 8m20s
  sample 8m24s
  sample 8m28s
  sample 8m32s
  sample 8m36s
  sample 8m40s
  sample 8m44s
  sample 8m48s
  sample 8m52s
  sample 8m56s
  sample 9m0s
  sample 9m4s
  sample 9m8s
  sample 9m12s
  sample 9m16s
  sample 9m20s
  sample 9m24s
  sample 9m28s
  sample 9m32s
  sample 9m36s
  sample 9m40s
  sample 9m44s
  sample 9m48s
  sample 9m52s
  sample 9m56s
  sample 10m0s
  sample 10m4s
  sample 10m8s
  sample 10m12s
  sample 10m16s
  sample 10m20s
  sample 10m24s
  sample 10m28s
  sample 10m32s
  sample 10m36s
  sample 10m40s
  sample 10m44s
  sample 10m48s
  sample 10m52s
  sample 10m56s
  sample 11m0s
  sample 11m4s
  sample 11m8s
  sample 11m12s
  sample 11m16s
  sample 11m20s
  sample 11m24s
  sample 11m28s
  sample 11m32s
  sample 11m36s
  sample 11m40s
  sample 11m44s
  sample 11m48s
  sample 11m52s
  sample 11m56s
  sample 12m0s
  sample 12m4s
  sample 12m8s
  sample 12m12s
  sample 12m16s
  sample 12m20s
  sample 12m24s
  sample 12m28s
  sample 12m32s
  sample 12m36s
  sample 12m40s
  sample 12m44s
  sample 12m48s
  sample 12m52s
  sample 12m56s
  sample 13m0s
  script 2 core-probe identity=5f557e378800eac643953b642f5d19026bd89c84e17cc1f4a39ba21745cd07a1 space=4eaf339a96daec7e823b104d9a0d8561691cc7dd63173518f5c6646f9168a66b attach=true quorum=true
  script 3 core-probe identity=986045dbbe21f1112a7f75a6042e2ebe9b4abf77c2463bc8b1eedc7c3ec35ae5 space=4eaf339a96daec7e823b104d9a0d8561691cc7dd63173518f5c6646f9168a66b attach=true quorum=true
  script 4 core-probe identity=0e4971eca344ffc4134bb01099b0fa5631a6647a1c594a49a7fa1d3bf7b4c7df space=4eaf339a96daec7e823b104d9a0d8561691cc7dd63173518f5c6646f9168a66b attach=true quorum=true
  script 4 collisions identity=0e4971eca344ffc4134bb01099b0fa5631a6647a1c594a49a7fa1d3bf7b4c7df space=4eaf339a96daec7e823b104d9a0d8561691cc7dd63173518f5c6646f9168a66b apps="carets trash" users="5374c6e68c2d2a7c60ff089640ea4988aeb2d88886c2997bd3126a2486a42802 371c1fda652eeabe2c0e14d872f858df4eeec6a0d30e24908d6797a49b53d59b 5d95670c65c9c2f0e8515e5e400e9b906ae415c74759d3b301fd1cdcf6c72db1 a66cd62b96331e5da9371be6a1e768760ddf0a46eb560ea63f986671386a1232 e3afaeef9b802b2b3c2593ede88b253bf78922a1b6b53956e7a03dec8fa7eb01 337dff38bb8603679de223f346f3b34ab2af5d2e3f293e2d3800cea84df50710 616e7fa45864dcde68d06fe819494e747d09a271a953d4f873213cd958dbfed6" common=7825305433428363475 together="2.278s 7.413s 7.581s 10.555s" times="2.278s 2.584s 3.436s 4.613s 6.484s 6.902s 7.413s 7.549s 7.581s 8.488s 9.006s 9.053s 10.555s 12.528s 13.31s 13.353s 13.475s 13.487s 14.194s 14.921s 15.748s 15.837s" release=6 final=0.5
  script 3 collisions identity=986045dbbe21f1112a7f75a6042e2ebe9b4abf77c2463bc8b1eedc7c3ec35ae5 space=4eaf339a96daec7e823b104d9a0d8561691cc7dd63173518f5c6646f9168a66b apps="carets trash" users="5374c6e68c2d2a7c60ff089640ea4988aeb2d88886c2997bd3126a2486a42802 371c1fda652eeabe2c0e14d872f858df4eeec6a0d30e24908d6797a49b53d59b 5d95670c65c9c2f0e8515e5e400e9b906ae415c74759d3b301fd1cdcf6c72db1 a66cd62b96331e5da9371be6a1e768760ddf0a46eb560ea63f986671386a1232 e3afaeef9b802b2b3c2593ede88b253bf78922a1b6b53956e7a03dec8fa7eb01 337dff38bb8603679de223f346f3b34ab2af5d2e3f293e2d3800cea84df50710 616e7fa45864dcde68d06fe819494e747d09a271a953d4f873213cd958dbfed6" common=7825305433428363475 together="2.278s 7.413s 7.581s 10.555s" times="2.278s 2.657s 7.413s 7.581s 8.797s 10.555s 10.818s 11.036s 11.716s 12.791s 14.459s" release=6 final=0.5
  script 5 collisions identity=a8409746edad28f99b500c036d0d82b26a9bdb2c457ea9ca0f9bfe76b5285fca space=4eaf339a96daec7e823b104d9a0d8561691cc7dd63173518f5c6646f9168a66b apps="carets trash" users="5374c6e68c2d2a7c60ff089640ea4988aeb2d88886c2997bd3126a2486a42802 371c1fda652eeabe2c0e14d872f858df4eeec6a0d30e24908d6797a49b53d59b 5d95670c65c9c2f0e8515e5e400e9b906ae415c74759d3b301fd1cdcf6c72db1 a66cd62b96331e5da9371be6a1e768760ddf0a46eb560ea63f986671386a1232 e3afaeef9b802b2b3c2593ede88b253bf78922a1b6b53956e7a03dec8fa7eb01 337dff38bb8603679de223f346f3b34ab2af5d2e3f293e2d3800cea84df50710 616e7fa45864dcde68d06fe819494e747d09a271a953d4f873213cd958dbfed6" common=7825305433428363475 together="2.278s 7.413s 7.581s 10.555s" times="2.278s 2.993s 3.295s 4.313s 5.612s 6.055s 6.542s 6.548s 6.644s 7.413s 7.581s 7.786s 10.555s 13.832s 13.888s 14.347s" release=6 final=0.5
  script 8 collisions identity=c375eaad5da1c5a80a23a3ad9e2d12697a5e2ce98e08ff8d984a4af8fa848169 space=4eaf339a96daec7e823b104d9a0d8561691cc7dd63173518f5c6646f9168a66b apps="carets trash" users="5374c6e68c2d2a7c60ff089640ea4988aeb2d88886c2997bd3126a2486a42802 371c1fda652eeabe2c0e14d872f858df4eeec6a0d30e24908d6797a49b53d59b 5d95670c65c9c2f0e8515e5e400e9b906ae415c74759d3b301fd1cdcf6c72db1 a66cd62b96331e5da9371be6a1e768760ddf0a46eb560ea63f986671386a1232 e3afaeef9b802b2b3c2593ede88b253bf78922a1b6b53956e7a03dec8fa7eb01 337dff38bb8603679de223f346f3b34ab2af5d2e3f293e2d3800cea84df50710 616e7fa45864dcde68d06fe819494e747d09a271a953d4f873213cd958dbfed6" common=7825305433428363475 together="2.278s 7.413s 7.581s 10.555s" times="2.278s 2.327s 5.253s 5.459s 5.6s 5.78s 5.994s 6.276s 7.413s 7.581s 9.279s 10.555s 12.52s 15.033s" release=6 final=0.5
  script 9 collisions identity=6cf5b4ef3262bfba61179d08e67c5f8505c106d1b4124f7b51687f1e063f669c space=4eaf339a96daec7e823b104d9a0d8561691cc7dd63173518f5c6646f9168a66b apps="carets trash" users="5374c6e68c2d2a7c60ff089640ea4988aeb2d88886c2997bd3126a2486a42802 371c1fda652eeabe2c0e14d872f858df4eeec6a0d30e24908d6797a49b53d59b 5d95670c65c9c2f0e8515e5e400e9b906ae415c74759d3b301fd1cdcf6c72db1 a66cd62b96331e5da9371be6a1e768760ddf0a46eb560ea63f986671386a1232 e3afaeef9b802b2b3c2593ede88b253bf78922a1b6b53956e7a03dec8fa7eb01 337dff38bb8603679de223f346f3b34ab2af5d2e3f293e2d3800cea84df50710 616e7fa45864dcde68d06fe819494e747d09a271a953d4f873213cd958dbfed6" common=7825305433428363475 together="2.278s 7.413s 7.581s 10.555s" times="2.278s 2.718s 2.816s 7.413s 7.581s 8.555s 10.452s 10.555s 13.491s 14.187s 14.233s 15.638s" release=6 final=0.5
  script 2 collisions identity=5f557e378800eac643953b642f5d19026bd89c84e17cc1f4a39ba21745cd07a1 space=4eaf339a96daec7e823b104d9a0d8561691cc7dd63173518f5c6646f9168a66b apps="carets trash" users="5374c6e68c2d2a7c60ff089640ea4988aeb2d88886c2997bd3126a2486a42802 371c1fda652eeabe2c0e14d872f858df4eeec6a0d30e24908d6797a49b53d59b 5d95670c65c9c2f0e8515e5e400e9b906ae415c74759d3b301fd1cdcf6c72db1 a66cd62b96331e5da9371be6a1e768760ddf0a46eb560ea63f986671386a1232 e3afaeef9b802b2b3c2593ede88b253bf78922a1b6b53956e7a03dec8fa7eb01 337dff38bb8603679de223f346f3b34ab2af5d2e3f293e2d3800cea84df50710 616e7fa45864dcde68d06fe819494e747d09a271a953d4f873213cd958dbfed6" common=7825305433428363475 together="2.278s 7.413s 7.581s 10.555s" times="2.278s 2.641s 3.027s 3.731s 3.813s 3.892s 7.413s 7.541s 7.581s 7.829s 8.664s 8.738s 9.245s 10.555s 11.583s 12.934s 14.851s 14.915s 15.926s 15.947s" release=6 final=0.5 visitors="0e4971eca344ffc4134bb01099b0fa5631a6647a1c594a49a7fa1d3bf7b4c7df 986045dbbe21f1112a7f75a6042e2ebe9b4abf77c2463bc8b1eedc7c3ec35ae5 a8409746edad28f99b500c036d0d82b26a9bdb2c457ea9ca0f9bfe76b5285fca c375eaad5da1c5a80a23a3ad9e2d12697a5e2ce98e08ff8d984a4af8fa848169 6cf5b4ef3262bfba61179d08e67c5f8505c106d1b4124f7b51687f1e063f669c"
  script 6 collisions identity=1789da8d07bd8baa17a05da228bb7fe3edfcbe922532a76e420c789071e71bda space=4eaf339a96daec7e823b104d9a0d8561691cc7dd63173518f5c6646f9168a66b apps="carets trash" users="5374c6e68c2d2a7c60ff089640ea4988aeb2d88886c2997bd3126a2486a42802 371c1fda652eeabe2c0e14d872f858df4eeec6a0d30e24908d6797a49b53d59b 5d95670c65c9c2f0e8515e5e400e9b906ae415c74759d3b301fd1cdcf6c72db1 a66cd62b96331e5da9371be6a1e768760ddf0a46eb560ea63f986671386a1232 e3afaeef9b802b2b3c2593ede88b253bf78922a1b6b53956e7a03dec8fa7eb01 337dff38bb8603679de223f346f3b34ab2af5d2e3f293e2d3800cea84df50710 616e7fa45864dcde68d06fe819494e747d09a271a953d4f873213cd958dbfed6" common=7825305433428363475 together="2.278s 7.413s 7.581s 10.555s" times="2.261s 2.278s 2.382s 3.113s 3.63s 4.318s 6.026s 6.724s 6.979s 7.413s 7.581s 10.555s 11.747s 12.745s 12.75s 13.771s 14.321s 14.567s 14.84s 15.614s" release=6 final=0.5 visitors="0e4971eca344ffc4134bb01099b0fa5631a6647a1c594a49a7fa1d3bf7b4c7df 986045dbbe21f1112a7f75a6042e2ebe9b4abf77c2463bc8b1eedc7c3ec35ae5 a8409746edad28f99b500c036d0d82b26a9bdb2c457ea9ca0f9bfe76b5285fca c375eaad5da1c5a80a23a3ad9e2d12697a5e2ce98e08ff8d984a4af8fa848169 6cf5b4ef3262bfba61179d08e67c5f8505c106d1b4124f7b51687f1e063f669c"
  script 8 agents identity=c375eaad5da1c5a80a23a3ad9e2d12697a5e2ce98e08ff8d984a4af8fa848169 space=4eaf339a96daec7e823b104d9a0d8561691cc7dd63173518f5c6646f9168a66b messages=2 fuel=0 deadline=1m0s agent=summary turn=0 times=8.471s other-space=4eaf339a96daec7e823b104d9a0d8561691cc7dd63173518f5c6646f9168a66b
  script 8 agents identity=c375eaad5da1c5a80a23a3ad9e2d12697a5e2ce98e08ff8d984a4af8fa848169 space=4eaf339a96daec7e823b104d9a0d8561691cc7dd63173518f5c6646f9168a66b messages=2 fuel=0 deadline=1m0s agent=summary turn=1 times=11.123s other-space=4eaf339a96daec7e823b104d9a0d8561691cc7dd63173518f5c6646f9168a66b
  script 4 outline identity=0e4971eca344ffc4134bb01099b0fa5631a6647a1c594a49a7fa1d3bf7b4c7df space=4eaf339a96daec7e823b104d9a0d8561691cc7dd63173518f5c6646f9168a66b times="2.815s 2.843s 3.15s 3.575s 3.693s 4.554s 4.997s 5.173s 6.001s 6.353s 7.275s 7.59s 8.135s 10.758s 11.338s 13.999s 14.046s 14.336s 15.174s 15.383s" moves=yes
  script 3 outline identity=986045dbbe21f1112a7f75a6042e2ebe9b4abf77c2463bc8b1eedc7c3ec35ae5 space=4eaf339a96daec7e823b104d9a0d8561691cc7dd63173518f5c6646f9168a66b times="2.104s 2.3s 2.504s 4.616s 4.908s 5.13s 5.566s 6.831s 9.183s 9.184s 9.536s 9.901s 9.91s 10.182s 10.373s 10.857s 11.267s 11.836s 11.875s 14.065s 14.116s 14.945s 15.179s 15.331s" moves=yes
  script 5 outline identity=a8409746edad28f99b500c036d0d82b26a9bdb2c457ea9ca0f9bfe76b5285fca space=4eaf339a96daec7e823b104d9a0d8561691cc7dd63173518f5c6646f9168a66b times="2.042s 2.597s 3.562s 5.206s 5.382s 6.061s 7.063s 8.514s 8.614s 8.626s 9.088s 10.135s 10.532s 10.799s 11.019s 11.2s 13.797s 15.573s 15.574s 15.58s 15.719s" moves=yes
  script 8 outline identity=c375eaad5da1c5a80a23a3ad9e2d12697a5e2ce98e08ff8d984a4af8fa848169 space=4eaf339a96daec7e823b104d9a0d8561691cc7dd63173518f5c6646f9168a66b times="2.355s 3.274s 3.346s 4.063s 4.953s 5.101s 5.137s 7.186s 7.579s 8.04s 8.686s 9.206s 11.223s 13.073s 13.29s 14.444s 14.467s 15.459s 15.626s" moves=yes
  script 9 outline identity=6cf5b4ef3262bfba61179d08e67c5f8505c106d1b4124f7b51687f1e063f669c space=4eaf339a96daec7e823b104d9a0d8561691cc7dd63173518f5c6646f9168a66b times="3.011s 3.163s 3.224s 4.702s 6.378s 6.669s 6.779s 7.634s 7.943s 8.258s 8.372s 8.702s 10.728s 11.708s 11.709s 11.72s 11.976s 13.448s 13.523s 15.085s 15.165s 15.454s 15.691s" moves=yes
  script 4 apps identity=0e4971eca344ffc4134bb01099b0fa5631a6647a1c594a49a7fa1d3bf7b4c7df space=4eaf339a96daec7e823b104d9a0d8561691cc7dd63173518f5c6646f9168a66b apps="links hub" role=owner others="371c1fda652eeabe2c0e14d872f858df4eeec6a0d30e24908d6797a49b53d59b 5d95670c65c9c2f0e8515e5e400e9b906ae415c74759d3b301fd1cdcf6c72db1 a66cd62b96331e5da9371be6a1e768760ddf0a46eb560ea63f986671386a1232 e3afaeef9b802b2b3c2593ede88b253bf78922a1b6b53956e7a03dec8fa7eb01" first=true agents=true byzantine=false canaries=no times="2.631s 4.465s 5.62s 5.958s 7.108s 7.462s 7.634s 8.902s 9.444s 9.83s 10.031s 11.069s 12.525s 13.327s 13.986s 14.83s 15.164s 15.227s" deletes=0.28 final=0.1 trash=0.22 erases=0.15 tokens=yes
  script 3 apps identity=986045dbbe21f1112a7f75a6042e2ebe9b4abf77c2463bc8b1eedc7c3ec35ae5 space=4eaf339a96daec7e823b104d9a0d8561691cc7dd63173518f5c6646f9168a66b apps="links hub" role=member others="5d95670c65c9c2f0e8515e5e400e9b906ae415c74759d3b301fd1cdcf6c72db1 a66cd62b96331e5da9371be6a1e768760ddf0a46eb560ea63f986671386a1232 e3afaeef9b802b2b3c2593ede88b253bf78922a1b6b53956e7a03dec8fa7eb01 5374c6e68c2d2a7c60ff089640ea4988aeb2d88886c2997bd3126a2486a42802" first=false agents=true byzantine=false canaries=no times="2.263s 2.46s 2.694s 4.37s 4.897s 4.95s 5.701s 6.525s 7.402s 7.578s 7.782s 8.034s 8.325s 12.381s 12.631s 12.94s 13.886s 14.678s 15.089s 15.175s 15.246s" deletes=0.28 final=0.1 trash=0.22 erases=0.15 tokens=yes
  script 5 apps identity=a8409746edad28f99b500c036d0d82b26a9bdb2c457ea9ca0f9bfe76b5285fca space=4eaf339a96daec7e823b104d9a0d8561691cc7dd63173518f5c6646f9168a66b apps="links hub" role=member others="a66cd62b96331e5da9371be6a1e768760ddf0a46eb560ea63f986671386a1232 e3afaeef9b802b2b3c2593ede88b253bf78922a1b6b53956e7a03dec8fa7eb01 5374c6e68c2d2a7c60ff089640ea4988aeb2d88886c2997bd3126a2486a42802 371c1fda652eeabe2c0e14d872f858df4eeec6a0d30e24908d6797a49b53d59b" first=false agents=true byzantine=false canaries=no times="2.917s 3.925s 4.467s 4.896s 5.393s 5.941s 6.245s 6.502s 7.178s 7.208s 7.354s 8.295s 8.717s 8.846s 9.538s 10.636s 11.077s 11.084s 11.437s 11.82s 12.789s 13.647s 15.355s" deletes=0.28 final=0.1 trash=0.22 erases=0.15 tokens=yes
  script 8 apps identity=c375eaad5da1c5a80a23a3ad9e2d12697a5e2ce98e08ff8d984a4af8fa848169 space=4eaf339a96daec7e823b104d9a0d8561691cc7dd63173518f5c6646f9168a66b apps="links hub" role=member others="e3afaeef9b802b2b3c2593ede88b253bf78922a1b6b53956e7a03dec8fa7eb01 5374c6e68c2d2a7c60ff089640ea4988aeb2d88886c2997bd3126a2486a42802 371c1fda652eeabe2c0e14d872f858df4eeec6a0d30e24908d6797a49b53d59b 5d95670c65c9c2f0e8515e5e400e9b906ae415c74759d3b301fd1cdcf6c72db1" first=false agents=true byzantine=false canaries=no times="2.003s 2.72s 2.971s 3.333s 3.495s 3.825s 4.199s 4.978s 5.851s 7.438s 9.576s 9.728s 10.516s 10.916s 11.081s 11.319s 11.548s 13.42s 13.445s 14.277s 14.32s 14.637s 15.302s 15.476s" deletes=0.28 final=0.1 trash=0.22 erases=0.15 tokens=yes
  script 9 apps identity=6cf5b4ef3262bfba61179d08e67c5f8505c106d1b4124f7b51687f1e063f669c space=4eaf339a96daec7e823b104d9a0d8561691cc7dd63173518f5c6646f9168a66b apps="links hub" role=member others="5374c6e68c2d2a7c60ff089640ea4988aeb2d88886c2997bd3126a2486a42802 371c1fda652eeabe2c0e14d872f858df4eeec6a0d30e24908d6797a49b53d59b 5d95670c65c9c2f0e8515e5e400e9b906ae415c74759d3b301fd1cdcf6c72db1 a66cd62b96331e5da9371be6a1e768760ddf0a46eb560ea63f986671386a1232" first=false agents=true byzantine=false canaries=no times="3.993s 4.296s 5.485s 6.078s 6.663s 6.687s 7.344s 8.603s 9.09s 9.276s 9.539s 9.641s 9.843s 10.705s 10.969s 11.7s 12.335s 12.568s 12.675s 15.519s" deletes=0.28 final=0.1 trash=0.22 erases=0.15 tokens=yes
  fault partition 7.294s 9.558s from=1-2,5,9 to=3-4,6-8,10
  fault tab-crash 514ms 7.117s hosts=1 after committed nth=2 on=1 for=265.988207ms
  fault tab-crash 514ms 7.117s hosts=10 after committed nth=2 on=10 for=88.265688ms
  fault full-disk 1.567s 12.06s hosts=1,10 reclaim=1.453s reported=true
  fault partition 4.304s 16s from=7 to=1-6,8-10 lasting on=7
