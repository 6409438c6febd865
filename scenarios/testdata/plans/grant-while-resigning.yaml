# policy: an owner whose resignation is being committed may still grant what an admin may.
lgos-sim-plan: 1
seed: 3438863272386781
nodes: 7
hosts: 1,6-7
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with policy/justified-denial: host 1 denied request 4294967393 (grant) of 2dce5f1e5421, which all 3 sets of rights operations that it may have had allow: rights: you have no right to rights.grant in this space"
  nodes: 7
  duration: 20s
  sample: 5s
  network:
    kind: regions
    jitter: 0.19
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
    - name: movers
      count: 1
      all: true
      role: member
      device: laptop
    - name: phones
      count: 1
      all: true
      device: laptop
    - name: leavers
      count: 1
      all: true
      role: admin
      device: laptop
    - name: beacons
      count: 1
      all: true
      role: member
      beacon: true
      service: true
  node:
    kernel: 6
    fanout: 2
    gone: 1
    strategy: gossipsub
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
    - checker: gone
      why: shrunk to what makes policy fail
  durable_why: the plan was shrunk for another failure
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      resolver: power
      delegation: true
      sealed: joined
      retention: 10m0s
plan: |
  calm 20s
  end 1m43.84672s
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
  script 1 turnover identity=e9abce0355c77416f09c5086cc1a64d80d35dac8749937c18bdefefb52abab45 space=ccec66ba1efe482fb4478bbf9b5185a1932ca547d57afb51a7b805e063a7a270 role=owner others="96cdf55b8ca5826871f9898d4a3faf528c7597e18e390647ddf76ba6f3092511 ec2d36b6ab8617171bc9b98543dee877fdd051e86c6d30188ae47bee97001295 68c60fc1d76561d49d853c3e58bde390b077f736ff6b83af0ae4cf772bb5b84c" moving=68c60fc1d76561d49d853c3e58bde390b077f736ff6b83af0ae4cf772bb5b84c links="" device=false agents=false tokens=yes times="3.045s 4.019s 5.046s 5.343s 5.464s 5.64s 5.74s 6.167s 6.217s 6.58s 6.707s 7.515s 7.865s 8.79s 8.811s 8.887s 9.235s 9.924s 10.485s 10.737s 11.477s 11.923s 12.677s 13.245s 13.969s 14.077s 14.473s 15.121s 15.36s 16.031s 16.048s 16.273s 16.331s 16.87s 17.098s 18.098s 18.245s" final=1
  script 7 turnover identity=9f5ad2e0e5b327382f285f5ac10a8ea9ec922c6f007990408ed07346107b5824 space=ccec66ba1efe482fb4478bbf9b5185a1932ca547d57afb51a7b805e063a7a270 role=member others="2dce5f1e5421dd4673a4f2a780f332f3d27714f6f666fe423fe306902236e4e8 96cdf55b8ca5826871f9898d4a3faf528c7597e18e390647ddf76ba6f3092511 68c60fc1d76561d49d853c3e58bde390b077f736ff6b83af0ae4cf772bb5b84c" moving=68c60fc1d76561d49d853c3e58bde390b077f736ff6b83af0ae4cf772bb5b84c links="" device=false agents=false tokens=yes times="2.14s 3.556s 4.728s 4.866s 5.108s 5.653s 5.697s 5.825s 5.856s 6.804s 6.995s 7.686s 8.107s 8.146s 8.417s 9.059s 9.088s 10.129s 10.769s 10.913s 11.001s 11.283s 11.916s 11.94s 12.508s 12.821s 13.022s 13.166s 13.197s 13.896s 14.659s 15.956s 16.708s 16.934s 17.299s 18.358s 18.906s 19.124s 19.229s 19.706s 19.854s 19.888s" final=1
  script 1 outline identity=e9abce0355c77416f09c5086cc1a64d80d35dac8749937c18bdefefb52abab45 space=ccec66ba1efe482fb4478bbf9b5185a1932ca547d57afb51a7b805e063a7a270 times="5.672s 7.046s 7.304s 7.899s 10.6s 10.698s 12.362s 14.471s 14.756s 16.422s 17.083s 17.268s 17.559s 18.293s 18.346s" canaries=yes
  script 6 membership identity=4d9c744db9f8a015639a18ff979c114c73e0b0e5ca55874f56088053a6372814 space=ccec66ba1efe482fb4478bbf9b5185a1932ca547d57afb51a7b805e063a7a270 do=leave whom=b7782d5cd848bf047bec0aa81119daf4bd0669175a479d6f542e31fde6470726 times="11.439s 12.139s 12.839s 13.539s 14.239s 14.939s"
  script 1 membership identity=e9abce0355c77416f09c5086cc1a64d80d35dac8749937c18bdefefb52abab45 space=ccec66ba1efe482fb4478bbf9b5185a1932ca547d57afb51a7b805e063a7a270 do=appoint whom=96cdf55b8ca5826871f9898d4a3faf528c7597e18e390647ddf76ba6f3092511 times="4.812s 5.512s 6.212s 6.912s 7.612s 8.312s"
  script 1 membership identity=e9abce0355c77416f09c5086cc1a64d80d35dac8749937c18bdefefb52abab45 space=ccec66ba1efe482fb4478bbf9b5185a1932ca547d57afb51a7b805e063a7a270 do=appoint whom=ec2d36b6ab8617171bc9b98543dee877fdd051e86c6d30188ae47bee97001295 times="3.578s 4.278s 4.978s 5.678s 6.378s 7.078s"
  script 1 membership identity=e9abce0355c77416f09c5086cc1a64d80d35dac8749937c18bdefefb52abab45 space=ccec66ba1efe482fb4478bbf9b5185a1932ca547d57afb51a7b805e063a7a270 do=resign whom=2dce5f1e5421dd4673a4f2a780f332f3d27714f6f666fe423fe306902236e4e8 times="15.118s 15.818s 16.518s 17.218s 17.918s 18.618s"
