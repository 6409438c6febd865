about: A fork invalidates final operations too.
file: node/rights/effect.go
find: "\t\tif !s.isFinal(i) {\n\t\t\tf.mark(i, true)\n\t\t}"
replace: "\t\tf.mark(i, true)"
scenario: late-removals
nodes: 24
caught_by: finality
property: finality/verdict-stays
silent: [no-framing, overlay]
