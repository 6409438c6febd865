# delivery: a node must request an operation that a neighbour advertises. Fails with the mutant
# checkers/mutants/gossip-asks-never.yaml.
lgos-sim-plan: 1
seed: 1
nodes: 30
hosts: 1-7,24
device: cpu
scenario:
  name: calm-day
  about: "Shrunk from a run that failed with delivery: an operation never reached a host"
  nodes: 60
  duration: 30s
  sample: 5s
  network:
    kind: fixed
    latency: 40ms
  spaces:
    - project
  groups:
    - name: owners
      count: 2
      all: true
      role: owner
    - name: people
      role: member
  node:
    fanout: 1
    gossip: 10s
  durable: 1.0
  waive:
    - checker: convergence
      why: shrunk to what makes delivery fail
    - checker: compute
      why: shrunk to what makes delivery fail
    - checker: delivery
      why: shrunk to what makes delivery fail
plan: |
  calm 3s
  end 1m18.54s
  script 24 graph identity=0ab672551ffd22e94c88292372ee13a17b48eff42d28c794b1ee9a03ac6e1cbc space=f8a7cbfa2acddc3fa9df2b5ab1b99a51e4839c0c1a46b6ca424339994e245d79 times=2s
