package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net/http"
	"strings"
	"sync"

	"go.etcd.io/etcd/client/pkg/v3/transport"
	etcd "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
)

const putsPerTransaction = 100

// A store is a client of all members. Any failure ends the program, so no figure hides an error.
type store struct {
	*etcd.Client
	ctx    context.Context
	config etcd.Config
	web    *http.Client
	token  string
}

func newStore(ctx context.Context, endpoints []string, authority, login string) *store {
	user, password, _ := strings.Cut(login, ":")
	trust := func() *tls.Config { return got(transport.TLSInfo{TrustedCAFile: authority}.ClientConfig()) }
	s := &store{
		ctx:    ctx,
		config: etcd.Config{TLS: trust(), Username: user, Password: password, Logger: zap.NewNop()},
		web:    &http.Client{Transport: &http.Transport{TLSClientConfig: trust(), MaxIdleConnsPerHost: 32}},
	}
	s.Client = s.connect(endpoints...)
	s.token = got(s.Authenticate(ctx, user, password)).Token
	// The client connects to the members in the background, which must be over before the timing.
	repeat(4*len(endpoints), 1, func(int) { s.get("/") })
	return s
}

func (s *store) connect(endpoints ...string) *etcd.Client {
	config := s.config
	config.Endpoints = endpoints
	return got(etcd.New(config))
}

func (s *store) member(i int) string { return s.Endpoints()[i%len(s.Endpoints())] }

func (s *store) get(key string, options ...etcd.OpOption) *etcd.GetResponse {
	return got(s.Get(s.ctx, key, options...))
}

func (s *store) put(key string, size int) { got(s.Put(s.ctx, key, noise(size))) }

// write puts count keys below a prefix, in transactions.
func (s *store) write(prefix string, count, size int, options ...etcd.OpOption) {
	repeat(count/putsPerTransaction, 4, func(batch int) {
		var puts []etcd.Op
		for i := range putsPerTransaction {
			puts = append(puts, etcd.OpPut(numbered(prefix, batch*putsPerTransaction+i), noise(size), options...))
		}
		got(s.Txn(s.ctx).Then(puts...).Commit())
	})
}

// watch returns once the store has created the watch.
func (s *store) watch(client *etcd.Client, key string, options ...etcd.OpOption) etcd.WatchChan {
	responses := client.Watch(s.ctx, key, append(options, etcd.WithCreatedNotify())...)
	await(responses, 0)
	return responses
}

// await reads at least one response, and then further ones until it has so many events.
func await(responses etcd.WatchChan, events int) {
	for response := range responses {
		check(response.Err())
		if events -= len(response.Events); events <= 0 {
			return
		}
	}
	log.Fatalf("a watch has ended before its last %d events", events)
}

// call sends an HTTP request. JSON writes a []byte in Base64, as the gateway expects it.
func (s *store) call(method, url string, fields map[string][]byte) {
	var body io.Reader
	if fields != nil {
		body = bytes.NewReader(got(json.Marshal(fields)))
	}
	request := got(http.NewRequestWithContext(s.ctx, method, url, body))
	request.Header.Set("Authorization", s.token)
	response := got(s.web.Do(request))
	drain(response.Body)
	expect("the HTTP status", response.StatusCode, http.StatusOK)
}

func drain(body io.ReadCloser) {
	got(io.Copy(io.Discard, body))
	check(body.Close())
}

// repeat runs step for each number below count, on so many goroutines.
func repeat(count, inFlight int, step func(i int)) {
	numbers := make(chan int, count)
	for i := range count {
		numbers <- i
	}
	close(numbers)
	var workers sync.WaitGroup
	for range inFlight {
		workers.Go(func() {
			for i := range numbers {
				step(i)
			}
		})
	}
	workers.Wait()
}

func numbered(prefix string, i int) string { return fmt.Sprintf("%s%06d", prefix, i) }

// noise returns bytes that no store can compress.
func noise(size int) string {
	value := make([]byte, size)
	got(rand.Read(value))
	return string(value)
}

func got[T any](result T, err error) T {
	check(err)
	return result
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func expect[N int | int64](what string, found, expected N) {
	if found != expected {
		log.Fatalf("%s is %d, but must be %d", what, found, expected)
	}
}
