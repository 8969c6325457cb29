// Drops, rejects or redirects packets in the network of this container, with nftables.
//
// The rules are in a table of their own that belongs to this process: the kernel removes it when the process exits, for any
// reason. No other rule is read or changed.
package main

import (
	"errors"
	"fmt"
	"log"
	"slices"
	"time"

	"github.com/google/nftables"
	"github.com/google/nftables/binaryutil"
	"github.com/google/nftables/expr"
	"github.com/mdlayher/netlink"
	"golang.org/x/sys/unix"
)

const (
	countEvery = 250 * time.Millisecond
	// NFT_TABLE_F_OWNER, since Linux 5.12.
	ownedTable = 2
	// The kernel echoes and acknowledges all rules of a change before the first response is read.
	socketBufferBytes = 4 << 20
)

// A table has only the chains that its rules use, because not every kernel supports NAT.
var chains = map[string]nftables.Chain{
	"input":   {Type: nftables.ChainTypeFilter, Hooknum: nftables.ChainHookInput, Priority: nftables.ChainPriorityFilter},
	"output":  {Type: nftables.ChainTypeFilter, Hooknum: nftables.ChainHookOutput, Priority: nftables.ChainPriorityFilter},
	"arrival": {Type: nftables.ChainTypeNAT, Hooknum: nftables.ChainHookPrerouting, Priority: nftables.ChainPriorityNATDest},
	// Before NAT, with which Docker changes the port of its resolver.
	"queries": {Type: nftables.ChainTypeFilter, Hooknum: nftables.ChainHookOutput, Priority: nftables.ChainPriorityRaw},
}

// heldTable exists until its connection is closed.
type heldTable struct {
	connection *nftables.Conn
	table      *nftables.Table
	chains     map[string]*nftables.Chain
}

// The garbage collector would close the connection of a table that nothing refers to, and so end its fault.
var heldUntilExit []*heldTable

// packets adds a rule for each argument, such as "input lose=10 from=10.0.0.2 to-port=9092", and keeps them until the process exits.
func packets(arguments []string) {
	go reportLosses(holdUntilExit(arguments))
	waitForSignal()
}

// tryRules prints, for each rule, the name of the error with which the kernel refuses it, or an empty text if the kernel accepts it.
// It fails for an error that may pass, such as a lack of memory.
func tryRules(rules []string) {
	lasting := []unix.Errno{unix.EPERM, unix.EACCES, unix.ENOENT, unix.EINVAL, unix.ENOSYS, unix.EOPNOTSUPP, unix.EAFNOSUPPORT, unix.EPROTONOSUPPORT}
	refusals := map[string]string{}
	for _, rule := range rules {
		held, err := holdRules([]string{rule})
		if err == nil {
			held.connection.CloseLasting()
			refusals[rule] = ""
		} else if code, isOfKernel := errors.AsType[unix.Errno](err); isOfKernel && slices.Contains(lasting, code) {
			refusals[rule] = unix.ErrnoName(code)
		} else {
			log.Fatal(err)
		}
	}
	printJSON(refusals)
}

func holdUntilExit(rules []string) *heldTable {
	held, err := holdRules(rules)
	if err != nil {
		log.Fatal(err)
	}
	heldUntilExit = append(heldUntilExit, held)
	return held
}

// holdRules applies all rules in one change, or none of them.
func holdRules(texts []string) (*heldTable, error) {
	rules, err := parseRules(texts)
	if err != nil {
		return nil, err
	}
	// Several of these processes can share a network.
	table := &nftables.Table{Family: nftables.TableFamilyINet, Name: fmt.Sprintf("kafka-chaos-%x", time.Now().UnixNano())}
	connection, err := nftables.New(nftables.AsLasting(), nftables.WithSockOptions(func(socket *netlink.Conn) error {
		return errors.Join(socket.SetReadBuffer(socketBufferBytes), socket.SetWriteBuffer(socketBufferBytes), createOwnedTable(socket, table))
	}))
	if err != nil {
		return nil, fmt.Errorf("the kernel rejected the nftables table: %w", err)
	}
	held := &heldTable{connection, table, map[string]*nftables.Chain{}}
	for _, each := range rules {
		connection.AddRule(&nftables.Rule{Table: table, Chain: held.ensureChain(each.chain), Exprs: each.expressions})
	}
	if err := connection.Flush(); err != nil {
		connection.CloseLasting()
		// The kernel has an error for each rule.
		if first, isOfKernel := errors.AsType[unix.Errno](err); isOfKernel {
			err = first
		}
		return nil, fmt.Errorf("the kernel rejected the nftables rules: %w", err)
	}
	return held, nil
}

func (held *heldTable) ensureChain(name string) *nftables.Chain {
	if held.chains[name] == nil {
		chain := chains[name]
		chain.Table, chain.Name = held.table, name
		held.chains[name] = held.connection.AddChain(&chain)
	}
	return held.chains[name]
}

// createOwnedTable creates an empty table that belongs to the socket. AddTable of google/nftables 0.3.0 ignores the flags of a table.
func createOwnedTable(socket *netlink.Conn, table *nftables.Table) error {
	const subsystem = unix.NFNL_SUBSYS_NFTABLES
	create := netfilterMessage(subsystem<<8|unix.NFT_MSG_NEWTABLE, byte(table.Family), 0,
		netlink.Attribute{Type: unix.NFTA_TABLE_NAME, Data: []byte(table.Name + "\x00")},
		netlink.Attribute{Type: unix.NFTA_TABLE_FLAGS, Data: binaryutil.BigEndian.PutUint32(ownedTable)})
	create.Header.Flags |= netlink.Create | netlink.Excl | netlink.Acknowledge
	begin, end := netfilterMessage(unix.NFNL_MSG_BATCH_BEGIN, 0, subsystem), netfilterMessage(unix.NFNL_MSG_BATCH_END, 0, subsystem)
	if _, err := socket.SendMessages([]netlink.Message{begin, create, end}); err != nil {
		return err
	}
	_, err := socket.Receive()
	return err
}

// netfilterMessage returns a request with the header of linux/netfilter/nfnetlink.h.
func netfilterMessage(kind netlink.HeaderType, family byte, resource uint16, attributes ...netlink.Attribute) netlink.Message {
	header := append([]byte{family, unix.NFNETLINK_V0}, binaryutil.BigEndian.PutUint16(resource)...)
	// It fails only for an attribute of more than 64 KiB.
	body, _ := netlink.MarshalAttributes(attributes)
	return netlink.Message{Header: netlink.Header{Type: kind, Flags: netlink.Request}, Data: append(header, body...)}
}

// reportLosses prints how many packets the rules have dropped: at first zero, and then whenever the number has changed.
func reportLosses(held *heldTable) {
	for last := int64(-1); ; time.Sleep(countEvery) {
		lost, err := held.countLost()
		if err != nil {
			log.Fatal(err)
		}
		if lost != last {
			printJSON(map[string]int64{"lost": lost})
			last = lost
		}
	}
}

// countLost adds up the counters of all rules.
func (held *heldTable) countLost() (lost int64, err error) {
	for _, chain := range held.chains {
		rules, err := held.connection.GetRules(held.table, chain)
		if err != nil {
			return 0, err
		}
		for _, each := range rules {
			for _, expression := range each.Exprs {
				if counter, isCounter := expression.(*expr.Counter); isCounter {
					lost += int64(counter.Packets)
				}
			}
		}
	}
	return lost, nil
}
