# A flooder writes operations of the largest size, each of which takes 8 s at 64 kbit/s. The host must not ask for them again meanwhile.
lgos-sim-plan: 1
seed: 337513874278702
nodes: 10
hosts: 4,6,8
device: ""
scenario:
  name: generated
  about: A flooder's largest operations fill a slow downlink.
  nodes: 10
  duration: 20s
  sample: 5s
  network:
    kind: regions
    bandwidth: true
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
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
      device: laptop
    - name: travellers
      count: 2
      all: true
      role: member
      device: laptop
      up: 64 kbit/s
      down: 64 kbit/s
    - name: temps
      count: 2
      all: true
      role: guest
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: flooder
    - name: beacons
      count: 1
      all: true
      beacon: true
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes delivery fail
    - checker: delivery
      why: shrunk to what makes delivery fail
    - checker: linearizability
      why: shrunk to what makes delivery fail
    - checker: availability
      why: shrunk to what makes delivery fail
    - checker: kept
      why: shrunk to what makes delivery fail
    - checker: gone
      why: shrunk to what makes delivery fail
  durable_why: the plan was shrunk for another failure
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
  calm 20s
  end 5m5.79s
