# Without a quorum, a departure that asks for final is denied. Other requests do not wait for it, nor does a plain departure.
duration: 40s
network: {latency: 20ms}
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: phone, count: 1}
  - {name: servers, count: 3, beacon: true}
work: [{kind: membership, leavers: [bob], leave_final: true}] # at 20 to 27 s
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: bob, do: delegate, with: {who: phone, role: member, device: true}}
  - {at: 5s, by: phone, do: accept_link, with: {user: bob}, reply: final}
  - {at: 10s, by: bob, do: cut}
  - {at: 27s, by: bob, do: send_message, with: {channel: $hall, text: still here}}
  - {at: 37s, by: bob, do: revoke, with: {who: bob}}
  - {at: 38s, do: heal}
assert:
  - {name: stays, groups: [ann], query: Message, field: text, equals: still here}
