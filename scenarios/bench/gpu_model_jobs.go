package bench

import (
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// modelJob is one input of a pretrained model. Saved baselines hold the times of these very inputs, so a job must not change
// unless its size does.
type modelJob struct {
	size  int
	unit  string // what size counts, in the singular
	shape string
	input []byte
}

// maxModelSize is the most texts, and the most new tokens, of a job.
const maxModelSize = 256

// modelSizes returns the distinct sizes of a model's jobs, in ascending order. The largest customary job takes seconds on a
// core, so only a model that the user names has it.
func modelSizes(asked []int, named bool) (sizes []int) {
	switch {
	case len(asked) > 0:
	case named:
		return []int{1, 16, maxModelSize}
	default:
		return []int{1, 16}
	}
	for _, size := range slices.Sorted(slices.Values(asked)) {
		sizes = append(sizes, min(max(size, 1), maxModelSize))
	}
	return slices.Compact(sizes)
}

// modelJobs returns a model's job for each size. Whisper has only one, since its time depends on what is said: it would
// decode nothing for a tone, and take a repeated sentence for a loop.
func modelJobs(name string, sizes []int) (jobs []modelJob, _ error) {
	if slices.Contains(gpu.SpeechJobs(), name) {
		speech, err := workload.SpokenSentence()
		return []modelJob{{size: 1, unit: "sentence", shape: "a spoken sentence of 2 s", input: speech}}, err
	}
	for _, size := range sizes {
		if gpu.Embeds(name) {
			jobs = append(jobs, embeddingJob(size))
		} else {
			jobs = append(jobs, generationJob(name, size))
		}
	}
	return jobs, nil
}

// embeddingJob has texts of 30 to 222 common words. Each word is one token of text.embed, so with the two marks a text has
// 128 tokens on average. The first is the shortest, for the smallest time of a profile.
func embeddingJob(size int) modelJob {
	const fewest, most = 30, 222
	words := strings.Fields("the a of to and in is we it for on with this that our your build release review test meeting team " +
		"friday report change request server network message plan budget customer question answer ready broken late new first " +
		"please should could will after before again today")
	r := rand.New(rand.NewPCG(5, 8))
	texts, total := make([]string, size), 0
	for i := range texts {
		text := make([]string, fewest+i*77%(most-fewest+1)) // the step is coprime with the range, so all lengths occur
		for j := range text {
			text[j] = words[r.IntN(len(words))]
		}
		texts[i] = strings.Join(text, " ")
		total += len(text)
	}
	shape := plural.Count(size, "text") + ", " + plural.Count(total, "word")
	return modelJob{size: size, unit: "text", shape: shape, input: gpu.EncodeMessages(texts...)}
}

// generationJob has a prompt after which neither model ends its text within maxModelSize tokens.
func generationJob(name string, size int) modelJob {
	prompt := "1, 2, 3, 4, 5, 6, 7, 8,"
	if name == gpu.TextInstruct {
		prompt = "Write a long story about a lighthouse."
	}
	return modelJob{size: size, unit: "token", shape: plural.Count(size, "new token"), input: gpu.EncodePrompt(uint32(size), prompt)}
}
