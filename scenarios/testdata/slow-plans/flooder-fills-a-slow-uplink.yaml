# A Byzantine neighbour sends a phone a thousand malformed frames a second, which is within the rate limit. The phone must
# disconnect it, or the acknowledgements fill its uplink for two minutes (delivery/timely-delivery).
lgos-sim-plan: 1
seed: 1901805599515286
nodes: 11
hosts: 1-9
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with delivery/timely-delivery: operation e33be09701d7 (graph.edit), authored at 16.779s by host 5, reached host 7 late (want by 2m16.53256s, got 2m16.650815532s) (and 107 more)"
  nodes: 10
  duration: 20s
  sample: 5s
  network:
    kind: regions
    jitter: 0.38
    bandwidth: true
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
      device: phone
      index: true
    - name: travellers
      count: 2
      all: true
      role: member
      device: laptop
      up: 128 kbit/s
      down: 1 Mbit/s
    - name: absentees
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
        kind: flooder
        requests: true
    - name: beacons
      count: 1
      all: true
      beacon: true
    - name: devices
      count: 1
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
    fanout: 2
    gone: 2
    limits:
      journal_refused: 4
      broadcast_announcements: 1
      broadcast_leaders: 1
      reconcile_wanted: 1
      replica_debts: 2
      snapshot_threshold: 16
      compaction_threshold: 4
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes delivery fail
    - checker: delivery
      why: shrunk to what makes delivery fail
    - checker: durability
      why: shrunk to what makes delivery fail
    - checker: linearizability
      why: shrunk to what makes delivery fail
    - checker: overlay
      why: shrunk to what makes delivery fail
    - checker: kept
      why: shrunk to what makes delivery fail
    - checker: gone
      why: shrunk to what makes delivery fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
      acks: 1
  charters:
    - space: project
      resolver: strong-removal
      delegation: true
      retention: 15s
plan: |
  calm 20s
  end 3m19.076s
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
  sample 2m10s
  sample 2m15s
  sample 2m20s
  sample 2m25s
  sample 2m30s
  sample 2m35s
  sample 2m40s
  sample 2m45s
  sample 2m50s
  sample 2m55s
  sample 3m0s
  sample 3m5s
  sample 3m10s
  sample 3m15s
  script 6 collisions identity=2145c71186d04369f63aa679f4c5fcd44a5fd51b026bdb93b9cc3c54bec80505 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc apps="rights subscription" users="a320b9d07f3f748d62a461b846ef82b4c9b16c4538e130c6d37573d61421da5a 0f875b7506dfb9496d8fd5d33f1e3b59a95a9aae9b5938a4a05656d8eaf86867 1fd32cc6569abe814dc7771eea40a10f1770d2b5c70ad72f6999a061cc1223b1 71e3f5c369a0cdacf0e63f4b9ee08bd4d6759e354fe3f89064b19184ed9fb7a3 db319bdbe1ee6e66ad50c09f93e2f6685c7d154fa161420777909e4e1c331e11 a3b546ea9410bbfcf149fe50e9da59ee9eb7e609778bbc40d4681a308b255b34 b065e749321c2d0cb5b83a87155f862e5504e41eaf8d6827c422e4d93cdfd534 17568de398f2c39232b96662e7a09f02b4e5b890d3fe40966da8fec5dce6e28b" common=1699745881885903553 together="11.766s 12.174s" times="2.176s 2.465s 4.427s 7.97s 9.287s 11.766s 12.174s 17.178s 17.339s" release=6 final=0.5 searchable=yes
  script 1 collisions identity=a41dc796dc7d5e88a8227a7ac93a0a828e93c2079684712e9d2560022c710889 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc apps="rights subscription" users="a320b9d07f3f748d62a461b846ef82b4c9b16c4538e130c6d37573d61421da5a 0f875b7506dfb9496d8fd5d33f1e3b59a95a9aae9b5938a4a05656d8eaf86867 1fd32cc6569abe814dc7771eea40a10f1770d2b5c70ad72f6999a061cc1223b1 71e3f5c369a0cdacf0e63f4b9ee08bd4d6759e354fe3f89064b19184ed9fb7a3 db319bdbe1ee6e66ad50c09f93e2f6685c7d154fa161420777909e4e1c331e11 a3b546ea9410bbfcf149fe50e9da59ee9eb7e609778bbc40d4681a308b255b34 b065e749321c2d0cb5b83a87155f862e5504e41eaf8d6827c422e4d93cdfd534 17568de398f2c39232b96662e7a09f02b4e5b890d3fe40966da8fec5dce6e28b" common=1699745881885903553 together="11.766s 12.174s" times="3.28s 3.681s 5.977s 7.466s 9.832s 11.766s 12.034s 12.174s 13.321s 13.333s 17.752s" release=6 final=0.5 searchable=yes
  script 4 collisions identity=3d6f0be5e74f7c7c47d1e11f11110c40428ea2c65c990724d98d4420a4688df5 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc apps="rights subscription" users="a320b9d07f3f748d62a461b846ef82b4c9b16c4538e130c6d37573d61421da5a 0f875b7506dfb9496d8fd5d33f1e3b59a95a9aae9b5938a4a05656d8eaf86867 1fd32cc6569abe814dc7771eea40a10f1770d2b5c70ad72f6999a061cc1223b1 71e3f5c369a0cdacf0e63f4b9ee08bd4d6759e354fe3f89064b19184ed9fb7a3 db319bdbe1ee6e66ad50c09f93e2f6685c7d154fa161420777909e4e1c331e11 a3b546ea9410bbfcf149fe50e9da59ee9eb7e609778bbc40d4681a308b255b34 b065e749321c2d0cb5b83a87155f862e5504e41eaf8d6827c422e4d93cdfd534 17568de398f2c39232b96662e7a09f02b4e5b890d3fe40966da8fec5dce6e28b" common=1699745881885903553 together="11.766s 12.174s" times="2.607s 4.816s 5.177s 7.668s 8.111s 11.766s 12.174s 13.913s 16.42s 18.738s" release=6 final=0.5 searchable=yes
  script 5 collisions identity=6fa58edf13c94ab8f646681e215df2d5afb8519199a893ae3f65d8d1f5493a42 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc apps="rights subscription" users="a320b9d07f3f748d62a461b846ef82b4c9b16c4538e130c6d37573d61421da5a 0f875b7506dfb9496d8fd5d33f1e3b59a95a9aae9b5938a4a05656d8eaf86867 1fd32cc6569abe814dc7771eea40a10f1770d2b5c70ad72f6999a061cc1223b1 71e3f5c369a0cdacf0e63f4b9ee08bd4d6759e354fe3f89064b19184ed9fb7a3 db319bdbe1ee6e66ad50c09f93e2f6685c7d154fa161420777909e4e1c331e11 a3b546ea9410bbfcf149fe50e9da59ee9eb7e609778bbc40d4681a308b255b34 b065e749321c2d0cb5b83a87155f862e5504e41eaf8d6827c422e4d93cdfd534 17568de398f2c39232b96662e7a09f02b4e5b890d3fe40966da8fec5dce6e28b" common=1699745881885903553 together="11.766s 12.174s" times="3.61s 3.716s 7.355s 8.409s 9.629s 11.766s 12.174s 12.876s 17.756s" release=6 final=0.5 searchable=yes
  script 9 collisions identity=0d53231e4ca7310529eb04c466d15f27a23ec10a855ab9234845bc181fd9617e space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc apps="rights subscription" users="a320b9d07f3f748d62a461b846ef82b4c9b16c4538e130c6d37573d61421da5a 0f875b7506dfb9496d8fd5d33f1e3b59a95a9aae9b5938a4a05656d8eaf86867 1fd32cc6569abe814dc7771eea40a10f1770d2b5c70ad72f6999a061cc1223b1 71e3f5c369a0cdacf0e63f4b9ee08bd4d6759e354fe3f89064b19184ed9fb7a3 db319bdbe1ee6e66ad50c09f93e2f6685c7d154fa161420777909e4e1c331e11 a3b546ea9410bbfcf149fe50e9da59ee9eb7e609778bbc40d4681a308b255b34 b065e749321c2d0cb5b83a87155f862e5504e41eaf8d6827c422e4d93cdfd534 17568de398f2c39232b96662e7a09f02b4e5b890d3fe40966da8fec5dce6e28b" common=1699745881885903553 together="11.766s 12.174s" times="7.479s 8.244s 8.689s 11.766s 11.767s 12.174s 14.857s" release=6 final=0.5 searchable=yes
  script 7 collisions identity=69c3bddda8bb99defb592269430603ad539c4036973f6945c0aa88cf2452edc5 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc apps="rights subscription" users="a320b9d07f3f748d62a461b846ef82b4c9b16c4538e130c6d37573d61421da5a 0f875b7506dfb9496d8fd5d33f1e3b59a95a9aae9b5938a4a05656d8eaf86867 1fd32cc6569abe814dc7771eea40a10f1770d2b5c70ad72f6999a061cc1223b1 71e3f5c369a0cdacf0e63f4b9ee08bd4d6759e354fe3f89064b19184ed9fb7a3 db319bdbe1ee6e66ad50c09f93e2f6685c7d154fa161420777909e4e1c331e11 a3b546ea9410bbfcf149fe50e9da59ee9eb7e609778bbc40d4681a308b255b34 b065e749321c2d0cb5b83a87155f862e5504e41eaf8d6827c422e4d93cdfd534 17568de398f2c39232b96662e7a09f02b4e5b890d3fe40966da8fec5dce6e28b" common=1699745881885903553 together="11.766s 12.174s" times="2.988s 4.337s 8.071s 11.766s 11.973s 12.174s 13.781s 15.021s 18.462s 18.517s" release=6 final=0.5 searchable=yes
  script 8 collisions identity=d785e56976437d32daf0302302e32ea2c189b64df48c89ded7eaf0e0f25422f0 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc apps="rights subscription" users="a320b9d07f3f748d62a461b846ef82b4c9b16c4538e130c6d37573d61421da5a 0f875b7506dfb9496d8fd5d33f1e3b59a95a9aae9b5938a4a05656d8eaf86867 1fd32cc6569abe814dc7771eea40a10f1770d2b5c70ad72f6999a061cc1223b1 71e3f5c369a0cdacf0e63f4b9ee08bd4d6759e354fe3f89064b19184ed9fb7a3 db319bdbe1ee6e66ad50c09f93e2f6685c7d154fa161420777909e4e1c331e11 a3b546ea9410bbfcf149fe50e9da59ee9eb7e609778bbc40d4681a308b255b34 b065e749321c2d0cb5b83a87155f862e5504e41eaf8d6827c422e4d93cdfd534 17568de398f2c39232b96662e7a09f02b4e5b890d3fe40966da8fec5dce6e28b" common=1699745881885903553 together="11.766s 12.174s" times="2.418s 3.63s 3.92s 4.494s 5.179s 5.314s 11.766s 12.174s 15.058s 17.704s" release=6 final=0.5 searchable=yes
  script 2 collisions identity=88b7d63b1ec54426c00c7bd54ca3e43b36f9aaa0c4283f3b9f78f66cff84e408 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc apps="rights subscription" users="a320b9d07f3f748d62a461b846ef82b4c9b16c4538e130c6d37573d61421da5a 0f875b7506dfb9496d8fd5d33f1e3b59a95a9aae9b5938a4a05656d8eaf86867 1fd32cc6569abe814dc7771eea40a10f1770d2b5c70ad72f6999a061cc1223b1 71e3f5c369a0cdacf0e63f4b9ee08bd4d6759e354fe3f89064b19184ed9fb7a3 db319bdbe1ee6e66ad50c09f93e2f6685c7d154fa161420777909e4e1c331e11 a3b546ea9410bbfcf149fe50e9da59ee9eb7e609778bbc40d4681a308b255b34 b065e749321c2d0cb5b83a87155f862e5504e41eaf8d6827c422e4d93cdfd534 17568de398f2c39232b96662e7a09f02b4e5b890d3fe40966da8fec5dce6e28b" common=1699745881885903553 together="11.766s 12.174s" times="3.138s 3.66s 7.665s 7.852s 10.498s 10.794s 11.766s 11.776s 12.174s 12.656s 12.777s 19.339s" release=6 final=0.5 searchable=yes
  script 6 apps identity=2145c71186d04369f63aa679f4c5fcd44a5fd51b026bdb93b9cc3c54bec80505 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc apps=chat role=owner others="0f875b7506dfb9496d8fd5d33f1e3b59a95a9aae9b5938a4a05656d8eaf86867 1fd32cc6569abe814dc7771eea40a10f1770d2b5c70ad72f6999a061cc1223b1 71e3f5c369a0cdacf0e63f4b9ee08bd4d6759e354fe3f89064b19184ed9fb7a3 db319bdbe1ee6e66ad50c09f93e2f6685c7d154fa161420777909e4e1c331e11 a3b546ea9410bbfcf149fe50e9da59ee9eb7e609778bbc40d4681a308b255b34 b065e749321c2d0cb5b83a87155f862e5504e41eaf8d6827c422e4d93cdfd534 17568de398f2c39232b96662e7a09f02b4e5b890d3fe40966da8fec5dce6e28b" first=true agents=false byzantine=false canaries=no times="2.726s 10.077s 10.204s 10.874s 14.738s" deletes=0.23 final=0.5 trash=0.24 erases=0.15 photos=0.1 tokens=yes searchable=yes
  script 1 apps identity=a41dc796dc7d5e88a8227a7ac93a0a828e93c2079684712e9d2560022c710889 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc apps=chat role=member others="1fd32cc6569abe814dc7771eea40a10f1770d2b5c70ad72f6999a061cc1223b1 71e3f5c369a0cdacf0e63f4b9ee08bd4d6759e354fe3f89064b19184ed9fb7a3 db319bdbe1ee6e66ad50c09f93e2f6685c7d154fa161420777909e4e1c331e11 a3b546ea9410bbfcf149fe50e9da59ee9eb7e609778bbc40d4681a308b255b34 b065e749321c2d0cb5b83a87155f862e5504e41eaf8d6827c422e4d93cdfd534 17568de398f2c39232b96662e7a09f02b4e5b890d3fe40966da8fec5dce6e28b a320b9d07f3f748d62a461b846ef82b4c9b16c4538e130c6d37573d61421da5a" first=false agents=false byzantine=false canaries=no times="8.541s 13.465s 15.156s 17.227s 18.79s 19.492s" deletes=0.23 final=0.5 trash=0.24 erases=0.15 photos=0.1 tokens=yes searchable=yes
  script 4 apps identity=3d6f0be5e74f7c7c47d1e11f11110c40428ea2c65c990724d98d4420a4688df5 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc apps=chat role=member others="71e3f5c369a0cdacf0e63f4b9ee08bd4d6759e354fe3f89064b19184ed9fb7a3 db319bdbe1ee6e66ad50c09f93e2f6685c7d154fa161420777909e4e1c331e11 a3b546ea9410bbfcf149fe50e9da59ee9eb7e609778bbc40d4681a308b255b34 b065e749321c2d0cb5b83a87155f862e5504e41eaf8d6827c422e4d93cdfd534 17568de398f2c39232b96662e7a09f02b4e5b890d3fe40966da8fec5dce6e28b a320b9d07f3f748d62a461b846ef82b4c9b16c4538e130c6d37573d61421da5a 0f875b7506dfb9496d8fd5d33f1e3b59a95a9aae9b5938a4a05656d8eaf86867" first=false agents=false byzantine=false canaries=no times="8.206s 12.909s 13.782s 18.775s 18.814s" deletes=0.23 final=0.5 trash=0.24 erases=0.15 photos=0.1 tokens=yes searchable=yes
  script 5 apps identity=6fa58edf13c94ab8f646681e215df2d5afb8519199a893ae3f65d8d1f5493a42 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc apps=chat role=member others="db319bdbe1ee6e66ad50c09f93e2f6685c7d154fa161420777909e4e1c331e11 a3b546ea9410bbfcf149fe50e9da59ee9eb7e609778bbc40d4681a308b255b34 b065e749321c2d0cb5b83a87155f862e5504e41eaf8d6827c422e4d93cdfd534 17568de398f2c39232b96662e7a09f02b4e5b890d3fe40966da8fec5dce6e28b a320b9d07f3f748d62a461b846ef82b4c9b16c4538e130c6d37573d61421da5a 0f875b7506dfb9496d8fd5d33f1e3b59a95a9aae9b5938a4a05656d8eaf86867 1fd32cc6569abe814dc7771eea40a10f1770d2b5c70ad72f6999a061cc1223b1" first=false agents=false byzantine=false canaries=no times="3.784s 7.184s 15.912s 17.05s" deletes=0.23 final=0.5 trash=0.24 erases=0.15 photos=0.1 tokens=yes searchable=yes
  script 9 apps identity=0d53231e4ca7310529eb04c466d15f27a23ec10a855ab9234845bc181fd9617e space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc apps=chat role=member others="a3b546ea9410bbfcf149fe50e9da59ee9eb7e609778bbc40d4681a308b255b34 b065e749321c2d0cb5b83a87155f862e5504e41eaf8d6827c422e4d93cdfd534 17568de398f2c39232b96662e7a09f02b4e5b890d3fe40966da8fec5dce6e28b a320b9d07f3f748d62a461b846ef82b4c9b16c4538e130c6d37573d61421da5a 0f875b7506dfb9496d8fd5d33f1e3b59a95a9aae9b5938a4a05656d8eaf86867 1fd32cc6569abe814dc7771eea40a10f1770d2b5c70ad72f6999a061cc1223b1 71e3f5c369a0cdacf0e63f4b9ee08bd4d6759e354fe3f89064b19184ed9fb7a3" first=false agents=false byzantine=false canaries=no times="2.241s 6.802s 7.287s 9.204s 12.514s 13.427s 16.89s 17.389s 17.853s" deletes=0.23 final=0.5 trash=0.24 erases=0.15 photos=0.1 tokens=yes searchable=yes
  script 7 apps identity=69c3bddda8bb99defb592269430603ad539c4036973f6945c0aa88cf2452edc5 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc apps=chat role=member others="b065e749321c2d0cb5b83a87155f862e5504e41eaf8d6827c422e4d93cdfd534 17568de398f2c39232b96662e7a09f02b4e5b890d3fe40966da8fec5dce6e28b a320b9d07f3f748d62a461b846ef82b4c9b16c4538e130c6d37573d61421da5a 0f875b7506dfb9496d8fd5d33f1e3b59a95a9aae9b5938a4a05656d8eaf86867 1fd32cc6569abe814dc7771eea40a10f1770d2b5c70ad72f6999a061cc1223b1 71e3f5c369a0cdacf0e63f4b9ee08bd4d6759e354fe3f89064b19184ed9fb7a3 db319bdbe1ee6e66ad50c09f93e2f6685c7d154fa161420777909e4e1c331e11" first=false agents=false byzantine=false canaries=no times="3.319s 9s 10.116s 10.583s 12.66s 12.997s 16.513s" deletes=0.23 final=0.5 trash=0.24 erases=0.15 photos=0.1 tokens=yes searchable=yes
  script 8 apps identity=d785e56976437d32daf0302302e32ea2c189b64df48c89ded7eaf0e0f25422f0 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc apps=chat role=member others="17568de398f2c39232b96662e7a09f02b4e5b890d3fe40966da8fec5dce6e28b a320b9d07f3f748d62a461b846ef82b4c9b16c4538e130c6d37573d61421da5a 0f875b7506dfb9496d8fd5d33f1e3b59a95a9aae9b5938a4a05656d8eaf86867 1fd32cc6569abe814dc7771eea40a10f1770d2b5c70ad72f6999a061cc1223b1 71e3f5c369a0cdacf0e63f4b9ee08bd4d6759e354fe3f89064b19184ed9fb7a3 db319bdbe1ee6e66ad50c09f93e2f6685c7d154fa161420777909e4e1c331e11 a3b546ea9410bbfcf149fe50e9da59ee9eb7e609778bbc40d4681a308b255b34" first=false agents=false byzantine=false canaries=no times="5.405s 7.863s 8.758s 9.049s 10.567s 10.805s 14.586s" deletes=0.23 final=0.5 trash=0.24 erases=0.15 photos=0.1 tokens=yes searchable=yes
  script 2 apps identity=88b7d63b1ec54426c00c7bd54ca3e43b36f9aaa0c4283f3b9f78f66cff84e408 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc apps=chat role=member others="a320b9d07f3f748d62a461b846ef82b4c9b16c4538e130c6d37573d61421da5a 0f875b7506dfb9496d8fd5d33f1e3b59a95a9aae9b5938a4a05656d8eaf86867 1fd32cc6569abe814dc7771eea40a10f1770d2b5c70ad72f6999a061cc1223b1 71e3f5c369a0cdacf0e63f4b9ee08bd4d6759e354fe3f89064b19184ed9fb7a3 db319bdbe1ee6e66ad50c09f93e2f6685c7d154fa161420777909e4e1c331e11 a3b546ea9410bbfcf149fe50e9da59ee9eb7e609778bbc40d4681a308b255b34 b065e749321c2d0cb5b83a87155f862e5504e41eaf8d6827c422e4d93cdfd534" first=false agents=false byzantine=false canaries=no times="2.862s 6.123s 6.711s 16.452s" deletes=0.23 final=0.5 trash=0.24 erases=0.15 photos=0.1 tokens=yes searchable=yes
  script 6 typing identity=2145c71186d04369f63aa679f4c5fcd44a5fd51b026bdb93b9cc3c54bec80505 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc opens=1 marks=true times="2.467s 2.724s 2.932s 3.156s 10.91s 11.145s 11.299s 11.533s 11.822s 11.957s 12.073s 14.165s 14.278s 14.471s 14.513s 16.198s 16.329s 16.627s 16.806s 16.946s 17.135s 17.267s 17.437s" boundaries=true watch=true searchable=yes
  script 1 typing identity=a41dc796dc7d5e88a8227a7ac93a0a828e93c2079684712e9d2560022c710889 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc opens=0 marks=true times="5.463s 5.633s 5.836s 5.974s 6.166s 6.344s 6.445s 6.555s 8.224s 8.427s 15.193s 15.347s 19.747s 19.937s 20s" boundaries=true watch=true searchable=yes
  script 4 typing identity=3d6f0be5e74f7c7c47d1e11f11110c40428ea2c65c990724d98d4420a4688df5 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc opens=0 marks=true times="6.731s 13.682s 13.797s 17.35s 17.554s 17.684s 17.822s 17.957s 18.173s" boundaries=true watch=true searchable=yes
  script 5 typing identity=6fa58edf13c94ab8f646681e215df2d5afb8519199a893ae3f65d8d1f5493a42 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc opens=0 marks=true times="3.418s 3.605s 3.663s 3.854s 3.895s 3.961s 4.01s 4.142s 4.172s 4.34s 4.535s 4.746s 4.921s 5.072s 5.209s 5.21s 5.336s 5.485s 5.5s 5.599s 5.61s 5.882s 6.115s 6.273s 6.292s 6.47s 6.639s 6.803s 6.909s" boundaries=true watch=true searchable=yes
  script 9 typing identity=0d53231e4ca7310529eb04c466d15f27a23ec10a855ab9234845bc181fd9617e space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc opens=0 marks=true times="5.791s 6.067s 6.355s 7.254s 8.547s 9.074s 9.203s 9.39s 14.863s 15.022s 15.222s 15.343s 15.628s 15.739s" boundaries=true watch=true searchable=yes
  script 7 typing identity=69c3bddda8bb99defb592269430603ad539c4036973f6945c0aa88cf2452edc5 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc opens=0 marks=true times="11.322s 13.852s 13.996s 14.097s 14.347s 14.605s 14.729s 14.998s 15.225s" boundaries=true watch=true searchable=yes
  script 8 typing identity=d785e56976437d32daf0302302e32ea2c189b64df48c89ded7eaf0e0f25422f0 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc opens=0 marks=true times="3.548s 3.755s 4.032s 4.16s" boundaries=true watch=true searchable=yes
  script 2 typing identity=88b7d63b1ec54426c00c7bd54ca3e43b36f9aaa0c4283f3b9f78f66cff84e408 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc opens=0 marks=true times="4.006s 4.266s 4.464s 4.617s 8.238s 19.618s 19.802s 19.843s 19.965s 20s 20s 20s 20s 20s 20s 20s 20s 20s" boundaries=true watch=true searchable=yes
  script 6 races identity=2145c71186d04369f63aa679f4c5fcd44a5fd51b026bdb93b9cc3c54bec80505 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc release=6 within=5ms spare=16s peers="1 4 5 9 7 8 2" devices=10 times="2.424s 2.437s 4.096s 16.309s 19.03s" searchable=yes
  script 1 races identity=a41dc796dc7d5e88a8227a7ac93a0a828e93c2079684712e9d2560022c710889 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc release=6 within=5ms spare=16s peers="4 5 9 7 8 2 6" devices=10 times="3.98s 7.395s 11.401s 19.209s" searchable=yes
  script 4 races identity=3d6f0be5e74f7c7c47d1e11f11110c40428ea2c65c990724d98d4420a4688df5 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc release=6 within=5ms spare=16s peers="5 9 7 8 2 6 1" devices=10 times="5.151s 11.628s 14.832s" searchable=yes
  script 5 races identity=6fa58edf13c94ab8f646681e215df2d5afb8519199a893ae3f65d8d1f5493a42 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc release=6 within=5ms spare=16s peers="9 7 8 2 6 1 4" devices=10 times="9.547s 17.23s 18.178s" searchable=yes
  script 9 races identity=0d53231e4ca7310529eb04c466d15f27a23ec10a855ab9234845bc181fd9617e space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc release=6 within=5ms spare=16s peers="7 8 2 6 1 4 5" devices=10 times="13.866s 16.781s" searchable=yes
  script 7 races identity=69c3bddda8bb99defb592269430603ad539c4036973f6945c0aa88cf2452edc5 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc release=6 within=5ms spare=16s peers="8 2 6 1 4 5 9" devices=10 times="4.461s 7.546s 19.122s" searchable=yes
  script 8 races identity=d785e56976437d32daf0302302e32ea2c189b64df48c89ded7eaf0e0f25422f0 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc release=6 within=5ms spare=16s peers="2 6 1 4 5 9 7" devices=10 times="9.419s 14.192s 17.518s 17.959s 19.954s" searchable=yes
  script 2 races identity=88b7d63b1ec54426c00c7bd54ca3e43b36f9aaa0c4283f3b9f78f66cff84e408 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc release=6 within=5ms spare=16s peers="6 1 4 5 9 7 8" devices=10 times="5.791s 7.883s 9.191s 10.251s 11.781s" searchable=yes
  script 6 apps identity=2145c71186d04369f63aa679f4c5fcd44a5fd51b026bdb93b9cc3c54bec80505 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc apps=invitations role=owner others="" first=true agents=false byzantine=false canaries=no times="2.042s 2.651s 2.82s 2.88s 2.891s 3.487s 3.589s 3.615s 4.106s 4.484s 4.732s 5.106s 7.651s 7.939s 9.196s 9.915s 9.962s 11.275s 11.735s 11.819s 11.838s 12.296s 12.705s 13.022s 13.213s 13.439s 13.563s 13.671s 14.247s 14.32s 14.853s 16.014s 16.106s 16.281s 16.846s 16.881s 17.574s 17.625s 17.924s 18.5s 19.01s 19.88s" final=0.1 erases=0.14 searchable=yes
  script 1 broadcasts identity=a41dc796dc7d5e88a8227a7ac93a0a828e93c2079684712e9d2560022c710889 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc times="13.16s 13.583s 13.63s 13.912s 13.959s 14.1s 14.147s 14.335s 14.382s 14.476s 14.57s 14.899s 15.134s 15.322s 15.463s 15.651s 15.698s 15.886s 15.933s 16.074s 16.403s 16.591s 16.732s 16.92s 17.343s 17.531s" bytes=5263 searchable=yes
  script 4 broadcasts identity=3d6f0be5e74f7c7c47d1e11f11110c40428ea2c65c990724d98d4420a4688df5 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc times="13.113s 13.254s 13.348s 13.395s 13.442s 13.771s 13.818s 13.865s 14.053s 14.523s 14.711s 14.758s 14.946s 15.087s 15.792s 15.98s 16.262s 16.356s 16.45s 16.873s 17.061s 17.108s 17.202s" bytes=5263 searchable=yes
  script 5 broadcasts identity=6fa58edf13c94ab8f646681e215df2d5afb8519199a893ae3f65d8d1f5493a42 space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc times="13.536s 13.724s 14.194s 14.241s 14.429s 14.664s 14.993s 15.228s 15.275s 15.369s 15.51s 15.745s 16.027s 16.121s 16.168s 16.215s 16.779s 16.967s 17.39s 17.437s" bytes=5263 searchable=yes
  script 9 broadcasts identity=0d53231e4ca7310529eb04c466d15f27a23ec10a855ab9234845bc181fd9617e space=8765836178588d69563c13bfcbd59f1f7fabd21946d6aaf48abde9c3e859b9bc times="13.207s 13.301s 13.489s 13.677s 14.006s 14.288s 14.617s 14.805s 14.852s 15.04s 15.181s 15.416s 15.557s 15.604s 15.839s 16.309s 16.497s 16.544s 16.638s 16.685s 16.826s 17.014s 17.155s 17.249s 17.296s 17.484s" bytes=5263 searchable=yes
  fault torn-step 7.414605946s 15.871105946s hosts=1 restart=358.760508ms
  fault torn-step 9.576854272s 18.033354272s hosts=3 restart=191.01161ms
  fault torn-step 5.810116983s 14.266616983s hosts=4 restart=518.090186ms
  fault torn-step 10.404246593s 18.860746593s hosts=9 restart=64.03423ms
  fault full-disk 5s 19.879s hosts=3,6
  fault tab-crash 15.656201574s 15.728107461s hosts=1
  fault tab-crash 15.621066277s 15.699699688s hosts=4
  fault tab-crash 16.074977856s 16.187496257s hosts=5
  fault tab-crash 16.458183196s 16.817390651s hosts=6
  fault tab-crash 16.078364411s 16.198610785s hosts=9
  fault tab-crash 11.994810777s 12.231822103s hosts=1
  fault tab-crash 16.737139195s 16.892078862s hosts=1
  fault tab-crash 15.051362313s 15.254312369s hosts=4
  fault tab-crash 19.40875647s 19.544185923s hosts=4
  fault tab-crash 15.49540336s 15.680576528s hosts=5
  fault tab-crash 18.950943599s 19.108267753s hosts=5
  fault tab-crash 13.987332265s 14.163943356s hosts=9
  fault tab-crash 18.550683878s 18.71738229s hosts=9
  fault full-disk 13.733s 20s hosts=6 lasting on=6
# lgos-sim may replace this file unless you edit or rename it. Checksum: 29b9b120f176
