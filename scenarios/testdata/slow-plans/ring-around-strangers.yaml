# Hosts whose invitations name no replica have no anchors, so a ring can surround them.
lgos-sim-plan: 1
seed: 3090592734932498
nodes: 15
hosts: 1-4,8-15
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with overlay/connectivity: no path through honest hosts led from host 9 to host 3 in space b9bbaf07652a after 1m27.25248s without faults (want 4 hosts connected, got 2) (and 37 more)"
  nodes: 15
  duration: 5m0.566s
  sample: 5.5s
  network:
    kind: regions
    jitter: 0.22
    loss: 0.02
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
      device: phone
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: liars
      count: 7
      all: true
      device: laptop
      liar:
        kind: sybil
        of: people
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
  node:
    kernel: 6
    strangers: true
    page: 16
  durable: 1e-12
  waive:
    - checker: confidentiality
      why: shrunk to what makes overlay fail
    - checker: compute
      why: shrunk to what makes overlay fail
    - checker: delivery
      why: shrunk to what makes overlay fail
    - checker: durability
      why: shrunk to what makes overlay fail
    - checker: overlay
      why: shrunk to what makes overlay fail
    - checker: conservation
      why: shrunk to what makes overlay fail
    - checker: kept
      why: shrunk to what makes overlay fail
    - checker: secret
      why: shrunk to what makes overlay fail
    - checker: gone
      why: shrunk to what makes overlay fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  charters:
    - space: project
      sealed: joined
      retention: 10m0s
plan: |
  calm 5m0.566s
  end 7m23.16096s
  sample 10.812s
  sample 16.312s
  sample 27.312s
  sample 49.312s
  sample 1m33.312s
  sample 2m22.023s
  sample 2m22.211s
  sample 2m28.813s
  sample 2m34.313s
  sample 2m45.313s
  sample 3m7.313s
  sample 3m51.313s
  sample 4m45.168s
  sample 4m49.566s
  sample 4m55.066s
  sample 5m0.566s
  sample 5m6.066s
  sample 5m11.566s
  sample 5m17.066s
  sample 5m22.566s
  sample 5m28.066s
  sample 5m33.566s
  sample 5m39.066s
  sample 5m44.566s
  sample 5m50.066s
  sample 5m55.566s
  sample 6m1.066s
  sample 6m6.566s
  sample 6m12.066s
  sample 6m17.566s
  sample 6m23.066s
  sample 6m28.566s
  sample 6m34.066s
  sample 6m39.566s
  sample 6m45.066s
  sample 6m50.566s
  sample 6m56.066s
  sample 7m1.566s
  sample 7m7.066s
  sample 7m12.566s
  sample 7m18.066s
# lgos-sim may replace this file unless you edit or rename it. Checksum: b7f96924d039
