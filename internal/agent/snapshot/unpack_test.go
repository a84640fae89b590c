package snapshot

import (
	"archive/tar"
	"bytes"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"
	"testing/fstest"
)

func TestUntar_ReturnsTheOnlyDatabase(t *testing.T) {
	database := &fstest.MapFile{Data: []byte(strings.Repeat("\x00", 16) + "\xed\xda\x0c\xed data")}
	for want, files := range map[string]fstest.MapFS{
		"":        {"backup/._etcd.db": {Data: []byte("attributes")}, "backup/etcd.db": database, "backup/pki/ca.crt": {}},
		"several": {"monday.db": database, "tuesday.db": database},
		"without": {"README": {}},
	} {
		var archive bytes.Buffer
		writer := tar.NewWriter(&archive)
		if err := errors.Join(writer.AddFS(files), writer.Close()); err != nil {
			t.Fatal(err)
		}
		var got []byte
		reader, err := untar(&archive)
		if err == nil {
			got, err = io.ReadAll(reader)
		}
		if want == "" && (err != nil || !bytes.Equal(got, database.Data)) || !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("want %q, got %q and %v", want, got, err)
		}
	}
}
