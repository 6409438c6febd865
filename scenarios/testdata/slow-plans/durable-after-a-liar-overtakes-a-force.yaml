# A Byzantine voter publishes a certificate that overtakes a forced checkpoint, so the placement from before the force is in force again.
# A write becomes durable there before the next sample, and the checkers must already know the certificate (durability/beacon-quorum).
lgos-sim-plan: 1
seed: 2559139831317271
nodes: 17
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: A write becomes durable just after a Byzantine voter has overtaken a force.
  nodes: 13
  duration: 3m28.963s
  sample: 6s
  network:
    kind: regions
    jitter: 0.31
    duplicate: 0.06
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
      index: true
    - name: liars
      count: 1
      all: true
      beacon: true
      liar:
        kind: double-voter
    - name: beacons
      count: 3
      all: true
      role: member
      beacon: true
      service: true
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
      count: 3
      all: true
      beacon: true
  work:
    - kind: finality
      groups:
        - owners
        - people
      operations: 5
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - ingest
      operations: 50
      agents: true
      canaries: true
      deletes: 0.17
      trash: 0.39
      erases: 0.15
      closes: 0.2
      tokens: true
      final: 0.5
    - kind: typing
      groups:
        - owners
        - people
      edits: 45
      blocks: true
      presence: true
      watch: true
      canaries: true
  faults:
    - kind: slow
      groups:
        - relays
        - owners
      begin: 1.591s
      end: 13.539s
      count: 3
      length: 2.116s
      factor: 1.0
      extra: 192ms
      bandwidth: 2e+06
    - kind: full-disk
      groups:
        - beacons
      begin: 6.426s
      end: 19.62s
    - kind: tab-crash
      groups:
        - people
      begin: 10.445s
      end: 24s
      times: 2
      restart:
        least: 50ms
        most: 400ms
  node:
    kernel: 6
    page: 16
    limits:
      snapshot_threshold: 1
      compaction_threshold: 2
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
    - checker: finality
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
    - checker: kept
      why: a generated scenario need not give it anything to check
    - checker: secret
      why: a generated scenario need not give it anything to check
    - checker: gone
      why: a generated scenario need not give it anything to check
    - checker: migration
      why: a generated scenario need not give it anything to check
    - checker: upgrade
      why: a generated scenario need not give it anything to check
    - checker: history
      why: a generated scenario need not give it anything to check
  tail: 10m0s
  durable_why: in so small a run, one restart of an author can cost most of the replies
  enforce:
    - none
  searchable: true
  steps:
    - {at: 5.166s, by: operator, do: place_space, with: {acks: 2, beacons: [refuge]}, reply: [any]}
    - {at: 7.715s, by: operator, do: force_checkpoint, with: {beacons: [beacons, liars]}, reply: [any]}
  placements:
    - space: project
      "on":
        - beacons
        - liars
      beacons: 4
  charters:
    - space: project
      resolver: seniority
      delegation: true
      sealed: joined
      retention: 15s
plan: |
  calm 17s
  end 40s
  sample 6s
  sample 12s
  script 3 finality identity=5a4fc3fe71ecee5f2b302aa2c90a11b34e9ad18e61aea513221dead046dbadce space=4236774ae0da8ebe8c7ff7a935612e5bb2aa5d9f6d2336e5a8bf1459bcdb488a times=15.555s searchable=yes
  script 10 finality identity=bbdf0c1040eabfb2ae6c69ef2646337124b4f78fb38f0d565e7c6088a653c276 space=4236774ae0da8ebe8c7ff7a935612e5bb2aa5d9f6d2336e5a8bf1459bcdb488a times=17s searchable=yes
  script 16 finality identity=7ab63d4c4238d4b3d10701fdec57df933e8c0073c8f3a29b4997bb6f4d637236 space=4236774ae0da8ebe8c7ff7a935612e5bb2aa5d9f6d2336e5a8bf1459bcdb488a times="5.029s 5.809s 17s" searchable=yes
  script 9 apps identity=9273b154cb736c8ec8ecb63d1e50bdbf67195edc684634ac9c8c8565a62eeed3 space=4236774ae0da8ebe8c7ff7a935612e5bb2aa5d9f6d2336e5a8bf1459bcdb488a apps=ingest role=owner others="2c454725d3e039d65c744ceb115d18434067f6c5793457d01ab865a1b4f2383f 423b411411b08bd42c6800e94c5f83db236a1da19614dcf7138e8384ef6fb20b 7eae50a5387a68b444612486e68b28b49c3da28b3b8ea3fbfb334f66412e7d36 a19f3d24b3d4c6a1098f1bd21adfe5a46df98ad3c57269da448d9355a07998a1 d7391543bd24d9f9e8a956411e90fd1a32db85a7efa3a41d04bf356c51e5dce5 fd0fed18084bb949e554f68d471ba5ac8ad0b928ce796564997158f41cb36671" first=true agents=true byzantine=false canaries=yes times="3.963s 4.589s 6.427s 10.416s 16.843s 17s" deletes=0.17 final=0.5 trash=0.39 erases=0.15 closes=0.2 tokens=yes searchable=yes
  script 3 apps identity=5a4fc3fe71ecee5f2b302aa2c90a11b34e9ad18e61aea513221dead046dbadce space=4236774ae0da8ebe8c7ff7a935612e5bb2aa5d9f6d2336e5a8bf1459bcdb488a apps=ingest role=member others="423b411411b08bd42c6800e94c5f83db236a1da19614dcf7138e8384ef6fb20b 7eae50a5387a68b444612486e68b28b49c3da28b3b8ea3fbfb334f66412e7d36 a19f3d24b3d4c6a1098f1bd21adfe5a46df98ad3c57269da448d9355a07998a1 d7391543bd24d9f9e8a956411e90fd1a32db85a7efa3a41d04bf356c51e5dce5 fd0fed18084bb949e554f68d471ba5ac8ad0b928ce796564997158f41cb36671 7484d06146cff83cfb4a8d6d957be3c264aafbb9c4b600f89e0c5f18c8351ec4" first=false agents=true byzantine=false canaries=yes times="3.718s 4.543s 5.376s 7.372s 14.735s 17s" deletes=0.17 final=0.5 trash=0.39 erases=0.15 closes=0.2 tokens=yes searchable=yes
  script 6 apps identity=f8f10e29dc81e22c1bc7e0d39a6935be43ee4908a386a691d650bc630bda528e space=4236774ae0da8ebe8c7ff7a935612e5bb2aa5d9f6d2336e5a8bf1459bcdb488a apps=ingest role=member others="7eae50a5387a68b444612486e68b28b49c3da28b3b8ea3fbfb334f66412e7d36 a19f3d24b3d4c6a1098f1bd21adfe5a46df98ad3c57269da448d9355a07998a1 d7391543bd24d9f9e8a956411e90fd1a32db85a7efa3a41d04bf356c51e5dce5 fd0fed18084bb949e554f68d471ba5ac8ad0b928ce796564997158f41cb36671 7484d06146cff83cfb4a8d6d957be3c264aafbb9c4b600f89e0c5f18c8351ec4 2c454725d3e039d65c744ceb115d18434067f6c5793457d01ab865a1b4f2383f" first=false agents=true byzantine=false canaries=yes times="4.18s 7.461s 7.857s 12.896s 15.795s" deletes=0.17 final=0.5 trash=0.39 erases=0.15 closes=0.2 tokens=yes searchable=yes
  script 10 apps identity=bbdf0c1040eabfb2ae6c69ef2646337124b4f78fb38f0d565e7c6088a653c276 space=4236774ae0da8ebe8c7ff7a935612e5bb2aa5d9f6d2336e5a8bf1459bcdb488a apps=ingest role=member others="a19f3d24b3d4c6a1098f1bd21adfe5a46df98ad3c57269da448d9355a07998a1 d7391543bd24d9f9e8a956411e90fd1a32db85a7efa3a41d04bf356c51e5dce5 fd0fed18084bb949e554f68d471ba5ac8ad0b928ce796564997158f41cb36671 7484d06146cff83cfb4a8d6d957be3c264aafbb9c4b600f89e0c5f18c8351ec4 2c454725d3e039d65c744ceb115d18434067f6c5793457d01ab865a1b4f2383f 423b411411b08bd42c6800e94c5f83db236a1da19614dcf7138e8384ef6fb20b" first=false agents=true byzantine=false canaries=yes times="9.152s 11.641s 14.661s 17s 17s 17s 17s" deletes=0.17 final=0.5 trash=0.39 erases=0.15 closes=0.2 tokens=yes searchable=yes
  script 12 apps identity=8d5ea8d94a69339a2841d2c4af69cfa5d7ddefdef27fc947e71831e0b79aba07 space=4236774ae0da8ebe8c7ff7a935612e5bb2aa5d9f6d2336e5a8bf1459bcdb488a apps=ingest role=member others="d7391543bd24d9f9e8a956411e90fd1a32db85a7efa3a41d04bf356c51e5dce5 fd0fed18084bb949e554f68d471ba5ac8ad0b928ce796564997158f41cb36671 7484d06146cff83cfb4a8d6d957be3c264aafbb9c4b600f89e0c5f18c8351ec4 2c454725d3e039d65c744ceb115d18434067f6c5793457d01ab865a1b4f2383f 423b411411b08bd42c6800e94c5f83db236a1da19614dcf7138e8384ef6fb20b 7eae50a5387a68b444612486e68b28b49c3da28b3b8ea3fbfb334f66412e7d36" first=false agents=true byzantine=false canaries=yes times="2.323s 9.308s 14.501s 15.521s 15.535s 17s 17s 17s 17s" deletes=0.17 final=0.5 trash=0.39 erases=0.15 closes=0.2 tokens=yes searchable=yes
  script 16 apps identity=7ab63d4c4238d4b3d10701fdec57df933e8c0073c8f3a29b4997bb6f4d637236 space=4236774ae0da8ebe8c7ff7a935612e5bb2aa5d9f6d2336e5a8bf1459bcdb488a apps=ingest role=member others="fd0fed18084bb949e554f68d471ba5ac8ad0b928ce796564997158f41cb36671 7484d06146cff83cfb4a8d6d957be3c264aafbb9c4b600f89e0c5f18c8351ec4 2c454725d3e039d65c744ceb115d18434067f6c5793457d01ab865a1b4f2383f 423b411411b08bd42c6800e94c5f83db236a1da19614dcf7138e8384ef6fb20b 7eae50a5387a68b444612486e68b28b49c3da28b3b8ea3fbfb334f66412e7d36 a19f3d24b3d4c6a1098f1bd21adfe5a46df98ad3c57269da448d9355a07998a1" first=false agents=true byzantine=false canaries=yes times="2.778s 2.991s 5.286s 8.393s 10.467s 14.14s 17s 17s" deletes=0.17 final=0.5 trash=0.39 erases=0.15 closes=0.2 tokens=yes searchable=yes
  script 17 apps identity=69cf63fbcb32d06c80b7f6b441550061674202cb5d12af89622b3403363b9dd9 space=4236774ae0da8ebe8c7ff7a935612e5bb2aa5d9f6d2336e5a8bf1459bcdb488a apps=ingest role=member others="7484d06146cff83cfb4a8d6d957be3c264aafbb9c4b600f89e0c5f18c8351ec4 2c454725d3e039d65c744ceb115d18434067f6c5793457d01ab865a1b4f2383f 423b411411b08bd42c6800e94c5f83db236a1da19614dcf7138e8384ef6fb20b 7eae50a5387a68b444612486e68b28b49c3da28b3b8ea3fbfb334f66412e7d36 a19f3d24b3d4c6a1098f1bd21adfe5a46df98ad3c57269da448d9355a07998a1 d7391543bd24d9f9e8a956411e90fd1a32db85a7efa3a41d04bf356c51e5dce5" first=false agents=true byzantine=false canaries=yes times="5.08s 5.545s 6.057s 7.102s 9.437s 12.068s 13.831s 16.079s 17s" deletes=0.17 final=0.5 trash=0.39 erases=0.15 closes=0.2 tokens=yes searchable=yes
  script 9 typing identity=9273b154cb736c8ec8ecb63d1e50bdbf67195edc684634ac9c8c8565a62eeed3 space=4236774ae0da8ebe8c7ff7a935612e5bb2aa5d9f6d2336e5a8bf1459bcdb488a opens=1 marks=true times=6.926s blocks=true presence=true watch=true canaries=yes searchable=yes
  script 3 typing identity=5a4fc3fe71ecee5f2b302aa2c90a11b34e9ad18e61aea513221dead046dbadce space=4236774ae0da8ebe8c7ff7a935612e5bb2aa5d9f6d2336e5a8bf1459bcdb488a opens=0 marks=true times="7.298s 7.534s" blocks=true presence=true watch=true canaries=yes searchable=yes
  script 6 typing identity=f8f10e29dc81e22c1bc7e0d39a6935be43ee4908a386a691d650bc630bda528e space=4236774ae0da8ebe8c7ff7a935612e5bb2aa5d9f6d2336e5a8bf1459bcdb488a opens=0 marks=true times="2.432s 14.379s 14.615s 14.79s 17s 17s 17s 17s 17s 17s 17s 17s" blocks=true presence=true watch=true canaries=yes searchable=yes
  script 10 typing identity=bbdf0c1040eabfb2ae6c69ef2646337124b4f78fb38f0d565e7c6088a653c276 space=4236774ae0da8ebe8c7ff7a935612e5bb2aa5d9f6d2336e5a8bf1459bcdb488a opens=0 marks=true times="2.135s 2.359s" blocks=true presence=true watch=true canaries=yes searchable=yes
  script 12 typing identity=8d5ea8d94a69339a2841d2c4af69cfa5d7ddefdef27fc947e71831e0b79aba07 space=4236774ae0da8ebe8c7ff7a935612e5bb2aa5d9f6d2336e5a8bf1459bcdb488a opens=0 marks=true times="11.013s 11.253s 11.483s 11.747s 12.002s 12.247s 12.364s 12.712s 12.968s 17s 17s 17s 17s 17s" blocks=true presence=true watch=true canaries=yes searchable=yes
  script 16 typing identity=7ab63d4c4238d4b3d10701fdec57df933e8c0073c8f3a29b4997bb6f4d637236 space=4236774ae0da8ebe8c7ff7a935612e5bb2aa5d9f6d2336e5a8bf1459bcdb488a opens=0 marks=true times="9.242s 9.441s 9.637s 9.88s 10.062s 10.311s" blocks=true presence=true watch=true canaries=yes searchable=yes
  script 17 typing identity=69cf63fbcb32d06c80b7f6b441550061674202cb5d12af89622b3403363b9dd9 space=4236774ae0da8ebe8c7ff7a935612e5bb2aa5d9f6d2336e5a8bf1459bcdb488a opens=0 marks=true times="16.26s 16.377s 16.546s 16.782s 17.021s 17.175s 17s 17s" blocks=true presence=true watch=true canaries=yes searchable=yes
  script 2 session
  script 3 session
  script 4 session
  script 6 session
  script 8 session
  script 9 session
  script 10 session
  script 12 session
  script 13 session
  script 16 session
  script 17 session
  script 2 step name=number-1 times=5.166s space=project do=place_space with="{\"acks\":2,\"beacons\":[\"refuge\"]}" reply=any
  script 2 step name=number-2 times=7.715s space=project do=force_checkpoint with="{\"beacons\":[\"beacons\",\"liars\"]}" reply=any
  fault slow 2.431740273s 4.547740273s hosts=9,15 factor=1 extra=192ms bandwidth=2e+06
  fault slow 5.90201232s 8.01801232s hosts=9,15 factor=1 extra=192ms bandwidth=2e+06
  fault slow 10.521979361s 12.637979361s hosts=9,15 factor=1 extra=192ms bandwidth=2e+06
  fault full-disk 6.426s 12s hosts=4,8,13
