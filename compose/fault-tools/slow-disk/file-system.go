package main

import (
	"context"
	"os"
	"syscall"

	"github.com/hanwen/go-fuse/v2/fs"
	"github.com/hanwen/go-fuse/v2/fuse"
)

// mount covers the directory with a file system that shows the same files, and applies the rules.
func mount(directory, rulesFile string) error {
	// The working directory stays the covered one, so "." leads to the real files.
	if err := os.Chdir(directory); err != nil {
		return err
	}
	r := &rules{file: rulesFile}
	root := &fs.LoopbackRoot{Path: "."}
	root.NewNode = func(_ *fs.LoopbackRoot, _ *fs.Inode, _ string, _ *syscall.Stat_t) fs.InodeEmbedder {
		return &node{fs.LoopbackNode{RootData: root}, r}
	}
	root.RootNode = root.NewNode(root, nil, "", nil)
	_, err := fs.Mount(directory, root.RootNode, &fs.Options{
		// Without the fusermount program, which no image has.
		DirectMountStrict: true,
		FsName:            "kafka-chaos",
		// The node runs as another user. The kernel checks the permissions of files.
		AllowOther: true,
		Options:    []string{"default_permissions"},
	})
	return err
}

// A node is a file or a directory.
type node struct {
	fs.LoopbackNode
	rules *rules
}

func (n *node) path() string {
	return n.Path(n.Root())
}

// An openFile supports everything that the library's files do, except passthrough: with it, Linux 6.9 and later would bypass this program.
type openFile struct{ fileAbilities }

type fileAbilities interface {
	fs.FileReleaser
	fs.FileGetattrer
	fs.FileSetattrer
	fs.FileReader
	fs.FileWriter
	fs.FileFlusher
	fs.FileFsyncer
	fs.FileLseeker
	fs.FileAllocater
}

func (n *node) Open(ctx context.Context, flags uint32) (fs.FileHandle, uint32, syscall.Errno) {
	file, fuseFlags, err := n.LoopbackNode.Open(ctx, flags)
	if err != fs.OK {
		return nil, 0, err
	}
	return openFile{file.(fileAbilities)}, fuseFlags, fs.OK
}

func (n *node) Create(ctx context.Context, name string, flags, mode uint32, out *fuse.EntryOut) (*fs.Inode, fs.FileHandle, uint32, syscall.Errno) {
	inode, file, fuseFlags, err := n.LoopbackNode.Create(ctx, name, flags, mode, out)
	if err != fs.OK {
		return nil, nil, 0, err
	}
	return inode, openFile{file.(fileAbilities)}, fuseFlags, fs.OK
}

func (n *node) Write(ctx context.Context, file fs.FileHandle, data []byte, offset int64) (uint32, syscall.Errno) {
	// The kernel itself writes changed pages of mapped files. Kafka's indexes are mapped: a delay would block the whole JVM as soon as it
	// touches the page again, and most real disks do not do that.
	if caller, ok := fuse.FromContext(ctx); ok && caller.Pid != 0 && n.rules.wait("writes", n.path()) {
		return 0, syscall.EIO
	}
	return file.(fs.FileWriter).Write(ctx, data, offset)
}

func (n *node) Fsync(ctx context.Context, file fs.FileHandle, flags uint32) syscall.Errno {
	if n.rules.wait("flushes", n.path()) {
		return syscall.EIO
	}
	if syncer, ok := file.(fs.FileFsyncer); ok {
		return syncer.Fsync(ctx, flags)
	}
	return fs.OK
}
