package clientlog

// Reader is an observer of a run that also wants the clients' logs.
type Reader interface {
	// UseClientLogs is called before the run, with a function that returns the logs once it is over.
	UseClientLogs(logs func() []*Log)
}
