# The requester's fingerprints are so long on their way that the supplier must still know the session.
lgos-sim-plan: 1
seed: 1124694106749011
nodes: 17
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 17
  duration: 20s
  sample: 5s
  network:
    kind: fixed
    latency: 125ms
    jitter: 0.37
    loss: 0.01
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
  spaces:
    - project
    - lobby
  groups:
    - name: owners
      count: 2
      all: true
      role: owner
      device: laptop
    - name: people
      spaces:
        - project
      all: true
      role: member
      device: phone
    - name: travellers
      count: 2
      spaces:
        - project
      all: true
      role: member
      device: laptop
      up: 64 kbit/s
      down: 64 kbit/s
    - name: visitors
      count: 2
      spaces:
        - lobby
      all: true
      role: member
      device: laptop
  work:
    - kind: across
      groups:
        - visitors
      operations: 17
      messages: true
    - kind: chat
      groups:
        - owners
        - people
        - travellers
      operations: 16
      channels: 1
      watch: true
      ahead: true
    - kind: broadcasts
      groups:
        - travellers
      operations: 82
      begin: 5.154s
      every: 156ms
      bytes: 487
    - kind: broadcasts
      groups:
        - people
      operations: 20
      begin: 5.154s
      every: 643ms
      bytes: 6800
    - kind: apps
      groups:
        - owners
        - travellers
      apps:
        - chat
      operations: 24
      trash: 0.4
      photos: 0.5
      tokens: true
  faults:
    - kind: tab-crash
      groups:
        - owners
      begin: 9.869s
      end: 14.468s
      times: 2
      restart:
        least: 50ms
        most: 564ms
    - kind: offline
      groups:
        - travellers
      begin: 5.154s
      end: 18.023s
  node:
    kernel: 6
    shelf: 24576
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
  charters:
    - space: project
      retention: 2m0s
    - space: lobby
      retention: 2m0s
plan: |
  calm 20s
  end 5m19.1625s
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
  sample 2m25s
  sample 2m30s
  sample 2m35s
  sample 2m40s
  sample 2m45s
  sample 2m50s
  sample 2m55s
  sample 3m0s
  sample 3m5s
  sample 3m10s
  sample 3m15s
  sample 3m20s
  sample 3m25s
  sample 3m30s
  sample 3m35s
  sample 3m40s
  sample 3m45s
  sample 3m50s
  sample 3m55s
  sample 4m0s
  sample 4m5s
  sample 4m10s
  sample 4m15s
  sample 4m20s
  sample 4m25s
  sample 4m30s
  sample 4m35s
  sample 4m40s
  sample 4m45s
  sample 4m50s
  sample 4m55s
  sample 5m0s
  sample 5m5s
  sample 5m10s
  sample 5m15s
  script 2 across identity=ffaea368e79c0ba09132bd473dba67d80d767d43227dfd36418ed58539188863 space=cc6a7c6bc86bccee7d87ab070a9c46ab5de2b4fa8fa103a8af5d876604b34415 times="2.586s 3.94s 5.745s 6.671s 18.59s" messages=true interest0=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 interest1=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 interest2=cc6a7c6bc86bccee7d87ab070a9c46ab5de2b4fa8fa103a8af5d876604b34415 searchable=yes
  script 9 across identity=bc1f163b343b08dca515bd96aded64f2e0add6dd48522a2870605a162dedaac2 space=cc6a7c6bc86bccee7d87ab070a9c46ab5de2b4fa8fa103a8af5d876604b34415 times="2.544s 3.263s 4.89s 6.796s 8.171s 8.372s 12.631s 14.942s 15.066s 15.211s 16.335s 17.944s" messages=true interest0=cc6a7c6bc86bccee7d87ab070a9c46ab5de2b4fa8fa103a8af5d876604b34415 interest1=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 interest2=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 searchable=yes
  script 1 chat identity=03e77535f0b6d205914cdba912fc779b893f639d61443f75e49719c564d1fbae space=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 opens=1 reacts=true watch=yes times="" searchable=yes
  script 6 chat identity=2d0d506f36cf1ff331a916d8a75b0c9f6768c8c6788b07c79be6f191622b4812 space=cc6a7c6bc86bccee7d87ab070a9c46ab5de2b4fa8fa103a8af5d876604b34415 opens=1 reacts=true watch=yes times=9.65s searchable=yes
  script 3 chat identity=1f3070c162361d691f3719d8ea649afe89374f3cd20b5850d775242a47dced26 space=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 opens=0 reacts=true watch=yes times="4.12s 9.865s" searchable=yes
  script 4 chat identity=cc2ecc8d1c3c85800adf4e40a8d5813d3f4733d798c55fb9ff1bcb97498069f9 space=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 opens=0 reacts=true watch=yes times="" searchable=yes
  script 5 chat identity=e40df11a6d96853993744dd0a65a71b1047c3ce6dd2ae4930dd64830ea04926e space=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 opens=0 reacts=true watch=yes times=16.366s searchable=yes
  script 7 chat identity=3a5507e18eecec7cb1afc1af2fb504d65be7d8b531d8fbbb581bc11da031ad3c space=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 opens=0 reacts=true watch=yes times="" searchable=yes
  script 8 chat identity=136cdc36e45999fff9fe207e2767f4676db12d560d992c2393a5419be5bde12e space=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 opens=0 reacts=true watch=yes times="12.603s 19.35s" searchable=yes
  script 10 chat identity=14d2f016758dad491db3bd16978d0a1c1fc4f4c42da554d3ae39f819a34d0a10 space=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 opens=0 reacts=true watch=yes times=5.221s searchable=yes
  script 11 chat identity=0fbcc598ace949f8fd81812234d4679b887c2e82dd734218b95ccf1903064e0e space=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 opens=0 reacts=true watch=yes times=3.914s searchable=yes
  script 12 chat identity=90f4464b08f7a459b53db140ca962147666fb539cd46b01a7088bfa8b395059a space=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 opens=0 reacts=true watch=yes times="6.543s 12.439s 12.732s" searchable=yes
  script 13 chat identity=8856f1adb3fd811efd6b47fb56a4c91c941e8d8980a953cbef21cc65f29df0e8 space=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 opens=0 reacts=true watch=yes times=18.961s searchable=yes
  script 15 chat identity=cb594f40bc6735db556ad89c394534228181f272287c7ec1b1331632c6b12a87 space=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 opens=0 reacts=true watch=yes times="12.739s 19.3s" searchable=yes
  script 17 chat identity=09aef2735a61ce572d07847f5cfef58657bcd1eeba12198ac72a1d03c524e12a space=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 opens=0 reacts=true watch=yes times="" searchable=yes
  script 14 chat identity=59413f9826416b865d3ac254c4b493bfc2eb4e1f7d44317fef9a0a2b8705a4e9 space=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 opens=0 reacts=true watch=yes times=7.074s searchable=yes
  script 16 chat identity=10d253d2200cc3b64921e768dfe1e2632add3d5c7a15bd5e4a92aa0c493c6c47 space=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 opens=0 reacts=true watch=yes times=3.877s searchable=yes
  script 14 broadcasts identity=59413f9826416b865d3ac254c4b493bfc2eb4e1f7d44317fef9a0a2b8705a4e9 space=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 times="5.778s 6.09s 6.246s 6.402s 6.87s 7.026s 7.182s 7.494s 7.962s 8.43s 8.586s 8.898s 9.21s 9.678s 9.99s 10.302s 10.458s 10.614s 10.77s 11.082s 11.238s 11.706s 11.862s 12.018s 12.642s 13.266s 13.578s 13.89s 14.046s 14.358s 14.514s 14.67s 15.45s 15.606s 15.762s 15.918s 16.074s 16.542s 16.854s 17.166s 17.634s 17.79s" bytes=487 searchable=yes
  script 16 broadcasts identity=10d253d2200cc3b64921e768dfe1e2632add3d5c7a15bd5e4a92aa0c493c6c47 space=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 times="5.154s 5.31s 5.466s 5.622s 5.934s 6.558s 6.714s 7.338s 7.65s 7.806s 8.118s 8.274s 8.742s 9.054s 9.366s 9.522s 9.834s 10.146s 10.926s 11.394s 11.55s 12.174s 12.33s 12.486s 12.798s 12.954s 13.11s 13.422s 13.734s 14.202s 14.826s 14.982s 15.138s 15.294s 16.23s 16.386s 16.698s 17.01s 17.322s 17.478s" bytes=487 searchable=yes
  script 3 broadcasts identity=1f3070c162361d691f3719d8ea649afe89374f3cd20b5850d775242a47dced26 space=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 times=11.584s bytes=6800 searchable=yes
  script 5 broadcasts identity=e40df11a6d96853993744dd0a65a71b1047c3ce6dd2ae4930dd64830ea04926e space=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 times="8.369s 14.156s 17.371s" bytes=6800 searchable=yes
  script 7 broadcasts identity=3a5507e18eecec7cb1afc1af2fb504d65be7d8b531d8fbbb581bc11da031ad3c space=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 times="12.87s 13.513s 16.728s" bytes=6800 searchable=yes
  script 8 broadcasts identity=136cdc36e45999fff9fe207e2767f4676db12d560d992c2393a5419be5bde12e space=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 times="14.799s 15.442s" bytes=6800 searchable=yes
  script 10 broadcasts identity=14d2f016758dad491db3bd16978d0a1c1fc4f4c42da554d3ae39f819a34d0a10 space=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 times=5.154s bytes=6800 searchable=yes
  script 11 broadcasts identity=0fbcc598ace949f8fd81812234d4679b887c2e82dd734218b95ccf1903064e0e space=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 times=16.085s bytes=6800 searchable=yes
  script 13 broadcasts identity=8856f1adb3fd811efd6b47fb56a4c91c941e8d8980a953cbef21cc65f29df0e8 space=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 times="5.797s 7.083s 7.726s 9.012s 10.941s 12.227s" bytes=6800 searchable=yes
  script 15 broadcasts identity=cb594f40bc6735db556ad89c394534228181f272287c7ec1b1331632c6b12a87 space=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 times="6.44s 10.298s" bytes=6800 searchable=yes
  script 17 broadcasts identity=09aef2735a61ce572d07847f5cfef58657bcd1eeba12198ac72a1d03c524e12a space=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 times=9.655s bytes=6800 searchable=yes
  script 1 apps identity=03e77535f0b6d205914cdba912fc779b893f639d61443f75e49719c564d1fbae space=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 apps=chat role=owner others="48e191921cfa06496cb7768351e48145ecd8c8bd6957f67fcc5741f9169f97b1 bf4ba4cfb4458f656caefd71883e6af362ffbdd52b2e9e74083fbffe56221143 e384b9db701281d71e286d2031dda5f570f9469e0c4ade939e875e800443b96b" first=true agents=false byzantine=false canaries=no times="2.521s 3.428s 5.762s 5.978s 6.986s 7.642s 10.491s 13.752s 14.775s" trash=0.4 photos=0.5 tokens=yes searchable=yes
  script 6 apps identity=2d0d506f36cf1ff331a916d8a75b0c9f6768c8c6788b07c79be6f191622b4812 space=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 apps=chat role=owner others="bf4ba4cfb4458f656caefd71883e6af362ffbdd52b2e9e74083fbffe56221143 e384b9db701281d71e286d2031dda5f570f9469e0c4ade939e875e800443b96b 02e7eec73cbaa20a9c35fd2d294f755f1b1f705d98a73bc50c3f15ab590329d1" first=false agents=false byzantine=false canaries=no times="7.621s 10.377s 14.018s" trash=0.4 photos=0.5 tokens=yes searchable=yes
  script 14 apps identity=59413f9826416b865d3ac254c4b493bfc2eb4e1f7d44317fef9a0a2b8705a4e9 space=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 apps=chat role=member others="e384b9db701281d71e286d2031dda5f570f9469e0c4ade939e875e800443b96b 02e7eec73cbaa20a9c35fd2d294f755f1b1f705d98a73bc50c3f15ab590329d1 48e191921cfa06496cb7768351e48145ecd8c8bd6957f67fcc5741f9169f97b1" first=false agents=false byzantine=false canaries=no times="3.524s 4.88s 6.974s 7.425s 7.734s" trash=0.4 photos=0.5 tokens=yes searchable=yes
  script 16 apps identity=10d253d2200cc3b64921e768dfe1e2632add3d5c7a15bd5e4a92aa0c493c6c47 space=1727f61f892eb8b8a37ab993770fc7d1e4a93986a089e35cc10e0373d5a25b80 apps=chat role=member others="02e7eec73cbaa20a9c35fd2d294f755f1b1f705d98a73bc50c3f15ab590329d1 48e191921cfa06496cb7768351e48145ecd8c8bd6957f67fcc5741f9169f97b1 bf4ba4cfb4458f656caefd71883e6af362ffbdd52b2e9e74083fbffe56221143" first=false agents=false byzantine=false canaries=no times="6.011s 9.652s 12.833s 16.315s 16.832s 17.802s 19.694s" trash=0.4 photos=0.5 tokens=yes searchable=yes
  fault tab-crash 10.832956307s 11.113798766s hosts=1
  fault tab-crash 13.101919265s 13.329446726s hosts=1
  fault tab-crash 10.020812152s 10.091450834s hosts=6
  fault tab-crash 13.225235076s 13.301422323s hosts=6
  fault offline 5.154s 18.023s from=14,16 to=1-17
