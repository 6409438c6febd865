nodes: 8
duration: 15s
work:
  - kind: agents
    groups: [people]
    operations: 3
    file: count.wasm
    args: {label: Census}
