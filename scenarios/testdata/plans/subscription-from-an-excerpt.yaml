# A subscription that began on an excerpt goes on after another user has signed in, and shows what that user may read.
lgos-sim-plan: 1
seed: 910650176938773
nodes: 9
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 9
  duration: 8s
  sample: 2s
  network:
    kind: fixed
    latency: 199ms
    jitter: 0.07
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
      device: phone
      index: true
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: old
      count: 1
      kernel: 4
      later:
        - "6"
        - "4"
        - "6"
      all: true
      role: member
      device: laptop
    - name: devices
      count: 1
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
        - erasure
        - goals
        - editor
      operations: 52
      shared:
        - shared
    - kind: edits
      groups:
        - owners
        - people
      operations: 51
    - kind: apps
      groups:
        - owners
        - people
        - old
      apps:
        - subscription
        - messenger
      operations: 120
      closes: 0.2
      curates: 0.15
      tokens: true
    - kind: races
      groups:
        - owners
        - people
        - old
      operations: 37
      devices:
        - devices
  faults:
    - kind: tab-crash
      groups:
        - old
      begin: 4s
      end: 8s
      times: 3
      restart:
        least: 50ms
        most: 400ms
    - kind: bad-disk
      share: 0.35
      begin: 4.59s
      end: 7.904s
      records: 0.3
      restart:
        least: 50ms
        most: 647ms
    - kind: bad-disk
      share: 0.42
      begin: 4.412s
      end: 7.573s
      records: 0.58
      restart:
        least: 50ms
        most: 654ms
    - kind: tab-crash
      groups:
        - old
      begin: 1.657s
      end: 7.266s
      trigger:
        after: committed
        nth: 4
      times: 1
      restart:
        least: 50ms
        most: 702ms
    - kind: stalled-disk
      groups:
        - old
      begin: 2s
      end: 7.782s
      count: 2
      length: 1.927333333s
    - kind: tab-crash
      groups:
        - people
      begin: 5.333333333s
      end: 8s
      times: 2
      restart:
        least: 50ms
        most: 400ms
  node:
    kernel: 6
    fanout: 2
    strategy: flood
    limits:
      snapshot_threshold: 4
      compaction_threshold: 2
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
      resolver: seniority
      delegation: true
plan: |
  calm 8s
  end 1m25.72125s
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
  script 1 collisions identity=4d6fdd046e26fb573b6995d7c6a06be9b29c229999452ec4a67c26d60231386c space=4295e05f7efee5c649ab59e9151ae919a935491413111e2c641992a5a2ffa1ba apps="erasure goals editor" users="0cef133ba50aa50d90d704beb0b676f0bd4b79f42777de186c9e3bd1ae541151 cb638bd5b7b61d351a416614a98957e4cc8754dcbccfd376a2b3f1622ff52967 9299e38419175c87d1317a6a4ab12ed57c5717bc1f0ca8f7d200195851a25f5c a4136ad5e62a0f396978a857b96e9adc92a408795f94077544704fab8155371c b1de0858fc2acc4694b129afefdcb4cd3402d1597a6209267af9e68c463206a5 a1df32e3e40af51851f673b502c039211673219ed396423ba7f02f7044f50997 593f915054fa40ce407eef1e05f5d6cad4dbd10a8515b3ac0d809cc78d98fa4c cc85e91cfc73f6ef93447b555b5e2cc79fef7e00469020adb0d1e73114a7d848" common=3617236672856526122 together=6.459s times="2.671s 4.416s 5.261s 5.745s 6.015s 6.075s 6.459s" release=6 searchable=yes
  script 8 collisions identity=02a18beb984961028bdca33f52592a721e362c4050244d513c476c2f4741531c space=4295e05f7efee5c649ab59e9151ae919a935491413111e2c641992a5a2ffa1ba apps="erasure goals editor" users="0cef133ba50aa50d90d704beb0b676f0bd4b79f42777de186c9e3bd1ae541151 cb638bd5b7b61d351a416614a98957e4cc8754dcbccfd376a2b3f1622ff52967 9299e38419175c87d1317a6a4ab12ed57c5717bc1f0ca8f7d200195851a25f5c a4136ad5e62a0f396978a857b96e9adc92a408795f94077544704fab8155371c b1de0858fc2acc4694b129afefdcb4cd3402d1597a6209267af9e68c463206a5 a1df32e3e40af51851f673b502c039211673219ed396423ba7f02f7044f50997 593f915054fa40ce407eef1e05f5d6cad4dbd10a8515b3ac0d809cc78d98fa4c cc85e91cfc73f6ef93447b555b5e2cc79fef7e00469020adb0d1e73114a7d848" common=3617236672856526122 together=6.459s times="2.051s 2.126s 3.997s 5.443s 6.459s 6.686s 7.962s" release=6 searchable=yes
  script 4 collisions identity=a3244a62020a635027f6d2ec9e1e78c26b3c840ef27320b07f1837f3e3e01adb space=4295e05f7efee5c649ab59e9151ae919a935491413111e2c641992a5a2ffa1ba apps="erasure goals editor" users="0cef133ba50aa50d90d704beb0b676f0bd4b79f42777de186c9e3bd1ae541151 cb638bd5b7b61d351a416614a98957e4cc8754dcbccfd376a2b3f1622ff52967 9299e38419175c87d1317a6a4ab12ed57c5717bc1f0ca8f7d200195851a25f5c a4136ad5e62a0f396978a857b96e9adc92a408795f94077544704fab8155371c b1de0858fc2acc4694b129afefdcb4cd3402d1597a6209267af9e68c463206a5 a1df32e3e40af51851f673b502c039211673219ed396423ba7f02f7044f50997 593f915054fa40ce407eef1e05f5d6cad4dbd10a8515b3ac0d809cc78d98fa4c cc85e91cfc73f6ef93447b555b5e2cc79fef7e00469020adb0d1e73114a7d848" common=3617236672856526122 together=6.459s times="2.804s 2.838s 5.749s 5.868s 5.914s 6.459s 7.215s" release=6 searchable=yes
  script 6 collisions identity=9dc4de93f44b75fbf33414126b4e2430ad430c4af504b6cde0fc69b24a939958 space=4295e05f7efee5c649ab59e9151ae919a935491413111e2c641992a5a2ffa1ba apps="erasure goals editor" users="0cef133ba50aa50d90d704beb0b676f0bd4b79f42777de186c9e3bd1ae541151 cb638bd5b7b61d351a416614a98957e4cc8754dcbccfd376a2b3f1622ff52967 9299e38419175c87d1317a6a4ab12ed57c5717bc1f0ca8f7d200195851a25f5c a4136ad5e62a0f396978a857b96e9adc92a408795f94077544704fab8155371c b1de0858fc2acc4694b129afefdcb4cd3402d1597a6209267af9e68c463206a5 a1df32e3e40af51851f673b502c039211673219ed396423ba7f02f7044f50997 593f915054fa40ce407eef1e05f5d6cad4dbd10a8515b3ac0d809cc78d98fa4c cc85e91cfc73f6ef93447b555b5e2cc79fef7e00469020adb0d1e73114a7d848" common=3617236672856526122 together=6.459s times="3.703s 3.835s 6.459s" release=6 searchable=yes
  script 7 collisions identity=0521ba02324876a2fac9508e29d17b25da38a32beb47de761cd5863b3ec7071b space=4295e05f7efee5c649ab59e9151ae919a935491413111e2c641992a5a2ffa1ba apps="erasure goals editor" users="0cef133ba50aa50d90d704beb0b676f0bd4b79f42777de186c9e3bd1ae541151 cb638bd5b7b61d351a416614a98957e4cc8754dcbccfd376a2b3f1622ff52967 9299e38419175c87d1317a6a4ab12ed57c5717bc1f0ca8f7d200195851a25f5c a4136ad5e62a0f396978a857b96e9adc92a408795f94077544704fab8155371c b1de0858fc2acc4694b129afefdcb4cd3402d1597a6209267af9e68c463206a5 a1df32e3e40af51851f673b502c039211673219ed396423ba7f02f7044f50997 593f915054fa40ce407eef1e05f5d6cad4dbd10a8515b3ac0d809cc78d98fa4c cc85e91cfc73f6ef93447b555b5e2cc79fef7e00469020adb0d1e73114a7d848" common=3617236672856526122 together=6.459s times="4.694s 5.392s 6.459s 6.885s 7.283s" release=6 searchable=yes
  script 5 collisions identity=d8ebc8d0fcdab64c4773dec5d8dd28e013235298494b50f1cfe5b92564a1ba2a space=4295e05f7efee5c649ab59e9151ae919a935491413111e2c641992a5a2ffa1ba apps="erasure goals editor" users="0cef133ba50aa50d90d704beb0b676f0bd4b79f42777de186c9e3bd1ae541151 cb638bd5b7b61d351a416614a98957e4cc8754dcbccfd376a2b3f1622ff52967 9299e38419175c87d1317a6a4ab12ed57c5717bc1f0ca8f7d200195851a25f5c a4136ad5e62a0f396978a857b96e9adc92a408795f94077544704fab8155371c b1de0858fc2acc4694b129afefdcb4cd3402d1597a6209267af9e68c463206a5 a1df32e3e40af51851f673b502c039211673219ed396423ba7f02f7044f50997 593f915054fa40ce407eef1e05f5d6cad4dbd10a8515b3ac0d809cc78d98fa4c cc85e91cfc73f6ef93447b555b5e2cc79fef7e00469020adb0d1e73114a7d848" common=3617236672856526122 together=6.459s times="4.321s 5.268s 6.337s 6.459s 7.123s" searchable=yes
  script 3 collisions identity=64573936147170b98bf218a1ac0be5a58d1bd6741eddeb1fab6204cd47e78138 space=4295e05f7efee5c649ab59e9151ae919a935491413111e2c641992a5a2ffa1ba apps="erasure goals editor" users="0cef133ba50aa50d90d704beb0b676f0bd4b79f42777de186c9e3bd1ae541151 cb638bd5b7b61d351a416614a98957e4cc8754dcbccfd376a2b3f1622ff52967 9299e38419175c87d1317a6a4ab12ed57c5717bc1f0ca8f7d200195851a25f5c a4136ad5e62a0f396978a857b96e9adc92a408795f94077544704fab8155371c b1de0858fc2acc4694b129afefdcb4cd3402d1597a6209267af9e68c463206a5 a1df32e3e40af51851f673b502c039211673219ed396423ba7f02f7044f50997 593f915054fa40ce407eef1e05f5d6cad4dbd10a8515b3ac0d809cc78d98fa4c cc85e91cfc73f6ef93447b555b5e2cc79fef7e00469020adb0d1e73114a7d848" common=3617236672856526122 together=6.459s times="2.135s 6.459s 7.886s" release=6 visitors="4d6fdd046e26fb573b6995d7c6a06be9b29c229999452ec4a67c26d60231386c 02a18beb984961028bdca33f52592a721e362c4050244d513c476c2f4741531c a3244a62020a635027f6d2ec9e1e78c26b3c840ef27320b07f1837f3e3e01adb 9dc4de93f44b75fbf33414126b4e2430ad430c4af504b6cde0fc69b24a939958 0521ba02324876a2fac9508e29d17b25da38a32beb47de761cd5863b3ec7071b d8ebc8d0fcdab64c4773dec5d8dd28e013235298494b50f1cfe5b92564a1ba2a" searchable=yes
  script 9 collisions identity=2314654b5f0c4808fbba66a852b4d149919855d74c824e91071a51547d7f65ed space=4295e05f7efee5c649ab59e9151ae919a935491413111e2c641992a5a2ffa1ba apps="erasure goals editor" users="0cef133ba50aa50d90d704beb0b676f0bd4b79f42777de186c9e3bd1ae541151 cb638bd5b7b61d351a416614a98957e4cc8754dcbccfd376a2b3f1622ff52967 9299e38419175c87d1317a6a4ab12ed57c5717bc1f0ca8f7d200195851a25f5c a4136ad5e62a0f396978a857b96e9adc92a408795f94077544704fab8155371c b1de0858fc2acc4694b129afefdcb4cd3402d1597a6209267af9e68c463206a5 a1df32e3e40af51851f673b502c039211673219ed396423ba7f02f7044f50997 593f915054fa40ce407eef1e05f5d6cad4dbd10a8515b3ac0d809cc78d98fa4c cc85e91cfc73f6ef93447b555b5e2cc79fef7e00469020adb0d1e73114a7d848" common=3617236672856526122 together=6.459s times="3.18s 4.433s 5.645s 5.688s 6.092s 6.459s 6.766s 6.904s 7.425s 7.92s" release=6 visitors="4d6fdd046e26fb573b6995d7c6a06be9b29c229999452ec4a67c26d60231386c 02a18beb984961028bdca33f52592a721e362c4050244d513c476c2f4741531c a3244a62020a635027f6d2ec9e1e78c26b3c840ef27320b07f1837f3e3e01adb 9dc4de93f44b75fbf33414126b4e2430ad430c4af504b6cde0fc69b24a939958 0521ba02324876a2fac9508e29d17b25da38a32beb47de761cd5863b3ec7071b d8ebc8d0fcdab64c4773dec5d8dd28e013235298494b50f1cfe5b92564a1ba2a" searchable=yes
  script 1 edits identity=4d6fdd046e26fb573b6995d7c6a06be9b29c229999452ec4a67c26d60231386c space=4295e05f7efee5c649ab59e9151ae919a935491413111e2c641992a5a2ffa1ba opens=true moderates=true times="2.581s 2.921s 3.761s 3.761s 3.932s 3.967s 3.967s 4.585s 4.585s 4.772s 7.132s 7.132s 7.248s" searchable=yes
  script 8 edits identity=02a18beb984961028bdca33f52592a721e362c4050244d513c476c2f4741531c space=4295e05f7efee5c649ab59e9151ae919a935491413111e2c641992a5a2ffa1ba opens=false moderates=true times="2.581s 2.581s 2.921s 3.191s 3.191s 3.932s 4.772s 4.895s 6.52s 6.52s 6.52s 7.812s" searchable=yes
  script 4 edits identity=a3244a62020a635027f6d2ec9e1e78c26b3c840ef27320b07f1837f3e3e01adb space=4295e05f7efee5c649ab59e9151ae919a935491413111e2c641992a5a2ffa1ba opens=false moderates=false times="3.191s 3.932s 4.585s 6.52s 7.132s 7.248s 7.812s 7.812s" searchable=yes
  script 6 edits identity=9dc4de93f44b75fbf33414126b4e2430ad430c4af504b6cde0fc69b24a939958 space=4295e05f7efee5c649ab59e9151ae919a935491413111e2c641992a5a2ffa1ba opens=false moderates=false times="2.921s 2.921s 3.191s 3.761s 3.967s 3.967s 4.772s 4.895s 4.895s 7.132s" searchable=yes
  script 7 edits identity=0521ba02324876a2fac9508e29d17b25da38a32beb47de761cd5863b3ec7071b space=4295e05f7efee5c649ab59e9151ae919a935491413111e2c641992a5a2ffa1ba opens=false moderates=false times="2.581s 3.761s 3.932s 4.585s 4.772s 4.895s 7.248s 7.248s" searchable=yes
  script 1 apps identity=4d6fdd046e26fb573b6995d7c6a06be9b29c229999452ec4a67c26d60231386c space=4295e05f7efee5c649ab59e9151ae919a935491413111e2c641992a5a2ffa1ba apps="subscription messenger" role=owner others="cb638bd5b7b61d351a416614a98957e4cc8754dcbccfd376a2b3f1622ff52967 9299e38419175c87d1317a6a4ab12ed57c5717bc1f0ca8f7d200195851a25f5c a4136ad5e62a0f396978a857b96e9adc92a408795f94077544704fab8155371c b1de0858fc2acc4694b129afefdcb4cd3402d1597a6209267af9e68c463206a5 a1df32e3e40af51851f673b502c039211673219ed396423ba7f02f7044f50997" first=true agents=false byzantine=false canaries=no times="2.248s 2.415s 2.525s 2.879s 3.141s 3.211s 3.625s 3.797s 3.878s 4.111s 4.181s 4.222s 4.435s 4.756s 4.928s 5.036s 5.042s 6.088s 6.193s 6.414s 6.807s 6.959s 7.684s 7.75s" closes=0.2 curates=0.15 tokens=yes searchable=yes
  script 8 apps identity=02a18beb984961028bdca33f52592a721e362c4050244d513c476c2f4741531c space=4295e05f7efee5c649ab59e9151ae919a935491413111e2c641992a5a2ffa1ba apps="subscription messenger" role=owner others="9299e38419175c87d1317a6a4ab12ed57c5717bc1f0ca8f7d200195851a25f5c a4136ad5e62a0f396978a857b96e9adc92a408795f94077544704fab8155371c b1de0858fc2acc4694b129afefdcb4cd3402d1597a6209267af9e68c463206a5 a1df32e3e40af51851f673b502c039211673219ed396423ba7f02f7044f50997 0cef133ba50aa50d90d704beb0b676f0bd4b79f42777de186c9e3bd1ae541151" first=false agents=false byzantine=false canaries=no times="2.768s 2.89s 2.964s 3.123s 3.419s 3.504s 4.25s 4.266s 5.003s 5.269s 5.38s 6.214s 6.51s 6.615s 7.061s 7.489s 7.586s" closes=0.2 curates=0.15 tokens=yes searchable=yes
  script 4 apps identity=a3244a62020a635027f6d2ec9e1e78c26b3c840ef27320b07f1837f3e3e01adb space=4295e05f7efee5c649ab59e9151ae919a935491413111e2c641992a5a2ffa1ba apps="subscription messenger" role=member others="a4136ad5e62a0f396978a857b96e9adc92a408795f94077544704fab8155371c b1de0858fc2acc4694b129afefdcb4cd3402d1597a6209267af9e68c463206a5 a1df32e3e40af51851f673b502c039211673219ed396423ba7f02f7044f50997 0cef133ba50aa50d90d704beb0b676f0bd4b79f42777de186c9e3bd1ae541151 cb638bd5b7b61d351a416614a98957e4cc8754dcbccfd376a2b3f1622ff52967" first=false agents=false byzantine=false canaries=no times="2.232s 2.278s 2.387s 2.638s 2.638s 2.708s 2.896s 2.985s 3.125s 4.21s 4.401s 4.684s 4.985s 5.731s 5.831s 6.206s 6.333s 6.722s 6.949s 7.196s 7.247s 7.323s 7.859s" closes=0.2 curates=0.15 tokens=yes searchable=yes
  script 6 apps identity=9dc4de93f44b75fbf33414126b4e2430ad430c4af504b6cde0fc69b24a939958 space=4295e05f7efee5c649ab59e9151ae919a935491413111e2c641992a5a2ffa1ba apps="subscription messenger" role=member others="b1de0858fc2acc4694b129afefdcb4cd3402d1597a6209267af9e68c463206a5 a1df32e3e40af51851f673b502c039211673219ed396423ba7f02f7044f50997 0cef133ba50aa50d90d704beb0b676f0bd4b79f42777de186c9e3bd1ae541151 cb638bd5b7b61d351a416614a98957e4cc8754dcbccfd376a2b3f1622ff52967 9299e38419175c87d1317a6a4ab12ed57c5717bc1f0ca8f7d200195851a25f5c" first=false agents=false byzantine=false canaries=no times="2.301s 2.398s 2.607s 2.956s 3.387s 3.673s 3.841s 4.041s 4.443s 4.743s 5.264s 5.464s 5.662s 5.75s 6.405s 6.473s 6.659s 7.189s 7.28s 7.467s 7.635s 7.834s 7.949s 7.99s" closes=0.2 curates=0.15 tokens=yes searchable=yes
  script 7 apps identity=0521ba02324876a2fac9508e29d17b25da38a32beb47de761cd5863b3ec7071b space=4295e05f7efee5c649ab59e9151ae919a935491413111e2c641992a5a2ffa1ba apps="subscription messenger" role=member others="a1df32e3e40af51851f673b502c039211673219ed396423ba7f02f7044f50997 0cef133ba50aa50d90d704beb0b676f0bd4b79f42777de186c9e3bd1ae541151 cb638bd5b7b61d351a416614a98957e4cc8754dcbccfd376a2b3f1622ff52967 9299e38419175c87d1317a6a4ab12ed57c5717bc1f0ca8f7d200195851a25f5c a4136ad5e62a0f396978a857b96e9adc92a408795f94077544704fab8155371c" first=false agents=false byzantine=false canaries=no times="2.191s 2.307s 2.938s 3.244s 3.549s 3.723s 4.455s 4.668s 4.674s 4.701s 5.729s 6.316s 7.426s 7.76s 7.895s" closes=0.2 curates=0.15 tokens=yes searchable=yes
  script 5 apps identity=d8ebc8d0fcdab64c4773dec5d8dd28e013235298494b50f1cfe5b92564a1ba2a space=4295e05f7efee5c649ab59e9151ae919a935491413111e2c641992a5a2ffa1ba apps="subscription messenger" role=member others="0cef133ba50aa50d90d704beb0b676f0bd4b79f42777de186c9e3bd1ae541151 cb638bd5b7b61d351a416614a98957e4cc8754dcbccfd376a2b3f1622ff52967 9299e38419175c87d1317a6a4ab12ed57c5717bc1f0ca8f7d200195851a25f5c a4136ad5e62a0f396978a857b96e9adc92a408795f94077544704fab8155371c b1de0858fc2acc4694b129afefdcb4cd3402d1597a6209267af9e68c463206a5" first=false agents=false byzantine=false canaries=no times="2.067s 2.101s 2.533s 3.197s 3.367s 3.455s 3.668s 3.795s 4.231s 4.898s 5.245s 5.284s 6.154s 6.305s 6.784s 7.559s 7.997s" tokens=yes searchable=yes
  script 1 races identity=4d6fdd046e26fb573b6995d7c6a06be9b29c229999452ec4a67c26d60231386c space=4295e05f7efee5c649ab59e9151ae919a935491413111e2c641992a5a2ffa1ba release=6 within=5ms spare=6.4s peers="8 4 6 7 5" devices=2 times="3.543s 4.302s 4.964s 5.013s 5.148s 5.296s 6.724s 7.086s 7.91s" searchable=yes
  script 8 races identity=02a18beb984961028bdca33f52592a721e362c4050244d513c476c2f4741531c space=4295e05f7efee5c649ab59e9151ae919a935491413111e2c641992a5a2ffa1ba release=6 within=5ms spare=6.4s peers="4 6 7 5 1" devices=2 times="2.135s 3.521s 3.767s 5.25s 5.844s 7.14s 7.724s" searchable=yes
  script 4 races identity=a3244a62020a635027f6d2ec9e1e78c26b3c840ef27320b07f1837f3e3e01adb space=4295e05f7efee5c649ab59e9151ae919a935491413111e2c641992a5a2ffa1ba release=6 within=5ms spare=6.4s peers="6 7 5 1 8" devices=2 times="2.058s 3.241s 4.448s 5.876s 6.823s" searchable=yes
  script 6 races identity=9dc4de93f44b75fbf33414126b4e2430ad430c4af504b6cde0fc69b24a939958 space=4295e05f7efee5c649ab59e9151ae919a935491413111e2c641992a5a2ffa1ba release=6 within=5ms spare=6.4s peers="7 5 1 8 4" devices=2 times="3.986s 5.786s 6.522s 6.58s 7.458s" searchable=yes
  script 7 races identity=0521ba02324876a2fac9508e29d17b25da38a32beb47de761cd5863b3ec7071b space=4295e05f7efee5c649ab59e9151ae919a935491413111e2c641992a5a2ffa1ba release=6 within=5ms spare=6.4s peers="5 1 8 4 6" devices=2 times="2.682s 3.534s 3.722s 5.039s 5.315s 6.271s" searchable=yes
  script 5 races identity=d8ebc8d0fcdab64c4773dec5d8dd28e013235298494b50f1cfe5b92564a1ba2a space=4295e05f7efee5c649ab59e9151ae919a935491413111e2c641992a5a2ffa1ba release=4 within=5ms spare=6.4s peers="1 8 4 6 7" devices=2 times="4.846s 5.148s 5.757s 7.254s 7.281s" searchable=yes
  script 2 races identity=411cb8d3066acce27ad60db127bc57dc11d586658b207472a7b68da614976e16 space=4295e05f7efee5c649ab59e9151ae919a935491413111e2c641992a5a2ffa1ba searchable=yes
  fault tab-crash 4.380165545s 4.572593842s hosts=5
  fault tab-crash 5.647538096s 5.81711329s hosts=5
  fault tab-crash 7.474681379s 7.809614545s hosts=5
  fault bad-disk 5.12997191s 5.530790895s hosts=3 records=0.3
  fault bad-disk 5.895564856s 6.534210343s hosts=7 records=0.3
  fault bad-disk 5.7452633s 6.103542668s hosts=9 records=0.3
  fault bad-disk 4.512954386s 4.721724319s hosts=1 records=0.58
  fault bad-disk 5.172480518s 5.350991546s hosts=2 records=0.58
  fault bad-disk 6.256250548s 6.65250579s hosts=6 records=0.58
  fault bad-disk 6.190898413s 6.30297651s hosts=9 records=0.58
  fault tab-crash 1.657s 7.266s hosts=5 after committed nth=4 on=5 for=223.193155ms
  fault stalled-disk 2.650525335s 4.577858668s hosts=5
  fault stalled-disk 5.401805675s 7.329139008s hosts=5
  fault tab-crash 5.365849909s 5.692207323s hosts=4
  fault tab-crash 6.899619796s 7.162118444s hosts=4
  fault tab-crash 5.642116229s 5.737062922s hosts=6
  fault tab-crash 7.536507531s 7.888096514s hosts=6
  fault tab-crash 5.657355046s 5.893774202s hosts=7
  fault tab-crash 6.721586789s 7.111361037s hosts=7
