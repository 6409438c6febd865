about: A host that has become a leaf stays one, although its queue has long gone.
file: node/overlay/leaf.go
find: "o.cfg.Leaf != AlwaysLeaf"
replace: "o.now < 0"
scenario: scenarios/testdata/slow-links/leaf-rejoins.yaml
caught_by: overlay
property: overlay/leaf-rejoins
silent: [policy, convergence, delivery]
