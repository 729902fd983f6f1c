package peers

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ipfs/go-cid"
	"github.com/libp2p/go-libp2p"
	dht "github.com/libp2p/go-libp2p-kad-dht"
	"github.com/libp2p/go-libp2p/core/crypto"
	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peerstore"
	"github.com/multiformats/go-multiaddr"
	"github.com/multiformats/go-multihash"
)

func TestPeersWithEveryTypeOfKeyConnect(t *testing.T) {
	node := startNode(t)
	for name, kind := range map[string]int{"ed25519": crypto.Ed25519, "secp256k1": crypto.Secp256k1, "ecdsa": crypto.ECDSA, "rsa": crypto.RSA} {
		t.Run(name, func(t *testing.T) {
			key, _, err := crypto.GenerateKeyPair(kind, 2048)
			check(t, err)
			h := newHost(t, libp2p.Identity(key))

			connect(t, h, node.AddrInfo)

			time.Sleep(300 * time.Millisecond)
			if h.Network().Connectedness(node.ID) != network.Connected {
				t.Fatal("the node has closed the connection")
			}
		})
	}
}

// kademlia starts a host that asks only when a test does: a refresh would find other peers to ask than the node.
func kademlia(t *testing.T, mode dht.ModeOpt) (host.Host, *dht.IpfsDHT) {
	t.Helper()
	h := newHost(t)
	table, err := dht.New(h, dht.ProtocolPrefix("/p2p-mes"), dht.Mode(mode), dht.DisableAutoRefresh())
	check(t, err)
	return h, table
}

// client starts a host that knows the node and nobody else.
func client(t *testing.T, node node) *dht.IpfsDHT {
	t.Helper()
	h, table := kademlia(t, dht.ModeClient)
	connect(t, h, node.AddrInfo)
	eventually(t, "the node is in go's table", func() bool { return table.RoutingTable().Size() == 1 })
	return table
}

func record(t *testing.T, name string) cid.Cid {
	t.Helper()
	hash, err := multihash.Sum([]byte(name), multihash.SHA2_256, -1)
	check(t, err)
	return cid.NewCidV1(cid.Raw, hash)
}

// ADD_PROVIDER has no response: go would take one for the response to its next request.
func TestPeersAreFoundAfterProvide(t *testing.T) {
	node := startNode(t)
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	newcomer := newHost(t)
	connect(t, newcomer, node.AddrInfo)
	other := client(t, node)
	eventually(t, "the node knows the newcomer", func() bool {
		_, err := other.FindPeer(ctx, newcomer.ID())
		return err == nil
	})
	table := client(t, node)

	check(t, table.Provide(ctx, record(t, "something"), true))

	// Only once: a second request would read the response to the first.
	_, err := table.FindPeer(ctx, newcomer.ID())
	check(t, err)
}

func TestProvidersAreFoundThroughANodeThatStoresNone(t *testing.T) {
	node := startNode(t)
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	var first *dht.IpfsDHT
	for i := 0; i < 4; i++ {
		h, table := kademlia(t, dht.ModeServer)
		connect(t, h, node.AddrInfo)
		eventually(t, "the node is in go's table", func() bool { return table.RoutingTable().Size() > 0 })
		if first == nil {
			first = table
		}
	}
	wanted := record(t, "wanted")
	eventually(t, "others know the provider", func() bool {
		<-first.RefreshRoutingTable()
		return first.RoutingTable().Size() > 2 && first.Provide(ctx, wanted, true) == nil
	})

	providers, err := client(t, node).FindProviders(ctx, wanted)

	check(t, err)
	if len(providers) != 1 {
		t.Fatalf("found %d providers instead of one", len(providers))
	}
}

// Hosts with many transports have many addresses, so that a response with twenty of them is longer than 64 KiB.
func TestANodeFindsThePeersInALongResponse(t *testing.T) {
	entry, table := kademlia(t, dht.ModeServer)
	var others []host.Host
	for range 19 {
		other, _ := kademlia(t, dht.ModeServer)
		others = append(others, other)
		connect(t, entry, *host.InfoFromHost(other))
		for port := range 30 {
			address := fmt.Sprintf("/dns4/%slocalhost/udp/%d/quic-v1", strings.Repeat("long.", 36), 4000+port)
			entry.Peerstore().AddAddr(other.ID(), multiaddr.StringCast(address), peerstore.PermanentAddrTTL)
		}
	}
	eventually(t, "all are in go's table", func() bool { return table.RoutingTable().Size() == 19 })
	t.Setenv("PARLEY_P2P_BOOTSTRAP", fmt.Sprintf("%s/p2p/%s", entry.Addrs()[0], entry.ID()))

	node := startNode(t)

	// A lookup ends when the closest peers have answered, so it does not ask each one.
	eventually(t, "the node asks a peer of the response", func() bool {
		return slices.ContainsFunc(others, func(other host.Host) bool {
			return other.Network().Connectedness(node.ID) == network.Connected
		})
	})
}
