package main

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.etcd.io/etcd/tests/v3/robustness/validate"
	"go.uber.org/zap"
)

func TestValidationsWithoutPersistedRequestsAreReportedAsSkipped(t *testing.T) {
	results := validate.ValidateAndReturnVisualize(zap.NewNop(), validate.Config{}, nil, nil, time.Minute)

	require.NoError(t, results.Error(), "etcd itself accepts such a run")
	require.Equal(t, result{Status: "Success"}, resultOf(results.Linearization.Result))
	require.Equal(t, result{Status: "Skipped"}, resultOf(results.Watch))
	require.Equal(t, result{Status: "Skipped"}, resultOf(results.Serializable))
}
