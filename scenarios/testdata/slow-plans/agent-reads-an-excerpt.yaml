# agents: a hint must name all its sources while its host shows an excerpt.
lgos-sim-plan: 1
seed: 4247143602637813
nodes: 4
hosts: 1-2,4
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with agents/names-sources: host 2 signed operation 88844f8449dc (post_hint) for an agent that it had shown the text of element 64cfb6a8666b, which is not among its sources (and 20 more)"
  nodes: 4
  duration: 8s
  sample: 2s
  network:
    kind: regions
    bandwidth: true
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
      device: phone
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes agents fail
    - checker: agents
      why: shrunk to what makes agents fail
    - checker: gone
      why: shrunk to what makes agents fail
  durable_why: the plan was shrunk for another failure
  charters:
    - space: project
      retention: 2m0s
plan: |
  calm 8s
  end 1m25.854s
  script 2 apps identity=766ad84499de1f8392654fe013c59f2359b9385cfa00940b775b0c0eb322b1df space=54ecc17b2c884dbecc213eb29db34b216a6b5d67b6c058eee94f789a57217835 apps="links chat" role=owner others="d53dfaf7e73155e53e9e09265330b36a44754b3e9a19833d1bfecc0f2c844e6d 476d0162c5607377a3844292f217baf96d42a0a3d991faf0b03c32d18e124a3d dc20d7861275b2425f89216a2a97e561faa6c07c3de0a9c6007b247d21aa9b3e" first=true agents=true byzantine=false canaries=no times="2.53s 2.82s 2.9s 3.494s 3.772s 3.882s 4.065s 4.145s 4.248s 4.308s 4.684s 4.794s 4.899s 4.899s 5.067s 5.114s 7.167s 7.21s 7.251s 7.272s" trash=0.18 tokens=yes
  script 1 apps identity=61b3ad3c223d09a783e974ae1108743c12452baadd4db1f0e412001e96438430 space=54ecc17b2c884dbecc213eb29db34b216a6b5d67b6c058eee94f789a57217835 apps="links chat" role=member others="dc20d7861275b2425f89216a2a97e561faa6c07c3de0a9c6007b247d21aa9b3e 8b9a1171fdee04e4efde6c995d4d9451d54ee15a4f01bb9dc0ec52eeecba2e99 d53dfaf7e73155e53e9e09265330b36a44754b3e9a19833d1bfecc0f2c844e6d" first=false agents=true byzantine=false canaries=no times="2.169s 2.809s 3.038s 3.58s 4.024s 4.476s 4.699s 4.716s 5.328s" trash=0.18 tokens=yes
  script 4 apps identity=4c33ef153694b3c6cd3948dd9335b138740b93630e16f5a602b78940ebef71a4 space=54ecc17b2c884dbecc213eb29db34b216a6b5d67b6c058eee94f789a57217835 apps="links chat" role=member others="8b9a1171fdee04e4efde6c995d4d9451d54ee15a4f01bb9dc0ec52eeecba2e99 d53dfaf7e73155e53e9e09265330b36a44754b3e9a19833d1bfecc0f2c844e6d 476d0162c5607377a3844292f217baf96d42a0a3d991faf0b03c32d18e124a3d" first=false agents=true byzantine=false canaries=no times="3.124s 3.224s 3.699s 4.269s 4.38s 4.604s 4.683s 4.997s 5.074s 5.302s 5.311s 5.725s 5.728s" trash=0.18 tokens=yes
  fault hold 1.371s 5.498s hosts=2-3
  fault bad-disk 6.648530012s 6.875987559s hosts=2 records=0.25 are=vanished
