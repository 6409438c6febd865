# durability: an import takes time for the operations of Byzantine authors too.
lgos-sim-plan: 1
seed: 970942837972475
nodes: 10
hosts: 7-8,10
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with durability/import-flush: host 8 kept 2 operations imported at 13.187002s only in memory, the first being 20623f0c9df6 (want at most 100ms, got 169.7666ms)"
  nodes: 10
  duration: 40s
  sample: 10s
  network:
    kind: fixed
    latency: 40ms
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
    - name: restorers
      count: 1
      all: true
      role: member
      device: laptop
    - name: temps
      count: 2
      all: true
      role: admin
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: flooder
        bursts: true
    - name: devices
      count: 1
      all: true
      role: member
      device: laptop
    - name: outsider
      count: 1
      all: true
      role: member
      device: phone
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes durability fail
    - checker: durability
      why: shrunk to what makes durability fail
    - checker: kept
      why: shrunk to what makes durability fail
    - checker: gone
      why: shrunk to what makes durability fail
  durable_why: the plan was shrunk for another failure
  charters:
    - space: project
      retention: 10m0s
plan: |
  calm 14s
  end 1m27.398s
  script 10 collisions identity=6823c7d70cd8f94808639e8ec35c6c5cc31288b7b5c66cdea94cc0e6e56a6b65 space=b2eb2e80c8a92526d78b2c59853df7ba06aa5c1c4d29bff5b0119ab21fe4c536 apps="media goals" users="04a57026ba33040a8b5233ee8421bd545267bc0f7c764688dcf588d5658d5c0a 3449475a5795dbde5b87d2664d3921ec496db8e593094706dc518c26dff05a03 974ff49dc7535a844456fe11c53841d44b0601567255690461382d0eeedf0a29 c7829731ba4a10ff4fc1033a9964934d43d654de21a05ab4d6da78a5d8d8364b 94fc3dd411b59a7981dbd79db13d7702d32b1cae8deec7bf13c0bb7e8e40ad07 f6317b1dc7de104a4b09627a70929b6ff0c31c3e2493b7c89c3564c879d9bf8b a0afd6f6f0dc6fff8e2e487474d18a4de99eb138236a34415ef85b89920fec62" common=10608575766787324301 together="9.942s 16.014s 30.951s" times=3.61s release=6
  script 8 backups identity=89fa8cdc5e89d2b72d792b483868b607d6d241a2e0a7ce66841fd10a67eb4acf space=b2eb2e80c8a92526d78b2c59853df7ba06aa5c1c4d29bff5b0119ab21fe4c536 times=6.773s
  fault lost-disk 13.087s 13.187s hosts=8
