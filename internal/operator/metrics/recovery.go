package metrics

var earlierData = newGauges("etcd_operator_cluster_earlier_data",
	"Earlier clusters with this name whose data in the store is neither continued nor dismissed. Absent if there are none.")

func init() { register([]*series{earlierData}) }

// EarlierData publishes the length of status.recovery.earlier.
func EarlierData(namespace, cluster string, count int) {
	earlierData.setIf(count > 0, namespace, cluster, func() float64 { return float64(count) })
}
