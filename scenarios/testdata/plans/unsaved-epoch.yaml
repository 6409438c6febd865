# policy: an owner whose disk stalls begins an epoch, and is then rightly denied a grant that ends with it.
lgos-sim-plan: 1
seed: 3313739793920481
nodes: 7
hosts: 1,4,6-7
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with policy/justified-denial: host 7 denied request 4294967336 (grant) of e2b86107819a, which all 4 sets of rights operations that it may have had allow: rights: you have no right to rights.grant in this space (and 2 more)"
  nodes: 7
  duration: 14s
  sample: 3.5s
  network:
    kind: fixed
    latency: 40ms
    congestion: true
    transport: webrtc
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
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: rule-breaker
        app: subscription
    - name: beacons
      count: 2
      all: true
      beacon: true
    - name: outside-beacon
      count: 1
      all: true
      beacon: true
  node:
    kernel: 6
    limits:
      quorum_writes: 1
  durable: 1e-12
  waive:
    - checker: policy
      why: shrunk to what makes policy fail
    - checker: compute
      why: shrunk to what makes policy fail
    - checker: durability
      why: shrunk to what makes policy fail
    - checker: linearizability
      why: shrunk to what makes policy fail
    - checker: kept
      why: shrunk to what makes policy fail
  durable_why: the plan was shrunk for another failure
  placements:
    - space: project
      "on":
        - outside-beacon
        - beacons
      beacons: 3
  charters:
    - space: project
      sealed: joined
      retention: 2m0s
plan: |
  calm 14s
  end 2m26.57s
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
  script 7 apps identity=fc6a3fba125e1fe3d7efd1da28a0d583d3e8ad10985db29b8541562f9f194ddb space=da55b75e97db44c2862130669703942d3d496d8cb3756ba38e47c5c2be97b5f0 apps="subscription editor" role=owner others="214a14f230dc0fc239b0cb098dd66ef6e0a887be6cdae277c46e5b968fe3dd15 b469ead75d657cc3033f1dd228727e7866e405ad709956d94554e8fbd8fda4b8 64d16aa47f52f6b7cc533fd91533b2c3e04c7fbe0afe315b0691dc30efa548f2" first=true agents=false byzantine=false canaries=yes times="2.032s 2.034s 2.193s 2.209s 2.52s 2.787s 2.818s 3.479s 3.618s 4.179s 6.24s 6.276s 6.582s 6.599s 7.1s 7.298s 8.345s 8.562s 8.661s 9.504s 9.733s 10.379s 10.919s 11.406s 11.431s 11.447s 11.714s 12.832s 13.963s" final=1 tokens=yes
  script 1 apps identity=a08e5ce46223ba833e9376ab2ea47c7112b1c4706553b76ad88af1f7bce7faf8 space=da55b75e97db44c2862130669703942d3d496d8cb3756ba38e47c5c2be97b5f0 apps="subscription editor" role=member others="b469ead75d657cc3033f1dd228727e7866e405ad709956d94554e8fbd8fda4b8 64d16aa47f52f6b7cc533fd91533b2c3e04c7fbe0afe315b0691dc30efa548f2 e2b86107819a88fca8e7615444079d64cfb9370be64c02b744397a15b39831dc" first=false agents=false byzantine=false canaries=yes times="2.169s 2.178s 3.94s 4.223s 5.798s 6.229s 8.171s 8.278s 9.553s 10.003s 10.331s 10.619s 11.685s 11.719s 11.81s 11.998s 12.5s 13.269s 13.472s 13.847s" final=1 tokens=yes
  script 6 apps identity=c9c0385793b120ef9813b8d3bef1090e8d3b520ed0c892bf4ca2bded7029f977 space=da55b75e97db44c2862130669703942d3d496d8cb3756ba38e47c5c2be97b5f0 apps="subscription editor" role=member others="64d16aa47f52f6b7cc533fd91533b2c3e04c7fbe0afe315b0691dc30efa548f2 e2b86107819a88fca8e7615444079d64cfb9370be64c02b744397a15b39831dc 214a14f230dc0fc239b0cb098dd66ef6e0a887be6cdae277c46e5b968fe3dd15" first=false agents=false byzantine=false canaries=yes times="2.138s 2.367s 2.488s 2.793s 3.047s 3.512s 3.64s 4.658s 4.774s 5.084s 5.161s 5.768s 6.006s 7.161s 7.171s 7.764s 9.113s 9.388s 9.577s 9.864s 9.919s 11.623s 11.761s 12.44s 12.83s 12.832s 13.894s" final=1 tokens=yes
  script 4 apps identity=6bc1eeacf68c0a4135148df9696afb7ffefe855cad9c0c78419c38fdfacebabc space=da55b75e97db44c2862130669703942d3d496d8cb3756ba38e47c5c2be97b5f0 apps="subscription editor" role=member others="e2b86107819a88fca8e7615444079d64cfb9370be64c02b744397a15b39831dc 214a14f230dc0fc239b0cb098dd66ef6e0a887be6cdae277c46e5b968fe3dd15 b469ead75d657cc3033f1dd228727e7866e405ad709956d94554e8fbd8fda4b8" first=false agents=false byzantine=true canaries=yes times="2.476s 3.046s 4.011s 4.385s 4.758s 5.959s 6.464s 7.049s 7.276s 7.436s 7.485s 8.21s 8.711s 9.019s 9.497s 10.353s 11.062s 11.772s 11.793s 11.808s 11.853s 12.198s" final=1 tokens=yes
  script 7 races identity=fc6a3fba125e1fe3d7efd1da28a0d583d3e8ad10985db29b8541562f9f194ddb space=da55b75e97db44c2862130669703942d3d496d8cb3756ba38e47c5c2be97b5f0 release=6 within=5ms spare=11.2s peers="1 6" devices="" times="2.363s 3.432s 6.768s 7.676s 10.148s 11.109s 11.429s"
  script 1 races identity=a08e5ce46223ba833e9376ab2ea47c7112b1c4706553b76ad88af1f7bce7faf8 space=da55b75e97db44c2862130669703942d3d496d8cb3756ba38e47c5c2be97b5f0 release=6 within=5ms spare=11.2s peers="6 7" devices="" times="6.196s 6.355s 6.933s 8.657s 9.676s 10.561s 13.345s 13.815s"
  script 6 races identity=c9c0385793b120ef9813b8d3bef1090e8d3b520ed0c892bf4ca2bded7029f977 space=da55b75e97db44c2862130669703942d3d496d8cb3756ba38e47c5c2be97b5f0 release=6 within=5ms spare=11.2s peers="7 1" devices="" times="7.959s 9.103s 9.366s 9.871s 11.394s 13.488s 13.631s"
  fault stalled-disk 3.5s 12.596s hosts=7
  fault closed-tab 2.497358802s 2.974969153s hosts=4
