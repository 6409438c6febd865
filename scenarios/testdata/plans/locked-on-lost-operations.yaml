# finality: two voters have precommitted to a checkpoint, and then all copies of what it covers are damaged. It may have been
# decided, so the voter that still has its votes must not certify another.
lgos-sim-plan: 1
seed: 1330917677050460
nodes: 6
hosts: 1,3-5
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with finality/progress: no checkpoint covered operation 4220754ab10b (keys.share) of 5s, which takes 2 of the voters; the last has height 0 (and 1 more)"
  nodes: 6
  duration: 30s
  sample: 15s
  network:
    kind: fixed
    latency: 40ms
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
      count: 2
      all: true
      beacon: true
    - name: reserve
      count: 1
      all: true
      beacon: true
    - name: failing
      count: 1
      all: true
      beacon: true
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes finality fail
    - checker: linearizability
      why: shrunk to what makes finality fail
    - checker: finality
      why: shrunk to what makes finality fail
    - checker: kept
      why: shrunk to what makes finality fail
    - checker: secret
      why: shrunk to what makes finality fail
    - checker: gone
      why: shrunk to what makes finality fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
        - failing
      beacons: 3
      spares:
        - reserve
      silence: 7.871s
  charters:
    - space: project
      sealed: shared
      retention: 1m0s
plan: |
  calm 20.5s
  end 1m31.538s
  script 3 focus identity=767b7c9e4ff4cba25d7aac288da14b946586f50065fbc074bb128ec135ef8f3e space=3ed8bf1039b224a228503fdcd36fa1796e292eb02e885305254529de9b404640 subjects=values users="81f117fa60f9259b355f3ed4c5e6153df4c973bbd79ebaf224273fdad9ab1b3d 6bf03d6b00113d8d537f9a1cb65bf8c88556543585f0543110a8255722de43d2" taste=6481356593863562297 role=owner release=6 first=yes device=yes canaries=yes final=0.1 views=13.271s times="5s 12s" searchable=yes
  fault power-loss 9.184s 19.592s hosts=4
  fault bad-disk 16.356s 16.764s hosts=1 records=1 prefix=op/ are=vanished
  fault bad-disk 16.335s 16.694s hosts=3 records=1 are=torn
  fault bad-disk 16.198s 16.687s hosts=5 records=1 are=torn
