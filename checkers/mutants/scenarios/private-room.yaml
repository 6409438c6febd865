about: Ann, Bob and Dan talk in a private room. Dan is removed, Eve is added, and Cat looks for the messages everywhere.
duration: 30s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: dan, count: 1, role: member}
  - {name: eve, count: 1, role: member}
steps:
  - {by: ann, do: create_channel, with: {name: pay}, as: pay}
  - {by: ann, do: create_room, with: {title: Pay, kind: private, channel: $pay}, as: room}
  - {by: ann, do: add_room_member, with: {room: $room, user: $bob}}
  - {by: ann, do: add_room_member, with: {room: $room, user: $dan}}
  - {by: bob, do: view_room, with: {room: $room}}
  - {by: bob, do: send_message, with: {channel: $pay, text: "first canary:dzbjxrrxjbzdndzbjxrrxjbzdndzbjxr", mentions: [$cat]}, as: first}
  - {by: bob, do: edit_message, with: {message: $first, text: "edited canary:khktidelyrqvgxuxgvqryleditkhktid"}}
  - {by: ann, do: post_hint, with: {about: $pay, kind: summary, value: "canary:rptdtprznhhnzrptdtprznhhnzrptdtp"}}
  - {by: ann, do: remove_room_member, with: {room: $room, user: $dan}}
  - {by: bob, do: send_message, with: {channel: $pay, text: "second canary:yxcnebencxyfslkparorapklsfyxcneb"}}
  - {by: ann, do: add_room_member, with: {room: $room, user: $eve}}
  - {by: bob, do: save_room_search, with: {phrase: "canary:fflxpnrbrnpxlfflxpnrbrnpxlfflxpn", ranking: lexical, hits: [$first]}}
  - {by: bob, do: send_message, with: {channel: $pay, text: "third canary:mnuhazepgdgpezahunmrctqtcrmnuhaz"}}
  - {by: ann, do: delete_room, with: {room: $room}}
  - {by: ann, do: send_message, with: {channel: $pay, text: "fourth canary:qwbdkzrvhtmcjxlgpnsaeyoufiqwbdkz"}, reply: any}
  - {by: cat, do: send_message, with: {channel: $pay, text: let me in}, reply: any}
  - {by: ann, do: restore_element, with: {element: $room}, reply: any} # v0.2 lacks it; the assertions show its effect
  - {by: dan, do: view_channel, with: {channel: $pay}}
  - {by: cat, do: view_inbox}
  - {by: cat, do: view_hub}
  - {by: cat, do: export_space}
assert:
  - {groups: [ann, bob, eve], view: view_channel, with: {channel: $pay}, field: count, equals: 3}
  - {groups: [dan], view: view_channel, with: {channel: $pay}, field: count, equals: 1}
  - {groups: [cat], view: view_inbox, lacks: canary}
  - {groups: [cat], view: view_hub, lacks: canary}
