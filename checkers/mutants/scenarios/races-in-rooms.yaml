about: Users talk in rooms, and further requests follow their writes within 5 ms.
duration: 10s
network: {latency: 20ms}
groups:
  - {name: owners, count: 2, role: owner}
  - {name: people, count: 2, role: member}
  - {name: devices, count: 1, role: member}
work:
  - {kind: apps, apps: [messenger], operations: 80, groups: [owners, people]}
  - {kind: races, operations: 120, devices: [devices]}
