# A phone at 64 kbit/s has a megabyte of photos to upload, and a host that keeps them fetches one for its user. That must not take turns
# with all the others (convergence/file-fetch-served).
lgos-sim-plan: 1
seed: 46
nodes: 3
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 3
  duration: 48s
  sample: 24s
  network:
    kind: lognormal
    jitter: 0.16
    loss: 0.01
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
      device: laptop
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 64 kbit/s
      down: 1 Mbit/s
  work:
    - kind: focus
      groups:
        - owners
        - people
        - travellers
      subjects:
        - files
      operations: 9
      until: 39.191s
      phases:
        - begin: 22.878s
          end: 22.882s
          groups:
            - owners
            - people
            - travellers
          moves: 2
        - begin: 30.382s
          end: 39.191s
          groups:
            - owners
            - people
            - travellers
          moves: 1
        - begin: 39.191s
          end: 48s
          groups:
            - owners
            - people
            - travellers
          moves: 1
    - kind: broadcasts
      groups:
        - people
      operations: 88
      begin: 36.983s
      every: 119ms
      bytes: 5681
    - kind: apps
      groups:
        - owners
        - travellers
      apps:
        - chat
      operations: 28
      photos: 1.0
      tokens: true
  faults:
    - kind: one-way-cut
      groups:
        - owners
        - travellers
      begin: 21.573s
      end: 30.382s
      inward: true
    - kind: partition
      groups:
        - people
        - travellers
      begin: 30.382s
      end: 39.191s
    - kind: partition
      groups:
        - owners
      begin: 39.191s
      end: 48s
    - kind: offline
      groups:
        - travellers
      begin: 36.983s
      end: 47.481s
    - kind: tab-crash
      groups:
        - travellers
      begin: 22.239s
      end: 48s
      times: 2
      restart:
        least: 50ms
        most: 400ms
  node:
    kernel: 6
    page: 16
  disk:
    strict: 10ms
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
    - none
  searchable: true
  charters:
    - space: project
      retention: 1m0s
plan: |
  calm 48s
  end 5m16.129300456s
  sample 24s
  sample 48s
  sample 1m12s
  sample 1m36s
  sample 2m0s
  sample 2m24s
  sample 2m48s
  sample 3m12s
  sample 3m36s
  sample 4m0s
  sample 4m24s
  sample 4m48s
  sample 5m12s
  script 2 focus identity=dd16ac4f618d6a13c7d8f8d0ec08cf889c520999729eb22e3e341541aa19022b space=6e171143cebd0b752632dacffad66c1c58036a04b6fa6e0e1dd256ea72c28028 subjects=files users="685473bfb350c2c9543d5ecd4fee29a3389bd01e2f9d8b6ff5bdb3b1dffb00a5 387f37b125ec6e1d618d0f7ce9e4d7069e5cc1fc9e5e4712ec5ff55ca0a3c534 e2b0b2ee8cee308389d2ad42ca0707490eb82b7cd84e0fa53e3105df92657989" taste=6234054605763591636 role=owner release=6 first=yes device=yes views=28.127s times="300ms 10.133s 21.84s 22.879s 22.882s 31.499s 39.652s" searchable=yes
  script 1 focus identity=bcbebb8fb01908cadcd51069fed76d2224cca6b43bb4c08f01dd7117b1ab1e06 space=6e171143cebd0b752632dacffad66c1c58036a04b6fa6e0e1dd256ea72c28028 subjects=files users="685473bfb350c2c9543d5ecd4fee29a3389bd01e2f9d8b6ff5bdb3b1dffb00a5 387f37b125ec6e1d618d0f7ce9e4d7069e5cc1fc9e5e4712ec5ff55ca0a3c534 e2b0b2ee8cee308389d2ad42ca0707490eb82b7cd84e0fa53e3105df92657989" taste=6234054605763591636 role=member release=6 device=yes views=26.522s times="10.805s 13.742s 17.932s 21.538s 22.879s 22.88s 30.497s 33.056s 40.541s" searchable=yes
  script 3 focus identity=5d40fe4c60055a2df8934f927386375b16763d38fe1bb597dd3e34698bbe653a space=6e171143cebd0b752632dacffad66c1c58036a04b6fa6e0e1dd256ea72c28028 subjects=files users="685473bfb350c2c9543d5ecd4fee29a3389bd01e2f9d8b6ff5bdb3b1dffb00a5 387f37b125ec6e1d618d0f7ce9e4d7069e5cc1fc9e5e4712ec5ff55ca0a3c534 e2b0b2ee8cee308389d2ad42ca0707490eb82b7cd84e0fa53e3105df92657989" taste=6234054605763591636 role=member release=6 device=yes views=21.275s times="6.132s 11.561s 22.881s 22.882s 36.883s 45.872s" searchable=yes
  script 1 broadcasts identity=bcbebb8fb01908cadcd51069fed76d2224cca6b43bb4c08f01dd7117b1ab1e06 space=6e171143cebd0b752632dacffad66c1c58036a04b6fa6e0e1dd256ea72c28028 times="36.983s 37.102s 37.221s 37.34s 37.459s 37.578s 37.697s 37.816s 37.935s 38.054s 38.173s 38.292s 38.411s 38.53s 38.649s 38.768s 38.887s 39.006s 39.125s 39.244s 39.363s 39.482s 39.601s 39.72s 39.839s 39.958s 40.077s 40.196s 40.315s 40.434s 40.553s 40.672s 40.791s 40.91s 41.029s 41.148s 41.267s 41.386s 41.505s 41.624s 41.743s 41.862s 41.981s 42.1s 42.219s 42.338s 42.457s 42.576s 42.695s 42.814s 42.933s 43.052s 43.171s 43.29s 43.409s 43.528s 43.647s 43.766s 43.885s 44.004s 44.123s 44.242s 44.361s 44.48s 44.599s 44.718s 44.837s 44.956s 45.075s 45.194s 45.313s 45.432s 45.551s 45.67s 45.789s 45.908s 46.027s 46.146s 46.265s 46.384s 46.503s 46.622s 46.741s 46.86s 46.979s 47.098s 47.217s 47.336s" bytes=5681 searchable=yes
  script 2 apps identity=dd16ac4f618d6a13c7d8f8d0ec08cf889c520999729eb22e3e341541aa19022b space=6e171143cebd0b752632dacffad66c1c58036a04b6fa6e0e1dd256ea72c28028 apps=chat role=owner others=e2b0b2ee8cee308389d2ad42ca0707490eb82b7cd84e0fa53e3105df92657989 first=true agents=false byzantine=false canaries=no times="2.817s 11.367s 17.138s 20.462s 21.208s 24.465s 24.498s 32.007s 35.218s 43.764s 44.037s 46.633s" photos=1 tokens=yes searchable=yes
  script 3 apps identity=5d40fe4c60055a2df8934f927386375b16763d38fe1bb597dd3e34698bbe653a space=6e171143cebd0b752632dacffad66c1c58036a04b6fa6e0e1dd256ea72c28028 apps=chat role=member others=685473bfb350c2c9543d5ecd4fee29a3389bd01e2f9d8b6ff5bdb3b1dffb00a5 first=false agents=false byzantine=false canaries=no times="4.208s 6.291s 7.276s 8.289s 12.03s 14.176s 14.226s 17.279s 18.386s 19.683s 28.731s 29.384s 30.837s 41.39s 43.752s 46.812s" photos=1 tokens=yes searchable=yes
  fault one-way-cut 21.573s 30.382s from=1 to=2-3
  fault partition 30.382s 39.191s from=1,3 to=2
  fault partition 39.191s 48s from=2 to=1,3
  fault offline 36.983s 47.481s from=3 to=1-3
  fault tab-crash 25.795268922s 26.161509482s hosts=3
  fault tab-crash 37.436363682s 37.525933676s hosts=3
