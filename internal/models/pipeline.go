package models

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"
)

// pipeline is a tokenizer that a tokenizer.json describes. Text that spells a special token is ordinary text.
type pipeline struct {
	normalizers []func(text string) string
	splitters   []func(word string) []string
	model       func(word string) []int64
	start, end  []int64
}

// maxStages limits the normalizers and the pre-tokenizers of a pipeline, and maxNormalized the bytes that they may make of a text.
const (
	maxStages     = 32
	maxNormalized = 1 << 16
)

// tokenizerFile has the parts of a tokenizer.json that the tokenizers of text encoders use.
type tokenizerFile struct {
	Added []struct {
		Content string
		Special bool
	} `json:"added_tokens"`
	Normalizer    *stage
	PreTokenizer  *stage `json:"pre_tokenizer"`
	PostProcessor *stage `json:"post_processor"`
	Model         struct {
		Type     string
		Vocab    json.RawMessage
		Merges   []json.RawMessage
		Unknown  *string `json:"unk_token"`
		UnkID    int64   `json:"unk_id"`
		Prefix   *string `json:"continuing_subword_prefix"`
		Fallback bool    `json:"byte_fallback"`
	}
}

// stage is a normalizer, a pre-tokenizer or a post-processor. Its type says which fields it has.
type stage struct {
	Type                                   string
	Normalizers, Pretokenizers, Processors []*stage

	Clean        bool  `json:"clean_text"`
	Chinese      bool  `json:"handle_chinese_chars"`
	StripAccents *bool `json:"strip_accents"`
	Lowercase    bool
	Charsmap     []byte `json:"precompiled_charsmap"`
	Pattern      struct{ String, Regex string }
	Content      string
	StripLeft    bool `json:"strip_left"`
	StripRight   bool `json:"strip_right"`

	Replacement string
	AddPrefix   *bool  `json:"add_prefix_space"`
	Scheme      string `json:"prepend_scheme"`

	Single   []struct{ SpecialToken, Sequence *struct{ ID string } }
	Specials map[string]struct{ IDs []int64 } `json:"special_tokens"`
	CLS, SEP [2]any                           // a token and its id
}

// flat lists the stages of nested sequences.
func (s *stage) flat() (all []*stage) {
	if s == nil {
		return nil
	}
	if s.Type != "Sequence" {
		return []*stage{s}
	}
	for _, part := range slices.Concat(s.Normalizers, s.Pretokenizers, s.Processors) {
		all = append(all, part.flat()...)
	}
	return all
}

func parseTokenizer(content []byte) (*pipeline, error) {
	var file tokenizerFile
	err := decodeJSON("tokenizer.json", content, &file)
	if err != nil {
		return nil, err
	}
	p := &pipeline{}
	if len(file.Normalizer.flat())+len(file.PreTokenizer.flat()) > maxStages {
		return nil, fmt.Errorf("tokenizer.json has over %d normalizers and pre-tokenizers", maxStages)
	}
	for _, s := range file.Normalizer.flat() {
		err = cmp.Or(err, p.addNormalizer(s))
	}
	for _, s := range file.PreTokenizer.flat() {
		err = cmp.Or(err, p.addSplitter(s))
	}
	for _, s := range file.PostProcessor.flat() {
		err = cmp.Or(err, p.addMarks(s))
	}
	err = cmp.Or(err, p.setModel(&file))
	if err != nil {
		return nil, fmt.Errorf("tokenizer.json: %w", err)
	}
	return p, nil
}

func unsupported(field, kind string) error {
	return fmt.Errorf("%s: the type %.40q is not supported; use a model of the families BERT, MPNet, RoBERTa or XLM-RoBERTa", field, kind)
}

func (p *pipeline) addNormalizer(s *stage) error {
	apply := map[string]func(string) string{
		"NFC": norm.NFC.String, "NFD": norm.NFD.String, "NFKC": norm.NFKC.String, "NFKD": norm.NFKD.String,
		"Lowercase": strings.ToLower, "StripAccents": withoutAccents,
	}[s.Type]
	switch s.Type {
	case "BertNormalizer":
		apply = bertNormalizer{s.Clean, s.Chinese, *cmp.Or(s.StripAccents, &s.Lowercase), s.Lowercase}.apply
	case "Precompiled":
		table, err := newCharsMap(s.Charsmap)
		if err != nil {
			return err
		}
		apply = table.apply
	case "Strip":
		apply = s.strip
	case "Replace":
		pattern, err := regexp.Compile(cmp.Or(s.Pattern.Regex, regexp.QuoteMeta(s.Pattern.String)))
		if err != nil || len(s.Content) > maxReplacement {
			return fmt.Errorf("normalizer: Replace needs a pattern that Go's regexp knows, and content of at most %d bytes", maxReplacement)
		}
		apply = func(text string) string { return pattern.ReplaceAllLiteralString(text, s.Content) }
	}
	if apply == nil {
		return unsupported("normalizer", s.Type)
	}
	p.normalizers = append(p.normalizers, apply)
	return nil
}

func (s *stage) strip(text string) string {
	kept := strings.TrimSpace(text)
	at := strings.Index(text, kept)
	if s.StripRight {
		text = text[:at+len(kept)]
	}
	if s.StripLeft {
		text = text[at:]
	}
	return text
}

func (p *pipeline) addSplitter(s *stage) error {
	addsPrefix := (s.AddPrefix == nil || *s.AddPrefix) && s.Scheme != "never"
	var split func(string) []string
	switch s.Type {
	case "BertPreTokenizer":
		split = bertWords
	case "WhitespaceSplit":
		split = strings.Fields
	case "Metaspace":
		if s.Replacement != metaspace {
			return fmt.Errorf("pre_tokenizer: the replacement of Metaspace must be %s", metaspace)
		}
		split = func(text string) []string { return metaspaceWords(text, addsPrefix) }
	case "ByteLevel": // byteBPE finds the words
		split = func(text string) []string {
			if addsPrefix && text != "" && text[0] != ' ' {
				text = " " + text
			}
			return []string{text}
		}
	default:
		return unsupported("pre_tokenizer", s.Type)
	}
	p.splitters = append(p.splitters, split)
	return nil
}

// addMarks reads which tokens surround a text.
func (p *pipeline) addMarks(s *stage) error {
	switch s.Type {
	case "ByteLevel":
	case "BertProcessing", "RobertaProcessing":
		start, _ := s.CLS[1].(float64)
		end, _ := s.SEP[1].(float64)
		p.start, p.end = []int64{int64(start)}, []int64{int64(end)}
	case "TemplateProcessing":
		side := &p.start
		for _, piece := range s.Single {
			if piece.SpecialToken == nil {
				side = &p.end
			} else {
				*side = append(*side, s.Specials[piece.SpecialToken.ID].IDs...)
			}
			if len(*side) > maxStages {
				return fmt.Errorf("post_processor: it adds over %d tokens", maxStages)
			}
		}
	default:
		return unsupported("post_processor", s.Type)
	}
	return nil
}

func (p *pipeline) setModel(file *tokenizerFile) error {
	m := &file.Model
	if m.Fallback {
		return errors.New("model: byte_fallback is not supported")
	}
	if m.Type == "Unigram" {
		var special []string
		for _, token := range file.Added {
			if token.Special {
				special = append(special, token.Content)
			}
		}
		u, err := newUnigram(m.Vocab, m.UnkID, special)
		p.model = u.encode
		return err
	}
	var ids map[string]int64
	err := json.Unmarshal(m.Vocab, &ids)
	if err != nil {
		return fmt.Errorf("model: vocab must map tokens to ids: %w", err)
	}
	byteLevel := slices.ContainsFunc(file.PreTokenizer.flat(), func(s *stage) bool { return s.Type == "ByteLevel" })
	switch {
	case byteLevel && (m.Type == "BPE" || m.Type == ""): // older files name no type
		b, err := byteBPEOf(ids, mergeRules(m.Merges))
		p.model = b.encode
		return err
	case m.Unknown != nil && m.Prefix != nil && *m.Prefix == "##" && (m.Type == "WordPiece" || m.Type == ""):
		w := &wordPiece{ids: ids, unknown: ids[*m.Unknown]}
		p.model = func(word string) []int64 { return w.appendWord(nil, word) }
		return nil
	}
	return unsupported("model", m.Type)
}

// mergeRules returns rules as the lines of a merges.txt. A file has either those or pairs.
func mergeRules(rules []json.RawMessage) (lines []string) {
	for _, rule := range rules {
		var line string
		var pair []string
		if json.Unmarshal(rule, &line) != nil && json.Unmarshal(rule, &pair) == nil {
			line = strings.Join(pair, " ")
		}
		lines = append(lines, cmp.Or(line, string(rule))) // byteBPEOf reports a malformed rule
	}
	return lines
}

func (p *pipeline) encode(text string, limit int) []int64 {
	for _, normalize := range p.normalizers {
		text = normalize(text)
		text = text[:min(len(text), maxNormalized)]
	}
	words := []string{text}
	for _, split := range p.splitters {
		var parts []string
		for _, word := range words {
			parts = append(parts, split(word)...)
		}
		words = parts[:min(len(parts), maxNormalized)]
	}
	room := max(limit-len(p.start)-len(p.end), 0)
	var tokens []int64
	for _, word := range words {
		if len(tokens) < room {
			tokens = append(tokens, p.model(word)...)
		}
	}
	return slices.Concat(p.start, tokens[:min(len(tokens), room)], p.end)
}
