package catalog

func learnDay() Scenario {
	return appDay("learn-day", "Teachers build and grade courses that learners follow. An agent builds others from documents. "+
		"Nobody can forge another's progress or a grade.", "learn", 90)
}
