# A round trip between hosts 2 and 3 takes 10.2 s, so every dial between them times out, and each can get only one of its two
# receipts. No node can make their writes durable (durability/eventual-durability, durability/durable-share,
# durability/durable-latency).
lgos-sim-plan: 1
seed: 1671653758200432
nodes: 3
device: ""
scenario:
  name: far-replicas
  about: Two of three replicas are too far apart to connect.
  nodes: 3
  duration: 3m0s
  sample: 1m0s
  network:
    kind: lognormal
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      all: true
      role: owner
      device: laptop
    - name: people
      count: 2
      all: true
      role: member
      device: laptop
  work:
    - kind: crosslinks
      groups:
        - owners
        - people
      operations: 12
  node:
    kernel: 6
plan: |
  calm 3m0s
  end 6m5.389375398s
  sample 1m0s
  sample 2m0s
  sample 3m0s
  sample 4m0s
  sample 5m0s
  sample 6m0s
  script 1 crosslinks identity=3c549e6a7ba12155d772d35af8f0ec52c4a27cd93533ccc76d4bb3edbc3cc8a5 space=abfb06d1a712ce31a0e087ee4a1f50aae3fa14399f895624fd7dce79c9eb8276 spaces=abfb06d1a712ce31a0e087ee4a1f50aae3fa14399f895624fd7dce79c9eb8276 agents=false times="59.364s 1m12.182s 1m18.502s 1m33.056s 1m52.756s"
  script 2 crosslinks identity=379a86719c2bb0754cbb6a1728e11a8d5245560354302f7395c787d48102870e space=abfb06d1a712ce31a0e087ee4a1f50aae3fa14399f895624fd7dce79c9eb8276 spaces=abfb06d1a712ce31a0e087ee4a1f50aae3fa14399f895624fd7dce79c9eb8276 agents=false times="54.988s 1m57.749s 2m42.729s 2m49.537s"
  script 3 crosslinks identity=5511feabe61603ec901c0b690d9f461e110910116b4c3d95ca98109059e1f3fb space=abfb06d1a712ce31a0e087ee4a1f50aae3fa14399f895624fd7dce79c9eb8276 spaces=abfb06d1a712ce31a0e087ee4a1f50aae3fa14399f895624fd7dce79c9eb8276 agents=false times="8.038s 56.922s 1m29.866s"
