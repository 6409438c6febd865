package spec

import (
	"errors"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/internal/models/modelstore"
)

// Embedding names a model in the layout of Transformers.js, which the job text.embed runs instead of its own.
type Embedding struct {
	Model   string `yaml:"model,omitempty"`   // a repository on Hugging Face, as OWNER/NAME or OWNER/NAME@REVISION
	Folder  string `yaml:"folder,omitempty"`  // instead of Model: a folder with tokenizer.json, tokenizer_config.json and onnx/model.onnx
	Pooling string `yaml:"pooling,omitempty"` // mean or cls, as the model's card says; empty means mean
}

func (e *Embedding) check() error {
	switch {
	case e == nil:
		return nil
	case (e.Model == "") == (e.Folder == ""):
		return errors.New("embedding: give either model or folder")
	case e.Model != "" && !modelstore.IsName(e.Model):
		return fmt.Errorf("embedding.model: %.80q is not OWNER/NAME or OWNER/NAME@REVISION; for a folder, use the key folder", e.Model)
	case e.Pooling != "" && e.Pooling != "mean" && e.Pooling != "cls":
		return NotOneOf("embedding.pooling", e.Pooling, []string{"mean", "cls"})
	}
	return nil
}
