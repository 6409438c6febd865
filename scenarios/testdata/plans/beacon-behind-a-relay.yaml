# Shrunk from generated-77-15: availability/quorum-serves: host 5 did not
# serve request 4294967299 (create_channel), made at 2.013s in space project, by 10.013s although it
# was not cut off from 1 of the beacons [6] (and 4 more).
# Fragile: it fails with only 2 of 3 other network seeds.
lgos-sim-plan: 1
seed: 4193915282354492
nodes: 11
hosts: 3-6,9-10
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with availability/quorum-serves: host 5 did not serve request 4294967299 (create_channel), made at 2.013s in space project, by 10.013s although it was not cut off from 1 of the beacons [6] (and 4 more)"
  nodes: 11
  duration: 22s
  sample: 5.5s
  network:
    kind: regions
    congestion: true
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
      index: true
    - name: movers
      count: 1
      all: true
      role: member
      device: laptop
    - name: phones
      count: 2
      all: true
      device: laptop
    - name: liars
      count: 1
      signaling: true
    - name: beacons
      count: 1
      all: true
      role: member
      beacon: true
      service: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
    - name: devices
      count: 1
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
    fanout: 2
    strangers: true
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes availability fail
    - checker: linearizability
      why: shrunk to what makes availability fail
    - checker: availability
      why: shrunk to what makes availability fail
    - checker: agents
      why: shrunk to what makes availability fail
    - checker: gone
      why: shrunk to what makes availability fail
  durable_why: the plan was shrunk for another failure
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      retention: 2m0s
plan: |
  calm 9.5s
  end 2m3.246s
  script 5 turnover identity=98a4548b53d9265e89e0fa738d9d5f5fabb3dc1560e74fbc4b8ca2902630b7ac space=7427009f8ddbe405ee4113185178fc01797a5c76e189acd75e64967dc3f33a4a role=member others="d2a3eba90a0477ef6c78489f181891552366b7e6c3466daef0192cfc7fd0d6a5 3d5483cc78f4d5b44c075db36aebff8bd6d40d6f8e4d637500c37e540bf04838 4f61359d98e2031d812f3d784d9838f392435ec002c20b2dd847e0ef21645719" moving=4f61359d98e2031d812f3d784d9838f392435ec002c20b2dd847e0ef21645719 links="" device=false agents=true tokens=yes times=2.013s final=1
  fault offline 1.83s 8.964s from=10 to=3-6,9-10
