package main

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"go.etcd.io/etcd/tests/v3/robustness/client"
	"go.etcd.io/etcd/tests/v3/robustness/report"
)

// members holds the clients of each current member, by its endpoint.
type members map[string]member

type member struct {
	traffic *group
	watch   *fullWatch
}

// update starts clients on the new members, and stops the clients of the members that are gone.
// It returns what the full watches of those members saw.
func (m members) update(load *load, endpoints []string) ([]report.ClientReport, error) {
	for _, endpoint := range endpoints {
		if _, present := m[endpoint]; !present {
			started, err := load.startOnMember(endpoint)
			if err != nil {
				return nil, err
			}
			m[endpoint] = member{started, startFullWatch(load, endpoint)}
		}
	}
	var histories []report.ClientReport
	for endpoint, gone := range m {
		if !slices.Contains(endpoints, endpoint) {
			gone.traffic.stop()
			histories = append(histories, gone.watch.abandon()...)
			delete(m, endpoint)
		}
	}
	return histories, nil
}

func (m members) stopTraffic() {
	for _, each := range m {
		each.traffic.stop()
	}
}

// awaitEvents requires that every member delivers all events up to a revision. It returns what the
// full watches saw, except for those that still wait.
func (m members) awaitEvents(revision int64) (histories []report.ClientReport, err error) {
	limit, cancel := context.WithTimeout(context.Background(), endLimit)
	defer cancel()
	for _, each := range m {
		each.watch.until <- revision
	}
	for endpoint, each := range m {
		select {
		case <-each.watch.ended.Done():
		case <-limit.Done():
		}
		if each.watch.ended.Err() == nil {
			err = errors.Join(err, fmt.Errorf("the watch on %s did not reach revision %d within %v", endpoint, revision, endLimit))
			continue
		}
		histories = append(histories, each.watch.clients.Reports()...)
		if each.watch.failure != nil {
			err = errors.Join(err, fmt.Errorf("the watch on %s failed: %w", endpoint, each.watch.failure))
		}
	}
	return histories, err
}

// A fullWatch follows all keys on one member for the whole run, whereas the watches of the traffic
// last half a second. It has a client set of its own, because a set must not be read while in use.
type fullWatch struct {
	clients *client.ClientSet
	until   chan int64
	cancel  context.CancelFunc
	ended   context.Context
	failure error // Valid once the watch has ended.
}

func startFullWatch(load *load, endpoint string) *fullWatch {
	ctx, cancel := context.WithCancel(context.Background())
	ended, end := context.WithCancel(context.Background())
	watch := &fullWatch{
		clients: client.NewSet(load.clients.IdentityProvider(), load.clients.BaseTime()),
		until:   make(chan int64, 1),
		cancel:  cancel,
		ended:   ended,
	}
	go func() {
		defer end()
		watch.failure = client.CollectClusterWatchEvents(ctx, client.CollectClusterWatchEventsParam{
			Lg:              load.logger,
			Endpoints:       []string{endpoint},
			MaxRevisionChan: watch.until,
			ClientSet:       watch.clients,
		})
	}()
	return watch
}

// abandon ends the watch of a removed member, which owes no further events. The watch then
// fails because it got no last revision, but its events are validated like all others.
func (w *fullWatch) abandon() []report.ClientReport {
	close(w.until)
	w.cancel() // A request for progress would wait for the member for ever.
	<-w.ended.Done()
	return w.clients.Reports()
}
