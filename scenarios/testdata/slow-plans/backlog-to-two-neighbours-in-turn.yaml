# A phone has a backlog of about 300 kB after a partition. Its link is fast, but its paths are long and lose 1 % of their packets.
lgos-sim-plan: 1
seed: 1891407736070161
luck: 1456011346567129
nodes: 9
hosts: 1-4,6
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with durability/durable-latency: request 42949673009 (graph_create), which host 6 accepted at 19.27608783s, did not become durable in time (want within 33.564s, got 33.72s) (and 3 more)"
  nodes: 9
  duration: 20s
  sample: 5s
  network:
    kind: regions
    jitter: 0.33
    loss: 0.01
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
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 512 kbit/s
      down: 256 kbit/s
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
      device: laptop
      liar:
        kind: trespasser
        gap: 1s
  node:
    kernel: 6
    strategy: flood
    limits:
      journal_waiting: 2
      journal_refused: 4
      broadcast_announcements: 4
      reconcile_wanted: 1
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes durability fail
    - checker: durability
      why: shrunk to what makes durability fail
    - checker: agents
      why: shrunk to what makes durability fail
    - checker: gone
      why: shrunk to what makes durability fail
  durable_why: in so small a run, one restart of an author can cost most of the replies
  searchable: true
  charters:
    - space: project
      resolver: power
      delegation: true
      retention: 1m0s
plan: |
  calm 20s
  end 2m39.033s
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
  script 2 turnover identity=07b161cdc2aabd40ee63efce296a851948b51e2ce04b0f4cc77b8d02bb6cc9e7 space=2d2e27b1e7bbe35e4e453e98c0c053702cf0de00575e993b05925219930d8dab role=member others="9895f639c352a670d71827de583debec9d4221925d1663397f60a969a2b403b7 a6b875096eb37e4e4087e29eab1baafae72ad21395a11f720f826e163bafd2a3 6b8e2dd3c0ad02b116cf64c8335a109ad61a2217c7a2333787103338b6b7a87a" moving=6b8e2dd3c0ad02b116cf64c8335a109ad61a2217c7a2333787103338b6b7a87a links="" device=false agents=true tokens=yes times="6.516s 6.618s 7.226s 7.261s 7.811s 8.047s 8.34s 9.446s 9.459s 9.643s 9.729s 10.586s 10.668s 11.173s 11.206s 12.156s 12.751s 13.642s 14.421s 15.375s 15.958s 16.533s 17.054s 19.57s 19.975s" searchable=yes
  script 4 chat identity=97d05d3409f52f9951c9c4dbafa374c1e5b57511775894e39aa2f8c4f951dd99 space=2d2e27b1e7bbe35e4e453e98c0c053702cf0de00575e993b05925219930d8dab opens=1 reacts=true watch=yes times="3.463s 6.651s 7.863s 14.976s 16.233s" rename=0.05 twice=0.05 searchable=yes
  script 2 chat identity=07b161cdc2aabd40ee63efce296a851948b51e2ce04b0f4cc77b8d02bb6cc9e7 space=2d2e27b1e7bbe35e4e453e98c0c053702cf0de00575e993b05925219930d8dab opens=0 reacts=true watch=yes times="2.505s 3.564s 4.093s 4.239s 10.393s 10.499s 11.808s 12.105s 13.667s 19.895s" rename=0.05 twice=0.05 searchable=yes
  script 6 chat identity=6b58f3c2512c9b4f797953722a4a12cc5b6ddc5b237fd24c27ccfbb806173e33 space=2d2e27b1e7bbe35e4e453e98c0c053702cf0de00575e993b05925219930d8dab opens=0 reacts=true watch=yes times="5.379s 7.22s 7.955s 11.546s 12.457s 18.909s 18.963s 19.177s 19.597s 19.665s" rename=0.05 twice=0.05 searchable=yes
  script 4 contests identity=97d05d3409f52f9951c9c4dbafa374c1e5b57511775894e39aa2f8c4f951dd99 space=2d2e27b1e7bbe35e4e453e98c0c053702cf0de00575e993b05925219930d8dab value=setup times="5.003s 10.007s" searchable=yes
  script 6 contests identity=6b58f3c2512c9b4f797953722a4a12cc5b6ddc5b237fd24c27ccfbb806173e33 space=2d2e27b1e7bbe35e4e453e98c0c053702cf0de00575e993b05925219930d8dab value=list times=17.063s searchable=yes
  script 2 races identity=07b161cdc2aabd40ee63efce296a851948b51e2ce04b0f4cc77b8d02bb6cc9e7 space=2d2e27b1e7bbe35e4e453e98c0c053702cf0de00575e993b05925219930d8dab release=6 within=5ms spare=16s peers="6 8 4" devices="" times="5.308s 7.235s 7.658s 7.797s 10.432s 10.488s 14.173s 15.631s 18.839s" searchable=yes
  script 6 races identity=6b58f3c2512c9b4f797953722a4a12cc5b6ddc5b237fd24c27ccfbb806173e33 space=2d2e27b1e7bbe35e4e453e98c0c053702cf0de00575e993b05925219930d8dab release=6 within=5ms spare=16s peers="8 4 2" devices="" times="3.058s 6.04s 6.04s 6.318s 7.267s 9.525s 9.647s 10.698s 10.87s 10.903s 11.68s 13.529s 18.586s 19.074s" searchable=yes
  script 2 broadcasts identity=07b161cdc2aabd40ee63efce296a851948b51e2ce04b0f4cc77b8d02bb6cc9e7 space=2d2e27b1e7bbe35e4e453e98c0c053702cf0de00575e993b05925219930d8dab times="14.048s 14.164s 14.28s 14.338s 14.57s 14.686s 14.802s 17.76s 17.876s 17.934s 17.992s 18.166s 18.282s 18.34s 18.456s 18.572s 18.688s 18.92s 19.036s 19.094s" bytes=5376 searchable=yes
  script 6 broadcasts identity=6b58f3c2512c9b4f797953722a4a12cc5b6ddc5b237fd24c27ccfbb806173e33 space=2d2e27b1e7bbe35e4e453e98c0c053702cf0de00575e993b05925219930d8dab times="14.106s 14.222s 14.396s 14.454s 14.512s 14.628s 14.744s 14.86s 14.976s 15.034s 15.15s 15.266s 15.672s 15.846s 15.962s 16.02s 16.078s 16.136s 16.194s 16.252s 16.31s 16.368s 16.426s 16.484s 16.542s 16.716s 16.948s 17.006s 17.064s 17.354s 17.412s 17.47s 17.586s 17.644s 17.818s 18.05s 18.108s 18.224s 18.398s 18.514s 18.63s 18.746s 18.804s 18.862s 18.978s 19.152s 19.21s 19.268s 19.326s 19.384s" bytes=5376 searchable=yes
  script 4 apps identity=97d05d3409f52f9951c9c4dbafa374c1e5b57511775894e39aa2f8c4f951dd99 space=2d2e27b1e7bbe35e4e453e98c0c053702cf0de00575e993b05925219930d8dab apps=chat role=owner others=f34168dd3af1f8499e4ca3ee374a19dc846a1abbaa97087370e617dd6eea7391 first=true agents=false byzantine=false canaries=no times="2.454s 3.933s 4.997s 6.473s 13.174s 13.488s 14.015s" trash=0.13 photos=0.5 tokens=yes searchable=yes
  fault offline 6.204s 9.91s from=3 to=1-9
  fault partition 15.01s 18.01s from=2,5-6 to=1,3-4,7-9
