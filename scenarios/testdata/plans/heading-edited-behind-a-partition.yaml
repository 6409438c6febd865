# A user who is cut off types into a heading of a document that another has deleted. The edit repeats the heading as its section's title.
# Nobody can ask to erase that copy before it arrives, but the checker counted from its signing (gone/not-stored).
lgos-sim-plan: 1
seed: 526363786841604
nodes: 5
hosts: 2-5
device: ""
scenario:
  name: generated
  about: A shrunk run of a sweep.
  nodes: 5
  duration: 4m21.978s
  sample: 27.3465s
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
      device: laptop
      leaf: true
    - name: beacons
      count: 3
      all: true
      role: member
      beacon: true
      service: true
  node:
    kernel: 6
    fanout: 2
    broadcast:
      timeout: 603ms
      unbatched: true
      threshold: 1
    receipts: 1
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes gone fail
    - checker: linearizability
      why: shrunk to what makes gone fail
    - checker: kept
      why: shrunk to what makes gone fail
    - checker: gone
      why: shrunk to what makes gone fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 3
  charters:
    - space: project
      retention: 15s
plan: |
  calm 2m36.5s
  end 3m35.362s
  sample 2m37.692s
  script 3 focus identity=b29d125b29523b88cbf35fb2a80d9915a1fef1f82a076103de50c96a4cd6c20a space=94cf915d81aefe175428936a666cf8b5694e2331541f3191e94b07ef2710b5bb subjects="trash editor" users="76209b472d46e16f2e1491f6912dfdd745b5e3491c5315371cfc2373f7d400fb f8b2d9c65582079a0c8e323fca2906b9f609b4bc2c2dfbb490e9c76da9e55175" taste=7410475994527031124 role=owner release=6 first=yes device=yes final=0.1 views=30.963s times=50.264s searchable=yes
  script 5 focus identity=309af72b88074e90ae0855cc7934730551c94af91f08348b6ddefb3900826ea7 space=94cf915d81aefe175428936a666cf8b5694e2331541f3191e94b07ef2710b5bb subjects="trash editor" users="76209b472d46e16f2e1491f6912dfdd745b5e3491c5315371cfc2373f7d400fb f8b2d9c65582079a0c8e323fca2906b9f609b4bc2c2dfbb490e9c76da9e55175" taste=7410475994527031124 role=member release=6 device=yes final=0.1 views=23.984s times="42.264s 50.266s" searchable=yes
  fault partition 42.427s 2m35.692s from=5 to=2-4
