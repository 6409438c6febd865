//go:build wasip1

// Summary is the agent that summarizes a thread and posts the summary in it.
//
// Its arguments are channel and thread, two element ids; sentences, the length of the summary, 3 by default; and
// generate, to have text.generate write it. With models, text.instruct writes it. Otherwise it is extractive. Its
// output has summary, the text that it posted; message, the id of that message; messages, how many it read; and method.
package main

import (
	"errors"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/agents/assist"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/agents/meaning"
	"github.com/lifegraph-os/lgos-sim/node/agent/guest"
)

func main() {}

//go:wasmexport lgos_agent_1
func run() { guest.Run(summarize) }

const (
	heading      = "Summary of "
	maxSentences = 256 // the latest ones; chat.classify takes no more
	maxListed    = 3   // questions, and tasks
	maxQuote     = 240 // bytes of one sentence
	maxLength    = 8   // sentences of a summary, which must fit in a message
	maxPrompt    = 1500
	newTokens    = 48

	promptSentences = 12
)

// The labels of chat.classify that matter here, and the size of its output for one text.
const (
	question, task = 0, 1
	classBytes     = 28
)

// sentence is one sentence of a message.
type sentence struct {
	text, author string
	words        []string // the distinct ones that carry meaning, sorted
}

func summarize(args guest.Map) (any, error) {
	channel, id := args.Bytes("channel"), args.Bytes("thread")
	view, err := guest.Query("view_chat", guest.Map{"channel": channel})
	if err != nil {
		return nil, err
	}
	threads := view.Maps("threads")
	at := slices.IndexFunc(threads, func(t guest.Map) bool { return string(t.Bytes("thread")) == string(id) })
	if at < 0 {
		return nil, errors.New("the channel has no such thread")
	}
	sentences, messages := readThread(threads[at])
	if len(sentences) == 0 {
		return nil, errors.New("the thread has no messages")
	}
	text := heading + "\"" + threads[at].Text("title") + "\" (" + strconv.Itoa(messages) + " messages)"
	models := assist.For(args)
	body, method, err := compose(args, models, sentences)
	if err != nil {
		return nil, err
	}
	if len(models.Allowed) > 0 { // readers should know whether a model wrote it
		text += ", by " + method
	}
	text += body + followUps(models, sentences)
	op, err := guest.Propose("send_message", guest.Map{"channel": channel, "thread": id, "text": text})
	if err != nil {
		return nil, err
	}
	return guest.Map{"summary": text, "message": append(op, 0), "messages": messages, "method": method}, nil
}

// compose returns the lines of the summary, and how it made them.
func compose(args guest.Map, models *assist.Models, all []sentence) (text, method string, err error) {
	if args.Bool("generate") {
		text, err = generate(all)
		return "\n" + text, "distilgpt2", err
	}
	if models.Allows(assist.Instruction) {
		var passages []string
		for _, i := range central(all, promptSentences) {
			passages = append(passages, shorten(all[i].text, maxQuote))
		}
		text = models.Summarize("conversation", passages)
	}
	if text != "" {
		return "\n" + text, assist.InstructionName, nil
	}
	length := args.Int("sentences")
	if length <= 0 {
		length = 3
	}
	return bullets(all, central(all, min(length, maxLength))), "TextRank", nil
}

// readThread returns the latest sentences of a thread and the number of its messages, without earlier summaries.
func readThread(thread guest.Map) (all []sentence, messages int) {
	for _, m := range thread.Maps("messages") {
		if text := m.Text("text"); !strings.HasPrefix(text, heading+"\"") {
			messages++
			for _, s := range splitSentences(text) {
				all = append(all, sentence{text: s, author: string(m.Bytes("author"))})
			}
		}
	}
	all = all[max(0, len(all)-maxSentences):]
	for i := range all {
		all[i].words = contentWords(all[i].text)
	}
	return all, messages
}

// classify returns the label of each sentence. A summary is still useful without them, so a failure is only logged.
func classify(models *assist.Models, all []sentence) (labels []int) {
	texts := make([]string, len(all))
	for i := range all {
		texts[i] = all[i].text
	}
	vectors := models.Embed(texts)
	if vectors != nil {
		return meaning.Classify(vectors, texts)
	}
	classes, err := guest.Infer("chat.classify", guest.Texts(texts...))
	if err != nil || len(classes) != classBytes*len(all) {
		guest.Log("chat.classify gave no result, so questions and tasks are left out")
		return nil
	}
	for i, text := range texts {
		label := meaning.Unknown
		if meaning.IsEnglish(text) {
			label = int(guest.Uint32(classes[i*classBytes:]))
		}
		labels = append(labels, label)
	}
	return labels
}

// followUps lists the latest open questions and tasks.
func followUps(models *assist.Models, all []sentence) (text string) {
	var questions, tasks []int
	for i, label := range classify(models, all) {
		switch {
		case label == question && strings.HasSuffix(all[i].text, "?") && !answered(all, i):
			questions = append(questions, i)
		case label == task:
			tasks = append(tasks, i)
		}
	}
	if len(questions) > 0 {
		text += "\nOpen questions:" + bullets(all, questions[max(0, len(questions)-maxListed):])
	}
	if len(tasks) > 0 {
		text += "\nTasks:" + bullets(all, tasks[max(0, len(tasks)-maxListed):])
	}
	return text
}

// answered reports whether another author later made a statement with at least half of the words of a question.
func answered(all []sentence, question int) bool {
	q := &all[question]
	return slices.ContainsFunc(all[question+1:], func(s sentence) bool {
		return s.author != q.author && !strings.HasSuffix(s.text, "?") && 2*shared(q.words, s.words) >= max(len(q.words), 1)
	})
}

// generate has a language model summarize the most central sentences that fit in its prompt.
func generate(all []sentence) (string, error) {
	prompt := "Conversation:" + shorten(bullets(all, central(all, promptSentences)), maxPrompt) + "\nSummary of the conversation:"
	out, err := guest.Infer("text.generate", append(guest.AppendUint32(nil, newTokens), prompt...))
	return shorten(strings.TrimSpace(strings.ToValidUTF8(string(out), "")), maxPrompt), err
}

// bullets lists some sentences, each text once.
func bullets(all []sentence, chosen []int) (text string) {
	for k, i := range chosen {
		if !slices.ContainsFunc(chosen[:k], func(j int) bool { return all[j].text == all[i].text }) {
			text += "\n- " + shorten(all[i].text, maxQuote)
		}
	}
	return text
}

// shorten cuts a text to about limit bytes, between two characters.
func shorten(text string, limit int) string {
	if len(text) <= limit {
		return text
	}
	for !utf8.RuneStart(text[limit]) {
		limit--
	}
	return text[:limit] + "…"
}
