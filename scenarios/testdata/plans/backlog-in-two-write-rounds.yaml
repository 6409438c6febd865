# A backlog of 380 kB waits for an uplink of 256 kbit/s, and its author may run only two write rounds at once. Those must carry enough
# to keep the link busy, or neighbours pull further copies and the last ones arrive late (delivery/timely-delivery).
lgos-sim-plan: 1
seed: 2512349757465419
nodes: 6
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with delivery/timely-delivery: operation fca53b320e48 (graph.edit), authored at 17.334s by host 4, reached host 6 late (want by 1m48.404444383s, got 1m48.4289181s) (and 34 more)"
  nodes: 6
  duration: 20s
  sample: 10s
  network:
    kind: fixed
    latency: 168ms
    jitter: 0.21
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
      count: 1
      all: true
      role: member
      device: phone
      index: true
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 256 kbit/s
      down: 512 kbit/s
    - name: beacons
      count: 3
      all: true
      beacon: true
  node:
    kernel: 6
    gossip: 2.553s
    page: 23
    limits:
      reconcile_wanted: 1
      replica_debts: 1
      quorum_writes: 2
    membership:
      passive: 26
      cycle: 5.863s
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes delivery fail
    - checker: delivery
      why: shrunk to what makes delivery fail
    - checker: linearizability
      why: shrunk to what makes delivery fail
    - checker: gone
      why: shrunk to what makes delivery fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 3
  charters:
    - space: project
      sealed: joined
      retention: 10m0s
plan: |
  calm 20s
  end 2m28.76772s
  sample 10s
  sample 20s
  sample 30s
  sample 40s
  sample 50s
  sample 1m0s
  sample 1m10s
  sample 1m20s
  sample 1m30s
  sample 1m40s
  sample 1m50s
  sample 2m0s
  sample 2m10s
  sample 2m20s
  script 6 focus identity=2e4c2a9517fbb4b48534ca49c337b74263223bb6ed6f80b38488409d949da0d6 space=ce91079af37196ba31798b29f5047db3dbbd2987d7b86a47692161470bea65eb subjects=register users="f8d2ccfa4f0e0ec4ab595adff78b2a078c37c8b45fac0269562a3da3b5068b61 062adcb0cfef3a4864c373b2ccd98a062c2600705d5f774038f26ea2e2d796e3 6eb603c1b10c315939b2d3e8a7023be7e9df289606a5e255d209b4eefd25b5ad" taste=257353441165770611 role=owner release=6 first=yes device=yes canaries=yes final=1 views=11.507s times="300ms 2.957s 9.379s 10.549s 13.559s 16.767s" searchable=yes
  script 1 focus identity=63e2b69525eb457e425b6c5aecbb8882dece421cf1b2ea8e1d1c34fb276faa40 space=ce91079af37196ba31798b29f5047db3dbbd2987d7b86a47692161470bea65eb subjects=register users="f8d2ccfa4f0e0ec4ab595adff78b2a078c37c8b45fac0269562a3da3b5068b61 062adcb0cfef3a4864c373b2ccd98a062c2600705d5f774038f26ea2e2d796e3 6eb603c1b10c315939b2d3e8a7023be7e9df289606a5e255d209b4eefd25b5ad" taste=257353441165770611 role=member release=6 device=yes canaries=yes final=1 views=11.286s times="3.697s 7.689s 14.523s 19.777s" searchable=yes
  script 4 focus identity=09dfb47bf041734c55f604c638285bab90329605ddf4dc54ece8ce3faca81ccf space=ce91079af37196ba31798b29f5047db3dbbd2987d7b86a47692161470bea65eb subjects=register users="f8d2ccfa4f0e0ec4ab595adff78b2a078c37c8b45fac0269562a3da3b5068b61 062adcb0cfef3a4864c373b2ccd98a062c2600705d5f774038f26ea2e2d796e3 6eb603c1b10c315939b2d3e8a7023be7e9df289606a5e255d209b4eefd25b5ad" taste=257353441165770611 role=member release=6 device=yes canaries=yes final=1 views=9.776s times="2.769s 5.351s 7.829s 8.936s 9.293s 19.715s" searchable=yes
  script 4 broadcasts identity=09dfb47bf041734c55f604c638285bab90329605ddf4dc54ece8ce3faca81ccf space=ce91079af37196ba31798b29f5047db3dbbd2987d7b86a47692161470bea65eb times="13.042s 13.1s 13.158s 13.216s 13.274s 13.332s 13.39s 13.448s 13.506s 13.564s 13.622s 13.68s 13.97s 14.028s 14.086s 14.144s 14.202s 14.26s 14.318s 14.376s 14.434s 14.492s 14.55s 14.608s 14.666s 14.724s 14.782s 14.84s 14.898s 14.956s 15.246s 15.304s 15.362s 15.42s 15.478s 15.536s 15.594s 15.652s 15.71s 15.768s 15.826s 16.348s 16.406s 16.464s 16.522s 16.58s 16.638s 16.696s 16.754s 16.812s 16.87s 16.928s 16.986s 17.044s 17.102s 17.16s 17.218s 17.276s 17.334s 17.392s 17.45s 17.508s 17.566s 17.624s 17.682s" bytes=5530 searchable=yes
  script 6 apps identity=2e4c2a9517fbb4b48534ca49c337b74263223bb6ed6f80b38488409d949da0d6 space=ce91079af37196ba31798b29f5047db3dbbd2987d7b86a47692161470bea65eb apps=chat role=owner others=6eb603c1b10c315939b2d3e8a7023be7e9df289606a5e255d209b4eefd25b5ad first=true agents=false byzantine=false canaries=yes times="6.597s 8.677s 8.764s 10.687s 12.943s 16.227s 16.796s 16.827s 17.354s 18.89s" final=1 photos=0.5 tokens=yes searchable=yes
  script 4 apps identity=09dfb47bf041734c55f604c638285bab90329605ddf4dc54ece8ce3faca81ccf space=ce91079af37196ba31798b29f5047db3dbbd2987d7b86a47692161470bea65eb apps=chat role=member others=f8d2ccfa4f0e0ec4ab595adff78b2a078c37c8b45fac0269562a3da3b5068b61 first=false agents=false byzantine=false canaries=yes times="2.596s 4.114s 4.45s 8.058s 12.49s 13.477s 14.972s 17.383s 17.875s 18.682s" final=1 photos=0.5 tokens=yes searchable=yes
  fault restored-disk 17.905189004s 17.990084383s hosts=3 backup=6.23s
  fault partition 7.013s 9.476s from=1-3,5 to=4,6
  fault tab-crash 10.617850966s 11.008553171s hosts=1
  fault offline 13.042s 17.755s from=4 to=1-6
