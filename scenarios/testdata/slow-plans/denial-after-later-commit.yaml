# convergence: a write that the disk refused may be denied when a later commit ends.
lgos-sim-plan: 1
seed: 1703113097323683
nodes: 6
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 6
  duration: 10s
  sample: 2.5s
  network:
    kind: regions
    jitter: 0.35
    congestion: true
    transport: webrtc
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
        - learn
        - subscription
      operations: 120
      shared:
        - shared
    - kind: clumsy
      groups:
        - owners
        - people
      operations: 36
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - hub
        - learn
      operations: 136
      deletes: 0.11
      trash: 0.11
      tokens: true
    - kind: races
      groups:
        - owners
        - people
      operations: 20
  faults:
    - kind: full-disk
      groups:
        - people
      begin: 0s
      end: 10s
      room: 76579
      reported: true
    - kind: offline
      groups:
        - people
      begin: 6s
      end: 8.5s
    - kind: tab-crash
      groups:
        - people
      begin: 6.1s
      end: 7s
      restart:
        least: 100ms
  node:
    kernel: 6
    strategy: flood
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
  tail: 10m0s
  durable_why: in so small a run, one restart of an author can cost most of the replies
  charters:
    - space: project
      retention: 10m0s
    - space: lobby
      retention: 10m0s
plan: |
  calm 10s
  end 10m10s
  sample 2.5s
  sample 5s
  sample 7.5s
  sample 10s
  sample 12.5s
  sample 15s
  sample 17.5s
  sample 20s
  sample 22.5s
  sample 25s
  sample 27.5s
  sample 30s
  sample 32.5s
  sample 35s
  sample 37.5s
  sample 40s
  sample 42.5s
  sample 45s
  sample 47.5s
  sample 50s
  sample 52.5s
  sample 55s
  sample 57.5s
  sample 1m0s
  sample 1m2.5s
  sample 1m5s
  sample 1m7.5s
  sample 1m10s
  sample 1m12.5s
  sample 1m15s
  sample 1m17.5s
  sample 1m20s
  sample 1m22.5s
  sample 1m26.5956s
  sample 1m29.0956s
  sample 1m34.0956s
  sample 1m44.0956s
  sample 2m4.0956s
  sample 2m44.0956s
  sample 4m4.0956s
  sample 6m44.0956s
  script 1 collisions identity=37f90719de91cc7b4660fe85be487ca7b6945659866b2df22dfa531428ffdc2a space=f7ed77f7e7735f6340c6937105a174246448f08752beac387c50c9dbc9a2ff83 apps="learn subscription" users="6843e5ecd19797513491f306ceaaaf753d779f4e42e510c48ea88dd1b4162143 a7f14a86bc0731e659754d826374efda72505395c6d88e32fc7946173e5f2d4b e4bbcbd7d04ee2d78e8c7c375103868f54f603a9a15a23a7eb41e2cca98a89e2 eef4b11a0989d52ee4e3b570882b1b2fdf0f7cf7669e5203820b9d61be6c27a1 b8cc3724bfe74c734ab6e760d39b5e89afe387e29222c6f3ea9b7b35a685c686 cd3821ff648caae33b97f19144db1d13f329666b258267ba7ae8d53aa343a9da" common=6602618153578354776 together="4.568s 4.639s 6.88s 9.144s 9.187s" times="2.043s 2.612s 3.123s 3.503s 3.581s 3.819s 3.941s 4.554s 4.568s 4.639s 6.596s 6.88s 7.949s 8.494s 8.608s 8.741s 8.859s 8.896s 8.917s 9.113s 9.144s 9.187s 9.385s" release=6
  script 2 collisions identity=cd6c3cb77a731332f54a5c04f47f4095187d9b21ec9046e12ff76458f0a3ca77 space=f7ed77f7e7735f6340c6937105a174246448f08752beac387c50c9dbc9a2ff83 apps="learn subscription" users="6843e5ecd19797513491f306ceaaaf753d779f4e42e510c48ea88dd1b4162143 a7f14a86bc0731e659754d826374efda72505395c6d88e32fc7946173e5f2d4b e4bbcbd7d04ee2d78e8c7c375103868f54f603a9a15a23a7eb41e2cca98a89e2 eef4b11a0989d52ee4e3b570882b1b2fdf0f7cf7669e5203820b9d61be6c27a1 b8cc3724bfe74c734ab6e760d39b5e89afe387e29222c6f3ea9b7b35a685c686 cd3821ff648caae33b97f19144db1d13f329666b258267ba7ae8d53aa343a9da" common=6602618153578354776 together="4.568s 4.639s 6.88s 9.144s 9.187s" times="2.495s 2.713s 4.568s 4.639s 5.237s 5.665s 5.711s 5.904s 5.906s 5.911s 6.88s 7.308s 8.526s 9.011s 9.144s 9.187s 9.205s" release=6
  script 5 collisions identity=f732afea0206bceb2f9f476d50d81c64f35f89c2e3f94504cf92ec649f1bed58 space=f7ed77f7e7735f6340c6937105a174246448f08752beac387c50c9dbc9a2ff83 apps="learn subscription" users="6843e5ecd19797513491f306ceaaaf753d779f4e42e510c48ea88dd1b4162143 a7f14a86bc0731e659754d826374efda72505395c6d88e32fc7946173e5f2d4b e4bbcbd7d04ee2d78e8c7c375103868f54f603a9a15a23a7eb41e2cca98a89e2 eef4b11a0989d52ee4e3b570882b1b2fdf0f7cf7669e5203820b9d61be6c27a1 b8cc3724bfe74c734ab6e760d39b5e89afe387e29222c6f3ea9b7b35a685c686 cd3821ff648caae33b97f19144db1d13f329666b258267ba7ae8d53aa343a9da" common=6602618153578354776 together="4.568s 4.639s 6.88s 9.144s 9.187s" times="2.363s 2.586s 3.043s 3.161s 4.107s 4.456s 4.568s 4.639s 5.165s 5.197s 5.79s 6.88s 7.79s 8.16s 8.186s 8.278s 8.498s 8.806s 9.144s 9.187s 9.415s" release=6
  script 6 collisions identity=2372dd1f2df034107e7cd364faaa2450511cb6f77300ec28180ecfae8f067af0 space=f7ed77f7e7735f6340c6937105a174246448f08752beac387c50c9dbc9a2ff83 apps="learn subscription" users="6843e5ecd19797513491f306ceaaaf753d779f4e42e510c48ea88dd1b4162143 a7f14a86bc0731e659754d826374efda72505395c6d88e32fc7946173e5f2d4b e4bbcbd7d04ee2d78e8c7c375103868f54f603a9a15a23a7eb41e2cca98a89e2 eef4b11a0989d52ee4e3b570882b1b2fdf0f7cf7669e5203820b9d61be6c27a1 b8cc3724bfe74c734ab6e760d39b5e89afe387e29222c6f3ea9b7b35a685c686 cd3821ff648caae33b97f19144db1d13f329666b258267ba7ae8d53aa343a9da" common=6602618153578354776 together="4.568s 4.639s 6.88s 9.144s 9.187s" times="2.522s 2.995s 3.631s 3.879s 4.568s 4.639s 4.899s 5.243s 6.039s 6.548s 6.783s 6.88s 7.634s 7.791s 8.155s 8.596s 8.68s 8.827s 8.887s 9.144s 9.185s 9.187s 9.88s" release=6
  script 3 collisions identity=4bb679ed28b7d02c1430ebefedb84812a169013b80678bb3ef7f766788ed6c1d space=f7ed77f7e7735f6340c6937105a174246448f08752beac387c50c9dbc9a2ff83 apps="learn subscription" users="6843e5ecd19797513491f306ceaaaf753d779f4e42e510c48ea88dd1b4162143 a7f14a86bc0731e659754d826374efda72505395c6d88e32fc7946173e5f2d4b e4bbcbd7d04ee2d78e8c7c375103868f54f603a9a15a23a7eb41e2cca98a89e2 eef4b11a0989d52ee4e3b570882b1b2fdf0f7cf7669e5203820b9d61be6c27a1 b8cc3724bfe74c734ab6e760d39b5e89afe387e29222c6f3ea9b7b35a685c686 cd3821ff648caae33b97f19144db1d13f329666b258267ba7ae8d53aa343a9da" common=6602618153578354776 together="4.568s 4.639s 6.88s 9.144s 9.187s" times="2.279s 2.355s 2.445s 3.135s 3.277s 3.715s 3.992s 4.278s 4.278s 4.568s 4.575s 4.639s 6.471s 6.88s 8.027s 8.068s 9.144s 9.187s 9.373s 9.762s 9.805s" release=6 visitors="37f90719de91cc7b4660fe85be487ca7b6945659866b2df22dfa531428ffdc2a cd6c3cb77a731332f54a5c04f47f4095187d9b21ec9046e12ff76458f0a3ca77 f732afea0206bceb2f9f476d50d81c64f35f89c2e3f94504cf92ec649f1bed58 2372dd1f2df034107e7cd364faaa2450511cb6f77300ec28180ecfae8f067af0"
  script 4 collisions identity=2abeead7627bd18e5b5a2e6ed2334e875accba6c7c42ad0f00fe4b9f2a280857 space=f7ed77f7e7735f6340c6937105a174246448f08752beac387c50c9dbc9a2ff83 apps="learn subscription" users="6843e5ecd19797513491f306ceaaaf753d779f4e42e510c48ea88dd1b4162143 a7f14a86bc0731e659754d826374efda72505395c6d88e32fc7946173e5f2d4b e4bbcbd7d04ee2d78e8c7c375103868f54f603a9a15a23a7eb41e2cca98a89e2 eef4b11a0989d52ee4e3b570882b1b2fdf0f7cf7669e5203820b9d61be6c27a1 b8cc3724bfe74c734ab6e760d39b5e89afe387e29222c6f3ea9b7b35a685c686 cd3821ff648caae33b97f19144db1d13f329666b258267ba7ae8d53aa343a9da" common=6602618153578354776 together="4.568s 4.639s 6.88s 9.144s 9.187s" times="4.568s 4.639s 5.595s 5.84s 6.283s 6.88s 7.314s 7.388s 8.558s 8.811s 9.144s 9.177s 9.187s 9.464s 9.763s" release=6 visitors="37f90719de91cc7b4660fe85be487ca7b6945659866b2df22dfa531428ffdc2a cd6c3cb77a731332f54a5c04f47f4095187d9b21ec9046e12ff76458f0a3ca77 f732afea0206bceb2f9f476d50d81c64f35f89c2e3f94504cf92ec649f1bed58 2372dd1f2df034107e7cd364faaa2450511cb6f77300ec28180ecfae8f067af0"
  script 1 clumsy identity=37f90719de91cc7b4660fe85be487ca7b6945659866b2df22dfa531428ffdc2a space=a90c9c2587356e454e752b5afdf8fec8b02f32502a816c2c44c0c8bea46d94e4 watches=257 times="3.276s 4.034s 4.201s 4.948s 6.021s 6.979s 7.328s 7.442s 9.323s 9.885s"
  script 2 clumsy identity=cd6c3cb77a731332f54a5c04f47f4095187d9b21ec9046e12ff76458f0a3ca77 space=f7ed77f7e7735f6340c6937105a174246448f08752beac387c50c9dbc9a2ff83 watches=0 times="6.126s 6.136s 7.277s 7.9s 8.565s 9.718s 9.852s"
  script 5 clumsy identity=f732afea0206bceb2f9f476d50d81c64f35f89c2e3f94504cf92ec649f1bed58 space=f7ed77f7e7735f6340c6937105a174246448f08752beac387c50c9dbc9a2ff83 watches=0 times="2.419s 2.448s 2.74s 2.821s 3.384s 5.311s 7.173s 7.964s"
  script 6 clumsy identity=2372dd1f2df034107e7cd364faaa2450511cb6f77300ec28180ecfae8f067af0 space=a90c9c2587356e454e752b5afdf8fec8b02f32502a816c2c44c0c8bea46d94e4 watches=0 times="2.356s 3.32s 3.606s 4.142s 4.715s 4.935s 5.285s 5.481s 5.506s 7.589s 9.683s"
  script 1 apps identity=37f90719de91cc7b4660fe85be487ca7b6945659866b2df22dfa531428ffdc2a space=f7ed77f7e7735f6340c6937105a174246448f08752beac387c50c9dbc9a2ff83 apps="hub learn" role=owner others="a7f14a86bc0731e659754d826374efda72505395c6d88e32fc7946173e5f2d4b e4bbcbd7d04ee2d78e8c7c375103868f54f603a9a15a23a7eb41e2cca98a89e2 eef4b11a0989d52ee4e3b570882b1b2fdf0f7cf7669e5203820b9d61be6c27a1" first=true agents=false byzantine=false canaries=no times="2.136s 2.404s 2.42s 2.712s 2.832s 3.031s 3.153s 3.276s 3.367s 3.937s 3.984s 4.25s 4.551s 4.61s 4.727s 4.802s 4.849s 5.048s 5.352s 5.374s 5.398s 5.622s 6.522s 6.653s 6.892s 6.919s 6.948s 7.465s 7.668s 7.868s 8.058s 8.168s 8.243s 8.491s 8.618s 8.647s 8.648s 8.792s 8.93s 9.115s 9.198s 9.272s 9.434s 9.583s 9.882s 9.91s" deletes=0.11 trash=0.11 tokens=yes
  script 2 apps identity=cd6c3cb77a731332f54a5c04f47f4095187d9b21ec9046e12ff76458f0a3ca77 space=f7ed77f7e7735f6340c6937105a174246448f08752beac387c50c9dbc9a2ff83 apps="hub learn" role=member others="e4bbcbd7d04ee2d78e8c7c375103868f54f603a9a15a23a7eb41e2cca98a89e2 eef4b11a0989d52ee4e3b570882b1b2fdf0f7cf7669e5203820b9d61be6c27a1 6843e5ecd19797513491f306ceaaaf753d779f4e42e510c48ea88dd1b4162143" first=false agents=false byzantine=false canaries=no times="2.552s 2.685s 2.847s 3.18s 3.784s 3.98s 4.038s 4.575s 4.74s 4.966s 5.177s 5.925s 5.945s 6.289s 6.481s 6.549s 6.812s 6.888s 6.927s 7.683s 7.818s 8.124s 8.431s 9.089s 9.187s 9.393s 9.557s 9.952s" deletes=0.11 trash=0.11 tokens=yes
  script 5 apps identity=f732afea0206bceb2f9f476d50d81c64f35f89c2e3f94504cf92ec649f1bed58 space=f7ed77f7e7735f6340c6937105a174246448f08752beac387c50c9dbc9a2ff83 apps="hub learn" role=member others="eef4b11a0989d52ee4e3b570882b1b2fdf0f7cf7669e5203820b9d61be6c27a1 6843e5ecd19797513491f306ceaaaf753d779f4e42e510c48ea88dd1b4162143 a7f14a86bc0731e659754d826374efda72505395c6d88e32fc7946173e5f2d4b" first=false agents=false byzantine=false canaries=no times="2.115s 2.215s 2.278s 2.604s 2.657s 2.704s 3.016s 4s 4.578s 5.581s 5.664s 5.937s 6.353s 6.578s 6.635s 6.718s 6.736s 7.553s 7.66s 7.687s 8.173s 8.189s 8.265s 8.417s 8.468s 8.487s 9.509s 9.67s 9.858s" deletes=0.11 trash=0.11 tokens=yes
  script 6 apps identity=2372dd1f2df034107e7cd364faaa2450511cb6f77300ec28180ecfae8f067af0 space=f7ed77f7e7735f6340c6937105a174246448f08752beac387c50c9dbc9a2ff83 apps="hub learn" role=member others="6843e5ecd19797513491f306ceaaaf753d779f4e42e510c48ea88dd1b4162143 a7f14a86bc0731e659754d826374efda72505395c6d88e32fc7946173e5f2d4b e4bbcbd7d04ee2d78e8c7c375103868f54f603a9a15a23a7eb41e2cca98a89e2" first=false agents=false byzantine=false canaries=no times="2.514s 2.735s 2.767s 3.044s 3.323s 3.803s 4.22s 4.406s 4.81s 4.959s 5.107s 5.285s 5.295s 5.435s 5.895s 6.068s 6.069s 6.266s 6.623s 6.727s 7.03s 7.16s 7.375s 7.491s 7.77s 8.345s 8.494s 8.557s 8.765s 9.283s 9.37s 9.724s 9.865s" deletes=0.11 trash=0.11 tokens=yes
  script 1 races identity=37f90719de91cc7b4660fe85be487ca7b6945659866b2df22dfa531428ffdc2a space=f7ed77f7e7735f6340c6937105a174246448f08752beac387c50c9dbc9a2ff83 release=6 within=5ms spare=8s peers="2 5 6" devices="" times="5.061s 9.086s"
  script 1 races identity=37f90719de91cc7b4660fe85be487ca7b6945659866b2df22dfa531428ffdc2a space=a90c9c2587356e454e752b5afdf8fec8b02f32502a816c2c44c0c8bea46d94e4 release=6 within=5ms spare=8s peers="2 5 6" devices="" times="5.061s 9.086s"
  script 2 races identity=cd6c3cb77a731332f54a5c04f47f4095187d9b21ec9046e12ff76458f0a3ca77 space=f7ed77f7e7735f6340c6937105a174246448f08752beac387c50c9dbc9a2ff83 release=6 within=5ms spare=8s peers="5 6 1" devices="" times="5.929s 8.133s 9.043s"
  script 2 races identity=cd6c3cb77a731332f54a5c04f47f4095187d9b21ec9046e12ff76458f0a3ca77 space=a90c9c2587356e454e752b5afdf8fec8b02f32502a816c2c44c0c8bea46d94e4 release=6 within=5ms spare=8s peers="5 6 1" devices="" times="5.929s 8.133s 9.043s"
  script 5 races identity=f732afea0206bceb2f9f476d50d81c64f35f89c2e3f94504cf92ec649f1bed58 space=f7ed77f7e7735f6340c6937105a174246448f08752beac387c50c9dbc9a2ff83 release=6 within=5ms spare=8s peers="6 1 2" devices="" times="3.529s 3.7s 4.07s 5.244s 7.689s"
  script 5 races identity=f732afea0206bceb2f9f476d50d81c64f35f89c2e3f94504cf92ec649f1bed58 space=a90c9c2587356e454e752b5afdf8fec8b02f32502a816c2c44c0c8bea46d94e4 release=6 within=5ms spare=8s peers="6 1 2" devices="" times="3.529s 3.7s 4.07s 5.244s 7.689s"
  script 6 races identity=2372dd1f2df034107e7cd364faaa2450511cb6f77300ec28180ecfae8f067af0 space=f7ed77f7e7735f6340c6937105a174246448f08752beac387c50c9dbc9a2ff83 release=6 within=5ms spare=8s peers="1 2 5" devices="" times="2.633s 3.28s 3.416s 3.476s 6.289s 6.841s 6.956s 7.031s 7.384s 8.357s"
  script 6 races identity=2372dd1f2df034107e7cd364faaa2450511cb6f77300ec28180ecfae8f067af0 space=a90c9c2587356e454e752b5afdf8fec8b02f32502a816c2c44c0c8bea46d94e4 release=6 within=5ms spare=8s peers="1 2 5" devices="" times="2.633s 3.28s 3.416s 3.476s 6.289s 6.841s 6.956s 7.031s 7.384s 8.357s"
  fault full-disk 0s 10s hosts=2,5-6 room=76579 reported=true
  fault offline 6s 8.5s from=2,5-6 to=1-6
  fault tab-crash 6.154216319s 6.254216319s hosts=2
  fault tab-crash 6.76213002s 6.86213002s hosts=5
  fault tab-crash 6.426804327s 6.526804327s hosts=6
