package sim

// directBatchEvents is the number of events from which a batch is delivered; see Config.BatchCheckers. Hosts and checkers each
// have more code and state than a core's caches hold, so every change between them is slow.
const directBatchEvents = 2048

// startBatches makes observe copy events into a batch.
func (w *World) startBatches() {
	w.batches = &checkerFeed{observers: w.observers, watchdog: w.watchdog}
	w.log = &eventLog{}
}

// deliverBatch passes the batch to the checkers, if there is one.
func (w *World) deliverBatch() {
	if w.batches == nil || len(w.log.list) == 0 {
		return
	}
	w.batches.logs = append(w.batches.logs, w.log)
	w.batches.deliver()
}
