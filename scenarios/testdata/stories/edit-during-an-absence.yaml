# Right: an agent does not repeat an edit to a member who was out of the space when it was made.
duration: 20s
charters: [{space: project, sealed: joined}]
groups:
  - {name: ann, count: 1, role: owner, device: laptop}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
steps:
  - {by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: bob, do: send_message, with: {channel: $hall, text: The code follows}, as: message}
  - {by: ann, do: revoke, with: {who: cat}}
  - {at: 6s, by: bob, do: edit_message, with: {message: $message, text: "The code is canary:amiuvejqdnvmyketagtqnsofwkdfpadc"}}
  - {at: 8s, by: ann, do: grant, with: {who: cat, role: member}}
  - {at: 10s, by: ann, do: run_agent, with: {agent: triage, args: {channel: $hall}}}
assert: [{groups: [ann], view: view_links, with: {element: $hall}, contains_text: The code is}]
