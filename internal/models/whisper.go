package models

import (
	"errors"
	"fmt"
	"slices"
)

// whisperSize has the dimensions of one of Whisper's models. Its encoder and its decoder have the same ones.
type whisperSize struct {
	layers int
	heads  int64
}

// newWhisper builds the encoder and the decoder of Whisper as ONNX graphs from its safetensors. The encoder takes a log-mel
// spectrogram [1, bands, frames]. It gives the decoder's context: the transposed keys and the values of each layer's cross-attention.
func newWhisper(weights []byte, runtime Runtime) (Session, *decoder, error) {
	g, err := newBuilder(weights, "model.")
	if err != nil {
		return nil, nil, err
	}
	norm, found := g.weights.Tensor("model.encoder.layer_norm.weight")
	if !found || len(norm.Shape()) != 1 {
		return nil, nil, errors.New("model.safetensors is not a Whisper model")
	}
	size := whisperSize{heads: int64(norm.Shape()[0] / headSize)}
	for g.has(fmt.Sprintf("encoder.layers.%d.fc1.weight", size.layers)) {
		size.layers++
	}
	g.whisperEncoder(size)
	encoder, err := g.open(runtime)
	if err != nil {
		return nil, nil, err
	}
	g = &builder{weights: g.weights, prefix: "model.decoder."}
	d, err := g.whisperDecoder(size, runtime)
	return encoder, d, err
}

func (g *builder) whisperEncoder(size whisperSize) {
	convolve := func(x, name string, stride uint64) string {
		attributes := slices.Concat(intsAttribute("pads", 1, 1), intsAttribute("strides", stride), intsAttribute("kernel_shape", 3))
		return g.op("Gelu", g.opWith("Conv", attributes, x, g.weight(name+".weight"), g.weight(name+".bias")))
	}
	x := convolve(convolve(g.input(onnxFloat, 3), "encoder.conv1", 1), "encoder.conv2", 2)
	x = g.op("Reshape", g.transposed(x), g.ints(-1, size.heads*headSize))
	x = g.op("Add", x, g.weight("encoder.embed_positions.weight"))
	for i := range size.layers {
		layer := fmt.Sprintf("encoder.layers.%d.", i)
		normed := g.layerNorm(x, layer+"self_attn_layer_norm")
		heads := func(name string) string { return g.whisperHeads(normed, layer+"self_attn."+name, size) }
		mixed := g.attend(heads("q_proj"), heads("k_proj"), heads("v_proj"), "", headSize)
		x = g.whisperFeedForward(g.addAttended(x, mixed, layer+"self_attn", size), layer)
	}
	x = g.layerNorm(x, "encoder.layer_norm")
	for i := range size.layers {
		name := fmt.Sprintf("decoder.layers.%d.encoder_attn.", i)
		g.output(g.transposed(g.whisperHeads(x, name+"k_proj", size)), 3)
		g.output(g.whisperHeads(x, name+"v_proj", size), 3)
	}
}

func (g *builder) whisperDecoder(size whisperSize, runtime Runtime) (*decoder, error) {
	tokens, positions, mask := g.input(onnxInt64, 1), g.input(onnxInt64, 1), g.input(onnxFloat, 2)
	var context []string
	for range 2 * size.layers {
		context = append(context, g.input(onnxFloat, 3))
	}
	embeddings := g.weight("embed_tokens.weight")
	x := g.op("Add", g.op("Gather", embeddings, tokens), g.op("Gather", g.weight("embed_positions.weight"), positions))
	for i := range size.layers {
		layer := fmt.Sprintf("layers.%d.", i)
		normed := g.layerNorm(x, layer+"self_attn_layer_norm")
		heads := func(name string) string { return g.whisperHeads(normed, layer+"self_attn."+name, size) }
		keys := g.cached(heads("k_proj"))
		values := g.cached(heads("v_proj"))
		x = g.addAttended(x, g.attend(heads("q_proj"), keys, values, mask, headSize), layer+"self_attn", size)

		queries := g.whisperHeads(g.layerNorm(x, layer+"encoder_attn_layer_norm"), layer+"encoder_attn.q_proj", size)
		x = g.addAttended(x, g.attendTransposed(queries, context[2*i], context[2*i+1], "", headSize), layer+"encoder_attn", size)
		x = g.whisperFeedForward(x, layer)
	}
	return g.decoder(g.layerNorm(g.op("Gather", x, g.ints(-1)), "layer_norm"), embeddings, size.heads, runtime)
}

func (g *builder) whisperHeads(x, name string, size whisperSize) string {
	return g.splitHeads(g.linear(x, name), size.heads, headSize)
}

func (g *builder) addAttended(x, mixed, name string, size whisperSize) string {
	return g.op("Add", x, g.linear(g.joinHeads(mixed, size.heads*headSize), name+".out_proj"))
}

func (g *builder) whisperFeedForward(x, layer string) string {
	hidden := g.op("Gelu", g.linear(g.layerNorm(x, layer+"final_layer_norm"), layer+"fc1"))
	return g.op("Add", x, g.linear(hidden, layer+"fc2"))
}
