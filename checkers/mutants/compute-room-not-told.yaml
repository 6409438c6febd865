about: Free capacity is noticed only when a result is signed, so a job without a result leaves other tasks waiting.
file: node/compute/worker.go
find: |2-
  	c.dirty = true // another job can start
  	if t.missingModel != "" {
  		c.onModelFetched(t, in.Out, out)
  		return
  	}
  	if !t.space.consent {
  		t.work = waiting
  		c.queue = append(c.queue, t)
  		return
  	}
  	t.work = finished
  	if in.Err != "" {
  		c.retryLater(t)
  	}
  	if in.Err != "" || len(in.Out) > MaxOutput || t.closed {
  		return
  	}
  	t.output = in.Out
  	c.publish(t, out)
  }
replace: |2-
  	if t.missingModel != "" {
  		c.dirty = true
  		c.onModelFetched(t, in.Out, out)
  		return
  	}
  	if !t.space.consent {
  		t.work = waiting
  		c.queue = append(c.queue, t)
  		return
  	}
  	t.work = finished
  	if in.Err != "" {
  		c.retryLater(t)
  	}
  	if in.Err != "" || len(in.Out) > MaxOutput || t.closed {
  		return
  	}
  	t.output = in.Out
  	c.publish(t, out)
  	c.dirty = true // another job can start
  }
scenario: slow-lenders
nodes: 24
caught_by: compute
silent: [convergence, policy, durability]
