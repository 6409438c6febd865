# A task's deadline passes while its host refuses its disk. The host restarts without a pause, and ends the task at once
# (compute/task-ends).
lgos-sim-plan: 1
seed: 406890683696325
nodes: 4
hosts: 2-4
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: "Shrunk from a run that failed with compute/task-ends: host 4 ended task ccbd63edd301 after its deadline (want by 7.74s, got 8.113s)"
  nodes: 4
  duration: 26s
  sample: 13s
  network:
    kind: fixed
    latency: 40ms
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
      device: hidden
    - name: people-2
      count: 1
      all: true
      role: member
      device: hidden
    - name: people-3
      count: 1
      all: true
      role: member
      device: hidden
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes compute fail
    - checker: durability
      why: shrunk to what makes compute fail
    - checker: conservation
      why: shrunk to what makes compute fail
    - checker: kept
      why: shrunk to what makes compute fail
    - checker: gone
      why: shrunk to what makes compute fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      retention: 1m0s
plan: |
  calm 9s
  end 1m20.038s
  script 4 focus identity=0feae31079fa0c0cb7d5893917e909637e74e9ba678f797033b51d40d947386c space=f3b6b29185be6bc2552cfa8265cf12d8f3840196ef75b68bf966ac7e785fea10 subjects="register tasks tasks" users="bbb354f154603103d32bfd6899544c49ff1e21a1a1c6f363b06671925fcba185 4b3c3e1609a463d95e484033bc1a4c296336decba61db80cca4beb05e5d0394a 1d44828c965db3dfc19c94ef6e5d81ee72f2722996768ce85aca625239c6716b 32c1d8283c434c59195955bee8319d29451e19d2f940821a57ba14a25db35bf5" taste=18445536202996910882 role=owner release=6 first=yes device=yes views=11.155s times=5.599s searchable=yes
  fault newer-disk 6.515s 8.113s hosts=4
# lgos-sim may replace this file unless you edit or rename it. Checksum: d4cb40431cf1
