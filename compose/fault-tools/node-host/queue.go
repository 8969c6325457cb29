// Delays packets: a rule puts them into a queue of the kernel, and this program lets each one go on later.
// The queues are a subsystem of their own, which google/nftables does not cover.
package main

import (
	"encoding/binary"
	"errors"
	"fmt"
	"log"
	"slices"
	"time"

	"github.com/google/nftables/expr"
	"github.com/google/nftables/xt"
	"github.com/mdlayher/netlink"
	"golang.org/x/sys/unix"
)

// Kernel constants from linux/netfilter/nfnetlink_queue.h and xt_NFQUEUE.h.
const (
	queuedPacket = unix.NFNL_SUBSYS_QUEUE<<8 | 0
	queueVerdict = unix.NFNL_SUBSYS_QUEUE<<8 | 1
	queueConfig  = unix.NFNL_SUBSYS_QUEUE<<8 | 2
	// The types of their attributes.
	packetHeader, verdictHeader, configCommand, configParameters = 1, 2, 1, 2

	bindQueue       = 1
	copyMetadata    = 1
	acceptPacket    = 1
	bypassIfUnbound = 1
	// Other programs in this network, and other delays, may have queues too.
	firstQueue, lastQueue = 27_400, 27_499
)

// delayPackets starts a queue that lasts as long as this process, and returns the expression that puts a packet into it.
func delayPackets(delay time.Duration) (enqueue expr.Any, err error) {
	socket, err := netlink.Dial(unix.NETLINK_NETFILTER, nil)
	if err != nil {
		return nil, err
	}
	for queue := uint16(firstQueue); queue <= lastQueue; queue++ {
		bind := netfilterMessage(queueConfig, unix.AF_UNSPEC, queue,
			netlink.Attribute{Type: configCommand, Data: []byte{bindQueue, 0, 0, 0}},
			netlink.Attribute{Type: configParameters, Data: []byte{0, 0, 0, 0, copyMetadata}})
		bind.Header.Flags |= netlink.Acknowledge
		if _, err = socket.Execute(bind); err == nil {
			go releaseLater(socket, queue, delay)
			return queueExpression(queue), nil
		}
	}
	return nil, fmt.Errorf("the kernel has no queue for packets (nfnetlink_queue): %w", err)
}

// queueExpression uses the target of iptables, because some kernels lack the queue expression of nftables.
func queueExpression(queue uint16) expr.Any {
	const name, revision, queueCount = "NFQUEUE", 3, 1
	loadTarget(name, revision)
	var options xt.Unknown
	for _, value := range []uint16{queue, queueCount, bypassIfUnbound, 0} {
		options = binary.NativeEndian.AppendUint16(options, value)
	}
	return &expr.Target{Name: name, Rev: revision, Info: &options}
}

// loadTarget makes the kernel load the module of an iptables target, by asking about it for IPv4. The kernel cannot find that module
// for a table that covers both IPv4 and IPv6. Errors are ignored here, because the kernel then rejects the rule with its own reason.
func loadTarget(name string, revision uint32) {
	const getRevision, isTarget = 0, 1
	socket, err := netlink.Dial(unix.NETLINK_NETFILTER, nil)
	if err != nil {
		return
	}
	defer socket.Close()
	socket.Send(netfilterMessage(unix.NFNL_SUBSYS_NFT_COMPAT<<8|getRevision, unix.AF_INET, 0,
		netlink.Attribute{Type: unix.NFTA_COMPAT_NAME, Data: []byte(name + "\x00")},
		netlink.Attribute{Type: unix.NFTA_COMPAT_REV, Data: binary.BigEndian.AppendUint32(nil, revision)},
		netlink.Attribute{Type: unix.NFTA_COMPAT_TYPE, Data: binary.BigEndian.AppendUint32(nil, isTarget)}))
}

func releaseLater(socket *netlink.Conn, queue uint16, delay time.Duration) {
	for {
		received, err := socket.Receive()
		// The kernel has dropped packets: they came faster than they were read, or their interface is gone.
		if errors.Is(err, unix.ENOBUFS) || errors.Is(err, unix.ENOENT) {
			continue
		}
		if err != nil {
			log.Fatal(err)
		}
		for _, each := range received {
			if id := readPacketID(each); id != nil {
				verdict := netfilterMessage(queueVerdict, unix.AF_UNSPEC, queue,
					netlink.Attribute{Type: verdictHeader, Data: slices.Concat([]byte{0, 0, 0, acceptPacket}, id)})
				time.AfterFunc(delay, func() { socket.Send(verdict) })
			}
		}
	}
}

// readPacketID returns nil for a message that does not announce a packet.
func readPacketID(message netlink.Message) []byte {
	const headerBytes, idBytes = 4, 4
	if message.Header.Type != queuedPacket || len(message.Data) < headerBytes {
		return nil
	}
	attributes, _ := netlink.UnmarshalAttributes(message.Data[headerBytes:])
	for _, each := range attributes {
		if each.Type == packetHeader && len(each.Data) >= idBytes {
			return each.Data[:idBytes]
		}
	}
	return nil
}
