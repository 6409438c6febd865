package browsergpu

import (
	"cmp"
	"crypto/rand"
	_ "embed"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// page holds the bundle of node/browser/jobs/bench.ts. TestPageIsCurrent writes it.
//
//go:embed page.html
var page []byte

// maxOutput is above the output of every kernel.
const maxOutput = 2 * gpu.MaxInput

// server gives the page a program in answer to each report.
type server struct {
	url      string      // of the page; its path is secret, so that no other local process can answer
	programs chan []byte // holds at most the one program that is being run
	reports  chan report
	http     *http.Server
}

func listen() (*server, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	path := "/" + rand.Text() + "/"
	mux := http.NewServeMux()
	s := &server{
		url:      "http://" + listener.Addr().String() + path, // a loopback address is a secure context, which WebGPU requires
		programs: make(chan []byte, 1),
		reports:  make(chan report),
		http:     &http.Server{Handler: mux, ReadHeaderTimeout: time.Minute},
	}
	mux.HandleFunc("GET "+path+"{$}", servePage)
	mux.HandleFunc("POST "+path+"next", s.exchange)
	go s.http.Serve(listener)
	return s, nil
}

func (s *server) close() { s.http.Close() }

func servePage(w http.ResponseWriter, _ *http.Request) {
	// An isolated page has a clock of 5 µs, not 100.
	w.Header().Set("Cross-Origin-Opener-Policy", "same-origin")
	w.Header().Set("Cross-Origin-Embedder-Policy", "require-corp")
	w.Write(page)
}

func (s *server) exchange(w http.ResponseWriter, request *http.Request) {
	r := parseReport(request.URL.Query().Get("report"))
	r.agent = request.UserAgent()
	var err error
	r.output, err = io.ReadAll(http.MaxBytesReader(w, request.Body, maxOutput))
	if err != nil {
		r.Error = "reading the page's output: " + err.Error()
	}
	select {
	case s.reports <- r:
	case <-request.Context().Done():
		return
	}
	select {
	case program := <-s.programs:
		w.Write(program)
	case <-request.Context().Done():
	}
}

// encode is the inverse of decode in node/browser/jobs/bench.ts.
func encode(p *gpu.Program, timed bool) ([]byte, error) {
	type buffer struct {
		Length int `json:"length"`
		Size   int `json:"size"`
	}
	type pass struct {
		Entry  string    `json:"entry"`
		Bind   []int     `json:"bind"`
		Groups [3]uint32 `json:"groups"`
	}
	header := struct {
		Source  string   `json:"source"`
		Buffers []buffer `json:"buffers"`
		Passes  []pass   `json:"passes"`
		Output  int      `json:"output"`
		Size    int      `json:"size"`
		Timed   bool     `json:"timed"`
	}{Source: cmp.Or(p.UniformSource, p.Source), Passes: []pass{}, Output: p.Output, Size: p.Size, Timed: timed}
	for _, b := range p.Buffers {
		header.Buffers = append(header.Buffers, buffer{len(b.Data), b.Size})
	}
	for _, x := range p.Passes {
		header.Passes = append(header.Passes, pass(x))
	}
	text, err := json.Marshal(header)
	if err != nil {
		return nil, fmt.Errorf("encoding a program: %w", err)
	}
	message := append(binary.LittleEndian.AppendUint32(nil, uint32(len(text))), text...)
	for _, b := range p.Buffers {
		message = append(message, b.Data...)
	}
	return message, nil
}

// report is a Report of node/browser/jobs/bench.ts.
type report struct {
	Adapter      string  `json:"adapter"`
	Software     bool    `json:"software"`
	Milliseconds float64 `json:"milliseconds"`
	Error        string  `json:"error"`
	Phases       struct {
		Upload     float64 `json:"upload"`
		Compute    float64 `json:"compute"`
		Readback   float64 `json:"readback"`
		Timestamps bool    `json:"timestamps"`
	} `json:"phases"`

	agent  string
	output []byte
}

func (r report) times() Times {
	span := func(milliseconds float64) time.Duration {
		return time.Duration(milliseconds * float64(time.Millisecond))
	}
	return Times{
		Whole: span(r.Milliseconds), Upload: span(r.Phases.Upload), Compute: span(r.Phases.Compute), Readback: span(r.Phases.Readback),
		Timestamps: r.Phases.Timestamps,
	}
}

func parseReport(text string) (r report) {
	err := json.Unmarshal([]byte(text), &r)
	if err != nil {
		r.Error = "the page's report is malformed: " + err.Error()
	}
	return r
}
