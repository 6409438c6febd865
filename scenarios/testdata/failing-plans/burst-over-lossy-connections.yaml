# A host writes 500 kB in five seconds. Its link has 1 Mbit/s, but loss limits each connection to a quarter of that. It becomes a leaf, and
# supplies one peer at a time (delivery/timely-delivery).
lgos-sim-plan: 1
seed: 283391895726739
luck: 6
nodes: 10
hosts: 1,3-10
device: cpu
scenario:
  name: generated
  about: A shrunk run of a sweep.
  nodes: 10
  duration: 30s
  sample: 7.5s
  network:
    kind: fixed
    latency: 184ms
    jitter: 0.31
    loss: 0.01
    reorder: 0.07
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
    granularity: packets
    unreliable: shared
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
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 1 Mbit/s
      down: 1 Mbit/s
    - name: beacons
      count: 3
      all: true
      beacon: true
  node:
    kernel: 6
    broadcast:
      timeout: 544ms
      unbatched: true
  disk:
    strict: 14ms
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes delivery fail
    - checker: delivery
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
      beacons: 3
      acks: 3
  charters:
    - space: project
      retention: 1m0s
plan: |
  calm 30s
  end 1m54.2632s
  sample 7.5s
  sample 15s
  sample 22.5s
  sample 30s
  sample 37.5s
  sample 45s
  sample 52.5s
  sample 1m0s
  sample 1m7.5s
  sample 1m15s
  sample 1m22.5s
  sample 1m30s
  sample 1m37.5s
  sample 1m45s
  sample 1m52.5s
  script 7 broadcasts identity=4d787d3b1dcc6e16ed1bbe70e8fed8688ed1cd26d3c98e86c73a164df347027f space=395be047f942c312b6e62ab65dbd318981b858f6530ce5e175b2def6987d41a9 times="21.876s 21.929s 21.982s 22.035s 22.088s 22.141s 22.194s 22.247s 22.3s 22.353s 22.406s 22.459s 22.512s 22.565s 22.618s 22.671s 22.724s 22.777s 22.83s 22.883s 22.936s 22.989s 23.042s 23.095s 23.148s 23.201s 23.254s 23.307s 23.36s 23.413s 23.466s 23.519s 23.572s 23.625s 23.678s 23.731s 23.784s 23.837s 23.89s 23.943s 23.996s 24.049s 24.102s 24.155s 24.208s 24.261s 24.314s 24.367s 24.42s 24.473s 24.526s 24.579s 24.632s 24.685s 24.738s 24.791s 24.844s 24.897s 24.95s 25.003s 25.056s 25.109s 25.162s 25.215s 25.268s 25.321s 25.374s 25.427s 25.48s 25.533s 25.586s 25.639s 25.692s 25.745s 25.798s 25.851s 25.904s 25.957s 26.01s 26.063s 26.116s 26.169s 26.222s 26.275s 26.328s 26.381s 26.434s 26.487s 26.54s 26.593s 26.646s 26.699s 26.752s 26.805s 26.858s 26.911s 26.964s 27.017s 27.07s" bytes=5050 searchable=yes
  script 1 broadcasts identity=8d217fa38197013126c720a6e8b0a1f3d7fa42f0f1abe4116a20a5db44691738 space=395be047f942c312b6e62ab65dbd318981b858f6530ce5e175b2def6987d41a9 times="21.876s 22.206s 22.261s 22.426s 22.701s 22.756s 22.921s 23.086s 23.471s 23.691s 23.801s 23.911s 23.966s 24.021s 24.516s 24.681s 24.736s 24.901s 25.286s 25.451s 25.506s 26.386s 26.441s 26.936s 27.046s" bytes=5208 searchable=yes
  script 8 broadcasts identity=e732277624d7a3a7a71a4b49eec7c05c5870734b635044a71fe612da33f53a60 space=395be047f942c312b6e62ab65dbd318981b858f6530ce5e175b2def6987d41a9 times="23.251s 23.581s 23.746s 24.296s 24.626s 25.066s 25.176s 25.231s 25.341s 25.396s 25.561s 25.616s 25.781s 26.001s 26.221s 26.276s 26.551s 26.606s 26.771s 26.826s" bytes=5208 searchable=yes
  script 9 broadcasts identity=421f0f530f4cb92b39b08206abf5c8740b3e9af3cfbcb41261ca758d65b4acb0 space=395be047f942c312b6e62ab65dbd318981b858f6530ce5e175b2def6987d41a9 times="22.371s 22.481s 22.591s 22.646s 22.811s 22.866s 23.031s 23.141s 23.361s 24.076s 24.186s 24.351s 24.406s 24.846s 24.956s 25.671s 25.836s 25.891s 26.166s 26.496s" bytes=5208 searchable=yes
