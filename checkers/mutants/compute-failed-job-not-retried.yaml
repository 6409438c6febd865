about: A worker whose GPU was lost for a moment never runs that public task again.
file: node/compute/worker.go
find: "\tif in.Err != \"\" {\n"
replace: "\tif in.Err != \"\" && t.mine {\n"
scenario: passing-failures
caught_by: compute
property: compute/served
silent: [policy, agreement, durability]
