# policy: after an upgrade from charter version 1, a key share costs no quota.
lgos-sim-plan: 1
seed: 3077479464912068
nodes: 13
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with convergence/no-invented-operations: host 4 stored operation 844f3d02d9ad (dismiss_hint), but it depends on an operation that no host may admit (and 4 more; also violated: safety property convergence/acknowledged-writes)"
  nodes: 13
  duration: 16s
  sample: 4s
  network:
    kind: regions
    jitter: 0.27
    loss: 0.01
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
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: glutton
    - name: beacons
      count: 3
      all: true
      beacon: true
    - name: deployed
      count: 3
      kernel: 3
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
    strategy: gossipsub
    page: 16
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: policy
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: linearizability
      why: shrunk to what makes convergence fail
    - checker: finality
      why: shrunk to what makes convergence fail
    - checker: gone
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  placements:
    - space: project
      "on":
        - beacons
      beacons: 3
  charters:
    - space: project
      resolver: strong-removal
      delegation: true
      quota: 18432
  rollout:
    groups:
      - deployed
    check: 1s
    publish:
      - at: 1s
        rotate_key: true
      - at: 2.357s
        release: "6"
        percent: 100
      - at: 7.246s
        withdraw: "6"
    offline_key: true
plan: |
  calm 16s
  end 1m45.9645s
  sample 4s
  sample 8s
  sample 12s
  sample 16s
  sample 20s
  sample 24s
  sample 28s
  sample 32s
  sample 36s
  sample 40s
  sample 44s
  sample 48s
  sample 52s
  sample 56s
  sample 1m0s
  sample 1m4s
  sample 1m8s
  sample 1m12s
  sample 1m16s
  sample 1m20s
  sample 1m24s
  sample 1m28s
  sample 1m32s
  sample 1m36s
  sample 1m40s
  sample 1m44s
  script 3 apps identity=cb86ea02c68a83b0becc8386009c7d77e8adc14590b2537312d5b69036600f19 space=585857d93791b5d9078cb77de70fd536c4332756edf979e4a49b966a6a8f7d19 apps="links messenger" role=owner others="19f7f6b33877402f3d602f2379066ccdafbc42a00cef3260e9e6252248ca4208 4fcc3a8b3ee86c44cbea31fbe5f659dd7213f5766927f3523ee4805e6edfb621 648d5219a9f6c1252c3d7b4a8a0901bfb68fe06d87da05fa1cb0d3382a6b239f d3e60db70effc6b4e6a26cd25549b890fbaf9dd6da3bc0383e35d0e2c3219e12" first=true agents=false byzantine=false canaries=no times="2.393s 2.707s 2.846s 4.391s 4.429s 5.042s 8.742s 8.853s 9.246s 9.978s 10.109s 10.193s 11.192s 12.851s 13.122s 13.825s 14.977s" closes=0.2 tokens=yes
  script 2 apps identity=f6716beae15bad5ceff52b4a946cb3b16cbb7a6f7a1792233d66089cecc14af7 space=585857d93791b5d9078cb77de70fd536c4332756edf979e4a49b966a6a8f7d19 apps="links messenger" role=member others="4fcc3a8b3ee86c44cbea31fbe5f659dd7213f5766927f3523ee4805e6edfb621 648d5219a9f6c1252c3d7b4a8a0901bfb68fe06d87da05fa1cb0d3382a6b239f d3e60db70effc6b4e6a26cd25549b890fbaf9dd6da3bc0383e35d0e2c3219e12 23c86bce74d723d28f0e6fbe99a6f0de5b284eed500c2d98fce6375a1f5f74eb" first=false agents=false byzantine=false canaries=no times="3.106s 3.111s 3.844s 3.9s 5.355s 5.604s 6.367s 6.54s 6.796s 8.852s 9.98s 11.336s 11.687s 12.488s 13.58s 13.604s 13.723s 14.656s 15.903s 15.938s" closes=0.2 tokens=yes
  script 7 tasks identity=b3dc0c191e38d5c9f93a3e5525551f3a592ea420fde9dddbe71256ac17551710 space=585857d93791b5d9078cb77de70fd536c4332756edf979e4a49b966a6a8f7d19 role=worker battery=68 once=yes times=2.538s
  script 12 tasks identity=4148b0760f4eed4ec108ecf369f201650039be7fa06cc2bb2d960a96abb15a99 space=585857d93791b5d9078cb77de70fd536c4332756edf979e4a49b966a6a8f7d19 role=worker battery=68 once=yes times=1.574s
  script 3 upgrade identity=cb86ea02c68a83b0becc8386009c7d77e8adc14590b2537312d5b69036600f19 space=585857d93791b5d9078cb77de70fd536c4332756edf979e4a49b966a6a8f7d19 times=4.185s retention_ms=0
  fault tab-crash 9.70488103s 9.820451519s hosts=13
