# A torn step sends a view, and loses the patch of its twin subscription (convergence/app-patches).
lgos-sim-plan: 1
seed: 4018450593212203
nodes: 9
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 9
  duration: 20s
  sample: 5s
  network:
    kind: lognormal
    jitter: 0.38
    loss: 0.01
  spaces:
    - project
    - lobby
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
    - name: movers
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
        kind: replayer
    - name: deployed
      count: 3
      kernel: 4
      all: true
      role: member
      device: laptop
  work:
    - kind: turnover
      groups:
        - owners
        - people
      of:
        - movers
      operations: 156
      leave_final: true
    - kind: apps
      groups:
        - owners
        - people
        - deployed
      apps:
        - editor
        - links
      operations: 126
      canaries: true
      tokens: true
    - kind: races
      groups:
        - owners
        - people
        - deployed
      operations: 33
  faults:
    - kind: tab-crash
      groups:
        - deployed
      begin: 4s
      end: 20s
      times: 1
      restart:
        least: 50ms
        most: 400ms
    - kind: torn-step
      groups:
        - deployed
      begin: 6.546s
      end: 16.721s
      restart:
        least: 50ms
        most: 328ms
    - kind: tab-crash
      groups:
        - people
      begin: 13.333333333s
      end: 20s
      times: 2
      restart:
        least: 50ms
        most: 400ms
  node:
    kernel: 6
    limits:
      snapshot_threshold: 4
      compaction_threshold: 2
    rollback_window: 2.505s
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
      sealed: shared
    - space: lobby
      sealed: shared
  rollout:
    groups:
      - deployed
    check: 1s
    publish:
      - at: 2.031s
        release: "6"
        percent: 100
      - at: 7.421s
        withdraw: "6"
    offline_key: true
plan: |
  calm 20s
  end 4m38.35774312s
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
  script 3 turnover identity=da9b42c79664f6d5a46b25eb59198ee94037f2d4afbe83cecf97e271f25fa3ea space=abb04745266b120c4390e5f4bf3c16c75ddd634dc3af4eb3f7babd117b4c675a role=owner others="92d6aa2a159f0237a3b3098cafe6ab4e98032fdba527cae65f97c6138a6682e0 960fad0c4449f9cd93c3d55cffc7078e8bbf0c2283243ea79e28edb4de128282 4623c25e19eaef14259e5d9f6dbd53c400167ee1d66783b18069b0eda44a0fdc b7bbe4c72f72ee67be353c0de63e34cceb9e19562dfe6c2a99bbab5b3724c082" moving="4623c25e19eaef14259e5d9f6dbd53c400167ee1d66783b18069b0eda44a0fdc b7bbe4c72f72ee67be353c0de63e34cceb9e19562dfe6c2a99bbab5b3724c082" links="" device=false agents=false tokens=yes times="2.188s 2.372s 2.471s 2.617s 3.479s 4.087s 4.255s 4.318s 4.619s 4.709s 4.941s 6.193s 6.616s 7.363s 7.707s 8.857s 9.65s 10.109s 10.177s 10.298s 10.92s 11.103s 11.477s 11.539s 11.603s 13.042s 13.658s 13.681s 15.063s 15.198s 15.304s 15.323s 16.334s 16.385s 16.574s 18.154s 19.342s 19.471s 19.612s 19.896s" searchable=yes
  script 6 turnover identity=7ac68fa8141f4dae04e48fddcffefd64506960e4f36f07ad8689f56124386877 space=abb04745266b120c4390e5f4bf3c16c75ddd634dc3af4eb3f7babd117b4c675a role=member others="2f2da2601e17de8bf6c56d9abbe3ced840744be997cc5ae48d258f4ba2875bf5 960fad0c4449f9cd93c3d55cffc7078e8bbf0c2283243ea79e28edb4de128282 4623c25e19eaef14259e5d9f6dbd53c400167ee1d66783b18069b0eda44a0fdc b7bbe4c72f72ee67be353c0de63e34cceb9e19562dfe6c2a99bbab5b3724c082" moving="4623c25e19eaef14259e5d9f6dbd53c400167ee1d66783b18069b0eda44a0fdc b7bbe4c72f72ee67be353c0de63e34cceb9e19562dfe6c2a99bbab5b3724c082" links="" device=false agents=false tokens=yes times="3.216s 3.824s 3.861s 3.896s 3.963s 4.28s 4.449s 5.744s 6.401s 6.511s 6.793s 7.084s 7.277s 8.306s 9.758s 10.399s 10.546s 11.343s 11.808s 12.313s 13.481s 14.259s 14.289s 14.959s 16.918s 17.408s 18.714s 19.864s" searchable=yes
  script 7 turnover identity=f52bc07ed3592265fbf649f6f06905e4298586c38267eef002d116b514e7af9f space=abb04745266b120c4390e5f4bf3c16c75ddd634dc3af4eb3f7babd117b4c675a role=member others="2f2da2601e17de8bf6c56d9abbe3ced840744be997cc5ae48d258f4ba2875bf5 92d6aa2a159f0237a3b3098cafe6ab4e98032fdba527cae65f97c6138a6682e0 4623c25e19eaef14259e5d9f6dbd53c400167ee1d66783b18069b0eda44a0fdc b7bbe4c72f72ee67be353c0de63e34cceb9e19562dfe6c2a99bbab5b3724c082" moving="4623c25e19eaef14259e5d9f6dbd53c400167ee1d66783b18069b0eda44a0fdc b7bbe4c72f72ee67be353c0de63e34cceb9e19562dfe6c2a99bbab5b3724c082" links="" device=false agents=false tokens=yes times="3.108s 3.129s 3.268s 3.386s 4.125s 4.304s 5.221s 5.534s 7.112s 7.298s 7.955s 8.656s 9.169s 10.182s 10.392s 11.726s 11.921s 12.146s 12.339s 13.962s 15.286s 15.792s 15.991s 16.339s 16.61s 17.614s 17.689s 17.918s 18.105s 18.514s" searchable=yes
  script 4 turnover identity=fa29d82817f249ce2182a884e1444dd73133e896348ce98d46a75b45fc67d750 space=abb04745266b120c4390e5f4bf3c16c75ddd634dc3af4eb3f7babd117b4c675a role=member others="2f2da2601e17de8bf6c56d9abbe3ced840744be997cc5ae48d258f4ba2875bf5 92d6aa2a159f0237a3b3098cafe6ab4e98032fdba527cae65f97c6138a6682e0 960fad0c4449f9cd93c3d55cffc7078e8bbf0c2283243ea79e28edb4de128282 b7bbe4c72f72ee67be353c0de63e34cceb9e19562dfe6c2a99bbab5b3724c082" moving="4623c25e19eaef14259e5d9f6dbd53c400167ee1d66783b18069b0eda44a0fdc b7bbe4c72f72ee67be353c0de63e34cceb9e19562dfe6c2a99bbab5b3724c082" links="" device=false agents=false tokens=yes times="3.677s 5.707s 6.562s 7.108s 7.913s 7.97s 8.778s 8.933s 9.29s 9.543s 10.023s 10.656s 11.947s 11.982s 12.313s 12.553s 12.863s 13.218s 13.521s 13.804s 13.947s 14.238s 15.872s 16.426s 16.565s 16.599s 16.634s 17.219s 18.728s 19.096s 19.67s" searchable=yes
  script 9 turnover identity=b1ac4afddee2338303c8d0f894ff498c65a56658fe9e44da05fdf5a82f69fd8b space=abb04745266b120c4390e5f4bf3c16c75ddd634dc3af4eb3f7babd117b4c675a role=member others="2f2da2601e17de8bf6c56d9abbe3ced840744be997cc5ae48d258f4ba2875bf5 92d6aa2a159f0237a3b3098cafe6ab4e98032fdba527cae65f97c6138a6682e0 960fad0c4449f9cd93c3d55cffc7078e8bbf0c2283243ea79e28edb4de128282 4623c25e19eaef14259e5d9f6dbd53c400167ee1d66783b18069b0eda44a0fdc" moving="4623c25e19eaef14259e5d9f6dbd53c400167ee1d66783b18069b0eda44a0fdc b7bbe4c72f72ee67be353c0de63e34cceb9e19562dfe6c2a99bbab5b3724c082" links="" device=false agents=false tokens=yes times="3.229s 3.239s 3.494s 3.939s 4.396s 4.583s 4.717s 5.993s 7.298s 7.39s 8.46s 8.882s 9.656s 11.575s 13.775s 14.032s 14.292s 15.167s 15.795s 16.295s 18.103s 18.642s 18.669s 18.758s 18.783s 19.38s 19.393s" searchable=yes
  script 3 apps identity=da9b42c79664f6d5a46b25eb59198ee94037f2d4afbe83cecf97e271f25fa3ea space=abb04745266b120c4390e5f4bf3c16c75ddd634dc3af4eb3f7babd117b4c675a apps="editor links" role=owner others="92d6aa2a159f0237a3b3098cafe6ab4e98032fdba527cae65f97c6138a6682e0 960fad0c4449f9cd93c3d55cffc7078e8bbf0c2283243ea79e28edb4de128282 20b61058cb75603c4757d316d81cf361813d9ac56810f7e93973a7ac9e640f64 8c9674c9fee3ea01c7eac6377aa92d3312f2eaff3d58d4274ffaefa8f0621df9 a00e59dc67cb9db93ee598114fdf05b7dc5c886709ce8476c500423a1269b10a" first=true agents=false byzantine=false canaries=yes times="2.366s 3.514s 3.55s 3.595s 3.963s 7.345s 8.257s 9.698s 9.738s 9.767s 9.913s 11.517s 11.663s 12.547s 13.817s 13.84s 14.097s 15.351s 15.97s" tokens=yes searchable=yes
  script 6 apps identity=7ac68fa8141f4dae04e48fddcffefd64506960e4f36f07ad8689f56124386877 space=abb04745266b120c4390e5f4bf3c16c75ddd634dc3af4eb3f7babd117b4c675a apps="editor links" role=member others="960fad0c4449f9cd93c3d55cffc7078e8bbf0c2283243ea79e28edb4de128282 20b61058cb75603c4757d316d81cf361813d9ac56810f7e93973a7ac9e640f64 8c9674c9fee3ea01c7eac6377aa92d3312f2eaff3d58d4274ffaefa8f0621df9 a00e59dc67cb9db93ee598114fdf05b7dc5c886709ce8476c500423a1269b10a 2f2da2601e17de8bf6c56d9abbe3ced840744be997cc5ae48d258f4ba2875bf5" first=false agents=false byzantine=false canaries=yes times="2.063s 2.104s 2.624s 2.956s 3.336s 7.768s 8.451s 8.874s 8.973s 9.304s 9.944s 10.113s 13.884s 14.286s 17.471s 17.87s 17.942s 19.427s" tokens=yes searchable=yes
  script 7 apps identity=f52bc07ed3592265fbf649f6f06905e4298586c38267eef002d116b514e7af9f space=abb04745266b120c4390e5f4bf3c16c75ddd634dc3af4eb3f7babd117b4c675a apps="editor links" role=member others="20b61058cb75603c4757d316d81cf361813d9ac56810f7e93973a7ac9e640f64 8c9674c9fee3ea01c7eac6377aa92d3312f2eaff3d58d4274ffaefa8f0621df9 a00e59dc67cb9db93ee598114fdf05b7dc5c886709ce8476c500423a1269b10a 2f2da2601e17de8bf6c56d9abbe3ced840744be997cc5ae48d258f4ba2875bf5 92d6aa2a159f0237a3b3098cafe6ab4e98032fdba527cae65f97c6138a6682e0" first=false agents=false byzantine=false canaries=yes times="2.551s 2.985s 3.227s 6.034s 6.102s 6.205s 6.701s 7.588s 7.718s 7.901s 9.302s 9.882s 12.626s 14.355s 15.964s 15.983s 16.215s 16.797s 18.426s 19.289s 19.478s" tokens=yes searchable=yes
  script 1 apps identity=5cc791eff7e1f2d3242a4f11f31d8c1ec177632cfda811d67acf9e17c9f9eb5e space=abb04745266b120c4390e5f4bf3c16c75ddd634dc3af4eb3f7babd117b4c675a apps="editor links" role=member others="8c9674c9fee3ea01c7eac6377aa92d3312f2eaff3d58d4274ffaefa8f0621df9 a00e59dc67cb9db93ee598114fdf05b7dc5c886709ce8476c500423a1269b10a 2f2da2601e17de8bf6c56d9abbe3ced840744be997cc5ae48d258f4ba2875bf5 92d6aa2a159f0237a3b3098cafe6ab4e98032fdba527cae65f97c6138a6682e0 960fad0c4449f9cd93c3d55cffc7078e8bbf0c2283243ea79e28edb4de128282" first=false agents=false byzantine=false canaries=yes times="2.515s 3.609s 3.655s 4.861s 5.018s 6.327s 10.539s 11.28s 11.543s 11.881s 12.346s 15.814s 16.21s 16.62s 16.97s 17.146s 17.156s 17.585s 18.185s 19.599s" tokens=yes searchable=yes
  script 5 apps identity=b1c4eab7dc3a602198f4032e52c7bdcba5a32739ee9bbf8fc0a7a9c4737ad05d space=abb04745266b120c4390e5f4bf3c16c75ddd634dc3af4eb3f7babd117b4c675a apps="editor links" role=member others="a00e59dc67cb9db93ee598114fdf05b7dc5c886709ce8476c500423a1269b10a 2f2da2601e17de8bf6c56d9abbe3ced840744be997cc5ae48d258f4ba2875bf5 92d6aa2a159f0237a3b3098cafe6ab4e98032fdba527cae65f97c6138a6682e0 960fad0c4449f9cd93c3d55cffc7078e8bbf0c2283243ea79e28edb4de128282 20b61058cb75603c4757d316d81cf361813d9ac56810f7e93973a7ac9e640f64" first=false agents=false byzantine=false canaries=yes times="2.57s 4.444s 4.56s 5.497s 6.106s 6.137s 7.147s 7.279s 7.709s 8.809s 9.266s 10.006s 10.305s 11.294s 12.575s 13.142s 13.451s 13.934s 14.868s 15.088s 15.228s 16.036s 16.171s 16.821s 18.304s" tokens=yes searchable=yes
  script 8 apps identity=87ce669245f355427300c25b32b9390b8c581d3450923c94185197c9f0e902a7 space=abb04745266b120c4390e5f4bf3c16c75ddd634dc3af4eb3f7babd117b4c675a apps="editor links" role=member others="2f2da2601e17de8bf6c56d9abbe3ced840744be997cc5ae48d258f4ba2875bf5 92d6aa2a159f0237a3b3098cafe6ab4e98032fdba527cae65f97c6138a6682e0 960fad0c4449f9cd93c3d55cffc7078e8bbf0c2283243ea79e28edb4de128282 20b61058cb75603c4757d316d81cf361813d9ac56810f7e93973a7ac9e640f64 8c9674c9fee3ea01c7eac6377aa92d3312f2eaff3d58d4274ffaefa8f0621df9" first=false agents=false byzantine=false canaries=yes times="2.009s 2.184s 4.147s 4.896s 5.187s 5.68s 5.972s 6.752s 8.112s 10.421s 10.796s 11.589s 12.192s 13.031s 13.509s 14.408s 14.869s 15.194s 15.908s 16.575s 17.323s 17.892s 19.242s" tokens=yes searchable=yes
  script 3 races identity=da9b42c79664f6d5a46b25eb59198ee94037f2d4afbe83cecf97e271f25fa3ea space=abb04745266b120c4390e5f4bf3c16c75ddd634dc3af4eb3f7babd117b4c675a release=6 within=5ms spare=16s peers="6 7 1 5 8" devices="" times="2.09s 2.971s 5.699s 9.64s 11.748s 12.564s 14.909s 16.208s" searchable=yes
  script 3 races identity=da9b42c79664f6d5a46b25eb59198ee94037f2d4afbe83cecf97e271f25fa3ea space=a953704f14d12352f4f5488ea07dcba2e3e4b57dc30b062516f5f62630781c83 release=6 within=5ms spare=16s peers="6 7 1 5 8" devices="" times="2.09s 2.971s 5.699s 9.64s 11.748s 12.564s 14.909s 16.208s" searchable=yes
  script 6 races identity=7ac68fa8141f4dae04e48fddcffefd64506960e4f36f07ad8689f56124386877 space=abb04745266b120c4390e5f4bf3c16c75ddd634dc3af4eb3f7babd117b4c675a release=6 within=5ms spare=16s peers="7 1 5 8 3" devices="" times="8.222s 12.704s 16.758s 19.987s" searchable=yes
  script 6 races identity=7ac68fa8141f4dae04e48fddcffefd64506960e4f36f07ad8689f56124386877 space=a953704f14d12352f4f5488ea07dcba2e3e4b57dc30b062516f5f62630781c83 release=6 within=5ms spare=16s peers="7 1 5 8 3" devices="" times="8.222s 12.704s 16.758s 19.987s" searchable=yes
  script 7 races identity=f52bc07ed3592265fbf649f6f06905e4298586c38267eef002d116b514e7af9f space=abb04745266b120c4390e5f4bf3c16c75ddd634dc3af4eb3f7babd117b4c675a release=6 within=5ms spare=16s peers="1 5 8 3 6" devices="" times="2.623s 3.045s 3.484s 10.746s 13.822s 16.17s 18.493s" searchable=yes
  script 7 races identity=f52bc07ed3592265fbf649f6f06905e4298586c38267eef002d116b514e7af9f space=a953704f14d12352f4f5488ea07dcba2e3e4b57dc30b062516f5f62630781c83 release=6 within=5ms spare=16s peers="1 5 8 3 6" devices="" times="2.623s 3.045s 3.484s 10.746s 13.822s 16.17s 18.493s" searchable=yes
  script 1 races identity=5cc791eff7e1f2d3242a4f11f31d8c1ec177632cfda811d67acf9e17c9f9eb5e space=abb04745266b120c4390e5f4bf3c16c75ddd634dc3af4eb3f7babd117b4c675a release=4 within=5ms spare=16s peers="5 8 3 6 7" devices="" times="3.376s 5.964s 16.737s 16.878s 18.706s 19.069s" searchable=yes
  script 1 races identity=5cc791eff7e1f2d3242a4f11f31d8c1ec177632cfda811d67acf9e17c9f9eb5e space=a953704f14d12352f4f5488ea07dcba2e3e4b57dc30b062516f5f62630781c83 release=4 within=5ms spare=16s peers="5 8 3 6 7" devices="" times="3.376s 5.964s 16.737s 16.878s 18.706s 19.069s" searchable=yes
  script 5 races identity=b1c4eab7dc3a602198f4032e52c7bdcba5a32739ee9bbf8fc0a7a9c4737ad05d space=abb04745266b120c4390e5f4bf3c16c75ddd634dc3af4eb3f7babd117b4c675a release=4 within=5ms spare=16s peers="8 3 6 7 1" devices="" times="5.466s 6.24s 6.934s 13.263s 19.088s" searchable=yes
  script 5 races identity=b1c4eab7dc3a602198f4032e52c7bdcba5a32739ee9bbf8fc0a7a9c4737ad05d space=a953704f14d12352f4f5488ea07dcba2e3e4b57dc30b062516f5f62630781c83 release=4 within=5ms spare=16s peers="8 3 6 7 1" devices="" times="5.466s 6.24s 6.934s 13.263s 19.088s" searchable=yes
  script 8 races identity=87ce669245f355427300c25b32b9390b8c581d3450923c94185197c9f0e902a7 space=abb04745266b120c4390e5f4bf3c16c75ddd634dc3af4eb3f7babd117b4c675a release=4 within=5ms spare=16s peers="3 6 7 1 5" devices="" times="3.086s 10.46s 18.359s" searchable=yes
  script 8 races identity=87ce669245f355427300c25b32b9390b8c581d3450923c94185197c9f0e902a7 space=a953704f14d12352f4f5488ea07dcba2e3e4b57dc30b062516f5f62630781c83 release=4 within=5ms spare=16s peers="3 6 7 1 5" devices="" times="3.086s 10.46s 18.359s" searchable=yes
  fault tab-crash 15.489624236s 15.820485319s hosts=1
  fault tab-crash 5.814951726s 5.995619008s hosts=5
  fault tab-crash 18.527429156s 18.650585967s hosts=8
  fault torn-step 7.944734349s 13.032234349s hosts=1 restart=145.890582ms
  fault torn-step 7.821238267s 12.908738267s hosts=5 restart=124.153271ms
  fault torn-step 9.8884199s 14.9759199s hosts=8 restart=95.015216ms
  fault tab-crash 14.357014411s 14.620820498s hosts=6
  fault tab-crash 17.691994131s 18.056874939s hosts=6
  fault tab-crash 14.113730519s 14.314092852s hosts=7
  fault tab-crash 17.896142332s 18.036497009s hosts=7
