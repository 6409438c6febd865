# A full disk refuses a room's new member and the key for that member.
lgos-sim-plan: 1
seed: 1890738006986259
nodes: 5
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 5
  duration: 20s
  sample: 5s
  network:
    kind: fixed
    latency: 64ms
    jitter: 0.29
    loss: 0.01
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
      device: laptop
      index: true
    - name: movers
      count: 1
      all: true
      role: member
      device: laptop
    - name: restorers
      count: 1
      all: true
      role: member
      device: laptop
  work:
    - kind: collisions
      groups:
        - owners
        - people
      apps:
        - compute
        - carets
        - editor
      operations: 84
    - kind: turnover
      groups:
        - owners
        - people
      of:
        - movers
      operations: 112
      leave_final: true
    - kind: backups
      groups:
        - restorers
      operations: 16
      watch: true
    - kind: chat
      groups:
        - owners
        - people
      operations: 36
      channels: 2
      twice: 0.05
    - kind: races
      groups:
        - owners
        - people
      operations: 39
  faults:
    - kind: offline
      groups:
        - restorers
      begin: 12s
      end: 20s
    - kind: lost-disk
      begin: 12s
      end: 13s
      groups:
        - restorers
      restart:
        least: 100ms
    - kind: tab-crash
      groups:
        - restorers
      begin: 14s
      end: 19s
      times: 2
      restart:
        least: 100ms
    - kind: full-disk
      groups:
        - owners
      begin: 2.75s
      end: 7.467s
      reclaim: 6.648s
    - kind: offline
      groups:
        - owners
      begin: 4.569s
      end: 9.073s
    - kind: power-loss
      groups:
        - people
      begin: 2.579s
      end: 9.426s
      trigger:
        after: committed
        nth: 1
      times: 1
      restart:
        least: 50ms
        most: 678ms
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
  durable_why: in so small a run, one restart of an author can cost most of the replies
  searchable: true
  charters:
    - space: project
      retention: 2m0s
plan: |
  calm 20s
  end 1m39.05944s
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
  script 4 collisions identity=a23eb4090d781cf4e2f0d0e0b46dec4b6259268e28fe119b984c09afc4db0dc1 space=1a5f2f239991a14a62b3f6df647699703bcee4b1e05f049f6541700df2ac9bd1 apps="compute carets editor" users="da84a3acc6e331d5ac7d750d5030573233569423a87d7f8f0209657e45e4cec7 be425653267e249282fe5c8f72a88ed95354947eb80e1d986974a0d244138579 e88fea752f382d3b7488defcc2b79b63c5dde13d52c6fae7efb1186e237b8db6" common=5232292943995426293 together="2.26s 5.973s 6.846s 9.474s 10.873s 16.461s 19.821s" times="2.26s 2.429s 2.997s 5.973s 5.997s 6.846s 6.932s 6.953s 9.26s 9.362s 9.474s 10.653s 10.873s 12.668s 12.822s 14.594s 15.117s 16.461s 16.564s 18.473s 18.563s 19.037s 19.387s 19.577s 19.821s" release=6 searchable=yes
  script 2 collisions identity=bcaebae1665b9ce574dfec4b56f5a35cd8c810d225ee82afac470b1d91e82693 space=1a5f2f239991a14a62b3f6df647699703bcee4b1e05f049f6541700df2ac9bd1 apps="compute carets editor" users="da84a3acc6e331d5ac7d750d5030573233569423a87d7f8f0209657e45e4cec7 be425653267e249282fe5c8f72a88ed95354947eb80e1d986974a0d244138579 e88fea752f382d3b7488defcc2b79b63c5dde13d52c6fae7efb1186e237b8db6" common=5232292943995426293 together="2.26s 5.973s 6.846s 9.474s 10.873s 16.461s 19.821s" times="2.26s 2.51s 2.951s 5.973s 6.297s 6.846s 7.4s 7.714s 9.474s 9.926s 10.243s 10.453s 10.873s 10.923s 11.448s 12.07s 12.538s 12.803s 14.104s 14.629s 14.999s 16.461s 19.256s 19.531s 19.821s" release=6 searchable=yes
  script 5 collisions identity=035fa3a71b9710c460e7d12baa03e642533c80b87aaaa6b8e5f5c1c7d832a84e space=1a5f2f239991a14a62b3f6df647699703bcee4b1e05f049f6541700df2ac9bd1 apps="compute carets editor" users="da84a3acc6e331d5ac7d750d5030573233569423a87d7f8f0209657e45e4cec7 be425653267e249282fe5c8f72a88ed95354947eb80e1d986974a0d244138579 e88fea752f382d3b7488defcc2b79b63c5dde13d52c6fae7efb1186e237b8db6" common=5232292943995426293 together="2.26s 5.973s 6.846s 9.474s 10.873s 16.461s 19.821s" times="2.26s 4.731s 4.951s 5.4s 5.973s 6.846s 6.888s 7.293s 7.354s 7.659s 8.395s 8.688s 9.051s 9.275s 9.474s 9.614s 10.873s 11.179s 11.33s 12.14s 12.51s 12.831s 15.288s 15.668s 16.133s 16.362s 16.461s 17.986s 18.159s 18.274s 18.519s 18.535s 19.821s 19.959s" release=6 searchable=yes
  script 4 turnover identity=a23eb4090d781cf4e2f0d0e0b46dec4b6259268e28fe119b984c09afc4db0dc1 space=1a5f2f239991a14a62b3f6df647699703bcee4b1e05f049f6541700df2ac9bd1 role=owner others="be425653267e249282fe5c8f72a88ed95354947eb80e1d986974a0d244138579 e88fea752f382d3b7488defcc2b79b63c5dde13d52c6fae7efb1186e237b8db6 a1cb698adbe733bf3621f35231a3ff31ae21ba0e3e1b9d443d5879105782b35a" moving=a1cb698adbe733bf3621f35231a3ff31ae21ba0e3e1b9d443d5879105782b35a links="" device=false agents=false tokens=yes times="2.118s 2.524s 2.524s 2.725s 2.95s 3.054s 3.527s 4.114s 5.732s 5.743s 6.511s 6.736s 7.125s 7.356s 8.174s 8.956s 9.054s 9.464s 9.525s 10.52s 10.677s 11.619s 11.958s 12.272s 13.923s 15.948s 16.06s 16.398s 16.885s 17.635s 18.845s 18.995s" searchable=yes
  script 2 turnover identity=bcaebae1665b9ce574dfec4b56f5a35cd8c810d225ee82afac470b1d91e82693 space=1a5f2f239991a14a62b3f6df647699703bcee4b1e05f049f6541700df2ac9bd1 role=member others="da84a3acc6e331d5ac7d750d5030573233569423a87d7f8f0209657e45e4cec7 e88fea752f382d3b7488defcc2b79b63c5dde13d52c6fae7efb1186e237b8db6 a1cb698adbe733bf3621f35231a3ff31ae21ba0e3e1b9d443d5879105782b35a" moving=a1cb698adbe733bf3621f35231a3ff31ae21ba0e3e1b9d443d5879105782b35a links="" device=false agents=false tokens=yes times="4.017s 4.644s 6.049s 6.558s 6.711s 6.875s 7.165s 7.985s 9.22s 9.91s 11.72s 11.744s 14.257s 14.294s 15.159s 16.968s 17.206s 18.028s 19.33s" searchable=yes
  script 5 turnover identity=035fa3a71b9710c460e7d12baa03e642533c80b87aaaa6b8e5f5c1c7d832a84e space=1a5f2f239991a14a62b3f6df647699703bcee4b1e05f049f6541700df2ac9bd1 role=member others="da84a3acc6e331d5ac7d750d5030573233569423a87d7f8f0209657e45e4cec7 be425653267e249282fe5c8f72a88ed95354947eb80e1d986974a0d244138579 a1cb698adbe733bf3621f35231a3ff31ae21ba0e3e1b9d443d5879105782b35a" moving=a1cb698adbe733bf3621f35231a3ff31ae21ba0e3e1b9d443d5879105782b35a links="" device=false agents=false tokens=yes times="2.018s 4.681s 5.568s 5.649s 6.423s 6.605s 7.452s 7.53s 8.588s 8.898s 10.783s 11.35s 11.66s 12.012s 12.395s 12.577s 14.01s 14.677s 14.787s 16.46s 17.075s 17.143s 17.248s 17.39s 17.506s 17.568s 18.337s 18.652s 18.975s 19.471s" searchable=yes
  script 1 turnover identity=7ee66b4abe3aad819a35965c597930ac3a9b18695409a298eca7e35bb788e18c space=1a5f2f239991a14a62b3f6df647699703bcee4b1e05f049f6541700df2ac9bd1 role=member others="da84a3acc6e331d5ac7d750d5030573233569423a87d7f8f0209657e45e4cec7 be425653267e249282fe5c8f72a88ed95354947eb80e1d986974a0d244138579 e88fea752f382d3b7488defcc2b79b63c5dde13d52c6fae7efb1186e237b8db6" moving=a1cb698adbe733bf3621f35231a3ff31ae21ba0e3e1b9d443d5879105782b35a links="" device=false agents=false tokens=yes times="2.061s 2.448s 3.205s 3.916s 4.32s 6.88s 7.14s 7.835s 7.942s 8.6s 8.772s 9.397s 9.716s 9.933s 10.114s 11.007s 11.069s 11.555s 11.71s 12.26s 12.946s 13.134s 15.654s 16.146s 16.786s 17.23s 17.416s 17.792s 18.281s 18.426s 18.949s" searchable=yes
  script 3 backups identity=1ec1925a2dc470e8145ac071d70e848dafe985193281384bbb7ddfe66e47f45c space=1a5f2f239991a14a62b3f6df647699703bcee4b1e05f049f6541700df2ac9bd1 times="2.048s 2.283s 2.342s 7.155s 9.486s 9.962s 10.262s 10.676s 10.788s 11.636s 12.204s 14.852s 15.089s 16.196s 17.947s 18.778s" watch=yes searchable=yes
  script 4 chat identity=a23eb4090d781cf4e2f0d0e0b46dec4b6259268e28fe119b984c09afc4db0dc1 space=1a5f2f239991a14a62b3f6df647699703bcee4b1e05f049f6541700df2ac9bd1 opens=1 reacts=true watch=no times="2.287s 6.336s 6.336s 6.675s 8.973s 11.482s 12.019s 14.074s 14.932s 15.395s 17.031s" twice=0.05 searchable=yes
  script 2 chat identity=bcaebae1665b9ce574dfec4b56f5a35cd8c810d225ee82afac470b1d91e82693 space=1a5f2f239991a14a62b3f6df647699703bcee4b1e05f049f6541700df2ac9bd1 opens=1 reacts=true watch=no times="5.572s 6.688s 8.442s 10.243s 11.462s 18.106s 19.516s 19.954s" twice=0.05 searchable=yes
  script 5 chat identity=035fa3a71b9710c460e7d12baa03e642533c80b87aaaa6b8e5f5c1c7d832a84e space=1a5f2f239991a14a62b3f6df647699703bcee4b1e05f049f6541700df2ac9bd1 opens=0 reacts=true watch=no times="2.956s 3.839s 4.254s 4.966s 5.977s 6.847s 9.529s 9.893s 12.113s 12.618s 12.93s 16.146s 17.134s 18.086s 18.826s 18.979s 19.94s" twice=0.05 searchable=yes
  script 4 races identity=a23eb4090d781cf4e2f0d0e0b46dec4b6259268e28fe119b984c09afc4db0dc1 space=1a5f2f239991a14a62b3f6df647699703bcee4b1e05f049f6541700df2ac9bd1 release=6 within=5ms spare=16s peers="2 5" devices="" times="3.361s 4.015s 4.771s 4.882s 5.758s 7.856s 8.808s 9.37s 10.761s 14.244s 14.597s 15.53s 17.344s" searchable=yes
  script 2 races identity=bcaebae1665b9ce574dfec4b56f5a35cd8c810d225ee82afac470b1d91e82693 space=1a5f2f239991a14a62b3f6df647699703bcee4b1e05f049f6541700df2ac9bd1 release=6 within=5ms spare=16s peers="5 4" devices="" times="2.104s 2.471s 4.386s 5.146s 6.441s 6.546s 6.827s 9.4s 10.381s 10.732s 11.814s 14.584s 15.863s 16.427s 17.575s 17.804s 19.215s" searchable=yes
  script 5 races identity=035fa3a71b9710c460e7d12baa03e642533c80b87aaaa6b8e5f5c1c7d832a84e space=1a5f2f239991a14a62b3f6df647699703bcee4b1e05f049f6541700df2ac9bd1 release=6 within=5ms spare=16s peers="4 2" devices="" times="2.144s 3.845s 4.181s 4.198s 14.554s 15.017s 16.189s 17.777s 19.795s" searchable=yes
  fault offline 12s 20s from=3 to=1-5
  fault lost-disk 12.837253854s 12.937253854s hosts=3
  fault tab-crash 16.353699851s 16.453699851s hosts=3
  fault tab-crash 17.407853905s 17.507853905s hosts=3
  fault full-disk 2.75s 7.467s hosts=4 reclaim=6.648s
  fault offline 4.569s 9.073s from=4 to=1-5
  fault power-loss 2.579s 9.426s hosts=2,5 after committed nth=1 on=2,5 for=109.597663ms
