package model

// Answer is the result of a query that the history may be unable to decide.
type Answer uint8

// The answers.
const (
	Unknown Answer = iota
	Yes
	No
)
