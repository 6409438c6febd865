# A leaf writes in a space without beacons, which the beacon of its other space replicates too. It needs a bridge to that beacon
# as to any other peer (durability/durable-latency).
lgos-sim-plan: 1
seed: 1
nodes: 3
device: auto
scenario:
  name: leaf-beside-a-beacon-of-another-space
  about: A leaf writes in a space without beacons, which the beacon of its other space replicates too.
  nodes: 3
  duration: 20s
  sample: 3.333333333s
  network:
    kind: regions
  spaces:
    - project
    - lobby
  groups:
    - name: phone
      count: 1
      all: true
      role: owner
      leaf: true
    - name: bob
      count: 1
      all: true
      role: member
    - name: beacon
      count: 1
      all: true
      beacon: true
  node:
    kernel: 6
  waive:
    - checker: conservation
      why: a leaf takes no part in broadcasts
    - checker: availability
      why: nobody writes in the space with the beacon
  steps:
    - {at: 10s, by: phone, do: graph_create, with: {type: note}, space: lobby, reply: [durable], line: 9}
  placements:
    - space: project
      "on":
        - beacon
      beacons: 1
plan: |
  calm 20s
  end 1m33.209s
  sample 3.333333333s
  sample 6.666666666s
  sample 9.999999999s
  sample 13.333333332s
  sample 16.666666665s
  sample 19.999999998s
  sample 23.333333331s
  sample 26.666666664s
  sample 29.999999997s
  sample 33.33333333s
  sample 36.666666663s
  sample 39.999999996s
  sample 43.333333329s
  sample 46.666666662s
  sample 49.999999995s
  sample 53.333333328s
  sample 56.666666661s
  sample 59.999999994s
  sample 1m3.333333327s
  sample 1m6.66666666s
  sample 1m9.999999993s
  sample 1m13.333333326s
  sample 1m16.666666659s
  sample 1m19.999999992s
  sample 1m23.333333325s
  sample 1m26.666666658s
  sample 1m29.999999991s
  script 1 step name=line-9 line=9 times=10s space=lobby do=graph_create with="{\"type\":\"note\"}" reply=durable
