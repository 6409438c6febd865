package gpu

import (
	_ "embed"
	"encoding/binary"
	"math/rand/v2"
	"sync"
)

// Limits of chat.classify. A feature's count saturates at maxCount, so that with 8-bit weights the sum of two products
// fits in 16 bits. On some CPUs, ONNX Runtime's byte multiplication saturates at 16 bits.
const (
	Features    = 1024
	maxCount    = 63
	maxMessages = 256
	maxText     = 4096
)

// Classes returns the class names of chat.classify, indexed by label.
func Classes() []string {
	return []string{"question", "task", "problem", "thanks", "greeting", "news"}
}

//go:generate go run ./train chat.onnx

//go:embed chat.onnx
var chatModel []byte

//go:embed classify.wgsl
var classifySource string

// ChatModel returns the ONNX file of chat.classify: input "counts" u8 [messages, Features], outputs "scores"
// i32 [messages, classes] and "label" i64 [messages]. The trainer in gpu/train writes it.
func ChatModel() []byte { return chatModel }

// ChatWeights returns the model's weights, i8 [Features][classes], and its bias.
var ChatWeights = sync.OnceValues(func() ([]int8, []int32) {
	m, err := ReadModel(chatModel)
	if err != nil {
		panic("gpu: the embedded model is damaged: " + err.Error())
	}
	return m.Weights, m.Bias
})

// DecodeMessages parses the input of chat.classify: a count (u32, 1 to 256), then each message's length (u32, at most
// 4096) and bytes.
func DecodeMessages(input []byte) ([][]byte, error) {
	h, rest, err := readHeader(Classify, input, 1)
	if err != nil {
		return nil, err
	}
	if err := checkRange(Classify, "count", h[0], 1, maxMessages); err != nil {
		return nil, err
	}
	return splitMessages(h[0], rest)
}

func splitMessages(count uint32, rest []byte) ([][]byte, error) {
	messages := make([][]byte, count)
	for i := range messages {
		if len(rest) < 4 {
			return nil, inputErrorf(Classify, "the input ends before message %d", i)
		}
		n := binary.LittleEndian.Uint32(rest)
		if n > maxText || uint64(n) > uint64(len(rest)-4) {
			return nil, inputErrorf(Classify, "message %d is said to have %d bytes; at most %d are allowed and %d are left", i, n, maxText, len(rest)-4)
		}
		messages[i], rest = rest[4:4+n], rest[4+n:]
	}
	return messages, checkLength(Classify, len(rest), 0)
}

// EncodeMessages encodes the input of chat.classify.
func EncodeMessages(messages ...string) []byte {
	b := binary.LittleEndian.AppendUint32(nil, uint32(len(messages)))
	for _, m := range messages {
		b = append(binary.LittleEndian.AppendUint32(b, uint32(len(m))), m...)
	}
	return b
}

// Count writes a message's features into counts, which must hold Features zeros. The features are the counts of words
// and of adjacent word pairs, hashed with FNV-1a. A word is a lower-cased run of ASCII letters, digits and bytes from
// 128 up. Any other visible character is a word by itself.
func Count(counts []byte, message []byte) {
	const offset, prime = 2166136261, 16777619
	add := func(h uint32) {
		if c := &counts[h%Features]; *c < maxCount {
			*c++
		}
	}
	last, h, inWord := uint32(offset), uint32(offset), false
	end := func() {
		if inWord {
			add(h)
			add((last*prime ^ h) * prime)
			last, h, inWord = h, offset, false
		}
	}
	for _, c := range message {
		if c >= 'A' && c <= 'Z' {
			c += 'a' - 'A'
		}
		letter := c >= 'a' && c <= 'z' || c >= '0' && c <= '9' || c >= 128
		if !letter {
			end()
		}
		if c > ' ' {
			h, inWord = (h^uint32(c))*prime, true
		}
		if !letter {
			end()
		}
	}
	end()
}

// ClassifyWork returns the work needed to classify the given number of messages.
func ClassifyWork(messages int) uint64 {
	return uint64(messages) * uint64(Features*len(Classes()))
}

func classify() Kernel {
	return Kernel{
		Name: Classify,
		About: "sorts chat messages into question, task, problem, thanks, greeting, news with an integer linear model (ONNX MatMulInteger); " +
			"in: u32 count, then for each u32 length and text; out: for each u32 label (index of the first highest score), i32 score[6]",
		Unit:  "multiply-adds",
		Model: chatModel,
		Parse: func(input []byte) (Input, error) {
			m, err := DecodeMessages(input)
			if err != nil {
				return Input{}, err
			}
			return Input{Fields: []uint32{uint32(len(m))}, Arrays: input[4:], Work: ClassifyWork(len(m))}, nil
		},
		Reference: func(input []byte) ([]byte, uint64, error) {
			messages, err := DecodeMessages(input)
			if err != nil {
				return nil, 0, err
			}
			weights, bias := ChatWeights()
			var out []byte
			for _, m := range messages {
				var counts [Features]byte
				Count(counts[:], m)
				scores := make([]int32, len(bias))
				label := 0
				for c := range scores {
					scores[c] = bias[c]
					for f, n := range counts {
						scores[c] += int32(n) * int32(weights[f*len(bias)+c])
					}
					if scores[c] > scores[label] {
						label = c
					}
				}
				out = AppendClass(out, uint32(label), scores)
			}
			return out, ClassifyWork(len(messages)), nil
		},
		Variants: []Variant{form(Direct, [3]uint32{}, classifySource, lowerClassify)},
		Random: func(r *rand.Rand, size int) []byte {
			texts := make([]string, min(max(size, 1), maxMessages))
			for i := range texts {
				texts[i] = randomText(r)
			}
			return EncodeMessages(texts...)
		},
		Compare: Exact(),
	}
}

// wideModel returns the bias and then the weights, as the shader reads them.
var wideModel = sync.OnceValue(func() []byte {
	weights, bias := ChatWeights()
	wide := make([]uint32, 0, len(bias)+len(weights))
	for _, b := range bias {
		wide = append(wide, uint32(b))
	}
	for _, w := range weights {
		wide = append(wide, uint32(int32(w)))
	}
	return encodeWords(wide)
})

func lowerClassify(in Input) *Program {
	count, classes := in.Fields[0], len(Classes())
	counts := Buffer{Size: Features * int(count), Pack: func(to []byte) {
		clear(to)
		messages, _ := splitMessages(count, in.Arrays) // Parse has checked them
		for i, m := range messages {
			Count(to[i*Features:][:Features], m)
		}
	}}
	size := 4 * int(count) * (1 + classes)
	return &Program{
		Buffers: []Buffer{counts, holding(wideModel()), {Size: size}},
		Passes:  []Pass{{"main", []uint32{count, Features, uint32(classes)}, Whole(0, 1, 2), [3]uint32{count, 1, 1}}},
		Output:  2, Size: size,
	}
}

// AppendClass appends one message's label and scores to the output.
func AppendClass(out []byte, label uint32, scores []int32) []byte {
	out = binary.LittleEndian.AppendUint32(out, label)
	for _, s := range scores {
		out = binary.LittleEndian.AppendUint32(out, uint32(s))
	}
	return out
}

// randomText generates common chat words, mixed with random bytes that the model was not trained on.
func randomText(r *rand.Rand) string {
	common := []string{"please", "can", "you", "the", "build", "is", "broken", "thanks", "hello", "when", "where", "we", "shipped", "report", "?", "!", ",", "Ünïcode", "日本"}
	var text []byte
	for range r.IntN(24) {
		if r.IntN(4) > 0 {
			text = append(text, common[r.IntN(len(common))]...)
		} else {
			for range 1 + r.IntN(8) {
				text = append(text, byte(r.IntN(256)))
			}
		}
		text = append(text, ' ')
	}
	return string(text)
}
