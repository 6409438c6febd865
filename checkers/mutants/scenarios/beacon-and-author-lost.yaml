about: The only beacon loses its disk, then the author, and then the beacon again. Each gets the attachment back from the other.
duration: 260s
sample: 130s
spaces: [club]
placements: [{space: club, on: [server], beacons: 1, acks: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: server, count: 1, beacon: true}
faults:
  - {kind: lost-disk, groups: [server], begin: 20s, end: 22s}
  - {kind: lost-disk, groups: [ann], begin: 100s, end: 102s}
  - {kind: lost-disk, groups: [server], begin: 180s, end: 182s}
steps:
  - {at: 3s, by: ann, do: create_channel, with: {name: hall}, as: channel}
  - {by: ann, do: send_message, with: {channel: $channel, text: the contract}, as: message}
  - {by: ann, do: add_attachment, with: {message: $message, name: contract, media_type: text/plain, data: 7369676e6564}, as: file, reply: durable}
  - {at: 250s, by: bob, do: fetch_attachment, with: {attachment: $file}, as: got, reply: any}
