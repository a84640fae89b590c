package jobs

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Store is what the operator knows of a store for backups, whatever its kind.
type Store struct {
	// Field is the field of the spec that describes it.
	Field string
	// Described is how agents are told where it is.
	Described task.Store
	// Credentials and CA are the Secrets that agents need for it, and Claim is its volume; each is empty without.
	Credentials, CA, Claim string
}

// StoreOf is what a store of a spec is. Agents know its fields by the names that they have in the spec, but for those that are named here.
func StoreOf(s v1alpha1.BackupStore) Store {
	if s.Volume != nil {
		return Store{Field: "store.volume", Claim: s.Volume.ClaimName, Described: task.Store{Folder: new(string(s.Volume.Path))}}
	}
	store := Store{Field: "store"}
	var kinds map[string]struct{ CredentialsSecret, CASecret v1alpha1.SecretName }
	copyFields(s, &store.Described)
	copyFields(s, &kinds)
	for kind, secrets := range kinds { // There is one.
		store.Field, store.Credentials, store.CA = "store."+kind, secrets.CredentialsSecret.Name, secrets.CASecret.Name
	}
	store.Described.Credentials, store.Described.CA = store.Credentials != "", store.CA != ""
	if s3 := store.Described.S3; s3 != nil {
		// Also clusters without IPv4 reach that one.
		s3.Endpoint = cmp.Or(s3.Endpoint, fmt.Sprintf("https://s3.dualstack.%s.amazonaws.com", s3.Region))
		s3.Encryption, s3.KMSKey = s.S3.ServerSideEncryption, s.S3.KMSKeyID
	}
	if gcs := store.Described.GCS; gcs != nil {
		gcs.KMSKey = s.GCS.KMSKeyName
	}
	return store
}

// copyFields copies what has the same name in JSON.
func copyFields(from v1alpha1.BackupStore, to any) {
	content, err := json.Marshal(from)
	if err == nil {
		err = json.Unmarshal(content, to)
	}
	if err != nil {
		panic(err) // A field has another type there: no store of that kind would pass a test.
	}
}

// login says whose rights an agent with a service account has towards the store, for messages.
func (s Store) login(account string) string {
	switch {
	case s.Claim != "":
		return ""
	case s.Credentials != "":
		return fmt.Sprintf("the credentials of Secret %s, which %s.credentialsSecret names", s.Credentials, s.Field)
	}
	return fmt.Sprintf("the service account %s of the agent (%s.credentialsSecret is not set)", cmp.Or(account, "default"), s.Field)
}

func nameOfSecret(secret *v1alpha1.SecretName) string {
	if secret == nil {
		return ""
	}
	return secret.Name
}

// placeFields say where objects are on a server.
var placeFields = []string{"bucket", "account", "container", "prefix", "claimName", "path"}

// SameStore is whether two stores are certainly one, whatever the Secrets, the region and so on by which it is reached. Two servers may each have a bucket of
// the name.
func SameStore(a, b *v1alpha1.BackupStore) bool {
	return alike(a, b, identifiesStore)
}

func identifiesStore(field string) bool {
	return field == "endpoint" || slices.Contains(placeFields, field)
}

// StoreID returns a hash that is equal for the [SameStore].
func StoreID(store *v1alpha1.BackupStore) string {
	return naming.Hash(fieldsOf(store, identifiesStore))
}

// SamePlace is whether two stores may have the same objects: a bucket can be reached at several endpoints.
func SamePlace(a, b *v1alpha1.BackupStore) bool {
	return alike(a, b, func(field string) bool { return slices.Contains(placeFields, field) })
}

// HasEndpoint reports whether a store has another endpoint than its provider's default.
func HasEndpoint(store *v1alpha1.BackupStore) bool {
	for _, described := range fieldsOf(store, func(field string) bool { return field == "endpoint" }) {
		if fields, _ := described.(map[string]any); len(fields) > 0 {
			return true
		}
	}
	return false
}

// alike is whether two stores are of the same kind, and have the same fields of those that count.
func alike(a, b *v1alpha1.BackupStore, counts func(field string) bool) bool {
	return a != nil && b != nil && reflect.DeepEqual(fieldsOf(a, counts), fieldsOf(b, counts))
}

func fieldsOf(store *v1alpha1.BackupStore, counts func(field string) bool) map[string]any {
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(store)
	if err != nil {
		return map[string]any{"": err} // It was read from JSON.
	}
	for _, described := range content {
		if fields, is := described.(map[string]any); is {
			maps.DeleteFunc(fields, func(field string, _ any) bool { return !counts(field) })
			if endpoint, has := fields["endpoint"].(string); has {
				fields["endpoint"] = strings.TrimRight(endpoint, "/")
			}
		}
	}
	return content
}
