# convergence: a key that has become a device cannot remove its earlier reaction.
lgos-sim-plan: 1
seed: 3058075040189336
nodes: 9
hosts: 3-4,8
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with convergence/reaction-removal: host 8 denied the removal of reaction \"👍\", which its client had added and nobody had removed: cannot remove reaction: you have not added it to this message"
  nodes: 9
  duration: 14s
  sample: 3.5s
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
      device: phone
    - name: phones
      count: 1
      all: true
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
    - name: beacons
      count: 3
      all: true
      beacon: true
    - name: devices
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
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: durability
      why: shrunk to what makes convergence fail
    - checker: linearizability
      why: shrunk to what makes convergence fail
    - checker: kept
      why: shrunk to what makes convergence fail
    - checker: gone
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  placements:
    - space: project
      "on":
        - beacons
      beacons: 3
  charters:
    - space: project
      retention: 15s
plan: |
  calm 3s
  end 1m16.398s
  script 4 chat identity=1841b932bee75976dc89005b4acf9744814a5377a57691bfacc13f85f7093ef3 space=be728de39066e459dc84a96b0c1c70e263e7b97a6d1022c68872f750b597a7d0 opens=1 reacts=true watch=no times=2.004s final=1
  script 8 chat identity=20870a1d15eb828b0acc1dc53b738357947dac0e27aa968e0231deb3c1cb8cc9 space=be728de39066e459dc84a96b0c1c70e263e7b97a6d1022c68872f750b597a7d0 opens=0 reacts=true watch=no times="2.063s 2.139s 2.468s" final=1
  script 4 membership identity=1841b932bee75976dc89005b4acf9744814a5377a57691bfacc13f85f7093ef3 space=be728de39066e459dc84a96b0c1c70e263e7b97a6d1022c68872f750b597a7d0 do=offer whom=c1580dcdb0eeca5b06e88cf85f2faf57a6dcb185f040a9f8edb77e02b09b009a times=2.073s
  script 8 membership identity=20870a1d15eb828b0acc1dc53b738357947dac0e27aa968e0231deb3c1cb8cc9 space=be728de39066e459dc84a96b0c1c70e263e7b97a6d1022c68872f750b597a7d0 do=accept whom=9e9f1daa3a955e500a3422d3a97c274f52642256b65fcf9aeab43cd041d73897 times=2.336s
