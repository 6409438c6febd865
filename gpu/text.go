package gpu

import (
	"encoding/binary"
	"errors"
	"math"
	"unicode/utf8"
)

// Names of the jobs that run a pretrained language model. They are not among the kernels of All: they have no reference
// in Go and no WGSL, and their outputs may differ in bits between machines.
const (
	// TextEmbed takes texts in the layout of EncodeMessages, and returns for each a unit vector of EmbeddingSize f32.
	TextEmbed = "text.embed"
	// TextGenerate takes the input of EncodePrompt, and returns the greedy continuation as UTF-8, without the prompt.
	TextGenerate = "text.generate"
	// TextEmbedMultilingual is like TextEmbed, with a model that maps about 50 languages into one space.
	TextEmbedMultilingual = "text.embed.multilingual"
	// TextInstruct takes the input of EncodePrompt, and returns a chat model's greedy answer as UTF-8. If the prompt has a
	// zero byte, what follows that is the start of the answer, and the output continues it.
	TextInstruct = "text.instruct"
)

// ModelJobs lists the jobs that run a pretrained model.
func ModelJobs() []string {
	return append([]string{TextEmbed, TextGenerate, TextEmbedMultilingual, TextInstruct}, SpeechJobs()...)
}

// Embeds reports whether a job returns embeddings.
func Embeds(job string) bool { return job == TextEmbed || job == TextEmbedMultilingual }

// Sizes and limits of the text jobs.
const (
	EmbeddingSize   = 384
	EmbeddingTokens = 256 // the tokens of a text after this many are ignored
	MaxNewTokens    = 256
	MaxPrompt       = 16 << 10 // bytes
)

// EmbeddingTolerance is the greatest difference in one component between two honest embeddings of a text.
const EmbeddingTolerance = 1e-5

// The work of a text job is estimated from its bytes, so that it is known without the tokenizer's files.
const (
	bytesPerToken   = 4
	embedTokenWork  = 400_000
	promptTokenWork = 500_000
	newTokenWork    = 3_000_000
)

// DecodeTexts parses the input of text.embed, which has the layout and the limits of DecodeMessages.
func DecodeTexts(input []byte) ([][]byte, error) {
	texts, err := DecodeMessages(input)
	if bad, ok := errors.AsType[*InputError](err); ok {
		return nil, &InputError{TextEmbed, bad.What}
	}
	return texts, err
}

// DecodeEmbeddings parses the output of text.embed. It ignores an incomplete vector at the end.
func DecodeEmbeddings(output []byte) [][]float32 {
	vectors := make([][]float32, len(output)/(4*EmbeddingSize))
	for i := range vectors {
		vectors[i] = make([]float32, EmbeddingSize)
		for j, w := range decodeWords(output[4*EmbeddingSize*i:][:4*EmbeddingSize]) {
			vectors[i][j] = math.Float32frombits(w)
		}
	}
	return vectors
}

// EncodePrompt encodes the input of text.generate: the most tokens to generate (u32), then the prompt.
func EncodePrompt(newTokens uint32, prompt string) []byte {
	return append(binary.LittleEndian.AppendUint32(nil, newTokens), prompt...)
}

// DecodePrompt parses the input of text.generate.
func DecodePrompt(input []byte) (newTokens int, prompt string, err error) {
	h, rest, err := readHeader(TextGenerate, input, 1)
	if err != nil {
		return 0, "", err
	}
	if err := checkRange(TextGenerate, "the number of new tokens", h[0], 1, MaxNewTokens); err != nil {
		return 0, "", err
	}
	if err := checkRange(TextGenerate, "the prompt's length in bytes", uint32(len(rest)), 1, MaxPrompt); err != nil {
		return 0, "", err
	}
	if !utf8.Valid(rest) {
		return 0, "", inputErrorf(TextGenerate, "the prompt is not UTF-8")
	}
	return int(h[0]), string(rest), nil
}

// TextWork validates the input of one of the ModelJobs and returns the amount of work, which depends only on the input.
func TextWork(job string, input []byte) (uint64, error) {
	work, err := modelWork(job, input)
	bad, invalid := errors.AsType[*InputError](err)
	if invalid {
		return 0, &InputError{job, bad.What}
	}
	if job == TextEmbedMultilingual || job == TextInstruct { // these models are twice as deep or as large
		work *= 2
	}
	return work, err
}

func modelWork(job string, input []byte) (work uint64, err error) {
	tokens := func(bytes int) uint64 { return uint64(bytes+bytesPerToken-1) / bytesPerToken }
	switch job {
	case TextEmbed, TextEmbedMultilingual:
		texts, err := DecodeTexts(input)
		for _, text := range texts {
			work += min(2+tokens(len(text)), EmbeddingTokens) * embedTokenWork // 2 tokens mark the start and the end
		}
		return work, err
	case SpeechTranslate, SpeechTranslateBase, SpeechTranslateSmall:
		return speechWork(job, input)
	case TextGenerate, TextInstruct:
		n, prompt, err := DecodePrompt(input)
		return tokens(len(prompt))*promptTokenWork + uint64(n)*newTokenWork, err
	}
	return 0, inputErrorf(job, "there is no such kernel")
}
