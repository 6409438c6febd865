# A reader with two connections to a holder takes waiting chunks for lost. The holder queued a copy for each request
# (delivery/bounded-repeats).
lgos-sim-plan: 1
seed: 2734075379724362
nodes: 5
device: ""
set:
  enforce: all
scenario:
  name: generated
  about: A run of the generator.
  nodes: 5
  duration: 16s
  sample: 8s
  network:
    kind: regions
    jitter: 0.15
    loss: 0.02
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    unreliable: shared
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
      device: phone
      rounding: fma
      index: true
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: people-2
      count: 1
      all: true
      role: admin
      device: phone
      rounding: fma
      index: true
    - name: people-3
      count: 1
      all: true
      role: member
      device: phone
      rounding: fma
      index: true
      leaf: true
  work:
    - kind: tasks
      workers:
        - people
        - people-2
        - people-3
      validators:
        - validators
      requesters:
        - owners
      tasks: 14
      burst: 1
      shape: 700x32x4
      operands: 5
      kernels:
        - cosine.topk
      verify:
        - quorum
      quorum: 3
      priorities:
        - 9
        - 4
      deadline: 1m0s
      lease: 5.221s
      operand_bytes: 358400
    - kind: focus
      groups:
        - owners
        - people
        - people-2
        - people-3
      subjects:
        - register
      operations: 9
      until: 15.62s
      phases:
        - begin: 15.62s
          end: 15.624s
          groups:
            - owners
            - people
            - people-2
            - people-3
          moves: 2
    - kind: races
      groups:
        - owners
        - people
        - people-2
        - people-3
      operations: 13
      same: true
  faults:
    - kind: lost-disk
      begin: 7.839s
      end: 11.848s
      restart:
        least: 50ms
        most: 373ms
  node:
    kernel: 6
    strategy: flood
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
  enforce:
    - all
  searchable: true
  charters:
    - space: project
      retention: 2m0s
plan: |
  calm 16s
  end 1m41.6192s
  sample 8s
  sample 16s
  sample 24s
  sample 32s
  sample 40s
  sample 48s
  sample 56s
  sample 1m4s
  sample 1m12s
  sample 1m20s
  sample 1m28s
  sample 1m36s
  script 1 tasks identity=ac00327bc25566291686d97d3ea57bd7e8c13ad384480cb27281a0dcc277bb10 space=675bcb17f6b3895d17d53d33162c4fe3c73b43b484d9ecf7ce24f2167b5e5365 role=worker validator=yes times=2.857s searchable=yes
  script 2 tasks identity=7d12a9bcf70a24fd280f09fea6771ac45db80e66834964ddfedb304fc2cf9e44 space=675bcb17f6b3895d17d53d33162c4fe3c73b43b484d9ecf7ce24f2167b5e5365 role=worker operand_bytes=358400 times=1.734s searchable=yes
  script 4 tasks identity=e641da68ab4d4ac69924fd1f2cd0076c4855cfddcc831a846f84209f2f6e43ed space=675bcb17f6b3895d17d53d33162c4fe3c73b43b484d9ecf7ce24f2167b5e5365 role=worker operand_bytes=358400 times=1.776s searchable=yes
  script 5 tasks identity=b6c9289261e164588b18945ef46d4a39cda589693f43f35d4994f6a47e3ab3e6 space=675bcb17f6b3895d17d53d33162c4fe3c73b43b484d9ecf7ce24f2167b5e5365 role=worker operand_bytes=358400 times=1.636s searchable=yes
  script 3 tasks identity=1e85e307e2367c4321781a7b48d92b665f50582b6fc91bc7927c5005cf6b3d0f space=675bcb17f6b3895d17d53d33162c4fe3c73b43b484d9ecf7ce24f2167b5e5365 role=requester seed=6061f5c504bdb896 kernels=cosine.topk size=16 shape=700x32x4 operands=5 operand_seed=15e9effc3bd643ad verify=quorum quorum=3 priorities="9 4" deadline=60000 lease=5221 times="6.273s 6.825s 6.878s 7.17s 7.337s 8.001s 8.845s 9.135s 9.269s 9.86s 9.93s 10.016s 10.068s 10.845s" searchable=yes
  script 3 focus identity=1e85e307e2367c4321781a7b48d92b665f50582b6fc91bc7927c5005cf6b3d0f space=675bcb17f6b3895d17d53d33162c4fe3c73b43b484d9ecf7ce24f2167b5e5365 subjects=register users="87ed95202dc34877d9d0d345d5f8213c33b347d06055c3fb47835b348d1ba687 735d576dc49c368a51f61c3220aacf339752fbf360668a2a0f93bba880cf1311 a56fc2c8309f8ab4ed1f779ef4bacdb0c433d7452312d634058177ba28112f5e a676ad80bc73fce2677234ca49d0dd3cfeab96ce5145a40476d6682aed07ece8" taste=13068445336874656541 role=owner release=6 first=yes device=yes views=8.767s times="300ms 6.419s 7.975s 12.836s 13.111s 13.924s 15.621s 15.623s" searchable=yes
  script 2 focus identity=7d12a9bcf70a24fd280f09fea6771ac45db80e66834964ddfedb304fc2cf9e44 space=675bcb17f6b3895d17d53d33162c4fe3c73b43b484d9ecf7ce24f2167b5e5365 subjects=register users="87ed95202dc34877d9d0d345d5f8213c33b347d06055c3fb47835b348d1ba687 735d576dc49c368a51f61c3220aacf339752fbf360668a2a0f93bba880cf1311 a56fc2c8309f8ab4ed1f779ef4bacdb0c433d7452312d634058177ba28112f5e a676ad80bc73fce2677234ca49d0dd3cfeab96ce5145a40476d6682aed07ece8" taste=13068445336874656541 role=member release=6 device=yes views=8.438s times="15.624s 15.624s" searchable=yes
  script 4 focus identity=e641da68ab4d4ac69924fd1f2cd0076c4855cfddcc831a846f84209f2f6e43ed space=675bcb17f6b3895d17d53d33162c4fe3c73b43b484d9ecf7ce24f2167b5e5365 subjects=register users="87ed95202dc34877d9d0d345d5f8213c33b347d06055c3fb47835b348d1ba687 735d576dc49c368a51f61c3220aacf339752fbf360668a2a0f93bba880cf1311 a56fc2c8309f8ab4ed1f779ef4bacdb0c433d7452312d634058177ba28112f5e a676ad80bc73fce2677234ca49d0dd3cfeab96ce5145a40476d6682aed07ece8" taste=13068445336874656541 role=admin release=6 device=yes views=8.34s times="7.722s 12.689s 15.62s 15.623s" searchable=yes
  script 5 focus identity=b6c9289261e164588b18945ef46d4a39cda589693f43f35d4994f6a47e3ab3e6 space=675bcb17f6b3895d17d53d33162c4fe3c73b43b484d9ecf7ce24f2167b5e5365 subjects=register users="87ed95202dc34877d9d0d345d5f8213c33b347d06055c3fb47835b348d1ba687 735d576dc49c368a51f61c3220aacf339752fbf360668a2a0f93bba880cf1311 a56fc2c8309f8ab4ed1f779ef4bacdb0c433d7452312d634058177ba28112f5e a676ad80bc73fce2677234ca49d0dd3cfeab96ce5145a40476d6682aed07ece8" taste=13068445336874656541 role=member release=6 device=yes views=7.999s times="3.194s 15.035s 15.623s 15.624s" searchable=yes
  script 3 races identity=1e85e307e2367c4321781a7b48d92b665f50582b6fc91bc7927c5005cf6b3d0f space=675bcb17f6b3895d17d53d33162c4fe3c73b43b484d9ecf7ce24f2167b5e5365 release=6 within=5ms spare=12.8s peers="2 4 5" devices="" times="9.399s 9.647s 10.013s 10.384s 11.299s" same=yes searchable=yes
  script 2 races identity=7d12a9bcf70a24fd280f09fea6771ac45db80e66834964ddfedb304fc2cf9e44 space=675bcb17f6b3895d17d53d33162c4fe3c73b43b484d9ecf7ce24f2167b5e5365 release=6 within=5ms spare=12.8s peers="4 5 3" devices="" times="6.446s 15.977s" same=yes searchable=yes
  script 4 races identity=e641da68ab4d4ac69924fd1f2cd0076c4855cfddcc831a846f84209f2f6e43ed space=675bcb17f6b3895d17d53d33162c4fe3c73b43b484d9ecf7ce24f2167b5e5365 release=6 within=5ms spare=12.8s peers="5 3 2" devices="" times="10.622s 10.85s" same=yes searchable=yes
  script 5 races identity=b6c9289261e164588b18945ef46d4a39cda589693f43f35d4994f6a47e3ab3e6 space=675bcb17f6b3895d17d53d33162c4fe3c73b43b484d9ecf7ce24f2167b5e5365 release=6 within=5ms spare=12.8s peers="3 2 4" devices="" times="3.923s 4.115s 7.178s 9.865s" same=yes searchable=yes
  fault lost-disk 8.108124835s 8.427751539s hosts=5
