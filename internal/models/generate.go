package models

import (
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// generator is distilgpt2 with greedy decoding.
type generator struct {
	*decoder
	tokenizer *byteBPE
}

func newGenerator(files map[string][]byte, runtime Runtime) (*generator, error) {
	tokenizer, err := newByteBPE(files["vocab.json"], files["merges.txt"])
	if err != nil {
		return nil, err
	}
	d, err := newGPT2(files["model.safetensors"], runtime)
	return &generator{d, tokenizer}, err
}

func (g *generator) do(input []byte) ([]byte, error) {
	n, prompt, err := gpu.DecodePrompt(input)
	if err != nil {
		return nil, err
	}
	tokens, err := g.complete(g.tokenizer.encode(prompt), n)
	return []byte(g.tokenizer.decode(tokens)), err
}

// complete returns the likeliest next token up to n times, and stops before the token that ends a text. It drops the start
// of a prompt that leaves no room for n tokens in the model's context.
func (g *generator) complete(prompt []int64, n int) ([]int64, error) {
	return g.start().generate(lastTokens(prompt, gpt2Context-n), n, gpt2EndOfText, likeliest)
}

func lastTokens(tokens []int64, n int) []int64 { return tokens[max(len(tokens)-n, 0):] }

// SmolLM2's chat template: the tokens around a turn, and the system message that it was tuned with.
const (
	turnStart     = 1
	turnEnd       = 2
	systemMessage = "You are a helpful AI assistant named SmolLM, trained by Hugging Face"
	templateRoom  = 64 // tokens
)

// assistant is SmolLM2-135M-Instruct with greedy decoding.
type assistant struct {
	*decoder
	tokenizer *byteBPE
}

func newAssistant(files map[string][]byte, runtime Runtime) (*assistant, error) {
	tokenizer, err := newByteBPE(files["vocab.json"], files["merges.txt"])
	if err != nil {
		return nil, err
	}
	tokenizer.digits = true
	d, err := newLlama(files["model.safetensors"], runtime)
	return &assistant{d, tokenizer}, err
}

func (a *assistant) do(input []byte) ([]byte, error) {
	n, prompt, err := gpu.DecodePrompt(input)
	if err != nil {
		return nil, err
	}
	tokens, err := a.start().generate(a.chat(prompt, n), n, turnEnd, likeliest)
	return []byte(a.tokenizer.decode(tokens)), err
}

// chat applies the chat template. If that would leave no room for n tokens, it drops the start of the user's message, and
// then that of the answer.
func (a *assistant) chat(prompt string, n int) []int64 {
	message, begun, _ := strings.Cut(prompt, "\x00")
	room := llamaContext - n - templateRoom
	answer := a.turn("assistant", begun, room)
	question := a.turn("user", message, max(room-len(answer), 0))
	end := append([]int64{turnEnd}, a.tokenizer.encode("\n")...)
	return slices.Concat(a.turn("system", systemMessage, room), end, question, end, answer)
}

// turn returns the start of a turn, with at most limit tokens of its text.
func (a *assistant) turn(role, text string, limit int) []int64 {
	tokens := a.tokenizer.encode(role + "\n" + text)
	if len(tokens) > limit {
		tokens = append(a.tokenizer.encode(role+"\n"), lastTokens(a.tokenizer.encode(text), limit)...)
	}
	return append([]int64{turnStart}, tokens...)
}
