package workload

import (
	"fmt"
	"math/rand/v2"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// maxTexts is the most texts in one job of text.embed.
const maxTexts = 256

// randomSentence returns a short chat message. Some are not English.
func randomSentence(r *rand.Rand) string {
	pick := func(options ...string) string { return options[r.IntN(len(options))] }
	subject := pick("build", "invoice", "room", "ticket", "flight", "draft", "release", "server")
	format := pick("The %s %d is late again.", "Could you check %s %d?", "Thanks for fixing %s %d 🎉", "Who approved %s %d?",
		"I moved %s %d to Friday.", "Où est passé le %s %d ?", "Gibt es Änderungen an %s %d?", "%s %d 已经完成了")
	return fmt.Sprintf(format, subject, r.IntN(1000))
}

// randomEmbedInput returns an input of text.embed with size texts.
func randomEmbedInput(r *rand.Rand, size int) []byte {
	texts := make([]string, min(max(size, 1), maxTexts))
	for i := range texts {
		texts[i] = randomSentence(r)
	}
	return gpu.EncodeMessages(texts...)
}

// randomGenerateInput returns an input of text.generate that asks for size tokens.
func randomGenerateInput(r *rand.Rand, size int) []byte {
	return gpu.EncodePrompt(uint32(min(max(size, 1), gpu.MaxNewTokens)), randomSentence(r)+" I think that")
}
