# policy: a host that an upgrade left behind may have a new device key after it loses its disk.
lgos-sim-plan: 1
seed: 1136761687111045
nodes: 8
hosts: 1-2,7
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with policy/stable-device-key: host 7 signed operation df1de971a25b with another device key than the operations on its disk (want 2a1ebd5a8696, got 6101d8545d8c)"
  nodes: 8
  duration: 16s
  sample: 4s
  network:
    kind: fixed
    latency: 40ms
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
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
    - name: deployed
      count: 3
      kernel: 4
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: policy
      why: shrunk to what makes policy fail
    - checker: compute
      why: shrunk to what makes policy fail
    - checker: gone
      why: shrunk to what makes policy fail
  durable_why: the plan was shrunk for another failure
  charters:
    - space: project
plan: |
  calm 9.5s
  end 1m22.898s
  script 7 collisions identity=95a4476b5944d20901794655f953047910dfeeedbc5782c3578d15b841501ba8 space=bb8e63ce4d87b279a835650305d5c182649188ac50df5960c3ee7520a7e0dfdc apps="chat analyses" users="1a26fa53ab2c7f6607658906593d8d673e2637443b3d27ac2626356b7cc19bfd ac4cf4325cf9cf1a5b39ffae7d00d7fb199d8286bc2504ff5f586b653327a6b9 659a930c4ef688fe0c7d4ad7724547f05d78f056673df479b6b44cd82bcdbc6f 6d5c82144e0309e8aac1af5e04e11acb0b0906fabc7bf936b912e9c01dd6cf1e 90cec19a21dca7c1fc180b652ca157abd5df3e9ca5c4bcd3beffc59b736649d6 a80f1b44126c3c053f79af6bb3a502430cbe282150b50610bfdf5190d39bfee9 ca6ab9ea1a981f02fc4f792092b03da8dae17ba6bd070e9c8113f1a881951ffd" common=11883249218844158874 together="2.317s 11.294s" times="3.879s 3.981s"
  script 7 chat identity=95a4476b5944d20901794655f953047910dfeeedbc5782c3578d15b841501ba8 space=bb8e63ce4d87b279a835650305d5c182649188ac50df5960c3ee7520a7e0dfdc opens=0 reacts=true watch=no times=8.741s twice=0.19
  script 1 upgrade identity=34e023f26ffc8060106ba8c0095ff70c377a2d41c58aabd1973712e53b54fb5b space=bb8e63ce4d87b279a835650305d5c182649188ac50df5960c3ee7520a7e0dfdc times=4.887s retention_ms=0
  fault lost-disk 7.617s 8.112606678s hosts=7
