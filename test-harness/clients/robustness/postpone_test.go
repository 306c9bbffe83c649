package main

import (
	"testing"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/require"
	"go.etcd.io/etcd/tests/v3/robustness/model"
	"go.etcd.io/etcd/tests/v3/robustness/report"
)

func TestAFailedWriteStartsAfterThePutsThatPrecedeItInTheLog(t *testing.T) {
	put := func(value string) model.EtcdRequest {
		operation := model.EtcdOperation{Type: model.PutOperation, Put: model.PutOptions{Key: "k", Value: model.ToValueOrHash(value)}}
		return model.EtcdRequest{Type: model.Txn, Txn: &model.TxnRequest{OperationsOnSuccess: []model.EtcdOperation{operation}}}
	}
	revoke := func(lease int64) model.EtcdRequest {
		return model.EtcdRequest{Type: model.LeaseRevoke, LeaseRevoke: &model.LeaseRevokeRequest{LeaseID: lease}}
	}
	answered, failed := model.MaybeEtcdResponse{}, model.MaybeEtcdResponse{Error: "timeout"}
	operations := []porcupine.Operation{
		{Input: put("a"), Output: answered, Call: 10, Return: 15},
		{Input: put("b"), Output: answered, Call: 20, Return: 25},
		{Input: put("c"), Output: answered, Call: 30, Return: 35},
		{Input: revoke(1), Output: failed, Call: 1, Return: 2},
		{Input: revoke(1), Output: failed, Call: 26, Return: 27}, // Too late for the first entry.
		{Input: revoke(2), Output: failed, Call: 1, Return: 2},   // Not in the log.
		{Input: revoke(3), Output: answered, Call: 1, Return: 2},
		{Input: put("late"), Output: failed, Call: 1, Return: 2},
	}
	log := []model.EtcdRequest{put("a"), revoke(1), put("b"), revoke(1), revoke(3), put("late"), put("c")}

	postponeFailedWrites([]report.ClientReport{{KeyValue: operations}}, log)

	var calls []int64
	for _, operation := range operations {
		require.Greater(t, operation.Return, operation.Call)
		calls = append(calls, operation.Call)
	}
	require.Equal(t, []int64{10, 20, 30, 11, 26, 31, 1, 23}, calls)
}
