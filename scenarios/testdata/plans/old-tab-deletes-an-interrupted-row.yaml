# Concurrent edits leave a table's row in two pieces, as schema 4 shows it. A tab of that schema deletes the row, and so both pieces
# (convergence/editor-requests).
lgos-sim-plan: 1
seed: 832142706590325
nodes: 9
hosts: 1,4-9
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with convergence/editor-requests: host 1 signed operation acc54c174f59 for request 8589934609 (apply_block_op), but that leaves 7 leaf blocks instead of 8"
  nodes: 9
  duration: 14s
  sample: 3.5s
  network:
    kind: lognormal
    jitter: 0.05
    loss: 0.01
  spaces:
    - project
  groups:
    - name: owners
      count: 2
      kernel: 4
      all: true
      role: owner
      device: laptop
    - name: people
      kernel: 4
      all: true
      role: member
      device: laptop
      index: true
    - name: rival
      count: 1
      all: true
      role: member
      device: laptop
    - name: deployed
      count: 3
      kernel: 4
      all: true
      role: owner
      device: laptop
  node:
    kernel: 6
    limits:
      snapshot_threshold: 16
      compaction_threshold: 2
    rollback_window: 283ms
  disk:
    strict: 10ms
  durable: 1e-12
  waive:
    - checker: compatibility
      why: shrunk to what makes convergence fail
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: kept
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  charters:
    - space: project
  rollout:
    groups:
      - deployed
      - owners
    check: 793ms
    publish:
      - at: 567ms
        release: "6"
        percent: 50
      - at: 1.237s
        rotate_key: true
      - at: 3.072s
        withdraw: "6"
    offline_key: true
plan: |
  calm 14s
  end 3m11.683032696s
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
  sample 1m48.5s
  sample 1m52s
  sample 1m55.5s
  sample 1m59s
  sample 2m2.5s
  sample 2m6s
  sample 2m9.5s
  sample 2m13s
  sample 2m16.5s
  sample 2m20s
  sample 2m23.5s
  sample 2m27s
  sample 2m30.5s
  sample 2m34s
  sample 2m37.5s
  sample 2m41s
  sample 2m44.5s
  sample 2m48s
  sample 2m51.5s
  sample 2m55s
  sample 2m58.5s
  sample 3m2s
  sample 3m5.5s
  sample 3m9s
  script 7 coediting identity=79035e013362d928ee304efa8953332221ae5f162eac227e6f17741c4f7c8c7e space=8bf6c3e03691bb82057c25b15e32929eb8fcccd7035b1319c98aa790fa564878 role=owner first=true byzantine=false canaries=no times="3.961s 5.569s 6.831s 7.339s 10.154s 12.462s" moves="" searchable=yes
  script 1 coediting identity=7fda8704d1b94adadf747f999d2df95d3fbe8a1dc5f83a0e0649870387826307 space=8bf6c3e03691bb82057c25b15e32929eb8fcccd7035b1319c98aa790fa564878 role=member first=false byzantine=false canaries=no times="2.749s 3.275s 3.529s 5.918s 5.978s 7.62s 10.64s 11.583s 13.808s 13.883s" moves="" searchable=yes
  script 6 coediting identity=dd86e6b5ab39f8b4397b2f7ff2dbe7bff88b394be799a07a1653fedaa292a3e7 space=8bf6c3e03691bb82057c25b15e32929eb8fcccd7035b1319c98aa790fa564878 role=member first=false byzantine=false canaries=no times="2.756s 2.809s 4.193s 6.646s 6.905s 7.838s 8.172s" moves="" searchable=yes
  script 9 coediting identity=4d77185d62eea0bfb037451719b02c095852b2dfc420cfa80e17590c6bed9342 space=8bf6c3e03691bb82057c25b15e32929eb8fcccd7035b1319c98aa790fa564878 role=owner first=false byzantine=false canaries=no times="9.357s 9.953s 11.093s 11.19s" moves="" searchable=yes
  fault partition 5.834s 9.264s from=5-6 to=1-4,7-9
