# convergence: what one user was shown of a private room proves nothing about the next user of that host.
lgos-sim-plan: 1
seed: 1
nodes: 4
device: ""
scenario:
  name: visitor-outside-a-room
  about: ""
  nodes: 4
  duration: 10s
  sample: 1.666666666s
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
    - {at: 2s, by: ann, do: create_channel, with: {name: side}, as: c, line: 7}
    - {at: 3s, by: ann, do: create_room, with: {channel: $c, kind: private, title: Side}, line: 8}
    - {at: 4s, by: ann, do: send_message, with: {channel: $c, text: "for the room alone"}, as: m, line: 9}
    - {at: 5s, by: ann, do: query, with: {query: Message}, line: 10}
    - {at: 6s, by: ann, do: sign_in, with: {seed: bob}, line: 11}
    - {at: 7s, by: ann, do: add_reaction, with: {emoji: "+1", message: $m}, reply: [any], line: 12}
plan: |
  calm 10s
  end 1m25.766s
  sample 1.666666666s
  sample 3.333333332s
  sample 4.999999998s
  sample 6.666666664s
  sample 8.33333333s
  sample 9.999999996s
  sample 11.666666662s
  sample 13.333333328s
  sample 14.999999994s
  sample 16.66666666s
  sample 18.333333326s
  sample 19.999999992s
  sample 21.666666658s
  sample 23.333333324s
  sample 24.99999999s
  sample 26.666666656s
  sample 28.333333322s
  sample 29.999999988s
  sample 31.666666654s
  sample 33.33333332s
  sample 34.999999986s
  sample 36.666666652s
  sample 38.333333318s
  sample 39.999999984s
  sample 41.66666665s
  sample 43.333333316s
  sample 44.999999982s
  sample 46.666666648s
  sample 48.333333314s
  sample 49.99999998s
  sample 51.666666646s
  sample 53.333333312s
  sample 54.999999978s
  sample 56.666666644s
  sample 58.33333331s
  sample 59.999999976s
  sample 1m1.666666642s
  sample 1m3.333333308s
  sample 1m4.999999974s
  sample 1m6.66666664s
  sample 1m8.333333306s
  sample 1m9.999999972s
  sample 1m11.666666638s
  sample 1m13.333333304s
  sample 1m14.99999997s
  sample 1m16.666666636s
  sample 1m18.333333302s
  sample 1m19.999999968s
  sample 1m21.666666634s
  sample 1m23.3333333s
  sample 1m24.999999966s
  script 1 session
  script 2 session
  script 3 session
  script 4 session
  script 4 step name=line-7 line=7 times=2s space=project do=create_channel with="{\"name\":\"side\"}" as=c
  script 4 step name=line-8 line=8 times=3s space=project do=create_room with="{\"channel\":\"$c\",\"kind\":\"private\",\"title\":\"Side\"}"
  script 4 step name=line-9 line=9 times=4s space=project do=send_message with="{\"channel\":\"$c\",\"text\":\"for the room alone\"}" as=m
  script 4 step name=line-10 line=10 times=5s space=project do=query with="{\"query\":\"Message\"}"
  script 4 step name=line-11 line=11 times=6s space=project do=sign_in with="{\"seed\":\"bob\"}"
  script 4 step name=line-12 line=12 times=7s space=project do=add_reaction with="{\"emoji\":\"+1\",\"message\":\"$m\"}" reply=any
