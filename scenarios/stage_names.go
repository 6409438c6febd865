package scenarios

import "regexp"

// Present returns the number of hosts that take part. A shrunk plan has gaps in their numbers.
func (s *Stage) Present() (n int) {
	for i := range s.Hosts {
		if !s.Hosts[i].Absent {
			n++
		}
	}
	return n
}

// NameSpaces gives the spaces in a text, which checkers and nodes know only by their ids, the names that the scenario has for them.
// A nil Stage changes nothing.
func (s *Stage) NameSpaces(text string) string {
	const word = "space "
	if s == nil {
		return text
	}
	return regexp.MustCompile(word+`[0-9a-f]{8,64}\b`).ReplaceAllStringFunc(text, func(match string) string {
		digits := match[len(word):]
		for _, space := range s.Spaces {
			if space.Name != "" && space.ID.String()[:len(digits)] == digits {
				return word + space.Name
			}
		}
		return match
	})
}
