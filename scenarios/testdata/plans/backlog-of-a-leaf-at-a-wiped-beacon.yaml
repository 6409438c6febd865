# A leaf has many small writes, and one of its beacons has just lost its disk. The beacon that replaces it must get them without the
# delay that a slow link's backlog would have (availability/quorum-serves).
lgos-sim-plan: 1
seed: 1502830018211294
nodes: 6
hosts: 1-2,4-5
device: ""
scenario:
  name: generated
  about: A shrunk run of the generator.
  nodes: 6
  duration: 4m0.833s
  sample: 8s
  network:
    kind: regions
    transport: webrtc
    tab_timeout: 3s
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      kernel: 4
      all: true
      role: owner
      device: laptop
      leaf: true
    - name: people
      count: 1
      all: true
      role: member
      device: laptop
      index: true
    - name: beacons
      count: 1
      all: true
      beacon: true
    - name: old
      count: 1
      kernel: 4
      all: true
      role: admin
      device: laptop
      leaf: true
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
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes availability fail
    - checker: linearizability
      why: shrunk to what makes availability fail
    - checker: availability
      why: shrunk to what makes availability fail
    - checker: conservation
      why: shrunk to what makes availability fail
    - checker: kept
      why: shrunk to what makes availability fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  placements:
    - space: project
      "on":
        - beacon-3
        - beacons
        - beacon-2
      beacons: 3
  charters:
    - space: project
plan: |
  calm 29.513s
  end 1m45.279s
  sample 8s
  sample 20.707s
  sample 26.513s
  sample 29.513s
  sample 37.513s
  sample 45.513s
  sample 53.513s
  sample 1m1.513s
  sample 1m9.513s
  sample 1m17.513s
  sample 1m25.513s
  sample 1m33.513s
  sample 1m41.513s
  script 2 agents identity=4d20ba13a71bbbddd87f67572c015eee8914f931ad044c9c8e1917ee4cab9992 space=51bfc6043bb275a045d21133c50eda108e2805e30870b409c92eb044cdb8f9d1 messages=2 fuel=10000000 deadline=1m0s agent=hostile/proposal-flood turn=0 times=9.039s other-space=51bfc6043bb275a045d21133c50eda108e2805e30870b409c92eb044cdb8f9d1 searchable=yes
  script 2 agents identity=4d20ba13a71bbbddd87f67572c015eee8914f931ad044c9c8e1917ee4cab9992 space=51bfc6043bb275a045d21133c50eda108e2805e30870b409c92eb044cdb8f9d1 messages=2 fuel=10000000 deadline=1m0s agent=hostile/proposal-flood turn=2 times=10.375s other-space=51bfc6043bb275a045d21133c50eda108e2805e30870b409c92eb044cdb8f9d1 searchable=yes
  script 2 focus identity=4d20ba13a71bbbddd87f67572c015eee8914f931ad044c9c8e1917ee4cab9992 space=51bfc6043bb275a045d21133c50eda108e2805e30870b409c92eb044cdb8f9d1 subjects=messages users="498b02d17317b5bf8a47e060bfb19b49c657bf700044e2e7d1e56b23123bd704 f3632c2e06343f152f34df308330c552fdcd728895d36dccc01d82c92c0fbcff 90bc5f6d84e8bcfa53b4abcff12b117094a8372063c8fb73c9e6200f73de0081" taste=15453717276195010960 role=owner release=4 first=yes device=yes views=9.065s times="300ms 7.146s" searchable=yes
  fault partial-partition 6.941s 7.741s from=5 to=1-2,4
  fault lost-disk 7.871294168s 7.936448521s hosts=5
