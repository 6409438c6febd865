# Faults that begin at an event instead of a time. Bob's tab crashes once his first message is on his disk, before he has
# told anyone. Cat is cut off in the step in which she gets it.
about: A write that is saved but never announced still reaches everyone.
duration: 12s
durable: 0.5  # Bob never gets a reply
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: rest, count: 2, role: member}
faults:
  - {kind: tab-crash, groups: [bob], begin: 4s, trigger: {after: note, of: saved}}
  - {kind: partition, groups: [cat], begin: 4s, length: 2s, trigger: {before: note, of: applied}}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 4s, by: bob, do: send_message, with: {channel: $hall, text: hello}, reply: any}
assert:
  - {query: Message, field: text, equals: [hello]}
