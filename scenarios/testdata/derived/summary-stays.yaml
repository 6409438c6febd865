# Right: a summary stays when something is deleted that the agent has not read.
duration: 14s
groups:
  - {name: ann, count: 1, role: owner, device: laptop}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
steps:
  - {by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: create_thread, with: {channel: $hall, title: Garden}, as: thread}
  - {by: bob, do: send_message, with: {channel: $hall, thread: $thread, text: The ladder is in the shed.}}
  - {by: ann, do: run_agent, with: {agent: summary, args: {channel: $hall, thread: $thread}}}
  - {at: 9s, by: bob, do: send_message, with: {channel: $hall, thread: $thread, text: Thanks}, as: later}
  - {by: bob, do: delete_message, with: {message: $later}}
assert:
  - {view: view_chat, with: {channel: $hall}, contains_text: Summary of}
