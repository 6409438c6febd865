about: Ann attaches five files, and Bob fetches one after the other.
duration: 60s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: rest, count: 8, role: member}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: plans}, as: channel}
  - {by: ann, do: send_message, with: {channel: $channel, text: the drafts}, as: message}
  - {by: ann, do: add_attachment, with: {message: $message, name: first, media_type: text/plain, data: 6669727374206c6f6f6b}, as: first}
  - {by: ann, do: add_attachment, with: {message: $message, name: second, media_type: text/plain, data: 7365636f6e64206c6f6f6b}, as: second}
  - {by: ann, do: add_attachment, with: {message: $message, name: third, media_type: text/plain, data: 7468697264206c6f6f6b}, as: third}
  - {by: ann, do: add_attachment, with: {message: $message, name: fourth, media_type: text/plain, data: 666f75727468206c6f6f6b}, as: fourth}
  - {by: ann, do: add_attachment, with: {message: $message, name: fifth, media_type: text/plain, data: 6669667468206c6f6f6b}, as: fifth}
  - {by: bob, do: fetch_attachment, with: {attachment: $first}}
  - {by: bob, do: fetch_attachment, with: {attachment: $second}}
  - {by: bob, do: fetch_attachment, with: {attachment: $third}}
  - {by: bob, do: fetch_attachment, with: {attachment: $fourth}}
  - {by: bob, do: fetch_attachment, with: {attachment: $fifth}}
