about: Bob imports long-link.html on v0.2. Each line of its link repeats the address, so it has over 16 MiB as JSON.
duration: 6s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: laptop, build: v0.2}
steps:
  - {at: 2s, by: bob, do: ingest_file, with: {file: {path: long-link.html}}, reply: any}
