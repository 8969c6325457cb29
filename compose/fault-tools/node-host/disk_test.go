package main

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"
)

func TestOnlyIndexesGetAPageAndAllFilesKeepTheirSize(t *testing.T) {
	const size = 1 << 20
	partition := filepath.Join(t.TempDir(), "orders-0")
	if err := os.Mkdir(partition, 0o777); err != nil {
		t.Fatal(err)
	}
	isIndex := map[string]bool{"0.index": true, "0.timeindex": true, "0.log": false}
	for name := range isIndex {
		path := filepath.Join(partition, name)
		if os.WriteFile(path, nil, 0o666) != nil || os.Truncate(path, size) != nil {
			t.Fatal("cannot create", path)
		}
	}
	allocateIndexes(filepath.Dir(partition))
	for name, wanted := range isIndex {
		var found syscall.Stat_t
		if err := syscall.Stat(filepath.Join(partition, name), &found); err != nil {
			t.Fatal(err)
		}
		if (found.Blocks > 0) != wanted || found.Size != size {
			t.Errorf("%s has %d blocks and %d bytes", name, found.Blocks, found.Size)
		}
	}
}
