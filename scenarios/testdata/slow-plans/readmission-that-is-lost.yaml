# secret: a removed member is added again by an operation that never leaves its host.
lgos-sim-plan: 1
seed: 4383805782025571
nodes: 7
hosts: 1-2,4,6-7
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with secret/not-readable: \"lunch at noon #WSYNJFNXSK\", the text of send_message by host 7, is for its room alone, but host 6 can decrypt it in operation b052087b5682 (send_message) with the key that operation fee557a3a56a gave to c56e1db428b7"
  nodes: 7
  duration: 22s
  sample: 5.5s
  network:
    kind: regions
    transport: webrtc
    nat:
      full_cone: 0.2
      restricted: 0.2
      port_restricted: 0.3
      symmetric: 0.2
      udp_blocked: 0.1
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
      device: phone
    - name: movers
      count: 1
      all: true
      role: member
      device: laptop
    - name: phones
      count: 1
      all: true
      device: laptop
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes secret fail
    - checker: secret
      why: shrunk to what makes secret fail
    - checker: gone
      why: shrunk to what makes secret fail
  durable_why: the plan was shrunk for another failure
  charters:
    - space: project
      resolver: seniority
      delegation: true
      retention: 10m0s
plan: |
  calm 16s
  end 2m10.366s
  script 7 turnover identity=2228ebd57551fe6eb8fc526ad887e6439ba1a8ce9d6764268874e89bc4c48465 space=ff7774f40bb62ce31bde26e5c76d1e33569994e02d0888f87bb7c0544e5653ac role=member others="79338438c4670efe80d8e9996cef097d0baf424f089f6adb2d43f2cc78e45fea 52f07aa9369806fc50a7c9f6310172c4c4ab3dd1e00c00aafcc25cec1e0063cd c56e1db428b72dcf30d69bd72d56a5f7f26f387d1c1e6db40f1fcd176eae9dd3" moving=c56e1db428b72dcf30d69bd72d56a5f7f26f387d1c1e6db40f1fcd176eae9dd3 links="" device=false agents=false tokens=yes times="3.631s 3.933s 4.969s 6.138s 6.636s 7.578s 8.668s 8.978s 9.422s 10.535s 11.207s 11.844s 12.217s 12.818s 13.428s 13.689s 13.723s 14.164s 14.92s"
  fault tab-crash 8.388321145s 9.146976481s hosts=4
  fault bad-disk 14.964649597s 15.147693739s hosts=7 records=0.34
