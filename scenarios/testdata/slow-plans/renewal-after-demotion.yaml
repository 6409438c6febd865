# convergence: a renewal follows the end that a demotion has left of the grant.
lgos-sim-plan: 1
seed: 1025006130358563
nodes: 9
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with convergence/subscription-views: host 4 showed view_plan.subscriptions[0].renew.epoch for request 34359738453, which does not follow from its 171 operations (want 11, got 7) (and 12 more)"
  nodes: 9
  duration: 8s
  sample: 2s
  network:
    kind: regions
    jitter: 0.24
    loss: 0.01
    congestion: true
    transport: webrtc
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
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: liars
      count: 2
      all: true
      device: laptop
      liar:
        kind: eclipser
        of: owners
    - name: devices
      count: 1
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
    strategy: flood
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: agents
      why: shrunk to what makes convergence fail
    - checker: gone
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  charters:
    - space: project
      version: 1
plan: |
  calm 8s
  end 1m34.745s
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
  script 2 collisions identity=6508329cf5675f7eb44d9bd893dde2cc94ec88b74a95cbbbe209826f61c6b08f space=59079bdfbee7044f114fed7357d6a78c6a98921bb4f032eba535d079112b1e2e apps="rights session editor" users="2e7744b26f24f93b9f48190d1d81b7c804b3bc746e94c3fbbb13d3d6139a5c33 61e9d8285e898f53c812abf033b4efab5b2ddfb793b9ef9a1d0c61fbe19e900c 10a086a248562565fd5a62431957b6db2c7685f0130e74335ba9499c4c65640b add460efdf8422a1bebcdcb53937cc73f12303e956568ce1d6673e64d7ecc980 5f48baa7d4ea62a1d23dae4b40eb95a4c733d2beda78ff37a619c183fc751206 e27618ae8b7cc4e99fd6eb98c092ff802292ce7df7fc6c6a4589f9bf4ad6b47a" common=3697152504770710353 together="2.27s 2.314s 3.175s 6.772s" times="2.27s 2.314s 2.686s 3.175s 4.673s 5.406s 5.835s 6.07s 6.4s 6.711s 6.772s 7.274s 7.584s" release=6
  script 4 collisions identity=e620c640f428c70e56d1f25810a42a018e1d4e0c7722cde6039875f84c82d7fa space=59079bdfbee7044f114fed7357d6a78c6a98921bb4f032eba535d079112b1e2e apps="rights session editor" users="2e7744b26f24f93b9f48190d1d81b7c804b3bc746e94c3fbbb13d3d6139a5c33 61e9d8285e898f53c812abf033b4efab5b2ddfb793b9ef9a1d0c61fbe19e900c 10a086a248562565fd5a62431957b6db2c7685f0130e74335ba9499c4c65640b add460efdf8422a1bebcdcb53937cc73f12303e956568ce1d6673e64d7ecc980 5f48baa7d4ea62a1d23dae4b40eb95a4c733d2beda78ff37a619c183fc751206 e27618ae8b7cc4e99fd6eb98c092ff802292ce7df7fc6c6a4589f9bf4ad6b47a" common=3697152504770710353 together="2.27s 2.314s 3.175s 6.772s" times="2.27s 2.314s 2.537s 3.175s 3.86s 4.404s 4.839s 5.976s 6.159s 6.772s 7.003s 7.336s 7.857s" release=6
  script 1 collisions identity=a5fa3b020dc0725027692e87faa8a5ab5794d40a3d8a310fd432706ffd2b7788 space=59079bdfbee7044f114fed7357d6a78c6a98921bb4f032eba535d079112b1e2e apps="rights session editor" users="2e7744b26f24f93b9f48190d1d81b7c804b3bc746e94c3fbbb13d3d6139a5c33 61e9d8285e898f53c812abf033b4efab5b2ddfb793b9ef9a1d0c61fbe19e900c 10a086a248562565fd5a62431957b6db2c7685f0130e74335ba9499c4c65640b add460efdf8422a1bebcdcb53937cc73f12303e956568ce1d6673e64d7ecc980 5f48baa7d4ea62a1d23dae4b40eb95a4c733d2beda78ff37a619c183fc751206 e27618ae8b7cc4e99fd6eb98c092ff802292ce7df7fc6c6a4589f9bf4ad6b47a" common=3697152504770710353 together="2.27s 2.314s 3.175s 6.772s" times="2.27s 2.314s 2.81s 3.175s 3.85s 4.137s 4.766s 5.693s 5.7s 5.872s 6.658s 6.772s 7.024s" release=6
  script 8 collisions identity=28db1ce2a57cd687fa74c93c282f824a771bce979380fa6f832b6348e38d9da1 space=59079bdfbee7044f114fed7357d6a78c6a98921bb4f032eba535d079112b1e2e apps="rights session editor" users="2e7744b26f24f93b9f48190d1d81b7c804b3bc746e94c3fbbb13d3d6139a5c33 61e9d8285e898f53c812abf033b4efab5b2ddfb793b9ef9a1d0c61fbe19e900c 10a086a248562565fd5a62431957b6db2c7685f0130e74335ba9499c4c65640b add460efdf8422a1bebcdcb53937cc73f12303e956568ce1d6673e64d7ecc980 5f48baa7d4ea62a1d23dae4b40eb95a4c733d2beda78ff37a619c183fc751206 e27618ae8b7cc4e99fd6eb98c092ff802292ce7df7fc6c6a4589f9bf4ad6b47a" common=3697152504770710353 together="2.27s 2.314s 3.175s 6.772s" times="2.144s 2.27s 2.314s 2.314s 2.332s 3.175s 3.821s 3.951s 4.074s 5.051s 5.363s 5.479s 5.574s 5.793s 6.202s 6.772s 7.417s" release=6
  script 3 collisions identity=bbad45b261e145696a350c68f3e44e7d201208506a6f2a2ca9ccbf75ba456188 space=59079bdfbee7044f114fed7357d6a78c6a98921bb4f032eba535d079112b1e2e apps="rights session editor" users="2e7744b26f24f93b9f48190d1d81b7c804b3bc746e94c3fbbb13d3d6139a5c33 61e9d8285e898f53c812abf033b4efab5b2ddfb793b9ef9a1d0c61fbe19e900c 10a086a248562565fd5a62431957b6db2c7685f0130e74335ba9499c4c65640b add460efdf8422a1bebcdcb53937cc73f12303e956568ce1d6673e64d7ecc980 5f48baa7d4ea62a1d23dae4b40eb95a4c733d2beda78ff37a619c183fc751206 e27618ae8b7cc4e99fd6eb98c092ff802292ce7df7fc6c6a4589f9bf4ad6b47a" common=3697152504770710353 together="2.27s 2.314s 3.175s 6.772s" times="2.27s 2.314s 2.727s 2.849s 3.055s 3.175s 3.21s 3.679s 3.848s 4.744s 4.965s 5.635s 6.167s 6.546s 6.592s 6.772s 6.979s 7.696s" release=6 visitors="6508329cf5675f7eb44d9bd893dde2cc94ec88b74a95cbbbe209826f61c6b08f e620c640f428c70e56d1f25810a42a018e1d4e0c7722cde6039875f84c82d7fa a5fa3b020dc0725027692e87faa8a5ab5794d40a3d8a310fd432706ffd2b7788 28db1ce2a57cd687fa74c93c282f824a771bce979380fa6f832b6348e38d9da1"
  script 9 collisions identity=d72d27fa1cb79d761eafa386caf41b7473d5e7dd76c0d53fa5284a653b0396a3 space=59079bdfbee7044f114fed7357d6a78c6a98921bb4f032eba535d079112b1e2e apps="rights session editor" users="2e7744b26f24f93b9f48190d1d81b7c804b3bc746e94c3fbbb13d3d6139a5c33 61e9d8285e898f53c812abf033b4efab5b2ddfb793b9ef9a1d0c61fbe19e900c 10a086a248562565fd5a62431957b6db2c7685f0130e74335ba9499c4c65640b add460efdf8422a1bebcdcb53937cc73f12303e956568ce1d6673e64d7ecc980 5f48baa7d4ea62a1d23dae4b40eb95a4c733d2beda78ff37a619c183fc751206 e27618ae8b7cc4e99fd6eb98c092ff802292ce7df7fc6c6a4589f9bf4ad6b47a" common=3697152504770710353 together="2.27s 2.314s 3.175s 6.772s" times="2.27s 2.314s 2.546s 2.56s 2.902s 2.917s 3.114s 3.175s 4.732s 4.894s 5.233s 5.247s 5.319s 5.53s 5.578s 5.82s 6.006s 6.48s 6.772s 7.103s 7.193s 7.553s 7.881s" release=6 visitors="6508329cf5675f7eb44d9bd893dde2cc94ec88b74a95cbbbe209826f61c6b08f e620c640f428c70e56d1f25810a42a018e1d4e0c7722cde6039875f84c82d7fa a5fa3b020dc0725027692e87faa8a5ab5794d40a3d8a310fd432706ffd2b7788 28db1ce2a57cd687fa74c93c282f824a771bce979380fa6f832b6348e38d9da1"
  script 2 apps identity=6508329cf5675f7eb44d9bd893dde2cc94ec88b74a95cbbbe209826f61c6b08f space=59079bdfbee7044f114fed7357d6a78c6a98921bb4f032eba535d079112b1e2e apps="ingest subscription" role=owner others="61e9d8285e898f53c812abf033b4efab5b2ddfb793b9ef9a1d0c61fbe19e900c 10a086a248562565fd5a62431957b6db2c7685f0130e74335ba9499c4c65640b add460efdf8422a1bebcdcb53937cc73f12303e956568ce1d6673e64d7ecc980" first=true agents=true byzantine=false canaries=no times="2.038s 2.33s 3.208s 3.23s 3.343s 3.351s 3.698s 3.834s 4.404s 4.427s 4.64s 4.652s 4.748s 4.857s 4.925s 4.995s 5.224s 5.739s 6.092s 6.173s 6.747s 6.758s 7.107s 7.495s" trash=0.26 closes=0.2 curates=0.15 tokens=yes
  script 4 apps identity=e620c640f428c70e56d1f25810a42a018e1d4e0c7722cde6039875f84c82d7fa space=59079bdfbee7044f114fed7357d6a78c6a98921bb4f032eba535d079112b1e2e apps="ingest subscription" role=owner others="10a086a248562565fd5a62431957b6db2c7685f0130e74335ba9499c4c65640b add460efdf8422a1bebcdcb53937cc73f12303e956568ce1d6673e64d7ecc980 2e7744b26f24f93b9f48190d1d81b7c804b3bc746e94c3fbbb13d3d6139a5c33" first=false agents=true byzantine=false canaries=no times="2.045s 2.179s 2.666s 3.105s 3.125s 3.201s 3.655s 3.715s 3.781s 4.049s 4.138s 4.152s 4.275s 4.561s 4.682s 4.781s 4.787s 5.043s 5.813s 5.867s 5.869s 5.932s 6.242s 6.331s 6.404s 6.609s 6.65s 6.836s 7.344s 7.409s 7.862s 7.964s" trash=0.26 closes=0.2 curates=0.15 tokens=yes
  script 1 apps identity=a5fa3b020dc0725027692e87faa8a5ab5794d40a3d8a310fd432706ffd2b7788 space=59079bdfbee7044f114fed7357d6a78c6a98921bb4f032eba535d079112b1e2e apps="ingest subscription" role=member others="add460efdf8422a1bebcdcb53937cc73f12303e956568ce1d6673e64d7ecc980 2e7744b26f24f93b9f48190d1d81b7c804b3bc746e94c3fbbb13d3d6139a5c33 61e9d8285e898f53c812abf033b4efab5b2ddfb793b9ef9a1d0c61fbe19e900c" first=false agents=true byzantine=false canaries=no times="2.274s 2.666s 3.008s 3.164s 3.303s 3.548s 4.291s 4.337s 4.435s 4.436s 4.701s 4.713s 4.879s 5.214s 5.344s 5.572s 5.61s 5.958s 6.434s 6.554s 6.738s 7.097s 7.459s 7.589s 7.671s 7.889s" trash=0.26 closes=0.2 curates=0.15 tokens=yes
  script 8 apps identity=28db1ce2a57cd687fa74c93c282f824a771bce979380fa6f832b6348e38d9da1 space=59079bdfbee7044f114fed7357d6a78c6a98921bb4f032eba535d079112b1e2e apps="ingest subscription" role=member others="2e7744b26f24f93b9f48190d1d81b7c804b3bc746e94c3fbbb13d3d6139a5c33 61e9d8285e898f53c812abf033b4efab5b2ddfb793b9ef9a1d0c61fbe19e900c 10a086a248562565fd5a62431957b6db2c7685f0130e74335ba9499c4c65640b" first=false agents=true byzantine=false canaries=no times="2.228s 2.251s 2.361s 2.464s 2.922s 3.027s 3.22s 3.415s 3.456s 3.771s 4.12s 4.319s 4.373s 4.445s 4.508s 4.697s 4.826s 5.106s 5.21s 5.521s 5.534s 5.576s 5.608s 5.677s 6.129s 6.395s 6.397s 6.411s 6.857s 6.857s 6.891s 6.925s 7.015s 7.026s 7.078s 7.33s 7.391s 7.736s" trash=0.26 closes=0.2 curates=0.15 tokens=yes
  script 2 upgrade identity=6508329cf5675f7eb44d9bd893dde2cc94ec88b74a95cbbbe209826f61c6b08f space=59079bdfbee7044f114fed7357d6a78c6a98921bb4f032eba535d079112b1e2e times="4.704s 5.704s 6.704s 7.704s" retention_ms=120000
  script 4 upgrade identity=e620c640f428c70e56d1f25810a42a018e1d4e0c7722cde6039875f84c82d7fa space=59079bdfbee7044f114fed7357d6a78c6a98921bb4f032eba535d079112b1e2e times="4.704s 5.704s 6.704s 7.704s" retention_ms=120000
  script 2 races identity=6508329cf5675f7eb44d9bd893dde2cc94ec88b74a95cbbbe209826f61c6b08f space=59079bdfbee7044f114fed7357d6a78c6a98921bb4f032eba535d079112b1e2e release=6 within=5ms spare=6.4s peers="4 1 8" devices=5 times="2.745s 3.026s 3.227s 3.44s 5.431s 6.233s 7.849s 7.99s"
  script 4 races identity=e620c640f428c70e56d1f25810a42a018e1d4e0c7722cde6039875f84c82d7fa space=59079bdfbee7044f114fed7357d6a78c6a98921bb4f032eba535d079112b1e2e release=6 within=5ms spare=6.4s peers="1 8 2" devices=5 times="2.286s 2.97s 5.645s 6.058s 6.414s 7.221s 7.344s 7.705s"
  script 1 races identity=a5fa3b020dc0725027692e87faa8a5ab5794d40a3d8a310fd432706ffd2b7788 space=59079bdfbee7044f114fed7357d6a78c6a98921bb4f032eba535d079112b1e2e release=6 within=5ms spare=6.4s peers="8 2 4" devices=5 times="2.18s 3.563s 3.772s 5.423s 5.619s 6.66s 7.256s 7.719s"
  script 8 races identity=28db1ce2a57cd687fa74c93c282f824a771bce979380fa6f832b6348e38d9da1 space=59079bdfbee7044f114fed7357d6a78c6a98921bb4f032eba535d079112b1e2e release=6 within=5ms spare=6.4s peers="2 4 1" devices=5 times="3.398s 4.548s 4.972s 5.047s 5.551s 7.751s 7.755s"
  script 5 races identity=f586af3443197b0d48b25ec70033036c21c4e47f03eb10c8d19541107a50f0c6 space=59079bdfbee7044f114fed7357d6a78c6a98921bb4f032eba535d079112b1e2e
  fault slow 5.206s 7.663s hosts=2,4 factor=3 extra=227ms bandwidth=256000
