# durability, overlay: a host below the minimum version still gives receipts to the peers that have kept their links to it.
lgos-sim-plan: 1
seed: 930940538239061
nodes: 6
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 6
  duration: 16s
  sample: 4s
  network:
    kind: lognormal
    jitter: 0.35
    loss: 0.01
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
      index: true
    - name: deployed
      count: 3
      kernel: 4
      all: true
      role: member
      device: laptop
  work:
    - kind: clumsy
      groups:
        - owners
        - people
      operations: 18
    - kind: typing
      groups:
        - owners
        - people
        - deployed
      edits: 71
      presence: true
      boundaries: true
    - kind: chat
      groups:
        - owners
        - people
        - deployed
      operations: 31
      channels: 1
      watch: true
      ahead: true
  faults:
    - kind: tab-crash
      groups:
        - deployed
      begin: 4s
      end: 16s
      times: 2
      restart:
        least: 50ms
        most: 400ms
    - kind: bad-hosting
      groups:
        - deployed
      begin: 0s
      end: 14.978s
      serves: nothing
    - kind: bad-disk
      groups:
        - people
      begin: 6.785s
      end: 14.355s
      records: 0.21
      are: vanished
      restart:
        least: 50ms
        most: 706ms
    - kind: bad-disk
      groups:
        - deployed
      begin: 12.531s
      end: 15.545s
      records: 0.26
      restart:
        least: 50ms
        most: 968ms
    - kind: partition
      groups:
        - deployed
      begin: 7.22s
      end: 10.577s
  node:
    kernel: 5
    fanout: 2
    rollback_window: 1.676s
  durable: 1e-12
  waive:
    - checker: compatibility
      why: a generated scenario need not give it anything to check
    - checker: policy
      why: a generated scenario need not give it anything to check
    - checker: agreement
      why: a generated scenario need not give it anything to check
    - checker: no-framing
      why: a generated scenario need not give it anything to check
    - checker: evidence
      why: a generated scenario need not give it anything to check
    - checker: confidentiality
      why: a generated scenario need not give it anything to check
    - checker: compute
      why: a generated scenario need not give it anything to check
    - checker: linearizability
      why: a generated scenario need not give it anything to check
    - checker: availability
      why: a generated scenario need not give it anything to check
    - checker: overlay
      why: a generated scenario need not give it anything to check
    - checker: eclipse
      why: a generated scenario need not give it anything to check
    - checker: conservation
      why: a generated scenario need not give it anything to check
    - checker: reconciliation
      why: a generated scenario need not give it anything to check
    - checker: bounds
      why: a generated scenario need not give it anything to check
    - checker: signaling
      why: a generated scenario need not give it anything to check
    - checker: rollout
      why: a generated scenario need not give it anything to check
    - checker: agents
      why: a generated scenario need not give it anything to check
    - checker: intent
      why: a generated scenario need not give it anything to check
    - checker: migration
      why: a generated scenario need not give it anything to check
  durable_why: in so small a run, one restart of an author can cost most of the replies
  charters:
    - space: project
  rollout:
    groups:
      - deployed
    check: 1s
    expiry: 4.524s
    publish:
      - at: 2.547s
        release: "5"
        percent: 100
      - at: 8.772s
        minimum: 5
        grace: 3.764s
plan: |
  calm 16s
  end 1m57.605372968s
  sample 4s
  sample 8s
  sample 12s
  sample 16s
  sample 20s
  sample 24s
  sample 28s
  sample 32s
  sample 36s
  sample 40s
  sample 44s
  sample 48s
  sample 52s
  sample 56s
  sample 1m0s
  sample 1m4s
  sample 1m8s
  sample 1m12s
  sample 1m16s
  sample 1m20s
  sample 1m24s
  sample 1m28s
  sample 1m32s
  sample 1m36s
  sample 1m40s
  sample 1m44s
  sample 1m48s
  sample 1m52s
  sample 1m56s
  script 5 clumsy identity=5eceef15a012fb17f18730e6a7b6c90468d2b0f123f475f611a51eaafc2bf253 space=b2ba3f20ae6179a3a4dac39c2b3eb220b019e37d0516a0ff1727b6e0d837d278 watches=257 times="4.961s 9.209s 9.807s 11.63s 12.246s"
  script 1 clumsy identity=ded6baf03fd62c02f42ce621b9792198fd72a0956287f8385aa373864ed6e908 space=b2ba3f20ae6179a3a4dac39c2b3eb220b019e37d0516a0ff1727b6e0d837d278 watches=0 times="2.105s 8.65s 9.03s 11.431s 12.057s 12.18s 14.375s 15.065s 15.591s"
  script 4 clumsy identity=968b069f6637c4367b724a28ab7eab1c3a497647400e9697639d344d16e62d1f space=b2ba3f20ae6179a3a4dac39c2b3eb220b019e37d0516a0ff1727b6e0d837d278 watches=0 times="4.13s 10.741s 13.677s 15.907s"
  script 5 typing identity=5eceef15a012fb17f18730e6a7b6c90468d2b0f123f475f611a51eaafc2bf253 space=b2ba3f20ae6179a3a4dac39c2b3eb220b019e37d0516a0ff1727b6e0d837d278 opens=1 marks=true times="7.327s 7.447s 7.747s 7.892s" boundaries=true presence=true
  script 1 typing identity=ded6baf03fd62c02f42ce621b9792198fd72a0956287f8385aa373864ed6e908 space=b2ba3f20ae6179a3a4dac39c2b3eb220b019e37d0516a0ff1727b6e0d837d278 opens=0 marks=true times="3.842s 3.984s 4.466s 4.676s 4.78s 4.992s 9.937s" boundaries=true presence=true
  script 4 typing identity=968b069f6637c4367b724a28ab7eab1c3a497647400e9697639d344d16e62d1f space=b2ba3f20ae6179a3a4dac39c2b3eb220b019e37d0516a0ff1727b6e0d837d278 opens=0 marks=true times="6.57s 6.846s 7.489s 7.702s 7.953s 8.222s 8.488s 8.688s 8.809s 10.567s 10.709s 10.939s 11.117s 11.258s" boundaries=true presence=true
  script 2 typing identity=99ec65ff9bb3deca6df1880838d636564e393383e1f70ae7c557697125972eee space=b2ba3f20ae6179a3a4dac39c2b3eb220b019e37d0516a0ff1727b6e0d837d278 opens=0 marks=true times="2.949s 3.185s 4.896s 5.084s 5.2s 5.466s 5.611s 5.862s 6.087s 6.304s 11.236s 11.483s 11.732s 11.961s 12.221s 13.785s 13.924s 14.095s 14.347s" boundaries=true presence=true
  script 3 typing identity=815fb8c39a6c4e964bbdfc19253f685626052ddadf86a64d407d6beb64c0cf70 space=b2ba3f20ae6179a3a4dac39c2b3eb220b019e37d0516a0ff1727b6e0d837d278 opens=0 marks=true times="8.889s 9.064s 14.425s 14.631s 14.792s 14.989s 15.075s 15.106s 15.298s 15.352s 15.446s 15.546s 15.726s 15.752s" boundaries=true presence=true
  script 6 typing identity=a9acc82c8b865d40c4b3fb7718987c02077e155ed48d5894c8440fffa1c23cb6 space=b2ba3f20ae6179a3a4dac39c2b3eb220b019e37d0516a0ff1727b6e0d837d278 opens=0 marks=true times="9.013s 9.159s 12.108s 12.264s 12.355s 12.413s 12.482s 12.667s 12.712s 12.776s 12.964s 13.166s 13.3s" boundaries=true presence=true
  script 5 chat identity=5eceef15a012fb17f18730e6a7b6c90468d2b0f123f475f611a51eaafc2bf253 space=b2ba3f20ae6179a3a4dac39c2b3eb220b019e37d0516a0ff1727b6e0d837d278 opens=1 reacts=true watch=yes times="3.714s 6.096s 6.469s 6.953s 14.562s 15.917s"
  script 1 chat identity=ded6baf03fd62c02f42ce621b9792198fd72a0956287f8385aa373864ed6e908 space=b2ba3f20ae6179a3a4dac39c2b3eb220b019e37d0516a0ff1727b6e0d837d278 opens=0 reacts=true watch=yes times="2.697s 3.187s 5.877s 8.117s 8.424s 13.932s"
  script 4 chat identity=968b069f6637c4367b724a28ab7eab1c3a497647400e9697639d344d16e62d1f space=b2ba3f20ae6179a3a4dac39c2b3eb220b019e37d0516a0ff1727b6e0d837d278 opens=0 reacts=true watch=yes times="2.405s 2.467s 4.405s 9.125s 10.709s 13.496s"
  script 2 chat identity=99ec65ff9bb3deca6df1880838d636564e393383e1f70ae7c557697125972eee space=b2ba3f20ae6179a3a4dac39c2b3eb220b019e37d0516a0ff1727b6e0d837d278 opens=0 reacts=true watch=yes times="7.946s 9.507s 10.528s"
  script 3 chat identity=815fb8c39a6c4e964bbdfc19253f685626052ddadf86a64d407d6beb64c0cf70 space=b2ba3f20ae6179a3a4dac39c2b3eb220b019e37d0516a0ff1727b6e0d837d278 opens=0 reacts=true watch=yes times="6.793s 6.997s 9.821s 11.733s 12.911s"
  script 6 chat identity=a9acc82c8b865d40c4b3fb7718987c02077e155ed48d5894c8440fffa1c23cb6 space=b2ba3f20ae6179a3a4dac39c2b3eb220b019e37d0516a0ff1727b6e0d837d278 opens=0 reacts=true watch=yes times="3.043s 6.407s 8.225s 10.656s 15.289s"
  fault tab-crash 9.192557665s 9.373552436s hosts=2
  fault tab-crash 12.066443816s 12.336683605s hosts=2
  fault tab-crash 4.130963039s 4.293050062s hosts=3
  fault tab-crash 14.36339671s 14.448384575s hosts=3
  fault tab-crash 7.536674089s 7.772061261s hosts=6
  fault tab-crash 12.191650004s 12.524915285s hosts=6
  fault bad-hosting 0s 14.978s hosts=2-3,6 serves=nothing
  fault bad-disk 11.008951419s 11.235339053s hosts=1 records=0.21 are=vanished
  fault bad-disk 10.817493084s 11.320405942s hosts=4 records=0.21 are=vanished
  fault bad-disk 12.592095134s 13.40118875s hosts=2 records=0.26
  fault bad-disk 14.562711709s 15.243680493s hosts=3 records=0.26
  fault bad-disk 14.478691845s 14.974009368s hosts=6 records=0.26
  fault partition 7.22s 10.577s from=2-3,6 to=1,4-5
