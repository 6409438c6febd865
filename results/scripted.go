package results

// The names of the verdicts that a scenario's own steps and assertions get.
const (
	StepsChecker      = "steps"
	AssertionsChecker = "assertions"
)

// ScriptCheckers returns both names.
func ScriptCheckers() []string { return []string{StepsChecker, AssertionsChecker} }
