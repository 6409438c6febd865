about: A reveal counts with any commitment of its device, even one made after the close.
file: node/compute/round_requester.go
find: "\treturn opens(&a,"
replace: "\tfor _, i := range t.round.commitments {\n\t\tif e := t.space.log.Entries[i]; opens(&a, result.Op.Device, e) && e.Op.Device == result.Op.Device {\n\t\t\tcommitment = e\n\t\t}\n\t}\n\treturn opens(&a,"
scenario: commit-reveal
opens_to: copier
caught_by: compute
property: compute/committed-in-time
silent: [policy]
