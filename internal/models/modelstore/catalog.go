// Package modelstore finds the files of pretrained models: in a folder, or else on Hugging Face. It returns no file that
// lacks its pinned SHA-256.
//
// A download resumes from .partial-SHA256, and ends after three failures without progress. It waits out a rate limit five
// times, for up to 10 minutes each.
package modelstore

import (
	"fmt"
	"strings"
)

// Model is one revision of a repository on Hugging Face, reduced to the files that a job needs.
type Model struct {
	Job      string // the job that runs it; empty if the user named the model
	Name     string // owner/repository
	Revision string // commit
	Files    []File
}

// File is a file of a model.
type File struct {
	Path   string // within the repository, with slashes
	Size   int64
	SHA256 string // in hexadecimal
}

// Embedding returns the model of text.embed.
func Embedding() Model {
	return Model{"text.embed", "Xenova/all-MiniLM-L6-v2", "751bff37182d3f1213fa05d7196b954e230abad9", []File{
		{"vocab.txt", 231508, "07eced375cec144d27c900241f3e339478dec958f92fddbc551f295c992038a3"},
		{"onnx/model.onnx", 90387606, "759c3cd2b7fe7e93933ad23c4c9181b7396442a2ed746ec7c1d46192c469c46e"},
	}}
}

// Generation returns the model of text.generate.
func Generation() Model {
	return Model{"text.generate", "distilbert/distilgpt2", "2290a62682d06624634c1f46a6ad5be0f47f38aa", []File{
		{"vocab.json", 1042301, "196139668be63f3b5d6574427317ae82f612a97c5d1cdaf36ed2256dbf636783"},
		{"merges.txt", 456318, "1ce1664773c50f3e0cc8842619a93edc4624525b728b188a9e0be33b7726adc5"},
		{"model.safetensors", 352824413, "e1ff18884359fe8beb795a5f414feb85a6ce3d929ad019c0d958c039d2b94a1b"},
	}}
}

// MultilingualEmbedding returns the model of text.embed.multilingual.
func MultilingualEmbedding() Model {
	const name = "sentence-transformers/paraphrase-multilingual-MiniLM-L12-v2"
	return Model{"text.embed.multilingual", name, "e8f8c211226b894fcb81acc59f3b34ba3efd5f42", []File{
		{"tokenizer.json", 9081518, "2c3387be76557bd40970cec13153b3bbf80407865484b209e655e5e4729076b8"},
		{"model.safetensors", 470641600, "eaa086f0ffee582aeb45b36e34cdd1fe2d6de2bef61f8a559a1bbc9bd955917b"},
	}}
}

// Instruction returns the model of text.instruct.
func Instruction() Model {
	return Model{"text.instruct", "HuggingFaceTB/SmolLM2-135M-Instruct", "12fd25f77366fa6b3b4b768ec3050bf629380bac", []File{
		{"vocab.json", 800662, "82b84012e3add4d01d12ba14442026e49b8cbbaead1f79ecf3d919784f82dc79"},
		{"merges.txt", 466391, "0b54e8aa4e53d5383e2e4bc635a56b43f9647f7b13832d5d9ecd8f82dac4f510"},
		{"model.safetensors", 269060552, "5af571cbf074e6d21a03528d2330792e532ca608f24ac70a143f6b369968ab8c"},
	}}
}

// Translation returns the models of speech.translate, speech.translate.base and speech.translate.small.
func Translation() []Model {
	files := func(own ...File) []File {
		return append([]File{
			{"vocab.json", 835550, "8f680bba319e01a653d2e8a5dbc17a9157179e0576e6ce74ce0c06356c6e24f9"},
			{"preprocessor_config.json", 184990, "9b5cd03a36fbb8a627c64d98a5b5b126ead95a77720723944487311f0110b666"},
		}, own...)
	}
	return []Model{
		{"speech.translate", "openai/whisper-tiny", "169d4a4341b33bc18d8881c4b69c2e104e1cc0af", files(
			File{"generation_config.json", 3747, "a5d5325911f16e74001a72fa13d6e208eee51548f994646de1f4b4cc8b35b512"},
			File{"model.safetensors", 151061672, "7ebd0e69e78190ffe1438491fa05cc1f5c1aa3a4c4db3bc1723adbb551ea2395"})},
		{"speech.translate.base", "openai/whisper-base", "e37978b90ca9030d5170a5c07aadb050351a65bb", files(
			File{"generation_config.json", 3807, "444b3f636d2fff89dd9ecf549e2a085b61f7ff0fa0246d4628bac6a3b8cc9ba4"},
			File{"model.safetensors", 290403936, "07cadb9f25677c8d50df603e66a98fbd842cce45047139baeb16e6219a1e807b"})},
		{"speech.translate.small", "openai/whisper-small", "973afd24965f72e36ca33b3055d56a652f456b4d", files(
			File{"generation_config.json", 3868, "71565b8ef50d0bf7a1193ed4bbed195b94e70c18894d81bba2f1233dcec3ab53"},
			File{"model.safetensors", 966995080, "1d7734884874f1a1513ed9aa760a4f8e97aaa02fd6d93a3a85d27b2ae9ca596b"})},
	}
}

// Voice returns the model that speaks English. No node runs it: a tab has the browser's voices.
func Voice() Model {
	const path = "en/en_US/ljspeech/medium/en_US-ljspeech-medium.onnx"
	return Model{"speech.voice", "rhasspy/piper-voices", "787e2bde51f316fdd6727dbe37b765f37c766413", []File{
		{path + ".json", 4972, "141d612cc0a95ed7efc1ca936b845c2364967f2e9217c5dbfcf69fc4d6c65860"},
		{path, 63531379, "6f52a751e2349abe7a76735eb09dc1875298c77ea2342ffd2fef79ff81b87f22"},
	}}
}

// OfJobs lists the models that nodes run.
func OfJobs() []Model {
	return append([]Model{Embedding(), Generation(), MultilingualEmbedding(), Instruction()}, Translation()...)
}

// All lists the models.
func All() []Model { return append(OfJobs(), Voice()) }

// ForJob returns the model that a job runs.
func ForJob(job string) (Model, bool) {
	for _, m := range All() {
		if m.Job == job {
			return m, true
		}
	}
	return Model{}, false
}

// Find returns a model by its name or by that of its job.
func Find(name string) (Model, error) {
	var known []string
	for _, m := range All() {
		if name == m.Name || name == m.Job {
			return m, nil
		}
		known = append(known, m.Job+" ("+m.Name+")")
	}
	return Model{}, fmt.Errorf("there is no model %q; the models are %s", name, strings.Join(known, ", "))
}

// Size returns the bytes of all files.
func (m Model) Size() (n int64) {
	for _, f := range m.Files {
		n += f.Size
	}
	return n
}

// Manifest returns a short text that identifies every file. Simulated nodes fetch, check and cache it in place of the
// weights, so it enters digests and the keys of recorded results: a change makes stored plans compute their jobs again.
func (m Model) Manifest() []byte {
	b := fmt.Appendf(nil, "lgos-model-1 %s %s\n", m.Name, m.Revision)
	for _, f := range m.Files {
		b = fmt.Appendf(b, "%s %d %s\n", f.SHA256, f.Size, f.Path)
	}
	return b
}
