package writeback

import (
	"context"
	"errors"
	"fmt"

	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
)

// A read-only transaction has at most this many keys, and ends once their names have this many bytes.
const metadataKeys, metadataBytes = 64, 128 << 10

// ReadMetadata visits the current state of each step's key, without its value, and the revision of that state.
// Each key is a read of its own in a transaction, so etcd holds one value at a time. For a range, it would load all
// values before it drops them.
func ReadMetadata(
	ctx context.Context, etcd *clientv3.Client, steps []Step, visit func(i int, current []*mvccpb.KeyValue, revision int64),
) error {
	for first, limit := 0, metadataKeys; first < len(steps); {
		var reads []clientv3.Op
		for i, size := first, 0; i < min(first+limit, len(steps)) && size < metadataBytes; i++ {
			reads, size = append(reads, clientv3.OpGet(string(steps[i].Key), clientv3.WithKeysOnly())), size+len(steps[i].Key)
		}
		limited, cancel := context.WithTimeout(ctx, past.RequestTimeout)
		response, err := etcd.Txn(limited).Then(reads...).Commit()
		cancel()
		if errors.Is(err, rpctypes.ErrTooManyOps) && limit > 1 { // The member has a low --max-txn-ops.
			limit /= 2
			continue
		} else if err != nil {
			return fmt.Errorf("reading from the cluster: %w", err)
		}
		for n, read := range response.Responses {
			visit(first+n, read.GetResponseRange().Kvs, response.Header.Revision)
		}
		first += len(reads)
	}
	return nil
}
