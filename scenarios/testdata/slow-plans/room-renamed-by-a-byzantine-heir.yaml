# A room's creator is revoked, and a Byzantine member, who then manages the room, renames it.
lgos-sim-plan: 1
seed: 4182766137005753
nodes: 8
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 8
  duration: 1m27.301s
  sample: 3.5s
  network:
    kind: regions
    jitter: 0.14
    loss: 0.02
    bandwidth: true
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
    - name: temps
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
      role: member
      device: laptop
      liar:
        kind: rule-breaker
        app: messenger
    - name: beacons
      count: 1
      all: true
      role: member
      beacon: true
      service: true
  work:
    - kind: apps
      groups:
        - owners
        - people
        - temps
        - liars
      apps:
        - messenger
        - messenger
      operations: 100
      agents: true
      deletes: 0.1
      trash: 0.37
      erases: 0.13
      closes: 0.2
      curates: 0.15
      tokens: true
      final: 0.1
    - kind: roles
      by:
        - owners
      of:
        - temps
      changes: 8
      revoke: 0.71
      return: 0.47
    - kind: contests
      groups:
        - owners
        - people
      of:
        - rival
      by:
        - owners
      at: 9.111s
    - kind: apps
      groups:
        - owners
      apps:
        - invitations
      operations: 24
      trash: 0.27
      erases: 0.14
      final: 0.1
  faults:
    - kind: power-loss
      groups:
        - people
      begin: 6.283s
      end: 8.99s
      times: 1
      restart:
        least: 50ms
        most: 946ms
    - kind: partition
      share: 0.54
      begin: 3.841s
      end: 13.795s
    - kind: tab-crash
      share: 0.49
      begin: 11.167s
      end: 13.278s
      times: 1
      restart:
        least: 50ms
        most: 715ms
    - kind: clock-jump
      share: 0.25
      begin: 6.009s
      end: 8.969s
      most: 5m0s
      back: 0.5
    - kind: partition
      groups:
        - people
        - rival
      begin: 9.111s
      end: 12.111s
    - kind: partition
      groups:
        - owners
      begin: 3.661s
      end: 11.5s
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
  tail: 10m0s
  durable_why: in so small a run, one restart of an author can cost most of the replies
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      retention: 15s
plan: |
  calm 1m27.301s
  end 11m27.301s
  sample 3.5s
  sample 7s
  sample 10.5s
  sample 14s
  sample 17.5s
  sample 24.5s
  sample 38.5s
  sample 1m6.5s
  sample 1m23.801s
  sample 1m27.301s
  sample 1m30.801s
  sample 1m34.301s
  sample 1m37.801s
  sample 1m41.301s
  sample 1m44.801s
  sample 1m48.301s
  sample 1m51.801s
  sample 1m55.301s
  sample 1m58.801s
  sample 2m2.301s
  sample 2m5.801s
  sample 2m9.301s
  sample 2m12.801s
  sample 2m16.301s
  sample 2m19.801s
  sample 2m23.301s
  sample 2m26.801s
  sample 2m30.301s
  sample 2m33.801s
  sample 2m37.301s
  sample 2m40.801s
  sample 2m44.301s
  sample 2m47.801s
  sample 2m51.301s
  sample 2m54.801s
  sample 3m0.733s
  sample 3m4.233s
  sample 3m11.233s
  sample 3m25.233s
  sample 3m53.233s
  sample 4m49.233s
  sample 6m41.233s
  sample 10m25.233s
  script 1 apps identity=68186eab8b57cac8ff7c5e9f42b00426bcf814c4fcd0c9507e48e669a525b25a space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 apps="messenger messenger" role=owner others="3cc9d01369d505456c16f0627737c5ea76806d694387cb6d018315aebbd57c39 95e7508c21abbade0c76ec6c0deaa83f5aefbdca4f067512f0fda8f11624c970 e816612eab0f202c3f5eb943a7e03c53aef6347c7c7fa3e2d917aaba56908f7a f0d8741ffc409d6ee752331f554fbc8ec3ba7a8489bcea409e3cda2e0abd1a37 5c6a2ad0fe5bb61816a35d9de79d954e516e84613eaa88be80dd62d42eb3b458" first=true agents=true byzantine=false canaries=no times="3.197s 4.296s 5.038s 5.097s 5.266s 6.315s 6.886s 7.364s 8.856s 9.361s 10.455s 10.496s 1m24.435s 1m24.479s 1m27.264s" deletes=0.1 final=0.1 trash=0.37 erases=0.13 closes=0.2 curates=0.15 tokens=yes searchable=yes
  script 2 apps identity=122162722da1fffd2e3ebbf97f1e15af6dd5e19a2e0d5f5042e45ebda40956b4 space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 apps="messenger messenger" role=member others="95e7508c21abbade0c76ec6c0deaa83f5aefbdca4f067512f0fda8f11624c970 e816612eab0f202c3f5eb943a7e03c53aef6347c7c7fa3e2d917aaba56908f7a f0d8741ffc409d6ee752331f554fbc8ec3ba7a8489bcea409e3cda2e0abd1a37 5c6a2ad0fe5bb61816a35d9de79d954e516e84613eaa88be80dd62d42eb3b458 39f639ce75b512c548407fe5ae0f8cf57b183452a1cf6dbb1b5770ed43430ecd" first=false agents=true byzantine=false canaries=no times="2.077s 3.99s 4.511s 4.996s 5.54s 6.405s 8.105s 8.281s 9.377s 9.377s 1m24.774s 1m24.912s 1m24.918s 1m25.053s 1m25.184s 1m25.265s 1m25.955s 1m26.183s 1m26.905s 1m26.973s" deletes=0.1 final=0.1 trash=0.37 erases=0.13 closes=0.2 curates=0.15 tokens=yes searchable=yes
  script 4 apps identity=a0d321be01652609bdbbbf3de0b8372bdab25995fa561241c1f4f552ffdc48ea space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 apps="messenger messenger" role=member others="e816612eab0f202c3f5eb943a7e03c53aef6347c7c7fa3e2d917aaba56908f7a f0d8741ffc409d6ee752331f554fbc8ec3ba7a8489bcea409e3cda2e0abd1a37 5c6a2ad0fe5bb61816a35d9de79d954e516e84613eaa88be80dd62d42eb3b458 39f639ce75b512c548407fe5ae0f8cf57b183452a1cf6dbb1b5770ed43430ecd 3cc9d01369d505456c16f0627737c5ea76806d694387cb6d018315aebbd57c39" first=false agents=true byzantine=false canaries=no times="2.223s 3.407s 4.197s 4.693s 5.528s 6.366s 6.821s 6.939s 8.783s 9.208s 1m24.071s 1m24.714s 1m25.482s 1m26.881s" deletes=0.1 final=0.1 trash=0.37 erases=0.13 closes=0.2 curates=0.15 tokens=yes searchable=yes
  script 7 apps identity=13defe1aac2df31fd64257cae3a810d33b30bcaf04e9d3c25041f64441777107 space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 apps="messenger messenger" role=member others="f0d8741ffc409d6ee752331f554fbc8ec3ba7a8489bcea409e3cda2e0abd1a37 5c6a2ad0fe5bb61816a35d9de79d954e516e84613eaa88be80dd62d42eb3b458 39f639ce75b512c548407fe5ae0f8cf57b183452a1cf6dbb1b5770ed43430ecd 3cc9d01369d505456c16f0627737c5ea76806d694387cb6d018315aebbd57c39 95e7508c21abbade0c76ec6c0deaa83f5aefbdca4f067512f0fda8f11624c970" first=false agents=true byzantine=false canaries=no times="2.187s 2.41s 3.011s 3.461s 3.86s 7.274s 8.05s 8.59s 8.62s 9.441s 1m24.486s 1m25.465s 1m26.242s 1m26.254s 1m27.033s 1m27.187s" deletes=0.1 final=0.1 trash=0.37 erases=0.13 closes=0.2 curates=0.15 tokens=yes searchable=yes
  script 8 apps identity=351612f2f6d4e9fb3f5809364cda294a952b0645187e2a08c8aa04538c9b1f44 space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 apps="messenger messenger" role=member others="5c6a2ad0fe5bb61816a35d9de79d954e516e84613eaa88be80dd62d42eb3b458 39f639ce75b512c548407fe5ae0f8cf57b183452a1cf6dbb1b5770ed43430ecd 3cc9d01369d505456c16f0627737c5ea76806d694387cb6d018315aebbd57c39 95e7508c21abbade0c76ec6c0deaa83f5aefbdca4f067512f0fda8f11624c970 e816612eab0f202c3f5eb943a7e03c53aef6347c7c7fa3e2d917aaba56908f7a" first=false agents=true byzantine=false canaries=no times="2.374s 3.171s 4.021s 4.188s 5.655s 5.708s 6.727s 7.553s 8.718s 9.403s 10.116s 1m24.221s 1m26.965s" deletes=0.1 final=0.1 trash=0.37 erases=0.13 closes=0.2 curates=0.15 tokens=yes searchable=yes
  script 3 apps identity=bebbaf53044eacc973872772f0d198297047e84aefb4dbadd08c2af735acf7b5 space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 apps="messenger messenger" role=member others="39f639ce75b512c548407fe5ae0f8cf57b183452a1cf6dbb1b5770ed43430ecd 3cc9d01369d505456c16f0627737c5ea76806d694387cb6d018315aebbd57c39 95e7508c21abbade0c76ec6c0deaa83f5aefbdca4f067512f0fda8f11624c970 e816612eab0f202c3f5eb943a7e03c53aef6347c7c7fa3e2d917aaba56908f7a f0d8741ffc409d6ee752331f554fbc8ec3ba7a8489bcea409e3cda2e0abd1a37" first=false agents=false byzantine=true canaries=no times="2.192s 2.272s 3.738s 3.968s 3.987s 4.068s 4.203s 4.321s 4.54s 5.615s 6.268s 7.582s 7.952s 8.623s 9.062s 9.1s 9.891s 1m24.305s 1m24.311s 1m26s 1m26.315s 1m27.128s" deletes=0.1 final=0.1 trash=0.37 erases=0.13 closes=0.2 curates=0.15 tokens=yes searchable=yes
  script 1 roles identity=68186eab8b57cac8ff7c5e9f42b00426bcf814c4fcd0c9507e48e669a525b25a space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 do=revoke whom=f0d8741ffc409d6ee752331f554fbc8ec3ba7a8489bcea409e3cda2e0abd1a37 was=member times=6.401s searchable=yes
  script 1 roles identity=68186eab8b57cac8ff7c5e9f42b00426bcf814c4fcd0c9507e48e669a525b25a space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 do=grant whom=f0d8741ffc409d6ee752331f554fbc8ec3ba7a8489bcea409e3cda2e0abd1a37 was=member times=7.031s back=1 searchable=yes
  script 1 roles identity=68186eab8b57cac8ff7c5e9f42b00426bcf814c4fcd0c9507e48e669a525b25a space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 do=revoke whom=f0d8741ffc409d6ee752331f554fbc8ec3ba7a8489bcea409e3cda2e0abd1a37 was=member times=3.96s searchable=yes
  script 1 roles identity=68186eab8b57cac8ff7c5e9f42b00426bcf814c4fcd0c9507e48e669a525b25a space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 do=revoke whom=e816612eab0f202c3f5eb943a7e03c53aef6347c7c7fa3e2d917aaba56908f7a was=member times=1m24.944s searchable=yes
  script 1 roles identity=68186eab8b57cac8ff7c5e9f42b00426bcf814c4fcd0c9507e48e669a525b25a space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 do=revoke whom=f0d8741ffc409d6ee752331f554fbc8ec3ba7a8489bcea409e3cda2e0abd1a37 was=member times=8.33s searchable=yes
  script 1 roles identity=68186eab8b57cac8ff7c5e9f42b00426bcf814c4fcd0c9507e48e669a525b25a space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 do=revoke whom=f0d8741ffc409d6ee752331f554fbc8ec3ba7a8489bcea409e3cda2e0abd1a37 was=member times=6.433s searchable=yes
  script 1 roles identity=68186eab8b57cac8ff7c5e9f42b00426bcf814c4fcd0c9507e48e669a525b25a space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 do=grant whom=f0d8741ffc409d6ee752331f554fbc8ec3ba7a8489bcea409e3cda2e0abd1a37 was=member times=8.417s back=2 searchable=yes
  script 1 roles identity=68186eab8b57cac8ff7c5e9f42b00426bcf814c4fcd0c9507e48e669a525b25a space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 do=revoke whom=e816612eab0f202c3f5eb943a7e03c53aef6347c7c7fa3e2d917aaba56908f7a was=member times=9.548s searchable=yes
  script 1 roles identity=68186eab8b57cac8ff7c5e9f42b00426bcf814c4fcd0c9507e48e669a525b25a space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 do=revoke whom=f0d8741ffc409d6ee752331f554fbc8ec3ba7a8489bcea409e3cda2e0abd1a37 was=member times=1m25.82s searchable=yes
  script 1 roles identity=68186eab8b57cac8ff7c5e9f42b00426bcf814c4fcd0c9507e48e669a525b25a space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 do=revoke whom=e816612eab0f202c3f5eb943a7e03c53aef6347c7c7fa3e2d917aaba56908f7a was=member times=5.513s searchable=yes
  script 1 roles identity=68186eab8b57cac8ff7c5e9f42b00426bcf814c4fcd0c9507e48e669a525b25a space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 do=grant whom=e816612eab0f202c3f5eb943a7e03c53aef6347c7c7fa3e2d917aaba56908f7a was=member times=7.647s back=1 searchable=yes
  script 1 contests identity=68186eab8b57cac8ff7c5e9f42b00426bcf814c4fcd0c9507e48e669a525b25a space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=setup times="3.037s 6.074s" searchable=yes
  script 1 contests identity=68186eab8b57cac8ff7c5e9f42b00426bcf814c4fcd0c9507e48e669a525b25a space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=register times=10.114s searchable=yes
  script 2 contests identity=122162722da1fffd2e3ebbf97f1e15af6dd5e19a2e0d5f5042e45ebda40956b4 space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=register times=10.112s searchable=yes
  script 4 contests identity=a0d321be01652609bdbbbf3de0b8372bdab25995fa561241c1f4f552ffdc48ea space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=register times=10.112s searchable=yes
  script 5 contests identity=86f3de44df5ef2efcbf8b57fe1f9c04a1d14377bb37a573bcd8fba1809ad41e3 space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=register times=9.111s searchable=yes
  script 1 contests identity=68186eab8b57cac8ff7c5e9f42b00426bcf814c4fcd0c9507e48e669a525b25a space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=values times=10.264s searchable=yes
  script 2 contests identity=122162722da1fffd2e3ebbf97f1e15af6dd5e19a2e0d5f5042e45ebda40956b4 space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=values times=10.263s searchable=yes
  script 4 contests identity=a0d321be01652609bdbbbf3de0b8372bdab25995fa561241c1f4f552ffdc48ea space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=values times=10.263s searchable=yes
  script 5 contests identity=86f3de44df5ef2efcbf8b57fe1f9c04a1d14377bb37a573bcd8fba1809ad41e3 space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=values times=10.265s searchable=yes
  script 1 contests identity=68186eab8b57cac8ff7c5e9f42b00426bcf814c4fcd0c9507e48e669a525b25a space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=counter times=10.412s searchable=yes
  script 2 contests identity=122162722da1fffd2e3ebbf97f1e15af6dd5e19a2e0d5f5042e45ebda40956b4 space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=counter times=10.414s searchable=yes
  script 4 contests identity=a0d321be01652609bdbbbf3de0b8372bdab25995fa561241c1f4f552ffdc48ea space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=counter times=10.412s searchable=yes
  script 5 contests identity=86f3de44df5ef2efcbf8b57fe1f9c04a1d14377bb37a573bcd8fba1809ad41e3 space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=counter times=10.411s searchable=yes
  script 1 contests identity=68186eab8b57cac8ff7c5e9f42b00426bcf814c4fcd0c9507e48e669a525b25a space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=set times=1m23.864s searchable=yes
  script 2 contests identity=122162722da1fffd2e3ebbf97f1e15af6dd5e19a2e0d5f5042e45ebda40956b4 space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=set times=1m23.864s searchable=yes
  script 4 contests identity=a0d321be01652609bdbbbf3de0b8372bdab25995fa561241c1f4f552ffdc48ea space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=set times=1m23.863s searchable=yes
  script 5 contests identity=86f3de44df5ef2efcbf8b57fe1f9c04a1d14377bb37a573bcd8fba1809ad41e3 space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=set times=1m23.866s searchable=yes
  script 1 contests identity=68186eab8b57cac8ff7c5e9f42b00426bcf814c4fcd0c9507e48e669a525b25a space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=map times=1m24.014s searchable=yes
  script 2 contests identity=122162722da1fffd2e3ebbf97f1e15af6dd5e19a2e0d5f5042e45ebda40956b4 space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=map times=1m24.014s searchable=yes
  script 4 contests identity=a0d321be01652609bdbbbf3de0b8372bdab25995fa561241c1f4f552ffdc48ea space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=map times=1m24.013s searchable=yes
  script 5 contests identity=86f3de44df5ef2efcbf8b57fe1f9c04a1d14377bb37a573bcd8fba1809ad41e3 space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=map times=1m24.012s searchable=yes
  script 1 contests identity=68186eab8b57cac8ff7c5e9f42b00426bcf814c4fcd0c9507e48e669a525b25a space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=text times=1m24.163s searchable=yes
  script 2 contests identity=122162722da1fffd2e3ebbf97f1e15af6dd5e19a2e0d5f5042e45ebda40956b4 space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=text times=1m24.165s searchable=yes
  script 4 contests identity=a0d321be01652609bdbbbf3de0b8372bdab25995fa561241c1f4f552ffdc48ea space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=text times=1m24.164s searchable=yes
  script 5 contests identity=86f3de44df5ef2efcbf8b57fe1f9c04a1d14377bb37a573bcd8fba1809ad41e3 space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=text times=1m24.166s searchable=yes
  script 1 contests identity=68186eab8b57cac8ff7c5e9f42b00426bcf814c4fcd0c9507e48e669a525b25a space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=tree times=1m24.313s searchable=yes
  script 2 contests identity=122162722da1fffd2e3ebbf97f1e15af6dd5e19a2e0d5f5042e45ebda40956b4 space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=tree times=1m24.315s searchable=yes
  script 4 contests identity=a0d321be01652609bdbbbf3de0b8372bdab25995fa561241c1f4f552ffdc48ea space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=tree times=1m24.313s searchable=yes
  script 5 contests identity=86f3de44df5ef2efcbf8b57fe1f9c04a1d14377bb37a573bcd8fba1809ad41e3 space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=tree times=10.011s searchable=yes
  script 1 contests identity=68186eab8b57cac8ff7c5e9f42b00426bcf814c4fcd0c9507e48e669a525b25a space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=list times=1m24.463s searchable=yes
  script 2 contests identity=122162722da1fffd2e3ebbf97f1e15af6dd5e19a2e0d5f5042e45ebda40956b4 space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=list times=1m24.463s searchable=yes
  script 4 contests identity=a0d321be01652609bdbbbf3de0b8372bdab25995fa561241c1f4f552ffdc48ea space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=list times=1m24.463s searchable=yes
  script 5 contests identity=86f3de44df5ef2efcbf8b57fe1f9c04a1d14377bb37a573bcd8fba1809ad41e3 space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 value=list times=10.161s searchable=yes
  script 1 roles identity=68186eab8b57cac8ff7c5e9f42b00426bcf814c4fcd0c9507e48e669a525b25a space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 do=revoke whom=a641fcd768e968a2c9d3d23f5570c4ca71c8286914813fcd405536eb563f3251 was=member times=1m24.762s searchable=yes
  script 1 apps identity=68186eab8b57cac8ff7c5e9f42b00426bcf814c4fcd0c9507e48e669a525b25a space=089117b54ff249ccab0da6785e37b79bec15303c575e3fea9ff9bc349870edd7 apps=invitations role=owner others="" first=true agents=false byzantine=false canaries=no times="2.001s 2.074s 2.503s 3.231s 3.285s 4.344s 4.428s 4.503s 5.397s 5.921s 6.254s 6.915s 8.047s 8.284s 8.292s 1m24.484s 1m24.899s 1m25.536s 1m26.159s 1m26.168s 1m26.394s 1m26.454s 1m26.786s 1m27.147s" final=0.1 trash=0.27 erases=0.14 searchable=yes
  fault power-loss 7.953594942s 8.811441301s hosts=2,4
  fault partition 3.841s 1m27.096s from=1,4-5,7 to=2-3,6,8
  fault tab-crash 1m25.08110373s 1m25.234650407s hosts=2
  fault tab-crash 1m24.757002608s 1m24.817928485s hosts=3
  fault tab-crash 1m25.391448875s 1m26.068197561s hosts=4
  fault tab-crash 1m25.224219975s 1m25.832467005s hosts=8
  fault clock-jump 7.264890351s 7.264890351s hosts=1 jump=-2m51.7330791s
  fault clock-jump 7.374468066s 7.374468066s hosts=8 jump=-1m41.521199656s
  fault partition 9.111s 1m25.412s from=2,4-5 to=1,3,6-8
  fault partition 3.661s 1m24.801s from=1 to=2-8
