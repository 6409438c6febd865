# An owner who is offline removes Bob, after Cat has commented on his document. Both must be shown what they have lost.
duration: 16s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: rest, count: 2, role: member}
steps:
  - {by: cat, do: create_goal, with: {title: Launch}, reply: durable}
  - {at: 4s, by: ann, do: cut}
  - {by: bob, do: create_document, with: {title: Report}, as: report, reply: durable}
  - {at: 7s, by: cat, do: save_version, with: {document: $report, title: First draft}, reply: durable}
  - {at: 10s, by: ann, do: revoke, with: {who: bob}}
  - {do: heal}
