// Runs the client scenarios of tests/interop/node/client.js with go-zookeeper/zk:
//
//	client HOST:PORT,HOST:PORT,HOST:PORT SCENARIO
//
// The scenario "basics" uses each kind of request, and the library's lock. The scenario "reconnect" prints "ready", waits for a
// line on its input while the leader is killed, and continues the same session. Both print "done", or panic at the first failure.
package main

import (
	"bufio"
	"errors"
	"fmt"
	"net"
	"os"
	"reflect"
	"sort"
	"strings"
	"time"

	"github.com/go-zookeeper/zk"
)

var open = zk.WorldACL(zk.PermAll)

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func errorOf[T any](_ T, err error) error {
	return err
}

func expect[T any](found, expected T) {
	if !reflect.DeepEqual(found, expected) {
		panic(fmt.Sprintf("found %v, expected %v", found, expected))
	}
}

func expectEvent(events <-chan zk.Event, kind zk.EventType, path string) {
	event := <-events
	expect(event.Type, kind)
	expect(event.Path, path)
}

func connect() *zk.Conn {
	conn, events, err := zk.Connect(strings.Split(os.Args[1], ","), 40*time.Second, zk.WithLogInfo(false))
	check(err)
	for event := range events {
		if event.State == zk.StateHasSession {
			break
		}
	}
	return conn
}

func get(conn *zk.Conn, path string) (string, *zk.Stat) {
	data, stat, err := conn.Get(path)
	check(err)
	return string(data), stat
}

func values(conn *zk.Conn) {
	expect(must(conn.Create("/n", []byte("one"), 0, open)), "/n")
	expect(errorOf(conn.Create("/n", nil, 0, open)), zk.ErrNodeExists)

	data, stat, changes, err := conn.GetW("/n")
	check(err)
	expect(string(data), "one")
	expect(stat.Version, 0)

	stat = must(conn.Set("/n", []byte("three"), 0))
	expect([]int32{stat.Version, stat.DataLength}, []int32{1, 5})
	expectEvent(changes, zk.EventNodeDataChanged, "/n")
	expect(errorOf(conn.Set("/n", nil, 0)), zk.ErrBadVersion)
}

func children(conn *zk.Conn) {
	names, _, changes, err := conn.ChildrenW("/n")
	check(err)
	expect(len(names), 0)

	must(conn.Create("/n/e", nil, zk.FlagEphemeral, open))
	expectEvent(changes, zk.EventNodeChildrenChanged, "/n")
	_, stat := get(conn, "/n/e")
	expect(stat.EphemeralOwner, conn.SessionID())
	expect(errorOf(conn.Create("/n/e/x", nil, 0, open)), zk.ErrNoChildrenForEphemerals)

	expect(must(conn.Create("/n/s-", nil, zk.FlagSequence, open)), "/n/s-0000000001")
	expect(must(conn.CreateContainer("/n/c", nil, zk.FlagContainer, open)), "/n/c")
	expect(must(conn.CreateTTL("/n/ttl", nil, zk.FlagTTL, open, time.Hour)), "/n/ttl")
	names, _, err = conn.Children("/n")
	check(err)
	sort.Strings(names)
	expect(names, []string{"c", "e", "s-0000000001", "ttl"})
	expect(conn.Delete("/n", -1), zk.ErrNotEmpty)
}

func transactions(conn *zk.Conn) {
	results := must(conn.Multi(
		&zk.CreateRequest{Path: "/n/t", Data: []byte("1"), Acl: open},
		&zk.SetDataRequest{Path: "/n/t", Data: []byte("2"), Version: 0},
		&zk.CheckVersionRequest{Path: "/n", Version: 1}))
	expect(results[0].String, "/n/t")
	expect(results[1].Stat.Version, 1)

	_, err := conn.Multi(&zk.DeleteRequest{Path: "/n/t", Version: -1}, &zk.CheckVersionRequest{Path: "/n", Version: 77})
	expect(err, zk.ErrBadVersion)
	value, _ := get(conn, "/n/t")
	expect(value, "2")

	_, _, changes, err := conn.ExistsW("/n/t")
	check(err)
	check(conn.Delete("/n/t", 1))
	expectEvent(changes, zk.EventNodeDeleted, "/n/t")
}

func access(conn *zk.Conn) {
	private := zk.DigestACL(zk.PermAll, "ann", "secret")
	must(conn.Create("/private", []byte("mine"), 0, open))
	must(conn.SetACL("/private", private, 0))
	_, _, err := conn.Get("/private")
	expect(err, zk.ErrNoAuth)

	check(conn.AddAuth("digest", []byte("ann:secret")))
	acl, stat, err := conn.GetACL("/private")
	check(err)
	expect(acl, private)
	expect(stat.Aversion, 1)
}

// The second session gets the lock when the first one is closed.
func lock(conn *zk.Conn) {
	holder := connect()
	check(zk.NewLock(holder, "/lock", open).Lock())
	must(conn.Sync("/lock"))
	_, _, queued, err := conn.ChildrenW("/lock")
	check(err)

	acquired := make(chan error, 1)
	go func() { acquired <- zk.NewLock(conn, "/lock", open).Lock() }()
	expectEvent(queued, zk.EventNodeChildrenChanged, "/lock")
	expect(len(acquired), 0)

	holder.Close()
	check(<-acquired)
}

func reconnect(conn *zk.Conn) {
	must(conn.Create("/r", []byte("mine"), zk.FlagEphemeral, open))
	session := conn.SessionID()
	_, _, changes, err := conn.ExistsW("/later")
	check(err)
	fmt.Println("ready")
	must(bufio.NewReader(os.Stdin).ReadString('\n'))

	for {
		_, err = conn.Set("/r", []byte("still"), -1)
		var broken *net.OpError
		if !errors.Is(err, zk.ErrConnectionClosed) && !errors.Is(err, zk.ErrNoServer) && !errors.As(err, &broken) {
			break
		}
	}
	check(err)

	_, stat := get(conn, "/r")
	expect([]int64{conn.SessionID(), stat.EphemeralOwner}, []int64{session, session})
	must(conn.Create("/later", nil, zk.FlagEphemeral, open))
	expectEvent(changes, zk.EventNodeCreated, "/later")
}

func main() {
	scenarios := map[string][]func(*zk.Conn){
		"basics":    {values, children, transactions, access, lock},
		"reconnect": {reconnect},
	}

	conn := connect()
	defer conn.Close()
	for _, step := range scenarios[os.Args[2]] {
		step(conn)
	}
	fmt.Println("done")
}
