about: A fragment is accepted although no frame has begun.
file: node/wire/fragment.go
find: |-
  (f.offset != held || f.total != r.total || f.tag
replace: |-
  (f.tag
scenario: fragmenters
opens_to: fragmenter
caught_by: panic
silent: [policy]
