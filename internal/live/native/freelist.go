//go:build !wasm

package native

import (
	"encoding/binary"
	"errors"
	"io"

	bolt "go.etcd.io/bbolt"
)

// bbolt does not export its list of free pages, and Tx.Page touches each page about which it is asked. So the store reads the list
// from the file, whose format 2 has these structures in the machine's byte order.

type pageHeader struct {
	_     uint64 // id
	_     uint16 // flags
	Count uint16
	_     uint32 // overflow
}

// metaPage is the beginning of pages 0 and 1.
type metaPage struct {
	_           pageHeader
	_           [32]byte // magic, version, page size, flags and root bucket
	Freelist    int64
	_           int64 // number of pages
	Transaction int64
}

// longFreelist is the Count of a list whose first item is its length.
const longFreelist = 0xffff

// freePages returns the ids of the pages that the latest transaction does not use, including those that it has freed itself.
func freePages(file io.ReaderAt, tx *bolt.Tx) ([]int64, error) {
	size := int64(tx.DB().Info().PageSize)
	from := func(page int64) io.Reader { return io.NewSectionReader(file, page*size, tx.Size()) }
	for page := range int64(2) {
		var meta metaPage
		err := binary.Read(from(page), binary.NativeEndian, &meta)
		if err != nil {
			return nil, err
		}
		if meta.Transaction == int64(tx.ID()) {
			return readFreelist(from(meta.Freelist), uint64(tx.Size()/size))
		}
	}
	return nil, errors.New("no meta page has the latest transaction")
}

func readFreelist(r io.Reader, pagesInFile uint64) ([]int64, error) {
	var header pageHeader
	err := binary.Read(r, binary.NativeEndian, &header)
	count := uint64(header.Count)
	if err == nil && count == longFreelist {
		err = binary.Read(r, binary.NativeEndian, &count)
	}
	if err != nil {
		return nil, err
	}
	if count > pagesInFile {
		return nil, errors.New("more pages are free than the file has")
	}
	ids := make([]int64, count)
	return ids, binary.Read(r, binary.NativeEndian, ids)
}
