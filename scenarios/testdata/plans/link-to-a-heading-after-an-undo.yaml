# A user deletes a heading, undoes that, and links to it. This was a false alarm (convergence/links-requests,
# convergence/invalid-requests-denied).
lgos-sim-plan: 1
seed: 1934922406430924
nodes: 5
hosts: 1-3
device: ""
scenario:
  name: generated
  about: A shrunk run of the generator.
  nodes: 5
  duration: 17.416s
  sample: 8.708s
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
      count: 1
      all: true
      role: member
      device: laptop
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
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: linearizability
      why: shrunk to what makes convergence fail
    - checker: gone
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
        - beacon-3
        - beacon-2
      beacons: 3
  charters:
    - space: project
      retention: 15s
plan: |
  calm 6.5s
  end 1m17.538s
  script 2 focus identity=1448ab6a0cf3e599373c85158c245b8e09bbbaf92722f3c3e148adf480e75fa7 space=771c69cbd5c2a186afeeacaf929b78adac09f91481b0ee45042c14cb80dee7a9 subjects=headings users="1414a80f2c7a0d25f2fdd1a0740eb8a1da77eca078c0e0373e889b8280b2cbd9 819aea63e3d2fa4f59b92e93647e54804f3aebc8275b0344009c9095e857ee03" taste=1248521561300696900 role=owner release=6 first=yes device=yes final=0.5 views=9.226s times="300ms 2.15s 4.761s 5.792s" searchable=yes
