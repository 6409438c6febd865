about: Ann attaches a file and leaves for good. The other hosts lose their disks in turn, and its keepers repair each other.
duration: 900s
sample: 450s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: dan, count: 1, role: member}
faults:
  - {kind: power-loss, groups: [ann], begin: 10s, end: 11s, lasting: true}
  - {kind: lost-disk, groups: [bob], begin: 200s, end: 205s}
  - {kind: lost-disk, groups: [cat], begin: 400s, end: 405s}
  - {kind: lost-disk, groups: [dan], begin: 600s, end: 605s}
steps:
  - {at: 3s, by: ann, do: create_channel, with: {name: hall}, as: channel}
  - {by: ann, do: send_message, with: {channel: $channel, text: the contract}, as: message}
  - {by: ann, do: add_attachment, with: {message: $message, name: contract, media_type: text/plain, data: 7369676e6564}, as: file, reply: durable}
  - {at: 800s, by: dan, do: fetch_attachment, with: {attachment: $file}, as: got, reply: any}
