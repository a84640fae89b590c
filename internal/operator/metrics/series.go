package metrics

import (
	"slices"
	"strings"
	"sync"
	"unique"

	"github.com/prometheus/client_golang/prometheus"
	dto "github.com/prometheus/client_model/go"
)

// series are the values of a metric of clusters. Prometheus' own vectors hold 600 bytes for each, and a thousand clusters have 60,000. These hold 16, and the rest is
// made when somebody asks.
type series struct {
	description *prometheus.Desc
	kind        prometheus.ValueType
	// names are those of all labels, and order is in which order they are told: by their names.
	names    []string
	order    []int
	mutex    sync.Mutex
	clusters map[owner][]value
}

// owner is a cluster.
type owner struct{ namespace, name string }

// value is one of them. It has the labels that come after those of the cluster: two at most.
type value struct {
	labels unique.Handle[[2]string]
	number float64
}

func newGauges(name, help string, labels ...string) *series {
	return newSeries(prometheus.GaugeValue, name, help, labels)
}

func newCounters(name, help string, labels ...string) *series {
	return newSeries(prometheus.CounterValue, name, help, labels)
}

func newSeries(kind prometheus.ValueType, name, help string, labels []string) *series {
	names := append([]string{"namespace", "cluster"}, labels...)
	s := &series{description: prometheus.NewDesc(name, help, names, nil), kind: kind, names: names, clusters: map[owner][]value{}}
	for i := range names {
		s.order = append(s.order, i)
	}
	slices.SortFunc(s.order, func(a, b int) int { return strings.Compare(names[a], names[b]) })
	return s
}

func valueOf(number float64, labels ...string) value {
	var all [2]string
	copy(all[:], labels)
	return value{unique.Make(all), number}
}

// set replaces all values of a cluster, so that no scrape sees a gap. Without any the cluster is forgotten.
func (s *series) set(namespace, cluster string, values ...value) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if len(values) == 0 {
		delete(s.clusters, owner{namespace, cluster})
		return
	}
	s.clusters[owner{namespace, cluster}] = slices.Clone(values)
}

// setIf sets the only value of a cluster if it is known, and forgets it otherwise.
func (s *series) setIf(known bool, namespace, cluster string, number func() float64) {
	if known {
		s.set(namespace, cluster, valueOf(number()))
	} else {
		s.set(namespace, cluster)
	}
}

// add adds to the value with some labels, which is there from then on.
func (s *series) add(namespace, cluster string, number float64, labels ...string) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	of, more := owner{namespace, cluster}, valueOf(number, labels...)
	if i := slices.IndexFunc(s.clusters[of], func(v value) bool { return v.labels == more.labels }); i >= 0 {
		s.clusters[of][i].number += number
		return
	}
	s.clusters[of] = append(s.clusters[of], more)
}

// Describe implements prometheus.Collector.
func (s *series) Describe(all chan<- *prometheus.Desc) { all <- s.description }

// Collect implements prometheus.Collector. What the values of a cluster have in common is made once.
func (s *series) Collect(all chan<- prometheus.Metric) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	shared := map[unique.Handle[[2]string]][2]*dto.LabelPair{}
	for of, values := range s.clusters {
		told, labels := make([]sample, len(values)), make([]*dto.LabelPair, 0, len(values)*len(s.names))
		pairs := []*dto.LabelPair{s.pair(0, of.namespace), s.pair(1, of.name), nil, nil}
		for i, v := range values {
			own, known := shared[v.labels]
			if !known {
				for l := range s.names[2:] {
					own[l] = s.pair(2+l, v.labels.Value()[l])
				}
				shared[v.labels] = own
			}
			copy(pairs[2:], own[:])
			for _, l := range s.order {
				labels = append(labels, pairs[l])
			}
			told[i] = sample{s, labels[len(labels)-len(s.names):], v.number}
			all <- &told[i]
		}
	}
}

func (s *series) pair(label int, value string) *dto.LabelPair {
	return &dto.LabelPair{Name: &s.names[label], Value: &value}
}

// sample is a value as it is told.
type sample struct {
	of     *series
	labels []*dto.LabelPair
	number float64
}

// Desc implements prometheus.Metric.
func (s *sample) Desc() *prometheus.Desc { return s.of.description }

// Write implements prometheus.Metric.
func (s *sample) Write(to *dto.Metric) error {
	to.Label = s.labels
	if s.of.kind == prometheus.CounterValue {
		to.Counter = &dto.Counter{Value: &s.number}
	} else {
		to.Gauge = &dto.Gauge{Value: &s.number}
	}
	return nil
}
