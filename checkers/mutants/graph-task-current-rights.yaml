about: A worker applies only the operations of the pinned version, but judges their rights by all that it has.
file: node/internal/graphtask/past.go
find: "\treturn p.rights.IsVoid(p.log, e.Index) ||"
replace: "\tcurrent := rights.New()\n\tcurrent.Admitted(p.source, p.source.Entry(uint32(p.source.Count()-1)))\n\tat, _ := p.source.Number(e.Op.ID)\n\treturn current.IsVoid(p.source, at) ||"
scenario: graph-tasks
nodes: 16
caught_by: compute
property: compute/task-graph-answer
silent: [policy, convergence, delivery, durability]
