package upgrade

// difference allows the facts that match a path to differ from some releases.
type difference struct {
	releases, path string
	applies        func(change) bool
	reason         string
}

// differences lists every intended difference from a release. Each needs a row in the upgrade notes if users have to act.
var differences = []difference{}
