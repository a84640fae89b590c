// Package advisory knows the data and security faults of etcd versions.
package advisory

import (
	_ "embed"
	"fmt"
	"strings"

	"github.com/Masterminds/semver/v3"
	"sigs.k8s.io/yaml"
)

//go:embed advisories.yaml
var source []byte

type list struct {
	Latest []*semver.Version `json:"latest"`
	Faults []struct {
		Text    string            `json:"text"`
		FixedIn []*semver.Version `json:"fixedIn"`
	} `json:"faults"`
}

var known = func() (l list) {
	if err := yaml.UnmarshalStrict(source, &l); err != nil {
		panic(err) // The file is compiled in.
	}
	return l
}()

// Latest returns the newest known patch of each minor version.
func Latest() (patches []string) {
	for _, patch := range known.Latest {
		patches = append(patches, patch.String())
	}
	return patches
}

// Faults returns the known faults of a version, the most serious first, and the patch to use instead.
func Faults(version string) (faults []string, use string) {
	for _, fault := range known.Faults {
		if laterPatch(fault.FixedIn, version) != "" {
			faults = append(faults, fault.Text)
		}
	}
	if len(faults) == 0 {
		return nil, ""
	}
	return faults, laterPatch(known.Latest, version)
}

// Warning describes the known faults of a version. It is empty if there are none.
func Warning(version string) string {
	faults, use := Faults(version)
	if len(faults) == 0 {
		return ""
	}
	return fmt.Sprintf("etcd %s has known faults: %s. Set spec.version to %s", version, strings.Join(faults, "; "), use)
}

// SafeDefragmentPatch returns the first patch in which etcd's Defragment call is safe, or "" if it is safe in this version.
func SafeDefragmentPatch(version string) string {
	for _, fault := range known.Faults {
		if strings.HasPrefix(fault.Text, "etcdctl defrag ") {
			return laterPatch(fault.FixedIn, version)
		}
	}
	return ""
}

// laterPatch returns the candidate that is a later patch of the same minor version. It ignores a suffix, with which
// distributions mark their builds.
func laterPatch(candidates []*semver.Version, version string) string {
	version, _, _ = strings.Cut(version, "-")
	runs, err := semver.StrictNewVersion(version)
	if err != nil {
		return ""
	}
	for _, c := range candidates {
		if c.Major() == runs.Major() && c.Minor() == runs.Minor() && c.Patch() > runs.Patch() {
			return c.String()
		}
	}
	return ""
}
