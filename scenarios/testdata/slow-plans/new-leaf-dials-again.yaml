# A slow host becomes a leaf with offers waiting, and at once dials the peers again that it has dismissed. The new connections
# keep its uplink full for another minute (delivery/timely-delivery).
lgos-sim-plan: 1
seed: 2
luck: 23
nodes: 14
device: cpu
scenario:
  name: jammed-leaf
  about: A slow host returns from an outage with photos to store, and a backlog in each direction.
  nodes: 14
  duration: 20s
  sample: 3.333333333s
  network:
    kind: regions
    jitter: 0.2
    bandwidth: true
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
    granularity: packets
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
      count: 1
      all: true
      role: member
      device: laptop
      up: 128 kbit/s
      down: 1 Mbit/s
  work:
    - kind: broadcasts
      groups:
        - people
      operations: 70
      begin: 6.64s
      every: 138ms
      bytes: 2000
    - kind: apps
      groups:
        - owners
        - travellers
      apps:
        - chat
      operations: 70
      photos: 0.6
  faults:
    - kind: offline
      groups:
        - travellers
      begin: 6.64s
      end: 18.52s
  node:
    kernel: 6
plan: |
  calm 20s
  end 3m23.618s
  sample 3.333333333s
  sample 6.666666666s
  sample 9.999999999s
  sample 13.333333332s
  sample 16.666666665s
  sample 19.999999998s
  sample 23.333333331s
  sample 26.666666664s
  sample 29.999999997s
  sample 33.33333333s
  sample 36.666666663s
  sample 39.999999996s
  sample 43.333333329s
  sample 46.666666662s
  sample 49.999999995s
  sample 53.333333328s
  sample 56.666666661s
  sample 59.999999994s
  sample 1m3.333333327s
  sample 1m6.66666666s
  sample 1m9.999999993s
  sample 1m13.333333326s
  sample 1m16.666666659s
  sample 1m19.999999992s
  sample 1m23.333333325s
  sample 1m26.666666658s
  sample 1m29.999999991s
  sample 1m33.333333324s
  sample 1m36.666666657s
  sample 1m39.99999999s
  sample 1m43.333333323s
  sample 1m46.666666656s
  sample 1m49.999999989s
  sample 1m53.333333322s
  sample 1m56.666666655s
  sample 1m59.999999988s
  sample 2m3.333333321s
  sample 2m6.666666654s
  sample 2m9.999999987s
  sample 2m13.33333332s
  sample 2m16.666666653s
  sample 2m19.999999986s
  sample 2m23.333333319s
  sample 2m26.666666652s
  sample 2m29.999999985s
  sample 2m33.333333318s
  sample 2m36.666666651s
  sample 2m39.999999984s
  sample 2m43.333333317s
  sample 2m46.66666665s
  sample 2m49.999999983s
  sample 2m53.333333316s
  sample 2m56.666666649s
  sample 2m59.999999982s
  sample 3m3.333333315s
  sample 3m6.666666648s
  sample 3m9.999999981s
  sample 3m13.333333314s
  sample 3m16.666666647s
  sample 3m19.99999998s
  script 1 broadcasts identity=a8aa0ad50ad6375375c3777caec4917f5659e735a19ccbb93bec816fc0faeabc space=857c4220e959512eb65f590934138a7172582e2265949746012418c67280c1de times="6.778s 9.952s 10.228s 15.196s 15.886s" bytes=2000
  script 2 broadcasts identity=4ed3782e70afdc4f958c537cb42e632733b8ca23da65098ca37bebab6d678d82 space=857c4220e959512eb65f590934138a7172582e2265949746012418c67280c1de times="8.296s 8.572s 11.194s 12.16s 12.712s 14.782s 15.058s 16.162s" bytes=2000
  script 4 broadcasts identity=bad38856f3a20007463ee775f1acfb23d113e61e2f7d1336f291fc112f23bcdb space=857c4220e959512eb65f590934138a7172582e2265949746012418c67280c1de times="7.468s 8.848s 9.676s 11.056s 13.402s 13.678s" bytes=2000
  script 5 broadcasts identity=1cbac9d3ca3e60b9c8757f67186480a515c1247f36472f0d502ccd94106b329b space=857c4220e959512eb65f590934138a7172582e2265949746012418c67280c1de times="6.64s 13.264s 15.334s" bytes=2000
  script 6 broadcasts identity=ac365deca033896cefc6ddd4cdb628934c6645f0600377f997344766ef905280 space=857c4220e959512eb65f590934138a7172582e2265949746012418c67280c1de times="7.882s 8.986s 11.47s" bytes=2000
  script 7 broadcasts identity=52f66f66d050571b17a066e4d508164555f60cd767c12aae475133afaee2f7ab space=857c4220e959512eb65f590934138a7172582e2265949746012418c67280c1de times="10.09s 11.332s 12.298s 13.954s 14.092s 15.61s 16.024s" bytes=2000
  script 8 broadcasts identity=fddc4cdb6b2d96560519d61708e8e3baa464de07e95c6d06dee885495f7178e7 space=857c4220e959512eb65f590934138a7172582e2265949746012418c67280c1de times="8.158s 8.434s 9.4s 10.642s 10.78s 11.884s 12.85s 13.816s 14.92s" bytes=2000
  script 9 broadcasts identity=cec66836d4ee1fb3879d71fc45b7f61674e946900c88e493e51633f2e857ad39 space=857c4220e959512eb65f590934138a7172582e2265949746012418c67280c1de times="10.366s 11.608s 12.436s 14.644s 15.472s" bytes=2000
  script 11 broadcasts identity=364508af942d68ea61f8fc869855a2735a1d9196214bf9e0475cc0ce8b444b57 space=857c4220e959512eb65f590934138a7172582e2265949746012418c67280c1de times="6.916s 7.054s 7.192s 9.814s 12.022s 12.574s 12.988s 14.23s 14.368s 14.506s 15.748s" bytes=2000
  script 12 broadcasts identity=867113c59493ed9f1a9972040916b7e4cfa8ae2bc92c96831f3266bc626e3e2f space=857c4220e959512eb65f590934138a7172582e2265949746012418c67280c1de times="7.744s 8.71s 9.262s 10.504s 11.746s" bytes=2000
  script 13 broadcasts identity=ac8def0f40be00b884fb932af393aef31a616d4c1c69e485035818448a5fdaf7 space=857c4220e959512eb65f590934138a7172582e2265949746012418c67280c1de times="7.606s 9.124s" bytes=2000
  script 14 broadcasts identity=6143d97fd1a54947d8c280d434e12a5decf2784aaf322fabfe69582cf71ec690 space=857c4220e959512eb65f590934138a7172582e2265949746012418c67280c1de times="7.33s 8.02s 9.538s 10.918s 13.126s 13.54s" bytes=2000
  script 3 apps identity=fc34f87f85a7b1902fd1d7634ba394eb1ca27e46ba9c7c1af923b26ccffbc84f space=857c4220e959512eb65f590934138a7172582e2265949746012418c67280c1de apps=chat role=owner others=990b47d7ae63fc9ca4f83ede94e97beae385632d2685676f32fd4e88f12d636c first=true agents=false byzantine=false canaries=no times="2.545s 3.04s 3.185s 3.485s 3.496s 5.535s 6.544s 7.348s 7.983s 8.175s 8.214s 8.326s 8.467s 8.941s 9.137s 9.241s 9.709s 9.806s 10.773s 11.421s 12.746s 12.854s 12.894s 13.798s 13.936s 14.402s 14.604s 14.612s 15.857s 16.048s 16.171s 16.639s 17.858s 18.467s" photos=0.6
  script 10 apps identity=f4713984bb94efc43031946c6c8d4ae9db9df1f492e024dce3143306ff17dd2d space=857c4220e959512eb65f590934138a7172582e2265949746012418c67280c1de apps=chat role=member others=6dc8ebcf93a9a9363511fdb5b90f0072948f58f112d3627ba7e013a1c5167335 first=false agents=false byzantine=false canaries=no times="2.565s 5.406s 5.931s 6.011s 6.135s 7.308s 7.315s 7.917s 8.605s 8.941s 9.331s 9.429s 10.135s 10.403s 10.421s 11.461s 11.578s 11.581s 12.437s 12.472s 13.082s 13.395s 13.737s 13.899s 14.705s 15.368s 15.42s 15.771s 16.013s 16.239s 17.328s 18.332s 18.512s 18.707s 19.349s 19.735s" photos=0.6
  fault offline 6.64s 18.52s from=10 to=1-14
