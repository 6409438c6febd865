# A phone at 64 kbit/s has several files for three beacons. It must not upload all copies at once (convergence/file-becomes-durable).
lgos-sim-plan: 1
seed: 217942990358624
nodes: 13
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: "Shrunk from a run that failed with convergence/file-becomes-durable: host 10 never reported request 137438953504 (add_attachment) as durable, which was made at 17.17204078s"
  nodes: 13
  duration: 24s
  sample: 6s
  network:
    kind: regions
    jitter: 0.12
    bandwidth: true
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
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
      index: true
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 64 kbit/s
      down: 1 Mbit/s
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: heirs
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
        kind: withholder
        payloads: true
    - name: beacons
      count: 1
      all: true
      role: member
      beacon: true
      service: true
    - name: operator
      count: 1
      all: true
      role: owner
    - name: refuge
      count: 3
      all: true
      beacon: true
  node:
    kernel: 6
    receipts: 1
    limits:
      reconcile_wanted: 1
      quorum_writes: 1
  disk:
    strict: 23ms
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: steps
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      retention: 10m0s
plan: |
  calm 24s
  end 8m18.1376s
  sample 6s
  sample 12s
  sample 18s
  sample 24s
  sample 30s
  sample 36s
  sample 42s
  sample 48s
  sample 54s
  sample 1m0s
  sample 1m6s
  sample 1m12s
  sample 1m18s
  sample 1m24s
  sample 1m30s
  sample 1m36s
  sample 1m42s
  sample 1m48s
  sample 1m54s
  sample 2m0s
  sample 2m6s
  sample 2m12s
  sample 2m18s
  sample 2m24s
  sample 2m30s
  sample 2m36s
  sample 2m42s
  sample 2m48s
  sample 2m54s
  sample 3m0s
  sample 3m6s
  sample 3m12s
  sample 3m18s
  sample 3m24s
  sample 3m30s
  sample 3m36s
  sample 3m42s
  sample 3m48s
  sample 3m54s
  sample 4m0s
  sample 4m6s
  sample 4m12s
  sample 4m18s
  sample 4m24s
  sample 4m30s
  sample 4m36s
  sample 4m42s
  sample 4m48s
  sample 4m54s
  sample 5m0s
  sample 5m6s
  sample 5m12s
  sample 5m18s
  sample 5m24s
  sample 5m30s
  sample 5m36s
  sample 5m42s
  sample 5m48s
  sample 5m54s
  sample 6m0s
  sample 6m6s
  sample 6m12s
  sample 6m18s
  sample 6m24s
  sample 6m30s
  sample 6m36s
  sample 6m42s
  sample 6m48s
  sample 6m54s
  sample 7m0s
  sample 7m6s
  sample 7m12s
  sample 7m18s
  sample 7m24s
  sample 7m30s
  sample 7m36s
  sample 7m42s
  sample 7m48s
  sample 7m54s
  sample 8m0s
  sample 8m6s
  sample 8m12s
  sample 8m18s
  script 1 core-probe identity=8ccd6c4c16057f164444dc6b9e971a8b65a4d9312c0cab03fc842ed54dabf19a space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 attach=true quorum=true
  script 2 core-probe identity=7fe815f8bd2a2880b0b896e509d6502478facf9bb865b62ee9094790da8205a9 space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 attach=true quorum=true
  script 3 core-probe identity=e0684d73857aa17d336cbf3a62d3e9e7448425a86653cb889175d568552a8def space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 attach=true quorum=true
  script 11 collisions identity=b6cc2ce0c52203a5be9dcbf20cfc0e489b4cc21c62edae1f398f90ac2664b42e space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 apps="carets hub graph" users="e19f0760282dd274ce09d7d98401a1f7afe3a1a1b28b88adfcda3be82c446ba6 10e93b03af9c0d5c5f7e88bbdb106ebe8c80331c1479cd525bf80f9d8c595dc1 3a10f127f9e0005197b8a12cc5064a326c008e833915ab66737736255a3f68d6 d3695ab291c703082e50d7883ce5ffcbddaa72c1439c2d6791a8e5502de9c7fb 0e3e1d051ddf2f480af4975589e3441f63e33acda6489bf8a923597132790196 6e82ba9dc1045863cfb048e823c69c9e6feb2446c40e4f6a2b7d428c4c3b5546 ff88fead78f8099ba03bd19dc4b402681a0e4143e7501da55758c92caaddb41f" common=385722961650458569 together="2.59s 20.64s" times="2.59s 10.746s 15.565s 19.068s 20.64s 21.229s 21.493s" release=6 final=0.1 searchable=yes
  script 2 collisions identity=7fe815f8bd2a2880b0b896e509d6502478facf9bb865b62ee9094790da8205a9 space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 apps="carets hub graph" users="e19f0760282dd274ce09d7d98401a1f7afe3a1a1b28b88adfcda3be82c446ba6 10e93b03af9c0d5c5f7e88bbdb106ebe8c80331c1479cd525bf80f9d8c595dc1 3a10f127f9e0005197b8a12cc5064a326c008e833915ab66737736255a3f68d6 d3695ab291c703082e50d7883ce5ffcbddaa72c1439c2d6791a8e5502de9c7fb 0e3e1d051ddf2f480af4975589e3441f63e33acda6489bf8a923597132790196 6e82ba9dc1045863cfb048e823c69c9e6feb2446c40e4f6a2b7d428c4c3b5546 ff88fead78f8099ba03bd19dc4b402681a0e4143e7501da55758c92caaddb41f" common=385722961650458569 together="2.59s 20.64s" times="2.213s 2.59s 5.952s 6.149s 11.457s 11.746s 17.052s 17.792s 20.64s 21.561s" release=6 final=0.1 searchable=yes
  script 3 collisions identity=e0684d73857aa17d336cbf3a62d3e9e7448425a86653cb889175d568552a8def space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 apps="carets hub graph" users="e19f0760282dd274ce09d7d98401a1f7afe3a1a1b28b88adfcda3be82c446ba6 10e93b03af9c0d5c5f7e88bbdb106ebe8c80331c1479cd525bf80f9d8c595dc1 3a10f127f9e0005197b8a12cc5064a326c008e833915ab66737736255a3f68d6 d3695ab291c703082e50d7883ce5ffcbddaa72c1439c2d6791a8e5502de9c7fb 0e3e1d051ddf2f480af4975589e3441f63e33acda6489bf8a923597132790196 6e82ba9dc1045863cfb048e823c69c9e6feb2446c40e4f6a2b7d428c4c3b5546 ff88fead78f8099ba03bd19dc4b402681a0e4143e7501da55758c92caaddb41f" common=385722961650458569 together="2.59s 20.64s" times="2.59s 5.524s 11.875s 13.217s 14.424s 15.351s 16.92s 17.485s 20.64s 21.104s" release=6 final=0.1 searchable=yes
  script 10 collisions identity=a0648c12ac0c3d6fd7033db9aa353ff5912f7a9eb31d2b83af63aa3facc35282 space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 apps="carets hub graph" users="e19f0760282dd274ce09d7d98401a1f7afe3a1a1b28b88adfcda3be82c446ba6 10e93b03af9c0d5c5f7e88bbdb106ebe8c80331c1479cd525bf80f9d8c595dc1 3a10f127f9e0005197b8a12cc5064a326c008e833915ab66737736255a3f68d6 d3695ab291c703082e50d7883ce5ffcbddaa72c1439c2d6791a8e5502de9c7fb 0e3e1d051ddf2f480af4975589e3441f63e33acda6489bf8a923597132790196 6e82ba9dc1045863cfb048e823c69c9e6feb2446c40e4f6a2b7d428c4c3b5546 ff88fead78f8099ba03bd19dc4b402681a0e4143e7501da55758c92caaddb41f" common=385722961650458569 together="2.59s 20.64s" times="2.59s 10.172s 11.309s 14.661s 20.64s 21.694s 22.341s" release=6 final=0.1 searchable=yes
  script 1 collisions identity=8ccd6c4c16057f164444dc6b9e971a8b65a4d9312c0cab03fc842ed54dabf19a space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 apps="carets hub graph" users="e19f0760282dd274ce09d7d98401a1f7afe3a1a1b28b88adfcda3be82c446ba6 10e93b03af9c0d5c5f7e88bbdb106ebe8c80331c1479cd525bf80f9d8c595dc1 3a10f127f9e0005197b8a12cc5064a326c008e833915ab66737736255a3f68d6 d3695ab291c703082e50d7883ce5ffcbddaa72c1439c2d6791a8e5502de9c7fb 0e3e1d051ddf2f480af4975589e3441f63e33acda6489bf8a923597132790196 6e82ba9dc1045863cfb048e823c69c9e6feb2446c40e4f6a2b7d428c4c3b5546 ff88fead78f8099ba03bd19dc4b402681a0e4143e7501da55758c92caaddb41f" common=385722961650458569 together="2.59s 20.64s" times="2.59s 3.778s 11.365s 17.946s 18.65s 18.669s 20.64s" release=6 final=0.1 searchable=yes
  script 6 collisions identity=6825455d1572ac516ef55600abe7913ab760b4d56bcf9cf157e8eefc29acfac3 space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 apps="carets hub graph" users="e19f0760282dd274ce09d7d98401a1f7afe3a1a1b28b88adfcda3be82c446ba6 10e93b03af9c0d5c5f7e88bbdb106ebe8c80331c1479cd525bf80f9d8c595dc1 3a10f127f9e0005197b8a12cc5064a326c008e833915ab66737736255a3f68d6 d3695ab291c703082e50d7883ce5ffcbddaa72c1439c2d6791a8e5502de9c7fb 0e3e1d051ddf2f480af4975589e3441f63e33acda6489bf8a923597132790196 6e82ba9dc1045863cfb048e823c69c9e6feb2446c40e4f6a2b7d428c4c3b5546 ff88fead78f8099ba03bd19dc4b402681a0e4143e7501da55758c92caaddb41f" common=385722961650458569 together="2.59s 20.64s" times="2.59s 4.069s 5.373s 6.201s 8.939s 9.58s 13.299s 17.866s 19.262s 20.64s" release=6 final=0.1 visitors="b6cc2ce0c52203a5be9dcbf20cfc0e489b4cc21c62edae1f398f90ac2664b42e 7fe815f8bd2a2880b0b896e509d6502478facf9bb865b62ee9094790da8205a9 e0684d73857aa17d336cbf3a62d3e9e7448425a86653cb889175d568552a8def a0648c12ac0c3d6fd7033db9aa353ff5912f7a9eb31d2b83af63aa3facc35282 8ccd6c4c16057f164444dc6b9e971a8b65a4d9312c0cab03fc842ed54dabf19a" searchable=yes
  script 13 collisions identity=82746820654d0ce7dbbc9485903cd7590d9a6d632ece1343e1589c324d3006b2 space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 apps="carets hub graph" users="e19f0760282dd274ce09d7d98401a1f7afe3a1a1b28b88adfcda3be82c446ba6 10e93b03af9c0d5c5f7e88bbdb106ebe8c80331c1479cd525bf80f9d8c595dc1 3a10f127f9e0005197b8a12cc5064a326c008e833915ab66737736255a3f68d6 d3695ab291c703082e50d7883ce5ffcbddaa72c1439c2d6791a8e5502de9c7fb 0e3e1d051ddf2f480af4975589e3441f63e33acda6489bf8a923597132790196 6e82ba9dc1045863cfb048e823c69c9e6feb2446c40e4f6a2b7d428c4c3b5546 ff88fead78f8099ba03bd19dc4b402681a0e4143e7501da55758c92caaddb41f" common=385722961650458569 together="2.59s 20.64s" times="2.59s 2.782s 4.244s 7.138s 11.339s 17.479s 20.64s 22.192s 22.952s" release=6 final=0.1 visitors="b6cc2ce0c52203a5be9dcbf20cfc0e489b4cc21c62edae1f398f90ac2664b42e 7fe815f8bd2a2880b0b896e509d6502478facf9bb865b62ee9094790da8205a9 e0684d73857aa17d336cbf3a62d3e9e7448425a86653cb889175d568552a8def a0648c12ac0c3d6fd7033db9aa353ff5912f7a9eb31d2b83af63aa3facc35282 8ccd6c4c16057f164444dc6b9e971a8b65a4d9312c0cab03fc842ed54dabf19a" searchable=yes
  script 11 apps identity=b6cc2ce0c52203a5be9dcbf20cfc0e489b4cc21c62edae1f398f90ac2664b42e space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 apps="invitations hub" role=owner others="10e93b03af9c0d5c5f7e88bbdb106ebe8c80331c1479cd525bf80f9d8c595dc1 3a10f127f9e0005197b8a12cc5064a326c008e833915ab66737736255a3f68d6 d3695ab291c703082e50d7883ce5ffcbddaa72c1439c2d6791a8e5502de9c7fb 0e3e1d051ddf2f480af4975589e3441f63e33acda6489bf8a923597132790196" first=true agents=false byzantine=false canaries=no times="2.522s 5.009s 5.544s 9.267s 9.634s 10.978s 12.211s 12.958s 13.36s 13.934s 15.34s 16.406s 16.624s 16.732s 18.771s 20.678s 22.674s" final=0.5 erases=0.22 closes=0.2 tokens=yes searchable=yes
  script 2 apps identity=7fe815f8bd2a2880b0b896e509d6502478facf9bb865b62ee9094790da8205a9 space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 apps="invitations hub" role=member others="3a10f127f9e0005197b8a12cc5064a326c008e833915ab66737736255a3f68d6 d3695ab291c703082e50d7883ce5ffcbddaa72c1439c2d6791a8e5502de9c7fb 0e3e1d051ddf2f480af4975589e3441f63e33acda6489bf8a923597132790196 e19f0760282dd274ce09d7d98401a1f7afe3a1a1b28b88adfcda3be82c446ba6" first=false agents=false byzantine=false canaries=no times="2.29s 3.527s 4.497s 4.842s 8.623s 10.601s 11.089s 11.976s 15.6s 16.043s 19.066s 20.661s 21.854s 22.614s 23.618s" final=0.5 erases=0.22 closes=0.2 tokens=yes searchable=yes
  script 3 apps identity=e0684d73857aa17d336cbf3a62d3e9e7448425a86653cb889175d568552a8def space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 apps="invitations hub" role=member others="d3695ab291c703082e50d7883ce5ffcbddaa72c1439c2d6791a8e5502de9c7fb 0e3e1d051ddf2f480af4975589e3441f63e33acda6489bf8a923597132790196 e19f0760282dd274ce09d7d98401a1f7afe3a1a1b28b88adfcda3be82c446ba6 10e93b03af9c0d5c5f7e88bbdb106ebe8c80331c1479cd525bf80f9d8c595dc1" first=false agents=false byzantine=false canaries=no times="2.391s 3.492s 5.269s 6.095s 7.172s 9.545s 10.137s 10.477s 11.071s 11.401s 15.018s 16.92s 17.151s 17.468s 17.892s 18.001s 19.085s 19.533s 21.119s 22.28s" final=0.5 erases=0.22 closes=0.2 tokens=yes searchable=yes
  script 10 apps identity=a0648c12ac0c3d6fd7033db9aa353ff5912f7a9eb31d2b83af63aa3facc35282 space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 apps="invitations hub" role=member others="0e3e1d051ddf2f480af4975589e3441f63e33acda6489bf8a923597132790196 e19f0760282dd274ce09d7d98401a1f7afe3a1a1b28b88adfcda3be82c446ba6 10e93b03af9c0d5c5f7e88bbdb106ebe8c80331c1479cd525bf80f9d8c595dc1 3a10f127f9e0005197b8a12cc5064a326c008e833915ab66737736255a3f68d6" first=false agents=false byzantine=false canaries=no times="2.96s 3.302s 3.407s 3.584s 7.152s 7.376s 8.56s 9.371s 10.092s 10.276s 10.842s 13.19s 15.388s 15.59s 15.889s 16.572s 18.673s 18.848s 20.311s 22.074s" final=0.5 erases=0.22 closes=0.2 tokens=yes searchable=yes
  script 1 apps identity=8ccd6c4c16057f164444dc6b9e971a8b65a4d9312c0cab03fc842ed54dabf19a space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 apps="invitations hub" role=admin others="e19f0760282dd274ce09d7d98401a1f7afe3a1a1b28b88adfcda3be82c446ba6 10e93b03af9c0d5c5f7e88bbdb106ebe8c80331c1479cd525bf80f9d8c595dc1 3a10f127f9e0005197b8a12cc5064a326c008e833915ab66737736255a3f68d6 d3695ab291c703082e50d7883ce5ffcbddaa72c1439c2d6791a8e5502de9c7fb" first=false agents=false byzantine=false canaries=no times="3.606s 6.775s 6.869s 11.113s 12.65s 12.896s 13.052s 13.406s 16.316s 17.371s" final=0.5 erases=0.22 closes=0.2 tokens=yes searchable=yes
  script 11 finality identity=b6cc2ce0c52203a5be9dcbf20cfc0e489b4cc21c62edae1f398f90ac2664b42e space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 times="10.203s 13.906s 14.402s 18.477s 19.41s" searchable=yes
  script 2 finality identity=7fe815f8bd2a2880b0b896e509d6502478facf9bb865b62ee9094790da8205a9 space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 times="5.082s 8.417s" searchable=yes
  script 3 finality identity=e0684d73857aa17d336cbf3a62d3e9e7448425a86653cb889175d568552a8def space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 times="5.105s 9.417s 9.427s 10.305s" searchable=yes
  script 10 finality identity=a0648c12ac0c3d6fd7033db9aa353ff5912f7a9eb31d2b83af63aa3facc35282 space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 times="2.1s 3.547s 8.796s 13.439s" searchable=yes
  script 1 finality identity=8ccd6c4c16057f164444dc6b9e971a8b65a4d9312c0cab03fc842ed54dabf19a space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 times="11.51s 12.021s 18.808s" searchable=yes
  script 11 membership identity=b6cc2ce0c52203a5be9dcbf20cfc0e489b4cc21c62edae1f398f90ac2664b42e space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 do=appoint whom=0e3e1d051ddf2f480af4975589e3441f63e33acda6489bf8a923597132790196 times="6.895s 7.595s 8.295s 8.995s 9.695s 10.395s" searchable=yes
  script 11 membership identity=b6cc2ce0c52203a5be9dcbf20cfc0e489b4cc21c62edae1f398f90ac2664b42e space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 do=resign whom=e19f0760282dd274ce09d7d98401a1f7afe3a1a1b28b88adfcda3be82c446ba6 times="19.414s 20.114s 20.814s 21.514s 22.214s 22.914s" searchable=yes
  script 11 races identity=b6cc2ce0c52203a5be9dcbf20cfc0e489b4cc21c62edae1f398f90ac2664b42e space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 release=6 within=5ms spare=19.2s peers="2 3 10 1" devices="" times="2.045s 6.073s 13.38s 17.075s 22.33s" searchable=yes
  script 2 races identity=7fe815f8bd2a2880b0b896e509d6502478facf9bb865b62ee9094790da8205a9 space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 release=6 within=5ms spare=19.2s peers="3 10 1 11" devices="" times=8.065s searchable=yes
  script 3 races identity=e0684d73857aa17d336cbf3a62d3e9e7448425a86653cb889175d568552a8def space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 release=6 within=5ms spare=19.2s peers="10 1 11 2" devices="" times="3.653s 9.405s 13.439s 17.061s" searchable=yes
  script 10 races identity=a0648c12ac0c3d6fd7033db9aa353ff5912f7a9eb31d2b83af63aa3facc35282 space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 release=6 within=5ms spare=19.2s peers="1 11 2 3" devices="" times="3.331s 10.3s 10.55s 17.499s 22.83s" searchable=yes
  script 1 races identity=8ccd6c4c16057f164444dc6b9e971a8b65a4d9312c0cab03fc842ed54dabf19a space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 release=6 within=5ms spare=19.2s peers="11 2 3 10" devices="" times="8.704s 12.034s" searchable=yes
  script 10 broadcasts identity=a0648c12ac0c3d6fd7033db9aa353ff5912f7a9eb31d2b83af63aa3facc35282 space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 times="8.17s 8.684s 9.198s 9.712s 10.226s 10.74s 11.254s 11.768s 12.282s 12.796s 13.31s 13.824s 14.338s 14.852s 15.366s 15.88s 16.394s 16.908s 17.422s 17.936s 18.45s 18.964s 19.478s 19.992s 20.506s 21.02s 21.534s" bytes=1185 searchable=yes
  script 2 broadcasts identity=7fe815f8bd2a2880b0b896e509d6502478facf9bb865b62ee9094790da8205a9 space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 times="8.17s 8.846s 9.015s 9.691s 9.86s 10.029s 10.536s 10.705s 11.043s 11.212s 11.55s 12.057s 12.395s 12.902s 13.24s 13.578s 13.916s 14.085s 14.254s 14.592s 14.761s 15.437s 15.606s 16.451s 16.62s 16.958s 17.296s 17.465s 17.634s 17.972s 18.31s 18.648s 18.986s 19.324s 21.014s 21.183s 21.69s 21.859s" bytes=6097 searchable=yes
  script 3 broadcasts identity=e0684d73857aa17d336cbf3a62d3e9e7448425a86653cb889175d568552a8def space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 times="8.339s 8.508s 8.677s 9.184s 9.353s 9.522s 10.198s 10.367s 10.874s 11.381s 11.719s 11.888s 12.226s 12.564s 12.733s 13.071s 13.409s 13.747s 14.423s 14.93s 15.099s 15.268s 15.775s 15.944s 16.113s 16.282s 16.789s 17.127s 17.803s 18.141s 18.479s 18.817s 19.155s 19.493s 19.662s 19.831s 20s 20.169s 20.338s 20.507s 20.676s 20.845s 21.352s 21.521s" bytes=6097 searchable=yes
  script 11 apps identity=b6cc2ce0c52203a5be9dcbf20cfc0e489b4cc21c62edae1f398f90ac2664b42e space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 apps=chat role=owner others=d3695ab291c703082e50d7883ce5ffcbddaa72c1439c2d6791a8e5502de9c7fb first=true agents=false byzantine=false canaries=no times="8.087s 11.047s 11.241s 11.844s 13.702s 16.142s 17.977s 23.762s" final=0.5 trash=0.1 erases=0.21 photos=0.5 tokens=yes searchable=yes
  script 10 apps identity=a0648c12ac0c3d6fd7033db9aa353ff5912f7a9eb31d2b83af63aa3facc35282 space=548d065d86dd4f21c5c6189e38441d85363ea56ae7678b3b843b51f88b3cbba2 apps=chat role=member others=e19f0760282dd274ce09d7d98401a1f7afe3a1a1b28b88adfcda3be82c446ba6 first=false agents=false byzantine=false canaries=no times="3.181s 6.513s 11.735s 13.253s 16.425s 17.126s 18.062s" final=0.5 trash=0.1 erases=0.21 photos=0.5 tokens=yes searchable=yes
  script 8 step name=number-1 times=18.928s space=project do=force_checkpoint with="{\"acks\":2,\"beacons\":[\"refuge\"]}" reply=any
  fault offline 8.17s 22.05s from=10 to=1-13
  fault power-loss 16s 16.02s hosts=5 lasting on=5
  fault clock-skew 11.415s 19.415s hosts=5 skew=6030h18m35.945341869s
# lgos-sim may replace this file unless you edit or rename it. Checksum: cabac9864822
