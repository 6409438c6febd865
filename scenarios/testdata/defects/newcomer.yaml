about: Under secret history, Bob creates a channel on v0.2. A later member should be able to read it.
duration: 10s
spaces: [club]
charters: [{space: club, sealed: joined}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, build: v0.2}
  - {name: new, count: 1}
steps:
  - {at: 2s, by: bob, do: create_channel, with: {name: hall}}
  - {at: 5s, by: ann, do: grant, with: {who: new, role: member}}
  - {at: 8s, by: new, do: view_inbox}
