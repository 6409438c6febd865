lgos-sim-plan: 1
seed: 429488740526270
nodes: 17
device: ""
scenario:
  name: generated
  about: A user types while an earlier edit of a named version waits for its key.
  nodes: 17
  duration: 16s
  sample: 4s
  network:
    kind: fixed
    latency: 139ms
    jitter: 0.38
    loss: 0.01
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
      device: laptop
    - name: unlucky
      count: 4
      all: true
      role: member
      device: laptop
    - name: recalled
      count: 1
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
    - name: temps
      count: 1
      all: true
      role: guest
      device: laptop
    - name: deployed
      count: 3
      kernel: 4
      all: true
      role: member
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
      verify:
        - quorum
      quorum: 3
      priorities:
        - 0
      deadline: 1m0s
      lease: 3s
      canaries: true
    - kind: collisions
      groups:
        - owners
        - people
        - recalled
        - temps
        - deployed
      apps:
        - session
        - learn
        - tasks
      operations: 69
      shared:
        - shared
    - kind: roles
      by:
        - owners
      of:
        - temps
      changes: 12
      revoke: 0.37
      return: 0.67
    - kind: queries
      groups:
        - owners
        - people
        - recalled
        - temps
        - deployed
      operations: 73
    - kind: graph
      groups:
        - owners
        - people
        - recalled
        - temps
        - deployed
      operations: 78
      drafts: 0.47
      canaries: true
  faults:
    - kind: tab-crash
      groups:
        - deployed
      begin: 4s
      end: 16s
      times: 2
      restart:
        least: 50ms
        most: 400ms
    - kind: gpu-loss
      groups:
        - unlucky
      begin: 4.61s
      end: 12.471s
    - kind: newer-disk
      groups:
        - recalled
      begin: 9.488s
      end: 14.939s
    - kind: partition
      share: 0.21
      begin: 10.121s
      end: 14.883s
    - kind: partition
      share: 0.55
      begin: 8.301s
      end: 10.474s
    - kind: torn-step
      groups:
        - deployed
      begin: 1.526s
      end: 13.806s
      restart:
        least: 50ms
        most: 572ms
  node:
    kernel: 5
    fanout: 2
    strategy: gossipsub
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
    - checker: history
      why: a generated scenario need not give it anything to check
  durable_why: in so small a run, one restart of an author can cost most of the replies
  charters:
    - space: project
      sealed: shared
  rollout:
    groups:
      - deployed
    check: 1s
    publish:
      - at: 2.839s
        release: "5"
        percent: 100
      - at: 6.575s
        minimum: 5
        grace: 3.285s
    offline_key: true
plan: |
  calm 16s
  end 1m42.70532s
  sample 4s
  sample 8s
  sample 12s
  sample 16s
  sample 20s
  sample 24s
  sample 28s
  sample 32s
  sample 36s
  sample 40s
  sample 44s
  sample 48s
  sample 52s
  sample 56s
  sample 1m0s
  sample 1m4s
  sample 1m8s
  sample 1m12s
  sample 1m16s
  sample 1m20s
  sample 1m24s
  sample 1m28s
  sample 1m32s
  sample 1m36s
  sample 1m40s
  script 8 tasks identity=ceafdb9f0328f0c3ad02a95650a61e01914ba0da8c8e800a915242b121c382d8 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c role=worker validator=yes times=1.552s
  script 11 tasks identity=94038410fc118ed5f4546f2fd1432c6b06ab8ca4ffad4248d24e1c7ca98d0572 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c role=worker times=2.552s
  script 14 tasks identity=a2a3873d504beb52fd238ca9c182eec22cb188ad56d5a6d6b633aee3bd6ed7e1 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c role=worker times=1.399s
  script 15 tasks identity=5a5300d31532e3f247fb8e519288f07282361d79c07950064ee0545acff2e9e4 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c role=worker times=2.373s
  script 17 tasks identity=a20e1d43e29305a1071341b4ef99bf025adce2cc410e29a39bb8d3edbb8dad7e space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c role=worker times=1.915s
  script 1 tasks identity=c2f14b4f5e49c9a0348d3e4dab1f1efe292e885121282af5724947d75053d8e1 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c role=worker times=2.559s
  script 4 tasks identity=3034982d3a880be2922ce83c6bf867d3617feafceb59b6f0e9053a267dd4a8d3 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c role=worker times=2.336s
  script 5 tasks identity=f3fdf53fdd0c63dac325e87795c4f4ccbd43233098a0a783e420c59c42634823 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c role=worker times=2.137s
  script 10 tasks identity=6e5c8eff870f8a9666ba5effaf9fff17c8fc658a2f36409bf8696f5271ae406d space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c role=worker times=1.425s
  script 2 tasks identity=187b7fb506eb0e972cbef8e7ad7ba9e90332b293be9c7641e782b22b31ab799e space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c role=requester seed=b70d8af1e8d4397d kernels="matmul.f32 prefixsum.u32 histogram.u32 pagerank.u32 chat.classify cosine.topk matmul.i8 bfs.u32 components.u32 pagerank.step" size=16 verify=quorum quorum=3 priorities=0 deadline=60000 lease=3000 canaries=yes times="6.351s 6.581s 6.659s 6.906s 7.133s 7.473s 7.554s 7.788s 8.17s 8.377s 8.391s 8.606s 8.732s 8.873s 9.319s 9.474s 9.78s 9.908s 9.964s 10.276s 10.754s 10.843s 10.938s 11.116s 11.201s 11.681s 11.728s 11.761s"
  script 2 collisions identity=187b7fb506eb0e972cbef8e7ad7ba9e90332b293be9c7641e782b22b31ab799e space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c apps="session learn tasks" users="3a58aa54907e0b0df41f48baad0cfb87760bb76fa76ef18130a857eba3806eda 840520984690a03caebce28d7ca9bb7628ce6d6e112d62e05456a58ee0ca809e 9672a8c91581f063f2406009204386e02154001051c6ba5cd644da9bd5ec3f6f aee400280ecb3720c8a685e9925afb5572cbcebd456d1148ff1c331d8ee6d5b5 be88cfce7e3e3aeef2eba4e0f6b307b04b1f1271ca899f790da378e3f6ef555d 6ba547b18dd2fbb9cc908bc029c1b2556e91fc196ab7dba5abd992ff2d88ace9 6c78b9d74de843bfe174d901a413adf1fb052f16fb15a6f01d9c4c1950eb5dff 3c69329b6ad336cc9a11e03b07c32284717a2fe1936a084c4a72b5e3c69e4040" common=10106796996781726633 together=9.722s times="3.076s 7.764s 9.722s 9.975s 11.027s 12.036s"
  script 11 collisions identity=94038410fc118ed5f4546f2fd1432c6b06ab8ca4ffad4248d24e1c7ca98d0572 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c apps="session learn tasks" users="3a58aa54907e0b0df41f48baad0cfb87760bb76fa76ef18130a857eba3806eda 840520984690a03caebce28d7ca9bb7628ce6d6e112d62e05456a58ee0ca809e 9672a8c91581f063f2406009204386e02154001051c6ba5cd644da9bd5ec3f6f aee400280ecb3720c8a685e9925afb5572cbcebd456d1148ff1c331d8ee6d5b5 be88cfce7e3e3aeef2eba4e0f6b307b04b1f1271ca899f790da378e3f6ef555d 6ba547b18dd2fbb9cc908bc029c1b2556e91fc196ab7dba5abd992ff2d88ace9 6c78b9d74de843bfe174d901a413adf1fb052f16fb15a6f01d9c4c1950eb5dff 3c69329b6ad336cc9a11e03b07c32284717a2fe1936a084c4a72b5e3c69e4040" common=10106796996781726633 together=9.722s times="2.039s 5.799s 6.077s 7.232s 9.722s 15.561s"
  script 14 collisions identity=a2a3873d504beb52fd238ca9c182eec22cb188ad56d5a6d6b633aee3bd6ed7e1 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c apps="session learn tasks" users="3a58aa54907e0b0df41f48baad0cfb87760bb76fa76ef18130a857eba3806eda 840520984690a03caebce28d7ca9bb7628ce6d6e112d62e05456a58ee0ca809e 9672a8c91581f063f2406009204386e02154001051c6ba5cd644da9bd5ec3f6f aee400280ecb3720c8a685e9925afb5572cbcebd456d1148ff1c331d8ee6d5b5 be88cfce7e3e3aeef2eba4e0f6b307b04b1f1271ca899f790da378e3f6ef555d 6ba547b18dd2fbb9cc908bc029c1b2556e91fc196ab7dba5abd992ff2d88ace9 6c78b9d74de843bfe174d901a413adf1fb052f16fb15a6f01d9c4c1950eb5dff 3c69329b6ad336cc9a11e03b07c32284717a2fe1936a084c4a72b5e3c69e4040" common=10106796996781726633 together=9.722s times=9.722s
  script 15 collisions identity=5a5300d31532e3f247fb8e519288f07282361d79c07950064ee0545acff2e9e4 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c apps="session learn tasks" users="3a58aa54907e0b0df41f48baad0cfb87760bb76fa76ef18130a857eba3806eda 840520984690a03caebce28d7ca9bb7628ce6d6e112d62e05456a58ee0ca809e 9672a8c91581f063f2406009204386e02154001051c6ba5cd644da9bd5ec3f6f aee400280ecb3720c8a685e9925afb5572cbcebd456d1148ff1c331d8ee6d5b5 be88cfce7e3e3aeef2eba4e0f6b307b04b1f1271ca899f790da378e3f6ef555d 6ba547b18dd2fbb9cc908bc029c1b2556e91fc196ab7dba5abd992ff2d88ace9 6c78b9d74de843bfe174d901a413adf1fb052f16fb15a6f01d9c4c1950eb5dff 3c69329b6ad336cc9a11e03b07c32284717a2fe1936a084c4a72b5e3c69e4040" common=10106796996781726633 together=9.722s times="5.929s 6.232s 9.722s 14.84s"
  script 17 collisions identity=a20e1d43e29305a1071341b4ef99bf025adce2cc410e29a39bb8d3edbb8dad7e space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c apps="session learn tasks" users="3a58aa54907e0b0df41f48baad0cfb87760bb76fa76ef18130a857eba3806eda 840520984690a03caebce28d7ca9bb7628ce6d6e112d62e05456a58ee0ca809e 9672a8c91581f063f2406009204386e02154001051c6ba5cd644da9bd5ec3f6f aee400280ecb3720c8a685e9925afb5572cbcebd456d1148ff1c331d8ee6d5b5 be88cfce7e3e3aeef2eba4e0f6b307b04b1f1271ca899f790da378e3f6ef555d 6ba547b18dd2fbb9cc908bc029c1b2556e91fc196ab7dba5abd992ff2d88ace9 6c78b9d74de843bfe174d901a413adf1fb052f16fb15a6f01d9c4c1950eb5dff 3c69329b6ad336cc9a11e03b07c32284717a2fe1936a084c4a72b5e3c69e4040" common=10106796996781726633 together=9.722s times="5.426s 6.898s 9.722s 13.928s"
  script 6 collisions identity=c764991960c9e991fe139a5ccb456a03c68e19312e584f8a4819b445b0fcf3d3 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c apps="session learn tasks" users="3a58aa54907e0b0df41f48baad0cfb87760bb76fa76ef18130a857eba3806eda 840520984690a03caebce28d7ca9bb7628ce6d6e112d62e05456a58ee0ca809e 9672a8c91581f063f2406009204386e02154001051c6ba5cd644da9bd5ec3f6f aee400280ecb3720c8a685e9925afb5572cbcebd456d1148ff1c331d8ee6d5b5 be88cfce7e3e3aeef2eba4e0f6b307b04b1f1271ca899f790da378e3f6ef555d 6ba547b18dd2fbb9cc908bc029c1b2556e91fc196ab7dba5abd992ff2d88ace9 6c78b9d74de843bfe174d901a413adf1fb052f16fb15a6f01d9c4c1950eb5dff 3c69329b6ad336cc9a11e03b07c32284717a2fe1936a084c4a72b5e3c69e4040" common=10106796996781726633 together=9.722s times="2.384s 3.169s 7.243s 7.666s 8.739s 9.509s 9.55s 9.722s 10.777s"
  script 7 collisions identity=763e4f84cfb394722bfd32af70c7277b2885fbd056df0e7722a92e1ee82b15e2 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c apps="session learn tasks" users="3a58aa54907e0b0df41f48baad0cfb87760bb76fa76ef18130a857eba3806eda 840520984690a03caebce28d7ca9bb7628ce6d6e112d62e05456a58ee0ca809e 9672a8c91581f063f2406009204386e02154001051c6ba5cd644da9bd5ec3f6f aee400280ecb3720c8a685e9925afb5572cbcebd456d1148ff1c331d8ee6d5b5 be88cfce7e3e3aeef2eba4e0f6b307b04b1f1271ca899f790da378e3f6ef555d 6ba547b18dd2fbb9cc908bc029c1b2556e91fc196ab7dba5abd992ff2d88ace9 6c78b9d74de843bfe174d901a413adf1fb052f16fb15a6f01d9c4c1950eb5dff 3c69329b6ad336cc9a11e03b07c32284717a2fe1936a084c4a72b5e3c69e4040" common=10106796996781726633 together=9.722s times="3.263s 8.357s 9.078s 9.722s 10.764s"
  script 3 collisions identity=58c82972e38e2e233e311dc4cd9def9de6426c02d862efaa9e441cb4d91e38a0 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c apps="session learn tasks" users="3a58aa54907e0b0df41f48baad0cfb87760bb76fa76ef18130a857eba3806eda 840520984690a03caebce28d7ca9bb7628ce6d6e112d62e05456a58ee0ca809e 9672a8c91581f063f2406009204386e02154001051c6ba5cd644da9bd5ec3f6f aee400280ecb3720c8a685e9925afb5572cbcebd456d1148ff1c331d8ee6d5b5 be88cfce7e3e3aeef2eba4e0f6b307b04b1f1271ca899f790da378e3f6ef555d 6ba547b18dd2fbb9cc908bc029c1b2556e91fc196ab7dba5abd992ff2d88ace9 6c78b9d74de843bfe174d901a413adf1fb052f16fb15a6f01d9c4c1950eb5dff 3c69329b6ad336cc9a11e03b07c32284717a2fe1936a084c4a72b5e3c69e4040" common=10106796996781726633 together=9.722s times="9.722s 10.5s 10.655s 12.985s"
  script 12 collisions identity=54b895c976312e0e8e105d669707714c08f1d1662daf41e9c62d476f6995e743 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c apps="session learn tasks" users="3a58aa54907e0b0df41f48baad0cfb87760bb76fa76ef18130a857eba3806eda 840520984690a03caebce28d7ca9bb7628ce6d6e112d62e05456a58ee0ca809e 9672a8c91581f063f2406009204386e02154001051c6ba5cd644da9bd5ec3f6f aee400280ecb3720c8a685e9925afb5572cbcebd456d1148ff1c331d8ee6d5b5 be88cfce7e3e3aeef2eba4e0f6b307b04b1f1271ca899f790da378e3f6ef555d 6ba547b18dd2fbb9cc908bc029c1b2556e91fc196ab7dba5abd992ff2d88ace9 6c78b9d74de843bfe174d901a413adf1fb052f16fb15a6f01d9c4c1950eb5dff 3c69329b6ad336cc9a11e03b07c32284717a2fe1936a084c4a72b5e3c69e4040" common=10106796996781726633 together=9.722s times="4.642s 9.722s 10.854s 12.647s"
  script 16 collisions identity=586b025f9eb984fe55e85d8da1bf91714d01c111a8225bb19053d21fb5999c66 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c apps="session learn tasks" users="3a58aa54907e0b0df41f48baad0cfb87760bb76fa76ef18130a857eba3806eda 840520984690a03caebce28d7ca9bb7628ce6d6e112d62e05456a58ee0ca809e 9672a8c91581f063f2406009204386e02154001051c6ba5cd644da9bd5ec3f6f aee400280ecb3720c8a685e9925afb5572cbcebd456d1148ff1c331d8ee6d5b5 be88cfce7e3e3aeef2eba4e0f6b307b04b1f1271ca899f790da378e3f6ef555d 6ba547b18dd2fbb9cc908bc029c1b2556e91fc196ab7dba5abd992ff2d88ace9 6c78b9d74de843bfe174d901a413adf1fb052f16fb15a6f01d9c4c1950eb5dff 3c69329b6ad336cc9a11e03b07c32284717a2fe1936a084c4a72b5e3c69e4040" common=10106796996781726633 together=9.722s times="2.482s 4.959s 7.963s 9.722s 11.027s 14.394s 15.682s"
  script 9 collisions identity=2cf090c14b02786e2b4747f590fdabab17f04367983c6e446bdda17390a507d1 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c apps="session learn tasks" users="3a58aa54907e0b0df41f48baad0cfb87760bb76fa76ef18130a857eba3806eda 840520984690a03caebce28d7ca9bb7628ce6d6e112d62e05456a58ee0ca809e 9672a8c91581f063f2406009204386e02154001051c6ba5cd644da9bd5ec3f6f aee400280ecb3720c8a685e9925afb5572cbcebd456d1148ff1c331d8ee6d5b5 be88cfce7e3e3aeef2eba4e0f6b307b04b1f1271ca899f790da378e3f6ef555d 6ba547b18dd2fbb9cc908bc029c1b2556e91fc196ab7dba5abd992ff2d88ace9 6c78b9d74de843bfe174d901a413adf1fb052f16fb15a6f01d9c4c1950eb5dff 3c69329b6ad336cc9a11e03b07c32284717a2fe1936a084c4a72b5e3c69e4040" common=10106796996781726633 together=9.722s times="4.226s 6.917s 7.762s 9.722s 11.137s 12.746s 14.475s" visitors="187b7fb506eb0e972cbef8e7ad7ba9e90332b293be9c7641e782b22b31ab799e 94038410fc118ed5f4546f2fd1432c6b06ab8ca4ffad4248d24e1c7ca98d0572 a2a3873d504beb52fd238ca9c182eec22cb188ad56d5a6d6b633aee3bd6ed7e1 5a5300d31532e3f247fb8e519288f07282361d79c07950064ee0545acff2e9e4 a20e1d43e29305a1071341b4ef99bf025adce2cc410e29a39bb8d3edbb8dad7e c764991960c9e991fe139a5ccb456a03c68e19312e584f8a4819b445b0fcf3d3 763e4f84cfb394722bfd32af70c7277b2885fbd056df0e7722a92e1ee82b15e2 58c82972e38e2e233e311dc4cd9def9de6426c02d862efaa9e441cb4d91e38a0"
  script 13 collisions identity=151b1c7af5037dabd68a02e5e17dfc7edb62d2c158c750f0f89118fffd89a428 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c apps="session learn tasks" users="3a58aa54907e0b0df41f48baad0cfb87760bb76fa76ef18130a857eba3806eda 840520984690a03caebce28d7ca9bb7628ce6d6e112d62e05456a58ee0ca809e 9672a8c91581f063f2406009204386e02154001051c6ba5cd644da9bd5ec3f6f aee400280ecb3720c8a685e9925afb5572cbcebd456d1148ff1c331d8ee6d5b5 be88cfce7e3e3aeef2eba4e0f6b307b04b1f1271ca899f790da378e3f6ef555d 6ba547b18dd2fbb9cc908bc029c1b2556e91fc196ab7dba5abd992ff2d88ace9 6c78b9d74de843bfe174d901a413adf1fb052f16fb15a6f01d9c4c1950eb5dff 3c69329b6ad336cc9a11e03b07c32284717a2fe1936a084c4a72b5e3c69e4040" common=10106796996781726633 together=9.722s times="2.026s 8.875s 9.085s 9.115s 9.722s 11.995s 12.035s" visitors="187b7fb506eb0e972cbef8e7ad7ba9e90332b293be9c7641e782b22b31ab799e 94038410fc118ed5f4546f2fd1432c6b06ab8ca4ffad4248d24e1c7ca98d0572 a2a3873d504beb52fd238ca9c182eec22cb188ad56d5a6d6b633aee3bd6ed7e1 5a5300d31532e3f247fb8e519288f07282361d79c07950064ee0545acff2e9e4 a20e1d43e29305a1071341b4ef99bf025adce2cc410e29a39bb8d3edbb8dad7e c764991960c9e991fe139a5ccb456a03c68e19312e584f8a4819b445b0fcf3d3 763e4f84cfb394722bfd32af70c7277b2885fbd056df0e7722a92e1ee82b15e2 58c82972e38e2e233e311dc4cd9def9de6426c02d862efaa9e441cb4d91e38a0"
  script 2 roles identity=187b7fb506eb0e972cbef8e7ad7ba9e90332b293be9c7641e782b22b31ab799e space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c do=grant whom=6c78b9d74de843bfe174d901a413adf1fb052f16fb15a6f01d9c4c1950eb5dff was=guest times=11.121s
  script 2 roles identity=187b7fb506eb0e972cbef8e7ad7ba9e90332b293be9c7641e782b22b31ab799e space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c do=revoke whom=6c78b9d74de843bfe174d901a413adf1fb052f16fb15a6f01d9c4c1950eb5dff was=guest times=4.681s
  script 2 roles identity=187b7fb506eb0e972cbef8e7ad7ba9e90332b293be9c7641e782b22b31ab799e space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c do=grant whom=6c78b9d74de843bfe174d901a413adf1fb052f16fb15a6f01d9c4c1950eb5dff was=guest times=6.297s back=1
  script 2 roles identity=187b7fb506eb0e972cbef8e7ad7ba9e90332b293be9c7641e782b22b31ab799e space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c do=revoke whom=6c78b9d74de843bfe174d901a413adf1fb052f16fb15a6f01d9c4c1950eb5dff was=guest times=4.878s
  script 2 roles identity=187b7fb506eb0e972cbef8e7ad7ba9e90332b293be9c7641e782b22b31ab799e space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c do=grant whom=6c78b9d74de843bfe174d901a413adf1fb052f16fb15a6f01d9c4c1950eb5dff was=guest times=5.334s back=1
  script 2 roles identity=187b7fb506eb0e972cbef8e7ad7ba9e90332b293be9c7641e782b22b31ab799e space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c do=revoke whom=6c78b9d74de843bfe174d901a413adf1fb052f16fb15a6f01d9c4c1950eb5dff was=guest times=12.769s
  script 2 roles identity=187b7fb506eb0e972cbef8e7ad7ba9e90332b293be9c7641e782b22b31ab799e space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c do=grant whom=6c78b9d74de843bfe174d901a413adf1fb052f16fb15a6f01d9c4c1950eb5dff was=guest times=13.797s back=1
  script 2 roles identity=187b7fb506eb0e972cbef8e7ad7ba9e90332b293be9c7641e782b22b31ab799e space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c do=grant whom=6c78b9d74de843bfe174d901a413adf1fb052f16fb15a6f01d9c4c1950eb5dff was=guest times=10.497s
  script 2 roles identity=187b7fb506eb0e972cbef8e7ad7ba9e90332b293be9c7641e782b22b31ab799e space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c do=revoke whom=6c78b9d74de843bfe174d901a413adf1fb052f16fb15a6f01d9c4c1950eb5dff was=guest times=5.958s
  script 2 roles identity=187b7fb506eb0e972cbef8e7ad7ba9e90332b293be9c7641e782b22b31ab799e space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c do=revoke whom=6c78b9d74de843bfe174d901a413adf1fb052f16fb15a6f01d9c4c1950eb5dff was=guest times=13.706s
  script 2 roles identity=187b7fb506eb0e972cbef8e7ad7ba9e90332b293be9c7641e782b22b31ab799e space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c do=grant whom=6c78b9d74de843bfe174d901a413adf1fb052f16fb15a6f01d9c4c1950eb5dff was=guest times=6.168s
  script 2 roles identity=187b7fb506eb0e972cbef8e7ad7ba9e90332b293be9c7641e782b22b31ab799e space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c do=grant whom=6c78b9d74de843bfe174d901a413adf1fb052f16fb15a6f01d9c4c1950eb5dff was=guest times=10.396s
  script 2 roles identity=187b7fb506eb0e972cbef8e7ad7ba9e90332b293be9c7641e782b22b31ab799e space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c do=grant whom=6c78b9d74de843bfe174d901a413adf1fb052f16fb15a6f01d9c4c1950eb5dff was=guest times=11.542s
  script 2 roles identity=187b7fb506eb0e972cbef8e7ad7ba9e90332b293be9c7641e782b22b31ab799e space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c do=grant whom=6c78b9d74de843bfe174d901a413adf1fb052f16fb15a6f01d9c4c1950eb5dff was=guest times=9.176s
  script 2 roles identity=187b7fb506eb0e972cbef8e7ad7ba9e90332b293be9c7641e782b22b31ab799e space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c do=grant whom=6c78b9d74de843bfe174d901a413adf1fb052f16fb15a6f01d9c4c1950eb5dff was=guest times=7.046s
  script 2 queries identity=187b7fb506eb0e972cbef8e7ad7ba9e90332b293be9c7641e782b22b31ab799e space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c times="9.357s 9.736s 11.613s 15.047s"
  script 11 queries identity=94038410fc118ed5f4546f2fd1432c6b06ab8ca4ffad4248d24e1c7ca98d0572 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c times="3.283s 5.599s 8.296s 8.766s 8.892s 10.247s 10.315s 10.467s 10.49s 12.338s 13.437s 14.402s"
  script 14 queries identity=a2a3873d504beb52fd238ca9c182eec22cb188ad56d5a6d6b633aee3bd6ed7e1 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c times="2.9s 3.33s 4.202s 4.34s 4.399s 6.59s 8.516s 10.063s 12.383s 12.506s 13.56s"
  script 15 queries identity=5a5300d31532e3f247fb8e519288f07282361d79c07950064ee0545acff2e9e4 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c times="3.314s 7.084s 9.294s 9.82s 13.2s 15.419s"
  script 17 queries identity=a20e1d43e29305a1071341b4ef99bf025adce2cc410e29a39bb8d3edbb8dad7e space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c times="2.505s 2.71s 4.298s 5.437s 7.161s 7.661s 9.694s 10.08s 12.664s 12.762s 13.612s"
  script 6 queries identity=c764991960c9e991fe139a5ccb456a03c68e19312e584f8a4819b445b0fcf3d3 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c times="2.013s 2.686s 3.046s 7.456s 10.287s 13.618s 14.198s 14.349s"
  script 7 queries identity=763e4f84cfb394722bfd32af70c7277b2885fbd056df0e7722a92e1ee82b15e2 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c times="2.712s 3.544s 5.879s 5.938s 6.796s 7.831s 8.169s 9.145s 11.246s 14.252s 14.866s"
  script 3 queries identity=58c82972e38e2e233e311dc4cd9def9de6426c02d862efaa9e441cb4d91e38a0 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c times="5.858s 12.784s"
  script 12 queries identity=54b895c976312e0e8e105d669707714c08f1d1662daf41e9c62d476f6995e743 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c times="8.639s 8.733s 8.84s 11.752s 14.986s"
  script 16 queries identity=586b025f9eb984fe55e85d8da1bf91714d01c111a8225bb19053d21fb5999c66 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c times="11.011s 11.816s 13.31s"
  script 2 graph identity=187b7fb506eb0e972cbef8e7ad7ba9e90332b293be9c7641e782b22b31ab799e space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c times="2.04s 2.354s 9.421s 9.66s 9.806s 11.382s 11.836s 12.718s 13.023s 15.219s" drafts=0.47 canaries=yes
  script 11 graph identity=94038410fc118ed5f4546f2fd1432c6b06ab8ca4ffad4248d24e1c7ca98d0572 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c times="2.573s 3.036s 4.121s 4.543s 7.85s 10.387s 12.104s 14.123s" drafts=0.47 canaries=yes
  script 14 graph identity=a2a3873d504beb52fd238ca9c182eec22cb188ad56d5a6d6b633aee3bd6ed7e1 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c times="2.818s 7.457s 8.701s 11.241s 12.774s 13.45s 15.225s" drafts=0.47 canaries=yes
  script 15 graph identity=5a5300d31532e3f247fb8e519288f07282361d79c07950064ee0545acff2e9e4 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c times="4.847s 6.147s 6.269s 7.991s 9.391s 15.031s 15.235s" drafts=0.47 canaries=yes
  script 17 graph identity=a20e1d43e29305a1071341b4ef99bf025adce2cc410e29a39bb8d3edbb8dad7e space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c times="4.875s 5.343s 6.914s 7.617s 7.901s 8.113s 9.43s 13.135s 13.295s 15.027s 15.144s 15.617s" drafts=0.47 canaries=yes
  script 6 graph identity=c764991960c9e991fe139a5ccb456a03c68e19312e584f8a4819b445b0fcf3d3 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c times="3.348s 4.386s 15.003s 15.667s 15.738s" drafts=0.47 canaries=yes
  script 7 graph identity=763e4f84cfb394722bfd32af70c7277b2885fbd056df0e7722a92e1ee82b15e2 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c times="3.235s 3.366s 3.475s 6.837s 6.972s 8.695s 10.826s 13.973s 15.726s" drafts=0.47 canaries=yes
  script 3 graph identity=58c82972e38e2e233e311dc4cd9def9de6426c02d862efaa9e441cb4d91e38a0 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c times="2.109s 7.343s 7.918s 8.282s 8.517s 10.47s 10.7s 10.784s" drafts=0.47 canaries=yes
  script 12 graph identity=54b895c976312e0e8e105d669707714c08f1d1662daf41e9c62d476f6995e743 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c times="2.845s 3.536s 4.292s 8.226s 8.855s 14.045s 14.187s 15.629s" drafts=0.47 canaries=yes
  script 16 graph identity=586b025f9eb984fe55e85d8da1bf91714d01c111a8225bb19053d21fb5999c66 space=c409375c086e6ab6babd5b34606a3f57b796ebca04f57333a5580c070a2e565c times="5.636s 6.886s 7.961s 15.141s" drafts=0.47 canaries=yes
  fault tab-crash 4.170669181s 4.248435196s hosts=3
  fault tab-crash 11.540848024s 11.937457831s hosts=3
  fault tab-crash 8.420402881s 8.69861367s hosts=12
  fault tab-crash 10.318415097s 10.580927984s hosts=12
  fault tab-crash 4.644465848s 4.826796361s hosts=16
  fault tab-crash 13.371658948s 13.50741187s hosts=16
  fault gpu-loss 4.61s 12.471s hosts=1,4-5,10
  fault newer-disk 9.488s 14.939s hosts=6
  fault partition 10.121s 14.883s from=5-6,8,12 to=1-4,7,9-11,13-17
  fault partition 8.301s 10.474s from=1-2,5-8,10,12,17 to=3-4,9,11,13-16
  fault torn-step 4.366784428s 10.506784428s hosts=3 restart=67.227281ms
  fault torn-step 5.127837578s 11.267837578s hosts=12 restart=51.073236ms
  fault torn-step 1.814343967s 7.954343967s hosts=16 restart=398.222001ms
