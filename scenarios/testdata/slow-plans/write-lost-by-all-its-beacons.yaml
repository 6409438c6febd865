# Three beacons are restored from backups just after a write of one of them became durable on the other two. No host has a copy any
# more, so the beacons cannot be blamed for lacking it (durability/beacon-repair).
lgos-sim-plan: 1
seed: 3313014276291644
luck: 1935680756043063
nodes: 14
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with durability/beacon-repair: host 8 kept space project on the beacons [5 9 10 13] despite its spares, and too few were up with all that was durable at 1m22.64s (want 4, got 0) (and 6 more)"
  nodes: 14
  duration: 30s
  sample: 7.5s
  network:
    kind: regions
    jitter: 0.03
    loss: 0.02
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    nat:
      port_restricted: 0.4
      symmetric: 0.4
      udp_blocked: 0.2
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
      all: true
      role: member
      device: fused
    - name: temps
      count: 2
      all: true
      role: member
      device: laptop
    - name: rival
      count: 1
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: rule-breaker
        app: hub
    - name: beacons
      count: 3
      all: true
      beacon: true
    - name: reserve
      count: 1
      all: true
      beacon: true
    - name: failing
      count: 1
      all: true
      beacon: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
  node:
    kernel: 6
    broadcast:
      timeout: 287ms
      batch: 314ms
      threshold: 1
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes durability fail
    - checker: durability
      why: shrunk to what makes durability fail
    - checker: linearizability
      why: shrunk to what makes durability fail
    - checker: gone
      why: shrunk to what makes durability fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
        - failing
      beacons: 4
      spares:
        - reserve
      silence: 6.36s
  charters:
    - space: project
      sealed: shared
      retention: 10m0s
    - space: lobby
      sealed: shared
      retention: 10m0s
plan: |
  calm 30s
  end 2m32.35024s
  sample 7.5s
  sample 15s
  sample 22.5s
  sample 30s
  sample 37.5s
  sample 45s
  sample 52.5s
  sample 1m0s
  sample 1m7.5s
  sample 1m15s
  sample 1m22.5s
  sample 1m30s
  sample 1m37.5s
  sample 1m45s
  sample 1m52.5s
  sample 2m0s
  sample 2m7.5s
  sample 2m15s
  sample 2m22.5s
  sample 2m30s
  script 7 apps identity=de7d0e7e90f659260ac0d624fe79aa18e015aadf5f0600335d12e5f9f8f59ac2 space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 apps="hub learn" role=member others="cf883266a3ecd3adafbf070df70670f1e8863911a3bc57476760ca19ce907bc3 1295e770adfaddb1dd5bee8641485ae27753ed3c0406f9bb250d9c21a794b603 dfca90612e1b40b2e2dd021b68d9b5e427a2264d390441e5a4d3de99e50a4229 46f07faaef8fd695eeaa7c90e55b3dbef9e523e003f5b3050024b4eccef3e8b4 7b02c9f927a4c0404e764d5b8a0c256bc0f272e0ecad4217b4b3b754f7a17cdb" first=false agents=false byzantine=false canaries=yes times="2.134s 7.261s 8.223s 8.286s 11.936s 12.772s 13.222s 14.3s 15.208s 18.034s 21.345s 22.355s 23.377s 24.569s 25.776s 26.583s 27.029s 29.389s" final=0.1 trash=0.26 erases=0.11 curates=0.15 tokens=yes searchable=yes
  script 11 apps identity=2cb47b4bc732a7a2dfc05246c965cebf3c37f0174fb22652d82ef6f82e43de83 space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 apps="hub learn" role=member others="1295e770adfaddb1dd5bee8641485ae27753ed3c0406f9bb250d9c21a794b603 dfca90612e1b40b2e2dd021b68d9b5e427a2264d390441e5a4d3de99e50a4229 46f07faaef8fd695eeaa7c90e55b3dbef9e523e003f5b3050024b4eccef3e8b4 7b02c9f927a4c0404e764d5b8a0c256bc0f272e0ecad4217b4b3b754f7a17cdb 76b6c5748fa5309e1e84e0996e6bd3a558c96dd9cb8e74fb730776274d32c7b9" first=false agents=false byzantine=false canaries=yes times="4.673s 7.184s 9.852s 10.475s 10.55s 11.49s 12.921s 13.086s 16.58s 18.159s 18.509s 18.768s 20.468s 23.018s 23.074s 26.892s 29.137s" final=0.1 trash=0.26 erases=0.11 curates=0.15 tokens=yes searchable=yes
  script 1 apps identity=0cd291902971a64871a57045def430c9937082e9c84b18cadc7d8e17813092bc space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 apps="hub learn" role=member others="dfca90612e1b40b2e2dd021b68d9b5e427a2264d390441e5a4d3de99e50a4229 46f07faaef8fd695eeaa7c90e55b3dbef9e523e003f5b3050024b4eccef3e8b4 7b02c9f927a4c0404e764d5b8a0c256bc0f272e0ecad4217b4b3b754f7a17cdb 76b6c5748fa5309e1e84e0996e6bd3a558c96dd9cb8e74fb730776274d32c7b9 cf883266a3ecd3adafbf070df70670f1e8863911a3bc57476760ca19ce907bc3" first=false agents=false byzantine=false canaries=yes times="4.248s 6.27s 9.243s 9.551s 10.001s 12.632s 15.61s 15.7s 16.957s 20.97s 21.633s 22.518s 24.995s 25.684s 26.475s 28.851s 29.229s 29.929s" final=0.1 trash=0.26 erases=0.11 curates=0.15 tokens=yes searchable=yes
  script 12 apps identity=f0370fc28a0b2083ad7a9b365473d10e6368d720e98f5dfa35e0bc242c689e2b space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 apps="hub learn" role=member others="46f07faaef8fd695eeaa7c90e55b3dbef9e523e003f5b3050024b4eccef3e8b4 7b02c9f927a4c0404e764d5b8a0c256bc0f272e0ecad4217b4b3b754f7a17cdb 76b6c5748fa5309e1e84e0996e6bd3a558c96dd9cb8e74fb730776274d32c7b9 cf883266a3ecd3adafbf070df70670f1e8863911a3bc57476760ca19ce907bc3 1295e770adfaddb1dd5bee8641485ae27753ed3c0406f9bb250d9c21a794b603" first=false agents=false byzantine=false canaries=yes times="3.618s 4.091s 4.228s 5.832s 6.771s 6.79s 7.165s 7.784s 10.731s 14.672s 15.321s 17.579s 18.205s 18.922s 21.224s 22.499s 23.983s 24.266s 25.088s 27.553s 28.412s 28.594s 28.773s" final=0.1 trash=0.26 erases=0.11 curates=0.15 tokens=yes searchable=yes
  script 4 apps identity=f53845ea6ec88e83254ad6038d82428d9553f34bd0b02d23211c50af54e558f5 space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 apps="hub learn" role=member others="7b02c9f927a4c0404e764d5b8a0c256bc0f272e0ecad4217b4b3b754f7a17cdb 76b6c5748fa5309e1e84e0996e6bd3a558c96dd9cb8e74fb730776274d32c7b9 cf883266a3ecd3adafbf070df70670f1e8863911a3bc57476760ca19ce907bc3 1295e770adfaddb1dd5bee8641485ae27753ed3c0406f9bb250d9c21a794b603 dfca90612e1b40b2e2dd021b68d9b5e427a2264d390441e5a4d3de99e50a4229" first=false agents=false byzantine=true canaries=yes times="2.312s 3.163s 8.243s 9.521s 12.129s 12.457s 12.996s 14.27s 16.206s 16.209s 17.961s 18.469s 21.097s 22.888s 25.298s 29.749s" final=0.1 trash=0.26 erases=0.11 curates=0.15 tokens=yes searchable=yes
  script 8 roles identity=743dc2498e89cb31df4d21c375466b51a0190617fc749c309f7a3f798f7a994c space=0e540cb0c95b2fd4d622050383bcf6fc0dcec8118d6a6c9c9b93c1baf876e359 do=revoke whom=dfca90612e1b40b2e2dd021b68d9b5e427a2264d390441e5a4d3de99e50a4229 was=member times=20.283s searchable=yes
  script 8 roles identity=743dc2498e89cb31df4d21c375466b51a0190617fc749c309f7a3f798f7a994c space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 do=revoke whom=1295e770adfaddb1dd5bee8641485ae27753ed3c0406f9bb250d9c21a794b603 was=member times=16.965s searchable=yes
  script 8 roles identity=743dc2498e89cb31df4d21c375466b51a0190617fc749c309f7a3f798f7a994c space=0e540cb0c95b2fd4d622050383bcf6fc0dcec8118d6a6c9c9b93c1baf876e359 do=grant whom=dfca90612e1b40b2e2dd021b68d9b5e427a2264d390441e5a4d3de99e50a4229 was=member times=28.652s searchable=yes
  script 8 roles identity=743dc2498e89cb31df4d21c375466b51a0190617fc749c309f7a3f798f7a994c space=0e540cb0c95b2fd4d622050383bcf6fc0dcec8118d6a6c9c9b93c1baf876e359 do=grant whom=1295e770adfaddb1dd5bee8641485ae27753ed3c0406f9bb250d9c21a794b603 was=member times=6.202s searchable=yes
  script 8 roles identity=743dc2498e89cb31df4d21c375466b51a0190617fc749c309f7a3f798f7a994c space=0e540cb0c95b2fd4d622050383bcf6fc0dcec8118d6a6c9c9b93c1baf876e359 do=revoke whom=dfca90612e1b40b2e2dd021b68d9b5e427a2264d390441e5a4d3de99e50a4229 was=member times=3.644s searchable=yes
  script 8 finality identity=743dc2498e89cb31df4d21c375466b51a0190617fc749c309f7a3f798f7a994c space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 times="2.831s 11.271s 21.538s" searchable=yes
  script 7 finality identity=de7d0e7e90f659260ac0d624fe79aa18e015aadf5f0600335d12e5f9f8f59ac2 space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 times="21.867s 27.803s" searchable=yes
  script 11 finality identity=2cb47b4bc732a7a2dfc05246c965cebf3c37f0174fb22652d82ef6f82e43de83 space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 times="20.211s 22.627s 24.838s" searchable=yes
  script 1 finality identity=0cd291902971a64871a57045def430c9937082e9c84b18cadc7d8e17813092bc space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 times="17.302s 18.358s" searchable=yes
  script 12 finality identity=f0370fc28a0b2083ad7a9b365473d10e6368d720e98f5dfa35e0bc242c689e2b space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 times="5.352s 19.235s" searchable=yes
  script 4 finality identity=f53845ea6ec88e83254ad6038d82428d9553f34bd0b02d23211c50af54e558f5 space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 times=29.187s searchable=yes
  script 8 finality identity=743dc2498e89cb31df4d21c375466b51a0190617fc749c309f7a3f798f7a994c space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 times="4s 6s 8s 10s 12s 14s 16s 18s 20s 22s 24s 26s 28s 30s" force=yes searchable=yes
  script 8 contests identity=743dc2498e89cb31df4d21c375466b51a0190617fc749c309f7a3f798f7a994c space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=setup times="8.255s 16.511s" searchable=yes
  script 8 contests identity=743dc2498e89cb31df4d21c375466b51a0190617fc749c309f7a3f798f7a994c space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=register times=25.768s searchable=yes
  script 7 contests identity=de7d0e7e90f659260ac0d624fe79aa18e015aadf5f0600335d12e5f9f8f59ac2 space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=register times=25.769s searchable=yes
  script 11 contests identity=2cb47b4bc732a7a2dfc05246c965cebf3c37f0174fb22652d82ef6f82e43de83 space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=register times=25.769s searchable=yes
  script 3 contests identity=5241f788e6145da774ba639dcadd822fe48a8df69c4482c8e7c848e51fca0e7a space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=register times=24.766s searchable=yes
  script 8 contests identity=743dc2498e89cb31df4d21c375466b51a0190617fc749c309f7a3f798f7a994c space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=values times=25.917s searchable=yes
  script 7 contests identity=de7d0e7e90f659260ac0d624fe79aa18e015aadf5f0600335d12e5f9f8f59ac2 space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=values times=25.917s searchable=yes
  script 11 contests identity=2cb47b4bc732a7a2dfc05246c965cebf3c37f0174fb22652d82ef6f82e43de83 space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=values times=25.917s searchable=yes
  script 3 contests identity=5241f788e6145da774ba639dcadd822fe48a8df69c4482c8e7c848e51fca0e7a space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=values times=24.916s searchable=yes
  script 8 contests identity=743dc2498e89cb31df4d21c375466b51a0190617fc749c309f7a3f798f7a994c space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=counter times=26.069s searchable=yes
  script 7 contests identity=de7d0e7e90f659260ac0d624fe79aa18e015aadf5f0600335d12e5f9f8f59ac2 space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=counter times=26.067s searchable=yes
  script 11 contests identity=2cb47b4bc732a7a2dfc05246c965cebf3c37f0174fb22652d82ef6f82e43de83 space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=counter times=26.067s searchable=yes
  script 3 contests identity=5241f788e6145da774ba639dcadd822fe48a8df69c4482c8e7c848e51fca0e7a space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=counter times=25.066s searchable=yes
  script 8 contests identity=743dc2498e89cb31df4d21c375466b51a0190617fc749c309f7a3f798f7a994c space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=set times=26.219s searchable=yes
  script 7 contests identity=de7d0e7e90f659260ac0d624fe79aa18e015aadf5f0600335d12e5f9f8f59ac2 space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=set times=26.217s searchable=yes
  script 11 contests identity=2cb47b4bc732a7a2dfc05246c965cebf3c37f0174fb22652d82ef6f82e43de83 space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=set times=26.217s searchable=yes
  script 3 contests identity=5241f788e6145da774ba639dcadd822fe48a8df69c4482c8e7c848e51fca0e7a space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=set times=25.216s searchable=yes
  script 8 contests identity=743dc2498e89cb31df4d21c375466b51a0190617fc749c309f7a3f798f7a994c space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=map times=26.368s searchable=yes
  script 7 contests identity=de7d0e7e90f659260ac0d624fe79aa18e015aadf5f0600335d12e5f9f8f59ac2 space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=map times=26.367s searchable=yes
  script 11 contests identity=2cb47b4bc732a7a2dfc05246c965cebf3c37f0174fb22652d82ef6f82e43de83 space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=map times=26.368s searchable=yes
  script 3 contests identity=5241f788e6145da774ba639dcadd822fe48a8df69c4482c8e7c848e51fca0e7a space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=map times=25.366s searchable=yes
  script 8 contests identity=743dc2498e89cb31df4d21c375466b51a0190617fc749c309f7a3f798f7a994c space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=text times=26.517s searchable=yes
  script 7 contests identity=de7d0e7e90f659260ac0d624fe79aa18e015aadf5f0600335d12e5f9f8f59ac2 space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=text times=26.518s searchable=yes
  script 11 contests identity=2cb47b4bc732a7a2dfc05246c965cebf3c37f0174fb22652d82ef6f82e43de83 space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=text times=26.517s searchable=yes
  script 3 contests identity=5241f788e6145da774ba639dcadd822fe48a8df69c4482c8e7c848e51fca0e7a space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=text times=25.516s searchable=yes
  script 8 contests identity=743dc2498e89cb31df4d21c375466b51a0190617fc749c309f7a3f798f7a994c space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=tree times=26.669s searchable=yes
  script 7 contests identity=de7d0e7e90f659260ac0d624fe79aa18e015aadf5f0600335d12e5f9f8f59ac2 space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=tree times=26.667s searchable=yes
  script 11 contests identity=2cb47b4bc732a7a2dfc05246c965cebf3c37f0174fb22652d82ef6f82e43de83 space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=tree times=26.668s searchable=yes
  script 3 contests identity=5241f788e6145da774ba639dcadd822fe48a8df69c4482c8e7c848e51fca0e7a space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=tree times=25.666s searchable=yes
  script 8 contests identity=743dc2498e89cb31df4d21c375466b51a0190617fc749c309f7a3f798f7a994c space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=list times=26.819s searchable=yes
  script 7 contests identity=de7d0e7e90f659260ac0d624fe79aa18e015aadf5f0600335d12e5f9f8f59ac2 space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=list times=26.817s searchable=yes
  script 11 contests identity=2cb47b4bc732a7a2dfc05246c965cebf3c37f0174fb22652d82ef6f82e43de83 space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=list times=26.819s searchable=yes
  script 3 contests identity=5241f788e6145da774ba639dcadd822fe48a8df69c4482c8e7c848e51fca0e7a space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 value=list times=26.816s searchable=yes
  script 8 roles identity=743dc2498e89cb31df4d21c375466b51a0190617fc749c309f7a3f798f7a994c space=5cd2b158993b1801a738aa5118178438fef9f7e6fadb671f5a4f50a2690ad1f2 do=revoke whom=1e2fa08c851f8d71b7158509f3950cc38901b341d4e8265778eb4c698a24a339 was=member times=27.116s searchable=yes
  fault power-loss 5.318s 30s hosts=13
  fault restored-disk 6.4728087s 6.6728087s hosts=5,9-10 backup=2.951s
