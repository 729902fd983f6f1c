// Package peers runs a Parley node and talks to it with go-libp2p.
//
// It needs target/parley.jar, so run "mvn -q -DskipTests package" first, then "go test ./..." here.
package peers

import (
	"bufio"
	"context"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/libp2p/go-libp2p"
	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/peer"
)

// node is a running Parley.
type node struct {
	peer.AddrInfo
	url string
}

var ready = regexp.MustCompile(`^ready http=(\S+) (?:https=\S+ )?p2p=(\S+)`)

// startNode starts a node that ends with the test.
func startNode(t *testing.T) node {
	t.Helper()
	return startNodeOn(t, "/ip4/127.0.0.1/tcp/0")
}

func startNodeOn(t *testing.T, address string) node {
	t.Helper()
	command := exec.Command("java", "-Xmx200m", "-XX:+UseSerialGC", "-jar", jar(), "node", "--data", t.TempDir(),
		"--http", "127.0.0.1:0", "--p2p", address)
	out, err := command.StdoutPipe()
	check(t, err)
	check(t, command.Start())
	t.Cleanup(func() {
		_ = command.Process.Kill()
		_ = command.Wait()
	})
	lines := bufio.NewScanner(out)
	for lines.Scan() {
		if found := ready.FindStringSubmatch(lines.Text()); found != nil {
			info, err := peer.AddrInfoFromString(found[2])
			check(t, err)
			go func() {
				for lines.Scan() {
				}
			}()
			return node{*info, found[1]}
		}
	}
	t.Fatal("the node did not start; is there a target/parley.jar?")
	return node{}
}

func jar() string {
	if path := os.Getenv("PARLEY_JAR"); path != "" {
		return path
	}
	return "../../../../target/parley.jar"
}

// write has some users of the node send messages for a second.
func (n node) write(t *testing.T) {
	t.Helper()
	out, err := exec.Command("java", "-jar", jar(), "bench", "http", "--node", n.url, "--rate", "20", "--seconds", "1",
		"--warmup", "1", "--chats", "4").CombinedOutput()
	if err != nil {
		t.Fatalf("no messages were sent: %v\n%s", err, out)
	}
}

// newHost makes a host that ends with the test.
func newHost(t *testing.T, options ...libp2p.Option) host.Host {
	t.Helper()
	h, err := libp2p.New(append([]libp2p.Option{libp2p.ListenAddrStrings("/ip4/127.0.0.1/tcp/0")}, options...)...)
	check(t, err)
	t.Cleanup(func() { _ = h.Close() })
	return h
}

func connect(t *testing.T, from host.Host, to peer.AddrInfo) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), 15*time.Second)
	defer cancel()
	check(t, from.Connect(ctx, to))
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(strings.ReplaceAll(err.Error(), "\n", " "))
	}
}

// eventually waits until a condition holds, for half a minute at most.
func eventually(t *testing.T, what string, holds func() bool) {
	t.Helper()
	for end := time.Now().Add(30 * time.Second); !holds(); time.Sleep(100 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatalf("after 30 s still not true: %s", what)
		}
	}
}
