# durability: an author that crashes offline never gives its client the durable reply.
lgos-sim-plan: 1
seed: 1
nodes: 3
device: cpu
scenario:
  name: offline-write-crash
  about: A counter is decremented on both sides of a cut; one side loses power. No decrement may be lost or doubled.
  nodes: 3
  duration: 20s
  sample: 3.333333333s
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
    - name: cat
      count: 1
      role: member
  node:
    kernel: 5
  steps:
    - {at: 2s, by: ann, do: graph_create, with: {type: Item}, as: item, line: 9}
    - {at: 3s, by: ann, do: graph_count, with: {delta: 10, element: $item, prop: stock}, line: 10}
    - {at: 5s, by: bob, do: cut, line: 11}
    - {at: 6s, by: bob, do: graph_count, with: {delta: -3, element: $item, prop: stock}, line: 12}
    - {at: 6s, by: cat, do: graph_count, with: {delta: -4, element: $item, prop: stock}, line: 13}
    - {at: 7s, by: bob, do: crash, with: {power: true}, line: 14}
    - {at: 9s, by: bob, do: restart, line: 15}
    - {at: 12s, do: heal, line: 16}
  assert:
    - {query: "Item | sum stock", equals: 3, line: 18}
    - {always: 4s..end, invariant: true, query: "Item | sum stock", at_most: 10, line: 19}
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
  script 1 step name=line-9 line=9 times=2s space=project do=graph_create with="{\"type\":\"Item\"}" as=item
  script 1 step name=line-10 line=10 times=3s space=project do=graph_count with="{\"delta\":10,\"element\":\"$item\",\"prop\":\"stock\"}"
  script 2 step name=line-12 line=12 times=6s space=project do=graph_count with="{\"delta\":-3,\"element\":\"$item\",\"prop\":\"stock\"}"
  script 3 step name=line-13 line=13 times=6s space=project do=graph_count with="{\"delta\":-4,\"element\":\"$item\",\"prop\":\"stock\"}"
  fault partition 5s 12s from=2 to=1,3
  fault power-loss 7s 9s hosts=2
