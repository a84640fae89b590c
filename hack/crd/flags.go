package main

import (
	_ "embed"
	"fmt"
	"slices"
	"strings"
)

//go:embed flags.txt
var flagTable string

// flag is a row of flags.txt.
type flag struct{ name, kind, since string }

// reserved are the flags that users must not set, as CEL conditions on a key k.
var reserved = []struct{ condition, reason string }{
	{
		"k in ['name','data-dir','wal-dir','config-file','advertise-client-urls','initial-advertise-peer-urls','strict-reconfig-check'] || " +
			"['listen-','initial-cluster','discovery','force-new-cluster'].exists(p, k.startsWith(p))",
		"names, URLs, membership, discovery and directories belong to the operator",
	},
	{
		"k in ['auth-token','self-signed-cert-validity'] || ['cert-file','key-file','ca-file','cert-auth','crl-file','allowed-cn'," +
			"'allowed-hostname','auto-tls','peer-skip-client-san-verification'].exists(p, k.endsWith(p))",
		"certificates, tokens and access control belong to spec.security",
	},
	{
		"k in ['help','version','logger','log-format','log-outputs','enable-log-rotation','log-rotation-config-json','enable-pprof'," +
			"'v2-deprecation','enable-v2','experimental-enable-v2v3'] || k.startsWith('proxy')",
		"logging outputs, profiling, help and the v2 API or proxy do not apply to a member in a pod",
	},
}

// valueChecks are the conditions on the values of flags, by their types.
var valueChecks = []struct {
	kinds               []string
	condition, expected string
}{
	// etcd reads a number with a leading zero as octal.
	{[]string{"number", "positive"}, "self[k].matches('^(0|[1-9][0-9]{0,8})$')", "a whole number of at most 9 digits, without a leading zero, e.g. 10000"},
	{
		[]string{"duration"}, "self[k].matches('^(0|([0-9]{1,9}([.][0-9]{1,9})?(ns|us|ms|s|m|h)){1,4})$')",
		"a duration with a unit (ms, s, m, h), e.g. 500ms or 1h30m",
	},
	{[]string{"bool"}, "self[k] in ['true','false']", "true or false, in lower case"},
	{[]string{"positive"}, "!self[k].matches('^0+$')", "at least 1, since etcd cannot work with 0"},
}

func readFlags() (flags []flag, err error) {
	for line := range strings.Lines(flagTable) {
		columns := strings.Fields(line)
		if len(columns) == 0 || columns[0] == "#" {
			continue
		}
		if len(columns) != 3 || !slices.Contains([]string{"number", "positive", "duration", "bool", "text"}, columns[1]) ||
			!slices.Contains([]string{"3.5", "3.6"}, columns[2]) {
			return nil, fmt.Errorf("flags.txt: %q needs a name, a known type, and 3.5 or 3.6; a later version needs a new rule", line)
		}
		flags = append(flags, flag{columns[0], columns[1], columns[2]})
	}
	return flags, nil
}

// addFlagRules adds the rules for spec.config to the schema of an EtcdCluster's spec.
func addFlagRules(spec map[string]any) error {
	flags, err := readFlags()
	if err != nil {
		return err
	}
	const key = "x-kubernetes-validations"
	config := object(object(spec["properties"])["config"])
	config[key] = slices.Concat(nameRules(flags), list(config[key]), valueRules(flags))
	spec[key] = append(list(spec[key]), versionRule(flags))
	return nil
}

// names returns the names of the selected flags as a CEL list.
func names(flags []flag, selected func(flag) bool) string {
	var quoted []string
	for _, f := range flags {
		if selected(f) {
			quoted = append(quoted, "'"+f.name+"'")
		}
	}
	return "[" + strings.Join(quoted, ",") + "]"
}

func nameRules(flags []flag) (rules []any) {
	known := "k in " + names(flags, func(flag) bool { return true })
	for _, r := range reserved {
		known += " || " + r.condition
		rules = append(rules, map[string]any{
			"rule": "self.all(k, !(" + r.condition + "))",
			"messageExpression": "'spec.config must not set %s: " + r.reason + "; remove the key'" +
				".format([self.filter(k, " + r.condition + ")])",
		})
	}
	return slices.Insert(rules, 0, any(map[string]any{
		"rule":    "self.all(k, " + known + ")",
		"message": "spec.config has an unknown etcd flag: use names such as snapshot-count",
		"messageExpression": "'spec.config has the unknown etcd flag %s: keys are names of etcd 3.5 to 3.7 flags without leading dashes, " +
			"e.g. snapshot-count (https://etcd.io/docs/v3.6/op-guide/configuration/)'.format([self.filter(k, !(" + known + "))])",
	}))
}

func valueRules(flags []flag) (rules []any) {
	for _, check := range valueChecks {
		keys := names(flags, func(f flag) bool { return slices.Contains(check.kinds, f.kind) })
		rules = append(rules, map[string]any{
			"rule":    keys + ".all(k, !(k in self) || " + check.condition + ")",
			"message": "spec.config: " + check.expected,
			"messageExpression": "'spec.config: %s must be " + check.expected + "'" +
				".format([" + keys + ".filter(k, k in self && !(" + check.condition + ")).map(k, k + '=' + self[k])])",
		})
	}
	renamed := names(flags, func(f flag) bool {
		return slices.ContainsFunc(flags, func(other flag) bool { return other.name == "experimental-"+f.name })
	})
	return append(rules, map[string]any{
		"rule": renamed + ".all(k, !(k in self) || !('experimental-' + k in self))",
		"message": "spec.config must not set a flag both with and without experimental- before its name: " +
			"etcd would not start; keep the one without",
	})
}

// versionRule rejects the flags that etcd 3.5 lacks, unless neither they nor the version change.
func versionRule(flags []flag) any {
	newer := names(flags, func(f flag) bool { return f.since != "3.5" })
	return map[string]any{
		"fieldPath": ".config", "optionalOldSelf": true,
		"rule": "!has(self.config) || !self.version.startsWith('3.5.') || (oldSelf.hasValue() && has(oldSelf.value().config) && " +
			"oldSelf.value().config == self.config && oldSelf.value().version == self.version) || self.config.all(k, !(k in " + newer + "))",
		"messageExpression": "'spec.config must not set %s with spec.version %s: etcd 3.5 does not know the flag and would not start; " +
			"remove it (or use the name with experimental- before it, where there is one)'" +
			".format([self.config.filter(k, k in " + newer + "), self.version])",
	}
}
