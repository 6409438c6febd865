# reconciliation: an old release is not supplied with an upgrade, even if its host has been updated since it pulled.
lgos-sim-plan: 1
seed: 525124196450973
nodes: 10
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with reconciliation/complete-supply: host 6 told host 4 that its pull was done, but omitted 2 operations, the first being a07cdec9bc71 (rights.checkpoint)"
  nodes: 10
  duration: 14s
  sample: 3.5s
  network:
    kind: fixed
    latency: 185ms
    jitter: 0.16
    loss: 0.02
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
      device: fused
      index: true
    - name: restorers
      count: 1
      all: true
      role: member
      device: laptop
    - name: old
      count: 1
      kernel: 3
      all: true
      role: member
      device: laptop
    - name: deployed
      count: 3
      kernel: 3
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
    limits:
      journal_waiting: 8
      reconcile_wanted: 2
    rollback_window: 2.75s
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes reconciliation fail
    - checker: reconciliation
      why: shrunk to what makes reconciliation fail
    - checker: gone
      why: shrunk to what makes reconciliation fail
  durable_why: the plan was shrunk for another failure
  charters:
    - space: project
      sealed: joined
  rollout:
    groups:
      - deployed
    check: 1s
    expiry: 6.482s
    publish:
      - at: 2.896s
        release: "6"
        percent: 100
      - at: 11.721s
        minimum: 6
        grace: 5.025s
    offline_key: true
plan: |
  calm 14s
  end 1m40.763s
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
  script 5 backups identity=ba51c649265410227170d00beb82823193212fb0bc3a0470f00b332f4831b489 space=f50bf8bcf3394e06e856d297985755a9cf1a588920ae842dd6608aaaa96604bd times="2.372s 3.223s 3.798s 5.681s 5.718s 6.013s 6.356s 6.527s 6.577s 7.221s 8.664s 8.881s 11.304s 12.687s 13.593s 13.819s"
  script 6 chat identity=488bacc5ebd772f69d4c33384578199b00db2b8edef0bc700703431f536a3fbb space=f50bf8bcf3394e06e856d297985755a9cf1a588920ae842dd6608aaaa96604bd opens=1 reacts=true watch=yes times="" twice=0.14 canaries=yes
  script 10 chat identity=584452f194093fa5ad9bbb10819aacef46c943f1ec2bc310ebd852dbcd409f54 space=f50bf8bcf3394e06e856d297985755a9cf1a588920ae842dd6608aaaa96604bd opens=1 reacts=true watch=yes times="3.862s 4.018s 5.665s 6.473s 11.039s 13.17s" twice=0.14 canaries=yes
  script 1 chat identity=17a65fb9ddc0862d3d6014145fc7aa88772e1fb7b34fe119d086cdcd941c3c97 space=f50bf8bcf3394e06e856d297985755a9cf1a588920ae842dd6608aaaa96604bd opens=0 reacts=true watch=yes times="2.366s 5.542s 8.729s" twice=0.14 canaries=yes
  script 2 chat identity=ebc1907730e0c88d70e16498304e18eac967b3ef3f9c091c9d5491d1cf3b7b52 space=f50bf8bcf3394e06e856d297985755a9cf1a588920ae842dd6608aaaa96604bd opens=0 reacts=true watch=yes times="4.472s 5.07s 5.928s 6.054s 7.437s 9.228s 10.06s 11.651s" twice=0.14 canaries=yes
  script 8 chat identity=46b1945628fc723f710ead3412d3f139b661e903e294d119e33b2b2df290b09c space=f50bf8bcf3394e06e856d297985755a9cf1a588920ae842dd6608aaaa96604bd opens=0 reacts=true watch=yes times="2.742s 3.82s 4.059s 4.544s 11.649s 13.852s" twice=0.14 canaries=yes
  script 7 chat identity=ac80283479054475d010a472df9a095fe84ba94d32aa1d7d586adf20e6174096 space=f50bf8bcf3394e06e856d297985755a9cf1a588920ae842dd6608aaaa96604bd opens=0 reacts=true watch=yes times="2.1s 3.498s 5.066s 5.401s 6.99s 7.283s" twice=0.14 canaries=yes
  script 3 chat identity=5f6fd0c8fc6c458c5f90ff04bf50eacab08b47e8dcc8301c5d9dd221ba71d20b space=f50bf8bcf3394e06e856d297985755a9cf1a588920ae842dd6608aaaa96604bd opens=0 reacts=true watch=yes times="3.253s 4.185s 4.509s 4.669s 5.83s 6.833s 7.135s 9.455s 10.967s 11.083s 12.989s" twice=0.14 canaries=yes
  script 4 chat identity=5b62cd5974168bce447596207554c0c13cae031fa51c0f8e379a3af3fbf6a291 space=f50bf8bcf3394e06e856d297985755a9cf1a588920ae842dd6608aaaa96604bd opens=0 reacts=true watch=yes times="3.247s 4.588s 5.575s 5.799s 6.016s 8.17s 10.527s 11.186s 11.493s 12.239s 12.484s 13.354s" twice=0.14 canaries=yes
  script 9 chat identity=86b633bd8d73b53372cae521287e2f6884f616ec8f8a7ebf2126b97fc53c6c26 space=f50bf8bcf3394e06e856d297985755a9cf1a588920ae842dd6608aaaa96604bd opens=0 reacts=true watch=yes times="6.803s 9.569s 9.657s 10.592s 13.919s" twice=0.14 canaries=yes
  script 6 upgrade identity=488bacc5ebd772f69d4c33384578199b00db2b8edef0bc700703431f536a3fbb space=f50bf8bcf3394e06e856d297985755a9cf1a588920ae842dd6608aaaa96604bd times="3.133s 4.133s 5.133s 6.133s 7.133s 8.133s 9.133s 10.133s 11.133s 12.133s 13.133s" retention_ms=0
  script 10 upgrade identity=584452f194093fa5ad9bbb10819aacef46c943f1ec2bc310ebd852dbcd409f54 space=f50bf8bcf3394e06e856d297985755a9cf1a588920ae842dd6608aaaa96604bd times="3.133s 4.133s 5.133s 6.133s 7.133s 8.133s 9.133s 10.133s 11.133s 12.133s 13.133s" retention_ms=0
  fault tab-crash 6.212624683s 6.280266159s hosts=3
  fault tab-crash 7.577894761s 7.653050278s hosts=3
  fault tab-crash 13.105436144s 13.184952029s hosts=3
  fault tab-crash 5.77200308s 5.928628442s hosts=4
  fault tab-crash 9.753160012s 9.834390005s hosts=4
  fault tab-crash 10.670525021s 11.06055128s hosts=4
  fault tab-crash 5.558537968s 5.791810627s hosts=9
  fault tab-crash 7.382958885s 7.443697076s hosts=9
  fault tab-crash 11.357710507s 11.518387284s hosts=9
  fault tab-crash 10.849900909s 10.949900909s hosts=5
  fault tab-crash 11.860506083s 11.960506083s hosts=5
  fault corrupt 4.547s 12.332s hosts=2,4,7 corrupt=0.17
  fault torn-step 1.54437357s 6.04937357s hosts=7 restart=68.237236ms
