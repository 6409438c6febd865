# An owner who has been offline removes Bob, whose document a checkpoint has covered meanwhile. It must stay.
duration: 16s
spaces: [club]
placements: [{space: club, on: [servers]}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 4s, by: ann, do: cut}
  - {by: bob, do: create_document, with: {title: Report}, as: report, reply: final}
  - {at: 8s, by: cat, do: save_version, with: {document: $report, title: First draft}, reply: final}
  - {at: 12s, by: ann, do: revoke, with: {who: bob}}
  - {do: heal}
