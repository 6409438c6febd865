# An invitation was used too often before its space was upgraded.
lgos-sim-plan: 1
seed: 2043402421294651
nodes: 6
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 6
  duration: 14s
  sample: 3.5s
  network:
    kind: fixed
    latency: 145ms
    jitter: 0.25
    loss: 0.02
    congestion: true
    transport: webrtc
  spaces:
    - project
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
      index: true
    - name: beacons
      count: 2
      all: true
      beacon: true
  work:
    - kind: collisions
      groups:
        - owners
        - people
      apps:
        - files
        - remote
        - links
      operations: 99
      final: 1.0
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - invitations
        - editor
      operations: 94
      erases: 0.07
      closes: 0.2
      curates: 0.15
      tokens: true
      final: 0.5
    - kind: upgrade
      groups:
        - owners
      at: 8.065s
      retention: 1m0s
  faults:
    - kind: offline
      groups:
        - owners
      begin: 3.782s
      end: 10.494s
    - kind: full-disk
      groups:
        - beacons
      begin: 2.395s
      end: 13.614s
      reported: true
  node:
    kernel: 6
    limits:
      journal_waiting: 1
      broadcast_announcements: 2
      reconcile_wanted: 1
      replica_debts: 2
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
  tail: 4m0s
  durable_why: in so small a run, one restart of an author can cost most of the replies
  placements:
    - space: project
      "on":
        - beacons
      beacons: 2
  charters:
    - space: project
      version: 2
plan: |
  calm 14s
  end 4m14s
  sample 3.5s
  sample 7s
  sample 10.5s
  sample 14s
  sample 17.5s
  sample 21s
  sample 24.5s
  sample 28s
  sample 31.5s
  sample 35s
  sample 38.5s
  sample 42s
  sample 45.5s
  sample 49s
  sample 52.5s
  sample 56s
  sample 59.5s
  sample 1m3s
  sample 1m6.5s
  sample 1m10s
  sample 1m13.5s
  sample 1m17s
  sample 1m20.5s
  sample 1m24s
  sample 1m27.5s
  sample 1m31s
  sample 1m34.5s
  sample 1m40.928s
  sample 1m44.428s
  sample 1m51.428s
  sample 2m5.428s
  sample 2m33.428s
  sample 3m29.428s
  script 2 collisions identity=54a238215a75f46c3b2520dbf14abe246f85fcd1e5ad8ddc467deca7a127b212 space=227b2ee795c8a1826229d8ae61e3f103c96d059a3c0a51480b68dea7bcba7bed apps="files remote links" users="1d12222fa4bb6e8830efcaa6faa3db2b0798d10beffdd986ccf6fda37dbac08f a20e4870e9415a6df4ace9bd5c3b0531b31fa3632145e35410992c04007b841c 0184f79fd430f8db9a4bdebf963cca361ed8d2093cb2d9a349eb76518849d7ce b7550f2c8bf3584bc4e71ddbe93a5aa9bb6eaeaa4e91ba4b0d2e6c4b3ab21906" common=15569374969603480 together="4.488s 6.089s 6.888s 7.477s 9.314s 11.796s" times="2.127s 2.382s 2.482s 3.442s 4.488s 5.214s 5.291s 6.017s 6.089s 6.888s 6.956s 7.477s 8.157s 8.336s 9.026s 9.206s 9.314s 10.232s 10.346s 10.488s 10.528s 11.796s 12.598s 12.769s 13.315s 13.99s" release=6 final=1
  script 4 collisions identity=cf5cd084f33f5af561e6d03b9b3080c423082e4727dcb8bb9c89eebb64e32c8b space=227b2ee795c8a1826229d8ae61e3f103c96d059a3c0a51480b68dea7bcba7bed apps="files remote links" users="1d12222fa4bb6e8830efcaa6faa3db2b0798d10beffdd986ccf6fda37dbac08f a20e4870e9415a6df4ace9bd5c3b0531b31fa3632145e35410992c04007b841c 0184f79fd430f8db9a4bdebf963cca361ed8d2093cb2d9a349eb76518849d7ce b7550f2c8bf3584bc4e71ddbe93a5aa9bb6eaeaa4e91ba4b0d2e6c4b3ab21906" common=15569374969603480 together="4.488s 6.089s 6.888s 7.477s 9.314s 11.796s" times="2.586s 2.826s 4.475s 4.488s 5.527s 5.671s 6.089s 6.888s 7.477s 8.588s 8.69s 8.812s 9.314s 9.724s 10.54s 11.54s 11.796s 12.074s 12.216s 12.356s 13.759s 13.838s" release=6 final=1
  script 1 collisions identity=4ea43a1326891b6a907d395405e7637ab90e2b2b13f8007407957ab9cf0ac529 space=227b2ee795c8a1826229d8ae61e3f103c96d059a3c0a51480b68dea7bcba7bed apps="files remote links" users="1d12222fa4bb6e8830efcaa6faa3db2b0798d10beffdd986ccf6fda37dbac08f a20e4870e9415a6df4ace9bd5c3b0531b31fa3632145e35410992c04007b841c 0184f79fd430f8db9a4bdebf963cca361ed8d2093cb2d9a349eb76518849d7ce b7550f2c8bf3584bc4e71ddbe93a5aa9bb6eaeaa4e91ba4b0d2e6c4b3ab21906" common=15569374969603480 together="4.488s 6.089s 6.888s 7.477s 9.314s 11.796s" times="2.044s 3.225s 3.642s 4.383s 4.488s 5.331s 5.98s 6.089s 6.242s 6.364s 6.603s 6.888s 7.449s 7.477s 9.314s 9.64s 9.716s 11.657s 11.796s 12.009s 12.561s 12.857s 13.051s 13.22s" release=6 final=1
  script 5 collisions identity=cbcea8e4862664056ee55d07d91215375c132494d1cb758e2646c9bf71d8c1fc space=227b2ee795c8a1826229d8ae61e3f103c96d059a3c0a51480b68dea7bcba7bed apps="files remote links" users="1d12222fa4bb6e8830efcaa6faa3db2b0798d10beffdd986ccf6fda37dbac08f a20e4870e9415a6df4ace9bd5c3b0531b31fa3632145e35410992c04007b841c 0184f79fd430f8db9a4bdebf963cca361ed8d2093cb2d9a349eb76518849d7ce b7550f2c8bf3584bc4e71ddbe93a5aa9bb6eaeaa4e91ba4b0d2e6c4b3ab21906" common=15569374969603480 together="4.488s 6.089s 6.888s 7.477s 9.314s 11.796s" times="2.818s 3.149s 3.621s 4.488s 6.057s 6.089s 6.888s 7.181s 7.477s 8.029s 9.28s 9.284s 9.314s 10.569s 11.127s 11.167s 11.496s 11.665s 11.739s 11.796s 11.836s 11.841s 12.104s 13.027s 13.192s 13.651s 13.941s" release=6 final=1
  script 2 apps identity=54a238215a75f46c3b2520dbf14abe246f85fcd1e5ad8ddc467deca7a127b212 space=227b2ee795c8a1826229d8ae61e3f103c96d059a3c0a51480b68dea7bcba7bed apps="invitations editor" role=owner others="a20e4870e9415a6df4ace9bd5c3b0531b31fa3632145e35410992c04007b841c 0184f79fd430f8db9a4bdebf963cca361ed8d2093cb2d9a349eb76518849d7ce b7550f2c8bf3584bc4e71ddbe93a5aa9bb6eaeaa4e91ba4b0d2e6c4b3ab21906" first=true agents=false byzantine=false canaries=no times="2.055s 2.073s 2.896s 2.97s 3.078s 3.09s 3.098s 4.33s 4.416s 4.452s 4.676s 4.775s 4.819s 5.551s 6.398s 7.19s 7.493s 8.402s 9.96s 10.109s 10.291s 11.026s 11.511s 11.838s" final=0.5 erases=0.07 closes=0.2 curates=0.15 tokens=yes
  script 4 apps identity=cf5cd084f33f5af561e6d03b9b3080c423082e4727dcb8bb9c89eebb64e32c8b space=227b2ee795c8a1826229d8ae61e3f103c96d059a3c0a51480b68dea7bcba7bed apps="invitations editor" role=owner others="0184f79fd430f8db9a4bdebf963cca361ed8d2093cb2d9a349eb76518849d7ce b7550f2c8bf3584bc4e71ddbe93a5aa9bb6eaeaa4e91ba4b0d2e6c4b3ab21906 1d12222fa4bb6e8830efcaa6faa3db2b0798d10beffdd986ccf6fda37dbac08f" first=false agents=false byzantine=false canaries=no times="3.409s 4.596s 5.174s 5.897s 6.009s 6.069s 6.715s 7.525s 8.803s 8.927s 8.949s 9.304s 9.398s 10.674s 10.809s 11.197s 11.271s 11.695s 12.424s 12.523s 13.387s" final=0.5 erases=0.07 closes=0.2 curates=0.15 tokens=yes
  script 1 apps identity=4ea43a1326891b6a907d395405e7637ab90e2b2b13f8007407957ab9cf0ac529 space=227b2ee795c8a1826229d8ae61e3f103c96d059a3c0a51480b68dea7bcba7bed apps="invitations editor" role=member others="b7550f2c8bf3584bc4e71ddbe93a5aa9bb6eaeaa4e91ba4b0d2e6c4b3ab21906 1d12222fa4bb6e8830efcaa6faa3db2b0798d10beffdd986ccf6fda37dbac08f a20e4870e9415a6df4ace9bd5c3b0531b31fa3632145e35410992c04007b841c" first=false agents=false byzantine=false canaries=no times="2.872s 3.812s 4.372s 4.832s 4.853s 5.903s 6.341s 7.44s 8.129s 8.164s 8.425s 9.24s 10.41s 10.489s 11.388s 11.517s 11.953s 13.28s 13.509s 13.688s 13.765s 13.869s" final=0.5 erases=0.07 closes=0.2 curates=0.15 tokens=yes
  script 5 apps identity=cbcea8e4862664056ee55d07d91215375c132494d1cb758e2646c9bf71d8c1fc space=227b2ee795c8a1826229d8ae61e3f103c96d059a3c0a51480b68dea7bcba7bed apps="invitations editor" role=member others="1d12222fa4bb6e8830efcaa6faa3db2b0798d10beffdd986ccf6fda37dbac08f a20e4870e9415a6df4ace9bd5c3b0531b31fa3632145e35410992c04007b841c 0184f79fd430f8db9a4bdebf963cca361ed8d2093cb2d9a349eb76518849d7ce" first=false agents=false byzantine=false canaries=no times="2.268s 2.469s 3.301s 3.372s 3.956s 4.257s 4.655s 4.928s 5.592s 5.621s 5.662s 6.175s 6.236s 6.482s 7.781s 7.912s 8.166s 8.344s 9.618s 10.182s 10.681s 11.567s 11.716s 12s 12.892s 13.056s 13.583s" final=0.5 erases=0.07 closes=0.2 curates=0.15 tokens=yes
  script 2 upgrade identity=54a238215a75f46c3b2520dbf14abe246f85fcd1e5ad8ddc467deca7a127b212 space=227b2ee795c8a1826229d8ae61e3f103c96d059a3c0a51480b68dea7bcba7bed times="8.065s 9.065s 10.065s 11.065s 12.065s 13.065s" retention_ms=60000
  script 4 upgrade identity=cf5cd084f33f5af561e6d03b9b3080c423082e4727dcb8bb9c89eebb64e32c8b space=227b2ee795c8a1826229d8ae61e3f103c96d059a3c0a51480b68dea7bcba7bed times="8.065s 9.065s 10.065s 11.065s 12.065s 13.065s" retention_ms=60000
  fault offline 3.782s 10.494s from=2,4 to=1-6
  fault full-disk 2.395s 13.614s hosts=3,6 reported=true
