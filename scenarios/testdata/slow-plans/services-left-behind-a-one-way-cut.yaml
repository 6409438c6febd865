# A host hears offers while none of its packets get out. It cannot tell that from a queue, and leaves the signaling services.
lgos-sim-plan: 1
seed: 3994380257628993
nodes: 10
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 10
  duration: 22s
  sample: 5.5s
  network:
    kind: regions
    jitter: 0.21
    loss: 0.02
    bandwidth: true
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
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
      device: phone
    - name: liars
      count: 1
      all: true
      beacon: true
      liar:
        kind: amnesiac
    - name: beacons
      count: 3
      all: true
      beacon: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
    - name: outsider
      count: 1
      all: true
      role: member
      device: phone
  work:
    - kind: collisions
      groups:
        - owners
        - people
        - outsider
      apps:
        - graph
        - subscription
      operations: 64
      final: 0.5
    - kind: apps
      groups:
        - owners
        - people
        - outsider
      apps:
        - ingest
      operations: 56
      agents: true
      canaries: true
      erases: 0.1
      closes: 0.2
      curates: 0.15
      tokens: true
      final: 0.1
    - kind: races
      groups:
        - owners
        - people
        - outsider
      operations: 28
    - kind: apps
      groups:
        - owners
      apps:
        - invitations
      operations: 23
      trash: 0.32
      erases: 0.15
      final: 0.5
  faults:
    - kind: slow
      groups:
        - beacons
      begin: 6.706s
      end: 10.715s
      factor: 3.0
      extra: 356ms
      bandwidth: 2e+06
    - kind: partition
      share: 0.47
      begin: 15.572s
      end: 21.511s
    - kind: torn-step
      groups:
        - beacons
      begin: 4.597s
      end: 19.719s
      restart:
        least: 50ms
        most: 606ms
    - kind: one-way-cut
      groups:
        - outsider
      begin: 7.368s
      end: 22s
      lasting: true
    - kind: clock-skew
      groups:
        - liars
      begin: 2.533s
      end: 9.866333333s
      most: 10000h0m0s
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: compatibility
      why: a generated scenario need not give it anything to check
    - checker: policy
      why: a generated scenario need not give it anything to check
    - checker: agreement
      why: a generated scenario need not give it anything to check
    - checker: no-framing
      why: a generated scenario need not give it anything to check
    - checker: evidence
      why: a generated scenario need not give it anything to check
    - checker: confidentiality
      why: a generated scenario need not give it anything to check
    - checker: compute
      why: a generated scenario need not give it anything to check
    - checker: linearizability
      why: a generated scenario need not give it anything to check
    - checker: availability
      why: a generated scenario need not give it anything to check
    - checker: finality
      why: a generated scenario need not give it anything to check
    - checker: overlay
      why: a generated scenario need not give it anything to check
    - checker: eclipse
      why: a generated scenario need not give it anything to check
    - checker: conservation
      why: a generated scenario need not give it anything to check
    - checker: reconciliation
      why: a generated scenario need not give it anything to check
    - checker: bounds
      why: a generated scenario need not give it anything to check
    - checker: signaling
      why: a generated scenario need not give it anything to check
    - checker: rollout
      why: a generated scenario need not give it anything to check
    - checker: agents
      why: a generated scenario need not give it anything to check
    - checker: intent
      why: a generated scenario need not give it anything to check
    - checker: kept
      why: a generated scenario need not give it anything to check
    - checker: secret
      why: a generated scenario need not give it anything to check
    - checker: gone
      why: a generated scenario need not give it anything to check
    - checker: migration
      why: a generated scenario need not give it anything to check
    - checker: upgrade
      why: a generated scenario need not give it anything to check
    - checker: history
      why: a generated scenario need not give it anything to check
  durable_why: in so small a run, one restart of an author can cost most of the replies
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
        - liars
      beacons: 4
  charters:
    - space: project
      resolver: strong-removal
      delegation: true
      sealed: shared
      retention: 10m0s
    - space: lobby
      resolver: strong-removal
      delegation: true
      sealed: shared
      retention: 10m0s
plan: |
  calm 22s
  end 5m36.74752s
  sample 5.5s
  sample 11s
  sample 16.5s
  sample 22s
  sample 27.5s
  sample 33s
  sample 38.5s
  sample 44s
  sample 49.5s
  sample 55s
  sample 1m0.5s
  sample 1m6s
  sample 1m11.5s
  sample 1m17s
  sample 1m22.5s
  sample 1m28s
  sample 1m33.5s
  sample 1m39s
  sample 1m44.5s
  sample 1m50s
  sample 1m55.5s
  sample 2m1s
  sample 2m6.5s
  sample 2m12s
  sample 2m17.5s
  sample 2m23s
  sample 2m28.5s
  sample 2m34s
  sample 2m39.5s
  sample 2m45s
  sample 2m50.5s
  sample 2m56s
  sample 3m1.5s
  sample 3m7s
  sample 3m12.5s
  sample 3m18s
  sample 3m23.5s
  sample 3m29s
  sample 3m34.5s
  sample 3m40s
  sample 3m45.5s
  sample 3m51s
  sample 3m56.5s
  sample 4m2s
  sample 4m7.5s
  sample 4m13s
  sample 4m18.5s
  sample 4m24s
  sample 4m29.5s
  sample 4m35s
  sample 4m40.5s
  sample 4m46s
  sample 4m51.5s
  sample 4m57s
  sample 5m2.5s
  sample 5m8s
  sample 5m13.5s
  sample 5m19s
  sample 5m24.5s
  sample 5m30s
  sample 5m35.5s
  script 2 core-probe identity=41c1590796e871b1014c7d9f5a65b463afded065ade606ffc6aac570d2f60887 space=ab63b488cb2b71757d4b70c30d14210d01a7d7d2da18f25487081d976e9657f0 attach=true quorum=false
  script 3 core-probe identity=db86e743e6d7b3d05132fbe6de1e78ddc911c7562458d413c6ba9c39180eedb5 space=ab63b488cb2b71757d4b70c30d14210d01a7d7d2da18f25487081d976e9657f0 attach=true quorum=false
  script 4 core-probe identity=3199523662ec45e37ae1244ae6d85ef20bf780d9953b4a8c7b876e36fdf2652a space=ab63b488cb2b71757d4b70c30d14210d01a7d7d2da18f25487081d976e9657f0 attach=true quorum=false
  script 2 core-probe identity=41c1590796e871b1014c7d9f5a65b463afded065ade606ffc6aac570d2f60887 space=5612cc7bff72ae859ed9320e6abb60a8afc0f5bc3bfe1a3a352d0b9715f9706d attach=true quorum=false
  script 3 core-probe identity=db86e743e6d7b3d05132fbe6de1e78ddc911c7562458d413c6ba9c39180eedb5 space=5612cc7bff72ae859ed9320e6abb60a8afc0f5bc3bfe1a3a352d0b9715f9706d attach=true quorum=false
  script 4 core-probe identity=3199523662ec45e37ae1244ae6d85ef20bf780d9953b4a8c7b876e36fdf2652a space=5612cc7bff72ae859ed9320e6abb60a8afc0f5bc3bfe1a3a352d0b9715f9706d attach=true quorum=false
  script 2 collisions identity=41c1590796e871b1014c7d9f5a65b463afded065ade606ffc6aac570d2f60887 space=ab63b488cb2b71757d4b70c30d14210d01a7d7d2da18f25487081d976e9657f0 apps="graph subscription" users="23f35bf6deda209e6eb6dc4dc16ba783a100b7f0aa9cb5aeb6028d2415324143 299837579536eed3514e31b5b77414e92ef9820a79974992229649bd303ca099 37d9a4818d1d6dc4bd827588434bf56ecf98a711e3513ba37f8e2c54f23e099b 51e0d9de353c361b84c35c61699f167d3305776d8b3793c2d7815db200c1e638" common=11199844225339545532 together="4.834s 11.168s 17.736s 21.776s" times="2.877s 4.668s 4.834s 7.135s 7.323s 9.936s 10.961s 11.168s 12.449s 15.766s 17.736s 18.112s 20.562s 21.776s 21.877s" release=6 final=0.5 searchable=yes
  script 3 collisions identity=db86e743e6d7b3d05132fbe6de1e78ddc911c7562458d413c6ba9c39180eedb5 space=ab63b488cb2b71757d4b70c30d14210d01a7d7d2da18f25487081d976e9657f0 apps="graph subscription" users="23f35bf6deda209e6eb6dc4dc16ba783a100b7f0aa9cb5aeb6028d2415324143 299837579536eed3514e31b5b77414e92ef9820a79974992229649bd303ca099 37d9a4818d1d6dc4bd827588434bf56ecf98a711e3513ba37f8e2c54f23e099b 51e0d9de353c361b84c35c61699f167d3305776d8b3793c2d7815db200c1e638" common=11199844225339545532 together="4.834s 11.168s 17.736s 21.776s" times="3.587s 3.984s 4.194s 4.834s 6.376s 8.343s 8.524s 8.905s 9.246s 11.168s 11.828s 12.446s 14.172s 17.736s 18.267s 19.826s 20.896s 21.702s 21.776s" release=6 final=0.5 searchable=yes
  script 4 collisions identity=3199523662ec45e37ae1244ae6d85ef20bf780d9953b4a8c7b876e36fdf2652a space=ab63b488cb2b71757d4b70c30d14210d01a7d7d2da18f25487081d976e9657f0 apps="graph subscription" users="23f35bf6deda209e6eb6dc4dc16ba783a100b7f0aa9cb5aeb6028d2415324143 299837579536eed3514e31b5b77414e92ef9820a79974992229649bd303ca099 37d9a4818d1d6dc4bd827588434bf56ecf98a711e3513ba37f8e2c54f23e099b 51e0d9de353c361b84c35c61699f167d3305776d8b3793c2d7815db200c1e638" common=11199844225339545532 together="4.834s 11.168s 17.736s 21.776s" times="4.16s 4.834s 6.287s 11.168s 11.341s 11.861s 13.67s 14.008s 17.71s 17.736s 18.676s 18.874s 18.895s 21.416s 21.776s 21.832s" release=6 final=0.5 searchable=yes
  script 6 collisions identity=96a4ba165b41d685cb0046ddff8b5b2273b936981fb68172dce25c67b965beac space=ab63b488cb2b71757d4b70c30d14210d01a7d7d2da18f25487081d976e9657f0 apps="graph subscription" users="23f35bf6deda209e6eb6dc4dc16ba783a100b7f0aa9cb5aeb6028d2415324143 299837579536eed3514e31b5b77414e92ef9820a79974992229649bd303ca099 37d9a4818d1d6dc4bd827588434bf56ecf98a711e3513ba37f8e2c54f23e099b 51e0d9de353c361b84c35c61699f167d3305776d8b3793c2d7815db200c1e638" common=11199844225339545532 together="4.834s 11.168s 17.736s 21.776s" times="2.294s 2.408s 2.666s 4.224s 4.834s 5.819s 5.969s 7.237s 11.168s 11.887s 16.77s 17.736s 21.776s 21.817s" release=6 final=0.5 searchable=yes
  script 2 apps identity=41c1590796e871b1014c7d9f5a65b463afded065ade606ffc6aac570d2f60887 space=ab63b488cb2b71757d4b70c30d14210d01a7d7d2da18f25487081d976e9657f0 apps=ingest role=owner others="299837579536eed3514e31b5b77414e92ef9820a79974992229649bd303ca099 37d9a4818d1d6dc4bd827588434bf56ecf98a711e3513ba37f8e2c54f23e099b 51e0d9de353c361b84c35c61699f167d3305776d8b3793c2d7815db200c1e638" first=true agents=true byzantine=false canaries=yes times="4.05s 4.357s 6.288s 7.053s 8.32s 15.486s 15.625s 16.072s 16.307s 16.743s 21.14s 21.942s" final=0.1 erases=0.1 closes=0.2 curates=0.15 tokens=yes searchable=yes
  script 3 apps identity=db86e743e6d7b3d05132fbe6de1e78ddc911c7562458d413c6ba9c39180eedb5 space=ab63b488cb2b71757d4b70c30d14210d01a7d7d2da18f25487081d976e9657f0 apps=ingest role=member others="37d9a4818d1d6dc4bd827588434bf56ecf98a711e3513ba37f8e2c54f23e099b 51e0d9de353c361b84c35c61699f167d3305776d8b3793c2d7815db200c1e638 23f35bf6deda209e6eb6dc4dc16ba783a100b7f0aa9cb5aeb6028d2415324143" first=false agents=true byzantine=false canaries=yes times="4.423s 6.639s 8.274s 9.848s 11.969s 14.559s 14.625s 15.211s 15.364s 17.03s 17.855s 19.167s 20.804s 21.772s 21.778s" final=0.1 erases=0.1 closes=0.2 curates=0.15 tokens=yes searchable=yes
  script 4 apps identity=3199523662ec45e37ae1244ae6d85ef20bf780d9953b4a8c7b876e36fdf2652a space=ab63b488cb2b71757d4b70c30d14210d01a7d7d2da18f25487081d976e9657f0 apps=ingest role=member others="51e0d9de353c361b84c35c61699f167d3305776d8b3793c2d7815db200c1e638 23f35bf6deda209e6eb6dc4dc16ba783a100b7f0aa9cb5aeb6028d2415324143 299837579536eed3514e31b5b77414e92ef9820a79974992229649bd303ca099" first=false agents=true byzantine=false canaries=yes times="2.629s 3.102s 3.758s 4.384s 4.404s 5.903s 6.259s 7.375s 7.903s 8.64s 9.522s 9.56s 11.287s 13.798s 14.681s 15.359s 15.737s 16.582s 17.183s 17.938s 19.741s 21.334s 21.629s" final=0.1 erases=0.1 closes=0.2 curates=0.15 tokens=yes searchable=yes
  script 6 apps identity=96a4ba165b41d685cb0046ddff8b5b2273b936981fb68172dce25c67b965beac space=ab63b488cb2b71757d4b70c30d14210d01a7d7d2da18f25487081d976e9657f0 apps=ingest role=member others="23f35bf6deda209e6eb6dc4dc16ba783a100b7f0aa9cb5aeb6028d2415324143 299837579536eed3514e31b5b77414e92ef9820a79974992229649bd303ca099 37d9a4818d1d6dc4bd827588434bf56ecf98a711e3513ba37f8e2c54f23e099b" first=false agents=true byzantine=false canaries=yes times="5.377s 6.772s 11.995s 12.368s 13.187s 21.059s" final=0.1 erases=0.1 closes=0.2 curates=0.15 tokens=yes searchable=yes
  script 2 races identity=41c1590796e871b1014c7d9f5a65b463afded065ade606ffc6aac570d2f60887 space=ab63b488cb2b71757d4b70c30d14210d01a7d7d2da18f25487081d976e9657f0 release=6 within=5ms spare=17.6s peers="3 4 6" devices="" times="2.927s 6.304s 12.102s 13.093s 16.33s 17.174s 18.603s 20.726s" searchable=yes
  script 2 races identity=41c1590796e871b1014c7d9f5a65b463afded065ade606ffc6aac570d2f60887 space=5612cc7bff72ae859ed9320e6abb60a8afc0f5bc3bfe1a3a352d0b9715f9706d release=6 within=5ms spare=17.6s peers="3 4 6" devices="" times="2.927s 6.304s 12.102s 13.093s 16.33s 17.174s 18.603s 20.726s" searchable=yes
  script 3 races identity=db86e743e6d7b3d05132fbe6de1e78ddc911c7562458d413c6ba9c39180eedb5 space=ab63b488cb2b71757d4b70c30d14210d01a7d7d2da18f25487081d976e9657f0 release=6 within=5ms spare=17.6s peers="4 6 2" devices="" times="2.882s 4.946s 6.91s 6.97s 8.772s 8.812s 9.179s 9.201s 14.083s 19.13s 21.882s" searchable=yes
  script 3 races identity=db86e743e6d7b3d05132fbe6de1e78ddc911c7562458d413c6ba9c39180eedb5 space=5612cc7bff72ae859ed9320e6abb60a8afc0f5bc3bfe1a3a352d0b9715f9706d release=6 within=5ms spare=17.6s peers="4 6 2" devices="" times="2.882s 4.946s 6.91s 6.97s 8.772s 8.812s 9.179s 9.201s 14.083s 19.13s 21.882s" searchable=yes
  script 4 races identity=3199523662ec45e37ae1244ae6d85ef20bf780d9953b4a8c7b876e36fdf2652a space=ab63b488cb2b71757d4b70c30d14210d01a7d7d2da18f25487081d976e9657f0 release=6 within=5ms spare=17.6s peers="6 2 3" devices="" times="4.448s 4.682s 10.75s 14.871s 15.14s 16.835s" searchable=yes
  script 4 races identity=3199523662ec45e37ae1244ae6d85ef20bf780d9953b4a8c7b876e36fdf2652a space=5612cc7bff72ae859ed9320e6abb60a8afc0f5bc3bfe1a3a352d0b9715f9706d release=6 within=5ms spare=17.6s peers="6 2 3" devices="" times="4.448s 4.682s 10.75s 14.871s 15.14s 16.835s" searchable=yes
  script 6 races identity=96a4ba165b41d685cb0046ddff8b5b2273b936981fb68172dce25c67b965beac space=ab63b488cb2b71757d4b70c30d14210d01a7d7d2da18f25487081d976e9657f0 release=6 within=5ms spare=17.6s peers="2 3 4" devices="" times="13.721s 18.747s 20.165s" searchable=yes
  script 6 races identity=96a4ba165b41d685cb0046ddff8b5b2273b936981fb68172dce25c67b965beac space=5612cc7bff72ae859ed9320e6abb60a8afc0f5bc3bfe1a3a352d0b9715f9706d release=6 within=5ms spare=17.6s peers="2 3 4" devices="" times="13.721s 18.747s 20.165s" searchable=yes
  script 2 apps identity=41c1590796e871b1014c7d9f5a65b463afded065ade606ffc6aac570d2f60887 space=ab63b488cb2b71757d4b70c30d14210d01a7d7d2da18f25487081d976e9657f0 apps=invitations role=owner others="" first=true agents=false byzantine=false canaries=no times="2.461s 4.753s 4.996s 6.107s 8.457s 9.057s 9.136s 11.471s 12.038s 12.488s 12.871s 13.369s 13.962s 15.133s 16.571s 16.705s 17.134s 18.597s 19.212s 19.586s 19.937s 20.921s 21.804s" final=0.5 trash=0.32 erases=0.15 searchable=yes
  fault slow 6.706s 10.715s hosts=5,7,9 factor=3 extra=356ms bandwidth=2e+06
  fault partition 15.572s 21.511s from=3-4,6-8 to=1-2,5,9-10
  fault torn-step 7.940330104s 15.501330104s hosts=5 restart=167.772009ms
  fault torn-step 9.137794443s 16.698794443s hosts=7 restart=381.263303ms
  fault torn-step 9.740672976s 17.301672976s hosts=9 restart=206.567461ms
  fault one-way-cut 7.368s 22s from=6 to=1-5,7-10 lasting on=6
  fault clock-skew 2.533s 9.866333333s hosts=1 skew=3191h19m22.218929492s
