about: Ann attaches a file and leaves for good. A beacon loses its disk, and the other beacons give it the file again.
duration: 40s
spaces: [club]
placements: [{space: club, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: member}
  - {name: bob, count: 1, role: owner}
  - {name: servers, count: 3, beacon: true}
faults:
  - {kind: power-loss, groups: [ann], begin: 10s, end: 11s, lasting: true}
  - {kind: lost-disk, groups: [servers], begin: 20s, end: 22s}
steps:
  - {at: 3s, by: ann, do: create_channel, with: {name: hall}, as: channel}
  - {by: ann, do: send_message, with: {channel: $channel, text: the contract}, as: message}
  - {by: ann, do: add_attachment, with: {message: $message, name: contract, media_type: text/plain, data: 7369676e6564}, reply: durable}
