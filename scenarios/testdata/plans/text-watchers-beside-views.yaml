# convergence: watch_text shares its limit of subscriptions with the views of the applications.
lgos-sim-plan: 1
seed: 2695546409495900
nodes: 5
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 5
  duration: 10s
  sample: 2.5s
  network:
    kind: lognormal
    jitter: 0.35
    loss: 0.02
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
      device: fused
      index: true
  work:
    - kind: collisions
      groups:
        - owners
        - people
      apps:
        - editor
        - chat
      operations: 79
    - kind: clumsy
      groups:
        - owners
        - people
      operations: 18
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - links
        - messenger
      operations: 132
  faults:
    - kind: tab-crash
      groups:
        - owners
      begin: 251ms
      end: 5.804s
      trigger:
        after: commit
        nth: 5
      times: 1
      restart:
        least: 50ms
        most: 496ms
    - kind: offline
      groups:
        - owners
      begin: 5.333s
      end: 9.154s
    - kind: offline
      share: 0.36
      begin: 6.338s
      end: 9.094s
    - kind: power-loss
      share: 0.47
      begin: 4.97s
      end: 8.341s
      times: 2
      restart:
        least: 50ms
        most: 700ms
  node:
    kernel: 5
    page: 16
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
  durable_why: in so small a run, one restart of an author can cost most of the replies
  charters:
    - space: project
plan: |
  calm 10s
  end 3m30.585276176s
  sample 2.5s
  sample 5s
  sample 7.5s
  sample 10s
  sample 12.5s
  sample 15s
  sample 17.5s
  sample 20s
  sample 22.5s
  sample 25s
  sample 27.5s
  sample 30s
  sample 32.5s
  sample 35s
  sample 37.5s
  sample 40s
  sample 42.5s
  sample 45s
  sample 47.5s
  sample 50s
  sample 52.5s
  sample 55s
  sample 57.5s
  sample 1m0s
  sample 1m2.5s
  sample 1m5s
  sample 1m7.5s
  sample 1m10s
  sample 1m12.5s
  sample 1m15s
  sample 1m17.5s
  sample 1m20s
  sample 1m22.5s
  sample 1m25s
  sample 1m27.5s
  sample 1m30s
  sample 1m32.5s
  sample 1m35s
  sample 1m37.5s
  sample 1m40s
  sample 1m42.5s
  sample 1m45s
  sample 1m47.5s
  sample 1m50s
  sample 1m52.5s
  sample 1m55s
  sample 1m57.5s
  sample 2m0s
  sample 2m2.5s
  sample 2m5s
  sample 2m7.5s
  sample 2m10s
  sample 2m12.5s
  sample 2m15s
  sample 2m17.5s
  sample 2m20s
  sample 2m22.5s
  sample 2m25s
  sample 2m27.5s
  sample 2m30s
  sample 2m32.5s
  sample 2m35s
  sample 2m37.5s
  sample 2m40s
  sample 2m42.5s
  sample 2m45s
  sample 2m47.5s
  sample 2m50s
  sample 2m52.5s
  sample 2m55s
  sample 2m57.5s
  sample 3m0s
  sample 3m2.5s
  sample 3m5s
  sample 3m7.5s
  sample 3m10s
  sample 3m12.5s
  sample 3m15s
  sample 3m17.5s
  sample 3m20s
  sample 3m22.5s
  sample 3m25s
  sample 3m27.5s
  sample 3m30s
  script 1 collisions identity=d788aba89ba9ad1846faa244ebf8ba6b61ed2143f942544f5cd23db042411c90 space=9fa59f17b9311c3f21c75d8185ca887eaedc4f16ccc87c38265f134986fbfee7 apps="editor chat" users="9dd39d84c76cfee8b57da907fe1a958b619685887c1bcce4d1f2580dbc41dcee c4f7472aafa9f4567e7a03495747751085548736fc8ce0a2c0da60f8b1f84c2b ad027824fbe53e565112121fd3cd784b1a3eca604d4ec1a2cfe998162c4180a1 bb7c17eed20c09e6f2507be8bc04275d49efa38119e781758f4b2b5029eb96a1 bebf35f6625f73184fd6728b56dbc5968313c82c96b05c7b9d0705bcfa70cdaa" common=17012918411187941243 together="4.646s 5.248s 9.918s" times="2.485s 4.346s 4.369s 4.609s 4.646s 4.689s 4.718s 5.248s 5.51s 5.937s 7.041s 9.918s"
  script 5 collisions identity=d198dcc1c5824909b4f1c5bb344cda3592e66b0d1a1b8840bca8718a2152c664 space=9fa59f17b9311c3f21c75d8185ca887eaedc4f16ccc87c38265f134986fbfee7 apps="editor chat" users="9dd39d84c76cfee8b57da907fe1a958b619685887c1bcce4d1f2580dbc41dcee c4f7472aafa9f4567e7a03495747751085548736fc8ce0a2c0da60f8b1f84c2b ad027824fbe53e565112121fd3cd784b1a3eca604d4ec1a2cfe998162c4180a1 bb7c17eed20c09e6f2507be8bc04275d49efa38119e781758f4b2b5029eb96a1 bebf35f6625f73184fd6728b56dbc5968313c82c96b05c7b9d0705bcfa70cdaa" common=17012918411187941243 together="4.646s 5.248s 9.918s" times="2.159s 2.888s 3.074s 3.911s 4.646s 4.84s 4.865s 4.965s 5.078s 5.248s 5.478s 6.118s 6.331s 7.928s 8.389s 9.918s"
  script 2 collisions identity=03a5bc375a2f12782a3db51ac26d0dd9ba40a032672c9bbce783563cc6207398 space=9fa59f17b9311c3f21c75d8185ca887eaedc4f16ccc87c38265f134986fbfee7 apps="editor chat" users="9dd39d84c76cfee8b57da907fe1a958b619685887c1bcce4d1f2580dbc41dcee c4f7472aafa9f4567e7a03495747751085548736fc8ce0a2c0da60f8b1f84c2b ad027824fbe53e565112121fd3cd784b1a3eca604d4ec1a2cfe998162c4180a1 bb7c17eed20c09e6f2507be8bc04275d49efa38119e781758f4b2b5029eb96a1 bebf35f6625f73184fd6728b56dbc5968313c82c96b05c7b9d0705bcfa70cdaa" common=17012918411187941243 together="4.646s 5.248s 9.918s" times="2.274s 2.666s 2.719s 3.376s 3.563s 4.311s 4.646s 4.885s 4.931s 5.248s 6.501s 8.318s 9.177s 9.186s 9.27s 9.918s"
  script 3 collisions identity=af67f4c34b50898c61f34b9a08748ea3716fc97928e6502976bccd07450244dd space=9fa59f17b9311c3f21c75d8185ca887eaedc4f16ccc87c38265f134986fbfee7 apps="editor chat" users="9dd39d84c76cfee8b57da907fe1a958b619685887c1bcce4d1f2580dbc41dcee c4f7472aafa9f4567e7a03495747751085548736fc8ce0a2c0da60f8b1f84c2b ad027824fbe53e565112121fd3cd784b1a3eca604d4ec1a2cfe998162c4180a1 bb7c17eed20c09e6f2507be8bc04275d49efa38119e781758f4b2b5029eb96a1 bebf35f6625f73184fd6728b56dbc5968313c82c96b05c7b9d0705bcfa70cdaa" common=17012918411187941243 together="4.646s 5.248s 9.918s" times="2.015s 4.472s 4.646s 4.838s 5.248s 5.276s 5.487s 7.248s 8.463s 8.547s 8.679s 8.997s 9.34s 9.87s 9.918s"
  script 4 collisions identity=c7618702d79d9facd5a74f67843495fdb03b5afbfeaa5a03861b746eea423783 space=9fa59f17b9311c3f21c75d8185ca887eaedc4f16ccc87c38265f134986fbfee7 apps="editor chat" users="9dd39d84c76cfee8b57da907fe1a958b619685887c1bcce4d1f2580dbc41dcee c4f7472aafa9f4567e7a03495747751085548736fc8ce0a2c0da60f8b1f84c2b ad027824fbe53e565112121fd3cd784b1a3eca604d4ec1a2cfe998162c4180a1 bb7c17eed20c09e6f2507be8bc04275d49efa38119e781758f4b2b5029eb96a1 bebf35f6625f73184fd6728b56dbc5968313c82c96b05c7b9d0705bcfa70cdaa" common=17012918411187941243 together="4.646s 5.248s 9.918s" times="2.342s 2.641s 2.696s 3.551s 4.556s 4.626s 4.646s 4.972s 5.248s 6.11s 6.63s 8.403s 8.715s 9.283s 9.508s 9.918s"
  script 1 clumsy identity=d788aba89ba9ad1846faa244ebf8ba6b61ed2143f942544f5cd23db042411c90 space=9fa59f17b9311c3f21c75d8185ca887eaedc4f16ccc87c38265f134986fbfee7 watches=257 times="2.279s 7.896s"
  script 5 clumsy identity=d198dcc1c5824909b4f1c5bb344cda3592e66b0d1a1b8840bca8718a2152c664 space=9fa59f17b9311c3f21c75d8185ca887eaedc4f16ccc87c38265f134986fbfee7 watches=0 times="3.782s 4.391s 6.732s 7.67s 7.911s"
  script 2 clumsy identity=03a5bc375a2f12782a3db51ac26d0dd9ba40a032672c9bbce783563cc6207398 space=9fa59f17b9311c3f21c75d8185ca887eaedc4f16ccc87c38265f134986fbfee7 watches=0 times=9.585s
  script 3 clumsy identity=af67f4c34b50898c61f34b9a08748ea3716fc97928e6502976bccd07450244dd space=9fa59f17b9311c3f21c75d8185ca887eaedc4f16ccc87c38265f134986fbfee7 watches=0 times="2.697s 7.429s"
  script 4 clumsy identity=c7618702d79d9facd5a74f67843495fdb03b5afbfeaa5a03861b746eea423783 space=9fa59f17b9311c3f21c75d8185ca887eaedc4f16ccc87c38265f134986fbfee7 watches=0 times="3.236s 3.318s 5.67s 5.675s 6.056s 6.089s 9.064s 9.705s"
  script 1 apps identity=d788aba89ba9ad1846faa244ebf8ba6b61ed2143f942544f5cd23db042411c90 space=9fa59f17b9311c3f21c75d8185ca887eaedc4f16ccc87c38265f134986fbfee7 apps="links messenger" role=owner others="c4f7472aafa9f4567e7a03495747751085548736fc8ce0a2c0da60f8b1f84c2b ad027824fbe53e565112121fd3cd784b1a3eca604d4ec1a2cfe998162c4180a1 bb7c17eed20c09e6f2507be8bc04275d49efa38119e781758f4b2b5029eb96a1 bebf35f6625f73184fd6728b56dbc5968313c82c96b05c7b9d0705bcfa70cdaa" first=true agents=false byzantine=false canaries=no times="2.215s 2.398s 2.927s 3.405s 3.462s 3.662s 3.822s 4.038s 4.559s 4.759s 4.776s 5.09s 5.63s 6.003s 6.791s 6.978s 7.358s 7.498s 7.675s 7.824s 8.24s 9.708s 9.738s 9.882s"
  script 5 apps identity=d198dcc1c5824909b4f1c5bb344cda3592e66b0d1a1b8840bca8718a2152c664 space=9fa59f17b9311c3f21c75d8185ca887eaedc4f16ccc87c38265f134986fbfee7 apps="links messenger" role=owner others="ad027824fbe53e565112121fd3cd784b1a3eca604d4ec1a2cfe998162c4180a1 bb7c17eed20c09e6f2507be8bc04275d49efa38119e781758f4b2b5029eb96a1 bebf35f6625f73184fd6728b56dbc5968313c82c96b05c7b9d0705bcfa70cdaa 9dd39d84c76cfee8b57da907fe1a958b619685887c1bcce4d1f2580dbc41dcee" first=false agents=false byzantine=false canaries=no times="2.001s 2.236s 2.656s 2.908s 3.427s 3.569s 3.878s 4.056s 4.123s 4.809s 5.733s 5.771s 5.815s 5.907s 6.006s 6.334s 6.826s 7.182s 7.725s 7.897s 8.49s 9.307s 9.314s 9.412s 9.417s 9.565s 9.799s"
  script 2 apps identity=03a5bc375a2f12782a3db51ac26d0dd9ba40a032672c9bbce783563cc6207398 space=9fa59f17b9311c3f21c75d8185ca887eaedc4f16ccc87c38265f134986fbfee7 apps="links messenger" role=member others="bb7c17eed20c09e6f2507be8bc04275d49efa38119e781758f4b2b5029eb96a1 bebf35f6625f73184fd6728b56dbc5968313c82c96b05c7b9d0705bcfa70cdaa 9dd39d84c76cfee8b57da907fe1a958b619685887c1bcce4d1f2580dbc41dcee c4f7472aafa9f4567e7a03495747751085548736fc8ce0a2c0da60f8b1f84c2b" first=false agents=false byzantine=false canaries=no times="2.252s 2.267s 2.305s 2.571s 2.795s 3.02s 3.508s 3.664s 3.899s 4.829s 4.868s 4.969s 5.29s 5.559s 5.739s 5.747s 6.761s 6.793s 7.089s 7.319s 7.438s 7.618s 7.669s 7.814s 7.86s 8.733s 8.92s 9.268s 9.517s 9.537s 9.799s 9.886s"
  script 3 apps identity=af67f4c34b50898c61f34b9a08748ea3716fc97928e6502976bccd07450244dd space=9fa59f17b9311c3f21c75d8185ca887eaedc4f16ccc87c38265f134986fbfee7 apps="links messenger" role=member others="bebf35f6625f73184fd6728b56dbc5968313c82c96b05c7b9d0705bcfa70cdaa 9dd39d84c76cfee8b57da907fe1a958b619685887c1bcce4d1f2580dbc41dcee c4f7472aafa9f4567e7a03495747751085548736fc8ce0a2c0da60f8b1f84c2b ad027824fbe53e565112121fd3cd784b1a3eca604d4ec1a2cfe998162c4180a1" first=false agents=false byzantine=false canaries=no times="2.408s 2.637s 2.933s 3.032s 3.365s 3.644s 3.931s 3.974s 4.403s 4.457s 4.579s 5.743s 5.758s 5.859s 5.874s 6.039s 6.786s 7.026s 7.477s 8s 8.633s 8.691s 8.779s 8.983s 9.559s 9.583s"
  script 4 apps identity=c7618702d79d9facd5a74f67843495fdb03b5afbfeaa5a03861b746eea423783 space=9fa59f17b9311c3f21c75d8185ca887eaedc4f16ccc87c38265f134986fbfee7 apps="links messenger" role=member others="9dd39d84c76cfee8b57da907fe1a958b619685887c1bcce4d1f2580dbc41dcee c4f7472aafa9f4567e7a03495747751085548736fc8ce0a2c0da60f8b1f84c2b ad027824fbe53e565112121fd3cd784b1a3eca604d4ec1a2cfe998162c4180a1 bb7c17eed20c09e6f2507be8bc04275d49efa38119e781758f4b2b5029eb96a1" first=false agents=false byzantine=false canaries=no times="2.509s 3.226s 3.45s 3.883s 4.067s 4.395s 4.649s 4.881s 4.983s 5.08s 5.323s 7.432s 7.81s 7.827s 7.838s 7.847s 8.106s 8.279s 8.391s 8.534s 8.836s 9.275s 9.394s"
  fault tab-crash 251ms 5.804s hosts=1 after commit nth=5 on=1 for=399.935334ms
  fault tab-crash 251ms 5.804s hosts=5 after commit nth=5 on=5 for=494.939098ms
  fault offline 5.333s 9.154s from=1,5 to=1-5
  fault offline 6.338s 9.094s from=1,4 to=1-5
  fault power-loss 7.120740395s 7.790234079s hosts=1-2
  fault power-loss 6.293972926s 6.455485236s hosts=1,5
