about: Ann's tab is closed until after her task's deadline. When it is back, it must give out no work for that task.
duration: 14s
charters: [{space: project, sealed: shared, version: 2}]
groups:
  - {name: ann, count: 1, role: owner, build: v0.3}
  - {name: bob, count: 1, role: member, device: laptop}
steps:
  - {at: 1s, by: bob, do: consent, with: {on: true}}
  - {by: bob, do: set_terms}
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}}
  - {at: 4s, by: bob, do: crash}
  - {at: 5s, by: ann, do: run_task, with: {name: chat.classify, input: [hello], quorum: 1, deadline: 2s}, reply: accepted}
  - {at: 6s, by: ann, do: crash}
  - {at: 7s, by: bob, do: restart}
  - {at: 11s, by: ann, do: restart}
