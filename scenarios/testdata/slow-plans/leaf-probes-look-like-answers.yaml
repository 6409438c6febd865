# A leaf's downlink queues for many seconds. Its grants looked like answers to an author's probes, so queued requests for receipts
# seemed to have passed, and were repeated (delivery/bounded-repeats).
lgos-sim-plan: 1
seed: 1750541317944115
luck: 3
nodes: 3
device: cpu
scenario:
  name: generated
  about: A shrunk run of a sweep.
  nodes: 3
  duration: 48s
  sample: 24s
  network:
    kind: regions
    jitter: 0.05
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
    unreliable: shared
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
      device: laptop
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 1 Mbit/s
      down: 64 kbit/s
  node:
    kernel: 6
    gone: 1
    strategy: gossipsub
    broadcast:
      no_flood_publish: true
      heartbeat: 1.449s
      mesh: 2
      mesh_low: 1
      mesh_high: 4
      mesh_lazy: 2
    limits:
      snapshot_threshold: 2
      compaction_threshold: 2
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes delivery fail
    - checker: compute
      why: shrunk to what makes delivery fail
    - checker: delivery
      why: shrunk to what makes delivery fail
    - checker: durability
      why: shrunk to what makes delivery fail
    - checker: gone
      why: shrunk to what makes delivery fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      retention: 1m0s
plan: |
  calm 48s
  end 5m7.1686s
  sample 24s
  sample 48s
  sample 1m12s
  sample 1m36s
  sample 2m0s
  sample 2m24s
  sample 2m48s
  sample 3m12s
  sample 3m36s
  sample 4m0s
  sample 4m24s
  sample 4m48s
  script 3 broadcasts identity=8974347f024fb73a9437199fc7ffd6914f6ac10501638561c1d0a30ccbb4f28d space=d7f56d4044e4178e818020de577e09a6de571c9f47eb55ab58f5f4cfc18a4a14 times="36.806s 36.946s 37.086s 37.226s 37.366s 37.506s 37.646s 37.786s 37.926s 38.066s 38.206s 38.346s 38.486s 38.626s 38.766s 38.906s 39.046s 39.186s 39.326s 39.466s 39.606s 39.746s 39.886s 40.026s 40.166s 40.306s 40.446s 40.586s 40.726s 40.866s 41.006s 41.146s 41.286s 41.426s 41.566s 41.706s 41.846s 41.986s 42.126s 42.266s 42.406s 42.546s 42.686s 42.826s 42.966s 43.106s 43.246s 43.386s 43.526s 43.666s 43.806s 43.946s 44.086s 44.226s 44.366s 44.506s 44.646s 44.786s 44.926s 45.066s 45.206s 45.346s 45.486s 45.626s 45.766s 45.906s 46.046s 46.186s 46.326s 46.466s 46.606s 46.746s 46.886s 47.026s 47.166s 47.306s 47.446s" bytes=6493 searchable=yes
  script 1 broadcasts identity=bb0fa32f0af418e32e4f91232dea691b441e70d17bdcc9a7c54f0dcab8affd7a space=d7f56d4044e4178e818020de577e09a6de571c9f47eb55ab58f5f4cfc18a4a14 times="36.806s 37.07s 37.334s 37.598s 37.862s 38.126s 38.39s 38.654s 38.918s 39.182s 39.446s 39.71s 39.974s 40.238s 40.502s 40.766s 41.03s 41.294s 41.558s 41.822s 42.086s 42.35s 42.614s 42.878s 43.142s 43.406s 43.67s 43.934s 44.198s 44.462s 44.726s 44.99s 45.254s 45.518s 45.782s 46.046s 46.31s 46.574s 46.838s 47.102s 47.366s" bytes=3707 searchable=yes
  script 2 apps identity=6c2e601502feae68ea59db3618dfa93f2dcb43023c3bcc9bcc6b165f3c7feb15 space=d7f56d4044e4178e818020de577e09a6de571c9f47eb55ab58f5f4cfc18a4a14 apps=chat role=owner others=f02199dd11538b98493495f89631a7e7dfe83975a0bb2ffc0cbcef2a3b10bec1 first=true agents=false byzantine=false canaries=no times="5.682s 5.859s 10.476s 15.094s 22.405s 24.111s 24.232s 27.407s 27.828s 33.58s 35.73s 40.527s 41.363s 42.127s 44.385s 44.634s 46.273s" photos=0.5 tokens=yes searchable=yes
  script 3 apps identity=8974347f024fb73a9437199fc7ffd6914f6ac10501638561c1d0a30ccbb4f28d space=d7f56d4044e4178e818020de577e09a6de571c9f47eb55ab58f5f4cfc18a4a14 apps=chat role=member others=e486dd0bf7afb00d33474363c669bf0b8467331a151826b0c1e07766170a643c first=false agents=false byzantine=false canaries=no times="3.797s 7.965s 12.38s 13.435s 14.454s 15.338s 30.152s 30.774s 33.787s 37.675s 42.188s" photos=0.5 tokens=yes searchable=yes
  script 2 apps identity=6c2e601502feae68ea59db3618dfa93f2dcb43023c3bcc9bcc6b165f3c7feb15 space=d7f56d4044e4178e818020de577e09a6de571c9f47eb55ab58f5f4cfc18a4a14 apps=chat role=owner others=f02199dd11538b98493495f89631a7e7dfe83975a0bb2ffc0cbcef2a3b10bec1 first=true agents=false byzantine=false canaries=no times="4.662s 7.726s 12.68s 22.875s 24.045s 26.271s 31.213s 34.195s 34.576s 43.66s 44.935s 45.749s" photos=1 tokens=yes searchable=yes
  script 3 apps identity=8974347f024fb73a9437199fc7ffd6914f6ac10501638561c1d0a30ccbb4f28d space=d7f56d4044e4178e818020de577e09a6de571c9f47eb55ab58f5f4cfc18a4a14 apps=chat role=member others=e486dd0bf7afb00d33474363c669bf0b8467331a151826b0c1e07766170a643c first=false agents=false byzantine=false canaries=no times="3.729s 8.202s 8.454s 11.809s 13.984s 15.729s 18.229s 21.714s 27.838s 27.849s 32.861s 35.59s 38.416s 39.399s" photos=1 tokens=yes searchable=yes
  fault offline 28.397s 48s from=3 to=1-3
  fault offline 28.397s 37.997s from=1-2 to=1-3
  fault tab-crash 46.444749101s 46.522840401s hosts=1
  fault tab-crash 46.00278769s 46.283052759s hosts=2
  fault offline 36.806s 47.633s from=3 to=1-3
  fault tab-crash 30.59112704s 30.802332298s hosts=3
