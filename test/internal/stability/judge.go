package stability

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

const created = "the EtcdCluster was created"

// exceptions are what a test has declared for each member.
type exceptions struct{ restarts, returns int }

// judge returns a finding, with a timeline, for each member that was unstable.
func judge(records []record, allowed exceptions) (findings []string) {
	slices.SortStableFunc(records, func(a, b record) int { return cmp.Compare(a.version, b.version) })
	judged := map[string]bool{"": true}
	for _, first := range records {
		if judged[first.member] {
			continue
		}
		judged[first.member] = true
		m := member{name: first.member, explained: allowed.restarts, seen: map[string]bool{}}
		for _, r := range records {
			if r.member == m.name || r.member == "" && r.cluster == first.cluster {
				m.replay(r)
			}
		}
		if finding := m.finding(allowed); finding != "" {
			findings = append(findings, finding)
		}
	}
	return findings
}

// member is the state of one member while its records are replayed.
type member struct {
	name string
	// seen has the texts of the records so far.
	seen map[string]bool
	// A cause explains only later restarts, so unexplained can exceed the difference of the other two.
	restarts, explained, unexplained int
	// templates are numbered by their index. recent has the numbers since the last reset.
	templates []string
	recent    []int
	current   string
	returns   int
	timeline  []string
}

func (m *member) replay(r record) {
	repeated := m.seen[r.text]
	m.seen[r.text] = true
	if r.text == created && repeated {
		r.explains = 1 // It can adopt the members of its predecessor.
	}
	switch {
	case r.once && repeated:
	case r.restart && m.restarts-m.unexplained >= m.explained:
		m.restarts++
		m.unexplained++
		m.log("%s: UNEXPLAINED", r.text)
	case r.restart:
		m.restarts++
		m.log("%s", r.text)
	case r.template != "":
		m.setTemplate(r.template)
	default:
		m.explained += r.explains
		m.log("%s (explains %d)", r.text, r.explains)
	}
	if r.keepsCurrent && len(m.recent) > 0 {
		m.recent = m.recent[len(m.recent)-1:]
	} else if r.reset {
		m.recent = nil
	}
}

func (m *member) setTemplate(template string) {
	number := slices.Index(m.templates, template)
	if number < 0 {
		number, m.templates = len(m.templates), append(m.templates, template)
	}
	switch {
	case template == m.current && len(m.recent) > 0:
		return
	case slices.Contains(m.recent, number):
		m.returns++
		m.log("pod template %d AGAIN%s", number, addedLines(m.current, template))
	default:
		m.log("pod template %d%s", number, addedLines(m.current, template))
	}
	m.current, m.recent = template, append(m.recent, number)
}

func (m *member) log(format string, arguments ...any) {
	m.timeline = append(m.timeline, "    "+fmt.Sprintf(format, arguments...))
}

func (m *member) finding(allowed exceptions) string {
	var lines []string
	if m.unexplained > 0 {
		lines = append(lines, fmt.Sprintf("member %s: nothing explains %d of its %d restarts by the operator (%d declared). "+
			"If the test causes them, call stability.AllowRestarts(n, cause) on its scene, or Stability.AllowRestarts in a spec",
			m.name, m.unexplained, m.restarts, allowed.restarts))
	}
	if m.returns > allowed.returns {
		lines = append(lines, fmt.Sprintf("StatefulSet %s: got an earlier pod template %d times while the spec was unchanged "+
			"(%d declared). If the test causes that, call stability.AllowEarlierTemplates(n, cause) on its scene, or "+
			"Stability.AllowEarlierTemplates in a spec", m.name, m.returns, allowed.returns))
	}
	if len(lines) == 0 {
		return ""
	}
	return strings.Join(append(lines, m.timeline...), "\n")
}

// addedLines summarizes how a template differs from the previous one.
func addedLines(before, after string) string {
	if before == "" {
		return ""
	}
	old := strings.Split(before, "\n")
	var added []string
	for line := range strings.SplitSeq(after, "\n") {
		if !slices.Contains(old, line) {
			added = append(added, strings.TrimSpace(line))
		}
	}
	return fmt.Sprintf(", with %.300q", added)
}
