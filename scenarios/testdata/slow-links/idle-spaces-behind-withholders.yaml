# Some hosts have only neighbours that forward nothing, and depend on their anchors. They poll those rarely in each of 20 idle spaces,
# but an anchor answers the last poll as soon as it has news.
duration: 60s
network: {latency: 25ms, congestion: true, up: 100 Mbit/s, down: 100 Mbit/s}
spaces: [s1, s2, s3, s4, s5, s6, s7, s8, s9, s10, s11, s12, s13, s14, s15, s16, s17, s18, s19, s20]
node: {membership: {active: 3}, contacts: ann}
groups:
  - {name: ann, count: 1, role: owner, all: true}
  - {name: team, count: 3, role: member, all: true}
  - {name: withholders, count: 10, role: member, all: true, liar: {kind: withholder}}
work: [{kind: broadcasts, groups: [ann], begin: 25s, every: 11s, operations: 3}]
assert: [{metric: delivery p100, from: 25s, below: 6s}]
