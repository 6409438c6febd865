about: Ann deletes a policy while Bob, who is cut off, defines a role with it.
duration: 16s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: admin}
  - {name: cat, count: 1, role: member}
faults:
  - {kind: partition, groups: [bob], begin: 5s, end: 9s}
steps:
  - {at: 2s, by: ann, do: define_policy, with: {name: hints, clauses: [{types: [Hint]}]}, as: policy}
  - {at: 6s, by: ann, do: delete_policy, with: {policy: $policy}}
  - {at: 7s, by: bob, do: define_role, with: {name: Reviewer, level: member, policy: $policy}}
  - {at: 15s, by: ann, do: view_access}
