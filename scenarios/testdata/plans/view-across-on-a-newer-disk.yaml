# A node finds a disk of a later release, and rightly denies every request. That includes a view across spaces
# (availability/queries-accepted).
lgos-sim-plan: 1
seed: 4437200277873650
nodes: 6
hosts: 1-2,6
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with availability/queries-accepted: host 6 denied request 4294967299, a well-formed view across spaces that it may read"
  nodes: 6
  duration: 53.517s
  sample: 26.7585s
  network:
    kind: fixed
    latency: 40ms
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
      count: 1
      spaces:
        - project
      all: true
      role: member
      device: phone
    - name: visitors
      count: 1
      spaces:
        - lobby
      all: true
      role: member
      device: laptop
    - name: beacons
      count: 1
      all: true
      beacon: true
    - name: keepers
      count: 2
      spaces:
        - project
      beacon: true
      keeper: true
  node:
    kernel: 6
    fanout: 2
    receipts: 1
    shelf: 24576
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes availability fail
    - checker: durability
      why: shrunk to what makes availability fail
    - checker: linearizability
      why: shrunk to what makes availability fail
    - checker: availability
      why: shrunk to what makes availability fail
    - checker: conservation
      why: shrunk to what makes availability fail
    - checker: kept
      why: shrunk to what makes availability fail
    - checker: gone
      why: shrunk to what makes availability fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
      priority:
        - note
        - refers_to
        - Message
  charters:
    - space: project
      retention: 10m0s
    - space: lobby
      retention: 10m0s
plan: |
  calm 18s
  end 1m29.038s
  script 6 across identity=99dd7741b8c6688e5cca607aca8cf4e00517d1bb9c566cbdaeafb042e4d3141c space=303812ed9ae624f711c65cc70dc3eb7a3e5b063f3387f632946b7e3cd42ce8f9 times=2s priority=true interest0=303812ed9ae624f711c65cc70dc3eb7a3e5b063f3387f632946b7e3cd42ce8f9 interest1=303812ed9ae624f711c65cc70dc3eb7a3e5b063f3387f632946b7e3cd42ce8f9 interest2=f19d49ec7cf67ebd16cb47d149006ea1e7772d7290fe5396928724f8970b2fa1 searchable=yes
  fault newer-disk 2s 17.182s hosts=6
