package migrate

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
)

// helmRelease is a revision of a Helm release, as Helm 3 and 4 store it in a Secret.
type helmRelease struct {
	Namespace string `json:"namespace"`
	Version   int    `json:"version"`
	Manifest  string `json:"manifest"`
	Chart     struct {
		Metadata struct {
			Name         string `json:"name"`
			Version      string `json:"version"`
			Dependencies []struct {
				Name      string `json:"name"`
				Alias     string `json:"alias"`
				Condition string `json:"condition"`
			} `json:"dependencies"`
		} `json:"metadata"`
		Values map[string]any `json:"values"`
	} `json:"chart"`
	Hooks []struct {
		Events []string `json:"events"`
	} `json:"hooks"`

	secret *corev1.Secret
	// fields has all fields, so that those which are unknown here are written back unchanged.
	fields map[string]json.RawMessage
}

// findRevisions returns the revisions of a StatefulSet's Helm release, which may be stored in another namespace. Each
// side must name the other. Otherwise one team could supply the release of another, or have an administrator edit it.
func findRevisions(ctx context.Context, from client.Reader, set *appsv1.StatefulSet) ([]*helmRelease, error) {
	release := client.ObjectKey{Namespace: cmp.Or(set.Annotations[helmReleaseNamespace], set.Namespace), Name: set.Annotations[helmReleaseName]}
	installsSet := func(r *helmRelease) bool {
		return r.Namespace == set.Namespace || slices.ContainsFunc(r.documents(), func(d document) bool {
			return describe(d.object) == "StatefulSet "+set.Name && d.object.GetNamespace() == set.Namespace
		})
	}
	var failed error
	for _, storage := range slices.Compact([]string{cmp.Or(fluxStorage(ctx, from, set), release.Namespace), release.Namespace}) {
		revisions, err := readRevisions(ctx, from, storage, release)
		if slices.ContainsFunc(revisions, installsSet) {
			return revisions, nil
		}
		failed = cmp.Or(failed, err)
	}
	return nil, cmp.Or(failed, fmt.Errorf("no Secret stores Helm release %s", release))
}

// fluxStorage returns the namespace in which Flux stores a StatefulSet's release, or "" if Flux does not manage it.
func fluxStorage(ctx context.Context, from client.Reader, set *appsv1.StatefulSet) string {
	name, release := client.ObjectKey{Namespace: set.Labels[fluxNamespace], Name: set.Labels[fluxName]}, &unstructured.Unstructured{}
	release.SetAPIVersion("helm.toolkit.fluxcd.io/v2")
	release.SetKind("HelmRelease")
	if name.Name == "" || from.Get(ctx, name, release) != nil {
		return name.Namespace
	}
	storage, _, _ := unstructured.NestedString(release.Object, "spec", "storageNamespace")
	return cmp.Or(storage, name.Namespace)
}

// readRevisions returns the revisions of a release that are stored in a namespace: the deployed one, then the newest first.
func readRevisions(ctx context.Context, from client.Reader, storage string, release client.ObjectKey) (revisions []*helmRelease, err error) {
	var secrets corev1.SecretList
	if err := from.List(ctx, &secrets, client.InNamespace(storage), client.MatchingLabels{"owner": "helm", "name": release.Name}); err != nil {
		return nil, fmt.Errorf("listing the Secrets of Helm release %s: %w", release, err)
	}
	for i := range secrets.Items {
		revision := &helmRelease{secret: &secrets.Items[i]}
		if err := revision.decode(); err != nil {
			return nil, fmt.Errorf("decoding Secret %s of Helm release %s: %w", revision.secret.Name, release, err)
		}
		if revision.Namespace == release.Namespace {
			revisions = append(revisions, revision)
		}
	}
	slices.SortFunc(revisions, func(a, b *helmRelease) int { return b.Version - a.Version })
	if i := slices.IndexFunc(revisions, func(r *helmRelease) bool { return r.secret.Labels["status"] == "deployed" }); i > 0 {
		revisions = slices.Concat(revisions[i:i+1], revisions[:i], revisions[i+1:])
	}
	return revisions, nil
}

func (r *helmRelease) decode() error {
	unzipped, err := gzip.NewReader(base64.NewDecoder(base64.StdEncoding, bytes.NewReader(r.secret.Data["release"])))
	if err != nil {
		return err
	}
	var text json.RawMessage
	if err := json.NewDecoder(unzipped).Decode(&text); err != nil {
		return err
	}
	return errors.Join(json.Unmarshal(text, r), json.Unmarshal(text, &r.fields))
}

// document is an object in the manifest of a release.
type document struct {
	// chart is the path of the chart that rendered it, such as shop/charts/etcd.
	chart  string
	object *unstructured.Unstructured
	// source is Helm's comment with the template's path, and text is the YAML after it.
	source, text string
}

var sourceComment = regexp.MustCompile(`(?m)^---\n# Source: (.*)\n`)

func (r *helmRelease) documents() (documents []document) {
	texts := sourceComment.Split(r.Manifest, -1)[1:]
	for i, match := range sourceComment.FindAllStringSubmatch(r.Manifest, -1) {
		d := document{source: match[0], text: texts[i], object: &unstructured.Unstructured{}}
		d.chart, _, _ = strings.Cut(match[1], "/templates/")
		_ = yaml.Unmarshal([]byte(d.text), &d.object.Object) // A document that is no object matches nothing, and is written back as it is.
		documents = append(documents, d)
	}
	return documents
}

// edit changes the objects in the stored manifest, and removes the ones for which change returns false.
func (r *helmRelease) edit(ctx context.Context, to client.Writer, change func(document) bool) error {
	var manifest strings.Builder
	changed := false
	for _, d := range r.documents() {
		before := d.object.DeepCopy()
		if d.object.GetKind() != "" && !change(d) {
			changed = true
			continue
		}
		if !reflect.DeepEqual(before, d.object) {
			text, err := yaml.Marshal(d.object.Object)
			if err != nil {
				return err
			}
			d.text, changed = string(text), true
		}
		manifest.WriteString(d.source + d.text)
	}
	if !changed {
		return nil
	}
	var err error
	if r.fields["manifest"], err = json.Marshal(manifest.String()); err != nil {
		return err
	}
	var zipped bytes.Buffer
	zipper := gzip.NewWriter(&zipped)
	if err := errors.Join(json.NewEncoder(zipper).Encode(r.fields), zipper.Close()); err != nil {
		return err
	}
	r.secret.Data["release"] = base64.StdEncoding.AppendEncode(nil, zipped.Bytes())
	if err := to.Update(ctx, r.secret); err != nil {
		return fmt.Errorf("updating Secret %s/%s: %w", r.secret.Namespace, r.secret.Name, err)
	}
	return nil
}

// describe returns the kind and the name of an object.
func describe(object *unstructured.Unstructured) string {
	return object.GetKind() + " " + object.GetName()
}
