# A power loss takes relaxed commits while a launcher has started no node, so that no checker sees its event.
lgos-sim-plan: 1
seed: 795090596334313
nodes: 7
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with migration/operations-kept: the disk of host 3 lost operation 15799ad8f29a"
  nodes: 7
  duration: 40s
  sample: 10s
  network:
    kind: lognormal
    jitter: 0.38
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
    - name: latecomers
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
    fanout: 2
    rollback_window: 2.622s
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes migration fail
    - checker: kept
      why: shrunk to what makes migration fail
    - checker: migration
      why: shrunk to what makes migration fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  charters:
    - space: project
  rollout:
    groups:
      - deployed
    check: 1s
    publish:
      - at: 2.184s
        release: "6"
        percent: 100
      - at: 33.896s
        minimum: 6
        grace: 4.926s
plan: |
  calm 40s
  end 2m19.599699656s
  sample 10s
  sample 20s
  sample 30s
  sample 40s
  sample 50s
  sample 1m0s
  sample 1m10s
  sample 1m20s
  sample 1m30s
  sample 1m40s
  sample 1m50s
  sample 2m0s
  sample 2m10s
  script 6 apps identity=9e842323014e536ab31d2c67525aa8d34248223c56e51dfa3ae985806a9ea9f2 space=2ddb00e74389d7acf87ce24d89a83e7e9385a0dd5ac6c0e44154694f2235d93d apps=ingest role=owner others="6c2052ac39ad15f20efe401096efcaf105a194d08b4665b7439ba5dfccba0781 ad12d4fc0dbb8e7c4aeb139c2be055654d12f0358eb2bd50568fcbb8a3041786 1ff02ed210f52820016c87dc05641ded5e8b01d107b9b2681f7b3d91898203a4 73acc211dc5bc6eb5a0ab9725b9aeadc2a2308f710c6cb96c74263fcee99cffc 76a528853f8ced6c0ca46cc3dfc433326fdb967d1d428a90af977584fd7edb30 90b82573026deccffa35e79964a831d8fcedcfd44bc67405f4ad856db1f25463" first=true agents=true byzantine=false canaries=no times="5.223s 7.563s 7.754s 11.29s 14.931s 24.405s 35.701s 37.136s 39.835s" tokens=yes searchable=yes
  script 2 apps identity=78aad0b8d4f33e6b8a2ae1b190e033e8440b09c36eb96ac0910a74a36afd8e01 space=2ddb00e74389d7acf87ce24d89a83e7e9385a0dd5ac6c0e44154694f2235d93d apps=ingest role=member others="ad12d4fc0dbb8e7c4aeb139c2be055654d12f0358eb2bd50568fcbb8a3041786 1ff02ed210f52820016c87dc05641ded5e8b01d107b9b2681f7b3d91898203a4 73acc211dc5bc6eb5a0ab9725b9aeadc2a2308f710c6cb96c74263fcee99cffc 76a528853f8ced6c0ca46cc3dfc433326fdb967d1d428a90af977584fd7edb30 90b82573026deccffa35e79964a831d8fcedcfd44bc67405f4ad856db1f25463 9ca6adeb89c3842c88e851d870bbd9d295d597973a66187cb525be70c63b107e" first=false agents=true byzantine=false canaries=no times="3.279s 4.906s 5.01s 5.089s 16.432s 16.719s 23.067s 26.097s 27.519s 30.121s 39.546s" tokens=yes searchable=yes
  script 7 apps identity=e75ed9de7122feb2aec6a0531a9c521e4ded21c530e8d3ef75c6483252e85256 space=2ddb00e74389d7acf87ce24d89a83e7e9385a0dd5ac6c0e44154694f2235d93d apps=ingest role=member others="1ff02ed210f52820016c87dc05641ded5e8b01d107b9b2681f7b3d91898203a4 73acc211dc5bc6eb5a0ab9725b9aeadc2a2308f710c6cb96c74263fcee99cffc 76a528853f8ced6c0ca46cc3dfc433326fdb967d1d428a90af977584fd7edb30 90b82573026deccffa35e79964a831d8fcedcfd44bc67405f4ad856db1f25463 9ca6adeb89c3842c88e851d870bbd9d295d597973a66187cb525be70c63b107e 6c2052ac39ad15f20efe401096efcaf105a194d08b4665b7439ba5dfccba0781" first=false agents=true byzantine=false canaries=no times="3.89s 5.738s 7.015s 8.804s 13.839s 17.288s 21.218s 27.041s 31.715s 38.069s" tokens=yes searchable=yes
  script 1 apps identity=26dc63c6a53e46626b6f6101b698430a2d93d1a2a52a4c42bf5805601931e8c1 space=2ddb00e74389d7acf87ce24d89a83e7e9385a0dd5ac6c0e44154694f2235d93d apps=ingest role=member others="73acc211dc5bc6eb5a0ab9725b9aeadc2a2308f710c6cb96c74263fcee99cffc 76a528853f8ced6c0ca46cc3dfc433326fdb967d1d428a90af977584fd7edb30 90b82573026deccffa35e79964a831d8fcedcfd44bc67405f4ad856db1f25463 9ca6adeb89c3842c88e851d870bbd9d295d597973a66187cb525be70c63b107e 6c2052ac39ad15f20efe401096efcaf105a194d08b4665b7439ba5dfccba0781 ad12d4fc0dbb8e7c4aeb139c2be055654d12f0358eb2bd50568fcbb8a3041786" first=false agents=true byzantine=false canaries=no times="2.866s 11.788s 13.355s 19.167s 25.208s 28.252s 31.064s 31.271s 34.146s" tokens=yes searchable=yes
  script 3 apps identity=f367f1fdbbaf53310bd6ab345b11f22774b157764568f7bfbc21188b656aa127 space=2ddb00e74389d7acf87ce24d89a83e7e9385a0dd5ac6c0e44154694f2235d93d apps=ingest role=member others="76a528853f8ced6c0ca46cc3dfc433326fdb967d1d428a90af977584fd7edb30 90b82573026deccffa35e79964a831d8fcedcfd44bc67405f4ad856db1f25463 9ca6adeb89c3842c88e851d870bbd9d295d597973a66187cb525be70c63b107e 6c2052ac39ad15f20efe401096efcaf105a194d08b4665b7439ba5dfccba0781 ad12d4fc0dbb8e7c4aeb139c2be055654d12f0358eb2bd50568fcbb8a3041786 1ff02ed210f52820016c87dc05641ded5e8b01d107b9b2681f7b3d91898203a4" first=false agents=true byzantine=false canaries=no times="24.134s 28.559s 35.362s 36.436s" tokens=yes searchable=yes
  script 4 apps identity=f0c9f8a361a959afa87ec0a843decaf60b2ff34bc984456780cc15d45d8a773c space=2ddb00e74389d7acf87ce24d89a83e7e9385a0dd5ac6c0e44154694f2235d93d apps=ingest role=member others="90b82573026deccffa35e79964a831d8fcedcfd44bc67405f4ad856db1f25463 9ca6adeb89c3842c88e851d870bbd9d295d597973a66187cb525be70c63b107e 6c2052ac39ad15f20efe401096efcaf105a194d08b4665b7439ba5dfccba0781 ad12d4fc0dbb8e7c4aeb139c2be055654d12f0358eb2bd50568fcbb8a3041786 1ff02ed210f52820016c87dc05641ded5e8b01d107b9b2681f7b3d91898203a4 73acc211dc5bc6eb5a0ab9725b9aeadc2a2308f710c6cb96c74263fcee99cffc" first=false agents=true byzantine=false canaries=no times="5.389s 14.716s 16.935s 23.152s 24.709s 31.3s" tokens=yes searchable=yes
  script 5 apps identity=ef99c7d57c3344caa5f87929ea36d4d91782ccce08dfda9ceac55f8d5d577479 space=2ddb00e74389d7acf87ce24d89a83e7e9385a0dd5ac6c0e44154694f2235d93d apps=ingest role=member others="9ca6adeb89c3842c88e851d870bbd9d295d597973a66187cb525be70c63b107e 6c2052ac39ad15f20efe401096efcaf105a194d08b4665b7439ba5dfccba0781 ad12d4fc0dbb8e7c4aeb139c2be055654d12f0358eb2bd50568fcbb8a3041786 1ff02ed210f52820016c87dc05641ded5e8b01d107b9b2681f7b3d91898203a4 73acc211dc5bc6eb5a0ab9725b9aeadc2a2308f710c6cb96c74263fcee99cffc 76a528853f8ced6c0ca46cc3dfc433326fdb967d1d428a90af977584fd7edb30" first=false agents=true byzantine=false canaries=no times="4.276s 11.348s 11.704s 20.294s 21.585s 23.276s 32.648s 34.269s 37.424s" tokens=yes searchable=yes
  script 6 races identity=9e842323014e536ab31d2c67525aa8d34248223c56e51dfa3ae985806a9ea9f2 space=2ddb00e74389d7acf87ce24d89a83e7e9385a0dd5ac6c0e44154694f2235d93d release=6 within=5ms spare=32s peers="2 7 1 3 4 5" devices="" times="3.768s 24.017s 25.095s 25.559s 27.559s" searchable=yes
  script 2 races identity=78aad0b8d4f33e6b8a2ae1b190e033e8440b09c36eb96ac0910a74a36afd8e01 space=2ddb00e74389d7acf87ce24d89a83e7e9385a0dd5ac6c0e44154694f2235d93d release=6 within=5ms spare=32s peers="7 1 3 4 5 6" devices="" times=13.024s searchable=yes
  script 7 races identity=e75ed9de7122feb2aec6a0531a9c521e4ded21c530e8d3ef75c6483252e85256 space=2ddb00e74389d7acf87ce24d89a83e7e9385a0dd5ac6c0e44154694f2235d93d release=6 within=5ms spare=32s peers="1 3 4 5 6 2" devices="" times=21.328s searchable=yes
  script 1 races identity=26dc63c6a53e46626b6f6101b698430a2d93d1a2a52a4c42bf5805601931e8c1 space=2ddb00e74389d7acf87ce24d89a83e7e9385a0dd5ac6c0e44154694f2235d93d release=6 within=5ms spare=32s peers="3 4 5 6 2 7" devices="" times="" searchable=yes
  script 3 races identity=f367f1fdbbaf53310bd6ab345b11f22774b157764568f7bfbc21188b656aa127 space=2ddb00e74389d7acf87ce24d89a83e7e9385a0dd5ac6c0e44154694f2235d93d release=4 within=5ms spare=32s peers="4 5 6 2 7 1" devices="" times="24.953s 36.533s 39.348s" searchable=yes
  script 4 races identity=f0c9f8a361a959afa87ec0a843decaf60b2ff34bc984456780cc15d45d8a773c space=2ddb00e74389d7acf87ce24d89a83e7e9385a0dd5ac6c0e44154694f2235d93d release=4 within=5ms spare=32s peers="5 6 2 7 1 3" devices="" times="4.032s 4.971s 18.823s 36.569s" searchable=yes
  script 5 races identity=ef99c7d57c3344caa5f87929ea36d4d91782ccce08dfda9ceac55f8d5d577479 space=2ddb00e74389d7acf87ce24d89a83e7e9385a0dd5ac6c0e44154694f2235d93d release=4 within=5ms spare=32s peers="6 2 7 1 3 4" devices="" times="7.78s 13.413s 22.351s 23.37s" searchable=yes
  fault power-loss 11.655929841s 11.838950275s hosts=3-5
  fault newer-disk 7.8s 14.952s hosts=3-5
# lgos-sim may replace this file unless you edit or rename it. Checksum: 6ec1ecefe900
