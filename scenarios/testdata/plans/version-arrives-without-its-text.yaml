# A worker gets a job's version from a peer that has erased some of its text, before the checkpoint that erases it. It must wait for one
# or the other, but the checker called it idle (compute/task-worker-serves).
lgos-sim-plan: 1
seed: 2353037050673239
nodes: 5
device: ""
scenario:
  name: generated
  about: A shrunk run of a sweep.
  nodes: 5
  duration: 34s
  sample: 17s
  network:
    kind: regions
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
      count: 1
      all: true
      role: member
      device: phone
      index: true
    - name: beacons
      count: 1
      all: true
      beacon: true
    - name: people-2
      count: 1
      all: true
      role: admin
      device: phone
      index: true
    - name: people-3
      count: 1
      all: true
      role: admin
      device: phone
      index: true
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes compute fail
    - checker: linearizability
      why: shrunk to what makes compute fail
    - checker: kept
      why: shrunk to what makes compute fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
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
  calm 20.5s
  end 1m36.266s
  script 5 tasks identity=209e3c811da589b435a365038b88376a7448614e181c087f1dd3c5463a0867fd space=f4bb8c69689055f4ab7b72c17d9aac81549554c15dbe5281355b21da5b4e5964 role=worker times=1.871s searchable=yes
  script 1 tasks identity=e68e6abd181775f59415cc003c93f20d998d57791d7a5c6adb3b5f1fb5cbe650 space=f4bb8c69689055f4ab7b72c17d9aac81549554c15dbe5281355b21da5b4e5964 role=requester seed=7514997ad2e9ac29 kernels="graph.query graph.index graph.view" size=16 verify="quorum adaptive" priorities="0 4 9" deadline=14512 times=12.611s searchable=yes
  script 1 focus identity=e68e6abd181775f59415cc003c93f20d998d57791d7a5c6adb3b5f1fb5cbe650 space=f4bb8c69689055f4ab7b72c17d9aac81549554c15dbe5281355b21da5b4e5964 subjects="register tasks tasks messages trash trash" users="03306daad756d3a50b3c2398b9983094e512a1f711f531812686b1b7bb473405 dfa1e614057b78c6fed2629e89dcdb805110291bdfe1ff5e6a2c7ff6e2dd7973 373dda288c69e9e5fc9c335480678ae6cfe2b68f439ef28af6dc9d9573a2d977 1869d71655b5b733607b022f885140031e8da75772139226a7d01ac806cad231" taste=5777141723016118316 role=owner release=6 first=yes device=yes final=0.1 views=17.267s times="2.21s 9.868s 10.049s 15.176s" searchable=yes
  fault offline 7.421s 14.535s from=2-3 to=1-5
  fault offline 7.421s 11.39s from=1,5 to=1-5
  fault partition 13.797s 19.68s from=1-2,4 to=3,5
