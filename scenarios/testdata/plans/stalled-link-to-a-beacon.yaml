# Retransmissions hold up a beacon's answers until an owner replaces it.
lgos-sim-plan: 1
seed: 1297647790925316
nodes: 12
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 12
  duration: 30s
  sample: 7.5s
  network:
    kind: lognormal
    jitter: 0.39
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
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: censor
        of: people
    - name: beacons
      count: 3
      all: true
      beacon: true
    - name: reserve
      count: 1
      all: true
      beacon: true
    - name: failing
      count: 1
      all: true
      beacon: true
    - name: devices
      count: 1
      all: true
      role: member
      device: laptop
    - name: operator
      count: 1
      all: true
      role: owner
    - name: refuge
      count: 1
      all: true
      beacon: true
  work:
    - kind: graph
      groups:
        - owners
        - people
      operations: 78
    - kind: races
      groups:
        - owners
        - people
      operations: 17
      devices:
        - devices
  faults:
    - kind: power-loss
      groups:
        - failing
      begin: 2.229s
      end: 30s
      restart:
        least: 27.771s
    - kind: clock-skew
      groups:
        - failing
        - owners
      begin: 12.409s
      end: 26.721s
      most: 1m0s
    - kind: bad-disk
      share: 0.54
      begin: 5.323559294s
      end: 13.050759294s
      records: 0.48
      restart:
        least: 50ms
        most: 909ms
    - kind: offline
      groups:
        - owners
      begin: 9.179s
      end: 26.774s
    - kind: power-loss
      groups:
        - refuge
      begin: 7.727s
      end: 7.747s
      lasting: true
      restart:
        least: 20ms
  node:
    kernel: 6
    strategy: gossipsub
    limits:
      journal_waiting: 8
      journal_refused: 4
      broadcast_announcements: 2
      reconcile_wanted: 1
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
  durable_why: in so small a run, one restart of an author can cost most of the replies
  searchable: true
  steps:
    - {at: 7.399s, by: operator, do: place_space, with: {acks: 1, beacons: [refuge]}, reply: [any]}
    - {at: 12.12s, by: operator, do: force_checkpoint, with: {beacons: [beacons, failing]}, reply: [any]}
  placements:
    - space: project
      "on":
        - beacons
        - failing
      beacons: 4
      spares:
        - reserve
      silence: 7.282s
  charters:
    - space: project
      retention: 15s
plan: |
  calm 30s
  end 5m26.928903064s
  sample 7.5s
  sample 15s
  sample 22.5s
  sample 30s
  sample 37.5s
  sample 45s
  sample 52.5s
  sample 1m0s
  sample 1m7.5s
  sample 1m15s
  sample 1m22.5s
  sample 1m30s
  sample 1m37.5s
  sample 1m45s
  sample 1m52.5s
  sample 2m0s
  sample 2m7.5s
  sample 2m15s
  sample 2m22.5s
  sample 2m30s
  sample 2m37.5s
  sample 2m45s
  sample 2m52.5s
  sample 3m0s
  sample 3m7.5s
  sample 3m15s
  sample 3m22.5s
  sample 3m30s
  sample 3m37.5s
  sample 3m45s
  sample 3m52.5s
  sample 4m0s
  sample 4m7.5s
  sample 4m15s
  sample 4m22.5s
  sample 4m30s
  sample 4m37.5s
  sample 4m45s
  sample 4m52.5s
  sample 5m0s
  sample 5m7.5s
  sample 5m15s
  sample 5m22.5s
  script 7 core-probe identity=ee7dba9575f0d9cf3119486497f02f3f1e8b11381832e2d5cec114c57a51de67 space=82b73379f33b0892ae9a84855cc871c2f09323a1d32d0024897d25789b3176be attach=true quorum=true
  script 8 core-probe identity=68a058686dbf011a0bee27727544fa5cfc49bf514bdd7cfb829acec36ccf2408 space=82b73379f33b0892ae9a84855cc871c2f09323a1d32d0024897d25789b3176be attach=true quorum=true
  script 10 core-probe identity=87d0d903d9be5075b98eacce3786e418ab136a1a2941ddb528c0c92405426ba0 space=82b73379f33b0892ae9a84855cc871c2f09323a1d32d0024897d25789b3176be attach=true quorum=true
  script 12 graph identity=c254635ebf442ddafbceedd528dc10206ed125dec3126369067d9a82fc8cf3b2 space=82b73379f33b0892ae9a84855cc871c2f09323a1d32d0024897d25789b3176be times="2.57s 3.405s 4.324s 5.174s 7.36s 7.763s 7.902s 9.673s 10.054s 11.068s 12.344s 13.275s 14.206s 15.577s 16.38s 18.341s 18.775s 20.307s 21.378s 21.655s 22.387s 24.248s 28.876s 29.232s" searchable=yes
  script 8 graph identity=68a058686dbf011a0bee27727544fa5cfc49bf514bdd7cfb829acec36ccf2408 space=82b73379f33b0892ae9a84855cc871c2f09323a1d32d0024897d25789b3176be times="3.72s 4s 7.453s 8.087s 8.112s 8.42s 8.771s 10.293s 10.452s 10.558s 11.638s 12.556s 13.851s 15.505s 15.654s 16.044s 16.147s 16.818s 18.388s 19.017s 20.761s 21.658s 21.929s 22.547s 23.445s 23.736s 24.686s 25.442s 26.919s 27.042s 28.414s" searchable=yes
  script 10 graph identity=87d0d903d9be5075b98eacce3786e418ab136a1a2941ddb528c0c92405426ba0 space=82b73379f33b0892ae9a84855cc871c2f09323a1d32d0024897d25789b3176be times="3.06s 4.013s 6.05s 7.362s 9.508s 11.725s 12.066s 12.228s 12.744s 12.813s 12.897s 13.424s 13.83s 16.824s 16.949s 17.669s 20.016s 21.005s 24.106s 25.089s 25.285s 26.314s 26.979s" searchable=yes
  script 12 races identity=c254635ebf442ddafbceedd528dc10206ed125dec3126369067d9a82fc8cf3b2 space=82b73379f33b0892ae9a84855cc871c2f09323a1d32d0024897d25789b3176be release=6 within=5ms spare=24s peers="8 10" devices=7 times="7.949s 9.799s 12.391s 14.242s 14.577s 14.679s 22.603s" searchable=yes
  script 8 races identity=68a058686dbf011a0bee27727544fa5cfc49bf514bdd7cfb829acec36ccf2408 space=82b73379f33b0892ae9a84855cc871c2f09323a1d32d0024897d25789b3176be release=6 within=5ms spare=24s peers="10 12" devices=7 times="20.184s 20.855s 20.917s 21.572s 26.924s" searchable=yes
  script 10 races identity=87d0d903d9be5075b98eacce3786e418ab136a1a2941ddb528c0c92405426ba0 space=82b73379f33b0892ae9a84855cc871c2f09323a1d32d0024897d25789b3176be release=6 within=5ms spare=24s peers="12 8" devices=7 times="13.321s 14.195s 15.196s 16.613s 21.049s" searchable=yes
  script 7 races identity=ee7dba9575f0d9cf3119486497f02f3f1e8b11381832e2d5cec114c57a51de67 space=82b73379f33b0892ae9a84855cc871c2f09323a1d32d0024897d25789b3176be searchable=yes
  script 11 step name=number-1 times=7.399s space=project do=place_space with="{\"acks\":1,\"beacons\":[\"refuge\"]}" reply=any
  script 11 step name=number-2 times=12.12s space=project do=force_checkpoint with="{\"beacons\":[\"beacons\",\"failing\"]}" reply=any
  fault power-loss 2.229s 30s hosts=2
  fault clock-skew 12.409s 26.721s hosts=2 skew=-3.517118103s
  fault clock-skew 12.409s 26.721s hosts=12 skew=-58.395073745s
  fault bad-disk 8.864836063s 9.194412908s hosts=1 records=0.48
  fault bad-disk 9.14039297s 9.36461113s hosts=2 records=0.48
  fault bad-disk 10.127935106s 10.539979936s hosts=6 records=0.48
  fault bad-disk 11.915957738s 12.146012393s hosts=8 records=0.48
  fault bad-disk 11.5039472s 12.027815176s hosts=10 records=0.48
  fault bad-disk 10.77591517s 11.045308181s hosts=12 records=0.48
  fault offline 9.179s 26.774s from=12 to=1-12
  fault power-loss 7.727s 7.747s hosts=9 lasting on=9
