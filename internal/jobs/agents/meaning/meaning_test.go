package meaning

import (
	"encoding/binary"
	"flag"
	"math"
	"os"
	"slices"
	"strings"
	"testing"
	"unicode"

	"gonum.org/v1/gonum/mat"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/models"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

var update = flag.Bool("update", false, "compute classes.bin from testdata/training.tsv")

func readLabelled(t *testing.T, path string) (texts []string, classes []int) {
	file, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(file)) {
		label, text, _ := strings.Cut(strings.TrimSpace(line), "\t")
		if !strings.HasPrefix(label, "#") {
			texts = append(texts, text)
			classes = append(classes, slices.Index(Classes(), label))
		}
	}
	if slices.Contains(classes, -1) {
		t.Fatalf("%s has an unknown class", path)
	}
	return texts, classes
}

func embed(t *testing.T, texts []string) []Vector {
	if models.RuledOut() != "" {
		t.Skip(models.RuledOut())
	}
	out, err := models.Do(t.Context(), models.Options{}, gpu.TextEmbedMultilingual, gpu.EncodeMessages(texts...))
	if err != nil {
		t.Fatal(err)
	}
	return Decode(out, len(texts))
}

// train is ridge regression on the indicators of the classes. Its penalty is the usual default, 1.
func train(t *testing.T, texts []string, classes []int) (file []byte) {
	vectors := embed(t, texts)
	width := len(features(vectors[0], ""))
	x, y := mat.NewDense(len(texts), width, nil), mat.NewDense(len(texts), len(Classes()), nil)
	for i, v := range vectors {
		for j, value := range features(v, texts[i]) {
			x.Set(i, j, float64(value))
		}
		y.Set(i, classes[i], 1)
	}
	var gram, moments, solution mat.Dense
	gram.Mul(x.T(), x)
	moments.Mul(x.T(), y)
	for j := range width {
		gram.Set(j, j, gram.At(j, j)+1)
	}
	err := solution.Solve(&gram, &moments)
	if err != nil {
		t.Fatal(err)
	}
	for class := range Classes() {
		for j := range width {
			file = binary.LittleEndian.AppendUint32(file, math.Float32bits(float32(solution.At(j, class))))
		}
	}
	return file
}

// TestClassification measures both classifiers on sentences that neither was trained on.
func TestClassification(t *testing.T) {
	slow.Skip(t)
	known, knownClasses := readLabelled(t, "testdata/training.tsv")
	if *update {
		weights = train(t, known, knownClasses)
		err := os.WriteFile("classes.bin", weights, 0o644)
		if err != nil {
			t.Fatal(err)
		}
	}
	texts, want := readLabelled(t, "testdata/held-out.tsv")
	if len(texts) != 100 || slices.ContainsFunc(texts, func(text string) bool { return slices.Contains(known, text) }) {
		t.Fatalf("want 100 held-out sentences, none of them in the training set; got %d", len(texts))
	}
	perceptron, _ := gpu.Find(gpu.Classify)
	scores, _, err := perceptron.Reference(gpu.EncodeMessages(texts...))
	if err != nil {
		t.Fatal(err)
	}
	var guesses []int
	for result := range slices.Chunk(scores, len(scores)/len(texts)) {
		guesses = append(guesses, int(binary.LittleEndian.Uint32(result)))
	}
	correct := func(name string, got []int) int {
		english, russian := 0, 0
		for i, text := range texts {
			switch {
			case got[i] != want[i]:
			case strings.ContainsFunc(text, func(r rune) bool { return unicode.Is(unicode.Cyrillic, r) }):
				russian++
			default:
				english++
			}
		}
		t.Logf("%-10s %d of 100: %d of 50 English, %d of 50 Russian", name, english+russian, english, russian)
		return english + russian
	}
	correct("perceptron", guesses)
	if correct("embeddings", Classify(embed(t, texts), texts)) < 75 {
		t.Error("want at least 75")
	}
}

func TestClassesAreThePerceptrons(t *testing.T) {
	if !slices.Equal(Classes(), gpu.Classes()) || len(weights) != 4*len(Classes())*(gpu.EmbeddingSize+2+wordBuckets) {
		t.Errorf("the classes are %v with %d bytes of weights, and those of chat.classify %v", Classes(), len(weights), gpu.Classes())
	}
}

func TestClusters(t *testing.T) {
	vectors := []Vector{{0, 0, 1, 0}, {1, 0, 0, 0}, {0.6, 0.8, 0, 0}, {0, 0, 0, 1}, {0.8, 0.6, 0, 0}, {0, 0, 1, 0}}
	got := Clusters(vectors)
	if !slices.EqualFunc(got, [][]int{{4, 2, 1}, {0, 5}}, slices.Equal) {
		t.Errorf("got %v", got)
	}
}
