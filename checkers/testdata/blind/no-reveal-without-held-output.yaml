about: "With commit-reveal, a worker restarts after its commitment, and the close arrives afterwards. It never runs the task again and never reveals. The task can end as no-quorum although all workers are honest and online."
file: node/compute/round_worker.go
find: "func (c *Compute) queueReveal(t *task) {\n"
replace: "func (c *Compute) queueReveal(t *task) {\n\tif t.output == nil { // nothing to reveal\n\t\treturn\n\t}\n"
