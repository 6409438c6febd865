# A retransmission between two near hosts makes one of them stop pushing. It stays below the longest latency of the network.
lgos-sim-plan: 1
seed: 1548956250032082
nodes: 5
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 5
  duration: 9s
  sample: 2.25s
  network:
    kind: lognormal
    jitter: 0.04
    loss: 0.01
    reorder: 0.08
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
      index: true
  work:
    - kind: edits
      groups:
        - owners
        - people
      operations: 26
    - kind: graph
      groups:
        - owners
        - people
      operations: 77
      canaries: true
  faults:
    - kind: clock-skew
      groups:
        - owners
      begin: 3.221s
      end: 6.334s
  node:
    kernel: 6
    fanout: 2
    gone: 1
    strategy: flood
    page: 16
    limits:
      journal_waiting: 2
      broadcast_announcements: 2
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
      sealed: shared
      quota: 8192
      retention: 10m0s
plan: |
  calm 9s
  end 2m9.550880616s
  sample 2.25s
  sample 4.5s
  sample 6.75s
  sample 9s
  sample 11.25s
  sample 13.5s
  sample 15.75s
  sample 18s
  sample 20.25s
  sample 22.5s
  sample 24.75s
  sample 27s
  sample 29.25s
  sample 31.5s
  sample 33.75s
  sample 36s
  sample 38.25s
  sample 40.5s
  sample 42.75s
  sample 45s
  sample 47.25s
  sample 49.5s
  sample 51.75s
  sample 54s
  sample 56.25s
  sample 58.5s
  sample 1m0.75s
  sample 1m3s
  sample 1m5.25s
  sample 1m7.5s
  sample 1m9.75s
  sample 1m12s
  sample 1m14.25s
  sample 1m16.5s
  sample 1m18.75s
  sample 1m21s
  sample 1m23.25s
  sample 1m25.5s
  sample 1m27.75s
  sample 1m30s
  sample 1m32.25s
  sample 1m34.5s
  sample 1m36.75s
  sample 1m39s
  sample 1m41.25s
  sample 1m43.5s
  sample 1m45.75s
  sample 1m48s
  sample 1m50.25s
  sample 1m52.5s
  sample 1m54.75s
  sample 1m57s
  sample 1m59.25s
  sample 2m1.5s
  sample 2m3.75s
  sample 2m6s
  sample 2m8.25s
  script 1 edits identity=122b39e696fd59ebe783e8ceac8c2605f6324fa6d39f2605e8dbba642d4cfcd1 space=8c2025e789c0c9157d445486036bdc9516b8c434d253241c62bf4ba3d62539ec opens=true moderates=true times="2.913s 3.94s 6.045s 7.018s 8.263s" searchable=yes
  script 2 edits identity=7fe6207fb44e6a0ea3d3f6a87fd14265d3eb0cfbdefbaabd9f78b1c3d183ca06 space=8c2025e789c0c9157d445486036bdc9516b8c434d253241c62bf4ba3d62539ec opens=false moderates=true times="2.731s 2.731s 2.913s 2.913s 5.522s 6.045s 7.018s 8.263s" searchable=yes
  script 3 edits identity=1cb05e861ce615ecac645320993d782f3a1219338104f1a67b9acb3b503cc30c space=8c2025e789c0c9157d445486036bdc9516b8c434d253241c62bf4ba3d62539ec opens=false moderates=false times="3.94s 6.045s" searchable=yes
  script 4 edits identity=b7b7599f77cea9e76030a4dedd3963c6189c79fd4427aa36843771ee726711c4 space=8c2025e789c0c9157d445486036bdc9516b8c434d253241c62bf4ba3d62539ec opens=false moderates=false times="2.731s 2.913s 3.94s 7.018s 7.018s" searchable=yes
  script 5 edits identity=62d89b9218dafcbf258e98d914302f9650429c3d028d4c30eae63086a6995b65 space=8c2025e789c0c9157d445486036bdc9516b8c434d253241c62bf4ba3d62539ec opens=false moderates=false times="2.731s 3.94s 5.522s 5.522s 5.522s 6.045s" searchable=yes
  script 1 graph identity=122b39e696fd59ebe783e8ceac8c2605f6324fa6d39f2605e8dbba642d4cfcd1 space=8c2025e789c0c9157d445486036bdc9516b8c434d253241c62bf4ba3d62539ec times="2.281s 3.371s 3.411s 3.494s 5.417s 5.583s 6.108s 6.808s" canaries=yes searchable=yes
  script 2 graph identity=7fe6207fb44e6a0ea3d3f6a87fd14265d3eb0cfbdefbaabd9f78b1c3d183ca06 space=8c2025e789c0c9157d445486036bdc9516b8c434d253241c62bf4ba3d62539ec times="2.959s 3.885s 4.765s 5.077s 5.536s 5.978s 6.249s 6.413s 6.769s 7.25s 7.744s 8.151s 8.552s 8.641s 8.926s 8.988s" canaries=yes searchable=yes
  script 3 graph identity=1cb05e861ce615ecac645320993d782f3a1219338104f1a67b9acb3b503cc30c space=8c2025e789c0c9157d445486036bdc9516b8c434d253241c62bf4ba3d62539ec times="2.285s 2.688s 3.293s 3.559s 3.905s 4.088s 4.089s 4.991s 5.593s 5.941s 6.008s 6.261s 6.784s 8.237s 8.296s 8.495s 8.499s 8.663s" canaries=yes searchable=yes
  script 4 graph identity=b7b7599f77cea9e76030a4dedd3963c6189c79fd4427aa36843771ee726711c4 space=8c2025e789c0c9157d445486036bdc9516b8c434d253241c62bf4ba3d62539ec times="2.073s 3.047s 3.513s 3.978s 4.14s 5.365s 5.43s 6.022s 6.06s 6.22s 6.233s 6.442s 6.493s 7.095s 7.099s 7.559s 7.744s 7.825s 7.928s 8.341s" canaries=yes searchable=yes
  script 5 graph identity=62d89b9218dafcbf258e98d914302f9650429c3d028d4c30eae63086a6995b65 space=8c2025e789c0c9157d445486036bdc9516b8c434d253241c62bf4ba3d62539ec times="2.388s 3.793s 4.172s 4.175s 4.179s 4.761s 5.3s 5.373s 5.88s 6.204s 6.711s 6.785s 6.941s 7.817s 8.364s" canaries=yes searchable=yes
  fault clock-skew 3.221s 6.334s hosts=1 skew=420.851904ms
  fault clock-skew 3.221s 6.334s hosts=2 skew=42.726751864s
