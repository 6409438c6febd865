lgos-sim-plan: 1
seed: 1091271980871870
nodes: 11
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with confidentiality/key-rotation: host 9 sealed operation 6dc2d6b1aa89 (delete_document) under epoch 2e25328ddb40, whose key 1f4d151c45f2 holds through operation 291b4e7bed27 without a role (and 1 more)"
  nodes: 11
  duration: 1m32.484s
  sample: 5.5s
  network:
    kind: regions
    jitter: 0.31
    loss: 0.02
    congestion: true
    transport: webrtc
    nat:
      full_cone: 0.2
      restricted: 0.2
      port_restricted: 0.3
      symmetric: 0.2
      udp_blocked: 0.1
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
      device: fused
    - name: movers
      count: 1
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      role: admin
      device: laptop
      liar:
        kind: usurper
    - name: beacons
      count: 2
      all: true
      beacon: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
    - name: outside-beacon
      count: 1
      all: true
      beacon: true
    - name: outsider
      count: 1
      all: true
      role: member
      device: fused
  node:
    kernel: 6
    page: 16
    limits:
      journal_refused: 2
      reconcile_wanted: 1
      replica_debts: 1
      quorum_writes: 1
  durable: 1e-12
  waive:
    - checker: confidentiality
      why: shrunk to what makes confidentiality fail
    - checker: compute
      why: shrunk to what makes confidentiality fail
    - checker: linearizability
      why: shrunk to what makes confidentiality fail
    - checker: agents
      why: shrunk to what makes confidentiality fail
  tail: 4m0s
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - outside-beacon
        - beacons
      beacons: 3
  charters:
    - space: project
      resolver: seniority
      delegation: true
      sealed: joined
      retention: 15s
plan: |
  calm 1m32.484s
  end 5m40.57512s
  sample 5.5s
  sample 11s
  sample 16.5s
  sample 22s
  sample 27.5s
  sample 38.5s
  sample 1m0.5s
  sample 1m26.984s
  sample 1m32.484s
  sample 1m37.984s
  sample 1m43.484s
  sample 1m48.984s
  sample 1m54.484s
  sample 1m59.984s
  sample 2m5.484s
  sample 2m10.984s
  sample 2m16.484s
  sample 2m21.984s
  sample 2m27.484s
  sample 2m32.984s
  sample 2m38.484s
  sample 2m43.984s
  sample 2m49.484s
  sample 2m54.984s
  sample 3m0.484s
  sample 3m5.984s
  sample 3m11.484s
  sample 3m16.984s
  sample 3m22.484s
  sample 3m27.984s
  sample 3m33.484s
  sample 3m38.984s
  sample 3m44.484s
  sample 3m49.984s
  sample 3m55.484s
  sample 4m0.984s
  sample 4m6.484s
  sample 4m11.984s
  sample 4m17.484s
  sample 4m22.984s
  sample 4m28.484s
  sample 4m33.984s
  sample 4m39.484s
  sample 4m44.984s
  sample 4m50.484s
  sample 4m55.984s
  sample 5m1.484s
  sample 5m6.984s
  sample 5m12.484s
  sample 5m17.984s
  sample 5m23.484s
  sample 5m28.984s
  sample 5m34.484s
  sample 5m39.984s
  script 4 roles identity=0c4275995818c32dd761d2c5a403998ff503ad178dccb8eafac1c89f3e2ca9ce space=20e7f11a2c12f9f4884b74e138dfb0e0f2758334f0063717d366b21148f380d6 do=view_invalidated whom=4f5de07bc4ee17a1105484333458134bfd615b3fbd3f13028346dfae73c5c806 was=admin times=2s beyond=yes searchable=yes
  script 10 roles identity=bef9f2d03912b74e3cf3ea3530ca91aba7a31326eb148f0ccc40ff7795c22e0c space=20e7f11a2c12f9f4884b74e138dfb0e0f2758334f0063717d366b21148f380d6 do=revoke whom=4f5de07bc4ee17a1105484333458134bfd615b3fbd3f13028346dfae73c5c806 was=admin times=15.309s searchable=yes
  script 10 roles identity=bef9f2d03912b74e3cf3ea3530ca91aba7a31326eb148f0ccc40ff7795c22e0c space=20e7f11a2c12f9f4884b74e138dfb0e0f2758334f0063717d366b21148f380d6 do=revoke whom=4f5de07bc4ee17a1105484333458134bfd615b3fbd3f13028346dfae73c5c806 was=admin times=2.426s searchable=yes
  script 10 roles identity=bef9f2d03912b74e3cf3ea3530ca91aba7a31326eb148f0ccc40ff7795c22e0c space=20e7f11a2c12f9f4884b74e138dfb0e0f2758334f0063717d366b21148f380d6 do=revoke whom=4f5de07bc4ee17a1105484333458134bfd615b3fbd3f13028346dfae73c5c806 was=admin times=1m30.398s searchable=yes
  script 10 roles identity=bef9f2d03912b74e3cf3ea3530ca91aba7a31326eb148f0ccc40ff7795c22e0c space=20e7f11a2c12f9f4884b74e138dfb0e0f2758334f0063717d366b21148f380d6 do=revoke whom=4f5de07bc4ee17a1105484333458134bfd615b3fbd3f13028346dfae73c5c806 was=admin times=15.156s searchable=yes
  script 10 turnover identity=bef9f2d03912b74e3cf3ea3530ca91aba7a31326eb148f0ccc40ff7795c22e0c space=20e7f11a2c12f9f4884b74e138dfb0e0f2758334f0063717d366b21148f380d6 role=owner others="82d34032472ec16cbc8d3522ac1ac1f915ea2909a08a35a0eab3fabca6552584 c58c2444b7a319229655d7b522b4a25214851237fe4a2f01162e8e81d5a053a3 b7c675e498b441fe34a5bc46be9be3eb9d8d567d9b909e939f9ff67ebd08f534 1f4d151c45f270c6dd4b3fc1ad227215d5203205f0e527380bf249f3a4d3fddc" moving=1f4d151c45f270c6dd4b3fc1ad227215d5203205f0e527380bf249f3a4d3fddc links="" device=false agents=false tokens=yes times="4.381s 6.425s 7.005s 7.08s 8.508s 8.644s 9.904s 10.374s 10.819s 10.842s 10.915s 11.006s 12.103s 13.022s 14.213s 16.494s 1m27.105s 1m27.238s 1m27.807s 1m28.373s 1m28.437s 1m28.656s 1m28.789s 1m29.328s 1m29.573s 1m30.451s 1m32.339s" final=1 leave=final searchable=yes
  script 5 turnover identity=1e886e770277daceb9a962017a5822f8db6258e9225a0d64b7da987e01ecf106 space=20e7f11a2c12f9f4884b74e138dfb0e0f2758334f0063717d366b21148f380d6 role=member others="df3c83f201b9aa346107a84421f161d53481d830a7fe3cc66c008eb7931304da c58c2444b7a319229655d7b522b4a25214851237fe4a2f01162e8e81d5a053a3 b7c675e498b441fe34a5bc46be9be3eb9d8d567d9b909e939f9ff67ebd08f534 1f4d151c45f270c6dd4b3fc1ad227215d5203205f0e527380bf249f3a4d3fddc" moving=1f4d151c45f270c6dd4b3fc1ad227215d5203205f0e527380bf249f3a4d3fddc links="" device=false agents=false tokens=yes times="2.26s 3.784s 4.482s 4.604s 4.972s 5.258s 5.357s 7.744s 7.864s 8.104s 11.625s 11.911s 13.184s 13.9s 1m28.09s 1m29.238s" final=1 leave=final searchable=yes
  script 9 turnover identity=ca808b71d98fcf629c4580d91fb80692a14bbd2fde53af75260c11c6373447ca space=20e7f11a2c12f9f4884b74e138dfb0e0f2758334f0063717d366b21148f380d6 role=member others="df3c83f201b9aa346107a84421f161d53481d830a7fe3cc66c008eb7931304da 82d34032472ec16cbc8d3522ac1ac1f915ea2909a08a35a0eab3fabca6552584 b7c675e498b441fe34a5bc46be9be3eb9d8d567d9b909e939f9ff67ebd08f534 1f4d151c45f270c6dd4b3fc1ad227215d5203205f0e527380bf249f3a4d3fddc" moving=1f4d151c45f270c6dd4b3fc1ad227215d5203205f0e527380bf249f3a4d3fddc links="" device=false agents=false tokens=yes times="2.913s 3.169s 3.396s 3.93s 4.952s 5.612s 7.727s 8.517s 8.713s 8.814s 10.919s 11.464s 11.861s 13.044s 13.919s 14.803s 15.397s 16.427s 1m29.097s 1m29.147s 1m29.629s 1m30.49s 1m32.231s 1m32.335s" final=1 leave=final searchable=yes
  script 7 turnover identity=a9b390d06d3acf106847ad11b0dc9300b909022fe0f3b841196f6ea12eed4496 space=20e7f11a2c12f9f4884b74e138dfb0e0f2758334f0063717d366b21148f380d6 role=member others="df3c83f201b9aa346107a84421f161d53481d830a7fe3cc66c008eb7931304da 82d34032472ec16cbc8d3522ac1ac1f915ea2909a08a35a0eab3fabca6552584 c58c2444b7a319229655d7b522b4a25214851237fe4a2f01162e8e81d5a053a3 1f4d151c45f270c6dd4b3fc1ad227215d5203205f0e527380bf249f3a4d3fddc" moving=1f4d151c45f270c6dd4b3fc1ad227215d5203205f0e527380bf249f3a4d3fddc links="" device=false agents=false tokens=yes times="2.161s 2.479s 2.633s 3.645s 4.942s 5.285s 5.901s 6.099s 6.605s 6.64s 7.079s 7.698s 7.873s 7.992s 8.217s 9.171s 10.286s 10.925s 12.875s 13.837s 14.991s 15.115s 15.617s 15.917s 1m27.752s 1m27.919s 1m29.401s 1m30.006s 1m30.228s 1m30.299s 1m32.26s" final=1 leave=final searchable=yes
  script 1 turnover identity=37192e77eda5f2d735260f6282d5bf5c53e9d8c285a742d110fa1c073788fb8a space=20e7f11a2c12f9f4884b74e138dfb0e0f2758334f0063717d366b21148f380d6 role=member others="df3c83f201b9aa346107a84421f161d53481d830a7fe3cc66c008eb7931304da 82d34032472ec16cbc8d3522ac1ac1f915ea2909a08a35a0eab3fabca6552584 c58c2444b7a319229655d7b522b4a25214851237fe4a2f01162e8e81d5a053a3 b7c675e498b441fe34a5bc46be9be3eb9d8d567d9b909e939f9ff67ebd08f534" moving=1f4d151c45f270c6dd4b3fc1ad227215d5203205f0e527380bf249f3a4d3fddc links="" device=false agents=false tokens=yes times="3.109s 4.243s 4.795s 5.108s 5.115s 5.12s 5.486s 6.849s 7.138s 7.331s 8.708s 9.349s 10.972s 11.504s 13.558s 15.212s 15.366s 16.411s 1m30.215s 1m30.894s 1m31.425s" final=1 leave=final searchable=yes
  script 10 clumsy identity=bef9f2d03912b74e3cf3ea3530ca91aba7a31326eb148f0ccc40ff7795c22e0c space=20e7f11a2c12f9f4884b74e138dfb0e0f2758334f0063717d366b21148f380d6 watches=257 times="5.169s 9.282s 11.659s 15.331s 1m30.351s 1m31.813s 1m32.43s" searchable=yes
  script 5 clumsy identity=1e886e770277daceb9a962017a5822f8db6258e9225a0d64b7da987e01ecf106 space=20e7f11a2c12f9f4884b74e138dfb0e0f2758334f0063717d366b21148f380d6 watches=0 times="5.051s 7.506s 7.957s 8.171s 8.871s 12.115s" searchable=yes
  script 9 clumsy identity=ca808b71d98fcf629c4580d91fb80692a14bbd2fde53af75260c11c6373447ca space=20e7f11a2c12f9f4884b74e138dfb0e0f2758334f0063717d366b21148f380d6 watches=0 times="4.931s 6.056s 8.453s 9.852s 1m27.405s 1m28.228s 1m31.412s 1m31.542s" searchable=yes
  script 7 clumsy identity=a9b390d06d3acf106847ad11b0dc9300b909022fe0f3b841196f6ea12eed4496 space=20e7f11a2c12f9f4884b74e138dfb0e0f2758334f0063717d366b21148f380d6 watches=0 times="3.699s 4.313s 4.743s 6.215s 14.994s 1m29.959s" searchable=yes
  script 10 apps identity=bef9f2d03912b74e3cf3ea3530ca91aba7a31326eb148f0ccc40ff7795c22e0c space=20e7f11a2c12f9f4884b74e138dfb0e0f2758334f0063717d366b21148f380d6 apps="invitations ingest" role=owner others="82d34032472ec16cbc8d3522ac1ac1f915ea2909a08a35a0eab3fabca6552584 c58c2444b7a319229655d7b522b4a25214851237fe4a2f01162e8e81d5a053a3 b7c675e498b441fe34a5bc46be9be3eb9d8d567d9b909e939f9ff67ebd08f534" first=true agents=true byzantine=false canaries=yes times="2.236s 3.958s 5.51s 5.574s 5.864s 6.145s 6.856s 8.346s 9.315s 9.352s 9.475s 9.687s 11.026s 11.057s 12.089s 13.295s 13.359s 15.517s 16.051s 16.158s 16.421s 1m27.134s 1m28.827s 1m31.233s" final=0.5 trash=0.18 erases=0.22 curates=0.15 tokens=yes searchable=yes
  script 5 apps identity=1e886e770277daceb9a962017a5822f8db6258e9225a0d64b7da987e01ecf106 space=20e7f11a2c12f9f4884b74e138dfb0e0f2758334f0063717d366b21148f380d6 apps="invitations ingest" role=member others="c58c2444b7a319229655d7b522b4a25214851237fe4a2f01162e8e81d5a053a3 b7c675e498b441fe34a5bc46be9be3eb9d8d567d9b909e939f9ff67ebd08f534 df3c83f201b9aa346107a84421f161d53481d830a7fe3cc66c008eb7931304da" first=false agents=true byzantine=false canaries=yes times="2.938s 3.892s 4.02s 4.237s 4.728s 4.97s 5.846s 7.473s 8.656s 9.416s 9.536s 9.733s 10.013s 10.693s 10.958s 11.253s 11.64s 11.666s 12.305s 13.019s 13.265s 14.459s 1m27.853s 1m28.507s 1m28.766s 1m28.962s 1m29.796s 1m29.975s 1m30.208s 1m30.388s 1m31.674s" final=0.5 trash=0.18 erases=0.22 curates=0.15 tokens=yes searchable=yes
  script 9 apps identity=ca808b71d98fcf629c4580d91fb80692a14bbd2fde53af75260c11c6373447ca space=20e7f11a2c12f9f4884b74e138dfb0e0f2758334f0063717d366b21148f380d6 apps="invitations ingest" role=member others="b7c675e498b441fe34a5bc46be9be3eb9d8d567d9b909e939f9ff67ebd08f534 df3c83f201b9aa346107a84421f161d53481d830a7fe3cc66c008eb7931304da 82d34032472ec16cbc8d3522ac1ac1f915ea2909a08a35a0eab3fabca6552584" first=false agents=true byzantine=false canaries=yes times="2.013s 4.06s 4.163s 4.319s 7.473s 8.134s 9.364s 10.171s 11.374s 11.38s 11.447s 11.929s 11.938s 13.189s 14.201s 14.257s 14.291s 14.377s 15.204s 15.984s 1m27.359s 1m27.671s 1m27.788s 1m28.056s 1m29.013s 1m29.999s 1m30.177s 1m30.839s 1m30.871s 1m31.096s 1m31.571s 1m32.083s" final=0.5 trash=0.18 erases=0.22 curates=0.15 tokens=yes searchable=yes
  script 7 apps identity=a9b390d06d3acf106847ad11b0dc9300b909022fe0f3b841196f6ea12eed4496 space=20e7f11a2c12f9f4884b74e138dfb0e0f2758334f0063717d366b21148f380d6 apps="invitations ingest" role=member others="df3c83f201b9aa346107a84421f161d53481d830a7fe3cc66c008eb7931304da 82d34032472ec16cbc8d3522ac1ac1f915ea2909a08a35a0eab3fabca6552584 c58c2444b7a319229655d7b522b4a25214851237fe4a2f01162e8e81d5a053a3" first=false agents=true byzantine=false canaries=yes times="3.236s 3.941s 4.473s 5.49s 6.613s 7.196s 7.274s 7.441s 7.731s 8.52s 10.242s 10.981s 12.431s 13.674s 13.753s 15.025s 16.379s 1m27.374s 1m28.022s 1m28.222s 1m29.502s 1m30.385s 1m30.952s 1m31.023s 1m31.529s 1m31.667s 1m31.938s 1m32.092s 1m32.326s" final=0.5 trash=0.18 erases=0.22 curates=0.15 tokens=yes searchable=yes
  script 10 races identity=bef9f2d03912b74e3cf3ea3530ca91aba7a31326eb148f0ccc40ff7795c22e0c space=20e7f11a2c12f9f4884b74e138dfb0e0f2758334f0063717d366b21148f380d6 release=6 within=5ms spare=1m28.084s peers="5 9 7" devices="" times="2.776s 3.792s 4.541s 6.109s 7.534s 8.069s 10.959s 15.419s 1m29.333s" searchable=yes
  script 5 races identity=1e886e770277daceb9a962017a5822f8db6258e9225a0d64b7da987e01ecf106 space=20e7f11a2c12f9f4884b74e138dfb0e0f2758334f0063717d366b21148f380d6 release=6 within=5ms spare=1m28.084s peers="9 7 10" devices="" times="2.028s 2.868s 4.518s 5.428s 7.772s 10.324s 12.916s 1m28.535s 1m29.61s" searchable=yes
  script 9 races identity=ca808b71d98fcf629c4580d91fb80692a14bbd2fde53af75260c11c6373447ca space=20e7f11a2c12f9f4884b74e138dfb0e0f2758334f0063717d366b21148f380d6 release=6 within=5ms spare=1m28.084s peers="7 10 5" devices="" times="7.177s 8.854s 10.47s 11.504s" searchable=yes
  script 7 races identity=a9b390d06d3acf106847ad11b0dc9300b909022fe0f3b841196f6ea12eed4496 space=20e7f11a2c12f9f4884b74e138dfb0e0f2758334f0063717d366b21148f380d6 release=6 within=5ms spare=1m28.084s peers="10 5 9" devices="" times="3.223s 3.622s 8.09s 12.38s 13.476s 1m28.201s" searchable=yes
  fault tab-crash 704ms 13.838s hosts=10 after commit nth=5 on=10 for=228.828199ms
  fault partition 7.316s 12.383s from=1 to=2-11
  fault full-disk 7.22s 1m32.201s hosts=3,11 reported=true
  fault partition 6.669s 1m27.984s from=10 to=1-9,11
