# convergence: an import that exceeds the quota fails for lack of rights.
lgos-sim-plan: 1
seed: 675796815680065
nodes: 6
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with convergence/ingest-ends: host 3 ended request 8589934685 (ingest_file) twice, or without a cause: failed invalid: rights: this write, or another of yours, would exceed your quota"
  nodes: 6
  duration: 40s
  sample: 10s
  network:
    kind: regions
    jitter: 0.17
    loss: 0.02
    congestion: true
    transport: webrtc
  spaces:
    - project
    - lobby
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
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
  node:
    kernel: 6
    fanout: 2
    gone: 1
    strategy: flood
    page: 16
    limits:
      journal_waiting: 8
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: gone
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  charters:
    - space: project
      resolver: seniority
      delegation: true
      sealed: joined
      quota: 49152
      version: 2
    - space: lobby
      resolver: seniority
      delegation: true
      sealed: joined
      quota: 49152
      retention: 1m0s
plan: |
  calm 40s
  end 2m5.73296s
  sample 10s
  sample 20s
  sample 30s
  sample 40s
  sample 50s
  sample 1m0s
  sample 1m10s
  sample 1m20s
  sample 1m30s
  sample 1m40s
  sample 1m50s
  sample 2m0s
  script 2 apps identity=8377f81a9ab3c3008b2cb6511911abfdffed6f363f52535a3109d3d1241d9e6c space=a3f2c7409808a453aeb722a2e3bbbe81304a103d2eeb8779d09b4ddb94282449 apps="goals hub ingest chat" role=member others="50355ea2f4a8c48c1fd3cc0fd140f52f97bc241e51fd2f4c501590c598ddb86f 9340362b797509e8465b1c02ae3a4a361e8cb831bce3da06538da55bf602a5fe ef1c5d954cf875fb1cdc7f98fe63c3902f46fec6d189f568de13a82f4d8db15c 2a02b3a9d86427431c932c1362c5f365a697edc358c8f134d67c856b3c382e11" first=false agents=true byzantine=false canaries=yes times="2.022s 2.557s 4.141s 5.027s 5.309s" trash=0.15 closes=0.2 assigns=0.15 tokens=yes
  script 3 apps identity=fbb45e5e04b2a5b02e5e21b9b7d58e2c14156e59174a80ed4cc2f2a98285d591 space=a3f2c7409808a453aeb722a2e3bbbe81304a103d2eeb8779d09b4ddb94282449 apps="goals hub ingest chat" role=member others="9340362b797509e8465b1c02ae3a4a361e8cb831bce3da06538da55bf602a5fe ef1c5d954cf875fb1cdc7f98fe63c3902f46fec6d189f568de13a82f4d8db15c 2a02b3a9d86427431c932c1362c5f365a697edc358c8f134d67c856b3c382e11 2e7441fefb75669440e6d9ddc773e82c33d3fbb428750b0684cb1328b0ae3e61" first=false agents=true byzantine=false canaries=yes times="2.281s 3.241s 3.393s 4.384s 4.716s 6.043s 6.619s 6.873s 7.672s 8.008s 8.188s 8.828s 9.109s 9.749s 10.493s 11.247s 11.531s 11.682s" trash=0.15 closes=0.2 assigns=0.15 tokens=yes
  script 6 upgrade identity=3fa1aeceb1f6401ac58e8edde3fb88d8e2ae357215caa8d5f38d6d02fe959f8d space=a3f2c7409808a453aeb722a2e3bbbe81304a103d2eeb8779d09b4ddb94282449 times=8.749s retention_ms=60000
  fault sleep 7.490532033s 39.890532033s hosts=2
