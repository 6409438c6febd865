# A graph task may quote erased text, so its requester takes it off the disk and cannot resume it after a restart.
duration: 45s
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner, device: laptop}
  - {name: bob, count: 1, role: member, device: laptop}
  - {name: cat, count: 1, role: member, device: laptop}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 4s, by: bob, do: send_message, with: {channel: $hall, text: my password is hunter2}, as: m}
  - {by: bob, do: delete_message, with: {message: $m}}
  - {at: 8s, by: ann, do: run_task, with: {name: graph.query, input: a16571756572796f4368616e6e656c207c20636f756e74, deadline: 60s}, reply: accepted}
  - {at: 9s, by: bob, do: erase_text, with: {element: $m}, reply: final}
  - {at: 15s, by: ann, do: crash}
  - {by: ann, do: restart}
