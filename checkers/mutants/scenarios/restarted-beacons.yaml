about: Ann attaches a file and leaves. The beacons restart, and Bob fetches the file.
duration: 65s
spaces: [project]
placements:
  - {space: project, on: [first]}
groups:
  - {name: ann, count: 1, role: member}
  - {name: bob, count: 1, role: owner}
  - {name: first, count: 3, beacon: true}
waive:
  - {checker: linearizability, why: the story makes no quorum read}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: plans}, as: channel}
  - {by: ann, do: send_message, with: {channel: $channel, text: the agenda}, as: message}
  - by: ann
    do: add_attachment
    with: {message: $message, name: agenda, media_type: text/plain, data: 6167656e646120666f72204d6f6e646179}
    as: agenda
    reply: durable
  - {at: 8s, by: ann, do: crash}
  - {by: first, do: crash, with: {power: true}}
  - {by: first, do: restart}
  - {at: 50s, by: bob, do: fetch_attachment, with: {attachment: $agenda}}
