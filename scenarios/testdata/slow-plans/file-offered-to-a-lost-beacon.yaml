# An author that takes its link for slow offers a file to one beacon, which is lost for good. It must turn to the space's new beacons
# (convergence/file-becomes-durable).
lgos-sim-plan: 1
seed: 3780724242561336
nodes: 17
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: "Shrunk from a run that failed with convergence/file-becomes-durable: host 2 never reported request 8589934642 (offer_file) as durable, which was made at 23.47428277s"
  nodes: 17
  duration: 34s
  sample: 8.5s
  network:
    kind: regions
    jitter: 0.29
    loss: 0.01
    reorder: 0.02
    congestion: true
    transport: webrtc
    tab_timeout: 3s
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
      device: laptop
    - name: unlucky
      count: 4
      all: true
      role: member
      device: laptop
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: rival
      count: 1
      all: true
      role: member
      device: laptop
    - name: beacons
      count: 1
      all: true
      beacon: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
    - name: operator
      count: 1
      all: true
      role: owner
    - name: refuge
      count: 3
      all: true
      beacon: true
  node:
    kernel: 6
    strategy: gossipsub
    receipts: 1
    page: 16
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: linearizability
      why: shrunk to what makes convergence fail
    - checker: gone
      why: shrunk to what makes convergence fail
    - checker: steps
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      version: 1
plan: |
  calm 34s
  end 5m0.39016s
  sample 8.5s
  sample 17s
  sample 25.5s
  sample 34s
  sample 42.5s
  sample 51s
  sample 59.5s
  sample 1m8s
  sample 1m16.5s
  sample 1m25s
  sample 1m33.5s
  sample 1m42s
  sample 1m50.5s
  sample 1m59s
  sample 2m7.5s
  sample 2m16s
  sample 2m24.5s
  sample 2m33s
  sample 2m41.5s
  sample 2m50s
  sample 2m58.5s
  sample 3m7s
  sample 3m15.5s
  sample 3m24s
  sample 3m32.5s
  sample 3m41s
  sample 3m49.5s
  sample 3m58s
  sample 4m6.5s
  sample 4m15s
  sample 4m23.5s
  sample 4m32s
  sample 4m40.5s
  sample 4m49s
  sample 4m57.5s
  script 10 apps identity=cd208808a61aae06e1bb6821179869d45b4713cd39cf4ecfb6f83f4ca375c1f8 space=5c8023ef1390f6d267344b607470507b0e8680b3dae27a08a1dc908cafbf3366 apps=messenger role=owner others="06acf7d81db9abb5d2402dec5561b7e553bd50f430bf3423ff2ad6a05f79aa1d 9bf95b88ad96439fc2c0bce95a98bb7eaa47caba0383e786522635b16aac391b d355dbf0c23206eacb0c91443ef28215a3e274bc0f5db62fa0b0a1ff895449db" first=true agents=false byzantine=false canaries=no times="3.089s 9.103s 9.555s 10.054s 11.551s 13.764s 15.272s 15.601s 22.688s 23.226s 29.787s 32.516s 33.286s" final=0.1 erases=0.18 closes=0.2 tokens=yes searchable=yes
  script 2 apps identity=5557e033ff44bcfcc6e9eea1e0917c66080d0e160936575ce667263fc08f477d space=5c8023ef1390f6d267344b607470507b0e8680b3dae27a08a1dc908cafbf3366 apps=messenger role=member others="9bf95b88ad96439fc2c0bce95a98bb7eaa47caba0383e786522635b16aac391b d355dbf0c23206eacb0c91443ef28215a3e274bc0f5db62fa0b0a1ff895449db 5cad45535ea59e71e3344ae07b8ad54e390bf1c40c5a577a338abab4e5d98f67" first=false agents=false byzantine=false canaries=no times="3.359s 5.441s 5.55s 6.166s 9.538s 10.369s 14.066s 23.458s 24.837s 26.758s 31.121s 32.801s 33.824s" final=0.1 erases=0.18 closes=0.2 tokens=yes searchable=yes
  script 13 apps identity=c1089e681000f4c327eeacf240783b7fc93a3a8f4b5564a13f403d39fd4f717e space=5c8023ef1390f6d267344b607470507b0e8680b3dae27a08a1dc908cafbf3366 apps=messenger role=member others="d355dbf0c23206eacb0c91443ef28215a3e274bc0f5db62fa0b0a1ff895449db 5cad45535ea59e71e3344ae07b8ad54e390bf1c40c5a577a338abab4e5d98f67 06acf7d81db9abb5d2402dec5561b7e553bd50f430bf3423ff2ad6a05f79aa1d" first=false agents=false byzantine=false canaries=no times="2.317s 2.411s 3.153s 3.203s 5.056s 8.353s 8.645s 14.639s 14.968s 15.672s 16.763s 17.255s 21.895s 28.254s 28.466s 28.62s 32.345s 33.172s" final=0.1 erases=0.18 closes=0.2 tokens=yes searchable=yes
  script 15 apps identity=4538d0456023a9f58b6c3050b4efc315a2baa59febbb99f6ed7d03cf0bb74941 space=5c8023ef1390f6d267344b607470507b0e8680b3dae27a08a1dc908cafbf3366 apps=messenger role=member others="5cad45535ea59e71e3344ae07b8ad54e390bf1c40c5a577a338abab4e5d98f67 06acf7d81db9abb5d2402dec5561b7e553bd50f430bf3423ff2ad6a05f79aa1d 9bf95b88ad96439fc2c0bce95a98bb7eaa47caba0383e786522635b16aac391b" first=false agents=false byzantine=false canaries=no times="4.107s 4.192s 6.089s 9.017s 9.224s 11.622s 13.681s 14.795s 20.768s 24.915s 30.356s 31.631s" final=0.1 erases=0.18 closes=0.2 tokens=yes searchable=yes
  script 10 upgrade identity=cd208808a61aae06e1bb6821179869d45b4713cd39cf4ecfb6f83f4ca375c1f8 space=5c8023ef1390f6d267344b607470507b0e8680b3dae27a08a1dc908cafbf3366 times="10.059s 11.059s 12.059s 13.059s 14.059s 15.059s 16.059s 17.059s 18.059s 19.059s 20.059s 21.059s 22.059s 23.059s 24.059s 25.059s 26.059s 27.059s 28.059s 29.059s 30.059s 31.059s 32.059s 33.059s" retention_ms=15000 searchable=yes
  script 14 step name=number-1 times=28.33s space=project do=force_checkpoint with="{\"acks\":2,\"beacons\":[\"refuge\"]}" reply=any
  fault power-loss 26s 26.02s hosts=3 lasting on=3
# lgos-sim may replace this file unless you edit or rename it. Checksum: a27cb4bc3a4c
