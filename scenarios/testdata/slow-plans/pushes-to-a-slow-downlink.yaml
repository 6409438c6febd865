# All neighbours push a backlog to a phone, whose downlink then delays the pulls for its own writes.
lgos-sim-plan: 1
seed: 4386389830168652
nodes: 15
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 15
  duration: 30s
  sample: 7.5s
  network:
    kind: fixed
    latency: 21ms
    jitter: 0.26
    loss: 0.01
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
      device: fused
      index: true
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 1 Mbit/s
      down: 512 kbit/s
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: holders
      count: 2
      all: true
      device: laptop
    - name: phones
      count: 2
      all: true
      device: laptop
    - name: leavers
      count: 1
      all: true
      role: member
      device: laptop
    - name: absentees
      count: 1
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: cheater
        rate: 0.61
  work:
    - kind: tasks
      workers:
        - people
        - liars
      validators:
        - validators
      requesters:
        - owners
      tasks: 32
      size: 48
      verify:
        - adaptive
        - validator
        - bisection
      steps: 64
      priorities:
        - 0
        - 4
      deadline: 1m0s
    - kind: collisions
      groups:
        - owners
        - people
        - travellers
        - holders
        - phones
        - leavers
        - absentees
      apps:
        - graph
        - learn
      operations: 103
      shared:
        - shared
    - kind: passes
      by:
        - owners
      to:
        - holders
      lend: true
      policies: true
      rotated: 0.45
      watch: true
    - kind: chat
      groups:
        - owners
        - people
        - travellers
        - holders
        - phones
        - leavers
        - absentees
      operations: 66
      channels: 2
      watch: true
      rename: 0.14
      twice: 0.2
      ahead: true
    - kind: membership
      users:
        - owners
        - people
      devices:
        - phones
      removed: 0.68
      strays: true
      leavers:
        - leavers
      owners:
        - owners
      heirs:
        - people
      resign: true
    - kind: typing
      groups:
        - owners
        - people
        - travellers
        - holders
        - phones
        - leavers
        - absentees
      edits: 111
      blocks: true
      watch: true
    - kind: races
      groups:
        - owners
        - people
        - travellers
        - holders
        - phones
        - leavers
        - absentees
      operations: 30
    - kind: broadcasts
      groups:
        - travellers
      operations: 61
      begin: 23.177s
      every: 68ms
      bytes: 8196
    - kind: broadcasts
      groups:
        - people
      operations: 96
      begin: 23.177s
      every: 43ms
      bytes: 5208
    - kind: apps
      groups:
        - owners
        - travellers
      apps:
        - chat
      operations: 30
      trash: 0.11
      photos: 0.5
      tokens: true
  faults:
    - kind: sleep
      groups:
        - phones
      begin: 4.379s
      end: 16.436s
      least: 10.8513s
    - kind: partition
      groups:
        - leavers
      begin: 138ms
      end: 2.232s
    - kind: one-way-cut
      share: 0.34
      begin: 15.293s
      end: 17.458s
      inward: true
    - kind: offline
      groups:
        - absentees
      begin: 7.051s
      end: 18.281s
    - kind: offline
      groups:
        - people
      begin: 7.051s
      end: 11.752s
    - kind: tab-crash
      groups:
        - owners
        - people
      begin: 14.561s
      end: 16.561s
      restart:
        least: 50ms
        most: 400ms
    - kind: offline
      groups:
        - travellers
      begin: 23.177s
      end: 27.369s
    - kind: tab-crash
      groups:
        - people
      begin: 14.729s
      end: 30s
      times: 2
      restart:
        least: 50ms
        most: 400ms
  node:
    kernel: 6
    broadcast:
      timeout: 1.841s
      unbatched: true
      threshold: 2
    page: 23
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
  durable_why: in so small a run, one restart of an author can cost most of the replies
  searchable: true
  charters:
    - space: project
      retention: 1m0s
plan: |
  calm 30s
  end 2m13.0285s
  sample 7.5s
  sample 15s
  sample 22.5s
  sample 30s
  sample 37.5s
  sample 45s
  sample 52.5s
  sample 1m0s
  sample 1m7.5s
  sample 1m15s
  sample 1m22.5s
  sample 1m30s
  sample 1m37.5s
  sample 1m45s
  sample 1m52.5s
  sample 2m0s
  sample 2m7.5s
  script 6 tasks identity=5d5aaaa9fa390aa9962e3e9467e97e5edfa384622ec76069f6897095d1bae3b6 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e role=worker validator=yes times=1.616s searchable=yes
  script 1 tasks identity=612f8589a16a2c45612d4829199452aaa44552619888fbe9f144d85f19d47a69 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e role=worker times=1.443s searchable=yes
  script 3 tasks identity=aaa0c9f65db00e8a5cc326c0926b2395f687dffb7354755750f4b82046e4e5bc space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e role=worker times=2.747s searchable=yes
  script 14 tasks identity=48053cf0f400fc9fb38fad9cf9e76211ee2aa805c987ea588dc75f87df10803a space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e role=worker times=1.406s searchable=yes
  script 11 tasks identity=ace35ac5704174e0a2da14ac521316aea4fcd143eec4671f1bff914173e21a98 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e role=worker times=1.094s searchable=yes
  script 7 tasks identity=b655f7575138ec65a35cd311c3d679eb5fdd6af4fff86899730c723c4d4e3c81 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e role=requester seed=2770df279d1c4c09 kernels=pagerank.step size=48 verify="adaptive validator bisection" steps=64 priorities="0 4" deadline=60000 times="6.416s 7.125s 7.573s 8.821s 8.889s 9.71s 9.893s 12.176s 12.752s 13.753s 13.804s 14.393s 14.798s 14.898s 15.643s 16.022s 16.741s 17.232s 18.218s 19.775s 20.393s 20.498s 20.778s 21.728s 21.925s 21.929s 22.371s 22.562s 23.649s 24.354s 24.512s 25.861s" searchable=yes
  script 7 collisions identity=b655f7575138ec65a35cd311c3d679eb5fdd6af4fff86899730c723c4d4e3c81 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e apps="graph learn" users="5da386f14ab3cd74695b227be178fdab563a51ee880190803a8710e244cde311 01f3e3fd3964e514e588e4088109349c4c8e2849b5e19ed67307536e745d399f 369ae8f9a0794a1d43095a5556d9187647edec3955746146815751ad32656a2f ec7ab42b3c11645eb9c583dca47bcb0b08c11c40488bf5eab191e6f31bd880f9 3b6cb5066b742d9e98f3c6d166846a7991a61b18b16bda5ee3ad6e53dfc3634a 2170ad7fddf8e5b7f9f596be977b30c49357b605368870d564c8a1a66fc22edb 9df0645f96663afbd79dafeb5589aa9e8d98abf6f61adf91363aabd01e479be0 de9916d165d8450cf4f233909eec252c387fb211dd863266dd06f430df626733" common=10207361131900241764 together=29.959s times="11.797s 14.376s 19.631s 22.77s 29.959s" release=6 searchable=yes
  script 1 collisions identity=612f8589a16a2c45612d4829199452aaa44552619888fbe9f144d85f19d47a69 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e apps="graph learn" users="5da386f14ab3cd74695b227be178fdab563a51ee880190803a8710e244cde311 01f3e3fd3964e514e588e4088109349c4c8e2849b5e19ed67307536e745d399f 369ae8f9a0794a1d43095a5556d9187647edec3955746146815751ad32656a2f ec7ab42b3c11645eb9c583dca47bcb0b08c11c40488bf5eab191e6f31bd880f9 3b6cb5066b742d9e98f3c6d166846a7991a61b18b16bda5ee3ad6e53dfc3634a 2170ad7fddf8e5b7f9f596be977b30c49357b605368870d564c8a1a66fc22edb 9df0645f96663afbd79dafeb5589aa9e8d98abf6f61adf91363aabd01e479be0 de9916d165d8450cf4f233909eec252c387fb211dd863266dd06f430df626733" common=10207361131900241764 together=29.959s times="21.867s 24.995s 28.205s 28.974s 29.959s" release=6 searchable=yes
  script 3 collisions identity=aaa0c9f65db00e8a5cc326c0926b2395f687dffb7354755750f4b82046e4e5bc space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e apps="graph learn" users="5da386f14ab3cd74695b227be178fdab563a51ee880190803a8710e244cde311 01f3e3fd3964e514e588e4088109349c4c8e2849b5e19ed67307536e745d399f 369ae8f9a0794a1d43095a5556d9187647edec3955746146815751ad32656a2f ec7ab42b3c11645eb9c583dca47bcb0b08c11c40488bf5eab191e6f31bd880f9 3b6cb5066b742d9e98f3c6d166846a7991a61b18b16bda5ee3ad6e53dfc3634a 2170ad7fddf8e5b7f9f596be977b30c49357b605368870d564c8a1a66fc22edb 9df0645f96663afbd79dafeb5589aa9e8d98abf6f61adf91363aabd01e479be0 de9916d165d8450cf4f233909eec252c387fb211dd863266dd06f430df626733" common=10207361131900241764 together=29.959s times="2.123s 16.584s 26.215s 26.793s 29.959s" release=6 searchable=yes
  script 14 collisions identity=48053cf0f400fc9fb38fad9cf9e76211ee2aa805c987ea588dc75f87df10803a space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e apps="graph learn" users="5da386f14ab3cd74695b227be178fdab563a51ee880190803a8710e244cde311 01f3e3fd3964e514e588e4088109349c4c8e2849b5e19ed67307536e745d399f 369ae8f9a0794a1d43095a5556d9187647edec3955746146815751ad32656a2f ec7ab42b3c11645eb9c583dca47bcb0b08c11c40488bf5eab191e6f31bd880f9 3b6cb5066b742d9e98f3c6d166846a7991a61b18b16bda5ee3ad6e53dfc3634a 2170ad7fddf8e5b7f9f596be977b30c49357b605368870d564c8a1a66fc22edb 9df0645f96663afbd79dafeb5589aa9e8d98abf6f61adf91363aabd01e479be0 de9916d165d8450cf4f233909eec252c387fb211dd863266dd06f430df626733" common=10207361131900241764 together=29.959s times="21.64s 21.695s 22.119s 24.226s 25.006s 29.959s" release=6 searchable=yes
  script 4 collisions identity=829f0cc1d88db48529dcec7c76b95a2dbfdfee9efe5bb800f7d395909e56492c space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e apps="graph learn" users="5da386f14ab3cd74695b227be178fdab563a51ee880190803a8710e244cde311 01f3e3fd3964e514e588e4088109349c4c8e2849b5e19ed67307536e745d399f 369ae8f9a0794a1d43095a5556d9187647edec3955746146815751ad32656a2f ec7ab42b3c11645eb9c583dca47bcb0b08c11c40488bf5eab191e6f31bd880f9 3b6cb5066b742d9e98f3c6d166846a7991a61b18b16bda5ee3ad6e53dfc3634a 2170ad7fddf8e5b7f9f596be977b30c49357b605368870d564c8a1a66fc22edb 9df0645f96663afbd79dafeb5589aa9e8d98abf6f61adf91363aabd01e479be0 de9916d165d8450cf4f233909eec252c387fb211dd863266dd06f430df626733" common=10207361131900241764 together=29.959s times="4.691s 13.465s 15.47s 19.884s 20.485s 23.921s 29.959s" release=6 searchable=yes
  script 2 collisions identity=3f6efd3bcf7a6ed9a7999071d902faab0089997f855064a001c5b67f29bb7008 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e apps="graph learn" users="5da386f14ab3cd74695b227be178fdab563a51ee880190803a8710e244cde311 01f3e3fd3964e514e588e4088109349c4c8e2849b5e19ed67307536e745d399f 369ae8f9a0794a1d43095a5556d9187647edec3955746146815751ad32656a2f ec7ab42b3c11645eb9c583dca47bcb0b08c11c40488bf5eab191e6f31bd880f9 3b6cb5066b742d9e98f3c6d166846a7991a61b18b16bda5ee3ad6e53dfc3634a 2170ad7fddf8e5b7f9f596be977b30c49357b605368870d564c8a1a66fc22edb 9df0645f96663afbd79dafeb5589aa9e8d98abf6f61adf91363aabd01e479be0 de9916d165d8450cf4f233909eec252c387fb211dd863266dd06f430df626733" common=10207361131900241764 together=29.959s times="4.662s 7.471s 12.571s 12.98s 13.574s 19.453s 22.163s 27.013s 29.959s" release=6 searchable=yes
  script 12 collisions identity=8fbe690f53cea9858454f9f10a8ff9ae2f28c358bff8b221ebeb6894f32b3ef9 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e apps="graph learn" users="5da386f14ab3cd74695b227be178fdab563a51ee880190803a8710e244cde311 01f3e3fd3964e514e588e4088109349c4c8e2849b5e19ed67307536e745d399f 369ae8f9a0794a1d43095a5556d9187647edec3955746146815751ad32656a2f ec7ab42b3c11645eb9c583dca47bcb0b08c11c40488bf5eab191e6f31bd880f9 3b6cb5066b742d9e98f3c6d166846a7991a61b18b16bda5ee3ad6e53dfc3634a 2170ad7fddf8e5b7f9f596be977b30c49357b605368870d564c8a1a66fc22edb 9df0645f96663afbd79dafeb5589aa9e8d98abf6f61adf91363aabd01e479be0 de9916d165d8450cf4f233909eec252c387fb211dd863266dd06f430df626733" common=10207361131900241764 together=29.959s times="4.058s 9.797s 12.815s 18.093s 23.352s 24.543s 26.747s 28.627s 29.959s" release=6 searchable=yes
  script 13 collisions identity=4ebc3adddd847a8dde9c5f92bb61d771aa3d5d519e82ffbc878c7884b569b256 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e apps="graph learn" users="5da386f14ab3cd74695b227be178fdab563a51ee880190803a8710e244cde311 01f3e3fd3964e514e588e4088109349c4c8e2849b5e19ed67307536e745d399f 369ae8f9a0794a1d43095a5556d9187647edec3955746146815751ad32656a2f ec7ab42b3c11645eb9c583dca47bcb0b08c11c40488bf5eab191e6f31bd880f9 3b6cb5066b742d9e98f3c6d166846a7991a61b18b16bda5ee3ad6e53dfc3634a 2170ad7fddf8e5b7f9f596be977b30c49357b605368870d564c8a1a66fc22edb 9df0645f96663afbd79dafeb5589aa9e8d98abf6f61adf91363aabd01e479be0 de9916d165d8450cf4f233909eec252c387fb211dd863266dd06f430df626733" common=10207361131900241764 together=29.959s times="9.016s 27.559s 28.485s 29.959s" release=6 searchable=yes
  script 15 collisions identity=ce7cbba8b0812c4320b880651afd44001c3acb9f755ce4ff9e6d132a9f10435e space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e apps="graph learn" users="5da386f14ab3cd74695b227be178fdab563a51ee880190803a8710e244cde311 01f3e3fd3964e514e588e4088109349c4c8e2849b5e19ed67307536e745d399f 369ae8f9a0794a1d43095a5556d9187647edec3955746146815751ad32656a2f ec7ab42b3c11645eb9c583dca47bcb0b08c11c40488bf5eab191e6f31bd880f9 3b6cb5066b742d9e98f3c6d166846a7991a61b18b16bda5ee3ad6e53dfc3634a 2170ad7fddf8e5b7f9f596be977b30c49357b605368870d564c8a1a66fc22edb 9df0645f96663afbd79dafeb5589aa9e8d98abf6f61adf91363aabd01e479be0 de9916d165d8450cf4f233909eec252c387fb211dd863266dd06f430df626733" common=10207361131900241764 together=29.959s times="7.109s 9.191s 10.933s 19.129s 20.961s 21.067s 22.325s 28.463s 29.959s" release=6 searchable=yes
  script 9 collisions identity=c9a9d02919580e8719c4774834d89ef9a6e80d7e4c2f583fb2ef1c7b74da5932 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e apps="graph learn" users="5da386f14ab3cd74695b227be178fdab563a51ee880190803a8710e244cde311 01f3e3fd3964e514e588e4088109349c4c8e2849b5e19ed67307536e745d399f 369ae8f9a0794a1d43095a5556d9187647edec3955746146815751ad32656a2f ec7ab42b3c11645eb9c583dca47bcb0b08c11c40488bf5eab191e6f31bd880f9 3b6cb5066b742d9e98f3c6d166846a7991a61b18b16bda5ee3ad6e53dfc3634a 2170ad7fddf8e5b7f9f596be977b30c49357b605368870d564c8a1a66fc22edb 9df0645f96663afbd79dafeb5589aa9e8d98abf6f61adf91363aabd01e479be0 de9916d165d8450cf4f233909eec252c387fb211dd863266dd06f430df626733" common=10207361131900241764 together=29.959s times="13.893s 16.328s 17.009s 19.669s 21.856s 24.689s 27.23s 28.226s 29.959s" release=6 searchable=yes
  script 5 collisions identity=96f57ef6b4cc5ef71910b7550318992d1388f7a42df18cfb0b1cdfde3b1a4987 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e apps="graph learn" users="5da386f14ab3cd74695b227be178fdab563a51ee880190803a8710e244cde311 01f3e3fd3964e514e588e4088109349c4c8e2849b5e19ed67307536e745d399f 369ae8f9a0794a1d43095a5556d9187647edec3955746146815751ad32656a2f ec7ab42b3c11645eb9c583dca47bcb0b08c11c40488bf5eab191e6f31bd880f9 3b6cb5066b742d9e98f3c6d166846a7991a61b18b16bda5ee3ad6e53dfc3634a 2170ad7fddf8e5b7f9f596be977b30c49357b605368870d564c8a1a66fc22edb 9df0645f96663afbd79dafeb5589aa9e8d98abf6f61adf91363aabd01e479be0 de9916d165d8450cf4f233909eec252c387fb211dd863266dd06f430df626733" common=10207361131900241764 together=29.959s times="14.681s 15.244s 15.296s 20.724s 25.759s 29.959s" release=6 searchable=yes
  script 8 collisions identity=7c2272bb47823a3104534eef56e5bfcc54cb40fffca4bbd5ffda9e2fa69fe08f space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e apps="graph learn" users="5da386f14ab3cd74695b227be178fdab563a51ee880190803a8710e244cde311 01f3e3fd3964e514e588e4088109349c4c8e2849b5e19ed67307536e745d399f 369ae8f9a0794a1d43095a5556d9187647edec3955746146815751ad32656a2f ec7ab42b3c11645eb9c583dca47bcb0b08c11c40488bf5eab191e6f31bd880f9 3b6cb5066b742d9e98f3c6d166846a7991a61b18b16bda5ee3ad6e53dfc3634a 2170ad7fddf8e5b7f9f596be977b30c49357b605368870d564c8a1a66fc22edb 9df0645f96663afbd79dafeb5589aa9e8d98abf6f61adf91363aabd01e479be0 de9916d165d8450cf4f233909eec252c387fb211dd863266dd06f430df626733" common=10207361131900241764 together=29.959s times="11.212s 12.998s 14.066s 27.796s 29.959s" release=6 visitors="b655f7575138ec65a35cd311c3d679eb5fdd6af4fff86899730c723c4d4e3c81 612f8589a16a2c45612d4829199452aaa44552619888fbe9f144d85f19d47a69 aaa0c9f65db00e8a5cc326c0926b2395f687dffb7354755750f4b82046e4e5bc 48053cf0f400fc9fb38fad9cf9e76211ee2aa805c987ea588dc75f87df10803a 829f0cc1d88db48529dcec7c76b95a2dbfdfee9efe5bb800f7d395909e56492c 3f6efd3bcf7a6ed9a7999071d902faab0089997f855064a001c5b67f29bb7008 8fbe690f53cea9858454f9f10a8ff9ae2f28c358bff8b221ebeb6894f32b3ef9 4ebc3adddd847a8dde9c5f92bb61d771aa3d5d519e82ffbc878c7884b569b256" searchable=yes
  script 10 collisions identity=d702d4dfe7768dd3cb821de903f85c7fbd4b0718aae578bca17c95efb7bd77c6 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e apps="graph learn" users="5da386f14ab3cd74695b227be178fdab563a51ee880190803a8710e244cde311 01f3e3fd3964e514e588e4088109349c4c8e2849b5e19ed67307536e745d399f 369ae8f9a0794a1d43095a5556d9187647edec3955746146815751ad32656a2f ec7ab42b3c11645eb9c583dca47bcb0b08c11c40488bf5eab191e6f31bd880f9 3b6cb5066b742d9e98f3c6d166846a7991a61b18b16bda5ee3ad6e53dfc3634a 2170ad7fddf8e5b7f9f596be977b30c49357b605368870d564c8a1a66fc22edb 9df0645f96663afbd79dafeb5589aa9e8d98abf6f61adf91363aabd01e479be0 de9916d165d8450cf4f233909eec252c387fb211dd863266dd06f430df626733" common=10207361131900241764 together=29.959s times="2.86s 8.677s 9.144s 12.205s 14.697s 21.978s 25.21s 25.522s 27.982s 29.207s 29.922s 29.959s" release=6 visitors="b655f7575138ec65a35cd311c3d679eb5fdd6af4fff86899730c723c4d4e3c81 612f8589a16a2c45612d4829199452aaa44552619888fbe9f144d85f19d47a69 aaa0c9f65db00e8a5cc326c0926b2395f687dffb7354755750f4b82046e4e5bc 48053cf0f400fc9fb38fad9cf9e76211ee2aa805c987ea588dc75f87df10803a 829f0cc1d88db48529dcec7c76b95a2dbfdfee9efe5bb800f7d395909e56492c 3f6efd3bcf7a6ed9a7999071d902faab0089997f855064a001c5b67f29bb7008 8fbe690f53cea9858454f9f10a8ff9ae2f28c358bff8b221ebeb6894f32b3ef9 4ebc3adddd847a8dde9c5f92bb61d771aa3d5d519e82ffbc878c7884b569b256" searchable=yes
  script 2 roles identity=3f6efd3bcf7a6ed9a7999071d902faab0089997f855064a001c5b67f29bb7008 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e do=view_invalidated whom=2170ad7fddf8e5b7f9f596be977b30c49357b605368870d564c8a1a66fc22edb was="" times=2s beyond=yes searchable=yes
  script 12 roles identity=8fbe690f53cea9858454f9f10a8ff9ae2f28c358bff8b221ebeb6894f32b3ef9 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e do=view_invalidated whom=9df0645f96663afbd79dafeb5589aa9e8d98abf6f61adf91363aabd01e479be0 was="" times=2s beyond=yes searchable=yes
  script 7 passes identity=b655f7575138ec65a35cd311c3d679eb5fdd6af4fff86899730c723c4d4e3c81 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e do=delegate whom=2170ad7fddf8e5b7f9f596be977b30c49357b605368870d564c8a1a66fc22edb was="" times=4.564s policy=chat searchable=yes
  script 7 passes identity=b655f7575138ec65a35cd311c3d679eb5fdd6af4fff86899730c723c4d4e3c81 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e do=recall whom=2170ad7fddf8e5b7f9f596be977b30c49357b605368870d564c8a1a66fc22edb was="" times=19.596s searchable=yes
  script 7 passes identity=b655f7575138ec65a35cd311c3d679eb5fdd6af4fff86899730c723c4d4e3c81 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e do=delegate whom=9df0645f96663afbd79dafeb5589aa9e8d98abf6f61adf91363aabd01e479be0 was="" times=19.696s policy=chat searchable=yes
  script 7 passes identity=b655f7575138ec65a35cd311c3d679eb5fdd6af4fff86899730c723c4d4e3c81 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e do=delegate whom=9df0645f96663afbd79dafeb5589aa9e8d98abf6f61adf91363aabd01e479be0 was="" times=7.359s policy=fields searchable=yes
  script 7 chat identity=b655f7575138ec65a35cd311c3d679eb5fdd6af4fff86899730c723c4d4e3c81 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e opens=1 reacts=true watch=yes times="2.459s 9.79s 10.995s 11.692s 13.508s" rename=0.14 twice=0.2 searchable=yes
  script 1 chat identity=612f8589a16a2c45612d4829199452aaa44552619888fbe9f144d85f19d47a69 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e opens=1 reacts=true watch=yes times="8.122s 19.224s 19.593s 20.902s 22.024s 22.303s 26.242s 29.011s 29.76s" rename=0.14 twice=0.2 searchable=yes
  script 3 chat identity=aaa0c9f65db00e8a5cc326c0926b2395f687dffb7354755750f4b82046e4e5bc space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e opens=0 reacts=true watch=yes times="3.069s 5.27s 16.594s 16.947s 17.383s 19.318s 21.096s 23.487s 26.792s" rename=0.14 twice=0.2 searchable=yes
  script 14 chat identity=48053cf0f400fc9fb38fad9cf9e76211ee2aa805c987ea588dc75f87df10803a space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e opens=0 reacts=true watch=yes times="2.463s 4.532s 5.582s 10.885s 12.067s 23.384s" rename=0.14 twice=0.2 searchable=yes
  script 4 chat identity=829f0cc1d88db48529dcec7c76b95a2dbfdfee9efe5bb800f7d395909e56492c space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e opens=0 reacts=true watch=yes times="3.206s 3.743s 7.942s 18.947s 20.386s 20.958s 21.233s 23.984s 27.299s" rename=0.14 twice=0.2 searchable=yes
  script 2 chat identity=3f6efd3bcf7a6ed9a7999071d902faab0089997f855064a001c5b67f29bb7008 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e opens=0 reacts=true watch=yes times="20.292s 20.623s" rename=0.14 twice=0.2 searchable=yes
  script 12 chat identity=8fbe690f53cea9858454f9f10a8ff9ae2f28c358bff8b221ebeb6894f32b3ef9 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e opens=0 reacts=true watch=yes times="5.726s 16.344s 16.925s 18.967s 22.057s 27.062s" rename=0.14 twice=0.2 searchable=yes
  script 13 chat identity=4ebc3adddd847a8dde9c5f92bb61d771aa3d5d519e82ffbc878c7884b569b256 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e opens=0 reacts=true watch=yes times="8.447s 11.686s 17.83s 19.682s 23.486s 23.61s 25.442s" rename=0.14 twice=0.2 searchable=yes
  script 15 chat identity=ce7cbba8b0812c4320b880651afd44001c3acb9f755ce4ff9e6d132a9f10435e space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e opens=0 reacts=true watch=yes times="10.789s 18.331s 29.041s" rename=0.14 twice=0.2 searchable=yes
  script 9 chat identity=c9a9d02919580e8719c4774834d89ef9a6e80d7e4c2f583fb2ef1c7b74da5932 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e opens=0 reacts=true watch=yes times="7.415s 10.921s 19.678s 28.682s" rename=0.14 twice=0.2 searchable=yes
  script 5 chat identity=96f57ef6b4cc5ef71910b7550318992d1388f7a42df18cfb0b1cdfde3b1a4987 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e opens=0 reacts=true watch=yes times="16.986s 18.625s 23.473s 23.54s 24.319s 25.643s" rename=0.14 twice=0.2 searchable=yes
  script 1 membership identity=612f8589a16a2c45612d4829199452aaa44552619888fbe9f144d85f19d47a69 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e do=offer whom=de9916d165d8450cf4f233909eec252c387fb211dd863266dd06f430df626733 times="4.711s 5.411s 6.111s 6.811s 7.511s 8.211s" searchable=yes
  script 13 membership identity=4ebc3adddd847a8dde9c5f92bb61d771aa3d5d519e82ffbc878c7884b569b256 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e do=accept whom=01f3e3fd3964e514e588e4088109349c4c8e2849b5e19ed67307536e745d399f times="5.061s 5.761s 6.461s 7.161s 7.861s 8.561s" searchable=yes
  script 1 membership identity=612f8589a16a2c45612d4829199452aaa44552619888fbe9f144d85f19d47a69 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e do=remove whom=de9916d165d8450cf4f233909eec252c387fb211dd863266dd06f430df626733 times="20.378s 21.078s 21.778s 22.478s 23.178s 23.878s" searchable=yes
  script 3 membership identity=aaa0c9f65db00e8a5cc326c0926b2395f687dffb7354755750f4b82046e4e5bc space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e do=offer whom=de9916d165d8450cf4f233909eec252c387fb211dd863266dd06f430df626733 times="9.626s 10.326s 11.026s 11.726s 12.426s 13.126s" searchable=yes
  script 3 membership identity=aaa0c9f65db00e8a5cc326c0926b2395f687dffb7354755750f4b82046e4e5bc space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e do=offer whom=01f3e3fd3964e514e588e4088109349c4c8e2849b5e19ed67307536e745d399f times="11.097s 11.797s 12.497s 13.197s 13.897s 14.597s" searchable=yes
  script 14 membership identity=48053cf0f400fc9fb38fad9cf9e76211ee2aa805c987ea588dc75f87df10803a space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e do=offer whom=f98d5e1743f9ae680b721267a40f80cd6049dbfb8f3f1a02cd493c4f3594fbc0 times="7.863s 8.563s 9.263s 9.963s 10.663s 11.363s" searchable=yes
  script 15 membership identity=ce7cbba8b0812c4320b880651afd44001c3acb9f755ce4ff9e6d132a9f10435e space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e do=accept whom=ec7ab42b3c11645eb9c583dca47bcb0b08c11c40488bf5eab191e6f31bd880f9 times="8.213s 8.913s 9.613s 10.313s 11.013s 11.713s" searchable=yes
  script 14 membership identity=48053cf0f400fc9fb38fad9cf9e76211ee2aa805c987ea588dc75f87df10803a space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e do=remove whom=f98d5e1743f9ae680b721267a40f80cd6049dbfb8f3f1a02cd493c4f3594fbc0 times="21.915s 22.615s 23.315s 24.015s 24.715s 25.415s" searchable=yes
  script 3 membership identity=aaa0c9f65db00e8a5cc326c0926b2395f687dffb7354755750f4b82046e4e5bc space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e do=offer whom=f98d5e1743f9ae680b721267a40f80cd6049dbfb8f3f1a02cd493c4f3594fbc0 times="11.507s 12.207s 12.907s 13.607s 14.307s 15.007s" searchable=yes
  script 3 membership identity=aaa0c9f65db00e8a5cc326c0926b2395f687dffb7354755750f4b82046e4e5bc space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e do=offer whom=ec7ab42b3c11645eb9c583dca47bcb0b08c11c40488bf5eab191e6f31bd880f9 times="4.975s 5.675s 6.375s 7.075s 7.775s 8.475s" searchable=yes
  script 9 membership identity=c9a9d02919580e8719c4774834d89ef9a6e80d7e4c2f583fb2ef1c7b74da5932 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e do=leave whom=8b00c99f67319cac1ebc5bd39d7c89d9d4043eacb379905ce3cf13b23b725f6c times="18.807s 19.507s 20.207s 20.907s 21.607s 22.307s" searchable=yes
  script 7 membership identity=b655f7575138ec65a35cd311c3d679eb5fdd6af4fff86899730c723c4d4e3c81 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e do=appoint whom=01f3e3fd3964e514e588e4088109349c4c8e2849b5e19ed67307536e745d399f times="7.423s 8.123s 8.823s 9.523s 10.223s 10.923s" searchable=yes
  script 7 membership identity=b655f7575138ec65a35cd311c3d679eb5fdd6af4fff86899730c723c4d4e3c81 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e do=appoint whom=369ae8f9a0794a1d43095a5556d9187647edec3955746146815751ad32656a2f times="9.421s 10.121s 10.821s 11.521s 12.221s 12.921s" searchable=yes
  script 7 membership identity=b655f7575138ec65a35cd311c3d679eb5fdd6af4fff86899730c723c4d4e3c81 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e do=appoint whom=ec7ab42b3c11645eb9c583dca47bcb0b08c11c40488bf5eab191e6f31bd880f9 times="8.192s 8.892s 9.592s 10.292s 10.992s 11.692s" searchable=yes
  script 7 membership identity=b655f7575138ec65a35cd311c3d679eb5fdd6af4fff86899730c723c4d4e3c81 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e do=resign whom=5da386f14ab3cd74695b227be178fdab563a51ee880190803a8710e244cde311 times="23.831s 24.531s 25.231s 25.931s 26.631s 27.331s" searchable=yes
  script 1 membership identity=612f8589a16a2c45612d4829199452aaa44552619888fbe9f144d85f19d47a69 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e do=resign whom=01f3e3fd3964e514e588e4088109349c4c8e2849b5e19ed67307536e745d399f times="23.831s 24.531s 25.231s 25.931s 26.631s 27.331s" searchable=yes
  script 3 membership identity=aaa0c9f65db00e8a5cc326c0926b2395f687dffb7354755750f4b82046e4e5bc space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e do=resign whom=369ae8f9a0794a1d43095a5556d9187647edec3955746146815751ad32656a2f times="23.831s 24.531s 25.231s 25.931s 26.631s 27.331s" searchable=yes
  script 14 membership identity=48053cf0f400fc9fb38fad9cf9e76211ee2aa805c987ea588dc75f87df10803a space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e do=resign whom=ec7ab42b3c11645eb9c583dca47bcb0b08c11c40488bf5eab191e6f31bd880f9 times="23.831s 24.531s 25.231s 25.931s 26.631s 27.331s" searchable=yes
  script 7 typing identity=b655f7575138ec65a35cd311c3d679eb5fdd6af4fff86899730c723c4d4e3c81 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e opens=1 marks=true times="9.167s 9.451s 9.747s 10.022s 10.157s 10.45s 16.9s 17.091s 17.255s 17.422s 17.698s 23.074s 23.332s 23.592s 23.723s 23.938s 24.234s" blocks=true watch=true searchable=yes
  script 1 typing identity=612f8589a16a2c45612d4829199452aaa44552619888fbe9f144d85f19d47a69 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e opens=0 marks=true times="3.911s 4.078s 4.363s 4.51s 4.638s 4.892s 5.017s 15.335s 15.352s 15.55s 15.635s 15.737s 15.81s 16.034s 16.051s 16.192s 16.325s 16.434s 16.576s" blocks=true watch=true searchable=yes
  script 3 typing identity=aaa0c9f65db00e8a5cc326c0926b2395f687dffb7354755750f4b82046e4e5bc space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e opens=0 marks=true times="8.414s 8.591s 8.81s 9.061s 9.199s 12.105s 12.302s 12.425s 21.073s 21.341s 21.595s 21.823s" blocks=true watch=true searchable=yes
  script 4 typing identity=829f0cc1d88db48529dcec7c76b95a2dbfdfee9efe5bb800f7d395909e56492c space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e opens=0 marks=true times="5.049s 5.192s 5.416s 5.58s 5.859s 6.045s 20.334s 20.482s 20.715s 20.963s 27.641s 27.846s 28.018s 28.277s 28.436s 28.579s" blocks=true watch=true searchable=yes
  script 2 typing identity=3f6efd3bcf7a6ed9a7999071d902faab0089997f855064a001c5b67f29bb7008 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e opens=0 marks=true times="18.857s 19.123s" blocks=true watch=true searchable=yes
  script 12 typing identity=8fbe690f53cea9858454f9f10a8ff9ae2f28c358bff8b221ebeb6894f32b3ef9 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e opens=0 marks=true times="13.906s 14.177s" blocks=true watch=true searchable=yes
  script 13 typing identity=4ebc3adddd847a8dde9c5f92bb61d771aa3d5d519e82ffbc878c7884b569b256 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e opens=0 marks=true times=5.771s blocks=true watch=true searchable=yes
  script 15 typing identity=ce7cbba8b0812c4320b880651afd44001c3acb9f755ce4ff9e6d132a9f10435e space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e opens=0 marks=true times="5.171s 5.377s 5.562s 5.702s 12.782s 12.925s 21.743s 21.895s 22.014s 22.172s 22.307s 22.525s 22.775s 22.938s 23.064s 23.364s 23.633s 23.782s 25.635s 25.914s 26.144s 26.314s" blocks=true watch=true searchable=yes
  script 9 typing identity=c9a9d02919580e8719c4774834d89ef9a6e80d7e4c2f583fb2ef1c7b74da5932 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e opens=0 marks=true times="16.196s 16.437s 16.695s 16.885s 22.174s 22.31s 22.516s 27.572s 27.819s 28.384s 28.486s 28.764s 28.939s" blocks=true watch=true searchable=yes
  script 5 typing identity=96f57ef6b4cc5ef71910b7550318992d1388f7a42df18cfb0b1cdfde3b1a4987 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e opens=0 marks=true times="8.199s 8.41s 8.629s 8.906s 19.976s 20.182s 20.429s" blocks=true watch=true searchable=yes
  script 7 races identity=b655f7575138ec65a35cd311c3d679eb5fdd6af4fff86899730c723c4d4e3c81 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e release=6 within=5ms spare=24s peers="1 3 14 4 2 12 13 15" devices="" times="14.3s 17.753s 22.783s" searchable=yes
  script 1 races identity=612f8589a16a2c45612d4829199452aaa44552619888fbe9f144d85f19d47a69 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e release=6 within=5ms spare=24s peers="3 14 4 2 12 13 15 9" devices="" times=28.1s searchable=yes
  script 3 races identity=aaa0c9f65db00e8a5cc326c0926b2395f687dffb7354755750f4b82046e4e5bc space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e release=6 within=5ms spare=24s peers="14 4 2 12 13 15 9 5" devices="" times="4.277s 26.639s" searchable=yes
  script 14 races identity=48053cf0f400fc9fb38fad9cf9e76211ee2aa805c987ea588dc75f87df10803a space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e release=6 within=5ms spare=24s peers="4 2 12 13 15 9 5 7" devices="" times="6.65s 8.184s 24.572s" searchable=yes
  script 4 races identity=829f0cc1d88db48529dcec7c76b95a2dbfdfee9efe5bb800f7d395909e56492c space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e release=6 within=5ms spare=24s peers="2 12 13 15 9 5 7 1" devices="" times="5.903s 7.958s 11.373s 16.559s 21.47s 21.83s 22.769s 29.466s" searchable=yes
  script 2 races identity=3f6efd3bcf7a6ed9a7999071d902faab0089997f855064a001c5b67f29bb7008 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e release=6 within=5ms spare=24s peers="12 13 15 9 5 7 1 3" devices="" times="4.036s 5.136s" searchable=yes
  script 12 races identity=8fbe690f53cea9858454f9f10a8ff9ae2f28c358bff8b221ebeb6894f32b3ef9 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e release=6 within=5ms spare=24s peers="13 15 9 5 7 1 3 14" devices="" times="5.728s 27.571s" searchable=yes
  script 13 races identity=4ebc3adddd847a8dde9c5f92bb61d771aa3d5d519e82ffbc878c7884b569b256 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e release=6 within=5ms spare=24s peers="15 9 5 7 1 3 14 4" devices="" times="6.86s 7.628s 17.606s" searchable=yes
  script 15 races identity=ce7cbba8b0812c4320b880651afd44001c3acb9f755ce4ff9e6d132a9f10435e space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e release=6 within=5ms spare=24s peers="9 5 7 1 3 14 4 2" devices="" times="" searchable=yes
  script 9 races identity=c9a9d02919580e8719c4774834d89ef9a6e80d7e4c2f583fb2ef1c7b74da5932 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e release=6 within=5ms spare=24s peers="5 7 1 3 14 4 2 12" devices="" times=24.545s searchable=yes
  script 5 races identity=96f57ef6b4cc5ef71910b7550318992d1388f7a42df18cfb0b1cdfde3b1a4987 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e release=6 within=5ms spare=24s peers="7 1 3 14 4 2 12 13" devices="" times="17.318s 21.376s 23.916s 25.192s 29.674s" searchable=yes
  script 4 broadcasts identity=829f0cc1d88db48529dcec7c76b95a2dbfdfee9efe5bb800f7d395909e56492c space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e times="23.177s 23.245s 23.313s 23.381s 23.449s 23.517s 23.585s 23.653s 23.721s 23.789s 23.857s 23.925s 23.993s 24.061s 24.129s 24.197s 24.265s 24.333s 24.401s 24.469s 24.537s 24.605s 24.673s 24.741s 24.809s 24.877s 24.945s 25.013s 25.081s 25.149s 25.217s 25.285s 25.353s 25.421s 25.489s 25.557s 25.625s 25.693s 25.761s 25.829s 25.897s 25.965s 26.033s 26.101s 26.169s 26.237s 26.305s 26.373s 26.441s 26.509s 26.577s 26.645s 26.713s 26.781s 26.849s 26.917s 26.985s 27.053s 27.121s 27.189s 27.257s" bytes=8196 searchable=yes
  script 1 broadcasts identity=612f8589a16a2c45612d4829199452aaa44552619888fbe9f144d85f19d47a69 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e times="23.177s 23.521s 23.564s 23.693s 23.779s 23.865s 23.951s 23.994s 24.037s 24.123s 24.209s 24.467s 24.639s 24.682s 24.854s 24.897s 25.026s 25.112s 25.585s 26.187s 26.832s 26.961s 27.047s" bytes=5208 searchable=yes
  script 3 broadcasts identity=aaa0c9f65db00e8a5cc326c0926b2395f687dffb7354755750f4b82046e4e5bc space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e times="23.22s 23.392s 23.65s 23.822s 23.908s 24.08s 24.166s 24.338s 24.381s 24.424s 24.553s 24.94s 24.983s 25.069s 25.155s 25.327s 25.456s 25.499s 25.542s 25.757s 25.8s 25.843s 25.972s 26.015s 26.316s 26.445s 26.488s 26.531s 26.574s 26.617s 26.746s 26.918s 27.004s 27.09s 27.133s 27.176s 27.262s" bytes=5208 searchable=yes
  script 14 broadcasts identity=48053cf0f400fc9fb38fad9cf9e76211ee2aa805c987ea588dc75f87df10803a space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e times="23.263s 23.306s 23.349s 23.435s 23.478s 23.607s 23.736s 24.252s 24.295s 24.51s 24.596s 24.725s 24.768s 24.811s 25.198s 25.241s 25.284s 25.37s 25.413s 25.628s 25.671s 25.714s 25.886s 25.929s 26.058s 26.101s 26.144s 26.23s 26.273s 26.359s 26.402s 26.66s 26.703s 26.789s 26.875s 27.219s" bytes=5208 searchable=yes
  script 7 apps identity=b655f7575138ec65a35cd311c3d679eb5fdd6af4fff86899730c723c4d4e3c81 space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e apps=chat role=owner others=3b6cb5066b742d9e98f3c6d166846a7991a61b18b16bda5ee3ad6e53dfc3634a first=true agents=false byzantine=false canaries=no times="3.786s 6.103s 8.194s 9.733s 10.199s 12.724s 14.441s 14.599s 14.727s 16.908s 17.952s 19.502s 21.87s 24.365s 26.641s 27.306s 28.687s" trash=0.11 photos=0.5 tokens=yes searchable=yes
  script 4 apps identity=829f0cc1d88db48529dcec7c76b95a2dbfdfee9efe5bb800f7d395909e56492c space=56bfdcf2b8a941d1d78495ccba320ee3da5d5c65d2e5c7da4f702088a3741b8e apps=chat role=member others=5da386f14ab3cd74695b227be178fdab563a51ee880190803a8710e244cde311 first=false agents=false byzantine=false canaries=no times="5.833s 12.761s 13.549s 17.203s 17.23s 17.522s 17.823s 21.826s 24.575s 25.597s 27.847s 28.61s 29.883s" trash=0.11 photos=0.5 tokens=yes searchable=yes
  fault sleep 5.003465513s 15.854765513s hosts=13
  fault sleep 4.932655574s 15.783955574s hosts=15
  fault partition 138ms 2.232s from=9 to=1-8,10-15
  fault one-way-cut 15.293s 17.458s from=1-3,7-9,11-12,14-15 to=4-6,10,13
  fault offline 7.051s 18.281s from=5 to=1-15
  fault offline 7.051s 11.752s from=1,3,14 to=1-15
  fault tab-crash 16.036054817s 16.378924457s hosts=1
  fault tab-crash 15.908152851s 16.048252804s hosts=3
  fault tab-crash 15.793967184s 16.05742017s hosts=7
  fault tab-crash 14.666798756s 14.989707391s hosts=14
  fault offline 23.177s 27.369s from=4 to=1-15
  fault tab-crash 15.582740046s 15.684523876s hosts=1
  fault tab-crash 28.197531499s 28.549060051s hosts=1
  fault tab-crash 16.962236903s 17.084779251s hosts=3
  fault tab-crash 28.280378388s 28.4304672s hosts=3
  fault tab-crash 20.324517171s 20.568312249s hosts=14
  fault tab-crash 28.960512607s 29.036981048s hosts=14
