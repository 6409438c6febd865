# A leaf's few small writes wait for a host that was cut off. It must not take its fast link for slow, and hold a file's chunks back until
# the reader gives up (convergence/file-fetch-served).
lgos-sim-plan: 1
seed: 3876395716433768
nodes: 3
device: ""
scenario:
  name: generated
  about: A shrunk run of the generator.
  nodes: 3
  duration: 59.652s
  sample: 29.826s
  network:
    kind: regions
    jitter: 0.36
    loss: 0.01
    congestion: true
    transport: webrtc
    tab_timeout: 3s
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      all: true
      role: owner
      device: laptop
    - name: people
      count: 1
      all: true
      role: member
      device: laptop
      index: true
    - name: people-2
      count: 1
      all: true
      role: member
      device: laptop
      index: true
      leaf: true
  node:
    kernel: 6
    limits:
      snapshot_threshold: 1
      compaction_threshold: 4
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: gone
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      sealed: shared
      retention: 1m0s
plan: |
  calm 59.652s
  end 2m24.83832s
  sample 29.826s
  sample 59.652s
  sample 1m29.478s
  sample 1m59.304s
  script 1 focus identity=8d57a08dc2aaff2f3775216fc5dfaac0f9a7a0a0125d404dbb988f9a45111341 space=5c51962f92b535cfb166da006d1b691e4a38c69a28b6da26abd6e3d1f392b3b6 subjects=chat users="35c00d08e8012082545d88de240187dd6fb5a1b0f0d87948783410b7d9aa208e e4c5219caf80b4f3203f1c883696380b5fbc69cf3356ea128fcb44f6c45b24d1 42ea24ef865b8dcd96b4e97d99dfe89063368d8b4845cc593023418f06023e80" taste=13365554770644190914 role=owner release=6 first=yes device=yes canaries=yes views=28.966s times="300ms 22.865s 33.77s 34.714s 35.315s 44.859s 46.203s 49.589s 49.591s" searchable=yes
  script 3 focus identity=72acccae8e5ead2c6a2beab79a34da83a7a7f4ec78ccc1dd4497ddb645577a25 space=5c51962f92b535cfb166da006d1b691e4a38c69a28b6da26abd6e3d1f392b3b6 subjects=chat users="35c00d08e8012082545d88de240187dd6fb5a1b0f0d87948783410b7d9aa208e e4c5219caf80b4f3203f1c883696380b5fbc69cf3356ea128fcb44f6c45b24d1 42ea24ef865b8dcd96b4e97d99dfe89063368d8b4845cc593023418f06023e80" taste=13365554770644190914 role=member release=6 device=yes canaries=yes views=24.767s times="11.304s 17.576s 29.011s 33.905s 38.859s 39.605s 48.986s 56.441s 57.531s" searchable=yes
  script 2 focus identity=b5dac2f0d9a76f50c0c3255e0f5308b528d75c5ad839a1f7ec1d9d24e42d9011 space=5c51962f92b535cfb166da006d1b691e4a38c69a28b6da26abd6e3d1f392b3b6 subjects=chat users="35c00d08e8012082545d88de240187dd6fb5a1b0f0d87948783410b7d9aa208e e4c5219caf80b4f3203f1c883696380b5fbc69cf3356ea128fcb44f6c45b24d1 42ea24ef865b8dcd96b4e97d99dfe89063368d8b4845cc593023418f06023e80" taste=13365554770644190914 role=member release=6 device=yes canaries=yes views=27.925s times="10.469s 25.373s 28.669s 35.152s 42.173s 43.076s 45.325s 49.59s 49.591s" searchable=yes
  script 1 races identity=8d57a08dc2aaff2f3775216fc5dfaac0f9a7a0a0125d404dbb988f9a45111341 space=5c51962f92b535cfb166da006d1b691e4a38c69a28b6da26abd6e3d1f392b3b6 release=6 within=5ms spare=47.7216s peers="3 2" devices="" times=54.521s same=yes searchable=yes
  script 3 races identity=72acccae8e5ead2c6a2beab79a34da83a7a7f4ec78ccc1dd4497ddb645577a25 space=5c51962f92b535cfb166da006d1b691e4a38c69a28b6da26abd6e3d1f392b3b6 release=6 within=5ms spare=47.7216s peers="2 1" devices="" times="12.264s 15.564s 16.332s 29.457s 31.174s 34.281s" same=yes searchable=yes
  script 2 races identity=b5dac2f0d9a76f50c0c3255e0f5308b528d75c5ad839a1f7ec1d9d24e42d9011 space=5c51962f92b535cfb166da006d1b691e4a38c69a28b6da26abd6e3d1f392b3b6 release=6 within=5ms spare=47.7216s peers="1 3" devices="" times="6.591s 8.36s 17.954s 55.597s" same=yes searchable=yes
  fault partition 33.425s 46.491s from=3 to=1-2
  fault tab-crash 46.827133669s 47.068971208s hosts=3
