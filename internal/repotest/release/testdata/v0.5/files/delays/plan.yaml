lgos-sim-plan: 1
seed: 1
nodes: 7
device: cpu
scenario:
  name: stored-delays
  about: The workers go offline while users still submit tasks.
  nodes: 7
  duration: 16s
  sample: 2.666666666s
  network:
    kind: fixed
    latency: 20ms
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      role: owner
    - name: members
      role: member
    - name: workers
      count: 4
      role: member
      device: laptop
  work:
    - kind: chat
      groups:
        - owners
        - members
      operations: 20
    - kind: tasks
      workers:
        - workers
      requesters:
        - members
      tasks: 12
      deadline: 3s
  faults:
    - kind: offline
      groups:
        - workers
      begin: 10s
      end: 16s
  node:
    kernel: 6
plan: |
  calm 16s
  end 1m26.558s
  sample 2.666666666s
  sample 5.333333332s
  sample 7.999999998s
  sample 10.666666664s
  sample 13.33333333s
  sample 15.999999996s
  sample 18.666666662s
  sample 21.333333328s
  sample 23.999999994s
  sample 26.66666666s
  sample 29.333333326s
  sample 31.999999992s
  sample 34.666666658s
  sample 37.333333324s
  sample 39.99999999s
  sample 42.666666656s
  sample 45.333333322s
  sample 47.999999988s
  sample 50.666666654s
  sample 53.33333332s
  sample 55.999999986s
  sample 58.666666652s
  sample 1m1.333333318s
  sample 1m3.999999984s
  sample 1m6.66666665s
  sample 1m9.333333316s
  sample 1m11.999999982s
  sample 1m14.666666648s
  sample 1m17.333333314s
  sample 1m19.99999998s
  sample 1m22.666666646s
  sample 1m25.333333312s
  script 2 chat identity=0c62df9643d2d656528b692e5986b146b74236e78f58c1d181fa837d0cc6e572 space=70abd0b18234bb96923ae648e1e2174ad27cbe69a606d37714e08bd52c15edfc opens=1 reacts=true watch=no times="2.419s 3.48s 4.154s 6.646s 7.363s 8.953s 14.297s 14.502s 14.571s 14.729s"
  script 3 chat identity=0e96046475fe3d0536c20f39ad85d328e9a3dd6a5fd0de60fb60e1b69ed9b0cc space=70abd0b18234bb96923ae648e1e2174ad27cbe69a606d37714e08bd52c15edfc opens=0 reacts=true watch=no times="2.224s 3.658s 5.582s 5.967s 10.458s"
  script 6 chat identity=9537227a0232ffd56b1a508e1b8c7b2e5b535e1083bf2e61436b24847897b485 space=70abd0b18234bb96923ae648e1e2174ad27cbe69a606d37714e08bd52c15edfc opens=0 reacts=true watch=no times="2.14s 3.471s 10.053s 14.149s 15.552s"
  script 1 tasks identity=a7ea1ac286fae3ea2af0cc90a095153c638d72aa57f63ae314b1e7e05fea82a3 space=70abd0b18234bb96923ae648e1e2174ad27cbe69a606d37714e08bd52c15edfc role=worker times=2.377s
  script 4 tasks identity=f546964d683b4c477f7986f8ab92f73c1387f80b650227a67352e79332a50deb space=70abd0b18234bb96923ae648e1e2174ad27cbe69a606d37714e08bd52c15edfc role=worker times=1.08s
  script 5 tasks identity=b3f54c04ab29d902afb9dab7f8e6ecc7cb75c68ead7e78a31322d08690ee9d2f space=70abd0b18234bb96923ae648e1e2174ad27cbe69a606d37714e08bd52c15edfc role=worker times=2.21s
  script 7 tasks identity=3673d1930b4ccfbb334dfd86630598310b42867767413111cbbd76e6c38884e7 space=70abd0b18234bb96923ae648e1e2174ad27cbe69a606d37714e08bd52c15edfc role=worker times=1.597s
  script 3 tasks identity=0e96046475fe3d0536c20f39ad85d328e9a3dd6a5fd0de60fb60e1b69ed9b0cc space=70abd0b18234bb96923ae648e1e2174ad27cbe69a606d37714e08bd52c15edfc role=requester seed=29e878c2ed484e9d kernels="matmul.f32 prefixsum.u32 histogram.u32 pagerank.u32 chat.classify cosine.topk matmul.i8 bfs.u32 components.u32 pagerank.step" size=16 deadline=3000 times="6.19s 7.323s 7.994s 8.009s 8.408s 10.21s 10.348s 10.422s"
  script 6 tasks identity=9537227a0232ffd56b1a508e1b8c7b2e5b535e1083bf2e61436b24847897b485 space=70abd0b18234bb96923ae648e1e2174ad27cbe69a606d37714e08bd52c15edfc role=requester seed=52c8a0108fe3befe kernels="matmul.f32 prefixsum.u32 histogram.u32 pagerank.u32 chat.classify cosine.topk matmul.i8 bfs.u32 components.u32 pagerank.step" size=16 deadline=3000 times="8.223s 10.253s 11.429s 11.952s"
  fault offline 10s 16s from=1,4-5,7 to=1-7
