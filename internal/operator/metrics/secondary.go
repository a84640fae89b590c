package metrics

import "time"

var secondaryComplete = newGauges("etcd_operator_secondary_store_complete_timestamp_seconds",
	"Time before which everything is copied to a cluster's secondary store. Until the first copy is complete, the time at which it started.")

func init() { register([]*series{secondaryComplete}) }

// Secondary publishes the progress of a cluster's secondary store. The zero time removes the series.
func Secondary(namespace, cluster string, complete time.Time) {
	secondaryComplete.setIf(!complete.IsZero(), namespace, cluster, func() float64 { return float64(complete.Unix()) })
}
