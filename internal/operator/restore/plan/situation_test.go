package plan

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"strings"
	"time"

	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// situation is the YAML below a command of a scenario. It changes only the fields that it names, except that an entry
// of a map is replaced as a whole.
type situation struct {
	// These are parts of the [Observation].
	Restore   *Observation
	Request   *Request
	Cluster   *Cluster
	Backup    *Backup
	Safety    *Safety
	Discarded *Safety
	Status    *Report
	Places    *map[string]Place
	PVCs      *map[string]Claim
	// Agents has names such as fill-0. The value null deletes an agent.
	Agents map[string]*reporting.Job

	// Volumes has the cluster ID of each member's data. The value null removes a volume.
	Volumes map[string]*string
	// StuckPods are the members whose pods do not stop, and Unschedulable those for which no node fits.
	StuckPods     *[]string
	Unschedulable *[]string
	// DeadNodes has the node on which an agent never finishes.
	DeadNodes map[string]string
	// Fails has the error of all agents of a kind. With DataDiffers, the Compare agent reports other data.
	Fails       *map[Kind]string
	DataDiffers *bool
	// Examined has what the Examine agent finds on a member's volume.
	Examined *map[string]task.Survivor
	// FrozenAt has the revision at which a member was frozen, if it differs from the others.
	FrozenAt *map[string]int64
	// FreezeFails reports that no member is frozen.
	FreezeFails *bool
	// Data describes the restored data.
	Data struct {
		Time          *time.Time
		LastRevision  *int64
		ExpiredLeases *int64
		RequiresAuth  *bool
		DisablesAuth  *bool
	}
}

func (w *world) apply(text string) {
	w.Helper()
	s := situation{
		Restore:       &w.Observation,
		Request:       &w.Request,
		Cluster:       &w.Cluster,
		Backup:        &w.Backup,
		Safety:        &w.Safety,
		Discarded:     &w.Discarded,
		Status:        &w.Recorded,
		Places:        &w.Places,
		PVCs:          &w.Claims,
		StuckPods:     &w.pods,
		Unschedulable: &w.unschedulable,
		Fails:         &w.fails,
		DataDiffers:   &w.differs,
		Examined:      &w.examined,
		FrozenAt:      &w.lagging,
		FreezeFails:   &w.freezeFails,
	}
	s.Data.Time = &w.backedUp
	s.Data.LastRevision = &w.target
	s.Data.ExpiredLeases = &w.expiring
	s.Data.RequiresAuth = &w.refusesProtected
	s.Data.DisablesAuth = &w.protected
	w.decode(text, &s)
	for name, agent := range s.Agents {
		w.setAgent(w.agentKey(name), agent)
	}
	for name, node := range s.DeadNodes {
		w.dead[w.agentKey(name)] = node
	}
	for member, data := range s.Volumes {
		delete(w.volumes, member)
		delete(w.aside, member)
		if data != nil {
			w.volumes[member] = *data
		}
	}
	maps.DeleteFunc(w.Places, func(_ string, place Place) bool { return place == Place{} })
}

// decode avoids yaml.UnmarshalStrict, which sets unrelated pointers in embedded structs.
func (w *world) decode(text string, into *situation) {
	w.Helper()
	encoded, err := yaml.YAMLToJSONStrict([]byte(text))
	if err != nil {
		w.Fatal(err)
	}
	decoder := json.NewDecoder(bytes.NewReader(encoded))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(into); err != nil {
		w.Fatal(err)
	}
}

func (w *world) setAgent(key AgentKey, agent *reporting.Job) {
	if agent == nil {
		delete(w.Agents, key)
		return
	}
	agent.Exists = true
	if agent.Ended {
		agent.SaidAt = cmp.Or(agent.SaidAt, w.Now)
	}
	w.Agents[key] = *agent
}

func (w *world) agentKey(name string) AgentKey {
	for _, kind := range []Kind{Check, Examine, Bind, Fill, RollBack, Confirm, Compare} {
		for index := range 9 {
			if key := (AgentKey{kind, index}); agentName(key) == name {
				return key
			}
		}
	}
	w.Fatalf("%s is not the name of an agent, such as fill-0", name)
	return AgentKey{}
}

func agentName(key AgentKey) string {
	return fmt.Sprintf("%s-%d", strings.ToLower(string(key.Kind)), key.Index)
}
