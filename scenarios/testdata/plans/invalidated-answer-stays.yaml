# An answer is invalidated, and its assignment deleted. It must leave view_invalidated and every disk after
# the retention, without any excuse.
lgos-sim-plan: 1
seed: 3572137633621985
nodes: 6
device: ""
scenario:
  name: generated
  about: An invalidated answer is erased.
  nodes: 6
  duration: 25s
  sample: 6.25s
  network:
    kind: fixed
    latency: 50ms
    jitter: 0.33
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
      device: fused
    - name: movers
      count: 1
      all: true
      role: member
      device: laptop
    - name: phones
      count: 1
      all: true
      device: laptop
    - name: beacons
      count: 1
      all: true
      beacon: true
  node:
    kernel: 6
    strategy: flood
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes gone fail
    - checker: linearizability
      why: shrunk to what makes gone fail
  tail: 3m0s
  durable_why: the plan was shrunk for another failure
  no_excuse:
    - gone/invalidated
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      resolver: power
      delegation: true
      sealed: joined
      retention: 15s
plan: |
  calm 25s
  end 3m25s
  sample 6.25s
  sample 12.5s
  sample 18.75s
  sample 25s
  sample 31.25s
  sample 37.5s
  sample 43.75s
  sample 50s
  sample 56.25s
  sample 1m2.5s
  sample 1m8.75s
  sample 1m15s
  sample 1m21.25s
  sample 1m27.5s
  sample 1m33.75s
  sample 1m42.924s
  sample 1m49.174s
  sample 2m1.674s
  sample 2m26.674s
  sample 3m16.674s
  script 2 turnover identity=44530a788b42bd8b06f16db3bc9efd9beb29e35d9d163464bdb7aee7758e4ace space=7c581c4173918ec25c3d36d19aa79ce3c44a9f083b2d7ff5db4697c16bd05426 role=owner others="1c26243aff2f00bde75a957117fc7b10c2b9ee10c974b8905e3753e32bc6092e 8ff4111253090a644282e5bb2c6c5655fe283b9b0e78eedcef56e9093dd1666d d3f084d9200ef9c01e300d9a1984322a76d9c4a3cf11507411a0cffc0f1b77bd" moving=d3f084d9200ef9c01e300d9a1984322a76d9c4a3cf11507411a0cffc0f1b77bd links="" device=false agents=false tokens=yes times="9.354s 9.603s 10.163s 10.746s 10.891s 18.725s 19.601s 19.882s 20.045s 20.945s 22.702s 23.644s 23.683s" final=0.1
  script 1 turnover identity=598c2a6eaf1a9a84c165e9da54ccbcdf7075f9f549ecc1f23d0299f83fb5f629 space=7c581c4173918ec25c3d36d19aa79ce3c44a9f083b2d7ff5db4697c16bd05426 role=member others="4d532a5f7e6e41b79119bffe45acc0b7978bdb8723f0186ecc6118205b96a50e 8ff4111253090a644282e5bb2c6c5655fe283b9b0e78eedcef56e9093dd1666d d3f084d9200ef9c01e300d9a1984322a76d9c4a3cf11507411a0cffc0f1b77bd" moving=d3f084d9200ef9c01e300d9a1984322a76d9c4a3cf11507411a0cffc0f1b77bd links=e75036bb91e6f8090ad00c51f84b7de9226c5777b9b6acc484dbee1afe84c2b7 device=false agents=false tokens=yes times="3.723s 4.655s 4.681s 20.753s 22.139s 22.215s 23.432s" final=0.1
  script 4 turnover identity=ab2146ab1e3b3e3329b315549cd51d81e50e77e3ae03a64cab75fd410d5eaa81 space=7c581c4173918ec25c3d36d19aa79ce3c44a9f083b2d7ff5db4697c16bd05426 role=member others="4d532a5f7e6e41b79119bffe45acc0b7978bdb8723f0186ecc6118205b96a50e 1c26243aff2f00bde75a957117fc7b10c2b9ee10c974b8905e3753e32bc6092e 8ff4111253090a644282e5bb2c6c5655fe283b9b0e78eedcef56e9093dd1666d" moving=d3f084d9200ef9c01e300d9a1984322a76d9c4a3cf11507411a0cffc0f1b77bd links="" device=false agents=false tokens=yes times="2.151s 3.244s 5.314s 5.495s 7.081s 7.415s 10.336s 20.729s 20.962s 21.738s 22.316s 24.617s" final=0.1
  script 1 races identity=598c2a6eaf1a9a84c165e9da54ccbcdf7075f9f549ecc1f23d0299f83fb5f629 space=7c581c4173918ec25c3d36d19aa79ce3c44a9f083b2d7ff5db4697c16bd05426 release=6 within=5ms spare=20s peers="3 2" devices="" times="2.421s 6.726s 10.481s 11.676s 14.918s 17.755s"
  fault partition 5.249s 14s from=2-3,5-6 to=1,4
