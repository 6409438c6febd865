# Bob's final work stays when his offline phone turns out to have used up his quota at lower logical clocks.
duration: 40s
spaces: [club]
placements: [{space: club, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: club, quota: 1000}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: phone, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: phone, do: cut}
  - {by: phone, do: sign_in, with: {seed: bob}}
  - {by: phone, do: create_channel, with: {name: one}}
  - {by: phone, do: create_channel, with: {name: two}}
  - {by: phone, do: create_channel, with: {name: a third channel whose long name uses up what is left of the quota of one thousand bytes}, reply: invalidated}
  - {at: 8s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: send_message, with: {channel: $hall, text: first}}
  - {by: ann, do: send_message, with: {channel: $hall, text: second}}
  - {by: ann, do: send_message, with: {channel: $hall, text: third}}
  - {at: 15s, by: bob, do: send_message, with: {channel: $hall, text: my report}, reply: final}
  - {at: 25s, do: heal}
assert:
  - {groups: [ann], query: Message, field: text, contains: my report}
