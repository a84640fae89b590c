package task

import (
	"encoding/json"
	"fmt"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
)

// ExitFinal is the exit code for what would fail again, however often it is tried. Others are worth another try.
const ExitFinal = 3

// Result is what has become of a task: an agent's termination message, as JSON.
type Result struct {
	// Problem is why it failed; empty if it did not.
	Problem string `json:"problem,omitempty"`
	// Differs is whether it failed since the backup is not what it ought to be.
	Differs bool `json:"differs,omitempty"`
	// Corrupt is the name of a backup that a restore has found corrupt. It may have continued with an earlier base.
	Corrupt string `json:"corrupt,omitempty"`
	// Retained is whether it failed since the store was told to keep what is to be deleted.
	Retained bool `json:"retained,omitempty"`
	// Compacted is whether it failed since what is to be compared was compacted meanwhile.
	Compacted bool `json:"compacted,omitempty"`
	// Protected reports that it failed because the data requires authentication, see [Auth.Refuse].
	Protected bool `json:"protected,omitempty"`
	// Missing is the store's error if a probe has found that the backup is gone.
	Missing string `json:"missing,omitempty"`
	// Present reports that a probe has found the backup.
	Present bool `json:"present,omitempty"`
	// Unstored is whether it failed to make a backup, and has written nothing to the store.
	Unstored bool     `json:"unstored,omitempty"`
	Backup   *Stored  `json:"backup,omitempty"`
	Checked  *Checked `json:"checked,omitempty"`
	// Survivor is what a member has on its volumes.
	Survivor *Survivor `json:"survivor,omitempty"`
	Filled   *Filled   `json:"filled,omitempty"`
	// CutOver is what a cluster and the one that it has mirrored both have.
	CutOver *Content  `json:"cutOver,omitempty"`
	Trial   *Verified `json:"verified,omitempty"`
	// Survey is what a survey has found.
	Survey *SurveyResult `json:"survey,omitempty"`
	// Keys is what a restore of keys, or its undo, has done.
	Keys *KeyOutcome `json:"keys,omitempty"`
}

// Stored is a backup in a store.
type Stored struct {
	Began      time.Time `json:"began"`
	Ended      time.Time `json:"ended"`
	Member     string    `json:"member"`
	Version    string    `json:"version"`
	ClusterID  string    `json:"clusterID"`
	Revision   int64     `json:"revision"`
	Keys       int64     `json:"keys"`
	Hash       uint32    `json:"hash"`
	Size       int64     `json:"size"`
	StoredSize int64     `json:"storedSize"`
	Recipients []string  `json:"recipients,omitempty"`
}

// Checked is what can be restored.
type Checked struct {
	// Target is the revision of the last change that is archived, if that is what is wanted.
	Target int64 `json:"target,omitempty"`
	// Time is until when the archive shows that data to have been current. It is unset for a backup.
	Time time.Time `json:"time,omitzero"`
}

// Filled is a volume that has the data of a backup.
type Filled struct {
	// ClusterID is what etcd will call the cluster.
	ClusterID string  `json:"clusterID"`
	Content   Content `json:"content"`
	// Earlier is the last revision of what was there before, if its cluster was frozen for this restore; see [FreezeMark].
	Earlier int64 `json:"earlier,omitempty"`
	// NoPreviousData reports that the volume had no data before the restore.
	NoPreviousData bool `json:"noPreviousData,omitempty"`
	// Last is the last revision that a member had which was revived.
	Last int64 `json:"last,omitempty"`
	// Base is the backup to which changes from an archive were added.
	Base string `json:"base,omitempty"`
	// Time is when the data was backed up or archived.
	Time time.Time `json:"time,omitzero"`
	// ExpiredLeases is how many leases were revoked, because their TTL is shorter than the age of the data.
	ExpiredLeases int64 `json:"expiredLeases,omitempty"`
	// Size is the size of the restored database in bytes. It may differ between members.
	Size int64 `json:"size,omitempty"`
	// AuthDisabled reports that the data required authentication, and the agent turned that off. An agent that finds the volume restored omits it.
	AuthDisabled bool `json:"authDisabled,omitempty"`
}

// HasSameData reports whether two volumes were restored with the same data. What they had before may differ.
func (f Filled) HasSameData(other Filled) bool {
	f.Earlier, f.Size, f.AuthDisabled = other.Earlier, other.Size, other.AuthDisabled
	f.NoPreviousData = other.NoPreviousData
	f.Time = other.Time // Two archivers may have stored the same revision.
	return f == other
}

// Survivor is what a member has on its volumes.
type Survivor struct {
	// ClusterID is etcd's, in hexadecimal.
	ClusterID string `json:"clusterID"`
	// LastTerm and LastIndex are those of the last entry of its log.
	LastTerm  uint64 `json:"lastTerm"`
	LastIndex uint64 `json:"lastIndex"`
	// Revision is the last in its database, and Beyond how many entries its log has after that.
	Revision int64 `json:"revision"`
	Beyond   int   `json:"beyond,omitempty"`
	// Learner is whether it has no vote, and Voters how many members have one.
	Learner bool `json:"learner,omitempty"`
	Voters  int  `json:"voters"`
	// LogDamage and DatabaseDamage say what is wrong, if anything is.
	LogDamage      string `json:"logDamage,omitempty"`
	DatabaseDamage string `json:"databaseDamage,omitempty"`
}

// Verified is a trial that ended well.
type Verified struct {
	Took time.Duration `json:"took"`
}

// longestProblem keeps a message within what Kubernetes keeps of it: 4096 bytes
// (https://kubernetes.io/docs/tasks/debug/debug-application/determine-reason-pod-failure/). JSON may write a byte as six.
const longestProblem, longestMessage = 600, 4096

// Encode is the result as a termination message.
func (r Result) Encode() []byte {
	r.Problem, r.Missing = shorten(r.Problem), shorten(r.Missing)
	if s := r.Survivor; s != nil {
		short := *s
		short.LogDamage, short.DatabaseDamage = shorten(s.LogDamage), shorten(s.DatabaseDamage)
		r.Survivor = &short
	}
	content, err := json.Marshal(r)
	for r.Keys != nil && len(r.Keys.Examples) > 0 && len(content) > longestMessage { // The warnings always fit.
		fewer := *r.Keys
		fewer.Examples, r.Keys = fewer.Examples[:len(fewer.Examples)-1], &fewer
		content, err = json.Marshal(r)
	}
	if err != nil {
		content = fmt.Appendf(nil, `{"problem":%q}`, "the result cannot be written as JSON: "+err.Error())
	}
	return content
}

func shorten(problem string) string { return human.Shorten(problem, longestProblem) }

// Decode reads a termination message. A message that is no result is the problem: the last words of the program that ran.
func Decode(message string) Result {
	var result Result
	if err := json.Unmarshal([]byte(message), &result); err != nil {
		return Result{Problem: message}
	}
	return result
}
