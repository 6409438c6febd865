# Bob leaves a room and writes into it, which is denied. His tab crashes before it has saved the departure, so no replica
# shows why the denial was right (confidentiality/room-members-write).
lgos-sim-plan: 1
seed: 1
nodes: 4
device: cpu
scenario:
  name: write-behind-leaving-a-room
  about: ""
  nodes: 4
  duration: 12s
  sample: 2s
  network:
    kind: regions
  spaces:
    - project
  groups:
    - name: ann
      count: 1
      role: owner
    - name: bob
      count: 1
      role: member
    - name: rest
      count: 2
      role: member
  faults:
    - kind: stalled-disk
      groups:
        - bob
      begin: 5.5s
      end: 9s
    - kind: power-loss
      groups:
        - bob
      begin: 8s
      end: 9.5s
      restart:
        least: 1s
  node:
    kernel: 6
  steps:
    - {at: 1s, by: ann, do: create_channel, with: {name: nook}, as: nook, line: 11}
    - {at: 2s, by: ann, do: create_room, with: {channel: $nook, kind: private, title: Nook}, as: room, line: 12}
    - {at: 3s, by: ann, do: add_room_member, with: {room: $room, user: bob}, line: 13}
    - {at: 5s, by: bob, do: view_room, with: {room: $room}, line: 14}
    - {at: 6s, by: bob, do: remove_room_member, with: {room: $room, user: bob}, reply: [any], line: 15}
    - {at: 7s, by: bob, do: send_message, with: {channel: $nook, text: "one more thing"}, reply: [any], line: 16}
plan: |
  calm 12s
  end 1m27.766s
  sample 2s
  sample 4s
  sample 6s
  sample 8s
  sample 10s
  sample 12s
  sample 14s
  sample 16s
  sample 18s
  sample 20s
  sample 22s
  sample 24s
  sample 26s
  sample 28s
  sample 30s
  sample 32s
  sample 34s
  sample 36s
  sample 38s
  sample 40s
  sample 42s
  sample 44s
  sample 46s
  sample 48s
  sample 50s
  sample 52s
  sample 54s
  sample 56s
  sample 58s
  sample 1m0s
  sample 1m2s
  sample 1m4s
  sample 1m6s
  sample 1m8s
  sample 1m10s
  sample 1m12s
  sample 1m14s
  sample 1m16s
  sample 1m18s
  sample 1m20s
  sample 1m22s
  sample 1m24s
  sample 1m26s
  script 1 session
  script 2 session
  script 3 session
  script 4 session
  script 4 step name=line-11 line=11 times=1s space=project do=create_channel with="{\"name\":\"nook\"}" as=nook
  script 4 step name=line-12 line=12 times=2s space=project do=create_room with="{\"channel\":\"$nook\",\"kind\":\"private\",\"title\":\"Nook\"}" as=room
  script 4 step name=line-13 line=13 times=3s space=project do=add_room_member with="{\"room\":\"$room\",\"user\":\"bob\"}"
  script 3 step name=line-14 line=14 times=5s space=project do=view_room with="{\"room\":\"$room\"}"
  script 3 step name=line-15 line=15 times=6s space=project do=remove_room_member with="{\"room\":\"$room\",\"user\":\"bob\"}" reply=any
  script 3 step name=line-16 line=16 times=7s space=project do=send_message with="{\"channel\":\"$nook\",\"text\":\"one more thing\"}" reply=any
  fault stalled-disk 5.5s 9s hosts=3
  fault power-loss 8.448343734s 9.448343734s hosts=3
