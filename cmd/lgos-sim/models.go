package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"
	"unicode"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/internal/input/bounded"
	"github.com/lifegraph-os/lgos-sim/internal/input/textfile"
	"github.com/lifegraph-os/lgos-sim/internal/models"
	"github.com/lifegraph-os/lgos-sim/internal/models/engine"
	"github.com/lifegraph-os/lgos-sim/internal/models/modelstore"
	"github.com/lifegraph-os/lgos-sim/internal/text/meter"
	"github.com/lifegraph-os/lgos-sim/results"
)

// modelFlags are the flags of models and its subcommands.
type modelFlags struct {
	folder                 string
	top, tokens            int
	instruct, multilingual bool
	device                 modelDevice
}

func newModels() *cobra.Command {
	f := &modelFlags{device: device.Auto}
	cmd := &cobra.Command{
		Use:   "models",
		Short: "List, download and try the pretrained models of inference tasks",
		Long: `List the pretrained models of embedding, generation and speech, and check their files
against the pinned hashes. A model is downloaded from Hugging Face when it is first needed.
HF_ENDPOINT names a mirror, HF_TOKEN is sent to the hub, and HF_HUB_OFFLINE=1 forbids downloads.
A model runs on a GPU if there is one that passes a check against the CPU, and else on all cores.`,
		Example: `  lgos-sim models fetch text.embed
  lgos-sim models search "the tests are failing" messages.txt
  lgos-sim models generate "The build is broken, so we"
  lgos-sim models translate speech.wav --out english.wav`,
		Args: cobra.NoArgs,
		RunE: f.list,
	}
	cmd.PersistentFlags().StringVar(&f.folder, "folder", "", "`FOLDER` of the models (default: $"+modelstore.FolderVariable+", or the cache folder)")
	search := &cobra.Command{
		Use: "search QUERY FILE", Short: "Rank the lines of a file by closeness in meaning to a query; - is stdin",
		Args: argsBetween(2, 2, "a query and a file with one text per line"), RunE: f.search,
	}
	search.Flags().IntVar(&f.top, "top", 5, "number of lines to print")
	generate := &cobra.Command{
		Use: "generate PROMPT", Short: "Print a prompt and its likeliest continuation",
		Args: argsBetween(1, 1, "one prompt, in quotes"), RunE: f.generate,
	}
	generate.Flags().IntVar(&f.tokens, "tokens", 32, "the most tokens to generate")
	generate.Flags().BoolVar(&f.instruct, "instruct", false, "print the answer of the instruction-tuned model instead")
	embed := &cobra.Command{
		Use: "embed TEXT…", Short: "Print the embedding of each text as a JSON array on one line",
		Args: argsBetween(1, models.MaxTexts, "one or more texts, each in quotes"), RunE: f.embed,
	}
	route := &cobra.Command{
		Use: "route TEXT LABEL=DESCRIPTION…", Short: "Print the label whose description is closest in meaning to a text",
		Args: argsBetween(2, models.MaxTexts, "a text and one or more LABEL=DESCRIPTION"), RunE: f.route,
	}
	for _, c := range []*cobra.Command{search, embed, route} {
		c.Flags().BoolVar(&f.multilingual, "multilingual", false, "use the multilingual model instead of the English one")
	}
	translate := newTranslate(f)
	for _, c := range []*cobra.Command{search, generate, embed, route, translate} {
		c.Flags().Var(&f.device, "device", "where the model runs: cpu, webgpu or auto")
	}
	cmd.AddCommand(search, generate, embed, route, translate, newSpeak(f), newModelWorker(),
		&cobra.Command{Use: "list", Short: "List the models, and check their files", Args: cobra.NoArgs, RunE: f.list},
		&cobra.Command{Use: "fetch [MODEL…]", Short: "Download missing and damaged files, by default of all but the larger Whispers", RunE: f.fetch})
	return cmd
}

func argsBetween(least, most int, want string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if len(args) < least || len(args) > most {
			return fmt.Errorf("models %s takes %s", cmd.Name(), want)
		}
		return nil
	}
}

func (f *modelFlags) list(cmd *cobra.Command, _ []string) error {
	store, err := modelstore.FromEnvironment(f.folder)
	if err != nil {
		return err
	}
	var problems []error
	for _, m := range modelstore.All() {
		state := "ready"
		switch err := store.Check(m); {
		case errors.Is(err, fs.ErrNotExist):
			state = "not downloaded"
		case err != nil:
			state, problems = "unusable", append(problems, err)
		}
		fmt.Fprintf(cmd.OutOrStdout(), "%-23s %8s  %-14s  %s\n", m.Job, results.Bytes(uint64(m.Size())), state, m.Name)
	}
	fmt.Fprintf(cmd.OutOrStdout(), "\nfolder: %s\n", store.Folder)
	return errors.Join(problems...)
}

func (f *modelFlags) fetch(cmd *cobra.Command, names []string) error {
	wanted := slices.DeleteFunc(modelstore.All(), func(m modelstore.Model) bool {
		return slices.Contains(gpu.SpeechJobs()[1:], m.Job)
	})
	if len(names) > 0 {
		wanted = nil
	}
	for _, name := range names {
		m, err := modelstore.Find(name)
		if err != nil {
			return err
		}
		wanted = append(wanted, m)
	}
	store, err := modelstore.FromEnvironment(f.folder)
	if err != nil {
		return err
	}
	store.Observer = downloadObserver(cmd)
	for _, m := range wanted {
		if err := store.Fetch(cmd.Context(), m); err != nil {
			return err
		}
		fmt.Fprintf(cmd.OutOrStdout(), "%s is ready in %s\n", m.Name, store.Folder)
	}
	return nil
}

func (f *modelFlags) options(cmd *cobra.Command) models.Options {
	return models.Options{Folder: f.folder, Observer: downloadObserver(cmd)}
}

func downloadObserver(cmd *cobra.Command) modelstore.Observer {
	out := meter.NewTransferLog(cmd.ErrOrStderr())
	return modelstore.Observer{Notice: out.Notice, Transfer: out.Transfer, Downloading: func(m modelstore.Model, f modelstore.File) {
		out.Notice(fmt.Sprintf("downloading %s of %s (%s)", f.Path, m.Name, results.Bytes(uint64(f.Size))))
	}}
}

func (f *modelFlags) embedder(cmd *cobra.Command) engine.Model {
	if f.multilingual {
		return f.open(cmd, gpu.TextEmbedMultilingual)
	}
	return f.open(cmd, gpu.TextEmbed)
}

func (f *modelFlags) embed(cmd *cobra.Command, texts []string) error {
	model := f.embedder(cmd)
	defer model.Close()
	vectors, err := models.Vectors(model.Do, texts)
	for _, v := range vectors {
		err = cmp.Or(err, json.NewEncoder(cmd.OutOrStdout()).Encode(v))
	}
	return err
}

func (f *modelFlags) search(cmd *cobra.Command, args []string) error {
	if err := eachWithin("--top", []int{f.top}, 1, models.MaxHits); err != nil {
		return err
	}
	texts, lines, err := readTexts(args[1], cmd.InOrStdin())
	if err != nil {
		return err
	}
	model := f.embedder(cmd)
	defer model.Close()
	hits, err := models.Search(model.Do, args[0], texts, f.top)
	for _, h := range hits {
		fmt.Fprintf(cmd.OutOrStdout(), "%5.2f  %d: %s\n", h.Score, lines[h.Index], withoutControls(texts[h.Index]))
	}
	return err
}

// readTexts returns the lines of a file that are not blank, and their numbers. The name - stands for stdin.
func readTexts(name string, stdin io.Reader) (texts []string, lines []int, _ error) {
	content, err := bounded.ReadArgument(name, stdin, bounded.Limit{Bytes: 32 << 20, Of: "a file of texts", Fix: "split it"})
	if err != nil {
		return nil, nil, err
	}
	if name == "-" {
		name = "stdin"
	}
	if content, err = textfile.Decode(content); err != nil {
		return nil, nil, fmt.Errorf("%s: %w", name, err)
	}
	n := 0
	for line := range strings.Lines(string(content)) {
		n++
		if line = strings.TrimSpace(line); len(line) > models.MaxTextBytes {
			return nil, nil, fmt.Errorf("%s:%d: the line has %d bytes; split it into lines of at most %d", name, n, len(line), models.MaxTextBytes)
		} else if line != "" {
			texts, lines = append(texts, line), append(lines, n)
		}
	}
	if len(texts) == 0 || len(texts) > models.MaxTexts {
		return nil, nil, fmt.Errorf("%s has %d lines of text; give 1 to %d", name, len(texts), models.MaxTexts)
	}
	return texts, lines, nil
}

// withoutControls keeps a text from sending commands to the terminal.
func withoutControls(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) && r != '\n' && r != '\t' {
			return unicode.ReplacementChar
		}
		return r
	}, text)
}

func (f *modelFlags) route(cmd *cobra.Command, args []string) error {
	var destinations []models.Destination
	for _, arg := range args[1:] {
		label, description, _ := strings.Cut(arg, "=")
		if label == "" || description == "" {
			return fmt.Errorf("%q is not LABEL=DESCRIPTION", arg)
		}
		destinations = append(destinations, models.Destination{Label: label, Description: description})
	}
	model := f.embedder(cmd)
	defer model.Close()
	label, score, err := models.Route(model.Do, args[0], destinations)
	if err == nil {
		fmt.Fprintf(cmd.OutOrStdout(), "%s %.2f\n", label, score)
	}
	return err
}

func (f *modelFlags) generate(cmd *cobra.Command, args []string) error {
	if err := eachWithin("--tokens", []int{f.tokens}, 1, gpu.MaxNewTokens); err != nil {
		return err
	}
	job, start := gpu.TextGenerate, args[0]
	if f.instruct {
		job, start = gpu.TextInstruct, ""
	}
	model := f.open(cmd, job)
	defer model.Close()
	out, err := model.Do(gpu.EncodePrompt(uint32(f.tokens), args[0]))
	if err == nil {
		fmt.Fprintln(cmd.OutOrStdout(), strings.TrimRight(withoutControls(start+string(out)), "\n"))
	}
	return err
}
