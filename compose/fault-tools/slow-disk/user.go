package main

import (
	"os/user"
	"strconv"
	"strings"
	"syscall"
)

// credentialOf looks up a user in the format of a Dockerfile: USER or USER:GROUP, by name or number. The default is root.
func credentialOf(text string) (*syscall.Credential, error) {
	name, group, hasGroup := strings.Cut(text, ":")
	if name == "" {
		name = "0"
	}
	owner, err := user.Lookup(name)
	if err != nil {
		owner, err = user.LookupId(name)
	}
	if err != nil {
		// A number without an entry in /etc/passwd.
		owner = &user.User{Uid: name, Gid: "0"}
	}
	if hasGroup {
		owner.Gid = group
		if found, err := user.LookupGroup(group); err == nil {
			owner.Gid = found.Gid
		}
	}
	uid, err := strconv.ParseUint(owner.Uid, 10, 32)
	if err != nil {
		return nil, err
	}
	gid, err := strconv.ParseUint(owner.Gid, 10, 32)
	return &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}, err
}
