about: A page of several records is followed by one that starts with its last record again.
file: node/opening.go
find: "\t\tout.ReadPage(openingRead, \"\", o.nextKey(), n.FirstPage())"
replace: "\t\tstart := o.nextKey()\n\t\tif len(page.Records) > 1 && page.More {\n\t\t\tstart = start[:len(start)-1]\n\t\t}\n\t\tout.ReadPage(openingRead, \"\", start, n.FirstPage())"
scenario: paged-boot
caught_by: bounds
property: bounds/boot-reads
silent: [policy, no-framing]
