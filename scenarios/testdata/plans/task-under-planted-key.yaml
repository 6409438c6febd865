lgos-sim-plan: 1
seed: 3332246173373614
nodes: 10
device: ""
scenario:
  name: generated
  about: A sealed task derives its key from a thief's epoch before the first sample.
  nodes: 10
  duration: 16s
  sample: 4s
  network:
    kind: regions
    jitter: 0.01
    loss: 0.01
    bandwidth: true
    congestion: true
    transport: webrtc
  spaces:
    - project
  groups:
    - name: owners
      count: 2
      all: true
      role: owner
      device: laptop
    - name: people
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
        kind: thief
    - name: old
      count: 2
      kernel: 3
      all: true
      role: member
      device: laptop
  work:
    - kind: roles
      by:
        - owners
      of:
        - liars
      changes: 2
      revoke: 1.0
      watch: true
    - kind: collisions
      groups:
        - owners
        - people
        - old
      apps:
        - analyses
        - ingestion
        - learn
      operations: 118
    - kind: edits
      groups:
        - owners
        - people
      operations: 74
    - kind: tasks
      workers:
        - people
      validators:
        - validators
      requesters:
        - owners
      tasks: 35
      burst: 8
      size: 48
      verify:
        - spot-check
        - bisection
      steps: 8
      priorities:
        - 0
        - 4
        - 9
      deadline: 1m0s
      lease: 3s
      canaries: true
      once: true
    - kind: chat
      groups:
        - owners
        - people
        - old
      operations: 38
      channels: 2
      rename: 0.18
      refile: 0.13
      canaries: true
    - kind: races
      groups:
        - owners
        - people
        - old
      operations: 25
  faults:
    - kind: torn-step
      groups:
        - old
      begin: 3.735s
      end: 13.882s
      restart:
        least: 50ms
        most: 284ms
  node:
    kernel: 5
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
    - checker: history
      why: a generated scenario need not give it anything to check
  durable_why: in so small a run, one restart of an author can cost most of the replies
  charters:
    - space: project
      sealed: shared
plan: |
  calm 16s
  end 1m46.38225s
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
  script 9 roles identity=4920a7f6d4df0f7aa350e1e22b50d73f1b19cb41c152d8f58f81a7c1fbd059be space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f do=view_invalidated whom=b0a72955b5e48efae70ca27eaa0db00db506b52bbbea1ae2d3ef1a4c79dd9671 was=member times=2s beyond=yes
  script 5 roles identity=f8bac71266b4ca0d49376c595665b4d9ec3fbcba5371a479a4614fc5c688b1b8 space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f do=revoke whom=b0a72955b5e48efae70ca27eaa0db00db506b52bbbea1ae2d3ef1a4c79dd9671 was=member times=14.02s
  script 7 roles identity=eb2eed89f88e29b92ee3846ad882c058c2b03f0d10b8d2b8625fd0deb37be7bf space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f do=revoke whom=b0a72955b5e48efae70ca27eaa0db00db506b52bbbea1ae2d3ef1a4c79dd9671 was=member times=15.128s
  script 5 collisions identity=f8bac71266b4ca0d49376c595665b4d9ec3fbcba5371a479a4614fc5c688b1b8 space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f apps="analyses ingestion learn" users="49d6b5dded6b1e8aeed4fd86b820892ad94389112cf4cdbbd7f8b12ff048df60 aeb5a75bf6266fbeacdc5278e82490e64e9d3ae79291775fc9fda960ed571af7 0da463c93982f99585f1edbd9a1f22c7dee39ff29a2fe86a110225b409bff472 4ec25857091d6a87a4d576bca704ebf28157d658207af2d9797697c9dac04e91 b00db51104c4b678657c6162ae5f1e30f576bd2c4b7163e58f737511d7d2746a cd4332477bd1499c3c241c843d669f230111bf40c9ce229d7cf438c185891ced" common=2755660282729117412 together="5.774s 5.787s 11.5s 12.544s" times="3.247s 3.408s 4.492s 4.618s 5.038s 5.774s 5.787s 6.219s 7.625s 8.574s 9.106s 9.4s 9.559s 10.482s 10.906s 11.5s 12.544s 13.474s 13.644s 13.888s 15.347s"
  script 7 collisions identity=eb2eed89f88e29b92ee3846ad882c058c2b03f0d10b8d2b8625fd0deb37be7bf space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f apps="analyses ingestion learn" users="49d6b5dded6b1e8aeed4fd86b820892ad94389112cf4cdbbd7f8b12ff048df60 aeb5a75bf6266fbeacdc5278e82490e64e9d3ae79291775fc9fda960ed571af7 0da463c93982f99585f1edbd9a1f22c7dee39ff29a2fe86a110225b409bff472 4ec25857091d6a87a4d576bca704ebf28157d658207af2d9797697c9dac04e91 b00db51104c4b678657c6162ae5f1e30f576bd2c4b7163e58f737511d7d2746a cd4332477bd1499c3c241c843d669f230111bf40c9ce229d7cf438c185891ced" common=2755660282729117412 together="5.774s 5.787s 11.5s 12.544s" times="4.851s 5.774s 5.787s 5.953s 6.268s 8.639s 10.88s 11.095s 11.5s 12.544s 13.613s 14.231s"
  script 1 collisions identity=d0f9c519a0e23efd347084eb142e778dda4247e5375e6bde8603f637ff5bb130 space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f apps="analyses ingestion learn" users="49d6b5dded6b1e8aeed4fd86b820892ad94389112cf4cdbbd7f8b12ff048df60 aeb5a75bf6266fbeacdc5278e82490e64e9d3ae79291775fc9fda960ed571af7 0da463c93982f99585f1edbd9a1f22c7dee39ff29a2fe86a110225b409bff472 4ec25857091d6a87a4d576bca704ebf28157d658207af2d9797697c9dac04e91 b00db51104c4b678657c6162ae5f1e30f576bd2c4b7163e58f737511d7d2746a cd4332477bd1499c3c241c843d669f230111bf40c9ce229d7cf438c185891ced" common=2755660282729117412 together="5.774s 5.787s 11.5s 12.544s" times="3.017s 3.345s 3.669s 5.032s 5.651s 5.774s 5.787s 6.326s 9.19s 10.182s 10.353s 11.5s 12.263s 12.544s 12.852s 13.321s 13.384s 13.666s 14.58s 14.58s 15.252s 15.406s"
  script 6 collisions identity=3db3f0d85a0d10f25b4d8730a21fad1ab4dea97dde2cd1efe98024f92a66e15f space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f apps="analyses ingestion learn" users="49d6b5dded6b1e8aeed4fd86b820892ad94389112cf4cdbbd7f8b12ff048df60 aeb5a75bf6266fbeacdc5278e82490e64e9d3ae79291775fc9fda960ed571af7 0da463c93982f99585f1edbd9a1f22c7dee39ff29a2fe86a110225b409bff472 4ec25857091d6a87a4d576bca704ebf28157d658207af2d9797697c9dac04e91 b00db51104c4b678657c6162ae5f1e30f576bd2c4b7163e58f737511d7d2746a cd4332477bd1499c3c241c843d669f230111bf40c9ce229d7cf438c185891ced" common=2755660282729117412 together="5.774s 5.787s 11.5s 12.544s" times="4.999s 5.774s 5.787s 6.408s 6.757s 7.469s 8.068s 10.39s 11.5s 11.644s 12.218s 12.544s 12.884s 14.482s"
  script 8 collisions identity=961c86af6bd3670ed14f26f82ec7873323a94b168abbd320e1e0bebfcdaf1239 space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f apps="analyses ingestion learn" users="49d6b5dded6b1e8aeed4fd86b820892ad94389112cf4cdbbd7f8b12ff048df60 aeb5a75bf6266fbeacdc5278e82490e64e9d3ae79291775fc9fda960ed571af7 0da463c93982f99585f1edbd9a1f22c7dee39ff29a2fe86a110225b409bff472 4ec25857091d6a87a4d576bca704ebf28157d658207af2d9797697c9dac04e91 b00db51104c4b678657c6162ae5f1e30f576bd2c4b7163e58f737511d7d2746a cd4332477bd1499c3c241c843d669f230111bf40c9ce229d7cf438c185891ced" common=2755660282729117412 together="5.774s 5.787s 11.5s 12.544s" times="2.143s 3.407s 4.561s 5.136s 5.518s 5.71s 5.774s 5.787s 6.002s 6.246s 6.781s 7.516s 9.913s 11.5s 12.544s 12.89s 15.211s 15.743s"
  script 10 collisions identity=f47d57a69e0aed8909c81c6b256a56b859a622247a8d1c8ae275254d8b35bbf0 space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f apps="analyses ingestion learn" users="49d6b5dded6b1e8aeed4fd86b820892ad94389112cf4cdbbd7f8b12ff048df60 aeb5a75bf6266fbeacdc5278e82490e64e9d3ae79291775fc9fda960ed571af7 0da463c93982f99585f1edbd9a1f22c7dee39ff29a2fe86a110225b409bff472 4ec25857091d6a87a4d576bca704ebf28157d658207af2d9797697c9dac04e91 b00db51104c4b678657c6162ae5f1e30f576bd2c4b7163e58f737511d7d2746a cd4332477bd1499c3c241c843d669f230111bf40c9ce229d7cf438c185891ced" common=2755660282729117412 together="5.774s 5.787s 11.5s 12.544s" times="2.326s 2.546s 2.555s 2.667s 2.701s 3.507s 5.569s 5.774s 5.787s 7.809s 8.279s 8.344s 8.626s 9.03s 9.783s 9.89s 10.025s 10.845s 11.37s 11.5s 12.165s 12.544s 14.691s 14.711s 15.652s 15.739s"
  script 5 edits identity=f8bac71266b4ca0d49376c595665b4d9ec3fbcba5371a479a4614fc5c688b1b8 space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f opens=true moderates=true times="2.5s 2.786s 2.786s 3.461s 3.461s 4.279s 4.339s 6.149s 6.774s 6.774s 8.541s 9.147s 9.147s 9.749s 9.749s 10.411s 14.3s 14.3s 15.061s 15.061s 15.061s"
  script 7 edits identity=eb2eed89f88e29b92ee3846ad882c058c2b03f0d10b8d2b8625fd0deb37be7bf space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f opens=false moderates=true times="2.5s 2.786s 2.786s 3.276s 3.461s 4.339s 4.339s 6.149s 7.932s 10.411s 10.411s"
  script 1 edits identity=d0f9c519a0e23efd347084eb142e778dda4247e5375e6bde8603f637ff5bb130 space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f opens=false moderates=false times="2.5s 3.276s 3.461s 4.279s 4.4s 5.233s 6.149s 6.774s 7.932s 13.503s 14.3s"
  script 6 edits identity=3db3f0d85a0d10f25b4d8730a21fad1ab4dea97dde2cd1efe98024f92a66e15f space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f opens=false moderates=false times="3.276s 4.279s 4.4s 5.233s 5.233s 6.149s 6.774s 7.932s 8.541s"
  script 8 edits identity=961c86af6bd3670ed14f26f82ec7873323a94b168abbd320e1e0bebfcdaf1239 space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f opens=false moderates=false times="4.279s 4.4s 4.4s 7.932s 8.541s 8.541s 9.147s 9.749s 10.411s 13.503s 13.503s 13.503s 15.061s 15.505s 15.505s"
  script 10 edits identity=f47d57a69e0aed8909c81c6b256a56b859a622247a8d1c8ae275254d8b35bbf0 space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f opens=false moderates=false times="2.5s 3.276s 4.339s 5.233s 9.147s 9.749s 14.3s"
  script 4 tasks identity=e519aff8ae6975bbe2a38acda3e292dacdace211f6c4559ba995fcbfeb569a02 space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f role=worker validator=yes once=yes times=2.393s
  script 1 tasks identity=d0f9c519a0e23efd347084eb142e778dda4247e5375e6bde8603f637ff5bb130 space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f role=worker once=yes times=2.632s
  script 6 tasks identity=3db3f0d85a0d10f25b4d8730a21fad1ab4dea97dde2cd1efe98024f92a66e15f space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f role=worker once=yes times=2.406s
  script 8 tasks identity=961c86af6bd3670ed14f26f82ec7873323a94b168abbd320e1e0bebfcdaf1239 space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f role=worker once=yes times=2.98s
  script 10 tasks identity=f47d57a69e0aed8909c81c6b256a56b859a622247a8d1c8ae275254d8b35bbf0 space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f role=worker once=yes times=1.897s
  script 5 tasks identity=f8bac71266b4ca0d49376c595665b4d9ec3fbcba5371a479a4614fc5c688b1b8 space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f role=requester seed=283af71444fb2a7d kernels=pagerank.step size=48 verify="spot-check bisection" steps=8 priorities="0 4 9" deadline=60000 lease=3000 canaries=yes times="6.939s 6.94s 6.941s 6.942s 6.943s 6.944s 6.945s 6.946s 11.139s 11.14s 11.141s 11.142s 11.143s 11.144s 11.145s 11.146s"
  script 7 tasks identity=eb2eed89f88e29b92ee3846ad882c058c2b03f0d10b8d2b8625fd0deb37be7bf space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f role=requester seed=bc39557c1b11c7ca kernels=pagerank.step size=48 verify="spot-check bisection" steps=8 priorities="0 4 9" deadline=60000 lease=3000 canaries=yes times="6.073s 6.074s 6.075s 6.076s 6.077s 6.078s 6.079s 6.08s 10.938s 10.939s 10.94s 11.431s 11.432s 11.433s 11.434s 11.435s 11.436s 11.437s 11.438s"
  script 5 chat identity=f8bac71266b4ca0d49376c595665b4d9ec3fbcba5371a479a4614fc5c688b1b8 space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f opens=1 reacts=true watch=no times="6.225s 10.433s 10.785s 11.846s 11.972s 13.882s 14.199s 14.993s" rename=0.18 refile=0.13 canaries=yes
  script 7 chat identity=eb2eed89f88e29b92ee3846ad882c058c2b03f0d10b8d2b8625fd0deb37be7bf space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f opens=1 reacts=true watch=no times="4.688s 5.201s 11.47s 13.374s" rename=0.18 refile=0.13 canaries=yes
  script 1 chat identity=d0f9c519a0e23efd347084eb142e778dda4247e5375e6bde8603f637ff5bb130 space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f opens=0 reacts=true watch=no times="4.835s 10.557s 11.968s" rename=0.18 refile=0.13 canaries=yes
  script 6 chat identity=3db3f0d85a0d10f25b4d8730a21fad1ab4dea97dde2cd1efe98024f92a66e15f space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f opens=0 reacts=true watch=no times="5.451s 5.556s 5.824s 8.601s 12.527s" rename=0.18 refile=0.13 canaries=yes
  script 8 chat identity=961c86af6bd3670ed14f26f82ec7873323a94b168abbd320e1e0bebfcdaf1239 space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f opens=0 reacts=true watch=no times="4.72s 6.559s 6.98s 7.744s 8.405s 8.996s" rename=0.18 refile=0.13 canaries=yes
  script 10 chat identity=f47d57a69e0aed8909c81c6b256a56b859a622247a8d1c8ae275254d8b35bbf0 space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f opens=0 reacts=true watch=no times="8.881s 12.08s" rename=0.18 refile=0.13 canaries=yes
  script 2 chat identity=0382cd25af3f7705d6a9b680948825b113f37e3a147d63b962a75f52e51af075 space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f opens=0 reacts=true watch=no times="2.155s 5.101s 10.045s 11.664s" rename=0.18 refile=0.13 canaries=yes
  script 3 chat identity=c98ea34589565989c656849a46478540ebbd16c3f3b08a05b924541fa436919e space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f opens=0 reacts=true watch=no times="7.04s 8.033s 8.05s 8.831s 12.775s 13.046s" rename=0.18 refile=0.13 canaries=yes
  script 5 races identity=f8bac71266b4ca0d49376c595665b4d9ec3fbcba5371a479a4614fc5c688b1b8 space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f release=5 within=5ms spare=12.8s peers="7 1 6 8 10 2 3" devices="" times="2.878s 13.536s 13.903s 14.994s"
  script 7 races identity=eb2eed89f88e29b92ee3846ad882c058c2b03f0d10b8d2b8625fd0deb37be7bf space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f release=5 within=5ms spare=12.8s peers="1 6 8 10 2 3 5" devices="" times="4.404s 7.983s"
  script 1 races identity=d0f9c519a0e23efd347084eb142e778dda4247e5375e6bde8603f637ff5bb130 space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f release=5 within=5ms spare=12.8s peers="6 8 10 2 3 5 7" devices="" times="6.048s 10.129s 11.523s"
  script 6 races identity=3db3f0d85a0d10f25b4d8730a21fad1ab4dea97dde2cd1efe98024f92a66e15f space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f release=5 within=5ms spare=12.8s peers="8 10 2 3 5 7 1" devices="" times="4.056s 11.321s 11.821s 13.102s 14.947s"
  script 8 races identity=961c86af6bd3670ed14f26f82ec7873323a94b168abbd320e1e0bebfcdaf1239 space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f release=5 within=5ms spare=12.8s peers="10 2 3 5 7 1 6" devices="" times="6.62s 13.003s 14.226s 14.285s"
  script 10 races identity=f47d57a69e0aed8909c81c6b256a56b859a622247a8d1c8ae275254d8b35bbf0 space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f release=5 within=5ms spare=12.8s peers="2 3 5 7 1 6 8" devices="" times="5.46s 6.062s 6.414s 7.036s 9.275s"
  script 2 races identity=0382cd25af3f7705d6a9b680948825b113f37e3a147d63b962a75f52e51af075 space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f release=3 within=5ms spare=12.8s peers="3 5 7 1 6 8 10" devices="" times=8.246s
  script 3 races identity=c98ea34589565989c656849a46478540ebbd16c3f3b08a05b924541fa436919e space=603613b8386d3f51abd891ca270668cd381cae81b4a3be911746dc53bcb7392f release=3 within=5ms spare=12.8s peers="5 7 1 6 8 10 2" devices="" times=14.766s
  fault torn-step 4.950321603s 10.023821603s hosts=2 restart=229.346515ms
  fault torn-step 4.183739962s 9.257239962s hosts=3 restart=229.641279ms
