// Package latencyfile reads measured latencies between sites: matrices and lists of pairs as text, nested JSON, and graphs
// in the GML of the Shadow simulator.
//
// Each format's reader collects the cells as text. Units and decimal marks are settled afterwards, since they depend on the
// whole file.
//
// # Cells
//
//   - Cells are separated by tabs, commas, semicolons, bars or spaces. Titles and "#" comments are skipped.
//   - A number may have a decimal comma and a unit. "1,250" is refused unless other numbers show the decimal mark.
//   - Within a named site the latency is the diagonal's, or else at most 1 ms. In an unnamed matrix, as in NetLatency-Data,
//     hosts that share a row are as near as its nearest peer.
//
// # Limits
//
// A file may have 4,096 sites, 16.8 million cells, 256 MiB after decompression, and brackets nested 32 deep. In GML, nodes
// times directed edges may be 100 million.
package latencyfile
