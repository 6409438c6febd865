package catalog

// inboxDay covers APP-CHAT.
func inboxDay() Scenario {
	return appDay("inbox-day", "Users read, answer and attach files in chat. Unread counts must be exact, also for messages that a partition delays.", "chat", 140)
}
