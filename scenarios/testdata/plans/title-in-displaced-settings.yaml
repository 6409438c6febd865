# kept: two users create the space's settings at once, one of them with a fast clock. A later title must stay when a
# checkpoint reorders the two.
lgos-sim-plan: 1
seed: 103866
nodes: 4
hosts: 1-3
device: cpu
scenario:
  name: final-title-not-shown
  about: "Shrunk from a run that failed with kept/final-text-shown: view_access at host 1 does not show \"扴 #WEKJOLHJDM\", the title of configure_space by host 1, which was final at 5.3552074s; it is not in its author's view_invalidated either"
  nodes: 4
  duration: 4.479s
  sample: 2.239s
  network:
    kind: fixed
    latency: 40ms
  spaces:
    - project
  groups:
    - name: o1
      count: 1
      role: owner
      device: laptop
    - name: a2
      count: 1
      role: admin
      device: laptop
    - name: m3
      count: 1
      role: member
      device: laptop
    - name: b4
      count: 1
      beacon: true
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes kept fail
    - checker: linearizability
      why: shrunk to what makes kept fail
    - checker: kept
      why: shrunk to what makes kept fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - b4
      beacons: 1
  charters:
    - space: project
plan: |
  calm 4.479s
  end 1m15.517s
  script 1 collisions identity=343e67992c3e195ea3c66016f5c30ce6c5a67d4b54cf647eebb2dc36d0efb017 space=ef3572f377585cb36189107940859d33d2fa8444bfea5ef689888a22a2739b27 apps=subscription users="6c09596ff593809f139e66573df84291d4a58ed4542d0e48e96db993e3731d97 a1c163f989a21c13913e261eef3aee0f1a2a1cb2d69012ac4fd7976bd6eb44cf f03740a2725d5ac45d57eec71715377c10a0b2e1b4562e5c5650405405c8eaa0" common=11712379169289559818 together="2.04s 2.387s 2.747s 2.94s 3.249s 3.786s 3.792s 4.136s" times="2.747s 2.771s 4.449s" release=6 final=1 searchable=yes
  script 2 collisions identity=402114692072e1399bdff640d604e97034664796d307f8b81c2ae3f11afbd7e9 space=ef3572f377585cb36189107940859d33d2fa8444bfea5ef689888a22a2739b27 apps=subscription users="6c09596ff593809f139e66573df84291d4a58ed4542d0e48e96db993e3731d97 a1c163f989a21c13913e261eef3aee0f1a2a1cb2d69012ac4fd7976bd6eb44cf f03740a2725d5ac45d57eec71715377c10a0b2e1b4562e5c5650405405c8eaa0" common=11712379169289559818 together="2.04s 2.387s 2.747s 2.94s 3.249s 3.786s 3.792s 4.136s" times="2.387s 2.747s" release=6 final=1 searchable=yes
  fault clock-skew 2.3735s 2.8995s hosts=2 skew=16h49m44.181126485s
  fault slow 2.242s 4.479s hosts=3 factor=1 extra=682ms bandwidth=0
