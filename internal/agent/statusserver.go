package agent

import (
	"cmp"
	"context"
	"fmt"
	"log"
	"net"
	"net/http"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// statusServer serves the readiness and the metrics of an agent that runs until it is told to end. S is the agent's status.
type statusServer[S any] struct {
	status  func() S
	prefix  string
	labels  prometheus.Labels
	metrics *prometheus.Registry
	errors  prometheus.Counter
	// answers are to what else may be asked, by path.
	answers map[string]http.HandlerFunc
	// problem is the error of the last look; nil if there was none.
	problem error
}

// newStatusServer has the metrics that all have. Their names begin with a prefix, and what is counted is called who.
func newStatusServer[S any](t task.Task, prefix, who string, status func() S) *statusServer[S] {
	s := &statusServer[S]{
		status: status, prefix: prefix, metrics: prometheus.NewRegistry(),
		labels: prometheus.Labels{"namespace": t.Cluster.Namespace, "cluster": t.Cluster.Name},
	}
	s.errors = s.counted("errors_total", "Errors that interrupted "+who+"; see its log for details.")
	return s
}

func (s *statusServer[S]) options(name, help string) prometheus.Opts {
	return prometheus.Opts{Name: s.prefix + name, Help: help, ConstLabels: s.labels}
}

func (s *statusServer[S]) gauge(name, help string, value func(S) float64) {
	s.metrics.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts(s.options(name, help)), func() float64 { return value(s.status()) }))
}

func (s *statusServer[S]) counter(name, help string, value func(S) float64) {
	s.metrics.MustRegister(prometheus.NewCounterFunc(prometheus.CounterOpts(s.options(name, help)), func() float64 { return value(s.status()) }))
}

func (s *statusServer[S]) counted(name, help string) prometheus.Counter {
	c := prometheus.NewCounter(prometheus.CounterOpts(s.options(name, help)))
	s.metrics.MustRegister(c)
	return c
}

// lagMetrics has the metrics of how far it is behind. Current is the moment before which all is done; zero before that is known.
func (s *statusServer[S]) lagMetrics(current func(S) time.Time, timestampHelp, lagHelp string) {
	began := time.Now()
	s.gauge("current_timestamp_seconds", timestampHelp, func(status S) float64 {
		if current(status).IsZero() {
			return 0
		}
		return float64(current(status).UnixMilli()) / 1000
	})
	s.gauge("lag_seconds", lagHelp, func(status S) float64 {
		if current(status).IsZero() {
			return time.Since(began).Seconds()
		}
		return time.Since(current(status)).Seconds()
	})
}

// setProblem logs what keeps the agent from its work, and counts when that begins. One goroutine calls it at each look.
func (s *statusServer[S]) setProblem(now error) {
	before := s.problem
	s.problem = now
	switch {
	case now != nil && before == nil:
		s.countError(now)
	case now == nil && before != nil:
		log.Print("etcd-agent: recovered")
	case now != nil && now.Error() != before.Error():
		log.Print("etcd-agent: ", now)
	}
}

// countError tells and counts an error.
func (s *statusServer[S]) countError(err error) {
	s.errors.Inc()
	log.Print("etcd-agent: ", err)
}

// serve answers requests until it is stopped. Ready is why it does not keep up, if it does not.
func (s *statusServer[S]) serve(ctx context.Context, address string, ready func(time.Time) error) (stop func(), err error) {
	mux := http.NewServeMux()
	mux.HandleFunc("/healthz", func(w http.ResponseWriter, _ *http.Request) { _, _ = fmt.Fprintln(w, "ok") })
	mux.HandleFunc("/readyz", func(w http.ResponseWriter, _ *http.Request) {
		if err := ready(time.Now()); err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
			return
		}
		_, _ = fmt.Fprintln(w, "ok")
	})
	mux.Handle("/metrics", promhttp.HandlerFor(s.metrics, promhttp.HandlerOpts{}))
	for path, answer := range s.answers {
		mux.Handle(path, answer)
	}
	if stop, err = listen(ctx, address, mux); err != nil {
		return nil, fmt.Errorf("serving metrics: %w", err)
	}
	return stop, nil
}

// listen answers requests until it is stopped; in a pod at [task.Port].
func listen(ctx context.Context, address string, handler http.Handler) (stop func(), err error) {
	address = cmp.Or(address, fmt.Sprintf(":%d", task.Port))
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", address)
	if err != nil {
		return nil, fmt.Errorf("listening at %s: %w", address, err)
	}
	server := &http.Server{Handler: handler, ReadHeaderTimeout: 5 * time.Second, IdleTimeout: time.Minute}
	var serving sync.WaitGroup
	serving.Go(func() { _ = server.Serve(listener) })
	return func() {
		ending, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Second)
		defer cancel()
		_ = server.Shutdown(ending)
		_ = server.Close()
		serving.Wait()
	}, nil
}
