about: A chain's id follows from the device's earlier operations. That survives any crash, but a restored host signs over its own chain.
file: node/journal/author.go
find: |-
  h.Write(j.seed[:])
replace: |-
  for _, l := range j.Logs() {
  		for _, e := range l.Entries {
  			if e.Op.Device == op.KeyOf(j.signer.Device()) {
  				h.Write(e.Op.ID[:])
  			}
  		}
  	}
scenario: checkers/mutants/scenarios/write-after-restore.yaml
caught_by: no-framing
silent: [compute]
