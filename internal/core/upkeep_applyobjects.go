package core

import "fmt"

// applyObjects applies the supporting objects that are missing or drifted, and deletes those that should not exist.
func (v *view) applyObjects() []Action {
	var actions []Action
	for _, object := range v.Objects {
		switch object.State {
		case Missing, Drifted:
			actions = append(actions, ApplyObject{Kind: object.Kind, Name: object.Name})
		case Obsolete:
			actions = append(actions, DeleteObject{Kind: object.Kind, Name: object.Name})
		case Current, Foreign, Terminating, Orphaned:
		}
	}
	return actions
}

// namesTaken reports supporting objects that bear our names but belong to someone else.
func (v *view) namesTaken() Problem {
	for _, object := range v.Objects {
		if object.State == Foreign {
			return NameTaken(object.Kind, object.Name)
		}
	}
	for _, m := range v.members {
		if m.Workload.State == Foreign {
			return NameTaken("StatefulSet", m.Name)
		}
	}
	return Problem{}
}

// NameTaken tells that an object that a cluster needs is someone else's.
func NameTaken(kind, name string) Problem {
	return Problem{ReasonNameTaken, fmt.Sprintf("%s %s exists but does not belong to this cluster: delete or rename it, or choose another name for the cluster", kind, name)}
}
