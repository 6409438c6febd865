# After a boot with gaps, an excerpt serves 256 subscriptions to view_chat. The node itself must then deny another, or one of those
# could not be handed over (convergence/invalid-requests-denied).
lgos-sim-plan: 1
seed: 2065555049772757
nodes: 9
hosts: 1-4,8
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with convergence/invalid-requests-denied: host 3 did not deny request 12884901924 (view_chat), which is invalid: the host already has 256 such subscriptions"
  nodes: 9
  duration: 22s
  sample: 5.5s
  network:
    kind: regions
    jitter: 0.19
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    nat:
      port_restricted: 0.4
      symmetric: 0.4
      udp_blocked: 0.2
  spaces:
    - project
    - lobby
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
    - name: devices
      count: 1
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
    strategy: gossipsub
  disk:
    strict: 21ms
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: durability
      why: shrunk to what makes convergence fail
    - checker: linearizability
      why: shrunk to what makes convergence fail
    - checker: gone
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
      acks: 1
  charters:
    - space: project
      sealed: shared
      retention: 15s
    - space: lobby
      sealed: shared
      retention: 15s
plan: |
  calm 22s
  end 2m18.34652s
  sample 5.5s
  sample 11s
  sample 16.5s
  sample 22s
  sample 27.5s
  sample 33s
  sample 38.5s
  sample 44s
  sample 49.5s
  sample 55s
  sample 1m0.5s
  sample 1m6s
  sample 1m11.5s
  sample 1m17s
  sample 1m22.5s
  sample 1m28s
  sample 1m33.5s
  sample 1m39s
  sample 1m44.5s
  sample 1m50s
  sample 1m55.5s
  sample 2m1s
  sample 2m6.5s
  sample 2m12s
  sample 2m17.5s
  script 3 clumsy identity=624aca3d34f0920d8d47225521cd1650ba4195b7fbdcdac4385bc4eb2afd211b space=a79ba078b07b8d079a37bae4805fe19640b55e8fae2078c87dbcb4dcc6638e5c watches=257 times="2.28s 2.731s 8.902s 9.459s 16.419s 20.351s 20.684s" searchable=yes
  script 2 clumsy identity=5cabc9d3263141f5e11d37428910a8d346b0c872f367cb4b204d88777a820b11 space=09d5d0fcbf33150a9d7805a44eff5cecf8a191a09d9148ec3a862a9358163b31 watches=0 times="7.553s 7.947s 13.263s 16.233s" searchable=yes
  script 3 chat identity=624aca3d34f0920d8d47225521cd1650ba4195b7fbdcdac4385bc4eb2afd211b space=09d5d0fcbf33150a9d7805a44eff5cecf8a191a09d9148ec3a862a9358163b31 opens=1 reacts=true watch=yes times="2.338s 2.397s 2.977s 5.177s 6.194s 6.339s 6.912s 8.679s 8.911s 9.435s 16.355s 18.926s 19.023s 20.641s" twice=0.17 canaries=yes searchable=yes
  script 2 chat identity=5cabc9d3263141f5e11d37428910a8d346b0c872f367cb4b204d88777a820b11 space=09d5d0fcbf33150a9d7805a44eff5cecf8a191a09d9148ec3a862a9358163b31 opens=0 reacts=true watch=yes times="2.871s 5.455s 8.489s 9.443s 9.701s 21.513s 21.814s" twice=0.17 canaries=yes searchable=yes
  fault bad-disk 16.339234181s 16.843674348s hosts=3 records=0.43 are=vanished
  fault bad-disk 19.337009737s 19.545418009s hosts=8 records=0.43 are=vanished
# lgos-sim may replace this file unless you edit or rename it. Checksum: d7aeae73b508
