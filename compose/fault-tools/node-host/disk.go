// Fills a file system completely, frees it again, and clears a directory.
package main

import (
	"errors"
	"io/fs"
	"log"
	"os"
	"path/filepath"
	"strings"
	"syscall"
)

const filler = "kafka-chaos-filler"

// The size and the free space of a file system, in bytes, and the error of the last write.
type space struct {
	SizeBytes uint64 `json:"sizeBytes"`
	FreeBytes uint64 `json:"freeBytes"`
	// The message of the operating system; empty without an error.
	WriteError string `json:"writeError"`
}

// fill can be called again, to fill space that became free.
func fill(arguments []string) {
	file, err := os.OpenFile(filepath.Join(arguments[0], filler), os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o666)
	if err != nil {
		log.Fatal(err)
	}
	allocateIndexes(arguments[0])
	preallocate(file, arguments[0])
	block := make([]byte, 1<<20)
	for err == nil {
		_, err = file.Write(block)
		// Smaller blocks fill the rest, until not even one byte fits.
		if errors.Is(err, syscall.ENOSPC) && len(block) > 1 {
			block, err = block[:len(block)/2], nil
		}
	}
	printJSON(spaceOf(arguments[0], err))
}

// allocateIndexes gives each of Kafka's sparse index files its first page, as it has in any log that is in use.
// Otherwise the first index entry of a new test topic can meet the full disk before a record does. Kafka writes
// that entry through a memory map, so the JVM gets SIGBUS, and the producer an error that it cannot retry.
func allocateIndexes(directory string) {
	const keepSize = 1
	filepath.WalkDir(directory, func(path string, _ fs.DirEntry, _ error) error {
		if !strings.HasSuffix(path, "index") {
			return nil
		}
		if index, err := os.OpenFile(path, os.O_WRONLY, 0); err == nil {
			syscall.Fallocate(int(index.Fd()), keepSize, 0, int64(os.Getpagesize()))
			index.Close()
		}
		return nil
	})
}

// preallocate allocates the free space without writing to it, which is faster. Not every file system supports this.
func preallocate(file *os.File, directory string) {
	held, err := file.Stat()
	if err != nil {
		return
	}
	if left := int64(spaceOf(directory, nil).FreeBytes); left > 0 {
		syscall.Fallocate(int(file.Fd()), 0, held.Size(), left)
	}
}

func free(arguments []string) {
	if err := os.Remove(filepath.Join(arguments[0], filler)); err != nil && !errors.Is(err, os.ErrNotExist) {
		log.Fatal(err)
	}
	printSpace(arguments)
}

// clearAll keeps the directory itself, because it can be a mount point.
func clearAll(arguments []string) {
	entries, err := os.ReadDir(arguments[0])
	if err != nil {
		log.Fatal(err)
	}
	for _, entry := range entries {
		if err := os.RemoveAll(filepath.Join(arguments[0], entry.Name())); err != nil {
			log.Fatal(err)
		}
	}
	printSpace(arguments)
}

func printSpace(arguments []string) {
	printJSON(spaceOf(arguments[0], nil))
}

func spaceOf(directory string, writeError error) space {
	var found syscall.Statfs_t
	if err := syscall.Statfs(directory, &found); err != nil {
		log.Fatal(err)
	}
	block := uint64(found.Bsize)
	result := space{SizeBytes: found.Blocks * block, FreeBytes: found.Bavail * block}
	if number, ok := errors.AsType[syscall.Errno](writeError); ok {
		result.WriteError = number.Error()
	} else if writeError != nil {
		result.WriteError = writeError.Error()
	}
	return result
}
