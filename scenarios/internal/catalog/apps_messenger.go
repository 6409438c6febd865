package catalog

// messengerDay covers APP-MESSENGER.
func messengerDay() Scenario {
	return appDay("messenger-day", "Users talk, call and share files in rooms. Only members may see a private room, and only participants may hear a call.",
		"messenger", 200)
}
