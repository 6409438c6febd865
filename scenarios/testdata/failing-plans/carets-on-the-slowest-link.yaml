# Four users move their carets four times a second, and Bob's 64 kbit/s carry them before his node notices the queue. Ann's messages
# then take over 5 s (assertions/line-80).
duration: 20s
network: {latency: 25ms, congestion: true, up: 100 Mbit/s, down: 100 Mbit/s}
work: [{kind: broadcasts, groups: [ann], begin: 11s, every: 1s, operations: 4}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, up: 64 kbit/s, down: 64 kbit/s}
  - {name: user1, count: 1, role: member}
  - {name: user2, count: 1, role: member}
  - {name: user3, count: 1, role: member}
  - {name: user4, count: 1, role: member}
steps:
  - {at: 2s, by: ann, do: create_document, with: {title: Notes}, as: doc}
  - {at: 10010ms, by: user1, do: share_caret, with: {document: $doc, caret: p1}}
  - {at: 10070ms, by: user2, do: share_caret, with: {document: $doc, caret: p1}}
  - {at: 10130ms, by: user3, do: share_caret, with: {document: $doc, caret: p1}}
  - {at: 10190ms, by: user4, do: share_caret, with: {document: $doc, caret: p1}}
  - {at: 10260ms, by: user1, do: share_caret, with: {document: $doc, caret: p2}}
  - {at: 10320ms, by: user2, do: share_caret, with: {document: $doc, caret: p2}}
  - {at: 10380ms, by: user3, do: share_caret, with: {document: $doc, caret: p2}}
  - {at: 10440ms, by: user4, do: share_caret, with: {document: $doc, caret: p2}}
  - {at: 10510ms, by: user1, do: share_caret, with: {document: $doc, caret: p3}}
  - {at: 10570ms, by: user2, do: share_caret, with: {document: $doc, caret: p3}}
  - {at: 10630ms, by: user3, do: share_caret, with: {document: $doc, caret: p3}}
  - {at: 10690ms, by: user4, do: share_caret, with: {document: $doc, caret: p3}}
  - {at: 10760ms, by: user1, do: share_caret, with: {document: $doc, caret: p4}}
  - {at: 10820ms, by: user2, do: share_caret, with: {document: $doc, caret: p4}}
  - {at: 10880ms, by: user3, do: share_caret, with: {document: $doc, caret: p4}}
  - {at: 10940ms, by: user4, do: share_caret, with: {document: $doc, caret: p4}}
  - {at: 11010ms, by: user1, do: share_caret, with: {document: $doc, caret: p5}}
  - {at: 11070ms, by: user2, do: share_caret, with: {document: $doc, caret: p5}}
  - {at: 11130ms, by: user3, do: share_caret, with: {document: $doc, caret: p5}}
  - {at: 11190ms, by: user4, do: share_caret, with: {document: $doc, caret: p5}}
  - {at: 11260ms, by: user1, do: share_caret, with: {document: $doc, caret: p6}}
  - {at: 11320ms, by: user2, do: share_caret, with: {document: $doc, caret: p6}}
  - {at: 11380ms, by: user3, do: share_caret, with: {document: $doc, caret: p6}}
  - {at: 11440ms, by: user4, do: share_caret, with: {document: $doc, caret: p6}}
  - {at: 11510ms, by: user1, do: share_caret, with: {document: $doc, caret: p7}}
  - {at: 11570ms, by: user2, do: share_caret, with: {document: $doc, caret: p7}}
  - {at: 11630ms, by: user3, do: share_caret, with: {document: $doc, caret: p7}}
  - {at: 11690ms, by: user4, do: share_caret, with: {document: $doc, caret: p7}}
  - {at: 11760ms, by: user1, do: share_caret, with: {document: $doc, caret: p8}}
  - {at: 11820ms, by: user2, do: share_caret, with: {document: $doc, caret: p8}}
  - {at: 11880ms, by: user3, do: share_caret, with: {document: $doc, caret: p8}}
  - {at: 11940ms, by: user4, do: share_caret, with: {document: $doc, caret: p8}}
  - {at: 12010ms, by: user1, do: share_caret, with: {document: $doc, caret: p9}}
  - {at: 12070ms, by: user2, do: share_caret, with: {document: $doc, caret: p9}}
  - {at: 12130ms, by: user3, do: share_caret, with: {document: $doc, caret: p9}}
  - {at: 12190ms, by: user4, do: share_caret, with: {document: $doc, caret: p9}}
  - {at: 12260ms, by: user1, do: share_caret, with: {document: $doc, caret: p10}}
  - {at: 12320ms, by: user2, do: share_caret, with: {document: $doc, caret: p10}}
  - {at: 12380ms, by: user3, do: share_caret, with: {document: $doc, caret: p10}}
  - {at: 12440ms, by: user4, do: share_caret, with: {document: $doc, caret: p10}}
  - {at: 12510ms, by: user1, do: share_caret, with: {document: $doc, caret: p11}}
  - {at: 12570ms, by: user2, do: share_caret, with: {document: $doc, caret: p11}}
  - {at: 12630ms, by: user3, do: share_caret, with: {document: $doc, caret: p11}}
  - {at: 12690ms, by: user4, do: share_caret, with: {document: $doc, caret: p11}}
  - {at: 12760ms, by: user1, do: share_caret, with: {document: $doc, caret: p12}}
  - {at: 12820ms, by: user2, do: share_caret, with: {document: $doc, caret: p12}}
  - {at: 12880ms, by: user3, do: share_caret, with: {document: $doc, caret: p12}}
  - {at: 12940ms, by: user4, do: share_caret, with: {document: $doc, caret: p12}}
  - {at: 13010ms, by: user1, do: share_caret, with: {document: $doc, caret: p13}}
  - {at: 13070ms, by: user2, do: share_caret, with: {document: $doc, caret: p13}}
  - {at: 13130ms, by: user3, do: share_caret, with: {document: $doc, caret: p13}}
  - {at: 13190ms, by: user4, do: share_caret, with: {document: $doc, caret: p13}}
  - {at: 13260ms, by: user1, do: share_caret, with: {document: $doc, caret: p14}}
  - {at: 13320ms, by: user2, do: share_caret, with: {document: $doc, caret: p14}}
  - {at: 13380ms, by: user3, do: share_caret, with: {document: $doc, caret: p14}}
  - {at: 13440ms, by: user4, do: share_caret, with: {document: $doc, caret: p14}}
  - {at: 13510ms, by: user1, do: share_caret, with: {document: $doc, caret: p15}}
  - {at: 13570ms, by: user2, do: share_caret, with: {document: $doc, caret: p15}}
  - {at: 13630ms, by: user3, do: share_caret, with: {document: $doc, caret: p15}}
  - {at: 13690ms, by: user4, do: share_caret, with: {document: $doc, caret: p15}}
  - {at: 13760ms, by: user1, do: share_caret, with: {document: $doc, caret: p16}}
  - {at: 13820ms, by: user2, do: share_caret, with: {document: $doc, caret: p16}}
  - {at: 13880ms, by: user3, do: share_caret, with: {document: $doc, caret: p16}}
  - {at: 13940ms, by: user4, do: share_caret, with: {document: $doc, caret: p16}}
assert:
  - {metric: delivery p100, groups: [bob], from: 11s, below: 2s}
