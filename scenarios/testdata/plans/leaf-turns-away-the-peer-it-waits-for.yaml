# A peer has dropped a leaf's requests for receipts, and must pull their ancestors. The leaf turned that pull away for ten seconds after
# its last receipt, although its link was idle (durability/durable-latency).
lgos-sim-plan: 1
seed: 2475810493598628
nodes: 3
device: ""
scenario:
  name: generated
  about: A shrunk run of a sweep.
  nodes: 3
  duration: 12.085s
  sample: 6.0425s
  network:
    kind: lognormal
    jitter: 0.34
    loss: 0.02
  spaces:
    - project
    - lobby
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
      device: laptop
      leaf: true
    - name: outsiders
      count: 1
      spaces:
        - lobby
      all: true
      role: member
      device: laptop
      leaf: true
  node:
    kernel: 6
    strategy: flood
    receipts: 1
    limits:
      journal_waiting: 2
      broadcast_announcements: 4
    contacts: owners
  durable: 1.0
  waive:
    - checker: compute
      why: shrunk to what makes durability fail
    - checker: durability
      why: shrunk to what makes durability fail
    - checker: overlay
      why: shrunk to what makes durability fail
    - checker: conservation
      why: shrunk to what makes durability fail
    - checker: gone
      why: shrunk to what makes durability fail
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      sealed: joined
      retention: 10m0s
    - space: lobby
      sealed: joined
      retention: 10m0s
plan: |
  calm 12.085s
  end 1m51.820806907s
  sample 6.0425s
  sample 12.085s
  sample 18.1275s
  sample 24.17s
  sample 30.2125s
  sample 36.255s
  sample 42.2975s
  sample 48.34s
  sample 54.3825s
  sample 1m0.425s
  sample 1m6.4675s
  sample 1m12.51s
  sample 1m18.5525s
  sample 1m24.595s
  sample 1m30.6375s
  sample 1m36.68s
  sample 1m42.7225s
  sample 1m48.765s
  script 1 crosslinks identity=249d7baf0827534f36b4b1db4e53ff0f1eac8678b6b798ec4a28c383245b2154 space=daec36adbe460512bacafa8b7e9f313d3e057fe03e54ae5d7dbfc765cce5d3e4 spaces="daec36adbe460512bacafa8b7e9f313d3e057fe03e54ae5d7dbfc765cce5d3e4 dae761eda5f3e4c9467d1dc354c2a1d578c63192b08b058e906dcb8219f57d1a" agents=false times="2.626s 3.949s 5.296s 9.082s 10.027s" searchable=yes
  script 2 crosslinks identity=458f2d30554489ef509406f67be979d44301260cbbf0cb70cf058d99be5049ad space=dae761eda5f3e4c9467d1dc354c2a1d578c63192b08b058e906dcb8219f57d1a spaces=dae761eda5f3e4c9467d1dc354c2a1d578c63192b08b058e906dcb8219f57d1a agents=false times="2.527s 4.225s 4.768s 5.667s 6.498s 12.039s" searchable=yes
  script 3 crosslinks identity=8853924bccc9c9fe9e8df99f74b8a9c69a1abfe27ae05f40bcfb956dcf320818 space=daec36adbe460512bacafa8b7e9f313d3e057fe03e54ae5d7dbfc765cce5d3e4 spaces="daec36adbe460512bacafa8b7e9f313d3e057fe03e54ae5d7dbfc765cce5d3e4 dae761eda5f3e4c9467d1dc354c2a1d578c63192b08b058e906dcb8219f57d1a" agents=false times="3.757s 4.968s" searchable=yes
  script 1 focus identity=249d7baf0827534f36b4b1db4e53ff0f1eac8678b6b798ec4a28c383245b2154 space=daec36adbe460512bacafa8b7e9f313d3e057fe03e54ae5d7dbfc765cce5d3e4 subjects="links links chat" users="83b56cd50f841515b3e84cb85566f6f6ed0423b6dc2576b67ec1a8b0311d73ee b6011893e3e291cf1860fe271c96f30310c3195baccf7971ffc6df6755a3506b" taste=16683996167297485279 role=owner release=6 first=yes device=yes canaries=yes views=6.933s times="300ms 5.475s 7.445s 7.445s 7.448s 9.495s" searchable=yes
  script 3 focus identity=8853924bccc9c9fe9e8df99f74b8a9c69a1abfe27ae05f40bcfb956dcf320818 space=daec36adbe460512bacafa8b7e9f313d3e057fe03e54ae5d7dbfc765cce5d3e4 subjects="links links chat" users="83b56cd50f841515b3e84cb85566f6f6ed0423b6dc2576b67ec1a8b0311d73ee b6011893e3e291cf1860fe271c96f30310c3195baccf7971ffc6df6755a3506b" taste=16683996167297485279 role=member release=6 device=yes canaries=yes views=5.854s times="4.883s 7.445s 7.445s 7.447s" searchable=yes
  script 1 focus identity=249d7baf0827534f36b4b1db4e53ff0f1eac8678b6b798ec4a28c383245b2154 space=dae761eda5f3e4c9467d1dc354c2a1d578c63192b08b058e906dcb8219f57d1a subjects=messages users="83b56cd50f841515b3e84cb85566f6f6ed0423b6dc2576b67ec1a8b0311d73ee b6011893e3e291cf1860fe271c96f30310c3195baccf7971ffc6df6755a3506b" taste=2309270199921136956 role=owner release=6 first=yes device=yes canaries=yes views=5.109s times="300ms 7.445s 7.446s 7.448s" searchable=yes
  script 3 focus identity=8853924bccc9c9fe9e8df99f74b8a9c69a1abfe27ae05f40bcfb956dcf320818 space=dae761eda5f3e4c9467d1dc354c2a1d578c63192b08b058e906dcb8219f57d1a subjects=messages users="83b56cd50f841515b3e84cb85566f6f6ed0423b6dc2576b67ec1a8b0311d73ee b6011893e3e291cf1860fe271c96f30310c3195baccf7971ffc6df6755a3506b" taste=2309270199921136956 role=member release=6 device=yes canaries=yes views=5.271s times="7.445s 7.445s 7.446s 9.162s 9.637s" searchable=yes
