about: Half of the tasks are cancelled while their workers run them, and the others must still be served.
duration: 16s
groups:
  - {name: owners, count: 1, role: owner}
  - {name: people, count: 3, role: member, device: phone}
work:
  - {kind: tasks, workers: [people], requesters: [owners], tasks: 30, size: 48, steps: 64, cancel: 0.5}
