# An owner changes rights, then learns of a new device, and begins another epoch. The device took that for the end of a forwarding of
# keys, and called a message final that its user's removal from the room had invalidated (kept/final-text-shown).
lgos-sim-plan: 1
seed: 149150954423707
nodes: 5
device: ""
set:
  checks: invariants
  enforce: all
scenario:
  name: generated
  about: A run of the generator.
  nodes: 5
  duration: 20s
  sample: 10s
  network:
    kind: regions
    jitter: 0.31
    reorder: 0.1
    congestion: true
    transport: webrtc
    tab_timeout: 3s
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
    - name: new-device
      count: 1
      all: true
      device: laptop
    - name: leaver
      count: 1
      all: true
      role: member
      device: laptop
    - name: beacons
      count: 1
      all: true
      beacon: true
  work:
    - kind: focus
      groups:
        - owners
        - people
      subjects:
        - rooms
        - finality
      operations: 10
      phases:
        - begin: 13.901s
          end: 16.078s
          groups:
            - owners
            - people
          moves: 3
        - begin: 8.699s
          end: 12.251s
          groups:
            - people
          moves: 1
      canaries: true
      final: 0.1
  faults:
    - kind: tab-crash
      groups:
        - beacons
      begin: 15.284s
      end: 18.057s
      times: 2
      restart:
        least: 50ms
        most: 282ms
    - kind: slow
      groups:
        - beacons
      begin: 13.373s
      end: 16.132s
      factor: 4.0
      extra: 123ms
      bandwidth: 2e+06
    - kind: partition
      groups:
        - people
        - beacons
      begin: 13.901s
      end: 16.078s
    - kind: power-loss
      groups:
        - owners
      begin: 16.642s
      end: 17.642s
      restart:
        least: 50ms
        most: 400ms
    - kind: partition
      groups:
        - people
      begin: 8.699s
      end: 12.251s
    - kind: partition
      groups:
        - people
        - new-device
      begin: 3.322s
      end: 5.727s
    - kind: offline
      groups:
        - owners
        - people
      begin: 5.727s
      end: 13.766s
  node:
    kernel: 6
    page: 23
  disk:
    strict: 6ms
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes kept fail
    - checker: linearizability
      why: shrunk to what makes kept fail
    - checker: kept
      why: shrunk to what makes kept fail
    - checker: gone
      why: shrunk to what makes kept fail
    - checker: steps
      why: shrunk to what makes kept fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - all
  searchable: true
  steps:
    - {at: 11.75s, by: owners, do: demote, with: {role: guest, who: people}, reply: [any]}
    - {at: 1s, by: owners, do: create_channel, with: {name: hall}, as: hall, reply: [final, any]}
    - {at: 1.3s, by: owners, do: create_room, with: {channel: $hall, kind: private, title: Plans}, as: room, reply: [final, any]}
    - {at: 1.6s, by: owners, do: add_room_member, with: {room: $room, user: people}, reply: [final, any]}
    - {at: 3.622s, by: people, do: delegate, with: {device: true, role: member, who: new-device}, reply: [final, any]}
    - {at: 3.922s, by: owners, do: revoke, with: {who: leaver}, reply: [final, any]}
    - {at: 4.222s, by: owners, do: remove_room_member, with: {room: $room, user: people}, reply: [final, any]}
    - {at: 5.427s, by: new-device, do: accept_link, with: {user: people}, reply: [final, any]}
    - {at: 5.727s, by: new-device, do: send_message, with: {channel: $hall, text: "the first draft"}, reply: [final, any]}
    - {at: 6.424s, by: new-device, do: send_message, with: {channel: $hall, text: "a second opinion"}, reply: [final, any]}
    - {at: 6.76s, by: new-device, do: send_message, with: {channel: $hall, text: "the last word"}, reply: [final, any]}
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      sealed: joined
      retention: 10m0s
plan: |
  calm 20s
  end 1m33.96456s
  sample 10s
  sample 20s
  sample 30s
  sample 40s
  sample 50s
  sample 1m0s
  sample 1m10s
  sample 1m20s
  sample 1m30s
  script 3 focus identity=8c639df102f3518a633751084004c8688a106e602c85bd5ccde9e9b39d9ba864 space=54fd740d0efe6450505945cd3ffcabc5bbe9e25af719ed226eb50a6f15021b6e subjects="rooms finality" users="d8a7849262109a0af4b89c0cb5390c1fe3019885a4933ec55210c559976ee098 df87d749cd385db6ba095483e08c86e3098a32b1059d871ace651c0d3d86fb9d" taste=16251765810803354935 role=owner release=6 first=yes device=yes canaries=yes final=0.1 views=8.521s times="300ms 4.995s 12.607s 14.96s 15.489s 15.569s 17.067s" searchable=yes
  script 3 step name=number-1 times=11.75s space=project do=demote with="{\"role\":\"guest\",\"who\":\"people\"}" reply=any
  script 3 step name=number-2 times=1s space=project do=create_channel with="{\"name\":\"hall\"}" as=hall reply=final,any
  script 3 step name=number-3 times=1.3s space=project do=create_room with="{\"channel\":\"$hall\",\"kind\":\"private\",\"title\":\"Plans\"}" as=room reply=final,any
  script 3 step name=number-4 times=1.6s space=project do=add_room_member with="{\"room\":\"$room\",\"user\":\"people\"}" reply=final,any
  script 4 step name=number-5 times=3.622s space=project do=delegate with="{\"device\":true,\"role\":\"member\",\"who\":\"new-device\"}" reply=final,any
  script 3 step name=number-6 times=3.922s space=project do=revoke with="{\"who\":\"leaver\"}" reply=final,any
  script 3 step name=number-7 times=4.222s space=project do=remove_room_member with="{\"room\":\"$room\",\"user\":\"people\"}" reply=final,any
  script 2 step name=number-8 times=5.427s space=project do=accept_link with="{\"user\":\"people\"}" reply=final,any
  script 2 step name=number-9 times=5.727s space=project do=send_message with="{\"channel\":\"$hall\",\"text\":\"the first draft\"}" reply=final,any
  script 2 step name=number-10 times=6.424s space=project do=send_message with="{\"channel\":\"$hall\",\"text\":\"a second opinion\"}" reply=final,any
  fault partition 8.699s 12.251s from=4 to=1-3,5
  fault partition 3.322s 5.727s from=2,4 to=1,3,5
  fault offline 5.727s 13.766s from=3-4 to=1-5
