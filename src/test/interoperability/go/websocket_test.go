package peers

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"math/big"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/libp2p/go-libp2p"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/p2p/transport/websocket"
	"github.com/multiformats/go-multiaddr"
)

func TestGoGetsMessagesOverAWebSocket(t *testing.T) {
	node := startNode(t)
	port := node.url[strings.LastIndex(node.url, ":")+1:]
	address := multiaddr.StringCast("/ip4/127.0.0.1/tcp/" + port + "/ws")

	getMessage(t, node, peer.AddrInfo{ID: node.ID, Addrs: []multiaddr.Multiaddr{address}}, libp2p.Transport(websocket.New))
}

func TestGoDialsTheAddressOfADomainWithTls(t *testing.T) {
	port := freePort(t)
	t.Setenv("PARLEY_ACCESS", "open")
	t.Setenv("PARLEY_DOMAIN", "127.0.0.1")
	t.Setenv("PARLEY_HTTPS_HOST", "127.0.0.1")
	t.Setenv("PARLEY_HTTPS_PORT", fmt.Sprint(port))
	t.Setenv("PARLEY_HTTPS_REDIRECT_PORT", "0")
	trusted := certify(t)
	node := startNode(t)
	if want := fmt.Sprintf("/ip4/127.0.0.1/tcp/%d/tls/ws", port); node.Addrs[0].String() != want {
		t.Fatalf("the ready line has %s instead of %s", node.Addrs[0], want)
	}

	getMessage(t, node, node.AddrInfo,
		libp2p.Transport(websocket.New, websocket.WithTLSClientConfig(&tls.Config{RootCAs: trusted})))
}

// getMessage joins the gossip with only one transport, and waits for a message of the node's users.
func getMessage(t *testing.T, node node, at peer.AddrInfo, transport libp2p.Option) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	h, topic, err := Join(ctx, at, transport, libp2p.NoListenAddrs)
	check(t, err)
	defer h.Close()
	messages, err := topic.Subscribe()
	check(t, err)
	eventually(t, "the node subscribes to the topic", func() bool { return len(topic.ListPeers()) == 1 })

	node.write(t)

	_, err = messages.Next(ctx)
	check(t, err)
}

func freePort(t *testing.T) int {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	check(t, err)
	defer listener.Close()
	return listener.Addr().(*net.TCPAddr).Port
}

// certify gives the next node a self-signed certificate for 127.0.0.1.
func certify(t *testing.T) *x509.CertPool {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	check(t, err)
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1),
		NotBefore:    time.Now().Add(-time.Hour),
		NotAfter:     time.Now().AddDate(0, 3, 0),
		IPAddresses:  []net.IP{net.IPv4(127, 0, 0, 1)},
	}
	template.Subject.CommonName = "test"
	certificate, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	check(t, err)
	secret, err := x509.MarshalPKCS8PrivateKey(key)
	check(t, err)
	setPem(t, "PARLEY_HTTPS_KEY", "PRIVATE KEY", secret)
	trusted := x509.NewCertPool()
	trusted.AppendCertsFromPEM(setPem(t, "PARLEY_HTTPS_CERTIFICATE", "CERTIFICATE", certificate))
	return trusted
}

// setPem writes a PEM file, and names it in an environment variable.
func setPem(t *testing.T, variable, label string, der []byte) []byte {
	t.Helper()
	text := pem.EncodeToMemory(&pem.Block{Type: label, Bytes: der})
	file := filepath.Join(t.TempDir(), "file.pem")
	check(t, os.WriteFile(file, text, 0o600))
	t.Setenv(variable, file)
	return text
}
