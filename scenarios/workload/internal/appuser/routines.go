package appuser

// Routines lists the routines of all applications.
func Routines() []Routine {
	return []Routine{
		chatRoutine(),
		hubRoutine(),
		goalsRoutine(),
		learnRoutine(),
		editorRoutine(),
		messengerRoutine(),
		linksRoutine(),
		subscriptionRoutine(),
		ingestRoutine(),
		invitationsRoutine(),
	}
}
