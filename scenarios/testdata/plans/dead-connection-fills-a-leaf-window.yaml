# A host becomes a leaf, and keeps a connection to a crashed tab as a bridge. The unanswered pushes on it must not hold the window for
# the leaf's writes to the beacon, or those become durable late (availability/quorum-serves).
lgos-sim-plan: 1
seed: 3229795335271254
nodes: 5
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 5
  duration: 12s
  sample: 3s
  network:
    kind: fixed
    latency: 178ms
    jitter: 0.36
    loss: 0.02
    reorder: 0.01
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
    - name: rival
      count: 1
      all: true
      role: member
      device: laptop
    - name: beacons
      count: 1
      all: true
      role: member
      beacon: true
      service: true
  work:
    - kind: coediting
      groups:
        - owners
        - people
      operations: 59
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
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - messenger
      operations: 61
      canaries: true
      erases: 0.06
      curates: 0.15
      tokens: true
      final: 1.0
    - kind: upgrade
      groups:
        - owners
      at: 7.992s
      retention: 15s
    - kind: contests
      groups:
        - owners
        - people
      of:
        - rival
      by:
        - owners
      at: 8s
  faults:
    - kind: partition
      groups:
        - people
        - rival
      begin: 8s
      end: 11s
    - kind: full-disk
      groups:
        - people
      begin: 0s
      end: 12s
      room: 31873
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
    strategy: gossipsub
    receipts: 1
  disk:
    strict: 19ms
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
  enforce:
    - none
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      sealed: joined
      version: 2
plan: |
  calm 12s
  end 4m12s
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
  sample 1m39.95392s
  sample 1m42.95392s
  sample 1m48.95392s
  sample 2m0.95392s
  sample 2m24.95392s
  sample 3m12.95392s
  script 1 coediting identity=b2498363e1260478213255953394bdfce1cb44b4bba9b252a7c50c29fe9fb96f space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de role=owner first=true byzantine=false canaries=no times="2.409s 3.232s 3.57s 3.944s 4.234s 4.375s 6.314s 6.418s 6.459s 6.65s 6.663s 6.692s 6.813s 7.108s 8.627s 9.282s 10.139s 10.844s 11.523s 11.62s" moves="accept branch column delete delete-column indent insert merge move replace restore retype row same split suggest type undo wrap rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches" searchable=yes
  script 2 coediting identity=83ec87afc2679a65b233b42c9f8aee2812f9180c3960d0b49698cdf3960096a3 space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de role=member first=false byzantine=false canaries=no times="2.289s 2.455s 3.427s 3.584s 3.941s 4.6s 4.711s 4.884s 4.888s 6.052s 6.413s 6.558s 6.58s 6.705s 6.859s 7.945s 8.258s 8.335s 8.464s 8.644s 9.422s 9.806s 10.266s 10.629s 10.64s 10.897s 11.022s 11.039s 11.555s" moves="accept branch column delete delete-column indent insert merge move replace restore retype row same split suggest type undo wrap rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches" searchable=yes
  script 5 coediting identity=b1cff0f3485087b536373733be38f8171b03acbf5c42e67340729331f8bd81e5 space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de role=member first=false byzantine=false canaries=no times="4.494s 4.644s 4.705s 6.032s 6.151s 8.332s 8.75s 10.478s 10.58s 11.689s" moves="accept branch column delete delete-column indent insert merge move replace restore retype row same split suggest type undo wrap rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches" searchable=yes
  script 1 apps identity=b2498363e1260478213255953394bdfce1cb44b4bba9b252a7c50c29fe9fb96f space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de apps=messenger role=owner others="3bf78edc225fddf8d055788753f556f36a85ff7a7ba4da5df38e9d210d6e924f c773b0ffe60adc4a35f2bd1d6b89f21ecdb343dc872d8ad81e86d3187907a67a" first=true agents=false byzantine=false canaries=yes times="2.978s 3.096s 3.118s 3.496s 3.5s 5.758s 5.828s 5.989s 6.068s 6.09s 6.443s 9.011s 9.246s 9.466s 9.716s 10.322s 10.333s 10.957s 11.226s 11.239s 11.371s" final=1 erases=0.06 curates=0.15 tokens=yes searchable=yes
  script 2 apps identity=83ec87afc2679a65b233b42c9f8aee2812f9180c3960d0b49698cdf3960096a3 space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de apps=messenger role=member others="c773b0ffe60adc4a35f2bd1d6b89f21ecdb343dc872d8ad81e86d3187907a67a 3adea6d1c55524d7ffbe80096031ca686b1438f62282b34db6d23517c067668f" first=false agents=false byzantine=false canaries=yes times="2.301s 2.571s 4.402s 4.698s 5.613s 6.056s 6.572s 6.958s 7.1s 7.412s 7.59s 8.058s 9.866s 10.561s 11.28s 11.406s 11.466s 11.859s" final=1 erases=0.06 curates=0.15 tokens=yes searchable=yes
  script 5 apps identity=b1cff0f3485087b536373733be38f8171b03acbf5c42e67340729331f8bd81e5 space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de apps=messenger role=member others="3adea6d1c55524d7ffbe80096031ca686b1438f62282b34db6d23517c067668f 3bf78edc225fddf8d055788753f556f36a85ff7a7ba4da5df38e9d210d6e924f" first=false agents=false byzantine=false canaries=yes times="2.144s 2.28s 2.378s 2.669s 3.395s 5.062s 6.227s 6.338s 6.575s 6.961s 6.977s 7.377s 7.585s 7.688s 8.263s 8.596s 8.598s 9.078s 9.388s 9.411s 9.679s 10.577s" final=1 erases=0.06 curates=0.15 tokens=yes searchable=yes
  script 1 upgrade identity=b2498363e1260478213255953394bdfce1cb44b4bba9b252a7c50c29fe9fb96f space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de times="7.992s 8.992s 9.992s 10.992s 11.992s" retention_ms=15000 searchable=yes
  script 1 contests identity=b2498363e1260478213255953394bdfce1cb44b4bba9b252a7c50c29fe9fb96f space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=setup times="2.667s 5.333s" searchable=yes
  script 1 contests identity=b2498363e1260478213255953394bdfce1cb44b4bba9b252a7c50c29fe9fb96f space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=register times=9.002s searchable=yes
  script 2 contests identity=83ec87afc2679a65b233b42c9f8aee2812f9180c3960d0b49698cdf3960096a3 space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=register times=9.003s searchable=yes
  script 5 contests identity=b1cff0f3485087b536373733be38f8171b03acbf5c42e67340729331f8bd81e5 space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=register times=9.002s searchable=yes
  script 4 contests identity=eba25d3e3eeb79ed8384cd519454bf5f3c12ad8dcc6f8fe6de2af4fe720aa053 space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=register times=9.004s searchable=yes
  script 1 contests identity=b2498363e1260478213255953394bdfce1cb44b4bba9b252a7c50c29fe9fb96f space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=values times=9.151s searchable=yes
  script 2 contests identity=83ec87afc2679a65b233b42c9f8aee2812f9180c3960d0b49698cdf3960096a3 space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=values times=9.153s searchable=yes
  script 5 contests identity=b1cff0f3485087b536373733be38f8171b03acbf5c42e67340729331f8bd81e5 space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=values times=9.153s searchable=yes
  script 4 contests identity=eba25d3e3eeb79ed8384cd519454bf5f3c12ad8dcc6f8fe6de2af4fe720aa053 space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=values times=9.154s searchable=yes
  script 1 contests identity=b2498363e1260478213255953394bdfce1cb44b4bba9b252a7c50c29fe9fb96f space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=counter times=9.302s searchable=yes
  script 2 contests identity=83ec87afc2679a65b233b42c9f8aee2812f9180c3960d0b49698cdf3960096a3 space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=counter times=9.301s searchable=yes
  script 5 contests identity=b1cff0f3485087b536373733be38f8171b03acbf5c42e67340729331f8bd81e5 space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=counter times=9.303s searchable=yes
  script 4 contests identity=eba25d3e3eeb79ed8384cd519454bf5f3c12ad8dcc6f8fe6de2af4fe720aa053 space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=counter times=9.3s searchable=yes
  script 1 contests identity=b2498363e1260478213255953394bdfce1cb44b4bba9b252a7c50c29fe9fb96f space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=set times=9.453s searchable=yes
  script 2 contests identity=83ec87afc2679a65b233b42c9f8aee2812f9180c3960d0b49698cdf3960096a3 space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=set times=9.453s searchable=yes
  script 5 contests identity=b1cff0f3485087b536373733be38f8171b03acbf5c42e67340729331f8bd81e5 space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=set times=9.452s searchable=yes
  script 4 contests identity=eba25d3e3eeb79ed8384cd519454bf5f3c12ad8dcc6f8fe6de2af4fe720aa053 space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=set times=9.454s searchable=yes
  script 1 contests identity=b2498363e1260478213255953394bdfce1cb44b4bba9b252a7c50c29fe9fb96f space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=map times=9.602s searchable=yes
  script 2 contests identity=83ec87afc2679a65b233b42c9f8aee2812f9180c3960d0b49698cdf3960096a3 space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=map times=9.602s searchable=yes
  script 5 contests identity=b1cff0f3485087b536373733be38f8171b03acbf5c42e67340729331f8bd81e5 space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=map times=9.602s searchable=yes
  script 4 contests identity=eba25d3e3eeb79ed8384cd519454bf5f3c12ad8dcc6f8fe6de2af4fe720aa053 space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=map times=8.6s searchable=yes
  script 1 contests identity=b2498363e1260478213255953394bdfce1cb44b4bba9b252a7c50c29fe9fb96f space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=text times=9.753s searchable=yes
  script 2 contests identity=83ec87afc2679a65b233b42c9f8aee2812f9180c3960d0b49698cdf3960096a3 space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=text times=9.753s searchable=yes
  script 5 contests identity=b1cff0f3485087b536373733be38f8171b03acbf5c42e67340729331f8bd81e5 space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=text times=9.751s searchable=yes
  script 4 contests identity=eba25d3e3eeb79ed8384cd519454bf5f3c12ad8dcc6f8fe6de2af4fe720aa053 space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=text times=9.754s searchable=yes
  script 1 contests identity=b2498363e1260478213255953394bdfce1cb44b4bba9b252a7c50c29fe9fb96f space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=tree times=9.903s searchable=yes
  script 2 contests identity=83ec87afc2679a65b233b42c9f8aee2812f9180c3960d0b49698cdf3960096a3 space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=tree times=9.903s searchable=yes
  script 5 contests identity=b1cff0f3485087b536373733be38f8171b03acbf5c42e67340729331f8bd81e5 space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=tree times=9.901s searchable=yes
  script 4 contests identity=eba25d3e3eeb79ed8384cd519454bf5f3c12ad8dcc6f8fe6de2af4fe720aa053 space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=tree times=9.9s searchable=yes
  script 1 contests identity=b2498363e1260478213255953394bdfce1cb44b4bba9b252a7c50c29fe9fb96f space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=list times=10.053s searchable=yes
  script 2 contests identity=83ec87afc2679a65b233b42c9f8aee2812f9180c3960d0b49698cdf3960096a3 space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=list times=10.052s searchable=yes
  script 5 contests identity=b1cff0f3485087b536373733be38f8171b03acbf5c42e67340729331f8bd81e5 space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=list times=10.052s searchable=yes
  script 4 contests identity=eba25d3e3eeb79ed8384cd519454bf5f3c12ad8dcc6f8fe6de2af4fe720aa053 space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de value=list times=9.05s searchable=yes
  script 1 roles identity=b2498363e1260478213255953394bdfce1cb44b4bba9b252a7c50c29fe9fb96f space=3bb33088473ea78d4145bbfe87f102792198b187651761870f3abf00ef10f4de do=revoke whom=460bcd868d0f8977c3d793c8380dbededb6176ddc92c8199eb9cb51879d80545 was=member times=10.35s searchable=yes
  fault partition 8s 11s from=2,4-5 to=1,3
  fault full-disk 0s 12s hosts=2,5 room=31873 reported=true
  fault offline 7.5s 10s from=2,5 to=1-5
  fault tab-crash 8.140437375s 8.240437375s hosts=2
  fault tab-crash 8.37885617s 8.47885617s hosts=5
