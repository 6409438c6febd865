about: Outsiders keep the file of a private room. Bob fetches it, Cat cannot, and Ann then withdraws it.
duration: 7m
charters: [{space: project, version: 2}] # which has no trash
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: admin}
  - {name: rest, count: 3, role: member}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: pay}, as: pay}
  - {by: ann, do: create_room, with: {title: Pay, kind: private, channel: $pay}, as: room}
  - {by: ann, do: add_room_member, with: {room: $room, user: $bob}}
  - {by: ann, do: register_device, with: {name: desktop}}
  - {by: bob, do: register_device, with: {name: phone}}
  - {by: cat, do: register_device, with: {name: tablet}}
  - by: ann
    do: offer_file
    with:
      room: $room
      name: "canary:khktidelyrqvgxuxgvqryleditkhktid"
      data: 63616e6172793a647a626a787272786a627a646e647a626a787272786a627a646e647a626a7872
    as: file
    reply: durable
  - {by: bob, do: fetch_file, with: {file: $file}, as: fetched}
  - {by: cat, do: fetch_file, with: {file: $file}, reply: denied}
  - {by: cat, do: export_space}
  - {at: 20s, by: ann, do: withdraw_file, with: {file: $file}}
assert:
  - {step: fetched, field: data, equals: "canary:dzbjxrrxjbzdndzbjxrrxjbzdndzbjxr"}
