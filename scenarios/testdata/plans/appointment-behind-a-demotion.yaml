# An owner appoints a user whose demotion it is still saving. It must not sign that (convergence/no-write-on-denial).
lgos-sim-plan: 1
seed: 1
nodes: 5
device: cpu
scenario:
  name: appointment-behind-a-demotion
  about: ""
  nodes: 5
  duration: 8s
  sample: 1.333333333s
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
    - name: servers
      count: 3
      beacon: true
  node:
    kernel: 6
  steps:
    - {at: 3s, by: ann, do: demote, with: {epoch: 1, role: member, who: bob}, line: 10}
    - {at: 3s, by: ann, do: grant, with: {role: owner, who: bob}, reply: [any], line: 11}
  placements:
    - space: project
      "on":
        - servers
plan: |
  calm 8s
  end 1m23.766s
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
  script 1 step name=line-10 line=10 times=3s space=project do=demote with="{\"epoch\":1,\"role\":\"member\",\"who\":\"bob\"}"
  script 1 step name=line-11 line=11 times=3s space=project do=grant with="{\"role\":\"owner\",\"who\":\"bob\"}" reply=any
