# A new device sends a message to a room, and cannot yet read the removal of its user. It must not answer final
# (kept/final-text-shown).
lgos-sim-plan: 1
seed: 4394146381983172
nodes: 9
hosts: 1-3,5,7-9
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with kept/final-text-shown: view_channel at host 3 does not show \"who reviews the release notes #HPRYQGRUYB\", the text of send_message by host 8, which was final at 4.35465338s; its author's view_invalidated lists it as room"
  nodes: 9
  duration: 22s
  sample: 5.5s
  network:
    kind: regions
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    nat:
      full_cone: 0.2
      restricted: 0.2
      port_restricted: 0.3
      symmetric: 0.2
      udp_blocked: 0.1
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
      index: true
    - name: movers
      count: 1
      all: true
      role: member
      device: laptop
    - name: phones
      count: 1
      all: true
      device: laptop
    - name: rival
      count: 1
      all: true
      role: member
      device: laptop
    - name: beacons
      count: 1
      all: true
      beacon: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes kept fail
    - checker: linearizability
      why: shrunk to what makes kept fail
    - checker: kept
      why: shrunk to what makes kept fail
    - checker: gone
      why: shrunk to what makes kept fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      sealed: joined
      retention: 2m0s
plan: |
  calm 5s
  end 1m58.746s
  script 3 turnover identity=c6fa8ce0a0be03f92b2981b076162f5f388f0e9549e8db163eb4e4b9eb2facb5 space=1bdc7f1a0d5e373ad116ebe95111f00de44f047610fa44abd69c0267b6804db0 role=member others="d61701fed273ef1fdbc99d0a7da2eed9f75262500682179a63bbc33db3ebe7e5 d26089a25db0b1d8f395291d23e51b61ad8db210a4ad139f764089532f59f4fe e664bcb37bfd911f1bfcd228c39eefa12eb50075c8fdde7a21ffdd4bb0060f99" moving=e664bcb37bfd911f1bfcd228c39eefa12eb50075c8fdde7a21ffdd4bb0060f99 links="" device=false agents=false tokens=yes times="2.301s 3.402s" final=1 searchable=yes
  script 9 turnover identity=4b48e6ccf205c7d98e174959d5a45c6d02026e11c67611f4bf61a600db78d32a space=1bdc7f1a0d5e373ad116ebe95111f00de44f047610fa44abd69c0267b6804db0 role=member others="d61701fed273ef1fdbc99d0a7da2eed9f75262500682179a63bbc33db3ebe7e5 94bfd2c1b198ccf78dafe43b844848657204aa37ae5ee2cb194184475eb14958 d26089a25db0b1d8f395291d23e51b61ad8db210a4ad139f764089532f59f4fe" moving=e664bcb37bfd911f1bfcd228c39eefa12eb50075c8fdde7a21ffdd4bb0060f99 links=db514526dbe4bb7093beef187fd124b1a5fd39f64624b724cd5354bdb4a60ce2 device=false agents=false tokens=yes times="2.519s 2.726s" final=1 searchable=yes
  script 8 turnover identity=cf3388a860bc4542044476aa30600fd9e13a98a779cf224ce8aecf7589018681 space=1bdc7f1a0d5e373ad116ebe95111f00de44f047610fa44abd69c0267b6804db0 role="" others="d61701fed273ef1fdbc99d0a7da2eed9f75262500682179a63bbc33db3ebe7e5 94bfd2c1b198ccf78dafe43b844848657204aa37ae5ee2cb194184475eb14958 d26089a25db0b1d8f395291d23e51b61ad8db210a4ad139f764089532f59f4fe e664bcb37bfd911f1bfcd228c39eefa12eb50075c8fdde7a21ffdd4bb0060f99" moving=e664bcb37bfd911f1bfcd228c39eefa12eb50075c8fdde7a21ffdd4bb0060f99 links=e664bcb37bfd911f1bfcd228c39eefa12eb50075c8fdde7a21ffdd4bb0060f99 device=true agents=false tokens=yes times="3.087s 3.798s 4.1s" final=1 searchable=yes
  script 7 apps identity=7177a4f5b8968dea3ceb0482a4429d23cefc562b33fbb5b088edd2e9f1624870 space=1bdc7f1a0d5e373ad116ebe95111f00de44f047610fa44abd69c0267b6804db0 apps="messenger editor" role=owner others="94bfd2c1b198ccf78dafe43b844848657204aa37ae5ee2cb194184475eb14958 d26089a25db0b1d8f395291d23e51b61ad8db210a4ad139f764089532f59f4fe" first=true agents=false byzantine=false canaries=yes times="" final=0.1 erases=0.16 closes=0.2 tokens=yes searchable=yes
  script 7 apps identity=7177a4f5b8968dea3ceb0482a4429d23cefc562b33fbb5b088edd2e9f1624870 space=1bdc7f1a0d5e373ad116ebe95111f00de44f047610fa44abd69c0267b6804db0 apps=invitations role=owner others="" first=true agents=false byzantine=false canaries=no times=2.561s final=1 trash=0.15 erases=0.11 searchable=yes
