# A member with a delegate is removed and readmitted. Meanwhile another edits an earlier version of a text, from before the removal,
# under a key that the delegate rightly lacks (confidentiality/key-delivery).
lgos-sim-plan: 1
seed: 1691718463392719
nodes: 9
device: ""
scenario:
  name: generated
  about: A delegate misses a key.
  nodes: 9
  duration: 4m2.018s
  sample: 5.5s
  network:
    kind: regions
    jitter: 0.37
    loss: 0.02
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
    nat:
      full_cone: 0.5
      restricted: 0.5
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
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 256 kbit/s
      down: 1 Mbit/s
    - name: phones
      count: 1
      all: true
      device: laptop
    - name: leavers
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
    strategy: gossipsub
    broadcast:
      timeout: 1.036s
      batch: 128ms
      no_idontwant: true
    page: 23
  durable: 1e-12
  waive:
    - checker: confidentiality
      why: shrunk to what makes confidentiality fail
    - checker: compute
      why: shrunk to what makes confidentiality fail
    - checker: linearizability
      why: shrunk to what makes confidentiality fail
    - checker: kept
      why: shrunk to what makes confidentiality fail
    - checker: secret
      why: shrunk to what makes confidentiality fail
    - checker: gone
      why: shrunk to what makes confidentiality fail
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
      retention: 15s
plan: |
  calm 22.915s
  end 5m31.60916s
  sample 5.5s
  sample 11s
  sample 16.899s
  sample 17.415s
  sample 22.915s
  sample 28.415s
  sample 33.915s
  sample 39.415s
  sample 44.915s
  sample 50.415s
  sample 55.915s
  sample 1m1.415s
  sample 1m6.915s
  sample 1m12.415s
  sample 1m17.915s
  sample 1m23.415s
  sample 1m28.915s
  sample 1m34.415s
  sample 1m39.915s
  sample 1m45.415s
  sample 1m50.915s
  sample 1m56.415s
  sample 2m1.915s
  sample 2m7.415s
  sample 2m12.915s
  sample 2m18.415s
  sample 2m23.915s
  sample 2m29.415s
  sample 2m34.915s
  sample 2m40.415s
  sample 2m45.915s
  sample 2m51.415s
  sample 2m56.915s
  sample 3m2.415s
  sample 3m7.915s
  sample 3m13.415s
  sample 3m18.915s
  sample 3m24.415s
  sample 3m29.915s
  sample 3m35.415s
  sample 3m40.915s
  sample 3m46.415s
  sample 3m51.915s
  sample 3m57.415s
  sample 4m2.915s
  sample 4m8.415s
  sample 4m13.915s
  sample 4m19.415s
  sample 4m24.915s
  sample 4m30.415s
  sample 4m35.915s
  sample 4m41.415s
  sample 4m46.915s
  sample 4m52.415s
  sample 4m57.915s
  sample 5m3.415s
  sample 5m8.915s
  sample 5m14.415s
  sample 5m19.915s
  sample 5m25.415s
  sample 5m30.915s
  script 9 graph identity=ef6e4f5d854a3110b75a56f96d4a1b7084bf344ec9692eb4dfc597c9dcdacc81 space=c9b4fe42fa9a476b2494bb4563a05cf262f11792fe2d0ed09dbf23d30a62cb3e times="3.817s 7.615s 10.217s 10.769s 13.187s 13.353s 14.58s 14.86s 19.291s 20.863s" drafts=0.51 canaries=yes searchable=yes
  script 2 graph identity=35ce429b722fb09e33be83d1c90943b6843d37e6ecbfb211f84031f1f4b4df9b space=c9b4fe42fa9a476b2494bb4563a05cf262f11792fe2d0ed09dbf23d30a62cb3e times="2.74s 4.123s 4.238s 5.271s 5.4s 5.488s 5.99s 7.081s 8.197s 9.306s 10.014s 10.888s 12.142s 14.84s 16.907s 18.232s 20.945s 22.39s" drafts=0.51 canaries=yes searchable=yes
  script 8 graph identity=4262b001756fbddc503052392236c78f2d1defcb1843f28ad83dca3985654819 space=c9b4fe42fa9a476b2494bb4563a05cf262f11792fe2d0ed09dbf23d30a62cb3e times="4.318s 4.663s 7.62s 7.72s 9.822s 13.307s 13.737s 17.701s 18.305s 19.515s 20.203s 21.113s 21.485s 22.517s" drafts=0.51 canaries=yes searchable=yes
  script 1 graph identity=5bae1d151f52818f1a7abdb04ee7a945cf2cb8a07f584e86f48d29278355fc15 space=c9b4fe42fa9a476b2494bb4563a05cf262f11792fe2d0ed09dbf23d30a62cb3e times="3.344s 3.621s 4.195s 6.448s 11.094s 12.624s 12.688s 13.22s 13.347s 14.118s 14.708s 18.988s 22.541s" drafts=0.51 canaries=yes searchable=yes
  script 4 graph identity=5650a4a37606d6a807ec0d95504b107262d2a424c36c15c09d3b5612748447e9 space=c9b4fe42fa9a476b2494bb4563a05cf262f11792fe2d0ed09dbf23d30a62cb3e times="2.405s 2.856s 2.936s 2.964s 3.093s 6.081s 6.469s 9.465s 9.902s 11.646s 12.863s 14.022s 15.899s 18.822s 20.005s 20.243s 21.782s 22.131s" drafts=0.51 canaries=yes searchable=yes
  script 6 graph identity=28a1691ef0c8eaec1cd115dcef2987f16dd1e30b2e62e0fadf2b6d50b4a3a1d1 space=c9b4fe42fa9a476b2494bb4563a05cf262f11792fe2d0ed09dbf23d30a62cb3e times="2.883s 3.155s 3.515s 5.359s 5.527s 6.976s 7.392s 10.996s 11.811s 12.306s 14.751s 17.758s 18.335s 21.836s 21.893s" drafts=0.51 canaries=yes searchable=yes
  script 6 membership identity=28a1691ef0c8eaec1cd115dcef2987f16dd1e30b2e62e0fadf2b6d50b4a3a1d1 space=c9b4fe42fa9a476b2494bb4563a05cf262f11792fe2d0ed09dbf23d30a62cb3e do=offer whom=1ca409bac6945c6235dc9f140a0e9357cdd803786b5ff8209e076eb537d8198f times="5.818s 6.518s 7.218s 7.918s 8.618s 9.318s" searchable=yes
  script 4 membership identity=5650a4a37606d6a807ec0d95504b107262d2a424c36c15c09d3b5612748447e9 space=c9b4fe42fa9a476b2494bb4563a05cf262f11792fe2d0ed09dbf23d30a62cb3e do=accept whom=35ad81447c90e77cd117b275be32095961852780eb1931602c67759e93b5221e times="6.168s 6.868s 7.568s 8.268s 8.968s 9.668s" searchable=yes
  script 9 membership identity=ef6e4f5d854a3110b75a56f96d4a1b7084bf344ec9692eb4dfc597c9dcdacc81 space=c9b4fe42fa9a476b2494bb4563a05cf262f11792fe2d0ed09dbf23d30a62cb3e do=revoke whom=35ad81447c90e77cd117b275be32095961852780eb1931602c67759e93b5221e times="12.484s 13.184s 13.884s 14.584s 15.284s 16.899s" searchable=yes
  script 9 membership identity=ef6e4f5d854a3110b75a56f96d4a1b7084bf344ec9692eb4dfc597c9dcdacc81 space=c9b4fe42fa9a476b2494bb4563a05cf262f11792fe2d0ed09dbf23d30a62cb3e do=readmit whom=35ad81447c90e77cd117b275be32095961852780eb1931602c67759e93b5221e times="14.025s 14.725s 15.425s 17.04s 17.74s 18.44s" searchable=yes
  script 9 races identity=ef6e4f5d854a3110b75a56f96d4a1b7084bf344ec9692eb4dfc597c9dcdacc81 space=c9b4fe42fa9a476b2494bb4563a05cf262f11792fe2d0ed09dbf23d30a62cb3e release=6 within=100ms spare=18.515s peers="2 8 1 4 6" devices="" times="5.997s 8.186s 8.675s 12.423s 14.494s" searchable=yes
  script 2 races identity=35ce429b722fb09e33be83d1c90943b6843d37e6ecbfb211f84031f1f4b4df9b space=c9b4fe42fa9a476b2494bb4563a05cf262f11792fe2d0ed09dbf23d30a62cb3e release=6 within=100ms spare=18.515s peers="8 1 4 6 9" devices="" times="7.551s 12.214s 19.961s" searchable=yes
  script 8 races identity=4262b001756fbddc503052392236c78f2d1defcb1843f28ad83dca3985654819 space=c9b4fe42fa9a476b2494bb4563a05cf262f11792fe2d0ed09dbf23d30a62cb3e release=6 within=100ms spare=18.515s peers="1 4 6 9 2" devices="" times="6.803s 11.377s 17.654s 18.067s 22.706s" searchable=yes
  script 1 races identity=5bae1d151f52818f1a7abdb04ee7a945cf2cb8a07f584e86f48d29278355fc15 space=c9b4fe42fa9a476b2494bb4563a05cf262f11792fe2d0ed09dbf23d30a62cb3e release=6 within=100ms spare=18.515s peers="4 6 9 2 8" devices="" times="9.929s 10.312s 15.6s 18.852s" searchable=yes
  script 4 races identity=5650a4a37606d6a807ec0d95504b107262d2a424c36c15c09d3b5612748447e9 space=c9b4fe42fa9a476b2494bb4563a05cf262f11792fe2d0ed09dbf23d30a62cb3e release=6 within=100ms spare=18.515s peers="6 9 2 8 1" devices="" times="10.668s 14.469s 17.743s" searchable=yes
  script 6 races identity=28a1691ef0c8eaec1cd115dcef2987f16dd1e30b2e62e0fadf2b6d50b4a3a1d1 space=c9b4fe42fa9a476b2494bb4563a05cf262f11792fe2d0ed09dbf23d30a62cb3e release=6 within=100ms spare=18.515s peers="9 2 8 1 4" devices="" times="3.678s 7.997s 22.194s" searchable=yes
  script 2 broadcasts identity=35ce429b722fb09e33be83d1c90943b6843d37e6ecbfb211f84031f1f4b4df9b space=c9b4fe42fa9a476b2494bb4563a05cf262f11792fe2d0ed09dbf23d30a62cb3e times="8.209s 8.599s 8.989s 9.769s 10.159s 10.354s 10.549s 10.744s 11.134s 11.329s 11.524s 11.914s 12.109s 12.304s 13.279s 13.474s 13.669s 14.059s 14.449s 14.644s 14.839s 15.034s 15.424s 15.619s 17.314s 17.704s 17.899s 18.289s 18.679s 19.264s 19.654s 20.044s 20.434s 20.629s" bytes=8196 searchable=yes
  script 8 broadcasts identity=4262b001756fbddc503052392236c78f2d1defcb1843f28ad83dca3985654819 space=c9b4fe42fa9a476b2494bb4563a05cf262f11792fe2d0ed09dbf23d30a62cb3e times="8.014s 8.404s 8.794s 9.184s 9.379s 9.574s 9.964s 10.939s 11.719s 12.499s 12.694s 12.889s 13.084s 13.864s 14.254s 15.229s 15.814s 16.924s 17.119s 17.509s 18.094s 18.484s 18.874s 19.069s 19.459s 19.849s 20.239s" bytes=8196 searchable=yes
  fault power-loss 2.866s 19.395s hosts=5 after committed nth=1 on=5 for=461.589832ms
