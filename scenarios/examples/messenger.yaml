# A private room. Eve is a member of the space but not of the room: she can neither read nor write there, and gets neither the
# file nor the call. Not even a query finds the message, because she lacks its key.
about: Ann and Bob talk, share a file and call each other in a private room, which Eve cannot enter.
duration: 25s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: eve, count: 1, role: member, device: laptop}
  - {name: rest, count: 3, role: member}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: plans}, as: channel}
  - {by: ann, do: create_room, with: {title: Plans, kind: private, channel: $channel}, as: room}
  - {by: ann, do: add_room_member, with: {room: $room, user: $bob}}
  - {by: ann, do: register_device, with: {name: desktop}}
  - {by: bob, do: register_device, with: {name: phone}}
  - {by: eve, do: register_device, with: {name: laptop}}
  - {by: bob, do: send_message, with: {channel: $channel, text: book the venue}, as: message}
  - {by: eve, do: send_message, with: {channel: $channel, text: let me in}, reply: private}
  - {by: eve, do: add_room_member, with: {room: $room, user: $eve}, reply: app-rule}
  - {by: ann, do: offer_file, with: {room: $room, name: agenda, data: 6167656e646120666f72204d6f6e646179}, as: file}
  - {by: ann, do: start_call, with: {room: $room, title: Kick-off}, as: call}
  - {by: bob, do: fetch_file, with: {file: $file}}
  - {by: eve, do: fetch_file, with: {file: $file}, reply: not-found}
  - {by: ann, do: join_call, with: {call: $call}}
  - {by: bob, do: join_call, with: {call: $call}}
  - {by: eve, do: join_call, with: {call: $call}, reply: not-found}
  - {by: bob, do: listen, with: {call: $call}}
  - {by: ann, do: speak, with: {call: $call, audio: 68656c6c6f20426f622c20697420697320416e6e}}
  - {by: bob, do: leave_call, with: {call: $call}}
  - {by: ann, do: create_task_from, with: {source: $message, title: Book the venue}}
  - {by: eve, do: run_agent, with: {agent: roomsearch, args: {phrase: venue}}}
assert:
  - {groups: [ann, bob], view: view_room, with: {room: $room}, field: messages.text, equals: [book the venue]}
  - {groups: [ann, bob], view: view_room, with: {room: $room}, field: messages.0.links.title, equals: [Book the venue]}
  - {groups: [ann, bob], view: view_call, with: {call: $call}, field: history.event, equals: [join, join, leave]}
  - {groups: [eve], view: view_rooms, field: total, equals: 0}
  - {groups: [eve], view: view_rooms, field: search.hits.count, equals: 0}
  - {groups: [eve], query: 'Message | count', equals: 0}
  - {metric: files fetched, equals: 1}
  - {metric: voice frames heard, equals: 1}
