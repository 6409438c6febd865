# A lossy link makes a holder keep to a sixth of a low rate for files, so its chunks are 12 s apart. A fetch from it must not give up
# after 10 s (convergence/file-fetch-served).
lgos-sim-plan: 1
seed: 1015373337452021
nodes: 18
device: cpu
set:
  checks: invariants
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 18
  duration: 34s
  sample: 8.5s
  network:
    kind: fixed
    latency: 152ms
    jitter: 0.15
    loss: 0.02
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
      device: fused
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
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: rival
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
        kind: misfit
        gap: 173ms
        frames: true
    - name: beacons
      count: 1
      all: true
      beacon: true
    - name: operator
      count: 1
      all: true
      role: owner
    - name: refuge
      count: 3
      all: true
      beacon: true
  work:
    - kind: tasks
      workers:
        - people
        - unlucky
      validators:
        - validators
      requesters:
        - owners
      tasks: 25
      kernels:
        - analyze_priorities
        - analyze_components
        - analyze_ranks
      verify:
        - quorum
        - bisection
      priorities:
        - 0
      deadline: 1m0s
      linked: 0.41
      share: 0.53
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - goals
        - messenger
        - editor
      operations: 192
      deletes: 0.27
      erases: 0.05
      closes: 0.2
      assigns: 0.15
      tokens: true
      final: 0.1
    - kind: coediting
      groups:
        - owners
        - people
      operations: 70
      moves:
        - accept
        - branch
        - column
        - delete
        - delete-column
        - indent
        - insert
        - merge
        - move
        - replace
        - restore
        - retype
        - row
        - same
        - split
        - suggest
        - type
        - undo
        - wrap
        - rival-branches
        - rival-branches
        - rival-branches
        - rival-branches
        - rival-branches
        - rival-branches
        - rival-branches
        - rival-branches
        - rival-branches
        - rival-branches
    - kind: collisions
      groups:
        - owners
        - people
      apps:
        - remote
        - goals
      operations: 110
      shared:
        - shared
      final: 1.0
    - kind: finality
      groups:
        - owners
        - people
      operations: 19
    - kind: contests
      groups:
        - owners
        - people
      of:
        - rival
      by:
        - owners
      at: 16.241s
    - kind: races
      groups:
        - owners
        - people
      operations: 36
  faults:
    - kind: gpu-loss
      groups:
        - unlucky
      begin: 4.316s
      end: 30s
    - kind: bad-disk
      groups:
        - beacons
      begin: 20.324s
      end: 23.351s
      records: 0.53
      are: vanished
      restart:
        least: 50ms
        most: 2.371s
    - kind: partition
      groups:
        - people
        - rival
      begin: 16.241s
      end: 19.241s
    - kind: tab-crash
      groups:
        - owners
      begin: 22.733s
      end: 34s
      times: 1
      restart:
        least: 50ms
        most: 400ms
    - kind: power-loss
      groups:
        - refuge
      begin: 7.156s
      end: 7.176s
      lasting: true
      restart:
        least: 20ms
  node:
    kernel: 6
    receipts: 1
    limits:
      journal_waiting: 1
      journal_refused: 1
      broadcast_announcements: 4
      replica_debts: 2
      quorum_writes: 1
      tasks_kept: 4
      tasks_assigned: 1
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
  searchable: true
  steps:
    - {at: 6.992s, by: operator, do: place_space, with: {acks: 2, beacons: [refuge]}, reply: [any]}
    - {at: 11.745s, by: operator, do: force_checkpoint, with: {beacons: [beacons]}, reply: [any]}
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
  calm 34s
  end 10m34s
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
  sample 2m58.5s
  sample 3m7s
  sample 3m15.5s
  sample 3m28.1716s
  sample 3m36.6716s
  sample 3m53.6716s
  sample 4m27.6716s
  sample 5m35.6716s
  sample 7m51.6716s
  script 1 core-probe identity=0cd78b0e0732043e8d959afb02bd79c660c2a62b871c03b5fc2eac2300c10bdf space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b attach=true quorum=true
  script 2 core-probe identity=89bcc527cdf4c8a15f314c511166f4a5438c659d8e1fd1ee079d1a5759cf7075 space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b attach=true quorum=true
  script 4 core-probe identity=928aab2b704ea1386b0bc711d4885be60e40643f6e14de85294854315272f7da space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b attach=true quorum=true
  script 13 tasks identity=87e21bcfe8fc57c4ec6462b2262a6121b9c72c730e08e9769bb14558e02a6616 space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b role=worker validator=yes times=1.776s searchable=yes
  script 6 tasks identity=ffefa43656f42d1ad05281c1cccc3bfdde0ce730d370ef04c812dd40dbfa24e4 space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b role=worker share=53 times=2.697s searchable=yes
  script 8 tasks identity=37822294284902416c8012a3b2e980554604789c0eafd880854991e85da3871e space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b role=worker share=53 times=2.277s searchable=yes
  script 18 tasks identity=732235a2f2d7e277a393c936c5b58827e2af16b42560f6c1d2a3bb26616c0988 space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b role=worker share=53 times=2.665s searchable=yes
  script 5 tasks identity=da25b68ee2f13aaef27d6930d1decd15d634d0d3c2060dda97e1ffda8176bcbf space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b role=worker share=53 times=1.054s searchable=yes
  script 9 tasks identity=ae550df9137c85a8e76d08f60408067b658d0f5c850b5e98861e1df7dca2aead space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b role=worker share=53 times=2.859s searchable=yes
  script 11 tasks identity=0c9b12d59380caa8d3904726c46578ee70f1269a885b81dbc62752e99c66ce26 space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b role=worker share=53 times=2.968s searchable=yes
  script 15 tasks identity=5efcea0428fb0f05b5551195151936d45cade0290c34323264a7c0cdcc468816 space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b role=worker share=53 times=2.403s searchable=yes
  script 14 tasks identity=b15bd395ef3b7623ab99e3edbe3e5699aeaf79c1ff3ce0143f25f4a692c8169f space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b role=requester seed=d27fd3d77ff3c9bb kernels="analyze_priorities analyze_components analyze_ranks" size=16 verify="quorum bisection" priorities=0 deadline=60000 linked=0.41 times="6.14s 6.986s 9.891s 10.916s 11.396s 11.424s 11.445s 12.982s 13.701s 14.176s 16.299s 16.334s 16.677s 17.848s 18.79s 19.575s 21.432s 21.452s 21.529s 21.785s 22.408s 22.796s 23.55s 23.621s 26.429s" searchable=yes
  script 14 apps identity=b15bd395ef3b7623ab99e3edbe3e5699aeaf79c1ff3ce0143f25f4a692c8169f space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b apps="goals messenger editor" role=owner others="3b0d75467ecdfeeab5c957efd101f8d708d4cef36cf2219f05dc2046ecd1c54f 545197e415c1bcda425ac7aebb9676d23253dfc27feace0b8de86547ecf3f7ad fe11788452f2555e577204d4c53a2abb458f044bda70472b242cd70062a2149e" first=true agents=false byzantine=false canaries=no times="3.196s 3.466s 3.566s 3.972s 4.259s 5.083s 5.376s 6.513s 7.477s 7.943s 8.062s 8.083s 9.104s 10.702s 10.895s 10.926s 11.004s 11.376s 12.27s 12.29s 12.558s 12.782s 14.131s 14.712s 15.312s 18.955s 19.918s 21.671s 21.797s 22.579s 22.806s 23.553s 24.154s 30.397s 30.474s 30.538s 31.326s 31.988s 32.321s 32.645s 33.507s" deletes=0.27 final=0.1 erases=0.05 closes=0.2 assigns=0.15 tokens=yes searchable=yes
  script 6 apps identity=ffefa43656f42d1ad05281c1cccc3bfdde0ce730d370ef04c812dd40dbfa24e4 space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b apps="goals messenger editor" role=member others="545197e415c1bcda425ac7aebb9676d23253dfc27feace0b8de86547ecf3f7ad fe11788452f2555e577204d4c53a2abb458f044bda70472b242cd70062a2149e 9acf67310707ac17f89673145d7b91da63dfb2ddf88cf73b97f11e80eeca5bd5" first=false agents=false byzantine=false canaries=no times="2.045s 2.794s 3.863s 4.948s 6.033s 6.255s 6.787s 7.246s 7.259s 7.871s 7.943s 8.309s 9.1s 9.209s 9.242s 10.077s 10.442s 12.293s 12.759s 12.783s 13.493s 13.742s 13.923s 14.274s 14.488s 15.816s 16.001s 16.154s 17.323s 17.911s 18.361s 19.714s 19.934s 20.864s 21.622s 22.186s 23.388s 24.447s 24.576s 25.749s 26.85s 26.944s 28.341s 28.684s 30.418s 30.897s 32.319s 32.387s" deletes=0.27 final=0.1 erases=0.05 closes=0.2 assigns=0.15 tokens=yes searchable=yes
  script 8 apps identity=37822294284902416c8012a3b2e980554604789c0eafd880854991e85da3871e space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b apps="goals messenger editor" role=member others="fe11788452f2555e577204d4c53a2abb458f044bda70472b242cd70062a2149e 9acf67310707ac17f89673145d7b91da63dfb2ddf88cf73b97f11e80eeca5bd5 3b0d75467ecdfeeab5c957efd101f8d708d4cef36cf2219f05dc2046ecd1c54f" first=false agents=false byzantine=false canaries=no times="2.357s 2.634s 3.105s 3.767s 4.199s 4.962s 5.16s 5.229s 5.26s 5.985s 6.025s 6.353s 6.454s 7.434s 7.537s 9.112s 9.336s 10.725s 10.955s 11.025s 12.512s 12.67s 12.761s 13.282s 13.831s 14.415s 16.148s 16.337s 16.406s 16.969s 17.112s 17.28s 19.89s 21.443s 21.992s 22.945s 23.834s 23.89s 24.05s 24.364s 25.284s 26.011s 26.729s 26.985s 27.603s 27.903s 28.194s 28.529s 29.266s 30.033s 31.566s 31.805s 31.813s 33.406s 33.645s 33.839s" deletes=0.27 final=0.1 erases=0.05 closes=0.2 assigns=0.15 tokens=yes searchable=yes
  script 18 apps identity=732235a2f2d7e277a393c936c5b58827e2af16b42560f6c1d2a3bb26616c0988 space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b apps="goals messenger editor" role=member others="9acf67310707ac17f89673145d7b91da63dfb2ddf88cf73b97f11e80eeca5bd5 3b0d75467ecdfeeab5c957efd101f8d708d4cef36cf2219f05dc2046ecd1c54f 545197e415c1bcda425ac7aebb9676d23253dfc27feace0b8de86547ecf3f7ad" first=false agents=false byzantine=false canaries=no times="2.283s 2.286s 4.503s 5.215s 8.285s 8.558s 9.145s 9.751s 10.091s 10.325s 10.873s 13.395s 14.11s 14.164s 14.371s 14.869s 14.873s 16.775s 17.829s 17.875s 18.294s 18.648s 19.599s 20.467s 21.023s 21.369s 21.653s 22.2s 22.543s 23.555s 24.011s 24.523s 25.937s 26.193s 26.521s 27.329s 27.425s 27.689s 27.884s 28.024s 28.231s 30.66s 31.026s 31.186s 32.698s 33.201s 33.775s" deletes=0.27 final=0.1 erases=0.05 closes=0.2 assigns=0.15 tokens=yes searchable=yes
  script 14 coediting identity=b15bd395ef3b7623ab99e3edbe3e5699aeaf79c1ff3ce0143f25f4a692c8169f space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b role=owner first=true byzantine=false canaries=no times="3.183s 4.543s 4.833s 5.618s 8.118s 10.554s 12.439s 12.807s 17.691s 18.397s 19.237s 26.147s 27.462s 27.688s 29.104s 31.155s 33.437s" moves="accept branch column delete delete-column indent insert merge move replace restore retype row same split suggest type undo wrap rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches" searchable=yes
  script 6 coediting identity=ffefa43656f42d1ad05281c1cccc3bfdde0ce730d370ef04c812dd40dbfa24e4 space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b role=member first=false byzantine=false canaries=no times="10.683s 11.026s 11.141s 12.454s 12.576s 12.642s 13.372s 19.599s 20.369s 24.796s 26.098s 28.664s" moves="accept branch column delete delete-column indent insert merge move replace restore retype row same split suggest type undo wrap rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches" searchable=yes
  script 8 coediting identity=37822294284902416c8012a3b2e980554604789c0eafd880854991e85da3871e space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b role=member first=false byzantine=false canaries=no times="3.879s 4.543s 4.898s 6.564s 7.201s 7.975s 8.052s 10.725s 11.331s 13.061s 14.729s 15.731s 16.179s 21.967s 22.493s 23.032s 28.326s 32.86s 33.366s 33.883s" moves="accept branch column delete delete-column indent insert merge move replace restore retype row same split suggest type undo wrap rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches" searchable=yes
  script 18 coediting identity=732235a2f2d7e277a393c936c5b58827e2af16b42560f6c1d2a3bb26616c0988 space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b role=member first=false byzantine=false canaries=no times="2.401s 3.923s 7.396s 8.015s 8.877s 8.936s 9.804s 12.851s 14.931s 16.455s 17.206s 19.605s 21.139s 21.164s 22.155s 22.609s 24.672s 25.365s 29.552s 31.775s 33.422s" moves="accept branch column delete delete-column indent insert merge move replace restore retype row same split suggest type undo wrap rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches" searchable=yes
  script 14 collisions identity=b15bd395ef3b7623ab99e3edbe3e5699aeaf79c1ff3ce0143f25f4a692c8169f space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b apps="remote goals" users="9acf67310707ac17f89673145d7b91da63dfb2ddf88cf73b97f11e80eeca5bd5 3b0d75467ecdfeeab5c957efd101f8d708d4cef36cf2219f05dc2046ecd1c54f 545197e415c1bcda425ac7aebb9676d23253dfc27feace0b8de86547ecf3f7ad fe11788452f2555e577204d4c53a2abb458f044bda70472b242cd70062a2149e 16b14f0719e157a2b3869c65641c032ff415b85c6e9de867ae8a09495ca09021 3c464cccdbcb5040d0c88ab314a843890d388d85d8bfa996360ce8c609c366b9" common=7633851968682352334 together="4.065s 6.815s 19.885s 22.871s" times="4.065s 4.824s 6.815s 7.207s 7.994s 8.175s 8.923s 9.656s 13.705s 17.196s 19.885s 22.455s 22.752s 22.871s 23.976s 26.081s 29.539s 30.009s 31.215s 32.71s" release=6 final=1 searchable=yes
  script 6 collisions identity=ffefa43656f42d1ad05281c1cccc3bfdde0ce730d370ef04c812dd40dbfa24e4 space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b apps="remote goals" users="9acf67310707ac17f89673145d7b91da63dfb2ddf88cf73b97f11e80eeca5bd5 3b0d75467ecdfeeab5c957efd101f8d708d4cef36cf2219f05dc2046ecd1c54f 545197e415c1bcda425ac7aebb9676d23253dfc27feace0b8de86547ecf3f7ad fe11788452f2555e577204d4c53a2abb458f044bda70472b242cd70062a2149e 16b14f0719e157a2b3869c65641c032ff415b85c6e9de867ae8a09495ca09021 3c464cccdbcb5040d0c88ab314a843890d388d85d8bfa996360ce8c609c366b9" common=7633851968682352334 together="4.065s 6.815s 19.885s 22.871s" times="3.255s 4.065s 6.348s 6.815s 8.536s 8.802s 9.201s 14.231s 16.209s 17.696s 19.885s 22.871s 33.141s 33.259s" release=6 final=1 searchable=yes
  script 8 collisions identity=37822294284902416c8012a3b2e980554604789c0eafd880854991e85da3871e space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b apps="remote goals" users="9acf67310707ac17f89673145d7b91da63dfb2ddf88cf73b97f11e80eeca5bd5 3b0d75467ecdfeeab5c957efd101f8d708d4cef36cf2219f05dc2046ecd1c54f 545197e415c1bcda425ac7aebb9676d23253dfc27feace0b8de86547ecf3f7ad fe11788452f2555e577204d4c53a2abb458f044bda70472b242cd70062a2149e 16b14f0719e157a2b3869c65641c032ff415b85c6e9de867ae8a09495ca09021 3c464cccdbcb5040d0c88ab314a843890d388d85d8bfa996360ce8c609c366b9" common=7633851968682352334 together="4.065s 6.815s 19.885s 22.871s" times="2.588s 4.065s 4.931s 6.372s 6.815s 7.795s 11.436s 17.809s 18.105s 19.885s 22.871s 23.719s 26.143s 32.518s 33.947s" release=6 final=1 searchable=yes
  script 18 collisions identity=732235a2f2d7e277a393c936c5b58827e2af16b42560f6c1d2a3bb26616c0988 space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b apps="remote goals" users="9acf67310707ac17f89673145d7b91da63dfb2ddf88cf73b97f11e80eeca5bd5 3b0d75467ecdfeeab5c957efd101f8d708d4cef36cf2219f05dc2046ecd1c54f 545197e415c1bcda425ac7aebb9676d23253dfc27feace0b8de86547ecf3f7ad fe11788452f2555e577204d4c53a2abb458f044bda70472b242cd70062a2149e 16b14f0719e157a2b3869c65641c032ff415b85c6e9de867ae8a09495ca09021 3c464cccdbcb5040d0c88ab314a843890d388d85d8bfa996360ce8c609c366b9" common=7633851968682352334 together="4.065s 6.815s 19.885s 22.871s" times="4.065s 6.815s 7.74s 10.164s 11s 16.316s 17.421s 19.666s 19.885s 21.745s 22.508s 22.871s 23.75s 23.854s 26.013s 28.172s 29.237s 32.39s 33.741s" release=6 final=1 searchable=yes
  script 2 collisions identity=89bcc527cdf4c8a15f314c511166f4a5438c659d8e1fd1ee079d1a5759cf7075 space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b apps="remote goals" users="9acf67310707ac17f89673145d7b91da63dfb2ddf88cf73b97f11e80eeca5bd5 3b0d75467ecdfeeab5c957efd101f8d708d4cef36cf2219f05dc2046ecd1c54f 545197e415c1bcda425ac7aebb9676d23253dfc27feace0b8de86547ecf3f7ad fe11788452f2555e577204d4c53a2abb458f044bda70472b242cd70062a2149e 16b14f0719e157a2b3869c65641c032ff415b85c6e9de867ae8a09495ca09021 3c464cccdbcb5040d0c88ab314a843890d388d85d8bfa996360ce8c609c366b9" common=7633851968682352334 together="4.065s 6.815s 19.885s 22.871s" times="4.065s 6.815s 12.951s 16.856s 16.973s 18.326s 19.885s 21.691s 22.368s 22.871s 23.799s 25.505s 25.771s 27.099s 30.447s 31.034s 31.716s 32.015s" release=6 final=1 visitors="b15bd395ef3b7623ab99e3edbe3e5699aeaf79c1ff3ce0143f25f4a692c8169f ffefa43656f42d1ad05281c1cccc3bfdde0ce730d370ef04c812dd40dbfa24e4 37822294284902416c8012a3b2e980554604789c0eafd880854991e85da3871e 732235a2f2d7e277a393c936c5b58827e2af16b42560f6c1d2a3bb26616c0988" searchable=yes
  script 7 collisions identity=fd88089c794157de2bd01ac78b5810653982b59900e8795e63d41dcfb44a7994 space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b apps="remote goals" users="9acf67310707ac17f89673145d7b91da63dfb2ddf88cf73b97f11e80eeca5bd5 3b0d75467ecdfeeab5c957efd101f8d708d4cef36cf2219f05dc2046ecd1c54f 545197e415c1bcda425ac7aebb9676d23253dfc27feace0b8de86547ecf3f7ad fe11788452f2555e577204d4c53a2abb458f044bda70472b242cd70062a2149e 16b14f0719e157a2b3869c65641c032ff415b85c6e9de867ae8a09495ca09021 3c464cccdbcb5040d0c88ab314a843890d388d85d8bfa996360ce8c609c366b9" common=7633851968682352334 together="4.065s 6.815s 19.885s 22.871s" times="4.065s 5.581s 5.734s 6.024s 6.57s 6.752s 6.815s 7.528s 12.989s 13.739s 14.993s 15.451s 19.885s 22.871s 23.524s 25.13s 25.794s 26.335s 28.425s 30.966s 33.356s" release=6 final=1 visitors="b15bd395ef3b7623ab99e3edbe3e5699aeaf79c1ff3ce0143f25f4a692c8169f ffefa43656f42d1ad05281c1cccc3bfdde0ce730d370ef04c812dd40dbfa24e4 37822294284902416c8012a3b2e980554604789c0eafd880854991e85da3871e 732235a2f2d7e277a393c936c5b58827e2af16b42560f6c1d2a3bb26616c0988" searchable=yes
  script 14 finality identity=b15bd395ef3b7623ab99e3edbe3e5699aeaf79c1ff3ce0143f25f4a692c8169f space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b times="14.347s 14.811s 28.57s 30.258s" searchable=yes
  script 6 finality identity=ffefa43656f42d1ad05281c1cccc3bfdde0ce730d370ef04c812dd40dbfa24e4 space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b times="9.839s 15.872s 16.115s" searchable=yes
  script 8 finality identity=37822294284902416c8012a3b2e980554604789c0eafd880854991e85da3871e space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b times="3.009s 14.502s" searchable=yes
  script 18 finality identity=732235a2f2d7e277a393c936c5b58827e2af16b42560f6c1d2a3bb26616c0988 space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b times="2.099s 4.924s 7.941s 10.636s 12.728s 20.322s 22.538s 24.037s 25.411s 28.009s" searchable=yes
  script 14 contests identity=b15bd395ef3b7623ab99e3edbe3e5699aeaf79c1ff3ce0143f25f4a692c8169f space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=setup times="5.414s 10.827s" searchable=yes
  script 14 contests identity=b15bd395ef3b7623ab99e3edbe3e5699aeaf79c1ff3ce0143f25f4a692c8169f space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=register times=17.244s searchable=yes
  script 6 contests identity=ffefa43656f42d1ad05281c1cccc3bfdde0ce730d370ef04c812dd40dbfa24e4 space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=register times=17.243s searchable=yes
  script 8 contests identity=37822294284902416c8012a3b2e980554604789c0eafd880854991e85da3871e space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=register times=17.243s searchable=yes
  script 1 contests identity=0cd78b0e0732043e8d959afb02bd79c660c2a62b871c03b5fc2eac2300c10bdf space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=register times=17.245s searchable=yes
  script 14 contests identity=b15bd395ef3b7623ab99e3edbe3e5699aeaf79c1ff3ce0143f25f4a692c8169f space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=values times=17.393s searchable=yes
  script 6 contests identity=ffefa43656f42d1ad05281c1cccc3bfdde0ce730d370ef04c812dd40dbfa24e4 space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=values times=17.392s searchable=yes
  script 8 contests identity=37822294284902416c8012a3b2e980554604789c0eafd880854991e85da3871e space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=values times=17.392s searchable=yes
  script 1 contests identity=0cd78b0e0732043e8d959afb02bd79c660c2a62b871c03b5fc2eac2300c10bdf space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=values times=16.391s searchable=yes
  script 14 contests identity=b15bd395ef3b7623ab99e3edbe3e5699aeaf79c1ff3ce0143f25f4a692c8169f space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=counter times=17.543s searchable=yes
  script 6 contests identity=ffefa43656f42d1ad05281c1cccc3bfdde0ce730d370ef04c812dd40dbfa24e4 space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=counter times=17.544s searchable=yes
  script 8 contests identity=37822294284902416c8012a3b2e980554604789c0eafd880854991e85da3871e space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=counter times=17.543s searchable=yes
  script 1 contests identity=0cd78b0e0732043e8d959afb02bd79c660c2a62b871c03b5fc2eac2300c10bdf space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=counter times=16.541s searchable=yes
  script 14 contests identity=b15bd395ef3b7623ab99e3edbe3e5699aeaf79c1ff3ce0143f25f4a692c8169f space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=set times=17.693s searchable=yes
  script 6 contests identity=ffefa43656f42d1ad05281c1cccc3bfdde0ce730d370ef04c812dd40dbfa24e4 space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=set times=17.693s searchable=yes
  script 8 contests identity=37822294284902416c8012a3b2e980554604789c0eafd880854991e85da3871e space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=set times=17.694s searchable=yes
  script 1 contests identity=0cd78b0e0732043e8d959afb02bd79c660c2a62b871c03b5fc2eac2300c10bdf space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=set times=16.691s searchable=yes
  script 14 contests identity=b15bd395ef3b7623ab99e3edbe3e5699aeaf79c1ff3ce0143f25f4a692c8169f space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=map times=17.844s searchable=yes
  script 6 contests identity=ffefa43656f42d1ad05281c1cccc3bfdde0ce730d370ef04c812dd40dbfa24e4 space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=map times=17.844s searchable=yes
  script 8 contests identity=37822294284902416c8012a3b2e980554604789c0eafd880854991e85da3871e space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=map times=17.844s searchable=yes
  script 1 contests identity=0cd78b0e0732043e8d959afb02bd79c660c2a62b871c03b5fc2eac2300c10bdf space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=map times=17.841s searchable=yes
  script 14 contests identity=b15bd395ef3b7623ab99e3edbe3e5699aeaf79c1ff3ce0143f25f4a692c8169f space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=text times=17.994s searchable=yes
  script 6 contests identity=ffefa43656f42d1ad05281c1cccc3bfdde0ce730d370ef04c812dd40dbfa24e4 space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=text times=17.994s searchable=yes
  script 8 contests identity=37822294284902416c8012a3b2e980554604789c0eafd880854991e85da3871e space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=text times=17.993s searchable=yes
  script 1 contests identity=0cd78b0e0732043e8d959afb02bd79c660c2a62b871c03b5fc2eac2300c10bdf space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=text times=16.991s searchable=yes
  script 14 contests identity=b15bd395ef3b7623ab99e3edbe3e5699aeaf79c1ff3ce0143f25f4a692c8169f space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=tree times=18.143s searchable=yes
  script 6 contests identity=ffefa43656f42d1ad05281c1cccc3bfdde0ce730d370ef04c812dd40dbfa24e4 space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=tree times=18.143s searchable=yes
  script 8 contests identity=37822294284902416c8012a3b2e980554604789c0eafd880854991e85da3871e space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=tree times=18.142s searchable=yes
  script 1 contests identity=0cd78b0e0732043e8d959afb02bd79c660c2a62b871c03b5fc2eac2300c10bdf space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=tree times=18.145s searchable=yes
  script 14 contests identity=b15bd395ef3b7623ab99e3edbe3e5699aeaf79c1ff3ce0143f25f4a692c8169f space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=list times=18.292s searchable=yes
  script 6 contests identity=ffefa43656f42d1ad05281c1cccc3bfdde0ce730d370ef04c812dd40dbfa24e4 space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=list times=18.292s searchable=yes
  script 8 contests identity=37822294284902416c8012a3b2e980554604789c0eafd880854991e85da3871e space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=list times=18.294s searchable=yes
  script 1 contests identity=0cd78b0e0732043e8d959afb02bd79c660c2a62b871c03b5fc2eac2300c10bdf space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b value=list times=18.295s searchable=yes
  script 14 roles identity=b15bd395ef3b7623ab99e3edbe3e5699aeaf79c1ff3ce0143f25f4a692c8169f space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b do=revoke whom=021318b2974f4b808833e0a450710548dcb0974e726e154cf48ca3f49e586bab was=member times=18.591s searchable=yes
  script 14 races identity=b15bd395ef3b7623ab99e3edbe3e5699aeaf79c1ff3ce0143f25f4a692c8169f space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b release=6 within=5ms spare=27.2s peers="6 8 18" devices="" times="4.753s 6.322s 11.291s 12.035s 18.221s 18.234s 19.694s 22.287s 25.613s 29.8s 32.081s 32.509s" searchable=yes
  script 6 races identity=ffefa43656f42d1ad05281c1cccc3bfdde0ce730d370ef04c812dd40dbfa24e4 space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b release=6 within=5ms spare=27.2s peers="8 18 14" devices="" times="2.358s 3.217s 4.991s 8.026s 11.76s 13.711s 17.168s 19.355s 19.859s 22.647s 24.573s 25.864s 26.623s 31.634s" searchable=yes
  script 8 races identity=37822294284902416c8012a3b2e980554604789c0eafd880854991e85da3871e space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b release=6 within=5ms spare=27.2s peers="18 14 6" devices="" times="6.9s 9.599s 23.068s 23.279s 24.396s 28.786s" searchable=yes
  script 18 races identity=732235a2f2d7e277a393c936c5b58827e2af16b42560f6c1d2a3bb26616c0988 space=9096310ecc24ab05a818f1774cd2bf258d89f75be943874031e58b5b284a2e1b release=6 within=5ms spare=27.2s peers="14 6 8" devices="" times="6.557s 9.129s 19.294s 25.468s" searchable=yes
  script 4 step name=number-1 times=6.992s space=project do=place_space with="{\"acks\":2,\"beacons\":[\"refuge\"]}" reply=any
  script 4 step name=number-2 times=11.745s space=project do=force_checkpoint with="{\"beacons\":[\"beacons\"]}" reply=any
  fault gpu-loss 4.316s 30s hosts=5,9,11,15
  fault bad-disk 20.901699326s 22.200922145s hosts=16 records=0.53 are=vanished
  fault partition 16.241s 19.241s from=1,6,8,18 to=2-5,7,9-17
  fault tab-crash 24.997406342s 25.18555033s hosts=14
  fault power-loss 7.156s 7.176s hosts=3,10,12 lasting on=3,10,12
