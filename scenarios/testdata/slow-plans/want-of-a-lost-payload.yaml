# reconciliation: a host may ask again for a payload that no neighbour has.
lgos-sim-plan: 1
seed: 1279160424922248
nodes: 8
hosts: 1-2,6
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with reconciliation/no-repeated-wants: host 1 asked host 6 again for operation 72ed0d226bda on the same reliable channel [conformance: the node departs from today's protocol, which alone does not mean lost data]"
  enforce: [none]
  nodes: 8
  duration: 1m40.643s
  sample: 4s
  network:
    kind: fixed
    latency: 105ms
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
      device: laptop
    - name: admins
      count: 2
      all: true
      role: admin
      device: laptop
    - name: beacons
      count: 3
      all: true
      beacon: true
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes reconciliation fail
    - checker: linearizability
      why: shrunk to what makes reconciliation fail
    - checker: reconciliation
      why: shrunk to what makes reconciliation fail
    - checker: secret
      why: shrunk to what makes reconciliation fail
    - checker: gone
      why: shrunk to what makes reconciliation fail
  durable_why: the plan was shrunk for another failure
  placements:
    - space: project
      "on":
        - beacons
      beacons: 3
  charters:
    - space: project
      resolver: power
      delegation: true
      retention: 15s
plan: |
  calm 36.889s
  end 1m51.912s
  script 2 collisions identity=6a8846fc41f3cd281a853c7d88eabea7f1586b5775e1afd66b0e12a81e9039e7 space=7e8cf40a21f6df5938b0ab19725653f0e1df8c0b7533d2c6b0f95f7da488cf76 apps="editor learn" users="e3eb0b38daea4134ecc60ba4d7654ecc6d15eaa41f9f5825ce1e3df60bf29078 3341396c39bbce3fa048ea4c2356f239ecb8d4560eb2cd5b7ab139e64900bf7f 418f7f8ce6ed83e0150be6162df95528585309661a40cfcfa139a8c2a0163c56 117f90b76844ba2979b39168b44b125dfb17e6fcc97d56d948a853bdac138a97 33ffb10c75b9510a0b0449cddf8d90409ba865e189934180ad473a83415ec6ba" common=11488681464049161928 together="5.517s 6.471s" times="2.291s 3.603s 6.867s" release=6 final=0.5
  fault partition 9.431s 36.765s from=1,6 to=2
  fault bad-disk 33.237725634s 33.858036877s hosts=1 records=0.51 are=vanished
  fault bad-disk 33.257532719s 33.656745887s hosts=6 records=0.51 are=vanished
