# The only voter is cut off, certifies two checkpoints, and loses the first to a bad disk. It remembers its vote above that, so it must not
# certify another one there. It stores the same votes again after the damage, which does not mean that it can vote (finality/progress).
lgos-sim-plan: 1
seed: 198351436464919
nodes: 11
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: A bad disk loses the only copy of a certificate.
  nodes: 11
  duration: 24s
  sample: 6s
  network:
    kind: regions
    jitter: 0.19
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
    - name: restorers
      count: 1
      all: true
      role: member
      device: laptop
    - name: absentees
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
    - name: operator
      count: 1
      all: true
      role: owner
    - name: refuge
      count: 1
      all: true
      beacon: true
    - name: old-tab
      count: 1
      all: true
  node:
    kernel: 6
    fanout: 3
    broadcast:
      timeout: 1.863s
      unbatched: true
      threshold: 2
    limits:
      journal_waiting: 4
      broadcast_announcements: 4
      replica_debts: 1
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes finality fail
    - checker: linearizability
      why: shrunk to what makes finality fail
    - checker: finality
      why: shrunk to what makes finality fail
    - checker: gone
      why: shrunk to what makes finality fail
    - checker: steps
      why: shrunk to what makes finality fail
  durable_why: the plan was shrunk for another failure
  searchable: true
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
  calm 24s
  end 2m17.83552s
  sample 6s
  sample 12s
  sample 18s
  sample 24s
  sample 30s
  sample 36s
  sample 42s
  sample 48s
  sample 54s
  sample 1m0s
  sample 1m6s
  sample 1m12s
  sample 1m18s
  sample 1m24s
  sample 1m30s
  sample 1m36s
  sample 1m42s
  sample 1m48s
  sample 1m54s
  sample 2m0s
  sample 2m6s
  sample 2m12s
  script 3 apps identity=119f6ca3fd4b63db9ce88890eb275b1304e86694a59fe1052fbb233511743c9d space=251b3646e90cb0387015e159562aa03aecf85de387f67648cd1635b0f51069bb apps=editor role=owner others="ea826ba0ba05fff37a7d04591b33750b04c9ed92f353f9fa4696d8cdd25362bd f8554e137f9fdee6d83ef90a755f196cd72bd4e9d47bd8d9db10b03a63f64da9 a13d833c8dbe1032d258b45eb74a3ed3d45244e3125bee01c57a9e15c8cc1018" first=true agents=true byzantine=false canaries=yes times="4.129s 5.328s 5.631s 5.818s 8.342s 9.689s 11.98s 12.397s 17.926s 19.005s 19.174s 19.549s 19.557s 20.141s 21.263s 23.808s" final=1 trash=0.21 erases=0.22 curates=0.15 tokens=yes searchable=yes
  script 9 apps identity=cbcdd09b834ea9921c1591940b06b50dfee2179fd3d0ae6e0e55f36ba9b6ac5e space=251b3646e90cb0387015e159562aa03aecf85de387f67648cd1635b0f51069bb apps=editor role=member others="f8554e137f9fdee6d83ef90a755f196cd72bd4e9d47bd8d9db10b03a63f64da9 a13d833c8dbe1032d258b45eb74a3ed3d45244e3125bee01c57a9e15c8cc1018 7d390b79eb44e4330baf7ee2af4049e83a213d3ec993d494d0d04297356d6133" first=false agents=true byzantine=false canaries=yes times="2.689s 6.321s 9.679s 12.113s 12.688s 14.317s 14.695s 14.701s 18.155s 18.173s 19.206s 22.518s 22.962s" final=1 trash=0.21 erases=0.22 curates=0.15 tokens=yes searchable=yes
  script 11 apps identity=4f0aa31f7fac1f998c40d8ce50635c298a829cdff04ecbf95f8c8166c95cd639 space=251b3646e90cb0387015e159562aa03aecf85de387f67648cd1635b0f51069bb apps=editor role=member others="a13d833c8dbe1032d258b45eb74a3ed3d45244e3125bee01c57a9e15c8cc1018 7d390b79eb44e4330baf7ee2af4049e83a213d3ec993d494d0d04297356d6133 ea826ba0ba05fff37a7d04591b33750b04c9ed92f353f9fa4696d8cdd25362bd" first=false agents=true byzantine=false canaries=yes times="2.679s 3.023s 3.236s 5.669s 6.31s 10.834s 11.53s 12.396s 14.295s 14.623s 15.273s 18.21s 18.954s 19.194s 20.183s 20.508s 21.983s" final=1 trash=0.21 erases=0.22 curates=0.15 tokens=yes searchable=yes
  script 6 apps identity=37c339fa7ce9d0c8a6f2cd4c8bef1a65c89d1fcbd74523a0258ce2a1da1ff60c space=251b3646e90cb0387015e159562aa03aecf85de387f67648cd1635b0f51069bb apps=editor role=member others="7d390b79eb44e4330baf7ee2af4049e83a213d3ec993d494d0d04297356d6133 ea826ba0ba05fff37a7d04591b33750b04c9ed92f353f9fa4696d8cdd25362bd f8554e137f9fdee6d83ef90a755f196cd72bd4e9d47bd8d9db10b03a63f64da9" first=false agents=true byzantine=false canaries=yes times="2.429s 3.975s 4.17s 10.248s 11.971s 14.721s 14.769s 15.191s 20.417s 20.44s 21.95s" final=1 trash=0.21 erases=0.22 curates=0.15 tokens=yes searchable=yes
  script 3 chat identity=119f6ca3fd4b63db9ce88890eb275b1304e86694a59fe1052fbb233511743c9d space=251b3646e90cb0387015e159562aa03aecf85de387f67648cd1635b0f51069bb opens=1 reacts=true watch=yes times="3.956s 4.977s 8.46s 8.751s 9.51s 10.377s 18.921s 20.724s 21.678s" refile=0.1 canaries=yes final=0.1 searchable=yes
  script 9 chat identity=cbcdd09b834ea9921c1591940b06b50dfee2179fd3d0ae6e0e55f36ba9b6ac5e space=251b3646e90cb0387015e159562aa03aecf85de387f67648cd1635b0f51069bb opens=0 reacts=true watch=yes times="3.041s 6.492s 6.943s 10.693s 11.096s 12.814s 19.613s 20.582s" refile=0.1 canaries=yes final=0.1 searchable=yes
  script 11 chat identity=4f0aa31f7fac1f998c40d8ce50635c298a829cdff04ecbf95f8c8166c95cd639 space=251b3646e90cb0387015e159562aa03aecf85de387f67648cd1635b0f51069bb opens=0 reacts=true watch=yes times="3.09s 3.648s 4.751s 8.88s 11.612s 11.822s 12.108s 14.436s 20.884s" refile=0.1 canaries=yes final=0.1 searchable=yes
  script 6 chat identity=37c339fa7ce9d0c8a6f2cd4c8bef1a65c89d1fcbd74523a0258ce2a1da1ff60c space=251b3646e90cb0387015e159562aa03aecf85de387f67648cd1635b0f51069bb opens=0 reacts=true watch=yes times="4.284s 8.546s 10.797s 12.193s 13.207s 15.226s 18.029s" refile=0.1 canaries=yes final=0.1 searchable=yes
  script 3 typing identity=119f6ca3fd4b63db9ce88890eb275b1304e86694a59fe1052fbb233511743c9d space=251b3646e90cb0387015e159562aa03aecf85de387f67648cd1635b0f51069bb opens=1 marks=true times="3.603s 3.765s 3.973s 4.147s 16.829s 16.937s 17.203s 17.354s 17.483s 17.61s 17.816s 18.015s 18.19s 18.994s 19.112s 19.389s 22.589s 22.693s 22.945s 23.075s 23.266s 23.379s" blocks=true watch=true canaries=yes searchable=yes
  script 9 typing identity=cbcdd09b834ea9921c1591940b06b50dfee2179fd3d0ae6e0e55f36ba9b6ac5e space=251b3646e90cb0387015e159562aa03aecf85de387f67648cd1635b0f51069bb opens=0 marks=true times="3.956s 4.122s 4.333s 6.102s 6.388s 6.659s 6.765s 6.938s 7.081s 7.192s 7.347s 7.367s 7.571s 7.595s 7.754s 7.84s 7.986s 8.247s 8.449s 8.629s 17.226s 17.484s 17.752s 18.313s 18.459s" blocks=true watch=true canaries=yes searchable=yes
  script 11 typing identity=4f0aa31f7fac1f998c40d8ce50635c298a829cdff04ecbf95f8c8166c95cd639 space=251b3646e90cb0387015e159562aa03aecf85de387f67648cd1635b0f51069bb opens=0 marks=true times="2.599s 2.747s 2.949s 3.095s 4.756s 4.899s 5.025s 5.265s 5.384s 5.534s 5.701s 5.801s 7.079s 7.254s 7.374s 15.553s 15.79s 16.014s 16.238s 16.437s 16.678s 16.962s 17.088s 17.478s 17.75s 18.879s 19.058s 19.323s 19.535s 19.679s 19.864s 20.154s 23.728s 23.929s" blocks=true watch=true canaries=yes searchable=yes
  script 6 typing identity=37c339fa7ce9d0c8a6f2cd4c8bef1a65c89d1fcbd74523a0258ce2a1da1ff60c space=251b3646e90cb0387015e159562aa03aecf85de387f67648cd1635b0f51069bb opens=0 marks=true times="12.816s 13.012s 13.812s 14.003s 14.27s 14.518s 14.689s 14.96s 15.175s 16.24s 16.373s 16.519s 17.528s 17.713s 18.005s 18.244s 18.516s 18.766s 19.001s 19.159s 22.682s 22.954s 23.225s 23.437s 23.566s 23.716s 23.836s 24s 24s" blocks=true watch=true canaries=yes searchable=yes
  script 3 apps identity=119f6ca3fd4b63db9ce88890eb275b1304e86694a59fe1052fbb233511743c9d space=251b3646e90cb0387015e159562aa03aecf85de387f67648cd1635b0f51069bb apps=invitations role=owner others="" first=true agents=false byzantine=false canaries=no times="2.83s 5.107s 6.543s 6.727s 7.705s 7.886s 8.25s 8.696s 9.66s 11.351s 13.367s 14.622s 16.786s 17.646s 18.731s 19.76s 19.799s 20.665s 21.645s" final=0.1 trash=0.37 erases=0.24 searchable=yes
  script 1 session
  script 3 session
  script 6 session
  script 7 session
  script 9 session
  script 11 session
  script 4 step name=number-1 times=5.501s space=project do=sign_in with="{\"seed\":\"operator\"}" reply=any
  script 1 step name=number-2 times=5.642s space=project do=demote with="{\"role\":\"admin\",\"who\":\"operator\"}" reply=any
  script 4 step name=number-3 times=8.982s space=project do=begin_epoch with="{\"epoch\":1}" reply=any
  script 4 step name=number-4 times=9.514s space=project do=force_checkpoint with="{\"acks\":1,\"beacons\":[\"refuge\"]}" reply=any
  fault tab-crash 18.847750209s 18.947750209s hosts=7
  fault tab-crash 21.483971493s 21.583971493s hosts=7
  fault one-way-cut 1.527s 5.877s from=3,6-7,10-11 to=1-2,4-5,8-9
  fault partition 19.638s 21.929s from=10 to=1-9,11
  fault bad-disk 21.774930831s 22.115608943s hosts=10 records=0.22
  fault power-loss 15.151397106s 15.224042772s hosts=3,9,11
  fault partition 5.501s 13.267s from=2,4 to=1,3,5-11
  fault clock-skew 4.653s 12.653s hosts=10 skew=-986h5m29.769297842s
