# A host reports one consent for all its spaces, and its user still consents in the second.
duration: 10s
spaces: [project, town]
groups:
  - {name: ann, count: 1, role: owner, all: true}
  - {name: bob, count: 1, role: member, all: true, device: laptop}
steps:
  - {at: 2s, by: bob, do: consent, space: project, with: {on: true}}
  - {at: 3s, by: bob, do: consent, space: town, with: {on: true}}
  - {at: 4s, by: bob, do: consent, space: project, with: {on: false}}
