package cli

import (
	"context"
	"errors"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kinds"
)

// result is what a command prints with --output. It is in the command's context only if that flag is set.
type result struct{ value any }

type resultKey struct{}

// WithResult adds --output to a command, and returns the command. With that flag, the command's usual output goes to standard
// error, and standard output gets the value of [SetResult] as one document, even if the command fails after setting it.
func WithResult(command *cobra.Command, what string) *cobra.Command {
	var format Output
	format.Flag(command, what)
	run := command.RunE
	command.RunE = func(command *cobra.Command, args []string) error {
		if format == "" {
			return run(command, args)
		}
		out, r := command.OutOrStdout(), &result{}
		command.SetOut(command.ErrOrStderr())
		command.SetContext(context.WithValue(command.Context(), resultKey{}, r))
		err := run(command, args)
		if r.value == nil {
			return err
		}
		return errors.Join(err, format.Print(out, document(r.value)))
	}
	return command
}

// SetResult sets what --output prints. The value is encoded when the command ends, so an object that is followed has its last status.
// A []client.Object is printed as a List.
func SetResult(ctx context.Context, value any) {
	if r, wanted := ctx.Value(resultKey{}).(*result); wanted {
		r.value = value
	}
}

// defaultResult makes the current EtcdCluster the result of a command that has set no other.
func (k *Client) defaultResult(ctx context.Context, name string) error {
	if r, wanted := ctx.Value(resultKey{}).(*result); !wanted || r.value != nil {
		return nil
	}
	cluster, err := k.GetCluster(ctx, name)
	if err == nil {
		SetResult(ctx, cluster)
	}
	return err
}

// document returns Kubernetes objects as kubectl prints them, and any other value unchanged.
func document(value any) any {
	switch value := value.(type) {
	case []client.Object:
		items := []any{}
		for _, object := range value {
			items = append(items, document(object))
		}
		return map[string]any{"apiVersion": "v1", "kind": "List", "items": items}
	case client.Object:
		value.SetManagedFields(nil)
		setKind(value)
	}
	return value
}

// setKind restores the apiVersion and the kind, which the client clears in typed objects.
func setKind(object runtime.Object) {
	if kind, err := apiutil.GVKForObject(object, kinds.Scheme()); err == nil {
		object.GetObjectKind().SetGroupVersionKind(kind)
	}
}
