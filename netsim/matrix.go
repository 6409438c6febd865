package netsim

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"
)

const (
	maxMatrixRows    = 1 << 12 // rows
	minMatrixLatency = time.Microsecond
)

// ReadMatrix reads a square matrix of measured round-trip times, in the format of NetLatency-Data: one row per line,
// tab-separated decimal numbers, optionally gzipped. One-way latency is half the round-trip time. If unit is 0, it is
// inferred from the median: milliseconds if that is at least 10, otherwise seconds.
//
// A 0 off the diagonal is a missing measurement. It is replaced by the opposite direction or, failing that, by the
// median of all measurements. The diagonal is ignored: the latency within a site is the minimum of the site's row.
// Errors give the line and column, counted from 1.
func ReadMatrix(r io.Reader, unit time.Duration) (*Sites, error) {
	if unit < 0 {
		return nil, fmt.Errorf("matrix: the unit %v is negative", unit)
	}
	values, err := readSquare(r)
	if err != nil {
		return nil, fmt.Errorf("matrix: %w", err)
	}
	k := len(values)
	if k < 2 {
		return nil, errors.New("matrix: only one row; at least two are needed")
	}
	var measured []float64
	for i, row := range values {
		for j, v := range row {
			if i != j && v > 0 {
				measured = append(measured, v)
			}
		}
	}
	if len(measured) == 0 {
		return nil, errors.New("matrix: no measurements off the diagonal")
	}
	slices.Sort(measured)
	median := measured[len(measured)/2]
	if unit == 0 {
		if unit = time.Second; median >= 10 {
			unit = time.Millisecond
		}
	}
	s := &Sites{OneWay: make([][]time.Duration, k)}
	for i, row := range values {
		s.Names = append(s.Names, "site"+strconv.Itoa(i+1))
		s.OneWay[i] = make([]time.Duration, k)
		least := maxLatency
		for j, v := range row {
			if i == j {
				continue
			}
			if v == 0 {
				v = values[j][i]
			}
			if v == 0 {
				v = median
			}
			oneWay := float64(v * float64(unit) / 2)
			if oneWay > float64(maxLatency) {
				return nil, fmt.Errorf("matrix: line %d, column %d: %v of %v exceeds the one-way limit of %v", i+1, j+1, v, unit, maxLatency)
			}
			s.OneWay[i][j] = max(minMatrixLatency, time.Duration(oneWay))
			least = min(least, s.OneWay[i][j])
		}
		s.OneWay[i][i] = least
	}
	return s, nil
}

func readSquare(r io.Reader) ([][]float64, error) {
	in := bufio.NewReader(r)
	if head, _ := in.Peek(2); bytes.Equal(head, []byte{0x1f, 0x8b}) {
		z, err := gzip.NewReader(in)
		if err != nil {
			return nil, err
		}
		in = bufio.NewReader(z)
	}
	lines := bufio.NewScanner(in)
	lines.Buffer(nil, 32*maxMatrixRows)
	var values [][]float64
	for lines.Scan() {
		line := len(values) + 1
		if line > 1 && line > len(values[0]) {
			return nil, fmt.Errorf("line %d: more lines than the %d columns of line 1", line, len(values[0]))
		}
		cells := strings.Split(strings.TrimSuffix(lines.Text(), "\r"), "\t")
		if len(cells) > maxMatrixRows {
			return nil, fmt.Errorf("line %d: %d columns exceed the limit of %d", line, len(cells), maxMatrixRows)
		}
		if line > 1 && len(cells) != len(values[0]) {
			return nil, fmt.Errorf("line %d: %d columns, but line 1 has %d", line, len(cells), len(values[0]))
		}
		row := make([]float64, len(cells))
		for j, cell := range cells {
			v, err := strconv.ParseFloat(cell, 64)
			if err != nil || !(v >= 0 && v <= 1e9) {
				return nil, fmt.Errorf("line %d, column %d: %q is not a valid round-trip time", line, j+1, truncate(cell))
			}
			row[j] = v
		}
		values = append(values, row)
	}
	if err := lines.Err(); err != nil {
		return nil, fmt.Errorf("line %d: %w", len(values)+1, err)
	}
	if len(values) == 0 {
		return nil, errors.New("the input is empty")
	}
	if len(values) != len(values[0]) {
		return nil, fmt.Errorf("line %d: the input ends after %d lines, but line 1 has %d columns", len(values), len(values), len(values[0]))
	}
	return values, nil
}
