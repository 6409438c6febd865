# Leaving takes nothing that the beacons stored before it. Bob's handover note from his phone stays when he leaves on a laptop that lacks it.
duration: 50s
network: {latency: 20ms}
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: phone, count: 1}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: bob, do: delegate, with: {who: phone, role: member, device: true}}
  - {at: 5s, by: phone, do: accept_link, with: {user: bob}, reply: final}
  - {at: 20s, by: bob, do: cut}
  - {at: 20.1s, by: phone, do: send_message, with: {channel: $hall, text: the keys are in my desk}, reply: durable}
  - {at: 21.5s, by: bob, do: revoke, with: {who: bob}, reply: final}
  - {at: 21.6s, do: heal}
assert:
  - {name: seen, at: 21.4s, groups: [ann], query: Message, field: text, equals: the keys are in my desk}
  - {name: stays, groups: [ann], query: Message, field: text, equals: the keys are in my desk}
