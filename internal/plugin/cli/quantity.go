package cli

import (
	"fmt"
	"regexp"

	"k8s.io/apimachinery/pkg/api/resource"
)

// quantityPattern is the pattern that the CRDs have for quantities.
var quantityPattern = regexp.MustCompile(
	`^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$`)

// maxQuantityLength is far above the length of any real quantity.
const maxQuantityLength = 64

// ParseQuantity parses a quantity that the CRDs would accept. Kubernetes' own parser hangs on a long exponent, as in
// 1e-999999999.
func ParseQuantity(text string) (resource.Quantity, error) {
	if len(text) > maxQuantityLength || !quantityPattern.MatchString(text) {
		return resource.Quantity{}, fmt.Errorf("%.*q is not a quantity, such as 500m or 256Mi", maxQuantityLength, text)
	}
	return resource.ParseQuantity(text)
}
