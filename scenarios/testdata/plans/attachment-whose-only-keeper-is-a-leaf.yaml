# An author's only peer is a leaf, which no view lists. It must offer its file to that leaf (convergence/file-becomes-durable).
lgos-sim-plan: 1
seed: 3074337632900325
nodes: 2
device: ""
scenario:
  name: generated
  about: A shrunk run of the generator.
  nodes: 2
  duration: 53.139s
  sample: 26.5695s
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
      leaf: true
  node:
    kernel: 6
    fanout: 3
    receipts: 1
    contacts: owners
  disk:
    strict: 20ms
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: durability
      why: shrunk to what makes convergence fail
    - checker: conservation
      why: shrunk to what makes convergence fail
    - checker: gone
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      retention: 1m0s
plan: |
  calm 53.139s
  end 2m1.889s
  script 1 focus identity=7e3a94e3e0c1c8f19940483e2539d64335af77ffe3fd9e945517c6167b7a5ea5 space=a380373ef24fffe7e9f9c5964386f9216820fb6c21d911cbeb57925a26740207 subjects=chat users="4d919a9128a3b037a5686013a3a7c4f2ae537f12f8eb1eb9971dc35009d179e6 55e6749f126217176d4bbd3aa12a4e2edde5fa6e96d44368ec2af20cba0deea9" taste=13282548205641859995 role=owner release=6 first=yes device=yes views=23.634s times=30.743s searchable=yes
