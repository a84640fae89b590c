package objectstore

import (
	"io"
	"sync/atomic"

	"golang.org/x/sync/errgroup"
)

const (
	// smallestPart is the smallest that S3 allows, but for the last (https://docs.aws.amazon.com/AmazonS3/latest/userguide/qfacts.html).
	smallestPart = 5 << 20
	// atOnce is how many parts are sent at the same time: one connection alone seldom uses what the network has. Each is held in memory, and one more.
	atOnce = 2
)

// part is a piece of what is to be stored. Only the last may be smaller than others, and empty.
type part struct {
	// number begins with 1.
	number  int
	content []byte
	last    bool
}

// inParts has content sent in parts: so many at once, while the next one is read. It returns how many of them have something. After a failure it
// waits for those that are on their way: a part that arrives after its upload was given up stays in the store.
func inParts(from io.Reader, size, atOnce int, send func(part) error) (count int, err error) {
	var sending errgroup.Group
	var failed atomic.Bool
	sending.SetLimit(atOnce)
	free := make(chan []byte, atOnce+1)
	for range atOnce + 1 {
		free <- nil
	}
	for number := 1; ; number++ {
		buffer := <-free
		if buffer == nil {
			buffer = make([]byte, size)
		}
		length, err := fill(from, buffer)
		last := err == io.EOF //nolint:errorlint // Only the bare value is the end.
		if err != nil && !last {
			_ = sending.Wait() // What they come to is of no use any more.
			return 0, err
		}
		if length > 0 {
			count++
		}
		sending.Go(func() error {
			defer func() { free <- buffer }()
			if failed.Load() {
				return nil
			}
			err := send(part{number, buffer[:length], last})
			if err != nil {
				failed.Store(true)
			}
			return err
		})
		if last || failed.Load() {
			return count, sending.Wait()
		}
	}
}

// partSize is how large parts have to be for all of the content to fit into so many. Content that may not fit into that number of the smallest says
// its size.
func (c *content) partSize(most int64) int {
	const unit = 1 << 20
	sized, ok := c.from.(interface{ Size() int64 })
	if !ok {
		return smallestPart
	}
	needed := (sized.Size() + most - 1) / most
	return int(max(smallestPart, (needed+unit-1)/unit*unit))
}
