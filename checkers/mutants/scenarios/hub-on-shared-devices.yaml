about: Users take turns on two devices, and each asks for the views of the Hub that the last one was shown.
duration: 12s
groups:
  - {name: owners, count: 1, role: owner}
  - {name: people, count: 2, role: member}
  - {name: shared, count: 2, role: member}
work:
  - {kind: collisions, groups: [owners, people], apps: [hub], shared: [shared], operations: 60}
  - {kind: chat, groups: [owners, people], operations: 30}
