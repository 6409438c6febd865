about: A requester stores the tasks of a sealed space unencrypted.
file: node/internal/tasks/store_sealed.go
find: "\tif t.space.sealed {\n\t\tbox"
replace: "\tif t.space.sealed && suffix != \"\" {\n\t\tbox"
scenario: sealed-tasks
caught_by: confidentiality
property: confidentiality/no-leak-on-disk
silent: [policy, agreement, durability]
