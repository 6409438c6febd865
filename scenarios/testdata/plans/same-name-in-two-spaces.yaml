# Two spaces have a channel of one name, and one of them is deleted. The name stays on the disks for the other.
lgos-sim-plan: 1
seed: 1
nodes: 4
device: cpu
scenario:
  name: same-title-in-two-spaces
  about: Two spaces have a channel of one name, and one of them is deleted.
  nodes: 4
  duration: 8s
  sample: 1.333333333s
  network:
    kind: regions
  spaces:
    - project
    - lobby
  groups:
    - name: ann
      count: 1
      all: true
      role: owner
    - name: bob
      count: 2
      all: true
      role: member
    - name: beacons
      count: 1
      all: true
      beacon: true
  node:
    kernel: 6
  tail: 4m0s
  steps:
    - {at: 2s, by: ann, do: create_channel, with: {name: "Unpaid invoices"}, space: lobby, line: 13}
    - {at: 3s, by: ann, do: create_channel, with: {name: "Unpaid invoices"}, space: project, as: channel, line: 14}
    - {at: 4s, by: ann, do: graph_delete, with: {element: $channel}, space: project, line: 15}
    - {at: 5s, by: ann, do: create_channel, with: {name: "Plans for the spring"}, space: project, as: other, line: 16}
    - {at: 6s, by: ann, do: graph_delete, with: {element: $other}, space: project, line: 17}
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      retention: 15s
plan: |
  calm 8s
  end 4m8s
  sample 1.333333333s
  sample 2.666666666s
  sample 3.999999999s
  sample 5.333333332s
  sample 6.666666665s
  sample 7.999999998s
  sample 9.333333331s
  sample 10.666666664s
  sample 11.999999997s
  sample 13.33333333s
  sample 14.666666663s
  sample 15.999999996s
  sample 17.333333329s
  sample 18.666666662s
  sample 19.999999995s
  sample 21.333333328s
  sample 22.666666661s
  sample 23.999999994s
  sample 25.333333327s
  sample 26.66666666s
  sample 27.999999993s
  sample 29.333333326s
  sample 30.666666659s
  sample 31.999999992s
  sample 33.333333325s
  sample 34.666666658s
  sample 35.999999991s
  sample 37.333333324s
  sample 38.666666657s
  sample 39.99999999s
  sample 41.333333323s
  sample 42.666666656s
  sample 43.999999989s
  sample 45.333333322s
  sample 46.666666655s
  sample 47.999999988s
  sample 49.333333321s
  sample 50.666666654s
  sample 51.999999987s
  sample 53.33333332s
  sample 54.666666653s
  sample 55.999999986s
  sample 57.333333319s
  sample 58.666666652s
  sample 59.999999985s
  sample 1m1.333333318s
  sample 1m2.666666651s
  sample 1m3.999999984s
  sample 1m5.333333317s
  sample 1m6.66666665s
  sample 1m7.999999983s
  sample 1m9.333333316s
  sample 1m10.666666649s
  sample 1m11.999999982s
  sample 1m13.333333315s
  sample 1m14.666666648s
  sample 1m15.999999981s
  sample 1m17.333333314s
  sample 1m18.666666647s
  sample 1m19.99999998s
  sample 1m21.333333313s
  sample 1m22.666666646s
  sample 1m25.099333333s
  sample 1m26.432666666s
  sample 1m29.099333332s
  sample 1m34.432666664s
  sample 1m45.099333328s
  sample 2m6.432666656s
  sample 2m49.099333312s
  script 4 step name=line-13 line=13 times=2s space=lobby do=create_channel with="{\"name\":\"Unpaid invoices\"}"
  script 4 step name=line-14 line=14 times=3s space=project do=create_channel with="{\"name\":\"Unpaid invoices\"}" as=channel
  script 4 step name=line-15 line=15 times=4s space=project do=graph_delete with="{\"element\":\"$channel\"}"
  script 4 step name=line-16 line=16 times=5s space=project do=create_channel with="{\"name\":\"Plans for the spring\"}" as=other
  script 4 step name=line-17 line=17 times=6s space=project do=graph_delete with="{\"element\":\"$other\"}"
