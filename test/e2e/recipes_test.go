//go:build e2e

package e2e

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// recipe runs the code blocks of a page in docs/recipes, in a directory of its own.
type recipe struct {
	k         *live.Kubernetes
	directory string
	// blocks has the remaining code blocks of each language, in the order of the page.
	blocks map[string][]string
}

// openRecipe reads a page, and replaces each text in pairs with the next one.
func openRecipe(k *live.Kubernetes, page string, pairs ...string) *recipe {
	GinkgoHelper()
	r := &recipe{k: k, directory: GinkgoT().TempDir(), blocks: map[string][]string{}}
	text := edited(fromManual("recipes/"+page, "(.*)"), pairs...)
	for _, block := range regexp.MustCompile("(?s)```(\\w+)\n(.*?)```").FindAllStringSubmatch(text, -1) {
		r.blocks[block[1]] = append(r.blocks[block[1]], block[2])
	}
	return r
}

// next returns the next code block of a language.
func (r *recipe) next(language string) string {
	GinkgoHelper()
	Expect(r.blocks[language]).NotTo(BeEmpty(), "the page has no further %s block", language)
	block := r.blocks[language][0]
	r.blocks[language] = r.blocks[language][1:]
	return block
}

func (r *recipe) save(file, content string) {
	GinkgoHelper()
	Expect(os.WriteFile(filepath.Join(r.directory, file), []byte(content), 0o600)).To(Succeed())
}

// try runs commands until one fails.
func (r *recipe) try(commands string) (string, error) {
	output, err := r.k.TryShell("set -e; cd " + r.directory + "\n" + commands)
	GinkgoWriter.Printf("$ %s\n%s", strings.TrimSpace(commands), output)
	return output, err
}

func (r *recipe) run(commands string) string {
	GinkgoHelper()
	output, err := r.try(commands)
	Expect(err).NotTo(HaveOccurred(), "%s", output)
	return output
}

// expectOutput checks that the output has the lines of the next text block, in which numbers and times may differ.
func (r *recipe) expectOutput(output string) {
	GinkgoHelper()
	numbers := regexp.MustCompile(`\d([\d.m]*\d)?`)
	for line := range strings.Lines(r.next("text")) {
		for part := range strings.SplitSeq(strings.TrimSpace(line), "...") {
			Expect(numbers.ReplaceAllString(output, "0")).To(ContainSubstring(numbers.ReplaceAllString(part, "0")))
		}
	}
}

// expectFinished checks that the test has used every code block of the page.
func (r *recipe) expectFinished() {
	GinkgoHelper()
	Expect(r.blocks).To(HaveEach(BeEmpty()))
}

// smallProduction returns the manual's production example with one member, and with nothing on a schedule.
func smallProduction() *totalLoss {
	l := newTotalLoss()
	l.createSecrets()
	spec := &l.manifest.Spec
	spec.Size = ptr.To[int32](1)
	spec.DeletionProtection = ""
	spec.Backup.Schedule = ""
	spec.Backup.Retention = nil
	spec.Backup.Drill = nil
	return l
}
