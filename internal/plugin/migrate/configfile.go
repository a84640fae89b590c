package migrate

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"
)

// bitnamiConfigFile is passed to etcd by the start script of Bitnami's image if it exists.
const bitnamiConfigFile = "/opt/bitnami/etcd/conf/etcd.yaml"

// scriptSettings are read by Bitnami's scripts, not by etcd.
var scriptSettings = []string{"on-k8s", "root-password", "root-password-file", "disaster-recovery"}

// applyConfigFile replaces the settings with those of etcd's configuration file, if there is one. etcd then ignores all flags and variables.
func (s *source) applyConfigFile(ctx context.Context) error {
	for flag := range s.settings {
		if strings.HasPrefix(flag, "cfg-") {
			return errors.New("its start script generates a configuration file from ETCD_CFG_ variables: write the manifest by hand, see docs/migration.md")
		}
	}
	path := cmp.Or(s.settings["config-file"], bitnamiConfigFile)
	content, _, err := s.file(ctx, path)
	switch {
	case err != nil, content == nil && s.settings["config-file"] == "":
		return err
	case content == nil:
		return fmt.Errorf("its config-file %s is not mounted from a ConfigMap or a Secret: write the manifest by hand, see docs/migration.md", path)
	}
	var file map[string]any
	if err := yaml.Unmarshal(content, &file, withNumbers); err != nil {
		return fmt.Errorf("parsing its config-file %s: %w", path, err)
	}
	maps.DeleteFunc(s.settings, func(flag, _ string) bool { return !slices.Contains(scriptSettings, flag) })
	for prefix, section := range map[string]any{"": file["client-transport-security"], "peer-": file["peer-transport-security"]} {
		values, _ := section.(map[string]any)
		for key, value := range values {
			file[prefix+key] = value
		}
	}
	// The file has no key for revocation lists, but etcd also reads the names of its Go fields.
	for flag, section := range map[string]any{"client-crl-file": file["ClientTLSInfo"], "peer-crl-file": file["PeerTLSInfo"]} {
		if values, _ := section.(map[string]any); values["CRLFile"] != nil {
			file[flag] = values["CRLFile"]
		}
	}
	for flag, value := range file {
		if value != nil {
			s.settings[flag] = fmt.Sprint(value)
		}
	}
	return nil
}

// withNumbers keeps large integers from being printed with an exponent.
func withNumbers(decoder *json.Decoder) *json.Decoder {
	decoder.UseNumber()
	return decoder
}
