package main

import (
	"fmt"
	"net/http"

	etcd "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

// The keys that every store holds before the first feature.
const (
	smallKeys, smallCount, smallBytes = "/small/", 200_000, 100
	objects, objectCount, objectBytes = "/object/", 10_000, 2 << 10
)

// A feature first prepares the store, which is not timed, and returns the work to time.
type feature struct {
	name    string
	prepare func(s *store) (work func())
}

// The order matters, because the first features meet a JVM that has compiled little. They are
// therefore the usual ones, in the order in which a new cluster would see them.
var features = []feature{
	puts("put, one at a time", 500, 1, 100),
	gets("get, one at a time", 500, 1, 100),
	{"from a put to its event at each member", eventAtEachMember},
	puts("put, 64 in flight", 10_000, 64, 100),
	gets("get, 64 in flight", 10_000, 64, 100),
	puts("put of 100 KB", 300, 8, 100_000),
	puts("put of 1 MB", 30, 4, 1_000_000),
	gets("get of 60 KB", 500, 16, 60_000),
	gets("get of 1 MB", 200, 4, 1_000_000),
	{"delete, with the previous value", deleteSingleKeys},
	{"delete 50,000 keys", deleteRange},

	{"transaction of 100 puts", func(s *store) func() {
		return func() { s.write("/batch/", 30_000, smallBytes) }
	}},
	calls("transaction of 100 gets", 200, 4, readInTransaction),
	calls("transaction that compares 10,000 keys", 30, 1, compareRange),

	list("list 200,000 small keys", 3, smallKeys, smallCount),
	list("list them without values", 3, smallKeys, smallCount, etcd.WithKeysOnly()),
	list("list a page of 500 of them", 30, smallKeys, 500, etcd.WithLimit(500)),
	list("count them", 30, smallKeys, 0, etcd.WithCountOnly()),
	list("find the newest of them", 3, smallKeys, 1, etcd.WithLastRev()...),
	list("find the last of them", 3, smallKeys, 1, etcd.WithLastKey()...),
	list("list 10,000 objects of 2 KiB", 6, objects, objectCount),
	list("list them sorted by value", 3, objects, objectCount, etcd.WithSort(etcd.SortByValue, etcd.SortAscend)),
	{"list 10,000 keys at a past revision", listPast},

	calls("grant and revoke a lease", 3_000, 64, func(s *store, _ int) {
		got(s.Revoke(s.ctx, got(s.Grant(s.ctx, 60)).ID))
	}),
	{"time to live of a lease, with 100 keys", timeToLive},
	{"revoke a lease with 10,000 keys", func(s *store) func() {
		lease := leaseWithKeys(s, "/revoked/", 10_000)
		return func() { got(s.Revoke(s.ctx, lease)) }
	}},
	calls("16 clients take turns with a lock", 16, 16, takeLock),

	calls("open a watch", 2_000, 16, func(s *store, i int) { s.watch(s.Client, numbered("/idle/", i)) }),
	{"catch up on 30,000 events", catchUp},
	fanOut("send small events to 500 watches", 500, 200, 100),
	fanOut("send events of 200 KB to 20 watches", 20, 30, 200_000, etcd.WithPrevKV()),

	calls("connect, log in and get", 30, 1, func(s *store, i int) {
		client := s.connect(s.member(i))
		got(client.Get(s.ctx, numbered(smallKeys, i)))
		check(client.Close())
	}),
	calls("put as JSON", 2_000, 16, func(s *store, i int) {
		s.call(http.MethodPost, s.member(i)+"/v3/kv/put",
			map[string][]byte{"key": []byte(numbered("/json/", i%100)), "value": []byte(noise(smallBytes))})
	}),
	calls("list 10,000 objects as JSON", 3, 1, func(s *store, i int) {
		s.call(http.MethodPost, s.member(i)+"/v3/kv/range",
			map[string][]byte{"key": []byte(objects), "range_end": []byte(etcd.GetPrefixRangeEnd(objects))})
	}),
	calls("scrape the metrics", 100, 1, func(s *store, i int) { s.call(http.MethodGet, s.member(i)+"/metrics", nil) }),
	calls("hashkv", 3, 1, func(s *store, i int) { got(s.HashKV(s.ctx, s.member(i), 0)) }),
	{"snapshot save", func(s *store) func() {
		s.put("/unsaved", smallBytes)
		return func() { drain(got(s.SnapshotWithVersion(s.ctx)).Snapshot) }
	}},
}

func calls(name string, count, inFlight int, call func(s *store, i int)) feature {
	return feature{name, func(s *store) func() {
		return func() { repeat(count, inFlight, func(i int) { call(s, i) }) }
	}}
}

func puts(name string, count, inFlight, size int) feature {
	return feature{name, func(s *store) func() {
		prefix, value := fmt.Sprintf("/put/%d/", size), noise(size)
		return func() {
			repeat(count, inFlight, func(i int) { got(s.Put(s.ctx, numbered(prefix, i%20), value)) })
		}
	}}
}

func gets(name string, count, inFlight, size int) feature {
	return feature{name, func(s *store) func() {
		s.put("/get", size)
		return func() {
			repeat(count, inFlight, func(int) { expect("the size of the value", len(s.get("/get").Kvs[0].Value), size) })
		}
	}}
}

func list(name string, count int, prefix string, keys int, options ...etcd.OpOption) feature {
	options = append(options, etcd.WithPrefix())
	return calls(name, count, 1, func(s *store, _ int) {
		expect("the number of keys", len(s.get(prefix, options...).Kvs), keys)
	})
}

func listPast(s *store) func() {
	const prefix, count = "/past/", 10_000
	s.write(prefix, count, smallBytes)
	then := s.get(prefix).Header.Revision
	s.write(prefix, count, smallBytes)
	return list("", 6, prefix, count, etcd.WithRev(then)).prepare(s)
}

func deleteSingleKeys(s *store) func() {
	const prefix, count = "/single/", 3_000
	s.write(prefix, count, 1_000)
	return func() {
		repeat(count, 32, func(i int) {
			expect("the number of previous values", len(got(s.Delete(s.ctx, numbered(prefix, i), etcd.WithPrevKV())).PrevKvs), 1)
		})
	}
}

func deleteRange(s *store) func() {
	const prefix, count = "/range/", 50_000
	s.write(prefix, count, smallBytes)
	return func() {
		expect("the number of deleted keys", got(s.Delete(s.ctx, prefix, etcd.WithPrefix())).Deleted, count)
	}
}

func readInTransaction(s *store, batch int) {
	var reads []etcd.Op
	for i := range 100 {
		reads = append(reads, etcd.OpGet(numbered(smallKeys, batch*1_000+i)))
	}
	expect("the number of results", len(got(s.Txn(s.ctx).Then(reads...).Commit()).Responses), len(reads))
}

func compareRange(s *store, _ int) {
	allExist := etcd.Compare(etcd.CreateRevision(objects), ">", 0).WithPrefix()
	expect("the number of results", len(got(s.Txn(s.ctx).If(allExist).Then(etcd.OpPut("/all-exist", "")).Commit()).Responses), 1)
}

func leaseWithKeys(s *store, prefix string, count int) etcd.LeaseID {
	lease := got(s.Grant(s.ctx, 3_600)).ID
	s.write(prefix, count, smallBytes, etcd.WithLease(lease))
	return lease
}

func timeToLive(s *store) func() {
	const count = 100
	lease := leaseWithKeys(s, "/leased/", count)
	return func() {
		repeat(2_000, 16, func(int) {
			expect("the number of keys", len(got(s.TimeToLive(s.ctx, lease, etcd.WithAttachedKeys())).Keys), count)
		})
	}
}

func takeLock(s *store, _ int) {
	session := got(concurrency.NewSession(s.Client))
	lock := concurrency.NewMutex(session, "/lock")
	for range 15 {
		check(lock.Lock(s.ctx))
		check(lock.Unlock(s.ctx))
	}
	check(session.Close())
}

func eventAtEachMember(s *store) func() {
	var watches []etcd.WatchChan
	for _, member := range s.Endpoints() {
		watches = append(watches, s.watch(s.connect(member), "/news"))
	}
	return func() {
		for range 300 {
			s.put("/news", smallBytes)
			for _, watch := range watches {
				await(watch, 1)
			}
		}
	}
}

func catchUp(s *store) func() {
	const prefix, count = "/missed/", 30_000
	next := s.get(prefix).Header.Revision + 1
	s.write(prefix, count, smallBytes)
	return func() { await(s.Watch(s.ctx, prefix, etcd.WithPrefix(), etcd.WithRev(next)), count) }
}

func fanOut(name string, watchCount, events, size int, options ...etcd.OpOption) feature {
	return feature{name, func(s *store) func() {
		key := fmt.Sprintf("/watched/%d", size)
		watches := make([]etcd.WatchChan, watchCount)
		for i := range watches {
			watches[i] = s.watch(s.Client, key, options...)
		}
		return func() {
			repeat(events, 1, func(int) { s.put(key, size) })
			repeat(watchCount, 16, func(i int) { await(watches[i], events) })
		}
	}}
}
