about: Bob keeps his inbox open while Ann writes, and must be shown her message.
duration: 10s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: rest, count: 2, role: member}
steps:
  - {by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: send_message, with: {channel: $hall, text: hello}}
assert:
  - {groups: [bob], view: view_inbox, with: {subscribe: true}, contains: hello}
