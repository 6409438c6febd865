# A beacon has lost its disk, and its round trip to one of the others outlasts a round. It never recovered, so its checkpoint never
# became durable (durability/eventual-durability).
lgos-sim-plan: 1
seed: 3890109397876791
nodes: 6
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: A shrunk run of the generator.
  nodes: 6
  duration: 14.352s
  sample: 7.176s
  network:
    kind: lognormal
    jitter: 0.18
    duplicate: 0.04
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
      count: 1
      spaces:
        - project
      all: true
      role: member
      device: phone
      index: true
      leaf: true
    - name: visitors
      count: 1
      spaces:
        - lobby
      all: true
      role: member
      device: laptop
      leaf: true
    - name: beacons
      count: 1
      all: true
      beacon: true
    - name: beacon-2
      count: 1
      all: true
      beacon: true
    - name: beacon-3
      count: 1
      all: true
      beacon: true
  node:
    kernel: 6
    receipts: 1
    shelf: 24576
    page: 16
    membership:
      passive: 15
      cycle: 4.307s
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
    - checker: steps
      why: shrunk to what makes durability fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  placements:
    - space: project
      "on":
        - beacon-2
        - beacon-3
        - beacons
      beacons: 3
  charters:
    - space: project
      retention: 10m0s
    - space: lobby
      retention: 10m0s
plan: |
  calm 14.352s
  end 3m24.903993928s
  sample 7.176s
  sample 14.352s
  sample 21.528s
  sample 28.704s
  sample 35.88s
  sample 43.056s
  sample 50.232s
  sample 57.408s
  sample 1m4.584s
  sample 1m11.76s
  sample 1m18.936s
  sample 1m26.112s
  sample 1m33.288s
  sample 1m40.464s
  sample 1m47.64s
  sample 1m54.816s
  sample 2m1.992s
  sample 2m9.168s
  sample 2m16.344s
  sample 2m23.52s
  sample 2m30.696s
  sample 2m37.872s
  sample 2m45.048s
  sample 2m52.224s
  sample 2m59.4s
  sample 3m6.576s
  sample 3m13.752s
  sample 3m20.928s
  script 3 chat identity=2a642ba21e57ecc1a40269bad6649c93feab13938efe39ff8ceaa000da39f4ea space=eac24a0012ee27e6565d1ed5e068733858140aa39821273f2e7b1051b51725ea opens=1 reacts=true watch=yes times="2.089s 2.197s 2.429s 3.973s 9.065s 13.626s" rename=0.17 searchable=yes
  script 4 chat identity=81e64a6ffb6d9768832adb15c48b53d3f2a76631ecf110de5579664a37dfb9c4 space=ebe2ba6d59ff214aa7bd95e9f619fbb08cbf235c31b95505dc51c7ce958997d8 opens=1 reacts=true watch=yes times="3.173s 5.687s 5.796s 10.359s 13.596s 13.746s" rename=0.17 final=1 searchable=yes
  script 3 focus identity=2a642ba21e57ecc1a40269bad6649c93feab13938efe39ff8ceaa000da39f4ea space=ebe2ba6d59ff214aa7bd95e9f619fbb08cbf235c31b95505dc51c7ce958997d8 subjects=values users="6c02a56406c4d436ada107b3fe03fce52baa0b07535e3a89ebe2bf9d60d0ef0b 9fe7418f0cb94b6cde46ea48f39a98f35982ad86cb1e0d26a3a9fbee804e86cd" taste=3278598372652467727 role=owner release=6 first=yes device=yes final=1 views=7.683s times="300ms 3.002s 4.338s 6.949s 7.904s 7.955s 9.071s 12.296s 12.595s" searchable=yes
  script 4 focus identity=81e64a6ffb6d9768832adb15c48b53d3f2a76631ecf110de5579664a37dfb9c4 space=ebe2ba6d59ff214aa7bd95e9f619fbb08cbf235c31b95505dc51c7ce958997d8 subjects=values users="6c02a56406c4d436ada107b3fe03fce52baa0b07535e3a89ebe2bf9d60d0ef0b 9fe7418f0cb94b6cde46ea48f39a98f35982ad86cb1e0d26a3a9fbee804e86cd" taste=3278598372652467727 role=member release=6 device=yes final=1 views=6.41s times="4.818s 9.258s 9.289s 9.538s 9.619s 9.739s 9.894s 9.985s 10.006s 10.091s 10.309s 10.342s 10.447s 10.632s 10.817s 12.156s" searchable=yes
  script 3 step name=number-1 times=10.689s space=project do=revoke with="{\"who\":\"people\"}" reply=any
  script 3 step name=number-2 times=13.162s space=project do=grant with="{\"role\":\"member\",\"who\":\"people\"}" reply=any
  fault partition 9.228s 10.975s from=4 to=1-3,5-6
  fault partial-partition 2.943s 11.453s from=3 to=4-6
  fault partial-partition 2.943s 3.743s from=2 to=1,4-6
  fault partial-partition 3.743s 11.453s from=2 to=3
  fault partial-partition 2.943s 8.453s from=3 to=1
  fault partial-partition 8.453s 11.453s from=1 to=2,4-6
  fault lost-disk 3.768371385s 3.877885993s hosts=2
