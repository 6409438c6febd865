# A worker cannot refuse a user whose revocation may itself be invalidated or overtaken by a grant.
lgos-sim-plan: 1
seed: 3962564925506624
nodes: 12
device: ""
scenario:
  name: generated
  nodes: 12
  duration: 50s
  sample: 12.5s
  network:
    kind: regions
    jitter: 0.4
    loss: 0.02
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
      device: fused
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: rival
      count: 1
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      liar:
        kind: divider
      signaling: true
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
      why: shrunk to what makes compute fail
    - checker: kept
      why: shrunk to what makes compute fail
    - checker: gone
      why: shrunk to what makes compute fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  charters:
    - space: project
      retention: 2m0s
plan: |
  calm 50s
  end 3m25.3764s
  sample 12.5s
  sample 25s
  sample 37.5s
  sample 50s
  sample 1m2.5s
  sample 1m15s
  sample 1m27.5s
  sample 1m40s
  sample 1m52.5s
  sample 2m5s
  sample 2m17.5s
  sample 2m30s
  sample 2m42.5s
  sample 2m55s
  sample 3m7.5s
  sample 3m20s
  script 5 tasks identity=26d20b3a5e1bbdc736197405e076de38faaf512bb4432eaee8ec63380812b64d space=b7ccf7003e708318ad8b5710121a351ee0a380113f090a44e679091d9664cfb4 role=worker validator=yes times=1.603s searchable=yes
  script 1 tasks identity=089a7a060aca77d156780c732742bbd0d085941f6a8152ebc0a93a917f72370a space=b7ccf7003e708318ad8b5710121a351ee0a380113f090a44e679091d9664cfb4 role=worker share=36 times=1.232s searchable=yes
  script 2 tasks identity=4b82c06d32ef93b63191ade52a82e5c1287928ccecd50d4c951370c97bcbb92e space=b7ccf7003e708318ad8b5710121a351ee0a380113f090a44e679091d9664cfb4 role=worker share=36 times=2.051s searchable=yes
  script 4 tasks identity=a7b3308e1ce568ae8eb13be2556b7b534174ff3040fe7139e0076688d6b27bd7 space=b7ccf7003e708318ad8b5710121a351ee0a380113f090a44e679091d9664cfb4 role=worker share=36 times=2.564s searchable=yes
  script 9 tasks identity=41f4e1e85950793ed41cc9c1953528ebe5e3afd941bb0e3d7f9e216127bc9742 space=b7ccf7003e708318ad8b5710121a351ee0a380113f090a44e679091d9664cfb4 role=worker share=36 times=1.467s searchable=yes
  script 6 tasks identity=d32393e02b9cb9fe812e38e4cc510eab8d5aa6722538a5d39158b9bd18ea6e80 space=b7ccf7003e708318ad8b5710121a351ee0a380113f090a44e679091d9664cfb4 role=requester seed=3a0f277c89af5edf kernels=cosine.topk size=16 verify="adaptive quorum" quorum=3 priorities=9 deadline=60000 times="6.349s 6.548s 6.592s 8.376s 8.63s 8.723s 9.509s 9.688s 10.157s 11.091s 11.117s 11.147s 13.25s 15.254s 16.093s 16.316s 16.33s 17.559s 19.221s 19.868s 19.89s 20.547s 20.887s 20.889s 21.49s 21.553s 22.167s 23.078s 24.501s 26.991s 29.144s 29.537s 29.917s 30.102s 32.835s 33.204s 33.241s 33.767s 33.817s 33.883s 35.686s 35.878s 37.249s 37.363s 38.122s 38.567s 39.02s 39.105s 40.512s 40.804s 42.566s 44.493s 44.983s 45.215s" searchable=yes
  script 6 membership identity=d32393e02b9cb9fe812e38e4cc510eab8d5aa6722538a5d39158b9bd18ea6e80 space=b7ccf7003e708318ad8b5710121a351ee0a380113f090a44e679091d9664cfb4 do=appoint whom=08abcad8160f1b09793847a1d563585bd6ef19f165c51ca382968b4c8f3a2858 times="14.597s 15.297s 15.997s 16.697s 17.397s 18.097s" searchable=yes
  script 6 membership identity=d32393e02b9cb9fe812e38e4cc510eab8d5aa6722538a5d39158b9bd18ea6e80 space=b7ccf7003e708318ad8b5710121a351ee0a380113f090a44e679091d9664cfb4 do=appoint whom=114ec3ad70e54081065f6aa8afc294499beed026bd4c0485fd38bbec13948e7b times="8.25s 8.95s 9.65s 10.35s 11.05s 11.75s" searchable=yes
  script 6 membership identity=d32393e02b9cb9fe812e38e4cc510eab8d5aa6722538a5d39158b9bd18ea6e80 space=b7ccf7003e708318ad8b5710121a351ee0a380113f090a44e679091d9664cfb4 do=appoint whom=2848b009fb3f6616654f6cac35e95bcb80a4cd21689e41a293795bed89f8f39a times="7.219s 7.919s 8.619s 9.319s 10.019s 10.719s" searchable=yes
  script 6 membership identity=d32393e02b9cb9fe812e38e4cc510eab8d5aa6722538a5d39158b9bd18ea6e80 space=b7ccf7003e708318ad8b5710121a351ee0a380113f090a44e679091d9664cfb4 do=appoint whom=82e826cf49c70db62748465c08c99c2315a57e8874e3bce1179bae5c1bd88d73 times="9.986s 10.686s 11.386s 12.086s 12.786s 13.486s" searchable=yes
  script 6 membership identity=d32393e02b9cb9fe812e38e4cc510eab8d5aa6722538a5d39158b9bd18ea6e80 space=b7ccf7003e708318ad8b5710121a351ee0a380113f090a44e679091d9664cfb4 do=resign whom=5f9be5570cd3f02f52bda05bced00d9a0a8e88017b7a2d700e310d3001521e9d times="40.09s 40.79s 41.49s 42.19s 42.89s 43.59s" searchable=yes
