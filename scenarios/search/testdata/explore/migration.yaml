about: Bob's node is upgraded from release 3. It migrates its disk, and later ends the rollback window.
duration: 9s
durable: 0.5  # Bob restarts before one of his writes is durable
network: {latency: 20ms}
node: {rollback_window: 2s}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, kernel: 3, then: 5}
  - {name: cat, count: 1, role: member}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 3s, by: bob, do: send_message, with: {channel: $hall, text: durable}}
  - {at: 3500ms, by: bob, do: cut}
  - {at: 3600ms, by: bob, do: send_message, with: {channel: $hall, text: only on this disk}}
  - {at: 4s, by: bob, do: crash}
  - {at: 5s, by: bob, do: restart}
  - {at: 5500ms, by: bob, do: send_message, with: {channel: $hall, text: in both formats}}
  - {at: 8s, do: heal}
