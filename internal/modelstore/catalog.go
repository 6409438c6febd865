// Package modelstore finds the files of pretrained models: in a folder, or else on Hugging Face. It returns no file that
// lacks its pinned SHA-256.
package modelstore

import (
	"fmt"
	"strings"
)

// Model is one revision of a repository on Hugging Face, reduced to the files that a job needs.
type Model struct {
	Job      string // the job that runs it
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

// All lists the models.
func All() []Model { return []Model{Embedding(), Generation()} }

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
	return Model{}, fmt.Errorf("there is no model %q; the models are %s", name, strings.Join(known, " and "))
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
