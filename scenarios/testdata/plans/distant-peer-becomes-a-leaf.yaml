# An author's only peer is so far away that it may take the distance for a queue. If it becomes a leaf, the author must ask it for
# receipts although it is no neighbour (durability/durable-latency).
lgos-sim-plan: 1
seed: 2999668961063101
nodes: 3
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 3
  duration: 1m0s
  sample: 30s
  network:
    kind: lognormal
    jitter: 0.19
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
      count: 1
      all: true
      role: member
      device: phone
    - name: outsiders
      count: 1
      spaces:
        - lobby
      all: true
      role: member
      device: laptop
  work:
    - kind: crosslinks
      groups:
        - owners
        - outsiders
        - people
      operations: 10
      agents: true
    - kind: focus
      groups:
        - owners
        - people
      subjects:
        - links
        - links
        - chat
      operations: 7
      until: 59.504s
      phases:
        - begin: 59.504s
          end: 59.508s
          groups:
            - owners
            - people
          moves: 3
      canaries: true
    - kind: races
      groups:
        - owners
        - people
      operations: 13
      same: true
  node:
    kernel: 6
    fanout: 6
    gossip: 1.657s
    strategy: gossipsub
    receipts: 1
    page: 16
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
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      sealed: shared
      retention: 1m0s
    - space: lobby
      sealed: shared
      retention: 1m0s
plan: |
  calm 1m0s
  end 3m20.670020486s
  sample 30s
  sample 1m0s
  sample 1m30s
  sample 2m0s
  sample 2m30s
  sample 3m0s
  script 1 crosslinks identity=686de11a69d1ddc93cec9a503f00a9f7a77f44e327f90008e7e0ca5b431dd55f space=43d893a81f0599bb8d56ea8c9ebc471ea4a58516b51b91fef7f5fd9d9c2e7000 spaces="43d893a81f0599bb8d56ea8c9ebc471ea4a58516b51b91fef7f5fd9d9c2e7000 9161e941fe0caa1e9aecd3927705d00359660836f1c7ffed960b082c40d38ef2" agents=true times="27.934s 37.99s 50.515s 59.324s" searchable=yes
  script 2 crosslinks identity=5efa5de4636969f71a451af61d6de9b39778e81b9fe0725df77d5104346b3021 space=9161e941fe0caa1e9aecd3927705d00359660836f1c7ffed960b082c40d38ef2 spaces=9161e941fe0caa1e9aecd3927705d00359660836f1c7ffed960b082c40d38ef2 agents=true times="21.544s 36.019s 47.551s" searchable=yes
  script 3 crosslinks identity=2381f60e0f18669e1ee3c384be4a0d5447863d64b94e3d5b67cd7ec389399075 space=43d893a81f0599bb8d56ea8c9ebc471ea4a58516b51b91fef7f5fd9d9c2e7000 spaces="43d893a81f0599bb8d56ea8c9ebc471ea4a58516b51b91fef7f5fd9d9c2e7000 9161e941fe0caa1e9aecd3927705d00359660836f1c7ffed960b082c40d38ef2" agents=true times="7.185s 13.437s 15.258s" searchable=yes
  script 1 focus identity=686de11a69d1ddc93cec9a503f00a9f7a77f44e327f90008e7e0ca5b431dd55f space=43d893a81f0599bb8d56ea8c9ebc471ea4a58516b51b91fef7f5fd9d9c2e7000 subjects="links links chat" users="4387218ba77c084a46646a124b3e158c41f71970f59c90a363c8707b06d22149 f718f4e6151d726d064ceb8169e460bb9d2ac41aee3a43325fc14bbc722f25e9" taste=9233033960971110788 role=owner release=6 first=yes device=yes canaries=yes views=27.767s times="300ms 3.226s 32.691s 59.504s 59.506s 59.507s" searchable=yes
  script 3 focus identity=2381f60e0f18669e1ee3c384be4a0d5447863d64b94e3d5b67cd7ec389399075 space=43d893a81f0599bb8d56ea8c9ebc471ea4a58516b51b91fef7f5fd9d9c2e7000 subjects="links links chat" users="4387218ba77c084a46646a124b3e158c41f71970f59c90a363c8707b06d22149 f718f4e6151d726d064ceb8169e460bb9d2ac41aee3a43325fc14bbc722f25e9" taste=9233033960971110788 role=member release=6 device=yes canaries=yes views=24.847s times="2.317s 15.706s 24.482s 51.211s 57.518s 59.504s 59.507s 59.507s" searchable=yes
  script 1 races identity=686de11a69d1ddc93cec9a503f00a9f7a77f44e327f90008e7e0ca5b431dd55f space=43d893a81f0599bb8d56ea8c9ebc471ea4a58516b51b91fef7f5fd9d9c2e7000 release=6 within=5ms spare=48s peers=3 devices="" times="18.562s 20.532s 30.725s 31.387s 36.149s 37.402s 47.564s 55.497s 58.705s" same=yes searchable=yes
  script 1 races identity=686de11a69d1ddc93cec9a503f00a9f7a77f44e327f90008e7e0ca5b431dd55f space=9161e941fe0caa1e9aecd3927705d00359660836f1c7ffed960b082c40d38ef2 release=6 within=5ms spare=48s peers=3 devices="" times="18.562s 20.532s 30.725s 31.387s 36.149s 37.402s 47.564s 55.497s 58.705s" same=yes searchable=yes
  script 3 races identity=2381f60e0f18669e1ee3c384be4a0d5447863d64b94e3d5b67cd7ec389399075 space=43d893a81f0599bb8d56ea8c9ebc471ea4a58516b51b91fef7f5fd9d9c2e7000 release=6 within=5ms spare=48s peers=1 devices="" times="7.356s 22.889s 30.833s 52.509s" same=yes searchable=yes
  script 3 races identity=2381f60e0f18669e1ee3c384be4a0d5447863d64b94e3d5b67cd7ec389399075 space=9161e941fe0caa1e9aecd3927705d00359660836f1c7ffed960b082c40d38ef2 release=6 within=5ms spare=48s peers=1 devices="" times="7.356s 22.889s 30.833s 52.509s" same=yes searchable=yes
