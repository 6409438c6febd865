lgos-sim-plan: 1
seed: 1
nodes: 6
device: cpu
against:
  build: 4c0cc62
  hosts: 3-6
builds:
  4c0cc62: c6f4ab3d158bdace9ab77b73c1c62594edf475701328103fbe06340740c7261b
scenario:
  name: stored-mix
  about: A story among nodes of two builds.
  nodes: 6
  duration: 4s
  sample: 666.666666ms
  network:
    kind: regions
  spaces:
    - project
  groups:
    - name: ann
      count: 1
      role: owner
    - name: members
      role: member
  node:
    kernel: 6
  steps:
    - {at: 1s, by: ann, do: create_channel, with: {name: hall}, as: hall, line: 9}
    - {at: 2s, by: ann, do: send_message, with: {channel: $hall, text: "anybody there"}, line: 10}
  assert:
    - {at: end, query: "Message | count", equals: 2, line: 12}
plan: |
  calm 4s
  end 1m19.766s
  sample 666.666666ms
  sample 1.333333332s
  sample 1.999999998s
  sample 2.666666664s
  sample 3.33333333s
  sample 3.999999996s
  sample 4.666666662s
  sample 5.333333328s
  sample 5.999999994s
  sample 6.66666666s
  sample 7.333333326s
  sample 7.999999992s
  sample 8.666666658s
  sample 9.333333324s
  sample 9.99999999s
  sample 10.666666656s
  sample 11.333333322s
  sample 11.999999988s
  sample 12.666666654s
  sample 13.33333332s
  sample 13.999999986s
  sample 14.666666652s
  sample 15.333333318s
  sample 15.999999984s
  sample 16.66666665s
  sample 17.333333316s
  sample 17.999999982s
  sample 18.666666648s
  sample 19.333333314s
  sample 19.99999998s
  sample 20.666666646s
  sample 21.333333312s
  sample 21.999999978s
  sample 22.666666644s
  sample 23.33333331s
  sample 23.999999976s
  sample 24.666666642s
  sample 25.333333308s
  sample 25.999999974s
  sample 26.66666664s
  sample 27.333333306s
  sample 27.999999972s
  sample 28.666666638s
  sample 29.333333304s
  sample 29.99999997s
  sample 30.666666636s
  sample 31.333333302s
  sample 31.999999968s
  sample 32.666666634s
  sample 33.3333333s
  sample 33.999999966s
  sample 34.666666632s
  sample 35.333333298s
  sample 35.999999964s
  sample 36.66666663s
  sample 37.333333296s
  sample 37.999999962s
  sample 38.666666628s
  sample 39.333333294s
  sample 39.99999996s
  sample 40.666666626s
  sample 41.333333292s
  sample 41.999999958s
  sample 42.666666624s
  sample 43.33333329s
  sample 43.999999956s
  sample 44.666666622s
  sample 45.333333288s
  sample 45.999999954s
  sample 46.66666662s
  sample 47.333333286s
  sample 47.999999952s
  sample 48.666666618s
  sample 49.333333284s
  sample 49.99999995s
  sample 50.666666616s
  sample 51.333333282s
  sample 51.999999948s
  sample 52.666666614s
  sample 53.33333328s
  sample 53.999999946s
  sample 54.666666612s
  sample 55.333333278s
  sample 55.999999944s
  sample 56.66666661s
  sample 57.333333276s
  sample 57.999999942s
  sample 58.666666608s
  sample 59.333333274s
  sample 59.99999994s
  sample 1m0.666666606s
  sample 1m1.333333272s
  sample 1m1.999999938s
  sample 1m2.666666604s
  sample 1m3.33333327s
  sample 1m3.999999936s
  sample 1m4.666666602s
  sample 1m5.333333268s
  sample 1m5.999999934s
  sample 1m6.6666666s
  sample 1m7.333333266s
  sample 1m7.999999932s
  sample 1m8.666666598s
  sample 1m9.333333264s
  sample 1m9.99999993s
  sample 1m10.666666596s
  sample 1m11.333333262s
  sample 1m11.999999928s
  sample 1m12.666666594s
  sample 1m13.33333326s
  sample 1m13.999999926s
  sample 1m14.666666592s
  sample 1m15.333333258s
  sample 1m15.999999924s
  sample 1m16.66666659s
  sample 1m17.333333256s
  sample 1m17.999999922s
  sample 1m18.666666588s
  sample 1m19.333333254s
  script 4 step name=line-9 line=9 times=1s space=project do=create_channel with="{\"name\":\"hall\"}" as=hall
  script 4 step name=line-10 line=10 times=2s space=project do=send_message with="{\"channel\":\"$hall\",\"text\":\"anybody there\"}"
