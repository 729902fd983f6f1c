package peers

import (
	"context"

	"github.com/libp2p/go-libp2p"
	pubsub "github.com/libp2p/go-libp2p-pubsub"
	pb "github.com/libp2p/go-libp2p-pubsub/pb"
	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/peer"
	"lukechampine.com/blake3"
)

// Join takes part in the gossip of a Parley network through one of its nodes.
func Join(ctx context.Context, node peer.AddrInfo, options ...libp2p.Option) (host.Host, *pubsub.Topic, error) {
	h, err := libp2p.New(options...)
	if err != nil {
		return nil, nil, err
	}
	gossip, err := pubsub.NewGossipSub(ctx, h,
		pubsub.WithMessageSignaturePolicy(pubsub.StrictNoSign), pubsub.WithNoAuthor(),
		pubsub.WithMessageIdFn(func(m *pb.Message) string { id := blake3.Sum256(m.Data); return string(id[:]) }))
	if err != nil {
		return nil, nil, err
	}
	topic, err := gossip.Join("p2p-mes/commands")
	if err != nil {
		return nil, nil, err
	}
	return h, topic, h.Connect(ctx, node)
}
