# A write waits for the old beacons, while no sample has shown yet that they overtook a force (availability/quorum-serves).
lgos-sim-plan: 1
seed: 52189547293083
nodes: 14
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 14
  duration: 24s
  sample: 6s
  network:
    kind: regions
    jitter: 0.13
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
      device: phone
    - name: recalled
      count: 1
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      role: admin
      device: laptop
      liar:
        kind: equivocator
        every: 2
        late: 1s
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
    - kind: graph
      groups:
        - owners
        - people
        - recalled
        - liars
      operations: 55
      canaries: true
    - kind: collisions
      groups:
        - owners
        - people
        - recalled
        - liars
      apps:
        - media
        - tasks
        - editor
      operations: 94
      final: 0.5
    - kind: races
      groups:
        - owners
        - people
        - recalled
        - liars
      operations: 24
  faults:
    - kind: newer-disk
      groups:
        - recalled
      begin: 18.515s
      end: 21.998s
    - kind: bad-disk
      share: 0.58
      begin: 16.139s
      end: 20.681s
      records: 0.54
      restart:
        least: 50ms
        most: 469ms
    - kind: torn-step
      groups:
        - beacons
      begin: 1.395s
      end: 16.088s
      restart:
        least: 50ms
        most: 526ms
    - kind: stalled-disk
      groups:
        - operator
      begin: 6.428s
      end: 10.719s
  node:
    kernel: 6
    limits:
      journal_refused: 2
      replica_debts: 2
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
  durable_why: in so small a run, one restart of an author can cost most of the replies
  searchable: true
  steps:
    - {at: 6.934s, by: operator, do: force_checkpoint, with: {acks: 2, beacons: [refuge]}, reply: [any]}
  placements:
    - space: project
      "on":
        - beacons
      beacons: 3
      acks: 3
  charters:
    - space: project
      sealed: shared
      retention: 15s
plan: |
  calm 24s
  end 2m8.34808s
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
  script 4 graph identity=5e5888bb6ac89a25eba8b85ad6816bd99e33f1ab43f638228cfebfb0d0338a4b space=c5d1880e849555f610cea14ae240aa8a87860a66210d16efe8a3aac106359377 times="7.32s 10.022s 12.863s 14.298s 18.055s 19.082s 21.634s 23.207s" canaries=yes searchable=yes
  script 9 graph identity=fc52b28feaf25c23cc774146659a8dd864d874d0fcc5dd3920b810a724ac5561 space=c5d1880e849555f610cea14ae240aa8a87860a66210d16efe8a3aac106359377 times="7.376s 9.42s 11.131s 11.231s 11.353s 12.334s 16.305s 17.213s 17.96s 19.328s 23.186s" canaries=yes searchable=yes
  script 10 graph identity=6db8165ab3d822896f8f9ad1f06d61810c3c949e59c1f0f15d0858b517fb4f9b space=c5d1880e849555f610cea14ae240aa8a87860a66210d16efe8a3aac106359377 times="3.17s 6.058s 7.387s 8.827s 9.67s 10.03s 15.583s 16.717s 16.831s 19.953s 20.734s 22.832s 22.901s" canaries=yes searchable=yes
  script 1 graph identity=ecf9b429f5fa95b8c9bd739a438750254571afbba8a8850a7fe19ba70b161651 space=c5d1880e849555f610cea14ae240aa8a87860a66210d16efe8a3aac106359377 times="3.063s 8.91s 9.319s 11.116s 11.709s 14.08s 16.837s 21.728s 22.491s" canaries=yes searchable=yes
  script 8 graph identity=c74547b3d1d7eff638e316a5612d445106b6ef092652f49ad44bfb1950e548dd space=c5d1880e849555f610cea14ae240aa8a87860a66210d16efe8a3aac106359377 times="2.04s 3.383s 4.321s 8.452s 8.986s 9.909s 13.14s 13.753s 15.916s 16.017s 16.63s 17.28s 20.234s 22.393s" canaries=yes searchable=yes
  script 4 collisions identity=5e5888bb6ac89a25eba8b85ad6816bd99e33f1ab43f638228cfebfb0d0338a4b space=c5d1880e849555f610cea14ae240aa8a87860a66210d16efe8a3aac106359377 apps="media tasks editor" users="346b9bb45ddd30767ed2f5f9c1df124c6ba8ddcc2e1e07c413ea52cb3ec8960e 94a83c776a84f2c4c460a49b5fe46c357cdcc14522aa52f4fe1eacbc0dba5d2f a5abf89d74d64d5641c732ce4acb01a637cdbaeb1621842a2e8763ff6fd8f2d3 1e6d4dfb3dfdff58c51e230b9999c63e8ac9030bee1d6de6458fd06396d2412d 7e8d53878e67ef6a158699fa9e3d70fabe747fa2d8d77a3cc72943fbced7cb88" common=7476929130331327403 together="6.123s 7.103s 8.489s 19.997s" times="3.383s 5.95s 6.013s 6.123s 6.879s 7.103s 8.086s 8.489s 9.645s 12.935s 13.101s 18.606s 18.794s 19.077s 19.997s 22.597s 23.844s" release=6 final=0.5 searchable=yes
  script 9 collisions identity=fc52b28feaf25c23cc774146659a8dd864d874d0fcc5dd3920b810a724ac5561 space=c5d1880e849555f610cea14ae240aa8a87860a66210d16efe8a3aac106359377 apps="media tasks editor" users="346b9bb45ddd30767ed2f5f9c1df124c6ba8ddcc2e1e07c413ea52cb3ec8960e 94a83c776a84f2c4c460a49b5fe46c357cdcc14522aa52f4fe1eacbc0dba5d2f a5abf89d74d64d5641c732ce4acb01a637cdbaeb1621842a2e8763ff6fd8f2d3 1e6d4dfb3dfdff58c51e230b9999c63e8ac9030bee1d6de6458fd06396d2412d 7e8d53878e67ef6a158699fa9e3d70fabe747fa2d8d77a3cc72943fbced7cb88" common=7476929130331327403 together="6.123s 7.103s 8.489s 19.997s" times="5.432s 6.031s 6.123s 6.161s 7.103s 7.811s 8.489s 11.168s 11.778s 12.493s 12.83s 14.945s 15.823s 18.557s 19.997s 21.461s" release=6 final=0.5 searchable=yes
  script 10 collisions identity=6db8165ab3d822896f8f9ad1f06d61810c3c949e59c1f0f15d0858b517fb4f9b space=c5d1880e849555f610cea14ae240aa8a87860a66210d16efe8a3aac106359377 apps="media tasks editor" users="346b9bb45ddd30767ed2f5f9c1df124c6ba8ddcc2e1e07c413ea52cb3ec8960e 94a83c776a84f2c4c460a49b5fe46c357cdcc14522aa52f4fe1eacbc0dba5d2f a5abf89d74d64d5641c732ce4acb01a637cdbaeb1621842a2e8763ff6fd8f2d3 1e6d4dfb3dfdff58c51e230b9999c63e8ac9030bee1d6de6458fd06396d2412d 7e8d53878e67ef6a158699fa9e3d70fabe747fa2d8d77a3cc72943fbced7cb88" common=7476929130331327403 together="6.123s 7.103s 8.489s 19.997s" times="5.431s 6.123s 6.636s 6.847s 7.103s 7.903s 8.489s 9.033s 12.926s 13.568s 15.572s 16.166s 16.217s 19.997s 20.876s 22.904s" release=6 final=0.5 searchable=yes
  script 1 collisions identity=ecf9b429f5fa95b8c9bd739a438750254571afbba8a8850a7fe19ba70b161651 space=c5d1880e849555f610cea14ae240aa8a87860a66210d16efe8a3aac106359377 apps="media tasks editor" users="346b9bb45ddd30767ed2f5f9c1df124c6ba8ddcc2e1e07c413ea52cb3ec8960e 94a83c776a84f2c4c460a49b5fe46c357cdcc14522aa52f4fe1eacbc0dba5d2f a5abf89d74d64d5641c732ce4acb01a637cdbaeb1621842a2e8763ff6fd8f2d3 1e6d4dfb3dfdff58c51e230b9999c63e8ac9030bee1d6de6458fd06396d2412d 7e8d53878e67ef6a158699fa9e3d70fabe747fa2d8d77a3cc72943fbced7cb88" common=7476929130331327403 together="6.123s 7.103s 8.489s 19.997s" times="5.028s 6.123s 7.103s 8.178s 8.489s 10.127s 10.564s 11.24s 12.281s 14.601s 15.909s 16.223s 18.394s 18.72s 19.997s 20.2s 20.386s 21.619s 23.312s" release=6 final=0.5 searchable=yes
  script 8 collisions identity=c74547b3d1d7eff638e316a5612d445106b6ef092652f49ad44bfb1950e548dd space=c5d1880e849555f610cea14ae240aa8a87860a66210d16efe8a3aac106359377 apps="media tasks editor" users="346b9bb45ddd30767ed2f5f9c1df124c6ba8ddcc2e1e07c413ea52cb3ec8960e 94a83c776a84f2c4c460a49b5fe46c357cdcc14522aa52f4fe1eacbc0dba5d2f a5abf89d74d64d5641c732ce4acb01a637cdbaeb1621842a2e8763ff6fd8f2d3 1e6d4dfb3dfdff58c51e230b9999c63e8ac9030bee1d6de6458fd06396d2412d 7e8d53878e67ef6a158699fa9e3d70fabe747fa2d8d77a3cc72943fbced7cb88" common=7476929130331327403 together="6.123s 7.103s 8.489s 19.997s" times="2.226s 2.95s 4.801s 5.671s 6.123s 7.103s 8.379s 8.489s 10.561s 10.756s 11.026s 11.922s 14.215s 15.161s 15.612s 17.472s 17.682s 17.692s 19.123s 19.997s 20.721s 21.583s 23.929s" release=6 final=0.5 searchable=yes
  script 4 races identity=5e5888bb6ac89a25eba8b85ad6816bd99e33f1ab43f638228cfebfb0d0338a4b space=c5d1880e849555f610cea14ae240aa8a87860a66210d16efe8a3aac106359377 release=6 within=5ms spare=19.2s peers="9 10 1" devices="" times="2.175s 2.766s 9.589s 11.344s 13.314s 20.266s 21.391s 22.724s" searchable=yes
  script 9 races identity=fc52b28feaf25c23cc774146659a8dd864d874d0fcc5dd3920b810a724ac5561 space=c5d1880e849555f610cea14ae240aa8a87860a66210d16efe8a3aac106359377 release=6 within=5ms spare=19.2s peers="10 1 4" devices="" times="3.086s 9.241s 15.055s 16.604s 19.785s" searchable=yes
  script 10 races identity=6db8165ab3d822896f8f9ad1f06d61810c3c949e59c1f0f15d0858b517fb4f9b space=c5d1880e849555f610cea14ae240aa8a87860a66210d16efe8a3aac106359377 release=6 within=5ms spare=19.2s peers="1 4 9" devices="" times="5.638s 6.072s 8.364s 11.44s" searchable=yes
  script 1 races identity=ecf9b429f5fa95b8c9bd739a438750254571afbba8a8850a7fe19ba70b161651 space=c5d1880e849555f610cea14ae240aa8a87860a66210d16efe8a3aac106359377 release=6 within=5ms spare=19.2s peers="4 9 10" devices="" times="5.059s 6.584s 9.836s 15.053s 18.627s 21.462s 23.11s" searchable=yes
  script 1 session
  script 3 session
  script 4 session
  script 6 session
  script 9 session
  script 10 session
  script 11 session
  script 12 session
  script 12 step name=number-1 times=6.934s space=project do=force_checkpoint with="{\"acks\":2,\"beacons\":[\"refuge\"]}" reply=any
  fault newer-disk 18.515s 21.998s hosts=1
  fault bad-disk 16.892838192s 17.021687389s hosts=1 records=0.54
  fault bad-disk 17.655598972s 18.101635826s hosts=3 records=0.54
  fault bad-disk 17.209845785s 17.265683711s hosts=4 records=0.54
  fault bad-disk 18.573562154s 19.015543023s hosts=7 records=0.54
  fault bad-disk 18.668749585s 19.005555651s hosts=8 records=0.54
  fault bad-disk 16.880392318s 17.023771595s hosts=10 records=0.54
  fault bad-disk 17.02559192s 17.433356884s hosts=11 records=0.54
  fault bad-disk 17.170680373s 17.416573864s hosts=12 records=0.54
  fault torn-step 4.160012721s 11.506512721s hosts=3 restart=436.012407ms
  fault torn-step 5.279501487s 12.626001487s hosts=6 restart=371.916871ms
  fault torn-step 4.206989129s 11.553489129s hosts=11 restart=180.515335ms
  fault stalled-disk 6.428s 10.719s hosts=12
