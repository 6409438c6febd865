# Several Byzantine contacts in a row are all of a leaf's bridges, so no honest path leads to it until another has its turn.
lgos-sim-plan: 1
seed: 2137170409403122
nodes: 6
hosts: 1-5
device: ""
scenario:
  name: generated
  about: A shrunk run of the generator.
  nodes: 6
  duration: 18.199s
  sample: 9.0995s
  network:
    kind: regions
    jitter: 0.3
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
      leaf: true
    - name: people
      count: 1
      all: true
      role: member
      device: phone
      index: true
      leaf: true
    - name: liars
      count: 4
      all: true
      device: laptop
      liar:
        kind: eclipser
        of: owners
  node:
    kernel: 6
    receipts: 1
    limits:
      snapshot_threshold: 1
      compaction_threshold: 2
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: delivery
      why: shrunk to what makes convergence fail
    - checker: conservation
      why: shrunk to what makes convergence fail
    - checker: kept
      why: shrunk to what makes convergence fail
    - checker: secret
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      sealed: shared
      version: 1
plan: |
  calm 18.199s
  end 1m43.1954s
  sample 9.0995s
  sample 18.199s
  sample 27.2985s
  sample 36.398s
  sample 45.4975s
  sample 54.597s
  sample 1m3.6965s
  sample 1m12.796s
  sample 1m21.8955s
  sample 1m30.995s
  sample 1m40.0945s
  script 1 focus identity=57c4bbc0af306b943b28318a82e9290a090ae8093ba2d77365ee968e7de55d06 space=f5e4f1423ae31d56433cce8640d8d8e7ece9b0db7ba088756b88b7ab09ef154c subjects=register users="6caf42f5b2f7ab9109c30f6b25283d358bf68b0dc073a350e994aae2eb794663 1e1116b8fb356070cffcbe65c695dc60e624a6ebf4be085489c7c04de3dce0e9" taste=255459356163763817 role=member release=6 device=yes canaries=yes views=9.559s times="9.102s 9.914s 9.926s 10.233s" searchable=yes
  fault tab-crash 16.367496787s 16.474667718s hosts=1
