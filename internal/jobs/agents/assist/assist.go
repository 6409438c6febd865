// Package assist gives the built-in agents the pretrained models that a run allows. Every function reports failure, after which
// an agent falls back to its heuristics.
package assist

import (
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/agents/meaning"
	"github.com/lifegraph-os/lgos-sim/node/agent/guest"
)

// The jobs, and the names by which hints call their models.
const (
	EnglishEmbedding = "text.embed"
	Embedding        = "text.embed.multilingual"
	Instruction      = "text.instruct"

	EmbeddingName   = "multilingual MiniLM"
	InstructionName = "SmolLM2-135M"
)

// Limits of the jobs' inputs, and of a prompt, whose every token takes a tab milliseconds.
const (
	maxTexts     = 256
	maxTextBytes = 4096
	maxContext   = 1500
)

// Models runs the jobs that are allowed.
type Models struct {
	Allowed []string
	Infer   func(job string, input []byte) ([]byte, error)
	Log     func(line string)
}

// Allowed reads an agent's argument models: true for both models, or a list of jobs.
func Allowed(args guest.Map) (jobs []string) {
	if args.Bool("models") {
		return []string{Embedding, Instruction}
	}
	list, _ := args["models"].([]any)
	for _, item := range list {
		job, _ := item.(string)
		jobs = append(jobs, job)
	}
	return jobs
}

// Allows reports whether the run may use a job's model.
func (m *Models) Allows(job string) bool { return slices.Contains(m.Allowed, job) }

// Embed returns the multilingual embedding of each text, or nil.
func (m *Models) Embed(texts []string) []meaning.Vector {
	if !m.Allows(Embedding) {
		return nil
	}
	vectors, err := m.EmbedWith(Embedding, texts)
	if err != nil {
		m.Log(EmbeddingName + " gave no result: " + err.Error())
	}
	return vectors
}

// EmbedWith returns the embedding of each text by a job, whatever the run allows.
func (m *Models) EmbedWith(job string, texts []string) (vectors []meaning.Vector, _ error) {
	for batch := range slices.Chunk(slices.Clone(texts), maxTexts) {
		for i := range batch {
			batch[i] = Shorten(batch[i], maxTextBytes)
		}
		out, err := m.Infer(job, guest.Texts(batch...))
		if err != nil {
			return nil, err
		}
		decoded := meaning.Decode(out, len(batch))
		if decoded == nil || vectors != nil && len(decoded[0]) != len(vectors[0]) {
			return nil, wrongSize(job)
		}
		vectors = append(vectors, decoded...)
	}
	return vectors, nil
}

type wrongSize string

func (job wrongSize) Error() string { return string(job) + " gave an output of the wrong size" }

// Shorten cuts a text to a number of bytes, between two characters.
func Shorten(text string, bytes int) string {
	return strings.ToValidUTF8(text[:min(len(text), bytes)], "")
}
