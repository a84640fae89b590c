package agent

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"path"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/lineage"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// The names of a cluster's timeline records and of the notices that other clusters leave for it. All other objects in its
// link directory are links.
const timelinePrefix, noticePrefix = "timeline-", "notice-"

func linkDirectory(c task.Cluster) string { return path.Join(c.Path(), task.LinkDirectory) + "/" }

// writeRecords adds records to a cluster's directory, which has the given objects.
func writeRecords(ctx context.Context, s objectstore.Store, own task.Cluster, has []objectstore.Object, r lineage.Records) error {
	var err error
	put := func(c task.Cluster, name string, record any) {
		content, errJSON := json.Marshal(record)
		if err = cmp.Or(err, errJSON); err == nil {
			err = s.Put(ctx, linkDirectory(c)+name+".json", bytes.NewReader(content))
		}
	}
	// The notices come first, because a retry repeats only what is missing from the cluster's own directory.
	for _, other := range r.Notify {
		put(other, fmt.Sprint(noticePrefix, own.UID, "-", time.Now().UnixNano()), struct{}{})
	}
	if r.Timeline != nil {
		last := 0
		for _, object := range has {
			_, _ = fmt.Sscanf(path.Base(object.Name), timelinePrefix+"%d", &last) // Other names do not match.
		}
		put(own, fmt.Sprintf("%s%06d", timelinePrefix, last+1), r.Timeline)
	}
	for i, link := range r.Links {
		put(own, fmt.Sprintf("%s.%d", link.Earlier.UID, time.Now().UnixNano()+int64(i)), link)
	}
	return err
}

// readRecords returns the links and timeline records of a cluster. It skips a damaged link, so that the user is asked again.
func readRecords(ctx context.Context, s objectstore.Store, c task.Cluster) (records []task.Found, err error) {
	objects, err := s.List(ctx, linkDirectory(c))
	for _, object := range objects {
		name := path.Base(object.Name)
		if strings.HasPrefix(name, noticePrefix) {
			continue
		}
		var link task.Link
		timeline := task.Timeline{Of: c, Modified: object.Modified}
		switch content, err := readObject(ctx, s, object.Name); {
		case err != nil:
			timeline.Problem = err.Error()
		case !strings.HasPrefix(name, timelinePrefix):
			if json.Unmarshal(content, &link) == nil && link.Cluster == c {
				records = append(records, task.Found{Link: &link})
			}
			continue
		case json.Unmarshal(content, &timeline) != nil || timeline.Format != task.TimelineFormat || timeline.Of != c:
			timeline = task.Timeline{Of: c, Problem: object.Name + " is damaged, or was written by a later release"}
		}
		records = append(records, task.Found{Timeline: &timeline})
	}
	return records, cmp.Or(err, ctx.Err())
}

func readObject(ctx context.Context, s objectstore.Store, name string) ([]byte, error) {
	body, err := s.Get(ctx, name, 0)
	if err != nil {
		return nil, err
	}
	defer body.Close()
	return io.ReadAll(io.LimitReader(body, 1<<20))
}
