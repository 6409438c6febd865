# A worker may start a job while the requester's cancellation is on its way.
lgos-sim-plan: 1
seed: 1
nodes: 10
device: auto
scenario:
  name: cancelled-tasks
  about: Users cancel half of their tasks in the middle of a job. The workers must take the next ones.
  nodes: 10
  duration: 20s
  sample: 5s
  network:
    kind: regions
    jitter: 0.2
    loss: 0.005
  spaces:
    - project
  groups:
    - name: owners
      count: 2
      all: true
      role: owner
    - name: people
      role: member
    - name: requesters
      count: 2
      role: member
      device: laptop
    - name: workers
      count: 3
      role: member
      device: phone
  work:
    - kind: tasks
      workers:
        - workers
      requesters:
        - requesters
      tasks: 40
      size: 48
      steps: 64
      deadline: 1m0s
      cancel: 0.5
  node:
    kernel: 6
plan: |
  calm 20s
  end 1m45.196s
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
  sample 1m45s
  script 5 tasks identity=4d683b4c477f7986f8ab92f73c1387f80b650227a67352e79332a50deb3673d1 space=6043c140d28646df19f0957aca3b618e2340d148f6b4571066e8d4b811e04a01 role=worker times=2.15s
  script 6 tasks identity=917dd328929aad50d8ef7e9d5736c8a652cfcf742faf20b70086b393fc66ca0f space=6043c140d28646df19f0957aca3b618e2340d148f6b4571066e8d4b811e04a01 role=worker times=1.512s
  script 10 tasks identity=930b4ccfbb334dfd86630598310b42867767413111cbbd76e6c38884e7a7ea1a space=6043c140d28646df19f0957aca3b618e2340d148f6b4571066e8d4b811e04a01 role=worker times=1.38s
  script 1 tasks identity=6475fe3d0536c20f39ad85d328e9a3dd6a5fd0de60fb60e1b69ed9b0ccb3f54c space=6043c140d28646df19f0957aca3b618e2340d148f6b4571066e8d4b811e04a01 role=requester seed=e8bff62b06a37b1a kernels=pagerank.step size=48 steps=64 deadline=60000 cancel=0.5 times="6.119s 7.561s 8.378s 8.422s 8.728s 9.203s 10.184s 10.422s 10.451s 10.613s 11.265s 11.745s 12.188s 13.33s 15.145s 15.846s"
  script 4 tasks identity=7a0232ffd56b1a508e1b8c7b2e5b535e1083bf2e61436b24847897b4850c62df space=6043c140d28646df19f0957aca3b618e2340d148f6b4571066e8d4b811e04a01 role=requester seed=7c537e2c6ccf395b kernels=pagerank.step size=48 steps=64 deadline=60000 cancel=0.5 times="7.055s 7.074s 7.277s 7.386s 7.955s 8.204s 8.383s 8.512s 8.713s 9.143s 9.679s 10.477s 10.759s 11.536s 11.771s 12.413s 12.881s 13.172s 13.682s 14.211s 14.45s 14.538s 14.736s 15.28s"
