# Right: an agent's summary of a thread goes when a message is deleted, returns with it, and goes again when it is edited. An
# edit that the agent has seen changes nothing, and only its source can bring the summary back.
duration: 26s
groups:
  - {name: ann, count: 1, role: owner, device: laptop}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
steps:
  - {by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: create_thread, with: {channel: $hall, title: Garden}, as: thread}
  - {by: bob, do: send_message, with: {channel: $hall, thread: $thread, text: The shed opens with the number 4417.}, as: oops}
  - {by: cat, do: send_message, with: {channel: $hall, thread: $thread, text: The lader is in the shed.}, as: typo}
  - {by: cat, do: edit_message, with: {message: $typo, text: The ladder is in the shed.}}
  - {by: ann, do: run_agent, with: {agent: summary, args: {channel: $hall, thread: $thread}}}
  - {at: 12s, by: bob, do: delete_message, with: {message: $oops}}
  - {at: 16s, by: bob, do: restore_element, with: {element: $oops}}
  - {at: 20s, by: bob, do: edit_message, with: {message: $oops, text: Ask me for the number.}}
assert:
  - {at: 11s, groups: [cat], view: view_chat, with: {channel: $hall, subscribe: true}, contains_text: Summary of}
  - {at: 15s, groups: [cat], view: view_chat, with: {channel: $hall, subscribe: true}, lacks_text: "4417"}
  - {at: 15s, query: '*[*~"4417"] | count', equals: 0}
  - {at: 15s, groups: [ann], view: view_trash, field: total, equals: 1}
  - {at: 19s, groups: [cat], view: view_channel, with: {channel: $hall, thread: $thread, subscribe: true}, contains_text: Summary of}
  - {groups: [cat], view: view_channel, with: {channel: $hall, thread: $thread, subscribe: true}, lacks_text: "4417"}
  - {query: '*[*~"4417"] | count', equals: 0}
