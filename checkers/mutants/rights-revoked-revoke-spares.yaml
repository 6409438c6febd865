about: A revoke whose author was revoked meanwhile does not undo what its target did.
file: node/rights/effect.go
find: |2-
  			s.strike(i)
  		}
  		if k := o.rule; k != 0 && s.rules[k-1].deed == revokes {
replace: |2-
  			s.strike(i)
  		} else if k := o.rule; k != 0 && s.rules[k-1].deed == revokes {
scenario: purge
nodes: 24
caught_by: policy
silent: [compute, delivery, durability]
