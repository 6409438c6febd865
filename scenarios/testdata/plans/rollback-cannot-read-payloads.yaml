# After a rollback, v0.1 takes an operation with payloads for a damaged record.
lgos-sim-plan: 1
seed: 471830002875994
nodes: 9
device: ""
builds:
  v0.1: c6f4ab3d158bdace9ab77b73c1c62594edf475701328103fbe06340740c7261b
scenario:
  name: generated
  about: "Shrunk from a run that failed with durability/complete-recovery: host 5 read back fewer operations than are intact on its disk (want 23, got 22)"
  nodes: 9
  duration: 8s
  sample: 2s
  network:
    kind: lognormal
    jitter: 0.3
    loss: 0.01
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
      device: fused
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: beacons
      count: 2
      all: true
      role: member
      beacon: true
      service: true
    - name: old
      count: 1
      build: v0.1
      later:
        - "6"
        - v0.1
        - "6"
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
    strategy: flood
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes durability fail
    - checker: durability
      why: shrunk to what makes durability fail
    - checker: linearizability
      why: shrunk to what makes durability fail
    - checker: gone
      why: shrunk to what makes durability fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 2
  charters:
    - space: project
plan: |
  calm 8s
  end 2m24.581688121s
  sample 2s
  sample 4s
  sample 6s
  sample 8s
  sample 10s
  sample 12s
  sample 14s
  sample 16s
  sample 18s
  sample 20s
  sample 22s
  sample 24s
  sample 26s
  sample 28s
  sample 30s
  sample 32s
  sample 34s
  sample 36s
  sample 38s
  sample 40s
  sample 42s
  sample 44s
  sample 46s
  sample 48s
  sample 50s
  sample 52s
  sample 54s
  sample 56s
  sample 58s
  sample 1m0s
  sample 1m2s
  sample 1m4s
  sample 1m6s
  sample 1m8s
  sample 1m10s
  sample 1m12s
  sample 1m14s
  sample 1m16s
  sample 1m18s
  sample 1m20s
  sample 1m22s
  sample 1m24s
  sample 1m26s
  sample 1m28s
  sample 1m30s
  sample 1m32s
  sample 1m34s
  sample 1m36s
  sample 1m38s
  sample 1m40s
  sample 1m42s
  sample 1m44s
  sample 1m46s
  sample 1m48s
  sample 1m50s
  sample 1m52s
  sample 1m54s
  sample 1m56s
  sample 1m58s
  sample 2m0s
  sample 2m2s
  sample 2m4s
  sample 2m6s
  sample 2m8s
  sample 2m10s
  sample 2m12s
  sample 2m14s
  sample 2m16s
  sample 2m18s
  sample 2m20s
  sample 2m22s
  sample 2m24s
  script 8 collisions identity=0b5c6655a0d862ee5e8e3ccbf1f8d3286c9398b34e63d69ecac598a17e535e85 space=490e6ccc0cb45a9d763b4930e90c9e1443a9b764d2eff377640c3588b77ee3bc apps="subscription files index-search" users="7dfce6e56d58e88528bf362de8672e3b56f40b35d08d78ec4844bbc4b3c6e653 b0615f42f0839f659fd5af2a342163273ff738d28f990be63177f3a5336b5e41 2930a11de39d48ed7c17ef231f1ba2f39c4955b9744e63fc855f132e7c7777a2 3c5d2941125e379687e75db992b65e234cfa55bee74fa4d276f94bb1e439f1ff 198f8adaf74074dc05497ca638ce01607df75cb84be132fe8d7e4d4681d65aa6 561b7a1e5dbd221d1a9eea0478e0671bd1e5e1f4ea6826e50827c3eaabd29352" common=15229911724287551949 together="5.821s 7.415s" times="2.417s 3.008s 3.277s 3.505s 3.788s 4.201s 4.907s 5.215s 5.821s 5.983s 6.865s 7.415s" release=6 searchable=yes
  script 9 collisions identity=ffe10d8dae1f294275670396571599de7718fd3600bcf5fe1bdc47e4e82aa19b space=490e6ccc0cb45a9d763b4930e90c9e1443a9b764d2eff377640c3588b77ee3bc apps="subscription files index-search" users="7dfce6e56d58e88528bf362de8672e3b56f40b35d08d78ec4844bbc4b3c6e653 b0615f42f0839f659fd5af2a342163273ff738d28f990be63177f3a5336b5e41 2930a11de39d48ed7c17ef231f1ba2f39c4955b9744e63fc855f132e7c7777a2 3c5d2941125e379687e75db992b65e234cfa55bee74fa4d276f94bb1e439f1ff 198f8adaf74074dc05497ca638ce01607df75cb84be132fe8d7e4d4681d65aa6 561b7a1e5dbd221d1a9eea0478e0671bd1e5e1f4ea6826e50827c3eaabd29352" common=15229911724287551949 together="5.821s 7.415s" times="2.447s 4.484s 4.5s 4.558s 5.516s 5.821s 5.861s 6.092s 6.586s 7.083s 7.415s" release=6 searchable=yes
  script 3 collisions identity=471bf676bd2e48cf1162dba90a30d053db854b1ccaa83eb004b568f017b13fce space=490e6ccc0cb45a9d763b4930e90c9e1443a9b764d2eff377640c3588b77ee3bc apps="subscription files index-search" users="7dfce6e56d58e88528bf362de8672e3b56f40b35d08d78ec4844bbc4b3c6e653 b0615f42f0839f659fd5af2a342163273ff738d28f990be63177f3a5336b5e41 2930a11de39d48ed7c17ef231f1ba2f39c4955b9744e63fc855f132e7c7777a2 3c5d2941125e379687e75db992b65e234cfa55bee74fa4d276f94bb1e439f1ff 198f8adaf74074dc05497ca638ce01607df75cb84be132fe8d7e4d4681d65aa6 561b7a1e5dbd221d1a9eea0478e0671bd1e5e1f4ea6826e50827c3eaabd29352" common=15229911724287551949 together="5.821s 7.415s" times="2.725s 2.748s 4.51s 4.743s 4.996s 5.675s 5.821s 7.415s 7.679s 7.962s" release=6 searchable=yes
  script 4 collisions identity=b4b6fcaf14da06ae7f8df4b53a1f606838acabbb6564a3f73aab95780308b3e4 space=490e6ccc0cb45a9d763b4930e90c9e1443a9b764d2eff377640c3588b77ee3bc apps="subscription files index-search" users="7dfce6e56d58e88528bf362de8672e3b56f40b35d08d78ec4844bbc4b3c6e653 b0615f42f0839f659fd5af2a342163273ff738d28f990be63177f3a5336b5e41 2930a11de39d48ed7c17ef231f1ba2f39c4955b9744e63fc855f132e7c7777a2 3c5d2941125e379687e75db992b65e234cfa55bee74fa4d276f94bb1e439f1ff 198f8adaf74074dc05497ca638ce01607df75cb84be132fe8d7e4d4681d65aa6 561b7a1e5dbd221d1a9eea0478e0671bd1e5e1f4ea6826e50827c3eaabd29352" common=15229911724287551949 together="5.821s 7.415s" times="3.07s 3.796s 5.508s 5.821s 7.202s 7.415s 7.469s" release=6 searchable=yes
  script 2 collisions identity=74bbca9a584ed3a7e75cffa54d1862d0536da7fbd3a57d23375ecbf16ad5de2a space=490e6ccc0cb45a9d763b4930e90c9e1443a9b764d2eff377640c3588b77ee3bc apps="subscription files index-search" users="7dfce6e56d58e88528bf362de8672e3b56f40b35d08d78ec4844bbc4b3c6e653 b0615f42f0839f659fd5af2a342163273ff738d28f990be63177f3a5336b5e41 2930a11de39d48ed7c17ef231f1ba2f39c4955b9744e63fc855f132e7c7777a2 3c5d2941125e379687e75db992b65e234cfa55bee74fa4d276f94bb1e439f1ff 198f8adaf74074dc05497ca638ce01607df75cb84be132fe8d7e4d4681d65aa6 561b7a1e5dbd221d1a9eea0478e0671bd1e5e1f4ea6826e50827c3eaabd29352" common=15229911724287551949 together="5.821s 7.415s" times="3.676s 3.769s 3.966s 4.209s 4.382s 5.807s 5.821s 7.354s 7.415s 7.685s" release=6 visitors="0b5c6655a0d862ee5e8e3ccbf1f8d3286c9398b34e63d69ecac598a17e535e85 ffe10d8dae1f294275670396571599de7718fd3600bcf5fe1bdc47e4e82aa19b 471bf676bd2e48cf1162dba90a30d053db854b1ccaa83eb004b568f017b13fce b4b6fcaf14da06ae7f8df4b53a1f606838acabbb6564a3f73aab95780308b3e4" searchable=yes
  script 6 collisions identity=c98ec99d2f75fe0b9278033bfa33fd8ab31a4401001ffbd2fa13d38c1cbf1e8a space=490e6ccc0cb45a9d763b4930e90c9e1443a9b764d2eff377640c3588b77ee3bc apps="subscription files index-search" users="7dfce6e56d58e88528bf362de8672e3b56f40b35d08d78ec4844bbc4b3c6e653 b0615f42f0839f659fd5af2a342163273ff738d28f990be63177f3a5336b5e41 2930a11de39d48ed7c17ef231f1ba2f39c4955b9744e63fc855f132e7c7777a2 3c5d2941125e379687e75db992b65e234cfa55bee74fa4d276f94bb1e439f1ff 198f8adaf74074dc05497ca638ce01607df75cb84be132fe8d7e4d4681d65aa6 561b7a1e5dbd221d1a9eea0478e0671bd1e5e1f4ea6826e50827c3eaabd29352" common=15229911724287551949 together="5.821s 7.415s" times="2.006s 2.459s 3.331s 3.862s 3.954s 4.216s 4.242s 4.63s 4.965s 5.172s 5.758s 5.821s 7.415s" release=6 visitors="0b5c6655a0d862ee5e8e3ccbf1f8d3286c9398b34e63d69ecac598a17e535e85 ffe10d8dae1f294275670396571599de7718fd3600bcf5fe1bdc47e4e82aa19b 471bf676bd2e48cf1162dba90a30d053db854b1ccaa83eb004b568f017b13fce b4b6fcaf14da06ae7f8df4b53a1f606838acabbb6564a3f73aab95780308b3e4" searchable=yes
  script 8 upgrade identity=0b5c6655a0d862ee5e8e3ccbf1f8d3286c9398b34e63d69ecac598a17e535e85 space=490e6ccc0cb45a9d763b4930e90c9e1443a9b764d2eff377640c3588b77ee3bc times="4.789s 5.789s 6.789s 7.789s" retention_ms=0 searchable=yes
  script 9 upgrade identity=ffe10d8dae1f294275670396571599de7718fd3600bcf5fe1bdc47e4e82aa19b space=490e6ccc0cb45a9d763b4930e90c9e1443a9b764d2eff377640c3588b77ee3bc times="4.789s 5.789s 6.789s 7.789s" retention_ms=0 searchable=yes
  fault tab-crash 4.21228988s 4.4240686s hosts=5
  fault tab-crash 5.692578231s 6.00791592s hosts=5
  fault tab-crash 6.75375381s 7.009801708s hosts=5
# lgos-sim may replace this file unless you edit or rename it. Checksum: 5f5fb0f17f89
