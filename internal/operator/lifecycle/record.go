package lifecycle

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Record is what the operator remembers about a cluster's data, or has chosen for it, and cannot observe again. Each PVC has
// a copy, so that it outlives the status.
type Record struct {
	Users       []v1alpha1.AuthUserStatus `json:"users,omitempty"`
	Roles       []string                  `json:"roles,omitempty"`
	TokenType   v1alpha1.AuthTokenType    `json:"tokenType,omitempty"`
	Compaction  v1alpha1.CompactionMode   `json:"compaction,omitempty"`
	NextOrdinal int32                     `json:"nextOrdinal,omitempty"`
	Quota       int64                     `json:"quota,omitempty"`
	Sizing      v1alpha1.SizingRule       `json:"sizing,omitempty"`
	MinQuota    int64                     `json:"minQuota,omitempty"`
	SizeClass   v1alpha1.SizeClass        `json:"sizeClass,omitempty"`
	// EncryptsBackups is status.encryptsBackups.
	EncryptsBackups bool `json:"encryptsBackups,omitempty"`
	// EncryptsOutsideChart reports that the encryption was added to a release of the cluster chart with another tool.
	// No revision of that release then ends it by omitting it.
	EncryptsOutsideChart bool `json:"encryptsOutsideChart,omitempty"`
	// Protections are the fields of the spec that protect the data. The cluster chart reads them before it installs a
	// release on these PVCs.
	Protections []string `json:"protections,omitempty"`
	// InheritsMesh reports that status.ambientMesh was Inherited.
	InheritsMesh bool `json:"inheritsMesh,omitempty"`
}

func recordOn(pvc *corev1.PersistentVolumeClaim) (record Record) {
	_ = json.Unmarshal([]byte(pvc.Annotations[naming.AnnotationRecord]), &record) // Earlier releases wrote none.
	return record
}

// RecordFor returns the annotation that a PVC should have. It keeps what the status does not have.
func (c Cluster) RecordFor(pvc *corev1.PersistentVolumeClaim) string {
	record, auth := recordOn(pvc), ptr.Deref(c.Status.Auth, v1alpha1.AuthStatus{})
	switch {
	case auth.Mode == v1alpha1.AuthDisabled && c.Spec.Security.Auth.Mode != v1alpha1.AuthEnabled:
		record.Users, record.Roles, record.TokenType = nil, nil, "" // They are being removed.
	case len(auth.Users) > 0:
		record.Users, record.Roles, record.TokenType = auth.Users, auth.Roles, cmp.Or(auth.TokenType, record.TokenType)
	}
	if c.Status.ClusterID != "" || pvc.Annotations[naming.AnnotationFoundedBy] == string(c.UID) {
		record.Compaction, record.NextOrdinal = cmp.Or(c.compaction(), record.Compaction), max(c.Status.NextOrdinal, record.NextOrdinal)
		status := state.Report(c.Status).History()
		if record.Quota = cmp.Or(reporting.ValueOf(status.Quota), record.Quota); status.Sizing != "" {
			record.Sizing, record.MinQuota = status.Sizing, reporting.ValueOf(status.MinQuota)
		}
		record.SizeClass = cmp.Or(status.SizeClass, record.SizeClass)
		record.Protections = c.protections()
	}
	if mode := c.Status.AmbientMesh; mode != "" {
		record.InheritsMesh = mode == v1alpha1.MeshInherited
	}
	record.EncryptsBackups = c.encryptsBackups(record)
	if spec := c.Spec.Backup; spec != nil && spec.Encryption != nil {
		isUnlisted := c.chartLists("checked") && !c.chartLists("backup.encryption")
		record.EncryptsOutsideChart = record.EncryptsBackups && isUnlisted
	}
	text, _ := json.Marshal(record) //nolint:errchkjson // It has only strings and numbers.
	return strings.TrimPrefix(string(text), "{}")
}

// encryptsBackups returns the choice in the spec, or else the last one that the status or a record has.
func (c Cluster) encryptsBackups(record Record) bool {
	if spec := c.Spec.Backup; spec != nil && spec.Encryption != nil {
		return len(spec.Encryption.Recipients) > 0
	}
	// The cluster chart has checked that this revision may omit the encryption, so a rollback to it ends that.
	if c.chartLists("plainBackups") && !record.EncryptsOutsideChart {
		return false
	}
	return c.Status.EncryptsBackups || record.EncryptsBackups
}

// compaction returns the compaction mode in the status, unless that is only Disabled because etcd compacts.
func (c Cluster) compaction() v1alpha1.CompactionMode {
	if c.Status.Maintenance == nil || c.Spec.Config["auto-compaction-retention"] != "" {
		return ""
	}
	return c.Status.Maintenance.Compaction
}

// Remembered returns the record of the data on the PVCs, or else of the data from the store.
func (c Cluster) Remembered(pvcs []corev1.PersistentVolumeClaim) (record Record) {
	if source := c.Recovery().Source; source != nil {
		record.Compaction, record.TokenType = source.Compaction, source.TokenType
	}
	for i := range pvcs {
		if found := recordOn(&pvcs[i]); c.Keeps(&pvcs[i]) && found.NextOrdinal > record.NextOrdinal {
			record = found
		}
	}
	return record
}

// InheritedMesh reports whether the pods that ran on these PVCs had no label that kept them out of Istio's ambient mesh.
func (c Cluster) InheritedMesh(pvcs []corev1.PersistentVolumeClaim) bool {
	return slices.ContainsFunc(pvcs, func(pvc corev1.PersistentVolumeClaim) bool {
		return c.Keeps(&pvc) && recordOn(&pvc).InheritsMesh
	})
}

// Keeps reports whether a PVC stays with the cluster: it is neither a removed member's, nor being deleted with an earlier EtcdCluster.
func (c Cluster) Keeps(pvc *corev1.PersistentVolumeClaim) bool {
	owner := pvc.Annotations[naming.AnnotationOwnerUID]
	leaving := pvc.DeletionTimestamp != nil || owner != string(c.UID) && slices.ContainsFunc(pvc.OwnerReferences,
		func(reference metav1.OwnerReference) bool { return string(reference.UID) == owner })
	return !leaving && pvc.Annotations[naming.AnnotationRemoved] == ""
}

// Recall adds to a status what it has lost with an earlier EtcdCluster.
func (c Cluster) Recall(status state.Report, pvcs []corev1.PersistentVolumeClaim) state.Report {
	status.EncryptsBackups = c.encryptsBackups(c.Remembered(pvcs))
	auth := ptr.Deref(status.Auth, v1alpha1.AuthStatus{})
	if len(auth.Users) == 0 && c.Spec.Security.Auth.Mode == v1alpha1.AuthEnabled {
		record := c.Remembered(pvcs)
		auth.Users, auth.Roles = record.Users, record.Roles
		status.Auth = reporting.Optional(auth)
	}
	if c.Status.ClusterID == "" {
		record, maintenance := c.Remembered(pvcs), status.History()
		maintenance.Compaction = cmp.Or(record.Compaction, maintenance.Compaction)
		status.Maintenance, status.NextOrdinal = reporting.Optional(maintenance), max(status.NextOrdinal, record.NextOrdinal)
	}
	return status
}

// StoredSpec returns the spec for backups and archives, with the defaults that the operator has chosen.
func (c Cluster) StoredSpec() json.RawMessage {
	spec := c.Spec
	spec.Maintenance.Compaction.Mode = cmp.Or(spec.Maintenance.Compaction.Mode, c.compaction())
	if tokens := &spec.Security.Auth.Tokens; c.Status.Auth != nil && tokens.SigningKey == nil {
		tokens.Type = cmp.Or(tokens.Type, c.Status.Auth.TokenType)
	}
	text, _ := json.Marshal(spec) //nolint:errchkjson // It was read from JSON.
	return text
}
