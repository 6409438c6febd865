# Right: without beacons, a file in the trash outlasts disks that are full for a while.
duration: 40s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: rest, count: 2, role: member}
faults: [{kind: full-disk, groups: [ann, rest], begin: 15s, end: 30s, room: 1500, reported: true}]
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: send_message, with: {channel: $hall, text: the signed lease}, as: message}
  - {by: ann, do: add_attachment, with: {message: $message, name: scan.txt, media_type: text/plain, data: $0x7369676e6564}, as: file, reply: durable}
  - {at: 10s, by: ann, do: delete_message, with: {message: $message}}
  - {at: 18s, by: ann, do: send_message, with: {channel: $hall, text: still room for this}, reply: any}
  - {at: 35s, by: ann, do: restore_element, with: {element: $message}}
  - {at: 38s, by: ann, do: fetch_attachment, with: {attachment: $file}}
