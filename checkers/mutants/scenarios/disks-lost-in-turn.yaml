about: Without beacons, each of three hosts loses its disk, minutes after the previous one. The attachment survives, as its message does.
duration: 420s
sample: 140s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
faults:
  - {kind: lost-disk, groups: [ann], begin: 20s, end: 25s}
  - {kind: restored-disk, groups: [bob], backup: 1s, begin: 180s, end: 185s}
  - {kind: lost-disk, groups: [cat], begin: 340s, end: 345s}
steps:
  - {at: 3s, by: ann, do: create_channel, with: {name: hall}, as: channel}
  - {by: ann, do: send_message, with: {channel: $channel, text: the contract}, as: message}
  - {by: ann, do: add_attachment, with: {message: $message, name: contract, media_type: text/plain, data: 7369676e6564}, as: file, reply: durable}
  - {at: 400s, by: cat, do: fetch_attachment, with: {attachment: $file}, as: got, reply: any}
