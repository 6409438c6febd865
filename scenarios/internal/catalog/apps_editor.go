package catalog

// editorDay covers APP-EDITOR.
func editorDay() Scenario {
	return appDay("editor-day", "Users write, review and merge documents together. No block may be orphaned, and no unaccepted edit shown.", "editor", 200)
}
