# A leaf has no neighbours, and must offer a file that goes to one recipient at a time to other peers (convergence/file-becomes-durable).
lgos-sim-plan: 1
seed: 1467910463101685
nodes: 4
hosts: 1-2,4
device: ""
scenario:
  name: generated
  about: A shrunk run of the generator.
  nodes: 4
  duration: 18.741s
  sample: 9.3705s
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
      leaf: true
    - name: people
      count: 1
      kernel: 5
      all: true
      role: member
      device: phone
      index: true
    - name: outsiders
      count: 1
      kernel: 4
      all: true
      role: member
      device: laptop
    - name: old
      count: 1
      kernel: 4
      all: true
      role: guest
      device: laptop
  node:
    kernel: 6
    broadcast:
      timeout: 867ms
      batch: 227ms
      threshold: 2
      unsurveyed: true
    receipts: 1
  disk:
    strict: 22ms
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: conservation
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  charters:
    - space: project
plan: |
  calm 18.741s
  end 1m20.934s
  script 2 focus identity=f689338ba5423875a3e2d0dc3e8283bee2aff371bc010f89c4eb6dfa07f3f946 space=b4912573a7d262fe5b4387a50a7116c7dae1497cde92a884afcfc61997cccbc5 subjects="links links chat" users="6583f0cfe3dae4945975d885bd7a5c883b60560cf0975c2b3910e64489b8f664 0551ca11db4e7d9b9e425b5014574935e71d207c0200c895f10a15837c494fe6 b417730a16c63af5057b0fca6ac47f68889674e7b7bfbfd6377a97308285d4e3" taste=6967254000976591018 role=owner release=6 first=yes device=yes views=7.945s times="300ms 10.265s" searchable=yes
