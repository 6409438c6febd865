# A round trip between the honest hosts 1 and 2 takes 13.5 s, so every dial between them times out. Host 3 reaches both, but forwards
# nothing. No node can connect them (overlay/connectivity, convergence/equal-final-sets, delivery/eventual-delivery,
# kept/durable-text-recoverable).
lgos-sim-plan: 1
seed: 4221069648841234
nodes: 3
device: auto
scenario:
  name: far-pair
  about: Two honest replicas are too far apart to connect, and the host between them forwards nothing.
  nodes: 3
  duration: 30s
  sample: 30s
  network:
    kind: lognormal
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
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: withholder
  work:
    - kind: crosslinks
      groups:
        - owners
        - people
      operations: 8
  node:
    kernel: 6
    receipts: 1
plan: |
  calm 30s
  end 4m13.277337728s
  sample 30s
  sample 1m0s
  sample 1m30s
  sample 2m0s
  sample 2m30s
  sample 3m0s
  sample 3m30s
  sample 4m0s
  script 1 crosslinks identity=ac76472cd5d2fd64f9cbd965edd6afba6e7f13961995ab7e3c9d034b1b576976 space=3da507a375ba34678572a7570657c155c56b2ccef8ed861f7558f43f29437fc6 spaces=3da507a375ba34678572a7570657c155c56b2ccef8ed861f7558f43f29437fc6 agents=false times="2.534s 3.454s 9.04s 10.679s 18.074s"
  script 2 crosslinks identity=509742878f9b77d7c7a9a73503de3921cc117167f6368346e87161dbe13fa0e5 space=3da507a375ba34678572a7570657c155c56b2ccef8ed861f7558f43f29437fc6 spaces=3da507a375ba34678572a7570657c155c56b2ccef8ed861f7558f43f29437fc6 agents=false times="3.14s 18.79s 21.006s"
