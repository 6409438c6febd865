# A host with a backlog of 290 kB has 128 kbit/s up and 64 down, which flooded copies and a trespasser's operations would fill in the mesh.
lgos-sim-plan: 1
seed: 2941009425339995
luck: 6
nodes: 8
device: cpu
scenario:
  name: generated
  about: A backlog waits behind a full downlink.
  nodes: 8
  duration: 20s
  sample: 5s
  network:
    kind: fixed
    latency: 30ms
    jitter: 0.2
    loss: 0.02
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
      all: true
      role: member
      device: phone
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 128 kbit/s
      down: 64 kbit/s
    - name: rival
      count: 1
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      role: guest
      device: laptop
      liar:
        kind: trespasser
        gap: 1s
  node:
    kernel: 6
    gossip: 815ms
    strategy: flood
    membership:
      passive: 17
      cycle: 4.887s
  disk:
    strict: 22ms
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes delivery fail
    - checker: delivery
      why: shrunk to what makes delivery fail
    - checker: kept
      why: shrunk to what makes delivery fail
    - checker: gone
      why: shrunk to what makes delivery fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  charters:
    - space: project
      version: 1
    - space: lobby
      retention: 2m0s
plan: |
  calm 29.302142088s
  end 5m15.929142088s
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
  script 2 upgrade identity=c2a20e563e81dd3dfca9a9f6f8c5ce0160b7103a610845952e7429526ba3dd19 space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e times="4.37s 5.37s 6.37s 7.37s 8.37s 9.37s 10.37s 11.37s 12.37s 13.37s 14.37s 15.37s 16.37s 17.37s 18.37s 19.37s" retention_ms=120000 searchable=yes
  script 4 upgrade identity=7acd40f2a196e7493ee012fa76dca4e1a885d8c2040b5daad57d43f5b31f973b space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e times="4.37s 5.37s 6.37s 7.37s 8.37s 9.37s 10.37s 11.37s 12.37s 13.37s 14.37s 15.37s 16.37s 17.37s 18.37s 19.37s" retention_ms=120000 searchable=yes
  script 2 contests identity=c2a20e563e81dd3dfca9a9f6f8c5ce0160b7103a610845952e7429526ba3dd19 space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=setup times="4.648s 9.297s" searchable=yes
  script 2 contests identity=c2a20e563e81dd3dfca9a9f6f8c5ce0160b7103a610845952e7429526ba3dd19 space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=register times=14.948s searchable=yes
  script 4 contests identity=7acd40f2a196e7493ee012fa76dca4e1a885d8c2040b5daad57d43f5b31f973b space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=register times=14.948s searchable=yes
  script 1 contests identity=3857178989cd9e3799cdb36f2a6ddb04273b09d387cc1eac87505fb38b67c2ac space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=register times=14.947s searchable=yes
  script 8 contests identity=df7ff73e9b1b966f0de96c8b49457bd5285c71698a04867a38853584d5f6a598 space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=register times=14.945s searchable=yes
  script 2 contests identity=c2a20e563e81dd3dfca9a9f6f8c5ce0160b7103a610845952e7429526ba3dd19 space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=values times=15.098s searchable=yes
  script 4 contests identity=7acd40f2a196e7493ee012fa76dca4e1a885d8c2040b5daad57d43f5b31f973b space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=values times=15.096s searchable=yes
  script 1 contests identity=3857178989cd9e3799cdb36f2a6ddb04273b09d387cc1eac87505fb38b67c2ac space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=values times=15.097s searchable=yes
  script 8 contests identity=df7ff73e9b1b966f0de96c8b49457bd5285c71698a04867a38853584d5f6a598 space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=values times=15.099s searchable=yes
  script 2 contests identity=c2a20e563e81dd3dfca9a9f6f8c5ce0160b7103a610845952e7429526ba3dd19 space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=counter times=15.247s searchable=yes
  script 4 contests identity=7acd40f2a196e7493ee012fa76dca4e1a885d8c2040b5daad57d43f5b31f973b space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=counter times=15.248s searchable=yes
  script 1 contests identity=3857178989cd9e3799cdb36f2a6ddb04273b09d387cc1eac87505fb38b67c2ac space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=counter times=15.247s searchable=yes
  script 8 contests identity=df7ff73e9b1b966f0de96c8b49457bd5285c71698a04867a38853584d5f6a598 space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=counter times=15.245s searchable=yes
  script 2 contests identity=c2a20e563e81dd3dfca9a9f6f8c5ce0160b7103a610845952e7429526ba3dd19 space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=set times=15.396s searchable=yes
  script 4 contests identity=7acd40f2a196e7493ee012fa76dca4e1a885d8c2040b5daad57d43f5b31f973b space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=set times=15.398s searchable=yes
  script 1 contests identity=3857178989cd9e3799cdb36f2a6ddb04273b09d387cc1eac87505fb38b67c2ac space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=set times=15.398s searchable=yes
  script 8 contests identity=df7ff73e9b1b966f0de96c8b49457bd5285c71698a04867a38853584d5f6a598 space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=set times=15.399s searchable=yes
  script 2 contests identity=c2a20e563e81dd3dfca9a9f6f8c5ce0160b7103a610845952e7429526ba3dd19 space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=map times=15.548s searchable=yes
  script 4 contests identity=7acd40f2a196e7493ee012fa76dca4e1a885d8c2040b5daad57d43f5b31f973b space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=map times=15.548s searchable=yes
  script 1 contests identity=3857178989cd9e3799cdb36f2a6ddb04273b09d387cc1eac87505fb38b67c2ac space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=map times=15.548s searchable=yes
  script 8 contests identity=df7ff73e9b1b966f0de96c8b49457bd5285c71698a04867a38853584d5f6a598 space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=map times=14.545s searchable=yes
  script 2 contests identity=c2a20e563e81dd3dfca9a9f6f8c5ce0160b7103a610845952e7429526ba3dd19 space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=text times=15.698s searchable=yes
  script 4 contests identity=7acd40f2a196e7493ee012fa76dca4e1a885d8c2040b5daad57d43f5b31f973b space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=text times=15.698s searchable=yes
  script 1 contests identity=3857178989cd9e3799cdb36f2a6ddb04273b09d387cc1eac87505fb38b67c2ac space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=text times=15.697s searchable=yes
  script 8 contests identity=df7ff73e9b1b966f0de96c8b49457bd5285c71698a04867a38853584d5f6a598 space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=text times=15.695s searchable=yes
  script 2 contests identity=c2a20e563e81dd3dfca9a9f6f8c5ce0160b7103a610845952e7429526ba3dd19 space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=tree times=15.846s searchable=yes
  script 4 contests identity=7acd40f2a196e7493ee012fa76dca4e1a885d8c2040b5daad57d43f5b31f973b space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=tree times=15.848s searchable=yes
  script 1 contests identity=3857178989cd9e3799cdb36f2a6ddb04273b09d387cc1eac87505fb38b67c2ac space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=tree times=15.846s searchable=yes
  script 8 contests identity=df7ff73e9b1b966f0de96c8b49457bd5285c71698a04867a38853584d5f6a598 space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=tree times=15.845s searchable=yes
  script 2 contests identity=c2a20e563e81dd3dfca9a9f6f8c5ce0160b7103a610845952e7429526ba3dd19 space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=list times=15.997s searchable=yes
  script 4 contests identity=7acd40f2a196e7493ee012fa76dca4e1a885d8c2040b5daad57d43f5b31f973b space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=list times=15.997s searchable=yes
  script 1 contests identity=3857178989cd9e3799cdb36f2a6ddb04273b09d387cc1eac87505fb38b67c2ac space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=list times=15.998s searchable=yes
  script 8 contests identity=df7ff73e9b1b966f0de96c8b49457bd5285c71698a04867a38853584d5f6a598 space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e value=list times=15.999s searchable=yes
  script 7 broadcasts identity=ff6f7539e89ff66d4be868e40b00e62a343e7e407cfa1aa61921b1aa48120a2a space=11721c723b447b81fa7da10814ad414c2fd2f9971339251c1e84cce09d1581f4 times="5.534s 5.678s 5.822s 5.966s 6.11s 6.254s 6.398s 6.542s 6.686s 6.83s 6.974s 7.118s 7.262s 7.406s 7.55s 7.694s 7.838s 7.982s 8.126s 8.27s 8.414s 8.558s 8.702s 8.846s 8.99s 9.134s 9.278s 9.422s 9.566s 9.71s 9.854s 9.998s 10.142s 10.286s 10.43s 10.574s 10.718s 10.862s 11.006s 11.15s 11.294s 11.438s 11.582s 11.726s 11.87s 12.014s 12.158s 12.302s 12.446s 12.59s 12.734s 12.878s 13.022s 13.166s 13.31s 13.454s 13.598s 13.742s 13.886s 14.03s 14.174s 14.318s 14.462s 14.606s 14.75s 14.894s 15.038s 15.182s 15.326s 15.47s 15.614s 15.758s 15.902s 16.046s 16.19s 16.334s 16.478s 16.622s 16.766s 16.91s 17.054s" bytes=3555 searchable=yes
  script 1 broadcasts identity=3857178989cd9e3799cdb36f2a6ddb04273b09d387cc1eac87505fb38b67c2ac space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e times="5.678s 5.822s 6.83s 6.974s 7.262s 8.126s 8.27s 8.558s 8.99s 9.854s 9.998s 10.142s 10.286s 10.718s 10.862s 11.438s 11.582s 12.158s 12.302s 12.446s 12.59s 12.734s 12.878s 13.598s 13.886s 14.03s 14.606s 15.182s 15.47s 15.758s 16.622s 16.766s 17.054s" bytes=1382 searchable=yes
  script 5 broadcasts identity=9beb7d42b1ac5eb24d338248f38c61ab9a1ef69daa05c7d16c7542d516e80dbc space=2826a510486f3f7e018744496a3fb11f2e44dd70c6f5f0cdbe14f577ac1c081e times="5.534s 5.966s 6.11s 6.254s 7.55s 7.694s 7.982s 8.702s 8.846s 9.422s 9.71s 11.006s 11.294s 13.166s 13.454s 14.75s 15.038s 15.326s 15.614s 15.902s 16.19s 16.334s 16.478s 16.91s" bytes=1382 searchable=yes
  script 6 broadcasts identity=4225baaf8db01528e7c7d0b1f4bd24be4dd62458fdd97c71c517a21e8a506daf space=11721c723b447b81fa7da10814ad414c2fd2f9971339251c1e84cce09d1581f4 times="6.398s 6.542s 6.686s 7.118s 7.406s 7.838s 8.414s 9.134s 9.278s 9.566s 10.43s 10.574s 11.15s 11.726s 11.87s 12.014s 13.022s 13.31s 13.742s 14.174s 14.318s 14.462s 14.894s 16.046s" bytes=1382 searchable=yes
  fault tab-crash 27.302142088s 29.302142088s hosts=7 after send nth=1 on=7 for=1s
# lgos-sim may replace this file unless you edit or rename it. Checksum: 5b136b27e3d1
