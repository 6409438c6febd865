package holdings

import "strings"

// Mark is a part of a user's text that is too rare to occur by chance.
type Mark string

// A workload's token is tokenPrefix and tokenLetters random capitals.
const (
	tokenPrefix  = "#"
	tokenLetters = 10
)

// A text without a token is its own mark if it is longer than the names that nodes use.
const (
	shortestPhrase = 12
	shortestWord   = 32
)

// MarksOf returns the tokens of a text, or else the text if it is long enough.
func MarksOf(text string) (marks []Mark) {
	for _, rest := range strings.Split(text, tokenPrefix)[1:] {
		if word := rest[:min(len(rest), tokenLetters)]; isToken(word) {
			marks = append(marks, Mark(word))
		}
	}
	isPhrase := len(text) >= shortestPhrase && strings.Contains(text, " ")
	isRare := len(text) >= shortestPhrase && strings.TrimFunc(text, isRareIdeograph) == ""
	if marks == nil && (isPhrase || isRare || len(text) >= shortestWord) {
		return []Mark{Mark(text)}
	}
	return marks
}

func isToken(word string) bool {
	return len(word) == tokenLetters && !strings.ContainsFunc(word, func(c rune) bool { return c < 'A' || c > 'Z' })
}

// isRareIdeograph reports whether a character is in Unicode's extension B. Three of them are as rare as a token.
func isRareIdeograph(c rune) bool { return 0x20000 <= c && c <= 0x2A6DF }
