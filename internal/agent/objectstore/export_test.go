package objectstore

import (
	"context"
	"errors"
	"net/url"
	"os"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/storetest"
)

// TestMain sets what parallel tests cannot set for themselves: the S3 credentials, and shorter retries.
func TestMain(m *testing.M) {
	if err := errors.Join(os.Setenv("AWS_ACCESS_KEY_ID", storetest.AccessKey), os.Setenv("AWS_SECRET_ACCESS_KEY", storetest.SecretKey)); err != nil {
		panic(err)
	}
	limits.firstPause /= 100
	limits.longestPause /= 100
	limits.persistence /= 100
	limits.cleanup /= 10
	m.Run()
}

// Impatient gives up stalled requests a hundred times sooner. A test that calls it must not be parallel.
func Impatient(t testing.TB) {
	t.Helper()
	stall, assembly := limits.stall, limits.assembly
	t.Cleanup(func() { limits.stall, limits.assembly = stall, assembly })
	limits.stall, limits.assembly = stall/100, assembly/100
}

// GoogleTokens has tokens for Google exchanged by a server of a test.
func GoogleTokens(t testing.TB, server string) {
	t.Helper()
	before := googleTokens
	t.Cleanup(func() { googleTokens = before })
	googleTokens = server
}

// Address is where an object would be asked for. Nobody is.
func (s *S3) Address(ctx context.Context, name string) (*url.URL, error) {
	if s.options.Region == "" {
		return nil, errors.New("without a region the server would be asked for it")
	}
	return s.core.PresignedGetObject(ctx, s.options.Bucket, s.key(name), time.Hour, nil)
}

// WithoutPauses retries a request as few times as possible, and at once. A test that calls it must not be parallel.
func WithoutPauses(t testing.TB) {
	t.Helper()
	before := limits
	t.Cleanup(func() { limits = before })
	limits.firstPause = 2 * time.Nanosecond
	limits.persistence = 0
	limits.cleanup = 10 * time.Second
}

// productionLimits is initialized before TestMain shortens the limits.
var productionLimits = limits

// WithProductionLimits retries for as long as an agent does. A test that calls it must not be parallel.
func WithProductionLimits(t testing.TB) {
	t.Helper()
	before := limits
	t.Cleanup(func() { limits = before })
	limits = productionLimits
}
