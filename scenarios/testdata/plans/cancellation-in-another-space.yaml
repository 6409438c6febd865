# A Byzantine requester sends a cancellation that names another space than its assignment. The worker rightly goes on, but the checker
# took the attempt for cancelled (compute/task-no-work-after-end).
lgos-sim-plan: 1
seed: 1412734713742481
nodes: 5
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: A shrunk run of a sweep.
  nodes: 5
  duration: 16s
  sample: 8s
  network:
    kind: regions
    jitter: 0.27
    loss: 0.02
    duplicate: 0.03
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    unreliable: shared
  spaces:
    - project
    - lobby
    - idle-1
  groups:
    - name: owners
      count: 1
      all: true
      role: owner
      device: laptop
    - name: people
      count: 1
      all: true
      role: member
      device: phone
      index: true
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: tamperer
        messages: private-tasks
    - name: people-2
      count: 1
      all: true
      role: admin
      device: phone
      index: true
    - name: people-3
      count: 1
      all: true
      role: admin
      device: phone
      index: true
  node:
    kernel: 6
    page: 16
    limits:
      journal_refused: 4
      reconcile_wanted: 1
      replica_debts: 2
      tasks_kept: 4
      snapshot_threshold: 1
      compaction_threshold: 2
  disk:
    strict: 21ms
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes compute fail
    - checker: kept
      why: shrunk to what makes compute fail
    - checker: secret
      why: shrunk to what makes compute fail
    - checker: gone
      why: shrunk to what makes compute fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      sealed: joined
      retention: 1m0s
    - space: lobby
      sealed: joined
      retention: 1m0s
    - space: idle-1
      sealed: joined
      retention: 1m0s
plan: |
  calm 16s
  end 1m42.90896s
  sample 8s
  sample 16s
  sample 24s
  sample 32s
  sample 40s
  sample 48s
  sample 56s
  sample 1m4s
  sample 1m12s
  sample 1m20s
  sample 1m28s
  sample 1m36s
  script 4 tasks identity=1fd151586fbca856322cf90f2af2d54bc97d5d9ae75c9646b03bf437e358df1f space=17356dd32fe7b48cf970b8a9a8e93c29bb69feb3735c6d6b1faadab158ec44ff role=worker share=51 times=2.451s searchable=yes
  script 4 tasks identity=1fd151586fbca856322cf90f2af2d54bc97d5d9ae75c9646b03bf437e358df1f space=c5f10bd7937969e2e92cd6478be8e82195567071dd2ea644b9497b1fdc64f079 role=worker share=51 times=2.839s searchable=yes
  script 3 tasks identity=7c91a781da02d165e6f75386bae2b5b8c115d5a2b1b045f0a1f2273f0f3ef28e space=e8145116a585a54b5577384806d203f28458614c25cdaf8f449e395b62211641 role=worker share=51 times=2.882s searchable=yes
  script 3 tasks identity=7c91a781da02d165e6f75386bae2b5b8c115d5a2b1b045f0a1f2273f0f3ef28e space=17356dd32fe7b48cf970b8a9a8e93c29bb69feb3735c6d6b1faadab158ec44ff role=worker share=51 times=1.945s searchable=yes
  script 3 tasks identity=7c91a781da02d165e6f75386bae2b5b8c115d5a2b1b045f0a1f2273f0f3ef28e space=c5f10bd7937969e2e92cd6478be8e82195567071dd2ea644b9497b1fdc64f079 role=worker share=51 times=2.551s searchable=yes
  script 2 tasks identity=0b578ab2179d7af6249dac69bea2976549856da097a3468fb718eddce0fb5442 space=e8145116a585a54b5577384806d203f28458614c25cdaf8f449e395b62211641 role=worker share=51 times=1.197s searchable=yes
  script 2 tasks identity=0b578ab2179d7af6249dac69bea2976549856da097a3468fb718eddce0fb5442 space=c5f10bd7937969e2e92cd6478be8e82195567071dd2ea644b9497b1fdc64f079 role=worker share=51 times=2.412s searchable=yes
  script 1 tasks identity=d31cf61092b64560a3cc20aeb95768befbbd13481be516b36ebef1aa3014d9a8 space=e8145116a585a54b5577384806d203f28458614c25cdaf8f449e395b62211641 role=worker share=51 times=2.674s searchable=yes
  script 1 tasks identity=d31cf61092b64560a3cc20aeb95768befbbd13481be516b36ebef1aa3014d9a8 space=17356dd32fe7b48cf970b8a9a8e93c29bb69feb3735c6d6b1faadab158ec44ff role=worker share=51 times=2.824s searchable=yes
  script 1 tasks identity=d31cf61092b64560a3cc20aeb95768befbbd13481be516b36ebef1aa3014d9a8 space=c5f10bd7937969e2e92cd6478be8e82195567071dd2ea644b9497b1fdc64f079 role=worker share=51 times=1.841s searchable=yes
  script 5 tasks identity=d12e95da560e6c2416bf7b9b47c69847e76308be796a081d5efface6422351d2 space=17356dd32fe7b48cf970b8a9a8e93c29bb69feb3735c6d6b1faadab158ec44ff role=requester seed=b5cf8e62f4d6b6ce kernels=pagerank.step size=8 verify=quorum steps=5 priorities=0 deadline=60000 cancel=0.35 times="6.032s 6.119s" searchable=yes
  script 5 tasks identity=d12e95da560e6c2416bf7b9b47c69847e76308be796a081d5efface6422351d2 space=c5f10bd7937969e2e92cd6478be8e82195567071dd2ea644b9497b1fdc64f079 role=requester seed=2e4d6da095b3ffd1 kernels=pagerank.step size=8 verify=quorum steps=5 priorities=0 deadline=60000 cancel=0.35 times=9.664s searchable=yes
  script 4 tasks identity=1fd151586fbca856322cf90f2af2d54bc97d5d9ae75c9646b03bf437e358df1f space=e8145116a585a54b5577384806d203f28458614c25cdaf8f449e395b62211641 role=requester seed=d18e35981ef02b4b kernels=pagerank.step size=8 verify=quorum steps=5 priorities=0 deadline=60000 cancel=0.35 times=6.658s searchable=yes
  script 4 tasks identity=1fd151586fbca856322cf90f2af2d54bc97d5d9ae75c9646b03bf437e358df1f space=17356dd32fe7b48cf970b8a9a8e93c29bb69feb3735c6d6b1faadab158ec44ff role=requester seed=5859cdf02758c906 kernels=pagerank.step size=8 verify=quorum steps=5 priorities=0 deadline=60000 cancel=0.35 times=8.604s searchable=yes
  script 4 tasks identity=1fd151586fbca856322cf90f2af2d54bc97d5d9ae75c9646b03bf437e358df1f space=c5f10bd7937969e2e92cd6478be8e82195567071dd2ea644b9497b1fdc64f079 role=requester seed=57f8e2b8dd17f575 kernels=pagerank.step size=8 verify=quorum steps=5 priorities=0 deadline=60000 cancel=0.35 times=6.722s searchable=yes
  script 5 focus identity=d12e95da560e6c2416bf7b9b47c69847e76308be796a081d5efface6422351d2 space=e8145116a585a54b5577384806d203f28458614c25cdaf8f449e395b62211641 subjects=register users="f7be0b8501f28dcf4f6f470b36dede8d322b2b5a75747efa811d787e66b816d1 3a4f05659c09d65f7bab9d3b2e21d6f4eb812ffc5f5115e8b405e9a6ec7bc393 2357c02b2d7244dad44b3f1ea0579d8d4ca517d1f0de76dc4f2f746319b27411 1f5c0a3abea0808f06a504189100a0ffebff9f4561ec96a1a97025804e289a8b" taste=5242203579180397025 role=owner release=6 first=yes device=yes canaries=yes views=7.972s times="300ms 6.154s 7.924s 9.576s" searchable=yes
  script 3 focus identity=7c91a781da02d165e6f75386bae2b5b8c115d5a2b1b045f0a1f2273f0f3ef28e space=e8145116a585a54b5577384806d203f28458614c25cdaf8f449e395b62211641 subjects=register users="f7be0b8501f28dcf4f6f470b36dede8d322b2b5a75747efa811d787e66b816d1 3a4f05659c09d65f7bab9d3b2e21d6f4eb812ffc5f5115e8b405e9a6ec7bc393 2357c02b2d7244dad44b3f1ea0579d8d4ca517d1f0de76dc4f2f746319b27411 1f5c0a3abea0808f06a504189100a0ffebff9f4561ec96a1a97025804e289a8b" taste=5242203579180397025 role=member release=6 device=yes canaries=yes views=9.483s times=2.277s searchable=yes
  script 5 focus identity=d12e95da560e6c2416bf7b9b47c69847e76308be796a081d5efface6422351d2 space=17356dd32fe7b48cf970b8a9a8e93c29bb69feb3735c6d6b1faadab158ec44ff subjects=register users="f7be0b8501f28dcf4f6f470b36dede8d322b2b5a75747efa811d787e66b816d1 3a4f05659c09d65f7bab9d3b2e21d6f4eb812ffc5f5115e8b405e9a6ec7bc393 2357c02b2d7244dad44b3f1ea0579d8d4ca517d1f0de76dc4f2f746319b27411 1f5c0a3abea0808f06a504189100a0ffebff9f4561ec96a1a97025804e289a8b" taste=12676008147698667559 role=owner release=6 first=yes device=yes canaries=yes views=9.49s times="300ms 5.425s 8.952s" searchable=yes
  fault offline 6.634s 15.728s from=2-3 to=1-5
  fault offline 6.634s 10.02s from=1,5 to=1-5
