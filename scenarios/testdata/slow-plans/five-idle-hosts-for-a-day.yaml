# Five hosts can never fill their active views. Their walks in search of neighbours must not take the run to its bound of events.
lgos-sim-plan: 1
seed: 2669299532479317
nodes: 5
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 5
  duration: 25h0m13s
  sample: 15m0s
  network:
    kind: regions
    jitter: 0.15
    bandwidth: true
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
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
    - name: readers
      count: 1
      all: true
      role: member
      device: laptop
  work:
    - kind: readers
      groups:
        - readers
      operations: 30
      late: 1.539s
    - kind: chat
      groups:
        - owners
        - people
      operations: 16
      channels: 2
      watch: true
      ahead: true
    - kind: upgrade
      groups:
        - owners
      at: 4.006s
      retention: 2m0s
  faults:
    - kind: partition
      groups:
        - people
      begin: 10.663s
      end: 12.892s
  node:
    kernel: 6
    strategy: flood
    limits:
      journal_waiting: 8
      broadcast_announcements: 4
    membership:
      passive: 22
      cycle: 3.575s
  disk:
    strict: 14ms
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
  charters:
    - space: project
      version: 2
plan: |
  calm 25h0m13s
  end 25h1m34.4552s
  sample 3.25s
  sample 6.5s
  sample 12.978s
  sample 16.228s
  sample 22.728s
  sample 35.728s
  sample 1m1.728s
  sample 1m53.728s
  sample 3m37.728s
  sample 7m5.728s
  sample 14m1.728s
  sample 27m53.728s
  sample 55m37.728s
  sample 1h51m5.728s
  sample 3h42m1.728s
  sample 7h23m53.728s
  sample 14h47m37.728s
  sample 25h0m9.728s
  sample 25h0m9.75s
  sample 25h0m13s
  sample 25h0m16.25s
  sample 25h0m19.5s
  sample 25h0m22.75s
  sample 25h0m26s
  sample 25h0m29.25s
  sample 25h0m32.5s
  sample 25h0m35.75s
  sample 25h0m39s
  sample 25h0m42.25s
  sample 25h0m45.5s
  sample 25h0m48.75s
  sample 25h0m52s
  sample 25h0m55.25s
  sample 25h0m58.5s
  sample 25h1m1.75s
  sample 25h1m5s
  sample 25h1m8.25s
  sample 25h1m11.5s
  sample 25h1m14.75s
  sample 25h1m18s
  sample 25h1m21.25s
  sample 25h1m24.5s
  sample 25h1m27.75s
  sample 25h1m31s
  sample 25h1m34.25s
  script 1 readers identity=e97baff18a47325317df8b8630a268991d5690ba9f87c5bd8d06225e04f30056 space=072b3e7fa728e75e57dae325e689b0d97f325bae0c5b4d27240aba0cd7050165 visitor=e97baff18a47325317df8b8630a268991d5690ba9f87c5bd8d06225e04f30056 times="2.449s 2.5s 2.795s 3.38s 4.055s 4.079s 4.437s 4.438s 4.629s 5.017s 5.366s 5.4s 5.87s 5.998s 6.073s 6.923s 6.924s 7.484s 7.632s 7.769s 7.97s 8.372s 8.381s 8.617s 9.477s 25h0m9.871s 25h0m10.016s 25h0m11.372s 25h0m11.958s 25h0m12.907s" late=1.539s searchable=yes
  script 4 chat identity=3b221d885d5f0996827e2a5447962f0bc601381578001bf39023892393543ff7 space=072b3e7fa728e75e57dae325e689b0d97f325bae0c5b4d27240aba0cd7050165 opens=1 reacts=true watch=yes times="2.782s 3.677s 7.431s 25h0m10.341s 25h0m12.284s 25h0m12.913s" searchable=yes
  script 2 chat identity=68be0cce8cea421104eb683f721099e50c334b7e4272b6b6cb1f3b60f6739aa0 space=072b3e7fa728e75e57dae325e689b0d97f325bae0c5b4d27240aba0cd7050165 opens=1 reacts=true watch=yes times="2.681s 5.802s 6.337s 6.547s" searchable=yes
  script 3 chat identity=dddae5ce56f39f6b58b8abc6cc6cf28eaca85d6725c017b618f6493052ad4ad9 space=072b3e7fa728e75e57dae325e689b0d97f325bae0c5b4d27240aba0cd7050165 opens=0 reacts=true watch=yes times="2.525s 4.532s 9.617s 9.701s" searchable=yes
  script 5 chat identity=0a3f2776890d1ff88daa1cc16f85c1e2b62bf8f1d7c07ab27a919c1aa5ffc215 space=072b3e7fa728e75e57dae325e689b0d97f325bae0c5b4d27240aba0cd7050165 opens=0 reacts=true watch=yes times="25h0m10.314s 25h0m11.621s" searchable=yes
  script 4 upgrade identity=3b221d885d5f0996827e2a5447962f0bc601381578001bf39023892393543ff7 space=072b3e7fa728e75e57dae325e689b0d97f325bae0c5b4d27240aba0cd7050165 times="4.006s 5.006s 6.006s 7.006s 8.006s 9.006s 25h0m10.006s 25h0m11.006s 25h0m12.006s" retention_ms=120000 searchable=yes
  fault partition 25h0m10.663s 25h0m12.892s from=2-3,5 to=1,4
