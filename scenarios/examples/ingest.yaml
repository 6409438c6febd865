# Files become documents, and an agent makes a course of one. docs/lgos/ingestion.md describes the limits.
about: Ann and Bob ingest the same page on two sides of a partition. Bob's second file is cut short, and writes nothing.
duration: 15s
groups:
  - {name: ann, count: 1, role: owner, device: laptop}
  - {name: bob, count: 1, role: member, device: laptop}
  - {name: rest, count: 4, role: member}
faults:
  - {kind: partition, groups: [bob], begin: 3s, end: 9s}
steps:
  - at: 4s
    by: ann
    do: ingest_file
    with: {file: "<title>Field notes</title><h1>Survey</h1><p>The <b>north</b> trail.<h2>Gear</h2><ul><li>Rope<li>Lamp</ul>"}
    as: notes
  - {by: ann, do: run_agent, with: {agent: course, args: {document: $notes.document}}}
  - at: 4s
    by: bob
    do: ingest_file
    with: {file: "<title>Field notes</title><h1>Survey</h1><p>The <b>north</b> trail.<h2>Gear</h2><ul><li>Rope<li>Lamp</ul>"}
  - {at: 5s, by: bob, do: ingest_file, with: {name: cut.html, file: "<h1>Routes</h1><p>See <a href='https://exam"}, reply: failed}
assert:
  - {at: 8s, groups: [ann, bob], query: 'Document | count', equals: 1}
  - {at: end, query: Document, field: title, equals: [Field notes, Field notes]}
  - {at: end, query: 'Section | count', equals: 4}
  - {at: end, query: 'Block | count', equals: 12}
  - {at: end, query: Course, field: title, equals: [Field notes]}
  - {at: end, query: Lesson, field: title, equals: [Gear]}
