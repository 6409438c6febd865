# Each of Bob's two devices stays within his quota while they are apart. Together they exceed it, so a write must lose its effect.
duration: 14s
charters: [{space: project, quota: 1000}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: phone, count: 1, role: member}
steps:
  - {by: phone, do: cut}
  - {by: phone, do: sign_in, with: {seed: bob}}
  - {by: phone, do: create_channel, with: {name: one}, reply: accepted}
  - {by: phone, do: create_channel, with: {name: two}, reply: accepted}
  - {by: bob, do: create_channel, with: {name: three}}
  - {by: bob, do: create_channel, with: {name: four}}
  - {do: heal}
