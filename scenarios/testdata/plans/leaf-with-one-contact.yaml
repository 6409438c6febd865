# A leaf's invitation names one host, and its write needs two receipts. It must ask that host for further peers
# (durability/durable-share).
lgos-sim-plan: 1
seed: 1
nodes: 3
device: auto
scenario:
  name: leaf-with-one-contact
  about: A leaf whose invitation names one host, and whose write needs two receipts.
  nodes: 3
  duration: 5s
  sample: 833.333333ms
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
    - name: phone
      count: 1
      role: member
      leaf: true
  work:
    - kind: graph
      groups:
        - phone
      operations: 1
  node:
    kernel: 6
    contacts: ann
  waive:
    - checker: conservation
      why: a leaf takes no part in broadcasts
plan: |
  calm 5s
  end 1m18.209s
  sample 833.333333ms
  sample 1.666666666s
  sample 2.499999999s
  sample 3.333333332s
  sample 4.166666665s
  sample 4.999999998s
  sample 5.833333331s
  sample 6.666666664s
  sample 7.499999997s
  sample 8.33333333s
  sample 9.166666663s
  sample 9.999999996s
  sample 10.833333329s
  sample 11.666666662s
  sample 12.499999995s
  sample 13.333333328s
  sample 14.166666661s
  sample 14.999999994s
  sample 15.833333327s
  sample 16.66666666s
  sample 17.499999993s
  sample 18.333333326s
  sample 19.166666659s
  sample 19.999999992s
  sample 20.833333325s
  sample 21.666666658s
  sample 22.499999991s
  sample 23.333333324s
  sample 24.166666657s
  sample 24.99999999s
  sample 25.833333323s
  sample 26.666666656s
  sample 27.499999989s
  sample 28.333333322s
  sample 29.166666655s
  sample 29.999999988s
  sample 30.833333321s
  sample 31.666666654s
  sample 32.499999987s
  sample 33.33333332s
  sample 34.166666653s
  sample 34.999999986s
  sample 35.833333319s
  sample 36.666666652s
  sample 37.499999985s
  sample 38.333333318s
  sample 39.166666651s
  sample 39.999999984s
  sample 40.833333317s
  sample 41.66666665s
  sample 42.499999983s
  sample 43.333333316s
  sample 44.166666649s
  sample 44.999999982s
  sample 45.833333315s
  sample 46.666666648s
  sample 47.499999981s
  sample 48.333333314s
  sample 49.166666647s
  sample 49.99999998s
  sample 50.833333313s
  sample 51.666666646s
  sample 52.499999979s
  sample 53.333333312s
  sample 54.166666645s
  sample 54.999999978s
  sample 55.833333311s
  sample 56.666666644s
  sample 57.499999977s
  sample 58.33333331s
  sample 59.166666643s
  sample 59.999999976s
  sample 1m0.833333309s
  sample 1m1.666666642s
  sample 1m2.499999975s
  sample 1m3.333333308s
  sample 1m4.166666641s
  sample 1m4.999999974s
  sample 1m5.833333307s
  sample 1m6.66666664s
  sample 1m7.499999973s
  sample 1m8.333333306s
  sample 1m9.166666639s
  sample 1m9.999999972s
  sample 1m10.833333305s
  sample 1m11.666666638s
  sample 1m12.499999971s
  sample 1m13.333333304s
  sample 1m14.166666637s
  sample 1m14.99999997s
  sample 1m15.833333303s
  sample 1m16.666666636s
  sample 1m17.499999969s
  script 3 graph identity=c38884e7a7ea1ac286fae3ea2af0cc90a095153c638d72aa57f63ae314b1e7e0 space=4e7c8a4e5438e753fececa9b0cef20b0e5ffcd52e924db8f11680bf1bac333df times=2.768s
