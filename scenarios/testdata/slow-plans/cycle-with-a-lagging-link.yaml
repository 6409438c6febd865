# Both ends of an eager link only announce an operation, because the link has lagged. No duplicate crosses it, so the cycle stays
# until the next broadcast (conservation/tree-acyclic).
lgos-sim-plan: 1
seed: 1727557459032652
nodes: 8
device: cpu
scenario:
  name: generated
  about: A cycle of the tree has a link that has lagged.
  nodes: 8
  duration: 22s
  sample: 5.5s
  network:
    kind: regions
    jitter: 0.4
    loss: 0.01
    bandwidth: true
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
    nat:
      full_cone: 0.5
      restricted: 0.5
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
      device: phone
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 512 kbit/s
      down: 1 Mbit/s
    - name: rival
      count: 1
      all: true
      role: member
      device: laptop
    - name: beacons
      count: 1
      all: true
      beacon: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
  node:
    kernel: 6
    strangers: true
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes conservation fail
    - checker: linearizability
      why: shrunk to what makes conservation fail
    - checker: conservation
      why: shrunk to what makes conservation fail
    - checker: gone
      why: shrunk to what makes conservation fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      resolver: seniority
      delegation: true
      sealed: shared
      retention: 2m0s
plan: |
  calm 24.916984926s
  end 4m9.382184926s
  sample 5.5s
  sample 11s
  sample 16.5s
  sample 22s
  sample 27.5s
  sample 33s
  sample 38.5s
  sample 44s
  sample 49.5s
  sample 55s
  sample 1m0.5s
  sample 1m6s
  sample 1m11.5s
  sample 1m17s
  sample 1m22.5s
  sample 1m28s
  sample 1m33.5s
  sample 1m39s
  sample 1m44.5s
  sample 1m50s
  sample 1m55.5s
  sample 2m1s
  sample 2m6.5s
  sample 2m12s
  sample 2m17.5s
  sample 2m23s
  sample 2m28.5s
  sample 2m34s
  sample 2m39.5s
  sample 2m45s
  sample 2m50.5s
  sample 2m56s
  sample 3m1.5s
  sample 3m7s
  sample 3m12.5s
  sample 3m18s
  sample 3m23.5s
  sample 3m29s
  sample 3m34.5s
  sample 3m40s
  sample 3m45.5s
  sample 3m51s
  sample 3m56.5s
  sample 4m2s
  script 2 apps identity=7ec17153e29b45f191f0b7f56b05652d5c7959bfbec2a7e836d0cd6c2857ebd1 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 apps=messenger role=owner others="7cf012cb830fe273849c27c4c9e7d4b7e47c206fd9d70fe4bf66ae22602e40ca deb5c8cca96cf303c4aeb5ac426932bff7e18afc1afa80d62df952dd8e79e558 e85100f2a073342e26e4b5482b2fd4c04d6f95174fe21828d600080bdebaf0db" first=true agents=false byzantine=false canaries=yes times="3.805s 4.261s 7.252s 8.058s 9.226s 9.773s 11.859s 16.474s 16.48s 16.611s 19.758s 20.313s" final=0.5 trash=0.14 erases=0.11 tokens=yes searchable=yes
  script 3 apps identity=07aeae208c6dcaa2bbb8e3ca4be18c2a7b1c15494aaead5835c2f312cf3d79d1 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 apps=messenger role=member others="deb5c8cca96cf303c4aeb5ac426932bff7e18afc1afa80d62df952dd8e79e558 e85100f2a073342e26e4b5482b2fd4c04d6f95174fe21828d600080bdebaf0db 776b157b4012d67c0a83784a6d0ab74ebe26843127703a803151ead7f8f342ed" first=false agents=false byzantine=false canaries=yes times="3.558s 6.159s 8.058s 10.29s 11.675s 11.686s 13.052s 17.912s 17.946s 19.144s 20.238s 20.828s 21.307s" final=0.5 trash=0.14 erases=0.11 tokens=yes searchable=yes
  script 7 apps identity=f37c1f47033b6a0a5cb07fc6e9987a5f1869a2f7ff81319174d40ab10ec8611d space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 apps=messenger role=member others="e85100f2a073342e26e4b5482b2fd4c04d6f95174fe21828d600080bdebaf0db 776b157b4012d67c0a83784a6d0ab74ebe26843127703a803151ead7f8f342ed 7cf012cb830fe273849c27c4c9e7d4b7e47c206fd9d70fe4bf66ae22602e40ca" first=false agents=false byzantine=false canaries=yes times="3.723s 4.384s 7.446s 8.804s 10.421s 11.46s 12.403s 16.006s 19.475s 20.007s" final=0.5 trash=0.14 erases=0.11 tokens=yes searchable=yes
  script 8 apps identity=5834916ba8a7b6605187f00c8a2f3745f8f78e7396837c82eeaf2d57e5357ae5 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 apps=messenger role=member others="776b157b4012d67c0a83784a6d0ab74ebe26843127703a803151ead7f8f342ed 7cf012cb830fe273849c27c4c9e7d4b7e47c206fd9d70fe4bf66ae22602e40ca deb5c8cca96cf303c4aeb5ac426932bff7e18afc1afa80d62df952dd8e79e558" first=false agents=false byzantine=false canaries=yes times="3.182s 4.013s 5.131s 5.336s 7.036s 7.754s 9.424s 10.015s 11.422s 12.6s 14.151s 21.415s 21.757s 21.954s 21.968s" final=0.5 trash=0.14 erases=0.11 tokens=yes searchable=yes
  script 2 finality identity=7ec17153e29b45f191f0b7f56b05652d5c7959bfbec2a7e836d0cd6c2857ebd1 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 times="7.974s 10.77s 16.378s" searchable=yes
  script 3 finality identity=07aeae208c6dcaa2bbb8e3ca4be18c2a7b1c15494aaead5835c2f312cf3d79d1 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 times="5.207s 9.682s 14.524s 14.57s 18.789s" searchable=yes
  script 8 finality identity=5834916ba8a7b6605187f00c8a2f3745f8f78e7396837c82eeaf2d57e5357ae5 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 times="2.519s 5.614s 6.045s 6.644s 6.682s 7.857s 8.678s 12.843s 13.457s 13.707s" searchable=yes
  script 2 contests identity=7ec17153e29b45f191f0b7f56b05652d5c7959bfbec2a7e836d0cd6c2857ebd1 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=setup times="4.913s 9.827s" searchable=yes
  script 2 contests identity=7ec17153e29b45f191f0b7f56b05652d5c7959bfbec2a7e836d0cd6c2857ebd1 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=register times=15.742s searchable=yes
  script 3 contests identity=07aeae208c6dcaa2bbb8e3ca4be18c2a7b1c15494aaead5835c2f312cf3d79d1 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=register times=15.741s searchable=yes
  script 7 contests identity=f37c1f47033b6a0a5cb07fc6e9987a5f1869a2f7ff81319174d40ab10ec8611d space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=register times=15.741s searchable=yes
  script 4 contests identity=556e9caeb642d61a37c020a07ddf75052baab4ec18e8415e24fca402736156a0 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=register times=15.744s searchable=yes
  script 2 contests identity=7ec17153e29b45f191f0b7f56b05652d5c7959bfbec2a7e836d0cd6c2857ebd1 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=values times=15.893s searchable=yes
  script 3 contests identity=07aeae208c6dcaa2bbb8e3ca4be18c2a7b1c15494aaead5835c2f312cf3d79d1 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=values times=15.891s searchable=yes
  script 7 contests identity=f37c1f47033b6a0a5cb07fc6e9987a5f1869a2f7ff81319174d40ab10ec8611d space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=values times=15.892s searchable=yes
  script 4 contests identity=556e9caeb642d61a37c020a07ddf75052baab4ec18e8415e24fca402736156a0 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=values times=14.89s searchable=yes
  script 2 contests identity=7ec17153e29b45f191f0b7f56b05652d5c7959bfbec2a7e836d0cd6c2857ebd1 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=counter times=16.042s searchable=yes
  script 3 contests identity=07aeae208c6dcaa2bbb8e3ca4be18c2a7b1c15494aaead5835c2f312cf3d79d1 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=counter times=16.042s searchable=yes
  script 7 contests identity=f37c1f47033b6a0a5cb07fc6e9987a5f1869a2f7ff81319174d40ab10ec8611d space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=counter times=16.043s searchable=yes
  script 4 contests identity=556e9caeb642d61a37c020a07ddf75052baab4ec18e8415e24fca402736156a0 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=counter times=15.04s searchable=yes
  script 2 contests identity=7ec17153e29b45f191f0b7f56b05652d5c7959bfbec2a7e836d0cd6c2857ebd1 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=set times=16.192s searchable=yes
  script 3 contests identity=07aeae208c6dcaa2bbb8e3ca4be18c2a7b1c15494aaead5835c2f312cf3d79d1 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=set times=16.192s searchable=yes
  script 7 contests identity=f37c1f47033b6a0a5cb07fc6e9987a5f1869a2f7ff81319174d40ab10ec8611d space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=set times=16.191s searchable=yes
  script 4 contests identity=556e9caeb642d61a37c020a07ddf75052baab4ec18e8415e24fca402736156a0 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=set times=16.19s searchable=yes
  script 2 contests identity=7ec17153e29b45f191f0b7f56b05652d5c7959bfbec2a7e836d0cd6c2857ebd1 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=map times=16.342s searchable=yes
  script 3 contests identity=07aeae208c6dcaa2bbb8e3ca4be18c2a7b1c15494aaead5835c2f312cf3d79d1 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=map times=16.342s searchable=yes
  script 7 contests identity=f37c1f47033b6a0a5cb07fc6e9987a5f1869a2f7ff81319174d40ab10ec8611d space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=map times=16.341s searchable=yes
  script 4 contests identity=556e9caeb642d61a37c020a07ddf75052baab4ec18e8415e24fca402736156a0 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=map times=16.34s searchable=yes
  script 2 contests identity=7ec17153e29b45f191f0b7f56b05652d5c7959bfbec2a7e836d0cd6c2857ebd1 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=text times=16.492s searchable=yes
  script 3 contests identity=07aeae208c6dcaa2bbb8e3ca4be18c2a7b1c15494aaead5835c2f312cf3d79d1 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=text times=16.492s searchable=yes
  script 7 contests identity=f37c1f47033b6a0a5cb07fc6e9987a5f1869a2f7ff81319174d40ab10ec8611d space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=text times=16.493s searchable=yes
  script 4 contests identity=556e9caeb642d61a37c020a07ddf75052baab4ec18e8415e24fca402736156a0 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=text times=15.49s searchable=yes
  script 2 contests identity=7ec17153e29b45f191f0b7f56b05652d5c7959bfbec2a7e836d0cd6c2857ebd1 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=tree times=16.643s searchable=yes
  script 3 contests identity=07aeae208c6dcaa2bbb8e3ca4be18c2a7b1c15494aaead5835c2f312cf3d79d1 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=tree times=16.642s searchable=yes
  script 7 contests identity=f37c1f47033b6a0a5cb07fc6e9987a5f1869a2f7ff81319174d40ab10ec8611d space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=tree times=16.643s searchable=yes
  script 4 contests identity=556e9caeb642d61a37c020a07ddf75052baab4ec18e8415e24fca402736156a0 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=tree times=16.644s searchable=yes
  script 2 contests identity=7ec17153e29b45f191f0b7f56b05652d5c7959bfbec2a7e836d0cd6c2857ebd1 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=list times=16.792s searchable=yes
  script 3 contests identity=07aeae208c6dcaa2bbb8e3ca4be18c2a7b1c15494aaead5835c2f312cf3d79d1 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=list times=16.791s searchable=yes
  script 7 contests identity=f37c1f47033b6a0a5cb07fc6e9987a5f1869a2f7ff81319174d40ab10ec8611d space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=list times=16.792s searchable=yes
  script 4 contests identity=556e9caeb642d61a37c020a07ddf75052baab4ec18e8415e24fca402736156a0 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 value=list times=16.794s searchable=yes
  script 2 roles identity=7ec17153e29b45f191f0b7f56b05652d5c7959bfbec2a7e836d0cd6c2857ebd1 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 do=revoke whom=9c4463b05fd1125ea603890867687170520f7ae738ac46a0660ddf41d3904ce2 was=member times=17.09s searchable=yes
  script 2 races identity=7ec17153e29b45f191f0b7f56b05652d5c7959bfbec2a7e836d0cd6c2857ebd1 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 release=6 within=5ms spare=17.6s peers="3 7 8" devices="" times="4.066s 4.221s 4.63s 11.99s 12.333s 12.651s 12.893s 13.983s 15.968s 17.986s 20.263s" searchable=yes
  script 3 races identity=07aeae208c6dcaa2bbb8e3ca4be18c2a7b1c15494aaead5835c2f312cf3d79d1 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 release=6 within=5ms spare=17.6s peers="7 8 2" devices="" times="3.502s 4.406s 6.829s 10.118s 10.718s 12.314s 15.582s 16.417s 20.463s" searchable=yes
  script 7 races identity=f37c1f47033b6a0a5cb07fc6e9987a5f1869a2f7ff81319174d40ab10ec8611d space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 release=6 within=5ms spare=17.6s peers="8 2 3" devices="" times="6.646s 9.576s 11.912s 12.373s 13.727s 15.004s 19.88s 20.437s" searchable=yes
  script 8 races identity=5834916ba8a7b6605187f00c8a2f3745f8f78e7396837c82eeaf2d57e5357ae5 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 release=6 within=5ms spare=17.6s peers="2 3 7" devices="" times="3.052s 5.691s 5.803s 7.937s 10.227s 11.012s 13.339s 13.681s 15.351s 18.236s" searchable=yes
  script 2 apps identity=7ec17153e29b45f191f0b7f56b05652d5c7959bfbec2a7e836d0cd6c2857ebd1 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 apps=invitations role=owner others="" first=true agents=false byzantine=false canaries=no times="2.332s 4.516s 5.743s 7.928s 9.274s 9.348s 10.18s 13.365s 13.553s 13.568s 15.035s 15.369s 16.669s 16.853s 20.616s 21.764s" final=1 erases=0.23 searchable=yes
  script 8 broadcasts identity=5834916ba8a7b6605187f00c8a2f3745f8f78e7396837c82eeaf2d57e5357ae5 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 times="10.215s 10.367s 10.519s 10.671s 10.823s 10.975s 11.127s 11.279s 11.431s 11.583s 11.735s 11.887s 12.039s 12.191s 12.343s 12.495s 12.647s 12.799s 12.951s 13.103s 13.255s 13.407s 13.559s 13.711s 13.863s 14.015s 14.167s 14.319s 14.471s 14.623s 14.775s 14.927s 15.079s 15.231s 15.383s 15.535s 15.687s 15.839s 15.991s 16.143s 16.295s 16.447s 16.599s 16.751s 16.903s 17.055s 17.207s 17.359s 17.511s 17.663s 17.815s 17.967s 18.119s 18.271s 18.423s 18.575s 18.727s 18.879s 19.031s 19.183s 19.335s 19.487s 19.639s 19.791s 19.943s 20.095s 20.247s 20.399s 20.551s 20.703s 20.855s 21.007s 21.159s 21.311s" bytes=6756 searchable=yes
  script 3 broadcasts identity=07aeae208c6dcaa2bbb8e3ca4be18c2a7b1c15494aaead5835c2f312cf3d79d1 space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 times="10.767s 11.503s 11.687s 11.871s 12.607s 12.791s 12.975s 13.159s 13.527s 13.711s 14.447s 14.631s 14.815s 14.999s 15.183s 15.551s 15.735s 16.103s 16.471s 16.655s 17.023s 17.207s 17.391s 17.575s 17.759s 17.943s 18.863s 19.231s 19.599s 20.151s 20.703s 20.887s 21.071s 21.255s" bytes=8196 searchable=yes
  script 7 broadcasts identity=f37c1f47033b6a0a5cb07fc6e9987a5f1869a2f7ff81319174d40ab10ec8611d space=5e3d65a851f272d195d3954383f269c026123cc026d734b9255ed84625bfb3e2 times="10.215s 10.399s 10.583s 10.951s 11.135s 11.319s 12.055s 12.239s 12.423s 13.343s 13.895s 14.079s 14.263s 15.367s 15.919s 16.287s 16.839s 18.127s 18.311s 18.495s 18.679s 19.047s 19.415s 19.783s 19.967s 20.335s 20.519s" bytes=8196 searchable=yes
  fault offline 5.061s 18.894s from=6 to=1-8
  fault offline 11.234s 14.468s from=1,8 to=1-8
  fault bad-disk 14.814172786s 14.89793854s hosts=6 records=0.31
  fault partition 14.74s 17.74s from=3-4,7 to=1-2,5-6,8
  fault offline 10.215s 21.495s from=8 to=1-8
  fault power-loss 22.916984926s 24.916984926s hosts=6 after commit nth=1 on=6 for=1s
