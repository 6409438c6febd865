package meaning

import (
	"strings"
	"unicode"
)

// Unknown is the class of a text in a language that the classifier does not know.
const Unknown = -1

// Frequent words of English chat. The second list has those that are frequent in another language too.
const (
	englishWords = " about after again all already and any anyone anything appreciate ask assign awesome back because been before broken " +
		"bye can cannot check cheers could crashed did didn does doesn doing don done down error evening everybody everyone fails finished " +
		"fix forget from fyi get give going good got great greetings had happened have hello help here how isn it just keeps know let " +
		"look lost make many meeting morning moved much must need needs new nice night now only our out please ready really remember said " +
		"says see send she should some someone something still sure take tell than thank thanks that the their them then there these they " +
		"think this those today tomorrow tonight too up very want week welcome well were what when where which who why with won work " +
		"working works would wrong yes yesterday you your "
	sharedWords = " a also am an are as at be but by do for has he her hey hi his i if in is me my no not of on or s so t to todo us was we will "
)

// IsEnglish reports whether a text is in English, the only language that chat.classify knows. It needs a word that only
// English has, and frequent words for a quarter of the text. So it says no when in doubt, as for a bare "Kubernetes?".
func IsEnglish(text string) bool {
	words := strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return !unicode.IsLetter(r) })
	english, shared := 0, 0
	for _, word := range words {
		switch {
		case strings.Contains(englishWords, " "+word+" "):
			english++
		case strings.Contains(sharedWords, " "+word+" "):
			shared++
		}
	}
	return english > 0 && 4*(english+shared) >= len(words)
}
