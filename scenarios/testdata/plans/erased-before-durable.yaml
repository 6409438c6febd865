# A channel is erased before an attachment in it is durable. No host takes the content then, so the reply durable cannot come.
lgos-sim-plan: 1
seed: 1586577076242427
nodes: 14
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: "Shrunk from a run that failed with durability/durable-share: host 5 accepted request 68719476772 (add_attachment) at 4.06951438s, stayed up and never answered it as durable"
  nodes: 14
  duration: 24s
  sample: 6s
  network:
    kind: fixed
    latency: 144ms
    jitter: 0.24
    loss: 0.01
    reorder: 0.09
    congestion: true
    transport: webrtc
    tab_timeout: 3s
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
    - name: temps
      count: 1
      all: true
      role: guest
      device: laptop
    - name: liars
      count: 1
      all: true
      beacon: true
      liar:
        kind: amnesiac
    - name: beacons
      count: 3
      all: true
      role: member
      beacon: true
      service: true
    - name: operator
      count: 1
      all: true
      role: owner
    - name: refuge
      count: 3
      all: true
      beacon: true
  node:
    kernel: 6
    page: 23
  disk:
    strict: 15ms
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes durability fail
    - checker: durability
      why: shrunk to what makes durability fail
    - checker: linearizability
      why: shrunk to what makes durability fail
    - checker: availability
      why: shrunk to what makes durability fail
    - checker: agents
      why: shrunk to what makes durability fail
    - checker: steps
      why: shrunk to what makes durability fail
  tail: 4m0s
  durable_why: in so small a run, one restart of an author can cost most of the replies
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
        - liars
      beacons: 4
  charters:
    - space: project
      sealed: joined
      retention: 15s
plan: |
  calm 24s
  end 4m24s
  sample 6s
  sample 12s
  sample 18s
  sample 24s
  sample 30s
  sample 36s
  sample 42s
  sample 48s
  sample 54s
  sample 1m0s
  sample 1m6s
  sample 1m12s
  sample 1m18s
  sample 1m24s
  sample 1m30s
  sample 1m36s
  sample 1m42s
  sample 1m53.904s
  sample 1m59.904s
  sample 2m11.904s
  sample 2m35.904s
  sample 3m23.904s
  script 5 collisions identity=1ce664cab36d44f60105dd2f45a7363688f619b2e2019bbdba4ed8426a381407 space=f248a2c7cb01dfe87ac824b35c0df50ecc3d878e2aa3b6c046ca90b32e310cea apps="rights erasure messenger" users="60b6cc28ad8b08fee17139dfe6d4d23cf373530911e8f69912403f6de8a6ac8a bd60fa12af8114c5694234a3c25859ffa2b941b045e7b436e1f30bd0f00036c0 3d7642f79338ad5599d06eb8467b3e004295d4fce8537809db2ad85e3250a2b8 9d5ce750c8fbebd73ae0a3be2eb7eb2bf6e1ebda1c7e288fe90cba70dcaa39fe e8455425b66aca40955a5747f5a042c3ebd9cc1c7f2fe2035ac2535809173e1e 72bb4b82e30e158a80c2b9db2599ff7926af347da0279b664dd356aeac780866" common=10234536798210931427 together="6.662s 18.762s 22.375s" times="2.393s 2.62s 2.677s 5.205s 6.583s 6.662s 6.925s 8.981s 10.007s 10.67s 14.091s 18.005s 18.259s 18.486s 18.762s 19.601s 21.412s 22.038s 22.375s 22.459s" release=6 final=0.1 searchable=yes
  script 10 collisions identity=77aa239cc1af569e7cad6471149836f28024fec8cf4f49c18486a4700718f7e4 space=f248a2c7cb01dfe87ac824b35c0df50ecc3d878e2aa3b6c046ca90b32e310cea apps="rights erasure messenger" users="60b6cc28ad8b08fee17139dfe6d4d23cf373530911e8f69912403f6de8a6ac8a bd60fa12af8114c5694234a3c25859ffa2b941b045e7b436e1f30bd0f00036c0 3d7642f79338ad5599d06eb8467b3e004295d4fce8537809db2ad85e3250a2b8 9d5ce750c8fbebd73ae0a3be2eb7eb2bf6e1ebda1c7e288fe90cba70dcaa39fe e8455425b66aca40955a5747f5a042c3ebd9cc1c7f2fe2035ac2535809173e1e 72bb4b82e30e158a80c2b9db2599ff7926af347da0279b664dd356aeac780866" common=10234536798210931427 together="6.662s 18.762s 22.375s" times="2.119s 4.225s 6.662s 8.648s 13.651s 13.722s 14.359s 15.733s 16.51s 17.282s 17.573s 18.762s 20.616s 21.924s 22.375s" release=6 final=0.1 searchable=yes
  script 4 collisions identity=103499ae54dee734eec29b853b13a06b1557d98d3fe2c29a57ba998cc8e14199 space=f248a2c7cb01dfe87ac824b35c0df50ecc3d878e2aa3b6c046ca90b32e310cea apps="rights erasure messenger" users="60b6cc28ad8b08fee17139dfe6d4d23cf373530911e8f69912403f6de8a6ac8a bd60fa12af8114c5694234a3c25859ffa2b941b045e7b436e1f30bd0f00036c0 3d7642f79338ad5599d06eb8467b3e004295d4fce8537809db2ad85e3250a2b8 9d5ce750c8fbebd73ae0a3be2eb7eb2bf6e1ebda1c7e288fe90cba70dcaa39fe e8455425b66aca40955a5747f5a042c3ebd9cc1c7f2fe2035ac2535809173e1e 72bb4b82e30e158a80c2b9db2599ff7926af347da0279b664dd356aeac780866" common=10234536798210931427 together="6.662s 18.762s 22.375s" times="3.223s 4.931s 6.662s 8.156s 14.942s 16.788s 17.565s 18.359s 18.762s 22.375s" release=6 final=0.1 searchable=yes
  script 8 collisions identity=99b1c5de87881484c4f3339e1c21d93b7cf3af7797201c693b8844b23f6f57f4 space=f248a2c7cb01dfe87ac824b35c0df50ecc3d878e2aa3b6c046ca90b32e310cea apps="rights erasure messenger" users="60b6cc28ad8b08fee17139dfe6d4d23cf373530911e8f69912403f6de8a6ac8a bd60fa12af8114c5694234a3c25859ffa2b941b045e7b436e1f30bd0f00036c0 3d7642f79338ad5599d06eb8467b3e004295d4fce8537809db2ad85e3250a2b8 9d5ce750c8fbebd73ae0a3be2eb7eb2bf6e1ebda1c7e288fe90cba70dcaa39fe e8455425b66aca40955a5747f5a042c3ebd9cc1c7f2fe2035ac2535809173e1e 72bb4b82e30e158a80c2b9db2599ff7926af347da0279b664dd356aeac780866" common=10234536798210931427 together="6.662s 18.762s 22.375s" times="2.089s 4.716s 5.878s 6.662s 7.844s 10.869s 12.926s 14.606s 15.979s 18.762s 19.476s 22.375s 22.458s" release=6 final=0.1 searchable=yes
  script 13 collisions identity=cd25dab69c61f5d5e15cc23e5538f857b0918a0736897e43c6b5b7e51f1bca07 space=f248a2c7cb01dfe87ac824b35c0df50ecc3d878e2aa3b6c046ca90b32e310cea apps="rights erasure messenger" users="60b6cc28ad8b08fee17139dfe6d4d23cf373530911e8f69912403f6de8a6ac8a bd60fa12af8114c5694234a3c25859ffa2b941b045e7b436e1f30bd0f00036c0 3d7642f79338ad5599d06eb8467b3e004295d4fce8537809db2ad85e3250a2b8 9d5ce750c8fbebd73ae0a3be2eb7eb2bf6e1ebda1c7e288fe90cba70dcaa39fe e8455425b66aca40955a5747f5a042c3ebd9cc1c7f2fe2035ac2535809173e1e 72bb4b82e30e158a80c2b9db2599ff7926af347da0279b664dd356aeac780866" common=10234536798210931427 together="6.662s 18.762s 22.375s" times="2.012s 2.283s 6.662s 10.668s 14.73s 15.186s 16.641s 17.528s 18.762s 19.402s 22.375s 22.895s" release=6 final=0.1 searchable=yes
  script 7 collisions identity=3748009b0210ca24ed74f19cb2308a537beb89010c30ae76dfd6db9d23b06f19 space=f248a2c7cb01dfe87ac824b35c0df50ecc3d878e2aa3b6c046ca90b32e310cea apps="rights erasure messenger" users="60b6cc28ad8b08fee17139dfe6d4d23cf373530911e8f69912403f6de8a6ac8a bd60fa12af8114c5694234a3c25859ffa2b941b045e7b436e1f30bd0f00036c0 3d7642f79338ad5599d06eb8467b3e004295d4fce8537809db2ad85e3250a2b8 9d5ce750c8fbebd73ae0a3be2eb7eb2bf6e1ebda1c7e288fe90cba70dcaa39fe e8455425b66aca40955a5747f5a042c3ebd9cc1c7f2fe2035ac2535809173e1e 72bb4b82e30e158a80c2b9db2599ff7926af347da0279b664dd356aeac780866" common=10234536798210931427 together="6.662s 18.762s 22.375s" times="2.139s 2.209s 2.841s 3.624s 6.37s 6.662s 7.702s 8.538s 9.942s 12.307s 12.64s 15.649s 18.762s 22.375s 22.839s 22.982s" release=6 final=0.1 searchable=yes
  script 5 roles identity=1ce664cab36d44f60105dd2f45a7363688f619b2e2019bbdba4ed8426a381407 space=f248a2c7cb01dfe87ac824b35c0df50ecc3d878e2aa3b6c046ca90b32e310cea do=revoke whom=72bb4b82e30e158a80c2b9db2599ff7926af347da0279b664dd356aeac780866 was=guest times=3.246s searchable=yes
  script 5 roles identity=1ce664cab36d44f60105dd2f45a7363688f619b2e2019bbdba4ed8426a381407 space=f248a2c7cb01dfe87ac824b35c0df50ecc3d878e2aa3b6c046ca90b32e310cea do=grant whom=72bb4b82e30e158a80c2b9db2599ff7926af347da0279b664dd356aeac780866 was=guest times=9.927s back=1 searchable=yes
  script 10 roles identity=77aa239cc1af569e7cad6471149836f28024fec8cf4f49c18486a4700718f7e4 space=f248a2c7cb01dfe87ac824b35c0df50ecc3d878e2aa3b6c046ca90b32e310cea do=revoke whom=72bb4b82e30e158a80c2b9db2599ff7926af347da0279b664dd356aeac780866 was=guest times=18.769s searchable=yes
  script 5 roles identity=1ce664cab36d44f60105dd2f45a7363688f619b2e2019bbdba4ed8426a381407 space=f248a2c7cb01dfe87ac824b35c0df50ecc3d878e2aa3b6c046ca90b32e310cea do=revoke whom=72bb4b82e30e158a80c2b9db2599ff7926af347da0279b664dd356aeac780866 was=guest times=3.484s searchable=yes
  script 5 roles identity=1ce664cab36d44f60105dd2f45a7363688f619b2e2019bbdba4ed8426a381407 space=f248a2c7cb01dfe87ac824b35c0df50ecc3d878e2aa3b6c046ca90b32e310cea do=grant whom=72bb4b82e30e158a80c2b9db2599ff7926af347da0279b664dd356aeac780866 was=guest times=6.653s back=1 searchable=yes
  script 5 roles identity=1ce664cab36d44f60105dd2f45a7363688f619b2e2019bbdba4ed8426a381407 space=f248a2c7cb01dfe87ac824b35c0df50ecc3d878e2aa3b6c046ca90b32e310cea do=revoke whom=72bb4b82e30e158a80c2b9db2599ff7926af347da0279b664dd356aeac780866 was=guest times=4.761s searchable=yes
  script 5 roles identity=1ce664cab36d44f60105dd2f45a7363688f619b2e2019bbdba4ed8426a381407 space=f248a2c7cb01dfe87ac824b35c0df50ecc3d878e2aa3b6c046ca90b32e310cea do=grant whom=72bb4b82e30e158a80c2b9db2599ff7926af347da0279b664dd356aeac780866 was=guest times=5.51s back=1 searchable=yes
  script 10 roles identity=77aa239cc1af569e7cad6471149836f28024fec8cf4f49c18486a4700718f7e4 space=f248a2c7cb01dfe87ac824b35c0df50ecc3d878e2aa3b6c046ca90b32e310cea do=revoke whom=72bb4b82e30e158a80c2b9db2599ff7926af347da0279b664dd356aeac780866 was=guest times=3.715s searchable=yes
  script 10 roles identity=77aa239cc1af569e7cad6471149836f28024fec8cf4f49c18486a4700718f7e4 space=f248a2c7cb01dfe87ac824b35c0df50ecc3d878e2aa3b6c046ca90b32e310cea do=grant whom=72bb4b82e30e158a80c2b9db2599ff7926af347da0279b664dd356aeac780866 was=guest times=7.729s back=1 searchable=yes
  script 5 apps identity=1ce664cab36d44f60105dd2f45a7363688f619b2e2019bbdba4ed8426a381407 space=f248a2c7cb01dfe87ac824b35c0df50ecc3d878e2aa3b6c046ca90b32e310cea apps="chat subscription" role=owner others="bd60fa12af8114c5694234a3c25859ffa2b941b045e7b436e1f30bd0f00036c0 3d7642f79338ad5599d06eb8467b3e004295d4fce8537809db2ad85e3250a2b8 9d5ce750c8fbebd73ae0a3be2eb7eb2bf6e1ebda1c7e288fe90cba70dcaa39fe e8455425b66aca40955a5747f5a042c3ebd9cc1c7f2fe2035ac2535809173e1e 72bb4b82e30e158a80c2b9db2599ff7926af347da0279b664dd356aeac780866" first=true agents=true byzantine=false canaries=yes times="2.603s 3.774s 3.964s 6.613s 8.811s 10.917s 13.938s 16.327s 16.623s 19.337s 23.322s" final=0.5 trash=0.18 erases=0.25 closes=0.2 curates=0.15 tokens=yes searchable=yes
  script 10 apps identity=77aa239cc1af569e7cad6471149836f28024fec8cf4f49c18486a4700718f7e4 space=f248a2c7cb01dfe87ac824b35c0df50ecc3d878e2aa3b6c046ca90b32e310cea apps="chat subscription" role=owner others="3d7642f79338ad5599d06eb8467b3e004295d4fce8537809db2ad85e3250a2b8 9d5ce750c8fbebd73ae0a3be2eb7eb2bf6e1ebda1c7e288fe90cba70dcaa39fe e8455425b66aca40955a5747f5a042c3ebd9cc1c7f2fe2035ac2535809173e1e 72bb4b82e30e158a80c2b9db2599ff7926af347da0279b664dd356aeac780866 60b6cc28ad8b08fee17139dfe6d4d23cf373530911e8f69912403f6de8a6ac8a" first=false agents=true byzantine=false canaries=yes times="4.388s 7.096s 8.015s 8.063s 8.868s 9.844s 12.643s 13.725s 14.156s 17.743s 20.192s 21.31s" final=0.5 trash=0.18 erases=0.25 closes=0.2 curates=0.15 tokens=yes searchable=yes
  script 4 apps identity=103499ae54dee734eec29b853b13a06b1557d98d3fe2c29a57ba998cc8e14199 space=f248a2c7cb01dfe87ac824b35c0df50ecc3d878e2aa3b6c046ca90b32e310cea apps="chat subscription" role=member others="9d5ce750c8fbebd73ae0a3be2eb7eb2bf6e1ebda1c7e288fe90cba70dcaa39fe e8455425b66aca40955a5747f5a042c3ebd9cc1c7f2fe2035ac2535809173e1e 72bb4b82e30e158a80c2b9db2599ff7926af347da0279b664dd356aeac780866 60b6cc28ad8b08fee17139dfe6d4d23cf373530911e8f69912403f6de8a6ac8a bd60fa12af8114c5694234a3c25859ffa2b941b045e7b436e1f30bd0f00036c0" first=false agents=true byzantine=false canaries=yes times="4.147s 4.738s 6.074s 8.133s 9.136s 9.404s 11.803s 12.288s 13.744s 15.618s 16.445s 18.527s 18.988s 19.106s 19.484s 19.592s 19.932s" final=0.5 trash=0.18 erases=0.25 closes=0.2 curates=0.15 tokens=yes searchable=yes
  script 8 apps identity=99b1c5de87881484c4f3339e1c21d93b7cf3af7797201c693b8844b23f6f57f4 space=f248a2c7cb01dfe87ac824b35c0df50ecc3d878e2aa3b6c046ca90b32e310cea apps="chat subscription" role=member others="e8455425b66aca40955a5747f5a042c3ebd9cc1c7f2fe2035ac2535809173e1e 72bb4b82e30e158a80c2b9db2599ff7926af347da0279b664dd356aeac780866 60b6cc28ad8b08fee17139dfe6d4d23cf373530911e8f69912403f6de8a6ac8a bd60fa12af8114c5694234a3c25859ffa2b941b045e7b436e1f30bd0f00036c0 3d7642f79338ad5599d06eb8467b3e004295d4fce8537809db2ad85e3250a2b8" first=false agents=true byzantine=false canaries=yes times="7.451s 9.716s 10.191s 12.278s 13.676s 15.001s 16.383s 17.101s 18.17s 22.962s" final=0.5 trash=0.18 erases=0.25 closes=0.2 curates=0.15 tokens=yes searchable=yes
  script 13 apps identity=cd25dab69c61f5d5e15cc23e5538f857b0918a0736897e43c6b5b7e51f1bca07 space=f248a2c7cb01dfe87ac824b35c0df50ecc3d878e2aa3b6c046ca90b32e310cea apps="chat subscription" role=member others="72bb4b82e30e158a80c2b9db2599ff7926af347da0279b664dd356aeac780866 60b6cc28ad8b08fee17139dfe6d4d23cf373530911e8f69912403f6de8a6ac8a bd60fa12af8114c5694234a3c25859ffa2b941b045e7b436e1f30bd0f00036c0 3d7642f79338ad5599d06eb8467b3e004295d4fce8537809db2ad85e3250a2b8 9d5ce750c8fbebd73ae0a3be2eb7eb2bf6e1ebda1c7e288fe90cba70dcaa39fe" first=false agents=true byzantine=false canaries=yes times="4.866s 5.323s 12.686s 16.458s 17.764s 18.704s 19.547s 19.635s 19.718s 21.02s 23.074s 23.439s 23.81s" final=0.5 trash=0.18 erases=0.25 closes=0.2 curates=0.15 tokens=yes searchable=yes
  script 7 apps identity=3748009b0210ca24ed74f19cb2308a537beb89010c30ae76dfd6db9d23b06f19 space=f248a2c7cb01dfe87ac824b35c0df50ecc3d878e2aa3b6c046ca90b32e310cea apps="chat subscription" role=guest others="60b6cc28ad8b08fee17139dfe6d4d23cf373530911e8f69912403f6de8a6ac8a bd60fa12af8114c5694234a3c25859ffa2b941b045e7b436e1f30bd0f00036c0 3d7642f79338ad5599d06eb8467b3e004295d4fce8537809db2ad85e3250a2b8 9d5ce750c8fbebd73ae0a3be2eb7eb2bf6e1ebda1c7e288fe90cba70dcaa39fe e8455425b66aca40955a5747f5a042c3ebd9cc1c7f2fe2035ac2535809173e1e" first=false agents=true byzantine=false canaries=yes times="2.062s 2.124s 3.199s 4.073s 7.331s 7.499s 9.058s 9.981s 10.057s 10.564s 15.164s 16.44s 16.487s 17.407s 18.994s 19.867s 20.803s 22.231s 22.38s 22.489s 23.501s" final=0.5 trash=0.18 erases=0.25 closes=0.2 curates=0.15 tokens=yes searchable=yes
  script 2 session
  script 3 session
  script 4 session
  script 5 session
  script 7 session
  script 8 session
  script 9 session
  script 10 session
  script 12 session
  script 13 session
  script 12 step name=number-1 times=7.004s space=project do=place_space with="{\"acks\":2,\"beacons\":[\"refuge\"]}" reply=any
  script 12 step name=number-2 times=9.638s space=project do=force_checkpoint reply=any
  fault partial-partition 6.736s 8.993s from=2,5,11,13 to=1,3,7,10,12,14
  fault corrupt 842ms 6.416s hosts=3,5-7,9 corrupt=0.16
  fault full-disk 4.912s 18.032s hosts=2-3,9 reclaim=6.017s
