# convergence: an ingestion fails once it is invalidated, since no keeper then takes its images.
lgos-sim-plan: 1
seed: 1952699241218187
nodes: 7
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with convergence/file-becomes-durable: host 3 never reported request 8589934635 (ingest_file) as durable, which was made at 4.797s"
  nodes: 7
  duration: 25s
  sample: 6.25s
  network:
    kind: lognormal
    jitter: 0.24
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
    - name: liars
      count: 3
      all: true
      role: admin
      device: laptop
      liar:
        kind: mutineer
    - name: beacons
      count: 1
      all: true
      role: member
      beacon: true
      service: true
  node:
    kernel: 6
    strategy: gossipsub
    page: 16
  durable: 1e-12
  waive:
    - checker: agents
      why: whether an agent starts depends on timing, and the plan is about ingestion
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: linearizability
      why: shrunk to what makes convergence fail
    - checker: gone
      why: shrunk to what makes convergence fail
  tail: 5m30s
  durable_why: the plan was shrunk for another failure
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
      retention: 2m0s
plan: |
  calm 25s
  end 5m55s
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
  sample 1m40s
  sample 1m46.25s
  sample 1m52.5s
  sample 2m0.372934512s
  sample 2m6.622934512s
  sample 2m19.122934512s
  sample 2m44.122934512s
  sample 3m34.122934512s
  sample 5m14.122934512s
  script 2 apps identity=c156a3439066dea4caa102d067b316fd450eb5c55d8584e4011d4fc2081df4e3 space=53abc96e1d048e6a3d0f1e2e1fa971023b0836c585c462594d0747e695b3a3a1 apps="chat ingest" role=owner others="72b326116f8be77cf3f71cc4d6dea17f13a9c73d1d3ac0185510ca11feefaa1c dca569a02beabe6579a4bcca39157dfd82bcacf6cab0ecbfc9561eaa584cb4c4" first=true agents=true byzantine=false canaries=yes times="2.105s 2.281s 3.323s 3.603s 3.921s 5.576s 6.011s 6.142s 6.499s 7.351s 7.416s 7.594s 7.699s 8.585s 8.626s 9.014s 9.207s 10.329s 10.454s 10.649s 11.522s 12.018s 12.3s 12.469s 13.833s 14.324s 14.358s 15.126s 15.197s 15.602s 15.941s 16.244s 16.492s 17.066s 17.481s 18.198s 20.413s 21.277s 21.596s 22.394s 22.53s 22.998s 23.874s 24.225s 24.486s" deletes=0.28 final=1 trash=0.27 erases=0.21 tokens=yes
  script 3 apps identity=812b61282bcf04636b49507b7fda2ec7a874b1617acebcf95fa34abf7ccfb1b0 space=53abc96e1d048e6a3d0f1e2e1fa971023b0836c585c462594d0747e695b3a3a1 apps="chat ingest" role=member others="dca569a02beabe6579a4bcca39157dfd82bcacf6cab0ecbfc9561eaa584cb4c4 4dd2eabb5b4e21b57a5e5bc69dd9cf187fe292a406a3a647e15f273640e6809c" first=false agents=true byzantine=false canaries=yes times="2.498s 2.64s 2.767s 2.828s 3.094s 3.601s 4.314s 4.676s 4.797s 5.236s 5.26s 7.429s 8.009s 8.515s 8.878s 9.937s 10.38s 11.714s 11.751s 11.795s 12.195s 12.205s 12.309s 12.703s 13.755s 13.877s 14.09s 14.207s 14.483s 15.158s 15.549s 15.748s 16.335s 18.796s 18.841s 19.354s 19.816s 20.622s 21.188s 21.224s 21.449s 23.299s 23.382s 24.046s 24.166s 24.776s" deletes=0.28 final=1 trash=0.27 erases=0.21 tokens=yes
  script 7 apps identity=8822c12a5c18f8ccada0776ba83e1166d18b3ad175411daa7ed50b8f19ecc276 space=53abc96e1d048e6a3d0f1e2e1fa971023b0836c585c462594d0747e695b3a3a1 apps="chat ingest" role=member others="4dd2eabb5b4e21b57a5e5bc69dd9cf187fe292a406a3a647e15f273640e6809c 72b326116f8be77cf3f71cc4d6dea17f13a9c73d1d3ac0185510ca11feefaa1c" first=false agents=true byzantine=false canaries=yes times="2.388s 2.495s 2.508s 2.847s 3.134s 5.218s 5.961s 6.516s 7.466s 8.087s 8.621s 8.686s 9.194s 9.447s 9.593s 9.719s 9.985s 10.01s 10.453s 10.531s 11.447s 12.305s 13.572s 13.8s 14.356s 16.746s 17.845s 19.487s 19.73s 20.141s 20.197s 20.23s 20.693s 20.761s 21.038s 21.913s 22.111s 22.414s 23.146s 23.981s 24.31s" deletes=0.28 final=1 trash=0.27 erases=0.21 tokens=yes
  fault tab-crash 1.958s 12.314s hosts=6 after commit nth=1 on=6 for=75.080912ms
  fault restored-disk 3.240123118s 3.440123118s hosts=6 backup=2s
