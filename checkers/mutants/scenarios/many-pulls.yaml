about: The middle host of a line reloads again and again, and pulls what it has missed from the same neighbour each time.
duration: 130s
topology: edges
edges: [[ann, bob], [ann, relay], [relay, tab], [tab, next], [next, last]]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: relay, count: 1, role: member}
  - {name: tab, count: 1, role: member}
  - {name: next, count: 1, role: member}
  - {name: last, count: 1, role: member}
work:
  - {kind: broadcasts, groups: [ann], operations: 240, every: 500ms}
faults:
  - {kind: tab-crash, groups: [tab], times: 30, begin: 3s, end: 120s}
