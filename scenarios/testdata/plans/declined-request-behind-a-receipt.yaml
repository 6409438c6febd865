# Both neighbours give a receipt for one write, and have no room for the request that follows it. The author must probe them at its
# first retry, although that receipt came less than a retry period ago (durability/durable-latency).
lgos-sim-plan: 1
seed: 1854228031463296
nodes: 3
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with durability/durable-latency: request 8589934608 (add_reaction), which host 2 accepted at 19.1890433s, did not become durable in time (want within 5.958s, got 6.08s)"
  nodes: 3
  duration: 19.849s
  sample: 9.9245s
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
      device: phone
      index: true
    - name: people-2
      count: 1
      all: true
      role: member
      device: phone
      index: true
  node:
    kernel: 6
    broadcast:
      timeout: 373ms
      batch: 389ms
    limits:
      replica_debts: 1
  durable: 1.0
  waive:
    - checker: compute
      why: shrunk to what makes durability fail
    - checker: durability
      why: shrunk to what makes durability fail
    - checker: gone
      why: shrunk to what makes durability fail
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      sealed: joined
      retention: 2m0s
plan: |
  calm 19.849s
  end 1m17.894s
  script 3 focus identity=c0e5bc3ab0f6ca97d11e6e5d28dd1f41b6f2de3750510a1f455b9de9c5039fa6 space=17418f4c71a87312973674e7fb19bfc31b5d3a6ff4e390ecd07541d41d8c0cc3 subjects="links links chat" users="3a85f0ad09464f8580d6ea4b3243ae8dcc2b0fe4e0a780564791fdc84a4746b1 9724f1b6d4989a49533c5d9de5c3f7fdad87feaa5914c619b02ae8741161d31c 5f00d55e6538f4379bd2e1977553fc57709ec3aad948057196b0eb7225749ee1" taste=9235527703668905057 role=member release=6 device=yes canaries=yes views=9.876s times=4.721s searchable=yes
  script 2 focus identity=421518edaaa95cecc382c5920cbc32b99b545a37b12d02fc061fb012a160d486 space=17418f4c71a87312973674e7fb19bfc31b5d3a6ff4e390ecd07541d41d8c0cc3 subjects="links links chat" users="3a85f0ad09464f8580d6ea4b3243ae8dcc2b0fe4e0a780564791fdc84a4746b1 9724f1b6d4989a49533c5d9de5c3f7fdad87feaa5914c619b02ae8741161d31c 5f00d55e6538f4379bd2e1977553fc57709ec3aad948057196b0eb7225749ee1" taste=9235527703668905057 role=member release=6 device=yes canaries=yes views=8.733s times=19.173s searchable=yes
