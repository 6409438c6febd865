# The offers of peers that keep dialling a phone would fill its downlink of 64 kbit/s, unless it leaves the signaling services.
lgos-sim-plan: 1
seed: 2742546518979315
nodes: 11
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 11
  duration: 24s
  sample: 6s
  network:
    kind: regions
    jitter: 0.06
    loss: 0.01
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
    nat:
      full_cone: 0.2
      restricted: 0.2
      port_restricted: 0.3
      symmetric: 0.2
      udp_blocked: 0.1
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
      index: true
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 64 kbit/s
      down: 64 kbit/s
    - name: liars
      count: 1
      liar:
        kind: downgrader
      signaling: true
    - name: beacons
      count: 1
      all: true
      beacon: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
    - name: operator
      count: 1
      all: true
      role: owner
    - name: refuge
      count: 1
      all: true
      beacon: true
  work:
    - kind: collisions
      groups:
        - owners
        - people
        - travellers
      apps:
        - ingestion
        - graph
      operations: 100
      final: 0.1
    - kind: compute
      lenders:
        - people
      givers:
        - owners
      tasks: 4
      late: 727ms
      commit_reveal: true
    - kind: graph
      groups:
        - owners
        - people
        - travellers
      operations: 86
      drafts: 0.6
    - kind: upgrade
      groups:
        - owners
      at: 7.846s
      retention: 15s
    - kind: races
      groups:
        - owners
        - people
        - travellers
      operations: 20
    - kind: broadcasts
      groups:
        - travellers
      operations: 71
      begin: 15.17s
      every: 118ms
      bytes: 1802
    - kind: broadcasts
      groups:
        - people
      operations: 33
      begin: 15.17s
      every: 254ms
      bytes: 4606
  faults:
    - kind: power-loss
      groups:
        - people
      begin: 5.665s
      end: 11.908s
      times: 2
      restart:
        least: 50ms
        most: 232ms
    - kind: full-disk
      groups:
        - beacons
      begin: 4.352s
      end: 20.445s
      reported: true
    - kind: offline
      groups:
        - travellers
      begin: 15.17s
      end: 23.582s
    - kind: stalled-disk
      groups:
        - operator
      begin: 4.994s
      end: 11.392s
  node:
    kernel: 6
    fanout: 6
    limits:
      journal_waiting: 1
      journal_refused: 2
      broadcast_leaders: 2
      replica_debts: 1
      quorum_writes: 1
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
  searchable: true
  steps:
    - {at: 5.589s, by: operator, do: force_checkpoint, with: {acks: 1, beacons: [refuge]}, reply: [any]}
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      version: 1
plan: |
  calm 24s
  end 14m5.28808s
  sample 6s
  sample 12s
  sample 18s
  sample 24s
  sample 30s
  sample 36s
  sample 42s
  sample 48s
  sample 54s
  sample 1m0s
  sample 1m6s
  sample 1m12s
  sample 1m18s
  sample 1m24s
  sample 1m30s
  sample 1m36s
  sample 1m42s
  sample 1m48s
  sample 1m54s
  sample 2m0s
  sample 2m6s
  sample 2m12s
  sample 2m18s
  sample 2m24s
  sample 2m30s
  sample 2m36s
  sample 2m42s
  sample 2m48s
  sample 2m54s
  sample 3m0s
  sample 3m6s
  sample 3m12s
  sample 3m18s
  sample 3m24s
  sample 3m30s
  sample 3m36s
  sample 3m42s
  sample 3m48s
  sample 3m54s
  sample 4m0s
  sample 4m6s
  sample 4m12s
  sample 4m18s
  sample 4m24s
  sample 4m30s
  sample 4m36s
  sample 4m42s
  sample 4m48s
  sample 4m54s
  sample 5m0s
  sample 5m6s
  sample 5m12s
  sample 5m18s
  sample 5m24s
  sample 5m30s
  sample 5m36s
  sample 5m42s
  sample 5m48s
  sample 5m54s
  sample 6m0s
  sample 6m6s
  sample 6m12s
  sample 6m18s
  sample 6m24s
  sample 6m30s
  sample 6m36s
  sample 6m42s
  sample 6m48s
  sample 6m54s
  sample 7m0s
  sample 7m6s
  sample 7m12s
  sample 7m18s
  sample 7m24s
  sample 7m30s
  sample 7m36s
  sample 7m42s
  sample 7m48s
  sample 7m54s
  sample 8m0s
  sample 8m6s
  sample 8m12s
  sample 8m18s
  sample 8m24s
  sample 8m30s
  sample 8m36s
  sample 8m42s
  sample 8m48s
  sample 8m54s
  sample 9m0s
  sample 9m6s
  sample 9m12s
  sample 9m18s
  sample 9m24s
  sample 9m30s
  sample 9m36s
  sample 9m42s
  sample 9m48s
  sample 9m54s
  sample 10m0s
  sample 10m6s
  sample 10m12s
  sample 10m18s
  sample 10m24s
  sample 10m30s
  sample 10m36s
  sample 10m42s
  sample 10m48s
  sample 10m54s
  sample 11m0s
  sample 11m6s
  sample 11m12s
  sample 11m18s
  sample 11m24s
  sample 11m30s
  sample 11m36s
  sample 11m42s
  sample 11m48s
  sample 11m54s
  sample 12m0s
  sample 12m6s
  sample 12m12s
  sample 12m18s
  sample 12m24s
  sample 12m30s
  sample 12m36s
  sample 12m42s
  sample 12m48s
  sample 12m54s
  sample 13m0s
  sample 13m6s
  sample 13m12s
  sample 13m18s
  sample 13m24s
  sample 13m30s
  sample 13m36s
  sample 13m42s
  sample 13m48s
  sample 13m54s
  sample 14m0s
  script 9 collisions identity=933745c6a243deb827aacd13304d33c2699d05ce4ebdcb3ec34dc4c1fa047d40 space=f743e4ecba22faeba31059cfb879a8e33268414f8b5d63bd38b031a1c4e31ade apps="ingestion graph" users="71eacb0872358b31f6a7dd1ef332c9a87b4ce2cc7376108a0d099a3c9f2dc783 0b9e9a1d63e6fcf9cc6523ef1521ed7b324e3f49a1e4f1768cbe79107d51ec84 23ad13c654c52acd808035c5599ed79f317f6b90be31169f8f944fdfb295e33d acaaa87cd32fb307f877430b10b1daaa8313e0cfdee3ce961888886a1a24c99f a710c9bddff3831c4e23a483a8f87048f98f03627fb126eb0d1d64889a0cc3b1" common=5143426076569179536 together="3.055s 5.307s 11.788s 15.943s 19.655s" times="3.055s 3.253s 5.307s 6.692s 7.428s 8.282s 11.034s 11.788s 12.512s 13.055s 14.741s 15.008s 15.123s 15.557s 15.943s 18.073s 18.237s 19.655s 22.442s" release=6 final=0.1 searchable=yes
  script 2 collisions identity=3c5948d97e6c396edda36275b9f8c8a1a5ecaa4b6ca2779373e9a8b57d0f8fa5 space=f743e4ecba22faeba31059cfb879a8e33268414f8b5d63bd38b031a1c4e31ade apps="ingestion graph" users="71eacb0872358b31f6a7dd1ef332c9a87b4ce2cc7376108a0d099a3c9f2dc783 0b9e9a1d63e6fcf9cc6523ef1521ed7b324e3f49a1e4f1768cbe79107d51ec84 23ad13c654c52acd808035c5599ed79f317f6b90be31169f8f944fdfb295e33d acaaa87cd32fb307f877430b10b1daaa8313e0cfdee3ce961888886a1a24c99f a710c9bddff3831c4e23a483a8f87048f98f03627fb126eb0d1d64889a0cc3b1" common=5143426076569179536 together="3.055s 5.307s 11.788s 15.943s 19.655s" times="2.623s 2.96s 3.055s 3.699s 5.09s 5.167s 5.307s 7.274s 7.555s 9.213s 9.525s 10.741s 11.788s 14.054s 15.943s 17.139s 17.208s 17.229s 17.966s 18.65s 18.879s 19.655s 22.162s 22.579s 22.657s 23.986s" release=6 final=0.1 searchable=yes
  script 4 collisions identity=d9087645052c9f7b26f1ff6b76771782721cff9fb2a41a571604068f5c59bb92 space=f743e4ecba22faeba31059cfb879a8e33268414f8b5d63bd38b031a1c4e31ade apps="ingestion graph" users="71eacb0872358b31f6a7dd1ef332c9a87b4ce2cc7376108a0d099a3c9f2dc783 0b9e9a1d63e6fcf9cc6523ef1521ed7b324e3f49a1e4f1768cbe79107d51ec84 23ad13c654c52acd808035c5599ed79f317f6b90be31169f8f944fdfb295e33d acaaa87cd32fb307f877430b10b1daaa8313e0cfdee3ce961888886a1a24c99f a710c9bddff3831c4e23a483a8f87048f98f03627fb126eb0d1d64889a0cc3b1" common=5143426076569179536 together="3.055s 5.307s 11.788s 15.943s 19.655s" times="3.055s 5.307s 8.016s 9.184s 9.898s 11.788s 12.339s 14.614s 14.662s 15.569s 15.668s 15.943s 19.006s 19.352s 19.655s 21.506s 21.578s 22.52s" release=6 final=0.1 searchable=yes
  script 11 collisions identity=5c1eb9705651c112ef455e2ad2e7d6c803a8a42e3bffbd70413aa6fead290371 space=f743e4ecba22faeba31059cfb879a8e33268414f8b5d63bd38b031a1c4e31ade apps="ingestion graph" users="71eacb0872358b31f6a7dd1ef332c9a87b4ce2cc7376108a0d099a3c9f2dc783 0b9e9a1d63e6fcf9cc6523ef1521ed7b324e3f49a1e4f1768cbe79107d51ec84 23ad13c654c52acd808035c5599ed79f317f6b90be31169f8f944fdfb295e33d acaaa87cd32fb307f877430b10b1daaa8313e0cfdee3ce961888886a1a24c99f a710c9bddff3831c4e23a483a8f87048f98f03627fb126eb0d1d64889a0cc3b1" common=5143426076569179536 together="3.055s 5.307s 11.788s 15.943s 19.655s" times="3.055s 5.307s 5.656s 7.132s 7.536s 7.564s 7.787s 11.788s 13.869s 15.374s 15.943s 17.2s 17.787s 19.655s 20.203s 21.461s 21.631s" release=6 final=0.1 searchable=yes
  script 10 collisions identity=893972b473b6d9d50dca7001205b224f2aed34287bbd0ed68742b0b50bff4292 space=f743e4ecba22faeba31059cfb879a8e33268414f8b5d63bd38b031a1c4e31ade apps="ingestion graph" users="71eacb0872358b31f6a7dd1ef332c9a87b4ce2cc7376108a0d099a3c9f2dc783 0b9e9a1d63e6fcf9cc6523ef1521ed7b324e3f49a1e4f1768cbe79107d51ec84 23ad13c654c52acd808035c5599ed79f317f6b90be31169f8f944fdfb295e33d acaaa87cd32fb307f877430b10b1daaa8313e0cfdee3ce961888886a1a24c99f a710c9bddff3831c4e23a483a8f87048f98f03627fb126eb0d1d64889a0cc3b1" common=5143426076569179536 together="3.055s 5.307s 11.788s 15.943s 19.655s" times="2.575s 3.055s 5.307s 5.895s 7.689s 8.829s 9.239s 10.59s 10.624s 11.644s 11.788s 12.919s 14.255s 15.676s 15.943s 16.28s 17.426s 17.769s 19.655s 21.761s" release=6 final=0.1 searchable=yes
  script 2 compute identity=3c5948d97e6c396edda36275b9f8c8a1a5ecaa4b6ca2779373e9a8b57d0f8fa5 space=f743e4ecba22faeba31059cfb879a8e33268414f8b5d63bd38b031a1c4e31ade most=0 times=2.767s late=727ms searchable=yes
  script 4 compute identity=d9087645052c9f7b26f1ff6b76771782721cff9fb2a41a571604068f5c59bb92 space=f743e4ecba22faeba31059cfb879a8e33268414f8b5d63bd38b031a1c4e31ade most=1 times=2.169s late=727ms searchable=yes
  script 11 compute identity=5c1eb9705651c112ef455e2ad2e7d6c803a8a42e3bffbd70413aa6fead290371 space=f743e4ecba22faeba31059cfb879a8e33268414f8b5d63bd38b031a1c4e31ade most=0 times=1.654s late=727ms searchable=yes
  script 9 compute identity=933745c6a243deb827aacd13304d33c2699d05ce4ebdcb3ec34dc4c1fa047d40 space=f743e4ecba22faeba31059cfb879a8e33268414f8b5d63bd38b031a1c4e31ade kernel=components.u32 input=080000000800000001000000020000000000000004000000000000000400000001000000000000000000000005000000000000000100000001000000000000000000000005000000 quorum=2 workers=3 times=8.833s commit_reveal=yes searchable=yes
  script 9 compute identity=933745c6a243deb827aacd13304d33c2699d05ce4ebdcb3ec34dc4c1fa047d40 space=f743e4ecba22faeba31059cfb879a8e33268414f8b5d63bd38b031a1c4e31ade kernel=components.u32 input=040000000800000002000000000000000000000001000000020000000000000001000000010000000100000000000000010000000000000001000000020000000000000000000000 quorum=2 workers=3 times=21.884s commit_reveal=yes searchable=yes
  script 9 compute identity=933745c6a243deb827aacd13304d33c2699d05ce4ebdcb3ec34dc4c1fa047d40 space=f743e4ecba22faeba31059cfb879a8e33268414f8b5d63bd38b031a1c4e31ade kernel=pagerank.u32 input=08000000080000000700000000000000000000000000000005000000030000000100000003000000010000000000000001000000060000000300000002000000000000000000000002000000 quorum=2 workers=3 times=21.324s commit_reveal=yes searchable=yes
  script 9 compute identity=933745c6a243deb827aacd13304d33c2699d05ce4ebdcb3ec34dc4c1fa047d40 space=f743e4ecba22faeba31059cfb879a8e33268414f8b5d63bd38b031a1c4e31ade kernel=pagerank.step input=010000000500000000000000ad03a51500000000000000000000000000000000000000000000000000000000000000000000000000000000 quorum=2 workers=3 times=11.623s commit_reveal=yes searchable=yes
  script 9 graph identity=933745c6a243deb827aacd13304d33c2699d05ce4ebdcb3ec34dc4c1fa047d40 space=f743e4ecba22faeba31059cfb879a8e33268414f8b5d63bd38b031a1c4e31ade times="2.267s 2.306s 5.228s 5.29s 5.683s 6.776s 11.071s 13.234s 14.445s 14.81s 15.3s 15.859s 17.951s 20.707s 20.944s 21.414s" drafts=0.6 searchable=yes
  script 2 graph identity=3c5948d97e6c396edda36275b9f8c8a1a5ecaa4b6ca2779373e9a8b57d0f8fa5 space=f743e4ecba22faeba31059cfb879a8e33268414f8b5d63bd38b031a1c4e31ade times="2.575s 3.908s 5.085s 10.919s 12.408s 16.007s 17.257s 17.678s 17.904s 18.325s 19.975s 21.21s 22.421s 22.81s 23.154s" drafts=0.6 searchable=yes
  script 4 graph identity=d9087645052c9f7b26f1ff6b76771782721cff9fb2a41a571604068f5c59bb92 space=f743e4ecba22faeba31059cfb879a8e33268414f8b5d63bd38b031a1c4e31ade times="3.813s 4.223s 4.617s 5.068s 9.879s 12.157s 17.992s 18.744s 18.888s 20.199s 23.517s" drafts=0.6 searchable=yes
  script 11 graph identity=5c1eb9705651c112ef455e2ad2e7d6c803a8a42e3bffbd70413aa6fead290371 space=f743e4ecba22faeba31059cfb879a8e33268414f8b5d63bd38b031a1c4e31ade times="2.806s 2.991s 3.527s 4.935s 4.936s 5.373s 7.017s 7.727s 8.644s 10.227s 11.434s 13.237s 14.27s 14.61s 15.571s 15.686s 16.268s 17.438s 18.398s 18.676s 19.619s 20.566s 20.842s 21.14s 21.401s 21.837s 22.427s" drafts=0.6 searchable=yes
  script 10 graph identity=893972b473b6d9d50dca7001205b224f2aed34287bbd0ed68742b0b50bff4292 space=f743e4ecba22faeba31059cfb879a8e33268414f8b5d63bd38b031a1c4e31ade times="5.242s 6.265s 6.365s 8.081s 8.472s 11.679s 12.482s 12.651s 12.878s 16.148s 16.961s 17.337s 17.629s 19.076s 20.019s 20.879s 23.356s" drafts=0.6 searchable=yes
  script 9 upgrade identity=933745c6a243deb827aacd13304d33c2699d05ce4ebdcb3ec34dc4c1fa047d40 space=f743e4ecba22faeba31059cfb879a8e33268414f8b5d63bd38b031a1c4e31ade times="7.846s 8.846s 9.846s 10.846s 11.846s 12.846s 13.846s 14.846s 15.846s 16.846s 17.846s 18.846s 19.846s 20.846s 21.846s 22.846s 23.846s" retention_ms=15000 searchable=yes
  script 9 races identity=933745c6a243deb827aacd13304d33c2699d05ce4ebdcb3ec34dc4c1fa047d40 space=f743e4ecba22faeba31059cfb879a8e33268414f8b5d63bd38b031a1c4e31ade release=6 within=5ms spare=19.2s peers="2 4 11 10" devices="" times="9.736s 22.822s 23.242s" searchable=yes
  script 2 races identity=3c5948d97e6c396edda36275b9f8c8a1a5ecaa4b6ca2779373e9a8b57d0f8fa5 space=f743e4ecba22faeba31059cfb879a8e33268414f8b5d63bd38b031a1c4e31ade release=6 within=5ms spare=19.2s peers="4 11 10 9" devices="" times="12.69s 18.212s 21.198s" searchable=yes
  script 4 races identity=d9087645052c9f7b26f1ff6b76771782721cff9fb2a41a571604068f5c59bb92 space=f743e4ecba22faeba31059cfb879a8e33268414f8b5d63bd38b031a1c4e31ade release=6 within=5ms spare=19.2s peers="11 10 9 2" devices="" times="3.869s 8.139s 9.129s 10.041s 10.446s 15.638s 19.871s 23.393s" searchable=yes
  script 11 races identity=5c1eb9705651c112ef455e2ad2e7d6c803a8a42e3bffbd70413aa6fead290371 space=f743e4ecba22faeba31059cfb879a8e33268414f8b5d63bd38b031a1c4e31ade release=6 within=5ms spare=19.2s peers="10 9 2 4" devices="" times="12.712s 16.856s" searchable=yes
  script 10 races identity=893972b473b6d9d50dca7001205b224f2aed34287bbd0ed68742b0b50bff4292 space=f743e4ecba22faeba31059cfb879a8e33268414f8b5d63bd38b031a1c4e31ade release=6 within=5ms spare=19.2s peers="9 2 4 11" devices="" times="7.819s 15.931s 19.749s 21.237s" searchable=yes
  script 10 broadcasts identity=893972b473b6d9d50dca7001205b224f2aed34287bbd0ed68742b0b50bff4292 space=f743e4ecba22faeba31059cfb879a8e33268414f8b5d63bd38b031a1c4e31ade times="15.17s 15.288s 15.406s 15.524s 15.642s 15.76s 15.878s 15.996s 16.114s 16.232s 16.35s 16.468s 16.586s 16.704s 16.822s 16.94s 17.058s 17.176s 17.294s 17.412s 17.53s 17.648s 17.766s 17.884s 18.002s 18.12s 18.238s 18.356s 18.474s 18.592s 18.71s 18.828s 18.946s 19.064s 19.182s 19.3s 19.418s 19.536s 19.654s 19.772s 19.89s 20.008s 20.126s 20.244s 20.362s 20.48s 20.598s 20.716s 20.834s 20.952s 21.07s 21.188s 21.306s 21.424s 21.542s 21.66s 21.778s 21.896s 22.014s 22.132s 22.25s 22.368s 22.486s 22.604s 22.722s 22.84s 22.958s 23.076s 23.194s 23.312s 23.43s" bytes=1802 searchable=yes
  script 2 broadcasts identity=3c5948d97e6c396edda36275b9f8c8a1a5ecaa4b6ca2779373e9a8b57d0f8fa5 space=f743e4ecba22faeba31059cfb879a8e33268414f8b5d63bd38b031a1c4e31ade times="15.17s 15.424s 16.186s 16.44s 17.202s 17.456s 18.472s 19.742s 20.25s 20.758s 22.282s 22.536s 23.298s" bytes=4606 searchable=yes
  script 4 broadcasts identity=d9087645052c9f7b26f1ff6b76771782721cff9fb2a41a571604068f5c59bb92 space=f743e4ecba22faeba31059cfb879a8e33268414f8b5d63bd38b031a1c4e31ade times="15.678s 17.71s 18.726s 18.98s 19.234s 21.012s 21.266s 21.774s 22.79s 23.044s" bytes=4606 searchable=yes
  script 11 broadcasts identity=5c1eb9705651c112ef455e2ad2e7d6c803a8a42e3bffbd70413aa6fead290371 space=f743e4ecba22faeba31059cfb879a8e33268414f8b5d63bd38b031a1c4e31ade times="15.932s 16.694s 16.948s 17.964s 18.218s 19.488s 19.996s 20.504s 21.52s 22.028s" bytes=4606 searchable=yes
  script 3 step name=number-1 times=5.589s space=project do=force_checkpoint with="{\"acks\":1,\"beacons\":[\"refuge\"]}" reply=any
  fault power-loss 10.851979776s 10.902600182s hosts=2,4,11
  fault power-loss 6.18022335s 6.263012937s hosts=2,4,11
  fault full-disk 4.352s 20.445s hosts=7 reported=true
  fault offline 15.17s 23.582s from=10 to=1-11
  fault stalled-disk 4.994s 11.392s hosts=3
