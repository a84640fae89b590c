//go:build integration

package validation

import "fmt"

// maintained is a cluster with maintenance of its databases.
func maintained(maintenance string) string { return fmt.Sprintf("maintenance: {%s}", maintenance) }

// windowed is one that is defragmented in a window.
func windowed(window string) string {
	return maintained(fmt.Sprintf("defragmentation: {window: {%s}}", window))
}

var maintenanceRefusals = []refusal{
	{name: "compaction of another kind", spec: maintained("compaction: {mode: Revision}"), want: []string{"spec.maintenance.compaction.mode", "Revision", "Periodic", "Disabled"}},
	{name: "history of minutes", spec: maintained("compaction: {retention: 9m}"), want: []string{"spec.maintenance.compaction.retention", "9m"}},
	{name: "history of seconds", spec: maintained("compaction: {retention: 3600s}"), want: []string{"spec.maintenance.compaction.retention", "3600s"}},
	{name: "no history", spec: maintained("compaction: {retention: 0h}"), want: []string{"spec.maintenance.compaction.retention", "0h"}},
	{name: "history by revisions", spec: maintained("compaction: {retention: '1000'}"), want: []string{"spec.maintenance.compaction.retention", "1000"}},
	{name: "history by a number", spec: maintained("compaction: {retention: 60}"), want: []string{"spec.maintenance.compaction.retention", "string"}},
	{name: "defragmented for little", spec: maintained("defragmentation: {freePercent: 9}"), want: []string{"spec.maintenance.defragmentation.freePercent", "10"}},
	{name: "defragmented for all", spec: maintained("defragmentation: {freePercent: 91}"), want: []string{"spec.maintenance.defragmentation.freePercent", "90"}},
	{name: "a maintenance window in words", spec: maintained("window: {schedule: weekends}"), want: []string{"spec.maintenance.window.schedule", "weekends"}},
	{name: "a short maintenance window", spec: maintained("window: {schedule: '@daily', duration: 5m}"), want: []string{"spec.maintenance.window.duration", "5m"}},
	{name: "an unknown drain policy", spec: maintained("onNodeDrain: Move"), want: []string{"spec.maintenance.onNodeDrain", "Evict", "Replace"}},
	{name: "a window at no time", spec: windowed(""), want: []string{"spec.maintenance.defragmentation.window.schedule", "Required"}},
	{name: "a window in words", spec: windowed("schedule: at night"), want: []string{"spec.maintenance.defragmentation.window.schedule", "at night"}},
	{name: "a window of minutes", spec: windowed("schedule: '@daily', duration: 5m"), want: []string{"spec.maintenance.defragmentation.window.duration", "5m"}},
	{name: "a window in a zone that leaves", spec: windowed("schedule: '@daily', timeZone: ../../etc/passwd"), want: []string{"spec.maintenance.defragmentation.window.timeZone", "../../etc/passwd"}},
}
