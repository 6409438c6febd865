package flow

import (
	"slices"
	"strings"
	"unicode"
)

// Script says whether text is raised or lowered. The editor has no mark for that, and plain text would turn 10³ into 103.
type Script uint8

// The scripts.
const (
	Baseline Script = iota
	Superscript
	Subscript
)

// Sign returns what precedes text in a script that has no characters of its own.
func (s Script) Sign() string {
	if s == Subscript {
		return "_"
	}
	return "^"
}

// Write returns text in a script: with Unicode's characters if it has all of them, as in m² or H₂O, and otherwise as in
// x^(n+k).
func (s Script) Write(text string) string {
	const plain = "0123456789+-−=()ni"
	forms := []rune("⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻⁼⁽⁾ⁿⁱ")
	if s == Subscript {
		forms = []rune("₀₁₂₃₄₅₆₇₈₉₊₋₋₌₍₎ₙᵢ")
	}
	var written []rune
	for _, r := range text {
		i := slices.Index([]rune(plain), r)
		if i < 0 {
			return s.Sign() + "(" + text + ")"
		}
		written = append(written, forms[i])
	}
	return string(written)
}

// Scripted is Script.Write for running text after the character before. What reads rightly on the baseline stays as it is:
// signs such as † or ®, references such as [4], and the endings of English ordinals.
func (d *Document) Scripted(before rune, text string, s Script) string {
	core := strings.TrimSpace(text)
	isSign := !strings.ContainsFunc(core, func(r rune) bool {
		return unicode.IsLetter(r) || unicode.IsDigit(r) || strings.ContainsRune("+-−", r)
	})
	isReference := strings.HasPrefix(core, "[") && strings.HasSuffix(core, "]")
	isOrdinal := s == Superscript && unicode.IsDigit(before) && slices.Contains([]string{"st", "nd", "rd", "th"}, core)
	if isSign || isReference || isOrdinal {
		return text
	}
	d.Note("subscripts and superscripts were written in line, as in m² and x^(n+k)")
	leading, trailing, _ := strings.Cut(text, core)
	return leading + s.Write(core) + trailing
}
