package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/input/bounded"
	"github.com/lifegraph-os/lgos-sim/internal/models"
	"github.com/lifegraph-os/lgos-sim/internal/models/wav"
)

// speechFlags are the flags of models translate and models speak.
type speechFlags struct {
	*modelFlags
	out, size string
}

func newTranslate(shared *modelFlags) *cobra.Command {
	f := &speechFlags{modelFlags: shared}
	cmd := &cobra.Command{
		Use: "translate FILE.wav", Short: "Translate speech into English text, and with --out into speech; - is stdin",
		Args: argsBetween(1, 1, "one WAV file"), RunE: f.translate,
	}
	cmd.Flags().StringVar(&f.out, "out", "", "WAV `FILE` for the English speech; needs the program espeak-ng")
	cmd.Flags().StringVar(&f.size, "model", "tiny", "`SIZE` of Whisper: tiny, base or small; a larger one is slower and translates better")
	return cmd
}

func newSpeak(shared *modelFlags) *cobra.Command {
	f := &speechFlags{modelFlags: shared}
	cmd := &cobra.Command{
		Use: "speak TEXT --out FILE.wav", Short: "Turn English text into speech; needs the program espeak-ng",
		Args: argsBetween(1, 1, "one text, in quotes"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if f.out == "" {
				return errors.New("models speak needs --out FILE.wav")
			}
			return f.speak(cmd, args[0])
		},
	}
	cmd.Flags().StringVar(&f.out, "out", "", "WAV `FILE` for the speech")
	return cmd
}

func (f *speechFlags) translate(cmd *cobra.Command, args []string) error {
	job := map[string]string{"tiny": gpu.SpeechTranslate, "base": gpu.SpeechTranslateBase, "small": gpu.SpeechTranslateSmall}[f.size]
	if job == "" {
		return fmt.Errorf("--model %s: use tiny, base or small", f.size)
	}
	sound, err := readSound(args[0], cmd.InOrStdin())
	if err != nil {
		return err
	}
	err = f.checkOutput(args[0])
	if err != nil {
		return err
	}
	var lines []string
	inputs := models.Utterances(sound.Resample(gpu.SpeechRate).Samples)
	model := f.open(cmd, job)
	defer model.Close()
	for i, input := range inputs {
		text, err := model.Do(input)
		if err != nil {
			return err
		}
		if len(text) > 0 {
			lines = append(lines, string(text))
			fmt.Fprintln(cmd.OutOrStdout(), withoutControls(string(text)))
		} else if len(inputs) > 1 {
			fmt.Fprintf(cmd.ErrOrStderr(), "%s: no speech was understood in part %d of %d\n", args[0], i+1, len(inputs))
		}
	}
	if len(lines) == 0 {
		fmt.Fprintf(cmd.ErrOrStderr(), "%s: no speech was heard or understood\n", args[0])
	}
	if f.out == "" {
		return nil
	}
	return f.speak(cmd, strings.Join(lines, " "))
}

// checkOutput finds what would spoil --out, before the slow work.
func (f *speechFlags) checkOutput(input string) error {
	if f.out == "" {
		return nil
	}
	read, _ := os.Stat(input)
	written, _ := os.Stat(f.out)
	if os.SameFile(read, written) {
		return fmt.Errorf("--out %s would replace the recording; name another file", f.out)
	}
	return models.CanSpeak()
}

func (f *speechFlags) speak(cmd *cobra.Command, text string) error {
	sound, err := models.Speak(cmd.Context(), f.options(cmd), text)
	if err != nil {
		return err
	}
	return os.WriteFile(f.out, wav.Encode(sound), 0o644)
}

// readSound reads a WAV file. The name - stands for stdin.
func readSound(name string, in io.Reader) (wav.Sound, error) {
	content, err := bounded.ReadArgument(name, in, bounded.Limit{Bytes: wav.MaxBytes, Of: "a WAV file", Fix: "split it"})
	if err != nil {
		return wav.Sound{}, err
	}
	sound, err := wav.Decode(content)
	if err != nil {
		return sound, fmt.Errorf("%s: %w", name, err)
	}
	return sound, nil
}
