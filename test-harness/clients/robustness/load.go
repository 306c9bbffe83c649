package main

import (
	"context"
	"errors"
	"sync"
	"time"

	"go.etcd.io/etcd/tests/v3/robustness/client"
	"go.etcd.io/etcd/tests/v3/robustness/identity"
	"go.etcd.io/etcd/tests/v3/robustness/traffic"
	"go.uber.org/zap"
	"golang.org/x/time/rate"
)

// A workload is one of etcd's kinds of traffic, with a rate at which etcd runs it.
type workload struct {
	traffic traffic.Traffic
	rate    traffic.KeyValue
}

var workloads = map[string]workload{
	"etcd":       {traffic.EtcdPutDeleteLease, traffic.KeyValueMedium},
	"kubernetes": {traffic.Kubernetes, traffic.KeyValueHigh},
}

const (
	// etcd's profiles count their clients for a cluster of this size.
	profileMembers = 3

	// A transaction of etcd's traffic needs at least four keys. Few keys make clients collide.
	keyCount = 10

	// stopGrace is the time that a client gets to complete its request when it is stopped.
	stopGrace = time.Second
)

// A load is the state that all clients of a run share. etcd's own driver, SimulateTraffic, needs a
// fixed set of etcd processes. A load starts the same loops on members that come and go.
type load struct {
	workload
	logger   *zap.Logger
	clients  *client.ClientSet
	requests traffic.RunTrafficLoopParam
}

func newLoad(logger *zap.Logger, chosen workload) *load {
	ids := identity.NewIDProvider()
	return &load{
		workload: chosen,
		logger:   logger,
		clients:  client.NewSet(ids, time.Now()),
		requests: traffic.RunTrafficLoopParam{
			QPSLimiter:                         rate.NewLimiter(rate.Limit(chosen.rate.MaximalQPS), chosen.rate.BurstableQPS),
			IDs:                                ids,
			LeaseIDStorage:                     identity.NewLeaseIDStorage(),
			NonUniqueRequestConcurrencyLimiter: traffic.NewConcurrencyLimiter(chosen.rate.MaxNonUniqueRequestConcurrency),
			KeyStore:                           traffic.NewKeyStore(keyCount, "key"),
			Storage:                            traffic.NewKubernetesStorage(),
		},
	}
}

// A group is a set of clients that stop together.
type group struct {
	ctx     context.Context
	cancel  context.CancelFunc
	finish  chan struct{}
	running sync.WaitGroup
}

// startOnCluster starts the clients that spread their requests over the members, and the client
// that compacts the history.
func (l *load) startOnCluster(endpoints []string) (*group, error) {
	started, err := l.start(endpoints, l.rate.ClusterClientCount, traffic.WatchDefault.ClusterClientCount)
	compaction := traffic.RunCompactLoopParam{Period: traffic.CompactionDefault.Period, Finish: started.finish}
	return started, errors.Join(err,
		traffic.SimulateCompactionTraffic(started.ctx, &started.running, &traffic.CompactionDefault, endpoints, l.clients, l.traffic, compaction))
}

// startOnMember starts the clients that use only one member.
func (l *load) startOnMember(endpoint string) (*group, error) {
	return l.start([]string{endpoint}, l.rate.MemberClientCount/profileMembers, traffic.WatchDefault.MemberClientCount/profileMembers)
}

func (l *load) start(endpoints []string, requesters, watchers int) (*group, error) {
	started := &group{finish: make(chan struct{})}
	started.ctx, started.cancel = context.WithCancel(context.Background())
	requests := l.requests
	requests.Finish = started.finish
	watches := traffic.RunWatchLoopParam{
		Config:     traffic.WatchDefault,
		QPSLimiter: requests.QPSLimiter,
		KeyStore:   requests.KeyStore,
		Storage:    requests.Storage,
		Finish:     started.finish,
		Logger:     l.logger,
	}
	return started, errors.Join(
		traffic.SimulateKeyValueTraffic(started.ctx, &started.running, &traffic.KeyValue{ClusterClientCount: requesters}, endpoints, l.clients, l.traffic, requests),
		traffic.SimulateWatchTraffic(started.ctx, &started.running, &traffic.Watch{ClusterClientCount: watchers}, endpoints, l.clients, l.traffic, watches))
}

// stop waits for the clients. It cancels the requests that remain after a grace period, because
// some have no timeout and would wait for a removed member for ever.
func (g *group) stop() {
	close(g.finish)
	grace := time.AfterFunc(stopGrace, g.cancel)
	g.running.Wait()
	grace.Stop()
	g.cancel()
}
