package observe_test

import (
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

func TestInitialCheck_IsOffOnlyInLargeClustersThatAreCompared(t *testing.T) {
	type config = map[string]v1alpha1.ConfigValue
	const small, large, periodic = v1alpha1.SizeClassSmall, v1alpha1.SizeClassLarge, v1alpha1.CompactionPeriodic
	status := func(class v1alpha1.SizeClass, mode v1alpha1.CompactionMode) v1alpha1.MaintenanceStatus {
		return v1alpha1.MaintenanceStatus{SizeClass: class, Compaction: mode}
	}
	grown := sized{quota: 4179, database: 129, status: status(small, periodic)}
	uncompacted := sized{quota: 4179, database: 2000, status: status(small, v1alpha1.CompactionDisabled)}
	idle := v1alpha1.MaintenanceStatus{SizeClass: large, Compaction: periodic, CompactedRevision: 7, NextRevision: 7}
	written := idle
	written.NextRevision++
	for name, test := range map[string]struct {
		sized
		version string
		config  config
		class   v1alpha1.SizeClass
		off     bool
	}{
		"at the limit":             {sized: sized{quota: 4179, database: 128, status: status(small, periodic)}, class: small},
		"above it":                 {sized: grown, class: large, off: true},
		"3.5":                      {sized: grown, version: "3.5.37", class: large, off: true},
		"3.7":                      {sized: grown, version: "3.7.5", class: large, off: true},
		"defragmented":             {sized: sized{quota: 4179, database: 10, status: status(large, periodic)}, class: small},
		"size unknown":             {sized: sized{quota: 4179, status: status(large, periodic)}, class: large, off: true},
		"large backup":             {sized: sized{quota: 4179, restored: 2000, status: status(small, periodic)}, class: large, off: true},
		"older cluster":            {sized: sized{quota: 4179, database: 2000, status: status("", periodic)}, class: large, off: true},
		"gate off in the spec":     {sized: sized{quota: 4179}, config: config{"feature-gates": "InitialCorruptCheck=false"}, class: small, off: true},
		"older PVC":                {sized: sized{record: `{"nextOrdinal":1,"compaction":"Periodic"}`}, class: small},
		"large PVC appears late":   {sized: sized{record: `{"nextOrdinal":1,"sizeClass":"Large"}`, status: status(small, periodic)}, class: large, off: true},
		"the largest is down":      {sized: sized{quota: 4179, database: 100, unreachable: 129, status: status(large, periodic)}, class: large, off: true},
		"large PVC":                {sized: sized{record: `{"nextOrdinal":1,"compaction":"Periodic","sizeClass":"Large"}`}, class: large, off: true},
		"no compaction":            {sized: uncompacted, class: large},
		"etcd compacts":            {sized: uncompacted, config: config{"auto-compaction-retention": "1h"}, class: large, off: true},
		"nothing left to compact":  {sized: sized{quota: 4179, database: 2000, status: idle}, class: large},
		"idle and stopped":         {sized: sized{quota: 4179, status: idle}, class: large},
		"written again":            {sized: sized{quota: 4179, status: written}, class: large, off: true},
		"compactions not compared": {sized: grown, config: config{"feature-gates": "CompactHashCheck=false"}, class: large},
		"not compared in 3.5":      {sized: grown, version: "3.5.37", config: config{"experimental-compact-hash-check-enabled": "false"}, class: large},
		"gate in the spec":         {sized: grown, config: config{"feature-gates": "InitialCorruptCheck=true"}, class: large},
		"all alpha gates":          {sized: grown, config: config{"feature-gates": "AllAlpha=true"}, class: large},
		"flag in the spec":         {sized: grown, config: config{"experimental-initial-corrupt-check": "true"}, class: large},
		"flag in the spec in 3.5":  {sized: grown, version: "3.5.37", config: config{"experimental-initial-corrupt-check": "true"}, class: large},
	} {
		test.volume = "10Gi"
		s := test.situation(t)
		if s.Cluster.Spec.Config = test.config; test.version != "" {
			s.Cluster.Spec.Version = test.version
		}
		for i := range s.Etcd.Answer.Statuses {
			s.Etcd.Answer.Statuses[i].Version = s.Cluster.Spec.Version
		}
		observed := s.Observe(t)
		class, off := decision.Decide(observed.Observation).Report.History().SizeClass, observed.Desired.Settings().InitialCheckOff()
		if class != test.class || off != test.off {
			t.Errorf("%s: the class is %q and the check is off: %t, want %q and %t", name, class, off, test.class, test.off)
		}
	}
}

func TestSizeClass_IsSetForANewCluster(t *testing.T) {
	if class := readertest.NewSituation().Observe(t).Cluster.Spec.SizeClass; class != v1alpha1.SizeClassSmall {
		t.Errorf("the class is %q", class)
	}
}
