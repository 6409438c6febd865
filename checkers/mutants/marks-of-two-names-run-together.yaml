about: Where one range is bold and the next one italic, all of it is shown as bold.
file: node/crdt/text_marks.go
find: |2-
  		first := len(all)
  		for i, e := range list {
  			k, _ := slices.BinarySearchFunc(open, e.writeRef, writeRef.compare)
  			if e.ends {
  				open = slices.Delete(open, k, k+1)
  			} else {
  				open = slices.Insert(open, k, e.writeRef)
  			}
  			if len(open) == 0 || i+1 == len(list) || list[i+1].at == e.at {
  				continue
  			}
  			value, next := open[len(open)-1].mutation().Value, int(list[i+1].at)
  			if n := len(all); n > first && all[n-1].To == int(e.at) && bytes.Equal(all[n-1].Value, value) {
replace: |2-
  		for i, e := range list {
  			k, _ := slices.BinarySearchFunc(open, e.writeRef, writeRef.compare)
  			if e.ends {
  				open = slices.Delete(open, k, k+1)
  			} else {
  				open = slices.Insert(open, k, e.writeRef)
  			}
  			if len(open) == 0 || i+1 == len(list) || list[i+1].at == e.at {
  				continue
  			}
  			value, next := open[len(open)-1].mutation().Value, int(list[i+1].at)
  			if n := len(all); n > 0 && all[n-1].To == int(e.at) && bytes.Equal(all[n-1].Value, value) {
scenario: clumsy
caught_by: convergence
silent: [policy, delivery, durability]
