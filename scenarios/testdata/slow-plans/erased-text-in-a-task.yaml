# gone: a requester forgets the result of a graph job once its space erases text.
lgos-sim-plan: 1
seed: 1338176660962725
nodes: 8
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 8
  duration: 16s
  sample: 4s
  network:
    kind: regions
    jitter: 0.29
    congestion: true
    transport: webrtc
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
      index: true
    - name: temps
      count: 1
      all: true
      role: guest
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
        kind: colluder
    - name: beacons
      count: 1
      all: true
      role: member
      beacon: true
      service: true
  work:
    - kind: compute
      lenders:
        - people
        - liars
      givers:
        - owners
      tasks: 8
      workers: 4
      spoilt: 0.4
    - kind: roles
      by:
        - owners
      of:
        - temps
      changes: 12
      revoke: 0.33
      return: 0.32
    - kind: tasks
      workers:
        - people
        - liars
      validators:
        - validators
      requesters:
        - owners
      tasks: 31
      kernels:
        - graph.query
        - graph.index
        - graph.view
      verify:
        - quorum
      quorum: 3
      priorities:
        - 9
        - 0
      deadline: 1m0s
    - kind: chat
      groups:
        - owners
        - people
        - temps
      operations: 64
      channels: 2
      watch: true
      rename: 0.16
      refile: 0.05
      ahead: true
      final: 0.5
    - kind: finality
      groups:
        - owners
        - people
        - temps
      operations: 13
    - kind: apps
      groups:
        - owners
        - validators
      apps:
        - invitations
      operations: 23
      deletes: 0.2
      trash: 0.14
      erases: 0.25
      final: 1.0
  faults:
    - kind: hold
      groups:
        - liars
        - owners
      begin: 101ms
      end: 3.101s
    - kind: full-disk
      groups:
        - beacons
      begin: 523ms
      end: 14.859s
      room: 239
      reclaim: 7.942s
  node:
    kernel: 6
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
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
      acks: 1
  charters:
    - space: project
      retention: 15s
plan: |
  calm 16s
  end 10m16s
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
  sample 1m36.397s
  sample 1m40.397s
  sample 1m48.397s
  sample 2m4.397s
  sample 2m36.397s
  sample 3m40.397s
  sample 5m48.397s
  sample 10m4.397s
  script 1 compute identity=187d0265945b2c50eee5efbf2169c29650255495b2f6a788e9ac5af5d74b3f02 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 most=0 times=1.284s
  script 2 compute identity=e9394d8e085ac874bbfc17ffdcba2694aeb8cda39c8bf614bb4eec0f921a0f4e space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 most=1 times=2.96s
  script 3 compute identity=5220bcdb4af8d4db4ef2732e6fce17e26d40ee5254a4f3f6051bdd1d9b84f1b6 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 most=0 times=2.873s
  script 8 compute identity=61bcf7dbdaefb202a2f9fb08145a922c0b1af1297c205cf2eec098b0f15e710c space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 most=1 times=1.09s
  script 6 compute identity=327bd0ae900b1e53e2117e88c9b1edc23520e088348581f34fab246113776997 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 kernel=chat.classify input=100000003a000000be27e42068656c6c6f207768656e207768656e20776520706c65617365206a472068656c6c6f2068656c6c6f2068656c6c6f206973207f153220150000007265706f7274206973206f203f20e697a5e69cac203e000000c060b93c2652db206275696c6420afe6187bff20796f75207265706f72742068656c6c6f20e697a5e69cac202120e697a5e69cac209e872b207768656e2030000000706c65617365208e686f69bf1b202e51e2da2d83203f2062726f6b656e2062726f6b656e2074686520706c6561736520050000007768656e20780000007468616e6b7320736869707065642069732057a8e62062726f6b656e20b4b0075aaecf6940203f20c220a90e04f7303fdf20d045207e7563207768657265207265706f72742063616e20ef22b9a2463b6f2008356dd0502010f17198caa3d27d206ee328aaad085b20adbb09da27685320706c6561736520230000007768657265207768657265207468652063616e20697320776520234a720490675b3e204700000068656c6c6f2062726f6b656e207765203f207265706f7274206d207768657265203f202c20697320c6baf8ef64207768656e2021202c203f202c20762058412062726f6b656e206f00000094a3532073686970706564209a20a2ec27a22205f18c2092f9be50a8b94d63200b207768656e209fb76d4a9b207265706f7274202120776865726520e697a5e69cac2063616e20706c6561736520c4206973207265706f727420706c65617365202c207cf22f74207265706f727420560000007089bd6220212062726f6b656e20796f752068656c6c6f203f2056e92082214d21a9362074686520e697a5e69cac2063616e206973207468616e6b7320c39c6ec3af636f6465207368697070656420e697a5e69cac2031000000796f752062726f6b656e203f20796f752087516320310f20776520212037e0f62069732062726f6b656e20f0b5f911f4200b000000b7b0d820746865207765206f0000006275696c642077686572652063616e203f20746865206275696c64207468616e6b73207265706f72742069732043ff2081f22021207265706f727420d71bc90e850a209ae4588c14d1a92068656c6c6f20c39c6ec3af636f6465203f2015031ff4c0808c85201a1a5dbdd660203f207b00000022a8c308b987c8c920c39c6ec3af636f646520736869707065642053674420e697a5e69cac20697320c39c6ec3af636f646520796f75200a908b9d32a3aac42062726f6b656e20796f752073686970706564207468616e6b73206275696c64207265706f72742063616e20776865726520c39c6ec3af636f6465203c0000007265706f7274202120312063616e20a266ac7fa594f693205b20e0747e620c996b206f2d672d2415a220697320de22207768656e203f207768656e207400000063616e207768656e203c0789634e504ade206275696c6420776520776520e697a5e69cac2021208072f9a82b6a7e20407ba9c6200dc636dc4220736869707065642077686572652062726f6b656e203f2077686572652077686572652095202120e697a5e69cac20212073686970706564202120 quorum=2 workers=4 times=6.8s
  script 6 compute identity=327bd0ae900b1e53e2117e88c9b1edc23520e088348581f34fab246113776997 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 kernel=cosine.topk input=01000000070000000100000020a23cbf94b6623f30f12d3e203d09be3e4052bf8647663f34e7793ffc44bcbe003d0abd48f1263f4637673fac1a6ebf96103fbf528432bf quorum=2 workers=4 times=9.608s
  script 6 compute identity=327bd0ae900b1e53e2117e88c9b1edc23520e088348581f34fab246113776997 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 kernel=matmul.f32 input=01000000030000000200000037e417bff1cc113f0761f23fcbcb9b3f8638e4bee3de363e56fbe9bf1706bfbe5a61a7 quorum=2 workers=4 times=15.844s
  script 6 compute identity=327bd0ae900b1e53e2117e88c9b1edc23520e088348581f34fab246113776997 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 kernel=pagerank.u32 input=01000000080000000100000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000 quorum=2 workers=4 times=14.492s
  script 6 compute identity=327bd0ae900b1e53e2117e88c9b1edc23520e088348581f34fab246113776997 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 kernel=pagerank.u32 input=020000000800000002000000010000000000000000000000000000000100000001000000000000000000000000000000000000000000000000000000000000000000000001000000000000 quorum=2 workers=4 times=8.727s
  script 6 compute identity=327bd0ae900b1e53e2117e88c9b1edc23520e088348581f34fab246113776997 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 kernel=pagerank.step input=0200000005000000000000008ca9f800dc51ff0c01000000000000000000000000000000000000000000000000000000000000000000000000000000 quorum=2 workers=4 times=13.758s
  script 6 compute identity=327bd0ae900b1e53e2117e88c9b1edc23520e088348581f34fab246113776997 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 kernel=cosine.topk input=01000000060000000100000018beb13e881af73e48da36bed2c279bf9013dd3df8c7033fa018d6bef039a33d100e723e78d26abe2a3c573f00f921be quorum=2 workers=4 times=10.469s
  script 6 compute identity=327bd0ae900b1e53e2117e88c9b1edc23520e088348581f34fab246113776997 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 kernel=pagerank.u32 input=04000000080000000f000000030000000000000001000000010000000100000000000000000000000000000000000000010000000000000000000000010000000000000003000000030000 quorum=2 workers=4 times=10.469s
  script 6 roles identity=327bd0ae900b1e53e2117e88c9b1edc23520e088348581f34fab246113776997 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 do=grant whom=4627fd35cbe66b37a3b1d31126760fde03eed80806992db3d76cb8566434d47f was=guest times=14.503s
  script 6 roles identity=327bd0ae900b1e53e2117e88c9b1edc23520e088348581f34fab246113776997 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 do=grant whom=4627fd35cbe66b37a3b1d31126760fde03eed80806992db3d76cb8566434d47f was=guest times=7.273s
  script 6 roles identity=327bd0ae900b1e53e2117e88c9b1edc23520e088348581f34fab246113776997 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 do=grant whom=4627fd35cbe66b37a3b1d31126760fde03eed80806992db3d76cb8566434d47f was=guest times=2.957s
  script 6 roles identity=327bd0ae900b1e53e2117e88c9b1edc23520e088348581f34fab246113776997 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 do=revoke whom=4627fd35cbe66b37a3b1d31126760fde03eed80806992db3d76cb8566434d47f was=guest times=13.95s
  script 6 roles identity=327bd0ae900b1e53e2117e88c9b1edc23520e088348581f34fab246113776997 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 do=grant whom=4627fd35cbe66b37a3b1d31126760fde03eed80806992db3d76cb8566434d47f was=guest times=15.669s
  script 6 roles identity=327bd0ae900b1e53e2117e88c9b1edc23520e088348581f34fab246113776997 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 do=grant whom=4627fd35cbe66b37a3b1d31126760fde03eed80806992db3d76cb8566434d47f was=guest times=14.047s
  script 6 roles identity=327bd0ae900b1e53e2117e88c9b1edc23520e088348581f34fab246113776997 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 do=revoke whom=4627fd35cbe66b37a3b1d31126760fde03eed80806992db3d76cb8566434d47f was=guest times=15.626s
  script 6 roles identity=327bd0ae900b1e53e2117e88c9b1edc23520e088348581f34fab246113776997 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 do=grant whom=4627fd35cbe66b37a3b1d31126760fde03eed80806992db3d76cb8566434d47f was=guest times=15.747s back=1
  script 6 roles identity=327bd0ae900b1e53e2117e88c9b1edc23520e088348581f34fab246113776997 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 do=revoke whom=4627fd35cbe66b37a3b1d31126760fde03eed80806992db3d76cb8566434d47f was=guest times=10.148s
  script 6 roles identity=327bd0ae900b1e53e2117e88c9b1edc23520e088348581f34fab246113776997 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 do=revoke whom=4627fd35cbe66b37a3b1d31126760fde03eed80806992db3d76cb8566434d47f was=guest times=5.271s
  script 6 roles identity=327bd0ae900b1e53e2117e88c9b1edc23520e088348581f34fab246113776997 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 do=grant whom=4627fd35cbe66b37a3b1d31126760fde03eed80806992db3d76cb8566434d47f was=guest times=8.137s
  script 6 roles identity=327bd0ae900b1e53e2117e88c9b1edc23520e088348581f34fab246113776997 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 do=grant whom=4627fd35cbe66b37a3b1d31126760fde03eed80806992db3d76cb8566434d47f was=guest times=4.346s
  script 6 roles identity=327bd0ae900b1e53e2117e88c9b1edc23520e088348581f34fab246113776997 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 do=revoke whom=4627fd35cbe66b37a3b1d31126760fde03eed80806992db3d76cb8566434d47f was=guest times=9.782s
  script 5 tasks identity=5ad05f6eb642eedb95d81ae05f62c6c8af12f9327c6087d9da075aca146afb4c space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 role=worker validator=yes times=2.958s
  script 1 tasks identity=187d0265945b2c50eee5efbf2169c29650255495b2f6a788e9ac5af5d74b3f02 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 role=worker times=1.098s
  script 2 tasks identity=e9394d8e085ac874bbfc17ffdcba2694aeb8cda39c8bf614bb4eec0f921a0f4e space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 role=worker times=1.899s
  script 3 tasks identity=5220bcdb4af8d4db4ef2732e6fce17e26d40ee5254a4f3f6051bdd1d9b84f1b6 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 role=worker times=2.697s
  script 8 tasks identity=61bcf7dbdaefb202a2f9fb08145a922c0b1af1297c205cf2eec098b0f15e710c space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 role=worker times=2.037s
  script 6 tasks identity=327bd0ae900b1e53e2117e88c9b1edc23520e088348581f34fab246113776997 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 role=requester seed=d50903b4c602c99a kernels="graph.query graph.index graph.view" size=16 verify=quorum quorum=3 priorities="9 0" deadline=60000 times="6.031s 6.368s 6.857s 6.91s 7.424s 7.618s 7.765s 7.974s 8.231s 8.343s 8.609s 8.743s 9.138s 9.161s 9.181s 9.191s 9.194s 9.294s 9.643s 9.663s 9.973s 10.149s 10.389s 10.424s 10.833s 11.232s 11.289s 11.516s 11.818s 11.828s 11.956s"
  script 6 chat identity=327bd0ae900b1e53e2117e88c9b1edc23520e088348581f34fab246113776997 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 opens=1 reacts=true watch=yes times="3.991s 5.962s 6.143s 6.209s 6.339s 7.228s 8.005s 9.224s 9.418s 10.361s 10.953s 14.703s 15.427s" rename=0.16 refile=0.05 final=0.5
  script 1 chat identity=187d0265945b2c50eee5efbf2169c29650255495b2f6a788e9ac5af5d74b3f02 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 opens=1 reacts=true watch=yes times="2.253s 3.224s 4.598s 5.461s 7.328s 8.004s 8.843s 11.739s 13.987s 14.174s" rename=0.16 refile=0.05 final=0.5
  script 2 chat identity=e9394d8e085ac874bbfc17ffdcba2694aeb8cda39c8bf614bb4eec0f921a0f4e space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 opens=0 reacts=true watch=yes times="2.672s 3.555s 4.087s 4.265s 4.555s 4.921s 5.128s 6.148s 6.543s 7.023s 8.23s 9.284s 10.182s 10.434s 11.359s 11.844s 12.051s 12.439s 13.709s 14.064s 15.314s" rename=0.16 refile=0.05 final=0.5
  script 3 chat identity=5220bcdb4af8d4db4ef2732e6fce17e26d40ee5254a4f3f6051bdd1d9b84f1b6 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 opens=0 reacts=true watch=yes times="5.163s 7.34s 7.541s 10.706s 10.731s 11.181s 13.411s 13.828s 13.968s 15.095s 15.401s" rename=0.16 refile=0.05 final=0.5
  script 4 chat identity=8f5a0ebbf94519224830d1ac906d5f2f4efa54a20eb5066e721d5f53901fba2e space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 opens=0 reacts=true watch=yes times="3.965s 7.084s 7.664s 8.753s 11.828s 12.963s 13.234s 14.286s 15.517s" rename=0.16 refile=0.05 final=0.5
  script 6 finality identity=327bd0ae900b1e53e2117e88c9b1edc23520e088348581f34fab246113776997 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 times=6.87s
  script 1 finality identity=187d0265945b2c50eee5efbf2169c29650255495b2f6a788e9ac5af5d74b3f02 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 times="5.15s 11.029s 13.767s"
  script 2 finality identity=e9394d8e085ac874bbfc17ffdcba2694aeb8cda39c8bf614bb4eec0f921a0f4e space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 times="10.065s 11.873s 15.004s"
  script 3 finality identity=5220bcdb4af8d4db4ef2732e6fce17e26d40ee5254a4f3f6051bdd1d9b84f1b6 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 times="4.285s 13.051s 14.357s 14.752s"
  script 4 finality identity=8f5a0ebbf94519224830d1ac906d5f2f4efa54a20eb5066e721d5f53901fba2e space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 times="10.14s 10.993s"
  script 6 apps identity=327bd0ae900b1e53e2117e88c9b1edc23520e088348581f34fab246113776997 space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 apps=invitations role=owner others=54e187f9436ad7adc71a621f262d91a73f54147237bb5c3aa75844fadbcd10ea first=true agents=false byzantine=false canaries=no times="3.485s 4.72s 9.951s 9.99s 11.006s 12.04s 12.451s 14.535s" deletes=0.2 final=1 trash=0.14 erases=0.25
  script 5 apps identity=5ad05f6eb642eedb95d81ae05f62c6c8af12f9327c6087d9da075aca146afb4c space=60a66b6ed1f1b11f517db4e44b823c75ff1b719abbfd51f52debfda308f78097 apps=invitations role=admin others=81953b400c7101d788336f423b693195aebe3a562478e61039c8466af0cd6082 first=false agents=false byzantine=false canaries=no times="2.73s 3.728s 5.96s 7.205s 9.939s 10.64s 11.308s 11.996s 12.048s 12.216s 13.039s 14.27s 14.403s 14.827s 15.582s" deletes=0.2 final=1 trash=0.14 erases=0.25
  fault hold 101ms 3.101s hosts=6,8
  fault full-disk 523ms 14.859s hosts=7 room=239 reclaim=7.942s
