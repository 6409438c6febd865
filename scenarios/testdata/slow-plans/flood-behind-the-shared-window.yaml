# On fast links, copies wait for the shared window and are dropped when the peer's own arrives. conservation/flood-cost must allow for that.
lgos-sim-plan: 1
seed: 3222011259179244
nodes: 15
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 15
  duration: 30s
  sample: 7.5s
  network:
    kind: lognormal
    jitter: 0.04
    duplicate: 0.05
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
    - name: movers
      count: 2
      all: true
      role: member
      device: laptop
    - name: phones
      count: 2
      all: true
      device: laptop
  work:
    - kind: tasks
      workers:
        - people
        - unlucky
      validators:
        - validators
      requesters:
        - owners
      tasks: 28
      size: 48
      verify:
        - validator
        - spot-check
        - bisection
      steps: 64
      priorities:
        - 9
      deadline: 1m0s
      lease: 3.553s
      cancel: 0.5
      canaries: true
    - kind: collisions
      groups:
        - owners
        - people
      apps:
        - chat
        - media
      operations: 99
      shared:
        - shared
    - kind: turnover
      groups:
        - owners
        - people
      of:
        - movers
      devices:
        - phones
      operations: 119
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - links
        - ingest
      operations: 88
      agents: true
      canaries: true
      trash: 0.14
      tokens: true
  faults:
    - kind: gpu-loss
      groups:
        - unlucky
      begin: 4.693s
      end: 26s
    - kind: offline
      groups:
        - movers
      begin: 5.132s
      end: 10.866s
  node:
    kernel: 6
    fanout: 3
    strategy: flood
    broadcast:
      timeout: 827ms
      unbatched: true
    page: 16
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
  searchable: true
  charters:
    - space: project
      sealed: joined
      retention: 10m0s
plan: |
  calm 30s
  end 2m5.758129525s
  sample 7.5s
  sample 15s
  sample 22.5s
  sample 30s
  sample 37.5s
  sample 45s
  sample 52.5s
  sample 1m0s
  sample 1m7.5s
  sample 1m15s
  sample 1m22.5s
  sample 1m30s
  sample 1m37.5s
  sample 1m45s
  sample 1m52.5s
  sample 2m0s
  script 4 tasks identity=7c8288ba5b46919ab4e90f65438b49b27c087909088a4bbecce29c8e1f4fbc92 space=2dc6f623a485f3681de21bf3cd2c4033c7a71e5575a4536a744120776c67c915 role=worker validator=yes times=1.711s searchable=yes
  script 7 tasks identity=775b27b1ca309a5d7e00944ed896d17aa786ec6e02593d5326990adb9955b54b space=2dc6f623a485f3681de21bf3cd2c4033c7a71e5575a4536a744120776c67c915 role=worker times=2.023s searchable=yes
  script 8 tasks identity=95da684ef8f0a73f6e0c9a8a138487be54d56b56ece02ce2d4c6dd9c0401f295 space=2dc6f623a485f3681de21bf3cd2c4033c7a71e5575a4536a744120776c67c915 role=worker times=1.683s searchable=yes
  script 13 tasks identity=b189d7322bfc71d7969df95d2026aba56704971c9fe09737edbfc874c8cdec14 space=2dc6f623a485f3681de21bf3cd2c4033c7a71e5575a4536a744120776c67c915 role=worker times=2.771s searchable=yes
  script 1 tasks identity=008f8951befda245309994ceb00fa2f5e22a776655ce11ee17bdb4f6b8ba4791 space=2dc6f623a485f3681de21bf3cd2c4033c7a71e5575a4536a744120776c67c915 role=worker times=2.414s searchable=yes
  script 6 tasks identity=7ef26eeb086deb99e6eaba485d53697b5e550cd25706971650e744125785d7c0 space=2dc6f623a485f3681de21bf3cd2c4033c7a71e5575a4536a744120776c67c915 role=worker times=2.376s searchable=yes
  script 10 tasks identity=155633c83ac5341f6d7bee6f60f8034efed3b3da2a920c180883398059baa6e6 space=2dc6f623a485f3681de21bf3cd2c4033c7a71e5575a4536a744120776c67c915 role=worker times=2.081s searchable=yes
  script 12 tasks identity=fb5be029bb8f18e92336ef500327eeb5fb2ba73a66ce38472945e445f95fb942 space=2dc6f623a485f3681de21bf3cd2c4033c7a71e5575a4536a744120776c67c915 role=worker times=2.744s searchable=yes
  script 3 tasks identity=e7fe049a271ca815f78b8230a368fe459fe792df57d77ca30b5c7ece873c3040 space=2dc6f623a485f3681de21bf3cd2c4033c7a71e5575a4536a744120776c67c915 role=requester seed=b3de6bf9b6471209 kernels=pagerank.step size=48 verify="validator spot-check bisection" steps=64 priorities=9 deadline=60000 lease=3553 cancel=0.5 canaries=yes times="6.361s 7.595s 7.77s 7.843s 7.854s 8.517s 9.634s 10.473s 11.86s 12.3s 14.355s 14.458s 15.121s 15.252s 15.267s 15.279s 15.433s 15.739s 17.846s 19.357s 20.919s 21.011s 21.503s 21.611s 23.619s 24.14s 25.097s 25.293s" searchable=yes
  script 3 collisions identity=e7fe049a271ca815f78b8230a368fe459fe792df57d77ca30b5c7ece873c3040 space=2dc6f623a485f3681de21bf3cd2c4033c7a71e5575a4536a744120776c67c915 apps="chat media" users="2e25060d3176d1b68eec335beea655615c38d943fbf88ce0a9c1c83267d0f446 4e9f50e55c3cd5a1c37a5e4f8d934a4fcc5967ba8713bb1ebe0a4080fc081397 4ece078fe56b1abc42f48b729f252a7670867c471725e326aca540e0bb8a514a c4b3f963102d558cbe467691c5c452743a03c5669896bab0d95b162707b323bd 2ab9f4e8309749324d0b2aea73149f00858d426d72da6417397087fd03e267a9 3567f9131beda5e47917db944de5cf7f763657b781ad50971285afd3dab8b5a8" common=6596861208138456615 together="7.826s 12.298s 26.053s 27.014s" times="3.993s 4.992s 7.826s 8.021s 8.049s 9.104s 9.285s 12.298s 13.524s 13.62s 17.131s 17.923s 20.306s 24.579s 25.038s 25.768s 26.053s 26.44s 27.014s" release=6 searchable=yes
  script 7 collisions identity=775b27b1ca309a5d7e00944ed896d17aa786ec6e02593d5326990adb9955b54b space=2dc6f623a485f3681de21bf3cd2c4033c7a71e5575a4536a744120776c67c915 apps="chat media" users="2e25060d3176d1b68eec335beea655615c38d943fbf88ce0a9c1c83267d0f446 4e9f50e55c3cd5a1c37a5e4f8d934a4fcc5967ba8713bb1ebe0a4080fc081397 4ece078fe56b1abc42f48b729f252a7670867c471725e326aca540e0bb8a514a c4b3f963102d558cbe467691c5c452743a03c5669896bab0d95b162707b323bd 2ab9f4e8309749324d0b2aea73149f00858d426d72da6417397087fd03e267a9 3567f9131beda5e47917db944de5cf7f763657b781ad50971285afd3dab8b5a8" common=6596861208138456615 together="7.826s 12.298s 26.053s 27.014s" times="5.917s 6.067s 7.826s 10.057s 12.157s 12.298s 12.997s 15.877s 20.846s 20.952s 21.524s 26.053s 27.014s 29.581s 29.842s" release=6 searchable=yes
  script 8 collisions identity=95da684ef8f0a73f6e0c9a8a138487be54d56b56ece02ce2d4c6dd9c0401f295 space=2dc6f623a485f3681de21bf3cd2c4033c7a71e5575a4536a744120776c67c915 apps="chat media" users="2e25060d3176d1b68eec335beea655615c38d943fbf88ce0a9c1c83267d0f446 4e9f50e55c3cd5a1c37a5e4f8d934a4fcc5967ba8713bb1ebe0a4080fc081397 4ece078fe56b1abc42f48b729f252a7670867c471725e326aca540e0bb8a514a c4b3f963102d558cbe467691c5c452743a03c5669896bab0d95b162707b323bd 2ab9f4e8309749324d0b2aea73149f00858d426d72da6417397087fd03e267a9 3567f9131beda5e47917db944de5cf7f763657b781ad50971285afd3dab8b5a8" common=6596861208138456615 together="7.826s 12.298s 26.053s 27.014s" times="3.408s 3.719s 4.529s 6.346s 7.826s 12.298s 12.572s 12.677s 20.751s 23.842s 26.053s 27.014s 29.373s 29.404s" release=6 searchable=yes
  script 13 collisions identity=b189d7322bfc71d7969df95d2026aba56704971c9fe09737edbfc874c8cdec14 space=2dc6f623a485f3681de21bf3cd2c4033c7a71e5575a4536a744120776c67c915 apps="chat media" users="2e25060d3176d1b68eec335beea655615c38d943fbf88ce0a9c1c83267d0f446 4e9f50e55c3cd5a1c37a5e4f8d934a4fcc5967ba8713bb1ebe0a4080fc081397 4ece078fe56b1abc42f48b729f252a7670867c471725e326aca540e0bb8a514a c4b3f963102d558cbe467691c5c452743a03c5669896bab0d95b162707b323bd 2ab9f4e8309749324d0b2aea73149f00858d426d72da6417397087fd03e267a9 3567f9131beda5e47917db944de5cf7f763657b781ad50971285afd3dab8b5a8" common=6596861208138456615 together="7.826s 12.298s 26.053s 27.014s" times="6.252s 7.192s 7.826s 8.291s 11.997s 12.298s 12.576s 13.4s 19.364s 21.384s 21.643s 24.911s 25.956s 26.053s 27.014s" release=6 searchable=yes
  script 2 collisions identity=ed5ce8176f97481d001513d96637e3f4e6f7bb785c938eef2aec324058a6021a space=2dc6f623a485f3681de21bf3cd2c4033c7a71e5575a4536a744120776c67c915 apps="chat media" users="2e25060d3176d1b68eec335beea655615c38d943fbf88ce0a9c1c83267d0f446 4e9f50e55c3cd5a1c37a5e4f8d934a4fcc5967ba8713bb1ebe0a4080fc081397 4ece078fe56b1abc42f48b729f252a7670867c471725e326aca540e0bb8a514a c4b3f963102d558cbe467691c5c452743a03c5669896bab0d95b162707b323bd 2ab9f4e8309749324d0b2aea73149f00858d426d72da6417397087fd03e267a9 3567f9131beda5e47917db944de5cf7f763657b781ad50971285afd3dab8b5a8" common=6596861208138456615 together="7.826s 12.298s 26.053s 27.014s" times="5.037s 6.498s 6.777s 7.016s 7.826s 9.708s 11.407s 12.298s 15.539s 16.067s 16.887s 18.463s 19.006s 21.216s 24.071s 26.053s 27.014s 29.036s 29.567s" release=6 visitors="e7fe049a271ca815f78b8230a368fe459fe792df57d77ca30b5c7ece873c3040 775b27b1ca309a5d7e00944ed896d17aa786ec6e02593d5326990adb9955b54b 95da684ef8f0a73f6e0c9a8a138487be54d56b56ece02ce2d4c6dd9c0401f295 b189d7322bfc71d7969df95d2026aba56704971c9fe09737edbfc874c8cdec14" searchable=yes
  script 5 collisions identity=8a842558d30ea29cd653598d53652f9eddd64562cb9b310f2f69d7e8bba151cd space=2dc6f623a485f3681de21bf3cd2c4033c7a71e5575a4536a744120776c67c915 apps="chat media" users="2e25060d3176d1b68eec335beea655615c38d943fbf88ce0a9c1c83267d0f446 4e9f50e55c3cd5a1c37a5e4f8d934a4fcc5967ba8713bb1ebe0a4080fc081397 4ece078fe56b1abc42f48b729f252a7670867c471725e326aca540e0bb8a514a c4b3f963102d558cbe467691c5c452743a03c5669896bab0d95b162707b323bd 2ab9f4e8309749324d0b2aea73149f00858d426d72da6417397087fd03e267a9 3567f9131beda5e47917db944de5cf7f763657b781ad50971285afd3dab8b5a8" common=6596861208138456615 together="7.826s 12.298s 26.053s 27.014s" times="7.826s 9.012s 10.729s 10.826s 12.298s 13.738s 14.683s 16.428s 17.264s 19.294s 22.309s 22.492s 24.674s 25.42s 26.053s 27.014s 28.159s" release=6 visitors="e7fe049a271ca815f78b8230a368fe459fe792df57d77ca30b5c7ece873c3040 775b27b1ca309a5d7e00944ed896d17aa786ec6e02593d5326990adb9955b54b 95da684ef8f0a73f6e0c9a8a138487be54d56b56ece02ce2d4c6dd9c0401f295 b189d7322bfc71d7969df95d2026aba56704971c9fe09737edbfc874c8cdec14" searchable=yes
  script 3 turnover identity=e7fe049a271ca815f78b8230a368fe459fe792df57d77ca30b5c7ece873c3040 space=2dc6f623a485f3681de21bf3cd2c4033c7a71e5575a4536a744120776c67c915 role=owner others="4e9f50e55c3cd5a1c37a5e4f8d934a4fcc5967ba8713bb1ebe0a4080fc081397 4ece078fe56b1abc42f48b729f252a7670867c471725e326aca540e0bb8a514a c4b3f963102d558cbe467691c5c452743a03c5669896bab0d95b162707b323bd 7506802b010da2da81003a8956bc03a066bcfcd1f575abfa142c9901d7d0e81d 8d1236dae409213250bc934e25a080a6609cbca73385bf26e014526f6379ab6d" moving="7506802b010da2da81003a8956bc03a066bcfcd1f575abfa142c9901d7d0e81d 8d1236dae409213250bc934e25a080a6609cbca73385bf26e014526f6379ab6d" links="" device=false agents=false tokens=yes times="2.727s 3.756s 4.613s 6.116s 6.372s 12.2s 17.819s 18.292s 20.782s 22.119s 23.21s 24.226s 25.036s 27.123s 27.291s 29.227s" searchable=yes
  script 7 turnover identity=775b27b1ca309a5d7e00944ed896d17aa786ec6e02593d5326990adb9955b54b space=2dc6f623a485f3681de21bf3cd2c4033c7a71e5575a4536a744120776c67c915 role=member others="2e25060d3176d1b68eec335beea655615c38d943fbf88ce0a9c1c83267d0f446 4ece078fe56b1abc42f48b729f252a7670867c471725e326aca540e0bb8a514a c4b3f963102d558cbe467691c5c452743a03c5669896bab0d95b162707b323bd 7506802b010da2da81003a8956bc03a066bcfcd1f575abfa142c9901d7d0e81d 8d1236dae409213250bc934e25a080a6609cbca73385bf26e014526f6379ab6d" moving="7506802b010da2da81003a8956bc03a066bcfcd1f575abfa142c9901d7d0e81d 8d1236dae409213250bc934e25a080a6609cbca73385bf26e014526f6379ab6d" links="" device=false agents=false tokens=yes times="2.67s 3.529s 5.548s 6.518s 11.061s 12.354s 17.823s 18.403s 19.946s 21.171s 24.63s 25.461s 28.015s 28.745s 28.804s" searchable=yes
  script 8 turnover identity=95da684ef8f0a73f6e0c9a8a138487be54d56b56ece02ce2d4c6dd9c0401f295 space=2dc6f623a485f3681de21bf3cd2c4033c7a71e5575a4536a744120776c67c915 role=member others="2e25060d3176d1b68eec335beea655615c38d943fbf88ce0a9c1c83267d0f446 4e9f50e55c3cd5a1c37a5e4f8d934a4fcc5967ba8713bb1ebe0a4080fc081397 c4b3f963102d558cbe467691c5c452743a03c5669896bab0d95b162707b323bd 7506802b010da2da81003a8956bc03a066bcfcd1f575abfa142c9901d7d0e81d 8d1236dae409213250bc934e25a080a6609cbca73385bf26e014526f6379ab6d" moving="7506802b010da2da81003a8956bc03a066bcfcd1f575abfa142c9901d7d0e81d 8d1236dae409213250bc934e25a080a6609cbca73385bf26e014526f6379ab6d" links=fc2160d3378f9a86a6a36c6817b5dd5f4ec4dddc87cfec1d47f31a7f95f83668 device=false agents=false tokens=yes times="2.089s 9.443s 10.556s 11.198s 13.625s 14.313s 16.7s 22.095s 22.939s 23.298s 23.403s 23.511s 23.945s 24.237s 25.448s 25.586s 29.673s" searchable=yes
  script 13 turnover identity=b189d7322bfc71d7969df95d2026aba56704971c9fe09737edbfc874c8cdec14 space=2dc6f623a485f3681de21bf3cd2c4033c7a71e5575a4536a744120776c67c915 role=member others="2e25060d3176d1b68eec335beea655615c38d943fbf88ce0a9c1c83267d0f446 4e9f50e55c3cd5a1c37a5e4f8d934a4fcc5967ba8713bb1ebe0a4080fc081397 4ece078fe56b1abc42f48b729f252a7670867c471725e326aca540e0bb8a514a 7506802b010da2da81003a8956bc03a066bcfcd1f575abfa142c9901d7d0e81d 8d1236dae409213250bc934e25a080a6609cbca73385bf26e014526f6379ab6d" moving="7506802b010da2da81003a8956bc03a066bcfcd1f575abfa142c9901d7d0e81d 8d1236dae409213250bc934e25a080a6609cbca73385bf26e014526f6379ab6d" links="" device=false agents=false tokens=yes times="3.545s 4.821s 8.258s 9.954s 12.646s 14.832s 16.702s 23.169s 23.95s 24.818s 25.367s 25.668s 26.338s 29.25s" searchable=yes
  script 9 turnover identity=3ccdb80b117b0db59c30eb38fea5d5aa255ff1b6990c8bc6661d16d2c3789057 space=2dc6f623a485f3681de21bf3cd2c4033c7a71e5575a4536a744120776c67c915 role=member others="2e25060d3176d1b68eec335beea655615c38d943fbf88ce0a9c1c83267d0f446 4e9f50e55c3cd5a1c37a5e4f8d934a4fcc5967ba8713bb1ebe0a4080fc081397 4ece078fe56b1abc42f48b729f252a7670867c471725e326aca540e0bb8a514a c4b3f963102d558cbe467691c5c452743a03c5669896bab0d95b162707b323bd 8d1236dae409213250bc934e25a080a6609cbca73385bf26e014526f6379ab6d" moving="7506802b010da2da81003a8956bc03a066bcfcd1f575abfa142c9901d7d0e81d 8d1236dae409213250bc934e25a080a6609cbca73385bf26e014526f6379ab6d" links=d5096a89a82fa3e28907a08ed3fe51dfe84138a4874364887afec168b7fc0826 device=false agents=false tokens=yes times="2.633s 4.433s 4.857s 5.332s 5.774s 7.851s 9.252s 12.535s 12.728s 18.238s 19.931s 22.103s 23.83s 24.433s 28.325s" searchable=yes
  script 11 turnover identity=5b9fa651c130505fb9b83f6c70d7b641f3f0acf331a99aa2c5645d4f5dc922be space=2dc6f623a485f3681de21bf3cd2c4033c7a71e5575a4536a744120776c67c915 role=member others="2e25060d3176d1b68eec335beea655615c38d943fbf88ce0a9c1c83267d0f446 4e9f50e55c3cd5a1c37a5e4f8d934a4fcc5967ba8713bb1ebe0a4080fc081397 4ece078fe56b1abc42f48b729f252a7670867c471725e326aca540e0bb8a514a c4b3f963102d558cbe467691c5c452743a03c5669896bab0d95b162707b323bd 7506802b010da2da81003a8956bc03a066bcfcd1f575abfa142c9901d7d0e81d" moving="7506802b010da2da81003a8956bc03a066bcfcd1f575abfa142c9901d7d0e81d 8d1236dae409213250bc934e25a080a6609cbca73385bf26e014526f6379ab6d" links="" device=false agents=false tokens=yes times="7.007s 7.151s 9.864s 15.722s 15.949s 16.152s 16.361s 24.605s 24.988s 26.82s 27.581s 28.855s" searchable=yes
  script 14 turnover identity=0a95e68406786dc7af48f3ddd3771629505ee6eba1a245bab0ea24de6d6acd91 space=2dc6f623a485f3681de21bf3cd2c4033c7a71e5575a4536a744120776c67c915 role="" others="2e25060d3176d1b68eec335beea655615c38d943fbf88ce0a9c1c83267d0f446 4e9f50e55c3cd5a1c37a5e4f8d934a4fcc5967ba8713bb1ebe0a4080fc081397 4ece078fe56b1abc42f48b729f252a7670867c471725e326aca540e0bb8a514a c4b3f963102d558cbe467691c5c452743a03c5669896bab0d95b162707b323bd 7506802b010da2da81003a8956bc03a066bcfcd1f575abfa142c9901d7d0e81d 8d1236dae409213250bc934e25a080a6609cbca73385bf26e014526f6379ab6d" moving="7506802b010da2da81003a8956bc03a066bcfcd1f575abfa142c9901d7d0e81d 8d1236dae409213250bc934e25a080a6609cbca73385bf26e014526f6379ab6d" links=7506802b010da2da81003a8956bc03a066bcfcd1f575abfa142c9901d7d0e81d device=true agents=false tokens=yes times="3.871s 8.686s 11.278s 17.685s 19.245s 19.58s 24.671s 28.931s 29.622s" searchable=yes
  script 15 turnover identity=df4d739ed182dfe188225afa74d58dfb872469aa6c793ccfff2638d8d99aff04 space=2dc6f623a485f3681de21bf3cd2c4033c7a71e5575a4536a744120776c67c915 role="" others="2e25060d3176d1b68eec335beea655615c38d943fbf88ce0a9c1c83267d0f446 4e9f50e55c3cd5a1c37a5e4f8d934a4fcc5967ba8713bb1ebe0a4080fc081397 4ece078fe56b1abc42f48b729f252a7670867c471725e326aca540e0bb8a514a c4b3f963102d558cbe467691c5c452743a03c5669896bab0d95b162707b323bd 7506802b010da2da81003a8956bc03a066bcfcd1f575abfa142c9901d7d0e81d 8d1236dae409213250bc934e25a080a6609cbca73385bf26e014526f6379ab6d" moving="7506802b010da2da81003a8956bc03a066bcfcd1f575abfa142c9901d7d0e81d 8d1236dae409213250bc934e25a080a6609cbca73385bf26e014526f6379ab6d" links="" device=true agents=false tokens=yes times="2.565s 3.635s 5.188s 6.276s 7.65s 9.844s 9.914s 10.55s 11.947s 15.05s 15.18s 15.428s 16.705s 19.736s 21.785s 22.498s 25.138s 25.251s 26.125s 27.246s 29.202s" searchable=yes
  script 3 apps identity=e7fe049a271ca815f78b8230a368fe459fe792df57d77ca30b5c7ece873c3040 space=2dc6f623a485f3681de21bf3cd2c4033c7a71e5575a4536a744120776c67c915 apps="links ingest" role=owner others="4e9f50e55c3cd5a1c37a5e4f8d934a4fcc5967ba8713bb1ebe0a4080fc081397 4ece078fe56b1abc42f48b729f252a7670867c471725e326aca540e0bb8a514a c4b3f963102d558cbe467691c5c452743a03c5669896bab0d95b162707b323bd" first=true agents=true byzantine=false canaries=yes times="6.164s 7.106s 10.187s 11.128s 13.259s 13.488s 15.775s 17.727s 17.865s 18.329s 18.702s 18.858s 23.264s 24.083s 24.157s 25.133s 27.824s 28.569s 29.796s" trash=0.14 tokens=yes searchable=yes
  script 7 apps identity=775b27b1ca309a5d7e00944ed896d17aa786ec6e02593d5326990adb9955b54b space=2dc6f623a485f3681de21bf3cd2c4033c7a71e5575a4536a744120776c67c915 apps="links ingest" role=member others="4ece078fe56b1abc42f48b729f252a7670867c471725e326aca540e0bb8a514a c4b3f963102d558cbe467691c5c452743a03c5669896bab0d95b162707b323bd 2e25060d3176d1b68eec335beea655615c38d943fbf88ce0a9c1c83267d0f446" first=false agents=true byzantine=false canaries=yes times="2.659s 6.626s 9.293s 10.195s 11.519s 11.811s 14.17s 14.224s 17.031s 17.121s 18.098s 18.17s 18.218s 21.088s 21.582s 22.376s 22.418s 23.328s 25.718s 27.327s 28.237s 29.146s" trash=0.14 tokens=yes searchable=yes
  script 8 apps identity=95da684ef8f0a73f6e0c9a8a138487be54d56b56ece02ce2d4c6dd9c0401f295 space=2dc6f623a485f3681de21bf3cd2c4033c7a71e5575a4536a744120776c67c915 apps="links ingest" role=member others="c4b3f963102d558cbe467691c5c452743a03c5669896bab0d95b162707b323bd 2e25060d3176d1b68eec335beea655615c38d943fbf88ce0a9c1c83267d0f446 4e9f50e55c3cd5a1c37a5e4f8d934a4fcc5967ba8713bb1ebe0a4080fc081397" first=false agents=true byzantine=false canaries=yes times="3.579s 4.495s 4.614s 6.284s 6.286s 6.522s 6.646s 7.685s 8.192s 9.123s 10.043s 12.114s 12.259s 12.634s 13.092s 14.083s 17.367s 17.402s 19.071s 21.773s 23.051s 23.277s 25.482s 25.867s 26.277s 27.163s 29.641s" trash=0.14 tokens=yes searchable=yes
  script 13 apps identity=b189d7322bfc71d7969df95d2026aba56704971c9fe09737edbfc874c8cdec14 space=2dc6f623a485f3681de21bf3cd2c4033c7a71e5575a4536a744120776c67c915 apps="links ingest" role=member others="2e25060d3176d1b68eec335beea655615c38d943fbf88ce0a9c1c83267d0f446 4e9f50e55c3cd5a1c37a5e4f8d934a4fcc5967ba8713bb1ebe0a4080fc081397 4ece078fe56b1abc42f48b729f252a7670867c471725e326aca540e0bb8a514a" first=false agents=true byzantine=false canaries=yes times="2.236s 2.563s 3.138s 3.169s 5.425s 5.65s 7.696s 8.466s 9.062s 9.19s 9.375s 12.551s 12.859s 15.756s 17.588s 18.41s 21.668s 22.58s 25.616s 27.728s" trash=0.14 tokens=yes searchable=yes
  fault gpu-loss 4.693s 26s hosts=1,6,10,12
  fault offline 5.132s 10.866s from=9,11 to=1-15
