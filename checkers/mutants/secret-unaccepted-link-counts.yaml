about: A key that a user has offered to link gets that user's rooms without ever accepting.
file: node/rights/devices.go
find: "\tslices.SortFunc(devices, op.Key.Compare)\n"
replace: |2
  	for _, p := range r.index.identities {
  		isOffer := func(k uint32) bool {
  			offer := &r.index.rightsOps[k]
  			return offer.toDevice && r.index.identities[offer.author].key == user
  		}
  		if len(p.acceptances) == 0 && slices.ContainsFunc(p.scopedGrants, isOffer) {
  			devices = append(devices, p.key)
  		}
  	}
  	slices.SortFunc(devices, op.Key.Compare)
scenario: turnover
seeds: 1
caught_by: secret
property: secret/not-readable
silent: [compute, delivery]
