about: A mark that is to grow does not.
file: node/internal/api/graphapi/fields.go
find: |2-
  	Grows   bool            `cbor:"grows"`
replace: |2-
  	Grows   bool            `cbor:"grow"`
scenario: drafting
caught_by: convergence
silent: [policy, delivery, durability]
