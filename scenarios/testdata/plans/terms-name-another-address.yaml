# compute: a Byzantine worker signs terms without its node, and names the address of a host that never offered to work.
# No requester can tell, so the task that goes there is no fault.
lgos-sim-plan: 1
seed: 8
nodes: 20
hosts: 3-4,14
device: cpu
scenario:
  name: tamperers
  about: "Shrunk from a run that failed with compute/task-eligible-worker: host 14 gave task 9df1410de606 to host 4, although it had never offered to work (and 10 more)"
  nodes: 20
  duration: 20s
  sample: 5s
  network:
    kind: regions
  spaces:
    - project
  groups:
    - name: owners
      count: 2
      all: true
      role: owner
    - name: people
      role: member
    - name: first
      count: 1
      all: true
      site: EU
      beacon: true
    - name: second
      count: 1
      all: true
      site: NA
      beacon: true
    - name: third
      count: 1
      all: true
      site: AP
      beacon: true
    - name: fourth
      count: 1
      all: true
      beacon: true
    - name: requesters
      count: 2
      role: member
      device: laptop
    - name: workers
      count: 4
      role: member
      device: laptop
    - name: validators
      count: 1
      role: admin
      device: desktop
    - name: tamperers
      count: 3
      role: member
      device: laptop
      liar:
        kind: tamperer
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes compute fail
    - checker: durability
      why: shrunk to what makes compute fail
    - checker: linearizability
      why: shrunk to what makes compute fail
    - checker: availability
      why: shrunk to what makes compute fail
    - checker: conservation
      why: shrunk to what makes compute fail
    - checker: kept
      why: shrunk to what makes compute fail
  durable_why: the plan was shrunk for another failure
  placements:
    - space: project
      "on":
        - first
        - second
        - third
        - fourth
      beacons: 4
plan: |
  calm 3s
  end 1m24.27s
  script 3 tasks identity=b3038ff590737cefa304ad09b7da16b2d5d7e687b39581c49bc466e191e43f91 space=464ef37df042cb0378687edda4e90b26c44579209a4331c27152f188742e95e8 role=worker times=1.154s
  script 14 tasks identity=9cef3fba12ec2fa3f0d8e2999dbf3f6cc4373b1a6ac10aa6f98d83c408fde188 space=464ef37df042cb0378687edda4e90b26c44579209a4331c27152f188742e95e8 role=requester seed=5b35a6e2406592d4 kernels=pagerank.step size=16 verify=bisection steps=4 deadline=60000 lease=2000 times=2s
