about: Two numbers of the pull frame change places, in the node and in the checkers. The old release still decodes the frame.
file: node/wire/reconciliation.go
find: "\tvarUint(c, &f.Upto)\n\tvarUint(c, &f.Count)"
replace: "\tvarUint(c, &f.Count)\n\tvarUint(c, &f.Upto)"
also:
  - file: checkers/internal/decode/pull_frame.go
    find: "\tp.UpTo = number(math.MaxUint32)\n\tnumber(math.MaxUint32)"
    replace: "\tnumber(math.MaxUint32)\n\tp.UpTo = number(math.MaxUint32)"
  - file: checkers/internal/reconcile/puller.go
    find: "\t\tf.Number(0) // how much of the supplier's log it requests\n\t\tl.pull = &outgoingPull{number: number, numOps: f.Number(0), "
    replace: "\t\tcount, _ := f.Number(0), f.Number(0)\n\t\tl.pull = &outgoingPull{number: number, numOps: count, "
scenario: partition-heal
nodes: 10
against: v0.1
not_against: "3"
caught_by: compatibility
property: compatibility/same-frame-meaning
says: misreads the field Count of
silent: [no-framing, agreement]
