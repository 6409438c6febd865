# policy: an appointment that is never stored still explains the denial of a second one.
lgos-sim-plan: 1
seed: 2128312323747588
nodes: 6
hosts: 1-3
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with policy/justified-denial: host 3 denied request 8589934594 (grant) of 1a9403e4d3eb, which all 1 sets of rights operations that it may have had allow: rights: you have no right to rights.grant in this space"
  nodes: 6
  duration: 13s
  sample: 3.25s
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
      all: true
      role: member
      device: fused
      index: true
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: policy
      why: shrunk to what makes policy fail
    - checker: confidentiality
      why: shrunk to what makes policy fail
    - checker: compute
      why: shrunk to what makes policy fail
    - checker: durability
      why: shrunk to what makes policy fail
    - checker: conservation
      why: shrunk to what makes policy fail
    - checker: kept
      why: shrunk to what makes policy fail
    - checker: secret
      why: shrunk to what makes policy fail
    - checker: gone
      why: shrunk to what makes policy fail
  durable_why: the plan was shrunk for another failure
  charters:
    - space: project
      sealed: shared
      retention: 2m0s
plan: |
  calm 6.5s
  end 1m17.538s
  script 3 membership identity=714576439101c2377a01693cb537425d1f04a964dee1ed1737d1afb7e821e929 space=1d3290760f2bf49798bf11e9e0d9ce2cee65161c70c79dc79cdbadd6811f2fc2 do=appoint whom=011f8ae18c6bcb33b640ebbcf0996bce83638790258c0a1aab026fe51f222b86 times=4.987s
  script 3 races identity=714576439101c2377a01693cb537425d1f04a964dee1ed1737d1afb7e821e929 space=1d3290760f2bf49798bf11e9e0d9ce2cee65161c70c79dc79cdbadd6811f2fc2 release=6 within=5ms spare=10.4s peers="1 2" devices="" times=4.195s
  fault full-disk 4.597s 5.5155s hosts=3 reclaim=6.348s reported=true
