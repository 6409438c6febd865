//go:build !js && !wasip1

package search

import (
	"bytes"
	"compress/gzip"
	"database/sql"
	"encoding/json"
	"errors"
)

// addCases stores the cases of a run, in the transaction that stores the run.
func (d *database) addCases(tx *sql.Tx, r *SweepRun) error {
	var packed bytes.Buffer
	w := gzip.NewWriter(&packed)
	err := json.NewEncoder(w).Encode(r.Cases)
	err = errors.Join(err, w.Close())
	if err != nil {
		return err
	}
	_, err = tx.Exec("INSERT OR IGNORE INTO cases VALUES (?,?,?)", d.sweep, r.Number, packed.Bytes())
	return err
}

// unpackCases decodes what addCases stored. A run without a row has no cases.
func unpackCases(packed []byte) (tally CaseTally, err error) {
	if len(packed) == 0 {
		return nil, nil
	}
	r, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		return nil, err
	}
	err = json.NewDecoder(r).Decode(&tally)
	return tally, err
}
