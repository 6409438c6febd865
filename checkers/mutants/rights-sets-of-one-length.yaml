about: The union of sets of rights operations assumes that the first is never the shorter one, which fails from the 65th operation on.
file: node/rights/bitset.go
find: |2-
  				t.union = append(t.union, 0)
replace: |2-
  				if i > 0 {
  					break
  				}
  				t.union = append(t.union, 0)
scenario: roles-change
nodes: 30
caught_by: policy
silent: [compute]
