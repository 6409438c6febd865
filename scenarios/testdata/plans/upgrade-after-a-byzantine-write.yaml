# Shrunk from generated-9901-31: reconciliation/complete-supply: host 1 told host
# 6 that its pull was done, but omitted 1 operations, the first being 9e08034b83ef (text.edit) (and
# 5 more).
# It also fails with each of 3 other network seeds.
lgos-sim-plan: 1
seed: 3736591823965580
nodes: 9
hosts: 1,3-6
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with reconciliation/complete-supply: host 1 told host 6 that its pull was done, but omitted 1 operations, the first being 9e08034b83ef (text.edit) (and 5 more)"
  nodes: 9
  duration: 3m40s
  sample: 55s
  network:
    kind: regions
    jitter: 0.37
    bandwidth: true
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
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: timewarper
    - name: deployed
      count: 3
      kernel: 3
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
    rollback_window: 2.893s
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes reconciliation fail
    - checker: reconciliation
      why: shrunk to what makes reconciliation fail
    - checker: kept
      why: shrunk to what makes reconciliation fail
    - checker: gone
      why: shrunk to what makes reconciliation fail
  durable_why: the plan was shrunk for another failure
  charters:
    - space: project
      resolver: strong-removal
      delegation: true
  rollout:
    groups:
      - deployed
    check: 1s
    expiry: 6.293s
    publish:
      - at: 2.819s
        release: "6"
        percent: 100
plan: |
  calm 3m40s
  end 5m8.51525s
  sample 55s
  sample 1m50s
  sample 2m45s
  sample 3m40s
  sample 4m35s
  script 1 history identity=6cb3529af9440a9d95a986a8406a6788ef739f417cb28ebaa3fdcfb7086d0145 space=00fdcfd707258bdf9f1547f1925ddf68f40abbca8f92e1492339fb4b87f8fa72 type=text keys=2 reads=0.5 first=1 times="5.244s 13.372s 56.228s 58.871s 1m0.36s 1m25.785s 1m28.12s 1m33.458s 1m49.45s 1m55.031s 2m21.674s 2m25.118s 2m28.634s 2m34.338s 2m53.157s 3m7.634s 3m8.698s 3m21.789s 3m22.697s 3m23.226s 3m27.184s" creates=yes
  script 3 history identity=d59fb46599144b87b1c3b9fbb6c6c1989d6a5d122755ce8f7714d819922ecdde space=00fdcfd707258bdf9f1547f1925ddf68f40abbca8f92e1492339fb4b87f8fa72 type=text keys=2 reads=0.5 first=22 times="26.246s 28.123s 34.543s 37.936s 50.736s 1m17.147s 1m21.9s 1m31.947s 1m33.813s 1m38.884s 1m44.884s 1m53.527s 1m59.696s 2m24.172s 2m30.651s 2m45.321s 2m59.147s 3m4.512s 3m8.505s 3m14.319s 3m17.302s 3m22.956s 3m24.483s 3m31.16s"
  script 4 history identity=7cd1839aeed7ef7be7da5c5bc36073c51dce044d73711586f0062c05898feae3 space=00fdcfd707258bdf9f1547f1925ddf68f40abbca8f92e1492339fb4b87f8fa72 type=text keys=2 reads=0.5 first=46 times="11.45s 22.174s 32.471s 38.217s 38.888s 42.299s 1m3.16s 1m16.431s 1m31.153s 1m37.86s 1m41.628s 1m55.719s 2m11.817s 2m21.308s 2m23.676s 2m38.541s 2m39.253s 2m49.715s 2m55.597s 3m2.709s 3m22.769s"
  script 1 upgrade identity=6cb3529af9440a9d95a986a8406a6788ef739f417cb28ebaa3fdcfb7086d0145 space=00fdcfd707258bdf9f1547f1925ddf68f40abbca8f92e1492339fb4b87f8fa72 times="40.935s 41.935s 42.935s 43.935s 44.935s 45.935s 46.935s 47.935s 48.935s 49.935s 50.935s 51.935s 52.935s 53.935s 54.935s 55.935s 56.935s 57.935s 58.935s 59.935s 1m0.935s 1m1.935s 1m2.935s 1m3.935s 1m4.935s 1m5.935s 1m6.935s 1m7.935s 1m8.935s 1m9.935s 1m10.935s 1m11.935s 1m12.935s 1m13.935s 1m14.935s 1m15.935s 1m16.935s 1m17.935s 1m18.935s 1m19.935s 1m20.935s 1m21.935s 1m22.935s 1m23.935s 1m24.935s 1m25.935s 1m26.935s 1m27.935s 1m28.935s 1m29.935s 1m30.935s 1m31.935s 1m32.935s 1m33.935s 1m34.935s 1m35.935s 1m36.935s 1m37.935s 1m38.935s 1m39.935s" retention_ms=0
