# delivery: an upgrade reaches an updated host whose neighbours are all old.
lgos-sim-plan: 1
seed: 1
nodes: 20
device: auto
scenario:
  name: few
  about: Four updated tabs among many old ones, in a space without beacons.
  nodes: 20
  duration: 12s
  sample: 2s
  network:
    kind: regions
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      role: owner
    - name: people
      count: 3
      role: member
    - name: old
      count: 16
      kernel: 5
      role: member
  work:
    - kind: graph
      groups:
        - owners
        - people
      operations: 12
    - kind: upgrade
      groups:
        - owners
      at: 4s
  node:
    kernel: 6
  charters:
    - space: project
plan: |
  calm 12s
  end 1m35.168s
  sample 2s
  sample 4s
  sample 6s
  sample 8s
  sample 10s
  sample 12s
  sample 14s
  sample 16s
  sample 18s
  sample 20s
  sample 22s
  sample 24s
  sample 26s
  sample 28s
  sample 30s
  sample 32s
  sample 34s
  sample 36s
  sample 38s
  sample 40s
  sample 42s
  sample 44s
  sample 46s
  sample 48s
  sample 50s
  sample 52s
  sample 54s
  sample 56s
  sample 58s
  sample 1m0s
  sample 1m2s
  sample 1m4s
  sample 1m6s
  sample 1m8s
  sample 1m10s
  sample 1m12s
  sample 1m14s
  sample 1m16s
  sample 1m18s
  sample 1m20s
  sample 1m22s
  sample 1m24s
  sample 1m26s
  sample 1m28s
  sample 1m30s
  sample 1m32s
  sample 1m34s
  script 15 graph identity=86b146b74236e78f58c1d181fa837d0cc6e5720e96046475fe3d0536c20f39ad space=d7ded0ca920565d598220962cbf2be47bed8c62feffcc15515677fbac19c1963 times="2.1s 3.185s 4.558s"
  script 5 graph identity=d0abfc5b3acadc67cb3931a4dea1c4b3a74987e07f48bf4cfb82acbaa7d4a377 space=d7ded0ca920565d598220962cbf2be47bed8c62feffcc15515677fbac19c1963 times="2.16s 11.68s"
  script 9 graph identity=85d328e9a3dd6a5fd0de60fb60e1b69ed9b0ccb3f54c04ab29d902afb9dab7f8 space=d7ded0ca920565d598220962cbf2be47bed8c62feffcc15515677fbac19c1963 times="6.967s 7.752s"
  script 10 graph identity=1cd79902cbfc4108e4d83b50ccaefe28616acd9d7c19917b66ef2aad034a707e space=d7ded0ca920565d598220962cbf2be47bed8c62feffcc15515677fbac19c1963 times="3.057s 8.041s 10.784s 10.979s 11.092s"
  script 15 upgrade identity=86b146b74236e78f58c1d181fa837d0cc6e5720e96046475fe3d0536c20f39ad space=d7ded0ca920565d598220962cbf2be47bed8c62feffcc15515677fbac19c1963 times="4s 5s 6s 7s 8s 9s 10s 11s" retention_ms=0
