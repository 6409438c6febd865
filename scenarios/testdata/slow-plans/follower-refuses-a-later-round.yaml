# A backlog goes to one beacon first. Another is sent only a later round, and refuses it for lack of its ancestors. The earlier
# rounds must then go to that beacon too, or each waits for the other (durability/eventual-durability).
lgos-sim-plan: 1
seed: 2673560703227307
nodes: 10
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with durability/eventual-durability: operation 448a8a537784 (graph.edit), which host 5 saved at 18.30112223s, never became durable; the deadline was 2m20.7015s, after all faults (and 9 more; also violated: liveness property durability/durable-share)"
  nodes: 10
  duration: 20s
  sample: 5s
  network:
    kind: fixed
    latency: 81ms
    jitter: 0.06
    loss: 0.02
    duplicate: 0.03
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
      device: laptop
    - name: travellers
      count: 2
      all: true
      role: member
      device: laptop
      up: 1 Mbit/s
      down: 256 kbit/s
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: beacons
      count: 3
      all: true
      beacon: true
  node:
    kernel: 6
    fanout: 6
    strategy: flood
    broadcast:
      timeout: 622ms
      batch: 101ms
    page: 16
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
      beacons: 3
  charters:
    - space: project
      sealed: shared
      version: 2
plan: |
  calm 20s
  end 2m21.7485s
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
  sample 1m45s
  sample 1m50s
  sample 1m55s
  sample 2m0s
  sample 2m5s
  sample 2m10s
  sample 2m15s
  sample 2m20s
  script 10 collisions identity=33f3b9c825257808c5aee06cb13d0251c1eb98b5389bddb4ccc4661523b32921 space=8c3a738ca9fea0ad7ab97f732241e5babe805749d4b2495ce0c75c1d0deaed11 apps="media erasure goals" users="fb0d5ac56374c5c179198b55de312d13092f466b7704acd292ac93a6d7c3bb05 439448b7550be078d645be1c69ba4efe3d4dab7304ff720750274b223b1d38b8 bd9242d8c25827cdbc6a63823581db8e21c44710250f2a111b9c2b5d398fcc6c 641b13e2ec1c5ed303ff6b20dae8b513caeff45e4af94929a169223960870e17 bf46beb020a7e702c121e8ca2ebf30c6fa5961cb73a95072483e4cabbec39718 000dd02b00c361c2eccb69cda4b6d92046cc2da3411b23147f04f9cdc200b9f6 a26a5d319ba17170ac5374b7488aafce121f9481cd0500a92896408d156ec9df" common=12274131605909299869 together=15.043s times="2.677s 13.455s 14.479s 15.043s 16.503s 17.378s 18.658s" release=6 final=0.1 searchable=yes
  script 4 collisions identity=11c184ee321f2183c185f7b4e77caab4775bac59e62e19c19f00b9208a168f0b space=8c3a738ca9fea0ad7ab97f732241e5babe805749d4b2495ce0c75c1d0deaed11 apps="media erasure goals" users="fb0d5ac56374c5c179198b55de312d13092f466b7704acd292ac93a6d7c3bb05 439448b7550be078d645be1c69ba4efe3d4dab7304ff720750274b223b1d38b8 bd9242d8c25827cdbc6a63823581db8e21c44710250f2a111b9c2b5d398fcc6c 641b13e2ec1c5ed303ff6b20dae8b513caeff45e4af94929a169223960870e17 bf46beb020a7e702c121e8ca2ebf30c6fa5961cb73a95072483e4cabbec39718 000dd02b00c361c2eccb69cda4b6d92046cc2da3411b23147f04f9cdc200b9f6 a26a5d319ba17170ac5374b7488aafce121f9481cd0500a92896408d156ec9df" common=12274131605909299869 together=15.043s times="2.073s 7.69s 9.453s 11.796s 15.043s" release=6 final=0.1 searchable=yes
  script 7 collisions identity=64da4fe4b39bfcefaee405f9c5432f76b208ba31ee9dd9e371d56e607b0df7e9 space=8c3a738ca9fea0ad7ab97f732241e5babe805749d4b2495ce0c75c1d0deaed11 apps="media erasure goals" users="fb0d5ac56374c5c179198b55de312d13092f466b7704acd292ac93a6d7c3bb05 439448b7550be078d645be1c69ba4efe3d4dab7304ff720750274b223b1d38b8 bd9242d8c25827cdbc6a63823581db8e21c44710250f2a111b9c2b5d398fcc6c 641b13e2ec1c5ed303ff6b20dae8b513caeff45e4af94929a169223960870e17 bf46beb020a7e702c121e8ca2ebf30c6fa5961cb73a95072483e4cabbec39718 000dd02b00c361c2eccb69cda4b6d92046cc2da3411b23147f04f9cdc200b9f6 a26a5d319ba17170ac5374b7488aafce121f9481cd0500a92896408d156ec9df" common=12274131605909299869 together=15.043s times="9.913s 13.64s 15.043s" release=6 final=0.1 searchable=yes
  script 5 collisions identity=023cb66d8600919e32384615c6541584ae918278e95d07c71f88a845e81280d0 space=8c3a738ca9fea0ad7ab97f732241e5babe805749d4b2495ce0c75c1d0deaed11 apps="media erasure goals" users="fb0d5ac56374c5c179198b55de312d13092f466b7704acd292ac93a6d7c3bb05 439448b7550be078d645be1c69ba4efe3d4dab7304ff720750274b223b1d38b8 bd9242d8c25827cdbc6a63823581db8e21c44710250f2a111b9c2b5d398fcc6c 641b13e2ec1c5ed303ff6b20dae8b513caeff45e4af94929a169223960870e17 bf46beb020a7e702c121e8ca2ebf30c6fa5961cb73a95072483e4cabbec39718 000dd02b00c361c2eccb69cda4b6d92046cc2da3411b23147f04f9cdc200b9f6 a26a5d319ba17170ac5374b7488aafce121f9481cd0500a92896408d156ec9df" common=12274131605909299869 together=15.043s times="5.627s 5.888s 6.934s 8.587s 15.043s 16.442s" release=6 final=0.1 searchable=yes
  script 8 collisions identity=c210e7b8c48944ca15c909090e5dd11665087f2565370d69865431da4d1f477d space=8c3a738ca9fea0ad7ab97f732241e5babe805749d4b2495ce0c75c1d0deaed11 apps="media erasure goals" users="fb0d5ac56374c5c179198b55de312d13092f466b7704acd292ac93a6d7c3bb05 439448b7550be078d645be1c69ba4efe3d4dab7304ff720750274b223b1d38b8 bd9242d8c25827cdbc6a63823581db8e21c44710250f2a111b9c2b5d398fcc6c 641b13e2ec1c5ed303ff6b20dae8b513caeff45e4af94929a169223960870e17 bf46beb020a7e702c121e8ca2ebf30c6fa5961cb73a95072483e4cabbec39718 000dd02b00c361c2eccb69cda4b6d92046cc2da3411b23147f04f9cdc200b9f6 a26a5d319ba17170ac5374b7488aafce121f9481cd0500a92896408d156ec9df" common=12274131605909299869 together=15.043s times="5.634s 6.314s 7.788s 9.022s 10.295s 15.043s 16.56s" release=6 final=0.1 searchable=yes
  script 1 collisions identity=899f3661f8c48e284aa74e8a43e73d7e05ad0393376847ef1e1e9ce1feea6063 space=8c3a738ca9fea0ad7ab97f732241e5babe805749d4b2495ce0c75c1d0deaed11 apps="media erasure goals" users="fb0d5ac56374c5c179198b55de312d13092f466b7704acd292ac93a6d7c3bb05 439448b7550be078d645be1c69ba4efe3d4dab7304ff720750274b223b1d38b8 bd9242d8c25827cdbc6a63823581db8e21c44710250f2a111b9c2b5d398fcc6c 641b13e2ec1c5ed303ff6b20dae8b513caeff45e4af94929a169223960870e17 bf46beb020a7e702c121e8ca2ebf30c6fa5961cb73a95072483e4cabbec39718 000dd02b00c361c2eccb69cda4b6d92046cc2da3411b23147f04f9cdc200b9f6 a26a5d319ba17170ac5374b7488aafce121f9481cd0500a92896408d156ec9df" common=12274131605909299869 together=15.043s times="7.292s 9.521s 13.792s 15.043s" release=6 final=0.1 visitors="33f3b9c825257808c5aee06cb13d0251c1eb98b5389bddb4ccc4661523b32921 11c184ee321f2183c185f7b4e77caab4775bac59e62e19c19f00b9208a168f0b 64da4fe4b39bfcefaee405f9c5432f76b208ba31ee9dd9e371d56e607b0df7e9 023cb66d8600919e32384615c6541584ae918278e95d07c71f88a845e81280d0 c210e7b8c48944ca15c909090e5dd11665087f2565370d69865431da4d1f477d" searchable=yes
  script 6 collisions identity=d6f286297892572dd042158d9af7cf96296583260c19dd896cd01642516fe0f7 space=8c3a738ca9fea0ad7ab97f732241e5babe805749d4b2495ce0c75c1d0deaed11 apps="media erasure goals" users="fb0d5ac56374c5c179198b55de312d13092f466b7704acd292ac93a6d7c3bb05 439448b7550be078d645be1c69ba4efe3d4dab7304ff720750274b223b1d38b8 bd9242d8c25827cdbc6a63823581db8e21c44710250f2a111b9c2b5d398fcc6c 641b13e2ec1c5ed303ff6b20dae8b513caeff45e4af94929a169223960870e17 bf46beb020a7e702c121e8ca2ebf30c6fa5961cb73a95072483e4cabbec39718 000dd02b00c361c2eccb69cda4b6d92046cc2da3411b23147f04f9cdc200b9f6 a26a5d319ba17170ac5374b7488aafce121f9481cd0500a92896408d156ec9df" common=12274131605909299869 together=15.043s times="3.293s 4.058s 7.443s 15.043s 16.265s" release=6 final=0.1 visitors="33f3b9c825257808c5aee06cb13d0251c1eb98b5389bddb4ccc4661523b32921 11c184ee321f2183c185f7b4e77caab4775bac59e62e19c19f00b9208a168f0b 64da4fe4b39bfcefaee405f9c5432f76b208ba31ee9dd9e371d56e607b0df7e9 023cb66d8600919e32384615c6541584ae918278e95d07c71f88a845e81280d0 c210e7b8c48944ca15c909090e5dd11665087f2565370d69865431da4d1f477d" searchable=yes
  script 10 chat identity=33f3b9c825257808c5aee06cb13d0251c1eb98b5389bddb4ccc4661523b32921 space=8c3a738ca9fea0ad7ab97f732241e5babe805749d4b2495ce0c75c1d0deaed11 opens=1 reacts=true watch=yes times="15.363s 19.495s" canaries=yes final=0.5 searchable=yes
  script 4 chat identity=11c184ee321f2183c185f7b4e77caab4775bac59e62e19c19f00b9208a168f0b space=8c3a738ca9fea0ad7ab97f732241e5babe805749d4b2495ce0c75c1d0deaed11 opens=1 reacts=true watch=yes times="4.052s 5.592s 18.897s" canaries=yes final=0.5 searchable=yes
  script 7 chat identity=64da4fe4b39bfcefaee405f9c5432f76b208ba31ee9dd9e371d56e607b0df7e9 space=8c3a738ca9fea0ad7ab97f732241e5babe805749d4b2495ce0c75c1d0deaed11 opens=0 reacts=true watch=yes times="2.941s 4.398s 5.501s 10.839s 10.885s 14.659s" canaries=yes final=0.5 searchable=yes
  script 5 chat identity=023cb66d8600919e32384615c6541584ae918278e95d07c71f88a845e81280d0 space=8c3a738ca9fea0ad7ab97f732241e5babe805749d4b2495ce0c75c1d0deaed11 opens=0 reacts=true watch=yes times=10.168s canaries=yes final=0.5 searchable=yes
  script 8 chat identity=c210e7b8c48944ca15c909090e5dd11665087f2565370d69865431da4d1f477d space=8c3a738ca9fea0ad7ab97f732241e5babe805749d4b2495ce0c75c1d0deaed11 opens=0 reacts=true watch=yes times="5.002s 13.566s 18.29s 19.892s" canaries=yes final=0.5 searchable=yes
  script 10 upgrade identity=33f3b9c825257808c5aee06cb13d0251c1eb98b5389bddb4ccc4661523b32921 space=8c3a738ca9fea0ad7ab97f732241e5babe805749d4b2495ce0c75c1d0deaed11 times="10.48s 11.48s 12.48s 13.48s 14.48s 15.48s 16.48s 17.48s 18.48s 19.48s" retention_ms=15000 searchable=yes
  script 10 races identity=33f3b9c825257808c5aee06cb13d0251c1eb98b5389bddb4ccc4661523b32921 space=8c3a738ca9fea0ad7ab97f732241e5babe805749d4b2495ce0c75c1d0deaed11 release=6 within=5ms spare=16s peers="4 7 5 8" devices="" times="18.321s 18.434s" searchable=yes
  script 4 races identity=11c184ee321f2183c185f7b4e77caab4775bac59e62e19c19f00b9208a168f0b space=8c3a738ca9fea0ad7ab97f732241e5babe805749d4b2495ce0c75c1d0deaed11 release=6 within=5ms spare=16s peers="7 5 8 10" devices="" times="3.122s 4.942s 7.351s 10.591s 15.151s 19.444s" searchable=yes
  script 7 races identity=64da4fe4b39bfcefaee405f9c5432f76b208ba31ee9dd9e371d56e607b0df7e9 space=8c3a738ca9fea0ad7ab97f732241e5babe805749d4b2495ce0c75c1d0deaed11 release=6 within=5ms spare=16s peers="5 8 10 4" devices="" times="2.481s 7.822s 8.706s 10.461s" searchable=yes
  script 5 races identity=023cb66d8600919e32384615c6541584ae918278e95d07c71f88a845e81280d0 space=8c3a738ca9fea0ad7ab97f732241e5babe805749d4b2495ce0c75c1d0deaed11 release=6 within=5ms spare=16s peers="8 10 4 7" devices="" times="5.903s 8.744s" searchable=yes
  script 8 races identity=c210e7b8c48944ca15c909090e5dd11665087f2565370d69865431da4d1f477d space=8c3a738ca9fea0ad7ab97f732241e5babe805749d4b2495ce0c75c1d0deaed11 release=6 within=5ms spare=16s peers="10 4 7 5" devices="" times="10.009s 17.162s 17.288s" searchable=yes
  script 5 broadcasts identity=023cb66d8600919e32384615c6541584ae918278e95d07c71f88a845e81280d0 space=8c3a738ca9fea0ad7ab97f732241e5babe805749d4b2495ce0c75c1d0deaed11 times="13.783s 13.865s 13.947s 14.029s 14.193s 14.275s 14.357s 14.439s 14.603s 14.849s 14.931s 15.095s 15.177s 15.341s 15.669s 15.833s 16.161s 16.325s 16.407s 16.571s 16.653s 16.735s 16.817s 16.899s 16.981s 17.145s 17.227s 17.637s 17.883s 18.047s 18.129s 18.211s 18.293s 18.457s 18.539s 18.621s 18.703s" bytes=7936 searchable=yes
  script 8 broadcasts identity=c210e7b8c48944ca15c909090e5dd11665087f2565370d69865431da4d1f477d space=8c3a738ca9fea0ad7ab97f732241e5babe805749d4b2495ce0c75c1d0deaed11 times="14.111s 14.521s 14.685s 14.767s 15.013s 15.259s 15.423s 15.505s 15.587s 15.751s 15.915s 15.997s 16.079s 16.243s 16.489s 17.063s 17.309s 17.391s 17.473s 17.555s 17.719s 17.801s 17.965s 18.375s 18.785s 18.867s" bytes=7936 searchable=yes
  script 4 broadcasts identity=11c184ee321f2183c185f7b4e77caab4775bac59e62e19c19f00b9208a168f0b space=8c3a738ca9fea0ad7ab97f732241e5babe805749d4b2495ce0c75c1d0deaed11 times="13.846s 13.909s 14.098s 14.224s 14.35s 14.413s 14.476s 14.539s 14.602s 14.791s 14.854s 15.043s 15.169s 15.232s 15.295s 15.484s 15.547s 15.61s 15.736s 15.862s 15.988s 16.051s 16.24s 16.303s 16.492s 16.555s 16.618s 16.681s 16.744s 16.87s 17.122s 17.311s 17.5s 17.752s 18.319s 18.382s 18.445s 18.571s 18.697s 18.76s 18.886s" bytes=3121 searchable=yes
  script 7 broadcasts identity=64da4fe4b39bfcefaee405f9c5432f76b208ba31ee9dd9e371d56e607b0df7e9 space=8c3a738ca9fea0ad7ab97f732241e5babe805749d4b2495ce0c75c1d0deaed11 times="13.783s 13.972s 14.035s 14.161s 14.287s 14.665s 14.728s 14.917s 14.98s 15.106s 15.358s 15.421s 15.673s 15.799s 15.925s 16.114s 16.177s 16.366s 16.429s 16.807s 16.933s 16.996s 17.059s 17.185s 17.248s 17.374s 17.437s 17.563s 17.626s 17.689s 17.815s 17.878s 17.941s 18.004s 18.067s 18.13s 18.193s 18.256s 18.508s 18.634s 18.823s" bytes=3121 searchable=yes
  fault tab-crash 6.799137539s 8.314514048s hosts=1
  fault tab-crash 7.632031668s 8.736947681s hosts=3
  fault tab-crash 6.587064273s 8.872312736s hosts=6
  fault stalled-disk 5s 16.029s hosts=4,9-10
  fault partial-partition 12.713s 14.846s from=1,5 to=6-7,9-10
  fault offline 13.783s 18.953s from=5,8 to=1-10
