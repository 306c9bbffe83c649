// Sessions plays applications that use etcd's Go client while their store is replaced or restarted.
// Each client keeps a session. One holds a lock, and another waits for it and watches an idle key.
// The program prints "ready", and goes on until its input ends. It fails if a session, the wait or
// the watch has ended, or if the lock had two holders.
package main

import (
	"context"
	"flag"
	"fmt"
	"io"
	"log"
	"os"
	"strings"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/client/pkg/v3/transport"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	"go.uber.org/zap"
)

const lock, idleKey, busyKey = "go/lock", "go/idle", "go/busy"

var (
	endpoints = flag.String("endpoints", "", "the store's URLs, separated by commas")
	cacert    = flag.String("cacert", "", "the CA to trust")
	cert      = flag.String("cert", "", "the clients' certificate")
	key       = flag.String("key", "", "the key of that certificate")
	user      = flag.String("user", "", "NAME:PASSWORD")
	clients   = flag.Int("clients", 2, "the number of clients, at least 2")
	ttl       = flag.Int("ttl", 10, "the length of a session, in seconds")
)

func main() {
	flag.Parse()
	log.SetFlags(log.Ltime | log.Lmicroseconds)
	if *endpoints == "" || *clients < 2 {
		log.Fatal("name the --endpoints, and at least two --clients")
	}
	ctx := context.Background()
	sessions := make([]*concurrency.Session, *clients)
	for i := range sessions {
		sessions[i] = openSession(i)
	}
	holder, waiter := sessions[0], sessions[1]
	held := concurrency.NewMutex(holder, lock)
	check("the first lock", held.Lock(ctx))
	var released atomic.Bool
	acquired := waitForLock(waiter, &released)
	events := waiter.Client().Watch(ctx, idleKey, clientv3.WithCreatedNotify())
	<-events
	fmt.Println("ready")

	pause, failed := writeUntilInputEnds(holder.Client())
	_, err := holder.Client().Put(ctx, idleKey, "")
	check("the put of the idle key", err)
	if response := <-events; len(response.Events) == 0 {
		log.Fatalf("the idle watch has ended: %v", response.Err())
	}
	released.Store(true)
	check("the unlock", held.Unlock(ctx))
	<-acquired
	for _, session := range sessions {
		_, err := session.Client().KeepAliveOnce(ctx, session.Lease())
		check("the last renewal", err)
	}
	finished.Store(true)
	for _, session := range sessions {
		check("the end of a session", session.Close())
	}
	fmt.Printf("%d sessions kept, %d writes failed, and writes paused for %d ms\n", *clients, failed, pause.Milliseconds())
}

// Sessions may end once this is set.
var finished atomic.Bool

func openSession(number int) *concurrency.Session {
	config := clientv3.Config{Endpoints: strings.Split(*endpoints, ","), Logger: zap.NewNop()}
	config.Username, config.Password, _ = strings.Cut(*user, ":")
	if *cacert != "" {
		tls, err := transport.TLSInfo{TrustedCAFile: *cacert, CertFile: *cert, KeyFile: *key}.ClientConfig()
		check("the certificates", err)
		config.TLS = tls
	}
	client, err := clientv3.New(config)
	check("a client", err)
	session, err := concurrency.NewSession(client, concurrency.WithTTL(*ttl))
	check("a session", err)
	go func() {
		<-session.Done()
		if !finished.Load() {
			log.Fatalf("client %d has lost its session", number)
		}
	}()
	return session
}

// waitForLock returns once the session is in the lock's queue.
func waitForLock(session *concurrency.Session, released *atomic.Bool) <-chan struct{} {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	queue := session.Client().Watch(ctx, lock, clientv3.WithPrefix(), clientv3.WithCreatedNotify())
	<-queue
	acquired := make(chan struct{})
	go func() {
		check("the waiting lock", concurrency.NewMutex(session, lock).Lock(context.Background()))
		if !released.Load() {
			log.Fatal("the lock has two holders")
		}
		close(acquired)
	}()
	<-queue
	return acquired
}

func writeUntilInputEnds(client *clientv3.Client) (longestPause time.Duration, failed int) {
	var ended atomic.Bool
	go func() {
		_, _ = io.Copy(io.Discard, os.Stdin)
		ended.Store(true)
	}()
	// A pause that lasts beyond the input counts in full, but a store that is gone ends the program.
	for last := time.Now(); !ended.Load() || time.Since(last) < time.Minute; time.Sleep(50 * time.Millisecond) {
		ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
		_, err := client.Put(ctx, busyKey, "")
		cancel()
		if err != nil {
			log.Printf("a write has failed: %v", err)
			failed++
			continue
		}
		longestPause = max(longestPause, time.Since(last))
		last = time.Now()
		if ended.Load() {
			return longestPause, failed
		}
	}
	log.Fatal("the store accepts no writes")
	return
}

func check(what string, err error) {
	if err != nil {
		log.Fatalf("%s has failed: %v", what, err)
	}
}
