# A cheater alters a generated text. Honest devices may round differently and then generate other texts, so that convicts nobody.
lgos-sim-plan: 1
seed: 1
nodes: 3
device: cpu
scenario:
  name: unstable-kernel
  about: ""
  nodes: 3
  duration: 12s
  sample: 2s
  network:
    kind: regions
  spaces:
    - project
  groups:
    - name: ann
      count: 1
      role: owner
      device: desktop
    - name: worker
      count: 1
      role: member
      device: desktop
    - name: cheater
      count: 1
      role: member
      device: desktop
      liar:
        kind: cheater
  work:
    - kind: tasks
      workers:
        - worker
        - cheater
      requesters:
        - ann
      tasks: 2
      size: 2
      kernels:
        - text.generate
      verify:
        - adaptive
  node:
    kernel: 6
plan: |
  calm 12s
  end 1m25.209s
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
  script 2 tasks identity=e13e2e9bf546964d683b4c477f7986f8ab92f73c1387f80b650227a67352e793 space=4e7c8a4e5438e753fececa9b0cef20b0e5ffcd52e924db8f11680bf1bac333df role=worker times=2.15s
  script 3 tasks identity=c38884e7a7ea1ac286fae3ea2af0cc90a095153c638d72aa57f63ae314b1e7e0 space=4e7c8a4e5438e753fececa9b0cef20b0e5ffcd52e924db8f11680bf1bac333df role=worker times=1.512s
  script 1 tasks identity=32a50deb3673d1930b4ccfbb334dfd86630598310b42867767413111cbbd76e6 space=4e7c8a4e5438e753fececa9b0cef20b0e5ffcd52e924db8f11680bf1bac333df role=requester seed=3095c8831a48304b kernels=text.generate size=2 verify=adaptive times="6.923s 6.971s"
jobs:
  - device: desktop
    kernel: text.generate
    input: 206e82f8848944d82e75a04d06ddad0f
    out: 4oCZ
    work: 10500000
  - device: desktop
    kernel: text.generate
    input: ede82c3c341dc2f883799e17fbb658e0
    out: IHRoZSByZWxlYXNl
    work: 12000000
  - device: reference
    kernel: text.generate
    input: 7de06b078a00254fbfc20e0bb52772e9
    out: 4oCZ
    work: 10500000
  - device: reference
    kernel: text.generate
    input: 8fb02e1c25495c28eb3f4137ad5b75b9
    out: IHRoZSByZWxlYXNl
    work: 12000000
