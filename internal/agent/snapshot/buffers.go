package snapshot

import (
	"google.golang.org/grpc/experimental"
	"google.golang.org/grpc/mem"
)

// gRPC keeps buffers of 32 KiB and of 1 MiB ready. For each answer between the two, as a watch of large values has them, it would clear and fill 1 MiB.
func init() {
	pool, err := mem.NewBinaryTieredBufferPool(8, 12, 14, 15, 16, 20)
	if err != nil {
		panic(err) // Only exponents in the wrong order are refused.
	}
	experimental.SetDefaultBufferPool(pool)
}
