# In a line, all operations must cross a phone's uplink of 64 kbit/s, which takes minutes. This was a false alarm
# (convergence/equal-final-sets).
lgos-sim-plan: 1
seed: 2362019788159622
nodes: 4
hosts: 1-2,4
device: ""
scenario:
  name: generated
  about: A shrunk run of the generator.
  nodes: 4
  duration: 20s
  sample: 10s
  network:
    kind: regions
    jitter: 0.16
    duplicate: 0.1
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
      device: laptop
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 64 kbit/s
      down: 1 Mbit/s
    - name: people-2
      count: 1
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
    receipts: 1
    membership:
      active: 5
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: delivery
      why: shrunk to what makes convergence fail
    - checker: kept
      why: shrunk to what makes convergence fail
    - checker: gone
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      retention: 10m0s
  topology: line
plan: |
  calm 20s
  end 4m52.13816s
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
  sample 2m30s
  sample 2m40s
  sample 2m50s
  sample 3m0s
  sample 3m10s
  sample 3m20s
  sample 3m30s
  sample 3m40s
  sample 3m50s
  sample 4m0s
  sample 4m10s
  sample 4m20s
  sample 4m30s
  sample 4m40s
  sample 4m50s
  script 2 broadcasts identity=54808d0ecf17aaa44675665c2a188963787f48166ebcf136f31362c0652ba09a space=defbf8407d10ce5621b02558de48da71ec070b999e6c3a4a41eed2904ad126ae times="10.208s 10.82s 11.636s 12.248s 12.452s 14.084s 14.288s 14.492s" bytes=24576 searchable=yes
  script 4 broadcasts identity=69a085ec2455176779324818bfd1483c477c8d6058fc4b094f80c0c5983dc55d space=defbf8407d10ce5621b02558de48da71ec070b999e6c3a4a41eed2904ad126ae times="10.412s 10.616s 11.228s 12.044s 12.656s 13.472s 13.676s 13.88s" bytes=24576 searchable=yes
  script 2 broadcasts identity=54808d0ecf17aaa44675665c2a188963787f48166ebcf136f31362c0652ba09a space=defbf8407d10ce5621b02558de48da71ec070b999e6c3a4a41eed2904ad126ae times="5.632s 5.953s 6.274s 6.595s 6.916s 7.237s 7.558s 7.879s 8.2s 8.521s 8.842s 9.163s 9.484s 9.805s 10.126s 10.447s 10.768s 11.089s 11.41s 11.731s 12.052s 12.373s 12.694s 13.015s 13.336s 13.657s 13.978s 14.299s 14.62s 14.941s 15.262s 15.583s 15.904s 16.225s 16.546s 16.867s 17.188s 17.509s 17.83s" bytes=1230 searchable=yes
  script 1 broadcasts identity=5622827df67f6816e6b76a5f70d066160aa8cb80b35357030ed086d6c5ed9cd8 space=defbf8407d10ce5621b02558de48da71ec070b999e6c3a4a41eed2904ad126ae times="5.632s 5.769s 5.906s 6.043s 6.18s 6.317s 6.454s 6.591s 6.728s 6.865s 7.002s 7.139s 7.276s 7.413s 7.55s 7.687s 7.824s 7.961s 8.098s 8.235s 8.372s 8.509s 8.646s 8.783s 8.92s 9.057s 9.194s 9.331s 9.468s 9.605s 9.742s 9.879s 10.016s 10.153s 10.29s 10.427s 10.564s 10.701s 10.838s 10.975s 11.112s 11.249s 11.386s 11.523s 11.66s 11.797s 11.934s 12.071s 12.208s 12.345s 12.482s 12.619s 12.756s 12.893s 13.03s 13.167s 13.304s 13.441s 13.578s 13.715s 13.852s 13.989s 14.126s 14.263s 14.4s 14.537s 14.674s 14.811s 14.948s 15.085s 15.222s 15.359s 15.496s 15.633s 15.77s 15.907s 16.044s 16.181s 16.318s 16.455s 16.592s 16.729s 16.866s 17.003s 17.14s 17.277s 17.414s 17.551s 17.688s 17.825s 17.962s" bytes=5494 searchable=yes
