package plan

import (
	"testing"
	"time"
)

// A policy may forbid ephemeral containers. A survivor must not stay a cluster of one because of that.
func TestConfirm_CompletesWhenDataCannotBeDeleted(t *testing.T) {
	w := lost(t, nil)
	for w.Recorded.Phase != Confirming {
		w.step()
	}
	w.Refusal = "ephemeral containers are not permitted"
	if waited := w.decides(time.Hour); waited < confirmLimit || waited > confirmLimit+time.Minute {
		t.Errorf("after %s: %+v", waited, w.Recorded)
	}
	w.ends(Completed, after, "the previous data could not be deleted from demo-0", w.Refusal)
}
