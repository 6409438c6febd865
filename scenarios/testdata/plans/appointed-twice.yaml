# convergence: a second appointment, made before the first is on the disk, must be denied before it is signed.
lgos-sim-plan: 1
seed: 1
nodes: 4
device: ""
scenario:
  name: appointed-twice
  about: ""
  nodes: 4
  duration: 6s
  sample: 1s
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
      role: member
    - name: rest
      count: 2
      role: member
  node:
    kernel: 6
  steps:
    - {at: 2s, by: ann, do: grant, with: {role: owner, who: bob}, reply: [any], line: 7}
    - {at: 2s, by: ann, do: grant, with: {role: owner, who: bob}, reply: [any], line: 8}
plan: |
  calm 6s
  end 1m21.766s
  sample 1s
  sample 2s
  sample 3s
  sample 4s
  sample 5s
  sample 6s
  sample 7s
  sample 8s
  sample 9s
  sample 10s
  sample 11s
  sample 12s
  sample 13s
  sample 14s
  sample 15s
  sample 16s
  sample 17s
  sample 18s
  sample 19s
  sample 20s
  sample 21s
  sample 22s
  sample 23s
  sample 24s
  sample 25s
  sample 26s
  sample 27s
  sample 28s
  sample 29s
  sample 30s
  sample 31s
  sample 32s
  sample 33s
  sample 34s
  sample 35s
  sample 36s
  sample 37s
  sample 38s
  sample 39s
  sample 40s
  sample 41s
  sample 42s
  sample 43s
  sample 44s
  sample 45s
  sample 46s
  sample 47s
  sample 48s
  sample 49s
  sample 50s
  sample 51s
  sample 52s
  sample 53s
  sample 54s
  sample 55s
  sample 56s
  sample 57s
  sample 58s
  sample 59s
  sample 1m0s
  sample 1m1s
  sample 1m2s
  sample 1m3s
  sample 1m4s
  sample 1m5s
  sample 1m6s
  sample 1m7s
  sample 1m8s
  sample 1m9s
  sample 1m10s
  sample 1m11s
  sample 1m12s
  sample 1m13s
  sample 1m14s
  sample 1m15s
  sample 1m16s
  sample 1m17s
  sample 1m18s
  sample 1m19s
  sample 1m20s
  sample 1m21s
  script 4 step name=line-7 line=7 times=2s space=project do=grant with="{\"role\":\"owner\",\"who\":\"bob\"}" reply=any
  script 4 step name=line-8 line=8 times=2s space=project do=grant with="{\"role\":\"owner\",\"who\":\"bob\"}" reply=any
