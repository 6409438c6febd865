# A tab that has evicted operations restarts on a disk of a later format, and so shows nothing, not even its user's texts.
lgos-sim-plan: 1
seed: 833552092797474
nodes: 6
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 6
  duration: 12s
  sample: 3s
  network:
    kind: lognormal
    jitter: 0.02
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
    - name: devices
      count: 1
      all: true
      role: member
      device: laptop
  work:
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - chat
      operations: 60
      trash: 0.17
      closes: 0.2
      tokens: true
    - kind: upgrade
      groups:
        - owners
      at: 5.471s
      retention: 1m0s
    - kind: races
      groups:
        - owners
        - people
      operations: 30
      devices:
        - devices
  faults:
    - kind: newer-disk
      groups:
        - people
      begin: 8.011s
      end: 11.902s
    - kind: full-disk
      groups:
        - people
      begin: 0s
      end: 12s
      room: 51699
      reported: true
    - kind: offline
      groups:
        - people
      begin: 7.5s
      end: 10s
    - kind: tab-crash
      groups:
        - people
      begin: 7.6s
      end: 8.5s
      restart:
        least: 100ms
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
      version: 2
plan: |
  calm 12s
  end 1m41.21624044s
  sample 3s
  sample 6s
  sample 9s
  sample 12s
  sample 15s
  sample 18s
  sample 21s
  sample 24s
  sample 27s
  sample 30s
  sample 33s
  sample 36s
  sample 39s
  sample 42s
  sample 45s
  sample 48s
  sample 51s
  sample 54s
  sample 57s
  sample 1m0s
  sample 1m3s
  sample 1m6s
  sample 1m9s
  sample 1m12s
  sample 1m15s
  sample 1m18s
  sample 1m21s
  sample 1m24s
  sample 1m27s
  sample 1m30s
  sample 1m33s
  sample 1m36s
  sample 1m39s
  script 1 apps identity=0e04b2979688d12d952c343ee2d460b8ac10b1ee6016cb014d30988ba19347d9 space=dc5f85dfff927e6b093b5375e310b305801b77c7633c5888882d40ffa9c7f51d apps=chat role=owner others="9d40be6fdbfb9d20fab5397d115dce76784411b0b6909debc95952123d4d3cef 11f2db64cfb6117ae6368a028a64f4159e1f460ddc370d44aa6dca4eb7734b01 564dd0fadaad4e4785996218213c23ca5970f024191a14d44753c39c2a87513e b9626ac894f9848dee809cf089e7ea7d22081c1d48146da97ee460072ae03d0e" first=true agents=false byzantine=false canaries=no times="4.81s 4.957s 6.919s 8.828s 9.301s 9.985s 10.333s 10.39s 11.278s" trash=0.17 closes=0.2 tokens=yes searchable=yes
  script 5 apps identity=b6145247e9d6e1ab93cd2e061fe9de2afca4e4e4a1335243514300c921fc6f1a space=dc5f85dfff927e6b093b5375e310b305801b77c7633c5888882d40ffa9c7f51d apps=chat role=owner others="11f2db64cfb6117ae6368a028a64f4159e1f460ddc370d44aa6dca4eb7734b01 564dd0fadaad4e4785996218213c23ca5970f024191a14d44753c39c2a87513e b9626ac894f9848dee809cf089e7ea7d22081c1d48146da97ee460072ae03d0e 01392a61589ac24a981cfc653446901804d10fcb957f56a70871592790b333d9" first=false agents=false byzantine=false canaries=no times="2.271s 6.349s 6.609s 7.072s 7.076s 9.827s 9.94s" trash=0.17 closes=0.2 tokens=yes searchable=yes
  script 2 apps identity=0c2bbf58499c3573a234162bffd057b849d6db2465f4ac72f9da8edd0e3c5aca space=dc5f85dfff927e6b093b5375e310b305801b77c7633c5888882d40ffa9c7f51d apps=chat role=member others="564dd0fadaad4e4785996218213c23ca5970f024191a14d44753c39c2a87513e b9626ac894f9848dee809cf089e7ea7d22081c1d48146da97ee460072ae03d0e 01392a61589ac24a981cfc653446901804d10fcb957f56a70871592790b333d9 9d40be6fdbfb9d20fab5397d115dce76784411b0b6909debc95952123d4d3cef" first=false agents=false byzantine=false canaries=no times="4.815s 5.196s 5.718s 5.868s 6.161s 6.335s 9.971s 10.635s 10.713s 11.738s" trash=0.17 closes=0.2 tokens=yes searchable=yes
  script 4 apps identity=f210b125a8a35051bf08632d804fe50b00f46716ab3e13b2718bdbc0bb45488f space=dc5f85dfff927e6b093b5375e310b305801b77c7633c5888882d40ffa9c7f51d apps=chat role=member others="b9626ac894f9848dee809cf089e7ea7d22081c1d48146da97ee460072ae03d0e 01392a61589ac24a981cfc653446901804d10fcb957f56a70871592790b333d9 9d40be6fdbfb9d20fab5397d115dce76784411b0b6909debc95952123d4d3cef 11f2db64cfb6117ae6368a028a64f4159e1f460ddc370d44aa6dca4eb7734b01" first=false agents=false byzantine=false canaries=no times="2.982s 4.221s 5.445s 5.611s 6.128s 6.742s 6.772s 6.787s 7.482s 7.985s 8.029s 8.224s 8.349s 9.571s 10.495s 10.532s 11.657s 11.732s" trash=0.17 closes=0.2 tokens=yes searchable=yes
  script 6 apps identity=549e542beaafed828357a1cf812fabbc4171f7878f1c332f1fba0ae10678c833 space=dc5f85dfff927e6b093b5375e310b305801b77c7633c5888882d40ffa9c7f51d apps=chat role=member others="01392a61589ac24a981cfc653446901804d10fcb957f56a70871592790b333d9 9d40be6fdbfb9d20fab5397d115dce76784411b0b6909debc95952123d4d3cef 11f2db64cfb6117ae6368a028a64f4159e1f460ddc370d44aa6dca4eb7734b01 564dd0fadaad4e4785996218213c23ca5970f024191a14d44753c39c2a87513e" first=false agents=false byzantine=false canaries=no times="2.003s 2.811s 3.992s 4.259s 4.74s 5.075s 5.12s 6.298s 7.972s 8.015s 8.203s 9.274s 9.815s 10.733s 10.742s 11.053s" trash=0.17 closes=0.2 tokens=yes searchable=yes
  script 1 upgrade identity=0e04b2979688d12d952c343ee2d460b8ac10b1ee6016cb014d30988ba19347d9 space=dc5f85dfff927e6b093b5375e310b305801b77c7633c5888882d40ffa9c7f51d times="5.471s 6.471s 7.471s 8.471s 9.471s 10.471s 11.471s" retention_ms=60000 searchable=yes
  script 5 upgrade identity=b6145247e9d6e1ab93cd2e061fe9de2afca4e4e4a1335243514300c921fc6f1a space=dc5f85dfff927e6b093b5375e310b305801b77c7633c5888882d40ffa9c7f51d times="5.471s 6.471s 7.471s 8.471s 9.471s 10.471s 11.471s" retention_ms=60000 searchable=yes
  script 1 races identity=0e04b2979688d12d952c343ee2d460b8ac10b1ee6016cb014d30988ba19347d9 space=dc5f85dfff927e6b093b5375e310b305801b77c7633c5888882d40ffa9c7f51d release=6 within=5ms spare=9.6s peers="5 2 4 6" devices=3 times="3.164s 3.933s 11.51s" searchable=yes
  script 5 races identity=b6145247e9d6e1ab93cd2e061fe9de2afca4e4e4a1335243514300c921fc6f1a space=dc5f85dfff927e6b093b5375e310b305801b77c7633c5888882d40ffa9c7f51d release=6 within=5ms spare=9.6s peers="2 4 6 1" devices=3 times="7.047s 7.565s 7.86s 11.148s 11.289s" searchable=yes
  script 2 races identity=0c2bbf58499c3573a234162bffd057b849d6db2465f4ac72f9da8edd0e3c5aca space=dc5f85dfff927e6b093b5375e310b305801b77c7633c5888882d40ffa9c7f51d release=6 within=5ms spare=9.6s peers="4 6 1 5" devices=3 times="5.449s 6.574s 6.927s 7.924s 9.918s" searchable=yes
  script 4 races identity=f210b125a8a35051bf08632d804fe50b00f46716ab3e13b2718bdbc0bb45488f space=dc5f85dfff927e6b093b5375e310b305801b77c7633c5888882d40ffa9c7f51d release=6 within=5ms spare=9.6s peers="6 1 5 2" devices=3 times="2.813s 6.138s 6.503s" searchable=yes
  script 6 races identity=549e542beaafed828357a1cf812fabbc4171f7878f1c332f1fba0ae10678c833 space=dc5f85dfff927e6b093b5375e310b305801b77c7633c5888882d40ffa9c7f51d release=6 within=5ms spare=9.6s peers="1 5 2 4" devices=3 times="2.84s 3.037s 4.153s 4.577s 5.266s 5.92s 6.08s 6.164s 6.702s 8.535s 8.743s 8.815s 9.584s 9.942s" searchable=yes
  script 3 races identity=e3a0897f1389737c972fa7d8280ebcbe8eba2e4ccf4273831c2825c1bd06af58 space=dc5f85dfff927e6b093b5375e310b305801b77c7633c5888882d40ffa9c7f51d searchable=yes
  fault newer-disk 8.011s 11.902s hosts=2,4,6
  fault full-disk 0s 12s hosts=2,4,6 room=51699 reported=true
  fault offline 7.5s 10s from=2,4,6 to=1-6
  fault tab-crash 7.906684841s 8.006684841s hosts=2
  fault tab-crash 7.663626934s 7.763626934s hosts=4
  fault tab-crash 8.135232643s 8.235232643s hosts=6
