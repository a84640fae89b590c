package live

import (
	"context"
	"errors"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
)

// uniqueSelectors rejects a Service that has the selector of another one in its namespace, as Gatekeeper's library does. The
// API server evaluates it once for each existing Service. It covers the operator's Services in strict namespaces.
var uniqueSelectors = []string{`
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: unique-service-selectors}
spec:
  paramKind: {apiVersion: v1, kind: Service}
  matchConstraints:
    namespaceSelector: {matchLabels: {` + policyName + `: "true"}}
    objectSelector: {matchExpressions: [{key: etcd.etcd.io/cluster, operator: Exists}]}
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [services]}]
  validations:
    - expression: >-
        params.metadata.name == object.metadata.name || !has(object.spec.selector) || !has(params.spec.selector) ||
        params.spec.selector != object.spec.selector
      messageExpression: "'same selector as Service ' + params.metadata.name"
`, `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: unique-service-selectors}
spec:
  policyName: unique-service-selectors
  paramRef: {selector: {}, parameterNotFoundAction: Allow}
  validationActions: [Deny]
`}

func (k *Kubernetes) requireUniqueSelectors() {
	k.T.Helper()
	for _, manifest := range uniqueSelectors {
		object := &unstructured.Unstructured{}
		if err := errors.Join(yaml.Unmarshal([]byte(manifest), object), client.IgnoreAlreadyExists(k.Create(context.Background(), object))); err != nil {
			k.T.Fatal(err)
		}
	}
}
