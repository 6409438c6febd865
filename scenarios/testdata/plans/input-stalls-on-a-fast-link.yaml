# compute: the short last chunk of a task's input must not overtake those that wait for send credit.
lgos-sim-plan: 1
seed: 1
nodes: 6
device: cpu
set:
  size: "131072"
data:
  mine.yaml: 50befb0130259230d88f388c9b1df994790d08415364fb0ff6bc829c40dd9661
scenario:
  name: lend
  about: ""
  nodes: 6
  duration: 30s
  sample: 5s
  network:
    kind: fixed
    latency: 1ms
    up: 300 Mbit/s
    down: 300 Mbit/s
    congestion: true
    transport: webrtc
    tab_timeout: 3s
  spaces:
    - project
  groups:
    - name: phones
      count: 1
      role: owner
      device: phone
    - name: workers
      role: member
      device: mine.yaml
  work:
    - kind: tasks
      workers:
        - workers
      requesters:
        - phones
      tasks: 10
      size: 131072
      kernels:
        - matmul.f32
  node:
    kernel: 6
plan: |
  calm 30s
  end 1m44.902s
  sample 5s
  sample 10s
  sample 15s
  sample 20s
  sample 25s
  sample 30s
  sample 35s
  sample 40s
  sample 45s
  sample 50s
  sample 55s
  sample 1m0s
  sample 1m5s
  sample 1m10s
  sample 1m15s
  sample 1m20s
  sample 1m25s
  sample 1m30s
  sample 1m35s
  sample 1m40s
  script 1 tasks identity=9bf546964d683b4c477f7986f8ab92f73c1387f80b650227a67352e79332a50d space=7b73eda98abfbca01e2380a6fbb24eeea719e1d27d2d6c42055596ea27ff1f67 role=worker times=2.15s
  script 2 tasks identity=a39537227a0232ffd56b1a508e1b8c7b2e5b535e1083bf2e61436b24847897b4 space=7b73eda98abfbca01e2380a6fbb24eeea719e1d27d2d6c42055596ea27ff1f67 role=worker times=1.512s
  script 3 tasks identity=720e96046475fe3d0536c20f39ad85d328e9a3dd6a5fd0de60fb60e1b69ed9b0 space=7b73eda98abfbca01e2380a6fbb24eeea719e1d27d2d6c42055596ea27ff1f67 role=worker times=1.38s
  script 5 tasks identity=e7a7ea1ac286fae3ea2af0cc90a095153c638d72aa57f63ae314b1e7e05fea82 space=7b73eda98abfbca01e2380a6fbb24eeea719e1d27d2d6c42055596ea27ff1f67 role=worker times=2.818s
  script 6 tasks identity=eb3673d1930b4ccfbb334dfd86630598310b42867767413111cbbd76e6c38884 space=7b73eda98abfbca01e2380a6fbb24eeea719e1d27d2d6c42055596ea27ff1f67 role=worker times=1.971s
  script 4 tasks identity=850c62df9643d2d656528b692e5986b146b74236e78f58c1d181fa837d0cc6e5 space=7b73eda98abfbca01e2380a6fbb24eeea719e1d27d2d6c42055596ea27ff1f67 role=requester seed=9aa752991c02b372 kernels=matmul.f32 size=131072 times="6.2s 6.32s 8.114s 8.369s 15.934s 17.504s 23.568s 23.86s 23.958s 25.36s"
files:
  mine.yaml: |
    H4sIAAAAAAAA/4TPMU/zMBDG8d2f4lHe4QUpDU3aJuAJpsKCEBOrcS+NVdsX+RxagfjuqEJhYGE6nfS/n3T/cIcdvTlLGBP3zlOJPnGA37MsxAW8UrQD9uNU
    4dEEQh6c4BzCCPJA8zn3MBBL0STH/wX7xNNYqdlZfGcatTI7M2ZKGsWWwRHexel0ZcKuXRcqGDu4SBrFQ8zkL54v8UIcz/MpsSURTrhFUy2X2/v3Eg0sJ5JC
    WQ7BZY2iUMJ9PppEGr3xQspFOhmb5zW7QKIVsMDHgVIkrxFMDpOv+lVT4sjpoLFe3rQlzq1GU9Xt9SQl5ifsOH3+BdRt13VN/YPUVb3abDZd+O18BQAA//+o
    3JYshAEAAA==
