# A host that comes back online applies two changes of its user's role at once, so no view shows the role between them.
duration: 15s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
faults: [{kind: offline, groups: [bob], begin: 3s, end: 8s}]
steps:
  - {at: 2s, by: bob, do: view_documents, with: {subscribe: true}}
  - {at: 4s, by: ann, do: grant, with: {who: bob, role: admin}}
  - {at: 6s, by: ann, do: revoke, with: {who: bob}}
