package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/input/bounded"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

func newIngest() *cobra.Command {
	var asJSON bool
	cmd := &cobra.Command{
		Use:   "ingest FILE",
		Short: "Parse an HTML, DOCX or PDF file as a node does, and print the document",
		Long: `Parse a file in the sandbox, as a node does for ingest_file, and print its sections, lists,
tables, links and images. The format is recognized by content. For -, read standard input.
Exit codes: 0 parsed; 1 refused; 3 usage error, or the file cannot be read.`,
		Example: `  lgos-sim ingest report.docx
  lgos-sim ingest paper.pdf --json`,
		Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			file, err := bounded.ReadArgument(args[0], cmd.InOrStdin(), bounded.Limit{Bytes: scenarios.MaxIngestedFile})
			if _, tooLarge := errors.AsType[*bounded.TooLarge](err); tooLarge {
				file, err = make([]byte, scenarios.MaxIngestedFile+1), nil // Ingest refuses it for its size, in a node's words
			}
			if err != nil {
				return err
			}
			r, out := scenarios.Ingest(file), cmd.OutOrStdout()
			if asJSON {
				r.ImageData = nil
				encoder := json.NewEncoder(out)
				encoder.SetEscapeHTML(false)
				encoder.SetIndent("", "  ")
				err = encoder.Encode(r)
			} else if r.Refusal == nil {
				_, err = io.WriteString(out, formatIngested(r))
			}
			if err == nil && r.Refusal != nil {
				return exit{exitFail, fmt.Sprintf("%s is refused (%s): %s", args[0], r.Refusal.Reason, r.Refusal.Why)}
			}
			return err
		},
	}
	cmd.Flags().BoolVar(&asJSON, "json", false, "print the result as JSON, with the content as ProseMirror JSON")
	return cmd
}

// formatIngested renders a document much like Markdown. A row with several blocks in a cell takes a line for each cell.
func formatIngested(r *scenarios.Ingested) string {
	head := "format  " + r.Format + "\n"
	if r.Title != "" {
		head += "title   " + r.Title + "\n"
	}
	for _, image := range r.Images {
		head += fmt.Sprintf("image   %.19s…, %s, %d bytes\n", image.Src, image.Type, image.Size)
	}
	for _, note := range r.Notes {
		head += "note    " + note + "\n"
	}
	if len(r.Content.Content) == 0 {
		return head
	}
	return head + "\n" + formatBlocks(r.Content, "\n\n") + "\n"
}

func formatBlocks(parent *scenarios.IngestedNode, between string) string {
	var blocks []string
	for i, n := range parent.Content {
		text := formatBlock(n)
		if parent.Type == "bulletList" {
			text = indented("- ", "  ", text)
		} else if parent.Type == "orderedList" {
			number := parent.Attrs.Label(parent.Attrs.Start+i) + ". "
			text = indented(number, strings.Repeat(" ", len(number)), text)
		}
		blocks = append(blocks, text)
	}
	return strings.Join(blocks, between)
}

func indented(first, rest, text string) string {
	return first + strings.ReplaceAll(text, "\n", "\n"+rest)
}

func formatBlock(n *scenarios.IngestedNode) string {
	switch a := n.Attrs; n.Type {
	case "text":
		return formatRun(n)
	case "hardBreak":
		return "\n"
	case "paragraph":
		return formatBlocks(n, "")
	case "heading":
		return strings.Repeat("#", a.Level) + " " + formatBlocks(n, "")
	case "codeBlock":
		return "```" + a.Language + "\n" + formatBlocks(n, "") + "\n```"
	case "blockquote":
		return indented("> ", "> ", formatBlocks(n, "\n\n"))
	case "horizontalRule":
		return "---"
	case "image":
		return "![" + a.Alt + "](" + cmp.Or(a.Title, fmt.Sprintf("%.19s…", a.Src)) + ")"
	case "tableRow":
		if row := formatBlocks(n, " | "); !strings.Contains(row, "\n") {
			return "| " + row + " |"
		}
		return indented("| ", "  ", formatBlocks(n, "\n| "))
	case "tableCell", "tableHeader":
		if a.Colspan*a.Rowspan > 1 {
			return fmt.Sprintf("%s (%d wide, %d high)", formatBlocks(n, "\n"), a.Colspan, a.Rowspan)
		}
	}
	return formatBlocks(n, "\n")
}

func formatRun(n *scenarios.IngestedNode) string {
	signs := map[string]string{"bold": "**", "italic": "*", "code": "`", "strike": "~~", "underline": "_"}
	text := n.Text
	for _, m := range n.Marks {
		if text = signs[m.Type] + text + signs[m.Type]; m.Type == "link" {
			text = "[" + text + "](" + m.Attrs.Href + ")"
		}
	}
	return text
}
