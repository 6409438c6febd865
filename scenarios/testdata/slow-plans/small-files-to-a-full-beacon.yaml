# A phone at 64 kbit/s has ten files, and one of its beacons has a full disk (convergence/file-becomes-durable).
lgos-sim-plan: 1
seed: 1078416238797430
nodes: 12
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 12
  duration: 20s
  sample: 5s
  network:
    kind: regions
    jitter: 0.08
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
      device: phone
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 64 kbit/s
      down: 512 kbit/s
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: rival
      count: 1
      all: true
      role: member
      device: laptop
    - name: beacons
      count: 2
      all: true
      role: member
      beacon: true
      service: true
    - name: devices
      count: 1
      all: true
      role: member
      device: laptop
    - name: outside-beacon
      count: 1
      all: true
      role: member
      beacon: true
      service: true
  work:
    - kind: collisions
      groups:
        - owners
        - people
        - travellers
      apps:
        - index-search
        - graph
      operations: 83
      final: 0.1
    - kind: tasks
      workers:
        - people
      validators:
        - validators
      requesters:
        - owners
      tasks: 26
      burst: 1
      kernels:
        - analyze_priorities
      verify:
        - quorum
        - bisection
      audit: 0.61
      priorities:
        - 0
      deadline: 1m0s
      linked: 0.41
    - kind: apps
      groups:
        - owners
        - people
        - travellers
      apps:
        - goals
        - messenger
        - chat
      operations: 192
      trash: 0.34
      erases: 0.06
      closes: 0.2
      assigns: 0.15
      photos: 0.1
      tokens: true
      final: 0.1
    - kind: upgrade
      groups:
        - owners
      at: 8.985s
      retention: 1m0s
    - kind: contests
      groups:
        - owners
        - people
      of:
        - rival
      by:
        - owners
      at: 14.389s
    - kind: races
      groups:
        - owners
        - people
        - travellers
      operations: 36
      devices:
        - devices
    - kind: broadcasts
      groups:
        - travellers
      operations: 97
      begin: 9.96s
      every: 99ms
      bytes: 577
    - kind: apps
      groups:
        - owners
        - travellers
      apps:
        - chat
      operations: 26
      trash: 0.17
      erases: 0.24
      photos: 0.5
      tokens: true
      final: 0.5
  faults:
    - kind: offline
      groups:
        - beacons
      begin: 10.382s
      end: 12.876s
    - kind: partition
      groups:
        - people
        - rival
      begin: 14.389s
      end: 17.389s
    - kind: offline
      groups:
        - travellers
      begin: 9.96s
      end: 19.647s
    - kind: full-disk
      groups:
        - outside-beacon
      begin: 15.88s
      end: 20s
      lasting: true
    - kind: clock-jump
      groups:
        - outside-beacon
      begin: 4.223s
      end: 5.223s
      least: 1000h0m0s
      most: 10000h0m0s
      back: 0.5
  node:
    kernel: 6
    receipts: 1
    page: 64
    limits:
      journal_waiting: 1
      broadcast_leaders: 1
      reconcile_wanted: 2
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
  tail: 4m0s
  durable_why: in so small a run, one restart of an author can cost most of the replies
  searchable: true
  placements:
    - space: project
      "on":
        - outside-beacon
        - beacons
      beacons: 3
  charters:
    - space: project
      version: 1
plan: |
  calm 20s
  end 8m28.3684s
  sample 5s
  sample 10s
  sample 15s
  sample 20s
  sample 25s
  sample 30s
  sample 35s
  sample 40s
  sample 45s
  sample 50s
  sample 55s
  sample 1m0s
  sample 1m5s
  sample 1m10s
  sample 1m15s
  sample 1m20s
  sample 1m25s
  sample 1m30s
  sample 1m35s
  sample 1m40s
  sample 1m45s
  sample 1m50s
  sample 1m55s
  sample 2m0s
  sample 2m5s
  sample 2m10s
  sample 2m15s
  sample 2m20s
  sample 2m25s
  sample 2m30s
  sample 2m35s
  sample 2m40s
  sample 2m45s
  sample 2m50s
  sample 2m55s
  sample 3m0s
  sample 3m5s
  sample 3m10s
  sample 3m15s
  sample 3m20s
  sample 3m25s
  sample 3m30s
  sample 3m35s
  sample 3m40s
  sample 3m45s
  sample 3m50s
  sample 3m55s
  sample 4m0s
  sample 4m5s
  sample 4m10s
  sample 4m15s
  sample 4m20s
  sample 4m25s
  sample 4m30s
  sample 4m35s
  sample 4m40s
  sample 4m45s
  sample 4m50s
  sample 4m55s
  sample 5m0s
  sample 5m5s
  sample 5m10s
  sample 5m15s
  sample 5m20s
  sample 5m25s
  sample 5m30s
  sample 5m35s
  sample 5m40s
  sample 5m45s
  sample 5m50s
  sample 5m55s
  sample 6m0s
  sample 6m5s
  sample 6m10s
  sample 6m15s
  sample 6m20s
  sample 6m25s
  sample 6m30s
  sample 6m35s
  sample 6m40s
  sample 6m45s
  sample 6m50s
  sample 6m55s
  sample 7m0s
  sample 7m5s
  sample 7m10s
  sample 7m15s
  sample 7m20s
  sample 7m25s
  sample 7m30s
  sample 7m35s
  sample 7m40s
  sample 7m45s
  sample 7m50s
  sample 7m55s
  sample 8m0s
  sample 8m5s
  sample 8m10s
  sample 8m15s
  sample 8m20s
  sample 8m25s
  script 2 core-probe identity=3d4f510276fabc248e8c1958d0ea739d7dfd62f84686350d33c15fdd5ef44ccd space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f attach=true quorum=true
  script 3 core-probe identity=d43d5ce10ac63f6c4294a5b4ed2daa86d51d76a57f391cec39b8d09412648c28 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f attach=true quorum=true
  script 4 core-probe identity=dc4656565d3e1d3c29d214e6047ef394f2e9d05386c5c5959a98eb97c7114004 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f attach=true quorum=true
  script 12 collisions identity=82b30e692ba64def5fc0ed1ddd32e4f7bfcc008f1185e60f0111fd5b2dcef325 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f apps="index-search graph" users="f3e2a54a7e75602b35c73deed0576f89e43c89960db0c3eda632d8e6bc950e4d 0feb028a5e8835d5bd772a6802e7007272d3f4bb8247470553b893434c45b735 4ae31ac9e124e4d2377472d7d32ba53d11962c20754d234c2031757cf3c06063 4c7cbc831a343c7b809d903c22e062b6df3f179313729b309ae86876065888d6 c10c6dfc9ca031fd959fee68b09e7b660fab1beebe7b207c63d89bbc8e44e88c 4f079abde77075092fbc4669e4f7d37c8f69e8b0dd739cc17ad83159fc25ba82" common=17650820278018941493 together="7.506s 12.983s 17.203s" times="7.089s 7.202s 7.237s 7.506s 9.657s 10.793s 11.254s 12.983s 15.219s 16.578s 16.657s 16.932s 17.203s 19.178s" release=6 final=0.1 searchable=yes
  script 2 collisions identity=3d4f510276fabc248e8c1958d0ea739d7dfd62f84686350d33c15fdd5ef44ccd space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f apps="index-search graph" users="f3e2a54a7e75602b35c73deed0576f89e43c89960db0c3eda632d8e6bc950e4d 0feb028a5e8835d5bd772a6802e7007272d3f4bb8247470553b893434c45b735 4ae31ac9e124e4d2377472d7d32ba53d11962c20754d234c2031757cf3c06063 4c7cbc831a343c7b809d903c22e062b6df3f179313729b309ae86876065888d6 c10c6dfc9ca031fd959fee68b09e7b660fab1beebe7b207c63d89bbc8e44e88c 4f079abde77075092fbc4669e4f7d37c8f69e8b0dd739cc17ad83159fc25ba82" common=17650820278018941493 together="7.506s 12.983s 17.203s" times="2.797s 7.506s 7.723s 11.013s 11.027s 12.983s 13.684s 15.449s 15.62s 15.79s 17.203s 18.343s 18.898s 19.865s" release=6 final=0.1 searchable=yes
  script 5 collisions identity=0d76926cca47ca99ebb77f386afc29df87b833b8347235d8ba728b65e13783d0 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f apps="index-search graph" users="f3e2a54a7e75602b35c73deed0576f89e43c89960db0c3eda632d8e6bc950e4d 0feb028a5e8835d5bd772a6802e7007272d3f4bb8247470553b893434c45b735 4ae31ac9e124e4d2377472d7d32ba53d11962c20754d234c2031757cf3c06063 4c7cbc831a343c7b809d903c22e062b6df3f179313729b309ae86876065888d6 c10c6dfc9ca031fd959fee68b09e7b660fab1beebe7b207c63d89bbc8e44e88c 4f079abde77075092fbc4669e4f7d37c8f69e8b0dd739cc17ad83159fc25ba82" common=17650820278018941493 together="7.506s 12.983s 17.203s" times="2.487s 3.394s 5.958s 6.077s 7.506s 9.202s 11.943s 12.983s 15.019s 16.678s 17.203s 19.472s 19.547s" release=6 final=0.1 searchable=yes
  script 6 collisions identity=c6d7c87b54bf41aab457003762b831f303f58d8cbd4eca633348a1003fb74281 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f apps="index-search graph" users="f3e2a54a7e75602b35c73deed0576f89e43c89960db0c3eda632d8e6bc950e4d 0feb028a5e8835d5bd772a6802e7007272d3f4bb8247470553b893434c45b735 4ae31ac9e124e4d2377472d7d32ba53d11962c20754d234c2031757cf3c06063 4c7cbc831a343c7b809d903c22e062b6df3f179313729b309ae86876065888d6 c10c6dfc9ca031fd959fee68b09e7b660fab1beebe7b207c63d89bbc8e44e88c 4f079abde77075092fbc4669e4f7d37c8f69e8b0dd739cc17ad83159fc25ba82" common=17650820278018941493 together="7.506s 12.983s 17.203s" times="3.159s 3.178s 3.793s 7.506s 8.056s 10.769s 11.936s 12.983s 14.266s 14.426s 16.169s 16.456s 17.203s 17.404s 17.752s" release=6 final=0.1 searchable=yes
  script 9 collisions identity=26825464389d32b9553024e08c933cd039e7cc7bec254d22918f21229988b66e space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f apps="index-search graph" users="f3e2a54a7e75602b35c73deed0576f89e43c89960db0c3eda632d8e6bc950e4d 0feb028a5e8835d5bd772a6802e7007272d3f4bb8247470553b893434c45b735 4ae31ac9e124e4d2377472d7d32ba53d11962c20754d234c2031757cf3c06063 4c7cbc831a343c7b809d903c22e062b6df3f179313729b309ae86876065888d6 c10c6dfc9ca031fd959fee68b09e7b660fab1beebe7b207c63d89bbc8e44e88c 4f079abde77075092fbc4669e4f7d37c8f69e8b0dd739cc17ad83159fc25ba82" common=17650820278018941493 together="7.506s 12.983s 17.203s" times="2.508s 3.012s 7.387s 7.506s 9.719s 10.929s 12.983s 17.203s 19.716s" release=6 final=0.1 searchable=yes
  script 7 collisions identity=4beaa16812a1880b48991f8cccbd699c8b6ac637f292e64555d6088569086909 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f apps="index-search graph" users="f3e2a54a7e75602b35c73deed0576f89e43c89960db0c3eda632d8e6bc950e4d 0feb028a5e8835d5bd772a6802e7007272d3f4bb8247470553b893434c45b735 4ae31ac9e124e4d2377472d7d32ba53d11962c20754d234c2031757cf3c06063 4c7cbc831a343c7b809d903c22e062b6df3f179313729b309ae86876065888d6 c10c6dfc9ca031fd959fee68b09e7b660fab1beebe7b207c63d89bbc8e44e88c 4f079abde77075092fbc4669e4f7d37c8f69e8b0dd739cc17ad83159fc25ba82" common=17650820278018941493 together="7.506s 12.983s 17.203s" times="2.254s 2.561s 3.587s 4.489s 5.575s 5.747s 5.756s 7.203s 7.506s 11.883s 12.983s 13.243s 16.547s 17.038s 17.203s 18.608s" release=6 final=0.1 searchable=yes
  script 8 tasks identity=1758e9a3f235f99a9f093cede25d11a0cd2ea1dd40d4f3066ae2abe9de9ad400 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f role=worker validator=yes times=2.839s searchable=yes
  script 2 tasks identity=3d4f510276fabc248e8c1958d0ea739d7dfd62f84686350d33c15fdd5ef44ccd space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f role=worker times=1.596s searchable=yes
  script 5 tasks identity=0d76926cca47ca99ebb77f386afc29df87b833b8347235d8ba728b65e13783d0 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f role=worker times=1.705s searchable=yes
  script 6 tasks identity=c6d7c87b54bf41aab457003762b831f303f58d8cbd4eca633348a1003fb74281 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f role=worker times=2.866s searchable=yes
  script 9 tasks identity=26825464389d32b9553024e08c933cd039e7cc7bec254d22918f21229988b66e space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f role=worker times=1.906s searchable=yes
  script 12 tasks identity=82b30e692ba64def5fc0ed1ddd32e4f7bfcc008f1185e60f0111fd5b2dcef325 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f role=requester seed=18ef0c36a14bb479 kernels=analyze_priorities size=16 verify="quorum bisection" audit=610 priorities=0 deadline=60000 linked=0.41 times="6.756s 7.01s 8.073s 8.087s 8.808s 9.933s 10.02s 10.548s 10.617s 10.628s 10.709s 10.859s 11.163s 11.242s 11.548s 12.895s 13.343s 13.349s 13.46s 14.783s 14.805s 15.033s 15.296s 15.306s 15.524s 15.866s" searchable=yes
  script 12 apps identity=82b30e692ba64def5fc0ed1ddd32e4f7bfcc008f1185e60f0111fd5b2dcef325 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f apps="goals messenger chat" role=owner others="0feb028a5e8835d5bd772a6802e7007272d3f4bb8247470553b893434c45b735 4ae31ac9e124e4d2377472d7d32ba53d11962c20754d234c2031757cf3c06063 4c7cbc831a343c7b809d903c22e062b6df3f179313729b309ae86876065888d6 c10c6dfc9ca031fd959fee68b09e7b660fab1beebe7b207c63d89bbc8e44e88c 4f079abde77075092fbc4669e4f7d37c8f69e8b0dd739cc17ad83159fc25ba82" first=true agents=false byzantine=false canaries=no times="2.586s 4.439s 4.807s 4.998s 6.1s 6.62s 7.046s 7.88s 7.916s 8.32s 9.513s 9.993s 10.296s 10.366s 10.407s 10.752s 11.267s 11.323s 11.408s 12.094s 12.959s 13.242s 14.245s 14.78s 16.709s 16.711s 16.991s 17.941s 18.056s 18.138s 18.339s" final=0.1 trash=0.34 erases=0.06 closes=0.2 assigns=0.15 photos=0.1 tokens=yes searchable=yes
  script 2 apps identity=3d4f510276fabc248e8c1958d0ea739d7dfd62f84686350d33c15fdd5ef44ccd space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f apps="goals messenger chat" role=member others="4ae31ac9e124e4d2377472d7d32ba53d11962c20754d234c2031757cf3c06063 4c7cbc831a343c7b809d903c22e062b6df3f179313729b309ae86876065888d6 c10c6dfc9ca031fd959fee68b09e7b660fab1beebe7b207c63d89bbc8e44e88c 4f079abde77075092fbc4669e4f7d37c8f69e8b0dd739cc17ad83159fc25ba82 f3e2a54a7e75602b35c73deed0576f89e43c89960db0c3eda632d8e6bc950e4d" first=false agents=false byzantine=false canaries=no times="2.229s 3.37s 4.63s 4.696s 5.6s 6.404s 6.485s 6.66s 7.596s 8.102s 8.348s 8.777s 8.997s 9.276s 10.136s 10.709s 10.82s 11.948s 12.362s 12.944s 13.865s 13.997s 14.213s 14.577s 15.48s 16.179s 17.227s 17.528s 17.914s 18.013s 18.069s 18.832s 19.596s 19.709s 19.893s 19.903s" final=0.1 trash=0.34 erases=0.06 closes=0.2 assigns=0.15 photos=0.1 tokens=yes searchable=yes
  script 5 apps identity=0d76926cca47ca99ebb77f386afc29df87b833b8347235d8ba728b65e13783d0 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f apps="goals messenger chat" role=member others="4c7cbc831a343c7b809d903c22e062b6df3f179313729b309ae86876065888d6 c10c6dfc9ca031fd959fee68b09e7b660fab1beebe7b207c63d89bbc8e44e88c 4f079abde77075092fbc4669e4f7d37c8f69e8b0dd739cc17ad83159fc25ba82 f3e2a54a7e75602b35c73deed0576f89e43c89960db0c3eda632d8e6bc950e4d 0feb028a5e8835d5bd772a6802e7007272d3f4bb8247470553b893434c45b735" first=false agents=false byzantine=false canaries=no times="2.294s 2.973s 4.131s 5.134s 5.525s 5.712s 6.899s 8.182s 9.252s 10.431s 10.672s 11.013s 11.027s 12.045s 13.809s 14.102s 14.164s 14.175s 14.181s 14.379s 14.93s 15.698s 15.915s 16.177s 16.966s 18.498s 18.98s 19.241s" final=0.1 trash=0.34 erases=0.06 closes=0.2 assigns=0.15 photos=0.1 tokens=yes searchable=yes
  script 6 apps identity=c6d7c87b54bf41aab457003762b831f303f58d8cbd4eca633348a1003fb74281 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f apps="goals messenger chat" role=member others="c10c6dfc9ca031fd959fee68b09e7b660fab1beebe7b207c63d89bbc8e44e88c 4f079abde77075092fbc4669e4f7d37c8f69e8b0dd739cc17ad83159fc25ba82 f3e2a54a7e75602b35c73deed0576f89e43c89960db0c3eda632d8e6bc950e4d 0feb028a5e8835d5bd772a6802e7007272d3f4bb8247470553b893434c45b735 4ae31ac9e124e4d2377472d7d32ba53d11962c20754d234c2031757cf3c06063" first=false agents=false byzantine=false canaries=no times="2.254s 2.83s 3.177s 3.877s 4.054s 4.526s 5.29s 5.476s 5.712s 6.576s 7.724s 7.791s 7.845s 8.439s 9.601s 10.159s 11.075s 11.162s 12.863s 13.306s 13.606s 14.936s 15.539s 16.207s 17.507s 18.027s 18.051s 18.543s 18.923s 19.83s" final=0.1 trash=0.34 erases=0.06 closes=0.2 assigns=0.15 photos=0.1 tokens=yes searchable=yes
  script 9 apps identity=26825464389d32b9553024e08c933cd039e7cc7bec254d22918f21229988b66e space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f apps="goals messenger chat" role=member others="4f079abde77075092fbc4669e4f7d37c8f69e8b0dd739cc17ad83159fc25ba82 f3e2a54a7e75602b35c73deed0576f89e43c89960db0c3eda632d8e6bc950e4d 0feb028a5e8835d5bd772a6802e7007272d3f4bb8247470553b893434c45b735 4ae31ac9e124e4d2377472d7d32ba53d11962c20754d234c2031757cf3c06063 4c7cbc831a343c7b809d903c22e062b6df3f179313729b309ae86876065888d6" first=false agents=false byzantine=false canaries=no times="2.744s 3.216s 3.534s 3.663s 3.783s 3.817s 4.207s 5.206s 5.515s 5.97s 5.987s 5.992s 6.195s 6.563s 8.94s 9.067s 9.698s 10.775s 11.971s 13.197s 13.918s 14.611s 15.201s 15.266s 15.668s 17.006s 17.525s 19.009s 19.164s 19.362s 19.79s 19.981s" final=0.1 trash=0.34 erases=0.06 closes=0.2 assigns=0.15 photos=0.1 tokens=yes searchable=yes
  script 7 apps identity=4beaa16812a1880b48991f8cccbd699c8b6ac637f292e64555d6088569086909 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f apps="goals messenger chat" role=member others="f3e2a54a7e75602b35c73deed0576f89e43c89960db0c3eda632d8e6bc950e4d 0feb028a5e8835d5bd772a6802e7007272d3f4bb8247470553b893434c45b735 4ae31ac9e124e4d2377472d7d32ba53d11962c20754d234c2031757cf3c06063 4c7cbc831a343c7b809d903c22e062b6df3f179313729b309ae86876065888d6 c10c6dfc9ca031fd959fee68b09e7b660fab1beebe7b207c63d89bbc8e44e88c" first=false agents=false byzantine=false canaries=no times="2.199s 2.988s 3.503s 4.053s 5.07s 5.724s 5.831s 5.993s 6.376s 7.718s 8.031s 8.388s 8.811s 9.279s 9.677s 10.138s 10.229s 11.225s 11.398s 11.968s 14.676s 14.731s 15.255s 15.518s 15.866s 16.053s 16.205s 16.226s 16.254s 16.415s 16.862s 17.406s 18.215s 18.969s 19.222s" final=0.1 trash=0.34 erases=0.06 closes=0.2 assigns=0.15 photos=0.1 tokens=yes searchable=yes
  script 12 upgrade identity=82b30e692ba64def5fc0ed1ddd32e4f7bfcc008f1185e60f0111fd5b2dcef325 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f times="8.985s 9.985s 10.985s 11.985s 12.985s 13.985s 14.985s 15.985s 16.985s 17.985s 18.985s 19.985s" retention_ms=60000 searchable=yes
  script 12 contests identity=82b30e692ba64def5fc0ed1ddd32e4f7bfcc008f1185e60f0111fd5b2dcef325 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=setup times="4.796s 9.593s" searchable=yes
  script 12 contests identity=82b30e692ba64def5fc0ed1ddd32e4f7bfcc008f1185e60f0111fd5b2dcef325 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=register times=15.391s searchable=yes
  script 2 contests identity=3d4f510276fabc248e8c1958d0ea739d7dfd62f84686350d33c15fdd5ef44ccd space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=register times=15.39s searchable=yes
  script 5 contests identity=0d76926cca47ca99ebb77f386afc29df87b833b8347235d8ba728b65e13783d0 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=register times=15.39s searchable=yes
  script 3 contests identity=d43d5ce10ac63f6c4294a5b4ed2daa86d51d76a57f391cec39b8d09412648c28 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=register times=14.389s searchable=yes
  script 12 contests identity=82b30e692ba64def5fc0ed1ddd32e4f7bfcc008f1185e60f0111fd5b2dcef325 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=values times=15.542s searchable=yes
  script 2 contests identity=3d4f510276fabc248e8c1958d0ea739d7dfd62f84686350d33c15fdd5ef44ccd space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=values times=15.541s searchable=yes
  script 5 contests identity=0d76926cca47ca99ebb77f386afc29df87b833b8347235d8ba728b65e13783d0 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=values times=15.542s searchable=yes
  script 3 contests identity=d43d5ce10ac63f6c4294a5b4ed2daa86d51d76a57f391cec39b8d09412648c28 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=values times=15.539s searchable=yes
  script 12 contests identity=82b30e692ba64def5fc0ed1ddd32e4f7bfcc008f1185e60f0111fd5b2dcef325 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=counter times=15.692s searchable=yes
  script 2 contests identity=3d4f510276fabc248e8c1958d0ea739d7dfd62f84686350d33c15fdd5ef44ccd space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=counter times=15.69s searchable=yes
  script 5 contests identity=0d76926cca47ca99ebb77f386afc29df87b833b8347235d8ba728b65e13783d0 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=counter times=15.69s searchable=yes
  script 3 contests identity=d43d5ce10ac63f6c4294a5b4ed2daa86d51d76a57f391cec39b8d09412648c28 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=counter times=14.689s searchable=yes
  script 12 contests identity=82b30e692ba64def5fc0ed1ddd32e4f7bfcc008f1185e60f0111fd5b2dcef325 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=set times=15.842s searchable=yes
  script 2 contests identity=3d4f510276fabc248e8c1958d0ea739d7dfd62f84686350d33c15fdd5ef44ccd space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=set times=15.842s searchable=yes
  script 5 contests identity=0d76926cca47ca99ebb77f386afc29df87b833b8347235d8ba728b65e13783d0 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=set times=15.841s searchable=yes
  script 3 contests identity=d43d5ce10ac63f6c4294a5b4ed2daa86d51d76a57f391cec39b8d09412648c28 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=set times=14.839s searchable=yes
  script 12 contests identity=82b30e692ba64def5fc0ed1ddd32e4f7bfcc008f1185e60f0111fd5b2dcef325 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=map times=15.991s searchable=yes
  script 2 contests identity=3d4f510276fabc248e8c1958d0ea739d7dfd62f84686350d33c15fdd5ef44ccd space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=map times=15.992s searchable=yes
  script 5 contests identity=0d76926cca47ca99ebb77f386afc29df87b833b8347235d8ba728b65e13783d0 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=map times=15.99s searchable=yes
  script 3 contests identity=d43d5ce10ac63f6c4294a5b4ed2daa86d51d76a57f391cec39b8d09412648c28 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=map times=15.993s searchable=yes
  script 12 contests identity=82b30e692ba64def5fc0ed1ddd32e4f7bfcc008f1185e60f0111fd5b2dcef325 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=text times=16.14s searchable=yes
  script 2 contests identity=3d4f510276fabc248e8c1958d0ea739d7dfd62f84686350d33c15fdd5ef44ccd space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=text times=16.14s searchable=yes
  script 5 contests identity=0d76926cca47ca99ebb77f386afc29df87b833b8347235d8ba728b65e13783d0 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=text times=16.14s searchable=yes
  script 3 contests identity=d43d5ce10ac63f6c4294a5b4ed2daa86d51d76a57f391cec39b8d09412648c28 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=text times=15.139s searchable=yes
  script 12 contests identity=82b30e692ba64def5fc0ed1ddd32e4f7bfcc008f1185e60f0111fd5b2dcef325 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=tree times=16.29s searchable=yes
  script 2 contests identity=3d4f510276fabc248e8c1958d0ea739d7dfd62f84686350d33c15fdd5ef44ccd space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=tree times=16.291s searchable=yes
  script 5 contests identity=0d76926cca47ca99ebb77f386afc29df87b833b8347235d8ba728b65e13783d0 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=tree times=16.291s searchable=yes
  script 3 contests identity=d43d5ce10ac63f6c4294a5b4ed2daa86d51d76a57f391cec39b8d09412648c28 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=tree times=15.289s searchable=yes
  script 12 contests identity=82b30e692ba64def5fc0ed1ddd32e4f7bfcc008f1185e60f0111fd5b2dcef325 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=list times=16.44s searchable=yes
  script 2 contests identity=3d4f510276fabc248e8c1958d0ea739d7dfd62f84686350d33c15fdd5ef44ccd space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=list times=16.44s searchable=yes
  script 5 contests identity=0d76926cca47ca99ebb77f386afc29df87b833b8347235d8ba728b65e13783d0 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=list times=16.442s searchable=yes
  script 3 contests identity=d43d5ce10ac63f6c4294a5b4ed2daa86d51d76a57f391cec39b8d09412648c28 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f value=list times=16.439s searchable=yes
  script 12 roles identity=82b30e692ba64def5fc0ed1ddd32e4f7bfcc008f1185e60f0111fd5b2dcef325 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f do=revoke whom=137389ff481552db75a3c957018338b2d64af593cfbbd0833e20c29186101b10 was=member times=16.739s searchable=yes
  script 12 races identity=82b30e692ba64def5fc0ed1ddd32e4f7bfcc008f1185e60f0111fd5b2dcef325 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f release=6 within=5ms spare=16s peers="2 5 6 9 7" devices=4 times="8.314s 8.34s 14.022s 15.797s" searchable=yes
  script 2 races identity=3d4f510276fabc248e8c1958d0ea739d7dfd62f84686350d33c15fdd5ef44ccd space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f release=6 within=5ms spare=16s peers="5 6 9 7 12" devices=4 times="3.734s 8.703s 9.646s 12.744s 16.448s 17.905s" searchable=yes
  script 5 races identity=0d76926cca47ca99ebb77f386afc29df87b833b8347235d8ba728b65e13783d0 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f release=6 within=5ms spare=16s peers="6 9 7 12 2" devices=4 times="3.351s 6.478s 11.224s 11.755s 19.059s 19.065s 19.625s" searchable=yes
  script 6 races identity=c6d7c87b54bf41aab457003762b831f303f58d8cbd4eca633348a1003fb74281 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f release=6 within=5ms spare=16s peers="9 7 12 2 5" devices=4 times="3.967s 4.051s 4.756s 7.808s 17.086s" searchable=yes
  script 9 races identity=26825464389d32b9553024e08c933cd039e7cc7bec254d22918f21229988b66e space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f release=6 within=5ms spare=16s peers="7 12 2 5 6" devices=4 times="4.579s 5.115s 7.859s 9.515s 9.74s 10.118s 10.374s 10.689s 17.572s 18.643s" searchable=yes
  script 7 races identity=4beaa16812a1880b48991f8cccbd699c8b6ac637f292e64555d6088569086909 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f release=6 within=5ms spare=16s peers="12 2 5 6 9" devices=4 times="2.177s 8.807s 9.63s 19.475s" searchable=yes
  script 4 races identity=dc4656565d3e1d3c29d214e6047ef394f2e9d05386c5c5959a98eb97c7114004 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f searchable=yes
  script 7 broadcasts identity=4beaa16812a1880b48991f8cccbd699c8b6ac637f292e64555d6088569086909 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f times="9.96s 10.059s 10.158s 10.257s 10.356s 10.455s 10.554s 10.653s 10.752s 10.851s 10.95s 11.049s 11.148s 11.247s 11.346s 11.445s 11.544s 11.643s 11.742s 11.841s 11.94s 12.039s 12.138s 12.237s 12.336s 12.435s 12.534s 12.633s 12.732s 12.831s 12.93s 13.029s 13.128s 13.227s 13.326s 13.425s 13.524s 13.623s 13.722s 13.821s 13.92s 14.019s 14.118s 14.217s 14.316s 14.415s 14.514s 14.613s 14.712s 14.811s 14.91s 15.009s 15.108s 15.207s 15.306s 15.405s 15.504s 15.603s 15.702s 15.801s 15.9s 15.999s 16.098s 16.197s 16.296s 16.395s 16.494s 16.593s 16.692s 16.791s 16.89s 16.989s 17.088s 17.187s 17.286s 17.385s 17.484s 17.583s 17.682s 17.781s 17.88s 17.979s 18.078s 18.177s 18.276s 18.375s 18.474s 18.573s 18.672s 18.771s 18.87s 18.969s 19.068s 19.167s 19.266s 19.365s 19.464s" bytes=577 searchable=yes
  script 12 apps identity=82b30e692ba64def5fc0ed1ddd32e4f7bfcc008f1185e60f0111fd5b2dcef325 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f apps=chat role=owner others=4f079abde77075092fbc4669e4f7d37c8f69e8b0dd739cc17ad83159fc25ba82 first=true agents=false byzantine=false canaries=no times="2.961s 4.227s 7.717s 8.331s 11.207s 11.9s 12.78s 14.386s 14.656s 15.98s 17.235s 17.383s 17.882s 18.24s" final=0.5 trash=0.17 erases=0.24 photos=0.5 tokens=yes searchable=yes
  script 7 apps identity=4beaa16812a1880b48991f8cccbd699c8b6ac637f292e64555d6088569086909 space=a090ac4bf145ce93314c5137353eb80c339f133bff04411204c1d4df9e1fe10f apps=chat role=member others=f3e2a54a7e75602b35c73deed0576f89e43c89960db0c3eda632d8e6bc950e4d first=false agents=false byzantine=false canaries=no times="4.266s 9.988s 10.705s 11.052s 11.462s 11.885s 12.723s 13.598s 16.13s 17.574s 18.614s 19.212s" final=0.5 trash=0.17 erases=0.24 photos=0.5 tokens=yes searchable=yes
  fault offline 10.382s 12.876s from=10-11 to=1-12
  fault partition 14.389s 17.389s from=2-3,5-6,9 to=1,4,7-8,10-12
  fault offline 9.96s 19.647s from=7 to=1-12
  fault full-disk 15.88s 20s hosts=1 lasting on=1
  fault clock-jump 4.318546548s 4.318546548s hosts=1 jump=-4790h57m6.626677194s
