package errtext

import "regexp"

// quota is how the API server begins to say that a ResourceQuota refuses something: it is used up, asks for requests or limits that are missing, or there is
// none for a priority class that needs one (pkg/admission/plugin/resourcequota/controller.go in k8s.io/apiserver).
var quota = regexp.MustCompile(`\b(exceeded|failed|insufficient|status unknown for) quota\b`)

// IsQuota is whether the API server refuses something for a ResourceQuota.
func IsQuota(refusal string) bool { return quota.MatchString(refusal) }

// pod is what comes before the reason for which the API server refuses a pod to a controller.
var pod = regexp.MustCompile(`^(Error creating: )?pods "[^"]*" is forbidden: `)

// WithoutPod is why a controller gets no pod, without the name of that. Each of its tries has another name, and the status would change with each.
func WithoutPod(refusal string) string { return pod.ReplaceAllString(refusal, "") }
