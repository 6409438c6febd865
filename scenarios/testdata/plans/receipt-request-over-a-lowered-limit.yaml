# durability: at a lowered limit, neighbours drop the request for the receipt of a new room's title. The reply to create_room waits
# for that operation too, and so for the author's retry.
lgos-sim-plan: 1
seed: 2218363277274053
nodes: 3
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with durability/durable-latency: request 4294967299 (create_room), which host 3 accepted at 324.59084ms, did not become durable in time (want within 1.168s, got 2.08s)"
  nodes: 3
  duration: 15.988s
  sample: 7.994s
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
      device: phone
    - name: people-2
      count: 1
      all: true
      role: member
      device: phone
  node:
    kernel: 6
    strategy: flood
    broadcast:
      timeout: 562ms
      unbatched: true
    limits:
      replica_debts: 2
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes durability fail
    - checker: durability
      why: shrunk to what makes durability fail
    - checker: gone
      why: shrunk to what makes durability fail
  durable_why: in so small a run, one restart of an author can cost most of the replies
  searchable: true
  charters:
    - space: project
      sealed: joined
      retention: 1m0s
plan: |
  calm 3s
  end 1m0.812s
  script 3 focus identity=809dd9c55e9da345203228a3bde2158ad45c66d898790a45dce9c09193bbfdea space=3175811738f25ffee5a34a6b58f5a6db49ff20ed0dec3463a2256991d1c27ab6 subjects=calls users="999a8c59208b1431405f00849dc88730982342476833ad39271b72a4cb346649 27d115ae237e606a2205e4c0bcad6c854bdbd4b0a52b0ec84ce88022f68b2944 8580b81e8917848b34aac52e2ab597a8a405d12daad3cb1593c0b697c01ec978" taste=761462520802494793 role=owner release=6 first=yes device=yes canaries=yes views=8.412s times=300ms searchable=yes
