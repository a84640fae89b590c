//go:build e2e

package e2e

import (
	"context"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

// The samples are for the namespace default, and the quickstart stops the operator.
var _ = Describe("The README and the quickstart", Label("docs"), Serial, sweep, func() {
	It("work when each block is pasted at once", func(ctx context.Context) {
		for _, page := range []string{"README.md", "docs/quickstart.md"} {
			content, err := os.ReadFile("../../" + page)
			Expect(err).NotTo(HaveOccurred())
			for _, block := range regexp.MustCompile("(?s)```sh\n(.*?)```").FindAllStringSubmatch(string(content), -1) {
				// The other commands build and start what this suite runs on.
				script := strings.Join(regexp.MustCompile(`(?m)^kubectl .*`).FindAllString(block[1], -1), "\n")
				shell := exec.CommandContext(ctx, "bash", "-exc", script)
				shell.Dir = "../.."
				output, err := shell.CombinedOutput()
				Expect(err).NotTo(HaveOccurred(), "%s:\n%s", page, output)
				if strings.Contains(script, "no/such/etcd") {
					Expect(string(output)).To(ContainSubstring("no/such/etcd:v"), "the status must name the image")
				}
			}
		}
	}, NodeTimeout(20*time.Minute))
})
