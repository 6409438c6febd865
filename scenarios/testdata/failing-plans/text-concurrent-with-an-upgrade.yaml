# A title that was written concurrently with an upgrade outlasts its deletion (gone/not-stored). Its node
# knew only charter version 2, under which the signature covers the text itself, so a copy without it would
# not verify. Replicas would have to agree on another proof for such copies.
# See docs/lgos/upgrades.md, "What needs a new charter version".
lgos-sim-plan: 1
seed: 1537997114189172
nodes: 7
hosts: 1-3
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with gone/not-stored: host 1 has \"needs a #ZUZEXATHXN\", the title of create_document, in its journal in memory (unencoded, in create_document c2493c26c917), although delete_document deleted it at 2.06831066s [excuse gone/before-upgrade is off: it was written before its space's upgrade] (want gone by 1m33.054s, got there at 2m3s) (and 6 more)"
  nodes: 7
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
      device: laptop
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: beacons
      count: 1
      all: true
      beacon: true
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes gone fail
    - checker: linearizability
      why: shrunk to what makes gone fail
    - checker: gone
      why: shrunk to what makes gone fail
  tail: 2m0s
  durable_why: the plan was shrunk for another failure
  no_excuse:
    - gone/before-upgrade
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      version: 2
plan: |
  calm 3s
  end 2m3s
  script 1 apps identity=965acaaf527bcd34bfb200d4a2ad2ce10d6d85dfa2ec4975c1f3107d275d5ac1 space=0d8b43ac70c3495ccce0d9c3a746fba0d22b7b84b5f122efbe00edd2f40a5c2c apps=editor role=member others="85b60db2f841dd8688ec9200e7948b2ea1b2fb4402f07e219623f7b90c3ecea4 fea381a59a2aca5d918576f93d05320a1c5fd683c8590d748507eaa2b93fb389 4c0a94e9a9300f863bb5a44ec90f9d0bfb8741ca1320831a8dd2dd689aa2c208" first=false agents=false byzantine=false canaries=no times="2.012s 2.016s 2.018s 2.019s 2.021s 2.021s" final=1 trash=0.23 erases=0.09 curates=0.15 tokens=yes
  script 3 upgrade identity=a4cc3440c84db220ccaaa654551298776b3b828a160faf6f9a2e38d7a6f230b0 space=0d8b43ac70c3495ccce0d9c3a746fba0d22b7b84b5f122efbe00edd2f40a5c2c times=2.012s retention_ms=15000
