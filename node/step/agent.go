package step

// Texts of NoteAgent. A run of an agent has an id whose top byte is 'A' and whose lowest byte is 0. Its jobs and
// requests have that id plus the number of host calls that the agent has made.
const (
	AgentStarted = "started" // N: the run_agent request. Data: the run's id, 8 bytes, big-endian
	AgentRequest = "request" // the node serves a request for an agent, and replies as to a client. N: its id. Data: its body
	AgentTask    = "task"    // a step or an inference is the private task Op. N: its id as a job. Data: its input, encrypted in a sealed space
)
