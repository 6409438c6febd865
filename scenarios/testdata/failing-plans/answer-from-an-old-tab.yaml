# A tab of v0.2 encrypts an answer for the whole space, so a classmate can read it (secret/not-readable).
# No other node can take that back, and under the space's charter version all must admit it. Only a later
# version helps: 3 has private answers, and shuts such tabs out.
# See docs/lgos/upgrades.md, "What needs a new charter version".
lgos-sim-plan: 1
seed: 832205479152095
nodes: 6
hosts: 1-2,4
device: ""
builds:
  v0.2: 0b3cb0e7f955b20542617ad1fbf2501cf192bc331ecd254e609e44520c276adb
scenario:
  name: generated
  about: "Shrunk from a run that failed with secret/not-readable: \"Model answer canary:tifuvrueyfcjiuucdujtzcvkvlrmvefk #WVIKDL\", the answer of submit_assignment by host 2, is for its coursework alone, but host 4 can decrypt it in operation 5a8d5413ed77 (submit_assignment) with the key that operation 10d858fa348e gave to c0b78b98f81f [excuse secret/old-writer is off: its writer's release has no private operations] (and 1 more)"
  nodes: 6
  duration: 10s
  sample: 2.5s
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
    - name: old
      count: 2
      build: v0.2
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes secret fail
    - checker: kept
      why: shrunk to what makes secret fail
    - checker: secret
      why: shrunk to what makes secret fail
  durable_why: the plan was shrunk for another failure
  no_excuse:
    - secret/old-writer
  charters:
    - space: project
      sealed: joined
plan: |
  calm 3s
  end 1m14.038s
  script 2 apps identity=cb7483c557e8fab7e5e72b0b1636c079427e8164c77355005189d2004f175800 space=0872e09ab76fcb2ed7395ebe081fa4cae15b5b60a2056a707046cf55008e2546 apps="learn subscription" role=member others="c174774b5f9e2dfb3d821be71300fd7b32cc746f701dff9870b298f3ede364f0 2546b9b66335789e45ebed8ce3a80a89c4e896735592465e5dab443f17ad8198 dfa761a51b57de17e702fd1aec239a057bc1de1215e27d4d977dd75ec01270a9 7fc504a55e53acc6f8e7bae168b6b0c1f8b29d8d459359ff079805292fdd0fea c0b78b98f81f78982322de98ef4b89852f103f41d7c7e92e04f1181cea4ab0e0" first=false agents=false byzantine=false canaries=yes times=2s tokens=yes
