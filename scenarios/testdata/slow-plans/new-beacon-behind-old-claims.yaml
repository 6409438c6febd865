# A new beacon whose causal buffer overflows must pull all that its neighbours have, or it stays seconds behind.
lgos-sim-plan: 1
seed: 3371144066396602
luck: 11
nodes: 13
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 13
  duration: 34s
  sample: 8.5s
  network:
    kind: fixed
    latency: 194ms
    jitter: 0.01
    congestion: true
    transport: webrtc
    tab_timeout: 3s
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
      device: hidden
      index: true
    - name: unlucky
      count: 4
      all: true
      role: member
      device: laptop
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: copier
        commit_reveal: true
    - name: beacons
      count: 1
      all: true
      beacon: true
    - name: operator
      count: 1
      all: true
      role: owner
    - name: refuge
      count: 1
      all: true
      beacon: true
  work:
    - kind: compute
      lenders:
        - people
        - unlucky
        - liars
      givers:
        - owners
      tasks: 12
      workers: 4
      commit_reveal: true
    - kind: tasks
      workers:
        - people
        - unlucky
        - liars
      validators:
        - validators
      requesters:
        - owners
      tasks: 27
      size: 4
      kernels:
        - chat.classify
      verify:
        - adaptive
      priorities:
        - 0
        - 4
        - 9
      deadline: 1m0s
      lease: 3s
    - kind: quorum
      groups:
        - owners
        - people
      operations: 66
      reads: 0.6
    - kind: graph
      groups:
        - owners
        - people
      operations: 65
      drafts: 0.48
    - kind: upgrade
      groups:
        - owners
      at: 8.333s
      retention: 10m0s
    - kind: races
      groups:
        - owners
        - people
      operations: 33
  faults:
    - kind: power-loss
      groups:
        - beacons
      begin: 26.981s
      end: 27.001s
      lasting: true
      restart:
        least: 20ms
  node:
    kernel: 6
    gone: 1
    page: 16
    limits:
      journal_waiting: 1
      journal_refused: 4
      broadcast_announcements: 4
      broadcast_leaders: 2
      reconcile_wanted: 1
      quorum_writes: 1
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
    - {at: 26s, by: operator, do: place_space, with: {acks: 1, beacons: [refuge]}, reply: [any]}
    - {at: 28.137s, by: operator, do: force_checkpoint, with: {acks: 1, beacons: [refuge]}, reply: [any]}
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      version: 2
plan: |
  calm 34s
  end 2m57.5276s
  sample 8.5s
  sample 17s
  sample 25.5s
  sample 34s
  sample 42.5s
  sample 51s
  sample 59.5s
  sample 1m8s
  sample 1m16.5s
  sample 1m25s
  sample 1m33.5s
  sample 1m42s
  sample 1m50.5s
  sample 1m59s
  sample 2m7.5s
  sample 2m16s
  sample 2m24.5s
  sample 2m33s
  sample 2m41.5s
  sample 2m50s
  script 1 core-probe identity=00e16970a1d9003064c437a2244e3af0e3edecd689eb02c8dc753b4ac33f27dd space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 attach=true quorum=true
  script 2 core-probe identity=4a3677568acfd01defd634495a44dce0747352513d9dd137a1b1a14d27269b0c space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 attach=true quorum=true
  script 4 core-probe identity=fafb832846d57e8547cfbd192deef5a13eea6f393d62bebcd6edfce9487202eb space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 attach=true quorum=true
  script 5 compute identity=f7d8cece852d259f130fa1f44cc47e88735d8c881406ba1291eb3cd40b20d643 space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 most=0 times=2.006s searchable=yes
  script 7 compute identity=9e072cc5765db86606202f3ed1f51520e8cc8887ea6c1aa8cfb5c042c48ae208 space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 most=1 times=2.017s searchable=yes
  script 13 compute identity=a03f30c78db9fca3579b5eee30a46a016f73b9b421dfc6d3f15cf4df7becf805 space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 most=0 times=2.89s searchable=yes
  script 2 compute identity=4a3677568acfd01defd634495a44dce0747352513d9dd137a1b1a14d27269b0c space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 most=1 times=1.277s searchable=yes
  script 4 compute identity=fafb832846d57e8547cfbd192deef5a13eea6f393d62bebcd6edfce9487202eb space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 most=0 times=1.605s searchable=yes
  script 10 compute identity=54e9dd7c19f284b4d278881b35b32b5f1433692a69ff5308ea4bdcc6efc9085d space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 most=1 times=2.444s searchable=yes
  script 11 compute identity=9b57a34ab8e4602524c41f77ee0c7fe97bfcb9de910d4d85cf4ad9285c81c548 space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 most=0 times=1.909s searchable=yes
  script 12 compute identity=c072790d293df3796b9077887f3f52552c0126f55f5ec1251f72088fba84d31c space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 most=1 times=1.904s searchable=yes
  script 1 compute identity=00e16970a1d9003064c437a2244e3af0e3edecd689eb02c8dc753b4ac33f27dd space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 kernel=pagerank.step input=020000000500000000000000fe48180f5ee4b30800000000000000000100000000000000000000000100000001000000000000000100000000000000 quorum=2 workers=4 times=13.832s commit_reveal=yes searchable=yes
  script 1 compute identity=00e16970a1d9003064c437a2244e3af0e3edecd689eb02c8dc753b4ac33f27dd space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 kernel=components.u32 input=040000000800000001000000000000000100000002000000000000000000000000000000000000000000000000000000000000000000000001000000000000000000000003000000 quorum=2 workers=4 times=27.688s commit_reveal=yes searchable=yes
  script 1 compute identity=00e16970a1d9003064c437a2244e3af0e3edecd689eb02c8dc753b4ac33f27dd space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 kernel=bfs.u32 input=0800000008000000020000000200000002000000000000000200000001000000020000000500000005000000050000000300000001000000020000000100000001000000030000000100000003000000 quorum=2 workers=4 times=27.688s commit_reveal=yes searchable=yes
  script 1 compute identity=00e16970a1d9003064c437a2244e3af0e3edecd689eb02c8dc753b4ac33f27dd space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 kernel=prefixsum.u32 input=100000003cc60a8c2b82a735dc236e68acc72ebf952d71d0c3e49fc61de63777b5b16dd0f898ec91071b397de9cba29e9ce6c6a3007511b5a811c728f91dfc6ce975c962 quorum=2 workers=4 times=10.774s commit_reveal=yes searchable=yes
  script 1 compute identity=00e16970a1d9003064c437a2244e3af0e3edecd689eb02c8dc753b4ac33f27dd space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 kernel=pagerank.u32 input=04000000080000001400000001000000000000000300000002000000010000000200000000000000000000000100000000000000020000000200000001000000000000000000000000000000 quorum=2 workers=4 times=22.157s commit_reveal=yes searchable=yes
  script 1 compute identity=00e16970a1d9003064c437a2244e3af0e3edecd689eb02c8dc753b4ac33f27dd space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 kernel=components.u32 input=040000000800000002000000000000000000000002000000000000000200000000000000000000000100000002000000010000000000000002000000000000000000000002000000 quorum=2 workers=4 times=24.116s commit_reveal=yes searchable=yes
  script 1 compute identity=00e16970a1d9003064c437a2244e3af0e3edecd689eb02c8dc753b4ac33f27dd space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 kernel=components.u32 input=040000000800000002000000000000000100000001000000010000000000000002000000020000000000000000000000020000000200000001000000020000000100000000000000 quorum=2 workers=4 times=15.32s commit_reveal=yes searchable=yes
  script 1 compute identity=00e16970a1d9003064c437a2244e3af0e3edecd689eb02c8dc753b4ac33f27dd space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 kernel=chat.classify input=100000000f0000004b6b7fdb78a884f6207768657265203d0000006275696c6420fe38a2207468652068656c6c6f207468616e6b732092ae20736869707065642063616e20c39c6ec3af636f64652062726f6b656e203f205b0000001ee008203f2074686520c39c6ec3af636f64652062726f6b656e20410630207768656e20e697a5e69cac207265706f72742068656c6c6f207468616e6b73205d3c7aa3de20736869707065642074686520697320826a696c61e5206300000063616e20d858a6ab358ffe2068656c6c6f20746865207765202c207768657265207468616e6b7320b5fcdfdfaec222b82087c1c7037420af7b5ce38fb644ab20746865202c2068656c6c6f20a42021207468616e6b7320af7f203f207468616e6b732032000000212020f11620fa87813820259845285d2d202c20757789ac3f701b20796f75201d3bec0c20e52c91d7ef820720c4cd2f7a20580000002c207468652063616e20e697a5e69cac207468616e6b732068656c6c6f20796f75207768656e20706c6561736520697320736869707065642021207265706f7274206c822f07e4b67922203f20bc8df5ce72098bbf202c202b000000776865726520796f752068656c6c6f20706c656173652021207265706f72742076fe197311110864202c202a00000063616e2021202c203f2073686970706564207468616e6b732021207468616e6b7320c1d7bf3a6added2066000000796f75204b44025520c39c6ec3af636f6465202c2030dfdf1d21f8fb202120796f75203f207468616e6b7320706c6561736520697320776865726520706c656173652063616e206973207768656e2077652062726f6b656e207003c345de20e697a5e69cac2041000000c39c6ec3af636f646520542aebb7fe34207265706f72742001416dfc20bada18992077686572652021207765206973206973207468652068f12069732063616e203e00000014e2285346203f207768656e203f20746865208b2a649aff4d2073686970706564207765207468616e6b732068656c6c6f20953420647de515103cc81c207300000093b72053a53b59b7f85620ca7120cc00707c20eecc912077652043ddf07dbc201a6358a1202120c39c6ec3af636f6465206275696c642077652063616e20776520706c65617365207768656e203ccda45a804df3207454f5207768656e20736869707065642062726f6b656e20796f7520a2204c0000007265706f7274208b0b1998350b206275696c6420746865207768656e207468616e6b7320c39c6ec3af636f6465203f207468616e6b7320796f75208defa65ff73b39bb206973208c0169d020000000002c0000007368697070656420706c656173652063616e207468616e6b732045bfc533207468616e6b732068656c6c6f2045000000c0d120706c6561736520c39c6ec3af636f646520e697a5e69cac2065e7365420e697a5e69cac200020736869707065642068656c6c6f202c206275696c6420776865726520 quorum=2 workers=4 times=15.241s commit_reveal=yes searchable=yes
  script 1 compute identity=00e16970a1d9003064c437a2244e3af0e3edecd689eb02c8dc753b4ac33f27dd space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 kernel=bfs.u32 input=0400000008000000000000000400000000000000000000000000000000000000000000000000000002000000000000000000000001000000010000000100000001000000010000000000000001000000 quorum=2 workers=4 times=31.549s commit_reveal=yes searchable=yes
  script 1 compute identity=00e16970a1d9003064c437a2244e3af0e3edecd689eb02c8dc753b4ac33f27dd space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 kernel=cosine.topk input=0f000000010000000a000000ce7d12bf18b9e5bee09abb3e9888223fb2fa2fbfc813033fb663293fc4b1913eae4839bf580a10be74016bbfb42fa5be00cd033d52cb373f40ebfebc12036dbf quorum=2 workers=4 times=12.957s commit_reveal=yes searchable=yes
  script 1 compute identity=00e16970a1d9003064c437a2244e3af0e3edecd689eb02c8dc753b4ac33f27dd space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 kernel=pagerank.u32 input=02000000080000000300000000000000000000000000000001000000000000000000000001000000000000000000000000000000000000000100000000000000000000000000000000000000 quorum=2 workers=4 times=33.49s commit_reveal=yes searchable=yes
  script 1 compute identity=00e16970a1d9003064c437a2244e3af0e3edecd689eb02c8dc753b4ac33f27dd space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 kernel=components.u32 input=040000000800000000000000000000000000000002000000000000000200000000000000010000000300000001000000030000000200000001000000010000000000000000000000 quorum=2 workers=4 times=26.106s commit_reveal=yes searchable=yes
  script 8 tasks identity=e97a0c1e97ed84e5891ba2b8e0a9758070cca9bbeb3d33e71999fb49e8a6e2eb space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 role=worker validator=yes times=1.745s searchable=yes
  script 5 tasks identity=f7d8cece852d259f130fa1f44cc47e88735d8c881406ba1291eb3cd40b20d643 space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 role=worker times=1.955s searchable=yes
  script 7 tasks identity=9e072cc5765db86606202f3ed1f51520e8cc8887ea6c1aa8cfb5c042c48ae208 space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 role=worker times=1.931s searchable=yes
  script 13 tasks identity=a03f30c78db9fca3579b5eee30a46a016f73b9b421dfc6d3f15cf4df7becf805 space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 role=worker times=1.171s searchable=yes
  script 2 tasks identity=4a3677568acfd01defd634495a44dce0747352513d9dd137a1b1a14d27269b0c space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 role=worker times=2.27s searchable=yes
  script 4 tasks identity=fafb832846d57e8547cfbd192deef5a13eea6f393d62bebcd6edfce9487202eb space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 role=worker times=1.718s searchable=yes
  script 10 tasks identity=54e9dd7c19f284b4d278881b35b32b5f1433692a69ff5308ea4bdcc6efc9085d space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 role=worker times=1.336s searchable=yes
  script 11 tasks identity=9b57a34ab8e4602524c41f77ee0c7fe97bfcb9de910d4d85cf4ad9285c81c548 space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 role=worker times=1.141s searchable=yes
  script 12 tasks identity=c072790d293df3796b9077887f3f52552c0126f55f5ec1251f72088fba84d31c space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 role=worker times=1.988s searchable=yes
  script 1 tasks identity=00e16970a1d9003064c437a2244e3af0e3edecd689eb02c8dc753b4ac33f27dd space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 role=requester seed=9e3e26ea68ac7ca1 kernels=chat.classify size=4 verify=adaptive priorities="0 4 9" deadline=60000 lease=3000 times="7.676s 8.779s 11.189s 11.657s 12.773s 12.796s 13.481s 13.825s 15.972s 16.397s 20.163s 20.868s 21.256s 21.988s 22.343s 22.793s 23.026s 24.751s 25.822s 25.957s 27.397s 28.357s 28.625s 29.057s 29.219s 29.561s 29.736s" searchable=yes
  script 1 quorum identity=00e16970a1d9003064c437a2244e3af0e3edecd689eb02c8dc753b4ac33f27dd space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 times="5.107s 8.023s 8.237s 9.087s 9.137s 9.154s 9.247s 10.208s 13.087s 15.088s 16.213s 17.195s 20.237s 33.206s" reads=0.6 searchable=yes
  script 5 quorum identity=f7d8cece852d259f130fa1f44cc47e88735d8c881406ba1291eb3cd40b20d643 space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 times="2.338s 3.24s 4.058s 5.057s 9.121s 9.275s 9.306s 14.05s 14.228s 15.01s 16.142s 21.04s 22.33s 23.31s 23.366s 25.303s 27.04s 31.092s 31.181s 32.021s 32.302s" reads=0.6 searchable=yes
  script 7 quorum identity=9e072cc5765db86606202f3ed1f51520e8cc8887ea6c1aa8cfb5c042c48ae208 space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 times="5.201s 11.025s 13.034s 16.176s 16.326s 16.366s 17.038s 26.202s 29.007s 32.025s" reads=0.6 searchable=yes
  script 13 quorum identity=a03f30c78db9fca3579b5eee30a46a016f73b9b421dfc6d3f15cf4df7becf805 space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 times="3.249s 4.238s 4.385s 6.363s 8.05s 9.012s 9.394s 10.095s 11.153s 12.037s 13.015s 15.161s 16.188s 18.176s 18.275s 19.184s 22.209s 26.022s 28.123s 29.007s 33.164s" reads=0.6 searchable=yes
  script 1 graph identity=00e16970a1d9003064c437a2244e3af0e3edecd689eb02c8dc753b4ac33f27dd space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 times="6.244s 7.88s 8.568s 11.683s 12.542s 14.126s 16.982s 17.32s 18.15s 19.011s 20.024s 21.228s 23.28s 25.139s 27.94s 30.032s 33.076s 33.789s" drafts=0.48 searchable=yes
  script 5 graph identity=f7d8cece852d259f130fa1f44cc47e88735d8c881406ba1291eb3cd40b20d643 space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 times="3.705s 5.429s 9.75s 11.738s 23.417s 25.176s 25.859s 26.943s 27.752s 28.512s 30.207s 31.721s 32.567s" drafts=0.48 searchable=yes
  script 7 graph identity=9e072cc5765db86606202f3ed1f51520e8cc8887ea6c1aa8cfb5c042c48ae208 space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 times="2.844s 4.244s 4.327s 9.985s 10.233s 15.434s 16.705s 19.554s 23.191s 26.663s 27.62s 28.956s 31.746s 31.869s 32.941s" drafts=0.48 searchable=yes
  script 13 graph identity=a03f30c78db9fca3579b5eee30a46a016f73b9b421dfc6d3f15cf4df7becf805 space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 times="2.693s 4.405s 5.159s 5.574s 7.52s 10.267s 10.722s 11.865s 13.634s 15.686s 16.118s 22.637s 23.3s 23.722s 25.359s 27.666s 28.7s 32.577s 33.254s" drafts=0.48 searchable=yes
  script 1 upgrade identity=00e16970a1d9003064c437a2244e3af0e3edecd689eb02c8dc753b4ac33f27dd space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 times="8.333s 9.333s 10.333s 11.333s 12.333s 13.333s 14.333s 15.333s 16.333s 17.333s 18.333s 19.333s 20.333s 21.333s 22.333s 23.333s 24.333s 25.333s 26.333s 27.333s 28.333s 29.333s 30.333s 31.333s 32.333s 33.333s" retention_ms=600000 searchable=yes
  script 1 races identity=00e16970a1d9003064c437a2244e3af0e3edecd689eb02c8dc753b4ac33f27dd space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 release=6 within=5ms spare=27.2s peers="5 7 13" devices="" times="3.492s 7.031s 12.077s 16.653s 19.941s 20.536s 23.67s 29.851s" searchable=yes
  script 5 races identity=f7d8cece852d259f130fa1f44cc47e88735d8c881406ba1291eb3cd40b20d643 space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 release=6 within=5ms spare=27.2s peers="7 13 1" devices="" times="4.642s 8.106s 8.627s 9.06s 10.079s 12.832s 15.441s 17.007s 21.795s 27.133s 32.784s" searchable=yes
  script 7 races identity=9e072cc5765db86606202f3ed1f51520e8cc8887ea6c1aa8cfb5c042c48ae208 space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 release=6 within=5ms spare=27.2s peers="13 1 5" devices="" times="3.879s 7.682s 8.799s 9.639s 13.833s 14.578s 14.738s 17.394s" searchable=yes
  script 13 races identity=a03f30c78db9fca3579b5eee30a46a016f73b9b421dfc6d3f15cf4df7becf805 space=8571a8322e4f98b610941c3c295ccf4ad51591428f7089e77f356713bfb62d50 release=6 within=5ms spare=27.2s peers="1 5 7" devices="" times="5.063s 8.625s 9.536s 13.777s 13.945s 27.969s" searchable=yes
  script 6 step name=number-1 times=26s space=project do=place_space with="{\"acks\":1,\"beacons\":[\"refuge\"]}" reply=any
  script 6 step name=number-2 times=28.137s space=project do=force_checkpoint with="{\"acks\":1,\"beacons\":[\"refuge\"]}" reply=any
  fault power-loss 26.981s 27.001s hosts=3 lasting on=3
