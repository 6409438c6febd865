# Convergence sees it on kernel 3 too, but only one seed in twelve has two empty blocks at the top; on a released kernel that seed
# stays.
about: Who begins a document with an empty block is not shown it.
file: node/crdt/blocks.go
find: |2-
  	if len(blocks) > 1 && blocks[0].Text == "" {
replace: |2-
  	for len(blocks) > 1 && blocks[0].Text == "" {
scenario: documents
set: {kernel: 2}
caught_by: convergence
silent: [policy, compute]
