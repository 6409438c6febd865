# durability: a full disk has evicted only a Byzantine author's operations. It writes no more copies, and so rightly declines a receipt
# for an operation whose ancestors it lacks.
lgos-sim-plan: 1
seed: 3528122296745022
nodes: 5
hosts: 1,4-5
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with durability/budget-used: host 5 found no room for operation db68390b258b, although it knew of no quota that was half used"
  nodes: 5
  duration: 16.998s
  sample: 8.499s
  network:
    kind: fixed
    latency: 186ms
    transport: webrtc
    tab_timeout: 3s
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
      kernel: 4
      all: true
      role: member
      device: phone
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: later-release
    - name: old
      count: 1
      kernel: 4
      all: true
      role: admin
      device: laptop
    - name: people-2
      count: 1
      kernel: 4
      all: true
      role: admin
      device: phone
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes durability fail
    - checker: durability
      why: shrunk to what makes durability fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  charters:
    - space: project
plan: |
  calm 10s
  end 1m24.542s
  script 5 focus identity=8d09e81a41323d87bfcc8088be558de7d81786e0ae2a2ce65f14753a9253762b space=d46ff075f38fd67860e7052778849f0ad8b233994ce49531c609ac82a334259f subjects="text chat" users="d125d9c04a49ee61253c3d86229fe0095792fa998878258692e99d48037d0867 7d961e8ec96df94f644cbdf0b3855cb64b911515e5a85550e82d782566c3bf72 b97a1226c21fbf761d3c3e28453cd226891db9567417574112c7222c0d21d9ee 8eb3154a1b77a392554a10af766475b66370950dfa85a51ace50981f254fd2e9" taste=18407453311805382458 role=owner release=6 first=yes device=yes views=9.663s times=300ms searchable=yes
  script 4 focus identity=cb43ea7d00cee40f85b41f8e27c92cde90b9518adea2ac15b39d31f0077671cc space=d46ff075f38fd67860e7052778849f0ad8b233994ce49531c609ac82a334259f subjects="text chat" users="d125d9c04a49ee61253c3d86229fe0095792fa998878258692e99d48037d0867 7d961e8ec96df94f644cbdf0b3855cb64b911515e5a85550e82d782566c3bf72 b97a1226c21fbf761d3c3e28453cd226891db9567417574112c7222c0d21d9ee 8eb3154a1b77a392554a10af766475b66370950dfa85a51ace50981f254fd2e9" taste=18407453311805382458 role=admin release=4 device=yes views=7.168s times=7.558s searchable=yes
  fault full-disk 4.2495s 9.266s hosts=5 reported=true
