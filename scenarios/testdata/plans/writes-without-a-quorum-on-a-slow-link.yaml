# Only one of four beacons is there. A host with a slow link must not send it the same writes again in every round, for as long
# as there is no quorum (delivery/backlog-drains).
lgos-sim-plan: 1
seed: 2819381199045732
nodes: 15
hosts: 1-2,4,6,15
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with delivery/backlog-drains: host 15 took too long to make durable the 887 bytes that it had written by 2.658s, over an uplink of 64 kbit/s, which carried 86926 bytes for them (want within 10.554s, got 10.866s)"
  nodes: 15
  duration: 30s
  sample: 7.5s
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
      all: true
      role: member
      device: phone
      index: true
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 64 kbit/s
      down: 64 kbit/s
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: heirs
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
      count: 3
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
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes delivery fail
    - checker: delivery
      why: shrunk to what makes delivery fail
    - checker: durability
      why: shrunk to what makes delivery fail
    - checker: linearizability
      why: shrunk to what makes delivery fail
    - checker: kept
      why: shrunk to what makes delivery fail
    - checker: gone
      why: shrunk to what makes delivery fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
        - failing
      beacons: 4
      spares:
        - reserve
      silence: 7.303s
  charters:
    - space: project
      retention: 15s
plan: |
  calm 3.5s
  end 13m7.566s
  script 15 graph identity=5f1024e3a5b6e8e8e28d873a32f799039394bfcfd1020541fe9b1c70c8e340ec space=71f328713f186c90e64746d33085d7035d27023cf1f9fc4c958ada1f05c95c0d times="2s 2s 2s" searchable=yes
  fault offline 2s 2.658s from=15 to=1-2,4,6,15
