package core

// expandVolumes lets volumes grow in place. No pod restarts by that: the volume's driver, and the kubelet, enlarge the file
// system under the running member (https://kubernetes.io/docs/concepts/storage/persistent-volumes/#expanding-persistent-volumes-claims).
// For drivers that cannot do that, see expansion.go.
func (v *view) expandVolumes() []Action {
	var actions []Action
	for _, m := range v.members {
		var growing []Volume
		for _, volume := range m.Volumes {
			if volume.shouldGrow() && v.ours(volume) {
				growing = append(growing, volume)
			}
		}
		if len(growing) > 0 {
			actions = append(actions, ExpandVolumes{Member: m.Name, Volumes: growing})
		}
	}
	return actions
}

// shouldGrow is whether a volume is to grow in place, even if its member is to be exchanged for another reason: that waits until all serve, and one
// whose disk is full does not.
func (v Volume) shouldGrow() bool {
	return v.Bound && !v.Deleting && v.Expandable && v.Size < v.WantedSize
}
