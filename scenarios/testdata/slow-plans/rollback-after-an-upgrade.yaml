# convergence: a release that is rolled back refuses its own writes since an upgrade, so its clock goes back.
lgos-sim-plan: 1
seed: 462028148794139
nodes: 8
hosts: 4,7-8
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with convergence/monotonic-clock: host 4 gave operation 5665e6c5ae8e a logical clock that is not after that of its earlier operation 8e2e0d267447 (want more than 6, got 5)"
  nodes: 8
  duration: 14s
  sample: 3.5s
  network:
    kind: fixed
    latency: 57ms
    jitter: 0.19
    congestion: true
    transport: webrtc
  spaces:
    - project
  groups:
    - name: owners
      count: 2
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
  node:
    kernel: 6
    fanout: 2
    strategy: flood
    page: 16
    limits:
      broadcast_announcements: 1
      replica_debts: 2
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
  rollout:
    groups:
      - deployed
    check: 1s
    expiry: 6.877s
    publish:
      - at: 2.69s
        release: "6"
        percent: 50
      - at: 7.397s
        rollback: "4"
plan: |
  calm 14s
  end 1m28.09375s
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
  script 7 chat identity=59a6c41ee123c2070293219554c8f63fe4bb8a3f06b66d455e5d727f8386cfd0 space=f6795c4c2f1983fe68751b4d346a8b1365ab2e41076d53dfb81b19602b0a68a1 opens=1 reacts=true watch=yes times="5.744s 11.651s 12.539s"
  script 8 chat identity=4bc4778a71f14a7adf6cbaf6daa08ddf9c1853551671bc3fdce30bb34b7e400c space=f6795c4c2f1983fe68751b4d346a8b1365ab2e41076d53dfb81b19602b0a68a1 opens=1 reacts=true watch=yes times="6.889s 9.016s 9.814s 10.029s"
  script 4 chat identity=6d7b60b512b461be19acf1f9765b3bf5790f832a4671a3b8dd67e136cde76335 space=f6795c4c2f1983fe68751b4d346a8b1365ab2e41076d53dfb81b19602b0a68a1 opens=0 reacts=true watch=yes times="4.629s 6.378s 7.438s 8.179s 10.081s"
  script 7 upgrade identity=59a6c41ee123c2070293219554c8f63fe4bb8a3f06b66d455e5d727f8386cfd0 space=f6795c4c2f1983fe68751b4d346a8b1365ab2e41076d53dfb81b19602b0a68a1 times="4.151s 5.151s 6.151s 7.151s 8.151s 9.151s 10.151s 11.151s 12.151s 13.151s" retention_ms=0
  script 8 upgrade identity=4bc4778a71f14a7adf6cbaf6daa08ddf9c1853551671bc3fdce30bb34b7e400c space=f6795c4c2f1983fe68751b4d346a8b1365ab2e41076d53dfb81b19602b0a68a1 times="4.151s 5.151s 6.151s 7.151s 8.151s 9.151s 10.151s 11.151s 12.151s 13.151s" retention_ms=0
  fault tab-crash 5.993435964s 6.272874981s hosts=4
  fault tab-crash 9.766046753s 10.026081518s hosts=4
  fault tab-crash 11.564994921s 11.767218339s hosts=4
