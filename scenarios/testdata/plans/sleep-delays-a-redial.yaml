# Right: a host's back-off does not run while it sleeps.
lgos-sim-plan: 1
seed: 3938354115434427
nodes: 5
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 5
  duration: 11s
  sample: 2.75s
  network:
    kind: lognormal
    jitter: 0.22
    loss: 0.01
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
    - name: old
      count: 1
      kernel: 2
      all: true
      role: member
      device: laptop
  work:
    - kind: apps
      groups:
        - owners
        - people
        - old
      apps:
        - ingest
      operations: 42
      agents: true
      closes: 0.2
      tokens: true
    - kind: races
      groups:
        - owners
        - people
        - old
      operations: 21
  faults:
    - kind: partition
      groups:
        - people
      begin: 1.018s
      end: 3.092s
    - kind: partial-partition
      share: 0.28
      begin: 531ms
      end: 10.067s
      other: 0.4
    - kind: sleep
      share: 0.34
      begin: 2.55s
      end: 5.931s
      least: 3.0429s
    - kind: partition
      groups:
        - people
      begin: 637ms
      end: 7.53s
  node:
    kernel: 6
    gone: 1
    page: 16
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
plan: |
  calm 11s
  end 2m10.771557884s
  sample 2.75s
  sample 5.5s
  sample 8.25s
  sample 11s
  sample 13.75s
  sample 16.5s
  sample 19.25s
  sample 22s
  sample 24.75s
  sample 27.5s
  sample 30.25s
  sample 33s
  sample 35.75s
  sample 38.5s
  sample 41.25s
  sample 44s
  sample 46.75s
  sample 49.5s
  sample 52.25s
  sample 55s
  sample 57.75s
  sample 1m0.5s
  sample 1m3.25s
  sample 1m6s
  sample 1m8.75s
  sample 1m11.5s
  sample 1m14.25s
  sample 1m17s
  sample 1m19.75s
  sample 1m22.5s
  sample 1m25.25s
  sample 1m28s
  sample 1m30.75s
  sample 1m33.5s
  sample 1m36.25s
  sample 1m39s
  sample 1m41.75s
  sample 1m44.5s
  sample 1m47.25s
  sample 1m50s
  sample 1m52.75s
  sample 1m55.5s
  sample 1m58.25s
  sample 2m1s
  sample 2m3.75s
  sample 2m6.5s
  sample 2m9.25s
  script 1 apps identity=0a89a6bc803245d71fdb19f0bb32b43329905a2a44f327aa79366b256c239768 space=226861fcc679055c58ed4d617fd2cd83439e1cb0514a67c6518f52b67a2ddd69 apps=ingest role=owner others="2436ab81b6caf5fc53c015db4921c5b759707f5932c3cfd691d4e54f8f1f7104 9de46e39f854dab80f6e9e0522a1d959c777ab0c63c79431550a669ed22de7c9 afc1c703e662b3751aad601f690d30e436d75a6cc9d29b82d5252ca777564425" first=true agents=true byzantine=false canaries=no times="2.26s 4.878s 4.964s 5.051s 6.948s 7.735s 8.042s 8.156s 9.543s 9.681s 10.535s 10.538s 10.941s" closes=0.2 tokens=yes searchable=yes
  script 2 apps identity=f56f0b2ae85452b028fc79520d4bfd890d33f303b178da2d29bbbb8a3898deb8 space=226861fcc679055c58ed4d617fd2cd83439e1cb0514a67c6518f52b67a2ddd69 apps=ingest role=member others="9de46e39f854dab80f6e9e0522a1d959c777ab0c63c79431550a669ed22de7c9 afc1c703e662b3751aad601f690d30e436d75a6cc9d29b82d5252ca777564425 0285d297a89ed2f14d893c34de264449d5265ef8eeeb32cdff1732d6525b9a93" first=false agents=true byzantine=false canaries=no times="2.156s 6.668s 6.866s 7.447s 9.388s 9.763s 9.867s 10.435s 10.82s" closes=0.2 tokens=yes searchable=yes
  script 4 apps identity=cad1596559f2ac6a97ef6c562fe9348066346bb16751779d5de896b00dc2c078 space=226861fcc679055c58ed4d617fd2cd83439e1cb0514a67c6518f52b67a2ddd69 apps=ingest role=member others="afc1c703e662b3751aad601f690d30e436d75a6cc9d29b82d5252ca777564425 0285d297a89ed2f14d893c34de264449d5265ef8eeeb32cdff1732d6525b9a93 2436ab81b6caf5fc53c015db4921c5b759707f5932c3cfd691d4e54f8f1f7104" first=false agents=true byzantine=false canaries=no times="2.68s 3.026s 5.242s 5.842s 5.859s 6.615s 6.81s 7.313s 7.7s 8.804s 8.845s 10.059s" closes=0.2 tokens=yes searchable=yes
  script 5 apps identity=731a2c423bff2b3785c56c37059695426d96e744efe20de980eead4e3dc36961 space=226861fcc679055c58ed4d617fd2cd83439e1cb0514a67c6518f52b67a2ddd69 apps=ingest role=member others="0285d297a89ed2f14d893c34de264449d5265ef8eeeb32cdff1732d6525b9a93 2436ab81b6caf5fc53c015db4921c5b759707f5932c3cfd691d4e54f8f1f7104 9de46e39f854dab80f6e9e0522a1d959c777ab0c63c79431550a669ed22de7c9" first=false agents=true byzantine=false canaries=no times="2.687s 6.548s 7.737s 8.094s 8.945s 8.999s 9.367s 10.373s" closes=0.2 tokens=yes searchable=yes
  script 1 races identity=0a89a6bc803245d71fdb19f0bb32b43329905a2a44f327aa79366b256c239768 space=226861fcc679055c58ed4d617fd2cd83439e1cb0514a67c6518f52b67a2ddd69 release=6 within=5ms spare=8.8s peers="2 4 5 3" devices="" times="2.439s 3.297s 3.323s 4.013s 5.785s 8.801s" searchable=yes
  script 2 races identity=f56f0b2ae85452b028fc79520d4bfd890d33f303b178da2d29bbbb8a3898deb8 space=226861fcc679055c58ed4d617fd2cd83439e1cb0514a67c6518f52b67a2ddd69 release=6 within=5ms spare=8.8s peers="4 5 3 1" devices="" times="5.442s 5.732s 6.208s 6.752s 8.024s" searchable=yes
  script 4 races identity=cad1596559f2ac6a97ef6c562fe9348066346bb16751779d5de896b00dc2c078 space=226861fcc679055c58ed4d617fd2cd83439e1cb0514a67c6518f52b67a2ddd69 release=6 within=5ms spare=8.8s peers="5 3 1 2" devices="" times="2.005s 2.385s 4.295s 5.908s" searchable=yes
  script 5 races identity=731a2c423bff2b3785c56c37059695426d96e744efe20de980eead4e3dc36961 space=226861fcc679055c58ed4d617fd2cd83439e1cb0514a67c6518f52b67a2ddd69 release=6 within=5ms spare=8.8s peers="3 1 2 4" devices="" times="4.211s 4.693s 4.709s" searchable=yes
  script 3 races identity=d2dbfbb403af0c3f1c25957db0ce612f9f34f788feb5e9b0ec8e47aae1826b52 space=226861fcc679055c58ed4d617fd2cd83439e1cb0514a67c6518f52b67a2ddd69 release=2 within=5ms spare=8.8s peers="1 2 4 5" devices="" times="2.226s 6.97s 8.767s" searchable=yes
  fault partition 1.018s 3.092s from=2,4-5 to=1,3
  fault partial-partition 531ms 10.067s from=5 to=1,4
  fault sleep 2.821348732s 5.864248732s hosts=2
  fault sleep 2.806934584s 5.849834584s hosts=3
  fault partition 637ms 7.53s from=2,4-5 to=1,3
