# A write must follow its user's grant, although 64 newer heads do not.
lgos-sim-plan: 1
seed: 1
nodes: 72
device: auto
scenario:
  name: grant-among-many-heads
  nodes: 72
  duration: 34s
  sample: 5.666666666s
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
    - name: crowd
      count: 70
      role: member
  faults:
    - kind: offline
      groups:
        - crowd
      begin: 1s
      end: 10s
  node:
    kernel: 6
  steps:
    - {at: 2s, by: ann, do: grant, with: {role: member, who: bob}, reply: [accepted]}
    - {at: 3s, by: ann, do: sign_in, with: {seed: bob}}
    - {at: 8s, by: "3", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "4", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "5", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "6", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "7", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "8", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "9", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "10", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "11", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "12", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "13", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "14", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "15", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "16", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "17", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "18", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "19", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "20", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "21", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "22", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "23", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "24", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "25", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "26", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "27", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "28", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "29", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "30", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "31", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "32", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "33", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "34", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "35", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "36", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "37", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "38", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "39", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "40", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "41", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "42", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "43", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "44", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "45", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "46", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "47", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "48", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "49", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "50", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "51", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "52", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "53", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "54", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "55", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "56", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "57", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "58", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "59", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "61", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "62", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "63", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "64", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "65", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "66", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "68", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "69", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "70", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "71", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 8s, by: "72", do: graph_create, with: {type: page}, reply: [any]}
    - {at: 32s, by: ann, do: graph_create, with: {type: page}, reply: [any]}
plan: |
  calm 34s
  end 2m2.458s
  sample 5.666666666s
  sample 11.333333332s
  sample 16.999999998s
  sample 22.666666664s
  sample 28.33333333s
  sample 33.999999996s
  sample 39.666666662s
  sample 45.333333328s
  sample 50.999999994s
  sample 56.66666666s
  sample 1m2.333333326s
  sample 1m7.999999992s
  sample 1m13.666666658s
  sample 1m19.333333324s
  sample 1m24.99999999s
  sample 1m30.666666656s
  sample 1m36.333333322s
  sample 1m41.999999988s
  sample 1m47.666666654s
  sample 1m53.33333332s
  sample 1m58.999999986s
  script 67 step name=line-10 line=10 times=2s space=project do=grant with="{\"role\":\"member\",\"who\":\"bob\"}" reply=accepted
  script 67 step name=line-11 line=11 times=3s space=project do=sign_in with="{\"seed\":\"bob\"}"
  script 3 step name=line-12 line=12 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 4 step name=line-13 line=13 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 5 step name=line-14 line=14 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 6 step name=line-15 line=15 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 7 step name=line-16 line=16 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 8 step name=line-17 line=17 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 9 step name=line-18 line=18 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 10 step name=line-19 line=19 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 11 step name=line-20 line=20 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 12 step name=line-21 line=21 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 13 step name=line-22 line=22 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 14 step name=line-23 line=23 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 15 step name=line-24 line=24 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 16 step name=line-25 line=25 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 17 step name=line-26 line=26 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 18 step name=line-27 line=27 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 19 step name=line-28 line=28 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 20 step name=line-29 line=29 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 21 step name=line-30 line=30 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 22 step name=line-31 line=31 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 23 step name=line-32 line=32 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 24 step name=line-33 line=33 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 25 step name=line-34 line=34 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 26 step name=line-35 line=35 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 27 step name=line-36 line=36 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 28 step name=line-37 line=37 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 29 step name=line-38 line=38 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 30 step name=line-39 line=39 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 31 step name=line-40 line=40 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 32 step name=line-41 line=41 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 33 step name=line-42 line=42 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 34 step name=line-43 line=43 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 35 step name=line-44 line=44 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 36 step name=line-45 line=45 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 37 step name=line-46 line=46 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 38 step name=line-47 line=47 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 39 step name=line-48 line=48 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 40 step name=line-49 line=49 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 41 step name=line-50 line=50 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 42 step name=line-51 line=51 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 43 step name=line-52 line=52 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 44 step name=line-53 line=53 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 45 step name=line-54 line=54 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 46 step name=line-55 line=55 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 47 step name=line-56 line=56 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 48 step name=line-57 line=57 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 49 step name=line-58 line=58 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 50 step name=line-59 line=59 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 51 step name=line-60 line=60 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 52 step name=line-61 line=61 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 53 step name=line-62 line=62 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 54 step name=line-63 line=63 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 55 step name=line-64 line=64 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 56 step name=line-65 line=65 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 57 step name=line-66 line=66 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 58 step name=line-67 line=67 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 59 step name=line-68 line=68 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 61 step name=line-69 line=69 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 62 step name=line-70 line=70 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 63 step name=line-71 line=71 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 64 step name=line-72 line=72 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 65 step name=line-73 line=73 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 66 step name=line-74 line=74 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 68 step name=line-75 line=75 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 69 step name=line-76 line=76 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 70 step name=line-77 line=77 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 71 step name=line-78 line=78 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 72 step name=line-79 line=79 times=8s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  script 67 step name=line-80 line=80 times=32s space=project do=graph_create with="{\"type\":\"page\"}" reply=any
  fault offline 1s 10s from=1-59,61-66,68-72 to=1-72
