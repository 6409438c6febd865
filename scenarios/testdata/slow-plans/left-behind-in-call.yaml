# convergence: a host that an upgrade leaves behind is no ghost while it renews its lease.
lgos-sim-plan: 1
seed: 293868840456125
nodes: 12
hosts: 2,6,8-9,11-12
device: ""
builds:
  v0.3: 8163ca4e5c90ba4a398a4f26cb7e0905572c55c88608c829f070870c72515196
scenario:
  name: generated
  about: "Shrunk from a run that failed with convergence/call-no-ghosts: host 2 listed the user of host 11 in call a59d06cd0e21, 4m7.78544s after that host had crashed (and 3 more)"
  nodes: 12
  duration: 3m40s
  sample: 55s
  network:
    kind: regions
    jitter: 0.33
    loss: 0.01
    congestion: true
    transport: webrtc
    nat:
      full_cone: 0.2
      restricted: 0.2
      port_restricted: 0.3
      symmetric: 0.2
      udp_blocked: 0.1
  spaces:
    - project
    - lobby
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
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      liar:
        kind: divider
      signaling: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
    - name: old
      count: 2
      build: v0.3
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
    limits:
      broadcast_announcements: 4
      broadcast_leaders: 2
      reconcile_wanted: 1
      replica_debts: 1
    rollback_window: 744ms
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: gone
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  charters:
    - space: project
    - space: lobby
plan: |
  calm 3m40s
  end 5m58.87544s
  sample 55s
  sample 1m50s
  sample 2m45s
  sample 3m40s
  sample 4m35s
  sample 5m30s
  script 8 apps identity=c77695a01a67480a0507bfee862dfbad140dd10ffb0a64c6c57a5c37e55644f7 space=0c86102664104b8326c581d592fe250eca7608557a4e3b029a0dfb420f29d635 apps="messenger links" role=owner others="2677fe44a25d38f207063591449510058d0ae54537aae22ecf5b2d6941a5cf55 2cfa7df0f0671c11a65781b0d4424ac9cb67736136eeac6443431c2bc9aaa308 6bc3beb58449db19ddb3b3847e1e4ceaf86b4186462cc6a1e77c866d61b9dab7 74d71bd1d2127f78e49d5785383e413d125e136a96d50e7f4e23fbe57e142519 adfd9bd7ad01d0949e34ec5b0a504040d7305fa01a731947406461d151240e4e 6d6798d1dc71a4917cf83c0d3e1773a3aa00995bcda8b695f067ad6e2c7eec3c" first=false agents=false byzantine=false canaries=no times="2.755s 4.41s 7.885s 23.799s 28.444s 31.258s 48.303s 48.415s 52.593s 1m22.594s 1m34.078s 2m11.423s 2m14.408s 2m14.748s 2m19.982s 2m22.37s 2m22.989s 2m29.308s 2m32.937s 2m53.295s 2m53.518s 2m53.669s 2m57.293s 3m4.777s 3m4.838s 3m12.412s 3m13.599s" curates=0.15 tokens=yes
  script 2 apps identity=8bdddb8d23a2aadf1adcd136a8a2e9e150aacd44cabd15e5ace881211b190be3 space=0c86102664104b8326c581d592fe250eca7608557a4e3b029a0dfb420f29d635 apps="messenger links" role=member others="2cfa7df0f0671c11a65781b0d4424ac9cb67736136eeac6443431c2bc9aaa308 6bc3beb58449db19ddb3b3847e1e4ceaf86b4186462cc6a1e77c866d61b9dab7 74d71bd1d2127f78e49d5785383e413d125e136a96d50e7f4e23fbe57e142519 adfd9bd7ad01d0949e34ec5b0a504040d7305fa01a731947406461d151240e4e 6d6798d1dc71a4917cf83c0d3e1773a3aa00995bcda8b695f067ad6e2c7eec3c 7e515eaaf75e634a582339b4d623da2cc1ed8908a954e3323215fc3c6a0c5928" first=false agents=false byzantine=false canaries=no times="11.875s 35.331s 1m23.555s 1m31.51s 1m52.511s 1m56.299s 2m34.225s 2m35.218s 2m42.418s 2m47.025s 2m49.493s 2m50.135s 3m3.932s" curates=0.15 tokens=yes
  script 11 apps identity=19be8bd2c04a5f9135ed51c48619a7bcc3886fb59056bdea34df8a62f2e90a95 space=0c86102664104b8326c581d592fe250eca7608557a4e3b029a0dfb420f29d635 apps="messenger links" role=member others="6d6798d1dc71a4917cf83c0d3e1773a3aa00995bcda8b695f067ad6e2c7eec3c 7e515eaaf75e634a582339b4d623da2cc1ed8908a954e3323215fc3c6a0c5928 2677fe44a25d38f207063591449510058d0ae54537aae22ecf5b2d6941a5cf55 2cfa7df0f0671c11a65781b0d4424ac9cb67736136eeac6443431c2bc9aaa308 6bc3beb58449db19ddb3b3847e1e4ceaf86b4186462cc6a1e77c866d61b9dab7 74d71bd1d2127f78e49d5785383e413d125e136a96d50e7f4e23fbe57e142519" first=false agents=false byzantine=false canaries=no times="15.24s 28.425s 58.493s 1m51.09s 1m59.654s 2m23.867s 2m56.727s 3m6.78s 3m13.243s 3m36.323s" tokens=yes
  script 8 upgrade identity=c77695a01a67480a0507bfee862dfbad140dd10ffb0a64c6c57a5c37e55644f7 space=0c86102664104b8326c581d592fe250eca7608557a4e3b029a0dfb420f29d635 times="42.342s 43.342s 44.342s 45.342s 46.342s 47.342s 48.342s 49.342s 50.342s 51.342s 52.342s 53.342s 54.342s 55.342s 56.342s 57.342s 58.342s 59.342s 1m0.342s 1m1.342s 1m2.342s 1m3.342s 1m4.342s 1m5.342s 1m6.342s 1m7.342s 1m8.342s 1m9.342s 1m10.342s 1m11.342s 1m12.342s 1m13.342s 1m14.342s 1m15.342s 1m16.342s 1m17.342s 1m18.342s 1m19.342s 1m20.342s 1m21.342s 1m22.342s 1m23.342s 1m24.342s 1m25.342s 1m26.342s 1m27.342s 1m28.342s 1m29.342s 1m30.342s 1m31.342s 1m32.342s 1m33.342s 1m34.342s 1m35.342s 1m36.342s 1m37.342s 1m38.342s 1m39.342s 1m40.342s 1m41.342s" retention_ms=0
  fault bad-disk 8.511263577s 8.91890006s hosts=2 records=0.48 are=vanished
