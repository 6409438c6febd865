# A deleted title stays in a space without beacons (gone/not-stored). The only proof of an erasure is a
# checkpoint. Without one, replicas take a missing text for withheld and fetch it again, and no clock ends
# the retention. They would have to agree on another proof, here also for text from before an upgrade.
# See docs/lgos/upgrades.md, "What needs a new charter version".
lgos-sim-plan: 1
seed: 698816120797532
nodes: 6
hosts: 1-2,6
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with gone/not-stored: host 1 has \"Launch canary:zyelldaimwnfpwijrpvjgahiprciqmkv #EXZMPEHHMV\", the title of create_goal, in the record op2/370ec7d6/0000000005-0000010c6a33697e (encrypted, in create_goal 5b68d8c3e52c), although delete_goal deleted it at 3.90903614s [excuse gone/no-checkpoints is off: its space has no checkpoints] (want gone by 2m52.959s, got there at 3m24.459409952s)"
  nodes: 6
  duration: 1m41.41s
  sample: 3s
  network:
    kind: lognormal
    loss: 0.01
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
      device: laptop
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes gone fail
    - checker: gone
      why: shrunk to what makes gone fail
  durable_why: the plan was shrunk for another failure
  no_excuse:
    - gone/no-checkpoints
  charters:
    - space: project
      sealed: shared
      version: 2
plan: |
  calm 1m41.41s
  end 3m24.459409952s
  script 6 apps identity=08e725cbc6ae8f5b6c5eaa9f49f54fdb251b74085b67b34af86d1771e63ccce0 space=370ec7d6c751388641cb8d8fd2d02b9fc68b986735251c73be53ae70859e73c6 apps=goals role=member others="52641c3ac1c6bab31e2ec0ed4c3178ff80af5965382b18e0242cb5c22d53c298 9a7d4a86cb78c953ae6bb7f96e71a0e4c81e547216e8e384efd7056d48802651 a28522f4324f7faf21480f65b3b04e099d22a4de36f75ecd5edb435968c1fa38" first=false agents=false byzantine=false canaries=yes times="2.222s 3.324s 3.529s 3.624s 3.901s 1m34.366s 1m34.607s 1m40.99s 1m41.316s 1m41.364s" trash=0.4 assigns=0.15 tokens=yes
  script 1 upgrade identity=d1db4ce5ffb91e82b26470a50eadb36df1fd9f6da94833b26c5e122fa04dc181 space=370ec7d6c751388641cb8d8fd2d02b9fc68b986735251c73be53ae70859e73c6 times=1m36.814s retention_ms=60000
