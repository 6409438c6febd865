about: A deleted document leaves the trash after the retention. Unlike a message, it does not leave because its text is erased.
duration: 50s
spaces: [club]
placements: [{space: club, on: [servers]}]
charters: [{space: club, sealed: shared, retention: 20s}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 3s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: create_document, with: {title: Draft}, as: draft}
  - {by: ann, do: delete_document, with: {document: $draft}, reply: final}
  - {at: 35s, by: ann, do: send_message, with: {channel: $hall, text: time passes}, reply: final}
  - {at: 42s, by: ann, do: restore_element, with: {element: $draft}, reply: not-found}
