about: The node reads its disk one record at a time.
file: node/opening.go
find: "o.nextKey(), n.FirstPage())"
replace: "o.nextKey(), step.Page{Records: 1})"
scenario: paged-boot
caught_by: bounds
property: bounds/boot-time
silent: [policy, no-framing]
