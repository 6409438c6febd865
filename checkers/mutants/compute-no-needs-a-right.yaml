about: A user who has lost the right to write in a space cannot withdraw consent, so the host keeps computing for it.
file: node/compute/compute.go
find: |2-
  		if c.spaceOf(l).withdrawn = false; !*r.On {
  			c.Refuse(l, out)
  		}
  		o := op.Offer{Consent: *r.On, MaxWork: r.Max, Profile: c.cfg.Profile}
  		return c.signOffer(c.spaceOf(l), o.Args(), request)
replace: |2-
  		o := op.Offer{Consent: *r.On, MaxWork: r.Max, Profile: c.cfg.Profile}
  		if err := c.signOffer(c.spaceOf(l), o.Args(), request); err != nil {
  			return err
  		}
  		if c.spaceOf(l).withdrawn = false; !*r.On {
  			c.Refuse(l, out)
  		}
  		return nil
scenario: dismissed
caught_by: compute
silent: [policy]
seeds: 8
