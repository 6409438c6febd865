package generate

// StrategiesOf returns the strategies that belong to a theme.
func StrategiesOf(theme string) []string { return themeNamed(theme).strategies }

// RequestsOf returns the requests that a theme makes beside those of its subjects.
func RequestsOf(theme string) []string { return themeNamed(theme).requests }
