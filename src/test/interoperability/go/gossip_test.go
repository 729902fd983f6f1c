package peers

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
)

func TestMessagesOfUsersReachGo(t *testing.T) {
	node := startNode(t)
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	h, topic, err := Join(ctx, node.AddrInfo)
	check(t, err)
	defer h.Close()
	messages, err := topic.Subscribe()
	check(t, err)
	eventually(t, "the node subscribes to the topic", func() bool { return len(topic.ListPeers()) == 1 })

	node.write(t)

	_, err = messages.Next(ctx)
	check(t, err)
}

// go forgets the subscriptions of a peer when the stream to it breaks, as when one of two connections ends.
func TestGossipGoesOnAfterABrokenStream(t *testing.T) {
	node := startNode(t)
	ctx := context.Background()
	h, topic, err := Join(ctx, node.AddrInfo)
	check(t, err)
	defer h.Close()
	_, err = topic.Subscribe()
	check(t, err)
	eventually(t, "the node subscribes to the topic", func() bool { return len(topic.ListPeers()) == 1 })

	for _, connection := range h.Network().ConnsToPeer(node.ID) {
		for _, stream := range connection.GetStreams() {
			if stream.Stat().Direction == network.DirOutbound && strings.HasPrefix(string(stream.Protocol()), "/meshsub") {
				check(t, stream.Reset())
			}
		}
	}
	// go notices it when it writes.
	for range 50 {
		_ = topic.Publish(ctx, []byte{0xa1, 0x61, 'x', 0x00})
		time.Sleep(100 * time.Millisecond)
	}

	eventually(t, "the node has subscribed again", func() bool { return len(topic.ListPeers()) == 1 })
}
