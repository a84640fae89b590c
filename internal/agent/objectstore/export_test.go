package objectstore

import (
	"context"
	"errors"
	"net/url"
	"testing"
	"time"
)

// Hurry has requests made again a hundred times sooner for a test, and given up sooner.
func Hurry(t testing.TB) {
	t.Helper()
	shorten(t, &limits.firstPause, &limits.longestPause, &limits.persistence, &limits.cleanup)
}

// Impatient has requests given up a hundred times sooner on which nothing moves.
func Impatient(t testing.TB) {
	t.Helper()
	shorten(t, &limits.stall, &limits.assembly)
}

func shorten(t testing.TB, all ...*time.Duration) {
	t.Helper()
	for _, limit := range all {
		before := *limit
		t.Cleanup(func() { *limit = before })
		*limit /= 100
	}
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
