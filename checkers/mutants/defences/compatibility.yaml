- defence: An operation of an unknown kind is admitted and forwarded.
  file: node/receive.go
  mutants: [compat-unknown-kinds-dropped]
- defence: An operation of an unknown kind is read back from the disk.
  file: node/journal/recovery.go
  mutants: [compat-unknown-kinds-not-recovered]
- defence: A pack holds a header with unknown fields as it was signed.
  file: node/op/pack.go
  mutants: [compat-pack-drops-unknown-fields]
- defence: A release speaks the protocols of all earlier ones.
  file: node/kernel/kernel.go
  mutants: [compat-old-protocols-dropped]
