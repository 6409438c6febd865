about: Of many replacements in one edit the later ones take deleted characters for visible ones.
file: node/crdt/text_edit.go
find: |2-
  			d.splitPart(k, n)
  			x = &d.parts[k]
replace: |2-
  			d.splitPart(k, n)
scenario: documents
caught_by: convergence
silent: [policy, compute]
