# durability: the space moves to a beacon that is over 4 s away from a writer, so no round of 8 s can succeed.
# Shrunk from /tmp/s1/generated-1-only-8: durability/eventual-durability: operation b4414e1beccf
# (graph.edit), which host 5 saved at 2.00803556s, never became durable; the deadline was
# 2m50.203900408s, after all faults (and 1 more; also violated: liveness property
# durability/durable-share).
# It also fails with each of 3 other network seeds.
lgos-sim-plan: 1
seed: 711464587466381
nodes: 6
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with durability/eventual-durability: operation b4414e1beccf (graph.edit), which host 5 saved at 2.00803556s, never became durable; the deadline was 2m50.203900408s, after all faults (and 1 more; also violated: liveness property durability/durable-share)"
  nodes: 6
  duration: 25s
  sample: 6.25s
  network:
    kind: lognormal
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
      device: laptop
      index: true
    - name: temps
      count: 1
      all: true
      role: guest
      device: laptop
    - name: spares
      count: 1
      all: true
      beacon: true
    - name: beacons
      count: 1
      all: true
      beacon: true
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes durability fail
    - checker: durability
      why: shrunk to what makes durability fail
    - checker: linearizability
      why: shrunk to what makes durability fail
    - checker: kept
      why: shrunk to what makes durability fail
  durable_why: the plan was shrunk for another failure
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      retention: 2m0s
plan: |
  calm 3s
  end 2m53.203900408s
  script 2 move identity=55364df89da0a8b0e2415cf01c37fd3cc2dab271d80bdfb48e353902433eacfc space=62d40a21745aa0abdfdfdb012c33c6143e24bb3214ca45ff14a71d78c91bfc20 times=2s to=4 acks=1
  script 5 finality identity=aa9c7112ff707c5558404a26c89db7753afe598476254b84adc488d3da195e0d space=62d40a21745aa0abdfdfdb012c33c6143e24bb3214ca45ff14a71d78c91bfc20 times=2s
