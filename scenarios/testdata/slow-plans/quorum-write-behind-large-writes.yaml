# availability: a round need not be served while congestion keeps its link busy.
lgos-sim-plan: 1
seed: 4379649658538590
nodes: 13
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 13
  duration: 28s
  sample: 7s
  network:
    kind: fixed
    latency: 181ms
    jitter: 0.35
    loss: 0.02
    congestion: true
    transport: webrtc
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
    - name: unlucky
      count: 4
      all: true
      role: member
      device: laptop
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: false-accuser
    - name: beacons
      count: 1
      all: true
      beacon: true
  work:
    - kind: tasks
      workers:
        - people
        - unlucky
      validators:
        - validators
      requesters:
        - owners
        - liars
      tasks: 28
      size: 4
      kernels:
        - chat.classify
      verify:
        - validator
      priorities:
        - 9
      deadline: 1m0s
      share: 0.51
    - kind: collisions
      groups:
        - owners
        - people
      apps:
        - erasure
        - hub
      operations: 57
      shared:
        - shared
      final: 1.0
    - kind: broadcasts
      groups:
        - owners
        - people
      operations: 21
      begin: 2s
      every: 356.164383ms
      bytes: 24576
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - subscription
      operations: 48
      erases: 0.2
      curates: 0.15
      tokens: true
      final: 0.1
  faults:
    - kind: poisoned-model
      groups:
        - unlucky
      begin: 0s
      end: 25.188s
    - kind: power-loss
      groups:
        - shared
        - owners
      begin: 23.403s
      end: 27.673s
      times: 2
      restart:
        least: 50ms
        most: 969ms
    - kind: sleep
      share: 0.29
      begin: 19.566s
      end: 21.666s
      least: 1.89s
    - kind: bad-disk
      groups:
        - beacons
      begin: 13.021s
      end: 21.335s
      records: 0.34
      are: torn
      restart:
        least: 50ms
        most: 182ms
  node:
    kernel: 6
    gone: 2
    strategy: gossipsub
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
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      resolver: strong-removal
      delegation: true
      retention: 15s
plan: |
  calm 28s
  end 4m28s
  sample 7s
  sample 14s
  sample 21s
  sample 28s
  sample 35s
  sample 42s
  sample 49s
  sample 56s
  sample 1m3s
  sample 1m10s
  sample 1m17s
  sample 1m24s
  sample 1m31s
  sample 1m38s
  sample 1m45s
  sample 1m52s
  sample 2m2.506749975s
  sample 2m9.506749975s
  sample 2m23.506749975s
  sample 2m51.506749975s
  sample 3m47.506749975s
  script 8 tasks identity=ee254cfeb3423707bf339b39d236d83fe537bac70cd14c7d850c8434a263bb45 space=6e66ba75f48b2edc4ead9d29a64c08e1a1bfdfdee22b83bf944164cc6a0da1af role=worker validator=yes times=1.773s
  script 7 tasks identity=1c4721d8944aa7596a8d76a7e07095efc3911b042fd2fd2d941bf07c8151a03c space=6e66ba75f48b2edc4ead9d29a64c08e1a1bfdfdee22b83bf944164cc6a0da1af role=worker share=51 times=2.243s
  script 10 tasks identity=dc7d247263e3940f7e47b0a2cb0b009cecc0a7beb0567a661cb9c8d3e859f614 space=6e66ba75f48b2edc4ead9d29a64c08e1a1bfdfdee22b83bf944164cc6a0da1af role=worker share=51 times=1.547s
  script 13 tasks identity=7d46ace3e4302f3a39152664474bed44ed55ee09fa23095543c33515d775e436 space=6e66ba75f48b2edc4ead9d29a64c08e1a1bfdfdee22b83bf944164cc6a0da1af role=worker share=51 times=1.61s
  script 1 tasks identity=7b2325efaaafa1239134ebaf1517081b5c3ff91ed88ccabce84fc24996e48ee3 space=6e66ba75f48b2edc4ead9d29a64c08e1a1bfdfdee22b83bf944164cc6a0da1af role=worker share=51 times=2.103s
  script 4 tasks identity=d04acdcf8bd2dd7bf9954944de596eaa5a5b36eb8460e2409390d07aeb095995 space=6e66ba75f48b2edc4ead9d29a64c08e1a1bfdfdee22b83bf944164cc6a0da1af role=worker share=51 times=1.165s
  script 5 tasks identity=30f56e07224c32c584f5ea02dea0f8a0a771d24dbb222849087e07f7af8cf7a1 space=6e66ba75f48b2edc4ead9d29a64c08e1a1bfdfdee22b83bf944164cc6a0da1af role=worker share=51 times=2.643s
  script 12 tasks identity=7b7c4aee0083c6e15c6bd5a73d7406fb26f9910bd31a1cf6a1a103cfe0701dac space=6e66ba75f48b2edc4ead9d29a64c08e1a1bfdfdee22b83bf944164cc6a0da1af role=worker share=51 times=1.604s
  script 2 tasks identity=56529fa668e712f6c2babaeef20c077797ad7ab1da7f493ecc463090f87d8385 space=6e66ba75f48b2edc4ead9d29a64c08e1a1bfdfdee22b83bf944164cc6a0da1af role=requester seed=a89a3ffff3a9572c kernels=chat.classify size=4 verify=validator priorities=9 deadline=60000 times="9.09s 11.372s 11.754s 12.943s 14.185s 14.239s 14.891s 15.186s 16.252s 16.629s 17.605s 22.952s 23.155s"
  script 9 tasks identity=7cce67ebfbe4114787256c2016dfe211937cc6f56f5638e37376f56411b5d586 space=6e66ba75f48b2edc4ead9d29a64c08e1a1bfdfdee22b83bf944164cc6a0da1af role=requester seed=9b51288eb0101b82 kernels=chat.classify size=4 verify=validator priorities=9 deadline=60000 times="6.313s 7.15s 8.19s 8.651s 8.794s 12.917s 13.397s 13.492s 14.466s 16.417s 18.613s 20.341s 21.277s 22.048s 23.299s"
  script 2 collisions identity=56529fa668e712f6c2babaeef20c077797ad7ab1da7f493ecc463090f87d8385 space=6e66ba75f48b2edc4ead9d29a64c08e1a1bfdfdee22b83bf944164cc6a0da1af apps="erasure hub" users="15786e780e1f8ef13dc363adb535eef14d4a6322d0716070bb9fc5d48625cf89 5888ecdeb8a31af604fa48410aec96d503a8d7d5a09a5732d4a9a5d1126b67d4 a0e0cea7a4b9404c6f0088e7255e7f6ebd814e2c820cdb33b425e3459fbfdefa cfbee6b91d56bf2850f9c46dd35c162c3785c7dd56984fdb30507a25afe49eb2 3298d9f54b4225314e3d922d11b829c7a69d04f53a1558b264ea43e6453ebe35 c12a824ed09348ca9874d15ab1a3dee1831a1910025965569baeb3bea1fe7e24" common=3314737248820595876 together="12.267s 12.962s" times="4.342s 6.853s 12.267s 12.962s 16.442s 17.415s 20.721s 23.137s 27.098s 27.481s" release=6 final=1
  script 7 collisions identity=1c4721d8944aa7596a8d76a7e07095efc3911b042fd2fd2d941bf07c8151a03c space=6e66ba75f48b2edc4ead9d29a64c08e1a1bfdfdee22b83bf944164cc6a0da1af apps="erasure hub" users="15786e780e1f8ef13dc363adb535eef14d4a6322d0716070bb9fc5d48625cf89 5888ecdeb8a31af604fa48410aec96d503a8d7d5a09a5732d4a9a5d1126b67d4 a0e0cea7a4b9404c6f0088e7255e7f6ebd814e2c820cdb33b425e3459fbfdefa cfbee6b91d56bf2850f9c46dd35c162c3785c7dd56984fdb30507a25afe49eb2 3298d9f54b4225314e3d922d11b829c7a69d04f53a1558b264ea43e6453ebe35 c12a824ed09348ca9874d15ab1a3dee1831a1910025965569baeb3bea1fe7e24" common=3314737248820595876 together="12.267s 12.962s" times="4.055s 5.054s 7.804s 11.488s 12.267s 12.962s 13.198s 15.294s 15.786s 17.927s 20.965s 23.934s" release=6 final=1
  script 10 collisions identity=dc7d247263e3940f7e47b0a2cb0b009cecc0a7beb0567a661cb9c8d3e859f614 space=6e66ba75f48b2edc4ead9d29a64c08e1a1bfdfdee22b83bf944164cc6a0da1af apps="erasure hub" users="15786e780e1f8ef13dc363adb535eef14d4a6322d0716070bb9fc5d48625cf89 5888ecdeb8a31af604fa48410aec96d503a8d7d5a09a5732d4a9a5d1126b67d4 a0e0cea7a4b9404c6f0088e7255e7f6ebd814e2c820cdb33b425e3459fbfdefa cfbee6b91d56bf2850f9c46dd35c162c3785c7dd56984fdb30507a25afe49eb2 3298d9f54b4225314e3d922d11b829c7a69d04f53a1558b264ea43e6453ebe35 c12a824ed09348ca9874d15ab1a3dee1831a1910025965569baeb3bea1fe7e24" common=3314737248820595876 together="12.267s 12.962s" times="3.284s 9.974s 10.063s 12.267s 12.962s 13.762s 17.62s 17.965s 27.458s" release=6 final=1
  script 13 collisions identity=7d46ace3e4302f3a39152664474bed44ed55ee09fa23095543c33515d775e436 space=6e66ba75f48b2edc4ead9d29a64c08e1a1bfdfdee22b83bf944164cc6a0da1af apps="erasure hub" users="15786e780e1f8ef13dc363adb535eef14d4a6322d0716070bb9fc5d48625cf89 5888ecdeb8a31af604fa48410aec96d503a8d7d5a09a5732d4a9a5d1126b67d4 a0e0cea7a4b9404c6f0088e7255e7f6ebd814e2c820cdb33b425e3459fbfdefa cfbee6b91d56bf2850f9c46dd35c162c3785c7dd56984fdb30507a25afe49eb2 3298d9f54b4225314e3d922d11b829c7a69d04f53a1558b264ea43e6453ebe35 c12a824ed09348ca9874d15ab1a3dee1831a1910025965569baeb3bea1fe7e24" common=3314737248820595876 together="12.267s 12.962s" times="2.121s 7.875s 11.67s 11.97s 12.267s 12.962s 22.146s" release=6 final=1
  script 3 collisions identity=fe8f917840f3ba7bffd0597a366e4bef684e13187333a65b42decac6c8763dd1 space=6e66ba75f48b2edc4ead9d29a64c08e1a1bfdfdee22b83bf944164cc6a0da1af apps="erasure hub" users="15786e780e1f8ef13dc363adb535eef14d4a6322d0716070bb9fc5d48625cf89 5888ecdeb8a31af604fa48410aec96d503a8d7d5a09a5732d4a9a5d1126b67d4 a0e0cea7a4b9404c6f0088e7255e7f6ebd814e2c820cdb33b425e3459fbfdefa cfbee6b91d56bf2850f9c46dd35c162c3785c7dd56984fdb30507a25afe49eb2 3298d9f54b4225314e3d922d11b829c7a69d04f53a1558b264ea43e6453ebe35 c12a824ed09348ca9874d15ab1a3dee1831a1910025965569baeb3bea1fe7e24" common=3314737248820595876 together="12.267s 12.962s" times="3.45s 5.797s 7.218s 12.267s 12.962s 14.378s 14.668s 15.771s 17.76s 20.37s 21.668s 21.707s 22.653s" release=6 final=1 visitors="56529fa668e712f6c2babaeef20c077797ad7ab1da7f493ecc463090f87d8385 1c4721d8944aa7596a8d76a7e07095efc3911b042fd2fd2d941bf07c8151a03c dc7d247263e3940f7e47b0a2cb0b009cecc0a7beb0567a661cb9c8d3e859f614 7d46ace3e4302f3a39152664474bed44ed55ee09fa23095543c33515d775e436"
  script 11 collisions identity=effcb2752bd711878c91fa463acda17224975ee7df423e4ba5507067e38d2687 space=6e66ba75f48b2edc4ead9d29a64c08e1a1bfdfdee22b83bf944164cc6a0da1af apps="erasure hub" users="15786e780e1f8ef13dc363adb535eef14d4a6322d0716070bb9fc5d48625cf89 5888ecdeb8a31af604fa48410aec96d503a8d7d5a09a5732d4a9a5d1126b67d4 a0e0cea7a4b9404c6f0088e7255e7f6ebd814e2c820cdb33b425e3459fbfdefa cfbee6b91d56bf2850f9c46dd35c162c3785c7dd56984fdb30507a25afe49eb2 3298d9f54b4225314e3d922d11b829c7a69d04f53a1558b264ea43e6453ebe35 c12a824ed09348ca9874d15ab1a3dee1831a1910025965569baeb3bea1fe7e24" common=3314737248820595876 together="12.267s 12.962s" times="3.025s 9.203s 12.267s 12.962s" release=6 final=1 visitors="56529fa668e712f6c2babaeef20c077797ad7ab1da7f493ecc463090f87d8385 1c4721d8944aa7596a8d76a7e07095efc3911b042fd2fd2d941bf07c8151a03c dc7d247263e3940f7e47b0a2cb0b009cecc0a7beb0567a661cb9c8d3e859f614 7d46ace3e4302f3a39152664474bed44ed55ee09fa23095543c33515d775e436"
  script 2 broadcasts identity=56529fa668e712f6c2babaeef20c077797ad7ab1da7f493ecc463090f87d8385 space=6e66ba75f48b2edc4ead9d29a64c08e1a1bfdfdee22b83bf944164cc6a0da1af times="4.137s 4.493s 5.562s 6.63s 7.342s 9.123s" bytes=24576
  script 7 broadcasts identity=1c4721d8944aa7596a8d76a7e07095efc3911b042fd2fd2d941bf07c8151a03c space=6e66ba75f48b2edc4ead9d29a64c08e1a1bfdfdee22b83bf944164cc6a0da1af times="5.918s 7.699s 8.055s 8.411s" bytes=24576
  script 10 broadcasts identity=dc7d247263e3940f7e47b0a2cb0b009cecc0a7beb0567a661cb9c8d3e859f614 space=6e66ba75f48b2edc4ead9d29a64c08e1a1bfdfdee22b83bf944164cc6a0da1af times="2s 2.712s 3.068s 3.425s 4.849s 5.205s" bytes=24576
  script 13 broadcasts identity=7d46ace3e4302f3a39152664474bed44ed55ee09fa23095543c33515d775e436 space=6e66ba75f48b2edc4ead9d29a64c08e1a1bfdfdee22b83bf944164cc6a0da1af times="2.356s 3.781s 6.274s 6.986s 8.767s" bytes=24576
  script 2 apps identity=56529fa668e712f6c2babaeef20c077797ad7ab1da7f493ecc463090f87d8385 space=6e66ba75f48b2edc4ead9d29a64c08e1a1bfdfdee22b83bf944164cc6a0da1af apps=subscription role=owner others="5888ecdeb8a31af604fa48410aec96d503a8d7d5a09a5732d4a9a5d1126b67d4 a0e0cea7a4b9404c6f0088e7255e7f6ebd814e2c820cdb33b425e3459fbfdefa cfbee6b91d56bf2850f9c46dd35c162c3785c7dd56984fdb30507a25afe49eb2" first=true agents=false byzantine=false canaries=no times="3.156s 6.698s 6.985s 7.621s 9.158s 13.295s 13.347s 14.491s 15.054s 20.311s 20.717s 22.351s" final=0.1 erases=0.2 curates=0.15 tokens=yes
  script 7 apps identity=1c4721d8944aa7596a8d76a7e07095efc3911b042fd2fd2d941bf07c8151a03c space=6e66ba75f48b2edc4ead9d29a64c08e1a1bfdfdee22b83bf944164cc6a0da1af apps=subscription role=member others="a0e0cea7a4b9404c6f0088e7255e7f6ebd814e2c820cdb33b425e3459fbfdefa cfbee6b91d56bf2850f9c46dd35c162c3785c7dd56984fdb30507a25afe49eb2 15786e780e1f8ef13dc363adb535eef14d4a6322d0716070bb9fc5d48625cf89" first=false agents=false byzantine=false canaries=no times="3.147s 7.289s 14.331s 15.94s 16.184s 19.052s 25.682s 27.569s" final=0.1 erases=0.2 curates=0.15 tokens=yes
  script 10 apps identity=dc7d247263e3940f7e47b0a2cb0b009cecc0a7beb0567a661cb9c8d3e859f614 space=6e66ba75f48b2edc4ead9d29a64c08e1a1bfdfdee22b83bf944164cc6a0da1af apps=subscription role=member others="cfbee6b91d56bf2850f9c46dd35c162c3785c7dd56984fdb30507a25afe49eb2 15786e780e1f8ef13dc363adb535eef14d4a6322d0716070bb9fc5d48625cf89 5888ecdeb8a31af604fa48410aec96d503a8d7d5a09a5732d4a9a5d1126b67d4" first=false agents=false byzantine=false canaries=no times="2.16s 2.957s 5.116s 8.776s 9.401s 9.81s 10.986s 14.514s 15.575s 17.854s 18.875s 22.895s" final=0.1 erases=0.2 curates=0.15 tokens=yes
  script 13 apps identity=7d46ace3e4302f3a39152664474bed44ed55ee09fa23095543c33515d775e436 space=6e66ba75f48b2edc4ead9d29a64c08e1a1bfdfdee22b83bf944164cc6a0da1af apps=subscription role=member others="15786e780e1f8ef13dc363adb535eef14d4a6322d0716070bb9fc5d48625cf89 5888ecdeb8a31af604fa48410aec96d503a8d7d5a09a5732d4a9a5d1126b67d4 a0e0cea7a4b9404c6f0088e7255e7f6ebd814e2c820cdb33b425e3459fbfdefa" first=false agents=false byzantine=false canaries=no times="2.138s 4.845s 5.738s 6.101s 6.387s 12.545s 14.372s 15.939s 16.794s 17.53s 17.545s 18.587s 25.088s 25.207s 25.961s 27.719s" final=0.1 erases=0.2 curates=0.15 tokens=yes
  fault poisoned-model 0s 25.188s hosts=1,4-5,12
  fault power-loss 24.329158106s 24.815476619s hosts=2-3,11
  fault power-loss 26.000021535s 26.080784234s hosts=2-3,11
  fault sleep 19.699808541s 21.589808541s hosts=2
  fault sleep 19.610025987s 21.500025987s hosts=3
  fault sleep 19.741371321s 21.631371321s hosts=8
  fault sleep 19.624128778s 21.514128778s hosts=9
  fault bad-disk 16.289881324s 16.406211081s hosts=6 records=0.34 are=torn
