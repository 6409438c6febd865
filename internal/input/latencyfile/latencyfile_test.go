package latencyfile

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/datasets"
	"github.com/lifegraph-os/lgos-sim/netsim"
)

func gzipped(text string) string {
	var b bytes.Buffer
	z := gzip.NewWriter(&b)
	z.Write([]byte(text))
	z.Close()
	return b.String()
}

// forms holds the same round trips in every form: 25 ms between a and b, 80 ms between a and c, and 61 ms between b and c.
var forms = map[string]string{
	"commas":               "site,a,b,c\na,0,25,80\nb,25,0,61\nc,80,61,0\n",
	"tabs":                 "\ta\tb\tc\na\t0\t25\t80\nb\t25\t0\t61\nc\t80\t61\t0",
	"aligned":              "    a   b   c \na   0  25  80\nb  25   0  61 \n\nc  80  61   0\n",
	"spreadsheet":          "\ufeffsep=;\r\nMeasured on 3 May, 2026;;;;\r\n;;;;\r\n;a;b;c;\r\na;;25,0;80,00;\r\nb;25,0;;61;\r\nc;80;61,0;;\r\nSource: our probes;;;;\r\n",
	"title with a number":  "Year,2026\nsite,a,b,c\na,0,25,80\nb,25,0,61\nc,80,61,0\n# end\n",
	"title with from, to":  "Ping from office to office\nsite a b c\na 0 25 80\nb 25 0 61\nc 80 61 0\n",
	"spaces, comma":        "a b c\na 0 25,0 80,0\nb 25,0 0 61,0\nc 80,0 61,0 0\n",
	"quoted commas":        `"","a","b","c"` + "\n" + `"a","0","25,0","80,0"` + "\nb,25,0,61\nc,80,61,0\n",
	"header only":          "a,b,c\n0,25,80\n25,0,61\n80,61,0\n",
	"labels only":          "Our offices\na,0,25,80\nb,25,0,61\nc,80,61,0\n",
	"other order":          ",c,a,b\nb,61,25,0\nA,80,0,25\nc,0,80,61\n",
	"lower triangle":       ",a,b,c\na\nb,25\nc,80,61\n",
	"upper triangle":       ",a,b,c\na,-,25,80\nb,,-,61\nc,,,-\n",
	"units in cells":       ",a,b,c\na,0,25 ms,0.08s\nb,25000 µs,0,61ms\nc,n/a,61 MS,0\n",
	"units and spaces":     "a b c\na 0 25 ms 80 ms\nb 25 ms 0 61 ms\nc 80 ms 61 ms 0\n",
	"unit in the corner":   "RTT (s),a,b,c\na,0,0.025,0.08\nb,0.025,0,0.061\nc,0.08,0.061,0\n",
	"thousands":            "Times in us\n;a;b;c\na;0;25,000;80,000.0\nb;25 000;0;61,000\nc;;;0\n",
	"markdown":             "| | a | b | c |\n|---|---|---|---|\n| a | 0 | 25 | 80 |\n| b | 25 | 0 | 61 |\n| c | 80 | 61 | 0 |\n",
	"pairs":                "from,to,latency\na,b,25\nc,a,80\nb,c,61\nb,a,25\n",
	"pairs without header": "a b 25,0\na c 80\nb c 61,0\n",
	"pairs, more columns":  "Probes\nloss;Destination;Source;one_way_us\n0;b;a;12500\n0;c;a;40000\n1;c;b;30500\n",
	"pairs, spellings":     "from,to,,latency\n,,,(s)\na,b,,n/a\nA,b.,,0.025\nｃ,a,,0.08\nb,c,,０.061\n",
	"gaps of -1":           "Offices\na -1 25 -1.0\nb -1E+00 -1 −1\nc 80 61 -1 ms\n",
	"gaps in pairs":        "a;b;-1,00\nb;a;25\na;c;80\nb;c;61\n",
	"columns of ping":      "src,dst,time,min,avg,max,mdev\na,b,09:00,20,25,90,1\na,c,09:00,70,80,99,2\nb,c,09:00,60,61,62,1\nc,b,09:00,-1,-1,-1,-1\n",
	"named statistics":     "from to rtt_min_us rtt_avg_us rtt_max_us\na b 1 25000 90000\na c 1 80000 90000\nb c 1 61000 90000\n",
	"median and mean":      "from,to,Mean (ms),Median (ms),p99 (ms)\na,b,31,25,99\na,c,82,80,99\nb,c,70,61,99\n",
	"latency and its kin":  "from,to,minLatency,latency,latency_stddev\na,b,1,25,2\na,c,1,80,2\nb,c,1,61,2\n",
	"a count of pings":     "from,to,ping_count,avg\na,b,10,25\na,c,10,80\nb,c,10,61\n",
	"repeated samples":     "from,to,rtt\na,b,25\na,c,70\nb,c,61\na,b,900\na,c,90\nb,c,-1\na,b,25\nb,c,0\n",
	"a row of dashes":      "from,to,rtt\n-,-,-\na,b,25\na,c,80\nb,c,61\n",
	"JSON samples":         `[{"src": "a", "dst": "b", "min": 1, "avg": 24}, {"src": "a", "dst": "b", "avg": 26}, {"src": "a", "dst": "c", "avg": 80}, {"src": "b", "dst": "c", "avg": 61}]`,
	"GML without units":    `graph [ node [ id 0 label "a" ] node [ id 1 label "b" ] node [ id 2 label "c" ] edge [ source 0 target 1 latency "0.0125" ] edge [ source 1 target 2 latency 0.0305 ] edge [ source 0 target 2 latency "40 ms" ] ]`,
	"pasted JSON":          "```json\n// probes\n{\"a\": {\"a\": NaN, \"b\": 25, \"c\": 80}, \"b\": {\"c\": 61}}\n```\n",
	"nested JSON":          `{"data": {"b": {"a": 25, "c": 61.0}, "a": {"a": null, "c": "80"}}, "date": "today"}`,
	"bare JSON":            `{"a": {"b": 25, "c": 80}, "b": {"c": 61}, "c": {}}`,
	"JSON with a unit":     `{"unit": "s", "rtt": {"a": {"b": 0.025, "c": 0.08}, "b": {"c": 0.061}}}`,
	"JSON records":         `[{"from": "a", "to": "b", "rtt": 25}, {"to": "c", "from": "a", "rtt": 80}, {"from": "b", "to": "c", "rtt": 61}]`,
	"JSON rows":            `{"sites": ["a", "b", "c"], "data": [[0, 25, 80], [25, null, 61], [80, 61, 0]]}`,
	"gzip":                 gzipped("from,to,latency\na,b,25\nc,a,80\nb,c,61\n"),
	"GML": `# three offices
graph [ node [ id 7 label "a" ] node [ id 1 label "b" host_bandwidth_up "1 Gbit" ] node [ id 2 label "c" ]
  edge [ source 7 target 1 latency "12500 us" packet_loss 0.0 ] edge [ source 1 target 2 latency "30.5 ms" ]
  edge [ source 2 target 7 latency "40 ms" ] ]`,
}

func TestEveryFormGivesTheSameSites(t *testing.T) {
	const ms = time.Millisecond
	want := &netsim.Sites{Names: []string{"a", "b", "c"}, OneWay: [][]time.Duration{
		{ms, 25 * ms / 2, 40 * ms}, {25 * ms / 2, ms, 61 * ms / 2}, {40 * ms, 61 * ms / 2, ms},
	}}
	for name, text := range forms {
		f, err := Read([]byte(text), Options{})
		if err != nil {
			t.Errorf("%s: %v", name, err)
		} else if !reflect.DeepEqual(f.Sites, want) {
			t.Errorf("%s: read %v, want %v", name, f.Sites, want)
		}
	}
}

const bareGML = `graph [ node [id 0] node [id 1] edge [source 0 target 1 latency "2"] ]`

func TestUnitsAndTimes(t *testing.T) {
	for _, c := range []struct {
		text string
		o    Options
		want time.Duration // from the first site to the second
		note string
	}{
		{"0 2\n2 0", Options{}, time.Millisecond, "ms is assumed"},
		{"0 2\n2 0", Options{FirstGuess: true}, time.Second, "so s is assumed"},
		{"0 0.2\n0.2 0", Options{}, 100 * time.Millisecond, "so s is assumed"},
		{"0 20000\n20000 0", Options{}, 10 * time.Millisecond, "us is assumed"},
		{"0 200\n300 0", Options{Unit: "us", Times: OneWay}, 200 * time.Microsecond, ""},
		{",2,5\n2,,8\n5,8,", Options{Unit: "ms"}, time.Millisecond, ""},
		{",0,1\n0,0,30\n1,30,0", Options{Unit: "ms"}, 15 * time.Millisecond, ""},
		{"Latency in US regions\n,NA,EU\nNA,0,90\nEU,90,0", Options{}, 45 * time.Millisecond, "ms is assumed"},
		{"RTT (ms)\n0,4\n4,0", Options{Unit: "s"}, 2 * time.Second, "its heading says ms"},
		{"a,b,10\na,c,30\n", Options{Unit: "ms"}, 5 * time.Millisecond, `such as "b" and "c"`},
		{"from,to,min,avg,max\na,b,2,4,9", Options{Unit: "ms"}, 2 * time.Millisecond, `the column "avg"`},
		{"from,to,rtt\na,b,2\na,b,6\nb,a,50", Options{Unit: "ms"}, 2 * time.Millisecond, `several samples for 1 of its directions, such as from "a" to "b"`},
		{"0 -1 9\n4 0 9\n9 9 0", Options{Unit: "ms"}, 2 * time.Millisecond, ""},
		{bareGML, Options{}, 2 * time.Second, "in seconds, as Shadow does"},
		{bareGML, Options{Unit: "ms", Times: OneWay, FirstGuess: true}, 2 * time.Millisecond, ""}, // as a plan of v0.2 records it
		{"a;b;1,250\nb;a;0,5\n", Options{Unit: "ms", Times: OneWay}, 1250 * time.Microsecond, ""},
		{`graph [ directed 1 node [id 0] node [id 1] node [id 2] edge [source 0 target 1 latency "9 ms" packet_loss 0.1]
			edge [source 0 target 2 latency "2 ms"] edge [source 2 target 1 latency "3 ms"] edge [source 1 target 0 latency "1 ms"] ]`,
			Options{}, 5 * time.Millisecond, "packet_loss"},
	} {
		f, err := Read([]byte(c.text), c.o)
		if err != nil {
			t.Errorf("%q: %v", c.text, err)
			continue
		}
		if got, notes := f.Sites.OneWay[0][1], strings.Join(f.Notes, "\n"); got != c.want || !strings.Contains(notes, c.note) || c.note == "" && notes != "" {
			t.Errorf("%q: %v with notes %q, want %v with %q", c.text, got, notes, c.want, c.note)
		}
	}
}

func TestTheDiagonalOfNamedSitesIsUsed(t *testing.T) {
	for _, text := range []string{",a,b\na,6,50\nb,50,8", `graph [node [id 0] edge [source 0 target 0 latency "3 ms"]]`} {
		if f, err := Read([]byte(text), Options{}); err != nil || f.Sites.OneWay[0][0] != 3*time.Millisecond {
			t.Errorf("%q: %+v, %v; want 3ms within the first site", text, f, err)
		}
	}
}

var mistakes = map[string]string{
	"":                                       "the file is empty",
	"hello\nworld":                           "no line has numbers",
	"PK\x03\x04":                             "save the table as CSV",
	"\x1f\x8b\x08":                           "gzip data is damaged",
	"0 1 2\n1 0 3\n2 0":                      "line 3: 2 values, but the matrix has 3 rows",
	"0 1 2\n1 0 3O\n2 3 0":                   `line 2, column 3: "3O" is not a time`,
	"0 1 2\n1 0 3\nl 3 0":                    `line 3, column 1: "l" is not a time`,
	"25\n80 61":                              "may or may not include the diagonal",
	"from,to,rtt\na,b,#DIV/0!\na,c,5\nb,c,6": `line 2, from "a" to "b"`,
	"a,b,slow\na,c,5\nb,c,6":                 `line 1, from "a" to "b"`,
	",2,5\n,,8\n,,":                          "must be square",
	"0 -2\n5 0":                              "is negative",
	"0 0\n0 0":                               "no measurement between",
	"0;1,250\n1,250;0":                       "may separate decimals or thousands",
	"0;1.250\n2,5;0":                         "ambiguous in a file with decimal commas",
	"0;5 ms\n7;0":                            `"7" has no unit, but others such as "5 ms" do`,
	"0;9999 s\n1 s;0":                        "the limit; check the unit",
	",a,b\na,0,2,5\nb,2,5,0":                 "if commas separate both cells and decimals",
	",London,Tokyo\nLondon,0,9\nTokio,9,0":   "did you mean Tokyo?",
	",x1,x2\na,5,6\nb,7,8":                   "rows and columns must name the same sites",
	",a,a\na,0,1\na,1,0":                     "named twice",
	"1,2,30\n1,3,40\n2,3,50\n3,4,60":         "add the header from,to,latency",
	"from,to,min,max\na,b,1,2":               `any of the columns "min", "max"`,
	",a,b\na,0,1\na,0,2":                     `line 3, from "a" to "b": "2" contradicts "1" on line 2`,
	"0 -1\n-1 0":                             "no measurement between",
	"from,to,avg_up,avg_down\na,b,1,2":       `any of the columns "avg_up", "avg_down"`,
	"from,to,ping_count,loss\na,b,10,2":      "could be in any of the columns",
	"graph [ node [id 0] node [id 1] edge [source 0 target 1 latency -1] ]": "has no latency",
	`{"a": {"b": 1, "b": 2}}`:                          "contradicts",
	"{\"a\": {\n\"b\": 1,}}":                           "line 2: invalid JSON",
	`{"a": {"b": 1}`:                                   "before its last bracket",
	`{"p50": {"a": {"b": 1}}, "p90": {"a": {"b": 2}}}`: `both "p50" and "p90"`,
	strings.Repeat("[", 40):                            "nested deeper than 32",
	"graph [" + strings.Repeat("a [", 40):              "nested deeper than 32",
	"graph [ node [id 0] node [id 1]\nedge [source 0 target 2 latency 1] ]":     `line 2: the edge's target "2" is not`,
	"graph [ node [id 0] node [id 1] edge [source 0 target 1] ]":                "has no latency",
	"graph [ node [id 0] node [id 1] edge [source 0 target 1 latency 1 ms] ]":   "needs quotes",
	`graph [ node [id 0] node [id 1] edge [source 0 target 0 latency "1 ms"] ]`: `no path leads from node "0" to node "1"`,
}

func TestErrorsNameTheCause(t *testing.T) {
	for text, want := range mistakes {
		if f, err := Read([]byte(text), Options{}); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%q: read %+v with error %v, want %q", text, f, err, want)
		}
	}
}

func TestPublishedFiles(t *testing.T) {
	dir, provided := datasets.Folder()
	if !provided {
		t.Log("no data sets: only the project's own samples of these forms are read")
		return
	}
	for _, c := range []struct {
		file, times, from, to string
		sites                 int
		want                  time.Duration
	}{
		{"cometbft-aws-latencies.csv", OneWay, "London", "Tokyo", 13, 104 * time.Millisecond},
		{"commonware-cloudping-p50.json", "", "ca-central-1", "il-central-1", 33, 68160 * time.Microsecond},
	} {
		b, err := os.ReadFile(filepath.Join(dir, "latency", "labelled", c.file))
		if err != nil {
			t.Fatal(err)
		}
		f, err := Read(b, Options{Times: c.times})
		if err != nil {
			t.Fatalf("%s: %v", c.file, err)
		}
		names := f.Sites.Names
		if got := f.Sites.OneWay[slices.Index(names, c.from)][slices.Index(names, c.to)]; len(names) != c.sites || got != c.want {
			t.Errorf("%s: %d sites and %v, want %d and %v", c.file, len(names), got, c.sites, c.want)
		}
	}
}

// FuzzRead checks that whatever is read makes a valid network, and reads the same with the unit and times that a plan records.
func FuzzRead(f *testing.F) {
	for _, text := range forms {
		f.Add([]byte(text))
	}
	for text := range mistakes {
		f.Add([]byte(text))
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		file, err := Read(b, Options{})
		if err != nil {
			return
		}
		if _, err := netsim.New(netsim.Config{Hosts: 3, Sites: file.Sites}); err != nil {
			t.Fatal(err)
		}
		again, err := Read(b, Options{Unit: file.Unit, Times: file.Times, FirstGuess: true})
		if err != nil || !reflect.DeepEqual(again.Sites, file.Sites) {
			t.Fatalf("read again as %+v, %v; want %v", again, err, file.Sites)
		}
	})
}

// TestMatricesOfReleasedPlans checks that the files of plans without a recorded unit keep their latencies.
func TestMatricesOfReleasedPlans(t *testing.T) {
	const ms = time.Millisecond
	for text, want := range map[string][][]time.Duration{
		// 1>3 is measured in one direction only, and 2-3 not at all. The 9 on the diagonal is ignored.
		"9\t20\t40\n30\t0\t0\n0\t0\t0\n": {{10 * ms, 10 * ms, 20 * ms}, {15 * ms, 15 * ms, 15 * ms}, {20 * ms, 15 * ms, 15 * ms}},
		"0\t10\n10\t0":                   {{5 * ms, 5 * ms}, {5 * ms, 5 * ms}},
		"0\t9.5\n9.5\t0":                 {{4750 * ms, 4750 * ms}, {4750 * ms, 4750 * ms}},
		"0\t1e-12\n1\t0":                 {{time.Microsecond, time.Microsecond}, {500 * ms, 500 * ms}},
	} {
		f, err := Read([]byte(text), Options{FirstGuess: true})
		if err != nil || !reflect.DeepEqual(f.Sites.OneWay, want) {
			t.Errorf("%q: read %+v, %v; want %v", text, f, err, want)
		}
	}
}
