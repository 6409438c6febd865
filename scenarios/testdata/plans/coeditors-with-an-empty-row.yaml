# The workload edits a table whose first row has no cells left.
lgos-sim-plan: 1
seed: 105037187286506
nodes: 9
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 9
  duration: 22s
  sample: 5.5s
  network:
    kind: regions
    jitter: 0.08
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
      device: laptop
      index: true
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: rule-breaker
        app: subscription
    - name: beacons
      count: 1
      all: true
      beacon: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
  work:
    - kind: apps
      groups:
        - owners
        - people
        - liars
      apps:
        - subscription
        - editor
        - hub
      operations: 132
      canaries: true
      trash: 0.38
      erases: 0.05
      closes: 0.2
      tokens: true
      final: 0.1
    - kind: collisions
      groups:
        - owners
        - people
        - liars
      apps:
        - chat
        - subscription
      operations: 77
      shared:
        - shared
      final: 1.0
    - kind: coediting
      groups:
        - owners
        - people
        - liars
      operations: 36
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
    - kind: races
      groups:
        - owners
        - people
        - liars
      operations: 15
  faults:
    - kind: offline
      groups:
        - owners
      begin: 10.453s
      end: 19.34s
    - kind: power-loss
      groups:
        - owners
      begin: 14.13s
      end: 16.719s
      times: 2
      restart:
        least: 50ms
        most: 273ms
    - kind: full-disk
      groups:
        - beacons
      begin: 4.496s
      end: 20.281s
    - kind: tab-crash
      groups:
        - people
      begin: 14.666666666s
      end: 22s
      times: 2
      restart:
        least: 50ms
        most: 400ms
  node:
    kernel: 6
    page: 16
    limits:
      snapshot_threshold: 16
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
  tail: 4m0s
  durable_why: in so small a run, one restart of an author can cost most of the replies
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      sealed: joined
      retention: 1m0s
plan: |
  calm 22s
  end 4m22s
  sample 5.5s
  sample 11s
  sample 16.5s
  sample 22s
  sample 27.5s
  sample 33s
  sample 38.5s
  sample 44s
  sample 49.5s
  sample 55s
  sample 1m0.5s
  sample 1m6s
  sample 1m11.5s
  sample 1m17s
  sample 1m22.5s
  sample 1m28s
  sample 1m33.5s
  sample 1m39s
  sample 1m44.5s
  sample 1m50s
  sample 1m55.5s
  sample 2m1s
  sample 2m6.5s
  sample 2m12s
  sample 2m17.5s
  sample 2m26.74968s
  sample 2m32.24968s
  sample 2m43.24968s
  sample 3m5.24968s
  sample 3m49.24968s
  script 7 apps identity=124139ad93e3828c071008c2493519ca43fb51b273d4d1fff9798a6f096f3d8c space=9442c72c55b419b190fd14c35f17b86b50c879f13ead4053d9142a92ce7e9945 apps="subscription editor hub" role=owner others="35c0a0a5804ad6bf76fadedc46d00ced8328331db1e50ea2d99e15ab5f52eccd bc2f35f96711781c0fc48a3a00b646edd45a90d20d218705761e207a13d108f4 b755ed2da1cdc5278b00f09993238e9e6be7060a5e6497f10c3cda7f2a03fce7" first=true agents=false byzantine=false canaries=yes times="2.649s 2.972s 3.538s 5.145s 5.342s 6.4s 6.746s 7.377s 8.101s 8.867s 9.257s 9.272s 9.309s 9.686s 9.759s 10.309s 10.763s 10.83s 10.92s 12.182s 12.622s 13.095s 13.245s 16.013s 16.701s 17.782s 18.206s 18.792s 19.662s 19.954s 21.87s" final=0.1 trash=0.38 erases=0.05 closes=0.2 tokens=yes searchable=yes
  script 2 apps identity=f3e498a4939fb30eefbff15631263debc4d63041bfa49841e2dc963673900544 space=9442c72c55b419b190fd14c35f17b86b50c879f13ead4053d9142a92ce7e9945 apps="subscription editor hub" role=member others="bc2f35f96711781c0fc48a3a00b646edd45a90d20d218705761e207a13d108f4 b755ed2da1cdc5278b00f09993238e9e6be7060a5e6497f10c3cda7f2a03fce7 cfb2b8cca059c4fdde71c7f8e8e13cd530570985e8cab5647820fba38a51dfd4" first=false agents=false byzantine=false canaries=yes times="2.006s 2.185s 3.298s 3.563s 3.742s 4.509s 4.708s 5.317s 5.47s 5.55s 6.578s 7.034s 7.663s 8.17s 9.227s 9.942s 11.526s 11.683s 12.407s 12.783s 13.121s 13.513s 13.747s 14.54s 14.604s 14.927s 15.125s 15.635s 15.992s 16.799s 17.236s 17.87s 19.204s 20.346s 20.562s 21.202s 21.471s" final=0.1 trash=0.38 erases=0.05 closes=0.2 tokens=yes searchable=yes
  script 6 apps identity=40e70ac103fd2efa770f48aa4e48f5b0af8b02548ce7ac14dfc7fa8638878cb8 space=9442c72c55b419b190fd14c35f17b86b50c879f13ead4053d9142a92ce7e9945 apps="subscription editor hub" role=member others="b755ed2da1cdc5278b00f09993238e9e6be7060a5e6497f10c3cda7f2a03fce7 cfb2b8cca059c4fdde71c7f8e8e13cd530570985e8cab5647820fba38a51dfd4 35c0a0a5804ad6bf76fadedc46d00ced8328331db1e50ea2d99e15ab5f52eccd" first=false agents=false byzantine=false canaries=yes times="2.069s 3.458s 5.281s 6.642s 6.802s 6.839s 8.005s 8.132s 9.047s 9.256s 11.246s 11.64s 11.897s 12.009s 12.136s 12.338s 12.35s 12.409s 13.058s 13.361s 14.033s 15.62s 17.078s 17.207s 19.598s 19.806s" final=0.1 trash=0.38 erases=0.05 closes=0.2 tokens=yes searchable=yes
  script 5 apps identity=47fe22d3aac5287227fc8fdeca1cf75eb276f8de86eab747c2789f41ad47337c space=9442c72c55b419b190fd14c35f17b86b50c879f13ead4053d9142a92ce7e9945 apps="subscription editor hub" role=member others="cfb2b8cca059c4fdde71c7f8e8e13cd530570985e8cab5647820fba38a51dfd4 35c0a0a5804ad6bf76fadedc46d00ced8328331db1e50ea2d99e15ab5f52eccd bc2f35f96711781c0fc48a3a00b646edd45a90d20d218705761e207a13d108f4" first=false agents=false byzantine=true canaries=yes times="4.073s 4.964s 5.167s 5.57s 5.921s 6.641s 8.105s 9.288s 9.311s 11.004s 11.214s 11.352s 11.437s 11.482s 12.179s 12.417s 12.958s 13.83s 13.913s 14.066s 14.101s 15.085s 15.538s 16.892s 17.022s 17.075s 17.107s 17.776s 17.984s 18.49s 19.032s 19.736s 20.681s 20.831s 20.945s 21.192s 21.383s 21.764s" final=0.1 trash=0.38 erases=0.05 closes=0.2 tokens=yes searchable=yes
  script 7 collisions identity=124139ad93e3828c071008c2493519ca43fb51b273d4d1fff9798a6f096f3d8c space=9442c72c55b419b190fd14c35f17b86b50c879f13ead4053d9142a92ce7e9945 apps="chat subscription" users="cfb2b8cca059c4fdde71c7f8e8e13cd530570985e8cab5647820fba38a51dfd4 35c0a0a5804ad6bf76fadedc46d00ced8328331db1e50ea2d99e15ab5f52eccd bc2f35f96711781c0fc48a3a00b646edd45a90d20d218705761e207a13d108f4 b755ed2da1cdc5278b00f09993238e9e6be7060a5e6497f10c3cda7f2a03fce7 2fa789f2ca50f81bd4e9a4edbc7d8bb78e89f81b8fe71e5115a5c3a4cffc2be0 ddcea99be5440675573414b79d05a34548562d93a2e86b00d015f652f656549a" common=913191242397914133 together="2.421s 15.289s 15.508s" times="2.421s 5.038s 5.982s 8.502s 9.386s 9.819s 10.368s 13.1s 14.242s 14.922s 15.289s 15.508s 15.514s 16.05s" release=6 final=1 searchable=yes
  script 2 collisions identity=f3e498a4939fb30eefbff15631263debc4d63041bfa49841e2dc963673900544 space=9442c72c55b419b190fd14c35f17b86b50c879f13ead4053d9142a92ce7e9945 apps="chat subscription" users="cfb2b8cca059c4fdde71c7f8e8e13cd530570985e8cab5647820fba38a51dfd4 35c0a0a5804ad6bf76fadedc46d00ced8328331db1e50ea2d99e15ab5f52eccd bc2f35f96711781c0fc48a3a00b646edd45a90d20d218705761e207a13d108f4 b755ed2da1cdc5278b00f09993238e9e6be7060a5e6497f10c3cda7f2a03fce7 2fa789f2ca50f81bd4e9a4edbc7d8bb78e89f81b8fe71e5115a5c3a4cffc2be0 ddcea99be5440675573414b79d05a34548562d93a2e86b00d015f652f656549a" common=913191242397914133 together="2.421s 15.289s 15.508s" times="2.421s 3.761s 5.274s 7.064s 9.776s 10.36s 10.382s 12.255s 13.989s 14.156s 14.817s 15.289s 15.508s 17.934s 18.952s 21.149s" release=6 final=1 searchable=yes
  script 6 collisions identity=40e70ac103fd2efa770f48aa4e48f5b0af8b02548ce7ac14dfc7fa8638878cb8 space=9442c72c55b419b190fd14c35f17b86b50c879f13ead4053d9142a92ce7e9945 apps="chat subscription" users="cfb2b8cca059c4fdde71c7f8e8e13cd530570985e8cab5647820fba38a51dfd4 35c0a0a5804ad6bf76fadedc46d00ced8328331db1e50ea2d99e15ab5f52eccd bc2f35f96711781c0fc48a3a00b646edd45a90d20d218705761e207a13d108f4 b755ed2da1cdc5278b00f09993238e9e6be7060a5e6497f10c3cda7f2a03fce7 2fa789f2ca50f81bd4e9a4edbc7d8bb78e89f81b8fe71e5115a5c3a4cffc2be0 ddcea99be5440675573414b79d05a34548562d93a2e86b00d015f652f656549a" common=913191242397914133 together="2.421s 15.289s 15.508s" times="2.206s 2.421s 5.413s 7.823s 8.191s 10.029s 15.289s 15.508s 15.743s 19.034s 19.311s" release=6 final=1 searchable=yes
  script 5 collisions identity=47fe22d3aac5287227fc8fdeca1cf75eb276f8de86eab747c2789f41ad47337c space=9442c72c55b419b190fd14c35f17b86b50c879f13ead4053d9142a92ce7e9945 apps="chat subscription" users="cfb2b8cca059c4fdde71c7f8e8e13cd530570985e8cab5647820fba38a51dfd4 35c0a0a5804ad6bf76fadedc46d00ced8328331db1e50ea2d99e15ab5f52eccd bc2f35f96711781c0fc48a3a00b646edd45a90d20d218705761e207a13d108f4 b755ed2da1cdc5278b00f09993238e9e6be7060a5e6497f10c3cda7f2a03fce7 2fa789f2ca50f81bd4e9a4edbc7d8bb78e89f81b8fe71e5115a5c3a4cffc2be0 ddcea99be5440675573414b79d05a34548562d93a2e86b00d015f652f656549a" common=913191242397914133 together="2.421s 15.289s 15.508s" times="2.102s 2.127s 2.421s 5.335s 7.486s 8.974s 9.909s 15.289s 15.508s 15.641s 15.682s 18.777s 18.805s 19.922s" release=6 final=1 searchable=yes
  script 1 collisions identity=f23c3e00311d7fe0b358c1ae0d14dd2a9366e43025c95e0b886d786ae8e3545f space=9442c72c55b419b190fd14c35f17b86b50c879f13ead4053d9142a92ce7e9945 apps="chat subscription" users="cfb2b8cca059c4fdde71c7f8e8e13cd530570985e8cab5647820fba38a51dfd4 35c0a0a5804ad6bf76fadedc46d00ced8328331db1e50ea2d99e15ab5f52eccd bc2f35f96711781c0fc48a3a00b646edd45a90d20d218705761e207a13d108f4 b755ed2da1cdc5278b00f09993238e9e6be7060a5e6497f10c3cda7f2a03fce7 2fa789f2ca50f81bd4e9a4edbc7d8bb78e89f81b8fe71e5115a5c3a4cffc2be0 ddcea99be5440675573414b79d05a34548562d93a2e86b00d015f652f656549a" common=913191242397914133 together="2.421s 15.289s 15.508s" times="2.421s 5.895s 15.289s 15.508s 21.192s" release=6 final=1 visitors="124139ad93e3828c071008c2493519ca43fb51b273d4d1fff9798a6f096f3d8c f3e498a4939fb30eefbff15631263debc4d63041bfa49841e2dc963673900544 40e70ac103fd2efa770f48aa4e48f5b0af8b02548ce7ac14dfc7fa8638878cb8" searchable=yes
  script 8 collisions identity=b29a741b29bf3c4f06bc5cb10eb489f919d831ba3a755ca5b50bf7bede635d8f space=9442c72c55b419b190fd14c35f17b86b50c879f13ead4053d9142a92ce7e9945 apps="chat subscription" users="cfb2b8cca059c4fdde71c7f8e8e13cd530570985e8cab5647820fba38a51dfd4 35c0a0a5804ad6bf76fadedc46d00ced8328331db1e50ea2d99e15ab5f52eccd bc2f35f96711781c0fc48a3a00b646edd45a90d20d218705761e207a13d108f4 b755ed2da1cdc5278b00f09993238e9e6be7060a5e6497f10c3cda7f2a03fce7 2fa789f2ca50f81bd4e9a4edbc7d8bb78e89f81b8fe71e5115a5c3a4cffc2be0 ddcea99be5440675573414b79d05a34548562d93a2e86b00d015f652f656549a" common=913191242397914133 together="2.421s 15.289s 15.508s" times="2.421s 2.432s 2.621s 2.673s 2.791s 5.307s 5.981s 6.165s 6.927s 14.203s 15.289s 15.508s 16.156s 18.692s 19.428s 21.93s" release=6 final=1 visitors="124139ad93e3828c071008c2493519ca43fb51b273d4d1fff9798a6f096f3d8c f3e498a4939fb30eefbff15631263debc4d63041bfa49841e2dc963673900544 40e70ac103fd2efa770f48aa4e48f5b0af8b02548ce7ac14dfc7fa8638878cb8" searchable=yes
  script 7 coediting identity=124139ad93e3828c071008c2493519ca43fb51b273d4d1fff9798a6f096f3d8c space=9442c72c55b419b190fd14c35f17b86b50c879f13ead4053d9142a92ce7e9945 role=owner first=true byzantine=false canaries=no times="3.96s 5.348s 6.71s 11.123s 12.639s 12.753s 13.263s 15.846s 19.66s 20.652s 21.48s 21.746s" moves="accept branch column delete delete-column indent insert merge move replace restore retype row same split suggest type undo wrap rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches" searchable=yes
  script 2 coediting identity=f3e498a4939fb30eefbff15631263debc4d63041bfa49841e2dc963673900544 space=9442c72c55b419b190fd14c35f17b86b50c879f13ead4053d9142a92ce7e9945 role=member first=false byzantine=false canaries=no times="3.293s 3.402s 9.377s 12.281s 18.656s 21.662s" moves="accept branch column delete delete-column indent insert merge move replace restore retype row same split suggest type undo wrap rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches" searchable=yes
  script 6 coediting identity=40e70ac103fd2efa770f48aa4e48f5b0af8b02548ce7ac14dfc7fa8638878cb8 space=9442c72c55b419b190fd14c35f17b86b50c879f13ead4053d9142a92ce7e9945 role=member first=false byzantine=false canaries=no times="2.624s 4.786s 9.884s 11.054s 12.655s 13.046s 17.099s 17.931s 21.536s" moves="accept branch column delete delete-column indent insert merge move replace restore retype row same split suggest type undo wrap rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches" searchable=yes
  script 5 coediting identity=47fe22d3aac5287227fc8fdeca1cf75eb276f8de86eab747c2789f41ad47337c space=9442c72c55b419b190fd14c35f17b86b50c879f13ead4053d9142a92ce7e9945 role=member first=false byzantine=true canaries=no times="2.224s 5.515s 5.644s 7.802s 10.066s 17.654s 20.808s 21.458s 21.621s" moves="accept branch column delete delete-column indent insert merge move replace restore retype row same split suggest type undo wrap rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches" searchable=yes
  script 7 races identity=124139ad93e3828c071008c2493519ca43fb51b273d4d1fff9798a6f096f3d8c space=9442c72c55b419b190fd14c35f17b86b50c879f13ead4053d9142a92ce7e9945 release=6 within=5ms spare=17.6s peers="2 6" devices="" times="12.915s 21.01s 21.696s" searchable=yes
  script 2 races identity=f3e498a4939fb30eefbff15631263debc4d63041bfa49841e2dc963673900544 space=9442c72c55b419b190fd14c35f17b86b50c879f13ead4053d9142a92ce7e9945 release=6 within=5ms spare=17.6s peers="6 7" devices="" times="3.078s 17.229s" searchable=yes
  script 6 races identity=40e70ac103fd2efa770f48aa4e48f5b0af8b02548ce7ac14dfc7fa8638878cb8 space=9442c72c55b419b190fd14c35f17b86b50c879f13ead4053d9142a92ce7e9945 release=6 within=5ms spare=17.6s peers="7 2" devices="" times="7.265s 8.741s 9.342s 11.551s 11.62s 14.204s 14.95s 17.359s 19.426s 20.378s" searchable=yes
  fault offline 10.453s 19.34s from=7 to=1-9
  fault power-loss 15.881836795s 16.06580075s hosts=7
  fault power-loss 15.82158245s 16.092494456s hosts=7
  fault full-disk 4.496s 20.281s hosts=3
  fault tab-crash 16.818409066s 17.200497215s hosts=2
  fault tab-crash 21.036750504s 21.303700172s hosts=2
  fault tab-crash 16.668588678s 16.997506803s hosts=6
  fault tab-crash 20.331417313s 20.658439907s hosts=6
