lgos-sim-plan: 1
seed: 1602429455632423
nodes: 4
device: ""
against:
  build: v0.4
  hosts: 1-2
builds:
  v0.4: 604e0fce0f46dc13d22a72bb00dd516d0c3c9e0b1099fc655f9a2dc244b3f182
scenario:
  name: generated
  about: A Byzantine user writes the same title as a room's member, which is no leak.
  nodes: 4
  duration: 16s
  sample: 4s
  network:
    kind: regions
    bandwidth: true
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
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: rule-breaker
        app: messenger
  work:
    - kind: apps
      groups:
        - owners
        - people
        - liars
      apps:
        - messenger
        - learn
        - invitations
      operations: 186
      trash: 0.25
      closes: 0.2
      tokens: true
    - kind: collisions
      groups:
        - owners
        - people
        - liars
      apps:
        - erasure
        - messenger
      operations: 113
    - kind: history
      groups:
        - owners
        - people
      type: counter
      operations: 33
      keys: 3
    - kind: upgrade
      groups:
        - owners
      at: 7.852s
      retention: 2m0s
    - kind: races
      groups:
        - owners
        - people
        - liars
      operations: 27
  node:
    kernel: 6
    fanout: 2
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
      version: 2
plan: |
  calm 16s
  end 1m36.854s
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
  script 1 apps identity=aeb1bfb2d80b7a080bab7bac5f75e0f8166936d9e4bab3025e8536d6c6072ab9 space=195019b197dd700a1bf23d322c4f3ab32785ff6df2718735b18437ee9c305af8 apps="messenger learn invitations" role=owner others="808211708f17c6f9dfea7936f97afd2924c6d06d469acd48e2bb5e46196664bc d5fce9f4b207c3531eff5cc07920d202b493057685fd5fe01839ec186a97459a 9f66755cde14e0723634e9c9172946125dfd9a1b0230b2175c1eb7bfc5cdecbc" first=true agents=false byzantine=false canaries=no times="2.38s 2.877s 2.999s 3.351s 3.47s 3.656s 3.851s 4.143s 4.143s 4.684s 5.149s 5.761s 6.134s 6.252s 6.85s 7.063s 7.071s 7.137s 7.972s 8.415s 9.378s 9.454s 9.595s 9.943s 10.705s 11.261s 11.312s 11.518s 11.616s 11.724s 11.782s 12.302s 12.359s 12.538s 13.033s 13.079s 13.172s 13.581s 13.619s 13.663s 14.152s 14.36s 15.682s 15.971s" trash=0.25 closes=0.2 tokens=yes searchable=yes
  script 2 apps identity=3bde1be677f30fd3ffb5067e5ed2397e8ad85f0ee17677d6e0f0f7a0edf7d555 space=195019b197dd700a1bf23d322c4f3ab32785ff6df2718735b18437ee9c305af8 apps="messenger learn invitations" role=member others="d5fce9f4b207c3531eff5cc07920d202b493057685fd5fe01839ec186a97459a 9f66755cde14e0723634e9c9172946125dfd9a1b0230b2175c1eb7bfc5cdecbc 482523e619d2638b7f52fad71a726fba965152959b6e941c19886962a78b3221" first=false agents=false byzantine=false canaries=no times="2.009s 2.445s 2.516s 2.602s 2.623s 3.081s 3.1s 3.403s 3.951s 4.265s 4.413s 4.575s 4.897s 5.269s 5.298s 5.304s 5.503s 6.564s 6.598s 6.779s 6.837s 6.971s 7.108s 7.382s 7.525s 7.762s 7.786s 8.05s 9.084s 9.151s 9.494s 9.841s 10.37s 10.466s 10.79s 11.217s 11.333s 12.095s 12.158s 12.636s 12.8s 12.841s 13.232s 13.563s 13.751s 15.801s 15.873s 15.923s 15.959s" trash=0.25 closes=0.2 tokens=yes searchable=yes
  script 4 apps identity=bb804bdeb99387a7566138b1d0f433c47760d51ac0a032e871b3d4baa110bac0 space=195019b197dd700a1bf23d322c4f3ab32785ff6df2718735b18437ee9c305af8 apps="messenger learn invitations" role=member others="9f66755cde14e0723634e9c9172946125dfd9a1b0230b2175c1eb7bfc5cdecbc 482523e619d2638b7f52fad71a726fba965152959b6e941c19886962a78b3221 808211708f17c6f9dfea7936f97afd2924c6d06d469acd48e2bb5e46196664bc" first=false agents=false byzantine=false canaries=no times="2.023s 2.199s 2.213s 2.258s 3.544s 3.646s 3.926s 4.409s 4.737s 5.163s 5.295s 5.433s 5.511s 5.944s 6.812s 6.935s 6.998s 7.582s 7.735s 8.273s 8.32s 8.531s 8.564s 8.651s 8.746s 8.837s 9.85s 9.889s 10.034s 10.242s 11.293s 11.36s 11.73s 12.065s 12.288s 12.641s 13.482s 13.713s 13.954s 14.295s 14.975s 15.088s 15.529s 15.716s" trash=0.25 closes=0.2 tokens=yes searchable=yes
  script 3 apps identity=4221260af845d8857940435146195af0e6d337748042dc9024c82c3eedeec5ab space=195019b197dd700a1bf23d322c4f3ab32785ff6df2718735b18437ee9c305af8 apps="messenger learn invitations" role=member others="482523e619d2638b7f52fad71a726fba965152959b6e941c19886962a78b3221 808211708f17c6f9dfea7936f97afd2924c6d06d469acd48e2bb5e46196664bc d5fce9f4b207c3531eff5cc07920d202b493057685fd5fe01839ec186a97459a" first=false agents=false byzantine=true canaries=no times="2.119s 2.142s 3.131s 3.326s 4.034s 4.078s 4.112s 4.429s 4.44s 4.538s 5.049s 5.145s 5.366s 5.61s 5.776s 6.042s 6.19s 6.243s 6.375s 6.625s 6.815s 7.243s 7.421s 7.704s 8.048s 8.112s 8.113s 8.208s 8.62s 8.685s 8.947s 9.063s 9.112s 9.284s 9.473s 9.512s 9.739s 10.686s 12.544s 12.993s 13.137s 13.22s 13.484s 13.497s 13.669s 13.851s 13.962s 14.611s 14.904s" trash=0.25 closes=0.2 tokens=yes searchable=yes
  script 1 collisions identity=aeb1bfb2d80b7a080bab7bac5f75e0f8166936d9e4bab3025e8536d6c6072ab9 space=195019b197dd700a1bf23d322c4f3ab32785ff6df2718735b18437ee9c305af8 apps="erasure messenger" users="482523e619d2638b7f52fad71a726fba965152959b6e941c19886962a78b3221 808211708f17c6f9dfea7936f97afd2924c6d06d469acd48e2bb5e46196664bc d5fce9f4b207c3531eff5cc07920d202b493057685fd5fe01839ec186a97459a 9f66755cde14e0723634e9c9172946125dfd9a1b0230b2175c1eb7bfc5cdecbc" common=11694681804421215833 together="4.687s 5.795s 7.83s 7.967s 12.346s 14.289s 15.444s" times="4.687s 5.233s 5.406s 5.49s 5.646s 5.795s 6.488s 7.3s 7.567s 7.83s 7.967s 8.097s 8.639s 10.22s 10.276s 10.448s 10.473s 11.137s 11.371s 12.346s 12.521s 12.577s 12.948s 13.173s 13.4s 14.058s 14.172s 14.189s 14.289s 14.63s 15.247s 15.444s" release=6 searchable=yes
  script 2 collisions identity=3bde1be677f30fd3ffb5067e5ed2397e8ad85f0ee17677d6e0f0f7a0edf7d555 space=195019b197dd700a1bf23d322c4f3ab32785ff6df2718735b18437ee9c305af8 apps="erasure messenger" users="482523e619d2638b7f52fad71a726fba965152959b6e941c19886962a78b3221 808211708f17c6f9dfea7936f97afd2924c6d06d469acd48e2bb5e46196664bc d5fce9f4b207c3531eff5cc07920d202b493057685fd5fe01839ec186a97459a 9f66755cde14e0723634e9c9172946125dfd9a1b0230b2175c1eb7bfc5cdecbc" common=11694681804421215833 together="4.687s 5.795s 7.83s 7.967s 12.346s 14.289s 15.444s" times="2.211s 3.453s 3.987s 4.687s 5.725s 5.795s 6.034s 6.04s 7.276s 7.83s 7.967s 8.177s 8.742s 8.996s 10.412s 10.763s 11.998s 12.346s 12.876s 14.233s 14.289s 15.444s 15.818s" release=6 searchable=yes
  script 4 collisions identity=bb804bdeb99387a7566138b1d0f433c47760d51ac0a032e871b3d4baa110bac0 space=195019b197dd700a1bf23d322c4f3ab32785ff6df2718735b18437ee9c305af8 apps="erasure messenger" users="482523e619d2638b7f52fad71a726fba965152959b6e941c19886962a78b3221 808211708f17c6f9dfea7936f97afd2924c6d06d469acd48e2bb5e46196664bc d5fce9f4b207c3531eff5cc07920d202b493057685fd5fe01839ec186a97459a 9f66755cde14e0723634e9c9172946125dfd9a1b0230b2175c1eb7bfc5cdecbc" common=11694681804421215833 together="4.687s 5.795s 7.83s 7.967s 12.346s 14.289s 15.444s" times="2.029s 2.946s 3.51s 4.315s 4.329s 4.687s 5.006s 5.139s 5.275s 5.38s 5.795s 6.018s 7.676s 7.83s 7.967s 8.056s 8.358s 9.313s 10.172s 10.578s 10.784s 12.346s 12.771s 13.1s 13.267s 13.852s 14.289s 14.885s 15.444s 15.696s" release=6 searchable=yes
  script 3 collisions identity=4221260af845d8857940435146195af0e6d337748042dc9024c82c3eedeec5ab space=195019b197dd700a1bf23d322c4f3ab32785ff6df2718735b18437ee9c305af8 apps="erasure messenger" users="482523e619d2638b7f52fad71a726fba965152959b6e941c19886962a78b3221 808211708f17c6f9dfea7936f97afd2924c6d06d469acd48e2bb5e46196664bc d5fce9f4b207c3531eff5cc07920d202b493057685fd5fe01839ec186a97459a 9f66755cde14e0723634e9c9172946125dfd9a1b0230b2175c1eb7bfc5cdecbc" common=11694681804421215833 together="4.687s 5.795s 7.83s 7.967s 12.346s 14.289s 15.444s" times="2.818s 3.174s 3.856s 4.687s 4.9s 4.905s 5.795s 5.975s 6.18s 6.352s 7.21s 7.83s 7.967s 9.428s 9.985s 10.495s 11.601s 12.134s 12.346s 12.476s 13.092s 13.409s 13.673s 14.289s 15.186s 15.444s 15.453s 15.499s" release=6 searchable=yes
  script 1 history identity=aeb1bfb2d80b7a080bab7bac5f75e0f8166936d9e4bab3025e8536d6c6072ab9 space=195019b197dd700a1bf23d322c4f3ab32785ff6df2718735b18437ee9c305af8 type=counter keys=3 reads=0.5 first=1 times="2.531s 4.229s 4.845s 5.607s 6.075s 6.241s 6.49s 8.418s 8.756s 10.535s 12.555s 13.665s 14.603s" creates=yes searchable=yes
  script 2 history identity=3bde1be677f30fd3ffb5067e5ed2397e8ad85f0ee17677d6e0f0f7a0edf7d555 space=195019b197dd700a1bf23d322c4f3ab32785ff6df2718735b18437ee9c305af8 type=counter keys=3 reads=0.5 first=14 times="8.293s 9.639s 12.856s 13.047s 13.054s 13.545s 14.329s 15.525s" searchable=yes
  script 4 history identity=bb804bdeb99387a7566138b1d0f433c47760d51ac0a032e871b3d4baa110bac0 space=195019b197dd700a1bf23d322c4f3ab32785ff6df2718735b18437ee9c305af8 type=counter keys=3 reads=0.5 first=22 times="4.491s 5.885s 6.317s 6.989s 8.849s 9.274s 10.072s 11.054s 11.07s 13.036s 14.076s 14.462s" searchable=yes
  script 1 upgrade identity=aeb1bfb2d80b7a080bab7bac5f75e0f8166936d9e4bab3025e8536d6c6072ab9 space=195019b197dd700a1bf23d322c4f3ab32785ff6df2718735b18437ee9c305af8 times="7.852s 8.852s 9.852s 10.852s 11.852s 12.852s 13.852s 14.852s 15.852s" retention_ms=120000 searchable=yes
  script 1 races identity=aeb1bfb2d80b7a080bab7bac5f75e0f8166936d9e4bab3025e8536d6c6072ab9 space=195019b197dd700a1bf23d322c4f3ab32785ff6df2718735b18437ee9c305af8 release=6 within=5ms spare=12.8s peers="2 4" devices="" times="2.113s 2.884s 4.689s 5.839s 7.861s 10.243s 11.327s 13.885s 14.069s 14.104s 15.879s" searchable=yes
  script 2 races identity=3bde1be677f30fd3ffb5067e5ed2397e8ad85f0ee17677d6e0f0f7a0edf7d555 space=195019b197dd700a1bf23d322c4f3ab32785ff6df2718735b18437ee9c305af8 release=6 within=5ms spare=12.8s peers="4 1" devices="" times="4.098s 9.453s 9.502s 13.306s 13.447s" searchable=yes
  script 4 races identity=bb804bdeb99387a7566138b1d0f433c47760d51ac0a032e871b3d4baa110bac0 space=195019b197dd700a1bf23d322c4f3ab32785ff6df2718735b18437ee9c305af8 release=6 within=5ms spare=12.8s peers="1 2" devices="" times="4.158s 4.557s 6.708s 7.33s 9.162s 9.892s 10.073s 10.343s 11.395s 11.726s 14.859s" searchable=yes
