# convergence: a key accepts a link that ends its rights, and narrows a delegation while the acceptance is being saved.
# The node must deny that without signing anything.
lgos-sim-plan: 1
seed: 956152356935373
nodes: 5
hosts: 3-5
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with convergence/no-write-on-denial: host 5 denied request 8589934612 (narrow) after signing operation 8a696de57280 for it: the operation could not be saved: quota exceeded"
  nodes: 5
  duration: 17.966s
  sample: 8.983s
  network:
    kind: fixed
    latency: 40ms
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      all: true
      role: owner
      device: laptop
    - name: people
      count: 1
      all: true
      role: member
      device: laptop
    - name: outsider
      count: 1
      all: true
      device: laptop
    - name: beacons
      count: 1
      all: true
      beacon: true
    - name: people-2
      count: 1
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: confidentiality
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: durability
      why: shrunk to what makes convergence fail
    - checker: linearizability
      why: shrunk to what makes convergence fail
    - checker: kept
      why: shrunk to what makes convergence fail
    - checker: secret
      why: shrunk to what makes convergence fail
    - checker: gone
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      sealed: joined
      retention: 1m0s
plan: |
  calm 16s
  end 1m27.038s
  script 4 focus identity=f591591bd0b03ce863d77466e40b92391b2a92ddd8c3a6146c4dfa236658e9b6 space=dde2fc8156ed23e1236e12f95ba6bac7a843a565f2467fcecaf01791a5be7779 subjects="rights rights messages" users="318fbbee1fcf2b2446913aeef2bfbf0ee1fa4d7209b0d44de895e8916aee1a1a e2c1db7df42292cba89e5728e88392a441dfe4c68bb9a56ada9e6a60edf05bec eb1fdbf2046e4b4869080f96616b4773d2ebc20d4a96113a5d93e8c67c7538b1 38ceb0befec90940bae8d4915f038dfdf19afb799f85422e305afbce8da32d89" taste=4956390135725742529 role=member release=6 device=yes canaries=yes final=0.5 views=8.754s times="8.099s 15.026s" searchable=yes
  script 5 focus identity=ae224482466269ac1eb86ee2c57d623f8bbc6b90f67a0c226b2dc4243b77394b space=dde2fc8156ed23e1236e12f95ba6bac7a843a565f2467fcecaf01791a5be7779 subjects="rights rights messages" users="318fbbee1fcf2b2446913aeef2bfbf0ee1fa4d7209b0d44de895e8916aee1a1a e2c1db7df42292cba89e5728e88392a441dfe4c68bb9a56ada9e6a60edf05bec eb1fdbf2046e4b4869080f96616b4773d2ebc20d4a96113a5d93e8c67c7538b1 38ceb0befec90940bae8d4915f038dfdf19afb799f85422e305afbce8da32d89" taste=4956390135725742529 release=6 device=yes canaries=yes final=0.5 views=8.657s times="12.22s 14.174s 15.086s 15.087s" searchable=yes
  script 3 focus identity=622ac3e96741e5619404a3a5b72377255876b48f7ecbb488125a3d528e5ec93b space=dde2fc8156ed23e1236e12f95ba6bac7a843a565f2467fcecaf01791a5be7779 subjects="rights rights messages" users="318fbbee1fcf2b2446913aeef2bfbf0ee1fa4d7209b0d44de895e8916aee1a1a e2c1db7df42292cba89e5728e88392a441dfe4c68bb9a56ada9e6a60edf05bec eb1fdbf2046e4b4869080f96616b4773d2ebc20d4a96113a5d93e8c67c7538b1 38ceb0befec90940bae8d4915f038dfdf19afb799f85422e305afbce8da32d89" taste=4956390135725742529 role=member release=6 device=yes canaries=yes final=0.5 views=8.232s times="7.294s 10.85s" searchable=yes
