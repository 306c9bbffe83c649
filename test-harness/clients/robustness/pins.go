//go:build pins

// These imports keep the dependencies of etcd's tests/common in go.mod, for make test-etcd-common.
package main

import (
	_ "go.etcd.io/etcd/tests/v3/common"
	_ "go.etcd.io/etcd/tests/v3/framework"
)
