# Right: a user's newer device reads the user's own hints, even if they quote a private room's message from before its time.
duration: 20s
charters: [{space: project, sealed: joined}]
groups:
  - {name: ann, count: 1, role: owner, device: laptop}
  - {name: bob, count: 1, role: member}
  - {name: phone, count: 1}
steps:
  - {by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: create_room, with: {title: Den, kind: private, channel: $hall}}
  - {by: ann, do: send_message, with: {channel: $hall, text: "The code is canary:amiuvejqdnvmyketagtqnsofwkdfpadc"}}
  - {by: ann, do: delegate, with: {who: phone, role: member, device: true}}
  - {by: phone, do: accept_link, with: {user: ann}}
  - {at: 10s, by: ann, do: run_agent, with: {agent: triage, args: {channel: $hall}}}
  - {at: 15s, by: phone, do: view_links, with: {element: $hall}}
assert: [{groups: [phone], view: view_links, with: {element: $hall}, contains_text: The code is}]
