# A host gets an erased copy of a document before the deletion of its paragraphs, and shows them empty.
lgos-sim-plan: 1
seed: 2560595538404048
nodes: 7
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with intent/untouched-blocks: host 4 shows \"\" in a paragraph that had \"𢴣𣕈𡚵\", and that nobody edited (and 13 more)"
  nodes: 7
  duration: 26s
  sample: 6.5s
  network:
    kind: regions
    jitter: 0.16
    loss: 0.02
    congestion: true
    transport: webrtc
    tab_timeout: 3s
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
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: beacons
      count: 1
      all: true
      beacon: true
  node:
    kernel: 6
    fanout: 2
    strategy: gossipsub
    limits:
      journal_waiting: 1
      broadcast_announcements: 4
      quorum_writes: 2
      tasks_kept: 2
  durable: 1e-12
  waive:
    - checker: linearizability
      why: shrunk to what makes intent fail
    - checker: intent
      why: shrunk to what makes intent fail
  tail: 4m0s
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      retention: 15s
plan: |
  calm 26s
  end 4m26s
  sample 6.5s
  sample 13s
  sample 19.5s
  sample 26s
  sample 32.5s
  sample 39s
  sample 45.5s
  sample 52s
  sample 58.5s
  sample 1m5s
  sample 1m11.5s
  sample 1m18s
  sample 1m24.5s
  sample 1m31s
  sample 1m37.5s
  sample 1m44s
  sample 1m50.5s
  sample 1m58.17608s
  sample 2m4.67608s
  sample 2m17.67608s
  sample 2m43.67608s
  sample 3m35.67608s
  script 2 tasks identity=76c591c2e12a2e2d6bcb90931cfc817e0f8001898818a66bd56c235d746f7a51 space=aedd91b5ff563ae81b6748d19ad1cbcab679ac21ca3a076444791e5d8445e170 role=worker validator=yes once=yes times=2.521s searchable=yes
  script 4 tasks identity=92c3352cf6eeec29e1805de4093494a121c613ac2c28d390f16105b362e6dec7 space=aedd91b5ff563ae81b6748d19ad1cbcab679ac21ca3a076444791e5d8445e170 role=worker battery=60 once=yes times="2.724s 14.34s" searchable=yes
  script 4 tasks identity=92c3352cf6eeec29e1805de4093494a121c613ac2c28d390f16105b362e6dec7 space=aedd91b5ff563ae81b6748d19ad1cbcab679ac21ca3a076444791e5d8445e170 role=power times="2.685s 6.849s 9.035s 11.501s 13.646s 16.544s 18.239s 21.176s 24.632s" searchable=yes
  script 5 tasks identity=add1a0018243f851f99ce7cf4b2fd477496edf5c6e4268c3aca5e913ed3fd09a space=aedd91b5ff563ae81b6748d19ad1cbcab679ac21ca3a076444791e5d8445e170 role=worker battery=60 once=yes times="2.694s 21.049s 21.795s" searchable=yes
  script 5 tasks identity=add1a0018243f851f99ce7cf4b2fd477496edf5c6e4268c3aca5e913ed3fd09a space=aedd91b5ff563ae81b6748d19ad1cbcab679ac21ca3a076444791e5d8445e170 role=power times="3.715s 7.447s 9.443s 11.985s 15.605s 17.901s 19.727s 22.558s 25.969s" searchable=yes
  script 6 tasks identity=dc2e69267acc974a6dfe10e8b7ea50587182fced693e3055c3f08f568e675fde space=aedd91b5ff563ae81b6748d19ad1cbcab679ac21ca3a076444791e5d8445e170 role=worker battery=60 once=yes times=1.613s searchable=yes
  script 6 tasks identity=dc2e69267acc974a6dfe10e8b7ea50587182fced693e3055c3f08f568e675fde space=aedd91b5ff563ae81b6748d19ad1cbcab679ac21ca3a076444791e5d8445e170 role=power times="3.502s 7.687s 9.327s 13.564s 15.124s 17.303s 19.925s 22.197s" searchable=yes
  script 7 tasks identity=7dc75fad7e1f54435c53bf1f5be3c3acb52bf35a9cb5190c7fa146a208988823 space=aedd91b5ff563ae81b6748d19ad1cbcab679ac21ca3a076444791e5d8445e170 role=worker battery=60 once=yes times="1.979s 15.682s 16.035s" searchable=yes
  script 7 tasks identity=7dc75fad7e1f54435c53bf1f5be3c3acb52bf35a9cb5190c7fa146a208988823 space=aedd91b5ff563ae81b6748d19ad1cbcab679ac21ca3a076444791e5d8445e170 role=power times="4.67s 7.35s 9.581s 11.519s 13.457s 15.345s 19.59s 22.605s" searchable=yes
  script 3 tasks identity=1ee9f8eecd6319ddb47675a01f9945b9286610be86d3e037c23bfe403a2b62b5 space=aedd91b5ff563ae81b6748d19ad1cbcab679ac21ca3a076444791e5d8445e170 role=requester seed=934b46e04838b47a kernels=analyze_task_groups size=16 verify="spot-check quorum bisection" priorities="9 4" deadline=60000 lease=3000 linked=0.62 times="7.876s 8.885s 8.886s 8.893s 8.913s 9.663s 9.677s 9.678s 9.679s 12.706s 12.711s 12.718s 12.721s 13.28s 13.281s 13.282s 13.283s 15.406s 15.407s 15.408s 15.409s" searchable=yes
  script 3 apps identity=1ee9f8eecd6319ddb47675a01f9945b9286610be86d3e037c23bfe403a2b62b5 space=aedd91b5ff563ae81b6748d19ad1cbcab679ac21ca3a076444791e5d8445e170 apps="goals messenger messenger" role=owner others="8ac435b6bd6b7622f4424fac67518eca4dd0f7da9859b3327cf5f7139b07b2ec a66a9b3bc68b439e61836a902d8e234af1265bc5198b981a2eb9a88d752cf351 b2b2075144298912fdcb38f9044ef5c641573540eac0162893c73f6012a7e017 dc7e61059d68d725af9e9c5344ade072fa418af0c444b04ad039b7f50c027115" first=true agents=false byzantine=false canaries=no times="3.202s 3.595s 4.772s 5.241s 5.659s 6.421s 6.964s 8.295s 8.446s 9.349s 10.75s 11.51s 12.429s 12.555s 12.743s 13.244s 13.612s 14.33s 14.978s 18.54s 19.616s 21.349s 22.304s 23.067s 24.941s 25.711s" final=0.5 trash=0.31 erases=0.16 curates=0.15 assigns=0.15 tokens=yes searchable=yes
  script 4 apps identity=92c3352cf6eeec29e1805de4093494a121c613ac2c28d390f16105b362e6dec7 space=aedd91b5ff563ae81b6748d19ad1cbcab679ac21ca3a076444791e5d8445e170 apps="goals messenger messenger" role=member others="a66a9b3bc68b439e61836a902d8e234af1265bc5198b981a2eb9a88d752cf351 b2b2075144298912fdcb38f9044ef5c641573540eac0162893c73f6012a7e017 dc7e61059d68d725af9e9c5344ade072fa418af0c444b04ad039b7f50c027115 66ca3dc88a8da3ef91a110ee248e2dbb53084b366fbc53209bb29575981dfaca" first=false agents=false byzantine=false canaries=no times="2.849s 3.675s 4.228s 5.714s 6.679s 6.746s 8.546s 8.892s 8.966s 9.462s 10.144s 10.665s 11.506s 13.332s 14.806s 15.176s 15.584s 16.335s 17.506s 18.273s 20.254s 20.839s 21.704s 22.251s 23.208s 24.047s 24.249s 24.838s" final=0.5 trash=0.31 erases=0.16 curates=0.15 assigns=0.15 tokens=yes searchable=yes
  script 5 apps identity=add1a0018243f851f99ce7cf4b2fd477496edf5c6e4268c3aca5e913ed3fd09a space=aedd91b5ff563ae81b6748d19ad1cbcab679ac21ca3a076444791e5d8445e170 apps="goals messenger messenger" role=member others="b2b2075144298912fdcb38f9044ef5c641573540eac0162893c73f6012a7e017 dc7e61059d68d725af9e9c5344ade072fa418af0c444b04ad039b7f50c027115 66ca3dc88a8da3ef91a110ee248e2dbb53084b366fbc53209bb29575981dfaca 8ac435b6bd6b7622f4424fac67518eca4dd0f7da9859b3327cf5f7139b07b2ec" first=false agents=false byzantine=false canaries=no times="2.416s 3.261s 4.484s 4.571s 4.576s 5.133s 5.846s 6.325s 6.822s 8.349s 8.41s 9.886s 9.947s 10.195s 11.059s 11.781s 12.028s 12.167s 14.901s 16.43s 18.719s 19.42s 19.586s 21.567s 22.723s" final=0.5 trash=0.31 erases=0.16 curates=0.15 assigns=0.15 tokens=yes searchable=yes
  script 6 apps identity=dc2e69267acc974a6dfe10e8b7ea50587182fced693e3055c3f08f568e675fde space=aedd91b5ff563ae81b6748d19ad1cbcab679ac21ca3a076444791e5d8445e170 apps="goals messenger messenger" role=member others="dc7e61059d68d725af9e9c5344ade072fa418af0c444b04ad039b7f50c027115 66ca3dc88a8da3ef91a110ee248e2dbb53084b366fbc53209bb29575981dfaca 8ac435b6bd6b7622f4424fac67518eca4dd0f7da9859b3327cf5f7139b07b2ec a66a9b3bc68b439e61836a902d8e234af1265bc5198b981a2eb9a88d752cf351" first=false agents=false byzantine=false canaries=no times="2.745s 3.175s 4.345s 4.45s 5.273s 6.781s 8.035s 10.09s 11.236s 11.679s 14.011s 14.279s 14.868s 15.337s 15.446s 16.43s 16.953s 17.088s 19.479s 20.099s 20.393s 20.581s 21.596s 21.599s 21.706s 21.805s 22.179s 22.512s 22.555s 22.614s 23.814s 24.294s 24.52s" final=0.5 trash=0.31 erases=0.16 curates=0.15 assigns=0.15 tokens=yes searchable=yes
  script 7 apps identity=7dc75fad7e1f54435c53bf1f5be3c3acb52bf35a9cb5190c7fa146a208988823 space=aedd91b5ff563ae81b6748d19ad1cbcab679ac21ca3a076444791e5d8445e170 apps="goals messenger messenger" role=member others="66ca3dc88a8da3ef91a110ee248e2dbb53084b366fbc53209bb29575981dfaca 8ac435b6bd6b7622f4424fac67518eca4dd0f7da9859b3327cf5f7139b07b2ec a66a9b3bc68b439e61836a902d8e234af1265bc5198b981a2eb9a88d752cf351 b2b2075144298912fdcb38f9044ef5c641573540eac0162893c73f6012a7e017" first=false agents=false byzantine=false canaries=no times="2.579s 2.724s 3.833s 5.209s 5.446s 5.876s 7.592s 8.632s 9.237s 9.249s 9.622s 10.415s 10.493s 12.091s 12.092s 14.009s 15.779s 17.083s 18.426s 19.208s 20.078s 20.097s 21.227s 21.345s 21.653s 22.401s 23.473s 24.96s 25.83s" final=0.5 trash=0.31 erases=0.16 curates=0.15 assigns=0.15 tokens=yes searchable=yes
  script 3 coediting identity=1ee9f8eecd6319ddb47675a01f9945b9286610be86d3e037c23bfe403a2b62b5 space=aedd91b5ff563ae81b6748d19ad1cbcab679ac21ca3a076444791e5d8445e170 role=owner first=true byzantine=false canaries=no times="2.756s 7.429s 9.924s 11.472s" moves="" searchable=yes
  script 4 coediting identity=92c3352cf6eeec29e1805de4093494a121c613ac2c28d390f16105b362e6dec7 space=aedd91b5ff563ae81b6748d19ad1cbcab679ac21ca3a076444791e5d8445e170 role=member first=false byzantine=false canaries=no times="3.102s 3.541s 4.473s 5.848s 6.424s 6.819s 7.319s 7.478s 7.812s 9.935s 10.351s 13.346s 15.061s 15.31s 15.674s 19.976s 19.976s 22.617s 23.42s 24.535s 25.727s 25.962s" moves="" searchable=yes
  script 5 coediting identity=add1a0018243f851f99ce7cf4b2fd477496edf5c6e4268c3aca5e913ed3fd09a space=aedd91b5ff563ae81b6748d19ad1cbcab679ac21ca3a076444791e5d8445e170 role=member first=false byzantine=false canaries=no times="3.639s 4.625s 6.759s 8.555s 8.713s 10.958s 12.919s 14.85s 15.264s 19.322s 19.728s 19.834s 22.961s" moves="" searchable=yes
  script 6 coediting identity=dc2e69267acc974a6dfe10e8b7ea50587182fced693e3055c3f08f568e675fde space=aedd91b5ff563ae81b6748d19ad1cbcab679ac21ca3a076444791e5d8445e170 role=member first=false byzantine=false canaries=no times="2.664s 3.797s 11.386s 12.283s 12.776s 12.826s 13.293s 16.683s 21.712s 21.821s 24.452s 24.997s 25.585s" moves="" searchable=yes
  script 7 coediting identity=7dc75fad7e1f54435c53bf1f5be3c3acb52bf35a9cb5190c7fa146a208988823 space=aedd91b5ff563ae81b6748d19ad1cbcab679ac21ca3a076444791e5d8445e170 role=member first=false byzantine=false canaries=no times="3.753s 4.778s 7.808s 8.192s 15.973s 21.161s 22.159s 23.807s 24.697s" moves="" searchable=yes
  fault offline 648ms 11.914s from=4-7 to=1-7
  fault offline 330ms 12.267s from=3 to=1-7
  fault full-disk 919ms 11.933s hosts=1 reported=true
# lgos-sim may replace this file unless you edit or rename it. Checksum: 663f78b42274
