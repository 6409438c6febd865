about: Who clears a cell before the disk has what she put there leaves it there.
file: node/graph/view.go
find: |2-
  		switch m.Code {
  		case op.SetRemove:
  			return x.Code == op.SetAdd && bytes.Equal(x.Value, m.Value)
  		case op.Assign:
  			return x.Code == op.Assign
  		}
  		return x.Code == op.MapPut && x.Key == m.Key
replace: |2-
  		if m.Code == op.SetRemove {
  			return x.Code == op.SetAdd && bytes.Equal(x.Value, m.Value)
  		}
  		return x.Code == m.Code && x.Key == m.Key
scenario: drafting
caught_by: convergence
silent: [policy, delivery, durability]
