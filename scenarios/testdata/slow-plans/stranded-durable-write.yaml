# delivery: a durable write may wait forever for a lost ancestor once the disks of all its other holders are damaged.
lgos-sim-plan: 1
seed: 3803750680677676
nodes: 5
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 5
  duration: 15s
  sample: 3.75s
  network:
    kind: regions
    jitter: 0.08
    congestion: true
    transport: webrtc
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
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
  work:
    - kind: collisions
      groups:
        - owners
        - people
      apps:
        - carets
        - chat
      operations: 62
      shared:
        - shared
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - ingest
      operations: 47
      agents: true
      canaries: true
      tokens: true
    - kind: races
      groups:
        - owners
        - people
      operations: 16
  faults:
    - kind: bad-disk
      groups:
        - shared
        - owners
      begin: 6.069s
      end: 12.251s
      records: 0.36
      are: vanished
      restart:
        least: 50ms
        most: 525ms
    - kind: full-disk
      groups:
        - people
      begin: 0s
      end: 15s
      room: 60676
      reported: true
    - kind: offline
      groups:
        - people
      begin: 9.75s
      end: 12.25s
    - kind: tab-crash
      groups:
        - people
      begin: 9.85s
      end: 10.75s
      restart:
        least: 100ms
  node:
    kernel: 6
    fanout: 2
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
  charters:
    - space: project
      sealed: shared
      retention: 2m0s
plan: |
  calm 15s
  end 1m31.22104s
  sample 3.75s
  sample 7.5s
  sample 11.25s
  sample 15s
  sample 18.75s
  sample 22.5s
  sample 26.25s
  sample 30s
  sample 33.75s
  sample 37.5s
  sample 41.25s
  sample 45s
  sample 48.75s
  sample 52.5s
  sample 56.25s
  sample 1m0s
  sample 1m3.75s
  sample 1m7.5s
  sample 1m11.25s
  sample 1m15s
  sample 1m18.75s
  sample 1m22.5s
  sample 1m26.25s
  sample 1m30s
  script 1 collisions identity=2ace13f0c5a2dc2ede83a58697667cf90d9769051ef0b69a5393a03bb3d9c3e1 space=403624c22cff29186411880864fa2eae514370c31c70f1144e1acd24ebd7500d apps="carets chat" users="17ddf19366d08f8f1c47ccd084268986340833b7a60592eb9fcb54d737f9d409 b8c5550a23e99f09cc5f0790b0dc2195f786a4bf3e84eb82c47bb038d8f10e09 d5f149fc436f0c71da52c2e111b2348e3ac8490181646e41c6b7331157275050 c9561cb906a3f66ed33de570b337b374b6a2fa54991f67fb86cb8c4a46fc0213 efe8c30a54cbef35a6ea8958377d1990d9990122ca92b4d234106bc1f96fc53c" common=8411999321461319994 together="2.005s 7.459s 14.962s" times="2.005s 2.642s 3.511s 4.074s 4.487s 5.048s 5.28s 6.005s 6.403s 7.459s 7.479s 9.272s 12.486s 13.227s 14.962s" release=6
  script 2 collisions identity=071a31a39d7a840c9e8fe28ff0e6d66fedb80f8bc59a0144cfd1cbf9cd2c9904 space=403624c22cff29186411880864fa2eae514370c31c70f1144e1acd24ebd7500d apps="carets chat" users="17ddf19366d08f8f1c47ccd084268986340833b7a60592eb9fcb54d737f9d409 b8c5550a23e99f09cc5f0790b0dc2195f786a4bf3e84eb82c47bb038d8f10e09 d5f149fc436f0c71da52c2e111b2348e3ac8490181646e41c6b7331157275050 c9561cb906a3f66ed33de570b337b374b6a2fa54991f67fb86cb8c4a46fc0213 efe8c30a54cbef35a6ea8958377d1990d9990122ca92b4d234106bc1f96fc53c" common=8411999321461319994 together="2.005s 7.459s 14.962s" times="2.005s 2.64s 3.769s 3.924s 5.085s 5.174s 5.225s 7.459s 8.674s 9.752s 14.962s" release=6
  script 4 collisions identity=cde153b1408491023bf9b7dbdd100e0b344cf5a4044b04aaa148f467ce5d4f0c space=403624c22cff29186411880864fa2eae514370c31c70f1144e1acd24ebd7500d apps="carets chat" users="17ddf19366d08f8f1c47ccd084268986340833b7a60592eb9fcb54d737f9d409 b8c5550a23e99f09cc5f0790b0dc2195f786a4bf3e84eb82c47bb038d8f10e09 d5f149fc436f0c71da52c2e111b2348e3ac8490181646e41c6b7331157275050 c9561cb906a3f66ed33de570b337b374b6a2fa54991f67fb86cb8c4a46fc0213 efe8c30a54cbef35a6ea8958377d1990d9990122ca92b4d234106bc1f96fc53c" common=8411999321461319994 together="2.005s 7.459s 14.962s" times="2.005s 2.8s 5.591s 6.206s 6.68s 7.378s 7.379s 7.459s 9.365s 9.508s 11.54s 13.024s 14.962s" release=6
  script 3 collisions identity=183c44ec03c08d90b51b4fcca95b322b6c625233a3d4c6d925a675ca5ebebc0d space=403624c22cff29186411880864fa2eae514370c31c70f1144e1acd24ebd7500d apps="carets chat" users="17ddf19366d08f8f1c47ccd084268986340833b7a60592eb9fcb54d737f9d409 b8c5550a23e99f09cc5f0790b0dc2195f786a4bf3e84eb82c47bb038d8f10e09 d5f149fc436f0c71da52c2e111b2348e3ac8490181646e41c6b7331157275050 c9561cb906a3f66ed33de570b337b374b6a2fa54991f67fb86cb8c4a46fc0213 efe8c30a54cbef35a6ea8958377d1990d9990122ca92b4d234106bc1f96fc53c" common=8411999321461319994 together="2.005s 7.459s 14.962s" times="2.005s 4.491s 6.899s 7.459s 10.451s 12.511s 14.962s" release=6 visitors="2ace13f0c5a2dc2ede83a58697667cf90d9769051ef0b69a5393a03bb3d9c3e1 071a31a39d7a840c9e8fe28ff0e6d66fedb80f8bc59a0144cfd1cbf9cd2c9904 cde153b1408491023bf9b7dbdd100e0b344cf5a4044b04aaa148f467ce5d4f0c"
  script 5 collisions identity=9ecde71ebdbc9eb1c0e7cb145f8f49fc98a44f7239ba11e1624db3d2d6ef75de space=403624c22cff29186411880864fa2eae514370c31c70f1144e1acd24ebd7500d apps="carets chat" users="17ddf19366d08f8f1c47ccd084268986340833b7a60592eb9fcb54d737f9d409 b8c5550a23e99f09cc5f0790b0dc2195f786a4bf3e84eb82c47bb038d8f10e09 d5f149fc436f0c71da52c2e111b2348e3ac8490181646e41c6b7331157275050 c9561cb906a3f66ed33de570b337b374b6a2fa54991f67fb86cb8c4a46fc0213 efe8c30a54cbef35a6ea8958377d1990d9990122ca92b4d234106bc1f96fc53c" common=8411999321461319994 together="2.005s 7.459s 14.962s" times="2.005s 2.095s 4.57s 4.743s 5.361s 6.125s 6.986s 7.22s 7.459s 8.869s 10.203s 10.765s 12.999s 13.036s 13.6s 14.962s" release=6 visitors="2ace13f0c5a2dc2ede83a58697667cf90d9769051ef0b69a5393a03bb3d9c3e1 071a31a39d7a840c9e8fe28ff0e6d66fedb80f8bc59a0144cfd1cbf9cd2c9904 cde153b1408491023bf9b7dbdd100e0b344cf5a4044b04aaa148f467ce5d4f0c"
  script 1 apps identity=2ace13f0c5a2dc2ede83a58697667cf90d9769051ef0b69a5393a03bb3d9c3e1 space=403624c22cff29186411880864fa2eae514370c31c70f1144e1acd24ebd7500d apps=ingest role=owner others="b8c5550a23e99f09cc5f0790b0dc2195f786a4bf3e84eb82c47bb038d8f10e09 d5f149fc436f0c71da52c2e111b2348e3ac8490181646e41c6b7331157275050" first=true agents=true byzantine=false canaries=yes times="2.99s 3.363s 3.695s 4.434s 5.474s 5.617s 5.956s 6.755s 8.566s 10.135s 10.147s 10.306s 12.165s 13.49s 14.113s 14.991s" tokens=yes
  script 2 apps identity=071a31a39d7a840c9e8fe28ff0e6d66fedb80f8bc59a0144cfd1cbf9cd2c9904 space=403624c22cff29186411880864fa2eae514370c31c70f1144e1acd24ebd7500d apps=ingest role=member others="d5f149fc436f0c71da52c2e111b2348e3ac8490181646e41c6b7331157275050 17ddf19366d08f8f1c47ccd084268986340833b7a60592eb9fcb54d737f9d409" first=false agents=true byzantine=false canaries=yes times="3.234s 3.518s 5.917s 6.104s 6.341s 7.407s 9.99s 11.073s 12.052s 12.469s 13.111s 13.314s 14.117s" tokens=yes
  script 4 apps identity=cde153b1408491023bf9b7dbdd100e0b344cf5a4044b04aaa148f467ce5d4f0c space=403624c22cff29186411880864fa2eae514370c31c70f1144e1acd24ebd7500d apps=ingest role=member others="17ddf19366d08f8f1c47ccd084268986340833b7a60592eb9fcb54d737f9d409 b8c5550a23e99f09cc5f0790b0dc2195f786a4bf3e84eb82c47bb038d8f10e09" first=false agents=true byzantine=false canaries=yes times="2.564s 3.41s 3.751s 4.109s 4.388s 4.54s 6.779s 6.81s 7.168s 7.969s 8.135s 8.484s 8.631s 9.748s 11.086s 11.804s 13.641s 13.914s" tokens=yes
  script 1 races identity=2ace13f0c5a2dc2ede83a58697667cf90d9769051ef0b69a5393a03bb3d9c3e1 space=403624c22cff29186411880864fa2eae514370c31c70f1144e1acd24ebd7500d release=6 within=5ms spare=12s peers="2 4" devices="" times="4.368s 5.519s 7.556s 8.695s 8.852s 10.042s 11.804s 13.407s"
  script 2 races identity=071a31a39d7a840c9e8fe28ff0e6d66fedb80f8bc59a0144cfd1cbf9cd2c9904 space=403624c22cff29186411880864fa2eae514370c31c70f1144e1acd24ebd7500d release=6 within=5ms spare=12s peers="4 1" devices="" times="2.608s 3.497s 6.009s 11.36s"
  script 4 races identity=cde153b1408491023bf9b7dbdd100e0b344cf5a4044b04aaa148f467ce5d4f0c space=403624c22cff29186411880864fa2eae514370c31c70f1144e1acd24ebd7500d release=6 within=5ms spare=12s peers="1 2" devices="" times="5.855s 7.354s 8.561s 11.38s"
  fault bad-disk 8.834478202s 9.347558795s hosts=1 records=0.36 are=vanished
  fault bad-disk 10.37288638s 10.740099901s hosts=3 records=0.36 are=vanished
  fault bad-disk 10.480219037s 10.589330712s hosts=5 records=0.36 are=vanished
  fault full-disk 0s 15s hosts=2,4 room=60676 reported=true
  fault offline 9.75s 12.25s from=2,4 to=1-5
  fault tab-crash 10.193492651s 10.293492651s hosts=2
  fault tab-crash 10.263081043s 10.363081043s hosts=4
