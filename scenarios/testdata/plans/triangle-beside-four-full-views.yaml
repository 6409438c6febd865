# After some crashes, four hosts fill each other's views of three, and the other three have only each other. Their walks cannot leave
# the triangle, so one of them must ask a full peer to make room (overlay/connectivity).
lgos-sim-plan: 1
seed: 78
nodes: 7
device: cpu
scenario:
  name: clq
  about: "Shrunk from a run that failed with overlay/connectivity: no path through honest hosts led from host 5 to host 1 in space e86ecdc01e4e after 44.124s without faults (want 7 hosts connected, got 4)"
  nodes: 7
  duration: 20s
  sample: 3.333333333s
  network:
    kind: regions
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      role: owner
    - name: people
      count: 6
      role: member
  node:
    kernel: 6
    fanout: 2
    receipts: 1
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes overlay fail
    - checker: overlay
      why: shrunk to what makes overlay fail
  durable_why: the plan was shrunk for another failure
plan: |
  calm 17.5s
  end 1m27.842s
  script 5 chat identity=de6c0727aa2da5542d62954b853041cfa0aadde8948bff5d8e9552d2f35bfbb6 space=e86ecdc01e4e96c79319dc8f0dcba84526730aded77d379319e8af4eab405197 opens=1 reacts=true watch=no times=""
  fault tab-crash 2.546958772s 3.546958772s hosts=1
  fault tab-crash 10.616469688s 11.616469688s hosts=1
  fault tab-crash 15.881596104s 16.881596104s hosts=1
  fault tab-crash 10.15546069s 11.15546069s hosts=2
  fault tab-crash 14.610208665s 15.610208665s hosts=2
  fault tab-crash 5.404488155s 6.404488155s hosts=3
  fault tab-crash 6.817935195s 7.817935195s hosts=3
  fault tab-crash 14.841096546s 15.841096546s hosts=3
  fault tab-crash 4.542695526s 5.542695526s hosts=6
  fault tab-crash 10.51992395s 11.51992395s hosts=6
  fault tab-crash 14.004303979s 15.004303979s hosts=6
# lgos-sim may replace this file unless you edit or rename it. Checksum: e5ad2cc49667
