about: A result computed before the user signed in is lost if the retry also comes before the sign-in.
file: node/compute/worker.go
find: |2-
  	tasks := c.unpublished
  	c.unpublished = nil
  	for _, t := range tasks {
  		switch {
  		case t.closed:
  		case t.space.consent:
  			c.publish(t, out)
  		default:
  			t.work, t.output = waiting, nil
  			c.queue = append(c.queue, t)
  		}
  	}
replace: |2-
  	for _, t := range c.unpublished {
  		switch {
  		case t.closed:
  		case t.space.consent:
  			c.publish(t, out)
  		default:
  			t.work, t.output = waiting, nil
  			c.queue = append(c.queue, t)
  		}
  	}
  	c.unpublished = nil
scenario: late-home
caught_by: compute
silent: [policy, convergence]
