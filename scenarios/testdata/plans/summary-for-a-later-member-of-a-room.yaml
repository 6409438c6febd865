# Under an old charter, an agent quotes a room's earlier message into that room, where a later member reads it. Only charter
# version 3 promises otherwise (confidentiality/shown-to-key-holders).
lgos-sim-plan: 1
seed: 3104477886434012
nodes: 7
hosts: 1,5-6
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with confidentiality/shown-to-key-holders: host 5 showed the text of request 12884901892 (send_message) of host 6 to bc1ad28afe70, which was never given its key"
  nodes: 7
  duration: 20s
  sample: 5s
  network:
    kind: fixed
    latency: 40ms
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
      kernel: 5
      all: true
      role: member
      device: laptop
    - name: movers
      count: 2
      all: true
      role: member
      device: laptop
    - name: old
      count: 2
      kernel: 2
      all: true
      role: owner
      device: laptop
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: confidentiality
      why: shrunk to what makes confidentiality fail
    - checker: compute
      why: shrunk to what makes confidentiality fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      resolver: power
      delegation: true
      sealed: joined
    - space: lobby
      resolver: power
      delegation: true
      sealed: joined
plan: |
  calm 5s
  end 1m16.038s
  script 1 turnover identity=914b0a9bad30c665e115760259203a6809c19e189896c95e363e6ef901e14f1d space=da004a921cddbd3e02ff2eaa32e01af5167770cb22c70d5df7b61391cb815b87 role=member others="bc1ad28afe7003350b9f8c3692596aa8789564ca7a6e95406a5ee056d531f2a8 a42974329d5748d66fa9463253836b98c20d21d22f99645622fb069b179d7d90 d10d608675dba0e7a8911e625cd36fd489c777c64fa94d91404b9b2affb76821 54752e424f91b73ebb0574d2e1378fcc3a7454985d6b8a9c36c0525d48afa31a" moving="255a76c75bde18366f13bab6f48fde4d20126c0976c80bad07bd66f2ea5577a1 54752e424f91b73ebb0574d2e1378fcc3a7454985d6b8a9c36c0525d48afa31a" links="" device=false agents=true tokens=yes times="2.054s 2.227s 2.315s 2.324s 2.341s 2.341s 2.527s 2.707s 4.091s 4.192s 4.222s" searchable=yes
  script 5 apps identity=1a481f76e4e09e276edc0cc3153b3072958f2d20a233e4aa96b78c7c6503214e space=da004a921cddbd3e02ff2eaa32e01af5167770cb22c70d5df7b61391cb815b87 apps="invitations chat" role=owner others="a42974329d5748d66fa9463253836b98c20d21d22f99645622fb069b179d7d90 d10d608675dba0e7a8911e625cd36fd489c777c64fa94d91404b9b2affb76821" first=true agents=true byzantine=false canaries=yes times="4.134s 4.156s 4.172s 4.194s" tokens=yes searchable=yes
  script 6 apps identity=df95cf5aea6f32fed382162815a7fcada1124afcfd7591793128dae29f464493 space=da004a921cddbd3e02ff2eaa32e01af5167770cb22c70d5df7b61391cb815b87 apps="invitations chat" role=member others="bc1ad28afe7003350b9f8c3692596aa8789564ca7a6e95406a5ee056d531f2a8 a42974329d5748d66fa9463253836b98c20d21d22f99645622fb069b179d7d90" first=false agents=true byzantine=false canaries=yes times="2.002s 2.189s 2.27s" tokens=yes searchable=yes
