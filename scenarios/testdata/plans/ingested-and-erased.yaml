# convergence: an ingestion that waits for durability must end if its document is erased first.
lgos-sim-plan: 1
seed: 480846632982435
nodes: 6
hosts: 4-6
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with convergence/file-becomes-durable: host 6 never reported request 4294967301 (ingest_file) as durable, which was made at 2.086s"
  nodes: 6
  duration: 16s
  sample: 4s
  network:
    kind: regions
    congestion: true
    transport: webrtc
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
    - name: beacons
      count: 1
      all: true
      role: member
      beacon: true
      service: true
  work:
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - ingest
        - messenger
      operations: 124
      trash: 0.24
      erases: 0.22
      closes: 0.2
      tokens: true
      final: 1.0
    - kind: apps
      groups:
        - owners
      apps:
        - invitations
      operations: 15
      trash: 0.3
      erases: 0.05
      final: 1.0
  faults:
    - kind: partition
      share: 0.32
      begin: 4.499s
      end: 6.713s
    - kind: torn-step
      groups:
        - beacons
      begin: 106ms
      end: 12.545s
      restart:
        least: 50ms
        most: 773ms
  node:
    kernel: 6
    fanout: 2
    strategy: flood
    page: 16
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: confidentiality
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: linearizability
      why: shrunk to what makes convergence fail
    - checker: agents
      why: shrunk to what makes convergence fail
    - checker: secret
      why: shrunk to what makes convergence fail
  tail: 4m0s
  durable_why: the plan was shrunk for another failure
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      retention: 15s
plan: |
  calm 4s
  end 4m4s
  script 6 apps identity=3ee2ab4b7a12910196857e96b2d874fab0c7fb8950990e6bec92572b36735f2c space=fe5540b00b4e44f6a83430e0bc18985344c7c3c18cc8e32e3014a9daf31dacf9 apps="ingest messenger" role=member others="b3c9064d97997bacd5b21c503536708b865b5bb7ac7fd5d54ea39a6b8b7901d4 3ff43c5fe6db7c7c72ad461603ce2446e7ac1d2fb6cd3d0a2f2a762ee7c55777 464352c6fa69003df8e93149fd6813a73ad27dcd44c22386d5a51548b57d769f c9f5ce2798db04ebe1eb75d72a6170b9200a341574bc3c5209455f3b08d50c41" first=false agents=true byzantine=false canaries=no times="2.076s 2.086s 3.403s" final=1 trash=0.24 erases=0.22 closes=0.2 tokens=yes
