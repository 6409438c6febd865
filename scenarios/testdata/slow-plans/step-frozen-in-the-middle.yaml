# convergence: a step that a freeze interrupts has the timestamp of its start.
lgos-sim-plan: 1
seed: 682764171148672
nodes: 6
hosts: 3,5-6
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with convergence/accurate-timestamps: host 5 gave operation a0d82a298bde (graph.edit) a timestamp that differs from its wall clock (want 500000h0m6.210521133s, got 500000h0m4.327s)"
  nodes: 6
  duration: 1m48.459s
  sample: 2.25s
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
      device: laptop
    - name: people
      all: true
      role: member
      device: fused
    - name: outsider
      count: 1
      all: true
      role: member
      device: fused
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: kept
      why: shrunk to what makes convergence fail
    - checker: gone
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  charters:
    - space: project
      retention: 10m0s
plan: |
  calm 7s
  end 1m18.038s
  script 5 outline identity=23f7a478f499cf16d67d73e19f6de4bb4f5f30e988373ed105e5db74f27b8072 space=785534110f621d64f0f05ea001727d34498dc03596d445d6a52f5153da54b1b3 times=4.327s
  fault frozen-tab 4.327021133s 6.210521133s hosts=5
