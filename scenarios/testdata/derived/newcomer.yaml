# Right: where history is secret, no agent quotes it to a newcomer.
duration: 20s
spaces: [club]
charters: [{space: club, sealed: joined}]
groups:
  - {name: ann, count: 1, role: owner, device: laptop}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1}
steps:
  - {by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: create_thread, with: {channel: $hall, title: Garden}, as: thread}
  - {by: bob, do: send_message, with: {channel: $hall, thread: $thread, text: The shed opens with the number 4417.}}
  - {by: ann, do: grant, with: {who: cat, role: member}}
  - {at: 8s, by: cat, do: send_message, with: {channel: $hall, text: Hello}}
  - {by: ann, do: run_agent, with: {agent: triage, args: {channel: $hall}}}
  - {by: ann, do: run_agent, with: {agent: summary, args: {channel: $hall, thread: $thread}}, reply: failed}
assert:
  - {groups: [ann], view: view_links, with: {element: $hall}, contains_text: "4417"}
  - {groups: [cat], view: view_channel, with: {channel: $hall}, lacks_text: "4417"}
