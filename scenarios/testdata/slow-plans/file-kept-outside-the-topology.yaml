# In a star, a host that is not linked to the author keeps its file. Files go straight to their peers, so that copy counts
# (durability/content-on-disk).
lgos-sim-plan: 1
seed: 397323725990496
nodes: 5
hosts: 1-3,5
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with durability/content-on-disk: host 1 reported request 8589934613 (add_attachment) as durable before enough other hosts had committed its content"
  nodes: 5
  duration: 20s
  sample: 10s
  network:
    kind: lognormal
    jitter: 0.34
    loss: 0.02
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
      device: phone
      index: true
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 64 kbit/s
      down: 128 kbit/s
    - name: people-2
      count: 1
      all: true
      role: member
      device: phone
      index: true
    - name: people-3
      count: 1
      all: true
      role: member
      device: phone
      index: true
  node:
    kernel: 6
    fanout: 2
    broadcast:
      timeout: 1.96s
      unbatched: true
    receipts: 1
    page: 16
    limits:
      broadcast_announcements: 2
      reconcile_wanted: 2
      snapshot_threshold: 1
      compaction_threshold: 2
    membership:
      active: 5
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes durability fail
    - checker: durability
      why: shrunk to what makes durability fail
    - checker: gone
      why: shrunk to what makes durability fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      retention: 10m0s
  topology: star
plan: |
  calm 20s
  end 5m55.378687424s
  sample 10s
  sample 20s
  sample 30s
  sample 40s
  sample 50s
  sample 1m0s
  sample 1m10s
  sample 1m20s
  sample 1m30s
  sample 1m40s
  sample 1m50s
  sample 2m0s
  sample 2m10s
  sample 2m20s
  sample 2m30s
  sample 2m40s
  sample 2m50s
  sample 3m0s
  sample 3m10s
  sample 3m20s
  sample 3m30s
  sample 3m40s
  sample 3m50s
  sample 4m0s
  sample 4m10s
  sample 4m20s
  sample 4m30s
  sample 4m40s
  sample 4m50s
  sample 5m0s
  sample 5m10s
  sample 5m20s
  sample 5m30s
  sample 5m40s
  sample 5m50s
  script 2 apps identity=5f36098c03104a619cd36708c5200b0d8986765ca6b2102b6f8edcfcc828c75b space=819c809e476dc7b0fe8cfb9411da062562a025293ef4b9b97f234bf9fa22f642 apps=chat role=owner others=1f9af5c7ff9a2c11162bb48f41e0376141becc35237a4c5094111544e792a1cd first=true agents=false byzantine=false canaries=no times="2.404s 3.361s" photos=0.5 tokens=yes searchable=yes
  script 1 apps identity=49d1436a3a590e385fa2df7079b6a517654e1312d9c378d3535c303ea78a31d0 space=819c809e476dc7b0fe8cfb9411da062562a025293ef4b9b97f234bf9fa22f642 apps=chat role=member others=91bd618889f8f0c1b5a1e7f50fe09c806fab1aff5d2c8fb2cc48a0162bd1d5f2 first=false agents=false byzantine=false canaries=no times="2.392s 4.002s 5.559s 6.899s 9.372s 11.307s 13.339s 17.402s" photos=0.5 tokens=yes searchable=yes
# lgos-sim may replace this file unless you edit or rename it. Checksum: 0d6b0e03f2f0
