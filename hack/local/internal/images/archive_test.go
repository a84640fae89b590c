package images

import (
	"archive/tar"
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
)

func TestArchiveIsReproducibleAndNamed(t *testing.T) {
	directory := t.TempDir()
	program, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	spec := Spec{Name: "example/thing:v1", Entrypoint: []string{"/usr/local/bin/thing"}, User: "65532:65532", Binaries: map[string]string{"/usr/local/bin/thing": program}}
	var written [][]byte
	for _, name := range []string{"a.tar", "b.tar"} {
		switch err := Write(spec, filepath.Join(directory, name)); {
		case err != nil && strings.Contains(err.Error(), "is not static"):
			t.Skip(err)
		case err != nil:
			t.Fatal(err)
		}
		content, err := os.ReadFile(filepath.Join(directory, name))
		if err != nil {
			t.Fatal(err)
		}
		written = append(written, content)
	}
	if !bytes.Equal(written[0], written[1]) {
		t.Error("the same image gives different archives")
	}
	contents, err := Contents(filepath.Join(directory, "a.tar"))
	if err != nil {
		t.Fatal(err)
	}
	if digest := contents["docker.io/example/thing:v1"]; len(contents) != 1 || len(digest) != len("sha256:")+64 {
		t.Errorf("the archive holds %v; want docker.io/example/thing:v1 with a digest", contents)
	}
}

func TestContents_ReadsEachFormOfTheConfigName(t *testing.T) {
	for _, config := range []string{"blobs/sha256/ab12", "ab12.json", "sha256:ab12"} {
		var archive bytes.Buffer
		writer, file := tar.NewWriter(&archive), filepath.Join(t.TempDir(), "image.tar")
		files := fstest.MapFS{"manifest.json": {Data: []byte(`[{"Config":"` + config + `","RepoTags":["localhost/app:v1"]}]`)}}
		if err := errors.Join(writer.AddFS(files), writer.Close(), os.WriteFile(file, archive.Bytes(), 0o600)); err != nil {
			t.Fatal(err)
		}
		if contents, err := Contents(file); err != nil || contents["localhost/app:v1"] != "sha256:ab12" {
			t.Errorf("%s: got %v, %v; want the digest sha256:ab12", config, contents, err)
		}
	}
}

func TestFullName(t *testing.T) {
	for name, want := range map[string]string{
		"busybox":               "docker.io/library/busybox:latest",
		"team/app:dev":          "docker.io/team/app:dev",
		"gcr.io/team/app:v1":    "gcr.io/team/app:v1",
		"localhost/app":         "localhost/app:latest",
		"registry:5000/app":     "registry:5000/app:latest",
		"quay.io/a/b@sha256:ab": "quay.io/a/b@sha256:ab",
	} {
		if got := FullName(name); got != want {
			t.Errorf("FullName(%q) = %q, want %q", name, got, want)
		}
	}
}
