package models

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/internal/input/textfile"
	"github.com/lifegraph-os/lgos-sim/internal/models/modelstore"
)

// maxNamedTokens bounds the tokens that a named model reads of one text, whatever its files allow.
const maxNamedTokens = 512

// Embedding is an embedding model of the user's choice, in the layout of Transformers.js.
type Embedding struct {
	Folder    string // that holds the model; if empty, the hub has it as Name
	Name      string // OWNER/REPOSITORY, perhaps followed by @REVISION
	FirstOnly bool   // pool by taking the state of the first token, not the mean
}

func (e *Embedding) load(ctx context.Context, store *modelstore.Store) (model, error) {
	paths := []string{"tokenizer.json", "tokenizer_config.json", onnxFile}
	var files map[string][]byte
	var err error
	source := e.Folder
	if source == "" {
		source = e.Name
		files, err = store.LoadNamed(ctx, e.Name, paths)
	} else {
		files, err = modelstore.LoadFolder(e.Folder, paths)
	}
	if err != nil {
		return nil, fmt.Errorf("%w. The model must have the layout of Transformers.js: %s, %s and %s", err, paths[0], paths[1], paths[2])
	}
	m, err := e.open(files)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", source, err)
	}
	return m, nil
}

func (e *Embedding) open(files map[string][]byte) (*embedder, error) {
	tokenizer, err := parseTokenizer(files["tokenizer.json"])
	if err != nil {
		return nil, err
	}
	config := struct {
		Length float64 `json:"model_max_length"` // 1e30 if it is unknown
	}{maxNamedTokens}
	err = decodeJSON("tokenizer_config.json", files["tokenizer_config.json"], &config)
	if err != nil {
		return nil, err
	}
	encode, err := openEncoder(files[onnxFile], newSession)
	return &embedder{tokenizer: tokenizer, tokens: int(min(config.Length, maxNamedTokens)), encode: encode, firstOnly: e.FirstOnly}, err
}

// decodeJSON reads a file that an editor may have saved with a byte order mark, or as UTF-16.
func decodeJSON(name string, file []byte, into any) error {
	text, err := textfile.Decode(file)
	if err == nil {
		err = json.Unmarshal(text, into)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	return nil
}
