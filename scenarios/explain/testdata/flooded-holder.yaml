lgos-sim-plan: 1
seed: 2259699749350594
luck: 5
nodes: 8
hosts: 1-2,4,6-8
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with convergence/file-fetch-served: host 2 gave up request 30064771095 (fetch_attachment) after 10.043168077s, although host 6 has held the content since 9.89475166s and was reachable (want done, got failed: no holder sends the missing chunks: fetch it again later to resume)"
  nodes: 8
  duration: 20s
  sample: 5s
  network:
    kind: regions
    jitter: 0.33
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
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
      device: laptop
    - name: travellers
      count: 2
      all: true
      role: member
      device: laptop
      up: 512 kbit/s
      down: 512 kbit/s
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: hoarder
        orphans: 90
        bytes: 61440
    - name: beacons
      count: 1
      all: true
      role: member
      beacon: true
      service: true
  node:
    kernel: 6
    limits:
      journal_refused: 2
      broadcast_announcements: 2
  disk:
    strict: 7ms
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: linearizability
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  assert: [{metric: time to durable p100, below: 5s}]
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      retention: 1m0s
plan: |
  calm 20s
  end 2m5.87225s
  sample 5s
  sample 10s
  sample 15s
  sample 20s
  sample 25s
  sample 30s
  sample 35s
  sample 40s
  sample 45s
  sample 50s
  sample 55s
  sample 1m0s
  sample 1m5s
  sample 1m10s
  sample 1m15s
  sample 1m20s
  sample 1m25s
  sample 1m30s
  sample 1m35s
  sample 1m40s
  sample 1m45s
  sample 1m50s
  sample 1m55s
  sample 2m0s
  sample 2m5s
  script 8 races identity=0183ce16cdafcf38aa074b611c73ab47627ebab6db73748b3ff89dd16ad91815 space=9ac526ea17136fa29204191fe5b06e594d09321f4495f38f16fac54247a2d4c3 release=6 within=5ms spare=16s peers="3 4 5 2 6" devices="" times="3.48s 5.781s 9.298s 10.084s 11.34s 11.567s 13.113s 13.86s" searchable=yes
  script 4 races identity=c72aedacc4b58d972cda0d062048e9713c3999905cae8dfc36210f4b2fb37a66 space=9ac526ea17136fa29204191fe5b06e594d09321f4495f38f16fac54247a2d4c3 release=6 within=5ms spare=16s peers="5 2 6 8 3" devices="" times="3.056s 7.814s 9.729s 12.293s" searchable=yes
  script 2 races identity=e0db7cb804ee15b05772a0ebdef0054b73f18aac1ca315bfdb0b7815cefb36ea space=9ac526ea17136fa29204191fe5b06e594d09321f4495f38f16fac54247a2d4c3 release=6 within=5ms spare=16s peers="6 8 3 4 5" devices="" times="3.179s 5.216s 9.908s" searchable=yes
  script 6 races identity=61b0b81ba0af17b6ff844500e1985c4621d789aa457e3ea26378bc6b05ccdef4 space=9ac526ea17136fa29204191fe5b06e594d09321f4495f38f16fac54247a2d4c3 release=6 within=5ms spare=16s peers="8 3 4 5 2" devices="" times="5.677s 6.876s 8.871s 14.569s" searchable=yes
  script 8 apps identity=0183ce16cdafcf38aa074b611c73ab47627ebab6db73748b3ff89dd16ad91815 space=9ac526ea17136fa29204191fe5b06e594d09321f4495f38f16fac54247a2d4c3 apps=invitations role=owner others="" first=true agents=false byzantine=false canaries=no times="2.502s 3.233s 3.339s 4.133s 4.732s 4.82s 7.838s 8.214s 9.253s 9.492s 11.088s 11.495s 11.656s 12.749s 13.611s 13.981s 14.066s 14.1s 16.322s 17.039s 17.119s 19.303s" final=1 trash=0.19 erases=0.19 searchable=yes
  script 8 apps identity=0183ce16cdafcf38aa074b611c73ab47627ebab6db73748b3ff89dd16ad91815 space=9ac526ea17136fa29204191fe5b06e594d09321f4495f38f16fac54247a2d4c3 apps=chat role=owner others="583b3c61c2f182ba682e689449a18bfb1af50a09613de34d6871ec7d8af8a5ac 91b62e5f8d1fc94cb441cb8eeb7e91607d7f4365236a5a2cf569013173fd7399" first=true agents=false byzantine=false canaries=no times="2.468s 5.114s 6.366s 11.197s 17.489s" final=1 trash=0.1 erases=0.13 photos=0.5 tokens=yes searchable=yes
  script 2 apps identity=e0db7cb804ee15b05772a0ebdef0054b73f18aac1ca315bfdb0b7815cefb36ea space=9ac526ea17136fa29204191fe5b06e594d09321f4495f38f16fac54247a2d4c3 apps=chat role=member others="91b62e5f8d1fc94cb441cb8eeb7e91607d7f4365236a5a2cf569013173fd7399 f60837d673b14d6880c8ff6ee9059b2b7ab9c735a7455790ef19a92bf310c72a" first=false agents=false byzantine=false canaries=no times="3.416s 4.834s 6.591s 13.787s 15.229s 17.678s" final=1 trash=0.1 erases=0.13 photos=0.5 tokens=yes searchable=yes
  script 6 apps identity=61b0b81ba0af17b6ff844500e1985c4621d789aa457e3ea26378bc6b05ccdef4 space=9ac526ea17136fa29204191fe5b06e594d09321f4495f38f16fac54247a2d4c3 apps=chat role=member others="f60837d673b14d6880c8ff6ee9059b2b7ab9c735a7455790ef19a92bf310c72a 583b3c61c2f182ba682e689449a18bfb1af50a09613de34d6871ec7d8af8a5ac" first=false agents=false byzantine=false canaries=no times="2.929s 6.146s 9.88s 12.654s 13.751s 14.121s" final=1 trash=0.1 erases=0.13 photos=0.5 tokens=yes searchable=yes
