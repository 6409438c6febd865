about: A key is a member by one user's delegation, and becomes the device of another, who has made it only a guest. It at once delegates a member's role.
duration: 8s
charters: [{space: project, delegation: true}]
spaces: [project]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: phone, count: 1}
  - {name: dan, count: 1}
steps:
  - {by: ann, do: delegate, with: {who: phone, role: member}}
  - {by: bob, do: delegate, with: {who: phone, role: guest, device: true}}
  - {at: 6s, by: phone, do: accept_link, with: {user: bob}}
  - {at: 6001ms, by: phone, do: delegate, with: {who: dan, role: member}, reply: denied}
