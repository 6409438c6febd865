# Loss makes fast links seem slow, so the author asks few neighbours. receipt-requests fails here without its excuse for a backlog.
lgos-sim-plan: 1
seed: 312667117396970
nodes: 5
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 5
  duration: 9s
  sample: 2.25s
  network:
    kind: regions
    jitter: 0.01
    loss: 0.02
    bandwidth: true
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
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
      device: fused
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
  work:
    - kind: collisions
      groups:
        - owners
        - people
      apps:
        - remote
        - goals
      operations: 56
      shared:
        - shared
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - chat
        - hub
      operations: 138
      canaries: true
      photos: 0.1
      tokens: true
    - kind: visits
      groups:
        - shared
      operations: 14
    - kind: membership
      owners:
        - owners
      heirs:
        - people
      resign: true
    - kind: races
      groups:
        - owners
        - people
      operations: 40
      within: 135ms
  node:
    kernel: 6
    gossip: 1.942s
    strategy: gossipsub
    limits:
      broadcast_announcements: 4
      reconcile_wanted: 1
      replica_debts: 2
  disk:
    strict: 1ms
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
  searchable: true
  charters:
    - space: project
      sealed: joined
      retention: 1m0s
plan: |
  calm 9s
  end 1m41.40688s
  sample 2.25s
  sample 4.5s
  sample 6.75s
  sample 9s
  sample 11.25s
  sample 13.5s
  sample 15.75s
  sample 18s
  sample 20.25s
  sample 22.5s
  sample 24.75s
  sample 27s
  sample 29.25s
  sample 31.5s
  sample 33.75s
  sample 36s
  sample 38.25s
  sample 40.5s
  sample 42.75s
  sample 45s
  sample 47.25s
  sample 49.5s
  sample 51.75s
  sample 54s
  sample 56.25s
  sample 58.5s
  sample 1m0.75s
  sample 1m3s
  sample 1m5.25s
  sample 1m7.5s
  sample 1m9.75s
  sample 1m12s
  sample 1m14.25s
  sample 1m16.5s
  sample 1m18.75s
  sample 1m21s
  sample 1m23.25s
  sample 1m25.5s
  sample 1m27.75s
  sample 1m30s
  sample 1m32.25s
  sample 1m34.5s
  sample 1m36.75s
  sample 1m39s
  sample 1m41.25s
  script 4 collisions identity=6ee97206b022dfab4ce57821ce6971375a1a47da1096a24f48720981740986e5 space=cbb71326868489c391b10c748bb7459115e93a4c92add483857107a1daa756f2 apps="remote goals" users="7d96a96ac74d468bd06ddc5d8196168997405b9c3dfaa272db86b1d86086baf9 6ddd0ee34e6da81bb1421e7ad92760b7daa59c3a34a5ed490c50938c655f45cc 6f4d99cc20f5f5c23ece31776a265adfbd9961a92b76036d6587b05b31fa527c 41d55ec8828d72c0ff4779c3054970315bec178f735f1cc2585688d89aac7a0c 814d986ac9fc2d77557641b698b429e7f25c281d2300cc2da15da3437aab35c7" common=4637634380495064573 together="2.902s 6.901s" times="2.902s 3.935s 4.033s 4.104s 5.107s 6.096s 6.707s 6.901s 7.406s 8.008s" release=6 searchable=yes
  script 2 collisions identity=a5e11d96a4827c92f86a3607795213dc8b883c39f7da05a981b57092445bd1e1 space=cbb71326868489c391b10c748bb7459115e93a4c92add483857107a1daa756f2 apps="remote goals" users="7d96a96ac74d468bd06ddc5d8196168997405b9c3dfaa272db86b1d86086baf9 6ddd0ee34e6da81bb1421e7ad92760b7daa59c3a34a5ed490c50938c655f45cc 6f4d99cc20f5f5c23ece31776a265adfbd9961a92b76036d6587b05b31fa527c 41d55ec8828d72c0ff4779c3054970315bec178f735f1cc2585688d89aac7a0c 814d986ac9fc2d77557641b698b429e7f25c281d2300cc2da15da3437aab35c7" common=4637634380495064573 together="2.902s 6.901s" times="2.325s 2.693s 2.902s 2.961s 3.174s 3.413s 3.852s 5.664s 6.52s 6.901s 7.228s 8.274s" release=6 searchable=yes
  script 3 collisions identity=28301315d45f219aa5744ed1023cbea14262742003bcbc37944f7d726bcc9cc6 space=cbb71326868489c391b10c748bb7459115e93a4c92add483857107a1daa756f2 apps="remote goals" users="7d96a96ac74d468bd06ddc5d8196168997405b9c3dfaa272db86b1d86086baf9 6ddd0ee34e6da81bb1421e7ad92760b7daa59c3a34a5ed490c50938c655f45cc 6f4d99cc20f5f5c23ece31776a265adfbd9961a92b76036d6587b05b31fa527c 41d55ec8828d72c0ff4779c3054970315bec178f735f1cc2585688d89aac7a0c 814d986ac9fc2d77557641b698b429e7f25c281d2300cc2da15da3437aab35c7" common=4637634380495064573 together="2.902s 6.901s" times="2.627s 2.902s 4.455s 4.761s 4.926s 6.901s 7.077s 7.239s 7.343s 8.745s" release=6 searchable=yes
  script 1 collisions identity=b8dea5f9d79e17adfac99dd6a2e235f0a9e512d52b86c7654aa46d00d41b82c7 space=cbb71326868489c391b10c748bb7459115e93a4c92add483857107a1daa756f2 apps="remote goals" users="7d96a96ac74d468bd06ddc5d8196168997405b9c3dfaa272db86b1d86086baf9 6ddd0ee34e6da81bb1421e7ad92760b7daa59c3a34a5ed490c50938c655f45cc 6f4d99cc20f5f5c23ece31776a265adfbd9961a92b76036d6587b05b31fa527c 41d55ec8828d72c0ff4779c3054970315bec178f735f1cc2585688d89aac7a0c 814d986ac9fc2d77557641b698b429e7f25c281d2300cc2da15da3437aab35c7" common=4637634380495064573 together="2.902s 6.901s" times="2.887s 2.902s 3.954s 4.077s 4.175s 4.241s 5.288s 5.317s 6.901s 8.001s" release=6 visitors="6ee97206b022dfab4ce57821ce6971375a1a47da1096a24f48720981740986e5 a5e11d96a4827c92f86a3607795213dc8b883c39f7da05a981b57092445bd1e1 28301315d45f219aa5744ed1023cbea14262742003bcbc37944f7d726bcc9cc6" searchable=yes
  script 5 collisions identity=8e329e8da3ae7c31128ffc7af969327bfc2a0f6f81d03669604ad4b4f5dcd250 space=cbb71326868489c391b10c748bb7459115e93a4c92add483857107a1daa756f2 apps="remote goals" users="7d96a96ac74d468bd06ddc5d8196168997405b9c3dfaa272db86b1d86086baf9 6ddd0ee34e6da81bb1421e7ad92760b7daa59c3a34a5ed490c50938c655f45cc 6f4d99cc20f5f5c23ece31776a265adfbd9961a92b76036d6587b05b31fa527c 41d55ec8828d72c0ff4779c3054970315bec178f735f1cc2585688d89aac7a0c 814d986ac9fc2d77557641b698b429e7f25c281d2300cc2da15da3437aab35c7" common=4637634380495064573 together="2.902s 6.901s" times="2.902s 2.94s 3.277s 5.73s 5.897s 6.326s 6.85s 6.901s 7.031s 8.964s" release=6 visitors="6ee97206b022dfab4ce57821ce6971375a1a47da1096a24f48720981740986e5 a5e11d96a4827c92f86a3607795213dc8b883c39f7da05a981b57092445bd1e1 28301315d45f219aa5744ed1023cbea14262742003bcbc37944f7d726bcc9cc6" searchable=yes
  script 4 apps identity=6ee97206b022dfab4ce57821ce6971375a1a47da1096a24f48720981740986e5 space=cbb71326868489c391b10c748bb7459115e93a4c92add483857107a1daa756f2 apps="chat hub" role=owner others="6ddd0ee34e6da81bb1421e7ad92760b7daa59c3a34a5ed490c50938c655f45cc 6f4d99cc20f5f5c23ece31776a265adfbd9961a92b76036d6587b05b31fa527c" first=true agents=false byzantine=false canaries=yes times="2.044s 2.131s 2.399s 2.483s 2.485s 2.678s 2.719s 2.731s 2.817s 3.094s 3.157s 3.397s 3.814s 3.839s 3.912s 4.082s 4.192s 4.248s 4.283s 4.365s 5.071s 5.604s 5.661s 5.755s 5.832s 5.919s 6.014s 6.091s 6.849s 7.199s 7.293s 7.455s 8.17s 8.221s 8.381s 8.411s 8.861s" photos=0.1 tokens=yes searchable=yes
  script 2 apps identity=a5e11d96a4827c92f86a3607795213dc8b883c39f7da05a981b57092445bd1e1 space=cbb71326868489c391b10c748bb7459115e93a4c92add483857107a1daa756f2 apps="chat hub" role=member others="6f4d99cc20f5f5c23ece31776a265adfbd9961a92b76036d6587b05b31fa527c 7d96a96ac74d468bd06ddc5d8196168997405b9c3dfaa272db86b1d86086baf9" first=false agents=false byzantine=false canaries=yes times="2.167s 2.227s 2.266s 2.331s 2.388s 2.409s 2.456s 2.507s 2.632s 2.664s 2.733s 2.913s 3.134s 4.016s 4.165s 4.238s 4.41s 4.491s 4.739s 4.9s 5.181s 5.291s 5.646s 5.698s 5.918s 6.123s 6.138s 6.168s 6.263s 6.291s 6.36s 6.584s 6.852s 6.909s 7.062s 7.13s 7.44s 7.665s 7.769s 7.901s 7.933s 8.01s 8.122s 8.253s 8.346s 8.359s 8.378s 8.461s 8.838s" photos=0.1 tokens=yes searchable=yes
  script 3 apps identity=28301315d45f219aa5744ed1023cbea14262742003bcbc37944f7d726bcc9cc6 space=cbb71326868489c391b10c748bb7459115e93a4c92add483857107a1daa756f2 apps="chat hub" role=member others="7d96a96ac74d468bd06ddc5d8196168997405b9c3dfaa272db86b1d86086baf9 6ddd0ee34e6da81bb1421e7ad92760b7daa59c3a34a5ed490c50938c655f45cc" first=false agents=false byzantine=false canaries=yes times="2.064s 2.146s 2.18s 2.257s 2.638s 2.664s 2.703s 2.847s 2.996s 3.151s 3.166s 3.181s 3.388s 3.709s 3.848s 4.034s 4.118s 4.562s 4.57s 4.623s 4.979s 5.076s 5.185s 5.285s 5.419s 5.478s 5.516s 5.529s 5.564s 5.875s 6.088s 6.571s 6.674s 6.776s 6.898s 6.984s 7.101s 7.116s 7.123s 7.234s 7.262s 7.385s 7.485s 7.528s 7.543s 7.674s 7.943s 8.012s 8.111s 8.24s 8.697s 8.892s" photos=0.1 tokens=yes searchable=yes
  script 1 visits identity=b8dea5f9d79e17adfac99dd6a2e235f0a9e512d52b86c7654aa46d00d41b82c7 space=cbb71326868489c391b10c748bb7459115e93a4c92add483857107a1daa756f2 visitor=8e329e8da3ae7c31128ffc7af969327bfc2a0f6f81d03669604ad4b4f5dcd250 times="2.174s 2.188s 3.727s 4.499s 5.006s 6.784s 8.207s" searchable=yes
  script 5 visits identity=8e329e8da3ae7c31128ffc7af969327bfc2a0f6f81d03669604ad4b4f5dcd250 space=cbb71326868489c391b10c748bb7459115e93a4c92add483857107a1daa756f2 visitor=b8dea5f9d79e17adfac99dd6a2e235f0a9e512d52b86c7654aa46d00d41b82c7 times="4.298s 4.362s 5.919s 6.101s 6.753s 6.843s 8.431s" searchable=yes
  script 4 membership identity=6ee97206b022dfab4ce57821ce6971375a1a47da1096a24f48720981740986e5 space=cbb71326868489c391b10c748bb7459115e93a4c92add483857107a1daa756f2 do=appoint whom=6ddd0ee34e6da81bb1421e7ad92760b7daa59c3a34a5ed490c50938c655f45cc times="3.431s 4.131s 4.831s 5.531s 6.231s 6.931s" searchable=yes
  script 4 membership identity=6ee97206b022dfab4ce57821ce6971375a1a47da1096a24f48720981740986e5 space=cbb71326868489c391b10c748bb7459115e93a4c92add483857107a1daa756f2 do=appoint whom=6f4d99cc20f5f5c23ece31776a265adfbd9961a92b76036d6587b05b31fa527c times="2.321s 3.021s 3.721s 4.421s 5.121s 5.821s" searchable=yes
  script 4 membership identity=6ee97206b022dfab4ce57821ce6971375a1a47da1096a24f48720981740986e5 space=cbb71326868489c391b10c748bb7459115e93a4c92add483857107a1daa756f2 do=resign whom=7d96a96ac74d468bd06ddc5d8196168997405b9c3dfaa272db86b1d86086baf9 times="7.26s 7.96s 8.66s" searchable=yes
  script 4 races identity=6ee97206b022dfab4ce57821ce6971375a1a47da1096a24f48720981740986e5 space=cbb71326868489c391b10c748bb7459115e93a4c92add483857107a1daa756f2 release=6 within=135ms spare=7.2s peers="2 3" devices="" times="2.228s 2.469s 3.268s 3.291s 3.416s 3.835s 4.884s 5.049s 5.295s 5.459s 5.53s 6.497s 7.173s 7.672s 7.849s 8.653s 8.814s" searchable=yes
  script 2 races identity=a5e11d96a4827c92f86a3607795213dc8b883c39f7da05a981b57092445bd1e1 space=cbb71326868489c391b10c748bb7459115e93a4c92add483857107a1daa756f2 release=6 within=135ms spare=7.2s peers="3 4" devices="" times="2.116s 2.974s 3.281s 3.922s 5.039s 5.438s 5.797s 5.809s 5.982s 6.935s 7.309s 7.467s 7.766s 8.953s" searchable=yes
  script 3 races identity=28301315d45f219aa5744ed1023cbea14262742003bcbc37944f7d726bcc9cc6 space=cbb71326868489c391b10c748bb7459115e93a4c92add483857107a1daa756f2 release=6 within=135ms spare=7.2s peers="4 2" devices="" times="3.622s 3.701s 5.998s 6.878s 7.396s 7.432s 7.44s 7.664s 8.277s" searchable=yes
