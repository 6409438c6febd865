# availability: once a copy has an upgrade, holders of older releases do not make it fresh.
lgos-sim-plan: 1
seed: 7
nodes: 12
device: auto
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 12
  duration: 22s
  sample: 5.5s
  network:
    kind: regions
    loss: 0.02
    congestion: true
    transport: webrtc
    nat:
      full_cone: 0.2
      restricted: 0.2
      port_restricted: 0.3
      symmetric: 0.2
      udp_blocked: 0.1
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
      spaces:
        - project
      all: true
      role: member
      device: fused
      index: true
    - name: visitors
      count: 2
      spaces:
        - lobby
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      liar:
        kind: divider
      signaling: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
    - name: old
      count: 1
      kernel: 5
      spaces:
        - project
      all: true
      role: member
      device: laptop
    - name: deployed
      count: 3
      kernel: 3
      spaces:
        - project
      all: true
      role: member
      device: laptop
  work:
    - kind: collisions
      groups:
        - owners
        - people
        - old
        - deployed
      apps:
        - links
        - subscription
      operations: 63
    - kind: across
      groups:
        - visitors
      operations: 44
    - kind: graph
      groups:
        - owners
        - people
        - old
        - deployed
      operations: 76
    - kind: upgrade
      groups:
        - owners
      at: 7.928s
  faults:
    - kind: tab-crash
      groups:
        - deployed
      begin: 4s
      end: 22s
      times: 1
      restart:
        least: 50ms
        most: 400ms
    - kind: partition
      share: 0.2
      begin: 8.009s
      end: 14.023s
    - kind: bad-hosting
      groups:
        - deployed
      begin: 2s
      end: 10.217s
      serves: hijacked-rotation
    - kind: full-disk
      groups:
        - deployed
      begin: 5.5s
      end: 17.746s
      reclaim: 6.228s
    - kind: full-disk
      groups:
        - old
      begin: 1.357s
      end: 17.072s
      reported: true
  node:
    kernel: 6
    fanout: 2
    strangers: true
    strategy: flood
    shelf: 1048576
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
  charters:
    - space: project
      quota: 13312
    - space: lobby
      quota: 13312
  rollout:
    groups:
      - deployed
    check: 1s
    publish:
      - at: 1s
        rotate_key: true
      - at: 2.42s
        release: "6"
        percent: 100
      - at: 19.069s
        rollback: "3"
plan: |
  calm 22s
  end 2m28.994s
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
  sample 2m23s
  sample 2m28.5s
  script 9 collisions identity=4647ac927550c9ddbfa0a200717cfa888d2036d748f2ddae1b10b84ea63f91fa space=f8090571c53f51ab409020b65027b3582818aa1e5c3141f91b2b94b0906635ac apps="links subscription" users="f043c5e75d9d166c9d778083967403bfbc2f98d46885f794bbe6b3c04fb968b0 1010ea7f4e7d688a66a192be5fc38896360986a8de38596821abe2c5e0e33905 9f0fd7ee01fcd6d1f0d97aec5147d041d363452627637cf7897e0908f90e7bec dd303b4a6bc00b8f4d427c963fe8654f48a4e01cb159c98145d119eeb55874e1" common=12563891174869194072 together="3.107s 5.282s 20.611s" times="3.107s 3.881s 5.282s 10.74s 11.532s 12.757s 14.177s 15.619s 15.835s 16.232s 18.311s 18.895s 19.309s 20.088s 20.611s 21.791s" release=6
  script 2 collisions identity=5a3c7aa6e4a20ea444e2df1b4f067d91de163b60b5d4d64b4fe4291061cd7710 space=f8090571c53f51ab409020b65027b3582818aa1e5c3141f91b2b94b0906635ac apps="links subscription" users="f043c5e75d9d166c9d778083967403bfbc2f98d46885f794bbe6b3c04fb968b0 1010ea7f4e7d688a66a192be5fc38896360986a8de38596821abe2c5e0e33905 9f0fd7ee01fcd6d1f0d97aec5147d041d363452627637cf7897e0908f90e7bec dd303b4a6bc00b8f4d427c963fe8654f48a4e01cb159c98145d119eeb55874e1" common=12563891174869194072 together="3.107s 5.282s 20.611s" times="3.107s 5.282s 5.335s 8.555s 18.134s 18.749s 20.241s 20.4s 20.611s 20.676s 20.923s 21.06s 21.312s 21.532s" release=6
  script 5 collisions identity=323675da9d7e4a5d010b17c6703bdd2e56d3375c01160b2856ecfbb700fe5261 space=f8090571c53f51ab409020b65027b3582818aa1e5c3141f91b2b94b0906635ac apps="links subscription" users="f043c5e75d9d166c9d778083967403bfbc2f98d46885f794bbe6b3c04fb968b0 1010ea7f4e7d688a66a192be5fc38896360986a8de38596821abe2c5e0e33905 9f0fd7ee01fcd6d1f0d97aec5147d041d363452627637cf7897e0908f90e7bec dd303b4a6bc00b8f4d427c963fe8654f48a4e01cb159c98145d119eeb55874e1" common=12563891174869194072 together="3.107s 5.282s 20.611s" times="2.511s 2.831s 3.107s 3.82s 4.11s 5.282s 7.831s 11.931s 12.826s 12.952s 13.057s 13.552s 14.247s 20.017s 20.611s" release=6
  script 8 collisions identity=e896e9251eb34b7b0f1f69880bb015e6f11975fd1185a74bae1022e71460c848 space=f8090571c53f51ab409020b65027b3582818aa1e5c3141f91b2b94b0906635ac apps="links subscription" users="f043c5e75d9d166c9d778083967403bfbc2f98d46885f794bbe6b3c04fb968b0 1010ea7f4e7d688a66a192be5fc38896360986a8de38596821abe2c5e0e33905 9f0fd7ee01fcd6d1f0d97aec5147d041d363452627637cf7897e0908f90e7bec dd303b4a6bc00b8f4d427c963fe8654f48a4e01cb159c98145d119eeb55874e1" common=12563891174869194072 together="3.107s 5.282s 20.611s" times="2.366s 2.678s 3.107s 4.071s 4.482s 5.282s 7.414s 8.011s 8.229s 8.58s 11.777s 11.888s 14.221s 14.642s 20.611s"
  script 11 across identity=8c67f4c6d626bcc36268b7ca7f4c1ba12b8ef39e8100d4074045ff309f801ab4 space=bc0ff5fbc253ee3d5b09c16a2715810ea1d034417a3424fac04493ef84fafe4b times="2.422s 4.041s 4.559s 5.145s 6.576s 12.421s 13.413s 14.947s 14.995s 15.309s 15.436s 16.504s 16.884s 18.492s 18.73s 18.956s 19.779s 20.434s" interest0=f8090571c53f51ab409020b65027b3582818aa1e5c3141f91b2b94b0906635ac interest1=bc0ff5fbc253ee3d5b09c16a2715810ea1d034417a3424fac04493ef84fafe4b interest2=bc0ff5fbc253ee3d5b09c16a2715810ea1d034417a3424fac04493ef84fafe4b
  script 12 across identity=8a122bbb7e03386d6a0a40403126cd9ca09c81d7ddfcabbfa7a1e5ca831d6181 space=bc0ff5fbc253ee3d5b09c16a2715810ea1d034417a3424fac04493ef84fafe4b times="2.129s 2.272s 3.232s 4.004s 4.963s 6.151s 8.114s 8.58s 8.856s 9.029s 9.67s 9.737s 9.957s 9.971s 10.949s 11.906s 13.272s 13.559s 13.576s 14.392s 14.794s 15.003s 18.303s 20.192s 20.845s 21.123s" interest0=f8090571c53f51ab409020b65027b3582818aa1e5c3141f91b2b94b0906635ac interest1=f8090571c53f51ab409020b65027b3582818aa1e5c3141f91b2b94b0906635ac interest2=bc0ff5fbc253ee3d5b09c16a2715810ea1d034417a3424fac04493ef84fafe4b
  script 9 graph identity=4647ac927550c9ddbfa0a200717cfa888d2036d748f2ddae1b10b84ea63f91fa space=bc0ff5fbc253ee3d5b09c16a2715810ea1d034417a3424fac04493ef84fafe4b times="2.31s 3.97s 7.484s 8.469s 9.818s 14.882s 16.723s 16.942s 19.248s"
  script 2 graph identity=5a3c7aa6e4a20ea444e2df1b4f067d91de163b60b5d4d64b4fe4291061cd7710 space=f8090571c53f51ab409020b65027b3582818aa1e5c3141f91b2b94b0906635ac times="3.48s 5.737s 11.866s 12.341s 12.401s 13.298s 17.232s 17.702s 18.594s 19.638s"
  script 5 graph identity=323675da9d7e4a5d010b17c6703bdd2e56d3375c01160b2856ecfbb700fe5261 space=f8090571c53f51ab409020b65027b3582818aa1e5c3141f91b2b94b0906635ac times="5.223s 7.878s 9.673s 9.841s 10.552s 12.233s 12.876s 13.054s 15.04s 16.338s 20.066s 21.175s"
  script 8 graph identity=e896e9251eb34b7b0f1f69880bb015e6f11975fd1185a74bae1022e71460c848 space=f8090571c53f51ab409020b65027b3582818aa1e5c3141f91b2b94b0906635ac times="3.233s 5.712s 7.916s 8.137s 8.383s 10.71s 10.735s 11.815s 13.607s 14.99s 15.739s 18.081s"
  script 4 graph identity=8c9e62644cd007fe201059bd8c5c0cbe9348f05a011aaa852cae261bdefd9375 space=f8090571c53f51ab409020b65027b3582818aa1e5c3141f91b2b94b0906635ac times="2.683s 3.724s 8.31s 9.174s 10.071s 14.501s 18.909s 19.419s 21.518s"
  script 7 graph identity=0ee6dbb8fd8135b68bec8106ea51c3c3aff3eb04e29f1833c6f2f672041df3ff space=f8090571c53f51ab409020b65027b3582818aa1e5c3141f91b2b94b0906635ac times="7.67s 7.986s 9.119s 10.219s 12.034s 12.297s 12.376s 13.109s 16.064s 16.318s 16.413s 18.313s 18.523s 19.837s 21.183s"
  script 10 graph identity=8f4cad9783336e6d2b4b9960028c6d785a36b28c750623f5d91fee2a3dd32f70 space=f8090571c53f51ab409020b65027b3582818aa1e5c3141f91b2b94b0906635ac times="3.825s 4.321s 8.531s 9.135s 10.323s 11.225s 13.533s 16.939s 20.501s"
  script 9 upgrade identity=4647ac927550c9ddbfa0a200717cfa888d2036d748f2ddae1b10b84ea63f91fa space=f8090571c53f51ab409020b65027b3582818aa1e5c3141f91b2b94b0906635ac times="7.928s 8.928s 9.928s 10.928s 11.928s 12.928s 13.928s 14.928s 15.928s 16.928s 17.928s 18.928s 19.928s 20.928s 21.928s" retention_ms=0
  fault tab-crash 16.788507699s 16.972641057s hosts=4
  fault tab-crash 19.127741278s 19.246442043s hosts=7
  fault tab-crash 15.17350248s 15.358380889s hosts=10
  fault partition 8.009s 14.023s from=2,11 to=1,3-10,12
  fault bad-hosting 2s 10.217s hosts=4,7,10 serves=hijacked-rotation
  fault full-disk 5.5s 17.746s hosts=4,7,10 reclaim=6.228s
  fault full-disk 1.357s 17.072s hosts=8 reported=true
