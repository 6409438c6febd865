# conservation: the only neighbour drops requests for receipts at a lowered limit. The author cannot tell that from a queue, and
# rightly holds its next broadcast back.
lgos-sim-plan: 1
seed: 100117
nodes: 2
device: cpu
scenario:
  name: crash-before-a-broadcast
  about: "Shrunk from a run that failed with conservation/tree-cost: operation 5ce459526026 from host 1 did not cross each link of the spanning tree exactly once (want 2 hosts reached with 1 payloads, got 1 hosts reached with 0 payloads) [conformance: the node departs from today's protocol, which alone does not mean lost data]"
  enforce: [none]
  nodes: 2
  duration: 7.731s
  sample: 3.865s
  network:
    kind: fixed
    latency: 40ms
  spaces:
    - project
  groups:
    - name: o1
      count: 1
      role: owner
      device: laptop
      index: true
    - name: m2
      count: 1
      role: member
      device: laptop
      index: true
  node:
    kernel: 6
    receipts: 1
    limits:
      replica_debts: 1
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes conservation fail
    - checker: conservation
      why: shrunk to what makes conservation fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  charters:
    - space: project
plan: |
  calm 3s
  end 1m11.678s
  script 1 clumsy identity=bab2a51fdfa0e6d8eea52462becc87738749ea4b432b556c25bcad7ab21afbb0 space=d07f64ffcf2363f53b99c5c62fcfa8dc9feb9576e26eb56a03c87f5ee8dfb319 watches=257 times=2s searchable=yes
