// Package incident classifies the reasons that report a failure, for the operator and the plugin.
package incident

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// The comments above the constants are what docs/incidents.md says: hack/generate.sh copies them.

// Class says what kind of thing has failed. Metrics, alerts and notifications have the same words as labels.
type Class string

// Classes of failures.
const (
	// A member's process exited, hangs or has no leader, the quorum is lost, or an outage makes no progress.
	ClassProcess Class = "process"
	// A node is lost, or a member cannot be scheduled.
	ClassNode Class = "node"
	// A volume is lost, full, or cannot be created.
	ClassVolume Class = "volume"
	// A member is unreachable.
	ClassNetwork Class = "network"
	// A disk is slow or stalled.
	ClassDisk Class = "disk"
	// A clock is wrong.
	ClassTime Class = "time"
	// Data is corrupt, has diverged between members, or is reaching the quota.
	ClassData Class = "data"
	// A certificate is missing or was not renewed.
	ClassCertificates Class = "certificates"
	// The spec cannot be applied, or refers to a missing object.
	ClassConfiguration Class = "configuration"
	// Backups, the continuous archive, the secondary store or drills are failing.
	ClassBackup Class = "backup"
)

// Severity says how soon a person should look.
type Severity string

// Severities of failures.
const (
	// The cluster is available. Investigate within a day.
	SeverityWarning Severity = "warning"
	// The cluster is unavailable, or data is at risk. Investigate immediately.
	SeverityCritical Severity = "critical"
)

// AtLeast is whether a severity is as high as another one, or higher.
func (s Severity) AtLeast(least Severity) bool { return s == least || s == SeverityCritical }

// Trouble is what is known of a failure by its reason alone.
type Trouble struct {
	Class    Class
	Severity Severity
	// Remedy is what the operator does about it by itself; empty if somebody else has to act.
	Remedy string
	// After is how long the failure lasts before the operator does that, at most. Where Healing is set, spec.healing.memberUnhealthyAfter says it.
	After   time.Duration
	Healing bool
	// Condition and Alert report a failure of the class backup. The failure becomes an incident after Delay, which is
	// when the alert fires.
	Condition, Alert string
	Delay            time.Duration
}

const (
	// replaces is what the operator does with members that cannot serve again.
	replaces = "replaces the member if the other members have a quorum"
	// triesAgain is what it does while Kubernetes refuses a pod, see [retryEvery].
	triesAgain = "retries every 15 seconds"
)

// troubles has each reason that means trouble. A reason without a row means none.
var troubles = map[string]Trouble{
	v1alpha1.ReasonQuorumLost:      {Class: ClassProcess, Severity: SeverityCritical},
	v1alpha1.ReasonNoReadyMember:   {Class: ClassProcess, Severity: SeverityCritical},
	v1alpha1.ReasonOutageStalled:   {Class: ClassProcess, Severity: SeverityCritical},
	v1alpha1.ReasonNotAnswering:    {Class: ClassNetwork, Severity: SeverityWarning},
	v1alpha1.ReasonPeersCutOff:     {Class: ClassNetwork, Severity: SeverityWarning},
	v1alpha1.ReasonMemberDown:      {Class: ClassProcess, Severity: SeverityWarning},
	v1alpha1.ReasonMemberUnhealthy: {Class: ClassProcess, Severity: SeverityWarning},
	v1alpha1.ReasonSourceUnhealthy: {Class: ClassProcess, Severity: SeverityWarning},
	v1alpha1.ReasonSnapshotsRepeat: {Class: ClassProcess, Severity: SeverityWarning},
	v1alpha1.ReasonPodNotReady:     {Class: ClassProcess, Severity: SeverityWarning},
	v1alpha1.ReasonCrashLooping:    {Class: ClassProcess, Severity: SeverityWarning},

	v1alpha1.ReasonClientServiceMissing: {Class: ClassNetwork, Severity: SeverityCritical, Remedy: "creates the Service again"},

	v1alpha1.ReasonSlowDisk:     {Class: ClassDisk, Severity: SeverityWarning},
	v1alpha1.ReasonDiskStalled:  {Class: ClassDisk, Severity: SeverityWarning, Remedy: replaces, Healing: true},
	v1alpha1.ReasonClockDiffers: {Class: ClassTime, Severity: SeverityWarning},

	v1alpha1.ReasonNodeGone:      {Class: ClassNode, Severity: SeverityWarning, Remedy: replaces, Healing: true},
	v1alpha1.ReasonUnschedulable: {Class: ClassNode, Severity: SeverityWarning},

	v1alpha1.ReasonVolumeLost:         {Class: ClassVolume, Severity: SeverityWarning, Remedy: replaces, After: CorruptGracePeriod},
	v1alpha1.ReasonVolumeEmpty:        {Class: ClassVolume, Severity: SeverityWarning, Remedy: replaces, After: CorruptGracePeriod},
	v1alpha1.ReasonClaimDeleted:       {Class: ClassVolume, Severity: SeverityCritical},
	v1alpha1.ReasonDiskFull:           {Class: ClassVolume, Severity: SeverityWarning},
	v1alpha1.ReasonVolumeTooSmall:     {Class: ClassVolume, Severity: SeverityWarning},
	v1alpha1.ReasonNoSpaceToRestore:   {Class: ClassVolume, Severity: SeverityWarning},
	v1alpha1.ReasonVolumePending:      {Class: ClassVolume, Severity: SeverityWarning},
	v1alpha1.ReasonNoRoomToDefragment: {Class: ClassVolume, Severity: SeverityWarning},

	v1alpha1.ReasonVolumeAttachFailed:    {Class: ClassVolume, Severity: SeverityWarning},
	v1alpha1.ReasonVolumeExpansionFailed: {Class: ClassVolume, Severity: SeverityWarning},

	v1alpha1.ReasonDataCorrupt:       {Class: ClassData, Severity: SeverityWarning, Remedy: replaces, After: CorruptGracePeriod},
	v1alpha1.ReasonDataDiffers:       {Class: ClassData, Severity: SeverityCritical, Remedy: "replaces the member if at least two others agree", After: CorruptGracePeriod},
	v1alpha1.ReasonClusterIDMismatch: {Class: ClassData, Severity: SeverityWarning, Remedy: replaces, After: CorruptGracePeriod},
	v1alpha1.ReasonAlarmRaised:       {Class: ClassData, Severity: SeverityCritical},
	v1alpha1.ReasonDatabaseFilling:   {Class: ClassData, Severity: SeverityWarning}, // When it is full, an alarm is raised.
	v1alpha1.ReasonDataCheckFailing:  {Class: ClassData, Severity: SeverityWarning},
	v1alpha1.ReasonRestoreBlocked:    {Class: ClassData, Severity: SeverityWarning},
	v1alpha1.ReasonRestoreFailed:     {Class: ClassData, Severity: SeverityCritical},

	v1alpha1.ReasonRemovalUnconfirmed: {Class: ClassData, Severity: SeverityCritical},
	v1alpha1.ReasonEarlierDataFound:   {Class: ClassData, Severity: SeverityCritical},
	v1alpha1.ReasonStoreUnusable:      {Class: ClassData, Severity: SeverityWarning},

	v1alpha1.ReasonCertificateNotYetValid:    {Class: ClassTime, Severity: SeverityWarning},
	v1alpha1.ReasonCertificateExpiring:       {Class: ClassCertificates, Severity: SeverityCritical, Remedy: "renews the certificate as soon as possible"},
	v1alpha1.ReasonCertificateExpired:        {Class: ClassCertificates, Severity: SeverityCritical, Remedy: "issues new certificates as soon as a valid CA is available"},
	v1alpha1.ReasonCertificateSourceNotReady: {Class: ClassCertificates, Severity: SeverityWarning, Remedy: "keeps using the current certificates"},
	v1alpha1.ReasonCertificatesLost:          {Class: ClassCertificates, Severity: SeverityCritical},

	v1alpha1.ReasonMemberRemoved:        {Class: ClassConfiguration, Severity: SeverityWarning, Remedy: "deletes the member's objects and adds a new member"},
	v1alpha1.ReasonForeignMember:        {Class: ClassConfiguration, Severity: SeverityWarning},
	v1alpha1.ReasonPeerURLChanged:       {Class: ClassConfiguration, Severity: SeverityWarning},
	v1alpha1.ReasonQuotaTooSmall:        {Class: ClassConfiguration, Severity: SeverityWarning, Remedy: "applies the quota when the database fits"},
	v1alpha1.ReasonImagePullFailed:      {Class: ClassConfiguration, Severity: SeverityWarning},
	v1alpha1.ReasonImageVersionDiffers:  {Class: ClassConfiguration, Severity: SeverityWarning},
	v1alpha1.ReasonContainerConfigError: {Class: ClassConfiguration, Severity: SeverityWarning},
	v1alpha1.ReasonStorageClassMissing:  {Class: ClassConfiguration, Severity: SeverityWarning},
	v1alpha1.ReasonQuotaExceeded:        {Class: ClassConfiguration, Severity: SeverityWarning, Remedy: triesAgain},
	v1alpha1.ReasonPodRefused:           {Class: ClassConfiguration, Severity: SeverityWarning, Remedy: triesAgain},
	v1alpha1.ReasonRestartBlocked:       {Class: ClassConfiguration, Severity: SeverityWarning},
	v1alpha1.ReasonSecretMissing:        {Class: ClassConfiguration, Severity: SeverityWarning},
	v1alpha1.ReasonRootPasswordUnknown:  {Class: ClassConfiguration, Severity: SeverityWarning},
	v1alpha1.ReasonSigningKeyOutdated:   {Class: ClassConfiguration, Severity: SeverityWarning},
	v1alpha1.ReasonLoginRefused:         {Class: ClassConfiguration, Severity: SeverityWarning},
	v1alpha1.ReasonAuthNotManaged:       {Class: ClassConfiguration, Severity: SeverityWarning},
	v1alpha1.ReasonOpenToAllClients:     {Class: ClassConfiguration, Severity: SeverityWarning},
	v1alpha1.ReasonNameTaken:            {Class: ClassConfiguration, Severity: SeverityWarning},
	v1alpha1.ReasonDataVolumesExist:     {Class: ClassConfiguration, Severity: SeverityWarning},
	v1alpha1.ReasonVersionHopRefused:    {Class: ClassConfiguration, Severity: SeverityWarning},
	v1alpha1.ReasonStorageChangeRefused: {Class: ClassConfiguration, Severity: SeverityWarning},
	v1alpha1.ReasonHibernationRefused:   {Class: ClassConfiguration, Severity: SeverityWarning},
	v1alpha1.ReasonNodesForbidden:       {Class: ClassConfiguration, Severity: SeverityWarning},
	v1alpha1.ReasonWindowInvalid:        {Class: ClassConfiguration, Severity: SeverityWarning},
	v1alpha1.ReasonRestoreRefused:       {Class: ClassConfiguration, Severity: SeverityWarning},
	v1alpha1.ReasonRestoreInFlight:      {Class: ClassConfiguration, Severity: SeverityWarning},
	v1alpha1.ReasonMigrationRefused:     {Class: ClassConfiguration, Severity: SeverityWarning},
	v1alpha1.ReasonSourceMajorityLost:   {Class: ClassConfiguration, Severity: SeverityWarning},
	v1alpha1.ReasonStepFailed:           {Class: ClassConfiguration, Severity: SeverityWarning, Remedy: "retries at least every 30 seconds"},
}

// TroubleOf is what is known of a reason that means trouble.
func TroubleOf[Reason ~string](reason Reason) (trouble Trouble, is bool) {
	if trouble, is = backupTroubles[string(reason)]; is {
		trouble.Class = ClassBackup
		return trouble, true
	}
	trouble, is = troubles[string(reason)]
	return trouble, is
}

// Kind is its class and severity alone.
func (t Trouble) Kind() Trouble { return Trouble{Class: t.Class, Severity: t.Severity} }

// Kinds are those of all failures.
func Kinds() (all []Trouble) {
	all = []Trouble{{Class: ClassBackup, Severity: SeverityWarning}, {Class: ClassBackup, Severity: SeverityCritical}}
	for _, trouble := range troubles {
		if kind := trouble.Kind(); !slices.Contains(all, kind) {
			all = append(all, kind)
		}
	}
	return all
}

// Response says what the operator does by itself, and after what time; empty if it leaves that to people. Healing is for how long the node of a
// member may be gone.
func (t Trouble) Response(healing string) string {
	switch {
	case t.Remedy != "" && t.Healing:
		return t.Remedy + ", after " + healing
	case t.Remedy != "" && t.After > 0:
		return fmt.Sprintf("%s, after %s at the latest", t.Remedy, t.After)
	}
	return t.Remedy
}

// Runbook is a link to the instructions for a failure in the documentation of a version. For the zero value, it links
// to all incidents.
func (t Trouble) Runbook(version string) string {
	if !strings.HasPrefix(version, "v") {
		version = "main" // It is no release.
	}
	docs := "https://github.com/etcd-k8s-operator/etcd-k8s-operator/blob/" + version + "/docs/"
	switch {
	case t.Alert != "":
		return docs + "alerts.md#" + strings.ToLower(t.Alert)
	case t.Class != "":
		return docs + "incidents.md#" + string(t.Class)
	}
	return docs + "incidents.md"
}
