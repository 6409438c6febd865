about: Ann removes Dan from a sealed space, so the next write needs a new key, which Dan must not get.
duration: 6s
network: {latency: 20ms}
node: {receipts: 1}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: dan, count: 1, role: member}
charters: [{space: project, sealed: shared}]
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 3s, by: ann, do: revoke, with: {who: dan}}
  - {at: 3200ms, by: ann, do: send_message, with: {channel: $hall, text: under the new key}}
  - {at: 5s, by: bob, do: send_message, with: {channel: $hall, text: from bob}}
  - {at: 5500ms, by: ann, do: send_message, with: {channel: $hall, text: from ann}}
