# confidentiality: an edit of an earlier version omits a removal that its host knew, so the readmitted member is owed no key.
lgos-sim-plan: 1
seed: 1
nodes: 4
device: ""
scenario:
  name: readmitted-after-a-draft
  about: ""
  nodes: 4
  duration: 14s
  sample: 2.333333333s
  network:
    kind: regions
  spaces:
    - club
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
    - name: dan
      count: 1
      role: member
  node:
    kernel: 6
  steps:
    - {at: 2s, by: cat, do: graph_create, with: {type: note}, as: note, line: 10}
    - {at: 3s, by: cat, do: edit_text, with: {element: $note, patches: [[0, 0, one]], prop: body}, as: first, line: 11}
    - {at: 5s, by: ann, do: revoke, with: {who: bob}, line: 12}
    - {at: 8s, by: cat, do: edit_text, with: {element: $note, patches: [[0, 0, two]], prop: body, version: [$first]}, line: 13}
    - {at: 10s, by: ann, do: grant, with: {role: member, who: bob}, line: 14}
  charters:
    - space: club
      sealed: joined
plan: |
  calm 14s
  end 1m29.766s
  sample 2.333333333s
  sample 4.666666666s
  sample 6.999999999s
  sample 9.333333332s
  sample 11.666666665s
  sample 13.999999998s
  sample 16.333333331s
  sample 18.666666664s
  sample 20.999999997s
  sample 23.33333333s
  sample 25.666666663s
  sample 27.999999996s
  sample 30.333333329s
  sample 32.666666662s
  sample 34.999999995s
  sample 37.333333328s
  sample 39.666666661s
  sample 41.999999994s
  sample 44.333333327s
  sample 46.66666666s
  sample 48.999999993s
  sample 51.333333326s
  sample 53.666666659s
  sample 55.999999992s
  sample 58.333333325s
  sample 1m0.666666658s
  sample 1m2.999999991s
  sample 1m5.333333324s
  sample 1m7.666666657s
  sample 1m9.99999999s
  sample 1m12.333333323s
  sample 1m14.666666656s
  sample 1m16.999999989s
  sample 1m19.333333322s
  sample 1m21.666666655s
  sample 1m23.999999988s
  sample 1m26.333333321s
  sample 1m28.666666654s
  script 1 session
  script 2 session
  script 3 session
  script 4 session
  script 1 step name=line-10 line=10 times=2s space=club do=graph_create with="{\"type\":\"note\"}" as=note
  script 1 step name=line-11 line=11 times=3s space=club do=edit_text with="{\"element\":\"$note\",\"patches\":[[0,0,\"one\"]],\"prop\":\"body\"}" as=first
  script 4 step name=line-12 line=12 times=5s space=club do=revoke with="{\"who\":\"bob\"}"
  script 1 step name=line-13 line=13 times=8s space=club do=edit_text with="{\"element\":\"$note\",\"patches\":[[0,0,\"two\"]],\"prop\":\"body\",\"version\":[\"$first\"]}"
  script 4 step name=line-14 line=14 times=10s space=club do=grant with="{\"role\":\"member\",\"who\":\"bob\"}"
