package task

import "strings"

// SourcePasswords returns the passwords to try for an external etcd, given the value in its Secret. Surrounding
// whitespace is usually a newline from a file, but can be part of the password. Only that etcd knows.
func SourcePasswords(value string) []string {
	trimmed := strings.TrimSpace(value)
	if trimmed == value || trimmed == "" {
		return []string{value}
	}
	return []string{trimmed, value}
}
