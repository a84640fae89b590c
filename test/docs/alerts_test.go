package docs

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	// ruleField matches a field of an alerting rule.
	ruleField = regexp.MustCompile(`(?m)^ +(expr|for|severity): (.*)$`)
	// notLimits matches the numbers of an expression that only test a state or count.
	notLimits = regexp.MustCompile(`== \d|> 0(?:[ )]|$)|\+ 1`)
	// limitInRule matches a duration or a number, and limitInProse the same in a runbook.
	limitInRule  = regexp.MustCompile(`\b\d[\d.]*(?:[mhd]| \* 86400)?\b`)
	limitInProse = regexp.MustCompile(`\b\d+(?:\.\d+)?(?:%|th| (?:minute|hour|day)s?)?`)
	// limitUnits spells the units of a rule.
	limitUnits = strings.NewReplacer("m", " minutes", "h", " hours", "d", " days", " * 86400", " days")
	// spelledLimits has the limits that limitUnits cannot spell.
	spelledLimits = map[string]string{
		"1m": "1 minute", "1h": "1 hour", "3600": "1 hour", "86400": "1 day",
		"0.8": "80%", "0.95": "95%", "0.99": "99th",
	}
)

// TestRunbooks_StateTheThresholdsOfTheChart checks that each runbook opens with the severity and the duration of its
// alert, followed by a condition that has the same numbers as the expression.
func TestRunbooks_StateTheThresholdsOfTheChart(t *testing.T) {
	_, days, _ := strings.Cut(read(t, "charts/etcd-operator/values.yaml"), " unverifiedDays: ")
	days, _, _ = strings.Cut(days, "\n")
	template := read(t, "charts/etcd-operator/templates/prometheusrule.yaml")
	template = strings.ReplaceAll(template, "{{ int .Values.metrics.prometheusRule.unverifiedDays }}", days)
	rules := strings.Split(template, "- alert: ")[1:]
	if len(rules) == 0 {
		t.Fatal("the chart has no alerts")
	}
	page := read(t, "docs/alerts.md")
	for _, rule := range rules {
		name, _, _ := strings.Cut(rule, "\n")
		fields := map[string]string{}
		for _, field := range ruleField.FindAllStringSubmatch(rule, -1) {
			fields[field[1]] = field[2]
		}
		delay := "immediately"
		if fields["for"] != "" {
			delay = "after " + spellLimit(fields["for"])
		}
		opening := "**" + fields["severity"] + ", " + delay + ":** "

		_, runbook, _ := strings.Cut(page, "\n## "+name+"\n\n")
		threshold, _, _ := strings.Cut(runbook, "\n\n")
		condition, opens := strings.CutPrefix(strings.ToLower(threshold), opening)
		if !opens {
			t.Errorf("the runbook of %s must open with %q and the condition, not with %q", name, opening, threshold)
			continue
		}
		var want []string
		for _, limit := range limitInRule.FindAllString(notLimits.ReplaceAllString(fields["expr"], ""), -1) {
			want = append(want, spellLimit(limit))
		}
		got := limitInProse.FindAllString(condition, -1)
		slices.Sort(want)
		slices.Sort(got)
		if !slices.Equal(got, want) {
			t.Errorf("the runbook of %s has the limits %q, and its expression has %q", name, got, want)
		}
	}
}

// spellLimit returns a duration or a number of a rule as a runbook writes it.
func spellLimit(limit string) string {
	return cmp.Or(spelledLimits[limit], limitUnits.Replace(limit))
}
