// Delays packets: a rule puts them into a queue of the kernel, and this program lets each one go on later.
package main

import (
	"encoding/binary"
	"fmt"
	"log"
	"syscall"
	"time"
)

// Kernel constants from linux/netfilter/nfnetlink_queue.h and xt_NFQUEUE.h.
const (
	queuedPacket    = 3<<8 | 0
	queueVerdict    = 3<<8 | 1
	queueConfig     = 3<<8 | 2
	bindQueue       = 1
	copyMetadata    = 1
	acceptPacket    = 1
	bypassIfUnbound = 1
	// Other programs in this network, and other delays, may have queues too.
	firstQueue, lastQueue = 27_400, 27_499
)

// delayPackets starts a queue that lasts as long as this process, and returns the expression that puts a packet into it.
func delayPackets(delay time.Duration) (enqueue []byte, err error) {
	socket := openNetlink()
	for queue := uint16(firstQueue); queue <= lastQueue; queue++ {
		bind := queueMessage(queueConfig, syscall.NLM_F_ACK, queue,
			attribute(1, []byte{bindQueue, 0, 0, 0}), attribute(2, number(0), []byte{copyMetadata}))
		if err = exchange(socket, bind, 1); err == nil {
			go releaseLater(socket, queue, delay)
			return queueExpression(queue), nil
		}
	}
	return nil, fmt.Errorf("the kernel has no queue for packets (nfnetlink_queue): %w", err)
}

// queueExpression uses the target of iptables, because some kernels lack the queue expression of nftables.
func queueExpression(queue uint16) []byte {
	const revision, queueCount = 3, 1
	var options []byte
	for _, value := range []uint16{queue, queueCount, bypassIfUnbound, 0} {
		options = binary.LittleEndian.AppendUint16(options, value)
	}
	return expression("target", attribute(1, text("NFQUEUE")), attribute(2, number(revision)), attribute(3, options))
}

func releaseLater(socket int, queue uint16, delay time.Duration) {
	received := make([]byte, 64*1024)
	for {
		length, _, err := syscall.Recvfrom(socket, received, 0)
		// The kernel has dropped packets that came faster than they were read.
		if err == syscall.ENOBUFS {
			continue
		}
		if err != nil {
			log.Fatal(err)
		}
		parsed, _ := syscall.ParseNetlinkMessage(received[:length])
		for _, each := range parsed {
			if each.Header.Type != queuedPacket {
				continue
			}
			id := find(1, each.Data[4:])[0][:4]
			verdict := queueMessage(queueVerdict, 0, queue, attribute(2, number(acceptPacket), id))
			time.AfterFunc(delay, func() { exchange(socket, verdict, 0) })
		}
	}
}

func queueMessage(kind, flags, queue uint16, attributes ...[]byte) []byte {
	encoded := message(kind, attributes...)
	binary.LittleEndian.PutUint16(encoded[6:], syscall.NLM_F_REQUEST|flags)
	binary.BigEndian.PutUint32(encoded[16:], uint32(queue))
	return encoded
}
