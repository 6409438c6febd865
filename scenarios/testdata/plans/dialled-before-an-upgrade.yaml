# overlay: a connection arrives after its peer has restarted with a release that has views.
lgos-sim-plan: 1
seed: 343569995816191
nodes: 8
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 8
  duration: 8s
  sample: 2s
  network:
    kind: lognormal
    jitter: 0.26
    loss: 0.01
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
      device: laptop
      index: true
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: old
      count: 1
      kernel: 1
      later:
        - "5"
      all: true
      role: member
      device: laptop
  work:
    - kind: collisions
      groups:
        - owners
        - people
        - old
      apps:
        - learn
        - subscription
      operations: 56
      shared:
        - shared
    - kind: graph
      groups:
        - owners
        - people
        - old
      operations: 59
  faults:
    - kind: tab-crash
      groups:
        - old
      begin: 4s
      end: 8s
      times: 1
      restart:
        least: 50ms
        most: 400ms
    - kind: tab-crash
      share: 0.4
      begin: 1.693s
      end: 7.74s
      trigger:
        after: send
        nth: 1
      times: 1
      restart:
        least: 50ms
        most: 803ms
  node:
    kernel: 5
    gone: 1
    strategy: flood
    page: 16
    rollback_window: 1.525s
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
      resolver: strong-removal
      delegation: true
plan: |
  calm 8s
  end 3m0.91791759s
  sample 2s
  sample 4s
  sample 6s
  sample 8s
  sample 10s
  sample 12s
  sample 14s
  sample 16s
  sample 18s
  sample 20s
  sample 22s
  sample 24s
  sample 26s
  sample 28s
  sample 30s
  sample 32s
  sample 34s
  sample 36s
  sample 38s
  sample 40s
  sample 42s
  sample 44s
  sample 46s
  sample 48s
  sample 50s
  sample 52s
  sample 54s
  sample 56s
  sample 58s
  sample 1m0s
  sample 1m2s
  sample 1m4s
  sample 1m6s
  sample 1m8s
  sample 1m10s
  sample 1m12s
  sample 1m14s
  sample 1m16s
  sample 1m18s
  sample 1m20s
  sample 1m22s
  sample 1m24s
  sample 1m26s
  sample 1m28s
  sample 1m30s
  sample 1m32s
  sample 1m34s
  sample 1m36s
  sample 1m38s
  sample 1m40s
  sample 1m42s
  sample 1m44s
  sample 1m46s
  sample 1m48s
  sample 1m50s
  sample 1m52s
  sample 1m54s
  sample 1m56s
  sample 1m58s
  sample 2m0s
  sample 2m2s
  sample 2m4s
  sample 2m6s
  sample 2m8s
  sample 2m10s
  sample 2m12s
  sample 2m14s
  sample 2m16s
  sample 2m18s
  sample 2m20s
  sample 2m22s
  sample 2m24s
  sample 2m26s
  sample 2m28s
  sample 2m30s
  sample 2m32s
  sample 2m34s
  sample 2m36s
  sample 2m38s
  sample 2m40s
  sample 2m42s
  sample 2m44s
  sample 2m46s
  sample 2m48s
  sample 2m50s
  sample 2m52s
  sample 2m54s
  sample 2m56s
  sample 2m58s
  sample 3m0s
  script 2 collisions identity=41f9638944e0eefc732327c5abc2f3ff09fc8a77cf34e862f36e493497a7f22b space=22f5abaf6b7177294889c8d4edc4641d21c7adea175b686baf2eaea8b36d9a35 apps="learn subscription" users="588d978260a93c7a3041ab9a12c04146b4c3d6e0bf109354000fe6c7c05bbe96 8e4d261979f1bf1111094407346a4e605453dcae673153d026ebea7010b4024c 47932ff6152626406eff4aa06041efcbf2c2c8edafd7718e7eeed40765d854fb 88cd533b1bd7445a92e2fa51178596091391b7db8dd58cd0f5a2092ce01e5d83 8b806ffffe224bc003892e84c4128a752db36cd328da7b566cfb6c3566415098 8edc35a6db2ec8df012990725060fc9dbf1632780f090c1f44ba048c9a70981d e43a4f7a54a95d3a47de56b3c50cafaed8b0d3cdda0141bfa827fe1ee4f385e6" common=15522056395546300158 together="4.67s 6.034s" times="2.445s 3.83s 4.67s 6.034s"
  script 5 collisions identity=9fc746b6fd2f1b2937b556cfcc0e40bb5d38be069c69debea1f7598614a71008 space=22f5abaf6b7177294889c8d4edc4641d21c7adea175b686baf2eaea8b36d9a35 apps="learn subscription" users="588d978260a93c7a3041ab9a12c04146b4c3d6e0bf109354000fe6c7c05bbe96 8e4d261979f1bf1111094407346a4e605453dcae673153d026ebea7010b4024c 47932ff6152626406eff4aa06041efcbf2c2c8edafd7718e7eeed40765d854fb 88cd533b1bd7445a92e2fa51178596091391b7db8dd58cd0f5a2092ce01e5d83 8b806ffffe224bc003892e84c4128a752db36cd328da7b566cfb6c3566415098 8edc35a6db2ec8df012990725060fc9dbf1632780f090c1f44ba048c9a70981d e43a4f7a54a95d3a47de56b3c50cafaed8b0d3cdda0141bfa827fe1ee4f385e6" common=15522056395546300158 together="4.67s 6.034s" times="2.215s 2.744s 3.434s 3.969s 4.452s 4.67s 4.793s 5.498s 6.034s 7.149s 7.311s 7.357s"
  script 1 collisions identity=d8091c49cb497630c31980db46104e878e375a77a47563d87d478f02b5acaa0b space=22f5abaf6b7177294889c8d4edc4641d21c7adea175b686baf2eaea8b36d9a35 apps="learn subscription" users="588d978260a93c7a3041ab9a12c04146b4c3d6e0bf109354000fe6c7c05bbe96 8e4d261979f1bf1111094407346a4e605453dcae673153d026ebea7010b4024c 47932ff6152626406eff4aa06041efcbf2c2c8edafd7718e7eeed40765d854fb 88cd533b1bd7445a92e2fa51178596091391b7db8dd58cd0f5a2092ce01e5d83 8b806ffffe224bc003892e84c4128a752db36cd328da7b566cfb6c3566415098 8edc35a6db2ec8df012990725060fc9dbf1632780f090c1f44ba048c9a70981d e43a4f7a54a95d3a47de56b3c50cafaed8b0d3cdda0141bfa827fe1ee4f385e6" common=15522056395546300158 together="4.67s 6.034s" times="3.292s 3.352s 3.864s 4.105s 4.106s 4.67s 6.034s 6.482s"
  script 3 collisions identity=e158cb3d8b323998a58c6d0bd63d11cc86faac96db1d9cbd69dc7cfa97338488 space=22f5abaf6b7177294889c8d4edc4641d21c7adea175b686baf2eaea8b36d9a35 apps="learn subscription" users="588d978260a93c7a3041ab9a12c04146b4c3d6e0bf109354000fe6c7c05bbe96 8e4d261979f1bf1111094407346a4e605453dcae673153d026ebea7010b4024c 47932ff6152626406eff4aa06041efcbf2c2c8edafd7718e7eeed40765d854fb 88cd533b1bd7445a92e2fa51178596091391b7db8dd58cd0f5a2092ce01e5d83 8b806ffffe224bc003892e84c4128a752db36cd328da7b566cfb6c3566415098 8edc35a6db2ec8df012990725060fc9dbf1632780f090c1f44ba048c9a70981d e43a4f7a54a95d3a47de56b3c50cafaed8b0d3cdda0141bfa827fe1ee4f385e6" common=15522056395546300158 together="4.67s 6.034s" times="4.67s 5.529s 5.93s 6.034s 6.502s 7.801s"
  script 4 collisions identity=e27f12d36f3291abd2460a598ef89d04584cf5eccdcbee3e2fc0427c8800a0eb space=22f5abaf6b7177294889c8d4edc4641d21c7adea175b686baf2eaea8b36d9a35 apps="learn subscription" users="588d978260a93c7a3041ab9a12c04146b4c3d6e0bf109354000fe6c7c05bbe96 8e4d261979f1bf1111094407346a4e605453dcae673153d026ebea7010b4024c 47932ff6152626406eff4aa06041efcbf2c2c8edafd7718e7eeed40765d854fb 88cd533b1bd7445a92e2fa51178596091391b7db8dd58cd0f5a2092ce01e5d83 8b806ffffe224bc003892e84c4128a752db36cd328da7b566cfb6c3566415098 8edc35a6db2ec8df012990725060fc9dbf1632780f090c1f44ba048c9a70981d e43a4f7a54a95d3a47de56b3c50cafaed8b0d3cdda0141bfa827fe1ee4f385e6" common=15522056395546300158 together="4.67s 6.034s" times="3.266s 4.67s 5.438s 5.491s 5.637s 5.743s 6.034s"
  script 6 collisions identity=451781f4158953fa3bef08986259eb5451d23e147e469ab235454c73dffa70d1 space=22f5abaf6b7177294889c8d4edc4641d21c7adea175b686baf2eaea8b36d9a35 apps="learn subscription" users="588d978260a93c7a3041ab9a12c04146b4c3d6e0bf109354000fe6c7c05bbe96 8e4d261979f1bf1111094407346a4e605453dcae673153d026ebea7010b4024c 47932ff6152626406eff4aa06041efcbf2c2c8edafd7718e7eeed40765d854fb 88cd533b1bd7445a92e2fa51178596091391b7db8dd58cd0f5a2092ce01e5d83 8b806ffffe224bc003892e84c4128a752db36cd328da7b566cfb6c3566415098 8edc35a6db2ec8df012990725060fc9dbf1632780f090c1f44ba048c9a70981d e43a4f7a54a95d3a47de56b3c50cafaed8b0d3cdda0141bfa827fe1ee4f385e6" common=15522056395546300158 together="4.67s 6.034s" times="3.023s 3.099s 3.418s 4.475s 4.512s 4.67s 5.187s 5.344s 5.772s 5.874s 5.951s 6.034s" visitors="41f9638944e0eefc732327c5abc2f3ff09fc8a77cf34e862f36e493497a7f22b 9fc746b6fd2f1b2937b556cfcc0e40bb5d38be069c69debea1f7598614a71008 d8091c49cb497630c31980db46104e878e375a77a47563d87d478f02b5acaa0b e158cb3d8b323998a58c6d0bd63d11cc86faac96db1d9cbd69dc7cfa97338488 e27f12d36f3291abd2460a598ef89d04584cf5eccdcbee3e2fc0427c8800a0eb"
  script 8 collisions identity=c4df7c1424ccb1f9d4eafccd815f4c1cee553afe6f9e5934fdd83548ce5654ae space=22f5abaf6b7177294889c8d4edc4641d21c7adea175b686baf2eaea8b36d9a35 apps="learn subscription" users="588d978260a93c7a3041ab9a12c04146b4c3d6e0bf109354000fe6c7c05bbe96 8e4d261979f1bf1111094407346a4e605453dcae673153d026ebea7010b4024c 47932ff6152626406eff4aa06041efcbf2c2c8edafd7718e7eeed40765d854fb 88cd533b1bd7445a92e2fa51178596091391b7db8dd58cd0f5a2092ce01e5d83 8b806ffffe224bc003892e84c4128a752db36cd328da7b566cfb6c3566415098 8edc35a6db2ec8df012990725060fc9dbf1632780f090c1f44ba048c9a70981d e43a4f7a54a95d3a47de56b3c50cafaed8b0d3cdda0141bfa827fe1ee4f385e6" common=15522056395546300158 together="4.67s 6.034s" times="2.201s 4.503s 4.564s 4.67s 5.926s 6.034s 6.941s" visitors="41f9638944e0eefc732327c5abc2f3ff09fc8a77cf34e862f36e493497a7f22b 9fc746b6fd2f1b2937b556cfcc0e40bb5d38be069c69debea1f7598614a71008 d8091c49cb497630c31980db46104e878e375a77a47563d87d478f02b5acaa0b e158cb3d8b323998a58c6d0bd63d11cc86faac96db1d9cbd69dc7cfa97338488 e27f12d36f3291abd2460a598ef89d04584cf5eccdcbee3e2fc0427c8800a0eb"
  script 2 graph identity=41f9638944e0eefc732327c5abc2f3ff09fc8a77cf34e862f36e493497a7f22b space=22f5abaf6b7177294889c8d4edc4641d21c7adea175b686baf2eaea8b36d9a35 times="2.26s 2.261s 2.606s 2.993s 3.11s 5.344s 6.055s 6.888s 7.826s"
  script 5 graph identity=9fc746b6fd2f1b2937b556cfcc0e40bb5d38be069c69debea1f7598614a71008 space=22f5abaf6b7177294889c8d4edc4641d21c7adea175b686baf2eaea8b36d9a35 times="2.933s 3.476s 4.927s 5.352s 5.467s 5.535s 6.555s 6.581s 7.657s 7.695s"
  script 1 graph identity=d8091c49cb497630c31980db46104e878e375a77a47563d87d478f02b5acaa0b space=22f5abaf6b7177294889c8d4edc4641d21c7adea175b686baf2eaea8b36d9a35 times="3.125s 3.236s 3.53s 3.773s 3.994s 4.827s 5.053s 5.698s 6.023s 6.173s 6.247s 7.13s 7.345s"
  script 3 graph identity=e158cb3d8b323998a58c6d0bd63d11cc86faac96db1d9cbd69dc7cfa97338488 space=22f5abaf6b7177294889c8d4edc4641d21c7adea175b686baf2eaea8b36d9a35 times="2.537s 2.757s 3.893s 4.076s 4.458s 6.317s 7.057s"
  script 4 graph identity=e27f12d36f3291abd2460a598ef89d04584cf5eccdcbee3e2fc0427c8800a0eb space=22f5abaf6b7177294889c8d4edc4641d21c7adea175b686baf2eaea8b36d9a35 times="2.201s 2.876s 2.905s 4.364s 5.35s 5.39s 5.554s 6.003s 6.033s 7.774s 7.899s"
  script 7 graph identity=bb41c592e6bed249114d6fcc26f9d01ce423d188ec7a9eab4dba8563e5e6ae79 space=22f5abaf6b7177294889c8d4edc4641d21c7adea175b686baf2eaea8b36d9a35 times="2.45s 3.199s 3.98s 4.397s 4.462s 4.495s 5.951s 6.136s 6.83s"
  fault tab-crash 5.543352016s 5.640617429s hosts=7
  fault tab-crash 1.693s 7.74s hosts=5 after send nth=1 on=5 for=104.878414ms
  fault tab-crash 1.693s 7.74s hosts=6 after send nth=1 on=6 for=757.769897ms
  fault tab-crash 1.693s 7.74s hosts=8 after send nth=1 on=8 for=541.908413ms
