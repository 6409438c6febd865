package catalog

func goalsDay() Scenario {
	return appDay("goals-day", "Users plan tasks and their dependencies together. Cycles from concurrent and forged edits are broken "+
		"alike everywhere, and the critical path equals gonum's.", "goals", 110)
}
