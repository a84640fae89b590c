package task

import (
	"fmt"
	"unicode/utf8"
)

// Variable is the environment variable that holds a [Task] as JSON.
const Variable = "ETCD_AGENT_TASK"

// variableLimit is how many bytes of a task one variable has. Linux starts no program with one of 128 KiB (MAX_ARG_STRLEN), and the users and roles of a cluster
// may take more.
const variableLimit = 120 << 10

// Variables are those that hold a task as JSON: [Variable] and, if that is too long for one, others with a number after that name.
func Variables(order string) (names, values []string) {
	for name := Variable; ; name = fmt.Sprintf("%s_%d", Variable, len(names)+1) {
		end := min(len(order), variableLimit)
		for end < len(order) && !utf8.RuneStart(order[end]) {
			end--
		}
		names, values, order = append(names, name), append(values, order[:end]), order[end:]
		if order == "" {
			return names, values
		}
	}
}

// FromVariables puts a task together again.
func FromVariables(get func(name string) string) string {
	order := get(Variable)
	for n := 2; ; n++ {
		more := get(fmt.Sprintf("%s_%d", Variable, n))
		if more == "" {
			return order
		}
		order += more
	}
}
