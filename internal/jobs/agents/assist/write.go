package assist

import (
	"slices"
	"strings"
	"unicode"

	"github.com/lifegraph-os/lgos-sim/node/agent/guest"
)

// The most tokens of each kind of answer.
const (
	sentenceTokens     = 64
	continuationTokens = 24
	outlineTokens      = 256
)

// Summarize returns one sentence about some passages, or "". The noun says what they are, such as conversation.
func (m *Models) Summarize(noun string, passages []string) string {
	text := Shorten("- "+strings.Join(passages, "\n- "), maxContext)
	answer := m.answer(text, text+"\n\nSummarize the "+noun+" above in one sentence.", "", sentenceTokens)
	sentence, ended := firstSentence(answer)
	if sentence != "" && !ended {
		sentence += "…"
	}
	return strings.TrimSpace(sentence)
}

// Continue returns the words that follow a text, up to the end of a sentence, or "".
func (m *Models) Continue(title, text string) string {
	text = strings.TrimSpace(strings.ToValidUTF8(text[max(len(text)-maxContext, 0):], ""))
	answer := m.answer(text, "Continue the document \""+title+"\".", text, continuationTokens)
	sentence, ended := firstSentence(answer)
	if !ended { // the last word may be incomplete
		sentence = sentence[:max(strings.LastIndexByte(sentence, ' '), 0)]
	}
	return strings.TrimSpace(sentence)
}

// Outline returns the distinct titles of the lessons of a course about a topic, or nil.
func (m *Models) Outline(topic string) (titles []string) {
	question := "What are the main topics to learn about " + topic + "? Answer with a short numbered list."
	answer := "1." + m.answer(topic, question, "The main topics are:\n1.", outlineTokens)
	for line := range strings.Lines(answer) {
		number, item, _ := strings.Cut(line, ".")
		title, _, described := strings.Cut(item, ":")
		complete := described || strings.HasSuffix(title, "\n") || strings.HasSuffix(title, ".")
		title = strings.Trim(title, " \n*\".")
		repeated := slices.ContainsFunc(titles, func(known string) bool { return strings.EqualFold(known, title) })
		if number != "" && strings.Trim(number, "0123456789") == "" && complete && title != "" && !repeated {
			titles = append(titles, title)
		}
	}
	return titles
}

// answer returns what the model adds to the start of its answer, or "". The model knows only English, so it gets no subject
// in another script.
func (m *Models) answer(subject, message, start string, tokens uint32) string {
	if !m.Allows(Instruction) {
		return ""
	}
	if !isLatin(subject) {
		m.Log(InstructionName + " is left out, because the text is not English")
		return ""
	}
	prompt := strings.ReplaceAll(message, "\x00", "") + "\x00" + start
	out, err := m.Infer(Instruction, append(guest.AppendUint32(nil, tokens), prompt...))
	if err != nil {
		m.Log(InstructionName + " gave no result: " + err.Error())
		return ""
	}
	return Shorten(string(out), 8*int(tokens))
}

// isLatin reports whether a text has letters, of which at least four in five are ASCII.
func isLatin(text string) bool {
	letters, ascii := 0, 0
	for _, r := range text {
		if unicode.IsLetter(r) {
			letters++
			if r <= unicode.MaxASCII {
				ascii++
			}
		}
	}
	return letters > 0 && 5*ascii >= 4*letters
}

// firstSentence returns a text up to the end of its first sentence or line, and whether it has such an end.
func firstSentence(text string) (string, bool) {
	line, _, ended := strings.Cut(strings.TrimLeft(text, "\n"), "\n")
	for i, r := range line {
		if strings.ContainsRune(".!?", r) && (i+1 == len(line) || line[i+1] == ' ') {
			return line[:i+1], true
		}
	}
	return line, ended
}
