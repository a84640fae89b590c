package agent

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func linkDirectory(c task.Cluster) string { return path.Join(c.Path(), task.LinkDirectory) + "/" }

// writeLink stores a link, unless the same one exists.
func writeLink(ctx context.Context, s objectstore.Store, link task.Link) error {
	name := fmt.Sprintf("%s.revision-%d.json", link.Earlier.UID, link.Revision)
	if link.Dismissed {
		name = link.Earlier.UID + ".dismissed.json"
	}
	link.At = time.Now()
	content, err := json.Marshal(link)
	if err == nil {
		err = s.Put(ctx, linkDirectory(link.Cluster)+name, bytes.NewReader(content))
	}
	if errors.Is(err, objectstore.ErrExists) {
		return nil
	}
	return err
}

// readLinks returns the links of a cluster. It skips a damaged one, so that the user is asked again.
func readLinks(ctx context.Context, s objectstore.Store, c task.Cluster) (links []task.Found, err error) {
	objects, err := s.List(ctx, linkDirectory(c))
	for _, object := range objects {
		body, err := s.Get(ctx, object.Name, 0)
		if err != nil {
			return nil, err
		}
		var link task.Link
		if json.NewDecoder(body).Decode(&link) == nil && link.Cluster == c {
			links = append(links, task.Found{Link: &link})
		}
		_ = body.Close()
	}
	return links, err
}
