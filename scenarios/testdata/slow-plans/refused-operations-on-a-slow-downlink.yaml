# A misfit fills a downlink of 64 kbit/s with invalid operations. The host must count them as waste and disconnect it, or honest operations
# arrive late (delivery/timely-delivery).
lgos-sim-plan: 1
seed: 1196768989327748
nodes: 10
hosts: 2-8
device: ""
scenario:
  name: generated
  about: A misfit fills a slow downlink.
  nodes: 10
  duration: 20s
  sample: 5s
  network:
    kind: fixed
    latency: 143ms
    jitter: 0.32
    loss: 0.02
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
      device: fused
      index: true
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 64 kbit/s
      down: 64 kbit/s
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: movers
      count: 1
      all: true
      role: member
      device: laptop
    - name: rival
      count: 1
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      role: admin
      device: laptop
      liar:
        kind: misfit
        gap: 139ms
    - name: beacons
      count: 1
      all: true
      beacon: true
  node:
    kernel: 6
    gossip: 2.957s
    strategy: flood
    broadcast:
      timeout: 1.107s
      unbatched: true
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
      sealed: joined
      retention: 15s
plan: |
  calm 20s
  end 5m7.551s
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
  sample 3m20s
  sample 3m25s
  sample 3m30s
  sample 3m35s
  sample 3m40s
  sample 3m45s
  sample 3m50s
  sample 3m55s
  sample 4m0s
  sample 4m5s
  sample 4m10s
  sample 4m15s
  sample 4m20s
  sample 4m25s
  sample 4m30s
  sample 4m35s
  sample 4m40s
  sample 4m45s
  sample 4m50s
  sample 4m55s
  sample 5m0s
  sample 5m5s
  script 6 turnover identity=d3f2cf964e7e3f04dbefaa8dfd1fcbbfa7630b79a1a89e9f8014c275a5b650ca space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 role=owner others="46deb43ac54fae170bc17ab892543c01e095c313aaec4816cf57aa1c2f4f8523 9b733c96ec69e142eae818661e7fe9a538976d82346dc5044f2c0c67e2837f36 ce0a91c789c0bab0639ac3efc36464128cdce54ae9e97c64dde200f84459811e" moving=ce0a91c789c0bab0639ac3efc36464128cdce54ae9e97c64dde200f84459811e links="" device=false agents=true tokens=yes times="2.104s 2.123s 2.591s 2.702s 3.127s 3.809s 4.169s 4.285s 4.367s 4.438s 5.066s 5.249s 5.278s 7.053s 7.538s 7.851s 7.978s 8.433s 8.634s 9.391s 11.095s 11.121s 11.387s 11.388s 11.428s 11.697s 12.232s 12.457s 12.575s 12.65s 13.176s 13.978s 14.697s 14.798s 14.814s 14.832s 15.422s 15.998s 17.075s 18.284s 18.543s 18.645s 18.656s 19.145s 19.922s" final=1 leave=final searchable=yes
  script 5 turnover identity=ed07abb523d01f5d19cd1128d6211662164e5fa28c38f74d640b77ee4334e629 space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 role=member others="a05d59af8eec16576f055f9d8bc757c05962dfd2f8429129eea8ab117df686e6 46deb43ac54fae170bc17ab892543c01e095c313aaec4816cf57aa1c2f4f8523 ce0a91c789c0bab0639ac3efc36464128cdce54ae9e97c64dde200f84459811e" moving=ce0a91c789c0bab0639ac3efc36464128cdce54ae9e97c64dde200f84459811e links="" device=false agents=true tokens=yes times="2.353s 2.945s 3.216s 3.256s 3.556s 3.782s 3.856s 3.975s 6.031s 8.209s 8.386s 9.283s 9.781s 9.906s 11.199s 11.397s 11.628s 11.695s 11.768s 11.773s 12.209s 12.303s 12.827s 13.443s 13.733s 14.05s 15.16s 16.241s 16.35s 17.053s 17.835s 18.208s 18.225s 18.498s 19.654s 19.769s" final=1 leave=final searchable=yes
  script 8 turnover identity=100df9a4177721ecf92967d435ba2436470d43a53306d675c1b43071a1a1ccc1 space=05dc09c3c51c53a6f26265dc2048bfd985d3d4aac1ec5099e967b7256c978362 role=member others="a05d59af8eec16576f055f9d8bc757c05962dfd2f8429129eea8ab117df686e6 46deb43ac54fae170bc17ab892543c01e095c313aaec4816cf57aa1c2f4f8523 9b733c96ec69e142eae818661e7fe9a538976d82346dc5044f2c0c67e2837f36" moving=ce0a91c789c0bab0639ac3efc36464128cdce54ae9e97c64dde200f84459811e links="" device=false agents=true tokens=yes times="2.848s 3.021s 3.535s 4.868s 5.009s 5.115s 5.205s 6.051s 6.582s 6.754s 6.819s 7.678s 7.934s 8.684s 9.981s 10.123s 10.381s 10.932s 11.024s 11.092s 12.174s 12.669s 14.576s 15.253s 15.489s 16.04s 16.344s 16.804s 17.027s 17.305s 18.246s 18.785s 18.893s 19.086s 19.21s 19.549s 19.55s" final=1 leave=final searchable=yes
