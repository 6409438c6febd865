about: The targets' roles are checked in the loop over the granted roles. A revoke grants none, so it can target anyone.
file: node/rights/admission.go
find: |2-
  	for _, r := range o.roles {
  		if r > most {
  			return false
  		}
  	}
  	for _, x := range o.targets {
  		if s.roleAt(x, past) > most {
  			return false
  		}
  	}
replace: |2-
  	for i, r := range o.roles {
  		if r > most || s.roleAt(o.targets[i], past) > most {
  			return false
  		}
  	}
scenario: overreach
nodes: 24
caught_by: policy
silent: [compute, delivery, durability]
