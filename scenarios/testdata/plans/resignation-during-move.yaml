# durability: an owner who has resigned meanwhile signs no placement.
lgos-sim-plan: 1
seed: 1
nodes: 6
device: auto
scenario:
  name: resign
  about: An owner resigns while her node asks the beacons about her move.
  nodes: 6
  duration: 12s
  sample: 2s
  network:
    kind: regions
  spaces:
    - project
  groups:
    - name: ann
      count: 1
      role: owner
    - name: bob
      count: 1
      role: owner
    - name: beacons
      count: 3
      beacon: true
    - name: spares
      count: 1
      beacon: true
  node:
    kernel: 6
  steps:
    - {at: 3s, by: ann, do: place_space, with: {acks: 1, beacons: [spares]}, reply: [any], line: 10}
    - {at: 3.001s, by: ann, do: demote, with: {role: admin, who: [ann]}, line: 11}
    - {at: 6s, by: ann, do: create_channel, with: {name: hall}, line: 12}
  placements:
    - space: project
      "on":
        - beacons
plan: |
  calm 12s
  end 1m27.766s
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
  script 4 step name=line-10 line=10 times=3s space=project do=place_space with="{\"acks\":1,\"beacons\":[\"spares\"]}" reply=any
  script 4 step name=line-11 line=11 times=3.001s space=project do=demote with="{\"role\":\"admin\",\"who\":[\"ann\"]}"
  script 4 step name=line-12 line=12 times=6s space=project do=create_channel with="{\"name\":\"hall\"}"
