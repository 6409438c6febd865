# A tab that has left a write's ancestors off its disk must decline the receipt.
lgos-sim-plan: 1
seed: 3752168972185575
nodes: 6
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with delivery/eventual-delivery: operation 1ff90abf63e5 (post_hint), authored at 4.845650165s by host 1, never reached host 1 (want delivery by 1m23.197754124s, got none) (and 3 more)"
  nodes: 6
  duration: 9s
  sample: 2.25s
  network:
    kind: lognormal
    jitter: 0.15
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
  node:
    kernel: 6
    fanout: 2
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes delivery fail
    - checker: delivery
      why: shrunk to what makes delivery fail
    - checker: gone
      why: shrunk to what makes delivery fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  charters:
    - space: project
      retention: 2m0s
plan: |
  calm 9s
  end 3m8.999554726s
  sample 2.25s
  sample 4.5s
  sample 6.75s
  sample 9s
  sample 11.25s
  sample 13.5s
  sample 15.75s
  sample 18s
  sample 20.25s
  sample 22.5s
  sample 24.75s
  sample 27s
  sample 29.25s
  sample 31.5s
  sample 33.75s
  sample 36s
  sample 38.25s
  sample 40.5s
  sample 42.75s
  sample 45s
  sample 47.25s
  sample 49.5s
  sample 51.75s
  sample 54s
  sample 56.25s
  sample 58.5s
  sample 1m0.75s
  sample 1m3s
  sample 1m5.25s
  sample 1m7.5s
  sample 1m9.75s
  sample 1m12s
  sample 1m14.25s
  sample 1m16.5s
  sample 1m18.75s
  sample 1m21s
  sample 1m23.25s
  sample 1m25.5s
  sample 1m27.75s
  sample 1m30s
  sample 1m32.25s
  sample 1m34.5s
  sample 1m36.75s
  sample 1m39s
  sample 1m41.25s
  sample 1m43.5s
  sample 1m45.75s
  sample 1m48s
  sample 1m50.25s
  sample 1m52.5s
  sample 1m54.75s
  sample 1m57s
  sample 1m59.25s
  sample 2m1.5s
  sample 2m3.75s
  sample 2m6s
  sample 2m8.25s
  sample 2m10.5s
  sample 2m12.75s
  sample 2m15s
  sample 2m17.25s
  sample 2m19.5s
  sample 2m21.75s
  sample 2m24s
  sample 2m26.25s
  sample 2m28.5s
  sample 2m30.75s
  sample 2m33s
  sample 2m35.25s
  sample 2m37.5s
  sample 2m39.75s
  sample 2m42s
  sample 2m44.25s
  sample 2m46.5s
  sample 2m48.75s
  sample 2m51s
  sample 2m53.25s
  sample 2m55.5s
  sample 2m57.75s
  sample 3m0s
  sample 3m2.25s
  sample 3m4.5s
  sample 3m6.75s
  script 2 collisions identity=8ba0a9368a3116d14e03cfb8e14512d9774ceec6d706fc4a5bbcb0795355baca space=225d2fffab24d660f50c292ece154508040c681a68907143eed3025c9af357e1 apps=chat users="816fa65f818471ea388aea742035d4c4827ac687417ee20917c989413b3a682b 9aa1de1dba8800edf76efa8e7918e857be161e9e498883082eab578b1f08b207 55f54a3d208049b8416fd5107118a31094619a64098f7266e02a05113f5b164c adfd269c831fc91f7ff52ba2bcd8dcea2d0abd1485115e7d521fcc9b88680e78 bf4cb5545ff00b07745cf7d41ea8ccfde17a029ca024f1d9825e7b33f34e4ea1 d32e3dfd27a0474d3721c784c6d7e8c366f6f40c86c2f8a0f427292ca22db285" common=14821001138940731046 together=8.339s times="3.08s 3.88s" release=6 searchable=yes
  script 4 collisions identity=bd93cc1d8c6b5aa1d8fc83f2bd2e96c64cdee3ff4a45da66ff4e7921357d3512 space=225d2fffab24d660f50c292ece154508040c681a68907143eed3025c9af357e1 apps=chat users="816fa65f818471ea388aea742035d4c4827ac687417ee20917c989413b3a682b 9aa1de1dba8800edf76efa8e7918e857be161e9e498883082eab578b1f08b207 55f54a3d208049b8416fd5107118a31094619a64098f7266e02a05113f5b164c adfd269c831fc91f7ff52ba2bcd8dcea2d0abd1485115e7d521fcc9b88680e78 bf4cb5545ff00b07745cf7d41ea8ccfde17a029ca024f1d9825e7b33f34e4ea1 d32e3dfd27a0474d3721c784c6d7e8c366f6f40c86c2f8a0f427292ca22db285" common=14821001138940731046 together=8.339s times="2.22s 2.77s 4.036s 5.245s 5.913s 6.596s 8.339s" release=6 searchable=yes
  script 2 typing identity=8ba0a9368a3116d14e03cfb8e14512d9774ceec6d706fc4a5bbcb0795355baca space=225d2fffab24d660f50c292ece154508040c681a68907143eed3025c9af357e1 opens=1 marks=true times="2.087s 2.322s 2.498s 2.711s 2.894s 4.477s 4.716s 4.893s 5.078s 9s" watch=true fallback=yes searchable=yes
  script 3 typing identity=b9eed8892ec980c9a7942128350547790bbcef8ddab3992dbdf52d09930ee408 space=225d2fffab24d660f50c292ece154508040c681a68907143eed3025c9af357e1 opens=0 marks=true times="2.713s 2.97s 2.982s 3.145s 3.275s 3.443s 3.525s 3.575s 3.638s 3.821s 3.987s" watch=true fallback=yes searchable=yes
  script 1 typing identity=1ab70a53888c668c08543b627b21395b18c92779457df561e0e281adf6d1287f space=225d2fffab24d660f50c292ece154508040c681a68907143eed3025c9af357e1 opens=0 marks=true times="2.828s 2.932s 3.122s 6.033s 8.595s 8.72s" watch=true fallback=yes searchable=yes
  script 4 typing identity=bd93cc1d8c6b5aa1d8fc83f2bd2e96c64cdee3ff4a45da66ff4e7921357d3512 space=225d2fffab24d660f50c292ece154508040c681a68907143eed3025c9af357e1 opens=0 marks=true times="2.396s 2.56s 2.729s 4.602s 8.164s 8.75s 8.936s 9s" watch=true fallback=yes searchable=yes
  script 6 typing identity=f4ed7dd81a18c57e24aeacc91cd539b2b66ff4fb101fd6a1242b37d9b8291ba1 space=225d2fffab24d660f50c292ece154508040c681a68907143eed3025c9af357e1 opens=0 marks=true times="2.154s 2.303s 2.486s 2.601s 2.703s 2.84s 8.851s 9s" watch=true fallback=yes searchable=yes
  script 2 apps identity=8ba0a9368a3116d14e03cfb8e14512d9774ceec6d706fc4a5bbcb0795355baca space=225d2fffab24d660f50c292ece154508040c681a68907143eed3025c9af357e1 apps=chat role=owner others="9aa1de1dba8800edf76efa8e7918e857be161e9e498883082eab578b1f08b207 55f54a3d208049b8416fd5107118a31094619a64098f7266e02a05113f5b164c adfd269c831fc91f7ff52ba2bcd8dcea2d0abd1485115e7d521fcc9b88680e78 bf4cb5545ff00b07745cf7d41ea8ccfde17a029ca024f1d9825e7b33f34e4ea1 d32e3dfd27a0474d3721c784c6d7e8c366f6f40c86c2f8a0f427292ca22db285" first=true agents=true byzantine=false canaries=no times="2.031s 2.295s 2.298s 4.338s 5.146s 5.263s 6.279s 7.511s 7.871s 8.126s 8.472s 8.798s 8.826s" tokens=yes searchable=yes
  script 3 apps identity=b9eed8892ec980c9a7942128350547790bbcef8ddab3992dbdf52d09930ee408 space=225d2fffab24d660f50c292ece154508040c681a68907143eed3025c9af357e1 apps=chat role=owner others="55f54a3d208049b8416fd5107118a31094619a64098f7266e02a05113f5b164c adfd269c831fc91f7ff52ba2bcd8dcea2d0abd1485115e7d521fcc9b88680e78 bf4cb5545ff00b07745cf7d41ea8ccfde17a029ca024f1d9825e7b33f34e4ea1 d32e3dfd27a0474d3721c784c6d7e8c366f6f40c86c2f8a0f427292ca22db285 816fa65f818471ea388aea742035d4c4827ac687417ee20917c989413b3a682b" first=false agents=true byzantine=false canaries=no times="2.808s 3.043s 3.342s 3.568s 4.73s 5.714s 6.15s 6.465s 6.697s 7.682s" tokens=yes searchable=yes
  script 1 apps identity=1ab70a53888c668c08543b627b21395b18c92779457df561e0e281adf6d1287f space=225d2fffab24d660f50c292ece154508040c681a68907143eed3025c9af357e1 apps=chat role=member others="adfd269c831fc91f7ff52ba2bcd8dcea2d0abd1485115e7d521fcc9b88680e78 bf4cb5545ff00b07745cf7d41ea8ccfde17a029ca024f1d9825e7b33f34e4ea1 d32e3dfd27a0474d3721c784c6d7e8c366f6f40c86c2f8a0f427292ca22db285 816fa65f818471ea388aea742035d4c4827ac687417ee20917c989413b3a682b 9aa1de1dba8800edf76efa8e7918e857be161e9e498883082eab578b1f08b207" first=false agents=true byzantine=false canaries=no times="2.235s 3.948s 4.017s 6.127s 7.746s 7.864s 7.915s" tokens=yes searchable=yes
  script 5 apps identity=c9430103f11be3f95f78cbb0fcdafb622ed7d698b18ec76c3ab7d7009e67a37c space=225d2fffab24d660f50c292ece154508040c681a68907143eed3025c9af357e1 apps=chat role=member others="d32e3dfd27a0474d3721c784c6d7e8c366f6f40c86c2f8a0f427292ca22db285 816fa65f818471ea388aea742035d4c4827ac687417ee20917c989413b3a682b 9aa1de1dba8800edf76efa8e7918e857be161e9e498883082eab578b1f08b207 55f54a3d208049b8416fd5107118a31094619a64098f7266e02a05113f5b164c adfd269c831fc91f7ff52ba2bcd8dcea2d0abd1485115e7d521fcc9b88680e78" first=false agents=true byzantine=false canaries=no times="2.213s 2.983s 3.648s 3.945s 7.711s 7.788s" tokens=yes searchable=yes
  script 6 apps identity=f4ed7dd81a18c57e24aeacc91cd539b2b66ff4fb101fd6a1242b37d9b8291ba1 space=225d2fffab24d660f50c292ece154508040c681a68907143eed3025c9af357e1 apps=chat role=member others="816fa65f818471ea388aea742035d4c4827ac687417ee20917c989413b3a682b 9aa1de1dba8800edf76efa8e7918e857be161e9e498883082eab578b1f08b207 55f54a3d208049b8416fd5107118a31094619a64098f7266e02a05113f5b164c adfd269c831fc91f7ff52ba2bcd8dcea2d0abd1485115e7d521fcc9b88680e78 bf4cb5545ff00b07745cf7d41ea8ccfde17a029ca024f1d9825e7b33f34e4ea1" first=false agents=true byzantine=false canaries=no times="2.029s 2.513s 2.876s 3.278s 3.46s 4.834s" tokens=yes searchable=yes
  script 3 races identity=b9eed8892ec980c9a7942128350547790bbcef8ddab3992dbdf52d09930ee408 space=225d2fffab24d660f50c292ece154508040c681a68907143eed3025c9af357e1 release=6 within=5ms spare=7.2s peers="1 4 5 6 2" devices="" times="2.771s 3.927s 6.958s 7.355s" searchable=yes
  script 1 races identity=1ab70a53888c668c08543b627b21395b18c92779457df561e0e281adf6d1287f space=225d2fffab24d660f50c292ece154508040c681a68907143eed3025c9af357e1 release=6 within=5ms spare=7.2s peers="4 5 6 2 3" devices="" times="2.461s 3.864s 6.445s 6.827s 6.883s 7.027s 7.457s" searchable=yes
  script 4 races identity=bd93cc1d8c6b5aa1d8fc83f2bd2e96c64cdee3ff4a45da66ff4e7921357d3512 space=225d2fffab24d660f50c292ece154508040c681a68907143eed3025c9af357e1 release=6 within=5ms spare=7.2s peers="5 6 2 3 1" devices="" times="4.285s 4.654s 6.115s 6.31s" searchable=yes
  script 5 races identity=c9430103f11be3f95f78cbb0fcdafb622ed7d698b18ec76c3ab7d7009e67a37c space=225d2fffab24d660f50c292ece154508040c681a68907143eed3025c9af357e1 release=6 within=5ms spare=7.2s peers="6 2 3 1 4" devices="" times="3.954s 5.941s 7.597s 7.958s" searchable=yes
  script 6 races identity=f4ed7dd81a18c57e24aeacc91cd539b2b66ff4fb101fd6a1242b37d9b8291ba1 space=225d2fffab24d660f50c292ece154508040c681a68907143eed3025c9af357e1 release=6 within=5ms spare=7.2s peers="2 3 1 4 5" devices="" times="2.616s 2.779s 3.241s 3.484s 4.764s 5.826s 6.343s" searchable=yes
  fault one-way-cut 7.053s 9s from=1,4-6 to=2-3 lasting on=2-3
  fault full-disk 0s 9s hosts=1,4-6 room=68270 reported=true
  fault offline 5.25s 7.75s from=1,4-6 to=1-6
  fault tab-crash 5.82112589s 5.92112589s hosts=1
  fault tab-crash 5.923744477s 6.023744477s hosts=4
  fault tab-crash 5.72390389s 5.82390389s hosts=5
  fault tab-crash 5.426077598s 5.526077598s hosts=6
