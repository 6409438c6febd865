lgos-sim-plan: 1
seed: 1
nodes: 10
device: cpu
scenario:
  name: own-writes-wait-at-boot
  about: Offline users evict the operations of others to write on full disks, and restart. Their writes then wait for parents, and must not be dropped.
  nodes: 10
  duration: 16s
  sample: 2.666666666s
  network:
    kind: regions
  spaces:
    - project
  groups:
    - name: away
      count: 2
      role: member
    - name: others
      count: 8
      role: owner
  work:
    - kind: chat
      groups:
        - away
        - others
      operations: 150
  faults:
    - kind: offline
      groups:
        - away
      begin: 7s
      end: 15s
    - kind: full-disk
      groups:
        - away
      begin: 7s
      end: 15s
    - kind: tab-crash
      groups:
        - away
      begin: 13s
      end: 14s
      restart:
        least: 100ms
  node:
    kernel: 5
    limits:
      journal_waiting: 1
plan: |
  calm 16s
  end 1m34.323s
  sample 2.666666666s
  sample 5.333333332s
  sample 7.999999998s
  sample 10.666666664s
  sample 13.33333333s
  sample 15.999999996s
  sample 18.666666662s
  sample 21.333333328s
  sample 23.999999994s
  sample 26.66666666s
  sample 29.333333326s
  sample 31.999999992s
  sample 34.666666658s
  sample 37.333333324s
  sample 39.99999999s
  sample 42.666666656s
  sample 45.333333322s
  sample 47.999999988s
  sample 50.666666654s
  sample 53.33333332s
  sample 55.999999986s
  sample 58.666666652s
  sample 1m1.333333318s
  sample 1m3.999999984s
  sample 1m6.66666665s
  sample 1m9.333333316s
  sample 1m11.999999982s
  sample 1m14.666666648s
  sample 1m17.333333314s
  sample 1m19.99999998s
  sample 1m22.666666646s
  sample 1m25.333333312s
  sample 1m27.999999978s
  sample 1m30.666666644s
  sample 1m33.33333331s
  script 2 chat identity=d8596218a61ada37104c05c42cee018674641c8d6ec2898643159e7daa564ed7 space=75f1725acdb7c4144a727aae14ff161047f799262f73aeefc646322f0ad82e8d opens=1 reacts=true watch=no times="2.728s 2.843s 3.371s 3.475s 5.285s 5.342s 7.107s 7.414s 7.557s 7.827s 9.265s 9.595s 9.757s 11.786s 13.42s"
  script 8 chat identity=c286fae3ea2af0cc90a095153c638d72aa57f63ae314b1e7e05fea82a3953722 space=75f1725acdb7c4144a727aae14ff161047f799262f73aeefc646322f0ad82e8d opens=0 reacts=true watch=no times="2.464s 2.564s 3.039s 3.436s 4.128s 4.154s 5.36s 6.067s 6.576s 6.79s 8.496s 8.845s 8.953s 10.207s 10.326s 10.856s 11.54s 11.682s 14.297s 14.571s 14.729s 15.333s 15.366s 15.422s"
  script 1 chat identity=6475fe3d0536c20f39ad85d328e9a3dd6a5fd0de60fb60e1b69ed9b0ccb3f54c space=75f1725acdb7c4144a727aae14ff161047f799262f73aeefc646322f0ad82e8d opens=0 reacts=true watch=no times="2.121s 2.267s 3.48s 4.027s 6.646s 7.363s 9.676s 11.717s 12.667s 12.748s 14.502s 14.887s"
  script 3 chat identity=eb1abe071e96e93342bc706d56e1c97aec0eede7c90908dbe8cb6d22c15a76ae space=75f1725acdb7c4144a727aae14ff161047f799262f73aeefc646322f0ad82e8d opens=0 reacts=true watch=no times="2.232s 2.419s 2.848s 5.747s 8.157s 9.654s 14.012s 14.639s 15.966s"
  script 4 chat identity=7a0232ffd56b1a508e1b8c7b2e5b535e1083bf2e61436b24847897b4850c62df space=75f1725acdb7c4144a727aae14ff161047f799262f73aeefc646322f0ad82e8d opens=0 reacts=true watch=no times="2.055s 3.658s 4.111s 5.145s 5.967s 7.918s 8.222s 9.802s 10.231s 10.458s 11.248s 11.542s 11.95s 14.806s 14.892s 15.578s 15.792s"
  script 5 chat identity=4d683b4c477f7986f8ab92f73c1387f80b650227a67352e79332a50deb3673d1 space=75f1725acdb7c4144a727aae14ff161047f799262f73aeefc646322f0ad82e8d opens=0 reacts=true watch=no times="2.531s 2.574s 2.941s 4.675s 4.715s 4.771s 5.582s 6.036s 6.247s 6.93s 8.171s 9.78s 9.856s 10.624s 11.769s 14.464s 14.516s 15.076s 15.16s 15.404s"
  script 6 chat identity=917dd328929aad50d8ef7e9d5736c8a652cfcf742faf20b70086b393fc66ca0f space=75f1725acdb7c4144a727aae14ff161047f799262f73aeefc646322f0ad82e8d opens=0 reacts=true watch=no times="2.224s 2.658s 6.423s 7.838s 8.909s 9.075s 9.466s 9.496s 9.656s 12.647s 13.572s 14.424s 15.503s"
  script 7 chat identity=9643d2d656528b692e5986b146b74236e78f58c1d181fa837d0cc6e5720e9604 space=75f1725acdb7c4144a727aae14ff161047f799262f73aeefc646322f0ad82e8d opens=0 reacts=true watch=no times="4.662s 6.869s 7.225s 8.775s 9.078s 10.168s 11.332s 11.432s 11.817s 14.4s 15.036s"
  script 9 chat identity=04ab29d902afb9dab7f8e6ecc7cb75c68ead7e78a31322d08690ee9d2f5051e4 space=75f1725acdb7c4144a727aae14ff161047f799262f73aeefc646322f0ad82e8d opens=0 reacts=true watch=no times="2.14s 3.471s 5.837s 7.1s 8.67s 9.11s 9.477s 9.855s 10.053s 10.368s 10.38s 11.436s 11.826s 12.47s 13.864s 15.138s 15.467s 15.552s"
  script 10 chat identity=930b4ccfbb334dfd86630598310b42867767413111cbbd76e6c38884e7a7ea1a space=75f1725acdb7c4144a727aae14ff161047f799262f73aeefc646322f0ad82e8d opens=0 reacts=true watch=no times="2.028s 4.483s 4.874s 6.428s 6.998s 7.362s 9.516s 13.438s 14.101s 14.149s 15.14s"
  fault offline 7s 15s from=2,8 to=1-10
  fault full-disk 7s 15s hosts=2,8
  fault tab-crash 13.35433636s 13.45433636s hosts=2
  fault tab-crash 13.860360348s 13.960360348s hosts=8
