package source

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

// checkedQuantity decodes a quantity only to check it.
type checkedQuantity struct{}

// UnmarshalJSON implements [json.Unmarshaler].
func (*checkedQuantity) UnmarshalJSON(text []byte) error {
	if string(text) == "null" {
		return nil
	}
	_, err := cli.ParseQuantity(strings.Trim(string(text), `"`))
	return err
}

// checkQuantities checks the resources in an agent's settings. It must precede their decoding, which parses them.
func checkQuantities(file string, agent any) error {
	var checked struct {
		Resources struct{ Requests, Limits map[string]checkedQuantity }
	}
	content, err := json.Marshal(agent)
	if err == nil {
		err = json.Unmarshal(content, &checked)
	}
	if err != nil {
		return fmt.Errorf("%s is invalid: agent.resources: %w", file, err)
	}
	return nil
}

// validate has the API server check a store and its agent settings against the CRD, in a dry run. Only a rejection of
// those fields counts: a missing permission, a quota or a missing CRD must not keep a user from reading backups.
func validate(ctx context.Context, k *cli.Client, file string, spec v1alpha1.EtcdBackupSpec) error {
	spec.ClusterRef.Name = "store-file"
	backup := &v1alpha1.EtcdBackup{
		ObjectMeta: metav1.ObjectMeta{Namespace: k.Namespace, GenerateName: "store-file-"},
		Spec:       *spec.DeepCopy(),
	}
	rejection, is := errors.AsType[*apierrors.StatusError](k.Create(ctx, backup, client.DryRunAll))
	if !is || !apierrors.IsInvalid(rejection) || rejection.ErrStatus.Details == nil {
		return nil
	}
	var problems []string
	for _, cause := range rejection.ErrStatus.Details.Causes {
		if strings.HasPrefix(cause.Field, "spec.store") || strings.HasPrefix(cause.Field, "spec.agent") {
			problems = append(problems, strings.TrimPrefix(cause.Field, "spec.")+": "+cause.Message)
		}
	}
	if len(problems) == 0 {
		return nil
	}
	return fmt.Errorf("%s is invalid: %s", file, strings.Join(problems, "; "))
}
