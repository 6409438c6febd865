# An owner behind a partition forces the space onto a beacon there, and its writes become durable on that. The first beacons cannot have them
# until the partition heals (durability/beacon-repair).
lgos-sim-plan: 1
seed: 375216102521195
nodes: 18
hosts: 4-18
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: Writes become durable on a forced beacon that is cut off.
  nodes: 18
  duration: 4m22.349s
  sample: 7.5s
  network:
    kind: regions
    jitter: 0.17
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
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
      count: 2
      all: true
      role: owner
      device: laptop
    - name: people
      all: true
      role: member
      device: phone
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 512 kbit/s
      down: 512 kbit/s
    - name: liars
      count: 1
      liar:
        kind: divider
      signaling: true
    - name: beacons
      count: 3
      all: true
      role: member
      beacon: true
      service: true
    - name: reserve
      count: 1
      all: true
      beacon: true
    - name: failing
      count: 1
      all: true
      beacon: true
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
    - name: operator
      count: 1
      all: true
      role: owner
    - name: refuge
      count: 1
      all: true
      beacon: true
    - name: old-tab
      count: 1
      all: true
  node:
    kernel: 6
    limits:
      journal_waiting: 4
      journal_refused: 1
      broadcast_announcements: 4
      broadcast_leaders: 2
      quorum_writes: 2
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes durability fail
    - checker: durability
      why: shrunk to what makes durability fail
    - checker: linearizability
      why: shrunk to what makes durability fail
    - checker: kept
      why: shrunk to what makes durability fail
    - checker: gone
      why: shrunk to what makes durability fail
    - checker: steps
      why: shrunk to what makes durability fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
        - failing
      beacons: 4
      spares:
        - reserve
      silence: 9.459s
  charters:
    - space: project
      retention: 10m0s
plan: |
  calm 1m14.247s
  end 4m46.79128s
  sample 7.758s
  sample 7.96s
  sample 17.023s
  sample 24.523s
  sample 39.523s
  sample 53.31s
  sample 59.247s
  sample 1m6.747s
  sample 1m14.247s
  sample 1m21.747s
  sample 1m29.247s
  sample 1m36.747s
  sample 1m44.247s
  sample 1m51.747s
  sample 1m59.247s
  sample 2m6.747s
  sample 2m14.247s
  sample 2m21.747s
  sample 2m29.247s
  sample 2m36.747s
  sample 2m44.247s
  sample 2m51.747s
  sample 2m59.247s
  sample 3m6.747s
  sample 3m14.247s
  sample 3m21.747s
  sample 3m29.247s
  sample 3m36.747s
  sample 3m44.247s
  sample 3m51.747s
  sample 3m59.247s
  sample 4m6.747s
  sample 4m14.247s
  sample 4m21.747s
  sample 4m29.247s
  sample 4m36.747s
  sample 4m44.247s
  script 18 races identity=0e609ce5ec4fe3ee41cc411655331ddb7e0aa48e1c26ff43e1042a4f491e4681 space=f698473ae367edfed95ea7857af00a19fd30c992f511ec67232aca0959d6c687 release=6 within=5ms spare=1m8.247s peers="3 5 9 13 2" devices=7 times="5.086s 6.647s 1m1.643s 1m6.049s 1m6.196s 1m9.744s 1m12.408s" searchable=yes
  script 5 races identity=152e9de19056ffbdad12781f436bc508483fed9e8a53c1f0fb1b5b3169abbb09 space=f698473ae367edfed95ea7857af00a19fd30c992f511ec67232aca0959d6c687 release=6 within=5ms spare=1m8.247s peers="9 13 2 18 3" devices=7 times="3.512s 6.758s 1m1.7s 1m3.582s 1m3.677s 1m3.758s 1m3.817s 1m7.067s 1m7.352s" searchable=yes
  script 9 races identity=12fe7a473669e5d3f983143f4f2aa4de92264b1ad6e615d7e5cad7a219e88bd0 space=f698473ae367edfed95ea7857af00a19fd30c992f511ec67232aca0959d6c687 release=6 within=5ms spare=1m8.247s peers="13 2 18 3 5" devices=7 times="54.997s 1m3.806s 1m6.145s 1m6.565s 1m13.685s" searchable=yes
  script 13 races identity=9f51762dbdd90962ae1d734694e5fef5c82e49a2c56ef5426c85514caae76b98 space=f698473ae367edfed95ea7857af00a19fd30c992f511ec67232aca0959d6c687 release=6 within=5ms spare=1m8.247s peers="2 18 3 5 9" devices=7 times="3.143s 5.077s 6.682s 55.764s 58.162s 1m7.977s 1m8.265s 1m10.954s" searchable=yes
  script 7 races identity=50dc7cf3ab031211ec4e194808881131128bb464cec573fcb4a7760fc6185a89 space=f698473ae367edfed95ea7857af00a19fd30c992f511ec67232aca0959d6c687 searchable=yes
  script 16 step name=number-1 times=4.169s space=project do=sign_in with="{\"seed\":\"operator\"}" reply=any
  script 14 step name=number-2 times=4.571s space=project do=demote with="{\"role\":\"admin\",\"who\":\"operator\"}" reply=any
  script 16 step name=number-3 times=7.758s space=project do=begin_epoch with="{\"epoch\":1}" reply=any
  script 16 step name=number-4 times=7.758s space=project do=revoke with="{\"who\":\"people\"}" reply=any
  script 16 step name=number-5 times=8.215s space=project do=force_checkpoint with="{\"acks\":1,\"beacons\":[\"refuge\"]}" reply=any
  fault partition 4.169s 54.835s from=6,16 to=1-5,7-15,17-18
