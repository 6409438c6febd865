about: After the first page, the node reads the rest of its disk in one piece.
file: node/opening.go
find: "o.nextKey(), n.FirstPage())"
replace: "o.nextKey(), step.Page{})"
scenario: paged-boot
caught_by: bounds
property: bounds/page-size
silent: [policy, no-framing]
