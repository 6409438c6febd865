# Right: a release without tasks in sealed spaces does not resume one that a later release began.
duration: 15s
charters: [{space: project, sealed: shared, version: 1}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, kernel: 6, later: ["4"]}
steps:
  - {by: ann, do: create_channel, with: {name: hall}}
  - {at: 5s, by: bob, do: run_task, with: {name: prefixsum.u32, input: [1, 2, 3], deadline: 60s}, reply: accepted}
  - {at: 7s, by: bob, do: crash}
  - {at: 8s, by: bob, do: restart}
