# Bob's full disk keeps his message but not Ann's, on which it depends. His tab restarts, and Ann loses her disk with the only other
# copy, so nobody can ever apply his message (convergence/acknowledged-writes).
duration: 20s
durable: 1e-12
durable_why: the message is lost before it is durable
no_excuse: [convergence/stranded]
groups:
  - {name: owner, count: 1, role: owner}
  - {name: ann, count: 1, role: member}
  - {name: bob, count: 1, role: member}
faults:
  - {kind: offline, groups: [owner], begin: 4s, end: 16s}
  - {kind: full-disk, groups: [bob], begin: 4s, end: 16s, room: 700}
  - {kind: offline, groups: [ann], begin: 7s, end: 16s}
  - {kind: tab-crash, groups: [bob], begin: 10s, end: 12s, restart: {least: 1s}}
  - {kind: lost-disk, groups: [ann], begin: 10s, end: 12s, restart: {least: 1s}}
steps:
  - {at: 2s, by: owner, do: create_channel, with: {name: hall}, as: hall}
  - at: 5s
    by: ann
    do: send_message
    with:
      channel: $hall
      text: >-
        long long long long long long long long long long long long long long long long long long long long long long long long
        long long long long long long long long long long long long long long long long long long long long long long long long
        long long long long long long long long long long long long long long long long long long long long long long long long
        long long long long long long long long long long long long long long long long long long long long long long long long
        long long long long long long long long long long long long long long long long long long long long long long long long
        long long long long long long long long long long long long long long long long long long long long long long long long
        long long long long long long long long long long long long long long long long long long long long long long long long
        long long long long long long long long long long long long long long long long long long long long long long long long
  - {at: 8s, by: bob, do: send_message, with: {channel: $hall, text: agreed}}
