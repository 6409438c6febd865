about: Bob's launcher fetches a manifest and a release, stages it, and starts it after a restart.
duration: 8s
network: {latency: 20ms}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, kernel: 4}
  - {name: cat, count: 1, role: member}
rollout: {groups: [bob], size: 1024, publish: [{at: 2s, release: 5}]}
steps:
  - {at: 2s, by: bob, do: create_channel, with: {name: hall}, as: hall}
  - {at: 5s, by: bob, do: crash}
  - {at: 5500ms, by: bob, do: restart}
  - {at: 7s, by: bob, do: send_message, with: {channel: $hall, text: updated}}
