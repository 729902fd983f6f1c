// Command peer takes part in the gossip of a network until its standard input ends.
//
// It is given the address of a node and prints "ready" with its own. Then it prints the id of each message that it hears.
// A line of input, "dial" with an address, names another peer.
package main

import (
	"bufio"
	"context"
	"fmt"
	"log"
	"os"
	"strings"
	"time"

	peers "dev.parley/peers"
	"github.com/libp2p/go-libp2p"
	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/p2p/net/swarm"
	"lukechampine.com/blake3"
)

func main() {
	ctx := context.Background()
	node, err := peer.AddrInfoFromString(os.Args[1])
	check(err)
	// On a busy machine, a node that has just started may need more than the default of five seconds.
	h, topic, err := peers.Join(ctx, *node, libp2p.SwarmOpts(swarm.WithDialTimeoutLocal(time.Minute)))
	check(err)
	messages, err := topic.Subscribe()
	check(err)
	for _, address := range h.Addrs() {
		if text := address.String(); strings.HasPrefix(text, "/ip4/127.0.0.1/tcp/") && strings.Count(text, "/") == 4 {
			fmt.Printf("ready %s/p2p/%s\n", text, h.ID())
		}
	}
	go func() {
		for {
			message, err := messages.Next(ctx)
			check(err)
			id := blake3.Sum256(message.Data)
			fmt.Printf("%x\n", id[:8])
		}
	}()
	keep(ctx, h, *node)
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		other, err := peer.AddrInfoFromString(strings.TrimPrefix(lines.Text(), "dial "))
		check(err)
		keep(ctx, h, *other)
	}
}

// keep connects again whenever the connection is lost.
func keep(ctx context.Context, h host.Host, other peer.AddrInfo) {
	go func() {
		for ; ; time.Sleep(3 * time.Second) {
			_ = h.Connect(ctx, other)
		}
	}()
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
