package main

import (
	"fmt"
	"math"
	"slices"

	"go.etcd.io/etcd/tests/v3/robustness/model"
	"go.etcd.io/etcd/tests/v3/robustness/report"
)

// postponeFailedWrites moves the start of failed writes to the earliest time that the log allows.
//
// etcd's validation uses the log only to bound the end of a failed write. If a paused member
// executes several such writes seconds after their calls, the search tries each order and each time
// in between, which can take many minutes.
//
// A later start only takes choices away from the search. It cannot make an illegal history legal.
func postponeFailedWrites(histories []report.ClientReport, persisted []model.EtcdRequest) {
	notBefore, notAfter := commitTimes(histories, persisted)
	positions := map[string][]int{}
	for position, request := range persisted {
		if name, named := nameOf(request); named {
			positions[name] = append(positions[name], position)
		}
	}
	for _, history := range histories {
		for i := range history.KeyValue {
			operation := &history.KeyValue[i]
			name, named := nameOf(operation.Input.(model.EtcdRequest))
			if !named || operation.Output.(model.MaybeEtcdResponse).Error == "" {
				continue
			}
			earliest := notBefore[len(persisted)] // For a write that is not in the log.
			if first := slices.IndexFunc(positions[name], func(p int) bool { return notAfter[p] >= operation.Call }); first >= 0 {
				earliest = notBefore[positions[name][first]]
			}
			operation.Call = max(operation.Call, earliest)
			operation.Return = max(operation.Return, operation.Call+1)
		}
	}
}

// commitTimes bounds the time at which each position of the log took effect: after the calls of the
// puts before it, and before the acknowledgements of the puts after it. The lower bounds rise
// strictly, so that the search tries the order of the log first.
func commitTimes(histories []report.ClientReport, persisted []model.EtcdRequest) (notBefore, notAfter []int64) {
	type span struct{ call, response int64 }
	sent := map[model.PutOptions]span{}
	for _, history := range histories {
		for _, operation := range history.KeyValue {
			put, found := uniquePut(operation.Input.(model.EtcdRequest))
			if found && operation.Output.(model.MaybeEtcdResponse).Error == "" {
				sent[put] = span{operation.Call, operation.Return}
			} else if found {
				sent[put] = span{operation.Call, math.MaxInt64}
			}
		}
	}
	notBefore, notAfter = make([]int64, len(persisted)+1), make([]int64, len(persisted)+1)
	spans := make([]span, len(persisted))
	for position, request := range persisted {
		spans[position] = span{0, math.MaxInt64}
		if put, found := uniquePut(request); found {
			if known, found := sent[put]; found {
				spans[position] = known
			}
		}
		notBefore[position+1] = max(notBefore[position], spans[position].call) + 1
	}
	notAfter[len(persisted)] = math.MaxInt64
	for position := len(persisted) - 1; position >= 0; position-- {
		notAfter[position] = min(notAfter[position+1], spans[position].response)
	}
	return notBefore, notAfter
}

// uniquePut returns a put that identifies a request. The traffic gives each put its own value,
// except in the transaction that announces a compaction of Kubernetes, which has a key of its own.
func uniquePut(request model.EtcdRequest) (model.PutOptions, bool) {
	if request.Type == model.Txn {
		for _, operation := range request.Txn.AllOperations() {
			if operation.Type == model.PutOperation && operation.Put.Key != "compact_rev_key" {
				return operation.Put, true
			}
		}
	}
	return model.PutOptions{}, false
}

// nameOf names a write. Several requests that put no value can have the same name.
func nameOf(request model.EtcdRequest) (string, bool) {
	if put, found := uniquePut(request); found {
		return fmt.Sprint("put ", put), true
	}
	switch request.Type {
	case model.LeaseGrant:
		return fmt.Sprint("grant ", request.LeaseGrant.LeaseID), true
	case model.LeaseRevoke:
		return fmt.Sprint("revoke ", request.LeaseRevoke.LeaseID), true
	case model.Compact:
		return fmt.Sprint("compact ", request.Compact.Revision), true
	case model.Txn:
		if writes := request.Txn.OperationsOnSuccess; len(writes) == 1 && writes[0].Type == model.DeleteOperation {
			return "delete " + writes[0].Delete.Key, true
		}
	}
	return "", false
}
