# A host of an old release reports a write as durable just after an upgrade has left it behind.
lgos-sim-plan: 1
seed: 3291266000825585
nodes: 6
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 6
  duration: 14s
  sample: 3.5s
  network:
    kind: lognormal
    jitter: 0.17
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
    - name: deployed
      count: 3
      kernel: 4
      all: true
      role: member
      device: laptop
  work:
    - kind: graph
      groups:
        - owners
        - people
        - deployed
      operations: 78
      drafts: 0.21
    - kind: upgrade
      groups:
        - owners
      at: 3.351s
  faults:
    - kind: tab-crash
      groups:
        - deployed
      begin: 4s
      end: 14s
      times: 1
      restart:
        least: 50ms
        most: 400ms
    - kind: partition
      groups:
        - owners
      begin: 9.299s
      end: 12.6s
    - kind: partial-partition
      share: 0.3
      begin: 6.805s
      end: 12.176s
      other: 0.56
  node:
    kernel: 6
    fanout: 2
    strategy: flood
    page: 16
    limits:
      journal_waiting: 2
      broadcast_announcements: 4
      replica_debts: 2
    rollback_window: 1.451s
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
      - at: 2.487s
        release: "6"
        percent: 100
plan: |
  calm 14s
  end 1m47.506355136s
  sample 3.5s
  sample 7s
  sample 10.5s
  sample 14s
  sample 17.5s
  sample 21s
  sample 24.5s
  sample 28s
  sample 31.5s
  sample 35s
  sample 38.5s
  sample 42s
  sample 45.5s
  sample 49s
  sample 52.5s
  sample 56s
  sample 59.5s
  sample 1m3s
  sample 1m6.5s
  sample 1m10s
  sample 1m13.5s
  sample 1m17s
  sample 1m20.5s
  sample 1m24s
  sample 1m27.5s
  sample 1m31s
  sample 1m34.5s
  sample 1m38s
  sample 1m41.5s
  sample 1m45s
  script 6 graph identity=4bed7f81a1924ce5117ad214516a465386f1b28b74e89a7214e2677ab7dbafec space=a02897cb8bee4f519f4f29d31fac4def7117598d46dde71f2cccc41997efbe95 times="2.926s 5.265s 5.556s 6.47s 6.563s 6.742s 7.723s 8.624s 8.784s 10.863s 11.823s 12s 12.19s 12.591s" drafts=0.21
  script 2 graph identity=54f72d97a83785c1f00ddd49ac4b16bba19b6c6cfac372be2c4c7800137f8029 space=a02897cb8bee4f519f4f29d31fac4def7117598d46dde71f2cccc41997efbe95 times="2.847s 4.239s 5.385s 7.529s 9.627s 10.198s 10.782s 11.166s 12.432s" drafts=0.21
  script 3 graph identity=ab055b68c6268bb1e5961460fb5c561d64a029ba2c525830675b5db9c70a2e01 space=a02897cb8bee4f519f4f29d31fac4def7117598d46dde71f2cccc41997efbe95 times="2.939s 6.878s 7.096s 7.44s 8.303s 8.449s 9.049s 10.518s" drafts=0.21
  script 1 graph identity=63eb67a8a56c37aff7068aa8457537b34af8cb87c1cb7f4d3cad400e8fb753ff space=a02897cb8bee4f519f4f29d31fac4def7117598d46dde71f2cccc41997efbe95 times="2.255s 2.408s 2.843s 3.389s 3.64s 3.98s 4.845s 8.852s 9.465s 10.707s 10.709s 11.753s 12.415s 12.766s" drafts=0.21
  script 4 graph identity=c38b1729a2aa420ce4bd424506d0273c1a987bbb6fcae39ce30dc92f163f5af7 space=a02897cb8bee4f519f4f29d31fac4def7117598d46dde71f2cccc41997efbe95 times="2.033s 2.239s 3.345s 4.979s 5.747s 6.879s 6.892s 7.882s 8.126s 8.493s 8.808s 9.615s 10.247s 10.421s 11.653s 11.958s 12.87s 13.006s 13.235s" drafts=0.21
  script 5 graph identity=f9174aafad06f2de87a50eb3d7b238e056c65206321bf116d441de4925e021c0 space=a02897cb8bee4f519f4f29d31fac4def7117598d46dde71f2cccc41997efbe95 times="2.399s 3.01s 3.269s 3.431s 5.698s 7.55s 8.014s 9.177s 11.491s 11.982s 12.658s 13.024s 13.591s 13.84s" drafts=0.21
  script 6 upgrade identity=4bed7f81a1924ce5117ad214516a465386f1b28b74e89a7214e2677ab7dbafec space=a02897cb8bee4f519f4f29d31fac4def7117598d46dde71f2cccc41997efbe95 times="3.351s 4.351s 5.351s 6.351s 7.351s 8.351s 9.351s 10.351s 11.351s 12.351s 13.351s" retention_ms=0
  fault tab-crash 6.39305069s 6.540934593s hosts=1
  fault tab-crash 7.266674103s 7.391957473s hosts=4
  fault tab-crash 7.502512761s 7.745524669s hosts=5
  fault partition 9.299s 12.6s from=6 to=1-5
  fault partial-partition 6.805s 12.176s from=1,3 to=4,6
