about: Bob imports a list that counts in letters on v0.2.
duration: 6s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: laptop, build: v0.2}
steps:
  - {at: 2s, by: bob, do: ingest_file, with: {file: "<ol type=a><li>Rope</ol>"}}
