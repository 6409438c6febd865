# convergence: keep_file is denied for an erased file in a restored room.
lgos-sim-plan: 1
seed: 2521200045380713
nodes: 8
hosts: 4-8
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with convergence/messenger-requests: host 8 denied request 8589934726 (keep_file), which its state allows: keep_file: file is not in a room that you may read"
  nodes: 8
  duration: 5m19.19s
  sample: 55s
  network:
    kind: regions
    jitter: 0.11
    loss: 0.02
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
      device: fused
    - name: liars
      count: 2
      all: true
      device: laptop
      liar:
        kind: sybil
        of: people
    - name: beacons
      count: 3
      all: true
      beacon: true
  node:
    kernel: 6
    strategy: flood
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: linearizability
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  placements:
    - space: project
      "on":
        - beacons
      beacons: 3
  charters:
    - space: project
      resolver: seniority
      delegation: true
      retention: 15s
plan: |
  calm 5m19.19s
  end 6m52.16475s
  sample 1m13.37s
  sample 1m15.507s
  sample 1m59.803s
  sample 2m34.19s
  sample 3m29.19s
  sample 4m24.19s
  sample 5m19.19s
  sample 6m14.19s
  script 5 collisions identity=67649b6f43d5578181d3a200e26e2a36d20a835f49c41d9a77d9ac79a51337ad space=9bd931eb37a446485ebfef411cf873f16dae24b188b30c20f72664f2e4746227 apps="messenger erasure" users="98a183b387769d9716aff51897597fb0a870d6d51a03ceab48fb94261d310dbd 8a559afc029a6be10b0a86c589dbb78172111cccc52e6970508fcbc92e43df66 d2743dbba359e5836713a115da72f0bababf73a1b913dee4f0939305116869ed" common=13481565145567619849 together="2m32.443s 3m38.901s 3m46.973s 4m31.355s 4m41.154s 5m9.654s" times="4.946s 2m2.675s 2m6.391s 2m23.392s 2m24.323s 5m2.25s 5m9.654s" release=6 final=1
  script 8 collisions identity=14d1635b3fe657c2946b44f3ca4e97e08889f3cc6299c5c4e38e5ca90f1d369d space=9bd931eb37a446485ebfef411cf873f16dae24b188b30c20f72664f2e4746227 apps="messenger erasure" users="98a183b387769d9716aff51897597fb0a870d6d51a03ceab48fb94261d310dbd 8a559afc029a6be10b0a86c589dbb78172111cccc52e6970508fcbc92e43df66 d2743dbba359e5836713a115da72f0bababf73a1b913dee4f0939305116869ed" common=13481565145567619849 together="2m32.443s 3m38.901s 3m46.973s 4m31.355s 4m41.154s 5m9.654s" times="8.853s 10.432s 17.568s 18.164s 2m5.592s 2m17.935s 2m20.681s 2m25.776s 2m31.8s 2m32.443s 2m33.416s 2m51.352s 3m16.887s 3m17.263s 3m30.384s 3m38.901s 3m46.973s 3m54.752s 4m31.355s 4m37.296s 4m41.154s 5m9.654s 5m12.621s 5m12.698s" release=6 final=1
  script 6 graph identity=03843677a68e9cdfbe5e8b9ca73a622addf620e25ec8109746906cb2be1f0600 space=9bd931eb37a446485ebfef411cf873f16dae24b188b30c20f72664f2e4746227 times="14.082s 2m0.439s 3m35.25s 4m36.606s 5m10.027s" drafts=0.38
  script 5 graph identity=67649b6f43d5578181d3a200e26e2a36d20a835f49c41d9a77d9ac79a51337ad space=9bd931eb37a446485ebfef411cf873f16dae24b188b30c20f72664f2e4746227 times="2.55s 2m27.536s 2m38.137s 2m40.521s 4m23.152s 4m25.257s 5m4.594s 5m14.205s" drafts=0.38
  script 8 graph identity=14d1635b3fe657c2946b44f3ca4e97e08889f3cc6299c5c4e38e5ca90f1d369d space=9bd931eb37a446485ebfef411cf873f16dae24b188b30c20f72664f2e4746227 times="12.728s 4m45.888s" drafts=0.38
  script 6 apps identity=03843677a68e9cdfbe5e8b9ca73a622addf620e25ec8109746906cb2be1f0600 space=9bd931eb37a446485ebfef411cf873f16dae24b188b30c20f72664f2e4746227 apps="messenger links" role=owner others="8a559afc029a6be10b0a86c589dbb78172111cccc52e6970508fcbc92e43df66 d2743dbba359e5836713a115da72f0bababf73a1b913dee4f0939305116869ed" first=true agents=false byzantine=false canaries=no times="10.891s 2m3.192s 2m5.252s 2m7.369s 2m9.559s 2m17.401s 2m18.234s 2m18.844s 2m19.232s 2m22.874s 2m26.452s 2m26.561s 2m33.737s 2m36.925s 2m38.862s 3m14.868s 4m53.68s 4m56.506s" final=0.1 trash=0.19 erases=0.18 tokens=yes
  script 8 apps identity=14d1635b3fe657c2946b44f3ca4e97e08889f3cc6299c5c4e38e5ca90f1d369d space=9bd931eb37a446485ebfef411cf873f16dae24b188b30c20f72664f2e4746227 apps="messenger links" role=member others="98a183b387769d9716aff51897597fb0a870d6d51a03ceab48fb94261d310dbd 8a559afc029a6be10b0a86c589dbb78172111cccc52e6970508fcbc92e43df66" first=false agents=false byzantine=false canaries=no times="12.39s 17.968s 2m1.787s 2m4.167s 2m7.579s 2m10.809s 2m21.192s 2m24.661s 2m27.957s 2m30.925s 2m31.535s 2m36.087s 2m44.746s 2m51.274s 2m58.491s" final=0.1 trash=0.19 erases=0.18 tokens=yes
