# The only other host of a space is a leaf for good. The author has no neighbour, and must ask the leaf for receipts
# (durability/durable-share).
lgos-sim-plan: 1
seed: 1
nodes: 2
device: auto
scenario:
  name: only-a-leaf
  about: An author whose only peer is a leaf.
  nodes: 2
  duration: 40s
  sample: 6.666666666s
  network:
    kind: regions
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      all: true
      role: owner
      device: laptop
    - name: slow
      count: 1
      all: true
      role: member
      device: phone
      leaf: true
  work:
    - kind: graph
      groups:
        - owners
      operations: 4
  node:
    kernel: 6
    receipts: 1
  waive:
    - checker: conservation
      why: a leaf takes no part in broadcasts
plan: |
  calm 40s
  end 1m53.209s
  sample 6.666666666s
  sample 13.333333332s
  sample 19.999999998s
  sample 26.666666664s
  sample 33.33333333s
  sample 39.999999996s
  sample 46.666666662s
  sample 53.333333328s
  sample 59.999999994s
  sample 1m6.66666666s
  sample 1m13.333333326s
  sample 1m19.999999992s
  sample 1m26.666666658s
  sample 1m33.333333324s
  sample 1m39.99999999s
  sample 1m46.666666656s
  script 2 graph identity=50e13e2e9bf546964d683b4c477f7986f8ab92f73c1387f80b650227a67352e7 space=bbe66098ff0139e1d823d878f47c8214abb2c956639cb98fa80b68697fd4f938 times="6.501s 11.722s 24.956s 36.549s"
