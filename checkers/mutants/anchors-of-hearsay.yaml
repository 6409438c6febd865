about: Anchors are dropped at the end of each cycle, so a Sybil ring that fills the views eclipses the node.
file: node/overlay/anchor.go
find: "\tfor i := range o.anchors {\n"
replace: "\tif o.ticks >= Ticks {\n\t\to.anchors = nil\n\t}\n\tfor i := range o.anchors {\n"
scenario: sybil-ring
opens_to: sybil
caught_by: eclipse
silent: [policy, no-framing]
