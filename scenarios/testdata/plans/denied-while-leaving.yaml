# A write is denied while its author's leaving is still being committed.
lgos-sim-plan: 1
seed: 3997210868724653
nodes: 7
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 7
  duration: 8m1.791s
  sample: 6.25s
  network:
    kind: regions
    jitter: 0.07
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
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: framer
    - name: beacons
      count: 1
      all: true
      beacon: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
  work:
    - kind: collisions
      groups:
        - owners
        - people
      apps:
        - rights
        - storage
      operations: 103
      final: 0.5
    - kind: graph
      groups:
        - owners
        - people
      operations: 45
      drafts: 0.34
    - kind: finality
      groups:
        - owners
        - people
      operations: 18
      force:
        - owners
  faults:
    - kind: stalled-disk
      groups:
        - people
      begin: 5.5s
      end: 16.322s
    - kind: lossy
      groups:
        - people
      begin: 7.201s
      end: 20.78s
      loss: 0.5
    - kind: restored-disk
      groups:
        - beacons
      begin: 3s
      end: 5s
      backup: 2s
      restart:
        least: 200ms
  node:
    kernel: 6
    strategy: flood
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
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      retention: 15s
plan: |
  calm 8m1.791s
  end 10m29.1645s
  sample 6.25s
  sample 14.972s
  sample 21.222s
  sample 33.722s
  sample 58.722s
  sample 1m48.722s
  sample 3m28.722s
  sample 6m48.722s
  sample 7m45.513s
  sample 7m49.291s
  sample 7m55.541s
  sample 8m1.791s
  sample 8m8.041s
  sample 8m14.291s
  sample 8m20.541s
  sample 8m26.791s
  sample 8m33.041s
  sample 8m39.291s
  sample 8m45.541s
  sample 8m51.791s
  sample 8m58.041s
  sample 9m4.291s
  sample 9m10.541s
  sample 9m16.791s
  sample 9m23.041s
  sample 9m29.291s
  sample 9m35.541s
  sample 9m41.791s
  sample 9m48.041s
  sample 9m54.291s
  sample 10m0.541s
  sample 10m6.791s
  sample 10m13.041s
  sample 10m19.291s
  sample 10m25.541s
  script 4 collisions identity=75841ff6ef3b206f2ceced23df8d677ce06a7f7555c7512b55fc67fdba598aa2 space=1f4d3c3565f0adbbcf14ccf8c3a92192807af2f0ab7b6ee1183961e8a9f706fd apps="rights storage" users="7ce8e09672f61c62c60897569637473f1da24ecf54506c0d2f26616433a0164c 270670e2d7894dc980994deec6b138be8e6295ff2e67d9f3b84fd68160e7b396 fefb5fdceec6e18a72568cce676a7dd6222c04e4ae1d229560a8f6af22bb06aa" common=14562127881354859016 together="6.315s 6.424s 7m47.438s 7m48.478s 7m49.886s 7m50.332s 7m55.103s 7m57.612s" times="2.624s 2.867s 2.906s 3.633s 4.28s 4.472s 4.664s 6.315s 6.326s 6.424s 7.57s 7.739s 7m45.641s 7m45.997s 7m46.54s 7m46.991s 7m47.438s 7m47.653s 7m48.398s 7m48.478s 7m49.084s 7m49.287s 7m49.708s 7m49.747s 7m49.886s 7m49.974s 7m50.332s 7m51.192s 7m53.498s 7m53.657s 7m54.43s 7m55.103s 7m57.084s 7m57.491s 7m57.612s 7m59.631s 7m59.874s 8m0.256s 8m0.445s 8m0.537s 8m0.732s 8m1.527s" release=6 final=0.5
  script 2 collisions identity=b75406f52fc94f6fdd19ef8166c083901037e33a9f99b2353f0e0dab2ba9bef7 space=1f4d3c3565f0adbbcf14ccf8c3a92192807af2f0ab7b6ee1183961e8a9f706fd apps="rights storage" users="7ce8e09672f61c62c60897569637473f1da24ecf54506c0d2f26616433a0164c 270670e2d7894dc980994deec6b138be8e6295ff2e67d9f3b84fd68160e7b396 fefb5fdceec6e18a72568cce676a7dd6222c04e4ae1d229560a8f6af22bb06aa" common=14562127881354859016 together="6.315s 6.424s 7m47.438s 7m48.478s 7m49.886s 7m50.332s 7m55.103s 7m57.612s" times="3.797s 6.066s 6.315s 6.424s 7m46.102s 7m46.74s 7m47.438s 7m47.486s 7m48.478s 7m49.308s 7m49.886s 7m50.332s 7m51.218s 7m52.787s 7m53.316s 7m53.923s 7m55.068s 7m55.103s 7m55.941s 7m56.345s 7m57.588s 7m57.596s 7m57.612s 7m58.636s 7m58.98s 7m59.28s 7m59.907s 8m0.947s" release=6 final=0.5
  script 7 collisions identity=2b5f33b96624dd98d54613304500efdcf0e426f8de6fdc338c699557244276bf space=1f4d3c3565f0adbbcf14ccf8c3a92192807af2f0ab7b6ee1183961e8a9f706fd apps="rights storage" users="7ce8e09672f61c62c60897569637473f1da24ecf54506c0d2f26616433a0164c 270670e2d7894dc980994deec6b138be8e6295ff2e67d9f3b84fd68160e7b396 fefb5fdceec6e18a72568cce676a7dd6222c04e4ae1d229560a8f6af22bb06aa" common=14562127881354859016 together="6.315s 6.424s 7m47.438s 7m48.478s 7m49.886s 7m50.332s 7m55.103s 7m57.612s" times="4.014s 4.828s 6.315s 6.424s 6.625s 8.692s 7m46.147s 7m46.43s 7m47.14s 7m47.438s 7m47.564s 7m48.382s 7m48.478s 7m48.79s 7m49.572s 7m49.886s 7m50.332s 7m50.855s 7m53.808s 7m53.848s 7m55.103s 7m56.118s 7m56.264s 7m56.347s 7m56.881s 7m57.297s 7m57.461s 7m57.612s 7m58.377s 7m59.451s 8m0.555s 8m1.443s" release=6 final=0.5
  script 4 graph identity=75841ff6ef3b206f2ceced23df8d677ce06a7f7555c7512b55fc67fdba598aa2 space=1f4d3c3565f0adbbcf14ccf8c3a92192807af2f0ab7b6ee1183961e8a9f706fd times="3.462s 4.891s 6.256s 7.389s 7.494s 7m49.729s 7m49.87s 7m52.043s 7m54.827s 7m55.878s 7m57.529s 7m58.117s 7m59.631s 7m59.896s 8m0.56s 8m1.429s" drafts=0.34
  script 2 graph identity=b75406f52fc94f6fdd19ef8166c083901037e33a9f99b2353f0e0dab2ba9bef7 space=1f4d3c3565f0adbbcf14ccf8c3a92192807af2f0ab7b6ee1183961e8a9f706fd times="2.215s 2.828s 2.965s 3.715s 4.223s 4.762s 4.878s 6.082s 6.292s 7.385s 7m47.151s 7m50.674s 7m53.62s 7m54.139s 7m54.772s 7m58.009s 8m0.717s 8m1.599s" drafts=0.34
  script 7 graph identity=2b5f33b96624dd98d54613304500efdcf0e426f8de6fdc338c699557244276bf space=1f4d3c3565f0adbbcf14ccf8c3a92192807af2f0ab7b6ee1183961e8a9f706fd times="7.671s 7m45.996s 7m46.153s 7m46.197s 7m48.995s 7m51.782s 7m52.022s 7m53.603s 7m56.8s 7m58.941s 7m59.718s" drafts=0.34
  script 4 finality identity=75841ff6ef3b206f2ceced23df8d677ce06a7f7555c7512b55fc67fdba598aa2 space=1f4d3c3565f0adbbcf14ccf8c3a92192807af2f0ab7b6ee1183961e8a9f706fd times="2.857s 4.241s 7m47.045s 7m49.075s 7m54.219s 7m54.61s"
  script 2 finality identity=b75406f52fc94f6fdd19ef8166c083901037e33a9f99b2353f0e0dab2ba9bef7 space=1f4d3c3565f0adbbcf14ccf8c3a92192807af2f0ab7b6ee1183961e8a9f706fd times="8.15s 7m47.846s 7m54.924s 7m58.869s"
  script 7 finality identity=2b5f33b96624dd98d54613304500efdcf0e426f8de6fdc338c699557244276bf space=1f4d3c3565f0adbbcf14ccf8c3a92192807af2f0ab7b6ee1183961e8a9f706fd times="6.408s 7m46.094s 7m46.141s 7m51.452s 7m54.23s 7m55.292s 8m0.478s 8m0.991s"
  script 4 finality identity=75841ff6ef3b206f2ceced23df8d677ce06a7f7555c7512b55fc67fdba598aa2 space=1f4d3c3565f0adbbcf14ccf8c3a92192807af2f0ab7b6ee1183961e8a9f706fd times="3s 5s 7s 7m45.791s 7m47.791s 7m49.791s 7m51.791s 7m53.791s 7m55.791s 7m57.791s 7m59.791s 8m1.791s" force=yes
  fault stalled-disk 5.5s 7m53.113s hosts=2,7
  fault lossy 7.201s 7m57.571s hosts=2,7 loss=0.5
  fault restored-disk 4.34621398s 4.54621398s hosts=6 backup=2s
