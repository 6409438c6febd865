# Right: a summary from after an upgrade is not taken away by an edit from before it, but by the next one.
duration: 20s
spaces: [club]
charters: [{space: club, version: 2}]
groups:
  - {name: ann, count: 1, role: owner, device: laptop}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
steps:
  - {by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: bob, do: send_message, with: {channel: $hall, text: The shed opens.}, as: oops}
  - {by: bob, do: edit_message, with: {message: $oops, text: The shed opens with the number 4417.}}
  - {by: ann, do: upgrade_space}
  - {by: ann, do: run_agent, with: {agent: triage, args: {channel: $hall}}}
  - {at: 15s, by: bob, do: edit_message, with: {message: $oops, text: Ask me.}}
assert:
  - {at: 14s, view: view_links, with: {element: $hall}, contains_text: "4417"}
  - {view: view_channel, with: {channel: $hall}, lacks_text: "4417"}
